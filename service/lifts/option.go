package lifts

import (
	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
)

const versionOnBallot = `SELECT v.* FROM lift_plans p JOIN lift_plan_versions v ON v.plan_id = p.id
WHERE p.id = ? AND p.estate_id = ? AND p.stage = 'open' AND v.version = COALESCE(NULLIF(?, 0), p.version)`

// FindForOption implements motion.FindVersion for a lift plan. It sets the option's plan version and digest.
func FindForOption(db *gorm.DB, estateID string, o *model.Option) error {
	id := o.Ref.ID
	v, err := store.One[model.LiftPlanVersion](db, "a version of lift plan "+id, versionOnBallot, id, estateID,
		o.Ref.Version)
	if err != nil {
		return err
	}
	o.Ref.Version = v.Version
	o.Ref.Digest = v.Digest
	return nil
}
