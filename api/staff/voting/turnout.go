package voting

import (
	"context"

	"gongdi/api"
	"gongdi/model"
)

// listedTallyBody is a motion's turnout and outcome in a list. It has no choices before the seal.
type listedTallyBody struct {
	Participating api.Count  `json:"participating"`
	Missing       api.Count  `json:"missing_for_quorum"`
	Agree         *api.Count `json:"agree,omitempty" doc:"after the seal; of an assembly, on its least agreed question"`
	Outcome       string     `json:"outcome,omitempty" enum:"@outcome" doc:"after the seal, as signed"`
}

// NewMotionBodies converts a list of motions, with turnout and outcome for a caller who may read tallies.
func NewMotionBodies(ctx context.Context, s *api.Services, motions []model.Motion) ([]MotionBody, error) {
	bodies := make([]MotionBody, len(motions))
	for i := range motions {
		bodies[i] = NewMotionBody(ctx, s, &motions[i])
	}
	if !api.Caller(ctx).May(model.ReadTally) {
		return bodies, nil
	}
	funnels, err := s.Reporting.ReadFunnels(ctx, motions)
	if err != nil {
		return nil, err
	}
	for i := range bodies {
		f := funnels[bodies[i].ID]
		if f == nil {
			continue
		}
		t := &listedTallyBody{Participating: api.CountOf(f.Part), Missing: api.CountOf(f.Quorum), Outcome: f.Outcome}
		if f.Agree != nil {
			t.Agree = new(api.CountOf(*f.Agree))
		}
		bodies[i].Tally = t
	}
	return bodies, nil
}
