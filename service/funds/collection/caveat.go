package collection

import (
	"context"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/schemes"
	"gongdi/service/support/endings"
	"gongdi/service/voting"
)

// FollowCaveat implements voting.CaveatHook, which runs when a vote's decision stops being in force or comes back into
// force. If the vote that adopted a renewal scheme (改造方案) is annulled or challenged, and no later vote has replaced it,
// it pauses the running collections (筹资) in the vote's scope. It ends that pause when the decision is in force again.
// The last argument is the reason why the decision was not in force before this change, or "" if it was in force.
func (s *Service) FollowCaveat(r *endings.Run, d voting.Decided, before model.Caveat) error {
	m := d.Motion
	if !schemes.IsOnScheme(m) {
		return nil
	}
	if err := s.followBacking(r.Tx, r.Describe, m.EstateID, isAgainstScheme(m, d.Decision)); err != nil {
		return err
	}
	stands := m.Caveat() == ""
	hadEnded := before != "" && before != model.Challenged
	if !stands && (hadEnded || !pausesCollections(d)) {
		return nil
	}
	within, err := s.lockWithin(r.Tx, m)
	if err != nil {
		return err
	}
	return s.setPauses(r.Tx, r.Describe, within, model.PauseByVote+m.ID, !stands)
}

// pausesCollections reports whether d is the kind of decision whose annulment or challenge pauses fund-raising
// collections (筹资). It does not check whether that has happened. d must be a decision on a renewal scheme that was not
// a rejection, and that no later vote has replaced.
func pausesCollections(d voting.Decided) bool {
	return schemes.IsOnScheme(d.Motion) && !d.WasRejected() && d.Motion.Replacement() == nil
}

// lockWithin locks the estate's money ledger and returns the running fundraising collections (筹资) whose estate,
// building or stairwell is covered by the vote m.
func (s *Service) lockWithin(tx *gorm.DB, m *model.Motion) ([]model.Collection, error) {
	running, err := s.lockRunning(tx, m.EstateID)
	if err != nil {
		return nil, err
	}
	var within []model.Collection
	for _, c := range running {
		covers, err := schemes.Covers(tx, m, c.EstateID, c.ScopeType, c.ScopeID)
		if err != nil {
			return nil, err
		}
		if covers {
			within = append(within, c)
		}
	}
	return within, nil
}

// saveOpened stores a collection (筹资) that is being published or reopened. The collection starts paused if the vote on
// its renewal scheme is challenged: some ballots were ruled invalid after the count, and the outcome depends on them.
//
// A vote that was already annulled (撤销) causes no pause. A clerk who opens the collection despite the annulment has
// decided to continue.
func saveOpened(tx *gorm.DB, c *model.Collection) error {
	challenged, err := schemes.ListChallenged(tx, c.EstateID)
	if err != nil {
		return err
	}
	var causes []string
	for _, m := range challenged {
		covers, err := schemes.Covers(tx, m, c.EstateID, c.ScopeType, c.ScopeID)
		if err != nil {
			return err
		}
		if covers {
			causes = append(causes, model.PauseByVote+m.ID)
		}
	}
	c.PausedBy = strings.Join(causes, " ")
	return tx.Save(c).Error
}

func (s *Service) listCollectingEstates(ctx context.Context) ([]string, error) {
	const query = "SELECT DISTINCT estate_id FROM collections WHERE stage = 'open'"
	return store.All[string](s.DB.Read(ctx), "the estates with running collections", query)
}

// BackfillPauses pauses the collections that earlier releases kept running on an annulled or challenged vote.
func (s *Service) BackfillPauses(ctx context.Context) error {
	estateIDs, err := s.listCollectingEstates(ctx)
	if err != nil {
		return err
	}
	for _, id := range estateIDs {
		motions, err := voting.ListWithCaveats(s.DB.Read(ctx), id)
		if err != nil {
			return err
		}
		for _, m := range motions {
			if err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error { return s.backfillPause(tx, m) }); err != nil {
				return err
			}
		}
	}
	return nil
}

func (s *Service) backfillPause(tx *gorm.DB, m *model.Motion) error {
	d, err := voting.DecisionOf(tx, s.Lifts.Key, m)
	if err != nil || !pausesCollections(voting.Decided{Motion: m, Decision: d}) {
		return err
	}
	within, err := s.lockWithin(tx, m)
	if err != nil {
		return err
	}
	cause := model.PauseByVote + m.ID
	for i := range within {
		c := &within[i]
		if a := m.Annulment(); a != nil && c.PublishedAt.After(a.RecordedAt) {
			continue
		}
		if err := s.storePause(tx, c, append(listOtherCauses(c, cause), cause)); err != nil {
			return err
		}
	}
	return nil
}
