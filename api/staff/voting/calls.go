package voting

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/voting/reach"
)

// registerCalls declares the routes that list which voters can be reached, and those of the telephone call list (电话提醒).
// The call list needs the right to reveal personal data.
func (h *handlers) registerCalls(a *api.API) {
	const tag, right = "入户与纸质票", model.RevealPerson
	api.HandleOn(a, h.onMotion(staff.GetRoute("/motions/{id}/reach", tag,
		"list the voters who can be reached by a given channel; works on a draft too", model.ReadRegistry)), h.listReachable)
	api.HandleOn(a, h.onMotion(staff.GetRoute("/motions/{id}/call-list", tag,
		"count the voters who are left to call", right)), h.showCallList)
	api.HandleOn(a, h.onMotion(staff.PostRoute("/motions/{id}/call-session", tag,
		"start a calling session, with the purpose of seeing the numbers; valid for four hours", right)), h.startCallSession)
	api.HandleOn(a, h.onMotion(staff.DeleteRoute("/motions/{id}/call-session", tag,
		"end the calling session", right)), h.endCallSession)
	api.HandleOn(a, h.onMotion(staff.PostRoute("/motions/{id}/calls", tag,
		"reveal the next number to call, which stays the same until its outcome is recorded; logged", right)), h.openNextCall)
	api.HandleOn(a, h.onMotion(staff.GetRoute("/motions/{id}/calls", tag,
		"recorded calls, the latest first", right)), h.listCalls)
	const outcome = "/motions/{id}/calls/{call_id}/outcome"
	api.HandleOn(a, h.onMotion(staff.PutRoute(outcome, tag,
		"record the outcome of one's call", right)), h.recordCallOutcome)
	api.HandleOn(a, h.onMotion(staff.DeleteRoute(outcome, tag,
		"take back the outcome of one's call", right)), h.undoCallOutcome)
}

func (h *handlers) listReachable(ctx context.Context, m *model.Motion, in *struct {
	api.IDPath
	api.Page
	Channel reach.Channel `query:"channel" enum:"@reach_channel" default:"none"`
}) (*api.Body[api.List[reach.VoterRow]], error) {
	return api.AnswerPage(h.Voting.Reach.ListVoters(ctx, m, in.Channel, in.Offset(), in.PageSize))
}

func (h *handlers) showCallList(ctx context.Context, m *model.Motion,
	_ *api.IDPath) (*api.Body[reach.CallList], error) {
	list, err := h.Voting.Reach.ReadCallList(ctx, api.Caller(ctx), m)
	return api.Answer(list), err
}

func (h *handlers) startCallSession(ctx context.Context, m *model.Motion, in *struct {
	api.IDPath
	Body struct {
		Purpose string `json:"purpose" minLength:"1" maxLength:"200"`
	}
}) (*api.Nothing, error) {
	return nil, h.Voting.Reach.StartSession(ctx, api.Caller(ctx), m, in.Body.Purpose)
}

func (h *handlers) endCallSession(ctx context.Context, m *model.Motion, _ *api.IDPath) (*api.Nothing, error) {
	return nil, h.Voting.Reach.EndSession(ctx, api.Caller(ctx), m)
}

func (h *handlers) openNextCall(ctx context.Context, m *model.Motion, in *struct {
	api.IDPath
	Body struct {
		Early bool `json:"early,omitempty" doc:"if nobody is due for a call, opens the number that was called longest ago"`
	}
}) (*api.Body[reach.CallList], error) {
	list, err := h.Voting.Reach.OpenNextCall(ctx, api.Caller(ctx), m, in.Body.Early)
	return api.Answer(list), err
}

type phoneCallBody struct {
	ID      string            `json:"id"`
	Doors   string            `json:"doors"`
	Outcome model.CallOutcome `json:"outcome" enum:"@call_outcome"`
	NoSMS   bool              `json:"no_sms" doc:"true if a wish to receive no SMS was recorded in this call"`
	At      time.Time         `json:"at"`
	Staff   api.StaffName     `json:"staff"`
	Own     bool              `json:"own" doc:"true if the caller of the API made this phone call"`
}

func (h *handlers) listCalls(ctx context.Context, m *model.Motion, in *struct {
	api.IDPath
	api.Page
	Outcome model.CallOutcome `query:"outcome" enum:"@call_outcome"`
}) (*api.Body[api.List[phoneCallBody]], error) {
	calls, total, err := h.Voting.Reach.ListCalls(ctx, m, in.Outcome, in.Offset(), in.PageSize)
	return api.Answer(api.ListOf(calls, total, func(c model.PhoneCall) phoneCallBody {
		return phoneCallBody{ID: c.ID, Doors: c.Doors, Outcome: c.Outcome, NoSMS: c.NoSMS, At: c.At,
			Staff: api.StaffName{ID: c.StaffID}, Own: c.StaffID == api.Caller(ctx).ID}
	})), err
}

func (h *handlers) recordCallOutcome(ctx context.Context, m *model.Motion, in *struct {
	api.IDPath
	CallID string `path:"call_id"`
	Body   struct {
		Outcome model.CallOutcome `json:"outcome" enum:"@call_outcome"`
		NoSMS   *bool             `json:"no_sms,omitempty" doc:"true records the wish to receive no SMS, and false removes it; unchanged if omitted"`
	}
}) (*api.Nothing, error) {
	return nil, h.Voting.Reach.RecordOutcome(ctx, api.Caller(ctx), m, in.CallID, in.Body.Outcome, in.Body.NoSMS)
}

func (h *handlers) undoCallOutcome(ctx context.Context, m *model.Motion, in *struct {
	api.IDPath
	CallID string `path:"call_id"`
}) (*api.Nothing, error) {
	return nil, h.Voting.Reach.UndoOutcome(ctx, api.Caller(ctx), m, in.CallID)
}
