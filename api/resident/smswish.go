package resident

import (
	"context"

	"gongdi/api"
	"gongdi/service/registry"
)

func (h *handlers) registerSMSWish(a *api.API, tag string) {
	api.Handle(a, getRoute("/me/sms", tag, "whether the caller's numbers in the owners' list receive SMS"), h.showSMSWish)
	api.Handle(a, putRoute("/me/sms", tag, "stop or allow SMS to the caller's numbers"), h.setSMSWish)
}

func (h *handlers) showSMSWish(ctx context.Context, _ *struct{}) (*api.Body[registry.SMSPreference], error) {
	wish, err := h.Registry.ReadSMSWish(ctx, api.Caller(ctx).ID)
	return api.Answer(wish), err
}

func (h *handlers) setSMSWish(ctx context.Context, in *struct {
	Body struct {
		NoSMS bool `json:"no_sms"`
	}
}) (*api.Body[registry.SMSPreference], error) {
	if err := h.Registry.SetSMSWish(ctx, api.Caller(ctx), in.Body.NoSMS); err != nil {
		return nil, err
	}
	return h.showSMSWish(ctx, nil)
}
