package roster

import (
	"cmp"
	"slices"
	"strings"

	rule "gongdi/model/rule/roster"
)

// Homes, areas and owners may be in separate sheets. They are joined by the owners' reference numbers (业主编号), by the
// homes' reference numbers (房屋编号), or by building, stairwell and room.

// A listedOwner is an entry in a sheet that lists owners by reference number (业主编号).
type listedOwner struct {
	cells     []ownerCells
	nonOwners []ownerCells
	fault     Code
}

// listOwners reads a table in an owners' list that names people but no homes. It stores the people by reference number
// (业主编号), so that the tables of homes can refer to them by that number.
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

// ownersByNumber adds the owners to a home's row that gives them only by reference number (业主编号). It looks the numbers
// up in the workbook's separate table of owners. A number that is struck through counts like a struck name.
func (t *tableReader) ownersByNumber(r *record) {
	if t.at[ownerNumber] < 0 {
		return
	}
	if left := t.withoutStruck(r, ownerColumns{names: []int{t.at[ownerNumber]}}); len(left.names) == 0 {
		return
	}
	for number := range strings.FieldsFuncSeq(r.text[ownerNumber],
		func(c rune) bool { return strings.ContainsRune("、,，;；/ ", c) }) {
		listed := t.people[numberKey(number)]
		r.owners = append(r.owners, listed.cells...)
		r.nonOwners = append(r.nonOwners, listed.nonOwners...)
		if listed.fault != "" {
			r.setFault(listed.fault, ownerNumber)
		}
	}
}

// numberKey normalises a reference number, so that 0001 in one sheet matches 1 in another.
func numberKey(number string) string { return rule.WithoutZeros(rule.Fold(number)) }

// readPartial reads the spreadsheet tables that lack an owner column or an area column, merges their rows for the same
// home, and validates the homes.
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
		if h.joined || h.table.lacksOwnersAndAreas() && r.lists(&h.row) {
			if !h.joined && h.occupancy != "" {
				h.table.warnOnce(OccupancyApart, h.table.occupancyColumn())
			}
			continue
		}
		if err := h.table.validateHome(h); err != nil {
			return err
		}
	}
	return nil
}

func (r *reader) partsInOrder() (withAreas, withOwners, others []*listedHome) {
	for _, h := range r.parts {
		switch {
		case h.table.lacksOwnersAndAreas():
			others = append(others, h)
		case h.table.at[area] >= 0 || h.table.at[ownerNumber] >= 0:
			withAreas = append(withAreas, h)
		default:
			withOwners = append(withOwners, h)
		}
	}
	return withAreas, withOwners, others
}

// lacksOwnersAndAreas reports whether a table has no column of owners, owners' reference numbers or areas, like a list
// of payments or visits next to the owners' list.
func (t *tableReader) lacksOwnersAndAreas() bool {
	return len(t.owners) == 0 && t.at[area] < 0 && t.at[ownerNumber] < 0
}

// joinByRoom joins two worksheets of an owners' list by address: homes has the floor areas, and people has the owners.
// It copies the owners to the matching homes. If one worksheet names no estate and the other names exactly one, both
// are taken to be about that estate.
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
		for _, again := range rows[1:] { // give further rows for this home the same address, however they named it
			again.row.Building, again.row.Unit, again.row.Room, again.row.Key = h.row.Building, h.row.Unit, h.row.Room, h.row.Key
		}
	}
}

// singleEstate returns the only estate that the homes name, ignoring homes that name none. It returns false if they
// name several or none.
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

// takeOver merges p into h, where both describe the same home on different worksheets of an imported owners' list. h
// takes p's owners, and any text fields that h lacks.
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
		h.setFault(p.fault, p.at)
	}
}
