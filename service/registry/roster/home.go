package roster

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"gongdi/internal/workbook"
	rule "gongdi/model/rule/roster"
)

// A tableReader parses the rows of one spreadsheet table into homes.
type tableReader struct {
	*reader
	layout
	grid    *grid
	place   place
	origin  origin
	carried carriedPlace
	doors   numbering
	above   []workbook.Cell // the effective cells of the previous row, for resolving ditto marks
	line    []workbook.Cell // the effective cells of the current row
	homes   []*listedHome   // homes to which later rows may still add owners
	byKey   map[homeKey]*listedHome

	alone    bool // no other table is next to this one in the sheet
	collects bool // the homes are held back, to be joined with those of another sheet
	isJoined bool // another sheet has the columns that this table lacks

	fields    int // number of fields in the header line of a text file
	states    []stateColumn
	standings map[string]statedRole // cache of people's roles, keyed by a cell's text
	allFormer bool                  // the sheet's name, such as 历史, says that all rows are former owners
	shares    []column
	units     map[int]workbook.Unit // the unit of measure of each area column
	use       rule.Use              // the default use for rows that give none
	phase     [2]string             // the estate and the phase (期) of the row above
}

// A listedHome is one home of an owners' list, with the data of all the rows that describe it.
type listedHome struct {
	record
	table    *tableReader
	row      Row
	last     int  // the row number of the home's last row
	assumed  bool // a row with an area but no room was taken as this home's co-owner
	differs  bool // the home's rows give different areas
	disputed bool // the home's rows give different occupancies

	people *listedHome // the same home in the sheet that lists its owners
	joined bool        // this entry was merged into a home of another sheet
}

// readRows reads all rows of the table and passes the homes in them to releaseHomes.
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

// readStrange handles a row with a single cell that is not understood, and adds a warning. If earlier section headings
// have named estates and the table has no estate column, a short text is taken as the next estate's name.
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
	t.above, t.line = t.line, t.above
	if t.joinsHomeAbove(&r) {
		for i, before := range t.line { // a ditto mark below repeats the home's first row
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

// joinsEarlierHome merges a co-owner's row h of an owners' list into the earlier row for the same home, and reports
// whether it did. If h is the home's first row, it is remembered so that later rows can be merged into it.
func (t *tableReader) joinsEarlierHome(h *listedHome) bool {
	key := keyOf(&h.row)
	first := t.byKey[key]
	if first != nil && isAnotherSpace(h.row.Use, first.row.Use, h.text[area], first.text[area]) {
		key = secondKey(&h.row)
		first = t.byKey[key]
	}
	if first == nil {
		t.byKey[key] = h
		if h.row.Door != "" && !t.doors.repeats { // a co-owner's row may omit the floor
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

// listsPeople reports whether the table has a share or role column, so that a home may have one row for each person,
// anywhere in the table.
func (t *tableReader) listsPeople() bool { return t.at[share] >= 0 || t.at[role] >= 0 }

// joinsHomeAbove treats a row of an owners' list as a continuation of the home above it, where that fits, and reports
// whether it did. Typically such a row has no address and only adds people or a certificate, or it shares a merged room
// cell with the row above.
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
	if r.empty && len(r.owners) == 0 && r.hasRole && r.text[area] == "" { // family members, who are not owners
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

// namesOneOf reports whether any name cell in others has the same text as a name cell of the home's owners.
func (h *listedHome) namesOneOf(others []ownerCells) bool {
	return slices.ContainsFunc(others, func(o ownerCells) bool {
		return slices.ContainsFunc(h.owners, func(one ownerCells) bool { return one.names == o.names })
	})
}

// sharesRoom reports whether row r of an owners' list continues the home h in the row above. That is so if their room
// cell is merged, and r names no other building or stairwell.
func (t *tableReader) sharesRoom(r *record, h *listedHome) bool {
	same := func(f field) bool { return r.text[f] == "" || r.text[f] == h.text[f] }
	return (r.merged[room] || t.at[room] < 0 && r.merged[address]) && same(building) && same(unit)
}

// addOwners merges another row of the owners' list about the same home, such as a co-owner's row, into h. It adds the
// row's people, ownership shares, certificate number and occupancy, and notes whether the floor areas differ.
func (h *listedHome) addOwners(r record) {
	if h.former && len(r.owners) > 0 { // a current owner's row continues a home that began with a former owner's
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
		h.setFault(r.fault, r.at)
	}
	if given, err := rule.Area(r.text[area]); err == nil {
		if first, err := rule.Area(h.text[area]); err == nil && first != given {
			h.differs = true
		}
	}
}

// namesCoOwner reports whether a second row for the same home in an owners' list should be merged into h, rather than
// reported as a duplicate. It is merged in these cases:
//   - The rows name different people, and either row shows shared ownership (共有情况, 份额).
//   - Both rows state their person's role (身份), such as owner or spouse.
//   - One of the rows names only non-owners, such as tenants.
func (h *listedHome) namesCoOwner(second *listedHome) bool {
	bothHaveRoles := second.hasRole && h.hasRole
	lacksOwner := h.ownsNothing && len(h.owners) == 0
	if bothHaveRoles || lacksOwner || second.ownsNothing {
		return true
	}
	if !isShared(second.text[share]) && !isShared(h.text[share]) || len(second.owners) == 0 {
		return false
	}
	return !slices.ContainsFunc(h.owners, func(one ownerCells) bool {
		return slices.ContainsFunc(second.owners, func(other ownerCells) bool {
			return one.names == other.names && one.documents == other.documents
		})
	})
}

func isShared(text string) bool {
	switch s := rule.Compact(text); s {
	case "", "100%", "1", "1/1", "100", "全部", "独有":
		return false
	default:
		return !strings.Contains(s, "单独") && !strings.Contains(s, "独自") && !strings.Contains(s, "无共有")
	}
}

// releaseHomes validates the homes read since its last call and passes them to the callback given to Read. Call it only
// when no later row of the table can add a co-owner to them.
//
// Two kinds of home are set aside until the whole file has been read: those with only former owners, and those from a
// table that lacks the owners or the floor areas. Other rows or sheets may supply what they lack.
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
		if err := t.validateHome(h); err != nil {
			return err
		}
	}
	t.homes = t.homes[:0]
	return nil
}

var endsInRoom = regexp.MustCompile(`(?:单元|[栋幢座层楼]|[0-9]-)-?[0-9]{1,4}[室号房]?$`)

// locateHome returns a Row with the normalised address of the home that a record describes.
func (t *tableReader) locateHome(r *record) Row {
	said := cmp.Or(r.text[room], r.text[address])
	if c := t.placedColumn(room); c != nil && c.rank > 0 && endsInRoom.MatchString(rule.Compact(r.text[address])) {
		said = r.text[address] // the room column (户号) holds only an internal number
	}
	row := Row{
		Sheet: t.grid.name, Number: r.number, Use: t.useOf(r), Carried: r.carried, Headed: r.headed,
		Printed: rule.Home{
			Building: rule.Clean(r.text[building], labelLimit),
			Unit:     rule.Clean(r.text[unit], labelLimit),
			Room:     rule.Clean(said, labelLimit),
		},
	}
	row.Community = cmp.Or(rule.PlaceName(r.text[community]), t.place.community)
	row.Estate = cmp.Or(rule.PlaceName(r.text[estate]), t.estateBeside(r))
	if r.fault == CellIsDate && r.at != floor && r.at >= building && r.at <= address {
		return row // the home cannot be identified
	}
	place := rule.ParseAddress(row.Estate, cmp.Or(r.text[building], t.options.Building), r.text[unit], said)
	if within := t.addressOfHome(r); place.Building == "" && r.text[room] != "" && within != "" {
		beside := rule.ParseAddress(row.Estate, "", "", within)
		if beside.Building == "" { // the address stops before the room, so append the room
			beside = rule.ParseAddress(row.Estate, "", "", within+said)
		}
		place.Building, place.Unit = beside.Building, cmp.Or(place.Unit, beside.Unit)
		place.Site = beside.Site
		place.Zone = beside.Zone
	}
	row.Building, row.Unit, row.Room = place.Building, place.Unit, place.Room
	row.Shortened = place.Zone + rule.ShortenBuilding(row.Building)
	t.addPhase(&row, r.text[phase])
	t.addSite(&row, place.Site)
	t.addFloor(&row, r)
	row.Key = rule.Key(row.Building, row.Unit, row.Room)
	return row
}

// addPhase prefixes the construction phase from the 期 column to the building, because each phase numbers its buildings
// separately. Within one estate, an empty cell repeats the phase above.
func (t *tableReader) addPhase(row *Row, said string) {
	if t.at[phase] < 0 {
		return
	}
	if said != "" || t.phase[0] != row.Estate {
		t.phase = [2]string{row.Estate, rule.Clean(strings.Trim(rule.Compact(said), "第期"), 8)}
	}
	if t.phase[1] != "" && row.Building != "" && !strings.Contains(row.Estate+row.Building, "期") {
		row.WithoutPhase, row.Building = row.Building, rule.Building(t.phase[1]+"期"+row.Building)
		row.Shortened = rule.Building(t.phase[1] + "期" + row.Shortened)
	}
}

// addressOfHome returns the address cell of a row in an owners' list if it is the address of the listed home, or else
// "". If the row gives a room number (房号), a column for where the owner lives (现住址) counts only if its text ends in
// that number.
func (t *tableReader) addressOfHome(r *record) string {
	said, door := r.text[address], r.text[room]
	if said == "" || door == "" || t.placedColumn(address).rank == 0 || t.placedColumn(room).rank > 0 ||
		strings.HasSuffix(strings.TrimRight(rule.Compact(said), "号室房"), strings.TrimRight(rule.Compact(door), "号室房")) {
		return said
	}
	return ""
}

// estateBeside returns the estate name for a row of an owners' list that has no estate cell. It uses the estate named
// in the row's address. It falls back to the worksheet's estate if the address names none, or names the same estate in
// a longer or shorter form, or begins with a mere part of an estate, such as 北院, that is not stored as an estate.
func (t *tableReader) estateBeside(r *record) string {
	for _, said := range []string{t.addressOfHome(r), r.text[room], r.text[building]} {
		if len(said) < 9 {
			continue
		}
		if name := estateOfAddress(said, t.options.Stored); name != "" {
			if strings.Contains(name, t.place.estate) || strings.Contains(t.place.estate, name) {
				return cmp.Or(t.place.estate, name)
			}
			if t.origin == stated && beginsWithPart(said, name) && !isStored(name, t.options.Stored) {
				return t.place.estate
			}
			return name
		}
	}
	return t.place.estate
}

func keyOf(row *Row) homeKey {
	return homeKey{estateName{row.Community, row.Estate}, row.Key}
}
