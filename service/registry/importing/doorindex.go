package importing

import (
	"cmp"
	"slices"
	"strings"

	"gongdi/model"
	rule "gongdi/model/rule/roster"
)

// address is a home's address in a form that is independent of spelling: 301, 3-1, 3楼1 and door 01 on floor 3 all have
// the same floor and door.
type address struct {
	rule.Home      // Room has no leading 车位 or 储藏室
	floor     *int // the floor; nil if unknown, or if the room needs none
	door      string
	bare      bool // the room name does not include its floor, as in 西户
	coded     bool // the room's leading digits are its floor only by convention, as in 301 or 3-1
}

func readAddress(place rule.Home, floor *int) address {
	place.Room = strings.TrimPrefix(strings.TrimPrefix(place.Room, storageWord), parkingWord)
	a := address{Home: place, door: place.Room}
	d := rule.ReadDoor(a.Room)
	if !rule.IsDoorOfFloor(d.Name) {
		return a
	}
	a.door = d.Name
	a.bare = d.Form == rule.NoFloor
	a.coded = d.Form == rule.Hyphenated || d.Form == rule.Coded
	a.floor = &d.Floor
	if a.bare {
		a.floor = floor
	}
	return a
}

func (a address) sharesStairwell(b address) bool { return a.Building == b.Building && a.Unit == b.Unit }

// mayLieIn reports whether address a could be in the building and stairwell of address b. An empty building or
// stairwell in b matches any.
func (a address) mayLieIn(b address) bool {
	return (b.Building == "" || b.Building == a.Building || b.Building == dropPhase(a.Building)) &&
		(b.Unit == "" || b.Unit == a.Unit)
}

func dropPhase(building string) string {
	_, rest, _ := strings.Cut(building, "期")
	return cmp.Or(rest, building)
}

func floorsDiffer(a, b *int) bool { return a != nil && b != nil && *a != *b }

// candidate is a stored home, under its current or a former address, that an imported row may refer to.
type candidate struct {
	address
	home *storedHome
	site string // the road and number that an earlier release left in the room's label
}

// doorIndex indexes an estate's stored homes by door number. Active homes come before retired ones.
type doorIndex struct {
	estate     string // the estate's name in the list
	byDoor     map[string][]*candidate
	byBuilding map[[2]string][]*candidate // keyed by building and door number
	byOwner    map[[2]string][]*candidate // keyed by the HMAC of an owner's name and the door number
	byFloor    map[[2]string]bool         // the stairwells that use labels such as 3楼1
	byPrinted  map[string][]*storedHome
}

func indexDoors(estate string, stock *storedEstate, former formerPlaces) *doorIndex {
	x := &doorIndex{estate: estate, byDoor: map[string][]*candidate{}, byBuilding: map[[2]string][]*candidate{},
		byOwner: map[[2]string][]*candidate{}, byFloor: map[[2]string]bool{},
		byPrinted: map[string][]*storedHome{}}
	var living, retired []*storedHome
	for _, h := range stock.byID {
		if h.Retired {
			retired = append(retired, h)
		} else {
			living = append(living, h)
		}
	}
	for _, homes := range [][]*storedHome{living, retired} {
		slices.SortFunc(homes, func(a, b *storedHome) int { return cmp.Compare(a.SortKey, b.SortKey) })
		for _, h := range homes {
			x.add(h.place(), h)
			x.byPrinted[h.LabelPrinted] = append(x.byPrinted[h.LabelPrinted], h)
		}
		for _, h := range homes {
			for _, place := range former.places[h] {
				x.add(place, h)
			}
		}
	}
	return x
}

// add puts a stored home into the import's index under the address p. It parses p first, because an earlier release may
// have stored the stairwell as part of the room number, as in 2门301.
func (x *doorIndex) add(p rule.Home, h *storedHome) {
	if p.Unit == "" && strings.Contains(p.Room, "单元") { // the room may hold the rest of the building: 附楼1单元101
		p = rule.Home{Room: p.Label()}
	}
	parsed := rule.ParseAddress(x.estate, p.Building, p.Unit, p.Room)
	c := &candidate{address: readAddress(parsed.Home, h.Floor), home: h, site: parsed.Site}
	x.byDoor[c.door] = append(x.byDoor[c.door], c)
	at := [2]string{dropPhase(c.Building), c.door}
	x.byBuilding[at] = append(x.byBuilding[at], c)
	for _, name := range h.names {
		owned := [2]string{name, c.door}
		x.byOwner[owned] = append(x.byOwner[owned], c)
	}
	if c.floor != nil && !c.bare && !c.coded {
		x.byFloor[[2]string{c.Building, c.Unit}] = true
	}
}

// findCandidates returns the stored homes that are compatible with an imported row's address.
func (x *doorIndex) findCandidates(l *openLine) (found []*candidate) {
	// A complete address means the home that is stored with exactly that printed label, if there is only one, however
	// the label was parsed then.
	if made := x.byPrinted[l.printed]; len(made) == 1 && l.isPrintedWhole() {
		return []*candidate{{address: l.at, home: made[0]}}
	}
	near := x.byDoor[l.at.door]
	if l.at.Building != "" {
		near = slices.Concat(x.byBuilding[[2]string{dropPhase(l.at.Building), l.at.door}],
			x.byBuilding[[2]string{"", l.at.door}])
	}
	seen := map[*storedHome]bool{}
	for _, c := range near {
		if l.mayMean(c) && !seen[c.home] {
			seen[c.home] = true
			found = append(found, c)
		}
	}
	return found
}

// isPrintedWhole reports whether the row's printed label alone gives its building, stairwell and room.
func (l *line) isPrintedWhole() bool {
	place := l.place
	place.Building = cmp.Or(l.withoutSite, place.Building)
	return place.Building != "" && place.Unit != "" && rule.ParseAddress(l.estate, "", "", l.printed).Home == place
}

// findRespelt returns the index of the candidate home with the same stairwell, floor and door as an imported row,
// however the room is spelt. It returns -1 if there is none or the match is ambiguous: 1楼1号 could mean either 101 or
// 1-1.
func (l *openLine) findRespelt(candidates []*candidate) int {
	at := slices.IndexFunc(candidates, l.isAt)
	isRival := func(c *candidate) bool { return l.isAt(c) && !c.home.Retired && c.Room != candidates[at].Room }
	if slices.ContainsFunc(candidates, isRival) {
		return -1
	}
	return at
}

func (l *openLine) mayMean(c *candidate) bool {
	if c.site != "" && l.site != "" && !rule.IsSameSite(c.site, l.site) {
		return false
	}
	beside := l.at.sharesStairwell(c.address)
	if floorsDiffer(l.at.floor, c.floor) { // the floor of a room such as 西户 may have been corrected
		return beside && c.bare && (l.at.bare || l.door != "")
	}
	if !c.mayLieIn(l.at) && !l.at.mayLieIn(c.address) {
		return false
	}
	expected := c.home.isOutlined() || c.home.LabelPrinted == l.printed
	alike := expected || l.home.Use == model.UseUnknown || isBusiness(l.home.Use) == isBusiness(c.home.Use)
	if l.at.Room != c.Room && (l.at.coded || c.coded) { // shop 1 on the ground floor is not flat 101
		return l.at.floor != nil && c.floor != nil &&
			(expected || beside && alike && !floorsDiffer(l.home.Floor, c.home.Floor))
	}
	return beside || alike
}

func isBusiness(use model.Use) bool { return use == model.UseCommercial || use == model.UseOffice }
