package roster

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"gongdi/internal/workbook"
	rule "gongdi/model/rule/roster"
)

// A tableReader reads the rows of one table as homes.
type tableReader struct {
	*reader
	layout
	grid    *grid
	place   place
	origin  origin
	carried carriedPlace
	doors   numbering
	above   []workbook.Cell // what counted in the last row, for marks that repeat it
	line    []workbook.Cell // the same of the row at hand
	homes   []*listedHome   // that further rows may still add owners to
	byKey   map[homeKey]*listedHome

	alone    bool // no other table stands beside it
	collects bool // keeps its homes to be joined with those of another sheet
	isJoined bool // another sheet has the columns that it lacks

	fields    int // of the header's line in a text file
	states    []stateColumn
	standings map[string]standing // by the text of a cell
	allFormer bool                // the sheet is called 历史
	shares    []column
	units     map[int]workbook.Unit // of the columns of areas
	use       rule.Use              // of rows that give none
	phase     [2]string             // the estate of the row above, and its phase
}

// A listedHome is one home of the list with the rows that tell of it.
type listedHome struct {
	record
	table    *tableReader
	row      Row
	last     int  // the number of its last row
	assumed  bool // a row without a room counts to it though it has an area
	differs  bool // its rows give different areas
	disputed bool // its rows give different occupancies

	people *listedHome // the home in the sheet that lists its owners
	joined bool        // counts with the home of another sheet
}

// readRows goes through the rows of the table.
func (t *tableReader) readRows() error {
	t.makeLines()
	t.doors = t.findNumbering()
	for row := t.first; row < t.last; row++ {
		switch kind, p := t.classifyRow(row); kind {
		case sectionLine:
			t.carried.enterSection(p)
		case strangeLine:
			t.readStrange(row)
		case homeLine:
			if err := t.readHome(row); err != nil {
				return err
			}
		default:
		}
		if t.alone {
			t.grid.dropRow(row)
		}
	}
	return t.releaseHomes()
}

// readStrange reads a line of its own that is not understood. Where such lines
// have named estates before, it names another.
func (t *tableReader) readStrange(row int) {
	number := t.grid.rows[row].Number
	name := rule.PlaceName(rowText(t.grid, row, t.grid.filledColumns(row, 0, maxColumns)))
	if t.carried.estate == "" || t.at[estate] >= 0 || len([]rune(name)) > 12 {
		t.addWarning(t.newFinding(LineUnknown, number, -1, ""))
		return
	}
	t.carried.enterSection(place{estate: name})
	t.addWarning(t.newFinding(EstateInferred, number, -1, name))
}

func (t *tableReader) makeLines() {
	width := 0
	for _, c := range t.columns {
		width = max(width, c.index+1)
	}
	t.line, t.byKey = make([]workbook.Cell, width), map[homeKey]*listedHome{}
	if t.above == nil {
		t.above = make([]workbook.Cell, width)
	}
}

func (t *tableReader) readHome(row int) error {
	clear(t.line)
	r := t.readRecord(row)
	if len(t.owners) == 0 {
		t.ownersByNumber(&r)
	}
	t.above, t.line = t.line, t.above
	if t.joinsHomeAbove(&r) {
		for i, before := range t.line { // a mark below repeats the home's own row
			if !hasContent(t.above[i]) {
				t.above[i] = before
			}
		}
		return nil
	}
	t.carried.completeRecord(&r, t.at[building] >= 0)
	h := &listedHome{table: t, record: r, row: t.locateHome(&r), last: r.number}
	if !t.listsPeople() {
		if err := t.releaseHomes(); err != nil {
			return err
		}
	} else if !r.former && t.joinsEarlierHome(h) {
		return nil
	}
	t.homes = append(t.homes, h)
	return nil
}

// joinsEarlierHome adds a co-owner's line to the first line for its home, or remembers it as the first.
func (t *tableReader) joinsEarlierHome(h *listedHome) bool {
	key := keyOf(&h.row)
	first := t.byKey[key]
	if first != nil && isAnotherSpace(h.row.Use, first.row.Use, h.text[area], first.text[area]) {
		key = secondKey(&h.row)
		first = t.byKey[key]
	}
	if first == nil {
		t.byKey[key] = h
		if h.row.Door != "" && !t.doors.repeats { // a co-owner's line may leave the floor out
			t.byKey[keyWithoutFloor(&h.row)] = h
		}
		return false
	}
	if h.row.Room == "" || !first.namesCoOwner(h) {
		return false
	}
	first.addOwners(h.record)
	return true
}

// listsPeople reports whether a home may have a line for each of its people,
// anywhere in the table.
func (t *tableReader) listsPeople() bool { return t.at[share] >= 0 || t.at[role] >= 0 }

// joinsHomeAbove adds a row to the home above it when it leaves the home's own cells
// empty and only names a further owner, or when both have one room in a merged
// cell.
func (t *tableReader) joinsHomeAbove(r *record) bool {
	if len(t.homes) == 0 {
		return false
	}
	h := t.homes[len(t.homes)-1]
	if h.last != r.number-1 || h.row.Room == "" {
		return false
	}
	if t.joinsAsFormer(r, h) {
		return true
	}
	if t.sharesRoom(r, h) && !isAnotherSpace(t.useOf(r), h.row.Use, r.text[area], h.text[area]) {
		h.text[area] = cmp.Or(h.text[area], r.text[area])
		h.addOwners(*r)
		return true
	}
	if r.empty && len(r.owners) == 0 && r.hasRole && r.text[area] == "" { // the family, who own nothing
		h.nonOwners = append(h.nonOwners, r.nonOwners...)
		h.last = r.number
		return true
	}
	if !r.empty || len(r.owners) == 0 && r.text[certificate] == "" {
		return false
	}
	if r.text[area] != "" {
		if r.text[area] != h.text[area] || r.text[room] != "" || h.namesOneOf(r.owners) {
			return false
		}
		h.assumed = true
	}
	h.addOwners(*r)
	return true
}

// namesOneOf reports whether the home has one of these owners already: a second line with
// an area is then no co-owner's.
func (h *listedHome) namesOneOf(others []ownerCells) bool {
	return slices.ContainsFunc(others, func(o ownerCells) bool {
		return slices.ContainsFunc(h.owners, func(one ownerCells) bool { return one.names == o.names })
	})
}

// sharesRoom reports whether the room of a row comes down in a merged cell from
// the home above, in the same building and stairwell.
func (t *tableReader) sharesRoom(r *record, h *listedHome) bool {
	same := func(f field) bool { return r.text[f] == "" || r.text[f] == h.text[f] }
	return (r.merged[room] || t.at[room] < 0 && r.merged[address]) && same(building) && same(unit)
}

// addOwners takes the owners of a further row.
func (h *listedHome) addOwners(r record) {
	if h.former && len(r.owners) > 0 { // the line in force goes on where a former owner's began
		h.former, h.doubt = false, nil
		h.text[area], h.text[share] = cmp.Or(r.text[area], h.text[area]), r.text[share]
		if key := keyOf(&h.row); h.table.byKey[key] == nil && h.table.listsPeople() {
			h.table.byKey[key] = h
		}
	}
	h.owners, h.shares = append(h.owners, r.owners...), append(h.shares, r.shares...)
	h.nonOwners = append(h.nonOwners, r.nonOwners...)
	h.rentingHead = cmp.Or(h.rentingHead, r.rentingHead)
	h.dropRentingHead()
	h.addOccupancy(&r)
	h.text[certificate] = joinWords(h.text[certificate], r.text[certificate])
	h.last = r.number
	if r.fault != "" {
		h.addComplaint(r.fault, r.at)
	}
	if given, err := rule.Area(r.text[area]); err == nil {
		if first, err := rule.Area(h.text[area]); err == nil && first != given {
			h.differs = true
		}
	}
}

// namesCoOwner reports whether a second row for a home names a co-owner: 共有情况 or
// 份额 is given, and the people are others; or whether 身份 tells who of its
// people owns it.
func (h *listedHome) namesCoOwner(second *listedHome) bool {
	bothHaveRoles := second.hasRole && h.hasRole
	lacksOwner := h.ownsNothing && len(h.owners) == 0
	if bothHaveRoles || lacksOwner || second.ownsNothing {
		return true
	}
	if !isShared(second.text[share]) && !isShared(h.text[share]) || len(second.owners) == 0 {
		return false
	}
	for _, one := range h.owners {
		for _, other := range second.owners {
			if one.names == other.names && one.documents == other.documents {
				return false
			}
		}
	}
	return true
}

func isShared(text string) bool {
	switch s := rule.Compact(text); s {
	case "", "100%", "1", "1/1", "100", "全部", "独有":
		return false
	default:
		return !strings.Contains(s, "单独") && !strings.Contains(s, "独自") && !strings.Contains(s, "无共有")
	}
}

// releaseHomes judges the homes that no further row can add to.
func (t *tableReader) releaseHomes() error {
	t.homes = slices.DeleteFunc(t.homes, func(h *listedHome) bool {
		if h.former {
			t.former = append(t.former, h)
		}
		return h.former
	})
	if t.collects {
		t.parts, t.homes = append(t.parts, t.homes...), t.homes[:0]
		return nil
	}
	for _, h := range t.homes {
		if err := t.judgeHome(h); err != nil {
			return err
		}
	}
	t.homes = t.homes[:0]
	return nil
}

var endsInRoom = regexp.MustCompile(`(?:单元|[栋幢座层楼]|[0-9]-)-?[0-9]{1,4}[室号房]?$`)

// locateHome says where the home of a row is.
func (t *tableReader) locateHome(r *record) Row {
	said := cmp.Or(r.text[room], r.text[address])
	if c := t.placedColumn(room); c != nil && c.rank > 0 && endsInRoom.MatchString(rule.Compact(r.text[address])) {
		said = r.text[address] // 户号 is a number of the program's own
	}
	row := Row{
		Sheet: t.grid.name, Number: r.number, Use: t.useOf(r), Carried: r.carried,
		Printed: rule.Home{
			Building: rule.Clean(r.text[building], labelLimit),
			Unit:     rule.Clean(r.text[unit], labelLimit),
			Room:     rule.Clean(said, labelLimit),
		},
	}
	row.Community = cmp.Or(rule.PlaceName(r.text[community]), t.place.community)
	row.Estate = cmp.Or(rule.PlaceName(r.text[estate]), t.estateBeside(r))
	if r.fault == CellIsDate && r.at != floor && r.at >= building && r.at <= address {
		return row // the home cannot be told
	}
	place := rule.Place(cmp.Or(r.text[building], t.options.Building), r.text[unit], said)
	if within := t.addressOfHome(r); place.Building == "" && r.text[room] != "" && within != "" {
		beside := rule.Place("", "", within)
		if beside.Building == "" { // it ends where the room begins
			beside = rule.Place("", "", within+said)
		}
		place.Building, place.Unit = beside.Building, cmp.Or(place.Unit, beside.Unit)
	}
	row.Building, row.Unit, row.Room = place.Building, place.Unit, place.Room
	t.addPhase(&row, r.text[phase])
	t.addFloor(&row, r)
	row.Key = rule.Key(row.Building, row.Unit, row.Room)
	return row
}

// addPhase puts what a column 期 says before the building, as each phase counts its own. An empty
// cell goes on with the phase above it.
func (t *tableReader) addPhase(row *Row, said string) {
	if t.at[phase] < 0 {
		return
	}
	if said != "" || t.phase[0] != row.Estate {
		t.phase = [2]string{row.Estate, rule.Clean(strings.Trim(rule.Compact(said), "第期"), 8)}
	}
	if t.phase[1] != "" && row.Building != "" && !strings.Contains(row.Estate+row.Building, "期") {
		row.WithoutPhase, row.Building = row.Building, rule.Building(t.phase[1]+"期"+row.Building)
	}
}

// addressOfHome is the address of a row's home. Where somebody lives (现住址) is
// it only when it ends in the same room.
func (t *tableReader) addressOfHome(r *record) string {
	said, door := r.text[address], r.text[room]
	if said == "" || door == "" || t.placedColumn(address).rank == 0 || t.placedColumn(room).rank > 0 ||
		strings.HasSuffix(strings.TrimRight(rule.Compact(said), "号室房"), strings.TrimRight(rule.Compact(door), "号室房")) {
		return said
	}
	return ""
}

// estateBeside is the estate of a row that has no column for it: the one in its
// address, unless that only writes the sheet's own in another way.
func (t *tableReader) estateBeside(r *record) string {
	for _, said := range []string{t.addressOfHome(r), r.text[room], r.text[building]} {
		if len(said) < 9 {
			continue
		}
		if name := estateOfAddress(said, t.options.Stored); name != "" {
			if strings.Contains(name, t.place.estate) || strings.Contains(t.place.estate, name) {
				return cmp.Or(t.place.estate, name)
			}
			return name
		}
	}
	return t.place.estate
}

func keyOf(row *Row) homeKey {
	return homeKey{estateName{row.Community, row.Estate}, row.Key}
}
