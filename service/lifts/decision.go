package lifts

import (
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/endings"
	"gongdi/service/support/figurelog"
)

type votedPlan struct{ ID, EstateID, BuildingID, UnitID, UnitLabel, Title string }

const plansOfMotion = `SELECT p.id, p.estate_id, u.building_id, p.unit_id, p.unit_label, v.title FROM lift_plans p
JOIN lift_plan_versions v ON v.plan_id = p.id AND v.version = p.version JOIN units u ON u.id = p.unit_id
WHERE v.motion_id = ? AND p.stage = ? ORDER BY p.id`

// listVotedPlans returns the open lift plans whose current version a motion votes on.
func listVotedPlans(tx *gorm.DB, motionID string) (plans []votedPlan, _ error) {
	return store.All[votedPlan](tx, "the lift plans of motion "+motionID, plansOfMotion, motionID, model.LiftOpen)
}

// ReviewDecision runs when the decision of the motion m is no longer valid. For each open lift plan that depends on
// that decision, it creates a task for the street office to review the plan.
func ReviewDecision(r *endings.Run, m *model.Motion) error {
	plans, err := listVotedPlans(r.Tx, m.ID)
	if err != nil {
		return err
	}
	for _, p := range plans {
		if err := addReviewTask(r, p); err != nil {
			return err
		}
	}
	return nil
}

func addReviewTask(r *endings.Run, p votedPlan) error {
	text := fmt.Sprintf("%s“%s”的协议和答应的出资随表决失效，请决定重新表决还是撤回方案，并处理已收款项和工程", p.UnitLabel, p.Title)
	return r.AddTask(text, "/lifts/"+p.UnitID+"?plan="+p.ID)
}

// Unlink implements voting.Unlink. It detaches a motion from its open lift plans if the motion's kind, subject or scope
// no longer fits a vote on them. It reports whether it detached any.
func Unlink(tx *gorm.DB, m *model.Motion) (released bool, _ error) {
	plans, err := listVotedPlans(tx, m.ID)
	if err != nil {
		return false, err
	}
	for _, p := range plans {
		if m.Kind == model.Special && m.Subject == "lift" && m.HasScope(p.EstateID, p.BuildingID, p.UnitID) {
			continue
		}
		err := tx.Exec("UPDATE lift_plan_versions SET motion_id = '' WHERE plan_id = ? AND motion_id = ?", p.ID, m.ID).Error
		if err != nil {
			return false, fmt.Errorf("release lift plan %s: %w", p.ID, err)
		}
		if err := figurelog.RecordPurpose(tx, model.Purpose{Type: model.ForLift, ID: p.ID}); err != nil {
			return false, err
		}
		released = true
	}
	return released, nil
}
