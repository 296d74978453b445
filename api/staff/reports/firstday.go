package reports

import (
	"context"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/reporting"
)

func (h *handlers) registerFirstDay(a *api.API) {
	api.Handle(a, staff.GetRoute("/first-day", "房屋档案",
		"the progress of the caller's area from an empty registry to its first vote", model.ReadRegistry), h.showFirstDay)
}

func (h *handlers) showFirstDay(ctx context.Context, _ *struct{}) (*api.Body[reporting.FirstDay], error) {
	day, err := h.Reporting.ReadFirstDay(ctx, api.Caller(ctx))
	return api.Answer(day), err
}
