package importing

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	rule "gongdi/model/rule/roster"
	"gongdi/service/registry"
	"gongdi/service/support/access"
)

// Duplicate is a warning that new homes in an imported list have the same owners and floor areas as stored homes.
type Duplicate struct {
	Homes   int       `json:"homes"`
	Message string    `json:"message"`
	Offer   *Renaming `json:"offer,omitempty" doc:"a suggested renaming of the stored place, after which the imported list would match that place"`
}

// Renaming is a suggested change of a stored place's name, community or number to the one that the imported list uses.
type Renaming struct {
	PlaceType string `json:"place_type" enum:"estate,building,unit,property"`
	PlaceID   string `json:"place_id"`
	From      string `json:"from" doc:"the name of the place as it is stored, for display"`
	To        string `json:"to" doc:"the name of the place as the imported list has it, for display"`
	Name      string `json:"name,omitempty" doc:"the estate's new name, if the name changes"`
	AreaCode  string `json:"area_code,omitempty" doc:"the area code of the estate's new community, if the community changes"`
	Building  string `json:"building,omitempty"`
	Unit      string `json:"unit,omitempty"`
	Room      string `json:"room,omitempty"`
}

// holding is a new or stored home reduced to the data used to detect duplicates: its address, floor area and owners.
type holding struct {
	site      *listedEstate
	place     rule.Home
	area      quantity.Area
	names     []string // HMACs of the owners' names
	line      *line    // the imported row; set only for a new home
	ids       [3]string
	developer bool
	retired   bool
	paired    bool
}

// The indexes into holding.ids, which stores three IDs for a home: its building's, its stairwell's and its own.
const (
	ofBuilding = iota
	ofUnit
	ofHome
)

func (h *holding) fingerprint() string {
	slices.Sort(h.names)
	return h.area.String() + strings.Join(h.names, " ")
}

// duplicateLevel describes one level (building, stairwell, home or estate) at which an imported place may duplicate a
// stored one under another label.
type duplicateLevel struct {
	placeType string
	same      func(*holding) string // returns a key that both homes must share, besides owners and area
	label     func(*holding) string // returns the place's label within its estate
	id        func(*holding) string // returns the stored place's id
}

// duplicateLevels lists the levels, such as building, stairwell or home, at which an import looks for new homes that
// duplicate stored homes. The levels are tried in this order, and each new home is reported only once.
var duplicateLevels = []duplicateLevel{
	{"building", func(h *holding) string { return h.site.estate.ID + h.place.Unit + "/" + h.place.Room },
		func(h *holding) string { return h.place.Building }, func(h *holding) string { return h.ids[ofBuilding] }},
	{"unit", func(h *holding) string { return h.site.estate.ID + h.place.Building + "/" + h.place.Room },
		func(h *holding) string { return h.place.Building + h.place.Unit }, func(h *holding) string { return h.ids[ofUnit] }},
	{"property", func(h *holding) string { return h.site.estate.ID }, homeLabel, homeID},
	{"estate", func(h *holding) string { return h.place.Room },
		func(*holding) string { return "" }, func(h *holding) string { return h.site.estate.ID }},
	{"property", func(*holding) string { return "" }, homeLabel, homeID},
}

func homeLabel(h *holding) string { return h.place.Label() }
func homeID(h *holding) string    { return h.ids[ofHome] }

// reportDuplicates warns when an import may be adding a home that already exists under another address. The new home
// has the owners and floor area that a stored home of the street has or once had, and the imported list omits that
// stored home or its row was skipped.
func (e *importRun) reportDuplicates(d *division) error {
	stored, err := e.readHoldings(d)
	if stored = append(stored, e.pastHoldings...); err != nil || len(stored) == 0 {
		return err
	}
	var added []*holding
	for _, site := range d.used {
		for _, l := range site.added {
			h := e.newHolding(site, l.place, l.home)
			h.line = l
			added = append(added, h)
		}
	}
	known := slicex.GroupBy(stored, func(h *holding) string { return h.fingerprint() })
	var alike []*holding
	added = slices.DeleteFunc(added, func(h *holding) bool {
		key := h.fingerprint()
		same, ok := known[key]
		if ok {
			alike, known[key] = append(alike, same...), nil
		}
		return !ok
	})
	for _, level := range duplicateLevels {
		if len(added) > 0 {
			e.reportLevel(d, level, added, alike)
		}
		added = slices.DeleteFunc(added, func(h *holding) bool { return h.paired })
	}
	return nil
}

func (e *importRun) newHolding(site *listedEstate, place rule.Home, state registry.HomeState) *holding {
	h := &holding{site: site, place: place, area: areaOf(state), developer: state.Tenure.Developer()}
	h.names = slicex.Map(state.Owners, func(p registry.Person) string { return e.NameIndex(p.Name) })
	return h
}

// collectPastHoldings collects the earlier owners and floor areas of the stored homes that staff have edited and that
// no imported row matches. The import's check for duplicates needs them, because an outdated list may show such a home
// under another door number and, for example, still in the seller's name. It skips retired homes, and estates to which
// the import adds no home.
func (s *estateImport) collectPastHoldings() error {
	var ids []string
	for id, h := range s.stock.byID {
		if len(s.site.added) > 0 && h.Edited && !h.said && !h.Retired {
			ids = append(ids, id)
		}
	}
	slices.Sort(ids)
	for some := range slices.Chunk(ids, registry.BatchSize) {
		past, err := s.readHistories(some)
		if err != nil {
			return err
		}
		for _, id := range some {
			s.addPastHoldings(s.stock.byID[id], past[id])
		}
	}
	return nil
}

func (s *estateImport) addPastHoldings(stored *storedHome, past history) {
	seen := map[string]bool{}
	for _, c := range slices.Backward(past) {
		seen[s.newHolding(s.site, stored.place(), c.After).fingerprint()] = true
		if h := s.newHolding(s.site, stored.place(), c.Before); h.area > 0 && h.names != nil && !seen[h.fingerprint()] {
			h.ids = [3]string{stored.BuildingID, stored.UnitID, stored.ID}
			s.pastHoldings = append(s.pastHoldings, h)
		}
	}
}

const holdingsIn = `SELECT p.estate_id, p.building_id, p.unit_id, p.id, b.label, u.label, p.room, p.area, p.tenure,
o.name_index, p.retired_at IS NOT NULL FROM estates e JOIN properties p ON p.estate_id = e.id
JOIN buildings b ON b.id = p.building_id JOIN units u ON u.id = p.unit_id JOIN owners o ON o.property_id = p.id
WHERE e.area_code BETWEEN ? AND p.first_import <> ? AND p.area IS NOT NULL`

// areasQueried limits the size of the query that finds stored homes which an import may be adding a second time. The
// query selects homes by the new homes' floor areas. If there are more distinct areas than this, it does not filter by
// area.
const areasQueried = 2000

// readHoldings returns the address, floor area and owners of the street's stored homes that the imported owners' list
// does not mention, or whose rows were skipped. The import compares its new homes with them, to detect duplicates.
// Homes that cannot be duplicates may be omitted: those without owners or an area, and those whose area no new home
// has. The argument d holds the street's estates.
func (e *importRun) readHoldings(d *division) (holdings []*holding, _ error) {
	sites, areas := map[string]*listedEstate{}, map[int64]bool{}
	for _, site := range d.sites {
		if !site.fresh {
			sites[site.estate.ID] = site
		}
		for _, l := range site.added {
			areas[int64(areaOf(l.home))] = true
		}
	}
	if len(sites) == 0 || len(areas) == 0 {
		return nil, nil
	}
	query, args := holdingsIn, []any{access.Area(d.street), cmp.Or(e.id, "-")}
	if len(areas) <= areasQueried {
		query, args = query+" AND p.area IN ?", append(args, slices.Collect(maps.Keys(areas)))
	}
	rows, err := e.tx.Raw(query+" ORDER BY p.retired_at, p.id", args...).Rows()
	if err != nil {
		return nil, fmt.Errorf("look for duplicate homes: %w", err)
	}
	defer rows.Close()
	for rows.Next() {
		var estateID, name string
		var tenure model.Tenure
		h := &holding{}
		if err := rows.Scan(&estateID, &h.ids[ofBuilding], &h.ids[ofUnit], &h.ids[ofHome], &h.place.Building,
			&h.place.Unit, &h.place.Room, &h.area, &tenure, &name, &h.retired); err != nil {
			return nil, fmt.Errorf("look for duplicate homes: %w", err)
		}
		if h.site, h.developer = sites[estateID], tenure.Developer(); h.site == nil || e.matched[homeID(h)] {
			continue
		}
		if len(holdings) == 0 || holdings[len(holdings)-1].ids != h.ids {
			holdings = append(holdings, h)
		}
		h = holdings[len(holdings)-1]
		h.names = append(h.names, name)
	}
	return holdings, rows.Err()
}

// isCandidate reports whether the stored home h may be one that an imported owners' list shows under a new address. The
// argument level says what is suspected of being renamed: the building, stairwell, home or estate. A home that an
// imported row has matched is not suspected of being renamed, and neither is its stairwell or building.
//
// At the level of single homes, a developer's homes are excluded, because many of them are alike. So are homes outside
// the caller's area, whose owners the caller may not see.
func (e *importRun) isCandidate(level duplicateLevel, h *holding) bool {
	return !h.paired && !e.matched[level.id(h)] &&
		(level.placeType != "property" || !h.developer && e.caller.Covers(h.site.estate.AreaCode))
}

// reportLevel warns if an imported owners' list probably repeats a stored building, stairwell, home or estate under
// another name; level says which of these to check. It compares the list's new homes (added) with the stored ones. For
// example, a building is suspected if more than half of its rows are new homes that match homes of one stored building
// in stairwell, room, owners and floor area. The argument d holds the street's estates.
func (e *importRun) reportLevel(d *division, level duplicateLevel, added, stored []*holding) {
	listedPlace := func(h *holding) string { return h.site.estate.ID + level.label(h) }
	sizes, candidates := map[string]int{}, map[string][]*holding{}
	for _, site := range d.used {
		for _, l := range site.lines {
			sizes[listedPlace(&holding{site: site, place: l.place})]++
		}
	}
	for _, h := range stored {
		if key := h.fingerprint() + level.same(h); e.isCandidate(level, h) {
			candidates[key] = append(candidates[key], h)
		}
	}
	var order []string
	groups := map[string][][2]*holding{}
	for _, h := range added {
		key := h.fingerprint() + level.same(h)
		if len(candidates[key]) == 0 || listedPlace(candidates[key][0]) == listedPlace(h) {
			continue
		}
		twin := candidates[key][0]
		group := listedPlace(h) + level.id(twin)
		if groups[group] == nil {
			order = append(order, group)
		}
		groups[group], candidates[key] = append(groups[group], [2]*holding{h, twin}), candidates[key][1:]
	}
	for _, group := range order {
		pairs := groups[group]
		if 2*len(pairs) <= sizes[listedPlace(pairs[0][0])] {
			continue
		}
		for _, pair := range pairs {
			pair[0].paired, pair[1].paired = true, true
		}
		found := d.describeDuplicate(level, pairs[0][0], pairs[0][1], len(pairs))
		e.report.Duplicates = append(e.report.Duplicates, found)
		e.warn(pairs[0][0].line, "probably_duplicate", found.Message)
	}
}

func (d *division) describeDuplicate(level duplicateLevel, listed, stored *holding, homes int) Duplicate {
	offer := &Renaming{PlaceType: level.placeType, PlaceID: level.id(stored),
		From: stored.site.estate.Name + level.label(stored), To: listed.site.estate.Name + level.label(listed)}
	from, to := stored.site.estate, listed.site.estate
	moves := from.AreaCode != to.AreaCode && to.AreaCode != d.street
	if moves {
		offer.From, offer.To = stored.site.community+offer.From, listed.site.community+offer.To
	}
	found, advice := Duplicate{Homes: homes}, ""
	switch {
	case !d.caller.Covers(from.AreaCode):
		offer.From, advice = "本社区以外的一个小区", "；小区改归本社区的，请联系街道划转"
	case stored.retired:
		offer.From = "已注销的" + offer.From
	case from.ID == to.ID:
		found.Offer = offer
		offer.Building, offer.Unit, offer.Room = listed.place.Building, listed.place.Unit, listed.place.Room
	case level.placeType != "estate" || !listed.site.fresh || stored.site.lines != nil || !moves && from.Name == to.Name:
		advice = "；请核对表格里的社区和小区名称"
	case slices.ContainsFunc(d.fresh, func(a model.Area) bool { return a.Code == to.AreaCode }):
		advice = "；系统里尚无" + listed.site.community + "，请先让管理员在“辖区”里增加这个社区或者给原社区改名，再重新核对"
	default:
		if found.Offer = offer; moves {
			offer.AreaCode = to.AreaCode
		}
		if from.Name != to.Name {
			offer.Name = to.Name
		}
	}
	subject := offer.To
	if level.placeType != "property" {
		subject += fmt.Sprintf("有 %d 户", homes)
	}
	found.Message = fmt.Sprintf("%s的产权人和面积与%s相同，存入后可能重复%s", subject, offer.From, advice)
	return found
}
