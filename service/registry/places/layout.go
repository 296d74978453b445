package places

import (
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	rule "gongdi/model/rule/roster"
	"gongdi/service/registry"
)

// position is a place's parent and its label within that parent: a room in a stairwell, or a stairwell in a building.
type position struct {
	ParentID string `json:"parent_id"` // the parent's id; empty for a building
	Label    string `json:"label"`
}

// node is a building, stairwell or home.
type node struct {
	ID       string
	Level    model.PlaceType
	Position position `gorm:"embedded"`
	Floor    *int
	Living   bool // the place is, or contains, a home that is not retired

	stored *rule.Home // the place's address in the database; nil for a new place
}

// layout is the tree of an estate's buildings, stairwells and homes. It is changed in memory and then saved.
type layout struct {
	estateID string
	nodes    []*node // in the order in which they are saved
	byID     map[string]*node
}

const placesOfEstate = `SELECT p.id, 'home' AS level, p.unit_id AS parent_id, p.room AS label, p.floor, ` +
	registry.NotRetired + ` AS living FROM properties p WHERE p.estate_id = @id
UNION ALL SELECT id, 'unit', building_id, label, NULL, 0 FROM units WHERE estate_id = @id
UNION ALL SELECT id, 'building', '', label, NULL, 0 FROM buildings WHERE estate_id = @id ORDER BY 1`

func readLayout(tx *gorm.DB, estateID string) (*layout, error) {
	l := &layout{estateID: estateID, byID: map[string]*node{}}
	if err := tx.Raw(placesOfEstate, map[string]any{"id": estateID}).Scan(&l.nodes).Error; err != nil {
		return nil, fmt.Errorf("read the places of estate %s: %w", estateID, err)
	}
	for _, n := range l.nodes {
		l.byID[n.ID] = n
	}
	for _, n := range l.nodes {
		address := l.addressOf(n)
		n.stored = &address
		for above := l.parentOf(n); n.Living && above != nil; above = l.parentOf(above) {
			above.Living = true
		}
	}
	return l, nil
}

func (l *layout) parentOf(n *node) *node { return l.byID[n.Position.ParentID] }

func (l *layout) addressOf(n *node) (address rule.Home) {
	for ; n != nil; n = l.parentOf(n) {
		switch n.Level {
		case model.PlaceHome:
			address.Room = n.Position.Label
		case model.PlaceUnit:
			address.Unit = n.Position.Label
		default:
			address.Building = n.Position.Label
		}
	}
	return address
}

var normalizers = map[model.PlaceType]func(string) string{
	model.PlaceHome: rule.Room, model.PlaceUnit: rule.Unit, model.PlaceBuilding: rule.Building,
}

// findAll returns the places, such as buildings or stairwells, with the given parent and normalised label. There may be
// several, because older releases stored other spellings of a label.
func (l *layout) findAll(at position) (found []*node) {
	for _, n := range l.nodes {
		normalize := normalizers[n.Level]
		if n.Position.ParentID == at.ParentID && normalize(n.Position.Label) == normalize(at.Label) {
			found = append(found, n)
		}
	}
	return found
}

func (l *layout) findOrAdd(level model.PlaceType, at position) *node {
	if found := l.findAll(at); len(found) > 0 {
		return found[0]
	}
	n := &node{ID: store.NewID(), Level: level, Position: at}
	l.nodes, l.byID[n.ID] = append(l.nodes, n), n
	return n
}

// setPosition gives a home, building or stairwell its new position in a renumbering. It also moves the node to the end
// of the saving order, so that a unique label is freed before another node reuses it.
func (l *layout) setPosition(n *node, to position) {
	n.Position = to
	l.nodes = append(slices.DeleteFunc(l.nodes, func(other *node) bool { return other == n }), n)
}

// save writes every place that is new or whose address has changed, and returns the former labels.
func (l *layout) save(tx *gorm.DB) (former []model.FormerLabel, _ error) {
	for _, n := range l.nodes {
		if was := n.stored; was != nil {
			if *was == l.addressOf(n) {
				continue
			}
			former = append(former, model.FormerLabel{PlaceType: n.Level, PlaceID: n.ID, EstateID: l.estateID,
				Building: was.Building, Unit: was.Unit, Room: was.Room, Label: was.Label()})
		}
		if err := l.saveNode(tx, n); err != nil {
			return nil, fmt.Errorf("store the label of %s %s: %w", n.Level, n.ID, err)
		}
	}
	return former, registry.OutdateOrder(tx, l.estateID)
}

func (l *layout) saveNode(tx *gorm.DB, n *node) error {
	label, parentID := n.Position.Label, n.Position.ParentID
	key := registry.SortKey(label, registry.LabelKeyLimit)
	switch {
	case n.Level == model.PlaceHome:
		address := l.addressOf(n)
		return tx.Exec("UPDATE properties SET building_id = ?, unit_id = ?, room = ?, label = ?, sort_key = ? WHERE id = ?",
			l.parentOf(n).Position.ParentID, parentID, label, address.Label(),
			registry.HomeSortKey(address, n.Floor), n.ID).Error
	case n.stored != nil:
		return tx.Exec("UPDATE "+tables[n.Level]+" SET label = ?, sort_key = ? WHERE id = ?", label, key, n.ID).Error
	case n.Level == model.PlaceUnit:
		return tx.Create(&model.Unit{ID: n.ID, EstateID: l.estateID, BuildingID: parentID, Label: label, SortKey: key}).Error
	}
	return tx.Create(&model.Building{ID: n.ID, EstateID: l.estateID, Label: label, SortKey: key}).Error
}
