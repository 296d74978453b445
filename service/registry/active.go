package registry

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
)

// ActiveBinding is the only SQL condition under which a resident's binding (绑定) to a home, aliased b, grants rights: it
// is verified and has not expired. Its one argument is the current time. The expiry is checked here because the job
// that marks bindings as ended may run late.
const ActiveBinding = activeUntil + "?)"

const activeUntil = "b.status = 'verified' AND (b.until_at IS NULL OR b.until_at > "

// UnverifiedBinding is the SQL condition that a binding, aliased b, waits for a clerk or has ended.
const UnverifiedBinding = "b.status <> 'verified'"

// ActiveBindings is an SQL subquery of the bindings (绑定) of residents to homes that are currently in force. Use it
// instead of the bindings table when deciding rights, so that an ended binding grants none. Its one argument is the
// current time.
const ActiveBindings = "(SELECT b.* FROM bindings b WHERE " + ActiveBinding + ")"

// ActiveBindingsNow is the SQL subquery ActiveBindings for queries with named arguments. It takes the current time as
// @now.
const ActiveBindingsNow = "(SELECT b.* FROM bindings b WHERE " + activeUntil + "@now))"

// ActiveBindingsOfOne is an SQL subquery of one resident's active bindings, with only the columns that frequent queries
// need. MariaDB plans it faster than ActiveBindings. Its arguments are the current time and the resident's id.
const ActiveBindingsOfOne = `(SELECT b.property_id, b.estate_id, b.relation, b.owner_id
FROM bindings b /*! FORCE INDEX (bindings_resident) */ WHERE ` + ActiveBinding + " AND b.resident_id = ?)"

// NumberProofs is an SQL subquery with one row for each link between a resident's account and a home (绑定). If the
// resident was verified automatically by a phone number on the owners' list (业主名册), entered_at is when staff added that
// number to the list. It is NULL if the number came with the home's first import. The subquery includes pending and
// ended links, so it must not be used to grant rights.
const NumberProofs = "(SELECT property_id, resident_id, phone_entered_at AS entered_at FROM bindings)"

// IsUnlisted returns an SQL condition on the link between an account and a home (绑定) with the given alias. It is true
// if a clerk verified the resident in person as an owner, but matched them to nobody on the owners' list. The links of
// owners' representatives are excluded. Only representatives' links can expire, so the condition needs no expiry check.
func IsUnlisted(alias string) string {
	return fmt.Sprintf(`%[1]s.proof = 'in_person' AND %[1]s.owner_id = '' AND %[1]s.relation = 'owner'
AND %[1]s.status = 'verified' AND %[1]s.representation_id = ''`, alias)
}

// BoundHome is a home together with the details of a resident's active binding (绑定) to it.
type BoundHome struct {
	PropertyID, UnitID, BuildingID, EstateID, AreaCode string
	Label                                              string
	Tenure                                             model.Tenure
	Relation                                           model.Relation
	Proof                                              model.Proof
	// OwnerID identifies the owner in the owners' list whom the resident was verified to be, or whom the resident
	// represents. It is empty if there is no such owner.
	OwnerID string
	Name    string // the name given by the resident, encrypted as binding.name
}

// Scopes returns the ids of the home's stairwell, building, estate, community and street.
func (h BoundHome) Scopes() []string {
	return []string{h.UnitID, h.BuildingID, h.EstateID, h.AreaCode, model.StreetOf(h.AreaCode)}
}

const homesOfResident = `SELECT p.id AS property_id, p.unit_id, p.building_id, p.estate_id, e.area_code, p.label,
p.tenure,
b.relation, b.proof, b.owner_id, b.name
FROM ` + ActiveBindings + ` b JOIN properties p ON p.id = b.property_id JOIN estates e ON e.id = p.estate_id
WHERE b.resident_id = ? AND ` + NotRetired + `
ORDER BY p.sort_key, p.id, CASE b.relation WHEN 'owner' THEN 0 ELSE 1 END, b.id`

// HomesBoundTo returns the non-retired homes to which a resident has an active binding, in the registry's sort order. A
// home with two such bindings is returned twice, the owner's binding first.
func HomesBoundTo(db *gorm.DB, residentID string, now time.Time) ([]BoundHome, error) {
	return store.All[BoundHome](db, "a resident's homes", homesOfResident, now, residentID)
}

const homesInEstate = "SELECT COUNT(*) > 0 FROM " + ActiveBindings + " b WHERE b.resident_id = ? AND b.estate_id = ?"

// LivesIn reports whether a resident has an active binding to any home of an estate, as owner, tenant or family.
func LivesIn(db *gorm.DB, residentID, estateID string, now time.Time) (lives bool, err error) {
	return store.Value[bool](db, "a resident's homes in estate "+estateID, homesInEstate, now, residentID, estateID)
}

// CheckLivesIn returns fault.ErrNotFound unless the caller has an active binding to a home of the estate.
func (s *Service) CheckLivesIn(ctx context.Context, caller model.Caller, estateID string) error {
	lives, err := LivesIn(s.DB.Read(ctx), caller.ID, estateID, s.Now())
	if err == nil && !lives {
		return fault.ErrNotFound
	}
	return err
}

// BoundOwner is a resident who is bound to a home as its owner.
type BoundOwner struct{ PropertyID, ResidentID string }

const ownersOfHomes = "SELECT DISTINCT b.property_id, b.resident_id FROM " + ActiveBindings +
	" b WHERE b.property_id IN ? AND b.relation = 'owner' ORDER BY b.resident_id, b.property_id"

// OwnersOf returns the residents who are bound as owners to the given homes, ordered by resident id and home id.
func OwnersOf(db *gorm.DB, propertyIDs []string, now time.Time) ([]BoundOwner, error) {
	return store.All[BoundOwner](db, "the owners of homes", ownersOfHomes, now, propertyIDs)
}

// AwaitsOffice is the SQL condition that a binding request, aliased x, is waiting for staff to verify it.
const AwaitsOffice = "x.status = 'pending' AND x.to_answer = 0 AND x.reopened_for <> 'sale'"

// CountPending returns the number of binding requests in an estate that are waiting for staff to verify them.
func CountPending(db *gorm.DB, estateID string) (n int64, err error) {
	return store.Value[int64](db, "the count of the requests for homes of estate "+estateID,
		"SELECT COUNT(*) FROM bindings x WHERE x.estate_id = ? AND "+AwaitsOffice, estateID)
}

// ResidentLinks returns an SQL subquery that links residents to homes. It has a row for each active binding (绑定). It
// also has a row with former = 1 for each recorded former owner's account, unless staff have removed that account from
// the home. These are needed because a seller stays on the voter rolls (表决名册) of earlier votes. The argument condition,
// on b.property_id or b.resident_id, filters both groups. The query's arguments are the condition's values, the current
// time, and the condition's values again.
func ResidentLinks(condition string) string {
	return "(" + presentTies + condition + " AND " + ActiveBinding + " UNION ALL " + formerTies + " AND " + condition + ")"
}

// JoinBindingsAndSales returns SQL that left-joins homes to their active bindings (绑定, alias b) and their former owners
// (alias f). property names the column with the home's id. The SQL takes one parameter, the current time.
//
// A database server plans this join in a third of the time that it needs for the subquery ResidentLinks. The index hint
// in /*! */ shortens the planning; SQLite ignores it.
func JoinBindingsAndSales(property string) string {
	return " LEFT JOIN bindings b /*! FORCE INDEX (bindings_property) */ ON b.property_id = " + property +
		" AND " + ActiveBinding + " LEFT JOIN former_owners f ON f.property_id = " + property
}

const (
	presentTies = `SELECT b.property_id, b.resident_id, b.relation, b.proof, b.owner_id, b.representation_id,
COALESCE(b.decided_at, b.created_at) AS since, 0 AS former FROM bindings b WHERE `
	formerTies = `SELECT b.property_id, b.resident_id, 'owner' AS relation, b.proof, b.owner_id, '' AS representation_id,
b.lost_at AS since, 1 AS former FROM former_owners b WHERE b.resident_id <> '' AND b.ending_id = ''`
)

// HasFormerOwner returns the SQL condition that a home has a row in the table former_owners. The argument property
// names the SQL column that holds the home's id. Not every past owner has such a row: only those on a vote's voter roll
// (表决名册), their heirs, and those who left while the home was on the roll of a running vote.
func HasFormerOwner(property string) string {
	return "EXISTS (SELECT 1 FROM former_owners f WHERE f.property_id = " + property + ")"
}

// IsFormerOwner is the SQL condition that a resident is a recorded former owner of some home (see HasFormerOwner). Its
// argument is the resident's id.
const IsFormerOwner = "EXISTS (SELECT 1 FROM former_owners f WHERE f.resident_id = ?)"

// SoldBefore returns the SQL condition that one of certain owners had already sold a home when a resident's account was
// linked to it (绑定). The argument owners names an SQL column that lists those owners' ids, such as the home's owners on
// a voter roll. A sale by an heir of one of them also counts. The inheritance itself does not, once the death is
// recorded. The enclosing query must provide the account's link under the alias t, with the columns property_id and
// since (see ResidentLinks).
func SoldBefore(owners string) string {
	return `EXISTS (SELECT 1 FROM former_owners f WHERE f.property_id = t.property_id AND f.lost_at <= t.since
AND f.heir_ids = '' AND ` + OwnerOrHeir("f", owners) + ")"
}

// OwnerOrHeir returns an SQL condition on a table that has owner_id and property_id columns. row is that table's alias,
// and owners is an SQL column that lists some owners' ids. The condition holds if the row's owner is in that list, or
// inherited the row's home from an owner in that list.
func OwnerOrHeir(row, owners string) string {
	return fmt.Sprintf(`(INSTR(%[2]s, %[1]s.owner_id) > 0 OR EXISTS (SELECT 1 FROM former_owners h
WHERE h.property_id = %[1]s.property_id AND INSTR(%[2]s, h.owner_id) > 0 AND INSTR(h.heir_ids, %[1]s.owner_id) > 0))`,
		row, owners)
}

// BoughtSince returns the SQL condition that the owner t.owner_id acquired the home at or after an instant, other than
// by inheritance. The argument instant is an SQL expression.
func BoughtSince(instant string) string {
	return "EXISTS (SELECT 1 FROM purchases u WHERE u.owner_id = t.owner_id AND u.bought_at >= " + instant + ")"
}

// LinksOfBinding is an SQL subquery of the rows of ResidentLinks for the account, home and relation of one binding,
// with the encrypted name on that binding. Its arguments are the binding's id, the current time, and the id twice more.
var LinksOfBinding = "(SELECT l.*, x.name FROM " +
	ResidentLinks("b.resident_id = (SELECT y.resident_id FROM bindings y WHERE y.id = ?)") +
	" l JOIN bindings x ON x.id = ? AND x.property_id = l.property_id AND x.relation = l.relation)"

// OwnerLinks is an SQL subquery of the present and recorded former owners of some homes, with their encrypted names.
// Its other columns mean the same as in ResidentLinks. It takes the homes' ids twice.
const OwnerLinks = `(SELECT id AS owner_id, property_id, name, position, 'owner' AS relation, NULL AS since, 0 AS former
FROM owners WHERE property_id IN ?
UNION SELECT owner_id, property_id, name, 0, 'owner', lost_at, 1 FROM former_owners WHERE property_id IN ?)`

// RepresentativeLinks is an SQL subquery of the approved representatives (代表资格), including those whose right has
// ended. Its columns are those of the table, and those of ResidentLinks that say whose place a person takes.
const RepresentativeLinks = `(SELECT r.*, 'owner' AS relation, r.decided_at AS since, 0 AS former FROM representations r
WHERE r.status IN ('active', 'ended'))`

// Dwelling is the SQL condition that a property p counts as a household: its use (model.Use) is residential, mixed or
// unknown.
const Dwelling = "p.property_use IN ('', 'residential', 'mixed')"

// NotAccessory is the SQL condition that a property p is not a parking space, storage room or common part (see
// model.Use.Accessory).
const NotAccessory = "p.property_use NOT IN ('parking', 'storage', 'common')"
