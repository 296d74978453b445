package resident

import (
	"context"

	"gongdi/api"
	"gongdi/model"
	"gongdi/service/registry/binding"
)

func (h *handlers) registerBindings(a *api.API) {
	const tag = "绑定房屋"
	api.Handle(a, createRoute("/me/bindings", tag, "ask to bind the caller to a home"), h.requestBinding)
	api.Handle(a, getRoute("/me/bindings", tag, "list the caller's bindings to homes"), h.listBindings)
	complete := postRoute("/me/bindings/{id}/details", tag,
		"add a number, photos or the missing name to one's pending request; nothing is compared")
	complete.Check = h.isMine
	api.Handle(a, complete, h.addDetails)
	leave := deleteRoute("/me/bindings/{id}", tag, "end one of the caller's bindings")
	leave.Check = h.isMine
	api.Handle(a, leave, h.moveOut)
	api.Handle(a, getRoute("/me/other-homes", tag, "a verified owner's other homes in the estate"), h.listOtherHomes)
	add := createRoute("/me/other-homes", tag, "bind one's other homes with the first one's proof")
	api.Handle(a, add, h.bindOtherHomes)
	h.registerWaitingAnswers(a, tag)
}

// describeBindings converts the caller's bindings to homes (绑定) to response bodies. Each includes the recent poll and
// survey answers that the resident gave before being verified.
func (h *handlers) describeBindings(ctx context.Context, bindings ...binding.View) (_ []TieBody, err error) {
	bodies := make([]TieBody, len(bindings))
	for i, b := range bindings {
		bodies[i] = newBindingBody(b)
		if bodies[i].Participation, err = h.Waiting.ReadParticipation(ctx, api.Caller(ctx).ID, b); err != nil {
			return nil, err
		}
		bodies[i].NeedsName = bodies[i].NeedsName && !bodies[i].Sold
	}
	return bodies, nil
}

func (h *handlers) answerWithBinding(ctx context.Context, b binding.View) (*api.Body[TieBody], error) {
	bodies, err := h.describeBindings(ctx, b)
	if err != nil {
		return nil, err
	}
	return api.Answer(bodies[0]), nil
}

func (h *handlers) listOtherHomes(ctx context.Context, _ *struct{}) (*api.Body[api.List[binding.OtherHome]], error) {
	return api.AnswerAll(h.Bindings.ListOtherHomes(ctx, api.Caller(ctx).ID))
}

func (h *handlers) bindOtherHomes(ctx context.Context, in *struct {
	Body struct {
		PropertyIDs []string `json:"property_ids" minItems:"1" maxItems:"200" nullable:"false"`
	}
}) (*api.Body[api.List[TieBody]], error) {
	bound, err := h.Bindings.BindOtherHomes(ctx, api.Caller(ctx), in.Body.PropertyIDs)
	return api.ConvertAll(bound, err, newBindingBody)
}

func (h *handlers) isMine(ctx context.Context, caller model.Caller, param api.Params) error {
	return h.Bindings.CheckOwnBinding(ctx, caller, param("id"))
}

func (h *handlers) addDetails(ctx context.Context, in *struct {
	ID   string `path:"id"`
	Body struct {
		Name         string   `json:"name,omitempty" maxLength:"100" doc:"the applicant's name; once a binding request has a name, the name cannot be changed"`
		ContactPhone string   `json:"contact_phone,omitempty" maxLength:"40" doc:"a phone number for the office to call; it is not proof of identity"`
		FileIDs      []string `json:"file_ids,omitempty" maxItems:"6" doc:"the ids of all photos of the property certificate; if omitted, the earlier photos are kept"`
		ToAnswer     *bool    `json:"to_answer,omitempty" doc:"false asks the office to verify a request that was made only to answer polls and surveys"`
	}
}) (*api.Body[TieBody], error) {
	details := binding.Details{ContactPhone: in.Body.ContactPhone, FileIDs: in.Body.FileIDs, ToAnswer: in.Body.ToAnswer}
	bound, err := h.Bindings.AddDetails(ctx, api.Caller(ctx), in.ID, in.Body.Name, details)
	if err != nil {
		return nil, err
	}
	return h.answerWithBinding(ctx, bound)
}

func (h *handlers) requestBinding(ctx context.Context,
	in *struct{ Body binding.BindRequest }) (*api.Body[TieBody], error) {
	request := in.Body
	if err := h.Practice.Admit(ctx, api.Caller(ctx), &request); err != nil {
		return nil, err
	}
	bound, err := h.Bindings.Bind(ctx, api.Caller(ctx), request)
	if err != nil {
		return nil, err
	}
	return h.answerWithBinding(ctx, bound)
}

func (h *handlers) listBindings(ctx context.Context, _ *struct{}) (*api.Body[api.List[TieBody]], error) {
	ties, err := h.Bindings.BindingsOf(ctx, api.Caller(ctx).ID)
	if err != nil {
		return nil, err
	}
	return api.AnswerAll(h.describeBindings(ctx, ties...))
}

func (h *handlers) moveOut(ctx context.Context, in *api.IDPath) (*api.Nothing, error) {
	return nil, h.Bindings.MoveOut(ctx, api.Caller(ctx), in.ID)
}
