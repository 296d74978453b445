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

// RecordToldInPerson notes that households whom the caller looks after were told at
// the door (当面告知).
func (s *Service) RecordToldInPerson(ctx context.Context, caller model.Caller, n *model.Notice,
	propertyIDs []string) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		if n.Stage != model.NoticePublished || !wasShown(n, s.Now()) {
			return ErrNotPublished
		}
		var there []string
		query := "SELECT p.id " + registry.HomesJoined + "WHERE p.id IN ? AND " + registry.InAudience[n.AudienceType] +
			registry.LookedAfter
		if err := tx.Raw(query, append([]any{propertyIDs, n.AudienceID},
			registry.ValuesOfLookedAfter(caller)...)...).Scan(&there).Error; err != nil {
			return fmt.Errorf("find homes: %w", err)
		}
		for i, id := range propertyIDs {
			if !slices.Contains(there, id) {
				return fault.InvalidField(fmt.Sprintf("body.property_ids[%d]", i), "这套房屋不在公告的范围内，或不由您负责")
			}
		}
		if err := s.markHomes(tx, n, there, toldAtDoor, s.Now(), caller.ID); err != nil {
			return err
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.WriteNotices, n, "tell_in_person", "")
	})
}

// Reach counts the households that know of a notice's latest version.
type Reach struct{ Homes, Read, Confirmed, Told int64 }

const (
	readJoined = "LEFT JOIN notice_reads r ON r.notice_id = ? AND r.property_id = p.id AND r.version = ? "
	reachOf    = `SELECT COUNT(*) AS homes, COUNT(r.read_at) AS read_homes, COUNT(r.confirmed_at) AS confirmed_homes,
COUNT(r.told_at) AS told_homes `
	dwellings = " AND p.property_use NOT IN ('parking', 'storage')"
)

// ReachOf counts who has read, confirmed, and been told, among those whom the
// caller looks after.
func (s *Service) ReachOf(ctx context.Context, caller model.Caller, n *model.Notice) (Reach, error) {
	var r Reach
	query := reachOf + registry.HomesJoined + readJoined + "WHERE " + registry.InAudience[n.AudienceType] + dwellings +
		registry.LookedAfter
	err := s.DB.Read(ctx).Raw(query, append([]any{n.ID, n.Version, n.AudienceID},
		registry.ValuesOfLookedAfter(caller)...)...).Row().Scan(&r.Homes, &r.Read, &r.Confirmed, &r.Told)
	if err != nil {
		return r, fmt.Errorf("count the readers of notice %s: %w", n.ID, err)
	}
	return r, nil
}

// ReadersCount is how many households have read a notice's latest version:
// what other residents may know.
func (s *Service) ReadersCount(ctx context.Context, n *model.Notice) (count int64, err error) {
	const query = "SELECT COUNT(read_at) FROM notice_reads WHERE notice_id = ? AND version = ?"
	if err := s.DB.Read(ctx).Raw(query, n.ID, n.Version).Scan(&count).Error; err != nil {
		return 0, fmt.Errorf("count the readers of notice %s: %w", n.ID, err)
	}
	return count, nil
}

// UnitReach is how many households of a unit have still to be told.
type UnitReach struct {
	UnitID   string `json:"unit_id"`
	Estate   string `json:"estate"`
	Building string `json:"building"`
	Unit     string `json:"unit"`
	Homes    int64  `json:"households"`
	Missing  int64  `json:"missing" doc:"neither read nor told in person"`
}

const (
	joinedBlocks = "JOIN buildings b ON b.id = p.building_id JOIN units u ON u.id = p.unit_id "
	reachByUnit  = `SELECT u.id AS unit_id, e.name AS estate, b.label AS building, u.label AS unit, COUNT(*) AS homes,
SUM(CASE WHEN r.read_at IS NULL AND r.told_at IS NULL THEN 1 ELSE 0 END) AS missing `
	unitsInOrder = ` GROUP BY u.id, e.name, b.label, u.label, b.sort_key, u.sort_key
ORDER BY e.name, b.sort_key, u.sort_key, u.id`
)

// ReachByUnit counts, unit by unit, who of those whom the caller looks after
// has still to be told.
func (s *Service) ReachByUnit(ctx context.Context, caller model.Caller, n *model.Notice) ([]UnitReach, error) {
	var rows []UnitReach
	query := reachByUnit + registry.HomesJoined + joinedBlocks + readJoined + "WHERE " +
		registry.InAudience[n.AudienceType] +
		dwellings + registry.LookedAfter + unitsInOrder
	if err := s.DB.Read(ctx).Raw(query, append([]any{n.ID, n.Version, n.AudienceID},
		registry.ValuesOfLookedAfter(caller)...)...).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("count the readers of notice %s by unit: %w", n.ID, err)
	}
	return rows, nil
}

// Reader is one household and what it knows of a notice.
type Reader struct {
	PropertyID  string     `json:"property_id"`
	Label       string     `json:"label"`
	Estate      string     `json:"estate"`
	Building    string     `json:"building"`
	Unit        string     `json:"unit"`
	ReadAt      *time.Time `json:"read_at,omitempty"`
	ConfirmedAt *time.Time `json:"confirmed_at,omitempty"`
	ToldAt      *time.Time `json:"told_in_person_at,omitempty"`
}

// Readers narrows the list of households.
type Readers struct {
	Missing        bool   // only those who have still to be told
	Building, Unit string // labels, which recur in other estates
	UnitID         string
	Offset, Limit  int
}

// ReadersOf lists the households of a notice's audience whom the caller looks
// after, in walking order.
func (s *Service) ReadersOf(ctx context.Context, caller model.Caller, n *model.Notice,
	q Readers) ([]Reader, int64, error) {
	from := registry.HomesJoined + joinedBlocks + readJoined + "WHERE " + registry.InAudience[n.AudienceType] + dwellings +
		registry.LookedAfter +
		" AND (? = '' OR b.label = ?) AND (? = '' OR u.label = ?) AND (? = '' OR u.id = ?)"
	if q.Missing {
		from += " AND r.read_at IS NULL AND r.told_at IS NULL"
	}
	args := append([]any{n.ID, n.Version, n.AudienceID}, registry.ValuesOfLookedAfter(caller)...)
	args = append(args, q.Building, q.Building, q.Unit, q.Unit, q.UnitID, q.UnitID)
	return store.Page[Reader](s.DB.Read(ctx), store.List{
		Of: "the readers of notice " + n.ID, From: from, Order: "e.name, p.sort_key, p.id", Args: args,
		Columns: "p.id AS property_id, p.label, e.name AS estate, b.label AS building, u.label AS unit, " +
			"r.read_at, r.confirmed_at, r.told_at",
	}, q.Offset, q.Limit)
}
