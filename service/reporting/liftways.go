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
	"gongdi/service/funds"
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
	// Variants are the open ones of the stairwell, the oldest first. Only ReadLiftWay sets them.
	Variants []lifts.VotedState
}

// LiftFilter selects the lifts of an area, or of one estate in it.
type LiftFilter struct {
	Area, EstateID string
	Unfinished     bool // leaves out stairwells that evidently have no task
}

// finishedStairwells have a balanced lift that awaits no official step, and no money on another variant.
// A settled lift is not asked for steps if one before the works is missing; see lift.FindWay.
var finishedStairwells = `SELECT f.unit_id FROM lift_plans f
JOIN lift_plan_versions v ON v.plan_id = f.id AND v.version = f.version
WHERE f.area_code BETWEEN @area AND ` + funds.IsBalanced("f.id") + `
AND (NOT EXISTS (SELECT 1 ` + doneSteps + ` = 'notification')
OR (SELECT COUNT(*) ` + doneSteps + ` IN ('construction', 'inspection', 'acceptance', 'registration')) = 4
AND (v.subsidy = 0 OR EXISTS (SELECT 1 ` + doneSteps + ` = 'subsidy')))
AND NOT EXISTS (SELECT 1 FROM lift_plans o WHERE o.unit_id = f.unit_id AND o.id <> f.id
AND (EXISTS (SELECT 1 FROM vouchers x WHERE x.purpose_type = 'lift' AND x.purpose_id = o.id)
OR EXISTS (SELECT 1 FROM lift_settlements x WHERE x.plan_id = o.id)))`

const (
	doneSteps       = "FROM lift_steps t WHERE t.plan_id = f.id AND t.done_on <> '' AND t.step"
	liftPlansOfArea = "SELECT * FROM lift_plans WHERE @estate IN ('', estate_id) AND area_code BETWEEN @area"
	liftPlansOfUnit = "SELECT * FROM lift_plans WHERE unit_id = ? ORDER BY created_at, id"
)

// ListLiftWays returns each stairwell's leading variant, and any other whose money is still open, the oldest first.
// The number of statements does not grow with the number of lifts.
func (s *Service) ListLiftWays(ctx context.Context, f LiftFilter) ([]LiftWay, error) {
	query := liftPlansOfArea
	if f.Unfinished {
		query += " AND unit_id NOT IN (" + finishedStairwells + ")"
	}
	ways, err := s.readLiftWays(s.DB.Read(ctx), query+" ORDER BY created_at, id",
		map[string]any{"area": access.Area(f.Area), "estate": f.EstateID})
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
	for _, w := range ways {
		if w.State.Plan.Plan.Stage == model.LiftOpen {
			ways[i].Variants = append(ways[i].Variants, w.State)
		}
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
