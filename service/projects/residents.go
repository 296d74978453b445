package projects

import (
	"context"
	"slices"

	"gongdi/model"
	"gongdi/model/quantity"
)

// WorksDoneIn returns the progress and the stop date of each estate's current project, keyed by estate ID. An estate
// without a project has no entry.
func (s *Service) WorksDoneIn(ctx context.Context, estateIDs []string) (map[string]*model.Project, error) {
	var rows []model.Project
	err := s.DB.Read(ctx).Raw("SELECT estate_id, works_done, stopped_on FROM projects WHERE estate_id IN ?"+shownFirst,
		estateIDs).Scan(&rows).Error
	done := make(map[string]*model.Project, len(rows))
	for i := range slices.Backward(rows) {
		done[rows[i].EstateID] = &rows[i]
	}
	return done, wrapError(err, "read the progress of estates")
}

// DaysFor lists up to 200 scheduled work days (施工安排), from today on, that affect a resident: those at the resident's
// stairwells or buildings, or in the whole estate.
func (s *Service) DaysFor(ctx context.Context, caller model.Caller, estateID string) ([]Day, error) {
	var days []Day
	err := s.DB.Read(ctx).Raw(daysNear, estateID, quantity.DateOf(s.Now()), s.Now(), caller.ID).Scan(&days).Error
	return days, wrapError(err, "list the works in estate "+estateID)
}
