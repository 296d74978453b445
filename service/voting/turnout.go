package voting

import (
	"context"

	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/voting/count"
)

// Turnout is who takes part in a vote or an assembly, by building and by day. It holds no choices.
type Turnout struct {
	Quorum    vote.Count // the least that must take part; without area under a rule of heads only
	Roll      vote.Count
	Buildings []BuildingTurnout
	Days      []count.Day
}

// BuildingTurnout is one building of the tally.
type BuildingTurnout struct {
	Building      string
	Roll          vote.Count
	Participating *vote.Count // nil where it is withheld
}

// ReadTurnout returns a published motion's turnout. Small groups are withheld, as from residents, from a caller
// who may not read who took part. Records that differ from the signed result give no breakdowns.
func (s *Service) ReadTurnout(ctx context.Context, caller model.Caller, m *model.Motion) (*Turnout, error) {
	t, err := s.Tally(ctx, m.ID)
	if err != nil {
		return nil, err
	}
	needed := t.Rule.Attendance(vote.Totals{Roll: t.Totals.Roll}).Shortfall
	turnout := &Turnout{Quorum: vote.Count{Heads: needed.QuorumHeads, Area: needed.QuorumArea}, Roll: t.Totals.Roll}
	if t.Altered {
		return turnout, nil
	}
	isSmall, _ := t.Withheld()
	for i, part := range t.Buildings {
		building := BuildingTurnout{Building: part.Building, Roll: part.Totals.Roll}
		if !isSmall[i] || caller.May(model.ReadVoters) {
			building.Participating = new(part.Totals.Participating())
		}
		turnout.Buildings = append(turnout.Buildings, building)
	}
	turnout.Days, err = count.ReadCourse(s.DB.Read(ctx), m, s.Now())
	return turnout, err
}
