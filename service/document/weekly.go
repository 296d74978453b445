package document

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/signintech/gopdf"

	"gongdi/model"
	"gongdi/model/quantity"
)

// Weekly is the table for the weekly meeting (进展表), on A4 in landscape.
type Weekly struct {
	Tables    []WeeklyTable // each begins a page or a sheet
	From      model.Provenance
	Telephone string // may be empty
}

// WeeklyTable has cells as a ReportPart has them.
type WeeklyTable struct {
	Title, Sheet string
	Mark         string // stands above the table on every page; may be empty
	Heads        []WeeklyHead
	Rows         [][]any
	Totals       []any
	Notes        []WeeklyNote
}

// WeeklyHead is the head of a column. Neighbours with the same group stand under its name.
type WeeklyHead struct {
	Group, Name string
	Width       float64 // in Chinese characters
}

// WeeklyNote is a remark below the table.
type WeeklyNote struct{ Name, Text string }

// The landscape page, in points.
const (
	wideMargin             = 30.0
	wideWidth              = pageHeight - 2*wideMargin
	wideBottom             = pageWidth - 58
	weeklySize, weeklyLead = 9.0, 12.5
	weeklyPad              = 2.5
)

// weeklyPage draws one table.
type weeklyPage struct {
	*sheet
	table  WeeklyTable
	from   model.Provenance
	widths []float64
}

// WeeklyPDF prints the tables. Every page repeats the title, the date and the head.
func WeeklyPDF(w io.Writer, weekly Weekly) error {
	s, err := newSheetOfSize(weekly.Tables[0].Title, gopdf.Rect{W: pageHeight, H: pageWidth})
	if err != nil {
		return err
	}
	s.copies = []subdocument{{first: 1, footer: func(page, pages int) {
		const blank = "＿＿＿＿＿＿＿"
		s.drawSpread(wideBottom+16, "填表人："+s.printableText(cmp.Or(weekly.From.By, blank)), "审核人："+blank,
			"联系电话："+s.printableText(cmp.Or(weekly.Telephone, blank)), fmt.Sprintf("第%d页，共%d页", page, pages))
	}}}
	for i, table := range weekly.Tables {
		if i > 0 {
			s.newPage()
		}
		p := weeklyPage{sheet: s, table: table, from: weekly.From, widths: table.fitWidths()}
		p.draw()
	}
	return s.writeFile(w)
}

func (t WeeklyTable) fitWidths() []float64 {
	characters := 0.0
	for _, h := range t.Heads {
		characters += h.Width
	}
	room := wideWidth - 2*weeklyPad*float64(len(t.Heads))
	widths := make([]float64, len(t.Heads))
	for i, h := range t.Heads {
		widths[i] = room*h.Width/characters + 2*weeklyPad
	}
	return widths
}

// drawSpread sets texts across the landscape page, with equal gaps between them.
func (s *sheet) drawSpread(y float64, texts ...string) {
	m := s.newMeasure(smallSize, 0, 0)
	gap := (wideWidth - m.textLength(strings.Join(texts, ""))) / float64(len(texts)-1)
	x := wideMargin
	for _, text := range texts {
		s.drawLine(x, y, smallLead, text, textStyle{size: smallSize})
		x += m.textLength(text) + gap
	}
}

func (p weeklyPage) draw() {
	p.drawCaption()
	p.drawHeads()
	for i, row := range p.table.Rows {
		needed := p.measureRow(row)
		if i == len(p.table.Rows)-1 { // the totals never stand alone
			needed += p.measureRow(p.table.Totals)
		}
		if p.turnPageFor(needed) {
			p.drawHeads()
		}
		p.drawCells(row, false)
	}
	p.drawCells(p.table.Totals, true)
	p.y += underTable
	for _, note := range p.table.Notes {
		p.drawRemark(note.Name + "：" + note.Text)
	}
	if len(p.missing) > 0 {
		p.drawRemark(missingNote(p.missing))
		p.missing = nil
	}
}

// turnPageFor begins a new page unless so much height is left, and reports whether it did.
func (p weeklyPage) turnPageFor(height float64) bool {
	if p.y+height <= wideBottom {
		return false
	}
	p.newPage()
	p.drawCaption()
	return true
}

func (p weeklyPage) drawCaption() {
	title := p.printableText(p.table.Title)
	length := p.newMeasure(1, 0, 0).textLength(title)
	size := min(20, wideWidth/length)
	p.drawLine((pageHeight-length*size)/2, wideMargin, 28, title, textStyle{size: size})
	p.drawSpread(wideMargin+34, "填报单位（盖章）："+p.printableText(p.from.Unit), p.table.Mark,
		"截至"+quantity.InstantWords(p.from.At))
	p.y = wideMargin + 52
}

func (p weeklyPage) drawHeads() {
	const upper, lower = weeklyLead + 6, 2*weeklyLead + 6
	x := wideMargin
	groupX := x
	for i, h := range p.table.Heads {
		box := cellBox{x: x, y: p.y, width: p.widths[i], height: upper + lower, isShaded: true}
		if h.Group != "" {
			box.y += upper
			box.height = lower
		}
		p.drawCell(box, breakHead(h))
		x += p.widths[i]
		if i+1 < len(p.table.Heads) && p.table.Heads[i+1].Group == h.Group {
			continue
		}
		if h.Group != "" {
			p.drawCell(cellBox{x: groupX, y: p.y, width: x - groupX, height: upper, isShaded: true}, h.Group)
		}
		groupX = x
	}
	p.y += upper + lower
}

// breakHead puts the last two characters of a head that is too long on a line of their own.
func breakHead(h WeeklyHead) string {
	name := []rune(h.Name)
	if float64(len(name)) <= h.Width {
		return h.Name
	}
	return string(name[:len(name)-2]) + "\n" + string(name[len(name)-2:])
}

func weeklyText(cell any) string {
	if day, isDay := cell.(quantity.Date); isDay {
		return day.Words()
	}
	return printedValue(cell)
}

func (p weeklyPage) wrapIn(width float64, text string) []line {
	return p.newMeasure(weeklySize, width-2*weeklyPad, 0).wrapText(p.printableText(text))
}

func (p weeklyPage) measureRow(row []any) float64 {
	lines := 1
	for i, cell := range row {
		lines = max(lines, len(p.wrapIn(p.widths[i], weeklyText(cell))))
	}
	return float64(lines)*weeklyLead + 9
}

func (p weeklyPage) drawCells(row []any, isTotal bool) {
	box := cellBox{x: wideMargin, y: p.y, height: p.measureRow(row), isShaded: isTotal}
	for i, cell := range row {
		text := weeklyText(cell)
		if text == "" && !isTotal {
			text = "—"
		}
		box.width = p.widths[i]
		p.drawCell(box, text)
		box.x += box.width
	}
	p.y += box.height
}

type cellBox struct {
	x, y, width, height float64
	isShaded            bool
}

func (p weeklyPage) drawCell(box cellBox, text string) {
	if box.isShaded {
		p.drawShade(box.x, box.y, box.width, box.height, 236)
	}
	p.drawFrame(box.x, box.y, box.width, box.height, 0.5)
	lines := p.wrapIn(box.width, text)
	y := box.y + (box.height-float64(len(lines))*weeklyLead)/2
	for _, l := range lines {
		length := p.newMeasure(weeklySize, 0, 0).textLength(l.text)
		p.drawLine(box.x+(box.width-length)/2, y, weeklyLead, l.text, textStyle{size: weeklySize})
		y += weeklyLead
	}
}

func (p weeklyPage) drawRemark(text string) {
	for _, l := range p.wrapIn(wideWidth, text) {
		p.turnPageFor(smallLead)
		p.drawLine(wideMargin, p.y, smallLead, l.text, textStyle{size: weeklySize})
		p.y += smallLead
	}
}

// WeeklyBook writes the tables as .xlsx, and after them the sheets of a report with the details.
func WeeklyBook(w io.Writer, weekly Weekly, details Report) error {
	b := newBook(weekly.From)
	for _, table := range weekly.Tables {
		fields := make([]field, len(table.Heads))
		for i, h := range table.Heads {
			fields[i] = field{h.Name, 2*h.Width + 3}
		}
		caption := table.Title + "（截至" + quantity.InstantWords(weekly.From.At) + "）" + table.Mark
		t := b.newGroupedSheet(table.Sheet, slices.Repeat([]string{SafeText(caption)}, len(fields)), fields...)
		for _, row := range table.Rows {
			t.addFigures(row)
		}
		t.addFigures(table.Totals)
		for _, note := range table.Notes {
			t.writeAcrossColumns("注", note.Name+"："+note.Text)
		}
		t.finishSheet()
	}
	b.addReport(details)
	return b.writeFile(w)
}
