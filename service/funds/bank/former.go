package bank

import (
	"fmt"

	"gorm.io/gorm"

	"gongdi/model"
	rule "gongdi/model/rule/roster"
	"gongdi/service/support/access"
)

// WhyFormerHome means that a bank statement row names the label that the pledge's home had before it was renumbered.
const WhyFormerHome Reason = "former_home"

const formerHomeLabels = `SELECT f.place_id, f.label FROM estates e JOIN former_labels f ON f.estate_id = e.id
AND f.place_type = 'home' WHERE e.area_code BETWEEN ?`

type formerDoor struct {
	home       rule.Home
	propertyID string
}

func (o *openPledges) addFormerDoors(db *gorm.DB, area string) error {
	var labels []model.FormerLabel
	if err := db.Raw(formerHomeLabels, access.Area(area)).Scan(&labels).Error; err != nil {
		return fmt.Errorf("list the former labels of area %s: %w", area, err)
	}
	o.byFormerDoor = map[string][]formerDoor{}
	for _, l := range labels {
		h := readLabel(l.Label)
		if h.Room != "" {
			o.byFormerDoor[h.Room] = append(o.byFormerDoor[h.Room], formerDoor{h, l.PlaceID})
		}
	}
	return nil
}

// findByFormerDoor returns the pledges of homes whose former label matches the address d, while their current label
// does not.
func (o *openPledges) findByFormerDoor(d door) (found []*openPledge) {
	for _, former := range o.byFormerDoor[d.Room] {
		for _, p := range o.byProperty[former.propertyID] {
			if d.fits(former.home) && !d.fits(p.home) {
				found = append(found, p)
			}
		}
	}
	return found
}
