package roster

import (
	"regexp"
	"slices"
	"strings"

	rule "gongdi/model/rule/roster"
)

// A layout says which column of a table holds what.
type layout struct {
	*table
	at          [fieldCount]int // the column of a field from 0, or -1; people stand in owners
	owners      []ownerColumns
	taken       personRole // whose names are taken for the owners
	areaKind    areaKind
	areaKinds   int             // how many sorts of a home's area stand side by side
	shared      int             // the column of shared parts that is added to the inner area, or -1
	withUnit    bool            // a cell for the building holds the stairwell too
	source      rule.AreaSource // what the area's heading says of its origin
	roles       []roleColumn
	occupancies []column
	postal      []postalColumn
	leftOut     []column // whose headings are not known, or about something else
}

// ownerColumns are the names of owners with the columns that tell more of the
// same people.
type ownerColumns struct{ names, documents, kinds, phones []int }

// markRoleChoices reads a column such as 业主/租户 as roles, if another holds the names.
func (t *table) markRoleChoices() {
	hasNames := t.hasColumn(func(c column) bool { return c.field == owner && c.who == anyone })
	for i, c := range t.columns {
		if hasNames && c.rank >= 0 && roleChoice.MatchString(c.word) {
			t.columns[i].meaning = meaning{field: role}
		}
	}
}

// layoutOf chooses among the columns of a table.
func layoutOf(t *table) layout {
	l := layout{table: t, shared: -1}
	for f := range l.at {
		l.at[f] = -1
	}
	var persons []column
	var strange []int // columns that may be a person under a word that is not known
	related := t.hasColumn(func(c column) bool { return relation.MatchString(c.word) })
	t.markRoleChoices()
	for _, c := range t.columns {
		if related && c.field == owner && c.who == anyone {
			c.who = household // a list of who lives there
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
				c.field = unit // 楼号, 门号, 室号
			}
			l.placeColumn(c)
		}
	}
	if l.at[room] >= 0 && l.at[address] >= 0 && l.placedColumn(address).who != anyone {
		l.leaveOut(l.placedColumn(address)) // where the owner lives
		l.at[address] = -1
	}
	if c := l.placedColumn(building); c != nil {
		l.withUnit = l.at[unit] < 0 && slices.ContainsFunc(strings.Split(headingSeparators.ReplaceAllString(c.word, "/"),
			"/"),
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

// isDoor reports whether a column is headed 门号: the home's, or the stairwell's
// beside a column for rooms.
func (c *column) isDoor() bool { return c.word == "门号" || c.word == "门" }

var relation = regexp.MustCompile(`关系$|^称谓$`)

// placedColumn gives what stands in a field's column, nil where it has none.
func (l *layout) placedColumn(f field) *column {
	for i, c := range l.columns {
		if l.at[f] >= 0 && c.index == l.at[f] {
			return &l.columns[i]
		}
	}
	return nil
}

// addSharedArea makes a home's area of 套内 and 分摊, which are the 建筑面积 together,
// where no column has their sum. 使用面积 leaves out the walls: it is no part of one.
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

// placeColumn gives a column to its field, unless one before it says more exactly
// what is looked for.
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

// ownerPrecedence says whose names are taken for the owners: of those that a table
// has, the first here.
func ownerPrecedence(w personRole) int {
	return slices.Index([]personRole{holder, proprietor, anyone, customer, household, coHolder, somebody}, w)
}

// mayBeSeveral reports whether each of several columns for a role names an owner.
func (w personRole) mayBeSeveral() bool { return w == holder || w == proprietor || w == coHolder }

// chooseOwners takes the names of those who own the home with what is told of
// them. Everybody else is left out.
func (l *layout) chooseOwners(persons []column, strange []int) {
	persons = slices.Clone(persons)
	for i, c := range persons { // 姓名 a second time is somebody else, with number and telephone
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

// addColumn adds what tells more of the owners: numbers, their kinds, telephones.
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

// assignToNeighbour gives a document or telephone under a plain heading to the person
// beside whom it stands. It reports whether there were any.
func (l *layout) assignToNeighbour(persons []column, strange []int) bool {
	beside := map[int]int{}
	for i, c := range persons {
		if name := l.nameBeside(persons, i); c.field != owner && c.who == anyone && name >= 0 {
			beside[i] = name
		}
	}
	for i, name := range beside {
		persons[i].who = persons[name].who
		if !behindStrange(persons, strange, persons[i].index) {
			continue
		}
		for j, other := range beside { // the same is told by a column of the person's own
			if other == name && persons[j].field == persons[i].field && !behindStrange(persons, strange, persons[j].index) {
				persons[i].who = somebody
			}
		}
	}
	return len(beside) > 0
}

// nameBeside finds the name to which a column belongs: the one before it in an
// unbroken run of such columns, or the one behind it where the run begins with
// something else and ends with a name; else the last one before it, or the
// first of all.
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

// areAdjacent reports whether nothing stands between two columns but the role of a name: 姓名, 身份, 身份证号.
func (l *layout) areAdjacent(left, right column) bool {
	if left.field != owner || right.field == owner {
		return right.index == left.index+1
	}
	return !l.hasColumn(func(c column) bool {
		return c.index > left.index && c.index < right.index && c.field != role && !c.hasRoleHeading()
	})
}

// behindStrange reports whether a column that is not known stands before this
// one, with no name between them: 管家, 身份证号.
func behindStrange(persons []column, strange []int, at int) bool {
	return slices.ContainsFunc(strange, func(s int) bool {
		return s < at && !slices.ContainsFunc(persons, func(p column) bool {
			return p.field == owner && p.index > s &&
				p.index < at
		})
	})
}

// ownerOf finds whom of the owners a column tells of, or -1.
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

// poolOwners reads all owners as one list, because it cannot be told from the
// headings whose number is whose: 产权人, 共有人, 身份证号.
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
