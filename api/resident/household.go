package resident

import (
	"context"
	"net/http"
	"slices"

	"gongdi/api"
	"gongdi/api/body/accountbody"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/registry/binding"
)

func (h *handlers) registerHousehold(a *api.API) {
	const tag = "绑定房屋"
	show := getRoute("/me/household-requests/{id}", tag, "somebody else's request for a home that one owns; logged")
	show.Check = h.ownsRequestedHome
	api.Handle(a, show, h.showHouseholdRequest)
	answer := newRoute(http.MethodPost, "/me/household-requests/{id}/answer", tag,
		"confirm or refuse one's own tenant or relative")
	answer.Check = h.ownsRequestedHome
	api.Handle(a, answer, h.answerHouseholdRequest)
}

func (h *handlers) ownsRequestedHome(ctx context.Context, caller model.Caller, param api.Params) error {
	return h.Bindings.HasHouseholdRequest(ctx, caller, param("id"))
}

func (h *handlers) showHouseholdRequest(ctx context.Context, in *struct {
	ID string `path:"id"`
}) (*api.Body[binding.HouseholdRequest], error) {
	request, err := h.Bindings.ShowHouseholdRequest(ctx, api.Caller(ctx), in.ID)
	if err != nil {
		return nil, err
	}
	return api.Answer(*request), nil
}

func (h *handlers) answerHouseholdRequest(ctx context.Context, in *struct {
	ID   string `path:"id"`
	Body struct {
		Confirm bool `json:"confirm" doc:"false refuses the request"`
	}
}) (*api.Body[binding.HouseholdRequest], error) {
	request, err := h.Bindings.AnswerHouseholdRequest(ctx, api.Caller(ctx), in.ID, in.Body.Confirm)
	if err != nil {
		return nil, err
	}
	return api.Answer(*request), nil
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

// listInbox lets a message about a request ask for an answer only while its reader can give one. The request may
// since have been replaced or withdrawn, or the reader may have sold the home.
func (h *handlers) listInbox(ctx context.Context, in *struct{ api.Page }) (*api.Body[accountbody.InboxBody], error) {
	inbox, err := accountbody.Inbox{Messages: h.Messages}.List(ctx, in)
	if err != nil || !slices.ContainsFunc(inbox.Body.Items, asksAboutBinding) {
		return inbox, err
	}
	requests, err := h.Bindings.ListHouseholdRequests(ctx, api.Caller(ctx).ID)
	if err != nil {
		return nil, err
	}
	canAnswer := map[string]bool{}
	for _, request := range requests {
		canAnswer[request.ID] = true
	}
	for i, message := range inbox.Body.Items {
		if asksAboutBinding(message) {
			inbox.Body.Items[i].Asks = canAnswer[message.About.ID]
		}
	}
	return inbox, nil
}

func asksAboutBinding(m accountbody.MessageBody) bool {
	return m.Asks && m.Kind == registry.MessageRequested
}
