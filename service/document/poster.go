package document

import (
	"fmt"
	"io"
	"strings"
)

// PosterText is what a poster says (公告).
type PosterText struct {
	Sort, Title, Where string
	Issuer, Telephone  string
	Lines              []string    // of a vote or a survey
	Code               []byte      // a picture; none where there is no mini-program
	CodeToCome         bool        // its place is marked
	Notice             *NoticeText // nil for the poster of a vote or a survey
}

const posterSize = 15.0 // of the words of a poster

// WritePoster writes a sheet for a stairwell: what it is about, by when, and a code
// that is scanned from two steps away. A4, one page; a notice is printed in full.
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

// DoorCard writes a card with a large code for a door or a notice board, or
// with its words alone where there is no code: A4.
func DoorCard(w io.Writer, label string, words []string, code []byte) error {
	s, err := newSheet(label)
	if err != nil {
		return fmt.Errorf("make a door card: %w", err)
	}
	s.drawTitle(label)
	s.skipHeight(bodyLead)
	if len(code) == 0 { // the words are all there is
		s.inMiddle(22, bodyLead*2.4, words...)
		return s.writeFile(w)
	}
	s.largeCode(code, 300)
	s.skipHeight(bodyLead)
	s.inMiddle(posterSize, bodyLead*1.5, words...)
	return s.writeFile(w)
}

// inMiddle sets texts one under the other in the middle of the page.
func (s *sheet) inMiddle(size, lead float64, texts ...string) {
	for _, text := range texts {
		for _, l := range balanceLines(s.newMeasure(size, textWidth, 0), s.printableText(text)) {
			s.needHeight(lead)
			s.drawCentred((left+right)/2, s.y, l.text, textStyle{size: size})
			s.y += lead
		}
	}
}
