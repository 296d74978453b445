package system

import (
	"context"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/support/messages"
	"gongdi/service/support/versions"
	"gongdi/service/system"
)

func (h *handlers) registerTemplates(a *api.API) {
	api.Handle(a, staff.GetRoute("/system/message-templates", tag,
		"the mini-program's templates at WeChat, with proposed fields and samples", model.ManageSystem).
		Versioned(versions.System), h.listTemplates)
	api.Handle(a, staff.PutRoute("/system/message-template", tag,
		"choose the template for all subscribe messages", model.ManageSystem).Versioned(versions.System), h.setTemplate)
}

func (h *handlers) listTemplates(ctx context.Context, _ *struct{}) (
	*api.Body[api.List[messages.TemplateOffer]], error) {
	return api.AnswerAll(h.System.ListTemplates(ctx))
}

func (h *handlers) setTemplate(ctx context.Context, in *struct{ Body system.TemplateChoice }) (*api.Nothing, error) {
	return nil, h.System.SetTemplate(ctx, api.Caller(ctx), in.Body)
}
