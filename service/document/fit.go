package document

import (
	"cmp"
	"fmt"
	"slices"
	"sort"
)

// size and lead are those of running text at the sheet's zoom.
func (s *sheet) size() float64 { return bodySize * s.zoom }
func (s *sheet) lead() float64 {
	if s.isTight {
		return s.size() * formLead
	}
	return bodyLead * s.zoom
}

// findZoom returns the largest zoom, in half points of running text from least to most, at which draw takes no more
// than so many pages, from here on. It returns 0 if none does, and draws nothing.
func (s *sheet) findZoom(least, most float64, pages int, draw func(trial *sheet)) float64 {
	zoomOf := func(step int) float64 { return (least + float64(step)/2) / bodySize }
	overflows := func(step int) bool {
		trial, err := newSheet("")
		if err != nil {
			s.keepError(err)
			return true
		}
		trial.isTrial = true
		trial.isFitting = true
		trial.isTight = s.isTight
		trial.y = s.y
		trial.missing = slices.Clone(s.missing)
		trial.zoom = zoomOf(step)
		draw(trial)
		return trial.pages > pages
	}
	if overflows(0) {
		return 0
	}
	return zoomOf(sort.Search(int(2*(most-least)), func(step int) bool { return overflows(step + 1) }))
}

// A ballotFit is how a ballot is set to fill its pages.
type ballotFit struct {
	zoom    float64 // 0 if none fits
	isTight bool
}

// fillBallot draws the rest of a ballot, as large as its one or two pages allow. A questionnaire keeps its size.
func (s *sheet) fillBallot(p Papers, v *PaperVoter, draw func(*sheet)) {
	key := fmt.Sprint(s.y, v.Notes, len(s.missing))
	if _, isKnown := s.fitted[key]; !isKnown && !p.IsCompact && !p.hasQuestionnaire() {
		s.fitted[key] = s.fitBallot(p, draw)
	}
	s.zoom = cmp.Or(s.fitted[key].zoom, 1)
	s.isTight = s.fitted[key].isTight
	draw(s)
	s.zoom = 1
	s.isTight = false
}

// fitBallot sets a scheme tightly, and a little smaller, before it takes a second page.
func (s *sheet) fitBallot(p Papers, draw func(*sheet)) ballotFit {
	const smallest, largest = 10.5, 20.0
	zoom := s.findZoom(bodySize, largest, 1, draw)
	if zoom == 0 && !p.HasLargeCode && p.Motions[0].IsScheme {
		s.isTight = true
		if zoom = s.findZoom(smallest, largest, 1, draw); zoom > 0 {
			return ballotFit{zoom: zoom, isTight: true}
		}
		s.isTight = false
	}
	if zoom == 0 {
		zoom = s.findZoom(bodySize, largest, 2, draw)
	}
	return ballotFit{zoom: zoom}
}
