package lifts

import (
	"slices"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/endings"
)

const (
	plansWithAnswers = `SELECT * FROM lift_plans WHERE id IN (SELECT plan_id FROM lift_compensations
WHERE property_id IN ? AND ending_id = '') ORDER BY id`
	answersEndedBy = `SELECT c.id FROM lift_plans p CROSS JOIN lift_compensations c ON c.plan_id = p.id
WHERE p.estate_id = ? AND c.ending_id = ?`
)

// EndCompensationAnswers returns what a sale, a death or the end of a binding does to a home's answers on its
// compensation. They end with their author, so that a buyer or heir is asked anew and never reads a refusal. Only an
// acceptance whose sum is paid out stays with the home. It must run after the bindings have ended.
func (s *Service) EndCompensationAnswers() endings.Consequence {
	return endings.Consequence{
		Tables: "lift_compensations",
		Apply:  registry.WithDeparture(s.endDepartedAnswers),
		Revert: registry.WithDeparture(func(r *endings.Run, d *registry.Departure) error {
			own, err := store.All[string](r.Tx, "the ended answers on compensation", answersEndedBy, r.EstateID, r.ID)
			if err != nil {
				return err
			}
			if err := s.endDepartedAnswers(r, d); err != nil { // those of the buyer, whose purchase is being reverted
				return err
			}
			return restoreAnswers(r, own)
		}),
	}
}

func (s *Service) endDepartedAnswers(r *endings.Run, d *registry.Departure) error {
	plans, err := store.All[model.LiftPlan](r.Tx, "the lift plans with compensations", plansWithAnswers, d.Homes)
	if err != nil {
		return err
	}
	for i := range plans {
		p, err := readVersion(r.Tx, &plans[i], 0)
		if err != nil {
			return err
		}
		for _, home := range d.Homes {
			ids, err := s.listDepartedAnswers(r, d, p, home)
			if err != nil {
				return err
			}
			if len(ids) > 0 {
				r.Describe("本户对电梯方案“%s”补偿的答复不再计入，须重新答复", p.As.Title)
			}
			if err := markAnswers(r.Tx, ids, r.ID); err != nil {
				return err
			}
		}
	}
	return nil
}

// listDepartedAnswers returns a home's answers up to the last one whose author has left, so that none of those that it
// replaced counts again. A paper names no author, and is taken to be the departed owner's.
func (s *Service) listDepartedAnswers(r *endings.Run, d *registry.Departure, p *Plan, home string) ([]string, error) {
	c, err := s.FindCompensation(r.Tx, p, home)
	if err != nil {
		return nil, err
	}
	if c != nil && c.Answer == CompensationAccepted && !c.IsOpen() {
		return nil, nil
	}
	answers, err := readAnswers(r.Tx, p.Plan.ID)
	if err != nil {
		return nil, err
	}
	owners, err := registry.OwnersOf(r.Tx, []string{home}, r.Now)
	if err != nil {
		return nil, err
	}
	answers = slicex.Filter(answers, func(a storedAnswer) bool { return a.PropertyID == home })
	isSale := r.Kind == registry.KindSale
	for i, a := range slices.Backward(answers) {
		hasLeft := r.Kind != registry.KindBindingEnd && len(d.Owners) > 0
		if a.ResidentID != "" {
			isBound := slices.ContainsFunc(owners, func(o registry.BoundOwner) bool { return o.ResidentID == a.ResidentID })
			isConcerned := isSale || slices.Contains(d.Accounts, a.ResidentID)
			hasLeft = isConcerned && !isBound
		}
		if hasLeft {
			return slicex.Map(answers[:i+1], func(a storedAnswer) string { return a.ID }), nil
		}
	}
	return nil, nil
}

// StrikeCompensations invalidates (作废) answers on a compensation that were ruled not to be the owner's.
func (s *Service) StrikeCompensations(r *endings.Run, ids []string) error {
	rows, err := store.All[model.LiftCompensation](r.Tx, "the doubted answers on compensation",
		"SELECT * FROM lift_compensations WHERE id IN ? AND ending_id = '' ORDER BY answered_on, at, id", ids)
	if err != nil || len(rows) == 0 {
		return err
	}
	if _, err := s.lockAnyPlan(r.Tx, rows[0].PlanID); err != nil {
		return err
	}
	r.Describe("作废本户对电梯补偿的 %d 次答复", len(rows))
	for i := range slices.Backward(rows) {
		if err := s.invalidateAnswer(r.Ctx, r.Tx, r.Caller, &rows[i], r.ID); err != nil {
			return err
		}
	}
	return nil
}

// RestoreCompensations makes valid again the answers on a compensation that the change record (变更登记) r had struck.
func (s *Service) RestoreCompensations(r *endings.Run) error {
	ids, err := store.All[string](r.Tx, "the struck answers on compensation", answersEndedBy, r.EstateID, r.ID)
	if err != nil {
		return err
	}
	return restoreAnswers(r, ids)
}

func restoreAnswers(r *endings.Run, ids []string) error {
	if len(ids) > 0 {
		r.Describe("恢复本户对电梯补偿的 %d 次答复", len(ids))
	}
	return markAnswers(r.Tx, ids, "")
}
