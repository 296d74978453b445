package voting

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/endings"
	"gongdi/service/voting/motion"
)

// CaveatHook is called when the model.Caveat of a motion or assembly question changes, for example because its decision
// is annulled or replaced. The last argument is the previous caveat.
type CaveatHook func(r *endings.Run, d Decided, before model.Caveat) error

// saveEnds updates the record of which of a vote's decisions are annulled, replaced or challenged. The callback change
// edits that record; saveEnds then saves the vote, which must be locked, and runs the CaveatHooks. It returns the
// motions, including those within an owners' assembly, whose Motion.Caveat changed.
func (s *Service) saveEnds(r *endings.Run, m *model.Motion, change func(*model.DecisionEnds)) ([]*model.Motion, error) {
	before := map[string]model.Caveat{}
	for _, q := range m.Motions() {
		before[q.ID] = q.Caveat()
	}
	change(&m.Ends)
	if err := motion.Save(r.Tx, m); err != nil {
		return nil, err
	}
	changed := slices.DeleteFunc(m.Motions(), func(q *model.Motion) bool { return q.Caveat() == before[q.ID] })
	decided, err := decideAll(r.Tx, s.Key, changed)
	if err != nil {
		return nil, err
	}
	for _, d := range decided {
		for _, follow := range s.CaveatHooks {
			if err := follow(r, d, before[d.Motion.ID]); err != nil {
				return nil, err
			}
		}
	}
	return changed, nil
}

// hasEnds is the SQL condition that matches votes with a recorded annulment, replacement or challenge, even if the
// challenged decision was later upheld.
const hasEnds = "INSTR(decision_ends, 'motion_id') > 0"

// ListWithCaveats returns an estate's motions and assembly questions whose signed outcome is annulled, replaced or
// suspended by a challenge. A challenge does not suspend a rejection.
func ListWithCaveats(tx *gorm.DB, estateID string) ([]*model.Motion, error) {
	return readQuestions(tx, func(m *model.Motion) bool { return m.Caveat() != "" },
		"SELECT * FROM motions WHERE estate_id = ? AND "+hasEnds+" ORDER BY id", estateID)
}

// BackfillCaveats is a data migration for votes whose decision was annulled, replaced or challenged under an earlier
// release. It fills in Challenge.OfRejection (whether the signed outcome was "not passed") and saves each vote again,
// which refreshes its stored statistics.
func (s *Service) BackfillCaveats(ctx context.Context) error {
	var ids []string
	if err := s.DB.Read(ctx).Raw("SELECT id FROM motions WHERE " + hasEnds).Scan(&ids).Error; err != nil {
		return fmt.Errorf("list the votes with caveats: %w", err)
	}
	for _, id := range ids {
		err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
			m, err := s.LockMotion(tx, id)
			if err != nil {
				return err
			}
			if err := s.markRejections(tx, m, m.Ends.Challenges); err != nil {
				return err
			}
			return motion.Save(tx, m)
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// markRejections sets OfRejection on each of the challenges that concerns a motion signed as "not passed". A challenge
// is a warning on a final result (封存): some ballots were ruled invalid afterwards, and the outcome would differ without
// them.
func (s *Service) markRejections(tx *gorm.DB, m *model.Motion, challenges []model.Challenge) error {
	decided, err := decideAll(tx, s.Key, m.Motions())
	for i, c := range challenges {
		challenges[i].OfRejection = slices.ContainsFunc(decided, func(d Decided) bool {
			return d.Motion.ID == c.MotionID && d.WasRejected()
		})
	}
	return err
}
