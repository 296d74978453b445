package complaints

import (
	"context"
	"slices"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/complaint"
)

// OpenDangers summarises the open dangers (险情) that a member of staff may read.
type OpenDangers struct {
	First      []ListedCase // the unaccepted ones before the others, and the newest first within each part
	Total      int
	Unaccepted int
}

// isUnaccepted is the SQL condition that nobody has taken up the danger of case c: it is in a state before its
// acceptance, or no member of staff has acted since a step that raised the alarm. Its parameters are those states,
// those steps, and the kind of actor that staff are.
const isUnaccepted = `(c.status IN ? OR EXISTS (SELECT 1 FROM complaint_steps alarm
WHERE alarm.complaint_id = c.id AND alarm.step IN ? AND NOT EXISTS (SELECT 1 FROM complaint_steps later
WHERE later.complaint_id = c.id AND later.number > alarm.number AND later.actor_kind = ?)))`

// alarmSteps are the steps after which a danger needs attention again, whatever the state of its case.
var alarmSteps = []complaint.Step{model.StepMarkDanger, complaint.Reopen, complaint.Return}

// listUnacceptedStates returns the states in which the caller's office sees a case as not accepted. A department
// accepts a case by taking it (签收).
func listUnacceptedStates(caller model.Caller) []complaint.State {
	if caller.Role == model.RoleDepartment {
		return []complaint.State{complaint.Submitted, complaint.Accepted, complaint.Assigned}
	}
	return []complaint.State{complaint.Submitted}
}

type rankedDanger struct {
	ID           string
	IsUnaccepted bool
}

// FindOpenDangers counts the cases of the caller's list WorkDanger, and returns at most limit of them.
func (s *Service) FindOpenDangers(ctx context.Context, caller model.Caller, limit int) (OpenDangers, error) {
	q := s.newListQuery(caller, Filter{Work: WorkDanger})
	query := "SELECT c.id, " + isUnaccepted + " AS is_unaccepted " + s.fromCases(q) +
		" ORDER BY is_unaccepted DESC, COALESCE(c.danger_at, c.due_from) DESC, c.id DESC"
	args := slices.Concat([]any{listUnacceptedStates(caller), alarmSteps, model.StaffSession}, q.args)
	all, err := store.All[rankedDanger](s.DB.Read(ctx), "the open dangers", query, args...)
	if err != nil {
		return OpenDangers{}, err
	}
	found := OpenDangers{Total: len(all)}
	found.Unaccepted = slicex.Count(all, func(d rankedDanger) bool { return d.IsUnaccepted })
	ids := slicex.Map(all[:min(limit, len(all))], func(d rankedDanger) string { return d.ID })
	found.First, err = s.readCases(ctx, caller, ids)
	return found, err
}
