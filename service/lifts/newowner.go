package lifts

import (
	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/messages"
)

const unbuiltPlansOfHome = `SELECT p.* FROM properties h CROSS JOIN lift_plans p ON p.unit_id = h.unit_id
WHERE h.id = ? AND p.stage = 'open' AND NOT ` + WorksRecorded + " ORDER BY p.created_at, p.id"

const liftOfHome = `SELECT EXISTS (SELECT 1 FROM lift_plans p WHERE p.unit_id = h.unit_id)
OR EXISTS (SELECT 1 FROM lift_organisers o WHERE o.unit_id = h.unit_id)
OR EXISTS (SELECT 1 FROM lift_shares s WHERE s.property_id = h.id) FROM properties h WHERE h.id = ?`

// HasLift reports whether a home has ever been in a lift plan, or its stairwell has a plan or an organiser. Most homes
// have not, and their new owners need no further query.
func HasLift(db *gorm.DB, propertyID string) (bool, error) {
	return store.Value[bool](db, "whether home "+propertyID+" has a lift", liftOfHome, propertyID)
}

// NotifyNewOwner tells an owner who has just been verified of her stairwell's organiser and plans, which were announced
// before she could hear of them.
func (s *Service) NotifyNewOwner(tx *gorm.DB, b *model.Binding) error {
	if err := s.introduceOrganiser(tx, b); err != nil {
		return err
	}
	return s.introducePlans(tx, b)
}

const ledUnitOfHome = `SELECT o.unit_id FROM properties h CROSS JOIN lift_organisers o ON o.unit_id = h.unit_id
WHERE h.id = ? AND o.confirmed_at IS NOT NULL`

func (s *Service) introduceOrganiser(tx *gorm.DB, b *model.Binding) error {
	unitID, err := store.First[string](tx, "the led stairwell of home "+b.PropertyID, ledUnitOfHome, b.PropertyID)
	if unitID == nil {
		return err
	}
	o, err := s.findOrganiser(tx, *unitID)
	if o == nil {
		return err
	}
	u, err := readUnit(tx, *unitID)
	if err != nil {
		return err
	}
	return messages.Send(tx, []string{b.ResidentID}, announceOrganiser(u, o), s.Now())
}

// introducePlans sends a message for each plan that goes on. If a plan awaits the home's answer on its compensation,
// the message asks for that.
func (s *Service) introducePlans(tx *gorm.DB, b *model.Binding) error {
	plans, err := store.All[model.LiftPlan](tx, "the lift plans of home "+b.PropertyID, unbuiltPlansOfHome, b.PropertyID)
	if err != nil || len(plans) == 0 {
		return err
	}
	for _, plan := range plans {
		state, err := s.StateIn(tx, plan.ID, 0)
		if err != nil {
			return err
		}
		if state.HasEnded() {
			continue
		}
		n, err := s.describePlanTo(tx, state.Plan, b.PropertyID)
		if err != nil {
			return err
		}
		if err := messages.Send(tx, []string{b.ResidentID}, n, s.Now()); err != nil {
			return err
		}
	}
	return nil
}

func (s *Service) describePlanTo(tx *gorm.DB, p *Plan, propertyID string) (messages.Notification, error) {
	n := messages.Notification{Kind: "lift", AboutType: "lift_plan", AboutID: p.Plan.ID,
		Text: "您家的单元有装电梯的方案，请看一看：" + p.As.Title}
	c, err := s.FindCompensation(tx, p, propertyID)
	if err != nil {
		return n, err
	}
	isAwaited, err := AwaitsAnswer(tx, c)
	if isAwaited {
		n = newCompensationRequest(p, c)
	}
	return n, err
}
