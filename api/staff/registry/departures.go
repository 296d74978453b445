package registry

import (
	"context"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/registry"
	"gongdi/service/support/endings"
)

// registerDepartures declares the routes that end a resident's binding to a home (绑定) and record an owner's death.
func (h *handlers) registerDepartures(a *api.API) {
	api.Handle(a, h.onBinding(staff.PostRoute("/bindings/{id}/end", "绑定审核",
		"end an account's binding to a home; an owner's needs a second person during an owners' vote",
		model.DecideBindings)), h.endBinding)
	api.Handle(a, h.onHome(staff.PostRoute("/properties/{id}/deaths", "房屋档案",
		"record an owner's death; it waits for a second person", model.EditRegistry)), h.recordDeath)
}

func (h *handlers) endBinding(ctx context.Context, in *struct {
	staff.EndingPath
	Body struct {
		staff.EndingFields
		Cause string `json:"cause,omitempty" enum:"not_the_person,phone_changed,moved_out,other" doc:"the cause of ending the binding; not_the_person lists the account's ballots and signatures for the street to review"`
	}
}) (*api.Body[staff.EndingBody], error) {
	q := in.Body.ToRequest(registry.KindBindingEnd, in.ID, in.Body.Cause, nil)
	return staff.AnswerWithEnding(h.Endings.Submit(ctx, api.Caller(ctx), q, in.DryRun))
}

func (h *handlers) recordDeath(ctx context.Context, in *struct {
	staff.EndingPath
	Body struct {
		OwnerID string        `json:"owner_id" minLength:"1" maxLength:"64"`
		On      quantity.Date `json:"on" format:"date" doc:"the day of death"`
		Reason  string        `json:"reason" minLength:"1" maxLength:"500"`
		FileIDs []string      `json:"file_ids,omitempty" maxItems:"20"`
	}
}) (*api.Body[staff.EndingBody], error) {
	b := &in.Body
	q := endings.Request{Kind: registry.KindDeath, SubjectID: b.OwnerID, On: b.On, Reason: b.Reason, FileIDs: b.FileIDs,
		Input: registry.Death{PropertyID: in.ID}}
	return staff.AnswerWithEnding(h.Endings.Submit(ctx, api.Caller(ctx), q, in.DryRun))
}
