package binding

import (
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/service/registry"
)

// homeBindings holds those bindings of a home that are relevant to one resident's binding request.
type homeBindings struct {
	standing []model.Binding // the resident's own pending or verified bindings
	removed  []model.Binding // any resident's bindings whose ending bars the account
	owners   []string        // sorted ids of the residents who are bound as owners
	earlier  model.Binding   // the resident's last pending or rejected request; zero if none
}

const bindingsForClaim = `SELECT * FROM bindings b WHERE b.property_id = ?
AND (b.resident_id = ? OR b.ending_id <> '' OR b.relation = 'owner' AND ` + registry.ActiveBinding + ") ORDER BY b.id"

// readHomeBindings loads, in one query, the bindings of a home that are relevant to a resident's request. A caller that
// goes on to change bindings must lock the home first.
func (s *Service) readHomeBindings(tx *gorm.DB, residentID, propertyID string) (home homeBindings, _ error) {
	now := s.Now()
	var rows []model.Binding
	if err := tx.Raw(bindingsForClaim, propertyID, residentID, now).Scan(&rows).Error; err != nil {
		return home, fmt.Errorf("find bindings to home %s: %w", propertyID, err)
	}
	for _, b := range rows {
		if b.ResidentID == residentID && isStanding(&b) {
			home.standing = append(home.standing, b)
		}
		if b.ResidentID == residentID && (b.Status == model.BindingPending || b.Status == model.BindingRejected) {
			home.earlier = b
		}
		if b.BarsAccount() {
			home.removed = append(home.removed, b)
		}
		if b.Relation == model.RelationOwner && b.ActiveAt(now) {
			home.owners = append(home.owners, b.ResidentID)
		}
	}
	slices.Sort(home.owners)
	home.owners = slices.Compact(home.owners)
	return home, nil
}
