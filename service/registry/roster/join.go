package roster

import (
	"cmp"
	"slices"
	"strings"

	rule "gongdi/model/rule/roster"
)

// Homes, areas and owners may stand in several sheets. They are joined by the
// owners' numbers (业主编号), by the homes' (房屋编号), or by building, stairwell
// and room.

// A listedOwner is one of a sheet that lists owners by numbers.
type listedOwner struct {
	cells     []ownerCells
	nonOwners []ownerCells
	fault     Code
}

// listOwners keeps the people of a table without homes for those that name
// them by their numbers.
func (t *tableReader) listOwners() {
	number := t.at[ownerNumber]
	if number < 0 {
		number = t.at[serial]
	}
	t.makeLines()
	for row := t.first; row < t.last; row++ {
		r := t.readRecord(row)
		key := numberKey(cellText(t.grid.ownCell(row, number)))
		if key == "" || len(r.owners)+len(r.nonOwners) == 0 {
			continue
		}
		listed := t.people[key]
		listed.cells = append(listed.cells, r.owners...)
		listed.nonOwners = append(listed.nonOwners, r.nonOwners...)
		if !r.ownsNothing {
			listed.fault = cmp.Or(listed.fault, r.fault)
		}
		t.people[key] = listed
	}
}

// ownersByNumber adds those whom a row names by their numbers.
func (t *tableReader) ownersByNumber(r *record) {
	for number := range strings.FieldsFuncSeq(r.text[ownerNumber],
		func(c rune) bool { return strings.ContainsRune("、,，;；/ ", c) }) {
		listed := t.people[numberKey(number)]
		r.owners = append(r.owners, listed.cells...)
		r.nonOwners = append(r.nonOwners, listed.nonOwners...)
		if listed.fault != "" {
			r.addComplaint(listed.fault, ownerNumber)
		}
	}
}

// numberKey is a number of the program's own as two sheets write it: 0001 and 1.
func numberKey(number string) string { return rule.WithoutZeros(rule.Fold(number)) }

// readPartial reads the tables without owners and those without areas, and
// joins their homes.
func (r *reader) readPartial() error {
	for _, t := range r.partial {
		t.collects = true
		if err := t.readRows(); err != nil {
			return err
		}
	}
	withAreas, withOwners, others := r.partsInOrder()
	joinByRoom(withAreas, withOwners)
	for _, h := range slices.Concat(withAreas, withOwners, others) {
		if h.joined || h.table.tellsNothing() && r.lists(&h.row) {
			if !h.joined && h.occupancy != "" {
				h.table.warnOnce(OccupancyApart, h.table.occupancyColumn())
			}
			continue
		}
		if err := h.table.judgeHome(h); err != nil {
			return err
		}
	}
	return nil
}

func (r *reader) partsInOrder() (withAreas, withOwners, others []*listedHome) {
	for _, h := range r.parts {
		switch {
		case h.table.tellsNothing():
			others = append(others, h)
		case h.table.at[area] >= 0 || h.table.at[ownerNumber] >= 0:
			withAreas = append(withAreas, h)
		default:
			withOwners = append(withOwners, h)
		}
	}
	return withAreas, withOwners, others
}

// tellsNothing reports whether a table only names homes, as lists of payments
// or visits do beside the list of owners.
func (t *tableReader) tellsNothing() bool {
	return len(t.owners) == 0 && t.at[area] < 0 && t.at[ownerNumber] < 0
}

// joinByRoom gives homes that are listed with their areas the owners whom
// another sheet lists for the same home. A sheet that names no estate is about
// the other's only when that names a single one.
func joinByRoom(homes, people []*listedHome) {
	if estate, single := singleEstate(homes); single {
		placeIn(people, estate)
	}
	if estate, single := singleEstate(people); single {
		placeIn(homes, estate)
	}
	byKey := map[homeKey][]*listedHome{}
	for _, p := range people {
		if p.row.Room != "" {
			byKey[keyOf(&p.row)] = append(byKey[keyOf(&p.row)], p)
		}
		if p.row.Door != "" && !p.table.doors.repeats {
			byKey[keyWithoutFloor(&p.row)] = byKey[keyOf(&p.row)]
		}
	}
	for _, h := range homes {
		rows := byKey[keyOf(&h.row)]
		if bare := byKey[keyWithoutFloor(&h.row)]; rows == nil && bare != nil && bare[0].row.Door == "" &&
			!h.table.doors.repeats {
			rows = bare
		}
		if number := h.text[homeNumber]; rows == nil && number != "" {
			rows = byKey[homeKey{estateName{h.row.Community, h.row.Estate}, rule.Key("", "", number)}]
		}
		if len(rows) == 0 || rows[0].joined || len(h.owners) > 0 || h.row.Room == "" {
			continue
		}
		h.takeOver(rows[0])
		for _, again := range rows[1:] { // a second row for the home, whatever number names it
			again.row.Building, again.row.Unit, again.row.Room, again.row.Key = h.row.Building, h.row.Unit, h.row.Room, h.row.Key
		}
	}
}

// singleEstate gives the estate of homes that are all in one, or in none that
// is named.
func singleEstate(homes []*listedHome) (estateName, bool) {
	var single estateName
	for _, h := range homes {
		name := estateName{h.row.Community, h.row.Estate}
		if name.estate != "" && single.estate != "" && name != single {
			return estateName{}, false
		}
		if name.estate != "" {
			single = name
		}
	}
	return single, single.estate != ""
}

func placeIn(homes []*listedHome, name estateName) {
	for _, h := range homes {
		if h.row.Estate == "" || h.row.Estate == name.estate && h.row.Community == "" {
			h.row.Community, h.row.Estate = name.community, name.estate
		}
	}
}

// takeOver adds what another sheet says of the home.
func (h *listedHome) takeOver(p *listedHome) {
	h.owners, h.shares, h.people, p.joined = p.owners, p.shares, p, true
	h.nonOwners = p.nonOwners
	h.table.isJoined = true
	p.table.isJoined = true
	h.addOccupancy(&p.record)
	for f := range h.text {
		h.text[f] = cmp.Or(h.text[f], p.text[f])
	}
	if p.fault != "" {
		h.addComplaint(p.fault, p.at)
	}
}
