package resident

import (
	"context"
	"errors"

	"gongdi/api"
	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/quantity"
)

// postedResult is the publicity notice (公示) of a vote's result, as the result's own page shows it.
type postedResult struct {
	ID        string        `json:"id"`
	EndsOn    quantity.Date `json:"ends_on" format:"date" doc:"the last day of the publicity period"`
	IsRunning bool          `json:"running" doc:"true while the caller can object or suggest"`
	HasSpoken bool          `json:"spoken,omitempty" doc:"true if the caller has objected or made a suggestion"`
}

// findPostedResult returns the published notice of a vote's result, or nil if there is none that the caller may read.
func (h *handlers) findPostedResult(ctx context.Context, m *model.Motion) (*postedResult, error) {
	found, err := h.Voting.FindResultNotice(ctx, m)
	if found == nil || err != nil {
		return nil, err
	}
	caller := api.Caller(ctx)
	n, err := h.Notices.FindForResident(ctx, caller, found.ID)
	if errors.Is(err, fault.ErrNotFound) {
		return nil, nil
	}
	if err != nil || !n.IsResult() {
		return nil, err
	}
	hasSpoken, err := h.Notices.HasSpoken(ctx, n.ID, caller.ID)
	return &postedResult{ID: n.ID, EndsOn: n.EndsOn, HasSpoken: hasSpoken,
		IsRunning: n.StatusAt(h.Notices.Now()) == model.NoticeIsPublished}, err
}

// findVoteOfResult returns the ID of the vote whose result page shows this notice to the caller, or "".
func (h *handlers) findVoteOfResult(ctx context.Context, n *model.Notice) (string, error) {
	if !n.IsResult() {
		return "", nil
	}
	m, err := h.Voting.Authority.FindForResident(ctx, api.Caller(ctx), n.AboutID)
	if errors.Is(err, fault.ErrNotFound) {
		return "", nil
	}
	if err != nil {
		return "", err
	}
	found, err := h.Voting.FindResultNotice(ctx, m)
	if found == nil || found.ID != n.ID || m.AssemblyID != "" {
		return "", err
	}
	return m.ID, err
}
