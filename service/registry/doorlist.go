package registry

import (
	"context"
	"fmt"
	"iter"
	"strings"

	"gorm.io/gorm"

	rule "gongdi/model/rule/roster"
)

// Door says where a home is, and what its record lacks.
type Door struct {
	UnitID, Building, Unit, Incomplete, Room string
}

// DoorList is the doors of an estate in walking order, as one text, so that a county's million
// fit into a few megabytes. Doors that differ only in the room share a line: the members of Door
// between tabs, then the other rooms. No label holds a tab or a line break (rule.Clean).
type DoorList string

const doorsOfEstate = `SELECT p.unit_id, b.label, u.label, p.incomplete, p.room FROM properties p
CROSS JOIN buildings b ON b.id = p.building_id CROSS JOIN units u ON u.id = p.unit_id
WHERE p.estate_id = ? ORDER BY p.sort_key, p.id`

// ReadDoorList reads the doors of an estate.
func ReadDoorList(db *gorm.DB, estateID string) (DoorList, error) {
	rows, err := db.Raw(doorsOfEstate, estateID).Rows()
	if err != nil {
		return "", err
	}
	defer rows.Close()
	var list strings.Builder
	var d, line Door
	for rows.Next() {
		if err := rows.Scan(&d.UnitID, &d.Building, &d.Unit, &d.Incomplete, &d.Room); err != nil {
			return "", err
		}
		if d.UnitID != line.UnitID || d.Incomplete != line.Incomplete {
			line = d
			list.WriteString("\n" + d.UnitID + "\t" + d.Building + "\t" + d.Unit + "\t" + d.Incomplete)
		}
		list.WriteString("\t" + d.Room)
	}
	return DoorList(strings.TrimPrefix(list.String(), "\n")), rows.Err()
}

// All gives the doors in walking order.
func (l DoorList) All() iter.Seq[Door] {
	return func(yield func(Door) bool) {
		for line := range strings.Lines(string(l)) {
			var d Door
			rest := strings.TrimSuffix(line, "\n")
			for _, member := range []*string{&d.UnitID, &d.Building, &d.Unit, &d.Incomplete} {
				*member, rest, _ = strings.Cut(rest, "\t")
			}
			for d.Room = range strings.SplitSeq(rest, "\t") {
				if !yield(d) {
					return
				}
			}
		}
	}
}

// Matcher reports whether a door is of the building, unit and room asked for, and lacks what is asked for.
func (h Homes) Matcher() func(Door) bool {
	building, unit, room := rule.Building(h.Building), rule.Unit(h.Unit), rule.Room(h.Room)
	return func(d Door) bool {
		return (building == "" || d.Building == building) && (unit == "" || d.Unit == unit) &&
			(room == "" || d.Room == room) &&
			(h.Incomplete == "" || d.Incomplete == h.Incomplete || h.Incomplete == Any && d.Incomplete != "")
	}
}

// HomesAt reads the homes behind a page of doors, in their order. One that is gone is left out.
func (s *Service) HomesAt(ctx context.Context, doors []Door) ([]Property, error) {
	if len(doors) == 0 {
		return nil, nil
	}
	var units, rooms []string
	for _, d := range doors {
		units, rooms = append(units, d.UnitID), append(rooms, d.Room)
	}
	var rows []Property
	query := "SELECT " + propertyColumns + " " + propertiesFrom + "p.unit_id IN ? AND p.room IN ?"
	if err := s.DB.Read(ctx).Raw(query, units, rooms).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("read the homes of %d doors: %w", len(doors), err)
	}
	byPlace := make(map[[2]string]int, len(rows))
	for i := range rows {
		byPlace[[2]string{rows[i].UnitID, rows[i].Room}] = i
	}
	homes := make([]Property, 0, len(doors))
	for _, d := range doors {
		if i, found := byPlace[[2]string{d.UnitID, d.Room}]; found {
			homes = append(homes, rows[i])
		}
	}
	return homes, nil
}
