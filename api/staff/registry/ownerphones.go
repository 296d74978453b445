package registry

import (
	"context"
	"io"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/registry"
)

// registerOwnerPhones declares the routes that print the form for collecting owners' mobile numbers and store those
// numbers.
func (h *handlers) registerOwnerPhones(a *api.API) {
	const tag = "房屋档案"
	api.Handle(a, staff.OnEstate(h.Registry, staff.GetRoute("/estates/{id}/phone-sheet.pdf", tag,
		"the sheet for collecting mobile numbers at the homes without a bound owner, A4; logged", model.EditRegistry)),
		h.printPhoneSheet)
	api.Handle(a, h.onHome(staff.PostRoute("/properties/{id}/owner-phone", tag,
		"store an owner's mobile number, which verifies her pending request", model.EditRegistry)), h.typeOwnerPhone)
}

func (h *handlers) printPhoneSheet(ctx context.Context, in *struct {
	ID       string `path:"id"`
	Building string `query:"building" maxLength:"64" doc:"the label or id of the building to print the sheet for"`
	Unit     string `query:"unit" maxLength:"64" doc:"the label or id of the stairwell to print the sheet for"`
}) (*api.File, error) {
	at, err := h.Reporting.Estate(ctx, api.Caller(ctx), in.ID)
	if err != nil {
		return nil, err
	}
	return api.NewDownload("application/pdf", "phone-sheet.pdf", func(w io.Writer) error {
		return h.Reporting.PrintPhoneSheet(ctx, api.Caller(ctx), at, in.Building, in.Unit, w)
	})
}

func (h *handlers) typeOwnerPhone(ctx context.Context, in *struct {
	api.IDPath
	Body registry.TypedNumber
}) (*api.Body[registry.NumberOutcome], error) {
	outcome, err := h.Registry.EnterOwnerPhone(ctx, api.Caller(ctx), in.ID, in.Body)
	return api.Answer(outcome), err
}
