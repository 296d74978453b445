package public

import (
	"context"
	"net/http"

	"gongdi/api"
	"gongdi/service/system/phonecheck"
)

// registerPhones declares the routes by which the app on a resident's phone reports its self-test (自检) and script
// errors. Neither needs a log-in, because the log-in may be what failed.
func (h *handlers) registerPhones(a *api.API) {
	post := func(path, name string, status int) api.Route {
		r := getRoute(path, "系统", name)
		r.Method, r.Status, r.MaxBody = http.MethodPost, status, 16<<10
		return r
	}
	api.Handle(a, post("/phone-checks", "report a self-check, and get a signature to verify", http.StatusOK), h.saveCheck)
	api.Handle(a, post("/script-errors", "report a script error", http.StatusNoContent), h.recordScriptError)
}

func (h *handlers) saveCheck(ctx context.Context, in *struct{ Body phonecheck.PhoneCheckReport }) (
	*api.Body[phonecheck.SignedSample], error) {
	if err := h.PhoneChecks.SaveCheck(ctx, in.Body); err != nil {
		return nil, err
	}
	if in.Body.PhoneCode != "" {
		if _, err := h.Identity.Phone(ctx, in.Body.PhoneCode); err != nil {
			return nil, err
		}
	}
	sample, err := h.PhoneChecks.SignSample()
	return api.Answer(sample), err
}

func (h *handlers) recordScriptError(ctx context.Context, in *struct{ Body phonecheck.ScriptErrorReport }) (
	*api.Nothing, error) {
	return nil, h.PhoneChecks.RecordError(ctx, in.Body)
}
