package roster

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	rule "gongdi/model/rule/roster"
)

var saysUnit = regexp.MustCompile(`单元|[0-9a-zA-Z]-[0-9]{3}`)

// carriedPlace holds the address parts that a row of an owners' list inherits from the rows above: the community,
// estate, building and stairwell. People often write such a value once and leave the cells below it empty. Floors,
// owners and areas are never inherited.
//
// A row that changes to another community inherits no estate. A row that changes from one named estate to another
// inherits nothing.
//
// Some tables write the same building or stairwell again in the next row. In such a table, an empty cell does not mean
// "as above", so only a value from a heading is inherited.
//
// A stairwell is inherited only within its building, and not by rows marked as shops, garages and the like, which often
// have none. A row marked as a parking space (车位) inherits no building.
type carriedPlace struct {
	community, estate string
	sheetEstate       string    // the sheet's estate, for rows with no estate named above them
	home              rule.Home // the building and stairwell as written in the cells
	entered           bool      // home was set by a section heading or a heading above the table's columns
	buildingRepeated  bool
	unitRepeated      bool
	lastBuilding      string // the building cell of the row above; empty if that cell was empty
	lastUnit          string
}

// enterSection applies the community, estate, building and stairwell that a section heading names to the rows that
// follow.
func (c *carriedPlace) enterSection(p place) {
	c.community = cmp.Or(p.community, c.community)
	if p.estate != "" && p.estate != cmp.Or(c.estate, c.sheetEstate) {
		c.estate, c.home = p.estate, rule.Home{}
	}
	switch {
	case p.home.Building != "":
		c.home = p.home
	case p.home.Unit != "":
		c.home.Unit = p.home.Unit
	case p.estate != "":
		return // only a repeated page title
	}
	c.entered, c.lastBuilding, c.lastUnit = true, "", ""
}

// completeRecord fills a row's empty address cells from the rows above, and remembers the row's values for the rows
// below.
func (c *carriedPlace) completeRecord(r *record, hasBuilding bool) {
	c.carryPlace(r)
	said := r.text[building]
	if said == "" {
		c.lastBuilding = ""
		if c.home.Building != "" && (!hasBuilding || c.entered || !c.buildingRepeated) && takesBuilding(r) {
			r.text[building] = c.home.Building
			r.carried = r.carried || hasBuilding && !c.entered
			r.headed = !hasBuilding || c.entered
		}
	} else {
		c.buildingRepeated = c.buildingRepeated || said == c.lastBuilding && !r.merged[building]
		c.lastBuilding = said
		if said != c.home.Building {
			c.home, c.entered, c.lastUnit = rule.Home{Building: said}, false, ""
		}
	}
	c.carryUnit(r)
}

func (c *carriedPlace) carryPlace(r *record) {
	moved := r.text[community] != "" && c.community != "" && r.text[community] != c.community
	if r.text[estate] == "" && !moved {
		r.text[estate] = c.estate
	} else if r.text[estate] != c.estate {
		if c.estate != "" {
			*c = carriedPlace{sheetEstate: c.sheetEstate, buildingRepeated: c.buildingRepeated, unitRepeated: c.unitRepeated}
		}
		c.estate = r.text[estate]
	}
	r.text[community] = cmp.Or(r.text[community], c.community)
	c.community = r.text[community]
}

func (c *carriedPlace) carryUnit(r *record) {
	said := r.text[unit]
	if said != "" {
		c.unitRepeated = c.unitRepeated || said == c.lastUnit && !r.merged[unit]
		c.lastUnit, c.home.Unit = said, said
		return
	}
	c.lastUnit = ""
	within := r.text[building] == c.home.Building && takesBuilding(r) && !saysUnit.MatchString(rule.Compact(r.text[room]))
	if within && c.home.Unit != "" && (c.entered || !c.unitRepeated) && isDwelling(r) {
		r.text[unit] = c.home.Unit
		r.carried = r.carried || !c.entered
	}
}

// takesBuilding reports whether a row may inherit the building from the rows above. It may not if its room or address
// cell has a word for a building, such as 栋, or the word 车位 (parking space), or if its use cell says parking.
func takesBuilding(r *record) bool {
	label := rule.Fold(r.text[room] + r.text[address])
	return !strings.ContainsAny(label, "栋幢座#") && !strings.Contains(label, "号楼") &&
		!strings.Contains(label, "车位") && rule.UseOf(r.text[use]) != rule.Parking
}

func isDwelling(r *record) bool {
	dwellings := []rule.Use{"", rule.Residential, rule.Mixed}
	return slices.Contains(dwellings, rule.UseOf(r.text[use])) && !strings.ContainsAny(r.text[room], "商铺门面店车库储")
}
