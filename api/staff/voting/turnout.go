package voting

import (
	"context"

	"gongdi/api"
	"gongdi/api/body/votebody"
	"gongdi/model"
	"gongdi/service/reporting"
	"gongdi/service/voting"
)

// listedTallyBody is a motion's turnout and outcome in a list. It includes no vote choices until the result is sealed
// (封存).
type listedTallyBody struct {
	Participating votebody.Count  `json:"participating"`
	Missing       votebody.Count  `json:"missing_for_quorum"`
	Agree         *votebody.Count `json:"agree,omitempty" doc:"the voters who agreed, returned after the seal; for an assembly, those of the motion with the least agreement"`
	Outcome       string          `json:"outcome,omitempty" enum:"@outcome" doc:"the signed outcome, returned after the seal; undetermined if the signed result fails verification"`

	Rate      votebody.Rate       `json:"rate" doc:"the participation rate"`
	AgreeRate votebody.Rate       `json:"agree_rate,omitzero" doc:"the rate of agreement among those who took part"`
	Quorum    *votebody.Threshold `json:"quorum_threshold,omitempty"`
}

// NewMotionBodies converts a list of motions to response bodies for staff. If the caller may read tallies, it adds the
// turnout of published and sealed motions, and the outcome of sealed ones.
func NewMotionBodies(ctx context.Context, s *voting.Service, reports *reporting.Service,
	motions []model.Motion) ([]MotionBody, error) {
	reopenable, err := s.FindReopenable(ctx, api.Caller(ctx), motions...)
	if err != nil {
		return nil, err
	}
	bodies := make([]MotionBody, len(motions))
	for i := range motions {
		bodies[i] = NewMotionBody(ctx, s, &motions[i])
		bodies[i].allowReopening(reopenable)
	}
	if !api.Caller(ctx).May(model.ReadTally) {
		return bodies, nil
	}
	funnels, err := reports.ReadFunnels(ctx, motions)
	if err != nil {
		return nil, err
	}
	for i := range bodies {
		f := funnels[bodies[i].ID]
		if f == nil {
			continue
		}
		t := &listedTallyBody{Participating: votebody.CountOf(f.Part), Missing: votebody.CountOf(f.Quorum),
			Outcome: f.Outcome, Rate: votebody.RateOf(f.Part, f.Roll),
			Quorum: votebody.QuorumOf(motions[i].Rule(), f.Part, f.Roll)}
		if f.Agree != nil {
			t.Agree = new(votebody.CountOf(*f.Agree))
			t.AgreeRate = votebody.RateOf(*f.Agree, f.Part)
		}
		bodies[i].Tally = t
	}
	return bodies, nil
}

type motionTurnoutBody struct {
	Quorum    votebody.Count        `json:"quorum" doc:"the minimum that must take part; the area is 0 if only the number of voters counts"`
	Buildings []buildingTurnoutBody `json:"buildings" doc:"the turnout by building; a voter with homes in several buildings is counted in the first"`
}

type buildingTurnoutBody struct {
	Building      string          `json:"building"`
	Roll          votebody.Count  `json:"roll"`
	Participating *votebody.Count `json:"participating,omitempty" doc:"the voters of the building who took part; for a small group, this is withheld from the county"`
	Rate          votebody.Rate   `json:"rate,omitzero"`
}

func (h *handlers) showTurnout(ctx context.Context, m *model.Motion,
	_ *api.IDPath) (*api.Body[motionTurnoutBody], error) {
	turnout, err := h.Voting.ReadTurnout(ctx, api.Caller(ctx), m)
	if err != nil {
		return nil, err
	}
	body := motionTurnoutBody{Quorum: votebody.CountOf(turnout.Quorum)}
	for _, b := range turnout.Buildings {
		building := buildingTurnoutBody{Building: b.Building, Roll: votebody.CountOf(b.Roll)}
		if b.Participating != nil {
			building.Participating = new(votebody.CountOf(*b.Participating))
			building.Rate = votebody.RateOf(*b.Participating, b.Roll)
		}
		body.Buildings = append(body.Buildings, building)
	}
	return api.Answer(body), nil
}
