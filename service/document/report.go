package document

import (
	"fmt"
	"io"
	"slices"

	"gongdi/model"
	"gongdi/model/quantity"
)

// Report is a paper of figures that goes upward: parts with tables, and bars
// beside them, with the day of its data and who made it.
type Report struct {
	Title, Scope string
	Parts        []ReportPart
	From         model.Provenance
}

// ReportPart is a table with what has to be said of it. A cell is a text, an
// int64, a quantity.Area in square metres, a quantity.Fen in yuan, a quantity.Amount
// of a unit that stands beside it, or a Share.
type ReportPart struct {
	Title, Note string
	Heads       []WorkHead
	Rows        [][]any
	Bars        []ReportBar
}

// Share is a part of a base; it is shown in per cent, rounded down.
type Share struct{ Part, Base int64 }

// ReportBar is a line of a chart: so much of a base.
type ReportBar struct {
	Label string
	Share
	Money bool // part and base are fen, and the line shows only their ratio: the table has the sums
}

// ReportPDF writes a report: A4.
func ReportPDF(w io.Writer, r Report) error {
	s, err := newSheet(r.Scope + r.Title)
	if err != nil {
		return fmt.Errorf("write a report: %w", err)
	}
	s.drawTitle(r.Scope, r.Title)
	parts := r.filled()
	for i, p := range parts {
		t := table{}
		if i == len(parts)-1 {
			t.below = s.barsHeight(p.chart()) + smallLead/3 + s.noteHeight(p.Note) + s.sealedHeight(provenanceText(r.From))
		}
		for i, h := range p.Heads {
			stand := centred
			if i == 0 {
				stand = flushLeft
			}
			t.columns = append(t.columns, column{h.Name, h.Share, stand})
		}
		for _, row := range p.Rows {
			cells := make([]string, 0, len(row))
			for _, cell := range row {
				cells = append(cells, printedValue(cell))
			}
			t.rows = append(t.rows, cells)
		}
		s.keepTogether(s.headingHeight(p.Title) + s.measureShortTable(t))
		s.drawHeading(p.Title)
		s.drawTable(t)
		s.drawBars(p.chart())
		if p.Note != "" {
			s.skipHeight(smallLead / 3)
			s.drawNote(p.Note)
		}
	}
	if len(parts) == 0 {
		s.drawPlain("没有记录。")
	}
	s.endingSealed(provenanceText(r.From), r.From.Unit, dayText(quantity.DateOf(r.From.At)))
	return s.writeFile(w)
}

// filled are the parts in which there is something.
func (r Report) filled() []ReportPart {
	return slices.DeleteFunc(slices.Clone(r.Parts), func(p ReportPart) bool { return len(p.Rows) == 0 })
}

func (p ReportPart) chart() []SurveyOption {
	chart := make([]SurveyOption, 0, len(p.Bars))
	for _, b := range p.Bars {
		n, hasData := basisPoints(b.Part, b.Base)
		if !hasData {
			continue
		}
		chart = append(chart, SurveyOption{Label: b.Label, N: b.Part, Share: n, shareOnly: b.Money})
	}
	return chart
}

func printedValue(cell any) string {
	switch v := cell.(type) {
	case Share:
		return percentText(v.Part, v.Base)
	case quantity.Area:
		return v.Grouped()
	case quantity.Date:
		return dayInCell(v)
	case quantity.Fen:
		return v.String()
	case quantity.Amount:
		return v.String()
	default:
		return fmt.Sprint(v)
	}
}

// ReportBook writes the same report as .xlsx, a part to a sheet.
func ReportBook(w io.Writer, r Report) error {
	b := newBook(r.From)
	b.addReport(r)
	return b.writeFile(w)
}

func (b *book) addReport(r Report) {
	about := b.newSheet("说明", field{"项目", 20}, field{"内容", 60})
	about.addRow("名称", r.Scope+r.Title)
	about.writeFacts(r.From)
	for _, p := range r.Parts {
		switch {
		case len(p.Rows) == 0:
			about.addRow(p.Title, "没有记录")
		case p.Note != "":
			about.addRow(p.Title, p.Note)
		}
	}
	about.finishSheet()
	for _, p := range r.filled() {
		fields := make([]field, 0, len(p.Heads))
		for i, h := range p.Heads {
			width := 16.0 // of a day
			if i == 0 {
				width = 28
			}
			fields = append(fields, field{h.Name, width})
		}
		t := b.newSheet(p.Title, fields...)
		for _, row := range p.Rows {
			t.addFigures(row)
		}
		t.finishSheet()
	}
}

// addFigures writes a row of a report.
func (t *bookSheet) addFigures(row []any) {
	cells := make([]any, 0, len(row))
	for _, cell := range row {
		cells = append(cells, inBook(cell))
	}
	t.addRow(cells...)
}

func areaInBook(homes int64, a quantity.Area) any { return inBook(AreaCell(homes, a)) }

func inBook(cell any) any {
	switch v := cell.(type) {
	case Share:
		return proportion{v.Part, v.Base}
	case quantity.Area:
		return squareMetres(v)
	case quantity.Fen:
		return hundredths(v)
	case quantity.Amount:
		if n, ok := v.Count(); ok {
			return n
		}
		return hundredths(v.Hundredths)
	default:
		return v
	}
}
