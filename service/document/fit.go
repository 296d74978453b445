package document

import (
	"fmt"
	"slices"
	"sort"
)

// size and lead are those of running text at the sheet's zoom.
func (s *sheet) size() float64 { return bodySize * s.zoom }
func (s *sheet) lead() float64 { return bodyLead * s.zoom }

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

// fillBallot draws the rest of a ballot, as large as its one or two pages allow. A questionnaire keeps its size.
func (s *sheet) fillBallot(p Papers, v *PaperVoter, draw func(*sheet)) {
	const largest = 20.0
	key := fmt.Sprint(s.y, v.Notes, len(s.missing))
	hasForm := slices.ContainsFunc(p.Motions, func(m PaperMotion) bool { return m.Form != nil })
	if _, isKnown := s.fitted[key]; !isKnown && !p.IsCompact && !hasForm {
		for pages := 1; pages <= 2 && s.fitted[key] == 0; pages++ {
			s.fitted[key] = s.findZoom(bodySize, largest, pages, draw)
		}
	}
	s.zoom = max(s.fitted[key], 1)
	draw(s)
	s.zoom = 1
}
