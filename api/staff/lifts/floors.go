package lifts

import (
	"context"

	"gongdi/api"
	"gongdi/service/lifts"
)

func (h *handlers) listMissingFloors(ctx context.Context, u *lifts.Unit, _ *struct {
	UnitID string `path:"unit_id"`
}) (*api.Body[api.List[lifts.MissingFloor]], error) {
	return api.AnswerAll(h.Lifts.ListMissingFloors(ctx, u.ID))
}
