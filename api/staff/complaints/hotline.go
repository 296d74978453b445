package complaints

import (
	"context"
	"io"
	"net/http"
	"slices"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/complaints"
)

// largestTickets is the size limit, in bytes, of an uploaded file of 12345 hotline tickets. It leaves room for the
// 5,000 rows that a file may have.
const largestTickets = 8 << 20

func (h *handlers) registerHotline(a *api.API) {
	const tag = "诉求"
	load := staff.CreateRoute("/complaint-imports", tag,
		"import the 12345 hotline's workbook, each ticket once; 200 for a dry run", model.ConductCases)
	load.MaxBody = largestTickets
	api.Handle(a, load, h.importTickets)
	api.Handle(a, staff.GetRoute("/complaints.xlsx", tag,
		"the list of cases as a workbook, with 12345 ticket numbers and answers", model.ConductCases), h.exportComplaints)
}

type ticketsAnswer struct {
	Status int
	Body   complaints.TicketImportResult
}

func (h *handlers) importTickets(ctx context.Context, in *struct {
	api.Upload
	DryRun  bool   `query:"dry_run" doc:"returns the import report without filing any case"`
	Columns string `query:"columns" maxLength:"8000" doc:"a JSON object that maps column letters to meanings: {\"A\":\"ticket\",\"Sheet1!E\":\"text\"}; the other meanings are title, name, phone, kind, place, estate, category, time, due, anonymous, public, state, ignore"`

	AboutCommunity []string `query:"about_community,explode" maxItems:"200" doc:"the numbers of the tickets that are about the community, or true for all. Tickets whose words accuse it are marked anyway"`
}) (*ticketsAnswer, error) {
	content, size, _, err := in.Content()
	if err != nil {
		return nil, err
	}
	isMarked := func(ticket string) bool {
		return slices.Contains(in.AboutCommunity, ticket) || slices.Contains(in.AboutCommunity, "true")
	}
	came, err := h.Complaints.ImportTickets(ctx, api.Caller(ctx), content, size, in.Columns, isMarked, in.DryRun)
	if err != nil {
		return nil, err
	}
	if in.DryRun {
		return &ticketsAnswer{Status: http.StatusOK, Body: came}, nil
	}
	return &ticketsAnswer{Status: http.StatusCreated, Body: came}, nil
}

func (h *handlers) exportComplaints(ctx context.Context, in *CaseFilter) (*api.File, error) {
	f, err := in.toFilter()
	if err != nil {
		return nil, err
	}
	return api.NewDownload(staff.WorkbookType, "complaints.xlsx",
		func(w io.Writer) error { return h.Complaints.Export(ctx, api.Caller(ctx), f, w, staff.IgnoreProgress) })
}
