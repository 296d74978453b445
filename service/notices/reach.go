package notices

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
)

// RecordToldInPerson records that households whom the caller looks after were told of a notice in person (当面告知).
func (s *Service) RecordToldInPerson(ctx context.Context, caller model.Caller, n *model.Notice,
	propertyIDs []string) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		if err := refuseUnlessShown(n, s.Now()); err != nil {
			return err
		}
		var there []string
		query := "SELECT p.id " + registry.HomesJoined + "WHERE p.id IN ? AND ? AND ?"
		if err := tx.Raw(query, propertyIDs, homesOf(n), registry.WhereResponsible(caller)).Scan(&there).Error; err != nil {
			return fmt.Errorf("find homes: %w", err)
		}
		for i, id := range propertyIDs {
			if !slices.Contains(there, id) {
				return fault.InvalidField(fmt.Sprintf("body.property_ids[%d]", i), "这一户不在公告的范围内，或不由您负责")
			}
		}
		if err := s.markHomes(tx, n, there, toldAtDoor, s.Now(), caller.ID); err != nil {
			return err
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.WriteNotices, n, "tell_in_person", "")
	})
}

// Reach counts the homes in a notice's audience, and those that have read, confirmed or been told in person of its
// latest version. A home that has objected to that version has read it.
type Reach struct{ Homes, Read, Confirmed, Told int64 }

const (
	// objectors selects the homes that objected to one version of a notice. An objection on paper that staff have
	// withdrawn may have been entered by mistake, so it does not count.
	objectors = `SELECT DISTINCT property_id FROM objections WHERE notice_id = ? AND version = ?
AND (resident_id <> '' OR status <> 'withdrawn')`
	recordJoined = "LEFT JOIN notice_reads r ON r.notice_id = ? AND r.property_id = p.id AND r.version = ?"
	readJoined   = recordJoined + " LEFT JOIN (" + objectors + ") o ON o.property_id = p.id"
	hasRead      = "(r.read_at IS NOT NULL OR o.property_id IS NOT NULL)"
	notTold      = "NOT " + hasRead + " AND r.told_at IS NULL"
	reachOf      = "SELECT COUNT(*) AS homes, COALESCE(SUM(" + hasRead + `), 0) AS read_homes,
COUNT(r.confirmed_at) AS confirmed_homes, COUNT(r.told_at) AS told_homes FROM estates e CROSS JOIN `
	readerColumns = `p.id AS property_id, p.label, p.room, e.name AS estate, b.label AS building, u.label AS unit,
p.unit_id, r.read_at, r.confirmed_at, r.told_at, ` + hasRead + " AS has_read"
)

// audienceOf returns the query for the homes (alias p) in a notice's audience. With withReads, it also joins their read
// records (alias r) and the objectors among them (alias o).
func audienceOf(caller model.Caller, n *model.Notice, withReads bool) registry.DoorList {
	l := registry.DoorList{
		Of: "the readers of notice " + n.ID, Caller: caller, AreaCode: n.AreaCode, Tables: "properties p", Alias: "p",
		Where:   "? AND " + registry.NotAccessory,
		Columns: readerColumns, Joins: readJoined, JoinArgs: []any{n.ID, n.Version, n.ID, n.Version},
	}
	if withReads {
		l.Tables, l.Args = l.Tables+" "+readJoined, slices.Clone(l.JoinArgs)
	}
	l.Args = append(l.Args, homesOf(n))
	return l
}

// ReachOf counts the homes that have read, confirmed or been told in person of a notice, among those that the caller
// looks after.
func (s *Service) ReachOf(ctx context.Context, caller model.Caller, n *model.Notice) (Reach, error) {
	var r Reach
	l := audienceOf(caller, n, true)
	estates, ofEstates := l.WhereEstates()
	homes, args := l.WhereHomes(registry.DoorFilter{})
	err := s.DB.Read(ctx).Raw(reachOf+l.Tables+" WHERE p.estate_id = e.id AND "+homes+" AND "+estates,
		append(args, ofEstates...)...).Row().Scan(&r.Homes, &r.Read, &r.Confirmed, &r.Told)
	if err != nil {
		return r, fmt.Errorf("count the readers of notice %s: %w", n.ID, err)
	}
	return r, nil
}

// ReadersCount returns the number of properties, parking spaces and storage rooms included, whose residents have read a
// notice's latest version. Other residents may see only this number.
func (s *Service) ReadersCount(ctx context.Context, n *model.Notice) (count int64, err error) {
	const recorded = "SELECT COUNT(read_at) FROM notice_reads WHERE notice_id = ? AND version = ?"
	const unrecorded = "SELECT COUNT(*) FROM (" + objectors + `) o CROSS JOIN properties p ON p.id = o.property_id
CROSS JOIN estates e ON e.id = p.estate_id ` + recordJoined + " WHERE r.read_at IS NULL AND ?"
	return store.Value[int64](s.DB.Read(ctx), "the count of the readers of notice "+n.ID,
		"SELECT ("+recorded+") + ("+unrecorded+")", n.ID, n.Version, n.ID, n.Version, n.ID, n.Version, homesOf(n))
}

// UnitReach counts the households of one stairwell (单元), and those that do not yet know of a notice.
type UnitReach struct {
	UnitID   string `json:"unit_id"`
	Estate   string `json:"estate"`
	Building string `json:"building"`
	Unit     string `json:"unit"`
	Homes    int64  `json:"households"`
	Missing  int64  `json:"missing" doc:"the number of households that have neither read the notice nor been told in person"`
}

// reachByUnit is the SQL that counts, per stairwell, the homes that do not yet know of a notice. For speed, it groups
// by the stairwell's ID alone, and adds the names of the estate, building and stairwell afterwards.
const reachByUnit = `SELECT u.id AS unit_id, e.name AS estate, b.label AS building, u.label AS unit, x.homes, x.missing
FROM (SELECT p.unit_id, COUNT(*) AS homes, SUM(` + notTold + `) AS missing FROM estates e CROSS JOIN units u
CROSS JOIN %s WHERE u.estate_id = e.id AND p.unit_id = u.id AND %s AND %s GROUP BY p.unit_id) x
JOIN units u ON u.id = x.unit_id JOIN buildings b ON b.id = u.building_id JOIN estates e ON e.id = u.estate_id
ORDER BY e.name, e.id, b.sort_key, u.sort_key, u.id`

// unitsInAudience maps a notice's kind of audience (an estate, building or stairwell) to the SQL condition that selects
// the stairwells in it (alias u).
var unitsInAudience = map[model.AudienceType]string{
	model.ToEstate: " AND u.estate_id = ?", model.ToBuilding: " AND u.building_id = ?", model.ToUnit: " AND u.id = ?",
}

// ReachByUnit counts, per stairwell (单元), the households that the caller looks after and that do not yet know of a
// notice.
func (s *Service) ReachByUnit(ctx context.Context, caller model.Caller, n *model.Notice) ([]UnitReach, error) {
	l := audienceOf(caller, n, true)
	l.Alias = "u"
	if units, narrow := unitsInAudience[n.AudienceType]; narrow {
		l.Where, l.Args = l.Where+units, append(l.Args, n.AudienceID)
	}
	estates, ofEstates := l.WhereEstates()
	homes, args := l.WhereHomes(registry.DoorFilter{})
	return store.All[UnitReach](s.DB.Read(ctx), "the count of the readers of notice "+n.ID+" by unit",
		fmt.Sprintf(reachByUnit, l.Tables, homes, estates), append(args, ofEstates...)...)
}

// Reader is one household in a notice's audience, with when it read, confirmed or was told of the notice.
type Reader struct {
	PropertyID  string     `json:"property_id"`
	Label       string     `json:"label"`
	Estate      string     `json:"estate"`
	Building    string     `json:"building"`
	Unit        string     `json:"unit"`
	UnitID      string     `json:"unit_id"`
	Room        string     `json:"room"`
	HasRead     bool       `json:"read" doc:"true if the household has read the current version, or objected to it; read_at may then be omitted"`
	ReadAt      *time.Time `json:"read_at,omitempty"`
	ConfirmedAt *time.Time `json:"confirmed_at,omitempty"`
	ToldAt      *time.Time `json:"told_in_person_at,omitempty"`
}

// ReadersOf lists the households in a notice's audience that the caller looks after, in door-to-door order.
func (s *Service) ReadersOf(ctx context.Context, caller model.Caller, n *model.Notice,
	q registry.DoorFilter) ([]Reader, int64, error) {
	l := audienceOf(caller, n, q.Pending)
	if q.Pending {
		l.Where += " AND " + notTold
	}
	return registry.PageOfDoors[Reader](s.DB.Read(ctx), l, q)
}
