package doubts

import (
	"context"

	"gongdi/api"
	"gongdi/api/body/doubtbody"
	"gongdi/api/staff"
	"gongdi/service/doubts"
)

type receipt = api.Body[doubts.DoubtState]

func (h *handlers) registerDenials(a *api.API) {
	api.HandleOn(a, doubtbody.OnTarget(h.Doubts, staff.PostRoute("/properties/{id}/entries/{entry_id}/denial", tag,
		"record that an owner denies an entry", right)), h.denyEntry)
	list := staff.GetRoute("/properties/{id}/entries", tag, "list everything that staff entered in a home's name", right)
	api.HandleOn(a, doubtbody.OnTarget(h.Doubts, list), h.listEntries)
}

func (h *handlers) listEntries(ctx context.Context, t *doubts.Target,
	_ *api.IDPath) (*api.Body[api.List[doubts.EnteredAct]], error) {
	return api.AnswerAll(h.Doubts.ListEntered(ctx, t))
}

func (h *handlers) denyEntry(ctx context.Context, t *doubts.Target, in *struct {
	ID      string `path:"id"`
	EntryID string `path:"entry_id"`
	Body    doubts.Denial
}) (*receipt, error) {
	stored, err := h.Doubts.Deny(ctx, api.Caller(ctx), t, in.Body)
	return api.Answer(stored), err
}
