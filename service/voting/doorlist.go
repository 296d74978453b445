package voting

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/document"
)

// ListedDoor is one home in the public participation list (参与情况表). It contains no name, area or choice.
type ListedDoor struct {
	PropertyID string `json:"property_id"`
	Label      string `json:"label"`
	Building   string `json:"building"`
	TookPart   string `json:"took_part" enum:"online,paper,proxy,none" doc:"how the home took part; none is also used for a ballot that did not count"`
	Accepted   bool   `json:"accepted,omitempty" doc:"true if the ballot shown as paper is a phone answer that a clerk accepted"`
}

// OwnDoor is a home's entry in the participation list (参与情况表) as shown to its owner.
type OwnDoor struct {
	ListedDoor
	OnPaper bool `json:"on_paper" doc:"true if staff entered the ballot; false for a ballot that an agent cast on the phone"`
}

// sealedDoor is a home's entry in the list of who took part in a finished vote (参与情况表). It adds the voter's id, and the
// stairwell and floor that place it in the printed table.
type sealedDoor struct {
	OwnDoor
	VoterID, Unit string
	Floor         int
}

const doorsOfRoll = `SELECT h.property_id, h.voter_id, h.label, h.building, h.unit, COALESCE(p.floor, 0) AS floor
FROM roll_properties h LEFT JOIN properties p ON p.id = h.property_id WHERE h.motion_id = ? ORDER BY h.position`

// readDoors builds a vote's participation list (参与情况表), which shows for each home whether and how it took part. The
// stored records r must match the signed result. It returns nil if the vote has no such list.
func (r *records) readDoors(db *gorm.DB, m *model.Motion) (list []sealedDoor, _ error) {
	if !m.DoorList {
		return nil, nil
	}
	if err := db.Raw(doorsOfRoll, m.ID).Scan(&list).Error; err != nil {
		return nil, fmt.Errorf("read the doors of motion %s: %w", m.ID, err)
	}
	counted := make(map[string]*model.RollVoter, len(r.voters))
	for i := range r.voters {
		if v := &r.voters[i]; v.Choice.TakesPart() {
			counted[v.ID] = v
		}
	}
	for i := range list {
		door := &list[i]
		door.Building = cmp.Or(door.Building, "（未分栋）")
		door.TookPart = "none"
		if v := counted[door.VoterID]; v != nil {
			door.TookPart = string(v.Channel)
			door.OnPaper = v.Channel != vote.Online && !r.byVoter[v.ID][v.CurrentVersion-1].Entry().Phone
			door.Accepted = door.OnPaper && r.byVoter[v.ID][v.CurrentVersion-1].Proof == model.ProofAccepted
		}
	}
	return list, nil
}

// ReadDoorList returns a finished vote's participation list (参与情况表): all homes, and the caller's own. It returns
// fault.ErrNotFound if the vote has no such list or the caller is not an owner on the voter roll. All motions of an
// owners' assembly (业主大会) share the assembly's list.
func (s *Service) ReadDoorList(ctx context.Context, caller model.Caller,
	of *model.Motion) (all []ListedDoor, own []OwnDoor, _ error) {
	voters, err := s.Authority.VotersFor(ctx, caller, []model.Motion{{ID: of.VoteID(), Kind: of.Kind}})
	if err != nil {
		return nil, nil, err
	}
	owns := map[string]bool{}
	for _, v := range voters[of.VoteID()] {
		if v.Relation == model.RelationOwner {
			owns[v.Voter.ID] = true
		}
	}
	if !of.DoorList || len(owns) == 0 {
		return nil, nil, fault.ErrNotFound
	}
	m, err := s.EnsureSealed(ctx, of.VoteID())
	if err != nil {
		return nil, nil, err
	}
	result, err := s.cachedResult(ctx, m)
	if err != nil {
		return nil, nil, err
	}
	if result.tally.Altered {
		return nil, nil, ErrResultBroken
	}
	for _, door := range result.doors {
		all = append(all, door.ListedDoor)
		if owns[door.VoterID] {
			own = append(own, door.OwnDoor)
		}
	}
	return all, own, nil
}

// WriteDoorList writes the participation list (参与情况表) on its own, without the result announcement.
func (s *Service) WriteDoorList(ctx context.Context, caller model.Caller, m *model.Motion, w io.Writer) error {
	if !m.DoorList {
		return fault.ErrNotFound
	}
	r, err := s.sealedResult(ctx, m.ID)
	if err != nil {
		return err
	}
	if r.Altered {
		return ErrResultBroken
	}
	if err := s.recordExport(ctx, caller, m.ID, model.ExportResult, "pdf", "参与情况表"); err != nil {
		return err
	}
	return document.WriteDoorList(w, r)
}

func (s *Service) addDoors(ctx context.Context, m *model.Motion, list []sealedDoor, r *document.Result) (err error) {
	for _, door := range list {
		room := strings.TrimPrefix(strings.TrimPrefix(door.Label, door.Building), door.Unit)
		// An owner who handed in a paper ballot must be able to see that a phone answer was counted instead.
		if door.Accepted {
			door.TookPart = string(vote.Online)
		}
		r.Doors = append(r.Doors, document.ListedDoor{Building: door.Building, Unit: door.Unit, Floor: door.Floor,
			Room: cmp.Or(room, door.Label), TookPart: document.Participation(door.TookPart)})
	}
	if len(list) > 0 && s.ByPhone {
		r.DoorsCode, err = s.DoorListCode(ctx, m)
	}
	return err
}
