package reporting

import (
	"cmp"
	"context"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/way"
	"gongdi/service/lifts"
)

// LedDoor is all that a stairwell's organiser (牵头人) may know of one home. A refusal looks like not yet.
type LedDoor struct {
	Room   string `json:"room" example:"302"`
	Floor  *int   `json:"floor" nullable:"true" doc:"the floor in the registry, or else the one that the door suggests" example:"3"`
	Voted  *bool  `json:"voted" nullable:"true" doc:"whether the home has a ballot that counts; null unless the vote is open, its result will list the doors, and its choices are not shown"`
	Signed *bool  `json:"signed" nullable:"true" doc:"whether the home has signed all that it must; null until the vote has passed, and for a home that need not sign"`
	Paid   *bool  `json:"paid" nullable:"true" doc:"whether the home has paid its whole bill; null until the homes are asked to pay, and for a home that need not pay"`
}

// Lead is the state of a stairwell's lift for its organiser.
type Lead struct {
	Way   *LiftWay // of the leading plan; nil if no plan is open
	Doors []LedDoor
}

// ReadLead returns which doors of a stairwell have yet to vote, to sign and to pay under its leading plan.
func (s *Service) ReadLead(ctx context.Context, unitID string) (*Lead, error) {
	db := s.DB.Read(ctx)
	ways, err := s.readLiftWays(db, "unit_id = ? AND stage = 'open'", unitID)
	if err != nil {
		return nil, err
	}
	lead := &Lead{}
	var voted map[string]bool
	if at := slices.IndexFunc(ways, func(w LiftWay) bool { return w.PlanID == w.LeadingID }); at >= 0 {
		lead.Way = &ways[at]
		if voted, err = s.listVoted(db, lead.Way.State.Vote.Motion, unitID); err != nil {
			return nil, err
		}
	}
	homes, err := s.Funds.Lifts.ListDoors(ctx, unitID)
	for _, home := range homes {
		door := LedDoor{Room: home.Room, Floor: cmp.Or(home.Floor, home.Proposed)}
		if hasVoted, isOnRoll := voted[home.PropertyID]; isOnRoll {
			door.Voted = &hasVoted
		}
		if w := lead.Way; w != nil && !w.State.HasEnded() && !w.State.IsSuspended() {
			door.Signed = w.hasSigned(home.PropertyID)
			door.Paid = w.hasPaid(home.PropertyID)
		}
		isAsked := door.Voted != nil || door.Signed != nil || door.Paid != nil
		if isAsked || !home.IsAccessory {
			lead.Doors = append(lead.Doors, door)
		}
	}
	return lead, err
}

const votedHomes = `SELECT h.property_id, v.choice IN ('agree', 'oppose', 'abstain') AS has_voted FROM properties p
CROSS JOIN roll_properties h ON h.motion_id = ? AND h.property_id = p.id
CROSS JOIN roll_voters v ON v.motion_id = h.motion_id AND v.id = h.voter_id WHERE p.unit_id = ?`

// listVoted returns, for each home of a stairwell that is on a vote's roll, whether it has taken part. It returns nil
// unless the vote's notice announces a list of doors (参与情况表). It also returns nil while counts of choices are shown,
// which is after the vote or throughout it, since a door that changes beside a count would disclose its choice.
func (s *Service) listVoted(db *gorm.DB, m *model.Motion, unitID string) (map[string]bool, error) {
	if m == nil || !m.DoorList || m.LiveTally == model.LiveFull || m.StatusAt(s.Now()) != model.StatusOpen {
		return nil, nil
	}
	rows, err := store.All[struct {
		PropertyID string
		HasVoted   bool
	}](db, "who has voted in unit "+unitID, votedHomes, m.VoteID(), unitID)
	voted := make(map[string]bool, len(rows))
	for _, row := range rows {
		voted[row.PropertyID] = row.HasVoted
	}
	return voted, err
}

// hasSigned returns nil before the vote has passed, because an early signature would disclose a wish.
func (w *LiftWay) hasSigned(propertyID string) *bool {
	home := w.State.Home(propertyID)
	if home == nil || w.Facts.Vote.State != way.Passed || w.Facts.AwaitsOldSheets || w.Facts.IsEnteredLate {
		return nil
	}
	if !home.Share.Pays() && !home.Share.Occupied {
		return nil
	}
	return new(!home.Lacks(model.LiftAgreement) && !home.Lacks(model.LiftConsent))
}

// hasPaid returns nil until an agreement or a settlement says what each home owes, because an early payment would
// disclose a pledge.
func (w *LiftWay) hasPaid(propertyID string) *bool {
	money := &w.Facts.Money
	isCollecting := w.Facts.Agreement.InForce && (money.HasAccount || money.Paid > 0)
	isOwed := isCollecting || money.SettledOn != ""
	dues := money.Homes[propertyID].Dues
	if !isOwed || dues.Asked == 0 {
		return nil
	}
	return new(dues.Open == 0)
}

// liftVolunteers selects the stairwells whose volunteer waits for a clerk. One that waits for a plan is left out,
// because it is a task already, and that task opens the same page.
const liftVolunteers = inStairwell + "FROM " + lifts.Organisers + ` x JOIN units u ON u.id = x.unit_id
JOIN buildings b ON b.id = u.building_id JOIN estates e ON e.id = u.estate_id
WHERE e.area_code BETWEEN @area AND x.confirmed_at IS NULL
AND NOT EXISTS (SELECT 1 FROM lift_requests r WHERE r.unit_id = x.unit_id AND r.requested_at IS NOT NULL)` + byStairwell
