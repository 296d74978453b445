package binding

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	rule "gongdi/model/rule/roster"
	"gongdi/service/registry"
	"gongdi/service/support/access"
)

// OtherHome is a further home of an owner who is already verified. The owner can link their account to it (绑定) without
// proving their identity again.
type OtherHome struct {
	PropertyID string `json:"property_id"`
	Label      string `json:"label"`
	EstateID   string `json:"estate_id"`
	Estate     string `json:"estate"`
	BuildingID string `json:"building_id"`
	UnitID     string `json:"unit_id" doc:"the id of the home's stairwell; empty if the home has none"`
}

// listing is an entry of the owners' list that may be a further home of a verified resident. The entry has the same ID
// number as the owner to whom the resident's account is linked (绑定).
type listing struct {
	OtherHome
	OwnerID    string
	Document   string // the encrypted ID number
	PhoneIndex string
	SameName   bool
	Dead       bool
}

// ownedHome is a home of an owner who is already verified, whether or not their account is linked to it yet. source is
// the account-to-home binding (绑定) that proved the owner's identity.
type ownedHome struct {
	listing
	source *model.Binding
	person []listing // all of that owner's rows in the estate's owners' list
}

// listingsOfOwner selects the owner rows that have the same ID number as a given owner, except in retired homes and
// practice areas. Only a complete, valid number has a document_index.
const listingsOfOwner = `SELECT o.id AS owner_id, o.document, o.phone_index, o.property_id, p.label, p.estate_id,
e.name AS estate, p.building_id, p.unit_id, o.name_index = one.name_index AS same_name,
EXISTS (SELECT 1 FROM deaths d WHERE d.owner_id = o.id) AS dead FROM owners one
CROSS JOIN owners o ON o.document_end_index = one.document_end_index AND o.document_index = one.document_index
CROSS JOIN properties p ON p.id = o.property_id CROSS JOIN estates e ON e.id = p.estate_id
WHERE one.id = ? AND one.document_index <> '' AND ` + registry.NotRetired + " AND e.area_code NOT" + access.InPractice +
	" ORDER BY p.sort_key, p.id"

// ListOtherHomes returns the further homes to which a verified owner can link their account (绑定). These are the homes
// in the same estate that are listed under the same name and full ID number, provided that the owner is alive. It omits
// a home to which the account is already linked as owner, or for which a request made through BindOtherHomes is
// pending. It also omits a home where staff have ended the account's link.
func (s *Service) ListOtherHomes(ctx context.Context, residentID string) ([]OtherHome, error) {
	db := s.DB.Read(ctx)
	all, err := readAccountBindings(db, residentID)
	if err != nil {
		return nil, err
	}
	owned, err := s.findOwnedHomes(db, all)
	if err != nil {
		return nil, err
	}
	byHome := slicex.GroupBy(all, func(b model.Binding) string { return b.PropertyID })
	isSettled := func(b model.Binding) bool { return s.isAlreadyAdded(b) || b.BarsAccount() }
	var offered []OtherHome
	for _, home := range owned {
		if !slices.ContainsFunc(byHome[home.PropertyID], isSettled) {
			offered = append(offered, home.OtherHome)
		}
	}
	return offered, nil
}

// isAlreadyAdded reports whether the resident need not add the home of binding b (绑定) to their account again. That is
// so if b already links them to the home as an owner, or if b is their pending request from BindOtherHomes.
func (s *Service) isAlreadyAdded(b model.Binding) bool {
	return b.Relation == model.RelationOwner &&
		(b.ActiveAt(s.Now()) || b.Status == model.BindingPending && b.SourceID != "")
}

func readAccountBindings(db *gorm.DB, residentID string) ([]model.Binding, error) {
	return store.All[model.Binding](db, "a resident's bindings",
		"SELECT * FROM bindings WHERE resident_id = ? ORDER BY id", residentID)
}

// findOwnedHomes returns the homes that a resident owns. The argument all holds the bindings (绑定) of the resident's
// account to homes. Where a binding identifies the resident as a person on the owners' list, it finds the homes in the
// same estate that are listed under that person's name and full ID number (see findListings). Each home is returned
// with the binding that best proves the resident's identity. A binding as an owner's representative is skipped, because
// a representative is not the owner.
func (s *Service) findOwnedHomes(db *gorm.DB, all []model.Binding) ([]ownedHome, error) {
	sources := slices.DeleteFunc(slices.Clone(all), func(b model.Binding) bool {
		return !b.ActiveAt(s.Now()) || b.Relation != model.RelationOwner || b.OwnerID == "" || b.RepresentationID != ""
	})
	slices.SortStableFunc(sources, func(a, b model.Binding) int { return cmp.Compare(b.Proof.Rank(), a.Proof.Rank()) })
	var owned []ownedHome
	seenOwners := map[string]bool{}
	seenHomes := map[string]bool{}
	for _, source := range sources {
		if seenOwners[source.OwnerID] {
			continue
		}
		person, err := s.findListings(db, &source)
		if err != nil {
			return nil, err
		}
		for _, line := range person {
			if !seenHomes[line.PropertyID] {
				owned = append(owned, ownedHome{listing: line, source: &source, person: person})
			}
			seenOwners[line.OwnerID] = true
			seenHomes[line.PropertyID] = true
		}
	}
	return owned, nil
}

// findListings returns an owner's entries in one estate's owners' list. The argument source is the binding (绑定) that
// identifies the owner and the estate. It returns no entries if the owner's death is recorded for any home that is not
// retired. It also returns none if the owner's ID number is missing, invalid or probably rounded by a spreadsheet,
// because such a number identifies nobody.
func (s *Service) findListings(db *gorm.DB, source *model.Binding) ([]listing, error) {
	var lines []listing
	if err := db.Raw(listingsOfOwner, source.OwnerID).Scan(&lines).Error; err != nil {
		return nil, fmt.Errorf("find the homes of owner %s: %w", source.OwnerID, err)
	}
	if len(lines) == 0 || slices.ContainsFunc(lines, func(l listing) bool { return l.SameName && l.Dead }) {
		return nil, nil
	}
	number, err := s.Vault.Decrypt("owner.document", lines[0].Document)
	if err != nil {
		return nil, fmt.Errorf("read the number of owner %s: %w", source.OwnerID, err)
	}
	// One genuine ID number in sixty looks like a rounded float64, so that alone is not enough to reject it.
	isShared := slices.ContainsFunc(lines, func(l listing) bool { return !l.SameName })
	if rule.MayBeRounded(number) && (isShared || strings.HasSuffix(number, "000")) {
		return nil, nil
	}
	return slices.DeleteFunc(lines, func(l listing) bool { return !l.SameName || l.EstateID != source.EstateID }), nil
}
