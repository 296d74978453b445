package registry

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
)

// ActiveBinding is the one condition, on bindings b, under which a binding to a
// home gives a right: verified, and its term not over. It takes the present
// instant. The job that marks bindings as ended may come later than their term.
const ActiveBinding = activeUntil + "?)"

const activeUntil = "b.status = 'verified' AND (b.until_at IS NULL OR b.until_at > "

// ActiveBindings stands for a table in the queries of other packages: who is
// bound to which home now. They do not name the table of all bindings, so that
// one that has ended gives no right. It takes the present instant.
const ActiveBindings = "(SELECT b.* FROM bindings b WHERE " + ActiveBinding + ")"

// ActiveBindingsNow is ActiveBindings in a query with names; it takes @now.
const ActiveBindingsNow = "(SELECT b.* FROM bindings b WHERE " + activeUntil + "@now))"

// ActiveBindingsOfOne is ActiveBindings for one resident, with the few columns that frequent queries need.
// MariaDB plans it faster. It takes the present instant and the resident's id.
const ActiveBindingsOfOne = `(SELECT b.property_id, b.estate_id, b.relation, b.owner_id
FROM bindings b /*! FORCE INDEX (bindings_resident) */ WHERE ` + ActiveBinding + " AND b.resident_id = ?)"

// NumberProofs stands for a table of who was verified at which home by a listed number, and when staff entered that
// number. It includes bindings that have ended, so it gives no right.
const NumberProofs = "(SELECT property_id, resident_id, phone_entered_at AS entered_at FROM bindings)"

// IsUnlisted is the condition on a binding, given by its alias, that a clerk has passed it as an owner's and that it
// is linked to nobody on the list. Only a representative's binding has a term.
func IsUnlisted(alias string) string {
	return fmt.Sprintf(`%[1]s.proof = 'in_person' AND %[1]s.owner_id = '' AND %[1]s.relation = 'owner'
AND %[1]s.status = 'verified' AND %[1]s.representation_id = ''`, alias)
}

// BoundHome is a home with what binds a resident to it now.
type BoundHome struct {
	PropertyID, UnitID, BuildingID, EstateID, AreaCode string
	Label                                              string
	Tenure                                             model.Tenure
	Relation                                           model.Relation
	Proof                                              model.Proof
	OwnerID                                            string // whose row matched; empty where the office looked
	Name                                               string // sealed, as binding.name
}

// Scopes are the ids of all that holds the home: its stairwell, building, estate,
// community and street.
func (h BoundHome) Scopes() []string {
	return []string{h.UnitID, h.BuildingID, h.EstateID, h.AreaCode, model.StreetOf(h.AreaCode)}
}

const homesOfResident = `SELECT p.id AS property_id, p.unit_id, p.building_id, p.estate_id, e.area_code, p.label,
p.tenure,
b.relation, b.proof, b.owner_id, b.name
FROM ` + ActiveBindings + ` b JOIN properties p ON p.id = b.property_id JOIN estates e ON e.id = p.estate_id
WHERE b.resident_id = ? AND ` + Living + `
ORDER BY p.sort_key, p.id, CASE b.relation WHEN 'owner' THEN 0 ELSE 1 END, b.id`

// HomesBoundTo lists the living homes that a resident is bound to, in the order of the
// register; one to which they are bound twice comes twice, as an owner first.
func HomesBoundTo(db *gorm.DB, residentID string, now time.Time) ([]BoundHome, error) {
	var homes []BoundHome
	if err := db.Raw(homesOfResident, now, residentID).Scan(&homes).Error; err != nil {
		return nil, fmt.Errorf("find a resident's homes: %w", err)
	}
	return homes, nil
}

// ListBoundNames returns the encrypted names that a resident has given in her bindings, whatever their status.
func ListBoundNames(db *gorm.DB, residentID string) (names []string, _ error) {
	if err := db.Raw("SELECT name FROM bindings WHERE resident_id = ?", residentID).Scan(&names).Error; err != nil {
		return nil, fmt.Errorf("list the names that a resident has given: %w", err)
	}
	return names, nil
}

const homesInEstate = "SELECT COUNT(*) > 0 FROM " + ActiveBindings + " b WHERE b.resident_id = ? AND b.estate_id = ?"

// LivesIn reports whether a resident is bound to a home of an estate, as whatever.
func LivesIn(db *gorm.DB, residentID, estateID string, now time.Time) (lives bool, err error) {
	if err := db.Raw(homesInEstate, now, residentID, estateID).Scan(&lives).Error; err != nil {
		return false, fmt.Errorf("find a resident's homes in estate %s: %w", estateID, err)
	}
	return lives, nil
}

// CheckLivesIn refuses, with not found, an estate in which a resident has no home.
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

// OwnersOf lists who is bound to some homes as an owner, in the order of their ids.
func OwnersOf(db *gorm.DB, propertyIDs []string, now time.Time) ([]BoundOwner, error) {
	var owners []BoundOwner
	if err := db.Raw(ownersOfHomes, now, propertyIDs).Scan(&owners).Error; err != nil {
		return nil, fmt.Errorf("find the owners of homes: %w", err)
	}
	return owners, nil
}

// AwaitsOffice is the condition on a binding x that its resident waits to be verified.
const AwaitsOffice = "x.status = 'pending' AND x.to_answer = 0"

// CountPending counts the requests for homes of an estate that wait for the office.
func CountPending(db *gorm.DB, estateID string) (n int64, err error) {
	err = db.Raw("SELECT COUNT(*) FROM bindings x WHERE x.estate_id = ? AND "+AwaitsOffice, estateID).Scan(&n).Error
	if err != nil {
		return 0, fmt.Errorf("count the requests for homes of estate %s: %w", estateID, err)
	}
	return n, nil
}

// Ties is a table of who is tied to homes: now, and as an owner whom a home had
// before (former is 1), because the roll of a vote may still know that one. The
// condition on the homes or the resident, b.property_id or b.resident_id,
// narrows both. It takes the condition's values, the present instant, and the
// condition's values again.
func Ties(condition string) string {
	return "(" + presentTies + condition + " AND " + ActiveBinding + " UNION ALL " + formerTies + " AND " + condition + ")"
}

// JoinBindingsAndSales joins to homes, given as a column of ids, who is bound to them now as b,
// and as f the owners that they have lost. It takes the present instant. A server plans it in a
// third of the time of Ties; the index in /*! */ spares it the search for one, and SQLite skips it.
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

// HasFormerOwner is the condition that a home, given as a column of ids, has lost an owner.
func HasFormerOwner(property string) string {
	return "EXISTS (SELECT 1 FROM former_owners f WHERE f.property_id = " + property + ")"
}

// IsFormerOwner is the condition that a resident has ceased to own some home. It takes the resident's id.
const IsFormerOwner = "EXISTS (SELECT 1 FROM former_owners f WHERE f.resident_id = ?)"

// SoldBefore is the condition on a tie t of Ties that its home had lost one of
// some owners, given as a column of ids, when the tie came about. An inheritance is no sale.
func SoldBefore(owners string) string {
	return `EXISTS (SELECT 1 FROM former_owners f WHERE f.property_id = t.property_id AND f.lost_at <= t.since
AND f.heir_ids = '' AND ` + OwnerOrHeir("f", owners) + ")"
}

// OwnerOrHeir is the condition that the owner_id of a row, given by its alias, is in a column of ids or has
// inherited the row's home from one of them.
func OwnerOrHeir(row, owners string) string {
	return fmt.Sprintf(`(INSTR(%[2]s, %[1]s.owner_id) > 0 OR EXISTS (SELECT 1 FROM former_owners h
WHERE h.property_id = %[1]s.property_id AND INSTR(%[2]s, h.owner_id) > 0 AND INSTR(h.heir_ids, %[1]s.owner_id) > 0))`,
		row, owners)
}

// LostOwner is the condition that a home has lost an owner who is in one column of ids and not in another.
func LostOwner(property, before, after string) string {
	return "EXISTS (SELECT 1 FROM former_owners f WHERE f.property_id = " + property +
		" AND INSTR(" + before + ", f.owner_id) > 0 AND INSTR(" + after + ", f.owner_id) = 0)"
}

// Dwelling is the condition on properties p of which each is a household, as
// model.Use has it.
const Dwelling = "p.property_use IN ('', 'residential', 'mixed')"

// NotAccessory is the condition on properties p that leaves out the uses of model.Use.Accessory.
const NotAccessory = "p.property_use NOT IN ('parking', 'storage', 'common')"
