package document

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/signintech/gopdf"

	"gongdi/model/quantity"
)

// Page layout of the weekly progress table, in points.
const (
	wideMargin                = 30.0
	weeklySize, weeklySmall   = 9.5, 8.0
	weeklyLeading             = 1.22 // line height as a multiple of the font size
	weeklyPad                 = 3.0
	weeklyRow                 = 27.0 // minimum row height
	issuerWidth, issuerHeight = 190.0, 100.0
	weeklyShade               = 236
)

// weeklyPage holds the state for drawing one weekly progress table in a PDF.
type weeklyPage struct {
	*sheet
	table         *Weekly
	width, bottom float64   // width and lower edge of the area for the table
	widths        []float64 // widths of the printed columns
	hasMark       bool      // the current page has a cell that refers to the footnote
}

// WeeklyPDF writes a summary table as an A4 PDF. A page that continues the rows repeats the title, the date and the
// column headings. The footnote is printed on each page with a cell that refers to it.
func WeeklyPDF(w io.Writer, table *Weekly) error {
	size := gopdf.Rect{W: pageHeight, H: pageWidth}
	zoom := 1.0
	if table.IsPortrait {
		size = gopdf.Rect{W: pageWidth, H: pageHeight}
		zoom = 1.15
	}
	s, err := newSheetOfSize(table.Title, size)
	if err != nil {
		return err
	}
	s.zoom = zoom
	p := &weeklyPage{sheet: s, table: table, width: size.W - 2*wideMargin, bottom: size.H - 58}
	s.pdf.SetNoCompression() // joinedPDF compresses the pages, and draws their bold type
	const blank = "＿＿＿＿＿＿＿"
	by := "填表人：" + s.printableText(cmp.Or(table.From.By, blank))
	telephone := "联系电话：" + s.printableText(cmp.Or(table.Telephone, blank))
	s.copies = []subdocument{{first: 1, footer: func(page, pages int) {
		p.drawSpread(p.bottom+22, by, "审核人："+blank, telephone, fmt.Sprintf("第%d页，共%d页", page, pages))
	}}}
	p.fitWidths()
	p.draw()
	var plain bytes.Buffer
	if err := s.writeFile(&plain); err != nil {
		return err
	}
	file := newJoinedPDF(w)
	if err := file.addPart(plain.Bytes(), s.pages, "weekly"); err != nil {
		return fmt.Errorf("write the weekly table: %w", err)
	}
	return file.finish()
}

// fitWidths makes the columns fit the page, and shares out the room that is left. Names wrap first, and then the type
// gets smaller, so that no number wraps.
func (p *weeklyPage) fitWidths() {
	const leastName, leastZoom = 7 * weeklySize, 0.7
	p.widths = p.table.measureColumns(p.newMeasure(weeklySize*p.zoom, 0, 0), weeklySmall/weeklySize)[:p.table.Printed]
	columns := float64(len(p.widths))
	room := p.width - (2*weeklyPad+0.5)*columns
	for i, width := range p.widths {
		if over := sumWidths(p.widths) - room; over > 0 && p.table.Heads[i].IsText {
			p.widths[i] = max(width-over, min(width, leastName))
		}
	}
	scale := min(room/sumWidths(p.widths), 1)
	p.zoom *= max(scale, leastZoom)
	for i := range p.widths {
		p.widths[i] *= scale
	}
	spare := (p.width - sumWidths(p.widths)) / columns
	for i := range p.widths {
		p.widths[i] += spare
	}
}

func sumWidths(widths []float64) (sum float64) {
	for _, width := range widths {
		sum += width
	}
	return sum
}

// drawSpread draws texts across the page, with equal gaps between them.
func (p *weeklyPage) drawSpread(y float64, texts ...string) {
	m := p.newMeasure(smallSize, 0, 0)
	gap := (p.width - m.textLength(strings.Join(texts, ""))) / float64(len(texts)-1)
	x := wideMargin
	for _, text := range texts {
		p.drawLine(x, y, smallLead, text, textStyle{size: smallSize})
		x += m.textLength(text) + gap
	}
}

func (p *weeklyPage) draw() {
	p.drawCaption()
	p.drawCounts()
	p.drawHeads()
	for i, row := range p.table.Rows {
		height := max(p.measureRow(row), weeklyRow)
		needed := height
		if i == len(p.table.Rows)-1 { // Keep the totals on the same page as the last row.
			needed += p.measureEnding()
		}
		if p.y+needed > p.bottom {
			p.drawFootnote()
			p.newPage()
			p.drawCaption()
			p.drawHeads()
		}
		p.drawCells(row, cellBox{height: height})
		p.hasMark = p.hasMark || slices.ContainsFunc(row, isMarked)
	}
	p.drawCells(p.table.Totals, cellBox{height: p.measureRow(p.table.Totals), isShaded: true})
	p.drawFootnote()
	p.drawEnding()
}

func (p *weeklyPage) drawCaption() {
	title := p.printableText(p.table.Title)
	length := p.newMeasure(1, 0, 0).textLength(title)
	size := min(20, p.width/length)
	p.drawLine(wideMargin+(p.width-length*size)/2, wideMargin, 28, title, textStyle{size: size, shade: bold})
	p.drawSpread(wideMargin+32, p.printableText(p.table.describeUnit()), p.table.describeDate())
	p.y = wideMargin + 50
}

func (p *weeklyPage) drawCounts() {
	if len(p.table.Counts) == 0 {
		return
	}
	const height, gap = 40.0, 5.0
	words := textStyle{size: 13}
	figure := textStyle{size: 25, shade: bold}
	width := p.width / float64(len(p.table.Counts))
	p.drawShade(wideMargin, p.y, width, height, weeklyShade)
	for i, c := range p.table.Counts {
		x := wideMargin + float64(i)*width
		p.drawFrame(x, p.y, width, height, 0.5)
		n := printedValue(c.Value)
		label := p.measureText(c.Label, words) + gap
		number := p.measureText(n, figure) + gap
		x += (width - label - number - p.measureText(c.Unit, words)) / 2
		p.drawLine(x, p.y+4, height, c.Label, words)
		p.drawLine(x+label, p.y, height, n, figure)
		p.drawLine(x+label+number, p.y+4, height, c.Unit, words)
	}
	p.drawFrame(wideMargin, p.y, p.width, height, 1.2)
	p.y += height + 7
}

func (p *weeklyPage) drawHeads() {
	const upper = 20.0
	x := wideMargin
	for i, width := range p.widths {
		h := p.table.Heads[i]
		if n := p.table.countGroup(i); n > 0 {
			group := cellBox{x: x, y: p.y, width: sumWidths(p.widths[i : i+n]), height: upper, isShaded: true}
			p.drawCell(group, WeeklyCell{Value: h.Group, Look: Strong})
		}
		box := cellBox{x: x, y: p.y, width: width, height: upper + weeklyRow, isShaded: true}
		if h.Group != "" {
			box.y += upper
			box.height = weeklyRow
		}
		p.drawCell(box, h.asCell())
		x += width
	}
	p.y += upper + weeklyRow
}

// cellLine is one line of a table cell, with its text style.
type cellLine struct {
	text  string
	style textStyle
}

func (p *weeklyPage) measureText(text string, style textStyle) float64 {
	return p.newMeasure(style.size, 0, 0).textLength(text)
}

// wrapCell returns the lines of a cell in a column's width, and their height.
func (p *weeklyPage) wrapCell(c WeeklyCell, width float64) (lines []cellLine, height float64) {
	value := cellLine{c.text(), textStyle{size: weeklySize * p.zoom}}
	below := cellLine{c.Below, textStyle{size: weeklySmall * p.zoom}}
	switch c.Look {
	case Strong:
		value.style.shade = bold
	case Inverted:
		value.style.shade = 255
		below.style.shade = 255
	case Marked:
		below.style.shade = bold
	}
	for _, part := range []cellLine{value, below} {
		if part.text == "" {
			continue
		}
		for _, l := range p.newMeasure(part.style.size, width-2*weeklyPad, 0).wrapText(p.printableText(part.text)) {
			lines = append(lines, cellLine{l.text, part.style})
			height += part.style.size * weeklyLeading
		}
	}
	return lines, height
}

func (p *weeklyPage) measureRow(row []WeeklyCell) (most float64) {
	for i := 0; i < len(p.widths); i += 1 + row[i].Covers {
		_, height := p.wrapCell(row[i], sumWidths(p.widths[i:i+1+row[i].Covers]))
		most = max(most, height)
	}
	return most + 2*weeklyPad
}

type cellBox struct {
	x, y, width, height       float64
	isShaded, isLeft, isRight bool
}

// drawCells draws a table row, using the height and shading given in box.
func (p *weeklyPage) drawCells(row []WeeklyCell, box cellBox) {
	box.x = wideMargin
	box.y = p.y
	for i := 0; i < len(p.widths); i += 1 + row[i].Covers {
		box.width = sumWidths(p.widths[i : i+1+row[i].Covers])
		_, isWord := row[i].Value.(string)
		box.isLeft = p.table.Heads[i].IsText
		box.isRight = p.table.Heads[i].IsSum && !isWord
		p.drawCell(box, row[i])
		box.x += box.width
	}
	p.y += box.height
}

func (p *weeklyPage) drawCell(box cellBox, c WeeklyCell) {
	if box.isShaded {
		p.drawShade(box.x, box.y, box.width, box.height, weeklyShade)
	}
	p.drawFrame(box.x, box.y, box.width, box.height, 0.5)
	lines, height := p.wrapCell(c, box.width)
	y := box.y + (box.height-height)/2
	if c.Look == Inverted {
		p.drawShade(box.x+weeklyPad, y-2, box.width-2*weeklyPad, height+4, 0)
	}
	for _, l := range lines {
		spare := box.width - p.measureText(l.text, l.style)
		x := box.x + spare/2
		switch {
		case box.isLeft:
			x = box.x + weeklyPad
		case box.isRight:
			x = box.x + spare - weeklyPad
		}
		p.drawLine(x, y, l.style.size*weeklyLeading, l.text, l.style)
		y += l.style.size * weeklyLeading
	}
}

// drawFootnote draws the table's footnote if a cell on the current page refers to it.
func (p *weeklyPage) drawFootnote() {
	if p.hasMark {
		p.drawLine(wideMargin, p.y+4, smallLead, p.table.Footnote, textStyle{size: weeklySize})
		p.y += 4 + smallLead
	}
	p.hasMark = false
}

// drawEnding draws the table's notes, the list of characters that the font lacks and the area for the official stamp.
func (p *weeklyPage) drawEnding() {
	if !p.table.IsPortrait {
		p.drawIssuer()
	}
	text := p.printableText(strings.Join(p.table.Notes, "\n"))
	if len(p.missing) > 0 {
		text = strings.TrimSpace(text + "\n" + missingNote(p.missing))
	}
	for _, l := range p.wrapNotes(text) {
		if p.y > p.bottom {
			p.newPage()
			p.drawCaption()
		}
		p.drawLine(wideMargin, p.y+4, smallLead, l.text, textStyle{size: weeklySize})
		p.y += smallLead
	}
	if p.table.IsPortrait {
		p.drawStampPlace(p.table.From.Unit, dayText(quantity.DateOf(p.table.From.At)))
	}
}

// drawIssuer draws the office and the date, for the official stamp, to the right of the notes.
func (p *weeklyPage) drawIssuer() {
	const size, lead = 12.0, 18.0
	centre := wideMargin + p.width - issuerWidth/2
	y := p.y + 14
	p.drawCentred(centre, y, "（盖章处）", textStyle{size: smallSize, shade: 130})
	lines := p.newMeasure(size, issuerWidth-2*size, 0).wrapText(p.printableText(p.table.From.Unit))
	for _, l := range append(lines, line{text: dayText(quantity.DateOf(p.table.From.At))}) {
		y += lead
		p.drawCentred(centre, y, l.text, textStyle{size: size})
	}
}

func (p *weeklyPage) wrapNotes(text string) []line {
	if text == "" {
		return nil
	}
	width := p.width
	if !p.table.IsPortrait {
		width -= issuerWidth
	}
	return p.newMeasure(weeklySize, width, 0).wrapText(text)
}

// measureEnding returns the height of the totals row, the notes and the official stamp (公章). They stay on one page
// with the last row, so that the stamp never lands on a page without the table.
func (p *weeklyPage) measureEnding() float64 {
	lines := len(p.wrapNotes(strings.Join(p.table.Notes, "\n"))) + 2 // the footnote and the gaps
	notes := float64(lines) * smallLead
	if p.table.IsPortrait {
		return p.measureRow(p.table.Totals) + notes + sealHeight
	}
	return p.measureRow(p.table.Totals) + max(notes, issuerHeight)
}
