package roll

import (
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model/rule/roster"
	"gongdi/service/registry"
)

// IsOwner is the SQL condition that a person t is an owner on the voter roll for its home p (roll_properties), or such
// an owner's heir or representative. It is the one definition of "owner" in a vote: a seller stays the owner, and a
// later buyer is not. t is a row of registry.ResidentLinks, registry.OwnerLinks or registry.RepresentativeLinks.
//
// Two cases lack the owner ids to compare:
//   - If the roll names nobody for the home, whoever owned it since the publication qualifies, except a later buyer and
//     somebody who turned out to be a tenant.
//   - An account or a representative may not say which owner it stands for. It qualifies, unless an owner on the roll
//     had already sold the home when it was approved.
var IsOwner = `(t.relation = 'owner' AND CASE
WHEN p.owner_ids = '' THEN (t.former = 0 OR t.since >= ` + publication + ") AND NOT " +
	registry.BoughtSince(publication) + " AND NOT " + registry.IsFormerTenant + `
WHEN t.owner_id = '' THEN t.former = 0 AND NOT ` + registry.SoldBefore("p.owner_ids") + `
ELSE ` + registry.OwnerOrHeir("t", "p.owner_ids") + " END)"

const publication = "(SELECT pub.published_at FROM motions pub WHERE pub.id = p.motion_id)"

// Owner is a present or former owner of a home that is on a voter roll.
type Owner struct {
	ID, PropertyID string
	Name           string // empty for a former owner whose name has been erased
	IsFormer       bool
	IsOnRoll       bool // see IsOwner
	IsHeir         bool // on the roll only in the place of a deceased owner
}

// Owners is a list of present and former owners.
type Owners []Owner

var ownersOfHomes = `SELECT t.owner_id AS id, t.property_id, t.name, t.former AS is_former,
` + IsOwner + ` AS is_on_roll,
p.owner_ids <> '' AND INSTR(p.owner_ids, t.owner_id) = 0 AS is_heir FROM ` + registry.OwnerLinks + ` t
CROSS JOIN roll_properties p ON p.motion_id = ? AND p.property_id = t.property_id
ORDER BY t.former, t.position, t.owner_id`

// ListOwners returns the present and then the former owners of the given homes, by home id, and says which of them are
// on a vote's roll. Homes that are not on the roll are left out. The names are decrypted, so a caller that displays
// them must write an audit entry.
func ListOwners(db *gorm.DB, v *vault.Vault, voteID string, homeIDs []string) (map[string]Owners, error) {
	owners := map[string]Owners{}
	for some := range slices.Chunk(homeIDs, registry.BatchSize) {
		var rows []Owner
		if err := db.Raw(ownersOfHomes, some, some, voteID).Scan(&rows).Error; err != nil {
			return nil, fmt.Errorf("read the owners on the roll of motion %s: %w", voteID, err)
		}
		for _, o := range rows {
			name, err := v.Decrypt("owner.name", o.Name)
			if err != nil {
				return nil, fmt.Errorf("decrypt the name of owner %s: %w", o.ID, err)
			}
			o.Name = name
			o.IsHeir = o.IsHeir && o.IsOnRoll
			owners[o.PropertyID] = append(owners[o.PropertyID], o)
		}
	}
	return owners, nil
}

// Named returns the owners who have the given name. If there are none, it returns those whose masked or garbled name
// fits it.
func (all Owners) Named(name string) Owners {
	key := roster.NameKey(name)
	if key == "" {
		return nil
	}
	if same := all.filter(func(o Owner) bool { return roster.NameKey(o.Name) == key }); len(same) > 0 {
		return same
	}
	return all.filter(func(o Owner) bool { return roster.FitsPartialName(roster.NameKey(o.Name), key) })
}

// OnRoll returns the owners who are on the roll.
func (all Owners) OnRoll() Owners { return all.filter(func(o Owner) bool { return o.IsOnRoll }) }

// Present returns the owners who own their home now.
func (all Owners) Present() Owners { return all.filter(func(o Owner) bool { return !o.IsFormer }) }

// Newcomers returns the present owners who are not on the roll, such as later buyers.
func (all Owners) Newcomers() Owners {
	return all.Present().filter(func(o Owner) bool { return !o.IsOnRoll })
}

// AreOffRoll reports whether the list has owners and none of them is on the roll.
func (all Owners) AreOffRoll() bool { return len(all) > 0 && len(all.OnRoll()) == 0 }

// IDs returns the owners' ids.
func (all Owners) IDs() []string {
	return slicex.Map(all, func(o Owner) string { return o.ID })
}

func (all Owners) filter(keep func(Owner) bool) Owners {
	return slices.DeleteFunc(slices.Clone(all), func(o Owner) bool { return !keep(o) })
}

// Account is a resident account that speaks for a home as an owner on the voter roll.
type Account struct{ PropertyID, ResidentID string }

var accountsOfHomes = "SELECT DISTINCT p.property_id, t.resident_id FROM " +
	registry.ResidentLinks("b.property_id IN ?") + ` t
CROSS JOIN roll_properties p ON p.motion_id = ? AND p.property_id = t.property_id WHERE ` + IsOwner +
	" ORDER BY t.resident_id, p.property_id"

// ListAccounts returns the accounts of the owners on a vote's roll (see IsOwner) for the given homes.
func ListAccounts(db *gorm.DB, voteID string, homeIDs []string, now time.Time) (accounts []Account, _ error) {
	return store.All[Account](db, "the owners' accounts in motion "+voteID, accountsOfHomes, homeIDs, now, homeIDs, voteID)
}

var homesOfAccount = "SELECT COUNT(*) > 0 FROM " + registry.ResidentLinks("b.resident_id = ?") + ` t
CROSS JOIN roll_properties p ON p.motion_id = ? AND p.property_id = t.property_id WHERE ` + IsOwner

// HasAccount reports whether a resident is an owner on a vote's roll (see IsOwner) for any home.
func HasAccount(db *gorm.DB, voteID, residentID string, now time.Time) (has bool, _ error) {
	return store.Value[bool](db, "a resident on the roll of motion "+voteID, homesOfAccount, residentID, now, residentID,
		voteID)
}
