package notices

import (
	"context"

	"gongdi/api"
	"gongdi/api/body/noticebody"
	"gongdi/api/staff"
	"gongdi/model"
)

func (h *handlers) registerSuggestions(a *api.API) {
	api.Handle(a, h.onNotice(staff.GetRoute("/notices/{id}/suggestions", staff.NoticesTag,
		"list the suggestions on a notice",
		model.WriteNotices)),
		h.listSuggestions)
	answer := h.onNotice(staff.PostRoute("/notices/{id}/suggestions/{suggestion_id}/answer", staff.NoticesTag,
		"adopt or decline a suggestion, with a reason", model.WriteNotices))
	answer.Check = func(ctx context.Context, _ model.Caller, param api.Params) error {
		return h.Notices.CheckSuggestionExists(ctx, param("id"), param("suggestion_id"))
	}
	api.HandleOn(a, answer, h.answerSuggestion)
}

func (h *handlers) listSuggestions(ctx context.Context,
	in *api.IDPath) (*api.Body[api.List[noticebody.SuggestionBody]], error) {
	rows, err := h.Notices.SuggestionsOn(ctx, in.ID, "")
	return api.ConvertAll(rows, err, noticebody.Suggestion(api.Caller(ctx)))
}

func (h *handlers) answerSuggestion(ctx context.Context, notice *model.Notice, in *struct {
	api.IDPath
	SuggestionID string `path:"suggestion_id"`
	Body         struct {
		Status model.SuggestionStatus `json:"status" enum:"adopted,not_adopted"`
		Answer string                 `json:"answer" minLength:"1" maxLength:"500"`
	}
}) (*api.Body[api.List[noticebody.SuggestionBody]], error) {
	err := h.Notices.AnswerSuggestion(ctx, api.Caller(ctx), notice, in.SuggestionID,
		in.Body.Status, in.Body.Answer)
	if err != nil {
		return nil, err
	}
	return h.listSuggestions(ctx, &in.IDPath)
}
