package resident

import (
	"context"
	"io"
	"net/http"

	"gongdi/api"
	"gongdi/model"
)

type evidenceRequestBody struct {
	Status model.EvidenceStatus `json:"status" enum:"none,open,granted,refused" doc:"the status of the caller's request for the evidence bundle; granted if the caller is a scrutineer (监票人)"`
	Answer string               `json:"answer" doc:"the street office's reply to the request"`
}

func (h *handlers) registerEvidence(a *api.API) {
	route := func(method, path, name string) api.Route {
		r := newRoute(method, "/motions/{id}/"+path, "表决", name)
		r.Check = h.onRoll
		return r
	}
	api.Handle(a, route(http.MethodGet, "evidence-request",
		"whether the caller may download the evidence bundle"), h.showEvidenceRequest)
	api.Handle(a, route(http.MethodPut, "evidence-request", "ask the street for the evidence; logged"), h.askForEvidence)
	api.Handle(a, route(http.MethodGet, "evidence.zip", "the evidence, for a scrutineer or once it is granted; logged"),
		h.writeEvidence)
}

func (h *handlers) showEvidenceRequest(ctx context.Context, in *api.IDPath) (*api.Body[evidenceRequestBody], error) {
	r, err := h.Voting.Authority.FindEvidenceRequest(ctx, api.Caller(ctx), in.ID)
	if err != nil {
		return nil, err
	}
	return api.Answer(evidenceRequestBody{Status: r.Status, Answer: r.Answer}), nil
}

func (h *handlers) askForEvidence(ctx context.Context, in *struct {
	api.IDPath
	Body struct {
		Reason string `json:"reason" minLength:"1" maxLength:"500"`
	}
}) (*api.Body[evidenceRequestBody], error) {
	m, err := h.Voting.EnsureSealed(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	if err := h.Voting.Authority.RequestEvidence(ctx, api.Caller(ctx), m, in.Body.Reason); err != nil {
		return nil, err
	}
	return h.showEvidenceRequest(ctx, &in.IDPath)
}

func (h *handlers) writeEvidence(ctx context.Context, in *api.IDPath) (*api.File, error) {
	if _, err := h.Voting.EnsureSealed(ctx, in.ID); err != nil {
		return nil, err
	}
	if err := h.Voting.Authority.MayTakeEvidence(ctx, api.Caller(ctx), in.ID); err != nil {
		return nil, err
	}
	return api.NewDownload("application/zip", "evidence-"+in.ID+".zip", func(w io.Writer) error {
		return h.Voting.WriteEvidenceBundle(ctx, api.Caller(ctx), in.ID, w)
	})
}
