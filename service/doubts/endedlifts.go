package doubts

import (
	"gorm.io/gorm"

	"gongdi/model"
)

// isWithdrawn returns the SQL condition that a column holds the id of a withdrawn lift plan. A withdrawal, unlike a
// plan's other ends, stores no lapse on its signatures and pledges.
func isWithdrawn(column string) string {
	return "EXISTS (SELECT 1 FROM lift_plans l WHERE l.id = " + column + " AND l.stage = 'withdrawn')"
}

// isToCheck reports whether the home screen asks the owner about an entry. It does not ask about a paper on a lift plan
// that will not go ahead, though she can still deny it. Signatures and pledges store their lapse, so readUnseen leaves
// them out; for a consent or an answer on compensation, the plan's state decides.
func (s *Service) isToCheck(db *gorm.DB, unseen unseenSet, d *Doubt) (bool, error) {
	if !unseen.has(d) {
		return false, nil
	}
	act := d.Latest()
	if act.Kind != model.ActConsent && act.Kind != model.ActCompensation {
		return true, nil
	}
	state, err := s.Funds.Lifts.StateIn(db, act.PlanID, 0)
	if err != nil {
		return false, err
	}
	return !state.HasEnded(), nil
}
