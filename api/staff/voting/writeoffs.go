package voting

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/internal/slicex"
	"gongdi/model"
)

// registerWriteOffs declares the routes for logged papers that will not be typed (核销).
func (h *handlers) registerWriteOffs(a *api.API) {
	const tag = "入户与纸质票"
	api.Handle(a, h.onMotion(staff.PostRoute("/motions/{id}/write-offs", tag,
		"write off logged papers that cannot be typed; in an owners' vote a colleague must confirm", model.CheckPaper)),
		h.writeOff)
	api.Handle(a, h.onMotion(staff.PostRoute("/motions/{id}/write-offs/{write_off_id}/confirm", tag,
		"confirm a colleague's write-off", model.CheckPaper)), h.confirmWriteOff)
	api.Handle(a, h.onMotion(staff.DeleteRoute("/motions/{id}/write-offs/{write_off_id}", tag,
		"withdraw a write-off, so that the seal waits for its papers again", model.CheckPaper)), h.withdrawWriteOff)
}

// StatementBody says who stated that some papers will not be typed, and whether that takes effect.
type StatementBody struct {
	By        api.StaffName `json:"by"`
	Own       bool          `json:"own" doc:"true if the caller made the statement, and so cannot confirm it"`
	Confirmed bool          `json:"confirmed" doc:"true if the statement takes effect: at once in a poll, and in an owners' vote once a colleague has confirmed it"`
}

func newStatement(caller model.Caller, m *model.Motion, staffID, confirmedBy string) StatementBody {
	return StatementBody{By: api.StaffName{ID: staffID}, Own: staffID == caller.ID, Confirmed: m.IsConfirmed(confirmedBy)}
}

type writeOffBody struct {
	ID     string    `json:"id"`
	Sheets int       `json:"sheets"`
	Reason string    `json:"reason"`
	At     time.Time `json:"at"`
	StatementBody
}

func newWriteOffs(caller model.Caller, m *model.Motion) []writeOffBody {
	return slicex.Map(m.WriteOffs, func(w model.WriteOff) writeOffBody {
		return writeOffBody{ID: w.ID, Sheets: w.Sheets, Reason: w.Reason, At: w.At,
			StatementBody: newStatement(caller, m, w.StaffID, w.ConfirmedBy)}
	})
}

// WriteOffPath holds the path parameters that identify a write-off of a motion.
type WriteOffPath struct {
	api.IDPath
	WriteOffID string `path:"write_off_id"`
}

func (h *handlers) writeOff(ctx context.Context, in *struct {
	api.IDPath
	Body struct {
		Sheets int    `json:"sheets" minimum:"1" maximum:"100000" doc:"the number of papers"`
		Reason string `json:"reason" minLength:"1" maxLength:"200" doc:"why the papers cannot be typed; printed in the result"`
	}
}) (*api.Body[api.List[writeOffBody]], error) {
	m, err := h.Voting.Ballots.WriteOff(ctx, api.Caller(ctx), in.ID, in.Body.Sheets, in.Body.Reason)
	if err != nil {
		return nil, err
	}
	return api.AnswerAll(newWriteOffs(api.Caller(ctx), m), nil)
}

func (h *handlers) confirmWriteOff(ctx context.Context, in *WriteOffPath) (*api.Body[api.List[writeOffBody]], error) {
	m, err := h.Voting.Ballots.ConfirmWriteOff(ctx, api.Caller(ctx), in.ID, in.WriteOffID)
	if err != nil {
		return nil, err
	}
	return api.AnswerAll(newWriteOffs(api.Caller(ctx), m), nil)
}

func (h *handlers) withdrawWriteOff(ctx context.Context, in *WriteOffPath) (*api.Nothing, error) {
	_, err := h.Voting.Ballots.WithdrawWriteOff(ctx, api.Caller(ctx), in.ID, in.WriteOffID)
	return nil, err
}
