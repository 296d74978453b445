package reporting

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"gongdi/model"
	"gongdi/service/support/access"
)

// FirstDay is an office's onboarding progress, from an empty registry to its first vote or survey. The console's trial
// estate (练习小区) does not count.
type FirstDay struct {
	EstateID   string `json:"estate_id" doc:"the id of the estate with which to continue; empty while the caller's area has no estate"`
	Estate     string `json:"estate" doc:"the name of the estate in estate_id"`
	Surveyed   bool   `json:"surveyed" doc:"true if an eligibility finding (摸底) has been entered for the estate in estate_id"`
	Done       bool   `json:"done" doc:"true if the caller's area has a published vote or survey, or a project"`
	Unassigned int    `json:"unassigned" doc:"the number of the street's estates that belong to no community, so that no community sees them"`
	Elsewhere  bool   `json:"elsewhere" doc:"true if other communities of the street have estates"`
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
	street := cmp.Or(model.StreetOf(caller.AreaCode), caller.AreaCode)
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
