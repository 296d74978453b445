package system

import (
	"context"
	"net/http"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/support/versions"
	"gongdi/service/voting/texting"
)

func (h *handlers) registerSMS(a *api.API) {
	write := func(method, path, name string) api.Route {
		return staff.NewRoute(method, "/system/sms"+path, tag, name, model.ManageSystem)
	}
	api.Handle(a, staff.GetRoute("/system/sms", tag, "the SMS settings, without the key", model.ManageSystem).
		Versioned(versions.SMS), h.showSMS)
	api.Handle(a, write(http.MethodPut, "", "store the SMS settings; changed ones need a new test").
		Versioned(versions.SMS), h.saveSMS)
	api.Handle(a, write(http.MethodPost, "/test", "send each template to one number"), h.testSMS)
	api.Handle(a, write(http.MethodPost, "/enable", "switch SMS on after a test"), h.enableSMS)
	api.Handle(a, write(http.MethodPost, "/disable", "switch SMS off"), h.disableSMS)
}

func (h *handlers) showSMS(ctx context.Context, _ *struct{}) (*api.Body[texting.Setup], error) {
	setup, err := h.Texting.ReadSetup(ctx)
	return api.Answer(setup), err
}

func (h *handlers) saveSMS(ctx context.Context, in *struct{ Body texting.SettingsWithKey }) (*api.Nothing, error) {
	return nil, h.Texting.SaveSettings(ctx, api.Caller(ctx), in.Body)
}

func (h *handlers) testSMS(ctx context.Context, in *struct {
	Body struct {
		Phone      string `json:"phone" maxLength:"32"`
		OtherPhone string `json:"other_phone,omitempty" maxLength:"32" doc:"the phone number that receives the test of the third template (录入告知); the same as phone if omitted"`
	}
}) (*api.Nothing, error) {
	return nil, h.Texting.SendTests(ctx, api.Caller(ctx), in.Body.Phone, in.Body.OtherPhone)
}

func (h *handlers) enableSMS(ctx context.Context, _ *struct{}) (*api.Nothing, error) {
	return nil, h.Texting.Enable(ctx, api.Caller(ctx))
}

func (h *handlers) disableSMS(ctx context.Context, _ *struct{}) (*api.Nothing, error) {
	return nil, h.Texting.Disable(ctx, api.Caller(ctx))
}
