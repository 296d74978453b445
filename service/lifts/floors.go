package lifts

import (
	"context"
	"regexp"
	"strconv"
)

// MissingFloor is a home without a floor in the registry.
type MissingFloor struct {
	PropertyID string `json:"property_id"`
	Label      string `json:"label"`
	Proposed   *int   `json:"proposed_floor" nullable:"true" doc:"from the room number; null where that does not say"`
}

// ListMissingFloors proposes floors for a stairwell's homes, for a clerk to confirm. It stores nothing.
func (s *Service) ListMissingFloors(ctx context.Context, unitID string) ([]MissingFloor, error) {
	homes, err := homesOf(s.DB.Read(ctx), unitID)
	return proposeFloors(homes), err
}

func proposeFloors(homes []home) (missing []MissingFloor) {
	// Where no number is below 1000, the first digit is the stairwell's or the building's.
	beginsLow := false
	for _, h := range homes {
		if floor := floorInRoom(h.Room); floor != nil && *floor < 10 {
			beginsLow = true
		}
	}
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
