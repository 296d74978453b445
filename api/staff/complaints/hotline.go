package complaints

import (
	"context"
	"io"
	"net/http"
	"time"

	"gongdi/api"
	"gongdi/api/body/casebody"
	"gongdi/api/staff"
	"gongdi/internal/workbook"
	"gongdi/model"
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

type ticketsBody struct {
	Rows     int                `json:"rows"`
	Filed    int                `json:"filed"`
	Known    int                `json:"known" doc:"the number of rows whose tickets were already filed"`
	Closed   int                `json:"closed" doc:"the number of rows skipped, with a warning, because the 12345 centre has closed the ticket"`
	Errors   []workbook.Finding `json:"errors" doc:"the errors in rows that were not filed"`
	Warnings []workbook.Finding `json:"warnings" doc:"the warnings, such as those about rows counted in filed, known or closed"`
	Items    []ticketBody       `json:"items" doc:"the cases that were filed"`

	UnknownColumns []workbook.Finding `json:"unknown_columns" doc:"the unrecognised columns, which are read only if the parameter columns maps them; the error tickets_no_header also lists them"`
}

type ticketBody struct {
	Row        int                     `json:"row"`
	Ticket     string                  `json:"ticket_12345"`
	ID         string                  `json:"id,omitempty"`
	Number     string                  `json:"number,omitempty"`
	Category   string                  `json:"category"`
	Label      string                  `json:"category_label"`
	Department casebody.DepartmentBody `json:"department"`
	DueAt      time.Time               `json:"due_at"`
	Anonymous  bool                    `json:"anonymous" doc:"true if the case is secret (保密): the caller's name, numbers and door are hidden from departments"`
	EstateID   string                  `json:"estate_id,omitempty"`
}

type ticketsAnswer struct {
	Status int
	Body   ticketsBody
}

func (h *handlers) importTickets(ctx context.Context, in *struct {
	api.Upload
	DryRun  bool   `query:"dry_run" doc:"returns the import report without filing any case"`
	Columns string `query:"columns" maxLength:"8000" doc:"a JSON object that maps column letters to meanings: {\"A\":\"ticket\",\"Sheet1!E\":\"text\"}; the other meanings are title, name, phone, kind, place, estate, category, time, due, anonymous, public, state, ignore"`
}) (*ticketsAnswer, error) {
	content, size, _, err := in.Content()
	if err != nil {
		return nil, err
	}
	came, err := h.Complaints.ImportTickets(ctx, api.Caller(ctx), content, size, in.Columns, in.DryRun)
	if err != nil {
		return nil, err
	}
	answer := &ticketsAnswer{Status: http.StatusCreated, Body: ticketsBody{
		Rows: came.Rows, Filed: len(came.Filed), Known: came.Known, Closed: came.Closed, Errors: came.Errors,
		Warnings: came.Warnings, UnknownColumns: came.UnknownColumns,
	}}
	if in.DryRun {
		answer.Status = http.StatusOK
	}
	for _, f := range came.Filed {
		answer.Body.Items = append(answer.Body.Items, ticketBody{
			Row: f.Row, Ticket: f.Ticket, ID: f.Case.ID, Number: f.Case.Number, Category: f.Case.CategoryCode,
			Department: casebody.DepartmentBody{Code: f.Case.DepartmentCode, Name: f.Case.DepartmentName},
			DueAt:      f.Case.DueAt, Anonymous: f.Case.Anonymous, EstateID: f.Case.EstateID, Label: f.CategoryName,
		})
	}
	return answer, nil
}

func (h *handlers) exportComplaints(ctx context.Context, in *CaseFilter) (*api.File, error) {
	f, err := in.toFilter()
	if err != nil {
		return nil, err
	}
	return api.NewDownload(staff.WorkbookType, "complaints.xlsx",
		func(w io.Writer) error { return h.Complaints.Export(ctx, api.Caller(ctx), f, w, staff.IgnoreProgress) })
}
