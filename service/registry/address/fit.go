package address

import (
	"slices"
	"strings"

	rule "gongdi/model/rule/roster"
)

// MatchLevel is how well a typed door number matches a home. A greater value is a better match.
type MatchLevel int

// The levels of match between a typed door number and a home, from worst to best.
const (
	None    MatchLevel = iota
	Literal            // the address merely contains the typed text, as 12栋 contains 2栋
	Around             // the typed text names only the home's estate, building, stairwell or floor
	Partial            // the text names the room, but omits the building or the stairwell
	Respelt            // the text names the whole address, but writes 3-2 for 302 or the reverse
	Exact
)

// IsCertain reports whether the best match is clear enough, compared with the second best, to be chosen without asking
// the user.
func IsCertain(best, second MatchLevel) bool {
	return best >= Respelt && second < best || best == Partial && second < Around
}

// Home is a home's address under one of its current or former labels.
type Home struct {
	Building, Unit, Room string
	Label                string
	Floor                *int
}

// Matcher compares a typed door number with the homes of one estate.
type Matcher struct {
	query  *Query
	starts []start
	rests  []string // the rest of the typed text after a part that matches the estate's name
}

// start is a position in a typed search text at which a home's address may begin. Text before that position can make a
// match less certain, so limit caps the MatchLevel of a match that begins there.
type start struct {
	at    int
	limit MatchLevel
}

// MatcherFor returns a Matcher that compares the typed door number with the homes of one estate, given that estate's
// current and former names.
func (q *Query) MatcherFor(names ...string) Matcher {
	m := Matcher{query: q}
	if q.clues[0][0] != "" || slices.ContainsFunc(q.text, isNumber) {
		m.starts = []start{{0, Exact}}
	}
	for _, name := range names {
		m.addStarts(name)
		for _, spelling := range slices.Compact([]string{name, rule.WithoutZeros(name)}) {
			m.addRests(spelling)
		}
	}
	return m
}

func (m *Matcher) addStarts(name string) {
	if len(m.query.estates) == 0 {
		return
	}
	stored := ParseName(name)
	for _, prefix := range m.query.estates {
		switch fit := prefix.name.Compare(stored); {
		case fit >= PartOfName:
			m.starts = append(m.starts, start{prefix.next, Exact})
		case fit == SimilarName && !prefix.endsInNumber:
			m.starts = append(m.starts, start{prefix.next, Partial})
		}
	}
}

func (m *Matcher) addRests(name string) {
	for _, literal := range m.query.literals {
		if strings.Contains(name, literal) {
			m.rests = append(m.rests, "")
		}
		for i := range literal {
			if i > 0 && strings.HasSuffix(name, literal[:i]) {
				m.rests = append(m.rests, literal[i:])
			}
		}
	}
}

// Compare returns the best match between the home and any interpretation of the typed text.
func (m Matcher) Compare(h Home) MatchLevel {
	q := m.query
	if slices.Contains(q.literals, h.Label) {
		return Exact
	}
	best := None
	if slices.ContainsFunc(q.literals, func(s string) bool { return strings.Contains(h.Label, s) }) ||
		slices.ContainsFunc(m.rests, func(s string) bool { return strings.HasPrefix(h.Label, s) }) {
		best = Literal
	}
	place := rule.ParseHome(h.Building, h.Unit, h.Room) // an old label may have its stairwell in the room
	h.Building = place.Building
	h.Unit = place.Unit
	h.Room = place.Room
	for _, s := range m.starts {
		best = max(best, min(s.limit, q.compareBuilding(s.at, h)))
	}
	return best
}

// compareBuilding returns how well the typed text, from the given position on, matches a home's building, stairwell and
// room.
func (q *Query) compareBuilding(at int, h Home) MatchLevel {
	best := q.compareUnit(at, h, false)
	if h.Building == "" {
		return best
	}
	best = min(best, Partial)
	_, withoutZone := rule.CutZone(h.Building)
	for _, c := range q.cells[at] {
		limit := Exact
		switch {
		case slices.Contains(c.buildings, h.Building):
		case slices.Contains(c.buildings, withoutZone):
			limit = Partial
		default:
			continue
		}
		best = max(best, min(limit, q.compareUnit(c.next, h, true)))
	}
	return best
}

func (q *Query) compareUnit(at int, h Home, followsBuilding bool) MatchLevel {
	best := q.compareRoom(at, h, followsBuilding && h.Unit == "" && q.followsWord(at))
	if h.Unit != "" {
		best = min(best, Partial)
	}
	for _, c := range q.cells[at] {
		if c.unit == h.Unit && (c.unit != "" || followsBuilding) {
			best = max(best, q.compareRoom(c.next, h, followsBuilding || q.followsWord(c.next)))
		}
	}
	return best
}

// followsWord reports whether the character before the given position is Chinese, as at the end of 栋 or 单元.
func (q *Query) followsWord(at int) bool { return isChinese(q.text[at-1]) }

func (q *Query) compareRoom(at int, h Home, isPlaced bool) MatchLevel {
	if at == len(q.text) {
		return Around
	}
	return q.rooms[at].compare(h, isPlaced)
}
