package surveys

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/opinion"
)

// placedAnswer is an anonymous answer together with its estate and building. It exists only in memory.
type placedAnswer struct {
	estate, building string
	inEstate         bool // already counted in its estate's figures
	answers          opinion.Answers
}

// pending holds in memory the anonymous survey answers that are not yet added to the totals of their estate and
// building. An answer's estate and building are never stored with it: together with the record of who took part in each
// building, they would reveal a person's answers. A restart loses this data, and these answers then count only in the
// survey's overall total.
type pending struct {
	mu, letting sync.Mutex
	of          map[string][]placedAnswer // by survey ID
}

func (p *pending) addAnswer(surveyID string, one placedAnswer) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.of == nil {
		p.of = map[string][]placedAnswer{}
	}
	p.of[surveyID] = append(p.of[surveyID], one)
}

func (p *pending) copyAnswers(surveyID string) []placedAnswer {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Clone(p.of[surveyID])
}

// putBack updates the in-memory queue of a survey's anonymous answers after its first n answers were processed. It
// replaces those n with left, the ones among them that must wait longer. Answers that arrived meanwhile stay behind
// these.
func (p *pending) putBack(surveyID string, n int, left []placedAnswer) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if rest := append(left, p.of[surveyID][n:]...); len(rest) > 0 {
		p.of[surveyID] = rest
		return
	}
	delete(p.of, surveyID)
}

// surveys returns the IDs of the surveys that have pending anonymous answers in memory.
func (p *pending) surveys() []string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Collect(maps.Keys(p.of))
}

const (
	heldBack       = "SELECT COUNT(*) FROM survey_answers WHERE survey_id = ? AND released = 0"
	releaseAnswers = "UPDATE survey_answers SET released = 1 WHERE survey_id = ? AND released = 0"
)

// releaseAnonymousAnswers adds the anonymous answers that are stored but not yet tallied to a survey's results. While
// the survey is open it waits until there are at least five, so that two views of the results never differ by a single
// answer.
func (s *Service) releaseAnonymousAnswers(ctx context.Context, v *model.Survey) error {
	s.pending.letting.Lock()
	defer s.pending.letting.Unlock()
	over := v.StatusAt(s.Now()) == model.SurveyClosed
	var n int
	if err := s.DB.Read(ctx).Raw(heldBack, v.ID).Scan(&n).Error; err != nil {
		return fmt.Errorf("count answers of survey %s: %w", v.ID, err)
	}
	some := s.pending.copyAnswers(v.ID)
	if n == 0 { // Another replica has released them.
		n = len(some)
	}
	if n == 0 || n < opinion.FewestShown && !over {
		return nil
	}
	var left []placedAnswer
	err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		k, err := s.newStoredFigures(v)
		if err != nil {
			return err
		}
		if err := s.DB.LockRows(tx, "surveys", "id = ?", v.ID); err != nil {
			return err
		}
		if err := s.releaseAll(tx, k); err != nil {
			return err
		}
		if left, err = s.placeAnswers(tx, k, slices.Clone(some), over); err != nil {
			return err
		}
		return s.saveTallies(tx, k)
	})
	if err == nil {
		s.pending.putBack(v.ID, len(some), left)
	}
	return err
}

// releaseAll adds to a survey's overall tally the anonymous answers that are not yet counted, and flags those answers
// as counted ("released"). If no overall tally is stored, it builds the tally from all anonymous answers, flagged or
// not.
func (s *Service) releaseAll(tx *gorm.DB, k *storedFigures) error {
	stored, err := s.readTallies(tx, k, []string{whole})
	if err != nil {
		return err
	}
	if err := s.eachAnonymousAnswer(tx, k.survey.ID, stored[whole] == nil, true, k.countAnonymousAnswer); err != nil {
		return err
	}
	if err := tx.Exec(releaseAnswers, k.survey.ID).Error; err != nil {
		return fmt.Errorf("let out answers of survey %s: %w", k.survey.ID, err)
	}
	return nil
}

// addHeldBack adds to the survey statistics k, in memory only, the anonymous answers that are missing from the stored
// tallies. To protect anonymity, new answers are not shown until five have accumulated. While the survey is open,
// answers that are still waiting for that are left out. After the survey has closed, they are counted too.
func (s *Service) addHeldBack(db *gorm.DB, k *storedFigures) error {
	there, over := k.whole != nil, k.survey.StatusAt(s.Now()) == model.SurveyClosed
	if there && !over {
		return nil
	}
	if err := s.eachAnonymousAnswer(db, k.survey.ID, !there, over, k.countAnonymousAnswer); err != nil || !over {
		return err
	}
	_, err := s.placeAnswers(db, k, s.pending.copyAnswers(k.survey.ID), over)
	return err
}

// placeAnswers adds anonymous survey answers to the tally of their estate, and then to the tally of their building. It
// returns the answers that cannot be added yet.
//
// Answers are added to a tally at least five at a time, so that a change in the tally reveals no single answer. Once
// the survey is over, fewer may be added, provided that the tally then holds at least five answers.
func (s *Service) placeAnswers(tx *gorm.DB, k *storedFigures, some []placedAnswer, over bool) ([]placedAnswer, error) {
	for _, step := range []struct {
		by   Slicing
		in   func(p *placedAnswer) bool
		key  func(p *placedAnswer) string
		done func(p *placedAnswer)
	}{
		{ByEstate, func(p *placedAnswer) bool { return !p.inEstate }, func(p *placedAnswer) string { return p.estate },
			func(p *placedAnswer) { p.inEstate = true }},
		{ByBuilding, func(p *placedAnswer) bool { return p.inEstate }, func(p *placedAnswer) string { return p.building },
			func(p *placedAnswer) { p.answers = nil }},
	} {
		sizes := map[string]int64{}
		for i := range some {
			if step.in(&some[i]) {
				sizes[partOf(step.by, step.key(&some[i]))]++
			}
		}
		ready, err := s.readySlices(tx, k, sizes, over)
		if err != nil {
			return nil, err
		}
		for i := range some {
			p := &some[i]
			if part := partOf(step.by, step.key(p)); step.in(p) && ready[part] {
				k.tallyOf(part).Add(p.answers)
				step.done(p)
			}
		}
	}
	if over {
		return nil, nil
	}
	return slices.DeleteFunc(some, func(p placedAnswer) bool { return p.answers == nil }), nil
}

func (s *Service) readySlices(tx *gorm.DB, k *storedFigures, sizes map[string]int64, over bool) (map[string]bool,
	error) {
	ready := map[string]bool{}
	for part, n := range sizes {
		if over && n < opinion.FewestShown {
			before, err := s.readTallies(tx, k, []string{part})
			if err != nil {
				return nil, err
			}
			if t := before[part]; t != nil {
				n += t.N
			}
		}
		ready[part] = n >= opinion.FewestShown
	}
	return ready, nil
}
