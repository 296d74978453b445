package document

import (
	"bytes"
	"fmt"
	"io"
	"strings"

	"github.com/signintech/gopdf"

	"gongdi/internal/slicex"
)

// Page layout in points: A4 with the margins of an official letter.
const (
	pageWidth, pageHeight = 595.0, 842.0
	left, right           = 72.0, pageWidth - 72.0
	top, bottom           = 72.0, pageHeight - 68.0
	textWidth             = right - left

	bodySize, bodyLead   = 12.0, 21.0
	smallSize, smallLead = 9.5, 14.0
)

// A sheet is a PDF document being drawn: text flows from top to bottom and onto new pages. The first error is stored
// and returned by writeFile, so that the drawing calls need no error checks.
type sheet struct {
	pdf     *gopdf.GoPdf
	face    *typeface
	running string // the document's name, printed in each page's footer before the page number
	copies  []subdocument
	y       float64
	pages   int
	section int // number of the last section heading; part is that of the last subheading
	part    int
	missing []rune
	err     error
	// continued draws the top of each new page, such as a continuation header; it may be nil.
	continued func()
	layout    *BallotLayout // nil unless a ballot is being measured
	lastLines []flowLine    // lines of the current page that are positioned but not yet drawn

	zoom      float64            // factor by which body text and tables are enlarged
	isFitting bool               // this is a trial layout run by findZoom
	halves    int                // number of poll forms that took half a page
	isTrial   bool               // only measure whether the content fits; draw no text
	fitted    map[string]float64 // cache of the zoom found for ballots with the same layout
}

// subdocument is one of several documents in a PDF file, such as one voter's ballot. By default, its pages carry its
// name and have their own page numbers, so that loose pages can be put together again.
type subdocument struct {
	name   string
	first  int
	footer func(page, pages int) // draws the footer of its pages; nil for the default footer
}

// beginSubdocument starts a subdocument, with its own footer name and page numbers, at the current page, which must be
// empty.
func (s *sheet) beginSubdocument(name string) {
	s.copies = append(s.copies, subdocument{name: s.printableText(name), first: s.pages})
}

// newSheet starts an A4 PDF document. name is stored in the file's properties and, by default, printed in each page's
// footer.
func newSheet(name string) (*sheet, error) {
	return newSheetOfSize(name, gopdf.Rect{W: pageWidth, H: pageHeight})
}

func newSheetOfSize(name string, size gopdf.Rect) (*sheet, error) {
	face, err := loadFace()
	if err != nil {
		return nil, err
	}
	s := &sheet{pdf: &gopdf.GoPdf{}, face: face, zoom: 1, fitted: map[string]float64{}}
	s.pdf.Start(gopdf.Config{PageSize: size})
	if err := s.pdf.AddTTFFontFromFontContainer(family, &face.container); err != nil {
		return nil, fmt.Errorf("start sheet: %w", err)
	}
	if err := s.pdf.SetFont(family, "", bodySize); err != nil {
		return nil, fmt.Errorf("start sheet: %w", err)
	}
	s.running = s.printableText(name)
	s.pdf.SetInfo(gopdf.PdfInfo{Title: replaceUnprintable(s.running)})
	s.newPage()
	return s, nil
}

// writeSheet writes an A4 PDF with the content that draw adds. name is its title and appears in each page's footer.
func writeSheet(w io.Writer, name string, draw func(s *sheet)) error {
	s, err := newSheet(name)
	if err != nil {
		return err
	}
	draw(s)
	return s.writeFile(w)
}

// replaceUnprintable replaces characters beyond U+FFFF, which the PDF's properties cannot hold, with 〓.
func replaceUnprintable(text string) string {
	return strings.Map(func(r rune) rune {
		if r > 0xFFFF {
			return substitute
		}
		return r
	}, text)
}

func (s *sheet) newPage() {
	s.flushLines()
	s.pdf.AddPage()
	s.pages++
	s.y = top
	if s.continued != nil {
		s.continued()
	}
}

// needHeight starts a new page if less than height is left on the current one.
func (s *sheet) needHeight(height float64) {
	if s.heightLeft() < height {
		s.newPage()
	}
}

// keepTogether starts a new page if a block of the given height does not fit on the current one. It does nothing for a
// block taller than a whole page.
func (s *sheet) keepTogether(height float64) {
	if height <= bottom-top {
		s.needHeight(height)
	}
}

func (s *sheet) heightLeft() float64 { return bottom - s.y }

// skipHeight adds vertical space, except at the top of a page.
func (s *sheet) skipHeight(height float64) {
	if s.y > top {
		s.y += height
	}
}

// printableText returns text with unprintable characters replaced, and records those characters for the note on missing
// characters.
func (s *sheet) printableText(text string) string {
	clean, missing := s.face.replaceUnprintable(text)
	for _, r := range missing {
		s.missing = slicex.AppendNew(s.missing, r)
	}
	return clean
}

func (s *sheet) newMeasure(size, width, indent float64) measure {
	of := func(r rune) float64 { return float64(s.face.glyphWidth(r)) * size / 1000 }
	return measure{width: width, indent: indent, of: of}
}

// textStyle is the style of drawn text: the font size, the extra space after each character, and the grey level from 0
// (black) to 255. One value of shade, the constant bold, is reserved to mean bold black type.
type textStyle struct {
	size, spacing float64
	shade         uint8
}

// drawLine draws one line of text, vertically centred in a box of the given height whose top left corner is x, y.
func (s *sheet) drawLine(x, y, height float64, text string, k textStyle) {
	if s.isTrial {
		return
	}
	s.flushLines()
	baseline := y + height/2 + k.size*0.38
	m := s.newMeasure(k.size, 0, 0)
	for text != "" {
		at := strings.IndexAny(text, boxes)
		if at == 0 {
			r := []rune(text)[0]
			s.drawBox(x, baseline, k.size, r)
			x += m.of(r) + k.spacing
			text = text[len(string(r)):]
			continue
		}
		plain := text
		if at > 0 {
			plain = text[:at]
		}
		s.drawText(x, baseline, plain, k)
		x += m.textLength(plain) + k.spacing*float64(len([]rune(plain)))
		text = text[len(plain):]
	}
}

func (s *sheet) drawText(x, baseline float64, text string, k textStyle) {
	if k.shade == bold {
		s.setPen(k.size*boldStroke, 0)
	}
	s.pdf.SetTextColor(k.shade, k.shade, k.shade)
	s.pdf.SetXY(x, baseline)
	s.keepError(s.pdf.SetFontSize(k.size))
	s.keepError(s.pdf.SetCharSpacing(k.spacing))
	s.keepError(s.pdf.Text(text))
}

// drawBox draws ☐, ☑ or ☒ with lines, at the position of the character.
func (s *sheet) drawBox(x, baseline, size float64, r rune) {
	side := size * 0.78
	x, y := x+size*0.11, baseline-side+size*0.02
	s.drawFrame(x, y, side, side, 0.8)
	switch r {
	case '☑':
		s.pdf.Line(x+side*0.2, y+side*0.52, x+side*0.43, y+side*0.78)
		s.pdf.Line(x+side*0.43, y+side*0.78, x+side*0.84, y+side*0.24)
	case '☒':
		s.pdf.Line(x+side*0.2, y+side*0.2, x+side*0.8, y+side*0.8)
		s.pdf.Line(x+side*0.2, y+side*0.8, x+side*0.8, y+side*0.2)
	}
}

func (s *sheet) drawFrame(x, y, width, height, thickness float64) {
	s.setPen(thickness, 0)
	s.pdf.RectFromUpperLeftWithStyle(x, y, width, height, "D")
}

func (s *sheet) setPen(thickness float64, shade uint8) {
	s.flushLines()
	s.pdf.SetLineType("solid")
	s.pdf.SetLineWidth(thickness)
	s.pdf.SetStrokeColor(shade, shade, shade)
}

func (s *sheet) drawShade(x, y, width, height float64, shade uint8) {
	s.flushLines()
	s.pdf.SetFillColor(shade, shade, shade)
	s.pdf.RectFromUpperLeftWithStyle(x, y, width, height, "F")
}

func (s *sheet) keepError(err error) {
	if s.err == nil {
		s.err = err
	}
}

// writeFile adds the note on unprintable characters and the page footers, and writes the PDF to w.
func (s *sheet) writeFile(w io.Writer) error {
	s.noteMissing()
	s.flushLines()
	for page := 1; page <= s.pages; page++ {
		s.keepError(s.pdf.SetPage(page))
		s.drawFooter(page)
	}
	var file bytes.Buffer // gopdf ignores the errors of some of its writes
	if s.err == nil {
		_, s.err = s.pdf.WriteTo(&file)
	}
	if s.err == nil {
		_, s.err = file.WriteTo(w)
	}
	if s.err != nil {
		return fmt.Errorf("write sheet: %w", s.err)
	}
	return nil
}

// noteMissing draws a note that lists the characters that could not be printed since the last such note.
func (s *sheet) noteMissing() {
	if len(s.missing) > 0 {
		s.skipHeight(bodyLead / 2)
		s.drawNote(missingNote(s.missing))
		s.missing = nil
	}
}

func missingNote(missing []rune) string {
	points := slicex.Map(missing, func(r rune) string { return fmt.Sprintf("U+%04X", r) })
	return "注：字库中没有的字以〓代替，各字的统一码依次为" + strings.Join(points, "、") + "。"
}

// drawFooter draws a page's footer under a thin line: the document's name, shortened if necessary, and 第x页/共y页. A
// subdocument's own footer function replaces all of this.
func (s *sheet) drawFooter(page int) {
	k := textStyle{size: 8.5, shade: 90}
	m := s.newMeasure(k.size, 0, 0)
	part, last := s.partOf(page)
	if part.footer != nil {
		part.footer(page-part.first+1, last-part.first+1)
		return
	}
	number := fmt.Sprintf("第%d页/共%d页", page-part.first+1, last-part.first+1)
	y := bottom + 18
	s.setPen(0.4, 150)
	s.pdf.Line(left, y, right, y)
	s.drawLine(right-m.textLength(number), y+3, smallLead, number, k)

	name := []rune(strings.ReplaceAll(part.name, "\n", " "))
	if n := m.fitCharacters(name, textWidth*0.7); n < len(name) {
		name = append(name[:n], '…')
	}
	s.drawLine(left, y+3, smallLead, string(name), k)
}

// partOf is for a PDF that combines several documents. It returns the document that contains the given page, and that
// document's last page.
func (s *sheet) partOf(page int) (part subdocument, last int) {
	part = subdocument{name: s.running, first: 1}
	for _, c := range s.copies {
		if c.first > page {
			return part, c.first - 1
		}
		part = c
	}
	return part, s.pages
}
