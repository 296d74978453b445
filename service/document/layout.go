package document

// BallotLayout gives the positions of the QR code and the areas to fill in on one voter's paper ballot, in points from
// the top left of an A4 page.
type BallotLayout struct {
	Pages []BallotPage `json:"pages"`
}

// BallotPage is the layout of one page of a paper ballot. The position of its QR code is used to align a scan.
type BallotPage struct {
	CodeX    float64      `json:"code_x" doc:"the x coordinate of the QR code's centre, in points from the left edge of the page"`
	CodeY    float64      `json:"code_y"`
	CodeSpan float64      `json:"code_span" doc:"the distance between the centres of two neighbouring finder patterns of the QR code, in points"`
	Bands    []BallotBand `json:"bands"`
}

// BallotBand is a named horizontal strip of a ballot page that contains a question, an answer or the signature.
type BallotBand struct {
	Name   string  `json:"name" doc:"what the band contains: signature, question:INDEX (counted from 0), or answer:CODE for a question of the questionnaire"`
	Top    float64 `json:"top"`
	Bottom float64 `json:"bottom"`
}

// MeasureBallot returns the layout that WriteBallotPapers gives the first voter's ballot, without writing a file.
func MeasureBallot(p Papers) (BallotLayout, error) {
	s, err := newSheet("")
	if err != nil {
		return BallotLayout{}, err
	}
	s.layout, p.Specimen = &BallotLayout{}, true
	s.drawVoter(p, 0)
	return *s.layout, s.err
}

func (l *BallotLayout) pageAt(number int) *BallotPage {
	for len(l.Pages) < number {
		l.Pages = append(l.Pages, BallotPage{})
	}
	return &l.Pages[number-1]
}

// measureBand starts recording a named horizontal strip in the ballot's layout, and returns the function that ends it.
// The strip is recorded on each page that it spans.
func (s *sheet) measureBand(name string) (end func()) {
	first, from := s.pages, s.y
	return func() {
		for number := first; s.layout != nil && !s.isTrial && number <= s.pages; number++ {
			band, page := BallotBand{Name: name, Top: from, Bottom: bottom}, s.layout.pageAt(number)
			if number > first {
				band.Top = page.CodeY + page.CodeSpan
			}
			if number == s.pages {
				band.Bottom = s.y
			}
			page.Bands = append(page.Bands, band)
		}
	}
}

func (s *sheet) measureCode(x, y, side, module float64) {
	const finderModules = 7
	if s.layout != nil {
		page := s.layout.pageAt(s.pages)
		page.CodeX, page.CodeY, page.CodeSpan = x+side/2, y+side/2, side-finderModules*module
	}
}

// PageCount is the number of pages in the PDF that WriteBallotPapers writes.
type PageCount struct {
	Pages      int  `json:"pages" doc:"the number of pages in the PDF, including its lists; this is the number of sheets when printed one-sided"`
	IsHalfPage bool `json:"half_page" doc:"true if each ballot paper takes half a page, so that two fit on a sheet"`
}

// CountPages returns the number of pages that WriteBallotPapers would write, without writing a file.
func CountPages(p Papers) (PageCount, error) {
	var pages, halves int
	fitted := map[string]float64{}
	for from := 0; from < len(p.Voters); from += papersInPart {
		s, err := newSheet(p.Estate + p.ballotName())
		if err != nil {
			return PageCount{}, err
		}
		s.isTrial = true
		s.fitted = fitted
		s.drawPapers(p, from, min(from+papersInPart, len(p.Voters)))
		s.noteMissing()
		if s.err != nil {
			return PageCount{}, s.err
		}
		pages += s.pages
		halves += s.halves
	}
	return PageCount{Pages: pages, IsHalfPage: halves == len(p.Voters) && p.Mailing == nil}, nil
}
