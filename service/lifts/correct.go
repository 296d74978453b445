package lifts

import (
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/corrections"
)

const hearingHomes = `SELECT p.id AS value, p.label FROM properties p WHERE p.estate_id = ?
AND (p.id = ? OR p.building_id = (SELECT building_id FROM units WHERE id = ?) AND ` + registry.NotRetired + `)
ORDER BY p.label, p.id`

// HearingRecord returns the correctable fields (更正) of the record of a neighbour's opinion (征求意见).
func (s *Service) HearingRecord(db *gorm.DB, caller model.Caller, id string) (*corrections.Record, error) {
	h, err := store.One[model.LiftHearing](db, "hearing "+id, "SELECT * FROM lift_hearings WHERE id = ?", id)
	if err != nil {
		return nil, err
	}
	p, err := readPlan(db, h.PlanID)
	if err != nil {
		return nil, err
	}
	var homes []corrections.Choice
	if err := db.Raw(hearingHomes, p.EstateID, h.PropertyID, p.UnitID).Scan(&homes).Error; err != nil {
		return nil, fmt.Errorf("list the homes for hearing %s: %w", id, err)
	}
	homes = append(homes, corrections.Choice{Label: "其他邻居"})
	withdrawal := &corrections.Withdrawal{Name: "意见征询记录", Parent: p.ID, Note: "原内容留在“办理进度”的“更正材料、查看记录”中。"}
	return &corrections.Record{Row: h, Audited: p, Withdrawal: withdrawal, Fields: []corrections.Field{
		corrections.OneOf("property_id", "哪一户", &h.PropertyID, homes...).Optional(),
		corrections.PastDay("heard_on", "日期", &h.HeardOn, s.Now()),
		corrections.Text("text", "意见及答复", &h.Words, 2000).Encrypted(hearingWords),
	}}, registry.CheckArea(caller, p.AreaCode)
}

// PlanRecord returns the documents of a lift plan's official steps as correctable fields (更正). A finished step that
// requires a document must keep at least one.
func (s *Service) PlanRecord(db *gorm.DB, caller model.Caller, id string) (*corrections.Record, error) {
	p, err := readPlan(db, id)
	if err != nil {
		return nil, err
	}
	if err := registry.CheckArea(caller, p.AreaCode); err != nil {
		return nil, err
	}
	steps, err := s.readSteps(db, p)
	if err != nil {
		return nil, err
	}
	r := &corrections.Record{Audited: p, Note: "日期和说明在各步的“登记”中修改。",
		Apply: func(corrections.Correction) error { _, err := s.lockPlan(db, id); return err }}
	for _, step := range steps {
		if len(step.Files) > 0 {
			f := corrections.Files(string(step.Code), step.Name+"的材料", StepFiles(id, step.Code))
			f.Required = step.Row.DoneOn != "" && slices.Contains(step.Gates, model.GatePaper)
			r.Fields = append(r.Fields, f)
		}
	}
	if len(r.Fields) == 0 {
		r.Final = "各步骤暂无可以更正的材料"
	}
	return r, nil
}

// saveStep stores the dates and the note of one step in a lift's progress (办理进度). The values that it overwrites are
// added to the lift plan's change history.
func (s *Service) saveStep(tx *gorm.DB, caller model.Caller, row model.LiftStep) error {
	var before model.LiftStep
	const query = "SELECT * FROM lift_steps WHERE plan_id = ? AND step = ?"
	if err := tx.Raw(query, row.PlanID, row.Step).Scan(&before).Error; err != nil {
		return fmt.Errorf("read step %s of lift plan %s: %w", row.Step, row.PlanID, err)
	}
	if err := store.Upsert(tx, fmt.Sprintf("note step %s of lift plan %s", row.Step, row.PlanID), &row); err != nil {
		return err
	}
	return s.Corrections.RecordOverwrite(tx, caller, corrections.Overwrite{Table: "lift_plans", ID: row.PlanID,
		Reason: "修改办理进度", Before: snapshotStep(before), After: snapshotStep(row)})
}

func snapshotStep(row model.LiftStep) (values corrections.Snapshot) {
	for _, rule := range model.Steps {
		if rule.Code == row.Step {
			values.Add("begun_on", rule.Name+"的开始日期", row.BegunOn)
			values.Add("done_on", rule.Name+"的完成日期", row.DoneOn)
			values.Add("note", rule.Name+"的说明", row.Note)
		}
	}
	return values
}
