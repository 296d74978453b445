package document

import (
	"cmp"
	"fmt"
	"slices"
	"sort"
)

// size returns the font size of body text at the current zoom.
func (s *sheet) size() float64 { return bodySize * s.zoom }
func (s *sheet) lead() float64 { return bodyLead * s.zoom }

// findZoom returns the largest scale factor at which the output of draw, starting at the current height, fits on the
// given number of pages. The arguments least and most bound the body font size, which is tried in half points. It
// returns 0 if no size fits, and draws nothing on s.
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

// fillBallot calls draw to draw the body of a paper ballot, in the largest font that fits on one page, or else on two.
// It keeps the normal font size if a questionnaire is printed with the ballot, or if p.IsCompact is set.
func (s *sheet) fillBallot(p Papers, v *PaperVoter, draw func(*sheet)) {
	key := fmt.Sprint(s.y, v.Notes, len(s.missing))
	if _, isKnown := s.fitted[key]; !isKnown && !p.IsCompact && !p.hasQuestionnaire() {
		s.fitted[key] = s.fitBallot(draw)
	}
	s.zoom = cmp.Or(s.fitted[key], 1)
	draw(s)
	s.zoom = 1
}

// fitBallot returns the largest zoom at which a ballot fits on one page, or else on two. It returns 0 if none fits.
func (s *sheet) fitBallot(draw func(*sheet)) float64 {
	const largest = 20.0
	if zoom := s.findZoom(bodySize, largest, 1, draw); zoom > 0 {
		return zoom
	}
	return s.findZoom(bodySize, largest, 2, draw)
}
