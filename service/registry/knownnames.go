package registry

import (
	"fmt"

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
