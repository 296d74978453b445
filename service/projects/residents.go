package projects

import (
	"context"
	"slices"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
)

// WorksDoneIn returns the progress and the stop date of each estate's current project, keyed by estate ID. An estate
// without a project has no entry.
func (s *Service) WorksDoneIn(ctx context.Context, estateIDs []string) (map[string]*model.Project, error) {
	const query = "SELECT estate_id, works_done, stopped_on FROM projects WHERE estate_id IN ?" + shownFirst
	rows, err := store.All[model.Project](s.DB.Read(ctx), "the progress of estates", query, estateIDs)
	done := make(map[string]*model.Project, len(rows))
	for i := range slices.Backward(rows) {
		done[rows[i].EstateID] = &rows[i]
	}
	return done, err
}

// DaysFor lists up to 200 scheduled work days (施工安排), from today on, that affect a resident: those at the resident's
// stairwells or buildings, or in the whole estate.
func (s *Service) DaysFor(ctx context.Context, caller model.Caller, estateID string) ([]Day, error) {
	return store.All[Day](s.DB.Read(ctx), "the works in estate "+estateID, daysNear,
		estateID, quantity.DateOf(s.Now()), s.Now(), caller.ID)
}
