package reporting

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/complaints"
	"gongdi/service/projects"
	"gongdi/service/support/access"
)

// Deadline is an event that begins, ends or is due in the coming days (近期期限).
type Deadline struct {
	Type   string    `json:"type" enum:"motion,notice,meeting,survey,project,committee,complaint"`
	ID     string    `json:"id"`
	Event  string    `json:"event" enum:"@deadline"`
	Title  string    `json:"title"`
	Estate string    `json:"estate" doc:"the name of the estate, or of the other scope, audience or project that the event concerns"`
	At     time.Time `json:"at" doc:"the time of the event; if the event has only a date, the end of that day"`
	Link   string    `json:"link" doc:"the console address of the event's object"`

	BoardEstateID string `json:"board_estate_id,omitempty" doc:"the estate's id, if the event concerns its willingness poll, its satisfaction survey or the notice of a result"`
}

// soonDays is the number of days ahead for which the staff's home page lists deadlines.
const soonDays = 7

// deadlineQuery is the query for one kind of deadline, with the right needed to see it. The query returns either a time
// or a day; a day's deadline is 23:59:59.
type deadlineQuery struct {
	kind, event string
	right       model.Right
	query       string
}

const (
	motionsSoon = `SELECT m.id, m.title, m.scope_label AS estate, m.%[1]s AS at,
CASE WHEN ` + isPoll + ` THEN m.estate_id ELSE '' END AS board_estate_id FROM motions m
WHERE m.area_code BETWEEN @area AND +m.stage = 'published' AND m.%[1]s > @now AND m.%[1]s <= @until
AND @grid`
	noticesSoon = `SELECT n.id, n.title, n.audience_label AS estate, n.ends_on AS day,
CASE WHEN n.subject = 'result' AND n.audience_type = 'estate' THEN n.audience_id ELSE '' END AS board_estate_id
FROM notices n
WHERE n.area_code BETWEEN @area AND n.stage = 'published' AND n.kind = 'publicity' AND n.ends_on >= @today
AND n.ends_on <= @last`
	objectionsSoon = `SELECT DISTINCT n.id, n.title, n.audience_label AS estate, o.due_on AS day FROM objections o
JOIN notices n ON n.id = o.notice_id
WHERE n.area_code BETWEEN @area AND o.status NOT IN ('settled', 'withdrawn', 'unsettled')
AND o.due_on >= @today
AND o.due_on <= @last`
	meetingsSoon = `SELECT m.id, m.title, m.audience_label AS estate, m.starts_at AS at FROM meetings m
WHERE m.area_code BETWEEN @area AND m.cancelled_at IS NULL AND m.starts_at > @now
AND m.starts_at <= @until`
	surveysSoon = `SELECT v.id, v.title, v.audience_label AS estate, v.closes_at AS at,
CASE WHEN ` + isBoardSurvey + ` THEN v.audience_id ELSE '' END AS board_estate_id FROM surveys v
WHERE v.area_code BETWEEN @area AND v.stage = 'published' AND v.closed_at IS NULL AND v.closes_at > @now
AND v.closes_at <= @until`
	problemsSoon = `SELECT p.id, p.estate_id, x.words AS title, p.name AS estate, x.due_on AS day FROM project_problems x
JOIN projects p ON p.id = x.project_id AND p.stopped_on = ''
WHERE p.area_code BETWEEN @area AND x.closed_at IS NULL AND x.due_on >= @today AND x.due_on <= @last
AND @visible`
)

var deadlines = []deadlineQuery{
	{"motion", "opens", model.ReadMotions, fmt.Sprintf(motionsSoon, "opens_at")},
	{"motion", "closes", model.ReadMotions, fmt.Sprintf(motionsSoon, "closes_at")},
	{"motion", "count_ends", model.ReadMotions, fmt.Sprintf(motionsSoon, "count_until")},
	{"notice", "publicity_ends", model.WriteNotices, noticesSoon},
	{"notice", "objection_due", model.WriteNotices, objectionsSoon},
	{"meeting", "begins", model.WriteNotices, meetingsSoon},
	{"survey", "closes", model.WriteSurveys, surveysSoon},
	{"project", "problem_due", model.ReadProjects, problemsSoon},
}

// upcomingDeadlines lists the events that begin, end or are due in the coming days, soonest first.
func (s *Service) upcomingDeadlines(ctx context.Context, caller model.Caller) ([]Deadline, error) {
	now := s.Now()
	today := quantity.DateOf(now)
	values := map[string]any{
		"area": access.Area(caller.AreaCode),
		"now":  now, "until": now.AddDate(0, 0, soonDays), "today": today, "last": today.AddDays(soonDays),
		"grid": access.GridEstate(caller, "m.estate_id"), "visible": projects.VisibleTo(caller),
	}
	out, err := s.listCaseDeadlines(ctx, caller)
	if err != nil {
		return nil, err
	}
	for _, d := range deadlines {
		if !caller.Role.May(d.right) {
			continue
		}
		var rows []struct {
			ID, Title, Estate string
			EstateID          string
			BoardEstateID     string
			At                *time.Time
			Day               quantity.Date
		}
		if err := s.DB.Read(ctx).Raw(d.query, values).Scan(&rows).Error; err != nil {
			return nil, fmt.Errorf("find what is due soon, %s %s: %w", d.kind, d.event, err)
		}
		for _, r := range rows {
			at := r.Day.AddDays(1).Start().Add(-time.Second) // 23:59:59, so that the deadline is displayed on its own day
			if r.At != nil {
				at = *r.At
			}
			out = append(out, Deadline{Type: d.kind, ID: r.ID, Event: d.event, Title: r.Title, Estate: r.Estate, At: at,
				Link: linkToDeadline(d.kind, r.ID, r.EstateID), BoardEstateID: r.BoardEstateID})
		}
	}
	slices.SortStableFunc(out, func(a, b Deadline) int { return a.At.Compare(b.At) })
	return out, nil
}

// listCaseDeadlines lists the deadlines, in the coming days, of the open cases that the caller may read.
func (s *Service) listCaseDeadlines(ctx context.Context, caller model.Caller) ([]Deadline, error) {
	if !caller.May(model.ReadComplaints) {
		return nil, nil
	}
	cases, err := s.Complaints.ListDue(ctx, caller, s.Now().AddDate(0, 0, soonDays))
	return slicex.Map(cases, func(c complaints.DueCase) Deadline {
		estate := cmp.Or(c.Estate, "未指明小区")
		return Deadline{Type: "complaint", ID: c.ID, Event: "case_due", Title: estate + c.Building + "的投诉",
			Estate: estate, At: c.DueAt, Link: linkToDeadline("complaint", c.ID, "")}
	}), err
}
