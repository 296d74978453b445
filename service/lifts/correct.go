package lifts

import (
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/corrections"
	"gongdi/service/registry"
)

const hearingHomes = `SELECT p.id AS value, p.label FROM properties p WHERE p.estate_id = ?
AND (p.id = ? OR p.building_id = (SELECT building_id FROM units WHERE id = ?) AND ` + registry.Living + `)
ORDER BY p.label, p.id`

// HearingRecord opens the note of a hearing for correction.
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
	return &corrections.Record{Row: h, Audited: p, Fields: []corrections.Field{
		corrections.OneOf("property_id", "哪一户", &h.PropertyID, homes...).Optional(),
		corrections.PastDay("heard_on", "日期", &h.HeardOn, s.Now()),
		corrections.Text("text", "意见及答复", &h.Words, 2000).Encrypted(hearingWords),
	}}, registry.CheckArea(caller, p.AreaCode)
}
