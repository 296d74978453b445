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

// Tick ticks or unticks an item of a running vote's checklist.
func (s *Service) Tick(ctx context.Context, caller model.Caller, id string, c ticks.Change) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		m, err := s.LockMotion(tx, id)
		switch {
		case err != nil:
			return err
		case m.Stage == model.StageDraft:
			return motion.ErrNotPublished
		case !s.Doors.MayRecordService(m):
			return motion.ClosedError(m)
		case c.Code == way.EnterPapers && c.Done && s.Now().Before(m.ClosesAt):
			return fault.InvalidField("body.done", m.Reword("截止后才能确认没有收回纸质票"))
		}
		if err := s.StoreTick(tx, caller, m, c); err != nil {
			return err
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.ConductMotions, m, c.Verb(), string(c.Code))
	})
}

const paperCounts = "SELECT " + motion.VotersPrinted + " AS printed, " + motion.SheetsLogged + " AS logged, " +
	motion.VotersEntered + " AS entered, " + motion.SheetsUnentered + " AS unentered FROM motions m WHERE m.id = ?"

type paperCount struct{ Printed, Logged, Entered, Unentered int }

func countPapers(db *gorm.DB, motionID string) (papers paperCount, _ error) {
	if err := db.Raw(paperCounts, motionID).Scan(&papers).Error; err != nil {
		return papers, fmt.Errorf("count the papers of motion %s: %w", motionID, err)
	}
	return papers, nil
}

// ReadChecklistFacts returns the data for the staff's checklist of a published vote. It leaves out the photos, and the
// warnings that are shown before the result is made final (封存).
func (s *Service) ReadChecklistFacts(ctx context.Context, m *model.Motion) (way.VoteWork, error) {
	db := s.DB.Read(ctx)
	papers, err := countPapers(db, m.ID)
	work := way.VoteWork{Vote: NewWayVote(m, "", nil, s.Now()), HasOpened: !s.Now().Before(m.OpensAt),
		Heads: int(m.RollHeads), Printed: papers.Printed, Logged: papers.Logged, Entered: papers.Entered}
	if err != nil || !work.IsRunning() {
		return work, err
	}
	if work.IsPoll {
		turnouts, err := ReadPollTurnouts(db, s.Now(), m)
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
