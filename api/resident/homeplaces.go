package resident

import (
	"context"
	"maps"
	"slices"

	"gongdi/internal/slicex"
)

// hasSeveralEstates reports whether the resident's homes lie in more than one estate.
func (b *homeBody) hasSeveralEstates() bool {
	return slices.ContainsFunc(b.Homes, func(home placedHome) bool { return home.EstateID != b.Homes[0].EstateID })
}

// addPlaces tells a resident of several estates where each item of her home screen belongs. It must run after the parts
// that add those items.
func (h *handlers) addPlaces(ctx context.Context, _ homeReader, body *homeBody) (err error) {
	if !body.hasSeveralEstates() {
		return nil
	}
	ids := slicex.ToMap(body.Next, func(step nextStep) (string, bool) { return step.TargetID, true })
	for _, task := range body.Running {
		ids[task.ID] = true
	}
	for _, vote := range body.Upcoming {
		ids[vote.ID] = true
	}
	for _, vote := range body.Results {
		ids[vote.ID] = true
	}
	for _, notice := range slices.Concat(body.Notices.Items, body.PostedNotices) {
		ids[notice.ID] = true
	}
	body.Places, err = h.Reporting.FindPlaces(ctx, slices.Collect(maps.Keys(ids)))
	return err
}
