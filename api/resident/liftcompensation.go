package resident

import (
	"context"
	"slices"

	"gongdi/api"
	"gongdi/api/body/liftbody"
	"gongdi/model"
	"gongdi/service/lifts"
	"gongdi/service/registry"
	"gongdi/service/reporting"
)

func (h *handlers) answerCompensation(ctx context.Context, tie *registry.BoundHome, in *struct {
	api.IDPath
	PropertyID string `path:"property_id"`
	Body       struct {
		Accept  bool   `json:"accept" example:"false" doc:"true accepts the sum; false opens the owner's concern, unless one is open. Neither is a vote"`
		Note    string `json:"note,omitempty" maxLength:"500" example:"离窗户太近" doc:"with accept false: what the owner would like changed; it goes into her concern"`
		Version int    `json:"version,omitempty" minimum:"1" maximum:"100000" example:"1" doc:"the version of the plan that the caller read; the answer is refused if the sum or the site has changed since"`
	}
}) (*api.Body[liftbody.CompensationBody], error) {
	c, err := h.Lifts.AnswerCompensation(ctx, api.Caller(ctx), in.ID, tie,
		lifts.CompensationReply{Accept: in.Body.Accept, Note: in.Body.Note, Version: in.Body.Version})
	if err != nil {
		return nil, err
	}
	return api.Answer(liftbody.Compensation(c)), nil
}

// readOwnCompensation returns a home's compensation with its answer, or nil if it has none or the caller is no owner.
func (h *handlers) readOwnCompensation(ctx context.Context, p *lifts.Plan,
	tie *registry.BoundHome) (*liftbody.CompensationBody, error) {
	if tie.Relation != model.RelationOwner {
		return nil, nil
	}
	c, err := h.Lifts.FindCompensation(h.Lifts.DB.Read(ctx), p, tie.PropertyID)
	if c == nil {
		return nil, err
	}
	return new(liftbody.Compensation(c)), nil
}

// listCompensationSteps asks an owner about each compensation that awaits her home's answer. Once one of the
// stairwell's plans is put to the vote, she is asked only about the leading one. Nobody is asked about a lift that is
// being built.
func (h *handlers) listCompensationSteps(ctx context.Context, variants []reporting.LiftVariant,
	home *placedHome) (steps []nextStep, _ error) {
	db := h.Lifts.DB.Read(ctx)
	isChosen := slices.ContainsFunc(variants, func(v reporting.LiftVariant) bool {
		return !v.HasEnded() && !v.IsBeforeVote
	})
	for _, v := range variants {
		isPassedOver := isChosen && !v.IsLeading
		if home.Relation != model.RelationOwner || isPassedOver || v.HasEnded() || v.HasGoneAhead() {
			continue
		}
		c, err := h.Lifts.FindCompensation(db, v.Plan, home.PropertyID)
		if err != nil {
			return nil, err
		}
		isAwaited, err := lifts.AwaitsAnswer(db, c)
		if err != nil {
			return nil, err
		}
		if isAwaited {
			steps = append(steps, nextStep{Code: stepAnswerCompensation, Title: lifts.CompensationQuestion(c.Amount),
				Topic: "加装电梯", Detail: v.Plan.As.Title, Button: "去回话", TargetID: v.Plan.Plan.ID,
				PropertyID: home.PropertyID})
		}
	}
	return steps, nil
}
