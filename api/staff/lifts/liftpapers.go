package lifts

import (
	"context"
	"io"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/document"
	"gongdi/service/doubts"
	"gongdi/service/lifts"
)

// liftPapers declares the routes for a lift plan's papers. They show the scan of a signed paper, print the papers to
// be signed, and export the table of what each home pays.
func (h *handlers) liftPapers(a *api.API) {
	const tag = "加装电梯"
	api.Handle(a, h.onLift(staff.GetRoute("/lift-plans/{id}/signatures/{signature_id}/scans/{file_id}", tag,
		"a scan of a signed paper", model.SignLifts)), h.liftScan)
	api.HandleOn(a, h.onLift(staff.GetRoute("/lift-plans/{id}/permit.pdf", tag,
		"the papers for a lift's permit, with a list of what is missing, A4; logged", model.ReadLifts)),
		h.writePermit)
	for _, sheet := range []struct {
		path  string
		print func(io.Writer, document.LiftPaper) error
	}{{"agreement.pdf", document.WriteLiftAgreement}, {"signatures.pdf", document.LiftSignatures}} {
		api.HandleOn(a, h.onLift(staff.GetRoute("/lift-plans/{id}/"+sheet.path, tag,
			"a lift plan's paper to print and sign, A4", model.ReadLifts)),
			func(ctx context.Context, p *model.LiftPlan, _ *api.IDPath) (*api.File, error) {
				state, err := h.Lifts.StateOf(ctx, p, 0)
				if err != nil {
					return nil, err
				}
				return api.NewDownload("application/pdf", sheet.path,
					func(w io.Writer) error { return sheet.print(w, state.Paper()) })
			})
	}
	for _, table := range []struct {
		path, mediaType, name string
		write                 func(io.Writer, document.LiftPaper, model.Provenance) error
	}{
		{"shares.pdf", staff.PDFType, "what each home pays, A4; logged", document.LiftShares},
		{"shares.xlsx", staff.WorkbookType, "what each home pays as a workbook; logged", document.LiftSharesBook},
	} {
		api.HandleOn(a, h.onLift(staff.GetRoute("/lift-plans/{id}/"+table.path, tag, table.name, model.ReadLifts)),
			func(ctx context.Context, p *model.LiftPlan, in *struct {
				api.IDPath
				Version int `query:"version" minimum:"0" maximum:"100000" doc:"the number of an earlier version of the plan; the current version if omitted"`
			}) (*api.File, error) {
				state, err := h.Lifts.StateOf(ctx, p, in.Version)
				if err != nil {
					return nil, err
				}
				from, err := h.Lifts.RecordSharesExport(ctx, api.Caller(ctx), p)
				if err != nil {
					return nil, err
				}
				return api.NewDownload(table.mediaType, table.path,
					func(w io.Writer) error { return table.write(w, state.Paper(), from) })
			})
	}
}

func (h *handlers) writePermit(ctx context.Context, p *model.LiftPlan, _ *api.IDPath) (*api.File, error) {
	return api.NewDownload(staff.PDFType, "permit.pdf", func(w io.Writer) error {
		return h.Reporting.WritePermit(ctx, api.Caller(ctx), p, w)
	})
}

func (h *handlers) liftScan(ctx context.Context, in *struct {
	ID          string `path:"id"`
	SignatureID string `path:"signature_id" doc:"the id of the signature, or of the sheet that it is on"`
	FileID      string `path:"file_id"`
}) (*api.File, error) {
	sheet, err := h.Lifts.FindSheet(ctx, in.ID, in.SignatureID)
	if err != nil {
		return nil, err
	}
	paper := lifts.FilesOf(sheet)
	if err := h.Doubts.AuditIfDenied(ctx, api.Caller(ctx), doubts.Filter{PlanID: in.ID}, paper); err != nil {
		return nil, err
	}
	return api.ShowFile(h.Files.Content(ctx, paper, in.FileID))
}
