package lifts

import (
	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
)

const versionOnBallot = `SELECT v.* FROM lift_plans p JOIN lift_plan_versions v ON v.plan_id = p.id
WHERE p.id = ? AND p.estate_id = ? AND p.stage = 'open' AND v.version = COALESCE(NULLIF(?, 0), p.version)`

// FindForOption returns the number and digest of a variant's version that an option of a vote names.
func FindForOption(db *gorm.DB, estateID, id string, version int) (int, string, error) {
	v, err := store.One[model.LiftPlanVersion](db, "a version of lift plan "+id, versionOnBallot, id, estateID, version)
	if err != nil {
		return 0, "", err
	}
	return v.Version, v.Digest, nil
}
