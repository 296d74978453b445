package importing

import (
	"cmp"
	"fmt"
	"slices"

	"gongdi/model"
	rule "gongdi/model/rule/roster"
)

// A home of 东区1栋 may be stored in 1栋: releases up to 0.8.0 dropped the words before a building's number, and a road's
// number is dropped while the estate has only one building of that number. Such a home keeps its label, and is found
// again by its row.

// shortening holds the state for moving one estate's rows into shortened buildings.
type shortening struct {
	*estateImport
	former   formerPlaces
	isTaken  map[string]bool     // the addresses that the list's rows have
	isListed map[string]bool     // the buildings that the list names
	storedIn map[string][]string // by shortened building: the list's buildings that have homes there
	assumed  []*line             // the moved rows that the registry has not seen in this form
}

// keepShortenedBuildings moves the rows whose homes are stored in a shortened building into that building. If the list
// has the homes of only one building there, that building's other rows follow, so that a stairwell stays together.
func (s *estateImport) keepShortenedBuildings(former formerPlaces) error {
	var open []int
	for i, l := range s.site.lines {
		if l.shortened != l.place.Building && len(s.findHolders(l, former)) == 0 {
			open = append(open, i)
		}
	}
	if len(open) == 0 {
		return nil
	}
	n := &shortening{estateImport: s, former: former, isTaken: map[string]bool{}, isListed: map[string]bool{},
		storedIn: map[string][]string{}}
	for _, l := range s.site.lines {
		n.isTaken[l.homeKey()] = true
		n.isListed[l.place.Building] = true
	}
	rest, err := n.moveStored(open)
	if err != nil {
		return err
	}
	for _, i := range rest {
		if n.followsItsBuilding(s.site.lines[i]) {
			n.move(i)
		}
	}
	if len(n.assumed) > 0 {
		first := n.assumed[0]
		s.warn(first, "building_assumed", fmt.Sprintf("%d 行的楼栋按名册里原有的名称核对，如%s即%s；不是同一栋的，请先更正名册里的楼栋名称",
			len(n.assumed), first.place.Building, first.shortened))
	}
	return nil
}

// moveStored moves those of the given rows whose homes are stored in the shortened building, and returns the others.
func (n *shortening) moveStored(open []int) (rest []int, _ error) {
	for _, i := range open {
		l := n.site.lines[i]
		isStored, err := n.isStoredShortened(l)
		if err != nil {
			return nil, err
		}
		if !isStored {
			rest = append(rest, i)
			continue
		}
		if !slices.Contains(n.storedIn[l.shortened], l.place.Building) {
			n.storedIn[l.shortened] = append(n.storedIn[l.shortened], l.place.Building)
		}
		n.move(i)
	}
	return rest, nil
}

// followsItsBuilding reports whether a row's building, and no other, is stored under the shortened label alone.
func (n *shortening) followsItsBuilding(l *line) bool {
	key := l.withBuilding(l.shortened).homeKey()
	isAlone := !n.isListed[l.shortened] && slices.Equal(n.storedIn[l.shortened], []string{l.place.Building})
	isFree := !n.isTaken[key] && !n.isListedElsewhere(l, n.stock.homes[key])
	return isAlone && isFree && n.stock.buildings[l.place.Building] == ""
}

func (n *shortening) move(i int) {
	l := n.site.lines[i]
	moved := l.withBuilding(l.shortened)
	if h := n.stock.homes[moved.homeKey()]; h == nil || !n.isKnownAs(l, h) {
		n.assumed = append(n.assumed, l)
	}
	n.site.lines[i] = moved
	n.isTaken[moved.homeKey()] = true
}

// isStoredShortened reports whether the home at a row's address in the shortened building is the row's own. The address
// under which that home was last listed decides. If it has only the shortened label, the home must have had the row's
// owner and area; an organisation may own like homes in many buildings, so that is enough only below a heading.
func (n *shortening) isStoredShortened(l *line) (bool, error) {
	short := l.withBuilding(l.shortened)
	holders := n.findHolders(short, n.former)
	if len(holders) == 0 || n.isTaken[short.homeKey()] || n.isListedElsewhere(l, holders[0]) {
		return false, nil
	}
	h := holders[0]
	if n.isKnownAs(l, h) {
		return true, nil
	}
	isOrganisation := len(l.home.Owners) > 0 && l.home.Owners[0].Kind == model.OwnerOrganisation
	if isOrganisation && !l.headed {
		return false, nil
	}
	likeness, err := n.measureLikeness(l, h)
	return likeness == 2, err
}

// isKnownAs reports whether a stored home was last listed by the same row, or in the row's building and at its site.
func (n *shortening) isKnownAs(l *line, h *storedHome) bool {
	if h.ListDigest == l.digest {
		return true
	}
	printed := n.readPrinted(h)
	if l.withoutSite != "" && (printed.Site == "" || !rule.IsSameSite(printed.Site, l.site)) {
		return false
	}
	return printed.Building == cmp.Or(l.withoutPhase, l.withoutSite, l.place.Building)
}

// isListedElsewhere reports whether a stored home, which may be nil, was last listed in another building.
func (n *shortening) isListedElsewhere(l *line, h *storedHome) bool {
	if h == nil || n.isKnownAs(l, h) {
		return false
	}
	printed := n.readPrinted(h)
	isAtOtherSite := l.withoutSite != "" && printed.Site != "" && !rule.IsSameSite(printed.Site, l.site)
	return isAtOtherSite || printed.Building != rule.ShortenBuilding(printed.Building)
}
