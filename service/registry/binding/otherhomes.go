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

// OtherHome is a home that a verified owner can bind without another proof.
type OtherHome struct {
	PropertyID string `json:"property_id"`
	Label      string `json:"label"`
	EstateID   string `json:"estate_id"`
	Estate     string `json:"estate"`
	BuildingID string `json:"building_id"`
	UnitID     string `json:"unit_id" doc:"of its stairwell; empty where it has none"`
}

// listing is a line of the owners' list that has the document number of a binding's owner.
type listing struct {
	OtherHome
	OwnerID    string
	Document   string // encrypted
	PhoneIndex string
	SameName   bool
	Dead       bool
}

// ownedHome is a home with the binding that proves who its owner is.
type ownedHome struct {
	listing
	source *model.Binding
	person []listing // all of that owner's lines in the estate
}

// Only a whole, valid number has a document_index.
const listingsOfOwner = `SELECT o.id AS owner_id, o.document, o.phone_index, o.property_id, p.label, p.estate_id,
e.name AS estate, p.building_id, p.unit_id, o.name_index = one.name_index AS same_name,
EXISTS (SELECT 1 FROM deaths d WHERE d.owner_id = o.id) AS dead FROM owners one
CROSS JOIN owners o ON o.document_end_index = one.document_end_index AND o.document_index = one.document_index
CROSS JOIN properties p ON p.id = o.property_id CROSS JOIN estates e ON e.id = p.estate_id
WHERE one.id = ? AND one.document_index <> '' AND ` + registry.Living + " AND e.area_code NOT" + access.InPractice +
	" ORDER BY p.sort_key, p.id"

// ListOtherHomes returns the homes to offer: those that the list has under the name and whole document number of a
// living owner as whom the resident is verified, in the same estate. It leaves out what the resident has already
// bound or asked for in this way, and what the office has taken from the account.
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

// isAlreadyAdded reports whether accepting the offer of a binding's home would only repeat it.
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

// findOwnedHomes returns the homes of each person as whom an account is verified, each with the strongest proof.
// A representative is bound as an owner, but is not that person.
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

// findListings returns the lines of a binding's owner in its estate. It returns none if that person's death is
// recorded anywhere, or if a spreadsheet has probably rounded the number, which then identifies nobody.
func (s *Service) findListings(db *gorm.DB, source *model.Binding) ([]listing, error) {
	var lines []listing
	if err := db.Raw(listingsOfOwner, source.OwnerID).Scan(&lines).Error; err != nil {
		return nil, fmt.Errorf("find the homes of owner %s: %w", source.OwnerID, err)
	}
	if len(lines) == 0 || slices.ContainsFunc(lines, func(l listing) bool { return l.SameName && l.Dead }) {
		return nil, nil
	}
	number, err := s.Vault.Reveal("owner.document", lines[0].Document)
	if err != nil {
		return nil, fmt.Errorf("read the number of owner %s: %w", source.OwnerID, err)
	}
	// One true number in sixty looks like a float64, so that alone is no reason.
	isShared := slices.ContainsFunc(lines, func(l listing) bool { return !l.SameName })
	if rule.MayBeRounded(number) && (isShared || strings.HasSuffix(number, "000")) {
		return nil, nil
	}
	return slices.DeleteFunc(lines, func(l listing) bool { return !l.SameName || l.EstateID != source.EstateID }), nil
}
