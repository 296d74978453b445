package reporting

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/rule/lift"
	"gongdi/service/access"
	"gongdi/service/lifts"
)

// LiftWay is a variant of a stairwell's lift with its stage and next step.
type LiftWay struct {
	PlanID, UnitID, EstateID string
	Unit                     string // with its estate
	LeadingID                string // the variant that stands for the stairwell
	lift.Way

	State lifts.VotedState
	Facts *lift.Facts
}

// LiftFilter selects the lifts of an area, or of one estate in it.
type LiftFilter struct{ Area, EstateID string }

const (
	liftPlansOfArea = `SELECT * FROM lift_plans WHERE area_code BETWEEN ? AND (? = '' OR estate_id = ?)
ORDER BY created_at, id`
	liftPlansOfUnit = "SELECT * FROM lift_plans WHERE unit_id = ? ORDER BY created_at, id"
)

// ListLiftWays returns each stairwell's leading variant, and any other whose money is still open, the oldest first.
// The number of statements does not grow with the number of lifts.
func (s *Service) ListLiftWays(ctx context.Context, f LiftFilter) ([]LiftWay, error) {
	ways, err := s.readLiftWays(s.DB.Read(ctx), liftPlansOfArea, access.Area(f.Area), f.EstateID, f.EstateID)
	return slices.DeleteFunc(ways, func(w LiftWay) bool { return w.PlanID != w.LeadingID && !w.IsAboutMoney() }), err
}

// ReadLiftWay returns the way of one variant.
func (s *Service) ReadLiftWay(ctx context.Context, p *model.LiftPlan) (*LiftWay, error) {
	ways, err := s.readLiftWays(s.DB.Read(ctx), liftPlansOfUnit, p.UnitID)
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(ways, func(w LiftWay) bool { return w.PlanID == p.ID })
	if i < 0 {
		return nil, fault.ErrNotFound
	}
	return &ways[i], nil
}

func (s *Service) readLiftStates(db *gorm.DB, query string, args ...any) ([]lifts.VotedState, error) {
	var plans []model.LiftPlan
	if err := db.Raw(query, args...).Scan(&plans).Error; err != nil {
		return nil, fmt.Errorf("list lift plans: %w", err)
	}
	if len(plans) == 0 {
		return nil, nil
	}
	return s.Funds.Lifts.ReadStates(db, plans)
}

func (s *Service) readLiftWays(db *gorm.DB, query string, args ...any) ([]LiftWay, error) {
	states, err := s.readLiftStates(db, query, args...)
	if err != nil || len(states) == 0 {
		return nil, err
	}
	facts, err := s.readLiftFacts(db, states)
	if err != nil {
		return nil, err
	}
	leading := findLeadingVariants(facts)
	ways := make([]LiftWay, len(states))
	for i, state := range states {
		p := &state.Plan.Plan
		ways[i] = LiftWay{PlanID: p.ID, UnitID: p.UnitID, EstateID: p.EstateID, Unit: p.UnitLabel,
			LeadingID: leading[p.UnitID].PlanID, Way: lift.FindWay(facts[i]), State: state, Facts: facts[i]}
	}
	return ways, nil
}

// findLeadingVariants returns the variant that stands for each stairwell, by the stairwell's id.
func findLeadingVariants(facts []*lift.Facts) map[string]*lift.Facts {
	leading := map[string]*lift.Facts{}
	for _, f := range facts {
		if first := leading[f.UnitID]; first == nil || first.WithdrawnOn != "" || lift.Leads(f, first) {
			leading[f.UnitID] = f
		}
	}
	return leading
}
