package votingtest

import (
	"fmt"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
)

// Home describes one property in a test. By default it is a dwelling with a registered area of 80.00 m² and an owner of
// its own.
type Home struct {
	At         string // "1-2-301" is 1栋2单元301
	Area       quantity.Area
	Source     model.AreaSource
	Use        model.Use
	Tenure     model.Tenure
	Owners     []string // Owner names; a name that starts with "?" has no document number.
	Incomplete string
}

const UnknownArea quantity.Area = -1

// Nobody is the value of Home.Owners for a home whose owner is unknown.
var Nobody = []string{}

// estate is an estate that a test has built in the registry. Every owner is a resident bound to each of their homes.
type estate struct {
	o          *Office
	ID         string
	Buildings  map[string]string
	Units      map[string]string
	Properties map[string]string            // Property ids by address, such as "1-2-301".
	owners     map[string]map[string]string // Owner ids by address and name.
	People     map[string]model.Caller      // Residents by name.
	first      map[string]string            // The first owner's name by address.
}

// Build creates an estate with the given homes.
func (o *Office) Build(homes ...Home) *estate {
	o.T.Helper()
	e := &estate{
		o: o, ID: store.NewID(), Buildings: map[string]string{}, Units: map[string]string{}, Properties: map[string]string{},
		owners: map[string]map[string]string{}, People: map[string]model.Caller{}, first: map[string]string{},
	}
	o.Insert(&model.Estate{ID: e.ID, AreaCode: CommunityCode, Name: "测试小区" + e.ID, CreatedAt: Start})
	e.Add(homes...)
	return e
}

// Flats returns n homes in one stairwell, 1-1-1 to 1-1-n.
func Flats(n int) []Home {
	homes := make([]Home, 0, n)
	for i := range n {
		homes = append(homes, Home{At: fmt.Sprintf("1-1-%d", i+1)})
	}
	return homes
}

// Add adds homes to the registry. It also works after a voter roll was frozen.
func (e *estate) Add(homes ...Home) {
	e.o.T.Helper()
	var rows struct {
		buildings  []model.Building
		units      []model.Unit
		properties []model.Property
		owners     []model.Owner
		bindings   []model.Binding
	}
	for _, h := range homes {
		building, unit, room := places(h.At)
		if e.Buildings[building] == "" {
			e.Buildings[building] = store.NewID()
			rows.buildings = append(rows.buildings, model.Building{ID: e.Buildings[building], EstateID: e.ID, Label: building,
				SortKey: building})
		}
		if e.Units[building+unit] == "" {
			e.Units[building+unit] = store.NewID()
			rows.units = append(rows.units, model.Unit{
				ID: e.Units[building+unit], EstateID: e.ID, BuildingID: e.Buildings[building], Label: unit, SortKey: unit,
			})
		}
		p := e.property(h, building, unit, room)
		rows.properties = append(rows.properties, p)
		owners, bindings := e.owned(h, p.ID)
		rows.owners, rows.bindings = append(rows.owners, owners...), append(rows.bindings, bindings...)
	}
	e.o.Insert(rows.buildings, rows.units, rows.properties, rows.owners, rows.bindings)
}

func places(at string) (building, unit, room string) {
	parts := strings.Split(at, "-")
	return parts[0] + "栋", parts[1] + "单元", parts[2]
}

func (e *estate) property(h Home, building, unit, room string) model.Property {
	p := model.Property{
		ID: store.NewID(), EstateID: e.ID, BuildingID: e.Buildings[building], UnitID: e.Units[building+unit],
		Room: room, Label: building + unit + room, Use: h.Use, AreaSource: h.Source, Tenure: h.Tenure,
		Incomplete: h.Incomplete, CreatedAt: Start, UpdatedAt: Start,
	}
	var numbers [3]int
	_, err := fmt.Sscanf(h.At, "%d-%d-%d", &numbers[0], &numbers[1], &numbers[2])
	e.o.Must(err)
	p.SortKey = fmt.Sprintf("%06d", numbers)
	if p.Use == "" {
		p.Use = model.UseResidential
	}
	if h.Area == 0 {
		h.Area = 8000
	}
	if h.Area != UnknownArea {
		p.Area = &h.Area
		if h.Source == "" {
			p.AreaSource = model.AreaRegistered
		}
	}
	e.Properties[h.At] = p.ID
	return p
}

func (e *estate) owned(h Home, propertyID string) ([]model.Owner, []model.Binding) {
	if h.Owners == nil {
		h.Owners = []string{"owner of " + h.At}
	}
	e.owners[h.At] = map[string]string{}
	var owners []model.Owner
	var bindings []model.Binding
	for i, name := range h.Owners {
		o := model.Owner{ID: store.NewID(), PropertyID: propertyID, Position: i + 1, Kind: model.OwnerPerson,
			NameMasked: "某" + fmt.Sprint(i)}
		if !strings.HasPrefix(name, "?") {
			o.DocumentIndex = "index of " + name
		}
		owners = append(owners, o)
		e.owners[h.At][name] = o.ID
		if i == 0 {
			e.first[h.At] = name
		}
		bindings = append(bindings, e.Binding(e.Person(name), h.At, model.RelationOwner, o.ID))
	}
	return owners, bindings
}

// Person returns the resident with the given name, creating one on first use.
func (e *estate) Person(name string) model.Caller {
	if _, known := e.People[name]; !known {
		e.People[name] = model.Caller{Kind: model.ResidentSession, ID: store.NewID()}
	}
	return e.People[name]
}

// Of returns the first owner of the home at the given address.
func (e *estate) Of(at string) model.Caller { return e.People[e.first[at]] }

func (e *estate) Binding(who model.Caller, at string, relation model.Relation, ownerID string) model.Binding {
	return model.Binding{
		ID: store.NewID(), ResidentID: who.ID, PropertyID: e.Properties[at], EstateID: e.ID, OwnerID: ownerID,
		Relation: relation, Status: model.BindingVerified, Proof: model.ProofDocument, CreatedAt: Start,
	}
}

// Bind binds the named resident to a home without linking them to an entry of the owners' list.
func (e *estate) Bind(name, at string, relation model.Relation) model.Caller {
	e.o.T.Helper()
	e.o.Insert([]model.Binding{e.Binding(e.Person(name), at, relation, "")})
	return e.People[name]
}

// Sell transfers a home to a buyer, as the registry does, and returns the buyer.
func (e *estate) Sell(at, buyer string) model.Caller {
	e.o.T.Helper()
	e.o.Exec(`INSERT INTO former_owners (owner_id, resident_id, property_id, name, proof, lost_at)
SELECT owner_id, resident_id, property_id, '', proof, ? FROM bindings WHERE property_id = ? AND owner_id <> ''
AND status = 'verified' AND relation = 'owner'`, e.o.Time.Now(), e.Properties[at])
	e.o.Exec(`UPDATE bindings SET status = 'pending', owner_id = '' WHERE property_id = ? AND owner_id <> ''
AND status = 'verified' AND relation = 'owner'`, e.Properties[at])
	e.o.Exec("DELETE FROM owners WHERE property_id = ?", e.Properties[at])
	owners, bindings := e.owned(Home{At: at, Owners: []string{buyer}}, e.Properties[at])
	e.o.Insert(owners, bindings)
	return e.People[buyer]
}

// Insert inserts rows into the database. A slice may be empty.
func (o *Office) Insert(rows ...any) {
	o.T.Helper()
	o.Must(store.Tx(o.Ctx, o.Store, func(tx *gorm.DB) error {
		for _, r := range rows {
			if err := tx.CreateInBatches(r, 200).Error; err != nil {
				return err
			}
		}
		return nil
	}))
}

func (o *Office) Exec(statement string, args ...any) {
	o.T.Helper()
	o.Must(store.Tx(o.Ctx, o.Store, func(tx *gorm.DB) error { return tx.Exec(statement, args...).Error }))
}
