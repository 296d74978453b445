package lifts

import (
	"context"
	"errors"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/complaints"
	"gongdi/service/registry"
)

var errNoPlanNearby = fault.InvalidField("body.lift_plan_id", "您家的小区没有这个电梯方案")

// FindObjectingHome returns the caller's home on whose behalf they object to a lift plan. Any owner in the estate may
// object, because a lift also affects the homes beside its stairwell. If propertyID is empty, it prefers a home in the
// plan's stairwell. It returns a validation error if the caller is bound to no home in the plan's estate, and otherwise
// ErrOwnersOnly if the caller does not own such a home.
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

const variantsBeside = "SELECT o.* FROM lift_plans p JOIN lift_plans o ON o.unit_id = p.unit_id WHERE p.id = ?"

func listVariantsBeside(db *gorm.DB, planID string) (plans []model.LiftPlan, _ error) {
	return store.All[model.LiftPlan](db, "the variants beside lift plan "+planID, variantsBeside, planID)
}

// FindVoteClose returns the earliest closing time of the running votes on the current version of any lift plan of the
// same stairwell, or nil if there is no such vote.
func (s *Service) FindVoteClose(ctx context.Context, planID string) (closesAt *time.Time, _ error) {
	db := s.DB.Read(ctx)
	plans, err := listVariantsBeside(db, planID)
	if err != nil {
		return nil, err
	}
	states, err := s.ReadStates(db, plans)
	for _, state := range states {
		m := state.Vote.Motion
		isRunning := m != nil && m.Stage == model.StagePublished && m.ClosesAt.After(s.Now())
		if isRunning && (closesAt == nil || m.ClosesAt.Before(*closesAt)) {
			closesAt = &m.ClosesAt
		}
	}
	return closesAt, err
}

// ListConcernsOf returns the owners' objections raised outside the publicity period (有意见) against any lift plan of the
// stairwell that a notice publicises.
func ListConcernsOf(db *gorm.DB, n *model.Notice) ([]model.LiftConcern, error) {
	p, err := findPublicised(db, n)
	if p == nil {
		return nil, err
	}
	plans, err := listVariantsBeside(db, p.ID)
	if err != nil {
		return nil, err
	}
	ids := slicex.Map(plans, func(l model.LiftPlan) string { return l.ID })
	return complaints.ListConcerns(db, ids)
}

// findPublicised returns the lift plan that a publicity notice (公示) is about, or nil if there is none. The notice's
// AboutID could name any plan, so a plan outside the notice's own area also gives nil.
func findPublicised(db *gorm.DB, n *model.Notice) (*model.LiftPlan, error) {
	if n.Kind != model.Publicity || n.AboutType != "lift_plan" {
		return nil, nil
	}
	p, err := readPlan(db, n.AboutID)
	switch {
	case errors.Is(err, fault.ErrNotFound):
		return nil, nil
	case err != nil:
		return nil, err
	case !model.IsWithinArea(p.AreaCode, n.AreaCode):
		return nil, nil
	}
	return p, nil
}
