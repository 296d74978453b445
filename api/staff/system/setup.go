package system

import (
	"context"
	"net/http"

	"gongdi/api"
	"gongdi/service/support/settings"
	"gongdi/service/system"
)

// registerSetup declares the routes of the first-start setup. Nobody can log in yet, so the requests that check or
// complete the setup carry the code from the setup link.
func (h *handlers) registerSetup(a *api.API) {
	route := func(method, path, name string) api.Route {
		return api.Route{Method: method, Path: "/api/v1/public/setup" + path, Tag: tag, Name: name, Audience: api.Anyone}
	}
	api.Handle(a, route(http.MethodGet, "", "whether the server waits for its setup"), h.showSetup)
	api.Handle(a, route(http.MethodPost, "/check", "validate the steps so far; stores nothing"), h.checkSetup)
	api.Handle(a, route(http.MethodPost, "", "complete the setup, once"), h.completeSetup)
}

type setupStateBody struct {
	Needed bool `json:"needed"`
}

func (h *handlers) showSetup(ctx context.Context, _ *struct{}) (*api.Body[setupStateBody], error) {
	code, err := h.System.SetupCode(ctx)
	return api.Answer(setupStateBody{Needed: code != ""}), err
}

type setupCheckBody struct {
	FixedArea   system.AreaChoice `json:"fixed_area" doc:"the county, street and contact, as far as the server's environment sets them"`
	Folder      string            `json:"folder" doc:"the folder that is used for backups unless another is chosen"`
	FolderFixed bool              `json:"folder_fixed"`
	WechatFixed bool              `json:"wechat_fixed"`
	Disk        backupFolderBody  `json:"disk" doc:"the state of the backup folder that was checked, and of its disk"`
	Form        system.SiteForm   `json:"form"`
}

func (h *handlers) checkSetup(ctx context.Context, in *struct{ Body system.Setup }) (*api.Body[setupCheckBody], error) {
	folder, err := h.System.CheckSetup(ctx, in.Body)
	if err != nil {
		return nil, err
	}
	form, err := h.System.ReadSiteForm(ctx)
	return api.Answer(setupCheckBody{
		FixedArea: h.System.FixedArea(), Folder: h.System.Backups.Folder, FolderFixed: h.System.Backups.FolderFixed,
		WechatFixed: h.System.Settings.IsFixed(settings.WechatAppID), Disk: newFolderBody(folder),
		Form: form,
	}), err
}

func (h *handlers) completeSetup(ctx context.Context, in *struct{ Body system.Setup }) (*api.Nothing, error) {
	return nil, h.System.CompleteSetup(ctx, in.Body)
}
