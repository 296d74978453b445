package binding

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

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
	UnitID     string `json:"unit_id" doc:"of its stairwell; empty where it has none"`
}

// listing is an owner's entry for one home in the registry. It has the same ID number as the owner to whom a resident's
// account is linked (绑定), so it may be another home of that person.
type listing struct {
	OtherHome
	OwnerID    string
	Document   string // the encrypted ID number
	PhoneIndex string
	SameName   bool
	Dead       bool
}

// ownedHome is another home of an owner who is already verified. source is the account-to-home binding (绑定) that proved
// the owner's identity.
type ownedHome struct {
	listing
	source *model.Binding
	person []listing // all of that owner's rows in the estate's owners' list
}

// listingsOfOwner selects the owner rows that have the same ID number as a given owner. Only a complete, valid number
// has a document_index.
const listingsOfOwner = `SELECT o.id AS owner_id, o.document, o.phone_index, o.property_id, p.label, p.estate_id,
e.name AS estate, p.building_id, p.unit_id, o.name_index = one.name_index AS same_name,
EXISTS (SELECT 1 FROM deaths d WHERE d.owner_id = o.id) AS dead FROM owners one
CROSS JOIN owners o ON o.document_end_index = one.document_end_index AND o.document_index = one.document_index
CROSS JOIN properties p ON p.id = o.property_id CROSS JOIN estates e ON e.id = p.estate_id
WHERE one.id = ? AND one.document_index <> '' AND ` + registry.NotRetired + " AND e.area_code NOT" + access.InPractice +
	" ORDER BY p.sort_key, p.id"

// ListOtherHomes returns the further homes that a verified owner can bind: those in the same estate that are listed
// under the same name and full ID number, provided that the owner is alive. It omits homes that the resident has
// already bound or requested in this way, and homes where staff have ended the account's binding.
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
	byHome := store.GroupBy(all, func(b *model.Binding) string { return b.PropertyID })
	isSettled := func(b model.Binding) bool { return s.isAlreadyAdded(b) || b.EndingID != "" }
	var offered []OtherHome
	for _, home := range owned {
		if !slices.ContainsFunc(byHome[home.PropertyID], isSettled) {
			offered = append(offered, home.OtherHome)
		}
	}
	return offered, nil
}

// isAlreadyAdded reports whether a resident already has b's home as an owner, so that it need not be offered among
// their other homes. That is so if the link b (绑定) is active, or is a pending request made through BindOtherHomes.
func (s *Service) isAlreadyAdded(b model.Binding) bool {
	return b.Relation == model.RelationOwner &&
		(b.ActiveAt(s.Now()) || b.Status == model.BindingPending && b.SourceID != "")
}

func readAccountBindings(db *gorm.DB, residentID string) ([]model.Binding, error) {
	var all []model.Binding
	if err := db.Raw("SELECT * FROM bindings WHERE resident_id = ? ORDER BY id", residentID).Scan(&all).Error; err != nil {
		return nil, fmt.Errorf("read a resident's bindings: %w", err)
	}
	return all, nil
}

// findOwnedHomes returns the homes that a resident owns, given the links between their account and homes (绑定). For each
// link that verifies the resident as a person on the owners' list, it finds that person's homes in the same estate.
// Each home comes with the link that has the strongest proof of identity. A link held as an owner's representative is
// skipped, because a representative is not the owner.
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

// findListings returns the entries in the owners' list that name the same owner as the binding (绑定) source, within the
// same estate. It returns none if that person's death is recorded anywhere. It also returns none if a spreadsheet has
// probably rounded the ID number, which then identifies nobody.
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
