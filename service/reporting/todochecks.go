package reporting

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/doubts"
	"gongdi/service/outside"
	"gongdi/service/support/access"
	"gongdi/service/voting/motion"
	"gongdi/service/waiting/answercount"
)

// SQL conditions that leave out of today's tasks (今日待办) the second-person reviews (复核) that the user may not do, such
// as reviewing their own entries. Their parameters come from newParameters.
const (
	// ownPaper is the SQL condition that the pending paper ballot of a voter (roll_voters, alias v) was entered by the
	// staff account @staff.
	ownPaper = `EXISTS (SELECT 1 FROM ballots o WHERE o.motion_id = v.motion_id AND o.voter_id = v.id
AND o.version = v.unconfirmed AND o.staff_id = @staff)`
	paperToCheck     = "(" + motion.AwaitsCheck + " AND NOT " + ownPaper + ")"
	conflictToSettle = `(v.open_conflict > 0 AND NOT EXISTS (SELECT 1 FROM ballots o WHERE o.motion_id = v.motion_id
AND o.voter_id = v.id AND o.version = v.open_conflict AND o.staff_id = @staff))`

	// endingToConfirm is the SQL condition that the user may confirm a proposed change record (变更登记; table endings,
	// alias x). The user must have the permission for that kind of change, and must not have proposed it. If the record
	// is a ruling on a disputed ballot or signature (待核实), the user must be allowed to rule on that dispute (see
	// splitDoubts). If it records a procedure held offline (线下登记), the proposer or the user must be from the street
	// office.
	endingToConfirm = `x.requested_by <> @staff AND x.kind IN @kinds AND x.subject_id NOT IN @barred
AND (x.kind <> '` + outside.KindRecorded + `' OR @role = 'street'
  OR x.requested_by IN (SELECT id FROM staff WHERE role = 'street'))`
)

// barredProposals is an SQL query for the disputed ballots and signatures (待核实) whose proposed ruling this user may not
// confirm. Nobody may confirm their own proposal, and either the proposer or the confirmer must be from the street
// office.
const barredProposals = `SELECT x.subject_id FROM endings x LEFT JOIN staff a ON a.id = x.requested_by
WHERE x.area_code BETWEEN @area AND x.kind = '` + doubts.KindDecided + `' AND x.status = 'proposed'
AND (x.requested_by = @staff OR @role <> 'street' AND a.role <> 'street')`

// reader is the staff user for whom today's tasks are listed.
type reader struct {
	model.Caller
	barred []string        // IDs of the open disputed ballots and signatures (待核实) that the user may not rule on
	doubts []*doubts.Doubt // the open disputed ballots and signatures (待核实) that the user may rule on
}

func newReader(caller model.Caller) *reader {
	return &reader{Caller: caller, barred: []string{""}} // NOT IN needs a list that is not empty
}

// newParameters returns the named parameters for the queries that count today's tasks.
func (s *Service) newParameters(r *reader) map[string]any {
	var kinds []string
	for _, event := range s.Doubts.Endings.Events {
		if r.May(event.Right) {
			kinds = append(kinds, event.Kind)
		}
	}
	values := map[string]any{
		"area": access.Area(r.AreaCode), "grid": access.GridBuilding(r.Caller, "b.id"),
		"today": quantity.DateOf(s.Now()), "midnight": quantity.DateOf(s.Now()).Start().UTC(),
		"staff": r.ID, "role": string(r.Role), "kinds": kinds, "barred": r.barred,
		"reviewed": s.Notices.Reviewed, "said_paid_after": quantity.DateOf(s.Now()).AddDays(-model.SaidPaidDays),
	}
	maps.Copy(values, answercount.Parameters(s.Now()))
	return values
}

// splitDoubts loads the area's disputed ballots and signatures that await a ruling (待核实), for the to-do list of the
// staff member r. Those that r may rule on go into r.doubts, and the ids of the others into r.barred. It does nothing
// if r's role lacks the right CheckPaper.
func (s *Service) splitDoubts(ctx context.Context, r *reader) error {
	if !r.Role.May(model.CheckPaper) {
		return nil
	}
	db := s.DB.Read(ctx)
	open, err := s.Doubts.Find(db, doubts.Filter{Area: r.AreaCode, Status: model.DoubtOpen})
	if err != nil || len(open) == 0 {
		return err
	}
	var barred []string
	if err := db.Raw(barredProposals, s.newParameters(r)).Scan(&barred).Error; err != nil {
		return fmt.Errorf("find the proposed decisions on doubts: %w", err)
	}
	for _, d := range open {
		if d.RecordedBy == r.ID || slices.Contains(barred, d.ID) {
			r.barred = append(r.barred, d.ID)
		} else {
			r.doubts = append(r.doubts, d)
		}
	}
	return nil
}
