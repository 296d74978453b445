package resident

import (
	"context"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/service/lifts"
)

// addLiftWishes marks the owner's homes without a plan that are no longer asked whether they want a lift. It must run
// after addLiftPlans.
func (h *handlers) addLiftWishes(ctx context.Context, _ homeReader, body *homeBody) error {
	var unplanned []*placedHome
	for i := range body.Homes {
		home := &body.Homes[i]
		if home.Status == model.BindingVerified && home.Relation == model.RelationOwner && len(home.LiftPlans) == 0 {
			unplanned = append(unplanned, home)
		}
	}
	if len(unplanned) == 0 {
		return nil
	}
	ids := slicex.Map(unplanned, func(home *placedHome) string { return home.PropertyID })
	wishes, err := h.Lifts.ListHomeWishes(ctx, ids)
	wishOf := slicex.KeyBy(wishes, func(w lifts.HomeWish) string { return w.PropertyID })
	for _, home := range unplanned {
		home.HasLiftWish = wishOf[home.PropertyID].IsGiven
		home.IsLiftDeferred = wishOf[home.PropertyID].IsDeferred
	}
	return err
}
