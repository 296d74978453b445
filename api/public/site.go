package public

import (
	"context"

	"gongdi/api"
	"gongdi/service/system"
)

type siteBody struct {
	system.Site
	MiniProgram     bool `json:"mini_program" doc:"residents can use a mini-program"`
	OfficialAccount bool `json:"official_account" doc:"residents can use /phone/ in WeChat's browser"`
}

func (h *handlers) showSite(context.Context, *struct{}) (*api.Body[siteBody], error) {
	return api.Answer(siteBody{
		Site: h.System.ReadSite(), MiniProgram: h.Identity.AppID != "", OfficialAccount: h.Identity.Official.AppID != "",
	}), nil
}
