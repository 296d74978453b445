package voting

import (
	"context"
	"net/http"
	"time"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/support/sms"
	"gongdi/service/voting/texting"
)

func (h *handlers) registerSMS(a *api.API) {
	route := func(method, path, name string, status int) api.RouteOn[*model.Motion] {
		r := staff.NewRoute(method, "/motions/{id}/sms"+path, "表决管理", name, model.ConductMotions)
		r.Status = status
		return h.onMotion(r)
	}
	api.HandleOn(a, route(http.MethodGet, "", "list a vote's SMS batches", http.StatusOK), h.showSMS)
	api.HandleOn(a, route(http.MethodPost, "/preview",
		"preview the text, recipients and cost of an SMS batch; stores nothing",
		http.StatusOK), h.previewSMS)
	api.Handle(a, route(http.MethodPost, "", "send the SMS batch that was previewed", http.StatusCreated), h.confirmSMS)
	api.HandleOn(a, route(http.MethodGet, "/{run_id}/messages", "list the messages of an SMS batch",
		http.StatusOK), h.listSMS)
	step := func(path, name string, change func(context.Context, model.Caller, *model.Motion, string) error) {
		api.HandleOn(a, route(http.MethodPost, "/{run_id}"+path, name, http.StatusNoContent),
			func(ctx context.Context, m *model.Motion, in *SMSRunPath) (*api.Nothing, error) {
				return nil, change(ctx, api.Caller(ctx), m, in.RunID)
			})
	}
	step("/stop", "pause an SMS batch", h.Texting.Stop)
	step("/resume", "resume a paused SMS batch", h.Texting.Resume)
	step("/cancel", "cancel the unsent messages of an SMS batch", h.Texting.Cancel)
}

// SMSRunPath holds the path parameters that identify one batch of SMS messages for a motion.
type SMSRunPath struct {
	api.IDPath
	RunID string `path:"run_id"`
}

type smsStatusBody struct {
	Enabled bool           `json:"enabled"`
	Kinds   []texting.Kind `json:"kinds" enum:"@sms_kind" doc:"the kinds of SMS that the vote's status allows now"`
	Runs    []smsRunBody   `json:"runs" doc:"the vote's SMS batches, newest first"`
}

type smsRunBody struct {
	ID        string        `json:"id"`
	Kind      string        `json:"kind" enum:"@sms_kind"`
	Text      string        `json:"text"`
	State     sms.RunState  `json:"state" enum:"@sms_run_state"`
	Cause     string        `json:"cause" doc:"why the batch is waiting, was stopped or was cancelled, as Chinese text"`
	Code      string        `json:"provider_code"`
	Counts    smsCountsBody `json:"counts"`
	CreatedAt time.Time     `json:"created_at"`
	CreatedBy api.StaffName `json:"created_by"`
}

type smsCountsBody struct {
	Queued    int `json:"queued"`
	Accepted  int `json:"accepted" doc:"the number of messages that the provider accepted and that have no delivery receipt yet"`
	Delivered int `json:"delivered"`
	Failed    int `json:"failed"`
	Unknown   int `json:"unknown" doc:"the number of messages that may or may not have been sent"`
	Skipped   int `json:"skipped" doc:"the number of messages that were skipped and never sent"`
	Parts     int `json:"parts" doc:"the number of billed SMS segments in the messages that the provider is known to have accepted"`
}

func (h *handlers) showSMS(ctx context.Context, m *model.Motion, _ *api.IDPath) (*api.Body[smsStatusBody], error) {
	status, err := h.Texting.ReadStatus(ctx, m)
	body := smsStatusBody{Enabled: status.Enabled, Kinds: status.Kinds}
	for _, r := range status.Runs {
		body.Runs = append(body.Runs, smsRunBody{ID: r.ID, Kind: r.Kind, Text: r.Text, State: r.State,
			Cause: sms.CauseWords[r.Cause], Code: r.Code, Counts: smsCountsBody(r.Counts), CreatedAt: r.CreatedAt,
			CreatedBy: api.StaffName{ID: r.CreatedBy}})
	}
	return api.Answer(body), err
}

func (h *handlers) previewSMS(ctx context.Context, m *model.Motion, in *struct {
	api.IDPath
	Body texting.Draft
}) (*api.Body[texting.Preview], error) {
	preview, err := h.Texting.Preview(ctx, m, in.Body)
	return api.Answer(preview), err
}

type smsConfirmationBody struct {
	texting.Draft
	Digest string `json:"digest" maxLength:"128" doc:"the digest that the preview returned"`
}

type smsConfirmedBody struct {
	ID string `json:"id" doc:"the id of the SMS batch (run_id)"`
}

func (h *handlers) confirmSMS(ctx context.Context, in *struct {
	api.IDPath
	Body smsConfirmationBody
}) (*api.Body[smsConfirmedBody], error) {
	id, err := h.Texting.Confirm(ctx, api.Caller(ctx), in.ID, in.Body.Draft, in.Body.Digest)
	return api.Answer(smsConfirmedBody{ID: id}), err
}

func (h *handlers) listSMS(ctx context.Context, m *model.Motion, in *struct {
	SMSRunPath
	api.Page
	State sms.State `query:"state" enum:"@sms_state"`
}) (*api.Body[api.List[texting.Message]], error) {
	return api.AnswerPage(h.Texting.ListMessages(ctx, m, in.RunID, in.State, in.Offset(), in.PageSize))
}
