package bank

import (
	"fmt"

	"gorm.io/gorm"

	"gongdi/model"
	rule "gongdi/model/rule/roster"
	"gongdi/service/access"
)

// WhyFormerHome says that a row names what a pledge's home was called before it was renumbered.
const WhyFormerHome Reason = "former_home"

const formerHomeLabels = `SELECT f.place_id, f.label FROM estates e JOIN former_labels f ON f.estate_id = e.id
AND f.place_type = 'home' WHERE e.area_code BETWEEN ?`

type formerDoor struct{ unit, propertyID string }

func (o *openPledges) addFormerDoors(db *gorm.DB, area string) error {
	var labels []model.FormerLabel
	if err := db.Raw(formerHomeLabels, access.Area(area)).Scan(&labels).Error; err != nil {
		return fmt.Errorf("list the former labels of area %s: %w", area, err)
	}
	o.byFormerDoor = map[string][]formerDoor{}
	for _, l := range labels {
		h := rule.Place("", "", l.Label)
		o.byFormerDoor[homeLabel(h)] = append(o.byFormerDoor[homeLabel(h)], formerDoor{h.Unit, l.PlaceID})
	}
	return nil
}

// findByFormerDoor returns the pledges of homes that had a label and no longer answer to it.
func (o *openPledges) findByFormerDoor(h rule.Home) (found []*openPledge) {
	fits := func(unit string) bool { return h.Unit == "" || unit == "" || h.Unit == unit }
	for _, door := range o.byFormerDoor[homeLabel(h)] {
		for _, p := range o.byProperty[door.propertyID] {
			if fits(door.unit) && (homeLabel(p.home) != homeLabel(h) || !fits(p.home.Unit)) {
				found = append(found, p)
			}
		}
	}
	return found
}
