package voting

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/endings"
	"gongdi/service/voting/motion"
)

// CaveatHook is called when a decision stops or resumes being in force, or when the reason why it is not in force (its
// caveat) changes. For example, the decision is annulled, or replaced by a later vote. The argument before is the
// previous caveat.
type CaveatHook func(r *endings.Run, d Decided, before model.Caveat) error

// saveEnds applies change to m.Ends, which lists the vote's annulled, replaced and challenged decisions, and saves m.
// The caller must have locked m. It returns the motions or assembly questions whose caveat (the reason why a decision
// is not in force) changed, and runs the CaveatHooks for them.
func (s *Service) saveEnds(r *endings.Run, m *model.Motion, change func(*model.DecisionEnds)) ([]*model.Motion, error) {
	before := slicex.ToMap(m.Motions(), func(q *model.Motion) (string, model.Caveat) { return q.ID, q.Caveat() })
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

// ListWithCaveats returns an estate's motions and assembly questions whose signed outcome is not in force. Such an
// outcome was annulled, was replaced by a later vote, or is in doubt because ballots ruled invalid afterwards would
// change it. An outcome of "not passed" stays in force despite such doubt.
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

// markRejections sets each challenge's OfRejection to whether the final outcome of its motion was "not passed". A
// challenge records that ballots ruled invalid after the result became final (封存) would change the outcome.
func (s *Service) markRejections(tx *gorm.DB, m *model.Motion, challenges []model.Challenge) error {
	decided, err := decideAll(tx, s.Key, m.Motions())
	for i, c := range challenges {
		challenges[i].OfRejection = slices.ContainsFunc(decided, func(d Decided) bool {
			return d.Motion.ID == c.MotionID && d.WasRejected()
		})
	}
	return err
}
