package resident

import (
	"context"

	"gongdi/model"
)

// markSignedLifts says of each home's leading variant whether anything is left to sign. That is the last variant
// that was put to the vote, and until then the first.
func (h *handlers) markSignedLifts(ctx context.Context, _ homeReader, body *homeBody) error {
	for _, home := range body.Homes {
		if len(home.LiftPlans) == 0 {
			continue
		}
		plan := &home.LiftPlans[0]
		for i, p := range home.LiftPlans {
			if p.Voted && !p.Displaced {
				plan = &home.LiftPlans[i]
			}
		}
		if home.Relation != model.RelationOwner {
			plan.NothingToSign = true
			continue
		}
		state, err := h.Lifts.StateIn(h.Lifts.DB.Read(ctx), plan.ID, 0)
		if err != nil {
			return err
		}
		own := state.Home(home.PropertyID)
		plan.NothingToSign = state.HasEnded() || own == nil || own.Signed() || state.Formed()
		plan.AsksConsent = plan.AsksConsent && !state.HasEnded()
	}
	return nil
}
