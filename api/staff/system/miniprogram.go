package system

import (
	"context"
	"io"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/internal/miniprogram"
	"gongdi/model"
	"gongdi/service/support/versions"
	"gongdi/service/system"
)

func (h *handlers) registerMiniProgram(a *api.API) {
	api.Handle(a, staff.PostRoute("/system/mini-program.zip", tag, "the mini-program for WeChat's developer tools",
		model.ManageSystem), h.packMiniProgram)
	api.Handle(a, staff.PutRoute("/system/mini-program-release", tag,
		"say whether WeChat has released the mini-program", model.ManageSystem).Versioned(versions.System), h.setRelease)
}

type miniProgramState struct {
	Released bool   `json:"released" doc:"true if the mini-program is marked as released, so that new QR codes and links open it"`
	Version  string `json:"version" doc:"the version of the mini-program build that this server contains"`
}

type miniProgramOptions struct {
	AppID   string `json:"appid" maxLength:"64"`
	URL     string `json:"url" maxLength:"200" doc:"the server's address, in the form https://HOST"`
	Speech  string `json:"speech,omitempty" maxLength:"20" doc:"the version of the speech plugin"`
	Preview bool   `json:"preview,omitempty" doc:"if true, builds for testing: turns off the domain check, and allows HTTP and IP addresses in url"`
}

func (h *handlers) packMiniProgram(_ context.Context, in *struct{ Body miniProgramOptions }) (*api.File, error) {
	project, err := h.System.MiniProgram.Fill(miniprogram.Options(in.Body))
	if err != nil {
		return nil, err
	}
	return api.NewDownload("application/zip", "gongdi-"+h.System.MiniProgram.Version()+".zip", func(w io.Writer) error {
		_, err := w.Write(project)
		return err
	})
}

func (h *handlers) setRelease(ctx context.Context, in *struct{ Body system.ReleaseChoice }) (*api.Nothing, error) {
	return nil, h.System.SetRelease(ctx, api.Caller(ctx), in.Body)
}
