package complaints

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"
	"unicode"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/complaint"
	"gongdi/service/registry"
	"gongdi/service/store"
)

// Work is a list that the office works through.
type Work string

// The work lists.
const (
	AllWork      Work = ""
	WorkMine     Work = "mine" // what waits for the caller: to accept, assign, decide; or to take and answer
	WorkDueToday Work = "due_today"
	WorkOverdue  Work = "overdue"
	WorkReturned Work = "returned"
	WorkReopened Work = "reopened"
	WorkJoint    Work = "joint_meeting"
	WorkDanger   Work = "danger"
)

// Filter narrows a list of cases, and the statistics of the same.
type Filter struct {
	Status     complaint.State
	Department string
	Category   string
	EstateID   string
	PropertyID string // reported by whoever is tied to this home
	Named      bool   // only where the filer left a number to call
	Area       string // exactly this area, none below it
	Kind       model.CaseKind
	Overdue    *bool
	Work       Work
	Query      string // a number, a ticket of the 12345 centre, a block, a part of an estate's or department's name
	From       quantity.Date
	Until      quantity.Date // the last day
	Offset     int
	Limit      int
}

// condition reports whether a case belongs to a list.
type condition func(c *caseSummary) bool

// findCases gives the cases of the caller's area that a filter keeps and that meet some further
// conditions, in no order: for a list, and for the statistics over it.
func (s *Service) findCases(db *gorm.DB, caller model.Caller, f Filter,
	conditions ...condition) ([]*caseSummary, error) {
	conditions = append(conditions, f.listConditions(caller, s.Now())...)
	if f.Query != "" && !isNumber(f.Query) {
		named, err := matchWords(db, caller, f.Query)
		if err != nil {
			return nil, err
		}
		conditions = append(conditions, named)
	}
	candidates, err := s.readCandidates(db, caller, f)
	if err != nil {
		return nil, err
	}
	from, end := f.filingPeriod()
	onlyOpen := f.keepsOnlyOpen(caller)
	var found []*caseSummary
	for _, cases := range candidates {
		for i := range cases {
			// What leaves out most cases is asked first, and without a call.
			if c := &cases[i]; (c.open || !onlyOpen) && c.filedAt >= from && c.filedAt < end && meetsAll(c, conditions) {
				found = append(found, c)
			}
		}
	}
	return found, nil
}

// filingPeriod is from when, and before when, the cases were filed, in Unix milliseconds.
func (f Filter) filingPeriod() (from, end int64) {
	from, end = math.MinInt64, math.MaxInt64
	if f.From != "" {
		from = f.From.Start().UnixMilli()
	}
	if f.Until != "" {
		end = f.Until.AddDays(1).Start().UnixMilli()
	}
	return from, end
}

// keepsOnlyOpen is true of every work list but a community's own, which calls back.
func (f Filter) keepsOnlyOpen(caller model.Caller) bool {
	return f.Work != AllWork && (f.Work != WorkMine || caller.Role != model.RoleCommunity)
}

func meetsAll(c *caseSummary, conditions []condition) bool {
	for _, meets := range conditions {
		if !meets(c) {
			return false
		}
	}
	return true
}

// isNumber reports whether a query is for a case's number or a ticket.
func isNumber(query string) bool {
	return query != "" && !strings.ContainsFunc(query, func(r rune) bool { return r > unicode.MaxASCII })
}

// readCandidates gives the cases of the caller's area, or the few of them that a number or a home finds.
func (s *Service) readCandidates(db *gorm.DB, caller model.Caller, f Filter) ([][]caseSummary, error) {
	if !isNumber(f.Query) && f.PropertyID == "" {
		return s.summariesIn(db, caller.AreaCode)
	}
	where, args := "c.area_code LIKE ?", []any{caller.AreaCode + "%"}
	if isNumber(f.Query) {
		where, args = where+" AND (c.number = ? OR c.ticket = ?)", append(args, f.Query, f.Query)
	}
	if f.PropertyID != "" {
		where += " AND c.resident_id IN (SELECT b.resident_id FROM " + registry.ActiveBindings + " b WHERE b.property_id = ?)"
		args = append(args, s.Now(), f.PropertyID)
	}
	cases, err := readSummaries(db, where, args...)
	return [][]caseSummary{cases}, err
}

// listConditions are those of a filter but for its Query, PropertyID and period.
func (f Filter) listConditions(caller model.Caller, at time.Time) (all []condition) {
	add := func(asked bool, c condition) {
		if asked {
			all = append(all, c)
		}
	}
	now := at.UnixMilli()
	add(f.Work != AllWork, matchWork(caller, f.Work, at))
	add(f.Overdue != nil, func(c *caseSummary) bool { return c.isOverdue(now) == *f.Overdue })
	add(f.Status != "", func(c *caseSummary) bool { return c.status == f.Status })
	add(f.Department != "", func(c *caseSummary) bool { return c.department == f.Department })
	add(f.Category != "", func(c *caseSummary) bool { return c.category == f.Category })
	add(f.Kind != "", func(c *caseSummary) bool { return c.kind == f.Kind })
	add(f.EstateID != "", func(c *caseSummary) bool { return c.estateID == f.EstateID })
	add(f.Area != "", func(c *caseSummary) bool { return c.area == f.Area })
	add(f.Named, func(c *caseSummary) bool { return !c.anonymous })
	return all
}

// matchWork is what a work list asks beyond keepsOnlyOpen.
func matchWork(caller model.Caller, work Work, now time.Time) condition {
	switch work {
	case WorkMine:
		return matchWaitingFor(caller)
	case WorkDueToday:
		today := quantity.DateOf(now)
		from, end := today.Start().UnixMilli(), today.AddDays(1).Start().UnixMilli()
		return func(c *caseSummary) bool { return c.dueAt >= from && c.dueAt < end }
	case WorkOverdue:
		at := now.UnixMilli()
		return func(c *caseSummary) bool { return c.isOverdue(at) }
	case WorkReturned:
		return func(c *caseSummary) bool { return c.status == complaint.Returned }
	case WorkReopened:
		return func(c *caseSummary) bool { return c.reopened }
	case WorkJoint:
		return func(c *caseSummary) bool { return int(c.alerts) >= len(model.AlertKinds) }
	case WorkDanger:
		return func(c *caseSummary) bool { return c.danger }
	default:
		return func(*caseSummary) bool { return true }
	}
}

func matchWaitingFor(caller model.Caller) condition {
	switch caller.Role {
	case model.RoleDepartment:
		return func(c *caseSummary) bool { return listsCode(c.unanswered, caller.Department) }
	case model.RoleCommunity:
		return func(c *caseSummary) bool { return c.status == complaint.Rated || c.status == complaint.NotRated }
	default:
		withDepartment := []complaint.State{complaint.Assigned, complaint.Taken, complaint.InProgress}
		return func(c *caseSummary) bool {
			return !slices.Contains(withDepartment, c.status) || c.department == model.StreetDepartment
		}
	}
}

// matchWords is the condition that a query in Chinese is a case's block or ticket, or a part
// of the name of its estate or department. What residents wrote is encrypted and not searched.
func matchWords(db *gorm.DB, caller model.Caller, query string) (condition, error) {
	var estates, withTicket []string
	inArea, codes := store.WhereArea("area_code", cmp.Or(model.StreetOf(caller.AreaCode), caller.AreaCode))
	byName := "SELECT id FROM estates WHERE " + inArea + " AND INSTR(name, ?) > 0"
	err := errors.Join(
		db.Raw(byName, append(codes, query)...).Scan(&estates).Error,
		db.Raw("SELECT id FROM complaints WHERE ticket = ?", query).Scan(&withTicket).Error)
	if err != nil {
		return nil, fmt.Errorf("find what a query of cases names: %w", err)
	}
	isNamed := make(map[string]bool, len(estates))
	for _, id := range estates {
		isNamed[id] = true
	}
	return func(c *caseSummary) bool {
		return isNamed[c.estateID] || c.building == query || strings.Contains(c.departmentName, query) ||
			len(withTicket) > 0 && slices.Contains(withTicket, c.caseID())
	}, nil
}
