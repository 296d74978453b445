package county

import (
	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/rule/committee"
)

const committeeRules Setting[committee.Rules] = "committee"

// ReadCommitteeRules returns the deadlines and member limits for owners' committees in the street that contains the
// area.
func ReadCommitteeRules(db *gorm.DB, area string) (committee.Rules, error) {
	own, err := committeeRules.Read(db, area)
	if rules, isSet := own["rules"]; isSet {
		return rules, nil
	}
	return committee.Defaults, err
}

// SaveCommitteeRules stores the deadlines and member limits for owners' committees in the street that contains the
// area.
func SaveCommitteeRules(tx *gorm.DB, area string, rules committee.Rules) error {
	return committeeRules.Save(tx, model.StreetOf(area), "rules", rules)
}
