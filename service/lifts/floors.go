package lifts

import (
	"context"
	"regexp"
	"slices"
	"strconv"

	"gongdi/internal/slicex"
)

// MissingFloor is a home without a floor in the registry.
type MissingFloor struct {
	PropertyID string `json:"property_id"`
	Label      string `json:"label"`
	Proposed   *int   `json:"proposed_floor" nullable:"true" doc:"the floor suggested by the room number; null if the room number does not indicate one"`
}

// Door is a home with its room number and floor in its stairwell.
type Door struct {
	PropertyID  string `json:"property_id"`
	Label       string `json:"label"`
	Room        string `json:"room" doc:"the home's label without the building and stairwell" example:"602"`
	Floor       *int   `json:"floor" nullable:"true" doc:"the home's floor, counted from the entrance; null if the registry has none" example:"6"`
	Proposed    *int   `json:"proposed_floor,omitempty" doc:"the floor suggested by the room number, if the registry has none; not used to compute shares" example:"6"`
	IsAccessory bool   `json:"accessory,omitempty" doc:"true if the property is a parking space or a storage room" example:"false"`
}

// ListMissingFloors returns a stairwell's homes that have no floor in the registry, except parking spaces and
// storerooms. Where it can, it proposes a floor from the room number for a clerk to confirm. It stores nothing.
func (s *Service) ListMissingFloors(ctx context.Context, unitID string) ([]MissingFloor, error) {
	homes, err := homesOf(s.DB.Read(ctx), unitID)
	return proposeFloors(homes), err
}

// ListDoors returns the homes of a stairwell with their floors from the registry. Where the registry has none, it
// proposes a floor if it can.
func (s *Service) ListDoors(ctx context.Context, unitID string) ([]Door, error) {
	homes, err := homesOf(s.DB.Read(ctx), unitID)
	proposed := slicex.ToMap(proposeFloors(homes), func(m MissingFloor) (string, *int) { return m.PropertyID, m.Proposed })
	return slicex.Map(homes, func(h home) Door {
		return Door{PropertyID: h.ID, Label: h.Label, Room: h.Room, Floor: h.Floor,
			Proposed: proposed[h.ID], IsAccessory: h.Use.Accessory()}
	}), err
}

func proposeFloors(homes []home) (missing []MissingFloor) {
	// If no room number is below 1000, the first digit denotes the stairwell or the building.
	beginsLow := slices.ContainsFunc(homes, func(h home) bool {
		floor := floorInRoom(h.Room)
		return floor != nil && *floor < 10
	})
	for _, h := range homes {
		if h.Floor != nil || h.Use.Accessory() {
			continue
		}
		one := MissingFloor{PropertyID: h.ID, Label: h.Label}
		if beginsLow {
			one.Proposed = floorInRoom(h.Room)
		}
		missing = append(missing, one)
	}
	return missing
}

// roomWithFloor matches 301, 1202, 301A, 3-1, 3楼东 and 3东.
var roomWithFloor = regexp.MustCompile(`^0?([1-9][0-9]?)(?:[0-9]{2}[A-Z]?|-[0-9]{1,2}|-?[层楼东南西北左中右].*)[室号]?$`)

func floorInRoom(room string) *int {
	if m := roomWithFloor.FindStringSubmatch(room); m != nil {
		if floor, err := strconv.Atoi(m[1]); err == nil {
			return &floor
		}
	}
	return nil
}
