package lifts

import (
	"context"
	"errors"
	"slices"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/service/registry"
)

var errNoPlanNearby = fault.InvalidField("body.lift_plan_id", "您家的小区没有这个电梯方案")

// FindObjectingHome returns the home for which the caller objects to a plan. Any owner in the estate may object,
// because a lift also affects the homes beside its stairwell. Without propertyID, a home in the stairwell comes first.
func (s *Service) FindObjectingHome(ctx context.Context, caller model.Caller, planID,
	propertyID string) (*registry.BoundHome, error) {
	db := s.DB.Read(ctx)
	p, err := readPlan(db, planID)
	if errors.Is(err, fault.ErrNotFound) {
		return nil, errNoPlanNearby
	}
	if err != nil {
		return nil, err
	}
	homes, err := registry.HomesBoundTo(db, caller.ID, s.Now())
	if err != nil {
		return nil, err
	}
	homes = slices.DeleteFunc(homes, func(h registry.BoundHome) bool { return h.EstateID != p.EstateID })
	if len(homes) == 0 {
		return nil, errNoPlanNearby
	}
	homes = slices.DeleteFunc(homes, func(h registry.BoundHome) bool {
		return h.Relation != model.RelationOwner || propertyID != "" && h.PropertyID != propertyID
	})
	if len(homes) == 0 {
		return nil, ErrOwnersOnly
	}
	inStairwell := slices.IndexFunc(homes, func(h registry.BoundHome) bool { return h.UnitID == p.UnitID })
	return &homes[max(inStairwell, 0)], nil
}
