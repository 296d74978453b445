package voting

import (
	"context"

	"gongdi/api"
	"gongdi/api/body/votebody"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/document"
	"gongdi/service/voting/ballot"
)

// registerCounting declares the routes that help staff to enter and check a batch of paper ballots.
func (h *handlers) registerCounting(a *api.API) {
	const tag = "入户与纸质票"
	api.Handle(a, h.onMotion(staff.GetRoute("/motions/{id}/entries", tag,
		"list the status of each entered paper, without its choices", model.CheckPaper)), h.listEntries)
	api.Handle(a, h.onMotion(staff.PostRoute("/motions/{id}/receipts/{receipt_id}/papers", tag,
		"attach papers that were entered after the close to this line of the receipt log", model.CheckPaper)),
		h.attachPapers)
	api.HandleOn(a, api.On(staff.GetRoute("/sheets/{code}/layout", tag,
		"the positions of the questions and the signature on a printed paper", model.EnterPaper), h.findSheet), h.showLayout)
}

func (h *handlers) listEntries(ctx context.Context, in *api.IDPath) (*api.Body[api.List[ballot.PaperStatus]], error) {
	return api.AnswerAll(h.Voting.Ballots.ListEntries(ctx, api.Caller(ctx), in.ID))
}

func (h *handlers) attachPapers(ctx context.Context, in *struct {
	api.IDPath
	ReceiptID string `path:"receipt_id"`
	Body      struct {
		VoterIDs []string `json:"voter_ids" minItems:"1" maxItems:"200" doc:"names a voter once for each sheet to link"`
	}
}) (*api.Body[api.List[votebody.Checked]], error) {
	results, err := h.Voting.Ballots.AttachPapers(ctx, api.Caller(ctx), in.ID, in.ReceiptID, in.Body.VoterIDs)
	return api.Answer(votebody.CheckedOf(results)), err
}

func (h *handlers) showLayout(ctx context.Context, found foundSheet, _ *struct {
	Code string `path:"code"`
}) (*api.Body[document.BallotLayout], error) {
	layout, err := h.Voting.Doors.MeasureSheet(ctx, found.sheet, found.lines)
	return api.Answer(layout), err
}
