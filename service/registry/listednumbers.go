package registry

import (
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	rule "gongdi/model/rule/roster"
)

// ListChangedNumbers returns the owners' mobile numbers that the given edits add, remove or put under a new name; a
// home's spare numbers are ignored. Pending requests to link an account to a home (绑定) can then be checked again for
// these numbers. Removed numbers are included because a number that is listed under two names blocks automatic
// approval, and removing it from one of them may lift that block.
func ListChangedNumbers(revisions ...*Revision) (phones []string) {
	addMissing := func(from, in HomeState) {
		for _, p := range from.Owners {
			other, _ := in.findOwner(p.ID)
			isSame := other.Phone == p.Phone && other.Name == p.Name
			if !isSame && rule.IsMobile(p.Phone) {
				phones = append(phones, p.Phone)
			}
		}
	}
	for _, r := range revisions {
		addMissing(r.After, r.Before)
		addMissing(r.Before, r.After)
	}
	return phones
}

// setPhoneEnteredAt sets PhoneEnteredAt on a home's revised owner rows: to the current time for a new phone number, and
// otherwise to the value in stored, the rows before the revision.
func (s *Service) setPhoneEnteredAt(revised, stored []model.Owner) {
	for i := range revised {
		o := &revised[i]
		at := slices.IndexFunc(stored, func(was model.Owner) bool { return was.ID == o.ID && was.PhoneIndex == o.PhoneIndex })
		if at >= 0 {
			o.PhoneEnteredAt = stored[at].PhoneEnteredAt
		} else if o.PhoneIndex != "" {
			o.PhoneEnteredAt = new(s.Now())
		}
	}
}

// NumberHolder is a home whose owner is listed with a given phone number.
type NumberHolder struct{ Label, Estate, AreaCode string }

// ListOtherHolders returns the homes, in any estate, that list the owner's phone number under another name.
func ListOtherHolders(db *gorm.DB, o *model.Owner) (homes []NumberHolder, _ error) {
	const query = `SELECT p.label, e.name AS estate, e.area_code FROM owners o
CROSS JOIN properties p ON p.id = o.property_id CROSS JOIN estates e ON e.id = p.estate_id
WHERE o.phone_end_index = ? AND o.phone_index = ? AND o.name_index <> ? AND ` + NotRetired + " ORDER BY p.id"
	return store.All[NumberHolder](db, "who else has the number of owner "+o.ID, query, o.PhoneEndIndex, o.PhoneIndex,
		o.NameIndex)
}
