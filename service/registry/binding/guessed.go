package binding

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/access"
	"gongdi/service/support/audit"
)

// GuessedHome is a home to which people have repeatedly tried to link an account (绑定) with details that do not match
// the owners' list. Somebody may be guessing ID digits in order to vote in the owners' place, so community staff should
// telephone the owners.
type GuessedHome struct {
	PropertyID string        `json:"property_id"`
	Label      string        `json:"label"`
	EstateID   string        `json:"estate_id"`
	Estate     string        `json:"estate"`
	Tries      int64         `json:"tries" doc:"the number of binding attempts with wrong details within 60 days that nobody has followed up"`
	People     int64         `json:"people" doc:"the number of residents who made the attempts counted in tries"`
	Owners     []ListedOwner `json:"owners" gorm:"-"`
}

// ListedOwner is an owner's masked name and listed phone number. The number is unmasked so that staff can call it.
type ListedOwner struct {
	NameMasked string `json:"name_masked"`
	Phone      string `json:"phone" doc:"the owner's phone number in the owners' list, for staff to call; empty if the list has none"`
}

// GuessedHomes is the SQL query for the property_id of every home with at least ten failed binding attempts that the
// community has not followed up.
const GuessedHomes = `SELECT property_id FROM binding_tries WHERE looked_at IS NULL
GROUP BY property_id HAVING COUNT(*) >= 10`

const guessedHomes = `SELECT p.id AS property_id, p.label, e.id AS estate_id, e.name AS estate, COUNT(*) AS tries,
COUNT(DISTINCT t.resident_id) AS people
FROM binding_tries t JOIN properties p ON p.id = t.property_id JOIN estates e ON e.id = p.estate_id
WHERE t.looked_at IS NULL AND e.area_code BETWEEN ? GROUP BY p.id, p.label, e.id, e.name HAVING COUNT(*) >= 10
ORDER BY tries DESC, p.id`

// GuessedHomesOf returns the homes in the caller's area with at least ten failed binding attempts not yet followed up,
// the most attempts first. It records in the audit log that the owners' phone numbers were read.
func (s *Service) GuessedHomesOf(ctx context.Context, caller model.Caller) ([]GuessedHome, error) {
	var homes []GuessedHome
	if err := s.DB.Read(ctx).Raw(guessedHomes, access.Area(caller.AreaCode)).Scan(&homes).Error; err != nil {
		return nil, fmt.Errorf("list the homes that are guessed at: %w", err)
	}
	if len(homes) == 0 {
		return nil, nil
	}
	ids := slicex.Map(homes, func(h GuessedHome) string { return h.PropertyID })
	owners, err := registry.ReadOwners(s.DB.Read(ctx), ids)
	if err != nil {
		return nil, err
	}
	for i := range homes {
		for _, o := range owners[homes[i].PropertyID] {
			phone, err := s.Vault.Decrypt(registry.OwnerPhoneField, o.Phone)
			if err != nil {
				return nil, fmt.Errorf("read the telephone of owner %s: %w", o.ID, err)
			}
			homes[i].Owners = append(homes[i].Owners, ListedOwner{o.NameMasked, phone})
		}
	}
	return homes, store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		for _, h := range homes {
			err := s.Audit.Record(ctx, tx, audit.Entry{Actor: caller, Right: model.RevealPerson, Verb: "telephone",
				ObjectType: "property", ObjectID: h.PropertyID, AreaCode: caller.AreaCode})
			if err != nil {
				return err
			}
		}
		return nil
	})
}

// FollowUpTries records that the community has contacted a home's owners about failed attempts to link an account to
// that home (绑定). Those attempts are then no longer listed for staff, but they still count towards the limits on failed
// attempts.
func (s *Service) FollowUpTries(ctx context.Context, caller model.Caller, propertyID, reason string) error {
	reason, err := registry.CheckReason(reason)
	if err != nil {
		return err
	}
	if err := s.CheckPropertyInArea(ctx, caller, propertyID); err != nil {
		return err
	}
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		err := tx.Exec("UPDATE binding_tries SET looked_at = ? WHERE property_id = ? AND looked_at IS NULL", s.Now(),
			propertyID).Error
		if err != nil {
			return fmt.Errorf("follow up wrong tries at home %s: %w", propertyID, err)
		}
		return s.Audit.Record(ctx, tx, audit.Entry{
			Actor: caller, Right: model.DecideBindings, Verb: "follow_up", ObjectType: "property", ObjectID: propertyID,
			AreaCode: caller.AreaCode, Reason: reason,
		})
	})
}
