package document

import (
	"errors"
	"fmt"

	"github.com/signintech/gopdf"

	"gongdi/model"
	"gongdi/model/quantity"
)

var errTooTall = errors.New("names that do not fit on a page")

// closingHeight is what three signatures and a seal take with the section of
// text before them, so that they never stand on a page without text.
const closingHeight = 400.0

// What two signatures beside a seal take, and one signature.
const (
	signedAndSealedHeight = 145.0
	signatureLead         = 30.0
)

// sealHeight is what a seal takes under an issuer's name of one line.
const sealHeight = 119 + bodyLead/2

// drawSignatures sets a row for each signatory: office and names, and a line to
// sign on. Without names the line stands alone.
func (s *sheet) drawSignatures(signatories ...fact) {
	const lead, line = signatureLead, 170.0
	s.needClosing(min(lead*float64(len(signatories)), closingHeight))
	for _, f := range signatories {
		m := s.newMeasure(bodySize, textWidth-line-30, 0)
		lines := m.wrapText(s.printableText(f.name + "：" + f.value))
		h := max(lead, float64(len(lines))*bodyLead+9)
		s.requireHeight(h)
		y := s.y + (h-float64(len(lines))*bodyLead)/2
		for _, l := range lines {
			s.drawLine(left, y, bodyLead, l.text, textStyle{size: bodySize})
			y += bodyLead
		}
		s.drawLine(right-line-30, y-bodyLead, bodyLead, "签名", textStyle{size: bodySize})
		s.setPen(0.6, 0)
		s.pdf.Line(right-line, y-3, right, y-3)
		s.y += h
	}
}

// requireHeight is needClosing for what cannot be divided: more than a page is refused.
func (s *sheet) requireHeight(height float64) {
	s.needClosing(height)
	if s.heightLeft() < height {
		s.keepError(errTooTall)
	}
}

// drawSealPlace sets the name of whoever issues the document and the day at the lower
// right, over a place for a seal of 42 mm (盖章处).
func (s *sheet) drawSealPlace(issuer, day string) {
	const side = 119.0
	m := s.newMeasure(bodySize, textWidth*0.6, 0)
	lines := m.wrapText(s.printableText(issuer))
	lines = append(lines, line{text: s.printableText(day)})
	h := max(side, float64(len(lines))*bodyLead+34)
	s.skipHeight(bodyLead / 2)
	s.requireHeight(h)

	widest := side
	for _, l := range lines {
		widest = max(widest, m.textLength(l.text))
	}
	centre := right - widest/2
	s.setPen(0.6, 195)
	s.pdf.SetLineType("dashed")
	s.pdf.Oval(centre-side/2, s.y+(h-side)/2, centre+side/2, s.y+(h+side)/2)

	s.drawCentred(centre, s.y+(h-side)/2+12, "（盖章处）", textStyle{size: smallSize, shade: 130})
	y := s.y + (h-float64(len(lines))*bodyLead)/2 + 8
	for _, l := range lines {
		s.drawCentred(centre, y, l.text, textStyle{size: bodySize})
		y += bodyLead
	}
	s.y += h
}

// sealedHeight is what last words take with a seal.
func (s *sheet) sealedHeight(words string) float64 { return s.noteHeight(words) + sealHeight }

// endingSealed sets the last words of a paper, the seal with them.
func (s *sheet) endingSealed(words, issuer, day string) {
	s.drawLastNotes(sealHeight, words)
	s.drawSealPlace(issuer, day)
}

// An ending is what a paper closes with: small print, then who signs, and the
// unit with its day and room for its seal where there is one. It stands on the
// page of what was written before it.
type ending struct {
	words   []string
	offices []string // 经办人, 复核人
	from    model.Provenance
	sealed  bool
}

// endingHeight is what an ending takes.
func (s *sheet) endingHeight(e ending) float64 {
	h := bodyLead / 2
	for _, w := range e.words {
		h += s.noteHeight(w)
	}
	if e.sealed {
		return h + signedAndSealedHeight
	}
	return h + signatureLead*float64(len(e.offices))
}

// tableAndEnd sets a table with what a paper closes with under its last rows.
func (s *sheet) tableAndEnd(t table, e ending) {
	t.below = s.endingHeight(e)
	s.drawTable(t)
	s.end(e)
}

func (s *sheet) end(e ending) {
	s.needClosing(s.endingHeight(e))
	s.notes(e.words)
	if e.sealed {
		s.signedAndSealed(e.from.Unit, dayText(quantity.DateOf(e.from.At)), e.offices...)
		return
	}
	s.skipHeight(bodyLead / 2)
	for _, o := range e.offices {
		s.drawSignatures(fact{o, ""})
	}
}

// signedAndSealed sets lines to sign on beside the seal, so that a short paper
// stays on one page.
func (s *sheet) signedAndSealed(issuer, day string, offices ...string) {
	s.requireHeight(signedAndSealedHeight)
	y := s.y + bodyLead
	s.drawSealPlace(issuer, day)
	m := s.newMeasure(bodySize, 0, 0)
	for _, o := range offices {
		o = s.printableText(o) + "："
		s.drawLine(left, y, bodyLead, o, textStyle{size: bodySize})
		from := left + m.textLength(o)
		s.setPen(0.6, 0)
		s.pdf.Line(from, y+bodyLead-2, from+130, y+bodyLead-2)
		y += 36
	}
}

func (s *sheet) drawCentred(centre, y float64, text string, k textStyle) {
	s.drawLine(centre-s.newMeasure(k.size, 0, 0).textLength(text)/2, y, bodyLead, text, k)
}

// A square draws something into a square of a page.
type square func(x, y, side float64)

// drawBesideCode sets a code at the right margin with a caption under it, and the text
// that body sets, which gets the width that remains, to its left. Both begin on
// the same page. Without a code the text has the whole width.
func (s *sheet) drawBesideCode(draw square, caption string, body func(width float64)) {
	const side = 92.0
	if draw == nil {
		body(textWidth)
		return
	}
	s.needHeight(side + 2*smallLead)
	draw(right-side, s.y+4, side)
	s.drawCentred(right-side/2, s.y+side+1, s.printableText(caption), textStyle{size: smallSize})
	page, end := s.pages, s.y+side+2*smallLead
	body(textWidth - side - 18)
	s.flushLines() // they stay beside the code
	if s.pages == page {
		s.y = max(s.y, end)
	}
}

// newPictureSquare draws a code that is given as a picture; nil for none.
func (s *sheet) newPictureSquare(of []byte) square {
	if len(of) == 0 {
		return nil
	}
	return func(x, y, side float64) {
		if s.isTrial {
			return
		}
		s.flushLines()
		holder, err := gopdf.ImageHolderByBytes(of)
		if err == nil {
			err = s.pdf.ImageByHolder(holder, x, y, &gopdf.Rect{W: side, H: side})
		}
		if err != nil {
			s.keepError(fmt.Errorf("place a code: %w", err))
		}
	}
}

// largeCode places a code in the middle, to be scanned from two steps away.
func (s *sheet) largeCode(of []byte, side float64) {
	if draw := s.newPictureSquare(of); draw != nil {
		s.needHeight(side)
		draw((left+right-side)/2, s.y, side)
		s.y += side
	}
}

// newQRSquare draws a text as a code.
func (s *sheet) newQRSquare(text string) square {
	return func(x, y, side float64) { s.drawCode(text, x, y, side) }
}

// drawCode draws a QR code in squares, sharp at any size of print.
func (s *sheet) drawCode(text string, x, y, side float64) {
	if s.isTrial {
		return
	}
	rows, err := qrModules(text)
	if err != nil {
		s.keepError(err)
		return
	}
	unit := side / float64(len(rows))
	s.measureCode(x, y, side, unit)
	for i, row := range rows {
		for from := 0; from < len(row); from++ {
			to := from
			for to < len(row) && row[to] {
				to++
			}
			if to > from {
				s.drawShade(x+float64(from)*unit, y+float64(i)*unit, float64(to-from)*unit, unit, 0)
				from = to
			}
		}
	}
}
