package resident

import (
	"context"

	"gongdi/api"
	"gongdi/api/body/doubtbody"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/doubts"
)

type denialBody struct {
	Words string `json:"words,omitempty" maxLength:"500" doc:"the owner's statement to the street about the denial"`
}

func (h *handlers) registerDenials(a *api.API) {
	const tag = "待核实"
	deny := postRoute("/me/entries/{entry_id}/denial", tag, "deny anything that staff entered")
	api.HandleOn(a, doubtbody.OnTarget(h.Doubts, deny), h.denyEntry)
	api.Handle(a, getRoute("/me/entries", tag,
		"list everything that staff entered in the caller's name, with denials and their answers"), h.listEntries)
	api.HandleOn(a, doubtbody.OnTarget(h.Doubts, putRoute("/me/entries/{entry_id}/seen", tag,
		"take an entry off one's home screen; it is no consent, and one can still deny it")), h.markEntrySeen)
	scan := getRoute("/me/entries/{entry_id}/scans/{file_id}", tag, "a scan of one's own entry")
	api.HandleOn(a, doubtbody.OnTarget(h.Doubts, scan), h.showEntryScan)
}

func (h *handlers) listEntries(ctx context.Context, in *struct {
	Denied bool `query:"denied" doc:"if true, returns only the entries that were denied"`
}) (*api.Body[api.List[doubts.OwnEntry]], error) {
	if in.Denied {
		return api.AnswerAll(h.Doubts.ListDenied(ctx, api.Caller(ctx).ID))
	}
	return api.AnswerAll(h.Doubts.ListOwn(ctx, api.Caller(ctx).ID))
}

func (h *handlers) markEntrySeen(ctx context.Context, t *doubts.Target, in *struct {
	EntryID string `path:"entry_id"`
	Body    struct {
		Amount quantity.Fen `json:"amount_fen,omitempty" doc:"the entry's amount as it was shown to the resident, if the entry has an amount"`
	}
}) (*struct{}, error) {
	return nil, h.Doubts.MarkSeen(ctx, api.Caller(ctx).ID, t, in.Body.Amount)
}

func (h *handlers) showEntryScan(ctx context.Context, t *doubts.Target, in *struct {
	EntryID string `path:"entry_id"`
	FileID  string `path:"file_id"`
	api.Sized
}) (*api.File, error) {
	about, err := h.Doubts.FindOwnScan(ctx, t, in.FileID)
	if err != nil {
		return nil, err
	}
	return in.Show(ctx, h.Files, about, in.FileID)
}

// deniedBody is the doubt (存疑事项) that an owner's denial has raised.
type deniedBody struct {
	ID     string            `json:"id"`
	Status model.DoubtStatus `json:"status" enum:"@doubt_status"`
}

func (h *handlers) denyEntry(ctx context.Context, t *doubts.Target, in *struct {
	EntryID string `path:"entry_id"`
	Body    *denialBody
}) (*api.Body[deniedBody], error) {
	var denial doubts.Denial
	if in.Body != nil {
		denial.Words = in.Body.Words
	}
	stored, err := h.Doubts.Deny(ctx, api.Caller(ctx), t, denial)
	return api.Answer(deniedBody{ID: stored.ID, Status: stored.Status}), err
}
