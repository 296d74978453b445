package importing

import (
	"fmt"
	"slices"
	"strings"

	"gongdi/internal/workbook"
	"gongdi/model"
	rule "gongdi/model/rule/roster"
	"gongdi/service/registry"
)

// An imported row refers to the stored home with the same building, stairwell, floor and door, however each is
// labelled. If the row or the home lacks one of these, the owners' names help to decide. A row that could still refer
// to several homes is an error.

// openLine is a row of an imported owners' list that is still to be matched to a stored home, because its address as
// written identifies none for certain. Its candidates are the stored homes that it may describe.
type openLine struct {
	*line
	position   int // index among the estate's rows
	at         address
	candidates []*candidate
}

// identification holds the state for matching one estate's imported rows to its stored homes.
type identification struct {
	*estateImport
	former  formerPlaces
	claimed map[*storedHome]bool
	doors   *doorIndex
}

// identifyLines matches the rows of an imported owners' list to stored homes. A row that spells a stored home's address
// differently may be replaced by a copy with the stored spelling. An ambiguous row is dropped.
func (s *estateImport) identifyLines(former formerPlaces) error {
	n := &identification{estateImport: s, former: former, claimed: map[*storedHome]bool{}}
	var open []*openLine
	for i, l := range s.site.lines {
		l = s.preferFullLabel(s.keepAccessoryApart(l))
		s.site.lines[i] = l
		if holders := s.findHolders(l, former); len(holders) > 0 && n.isSettled(l, holders[0]) {
			n.claimed[holders[0]] = true
			s.warnOfAccessory(l, holders[0])
			continue
		}
		open = append(open, &openLine{line: l, position: i, at: readAddress(former.relabel(l.place), l.home.Floor)})
	}
	if len(open) == 0 {
		return nil
	}
	n.doors = indexDoors(open[0].estate, s.stock, former)
	for _, l := range open {
		var err error
		if l.candidates, err = s.dropOtherSpaces(l, n.doors.findCandidates(l)); err != nil {
			return err
		}
	}
	open = slices.DeleteFunc(open, n.rejectWronglyInherited)
	open = n.matchByDoor(open)
	open = slices.DeleteFunc(open, n.matchByOwner)
	open = slices.DeleteFunc(open, n.matchOnlyCandidate)
	for _, l := range open {
		n.addOrReject(l)
	}
	s.site.lines = slices.DeleteFunc(s.site.lines, func(l *line) bool { return l == nil })
	return nil
}

// preferFullLabel returns an imported row with the floor added to its room number: room 6 on floor 3 becomes 3楼6. It
// does so only if the registry has an active home called 3楼6 in that stairwell, and no other row of the list names that
// home. Otherwise it returns the row unchanged.
func (s *estateImport) preferFullLabel(l *line) *line {
	if l.home.Floor == nil || !rule.IsDoorOfFloor(l.place.Room) {
		return l
	}
	full := l.withRoom(rule.RoomOnFloor(*l.home.Floor, l.place.Room))
	if h := s.stock.homes[full.homeKey()]; h != nil && !h.Retired && !s.site.seen[full.homeKey()] {
		return full
	}
	return l
}

// withRoom returns a copy of the row with another room. The original is not changed, because the import may be retried.
func (l *line) withRoom(room string) *line {
	renamed := *l
	renamed.place.Room = room
	return &renamed
}

// isSettled reports whether an imported row certainly describes the stored home h, which has or had the row's address.
// The address alone can mislead: a room name such as 西户 repeats on every floor, and a building or stairwell that was
// filled in from the row above may be wrong.
func (n *identification) isSettled(l *line, h *storedHome) bool {
	switch {
	case h.ListDigest == l.digest:
		return true
	case h.Floor != nil && !registry.EqualValues(h.Floor, l.home.Floor) && readAddress(l.place, nil).bare:
		return false
	}
	return !l.carried || len(h.names) == 0 || n.sharesOwner(l, h)
}

func (s *estateImport) sharesOwner(l *line, h *storedHome) bool {
	return slices.ContainsFunc(l.home.Owners, func(p registry.Person) bool {
		return slices.Contains(h.names, s.NameIndex(p.Name))
	})
}

func (n *identification) unclaimed(candidates []*candidate) []*candidate {
	return slices.DeleteFunc(slices.Clone(candidates), func(c *candidate) bool { return n.claimed[c.home] })
}

func (n *identification) claim(l *openLine, h *storedHome) {
	placed := *l.line
	placed.place = h.place()
	n.site.lines[l.position] = &placed
	n.claimed[h] = true
}

// rejectWronglyInherited rejects an imported row that took the wrong building or stairwell from the row above, and
// reports whether it did. Blank address cells are filled in from above, which goes wrong if somebody deleted the row
// that began a new stairwell. The mistake is recognised when the registry has the row's owner at the same door number
// in another stairwell.
func (n *identification) rejectWronglyInherited(l *openLine) bool {
	if !l.carried || len(l.home.Owners) == 0 || l.home.Owners[0].Kind == model.OwnerOrganisation {
		return false
	}
	meant := l.candidates
	if at := slices.IndexFunc(meant, l.isAt); at >= 0 {
		meant = meant[at : at+1]
	}
	if slices.ContainsFunc(meant, func(c *candidate) bool { return n.sharesOwner(l.line, c.home) }) {
		return false
	}
	for _, c := range n.doors.byOwner[[2]string{n.NameIndex(l.home.Owners[0].Name), l.at.door}] {
		if !n.claimed[c.home] && !c.home.Retired && !c.sharesStairwell(l.at) && !floorsDiffer(c.floor, l.at.floor) {
			n.reject(l, []*candidate{c})
			return true
		}
	}
	return false
}

// matchByDoor matches the imported rows whose complete address equals a stored home's, and returns the remaining rows.
func (n *identification) matchByDoor(open []*openLine) (rest []*openLine) {
	var respelt []match
	for _, l := range open {
		free := n.unclaimed(l.candidates)
		at := slices.IndexFunc(free, func(c *candidate) bool { return c.Home == l.at.Home && l.isAt(c) })
		if at < 0 {
			at = l.findRespelt(free)
		}
		if at < 0 {
			rest = append(rest, l)
			continue
		}
		c := free[at]
		n.claim(l, c.home)
		if c.Room != l.at.Room && c.Room != l.door && c.home.LabelPrinted != l.printed {
			respelt = append(respelt, match{l.line, c.home})
		}
	}
	if len(respelt) > 0 {
		first := respelt[0]
		n.warn(first.line, "door_respelt", fmt.Sprintf("%d 行的房号写法与名册不同，已按楼层和门牌对应，如%s即%s；名册里的房号不变",
			len(respelt), first.place.Label(), first.stored.label()))
	}
	return rest
}

func (l *openLine) isAt(c *candidate) bool {
	return l.at.sharesStairwell(c.address) && registry.EqualValues(l.at.floor, c.floor)
}

// matchByOwner matches a row of an imported owners' list to a stored home, and reports whether it did. It considers the
// unmatched homes that fit the row's address. Exactly one of them must share an owner with the row, or have been
// imported from an identical row.
//
// Homes on another floor are normally ruled out, because one person may own the west flat (西户) on two floors. The floor
// is ignored if a clerk has edited the stored home, or if the row's room name gives no floor.
func (n *identification) matchByOwner(l *openLine) bool {
	owned := slices.DeleteFunc(n.unclaimed(l.candidates), func(c *candidate) bool {
		elsewhere := floorsDiffer(l.at.floor, c.floor) && !l.at.bare && !c.home.Edited
		return c.home.ListDigest != l.digest && (elsewhere || !n.sharesOwner(l.line, c.home))
	})
	if len(owned) != 1 {
		return false
	}
	n.assume(l, owned[0].home)
	return true
}

// matchOnlyCandidate matches a row of an imported owners' list to a stored home if that home is its only possible
// match, and reports whether it did. It does not match if, for example, the floors differ or the row may belong to a
// new stairwell.
func (n *identification) matchOnlyCandidate(l *openLine) bool {
	if len(l.candidates) != 1 {
		return false
	}
	c := l.candidates[0]
	expected := c.home.isOutlined() || c.home.LabelPrinted == l.printed
	switch {
	case n.claimed[c.home] || floorsDiffer(l.at.floor, c.floor):
		return false
	case l.at.sharesStairwell(c.address) && l.at.floor == nil:
	case c.mayLieIn(l.at) && c.floor != nil && expected:
	case expected && c.Building == l.at.Building && c.Unit == "" && l.at.Unit == "1单元":
	case l.withoutPhase != "" && l.withoutPhase == c.Building && registry.EqualValues(c.home.Area, l.home.Area):
	default:
		return false
	}
	n.assume(l, c.home)
	return true
}

// assume matches an imported row to a stored home although the addresses do not fully agree. It may add a warning if
// they visibly differ.
func (n *identification) assume(l *openLine, h *storedHome) {
	n.claim(l, h)
	if h.ListDigest != l.digest && !h.isOutlined() && (h.place() != l.place || floorsDiffer(h.Floor, l.home.Floor)) {
		n.warn(l.line, "home_assumed", "这一行的楼栋、单元或楼层与名册不完全一致，按"+h.describe()+"核对；不是这一户的，请把地址写全")
	}
}

// addOrReject handles a row of an imported owners' list that the earlier steps matched to no stored home. It rejects
// the row if its address does not tell it apart from similar stored homes, or if it repeats another row. Otherwise the
// row becomes a new home, unless a stored home has exactly its address.
func (n *identification) addOrReject(l *openLine) {
	doubtful := slices.DeleteFunc(n.unclaimed(l.candidates), func(c *candidate) bool {
		otherFloor := floorsDiffer(l.at.floor, c.floor) && !l.at.bare && !n.sharesOwner(l.line, c.home)
		return c.home.Retired || otherFloor || !c.mayLieIn(l.at)
	})
	if len(doubtful) > 0 {
		n.reject(l, doubtful)
		return
	}
	added := l.line
	byFloor := n.doors.byFloor[[2]string{l.at.Building, l.at.Unit}] && !mayShareNumber(l.home.Use)
	if l.at.bare && l.at.floor != nil && (byFloor || n.stock.homes[l.homeKey()] != nil) {
		kind := strings.TrimSuffix(l.place.Room, l.at.Room) // a prefix such as 储藏室
		added = l.withRoom(kind + rule.RoomOnFloor(*l.at.floor, l.at.Room))
	}
	holder := n.stock.homes[added.homeKey()]
	if n.claimed[holder] || added != l.line && n.site.seen[added.homeKey()] {
		n.reportRepeat(l.line)
		n.site.lines[l.position] = nil
		return
	}
	n.site.lines[l.position] = added
	if holder != nil {
		n.claimed[holder] = true
		n.warnOfAccessory(added, holder)
		return
	}
	for _, c := range l.candidates {
		if !c.home.Retired && (!n.claimed[c.home] || c.mayLieIn(l.at) && !floorsDiffer(l.at.floor, c.floor)) {
			n.warn(l.line, "home_similar", fmt.Sprintf("名册里已有%s，这一行按另一户%s新增；是同一户的，请照名册填写",
				c.home.describe(), added.place.Label()))
			return
		}
	}
}

func (n *identification) reject(l *openLine, candidates []*candidate) {
	homes := candidates[0].home.describe()
	if len(candidates) > 1 {
		homes += fmt.Sprintf("等 %d 户中的一户", len(candidates))
	}
	n.site.lines[l.position] = nil
	n.changes.Skipped++
	n.report.Errors = append(n.report.Errors, workbook.Finding{
		Sheet: l.sheet, Row: l.number, Code: "home_ambiguous", Estate: l.estate, Label: l.place.Label(),
		Message: "看不出这一行是不是" + homes + "，没有导入：请在这一行照名册写全楼栋、单元、楼层和房号；确是另一户的，请在房屋名册中“新增房屋”",
	})
}

// describe returns the home's label for messages, with the floor, if known, for a room name such as 西户.
func (h *storedHome) describe() string {
	if h.Floor != nil && rule.IsDoorOfFloor(h.Room) {
		return fmt.Sprintf("%s（%d 楼）", h.label(), *h.Floor)
	}
	return h.label()
}
