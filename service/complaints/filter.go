package complaints

import (
	"slices"
	"strings"
	"time"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/complaint"
	"gongdi/service/registry"
	"gongdi/service/support/access"
	"gongdi/service/support/messages"
)

// Work names one of the office's work lists of cases, such as those overdue or due today.
type Work string

// The filters for the office's lists of complaint cases to work on, such as those due today or overdue.
const (
	AllWork       Work = ""
	WorkMine      Work = "mine" // Cases that wait for the caller: to accept, assign or decide, or to take and answer.
	WorkDueToday  Work = "due_today"
	WorkOverdue   Work = "overdue"
	WorkReturned  Work = "returned"
	WorkReopened  Work = "reopened"
	WorkJoint     Work = "joint_meeting"
	WorkDanger    Work = "danger"
	WorkUnchecked Work = "unchecked" // reports without text that staff must listen to or look at (待听、待看)
	WorkUntold    Work = "untold"    // closed cases whose reporter must still be telephoned
	WorkHeld      Work = "held"      // secret cases with words that the street must pass on (转交)
	WorkOpen      Work = "open"
	WorkMergeable Work = "mergeable" // open cases that the caller may merge
)

// Filter selects cases for a list or for statistics.
type Filter struct {
	Status     complaint.State
	Department string
	Category   string
	EstateID   string
	PropertyID string // only cases reported by residents bound to this home
	LiftPlanID string // objections to this plan
	TasksOnly  bool   // without the cases whose reporter is satisfied; their call-back (回访) is no task
	Named      bool   // only cases that are not anonymous
	Area       string // exactly this area, none below it
	Kind       model.CaseKind
	Overdue    *bool
	Open       bool // only cases that still await an answer
	Work       Work
	Query      string // search text; see matchWords
	From       quantity.Date
	Until      quantity.Date // the last filing day, inclusive
	Offset     int
	Limit      int
}

// caseQuery builds an SQL query on the table complaints, aliased c. Its conditions are joined with AND.
type caseQuery struct {
	index      string // the index to force; empty if a key lookup finds the few matching cases
	conditions []string
	args       []any
}

func (q *caseQuery) where(condition string, args ...any) {
	q.conditions, q.args = append(q.conditions, condition), append(q.args, args...)
}

// narrow returns a copy of the query with a further condition.
func (q *caseQuery) narrow(condition string, args ...any) *caseQuery {
	narrowed := &caseQuery{index: q.index, conditions: slices.Clone(q.conditions), args: slices.Clone(q.args)}
	narrowed.where(condition, args...)
	return narrowed
}

// fromCases returns the query's FROM and WHERE clauses.
func (s *Service) fromCases(q *caseQuery) string {
	from := "FROM complaints c"
	if q.index != "" {
		from += s.DB.ForceIndex(q.index)
	}
	return from + " WHERE " + strings.Join(q.conditions, " AND ")
}

// The names of the covering indexes for case lists, work lists and statistics.
const (
	listIndex       = "complaints_listed"
	openIndex       = "complaints_open_listed"
	statisticsIndex = "complaints_statistics"
)

// isOverdue is the SQL condition for an overdue case c. Its parameters are the open states and the current time.
const isOverdue = "(c.status IN ? AND c.due_at < ?)"

// newQuery builds the query for the cases in the caller's area that match the filter. It uses the given index unless
// another fits better. It does not apply f.Query; matchWords does that.
func (s *Service) newQuery(caller model.Caller, f Filter, index string) *caseQuery {
	q := &caseQuery{index: index}
	inArea, codes := access.WhereArea("c.area_code", caller.AreaCode)
	q.where(inArea, codes...)
	for _, equal := range [][2]string{
		{"c.status", string(f.Status)}, {"c.department_code", f.Department}, {"c.category_code", f.Category},
		{"c.kind", string(f.Kind)}, {"c.estate_id", f.EstateID}, {"c.area_code", f.Area},
	} {
		if equal[1] != "" {
			q.where(equal[0]+" = ?", equal[1])
		}
	}
	if f.From != "" {
		q.where("c.filed_at >= ?", f.From.Start().UTC())
	}
	if f.Until != "" {
		q.where("c.filed_at < ?", f.Until.AddDays(1).Start().UTC())
	}
	if f.Open {
		q.index = openIndex
		q.where("c.status IN ?", openStates())
	}
	if f.TasksOnly {
		q.where("NOT (c.status = ? AND c.resolved = 1 AND (c.stars = 0 OR c.stars >= ?))", complaint.Rated, satisfiedStars)
	}
	if f.Named {
		q.where("c.anonymous = 0")
	}
	if f.Overdue != nil {
		q.where(isOverdue+" = ?", openStates(), s.Now(), *f.Overdue)
	}
	if f.Work != AllWork {
		q.matchWork(caller, f.Work, s.Now())
	}
	if f.LiftPlanID != "" {
		q.index = "complaints_of_lift_plan"
		q.where("c.lift_plan_id = ?", f.LiftPlanID)
	}
	if f.PropertyID != "" {
		q.index = ""
		q.where("c.resident_id IN (SELECT b.resident_id FROM "+registry.ActiveBindings+" b WHERE b.property_id = ?)",
			s.Now(), f.PropertyID)
		if caller.Role == model.RoleCommunity {
			q.where("c.secret = 0")
		}
	}
	return q
}

// newListQuery builds the query for a list of cases (诉求). It is newQuery for the cases that the caller may read.
func (s *Service) newListQuery(caller model.Caller, f Filter) *caseQuery {
	q := s.newQuery(caller, f, listIndex)
	q.matchReadable(caller)
	return q
}

// isGiven is the SQL condition that the lead department may read case c. Its parameter is proposalStates.
const isGiven = `(c.danger <> '' OR c.status NOT IN ?
OR EXISTS (SELECT 1 FROM complaint_handlers h WHERE h.complaint_id = c.id))`

// handledBy is the SQL condition that a department, its parameter, is a handler of case c. Its bracket is left open, so
// that a further condition can be appended before closing it.
const handledBy = "c.id IN (SELECT complaint_id FROM complaint_handlers WHERE department_code = ?"

// handlersStates are the states in which a case waits only for its assigned handler.
var handlersStates = []complaint.State{complaint.Assigned, complaint.Taken, complaint.InProgress}

// callBackStates are the states in which a case waits for its call-back (回访).
var callBackStates = []complaint.State{complaint.Rated, complaint.NotRated}

const ledByCommunity = "REPLACE(c.department_code, '" + model.CommunityPrefix + "', '') = c.area_code"

// matchCommunityWork restricts the query to a community's own work: the ordinary new cases, which it can answer
// directly (直接答复), the cases assigned to it that await its action, and those whose resident it must ask about the
// result (回访).
func (q *caseQuery) matchCommunityWork() {
	unassigned := []complaint.State{complaint.Submitted, complaint.Accepted}
	q.where("c.status IN ?", slices.Concat(unassigned, handlersStates, callBackStates))
	q.where("(c.status NOT IN ? OR "+isOrdinary+")", unassigned)
	q.where("(c.status NOT IN ? OR "+ledByCommunity+")", handlersStates)
	q.where("(c.status NOT IN ? OR c.secret = 0)", callBackStates)
}

// matchMergeable narrows a query for open cases to those that the caller may merge (并案). It is the SQL counterpart of
// explainStreetMerge, which checks a single case and may still refuse it, because it also follows longer chains of
// merges.
func (q *caseQuery) matchMergeable(caller model.Caller) {
	q.where("c.outside_record_id = ''")
	if caller.Role == model.RoleCommunity {
		withoutHandler := []complaint.State{complaint.Submitted, complaint.Accepted, complaint.Returned}
		q.where("(c.status IN ? OR "+ledByCommunity+") AND "+isOrdinary, withoutHandler)
	}
}

func (q *caseQuery) matchWork(caller model.Caller, work Work, now time.Time) {
	q.index = openIndex
	if work == WorkMine && caller.Role == model.RoleCommunity {
		q.matchCommunityWork()
		return
	}
	if work == WorkUntold {
		q.index = "complaints_untold"
		q.where(isUntold)
		if caller.Role == model.RoleCommunity {
			q.where("c.secret = 0")
		}
		return
	}
	if work == WorkHeld {
		q.index = "complaints_held"
		q.where("? AND "+hasHeldWords, caller.Role == model.RoleStreet, openStates(), openStates())
		return
	}
	states := openStates()
	if work == WorkMine && caller.Role == model.RoleStreet { // It calls secret reporters back.
		states = slices.Concat(states, callBackStates)
		q.where("(c.status NOT IN ? OR c.secret = 1)", callBackStates)
	}
	q.where("c.status IN ?", states)
	switch work {
	case WorkMine:
		if caller.Role == model.RoleDepartment {
			q.where(handledBy+" AND state <> 'answered')", caller.Department)
		} else {
			q.where("(c.status NOT IN ? OR c.department_code = ? OR c.department_code NOT IN ("+
				messages.StaffedDepartments+") AND NOT ("+ledByCommunity+" AND c.area_code IN ("+messages.StaffedCommunities+")))",
				handlersStates, model.StreetDepartment, caller.AreaCode)
		}
	case WorkDueToday:
		today := quantity.DateOf(now)
		q.where("c.due_at >= ? AND c.due_at < ?", today.Start().UTC(), today.AddDays(1).Start().UTC())
	case WorkOverdue:
		q.where("c.due_at < ?", now)
	case WorkReturned:
		q.where("c.status = ?", complaint.Returned)
	case WorkReopened:
		q.where("c.reopened > 0")
	case WorkJoint:
		q.where("c.alerts >= ?", len(model.AlertKinds))
	case WorkDanger:
		q.where("c.danger <> ''")
	case WorkUnchecked:
		q.index = "complaints_unchecked"
		q.where("c.unchecked_count > 0 AND c.danger = ''")
	case WorkMergeable:
		q.matchMergeable(caller)
	case AllWork, WorkOpen, WorkUntold, WorkHeld:
	}
}
