package notices

import (
	"context"
	"io"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
)

func (h *handlers) registerDoorCodes(a *api.API) {
	const tag = "入户码"
	under := func(r api.Route) api.Route {
		r.Check = func(ctx context.Context, caller model.Caller, param api.Params) error {
			return h.Codes.CheckExists(ctx, caller, param("type"), param("id"))
		}
		return r
	}
	api.Handle(a, under(staff.GetRoute("/codes/{type}/{id}", tag,
		"the QR code of an estate, building, stairwell, motion, survey, meeting or notice", model.PrintPapers)), h.doorCode)
	api.Handle(a, under(staff.GetRoute("/codes/{type}/{id}/card.pdf", tag, "a door card with the QR code, A4",
		model.PrintPapers)), h.doorCard)
}

// CodePath holds the path parameters that identify the object that a QR code leads to.
type CodePath struct {
	Type string `path:"type" enum:"estate,building,unit,motion,survey,meeting,notice"`
	ID   string `path:"id"`
}

func (h *handlers) doorCode(ctx context.Context, in *CodePath) (*api.File, error) {
	c, err := h.Codes.CodeFor(ctx, api.Caller(ctx), in.Type, in.ID)
	if err != nil {
		return nil, err
	}
	name := "code-" + in.ID + map[string]string{"image/jpeg": ".jpg", "image/png": ".png"}[c.MediaType]
	return api.NewDownload(c.MediaType, name, func(w io.Writer) error {
		_, err := w.Write(c.Picture)
		return err
	})
}

func (h *handlers) doorCard(ctx context.Context, in *CodePath) (*api.File, error) {
	return api.NewDownload("application/pdf", "card-"+in.ID+".pdf", func(w io.Writer) error {
		return h.Codes.WriteCard(ctx, api.Caller(ctx), in.Type, in.ID, w)
	})
}
