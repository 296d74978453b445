package reports

import (
	"context"
	"io"
	"time"

	"gongdi/api"
	"gongdi/api/body/waybody"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/model/rule/project"
	"gongdi/service/reporting"
)

func (h *handlers) registerBoard(a *api.API) {
	const tag = "总览与报表"
	api.Handle(a, staff.GetRoute("/board", tag, "each estate's stage, consent and money; those that need attention first",
		model.ReadOverview), h.listEstateBoard)
	api.Handle(a, staff.GetRoute("/board/lifts", tag, "each lift's stage, consent and money", model.ReadOverview),
		h.listLiftBoard)
	for _, form := range []reporting.ReportFormat{reporting.AsPDF, reporting.AsBook} {
		name := "board." + string(form)
		route := staff.GetRoute("/"+name, tag, "the weekly table of all estates and lifts", model.ExportReports)
		api.Handle(a, route, func(ctx context.Context, in *ZoneQuery) (*api.File, error) {
			area, err := h.Reporting.Area(ctx, api.Caller(ctx), in.Area)
			if err != nil {
				return nil, err
			}
			return api.NewDownload(mediaTypes[form], name, func(w io.Writer) error {
				return h.Reporting.WriteBoard(ctx, api.Caller(ctx), reporting.BoardFilter{Area: area, Zone: in.Zone}, form, w)
			})
		})
	}
}

// ZoneQuery holds the query parameters that limit the table of estates' progress (进展表) to an administrative area and a
// renewal zone (片区).
type ZoneQuery struct {
	AreaQuery
	Zone string `query:"zone" maxLength:"100" doc:"片区"`
}

type boardBody struct {
	Items   []boardItem    `json:"items"`
	Total   int            `json:"total"`
	AsOf    time.Time      `json:"as_of"`
	Area    overviewArea   `json:"area"`
	Parts   []overviewArea `json:"parts" doc:"the streets or communities directly below the reader's own area"`
	Stages  map[string]int `json:"stages" doc:"how many rows each stage has, whichever was asked for"`
	Estates int            `json:"estates" doc:"in the area"`
	Lifts   int            `json:"lifts" doc:"in the area"`

	Zones   []string                `json:"zones,omitempty" doc:"of the area's estates"`
	Summary *reporting.BoardSummary `json:"summary,omitempty" doc:"of the estates in the area and zone"`
}

type boardItem struct {
	reporting.BoardRow
	Next      api.Maybe[reporting.BoardStep]    `json:"next" doc:"null when nothing is to be done"`
	Consent   api.Maybe[reporting.BoardConsent] `json:"consent" doc:"only for percentages and areas: one vote, on the scheme or the lift, else on willingness. It may not be what counts; read consent_state and bar for that"`
	Agreement api.Maybe[reporting.Agreement]    `json:"agreement" doc:"only for its matter and its words; read consent_state and bar instead. An estate's consent to its scheme, else its willingness; it omits a running survey and a lift's vote"`

	Satisfaction *waybody.StaffEstateSatisfaction `json:"satisfaction,omitempty" doc:"as in the estate's way"`
}

func (h *handlers) listEstateBoard(ctx context.Context, in *struct {
	ZoneQuery
	api.Page
	Stage     string   `query:"stage" enum:"@estate_stage"`
	EstateIDs []string `query:"estate_ids,explode" maxItems:"100" doc:"only these estates"`

	ConsentState project.ConsentState `query:"consent_state" enum:"@consent_state" example:"not_passed" doc:"only the estates that are counted so"`
}) (*api.Body[boardBody], error) {
	filter := reporting.BoardFilter{Zone: in.Zone, Stage: in.Stage, EstateIDs: in.EstateIDs, ConsentState: in.ConsentState}
	return h.answerBoard(ctx, h.Reporting.ReadEstateBoard, in.AreaQuery, filter, in.Page)
}

func (h *handlers) listLiftBoard(ctx context.Context, in *struct {
	AreaQuery
	api.Page
	Stage string `query:"stage" enum:"@lift_stage"`
}) (*api.Body[boardBody], error) {
	return h.answerBoard(ctx, h.Reporting.ReadLiftBoard, in.AreaQuery, reporting.BoardFilter{Stage: in.Stage}, in.Page)
}

type boardReader func(context.Context, model.Caller, reporting.BoardFilter) (*reporting.Board, error)

func (h *handlers) answerBoard(ctx context.Context, read boardReader, where AreaQuery, filter reporting.BoardFilter,
	page api.Page) (*api.Body[boardBody], error) {
	area, err := h.Reporting.Area(ctx, api.Caller(ctx), where.Area)
	if err != nil {
		return nil, err
	}
	filter.Area = area
	filter.Offset = page.Offset()
	filter.Limit = page.PageSize
	board, err := read(ctx, api.Caller(ctx), filter)
	if err != nil {
		return nil, err
	}
	return api.Answer(boardBody{
		Items: api.AllOf(board.Rows, newBoardItem).Items, Total: board.Total, AsOf: board.AsOf,
		Area: overviewAreaOf(area), Parts: api.AllOf(board.Parts, overviewAreaOf).Items,
		Stages: board.Stages, Estates: board.Estates, Lifts: board.Lifts, Zones: board.Zones, Summary: board.Summary,
	}), nil
}

func newBoardItem(row *reporting.BoardRow) boardItem {
	item := boardItem{BoardRow: *row}
	item.Next.Value = row.Next
	item.Consent.Value = row.Consent
	item.Agreement.Value = row.Agreement
	item.Satisfaction = waybody.NewEstateSatisfaction(row.Rate)
	return item
}
