package roster

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	rule "gongdi/model/rule/roster"
)

var saysUnit = regexp.MustCompile(`单元|[0-9a-zA-Z]-[0-9]{3}`)

// carriedPlace is what the rows above leave to those below, because people write
// a building once and leave the cells under it empty.
//
// Choice: estate and community always come down. A building or stairwell comes
// down only in tables that never repeat it from one row to the next, where an
// empty cell must mean «as above»; a stairwell only within its building and
// not to shops, garages and the like, which often have none; a parking space
// takes no building from above. Floors, owners and areas never come down.
type carriedPlace struct {
	community, estate string
	sheetEstate       string    // of rows that nothing above names
	home              rule.Home // as the cells say it
	entered           bool      // by a section line or the sheet's name
	buildingRepeated  bool
	unitRepeated      bool
	lastBuilding      string // of the row above, empty when it said none
	lastUnit          string
}

// enterSection takes what a section line says.
func (c *carriedPlace) enterSection(p place) {
	if p.community != "" && p.community != c.community {
		c.community = p.community
	}
	if p.estate != "" && p.estate != cmp.Or(c.estate, c.sheetEstate) {
		c.estate, c.home = p.estate, rule.Home{}
	}
	switch {
	case p.home.Building != "":
		c.home = p.home
	case p.home.Unit != "":
		c.home.Unit = p.home.Unit
	case p.estate != "":
		return // a page's title again
	}
	c.entered, c.lastBuilding, c.lastUnit = true, "", ""
}

// completeRecord fills in what the rows above say, and remembers what this one does.
func (c *carriedPlace) completeRecord(r *record, hasBuilding bool) {
	c.carryPlace(r)
	said := r.text[building]
	if said == "" {
		c.lastBuilding = ""
		if c.home.Building != "" && (!hasBuilding || c.entered || !c.buildingRepeated) && takesBuilding(r) {
			r.text[building] = c.home.Building
			r.carried = r.carried || hasBuilding && !c.entered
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
	if r.text[community] == "" {
		r.text[community] = c.community
	}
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

// takesBuilding is false where a building from above would contradict the
// row: its room cell names one, or it is a parking space.
func takesBuilding(r *record) bool {
	label := rule.Fold(r.text[room] + r.text[address])
	return !strings.ContainsAny(label, "栋幢座#") && !strings.Contains(label, "号楼") &&
		!strings.Contains(label, "车位") && rule.UseOf(r.text[use]) != rule.Parking
}

func isDwelling(r *record) bool {
	dwellings := []rule.Use{"", rule.Residential, rule.Mixed}
	return slices.Contains(dwellings, rule.UseOf(r.text[use])) && !strings.ContainsAny(r.text[room], "商铺门面店车库储")
}
