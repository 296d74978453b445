package bank

import (
	"fmt"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/funds"
	"gongdi/service/funds/dues"
	"gongdi/service/support/access"
)

// addAskedHomes lets a bank list match the homes of an area's running collections, with or without a pledge, and
// those that may still pay to an ended one.
func (o *openPledges) addAskedHomes(db *gorm.DB, area string, estateNames map[string]string) error {
	var collections []*model.Collection
	err := db.Raw(`SELECT * FROM collections WHERE area_code BETWEEN ?
AND (stage = 'open' OR id IN (SELECT collection_id FROM pledges WHERE said_paid_on > ''))`,
		access.Area(area)).Scan(&collections).Error
	if err != nil {
		return fmt.Errorf("list the collections of area %s: %w", area, err)
	}
	for _, c := range collections {
		homes, _, err := dues.ListAskedHomes(db, c)
		if err != nil {
			return err
		}
		for i := range homes {
			h := &homes[i]
			if c.EndedAt != nil && !h.MayPayLate() {
				continue
			}
			p := &openPledge{Pledged: funds.NewHomePledge(c, h.ID, h.PropertyID, h.Label), whole: h.Unpaid(),
				left: map[model.Source]quantity.Fen{}, home: readLabel(h.Label), estate: estateNames[c.EstateID]}
			p.Parts = []model.PledgePart{{Source: model.Cash, Amount: h.Asked}}
			o.addPledge(p)
		}
	}
	return nil
}
