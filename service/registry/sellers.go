package registry

import (
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/service/support/endings"
)

const listedName = `SELECT name FROM owners WHERE id = ? UNION ALL SELECT name FROM former_owners WHERE owner_id = ?
LIMIT 1`

// ReadBoundName returns the name of a bound resident, given the encrypted name and the owner of her binding. Somebody
// whom her number alone verified gave no name, and has that of the owner.
func ReadBoundName(db *gorm.DB, v *vault.Vault, encrypted, ownerID string) (string, error) {
	name, err := v.Decrypt(BoundNameField, encrypted)
	if err != nil || name != "" || ownerID == "" {
		return name, err
	}
	listed, err := store.Value[string](db, "the name of owner "+ownerID, listedName, ownerID, ownerID)
	if err != nil {
		return "", err
	}
	return v.Decrypt(ownerName, listed)
}

// NameSellers returns the step of a change of owners that gives the sellers' nameless bindings their listed names, so
// that a clerk can still tell who they are. It must run before ReplaceOwners.
func (s *Service) NameSellers() endings.Consequence {
	return endings.Consequence{Tables: "bindings", Apply: WithDeparture(func(r *endings.Run, d *Departure) error {
		sellers, err := readBindings(r.Tx, "b.id IN ? AND b.name = ''", d.listOwnBindings())
		if err != nil {
			return err
		}
		for _, b := range sellers {
			name, err := ReadBoundName(r.Tx, s.Vault, b.Name, b.OwnerID)
			if err != nil {
				return fmt.Errorf("name binding %s: %w", b.ID, err)
			}
			err = store.Exec(r.Tx, "name binding "+b.ID, "UPDATE bindings SET name = ? WHERE id = ?",
				s.Vault.Encrypt(BoundNameField, name), b.ID)
			if err != nil {
				return err
			}
		}
		return nil
	})}
}

// listOwnBindings returns the ids of the bindings that were verified as one of d.Owners in person.
func (d *Departure) listOwnBindings() (ids []string) {
	for _, b := range d.Bindings {
		if b.RepresentationID == "" && slices.Contains(d.Owners, b.OwnerID) {
			ids = append(ids, b.ID)
		}
	}
	return ids
}

// markSellers marks the reopened bindings of those who have transferred their home, because there is nothing to verify
// about them. It returns the others.
func markSellers(r *endings.Run, d *Departure, reopened []labelledBinding) ([]labelledBinding, error) {
	sellers := d.listOwnBindings()
	if r.Kind != KindSale || isUndated(r) || len(sellers) == 0 {
		return reopened, nil
	}
	r.Describe("原产权人的 %d 个账号不再代表本户，并通知本人", len(sellers))
	others := slices.DeleteFunc(reopened, func(b labelledBinding) bool { return slices.Contains(sellers, b.ID) })
	return others, store.Exec(r.Tx, "mark the bindings of sellers", markReopening, model.ReopenedForSale, sellers)
}
