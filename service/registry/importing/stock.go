package importing

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	rule "gongdi/model/rule/roster"
	"gongdi/service/registry"
	"gongdi/service/registry/heads"
)

// storedEstate holds the stored homes, buildings and stairwells of an estate, with just the data needed to compare them
// with an imported list.
type storedEstate struct {
	id        string
	homes     map[string]*storedHome // keyed by rule.Key of the address
	byID      map[string]*storedHome
	buildings map[string]string // building ids, keyed by label
	units     map[[2]string]string

	newBuildings []model.Building // added by addPlace
	newUnits     []model.Unit
}

// storedHome holds the data of a home in the registry that is needed to compare it with an imported owners' list. The
// flag "said" is true if the list contains the home and the home is not retired.
type storedHome struct {
	ID, Building, Unit, Room string
	BuildingID, UnitID       string
	SortKey, LabelPrinted    string
	Floor                    *int
	Retired                  bool
	Edited                   bool // edited by hand, or changed and an owner has died; may differ from its last row
	IsNoCommonRoom           bool // a clerk's latest answer says that it is no common room
	ListDigest               string
	Use                      model.Use `gorm:"column:property_use"`
	Area                     *quantity.Area
	Tenure                   model.Tenure
	Incomplete               string
	names                    []string // HMACs of the owners' names
	owners                   []heads.Owner
	withoutDocument          int // owners whose ID number's last six characters are unknown, except the developer
	said                     bool
	replaced                 bool // the home was generated from an outline and this import deletes it
}

func (h *storedHome) place() rule.Home {
	return rule.Home{Building: h.Building, Unit: h.Unit, Room: h.Room}
}
func (h *storedHome) label() string { return h.place().Label() }

func (h *storedHome) addOwner(o *model.Owner) {
	h.names = append(h.names, o.NameIndex)
	h.owners = append(h.owners, registry.NewHeadsOwner(o))
	if o.DocumentTailIndex == "" && !h.Tenure.Developer() {
		h.withoutDocument++
	}
}

const (
	stockBuildings = "SELECT id, label FROM buildings WHERE estate_id = ?"
	stockUnits     = `SELECT u.id, b.label AS building, u.label FROM units u JOIN buildings b ON b.id = u.building_id
WHERE u.estate_id = ?`
	stockHomes = `SELECT p.id, b.label AS building, u.label AS unit, p.room, p.list_digest, p.property_use, p.area,
p.tenure, p.incomplete, p.building_id, p.unit_id, p.sort_key, p.retired_at IS NOT NULL AS retired,
p.floor, p.label_printed, COALESCE((SELECT NOT a.yes FROM roll_answers a WHERE a.property_id = p.id
AND a.kind = 'common_room' ORDER BY a.number DESC LIMIT 1), 0) AS is_no_common_room,
EXISTS (SELECT 1 FROM property_changes c WHERE c.property_id = p.id AND (c.import_id = '' OR EXISTS
(SELECT 1 FROM endings n JOIN deaths d ON d.ending_id = n.id WHERE n.page_id = p.id) OR EXISTS
(SELECT 1 FROM owners o JOIN deaths d ON d.owner_id = o.id WHERE o.property_id = p.id))) AS edited
FROM properties p JOIN buildings b ON b.id = p.building_id JOIN units u ON u.id = p.unit_id WHERE p.estate_id = ?`
	stockNumbers = `SELECT o.property_id, o.document_index, o.document_tail_index, o.name_index, o.kind
FROM owners o JOIN properties p ON p.id = o.property_id
WHERE p.estate_id = ? ORDER BY o.property_id, o.position`
)

func readStoredEstate(tx *gorm.DB, estateID string) (*storedEstate, error) {
	st := &storedEstate{id: estateID, homes: map[string]*storedHome{}, buildings: map[string]string{},
		units: map[[2]string]string{}}
	var labels []struct{ ID, Building, Label string }
	if err := tx.Raw(stockBuildings, estateID).Scan(&labels).Error; err != nil {
		return nil, fmt.Errorf("read buildings: %w", err)
	}
	for _, b := range labels {
		st.buildings[b.Label] = b.ID
	}
	for _, b := range labels { // also index old labels by their normalised form: 2-01栋 as 2-1栋
		if word := rule.Building(b.Label); st.buildings[word] == "" {
			st.buildings[word] = b.ID
		}
	}
	labels = nil
	if err := tx.Raw(stockUnits, estateID).Scan(&labels).Error; err != nil {
		return nil, fmt.Errorf("read units: %w", err)
	}
	for _, u := range labels {
		st.units[[2]string{u.Building, u.Label}] = u.ID
	}
	for _, u := range labels {
		if at := [2]string{rule.Building(u.Building), rule.Unit(u.Label)}; st.units[at] == "" {
			st.units[at] = u.ID
		}
	}
	return st, st.readHomes(tx)
}

func (st *storedEstate) readHomes(tx *gorm.DB) error {
	var homes []storedHome
	if err := tx.Raw(stockHomes, st.id).Scan(&homes).Error; err != nil {
		return fmt.Errorf("read homes: %w", err)
	}
	st.byID = make(map[string]*storedHome, len(homes))
	slices.SortFunc(homes, func(a, b storedHome) int { return strings.Compare(a.ID, b.ID) })
	for i := range homes {
		h := &homes[i]
		st.byID[h.ID] = h
		key := rule.Key(h.Building, h.Unit, h.Room)
		if first := st.homes[key]; first != nil && first.Retired {
			st.homes[key+"/"+first.ID] = first
		} else if first != nil { // stored twice, as 101 and 0101: rows match the first active one
			key += "/" + h.ID
		}
		st.homes[key] = h
	}
	var numbers []model.Owner
	if err := tx.Raw(stockNumbers, st.id).Scan(&numbers).Error; err != nil {
		return fmt.Errorf("read owners: %w", err)
	}
	for _, n := range numbers {
		if h := st.byID[n.PropertyID]; h != nil {
			h.addOwner(&n)
		}
	}
	return nil
}

// addPlace adds the building and stairwell of an address in memory, unless they exist, and returns their ids. A home
// without a stairwell is put into one with an empty label.
func (st *storedEstate) addPlace(p rule.Home) (buildingID, unitID string) {
	if st.buildings[p.Building] == "" {
		st.buildings[p.Building] = store.NewID()
		st.newBuildings = append(st.newBuildings, model.Building{
			ID: st.buildings[p.Building], EstateID: st.id, Label: p.Building,
			SortKey: registry.SortKey(p.Building, registry.LabelKeyLimit),
		})
	}
	at := [2]string{p.Building, p.Unit}
	if st.units[at] == "" {
		st.units[at] = store.NewID()
		st.newUnits = append(st.newUnits, model.Unit{
			ID: st.units[at], EstateID: st.id, BuildingID: st.buildings[p.Building], Label: p.Unit,
			SortKey: registry.SortKey(p.Unit, registry.LabelKeyLimit),
		})
	}
	return st.buildings[p.Building], st.units[at]
}

// insertPlaces stores the buildings and stairwells that addPlace has added.
func (st *storedEstate) insertPlaces(tx *gorm.DB) error {
	if err := store.InsertAll(tx, st.newBuildings); err != nil {
		return fmt.Errorf("add buildings: %w", err)
	}
	return store.InsertAll(tx, st.newUnits)
}

// count accumulates an estate's statistics for the import report. A home that lacks a floor area or an owner, or has an
// invalid ID number, counts as incomplete and adds nothing to the area or the voters.
type count struct {
	complete     int
	voting       []heads.Home // the complete homes, except common rooms and the developer's
	hasDeveloper bool
	area         quantity.Area
	incomplete   int

	withoutDocument int
}

func (c *count) addStocked(h *storedHome) {
	c.withoutDocument += h.withoutDocument
	if h.Incomplete != "" || h.Area == nil {
		c.incomplete++
		return
	}
	c.complete++
	c.area += *h.Area
	if h.Tenure.Developer() {
		c.hasDeveloper = true
	} else if h.Use != model.UseCommon {
		c.voting = append(c.voting, heads.Home{ID: h.ID, Owners: h.owners})
	}
}

// countHeads returns the number of voters that the list shows, without the answers to questions of the roll.
func (c *count) countHeads() int {
	keys := slicex.Set(slices.Collect(maps.Values(heads.GroupByList(c.voting))))
	if c.hasDeveloper {
		return len(keys) + 1
	}
	return len(keys)
}

func (c *count) addRow(p *model.Property, owners []model.Owner) {
	h := storedHome{ID: p.ID, Area: p.Area, Tenure: p.Tenure, Incomplete: p.Incomplete, Use: p.Use}
	for _, o := range owners {
		h.addOwner(&o)
	}
	c.addStocked(&h)
}

func (c *count) toFigures(site *listedEstate, stored bool) EstateFigures {
	f := EstateFigures{
		Name: site.estate.Name, Community: site.community, Properties: c.complete, Area: c.area,
		Heads: c.countHeads(), Incomplete: c.incomplete, WithoutDocument: c.withoutDocument,
	}
	if stored || !site.fresh {
		f.ID = site.estate.ID
	}
	return f
}
