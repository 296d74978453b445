package registry

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/registry/representation"
	"gongdi/service/voting/authority"
)

// registerRepresentations declares the routes for guardians, heirs and other representatives who vote in an owner's
// place (代表资格), and for the list of people who may not act as an owner's proxy (代理人).
func (h *handlers) registerRepresentations(a *api.API) {
	const tag = "代表资格"
	api.Handle(a, staff.CreateRoute("/representations", tag,
		"register a guardian, representative, heir or lawful possessor, with papers; a second person decides",
		model.DecideBindings), h.enterRepresentation)
	api.Handle(a, staff.GetRoute("/representations", tag, "list who may vote in an owner's place", model.DecideBindings),
		h.listRepresentations)
	api.Handle(a, h.onRepresentation(staff.PostRoute("/representations/{id}/approve", tag,
		"approve a representation that somebody else entered", model.DecideBindings)), h.approveRepresentation)
	api.Handle(a, h.onRepresentation(staff.PostRoute("/representations/{id}/reject", tag,
		"reject a representation, with a reason", model.DecideBindings)), h.rejectRepresentation)
	api.Handle(a, h.onRepresentation(staff.PostRoute("/representations/{id}/end", tag,
		"end a current representation, with a reason", model.DecideBindings)), h.endRepresentation)
	api.Handle(a, h.onRepresentation(staff.GetRoute("/representations/{id}/files/{file_id}", tag,
		"a file that proves a representation", model.DecideBindings)), h.representationPaper)

	api.Handle(a, staff.CreateRoute("/barred-agents", tag,
		"bar an employee of the office or of a property company from being an agent", model.CheckPaper), h.barAgent)
	api.Handle(a, staff.GetRoute("/barred-agents", tag, "list the people who may not be an agent",
		model.CheckPaper), h.listBarred)
	unbar := staff.DeleteRoute("/barred-agents/{id}", tag, "remove a person from the barred agents", model.CheckPaper)
	api.Handle(a, withCheck(unbar, "id", h.Voting.Authority.RequireBarredAgent), h.unbarAgent)
}

func (h *handlers) onRepresentation(r api.Route) api.Route {
	return withCheck(r, "id", h.Representations.CheckRepresentationInArea)
}

type representativeAnswer = api.Body[representation.Representative]

func (h *handlers) enterRepresentation(ctx context.Context,
	in *struct {
		Body representation.NewRepresentation
	}) (*representativeAnswer, error) {
	r, err := h.Representations.Represent(ctx, api.Caller(ctx), in.Body)
	return api.Answer(r), err
}

func (h *handlers) listRepresentations(ctx context.Context, in *struct {
	api.Page
	Status model.RepresentationStatus `query:"status" enum:"@representation_status"`
}) (*api.Body[api.List[representation.Representative]], error) {
	filter := representation.Filter{Status: in.Status, Offset: in.Offset(), Limit: in.PageSize}
	return api.AnswerPage(h.Representations.RepresentationsOf(ctx, api.Caller(ctx), filter))
}

func (h *handlers) approveRepresentation(ctx context.Context, in *api.IDPath) (*representativeAnswer, error) {
	r, err := h.Representations.DecideRepresentation(ctx, api.Caller(ctx), in.ID, true, "")
	return api.Answer(r), err
}

func (h *handlers) rejectRepresentation(ctx context.Context, in *staff.ReasonBody) (*representativeAnswer, error) {
	r, err := h.Representations.DecideRepresentation(ctx, api.Caller(ctx), in.ID, false, in.Body.Reason)
	return api.Answer(r), err
}

func (h *handlers) endRepresentation(ctx context.Context, in *staff.ReasonBody) (*representativeAnswer, error) {
	r, err := h.Representations.EndRepresentation(ctx, api.Caller(ctx), in.ID, in.Body.Reason)
	return api.Answer(r), err
}

func (h *handlers) representationPaper(ctx context.Context, in *filePath) (*api.File, error) {
	return in.Show(ctx, h.Files, representation.Papers(in.ID), in.FileID)
}

type barredBody struct {
	ID          string    `json:"id"`
	Name        string    `json:"name"`
	PhoneMasked string    `json:"phone_masked"`
	Why         string    `json:"why" enum:"@barred_because"`
	NamedAt     time.Time `json:"named_at"`
}

func newBarredBody(b authority.BarredAgent) barredBody {
	return barredBody{ID: b.ID, Name: b.FullName, PhoneMasked: b.PhoneMasked, Why: b.Why, NamedAt: b.NamedAt}
}

func (h *handlers) barAgent(ctx context.Context, in *struct {
	Body struct {
		Name  string `json:"name" minLength:"1" maxLength:"50"`
		Phone string `json:"phone" minLength:"1" maxLength:"20"`
		Why   string `json:"why" enum:"@barred_because"`
	}
}) (*api.Body[barredBody], error) {
	b, err := h.Voting.Authority.BarAgent(ctx, api.Caller(ctx), in.Body.Name, in.Body.Phone, in.Body.Why)
	return api.Convert(b, err, newBarredBody)
}

func (h *handlers) listBarred(ctx context.Context, _ *struct{}) (*api.Body[api.List[barredBody]], error) {
	rows, err := h.Voting.Authority.ListBarredAgents(ctx, api.Caller(ctx))
	return api.ConvertAll(rows, err, newBarredBody)
}

func (h *handlers) unbarAgent(ctx context.Context, in *api.IDPath) (*api.Nothing, error) {
	return nil, h.Voting.Authority.UnbarAgent(ctx, api.Caller(ctx), in.ID)
}
