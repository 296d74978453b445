package roster

import (
	"regexp"
	"slices"
	"strings"

	rule "gongdi/model/rule/roster"
)

// A layout maps the columns of a table to the fields that they hold.
type layout struct {
	*table
	at          [fieldCount]int // each field's column index, from 0, or -1; the columns about people are in owners
	owners      []ownerColumns
	taken       personRole // the role whose name columns are used as the owners
	areaKind    areaKind
	areaKinds   int             // number of columns that could be a home's area
	shared      int             // index of the shared-area (分摊) column that is added to the inner area, or -1
	withUnit    bool            // the building cell also holds the stairwell
	source      rule.AreaSource // the area's source, as stated in its heading
	roles       []roleColumn
	occupancies []column
	postal      []postalColumn
	leftOut     []column // columns that are not imported because their headings are unknown or irrelevant
}

// ownerColumns holds the indexes of the owners' name columns and of the ID number, ID type and phone columns for the
// same people.
type ownerColumns struct{ names, documents, kinds, phones []int }

// markRoleChoices handles a column with an ambiguous heading such as 业主/租户. If another column holds the names under a
// neutral heading such as 姓名, this column is read as each person's role (owner or tenant).
func (t *table) markRoleChoices() {
	hasNames := t.hasColumn(func(c column) bool { return c.field == owner && c.who == anyone })
	for i, c := range t.columns {
		if hasNames && c.rank >= 0 && roleChoice.MatchString(c.word) {
			t.columns[i].meaning = meaning{field: role}
		}
	}
}

// layoutOf decides which of a table's columns is used for each field.
func layoutOf(t *table) layout {
	l := layout{table: t, shared: -1}
	for f := range l.at {
		l.at[f] = -1
	}
	var persons []column
	var strange []int // columns with unknown headings, which may hold a person's name
	related := t.hasColumn(func(c column) bool { return relation.MatchString(c.word) })
	t.markRoleChoices()
	for _, c := range t.columns {
		if related && c.field == owner && c.who == anyone {
			c.who = household // the table lists occupants, not only owners
		}
		switch c.field {
		case unknown:
			if c.heading != "" {
				l.leftOut = append(l.leftOut, c)
				strange = append(strange, c.index)
			}
		case occupancy:
			l.occupancies, strange = append(l.occupancies, c), append(strange, c.index)
		case role: // see chooseRoles
		case postal:
			strange = append(strange, c.index)
		case owner, document, documentKind, phone:
			persons = append(persons, c)
		default:
			if c.isDoor() && !t.hasColumn(func(o column) bool { return o.field == unit }) &&
				t.hasColumn(func(o column) bool { return o.field == room && !o.isDoor() }) {
				c.field = unit // in 楼号, 门号, 室号, the 门号 is the stairwell
			}
			l.placeColumn(c)
		}
	}
	if l.at[room] >= 0 && l.at[address] >= 0 && l.placedColumn(address).who != anyone {
		l.leaveOut(l.placedColumn(address)) // the owner's address, not the home's
		l.at[address] = -1
	}
	if c := l.placedColumn(building); c != nil {
		l.withUnit = l.at[unit] < 0 && slices.ContainsFunc(headingSeparators.Split(c.word, -1),
			func(word string) bool { return nameOf(word).field == unit })
	}
	l.chooseOwners(persons, strange)
	l.chooseRoles()
	l.choosePostal()
	if c := l.placedColumn(area); c != nil {
		l.areaKind = c.kind
		if strings.Contains(c.heading, "面积") {
			l.source = rule.AreaSourceOf(c.heading)
		}
		l.addSharedArea(c)
	}
	slices.SortFunc(l.leftOut, func(a, b column) int { return a.index - b.index })
	return l
}

// isDoor reports whether a column is headed 门号 or 门. That normally means the home's door. It means the stairwell if the
// table has another room column and no stairwell column.
func (c *column) isDoor() bool { return c.word == "门号" || c.word == "门" }

var relation = regexp.MustCompile(`关系$|^称谓$`)

// placedColumn returns the column chosen for a field, or nil if there is none.
func (l *layout) placedColumn(f field) *column {
	for i, c := range l.columns {
		if l.at[f] >= 0 && c.index == l.at[f] {
			return &l.columns[i]
		}
	}
	return nil
}

// addSharedArea handles an owners' list with no column for the gross floor area (建筑面积). It makes the import compute
// that area as the inner area (套内) plus the shared area (分摊). A column of usable area (使用面积) is not taken as the inner
// area, because it excludes the walls.
func (l *layout) addSharedArea(inner *column) {
	isShared := func(c column) bool { return c.kind == sharedArea }
	at := slices.IndexFunc(l.leftOut, isShared)
	if inner.kind != innerArea || at < 0 || strings.Contains(inner.heading, "使用") ||
		slices.ContainsFunc(l.leftOut[at+1:], isShared) {
		return
	}
	l.shared, l.areaKind = l.leftOut[at].index, grossArea
	l.leftOut = slices.Delete(l.leftOut, at, at+1)
}

func (l *layout) leaveOut(c *column) { l.leftOut = append(l.leftOut, *c) }

// placeColumn records which field, such as the room number, is read from the column c of an owners' list. If several
// columns fit one field, the one with the lowest rank value wins, and the earlier one on a tie.
func (l *layout) placeColumn(c column) {
	if c.field == area {
		if !c.kind.isHomes() {
			l.leaveOut(&c)
			return
		}
		l.areaKinds++
	}
	other := l.placedColumn(c.field)
	if other == nil || c.rank < other.rank {
		l.at[c.field] = c.index
	} else {
		other = &c
	}
	if other != nil && c.field == room && max(other.rank, c.rank) == 1 {
		l.at[homeNumber] = other.index
	}
	if other != nil && !slices.Contains([]field{serial, note, area, share, ownerNumber}, c.field) {
		l.leaveOut(other)
	}
}

// ownerPrecedence ranks the kind of person that a name column's heading refers to, such as 业主 or 户主. If a table has
// several name columns, the lowest rank is preferred for the owners. Columns of co-owners (共有人) are read as well.
func ownerPrecedence(w personRole) int {
	return slices.Index([]personRole{holder, proprietor, anyone, customer, household, coHolder, somebody}, w)
}

// mayBeSeveral reports whether a column heading with this role explicitly denotes an owner, such as 产权人 or 共有人. A table
// may repeat such a heading, with one column for each co-owner.
func (w personRole) mayBeSeveral() bool { return w == holder || w == proprietor || w == coHolder }

// chooseOwners selects the columns with the owners' names, ID numbers and phone numbers from persons, the table's
// columns about people. Columns about other people, such as tenants, are not imported. strange holds the indexes of the
// columns that might name another person, such as those with unknown headings.
func (l *layout) chooseOwners(persons []column, strange []int) {
	persons = slices.Clone(persons)
	for i, c := range persons { // a second 姓名 column is somebody else, as are its ID and phone columns
		again := func(earlier column) bool { return earlier.field == owner && earlier.who == c.who }
		if c.field == owner && !c.who.mayBeSeveral() && slices.ContainsFunc(persons[:i], again) {
			persons[i].who = somebody
		}
	}
	positional := l.assignToNeighbour(persons, strange)
	best := somebody
	for _, c := range persons {
		if c.field == owner && ownerPrecedence(c.who) < ownerPrecedence(best) {
			best = c.who
		}
	}
	l.taken = best
	for _, c := range persons {
		if c.field != owner {
			continue
		}
		first := len(l.owners) == 0
		if best != somebody && (c.who == best && (first || best.mayBeSeveral()) || c.who == coHolder) {
			l.owners = append(l.owners, ownerColumns{names: []int{c.index}})
		} else {
			l.leaveOut(&c)
		}
	}
	for _, c := range persons {
		if c.field == owner {
			continue
		}
		if at := l.ownerOf(persons, c); at >= 0 {
			l.owners[at].addColumn(c)
		} else {
			l.leaveOut(&c)
		}
	}
	if len(l.owners) > 1 && positional {
		l.poolOwners()
	}
}

// addColumn adds a column of ID numbers, ID types or phone numbers to the owners' columns.
func (o *ownerColumns) addColumn(c column) {
	switch c.field {
	case document:
		o.documents = append(o.documents, c.index)
	case documentKind:
		o.kinds = append(o.kinds, c.index)
	case phone:
		o.phones = append(o.phones, c.index)
	default:
	}
}

// assignToNeighbour decides whose data an ID or phone column holds when its heading does not say: that of the person in
// the neighbouring name column. It records this in persons, the table's columns about people, and reports whether it
// assigned any column.
//
// strange holds the indexes of the columns that might name another person, such as those with unknown headings. An ID
// or phone column after one of them may be marked as a non-owner's, if the neighbour already has a column of that kind.
func (l *layout) assignToNeighbour(persons []column, strange []int) bool {
	beside := map[int]int{}
	for i, c := range persons {
		if name := l.nameBeside(persons, i); c.field != owner && c.who == anyone && name >= 0 {
			beside[i] = name
		}
	}
	for i, name := range beside {
		persons[i].who = persons[name].who
		if !followsUnknownColumn(persons, strange, persons[i].index) {
			continue
		}
		for j, other := range beside { // the person already has a column of this kind
			if other == name && persons[j].field == persons[i].field &&
				!followsUnknownColumn(persons, strange, persons[j].index) {
				persons[i].who = somebody
			}
		}
	}
	return len(beside) > 0
}

// nameBeside finds whose ID numbers or phone numbers the column persons[i] of an owners' list holds. It returns the
// index in persons of that person's name column, or -1.
//
// Name, ID and phone columns usually stand together in a block. It prefers the nearest name column to the left in that
// block, unless the block puts its names last. If the block has no name column, it falls back on one elsewhere in the
// table.
func (l *layout) nameBeside(persons []column, i int) int {
	isName := func(n int) bool { return persons[n].field == owner }
	start, end := i, i
	for start > 0 && l.areAdjacent(persons[start-1], persons[start]) {
		start--
	}
	for end+1 < len(persons) && l.areAdjacent(persons[end], persons[end+1]) {
		end++
	}
	before, behind := i, i
	for before >= start && !isName(before) {
		before--
	}
	for behind <= end && !isName(behind) {
		behind++
	}
	switch {
	case before >= start && (isName(start) || !isName(end)):
		return before
	case behind <= end:
		return behind
	}
	if persons[i].field == documentKind {
		return slices.IndexFunc(persons, func(c column) bool { return c.field == owner && c.who != somebody })
	}
	for before = i; before >= 0 && !isName(before); {
		before--
	}
	if before < 0 {
		return slices.IndexFunc(persons, func(c column) bool { return c.field == owner })
	}
	return before
}

// areAdjacent reports whether two columns are neighbours. It ignores role columns between a name and an ID or phone
// column, as in 姓名, 身份, 身份证号.
func (l *layout) areAdjacent(left, right column) bool {
	if left.field != owner || right.field == owner {
		return right.index == left.index+1
	}
	return !l.hasColumn(func(c column) bool {
		return c.index > left.index && c.index < right.index && c.field != role && !c.hasRoleHeading()
	})
}

// followsUnknownColumn reports whether a column might be about somebody named in an unrecognised column to its left.
// For example, ID numbers after a column headed 管家 (property manager) are probably not the owner's. That is assumed if
// no name column lies between the two.
//
// The parameter "at" is the index of the column to test, and persons holds the table's columns about people. strange
// holds the indexes of the unknown columns, and of the occupancy and postal address columns.
func followsUnknownColumn(persons []column, strange []int, at int) bool {
	return slices.ContainsFunc(strange, func(s int) bool {
		return s < at && !slices.ContainsFunc(persons, func(p column) bool {
			return p.field == owner && p.index > s &&
				p.index < at
		})
	})
}

// ownerOf finds which owner an ID number or phone column of an owners' list belongs to, as a row may name several
// owners. It returns an index into l.owners, or -1 if the column is not about an owner.
func (l *layout) ownerOf(persons []column, c column) int {
	owns := c.who == holder || c.who == proprietor || c.who == coHolder || c.who == l.taken
	if !owns || len(l.owners) == 0 {
		return -1
	}
	same, nearest := -1, -1
	for i, o := range l.owners {
		for _, p := range persons {
			if p.index != o.names[0] || p.who != c.who {
				continue
			}
			if same < 0 {
				same = i
			}
			if p.index < c.index {
				nearest = i
			}
		}
	}
	return max(0, same, nearest)
}

// poolOwners merges the owner columns of an imported list into one group if the headings do not show which ID number
// belongs to which owner. An example is the headings 产权人, 共有人, 身份证号: two name columns but one ID number column.
func (l *layout) poolOwners() {
	full := !slices.ContainsFunc(l.owners, func(o ownerColumns) bool { return len(o.documents) == 0 })
	if full {
		return
	}
	var all ownerColumns
	for _, o := range l.owners {
		all.names = append(all.names, o.names...)
		all.documents = append(all.documents, o.documents...)
		all.kinds = append(all.kinds, o.kinds...)
		all.phones = append(all.phones, o.phones...)
	}
	l.owners = []ownerColumns{all}
}
