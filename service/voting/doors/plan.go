package doors

import (
	"context"
	"fmt"
	"slices"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/rule/vote"
)

// State is a home's status in the door plan (楼栋户图). It never reveals a choice.
type State string

// The states of a home on the door plan (楼栋户图) of a vote. If several apply, the first listed wins.
const (
	TookPart    State = "took_part"
	Unconfirmed State = "unconfirmed" // A paper ballot is pending, as when it awaits its second check.
	Visited     State = "visited"     // The latest visit had any result other than nobody at home.
	NobodyHome  State = "nobody_home" // Nobody was at home at the latest visit.
	Delivered   State = "delivered"   // The ballot was handed over, put in the letterbox, mailed, or opened on the phone.
	Untouched   State = "none"
)

// Plan is the door plan (楼栋户图) of a motion: the homes of one or several buildings, by stairwell and floor.
type Plan struct {
	Building  string   `json:"building"`
	Buildings []string `json:"buildings" doc:"the buildings that the caller may request, in door-to-door order"`
	Units     []Unit   `json:"units"`
}

// Unit is a stairwell (单元) in the grid of homes that shows who has voted (楼栋户图). Its floors are listed top floor first.
type Unit struct {
	Building string  `json:"building"`
	Unit     string  `json:"unit"`
	Floors   []Floor `json:"floors" doc:"the stairwell's floors, top floor first"`
}

// Floor is one floor of a stairwell in the grid of homes that shows who has voted (楼栋户图). Homes whose floor is unknown
// are grouped in a last Floor without a number.
type Floor struct {
	Floor *int   `json:"floor" nullable:"true" doc:"the floor number; null for the group of homes whose floor is unknown"`
	Homes []Home `json:"homes"`
}

// Home is a home on the voter roll, as shown in the door plan (楼栋户图).
type Home struct {
	PropertyID string            `json:"property_id"`
	Label      string            `json:"label"`
	State      State             `json:"state" enum:"@door_state" doc:"the home's state in the vote; it never reveals the voter's choice"`
	VoterID    string            `json:"voter_id" doc:"the id of the home's voter, used to record a visit; homes of one owner have the same id"`
	Visit      model.VisitResult `json:"visit,omitempty" enum:"@visit" doc:"the result of the latest visit"`
	Conflict   bool              `json:"conflict,omitempty" doc:"true if a paper ballot differs from the ballot on the phone and awaits the owner's decision"`
	Delivered  bool              `json:"delivered,omitempty" doc:"true if the ballot was delivered, even if state shows a visit"`
}

type doorRow struct {
	PropertyID, Label, VoterID string
	Building, Unit             string
	Floor                      *int
	Choice                     vote.Choice
	Unconfirmed                int
	OpenConflict               int
	Delivered                  int64
	Visit                      model.VisitResult
}

const (
	buildingsOfRoll  = "SELECT building FROM roll_properties WHERE motion_id = ? GROUP BY building ORDER BY MIN(position)"
	doorsOfBuildings = `SELECT h.property_id, h.label, h.voter_id, h.building, h.unit, p.floor, v.choice, v.unconfirmed,
v.open_conflict,
(SELECT COUNT(*) FROM deliveries d WHERE d.motion_id = h.motion_id AND d.voter_id = h.voter_id
AND ` + atDoor + `) AS delivered,
COALESCE((SELECT x.result FROM door_visits x WHERE x.motion_id = h.motion_id AND x.voter_id = h.voter_id
ORDER BY x.at DESC, x.id DESC LIMIT 1), '') AS visit
FROM roll_properties h JOIN roll_voters v ON v.motion_id = h.motion_id AND v.id = h.voter_id
LEFT JOIN properties p ON p.id = h.property_id
WHERE h.motion_id = ? AND h.building IN ? ORDER BY h.position`
)

// AllBuildings is the building argument that makes Service.Plan return all buildings that the caller may see.
const AllBuildings = "*"

// Plan returns the door plan (楼栋户图) of one building of a motion, among those that the caller may see. An empty building
// selects the first, and AllBuildings selects them all. Homes that are not on the voter roll are omitted.
func (s *Service) Plan(ctx context.Context, caller model.Caller, m *model.Motion, building string) (*Plan, error) {
	reach, err := s.GridBuildings(ctx, caller, m)
	if err != nil {
		return nil, err
	}
	db := s.DB.Read(ctx)
	plan := &Plan{Building: building}
	if err := db.Raw(buildingsOfRoll, m.ID).Scan(&plan.Buildings).Error; err != nil {
		return nil, fmt.Errorf("find the buildings of motion %s: %w", m.ID, err)
	}
	if reach != nil {
		plan.Buildings = slices.DeleteFunc(plan.Buildings, func(b string) bool { return !slices.Contains(reach, b) })
	}
	asked := []string{building}
	switch {
	case len(plan.Buildings) == 0 && (building == "" || building == AllBuildings):
		return plan, nil
	case building == AllBuildings:
		plan.Building, asked = "", plan.Buildings
	case building == "":
		plan.Building, asked = plan.Buildings[0], plan.Buildings[:1]
	case !slices.Contains(plan.Buildings, building):
		return nil, fault.InvalidField("query.building", "名册上没有这一栋，或者不在您的网格内")
	}
	var rows []doorRow
	if err := db.Raw(doorsOfBuildings, m.ID, asked).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("list the doors of motion %s: %w", m.ID, err)
	}
	for i := range rows {
		plan.addDoor(&rows[i])
	}
	for _, u := range plan.Units {
		slices.SortStableFunc(u.Floors, func(a, b Floor) int { return topFirst(a.Floor, b.Floor) })
	}
	return plan, nil
}

func topFirst(a, b *int) int {
	switch {
	case a == nil && b == nil:
		return 0
	case a == nil:
		return 1
	case b == nil:
		return -1
	}
	return *b - *a
}

func (p *Plan) addDoor(r *doorRow) {
	u := slices.IndexFunc(p.Units, func(u Unit) bool { return u.Building == r.Building && u.Unit == r.Unit })
	if u < 0 {
		u = len(p.Units)
		p.Units = append(p.Units, Unit{Building: r.Building, Unit: r.Unit})
	}
	unit := &p.Units[u]
	f := slices.IndexFunc(unit.Floors, func(f Floor) bool {
		return f.Floor == nil && r.Floor == nil || f.Floor != nil && r.Floor != nil && *f.Floor == *r.Floor
	})
	if f < 0 {
		f = len(unit.Floors)
		unit.Floors = append(unit.Floors, Floor{Floor: r.Floor})
	}
	unit.Floors[f].Homes = append(unit.Floors[f].Homes, Home{
		PropertyID: r.PropertyID, Label: r.Label, VoterID: r.VoterID, State: r.doorState(), Visit: r.Visit,
		Conflict: r.OpenConflict > 0, Delivered: r.Delivered > 0,
	})
}

func (r *doorRow) doorState() State {
	switch {
	case r.Choice.TakesPart():
		return TookPart
	case r.Unconfirmed > 0:
		return Unconfirmed
	case r.Visit == model.NobodyHome:
		return NobodyHome
	case r.Visit != "":
		return Visited
	case r.Delivered > 0:
		return Delivered
	default:
		return Untouched
	}
}
