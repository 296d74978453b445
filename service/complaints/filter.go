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

// Work is a list that the office works through.
type Work string

// The work lists.
const (
	AllWork       Work = ""
	WorkMine      Work = "mine" // what waits for the caller: to accept, assign, decide; or to take and answer
	WorkDueToday  Work = "due_today"
	WorkOverdue   Work = "overdue"
	WorkReturned  Work = "returned"
	WorkReopened  Work = "reopened"
	WorkJoint     Work = "joint_meeting"
	WorkDanger    Work = "danger"
	WorkUnchecked Work = "unchecked" // 待听、待看
	WorkUntold    Work = "untold"    // closed, and its reporter has to be rung
	WorkOpen      Work = "open"
	WorkMergeable Work = "mergeable" // what the caller may merge
)

// Filter narrows a list of cases, and the statistics of the same.
type Filter struct {
	Status     complaint.State
	Department string
	Category   string
	EstateID   string
	PropertyID string // reported by whoever is tied to this home
	LiftPlanID string // objections to this plan
	Named      bool   // only where the filer left a number to call
	Area       string // exactly this area, none below it
	Kind       model.CaseKind
	Overdue    *bool
	Open       bool // only those that are owed an answer
	Work       Work
	Query      string // see matchWords
	From       quantity.Date
	Until      quantity.Date // the last day
	Offset     int
	Limit      int
}

// caseQuery selects cases c: its conditions all hold.
type caseQuery struct {
	index      string // empty where a key finds the few cases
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

// The covering indexes of lists, of work lists and of statistics.
const (
	listIndex       = "complaints_listed"
	openIndex       = "complaints_open_listed"
	statisticsIndex = "complaints_statistics"
)

// isOverdue takes the open states and the present instant.
const isOverdue = "(c.status IN ? AND c.due_at < ?)"

// newQuery selects the cases of the caller's area that a filter keeps, by the given index unless another is better.
// The filter's Query is left to matchWords.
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
	}
	return q
}

// newListQuery is newQuery for a list, in which a department sees the cases that it leads or helps with.
func (s *Service) newListQuery(caller model.Caller, f Filter) *caseQuery {
	q := s.newQuery(caller, f, listIndex)
	if caller.Role == model.RoleDepartment {
		q.where("(c.department_code = ? OR "+handledBy+" AND lead_part = 0))", caller.Department, caller.Department)
	}
	return q
}

// handledBy takes a department, and leaves its bracket open for a further condition.
const handledBy = "c.id IN (SELECT complaint_id FROM complaint_handlers WHERE department_code = ?"

// handlersStates are those in which a case waits for its handler alone.
var handlersStates = []complaint.State{complaint.Assigned, complaint.Taken, complaint.InProgress}

const ledByCommunity = "REPLACE(c.department_code, '" + model.CommunityPrefix + "', '') = c.area_code"

// matchCommunityWork selects what a community can answer directly, was given, or has to call back.
func (q *caseQuery) matchCommunityWork() {
	unassigned := []complaint.State{complaint.Submitted, complaint.Accepted}
	over := []complaint.State{complaint.Rated, complaint.NotRated}
	q.where("c.status IN ?", slices.Concat(unassigned, handlersStates, over))
	q.where("(c.status NOT IN ? OR "+isOrdinary+")", unassigned)
	q.where("(c.status NOT IN ? OR "+ledByCommunity+")", handlersStates)
}

// matchMergeable narrows open cases to those that the caller may merge, as explainStreetMerge does for one.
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
			q.where("c.about_community = 0")
		}
		return
	}
	q.where("c.status IN ?", openStates())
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
	case AllWork, WorkOpen, WorkUntold:
	}
}
