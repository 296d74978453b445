package reports

import (
	"context"
	"io"
	"strings"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/reporting"
)

// registerReports declares the routes of the statistical reports for higher offices, each as a workbook and as an A4
// PDF.
func (h *handlers) registerReports(a *api.API) {
	const tag = "总览与报表"
	for _, form := range []reporting.ReportFormat{reporting.AsPDF, reporting.AsBook} {
		ending := "." + string(form)
		for _, r := range []struct {
			path, name string
			write      monthlyReport
		}{
			{"monthly", "the monthly statistics of an area", h.Reporting.WriteMonthly},
			{"departments", "how departments handled a month's cases", h.Reporting.WriteCaseBulletin},
		} {
			api.Handle(a, staff.GetRoute("/reports/"+r.path+ending, tag, r.name, model.ExportReports),
				h.areaReport(r.path+ending, form, r.write))
		}
		api.Handle(a, staff.GetRoute("/reports/satisfaction"+ending, tag, "the estates' satisfaction rates and their total",
			model.ExportReports), h.satisfactionReport(form))
		consent := staff.OnEstate(h.Registry, staff.GetRoute("/estates/{id}/consent"+ending, tag,
			"the summary of residents' consent in an estate", model.ExportReports))
		api.Handle(a, consent, func(ctx context.Context, in *api.IDPath) (*api.File, error) {
			at, err := h.Reporting.Estate(ctx, api.Caller(ctx), in.ID)
			if err != nil {
				return nil, err
			}
			return api.NewDownload(mediaTypes[form], "consent"+ending, func(w io.Writer) error {
				return h.Reporting.WriteConsentSummary(ctx, api.Caller(ctx), at, form, w)
			})
		})
	}
}

type monthlyReport func(ctx context.Context, caller model.Caller, area model.Area, month reporting.Month,
	form reporting.ReportFormat,
	w io.Writer) error

var mediaTypes = map[reporting.ReportFormat]string{
	reporting.AsPDF: "application/pdf", reporting.AsBook: staff.WorkbookType,
}

type reportRequest struct {
	AreaQuery
	Month string `query:"month" maxLength:"7" doc:"the month of the report, such as 2026-09; the current month if omitted"`
}

func (h *handlers) areaReport(name string, form reporting.ReportFormat,
	write monthlyReport) func(context.Context, *reportRequest) (*api.File, error) {
	return func(ctx context.Context, in *reportRequest) (*api.File, error) {
		month, err := h.Reporting.ReadMonth(in.Month)
		if err != nil {
			return nil, err
		}
		area, err := h.Reporting.Area(ctx, api.Caller(ctx), in.Area)
		if err != nil {
			return nil, err
		}
		return api.NewDownload(mediaTypes[form], name, func(w io.Writer) error {
			return write(ctx, api.Caller(ctx), area, month, form, w)
		})
	}
}

type satisfactionRequest struct {
	AreaQuery
	EstateIDs []string `query:"estate_ids,explode" maxItems:"200" doc:"the ids of the estates to report on, as repeated parameters or separated by commas; if omitted, all of the area's estates that have a satisfaction rate"`
}

func (h *handlers) satisfactionReport(
	form reporting.ReportFormat) func(context.Context, *satisfactionRequest) (*api.File, error) {
	return func(ctx context.Context, in *satisfactionRequest) (*api.File, error) {
		area, err := h.Reporting.Area(ctx, api.Caller(ctx), in.Area)
		if err != nil {
			return nil, err
		}
		ids := strings.FieldsFunc(strings.Join(in.EstateIDs, ","), func(r rune) bool { return r == ',' })
		return api.NewDownload(mediaTypes[form], "satisfaction."+string(form), func(w io.Writer) error {
			return h.Reporting.WriteRates(ctx, api.Caller(ctx), area, ids, form, w)
		})
	}
}
