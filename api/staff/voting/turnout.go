package voting

import (
	"context"

	"gongdi/api"
	"gongdi/api/body/votebody"
	"gongdi/model"
	"gongdi/service/reporting"
	"gongdi/service/voting"
)

// listedTallyBody is a motion's turnout and outcome in a list. It has no choices before the seal.
type listedTallyBody struct {
	Participating votebody.Count  `json:"participating"`
	Missing       votebody.Count  `json:"missing_for_quorum"`
	Agree         *votebody.Count `json:"agree,omitempty" doc:"after the seal; of an assembly, on its least agreed question"`
	Outcome       string          `json:"outcome,omitempty" enum:"@outcome" doc:"after the seal, as signed"`
}

// NewMotionBodies converts a list of motions, with turnout and outcome for a caller who may read tallies.
func NewMotionBodies(ctx context.Context, s *voting.Service, reports *reporting.Service,
	motions []model.Motion) ([]MotionBody, error) {
	bodies := make([]MotionBody, len(motions))
	for i := range motions {
		bodies[i] = NewMotionBody(ctx, s, &motions[i])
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
			Outcome: f.Outcome}
		if f.Agree != nil {
			t.Agree = new(votebody.CountOf(*f.Agree))
		}
		bodies[i].Tally = t
	}
	return bodies, nil
}
