package document

import (
	"fmt"
	"io"
)

// PosterText is what a poster says (张贴海报).
type PosterText struct {
	Sort, Title, Where string
	Lines              []string
	Code               []byte      // a picture; none where there is no mini-program
	CodeToCome         bool        // its place is marked
	Notice             *NoticeText // nil for the poster of a vote or a survey
}

const posterSize = 15.0 // of the words of a poster

// WritePoster writes a sheet for a stairwell: what it is about, by when, and a code
// that is scanned from two steps away. A4, one page; a notice is printed in full.
func WritePoster(w io.Writer, p PosterText) error {
	if p.Notice != nil {
		return writeNotice(w, p)
	}
	s, err := newSheet(p.Sort + "：" + p.Title)
	if err != nil {
		return fmt.Errorf("make a poster: %w", err)
	}
	s.y += bodyLead
	s.inMiddle(posterSize, bodyLead*2, "【"+p.Sort+"】"+p.Where)
	s.drawTitle(p.Title)
	s.inMiddle(posterSize, bodyLead*1.4, p.Lines...)
	if len(p.Code) > 0 {
		s.skipHeight(bodyLead)
		s.largeCode(p.Code, 270)
		s.skipHeight(bodyLead / 2)
		s.inMiddle(posterSize, bodyLead, "打开微信扫一扫")
	}
	return s.writeFile(w)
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
