package resident

import (
	"context"

	"gongdi/api"
	"gongdi/model"
	"gongdi/service/registry/binding"
)

func (h *handlers) registerHousehold(a *api.API) {
	const tag = "绑定房屋"
	show := getRoute("/me/household-requests/{id}", tag, "somebody else's request for a home that one owns; logged")
	show.Check = h.ownsRequestedHome
	api.Handle(a, show, h.showHouseholdRequest)
	answer := postRoute("/me/household-requests/{id}/answer", tag,
		"confirm or refuse one's own tenant or relative")
	answer.Check = h.ownsRequestedHome
	api.Handle(a, answer, h.answerHouseholdRequest)
}

func (h *handlers) ownsRequestedHome(ctx context.Context, caller model.Caller, param api.Params) error {
	return h.Bindings.HasHouseholdRequest(ctx, caller, param("id"))
}

func (h *handlers) showHouseholdRequest(ctx context.Context, in *api.IDPath) (*api.Body[binding.HouseholdRequest],
	error) {
	return api.AnswerWith(h.Bindings.ShowHouseholdRequest(ctx, api.Caller(ctx), in.ID))
}

func (h *handlers) answerHouseholdRequest(ctx context.Context, in *struct {
	ID   string `path:"id"`
	Body struct {
		Confirm bool `json:"confirm" doc:"true confirms the binding request, and false refuses it"`
	}
}) (*api.Body[binding.HouseholdRequest], error) {
	return api.AnswerWith(h.Bindings.AnswerHouseholdRequest(ctx, api.Caller(ctx), in.ID, in.Body.Confirm))
}

func (h *handlers) addHouseholdRequests(ctx context.Context, r homeReader, body *homeBody) error {
	requests, err := h.Bindings.ListHouseholdRequests(ctx, r.caller.ID)
	for _, request := range requests {
		body.Next = append(body.Next, nextStep{
			Code: stepAnswerBinding, TargetID: request.ID, PropertyID: request.PropertyID,
			Topic: "等您回话", Title: "有人说是您的" + binding.HouseholdWords[request.Relation], Button: "看看是谁",
		})
	}
	return err
}
