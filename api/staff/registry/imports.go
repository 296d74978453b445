package registry

import (
	"context"
	"errors"
	"io"
	"net/http"
	"strings"
	"time"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/service/registry/importing"
	"gongdi/service/registry/roster"
)

// largestList is the size limit, in bytes, of an uploaded owners' list (业主名册). The number of homes is limited
// separately, to 200,000.
const largestList = 20 << 20

type reportBody struct {
	importing.Summary
	RevertedAt *time.Time    `json:"reverted_at,omitempty"`
	Votes      []stayingVote `json:"votes_unchanged,omitempty" doc:"after an import that changed owners: the votes under way in which those who owned the homes when the roll was published keep the vote"`
}

// importBody is one entry in the history of owners' list imports.
type importBody struct {
	ID         string            `json:"id"`
	Staff      api.StaffName     `json:"staff"`
	At         time.Time         `json:"at"`
	Rows       int               `json:"rows"`
	Valid      int               `json:"valid"`
	Incomplete int               `json:"incomplete"`
	Estates    []string          `json:"estates" doc:"the names of the estates at the time of the import"`
	Errors     int               `json:"errors"`
	Changes    importing.Changes `json:"changes"`
	RevertedAt *time.Time        `json:"reverted_at,omitempty"`
}

type importAnswer struct {
	Status int
	Body   reportBody
}

func (h *handlers) registerImports(a *api.API) {
	const tag = "名册导入"
	load := staff.CreateRoute("/roster-imports", tag, "import an owners' list; 200 for a dry run", model.ImportRoster)
	load.MaxBody = largestList
	api.Handle(a, load, h.importRoster)
	marked := staff.PostRoute("/roster-imports/marked", tag,
		"a copy of an owners' list with its errors and warnings marked; nothing is stored", model.ImportRoster)
	marked.MaxBody = largestList
	api.Handle(a, marked, h.markRoster)
	api.Handle(a, staff.PostRoute("/roster-imports/outline", tag,
		"preview the homes of an estate that has no list, generated from its buildings, stairwells, floors and doors",
		model.ImportRoster), h.previewOutline)
	api.Handle(a, staff.GetRoute("/roster-imports/template", tag, "the empty template of an owners' list",
		model.ImportRoster),
		h.writeRosterTemplate)
	api.Handle(a, staff.GetRoute("/roster-imports", tag, "the imports of one's area, the latest first",
		model.ImportRoster),
		h.listImports)
	apply := api.On(staff.PostRoute("/roster-imports/{id}/apply", tag, "import the list of a dry run of the last 24 hours",
		model.ImportRoster), api.ByID(h.Imports.ImportOf))
	api.Handle(a, apply, h.applyRoster)
	revert := api.On(staff.PostRoute("/roster-imports/{id}/revert", tag,
		"revert a whole import, with the bindings that it verified", model.ImportRoster), api.ByID(h.Imports.ImportOf))
	api.Handle(a, revert, h.revertRoster)
	api.HandleOn(a, api.On(staff.GetRoute("/roster-imports/{id}", tag, "the report of an import or a dry run",
		model.ImportRoster), api.ByID(h.Imports.ImportOf)), h.showImport)
}

// ListUpload is an uploaded owners' list (业主名册), with the caller's mapping of its columns to fields and its sheets to
// estates.
type ListUpload struct {
	api.Upload
	Columns string `query:"columns" maxLength:"2000" doc:"the meaning of columns, as a JSON object keyed by column letter: {\"I\":\"area\"}"`
	Sheets  string `query:"sheets" maxLength:"6000" doc:"the estate of each worksheet, as a JSON object keyed by worksheet name; {} derives the estates from the worksheets' names"`
}

func (in *ListUpload) readAnswers() (columns, sheets map[string]string, err error) {
	if columns, err = importing.ReadColumns(in.Columns); err != nil {
		return nil, nil, err
	}
	sheets, err = importing.ReadSheets(in.Sheets)
	return columns, sheets, err
}

func (h *handlers) importRoster(ctx context.Context, in *struct {
	ListUpload
	DryRun      bool   `query:"dry_run" doc:"return the report without importing; the list can then be applied by the report's id for 24 hours"`
	AcceptValid bool   `query:"accept_valid" doc:"import the list despite faulty rows, storing those that name a home as incomplete homes"`
	Estate      string `query:"estate" maxLength:"100" doc:"the id or name of the estate, for a list that names no estate"`
	Building    string `query:"building" maxLength:"64" doc:"the building, for a list that names no building"`
	Communities string `query:"communities" maxLength:"6000" doc:"the community of each new estate whose rows name none, as a JSON object keyed by estate name: {\"临江花园\":\"临江社区\"}"`
	Replace     bool   `query:"replace" doc:"import the list even if it changes the owners of most homes or nearly doubles the number of homes; requires reason"`
	Reason      string `query:"reason" maxLength:"500" doc:"the reason for setting replace"`
	Overrule    string `query:"overrule" maxLength:"6000" doc:"the comma-separated ids of the homes whose rows may also overwrite values that were entered by hand"`
	OmitCommon  bool   `query:"omit_common_rooms" doc:"store every home whose row suggests a common room, even one with an owner, as a common room without a vote"`
}) (*importAnswer, error) {
	content, size, name, err := in.Content()
	if err != nil {
		return nil, err
	}
	columns, sheets, err := in.readAnswers()
	if err != nil {
		return nil, err
	}
	communities, err := importing.ReadCommunities(in.Communities)
	if err != nil {
		return nil, err
	}
	report, err := h.Imports.ImportRoster(ctx, api.Caller(ctx), content, size, importing.ImportOptions{
		DryRun: in.DryRun, Keep: true, AcceptValid: in.AcceptValid, FileName: name,
		Estate: in.Estate, Building: in.Building, Columns: columns, Replace: in.Replace, Reason: in.Reason,
		Overrule: strings.Split(in.Overrule, ","), Communities: communities, OmitCommonRooms: in.OmitCommon,
		Sheets: sheets,
	})
	if err != nil {
		return nil, withReport(err, report)
	}
	if in.DryRun {
		return &importAnswer{Status: http.StatusOK, Body: reportOf(report)}, nil
	}
	body, err := h.newImportedBody(ctx, report)
	return &importAnswer{Status: http.StatusCreated, Body: body}, err
}

func (h *handlers) previewOutline(ctx context.Context,
	in *struct{ Body roster.Outline }) (*api.Body[reportBody], error) {
	report, err := h.Imports.PreviewOutline(ctx, api.Caller(ctx), in.Body)
	return api.Convert(report, err, reportOf)
}

// newImportedBody converts the report of an applied import of an owners' list to its response body. It adds the running
// votes in which owners whom the import replaced keep the right to vote.
func (h *handlers) newImportedBody(ctx context.Context, report importing.Report) (reportBody, error) {
	body := reportOf(report)
	votes, err := h.Voting.Roll.ListRunningVotesOfImport(ctx, report.ID)
	for _, m := range votes {
		body.Votes = append(body.Votes, stayingVote{ID: m.ID, Title: m.Title})
	}
	return body, err
}

// withReport attaches the import report to err if err is one of the errors in the list importing.ErrorsWithReport. It
// returns other errors unchanged.
func withReport(err error, report importing.Report) error {
	for _, refusal := range importing.ErrorsWithReport {
		if errors.Is(err, refusal) {
			return refusal.WithExtra("report", api.NormalizeValue(reportOf(report)))
		}
	}
	return err
}

func (h *handlers) applyRoster(ctx context.Context, in *struct {
	ID   string `path:"id"`
	Body *struct {
		AcceptValid bool     `json:"accept_valid,omitempty" doc:"import the list despite faulty rows, storing those that name a home as incomplete homes"`
		Replace     bool     `json:"replace,omitempty" doc:"import the list even if it changes the owners of most homes or nearly doubles the number of homes; requires reason"`
		Reason      string   `json:"reason,omitempty" maxLength:"500" doc:"the reason for setting replace"`
		Overrule    []string `json:"overrule,omitempty" maxItems:"2000" doc:"the ids of the homes whose rows may also overwrite values that were entered by hand, in addition to those given in the dry run"`
		OmitCommon  bool     `json:"omit_common_rooms,omitempty" doc:"store every home whose row suggests a common room, even one with an owner, as a common room without a vote"`
	}
}) (*api.Body[reportBody], error) {
	var o importing.ImportOptions
	if in.Body != nil {
		o.AcceptValid, o.Replace, o.Reason = in.Body.AcceptValid, in.Body.Replace, in.Body.Reason
		o.Overrule = in.Body.Overrule
		o.OmitCommonRooms = in.Body.OmitCommon
	}
	report, err := h.Imports.ApplyDryRun(ctx, api.Caller(ctx), in.ID, o)
	if err != nil {
		return nil, withReport(err, report)
	}
	body, err := h.newImportedBody(ctx, report)
	return api.Answer(body), err
}

func (h *handlers) revertRoster(ctx context.Context, in *staff.ReasonBody) (*api.Body[reportBody], error) {
	i, err := h.Imports.RevertImport(ctx, api.Caller(ctx), in.ID, in.Body.Reason)
	return api.Convert(i, err, importOf)
}

func (h *handlers) markRoster(ctx context.Context, in *struct{ ListUpload }) (*api.File, error) {
	content, size, name, err := in.Content()
	if err != nil {
		return nil, err
	}
	columns, sheets, err := in.readAnswers()
	if err != nil {
		return nil, err
	}
	return api.NewDownload(staff.WorkbookType, "roster-marked.xlsx", func(w io.Writer) error {
		return h.Imports.Mark(ctx, api.Caller(ctx), content, size,
			importing.ImportOptions{FileName: name, Columns: columns, Sheets: sheets}, w)
	})
}

func (h *handlers) writeRosterTemplate(context.Context, *struct{}) (*api.File, error) {
	return api.NewDownload(staff.WorkbookType, "roster-template.xlsx", roster.Template)
}

func (h *handlers) listImports(ctx context.Context, in *struct{ api.Page }) (*api.Body[api.List[importBody]], error) {
	imports, total, err := h.Imports.ImportsOf(ctx, api.Caller(ctx), toPage(in.Page))
	return api.ConvertPage(imports, total, err, func(i importing.Import) importBody {
		names := slicex.Map(i.Estates, func(e importing.EstateFigures) string { return e.Name })
		return importBody{
			ID: i.ID, Staff: api.StaffName{ID: i.StaffID}, At: i.At, Rows: i.Rows, Valid: i.Valid,
			Incomplete: i.Incomplete, Errors: len(i.Errors), Changes: i.Changes, RevertedAt: i.RevertedAt, Estates: names,
		}
	})
}

func (h *handlers) showImport(ctx context.Context, imported importing.Import,
	_ *api.IDPath) (*api.Body[reportBody], error) {
	return api.Answer(importOf(imported)), nil
}

func importOf(i importing.Import) reportBody {
	body := reportOf(i.Report)
	body.Applied, body.RevertedAt = i.Applied && i.RevertedAt == nil, i.RevertedAt
	return body
}

func reportOf(r importing.Report) reportBody { return reportBody{Summary: r.Summary} }
