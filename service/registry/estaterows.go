package registry

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/access"
	"gongdi/service/support/endings"
	"gongdi/service/support/figurelog"
)

// PlacesOfEstate is an SQL subquery of the ids of the estate @estate, its buildings and its stairwells.
const PlacesOfEstate = `(SELECT id FROM (SELECT id FROM estates WHERE id = @estate
UNION ALL SELECT id FROM buildings WHERE estate_id = @estate
UNION ALL SELECT id FROM units WHERE estate_id = @estate) places)`

// EstateRows describes the rows of a table whose area_code is a copy of their estate's, and which must be updated when
// the estate moves to another community. The package that owns the table declares the value; package events moves the
// rows.
type EstateRows struct {
	Table string
	Where string // SQL condition that may use @estate, @street and @now; empty means estate_id = @estate
	Words string // the rows' label in the preview's counts; if empty, the preview omits them
	// Figures and Subject say which cached statistics become out of date when the rows of Table move. Figures is the
	// kind of object that the statistics describe, such as a motion; it is empty if the rows affect no statistics.
	// Subject is the SQL expression that yields that object's id from a row.
	Figures figurelog.Kind
	Subject string
}

// Move updates one table after an estate has moved to another community: it sets area_code to areaCode in the estate's
// rows. It returns the number of rows changed.
func (e EstateRows) Move(tx *gorm.DB, estateID, areaCode string, now time.Time) (int64, error) {
	// Filtering by the street's range of area codes lets tables without an index on the estate use their index on the
	// area.
	where := " WHERE area_code BETWEEN @areas AND (" + cmp.Or(e.Where, "estate_id = @estate") + ")"
	street := model.StreetOf(areaCode)
	args := map[string]any{"estate": estateID, "area": areaCode, "street": street, "areas": access.Area(street),
		"now": now}
	if e.Figures != "" {
		var ids []string
		if err := tx.Raw("SELECT DISTINCT "+e.Subject+" FROM "+e.Table+where, args).Scan(&ids).Error; err != nil {
			return 0, fmt.Errorf("find the figures of %s: %w", e.Table, err)
		}
		if len(ids) > 0 && e.Subject == "area_code" {
			ids = append(ids, areaCode)
		}
		if err := figurelog.Record(tx, e.Figures, ids...); err != nil {
			return 0, err
		}
	}
	done := tx.Exec("UPDATE "+e.Table+" SET area_code = @area"+where+" AND area_code <> @area", args)
	if done.Error != nil {
		return 0, fmt.Errorf("move the %s of estate %s: %w", e.Table, estateID, done.Error)
	}
	return done.RowsAffected, nil
}

// RowsOfEstate lists registry tables that copy their estate's area_code, which must change when the estate moves to
// another community. The estate's own row and its imports are moved separately.
var RowsOfEstate = []EstateRows{{Table: "representations"}}

const refreshLabels = `UPDATE %[1]s SET %[2]s = SUBSTR(COALESCE(
(SELECT e.name FROM estates e WHERE e.id = %[1]s.%[3]s),
(SELECT CONCAT(e.name, b.label) FROM buildings b JOIN estates e ON e.id = b.estate_id WHERE b.id = %[1]s.%[3]s),
(SELECT CONCAT(e.name, b.label, u.label) FROM units u JOIN buildings b ON b.id = u.building_id
JOIN estates e ON e.id = u.estate_id WHERE u.id = %[1]s.%[3]s)), 1, 200) WHERE %[4]s AND %[3]s IN ` + PlacesOfEstate

// RefreshLabels returns a step of a change record (变更登记) that refreshes the names of an estate, its buildings and its
// stairwells wherever a table holds copies of them. "label" is the column with the copied name. "place" is the column
// with the id of the estate, building or stairwell. "where" is an SQL condition that limits the rows updated.
func RefreshLabels(table, label, place, where string) endings.Consequence {
	statement := fmt.Sprintf(refreshLabels, table, label, place, where)
	refresh := func(r *endings.Run) error {
		return store.Exec(r.Tx, "refresh the labels of "+table, statement, map[string]any{"estate": r.EstateID})
	}
	return endings.Consequence{Tables: table, Apply: refresh, Revert: refresh}
}

// FinishMoves updates the area_code in the rows of each relocated estate a second time, a minute after the move. This
// catches requests that read the estate's area before the move and wrote a row after it, leaving the row in the former
// community.
func (s *Service) FinishMoves(ctx context.Context, all []EstateRows) error {
	due := s.Now().Add(-time.Minute)
	var ids []string
	if err := s.DB.Read(ctx).Raw("SELECT id FROM estates WHERE moving_since <= ?", due).Scan(&ids).Error; err != nil {
		return fmt.Errorf("find the estates that have moved: %w", err)
	}
	for _, id := range ids {
		err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
			e, err := store.LockOne[model.Estate](s.DB, tx, "estate", "estates", id)
			if err != nil {
				return err
			}
			for _, rows := range all {
				if _, err := rows.Move(tx, id, e.AreaCode, s.Now()); err != nil {
					return err
				}
			}
			return tx.Exec("UPDATE estates SET moving_since = NULL WHERE id = ? AND moving_since <= ?", id, due).Error
		})
		if err != nil {
			return fmt.Errorf("finish the move of estate %s: %w", id, err)
		}
	}
	return nil
}
