package registry

import (
	"context"
	"crypto/rand"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/access"
	"gongdi/service/support/county"
)

// AddPracticeArea creates a made-up community for practice, with a code outside the county, and returns that code.
func (s *Service) AddPracticeArea(ctx context.Context, name string) (string, error) {
	code := (access.PracticeAreas + rand.Text())[:12]
	area := model.Area{Code: code, Name: name, Type: model.Community, Parent: model.StreetOf(code), CreatedAt: s.Now()}
	if err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error { return county.AddAreas(tx, area) }); err != nil {
		return "", fmt.Errorf("add a practice area: %w", err)
	}
	return code, nil
}

// PracticeClaim holds the facts for checking a request to link an account to a home (绑定) when a made-up practice estate
// (体验小区) may be involved. It says whether the requested home is in such an estate, and which kinds of home the resident
// already has.
type PracticeClaim struct {
	EstateID     string // the estate of the requested home; empty unless it is a practice estate
	PracticeHome string // the practice home to which the resident is already bound, if any
	HasRealHome  bool
}

const (
	isPractice = "e.area_code" + access.InPractice + " AS is_practice"
	// homesOfClaim selects the home that a resident asks to link to their account (绑定), and the homes already linked to
	// that account. Each row says whether the home is in a made-up practice estate (体验小区).
	homesOfClaim = "SELECT 1 AS is_asked, p.id, p.estate_id, " + isPractice + " " + HomesJoined + `WHERE p.id = ?
UNION ALL SELECT 0, b.property_id, b.estate_id, ` + isPractice + " FROM " + ActiveBindingsOfOne +
		" b CROSS JOIN estates e ON e.id = b.estate_id"
)

// ReadPracticeClaim reads the facts for checking a resident's request to link their account to the home propertyID
// (绑定). It returns whether that home is in a made-up practice estate (体验小区), and whether the account is already linked
// to a practice home or a real one.
func ReadPracticeClaim(db *gorm.DB, residentID, propertyID string, now time.Time) (c PracticeClaim, _ error) {
	var homes []struct {
		ID, EstateID        string
		IsAsked, IsPractice bool
	}
	if err := db.Raw(homesOfClaim, propertyID, now, residentID).Scan(&homes).Error; err != nil {
		return c, fmt.Errorf("look for practice homes: %w", err)
	}
	for _, home := range homes {
		switch {
		case home.IsAsked && home.IsPractice:
			c.EstateID = home.EstateID
		case home.IsPractice:
			c.PracticeHome = max(c.PracticeHome, home.ID)
		case !home.IsAsked:
			c.HasRealHome = true
		}
	}
	return c, nil
}

// FindLeastBoundHome returns the id of the estate's home that has the fewest links to residents' accounts (绑定), past or
// present. The argument preferred is the id of the home to choose in a tie.
func FindLeastBoundHome(db *gorm.DB, estateID, preferred string) (id string, _ error) {
	const query = `SELECT p.id FROM properties p WHERE p.estate_id = ?
ORDER BY (SELECT COUNT(*) FROM bindings b WHERE b.property_id = p.id), p.id <> ?, p.sort_key LIMIT 1`
	return store.Value[string](db, "a free home in estate "+estateID, query, estateID, preferred)
}

// ListPracticeBindings returns the bindings in practice estates that have not ended.
func ListPracticeBindings(db *gorm.DB) (rows []model.Binding, _ error) {
	const query = "SELECT * FROM bindings WHERE status <> 'ended' AND estate_id IN " + access.PracticeEstates
	return store.All[model.Binding](db, "the practice bindings", query)
}
