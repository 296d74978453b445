package registry

import (
	"fmt"
	"maps"
	"regexp"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/internal/vault"
)

// HomeNames is a home and the names by which somebody who lives there may be called.
type HomeNames struct {
	EstateID, Room string
	Names          []string
}

const (
	listedPeople = " LEFT JOIN owners o ON o.property_id = p.id AND o.kind <> 'organisation'"

	namesOfResidents = `SELECT b.resident_id AS id, b.estate_id, COALESCE(p.room, '') AS room, b.name AS given_name,
COALESCE(o.name, '') AS listed_name FROM bindings b LEFT JOIN properties p ON p.id = b.property_id` + listedPeople +
		" WHERE b.resident_id IN ?"
	namesOfHomes = "SELECT p.id, p.estate_id, p.room, COALESCE(o.name, '') AS listed_name FROM properties p" +
		listedPeople + " WHERE p.id IN ?"
)

// ReadBoundHomeNames returns, by resident, the homes that some residents have ever asked to bind. The names are those
// that the resident gave, and those of the home's listed owners.
func ReadBoundHomeNames(db *gorm.DB, v *vault.Vault, residentIDs []string) (map[string][]HomeNames, error) {
	return readHomeNames(db, v, namesOfResidents, residentIDs)
}

// ReadHomeNames returns some homes by their ids, with the names of their listed owners.
func ReadHomeNames(db *gorm.DB, v *vault.Vault, propertyIDs []string) (map[string][]HomeNames, error) {
	return readHomeNames(db, v, namesOfHomes, propertyIDs)
}

func readHomeNames(db *gorm.DB, v *vault.Vault, query string, ids []string) (map[string][]HomeNames, error) {
	type named struct{ ID, EstateID, Room, GivenName, ListedName string }
	rows, err := store.AllByIDs[named](db, "the names of homes", query, ids)
	if err != nil {
		return nil, err
	}
	all := map[string][]HomeNames{}
	for _, row := range rows {
		given, err := v.Decrypt(BoundNameField, row.GivenName)
		if err != nil {
			return nil, fmt.Errorf("decrypt the name of a binding: %w", err)
		}
		listed, err := v.Decrypt(ownerName, row.ListedName)
		if err != nil {
			return nil, fmt.Errorf("decrypt the name of an owner: %w", err)
		}
		all[row.ID] = append(all[row.ID], HomeNames{row.EstateID, row.Room, []string{given, listed}})
	}
	return all, nil
}

var hanRun = regexp.MustCompile(`[\p{Han}·]{2,}`)

// The most characters of a name that FindOwnerNames finds, without and with a middle dot.
const (
	longestName       = 4
	longestDottedName = 14
)

// FindOwnerNames returns the names of the listed owners of some estates that occur in a text, the longest first. It
// looks each run of characters up by its HMAC, so its cost does not grow with the estates.
func FindOwnerNames(db *gorm.DB, v *vault.Vault, estateIDs []string, text string) (names []string, _ error) {
	candidates := map[string]string{}
	for _, run := range hanRun.FindAllString(text, -1) {
		letters := []rune(run)
		longest := longestName
		if slices.Contains(letters, '·') {
			longest = longestDottedName
		}
		for start := range letters {
			for end := start + 2; end <= min(start+longest, len(letters)); end++ {
				name := string(letters[start:end])
				candidates[NameIndex(v, name)] = name
			}
		}
	}
	const query = `SELECT o.name_index, p.estate_id FROM owners o CROSS JOIN properties p ON p.id = o.property_id
WHERE o.name_index IN ? AND o.kind <> 'organisation'`
	type listed struct{ NameIndex, EstateID string }
	rows, err := store.AllByIDs[listed](db, "the owners that a text names", query, slices.Sorted(maps.Keys(candidates)))
	for _, row := range rows {
		if slices.Contains(estateIDs, row.EstateID) {
			names = append(names, candidates[row.NameIndex])
		}
	}
	slices.SortFunc(names, func(a, b string) int { return len(b) - len(a) })
	return names, err
}

// ReadKnownNumbers returns the telephone numbers that a resident gave in her requests to bind, and those that the
// owners' list has for these homes and for one more. Either id may be empty.
func ReadKnownNumbers(db *gorm.DB, v *vault.Vault, residentID, propertyID string) (numbers []string, _ error) {
	type bound struct{ PropertyID, Phone, ContactPhone string }
	const query = `SELECT COALESCE(property_id, '') AS property_id, phone, contact_phone FROM bindings
WHERE resident_id = ? AND resident_id <> ''`
	rows, err := store.All[bound](db, "the numbers of a resident's bindings", query, residentID)
	if err != nil {
		return nil, err
	}
	ids := []string{propertyID}
	for _, row := range rows {
		ids = append(ids, row.PropertyID)
		for _, encrypted := range []string{row.Phone, row.ContactPhone} {
			number, err := v.Decrypt(BoundPhoneField, encrypted)
			if err != nil {
				return nil, fmt.Errorf("decrypt the number of a binding: %w", err)
			}
			numbers = append(numbers, number)
		}
	}
	homes, err := ReadContacts(db, v, ids)
	for _, home := range homes {
		for _, owner := range home.Owners {
			for _, number := range owner.Numbers {
				numbers = append(numbers, number.Phone)
			}
		}
	}
	return numbers, err
}
