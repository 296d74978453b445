package document

import (
	"io"
	"strings"
)

// PosterText holds the content of a poster or printed notice (公告).
type PosterText struct {
	Sort, Title, Where string
	Issuer, Telephone  string
	Lines              []string    // body text of the poster of a vote or a survey
	Code               []byte      // image of the QR code; empty if there is no mini-program
	CodeToCome         bool        // the QR code is not available yet; a placeholder is drawn
	Notice             *NoticeText // nil for the poster of a vote or a survey
}

const posterSize = 15.0 // font size of a poster's text

// WritePoster writes an A4 poster for a stairwell, with a title, a text and a large QR code. If p.Notice is set, the
// notice (公告) is printed in full, and may take several pages. If the notice announces a vote's result, WriteResult
// prints it instead, without the annex.
func WritePoster(out io.Writer, p PosterText) error {
	if p.Notice != nil && p.Notice.Result != nil {
		return WriteResult(out, *p.Notice.Result, WallOnly)
	}
	if p.Notice != nil {
		return newNoticeSheet(p).writePDF(out)
	}
	w := wallSheet{title: p.Title, code: p.Code, isPoster: true,
		caption: "打开微信扫一扫", issuer: p.Issuer, telephone: p.Telephone}
	subtitle := p.Sort
	if !strings.Contains(p.Title, p.Where) {
		subtitle = strings.TrimSpace(p.Where + "　" + p.Sort)
	}
	if subtitle != "" {
		w.subtitles = []string{subtitle}
	}
	w.add(indented, p.Lines...)
	return w.writePDF(out)
}

// DoorCard writes an A4 card with a large QR code, for a door or a notice board. If code is empty, only the text is
// printed.
func DoorCard(w io.Writer, label string, words []string, code []byte) error {
	return writeSheet(w, label, func(s *sheet) {
		s.drawTitle(label)
		s.skipHeight(bodyLead)
		if len(code) == 0 { // No QR code: print the text larger.
			s.drawCentredLines(22, bodyLead*2.4, words...)
			return
		}
		s.largeCode(code, 300)
		s.skipHeight(bodyLead)
		s.drawCentredLines(posterSize, bodyLead*1.5, words...)
	})
}

// drawCentredLines draws the texts one below the other, each centred horizontally.
func (s *sheet) drawCentredLines(size, lead float64, texts ...string) {
	for _, text := range texts {
		for _, l := range balanceLines(s.newMeasure(size, textWidth, 0), s.printableText(text)) {
			s.needHeight(lead)
			s.drawCentred((left+right)/2, s.y, l.text, textStyle{size: size})
			s.y += lead
		}
	}
}
