package lifts

import (
	"context"

	"gongdi/api"
	"gongdi/service/lifts"
)

func (h *handlers) listMissingFloors(ctx context.Context, u *lifts.Unit, _ *struct {
	UnitID string `path:"unit_id"`
}) (*api.Body[api.List[lifts.MissingFloor]], error) {
	homes, err := h.Lifts.ListMissingFloors(ctx, u.ID)
	if err != nil {
		return nil, err
	}
	return api.Answer(api.List[lifts.MissingFloor]{Items: homes, Total: int64(len(homes))}), nil
}
