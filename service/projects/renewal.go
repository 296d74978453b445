package projects

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/project"
	"gongdi/service/complaints"
	"gongdi/service/support/county"
)

// Course is a project's plan year and size, and the days from which the reports count it.
type Course struct {
	project.Course
	EstateID   string
	BatchYear  int
	Households *int64 // nil if the project uses the registry's number
	StoppedOn  quantity.Date
	EnteredOn  quantity.Date // the day on which its first step was completed, if the estate was eligible then
}

const coursesOfEstates = `SELECT p.estate_id, p.batch_year, p.households, p.stopped_on, p.result, s.lacked,
s.done_at AS surveyed_at, t.done_at AS confirmed_at, b.actual AS started, f.actual AS finished, a.actual AS accepted,
h.actual AS handed_over FROM projects p
LEFT JOIN project_steps s ON s.project_id = p.id AND s.step = 'survey'
LEFT JOIN project_steps t ON t.project_id = p.id AND t.step = 'acceptance'
LEFT JOIN project_dates b ON b.project_id = p.id AND b.milestone = 'started'
LEFT JOIN project_dates f ON f.project_id = p.id AND f.milestone = 'finished'
LEFT JOIN project_dates a ON a.project_id = p.id AND a.milestone = 'accepted'
LEFT JOIN project_dates h ON h.project_id = p.id AND h.milestone = 'handed_over' WHERE p.estate_id IN ?`

// ListCourses returns the course of each project of the given estates.
func (s *Service) ListCourses(ctx context.Context, estateIDs []string) (courses []Course, _ error) {
	for some := range slices.Chunk(estateIDs, mostRows) {
		var rows []struct {
			Course
			Result                  model.AcceptanceResult
			Lacked                  []project.Gap `gorm:"serializer:json"` // the conditions unmet at the survey step
			SurveyedAt, ConfirmedAt *time.Time
		}
		if err := s.DB.Read(ctx).Raw(coursesOfEstates, some).Scan(&rows).Error; err != nil {
			return nil, fmt.Errorf("read the projects of %d estates: %w", len(some), err)
		}
		for _, p := range rows {
			p.Confirmed = dayOf(p.ConfirmedAt)
			p.IsRejected = p.Result == model.ToRectify
			if !slices.ContainsFunc(p.Lacked, func(g project.Gap) bool { return g.Code == project.GapEligibility }) {
				p.EnteredOn = dayOf(p.SurveyedAt)
			}
			courses = append(courses, p.Course)
		}
	}
	return courses, nil
}

// FindCourse returns the days that the project's works have reached.
func (v *View) FindCourse() project.Course {
	c := project.Course{
		Started: v.Dates[model.Started].Actual, Finished: v.Dates[model.Finished].Actual,
		Accepted: v.Dates[model.Accepted].Actual, HandedOver: v.Dates[model.HandedOver].Actual,
		IsRejected: v.Result == model.ToRectify,
	}
	for _, d := range v.Steps {
		if d.Step == project.Acceptance {
			c.Confirmed = quantity.DateOf(d.DoneAt)
		}
	}
	return c
}

// FindRenewal returns what the cumulative completion rate (应改造户数累计完成率) needs to know of an estate at the end of a
// day, from its verdict on that day and its projects.
func FindRenewal(verdict project.Verdict, courses []Course, day quantity.Date) project.Renewal {
	r := project.Renewal{Verdict: verdict}
	for _, c := range courses {
		if c.EnteredOn != "" && c.EnteredOn <= day {
			r.Entered = true
		}
		if c.RenewedOn() <= day {
			r.RenewedOn = quantity.Earliest(r.RenewedOn, c.RenewedOn())
		}
	}
	return r
}

// The queries of FindVerdictsAt. The cases of a year are those since its beginning, less those since its end.
const (
	earlierCandidates = "SELECT e.id, e.built_year, " + complaints.SupportingCases + " - " + complaints.SupportingCases +
		" AS cases FROM estates e WHERE e.id IN ?"
	earlierFindings = briefFindings + " AND found_at <= ?"
)

// FindVerdictsAt returns the eligibility of each estate by the findings and cases up to an instant, by estate id.
func (s *Service) FindVerdictsAt(ctx context.Context, estateIDs []string,
	at time.Time) (map[string]project.Verdict, error) {
	verdicts := make(map[string]project.Verdict, len(estateIDs))
	for some := range slices.Chunk(estateIDs, mostRows) {
		judged, err := s.evaluateByQueries(s.DB.Read(ctx),
			gorm.Expr(earlierCandidates, at.AddDate(-1, 0, 0), at.Add(time.Millisecond), some),
			gorm.Expr(earlierFindings, some, at))
		if err != nil {
			return nil, err
		}
		for i := range judged {
			verdicts[judged[i].ID] = judged[i].Verdict
		}
	}
	return verdicts, nil
}

// Criteria returns a key made of the settings that decide estates' eligibility. A verdict computed under a different
// key is out of date.
func (s *Service) Criteria(db *gorm.DB) (string, error) {
	profile, err := county.ReadProfile(db)
	return fmt.Sprintf("%d/%d", profile.LastYear(s.BuiltUntil), s.strongSupport()), err
}
