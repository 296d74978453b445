package registry

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/model/rule/roster"
	"gongdi/service/registry/binding"
)

// TieBody is a resident's binding to a home (绑定), as the staff who approve it see it.
type TieBody struct {
	ID         string              `json:"id"`
	PropertyID string              `json:"property_id"`
	Label      string              `json:"label"`
	EstateID   string              `json:"estate_id"`
	Estate     string              `json:"estate"`
	Relation   model.Relation      `json:"relation" enum:"owner,tenant,family"`
	Status     model.BindingStatus `json:"status" enum:"@binding_status"`
	Proof      model.Proof         `json:"proof" enum:"document,roster_phone,in_person,by_owner," doc:"the way in which the resident was verified; empty until the binding is verified"`
	Reason     string              `json:"reason" doc:"the reason for the rejection"`
	CreatedAt  time.Time           `json:"created_at"`
	DecidedAt  *time.Time          `json:"decided_at" nullable:"true"`
}

type caseBody struct {
	TieBody
	Name        string               `json:"name" doc:"the name that the resident entered, masked"`
	PhoneMasked string               `json:"phone_masked"`
	Owners      []binding.OwnerMatch `json:"owners" doc:"the home's owners on the owners' list, each with the details of the request that match"`
	EndedBefore bool                 `json:"ended_before" doc:"true if the office has previously ended a binding of this account to this home"`
	Unlisted    bool                 `json:"unlisted" doc:"true if the resident was verified as an owner but is not yet on the owners' list"`
	NeedsSecond bool                 `json:"needs_second" doc:"true if one clerk has approved the request with a change to the owners' list, and a second person must confirm"`
	ToAnswer    bool                 `json:"to_answer,omitempty" doc:"true if the resident applied in order to answer a poll or survey, and has not asked to be verified"`

	ReopenedFor model.Reopening `json:"reopened_for,omitempty" enum:"@binding_reopening" doc:"why a binding that was verified went back: its owner has transferred the home, or the number that verified it is marked as wrong"`
}

func (h *handlers) registerBindings(a *api.API) {
	const tag = "绑定审核"
	api.Handle(a, staff.GetRoute("/bindings", tag,
		"list the bindings of residents to homes in one's area, the oldest first", model.DecideBindings), h.listBindings)
	api.Handle(a, h.onBinding(staff.GetRoute("/bindings/{id}", tag,
		"a pending binding compared with the owners' list, with names and number unmasked; logged", model.DecideBindings)),
		h.openBinding)
	api.Handle(a, h.onBinding(staff.GetRoute("/bindings/{id}/files/{file_id}", tag, "an applicant's photo; logged",
		model.DecideBindings)), h.showTitlePhoto)
	api.Handle(a, staff.GetRoute("/wrong-tries", tag,
		"list homes with repeated failed attempts to bind, with their owners' phones; logged", model.DecideBindings),
		h.listWrongTries)
	followed := staff.PostRoute("/wrong-tries/{property_id}/follow-up", tag,
		"record what the owners said about failed attempts to bind; new attempts list the home again", model.DecideBindings)
	api.Handle(a, withCheck(followed, "property_id", h.Registry.CheckPropertyInArea), h.followUpTries)
	api.Handle(a, h.onBinding(staff.PostRoute("/bindings/{id}/verify", tag,
		"verify a binding, and add the owner to the registry if she is missing there",
		model.DecideBindings)), h.verifyBinding)
	api.Handle(a, h.onBinding(staff.PostRoute("/bindings/{id}/reject", tag,
		"reject a binding, with a reason that the resident sees", model.DecideBindings)), h.rejectBinding)
	h.registerDepartures(a)
	h.registerWaitingAnswers(a, tag)
}

// onBinding extends the route with a check that the binding in the path is to a home in the caller's area.
func (h *handlers) onBinding(r api.Route) api.Route {
	return withCheck(r, "id", h.Bindings.CheckBindingInArea)
}

func (h *handlers) listBindings(ctx context.Context, in *struct {
	api.Page
	binding.Filter
}) (*api.Body[api.List[caseBody]], error) {
	in.Filter.Page = toPage(in.Page)
	cases, total, err := h.Bindings.ListBindings(ctx, api.Caller(ctx), in.Filter)
	return api.ConvertPage(cases, total, err, caseOf)
}

func (h *handlers) rejectBinding(ctx context.Context, in *staff.ReasonBody) (*api.Body[TieBody], error) {
	return answerWithBinding(h.Bindings.Reject(ctx, api.Caller(ctx), in.ID, in.Body.Reason))
}

func (h *handlers) listWrongTries(ctx context.Context, _ *struct{}) (*api.Body[api.List[binding.GuessedHome]], error) {
	return api.AnswerAll(h.Bindings.GuessedHomesOf(ctx, api.Caller(ctx)))
}

func (h *handlers) followUpTries(ctx context.Context, in *struct {
	PropertyID string `path:"property_id"`
	Body       struct {
		Reason string `json:"reason" minLength:"1" maxLength:"500" doc:"the owners' statement about the failed attempts to bind"`
	}
}) (*api.Nothing, error) {
	return nil, h.Bindings.FollowUpTries(ctx, api.Caller(ctx), in.PropertyID, in.Body.Reason)
}

func answerWithBinding(b binding.View, err error) (*api.Body[TieBody], error) {
	return api.Convert(b, err, newBindingBody)
}

func newBindingBody(b binding.View) TieBody {
	return TieBody{
		ID: b.ID, PropertyID: b.PropertyID, Label: b.Label, EstateID: b.EstateID, Estate: b.Estate,
		Relation: b.Relation,
		Status:   b.Status, Proof: b.Proof, Reason: b.Reason, CreatedAt: b.CreatedAt,
		DecidedAt: b.DecidedAt,
	}
}

func caseOf(c binding.Review) caseBody {
	return caseBody{TieBody: newBindingBody(c.View), Name: roster.MaskName(roster.Person, c.Name),
		PhoneMasked: c.PhoneMasked, Owners: c.Owners,
		EndedBefore: c.EndedBefore, Unlisted: c.Unlisted, NeedsSecond: c.AwaitsSecond, ToAnswer: c.ToAnswer,
		ReopenedFor: c.ReopenedFor}
}
