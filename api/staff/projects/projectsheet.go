package projects

import (
	"context"
	"io"
	"net/http"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/projects"
)

// largestLedger is the size limit, in bytes, of an uploaded project ledger (项目台账).
const largestLedger = 8 << 20

func (h *handlers) projectSheets(a *api.API) {
	load := staff.CreateRoute("/project-imports", projectTag,
		"import a project ledger from Excel, matching projects by number, or by estate and year; 200 for a dry run",
		model.ImportProjects)
	load.MaxBody = largestLedger
	api.Handle(a, load, h.loadProjects)
	api.Handle(a, staff.GetRoute("/projects.xlsx", projectTag,
		"the project ledger as a workbook that can be imported again", model.ExportProjects), h.exportProjects)
}

type loadedAnswer struct {
	Status int
	Body   projects.ImportResult
}

func (h *handlers) loadProjects(ctx context.Context, in *struct {
	api.Upload
	DryRun bool `query:"dry_run" doc:"return the report without storing anything"`
}) (*loadedAnswer, error) {
	content, size, _, err := in.Content()
	if err != nil {
		return nil, err
	}
	came, err := h.Projects.ImportLedger(ctx, api.Caller(ctx), content, size, in.DryRun)
	if err != nil {
		return nil, err
	}
	answer := &loadedAnswer{http.StatusCreated, *came}
	if in.DryRun {
		answer.Status = http.StatusOK
	}
	return answer, nil
}

func (h *handlers) exportProjects(ctx context.Context, in *projects.Filter) (*api.File, error) {
	return api.NewDownload(staff.WorkbookType, "projects.xlsx",
		func(w io.Writer) error { return h.Projects.Export(ctx, api.Caller(ctx), *in, w) })
}
