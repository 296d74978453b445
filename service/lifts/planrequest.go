package lifts

import (
	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
)

// lockRequest locks a stairwell's request for a plan and returns it. The row is created if it is missing.
func (s *Service) lockRequest(tx *gorm.DB, unitID string) (*model.LiftRequest, error) {
	what := "the request of unit " + unitID
	if err := store.CreateIfMissing(tx, "create "+what, &model.LiftRequest{UnitID: unitID}); err != nil {
		return nil, err
	}
	return store.One[model.LiftRequest](tx, what, s.DB.Locked("SELECT * FROM lift_requests WHERE unit_id = ?"), unitID)
}

const openRequest = `UPDATE lift_requests SET requested_at = ? WHERE unit_id = ? AND requested_at IS NULL
AND NOT EXISTS (SELECT 1 FROM lift_plans p WHERE p.unit_id = lift_requests.unit_id AND p.stage = 'open')`

// requestPlan makes drafting a plan for a stairwell the community's task. It does nothing if the stairwell is already
// waiting for a plan, or has an open one.
func (s *Service) requestPlan(tx *gorm.DB, unitID string) error {
	if _, err := s.lockRequest(tx, unitID); err != nil {
		return err
	}
	return store.Exec(tx, "request a lift plan for unit "+unitID, openRequest, s.Now(), unitID)
}
