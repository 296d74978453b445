// Package endings serves the routes that all kinds of change record (变更登记), such as sales and deaths, share: history,
// confirmation, reversal and follow-up tasks.
package endings

import (
	"context"

	"gongdi/api"
	"gongdi/api/app"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/support/endings"
)

type handlers struct{ app.Services }

type answer = api.Body[staff.EndingBody]

// Register declares the routes of this package.
func Register(a *api.API, s app.Services) {
	const tag, right = "变更登记", model.HandleEndings
	h := &handlers{Services: s}
	api.Handle(a, staff.GetRoute("/endings", tag, "list endings and corrections", right), h.list)
	api.Handle(a, h.onEnding(staff.PostRoute("/endings/{id}/confirm", tag,
		"confirm an ending or its reversal as the second person", right)), h.confirm)
	api.Handle(a, h.onEnding(staff.PostRoute("/endings/{id}/decline", tag,
		"decline or cancel an ending that waits for a second person", right)), h.decline)
	api.Handle(a, h.onEnding(staff.PostRoute("/endings/{id}/revert", tag, "revert an ending", right)), h.revert)
	api.Handle(a, h.onEnding(staff.PostRoute("/endings/{id}/tasks/{task_id}/complete", tag,
		"record how a follow-up task of an ending was settled", model.ReviewEndings)), h.completeTask)
	api.Handle(a, h.onEnding(staff.GetRoute("/endings/{id}/files/{file_id}", tag, "a file attached to an ending", right)),
		h.showPaper)
}

func (h *handlers) onEnding(r api.Route) api.Route {
	r.Check = func(ctx context.Context, caller model.Caller, param api.Params) error {
		return h.Endings.CheckVisible(ctx, caller, param("id"))
	}
	return r
}

func (h *handlers) list(ctx context.Context, in *struct {
	api.Page
	Of   []string `query:"of" maxItems:"20" doc:"returns only the endings of the homes, estates, motions, projects or accounts with these ids"`
	Open bool     `query:"open" doc:"if true, returns only endings that await a second person or have open tasks"`
}) (*api.Body[api.List[staff.EndingBody]], error) {
	views, total, err := h.Endings.List(ctx, api.Caller(ctx),
		endings.Filter{PageIDs: in.Of, Open: in.Open, Offset: in.Offset(), Limit: in.PageSize})
	return api.ConvertPage(views, total, err, staff.NewEndingBody)
}

func (h *handlers) confirm(ctx context.Context, in *struct {
	staff.EndingPath
	Body *struct {
		Reason string `json:"reason,omitempty" maxLength:"500"`
	}
}) (*answer, error) {
	var reason string
	if in.Body != nil {
		reason = in.Body.Reason
	}
	return staff.AnswerWithEnding(h.Endings.Confirm(ctx, api.Caller(ctx), in.ID, reason, in.DryRun))
}

func (h *handlers) decline(ctx context.Context, in *staff.ReasonBody) (*answer, error) {
	return staff.AnswerWithEnding(h.Endings.Decline(ctx, api.Caller(ctx), in.ID, in.Body.Reason))
}

type endingReason struct {
	Reason string `json:"reason" minLength:"1" maxLength:"500"`
}

func (h *handlers) revert(ctx context.Context, in *struct {
	staff.EndingPath
	Body endingReason
}) (*answer, error) {
	return staff.AnswerWithEnding(h.Endings.Revert(ctx, api.Caller(ctx), in.ID, in.Body.Reason, in.DryRun))
}

func (h *handlers) completeTask(ctx context.Context, in *struct {
	ID     string `path:"id"`
	TaskID string `path:"task_id"`
	Body   endingReason
}) (*answer, error) {
	return staff.AnswerWithEnding(h.Endings.CompleteTask(ctx, api.Caller(ctx), in.ID, in.TaskID, in.Body.Reason))
}

func (h *handlers) showPaper(ctx context.Context, in *api.FilePath) (*api.File, error) {
	return in.Show(ctx, h.Files, endings.Papers(in.ID), in.FileID)
}
