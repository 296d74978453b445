package reporting

import (
	"context"
	"fmt"
	"slices"

	"gongdi/model"
	"gongdi/service/support/access"
)

// FirstDay is an office's onboarding progress, from an empty registry to its first vote or survey. The console's trial
// estate (练习小区) does not count.
type FirstDay struct {
	EstateID   string `json:"estate_id" doc:"the estate to go on with; empty while the caller's area has none"`
	Estate     string `json:"estate" doc:"its name"`
	Surveyed   bool   `json:"surveyed" doc:"a finding of that estate is entered (摸底)"`
	Done       bool   `json:"done" doc:"a vote or survey of the area is published, or it has a project"`
	Unassigned int    `json:"unassigned" doc:"estates of the street without a community, which no community sees"`
	Elsewhere  bool   `json:"elsewhere" doc:"other communities of the street have estates"`
}

type firstDayEstate struct {
	ID       string
	Name     string
	AreaCode string
	Surveyed bool
}

// TrialEstate is the name of the made-up estate that the console imports for training
// (clients/office/src/registry/practice.ts).
const TrialEstate = "练习小区"

const (
	firstDayEstates = `SELECT e.id, e.name, e.area_code,
EXISTS (SELECT 1 FROM estate_findings f WHERE f.estate_id = e.id) AS surveyed
FROM estates e WHERE e.area_code BETWEEN ? AND e.retired_at IS NULL AND e.name <> ?
ORDER BY surveyed DESC, e.id`
	firstDayDone = `SELECT EXISTS (SELECT 1 FROM motions m JOIN estates e ON e.id = m.estate_id
WHERE m.area_code BETWEEN @area AND m.published_at IS NOT NULL AND e.name <> @trial)
OR EXISTS (SELECT 1 FROM surveys
WHERE area_code BETWEEN @area AND stage = 'published' AND audience_label NOT LIKE CONCAT(@trial, '%'))
OR EXISTS (SELECT 1 FROM projects p JOIN estates e ON e.id = p.estate_id
WHERE p.area_code BETWEEN @area AND e.name <> @trial)`
)

// ReadFirstDay returns the onboarding progress of the caller's area.
func (s *Service) ReadFirstDay(ctx context.Context, caller model.Caller) (FirstDay, error) {
	var day FirstDay
	street := model.StreetOf(caller.AreaCode)
	if street == "" {
		street = caller.AreaCode
	}
	var estates []firstDayEstate
	if err := s.DB.Read(ctx).Raw(firstDayEstates, access.Area(street), TrialEstate).Scan(&estates).Error; err != nil {
		return day, fmt.Errorf("read the estates of %s: %w", street, err)
	}
	for _, e := range estates {
		if e.AreaCode == model.StreetOf(e.AreaCode) {
			day.Unassigned++
		} else if !caller.Covers(e.AreaCode) {
			day.Elsewhere = true
		}
	}
	first := slices.IndexFunc(estates, func(e firstDayEstate) bool { return caller.Covers(e.AreaCode) })
	if first < 0 {
		return day, nil
	}
	day.EstateID = estates[first].ID
	day.Estate = estates[first].Name
	day.Surveyed = estates[first].Surveyed
	values := map[string]any{"area": access.Area(caller.AreaCode), "trial": TrialEstate}
	if err := s.DB.Read(ctx).Raw(firstDayDone, values).Scan(&day.Done).Error; err != nil {
		return day, fmt.Errorf("look for a vote, survey or project in %s: %w", caller.AreaCode, err)
	}
	return day, nil
}
