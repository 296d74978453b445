package voting

import (
	"context"

	"gongdi/api"
	"gongdi/api/body/votebody"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/voting"
)

// registerDecisions declares the routes for the final decision of a vote: annulling it (撤销), drafting a new vote on the
// same matter, and listing the decisions that a new vote may replace.
func (h *handlers) registerDecisions(a *api.API) {
	const tag = "结果与证据"
	api.HandleOn(a, h.onQuestion(staff.PostRoute("/motions/{id}/annul", tag,
		"record that a motion, an assembly or one of its questions was annulled", model.AnnulDecisions)), h.annulMotion)
	again := h.onQuestion(staff.CreateRoute("/motions/{id}/ask-again", tag,
		"draft a new vote on a sealed motion, which replaces its decision if that is in force", model.DraftMotions))
	api.HandleOn(a, again, h.askAgain)
	api.Handle(a, staff.GetRoute("/replaceable-motions", tag,
		"list the decisions in force that a new vote of the same scope may replace", model.DraftMotions), h.listReplaceable)
}

type annulBody struct {
	staff.EndingFields
	By       string `json:"by" enum:"@annulled_by"`
	Document string `json:"document" minLength:"1" maxLength:"200" doc:"the name and number of the annulling document; unlike the reason, this is public"`
}

func (h *handlers) annulMotion(ctx context.Context, m *model.Motion, in *struct {
	staff.EndingPath
	Body annulBody
}) (*api.Body[staff.EndingBody], error) {
	request := in.Body.ToRequest(voting.KindAnnulled, m.ID, in.Body.By, nil)
	return staff.AnswerWithEnding(h.Voting.Annul(ctx, api.Caller(ctx), m, request, in.Body.Document, in.DryRun))
}

func (h *handlers) askAgain(ctx context.Context, m *model.Motion, _ *api.IDPath) (*api.Body[MotionBody], error) {
	return h.answerWithMotion(ctx)(h.Voting.AskAgain(ctx, api.Caller(ctx), m))
}

func (h *handlers) listReplaceable(ctx context.Context, in *struct {
	api.Page
	EstateID string `query:"estate_id" maxLength:"64"`
	ScopeID  string `query:"scope_id" maxLength:"64" doc:"the id of the estate, or of one of its buildings or stairwells"`
}) (*api.Body[api.List[votebody.SealedMotion]], error) {
	all, err := h.Voting.ListReplaceable(ctx, api.Caller(ctx), in.ScopeID, in.EstateID)
	if err != nil {
		return nil, err
	}
	page := all[min(in.Offset(), len(all)):min(in.Offset()+in.PageSize, len(all))]
	return api.Answer(api.ListOf(page, int64(len(all)), func(d voting.Decided) votebody.SealedMotion {
		return *votebody.SealedMotionOf(d.Motion)
	})), nil
}
