package resident

import (
	"context"
	"io"

	"gongdi/api"
	"gongdi/api/body/schemebody"
	"gongdi/model"
	"gongdi/service/schemes"
)

func (h *handlers) registerSchemes(a *api.API) {
	const tag = "改造方案"
	api.Handle(a, h.onHomeEstate(getRoute("/estates/{id}/schemes", tag,
		"the published schemes of one's estate, its buildings and stairwells")), h.listSchemes)
	seen := func(r api.Route) api.RouteOn[*model.Scheme] {
		return api.On(r, api.ByID(h.Schemes.FindForResident))
	}
	api.HandleOn(a, seen(getRoute("/schemes/{id}", tag, "a published version of a scheme")), h.showScheme)
	api.HandleOn(a, seen(getRoute("/schemes/{id}/versions/{n}/diff", tag,
		"the differences between a published version and an earlier one")), h.schemeDiff)
	api.HandleOn(a, seen(getRoute("/schemes/{id}/scheme.pdf", tag, "a published version, A4")), h.printScheme)
	api.Handle(a, seen(getRoute("/schemes/{id}/files/{file_id}", tag, "a drawing of a published version")), h.schemeFile)
	api.Handle(a, seen(getRoute("/schemes/{id}/suggestions", tag,
		"list the answered suggestions and the caller's own, with how each was handled")), h.schemeSuggestions)
}

func (h *handlers) listSchemes(ctx context.Context, in *struct {
	api.Page
	ID string `path:"id"`
}) (*api.Body[api.List[schemebody.SchemeListBody]], error) {
	rows, total, err := h.Schemes.ListPublished(ctx, in.ID, in.Offset(), in.PageSize)
	return api.ConvertPage(rows, total, err, schemebody.SchemeListed)
}

type schemeVersionQuery struct {
	api.IDPath
	Version int `query:"version" minimum:"0" maximum:"100000" doc:"the number of the version to return; defaults to the latest published version"`
}

func (h *handlers) showScheme(ctx context.Context, row *model.Scheme,
	in *schemeVersionQuery) (*api.Body[schemebody.SchemeBody], error) {
	v, err := h.Schemes.ReadPublished(ctx, row, in.Version)
	if err != nil {
		return nil, err
	}
	return schemebody.SchemeOf(ctx, h.Schemes, h.Projects, v, v.Scheme.Published)
}

func (h *handlers) schemeDiff(ctx context.Context, row *model.Scheme, in *struct {
	api.IDPath
	schemebody.SchemeVersions
}) (*api.Body[schemebody.SchemeDiffBody], error) {
	return in.Compare(ctx, row, h.Schemes.ReadPublished)
}

func (h *handlers) printScheme(ctx context.Context, row *model.Scheme, in *schemeVersionQuery) (*api.File, error) {
	v, err := h.Schemes.ReadPublished(ctx, row, in.Version)
	if err != nil {
		return nil, err
	}
	return api.NewDownload("application/pdf", "scheme.pdf", func(w io.Writer) error { return h.Schemes.Print(ctx, v, w) })
}

func (h *handlers) schemeFile(ctx context.Context, in *struct {
	api.IDPath
	FileID string `path:"file_id"`
	api.Sized
}) (*api.File, error) {
	if err := h.Schemes.CheckDrawingPublished(ctx, in.ID, in.FileID); err != nil {
		return nil, err
	}
	return in.Show(ctx, h.Files, schemes.FilesOf(in.ID), in.FileID)
}

func (h *handlers) schemeSuggestions(ctx context.Context,
	in *api.IDPath) (*api.Body[api.List[schemebody.SchemeSuggestionBody]], error) {
	caller := api.Caller(ctx)
	rows, err := h.Schemes.Suggestions(ctx, in.ID, caller.ID)
	return api.ConvertAll(rows, err, schemebody.SchemeSuggestion(caller))
}
