package complaints

import (
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/complaint"
)

// readHistory returns the steps of a case in their order, still encrypted.
func readHistory(db *gorm.DB, id string) (steps []model.ComplaintStep, _ error) {
	return store.All[model.ComplaintStep](db, "the steps of case "+id,
		"SELECT * FROM complaint_steps WHERE complaint_id = ? ORDER BY number", id)
}

// findLastStep returns the latest step of a kind that was not withdrawn, or nil.
func findLastStep(history []model.ComplaintStep, kind complaint.Step) *model.ComplaintStep {
	for i, step := range slices.Backward(history) {
		if step.Step == kind && step.WithdrawnAt == nil {
			return &history[i]
		}
	}
	return nil
}

// findLastOpenState returns the status that a case had before it was answered or merged.
func findLastOpenState(history []model.ComplaintStep) complaint.State {
	for _, step := range slices.Backward(history) {
		if step.Status.Open() {
			return step.Status
		}
	}
	return complaint.Submitted
}
