package voting

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/way"
	"gongdi/service/support/ticks"
	"gongdi/service/voting/motion"
)

// Tick ticks or unticks an item of a running vote's checklist. The item for entering papers says that none came
// (没有纸质的). Before the close only the street office may say so, for an early seal; any colleague may confirm it.
func (s *Service) Tick(ctx context.Context, caller model.Caller, id string, c ticks.Change) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		m, err := s.LockMotion(tx, id)
		if err != nil {
			return err
		}
		if err := motion.CheckRunning(m, s.Now()); err != nil {
			return err
		}
		switch {
		case c.Code == way.EnterPapers && c.Done && m.FindNoneCame(s.Now()) != nil:
			return s.confirmNoneCame(ctx, tx, caller, m)
		case c.Code == way.EnterPapers && c.Done && s.Now().Before(m.ClosesAt) && caller.Role != model.RoleStreet:
			return fault.InvalidField("body.done", m.Reword("截止后才能确认没有收回纸质票"))
		}
		if err := s.StoreTick(tx, caller, m, c); err != nil {
			return err
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.ConductMotions, m, c.Verb(), string(c.Code))
	})
}

// confirmNoneCame records that a colleague also says that no paper came back. It changes nothing if the caller made the
// statement, or if it needs no confirmation.
func (s *Service) confirmNoneCame(ctx context.Context, tx *gorm.DB, caller model.Caller, m *model.Motion) error {
	tick := m.FindNoneCame(s.Now())
	if tick.StaffID == caller.ID || m.IsConfirmed(tick.ConfirmedBy) {
		return nil
	}
	tick.ConfirmedBy = caller.ID
	m.Ticks = m.Ticks.With(way.EnterPapers, tick)
	if err := motion.Save(tx, m); err != nil {
		return err
	}
	return s.Audit.RecordOn(ctx, tx, caller, model.ConductMotions, m, "tick", string(way.EnterPapers))
}

const papersEntered = "SELECT " + motion.SheetsEntered + " FROM motions m WHERE m.id = ?"

// ReadChecklistFacts returns the data for the staff's checklist of a published vote. It leaves out the photos, and the
// warnings that are shown before the result is made final (封存).
func (s *Service) ReadChecklistFacts(ctx context.Context, m *model.Motion) (way.VoteWork, error) {
	db := s.DB.Read(ctx)
	var entered int
	if err := db.Raw(papersEntered, m.ID).Scan(&entered).Error; err != nil {
		return way.VoteWork{}, fmt.Errorf("count the papers of motion %s: %w", m.ID, err)
	}
	work := way.VoteWork{Vote: NewWayVote(m, "", nil, s.Now()), HasOpened: !s.Now().Before(m.OpensAt),
		Heads: int(m.RollHeads), Entered: entered, EstateID: m.EstateID}
	if !work.IsRunning() {
		return work, nil
	}
	var err error
	if work.Matters, err = s.ListOpenMatters(db, m); err != nil {
		return work, err
	}
	if work.IsPoll {
		turnouts, err := s.ReadPollTurnouts(db, m)
		work.Turnout = turnouts[m.ID]
		return work, err
	}
	unserved, err := s.Doors.ListUnserved(db, m)
	for _, v := range unserved {
		i := slices.IndexFunc(work.Unserved, func(b way.BuildingCount) bool { return b.Building == v.Building })
		if i < 0 {
			i = len(work.Unserved)
			work.Unserved = append(work.Unserved, way.BuildingCount{Building: v.Building})
		}
		work.Unserved[i].Heads++
	}
	return work, err
}
