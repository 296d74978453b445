package resident

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/api/body/votebody"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/voting/roll"
)

func (h *handlers) rollChecks(a *api.API) {
	const tag = "名册核对"
	api.Handle(a, getRoute("/me/roll-checks", tag,
		"how the caller's homes are listed on draft rolls that are open for checking"), h.listChecks)
	report := createRoute("/motions/{id}/roll-reports", tag,
		"report an error about one's home on a draft roll")
	report.Check = func(ctx context.Context, caller model.Caller, param api.Params) error {
		return h.Voting.Roll.RequireOpenCheck(ctx, caller, param("id"))
	}
	api.Handle(a, report, h.reportRoll)
}

type checkBody struct {
	MotionID     string           `json:"motion_id"`
	Title        string           `json:"title"`
	Until        time.Time        `json:"until"`
	PropertyID   string           `json:"property_id"`
	Label        string           `json:"label"`
	Use          model.Use        `json:"use" enum:"@use,"`
	Area         *quantity.Area   `json:"area_m2" nullable:"true"`
	AreaSource   model.AreaSource `json:"area_source" enum:"@area_source,"`
	Incomplete   string           `json:"incomplete,omitempty" enum:"@incomplete"`
	OwnersMasked string           `json:"owners_masked"`
	With         []votebody.Home  `json:"counts_with" doc:"the other homes that belong to the same voter"`
	VoterArea    quantity.Area    `json:"voter_area_m2"`
	Reports      []reportBody     `json:"reports"`
}

type reportBody struct {
	ID     string             `json:"id"`
	Status model.ReportStatus `json:"status" enum:"@report_status"`
	Answer string             `json:"answer,omitempty"`
	At     time.Time          `json:"at"`
}

func (h *handlers) listChecks(ctx context.Context, _ *struct{}) (*api.Body[api.List[checkBody]], error) {
	rows, err := h.Voting.Roll.ChecksOf(ctx, api.Caller(ctx))
	return api.ConvertAll(rows, err, func(e roll.Entry) checkBody {
		body := checkBody{
			MotionID: e.MotionID, Title: e.Title, Until: e.Until, PropertyID: e.Home.PropertyID, Label: e.Home.Label,
			Use: e.Home.Use, Area: e.Home.Area, AreaSource: e.Home.AreaSource,
			Incomplete:   e.Home.Incomplete,
			OwnersMasked: e.OwnersMasked, VoterArea: e.VoterArea,
		}
		body.With = votebody.HomesOf(e.With)
		body.Reports = slicex.Map(e.Reports, func(r model.RollReport) reportBody { return reportOf(&r) })
		return body
	})
}

func reportOf(r *model.RollReport) reportBody {
	return reportBody{ID: r.ID, Status: r.Status, Answer: r.Answer, At: r.At}
}

func (h *handlers) reportRoll(ctx context.Context, in *struct {
	api.IDPath
	Body struct {
		PropertyID string   `json:"property_id" minLength:"1" maxLength:"64"`
		Words      string   `json:"words" minLength:"1" maxLength:"500"`
		Files      []string `json:"file_ids,omitempty" maxItems:"9"`
	}
}) (*api.Body[reportBody], error) {
	r, err := h.Voting.Roll.Report(ctx, api.Caller(ctx), in.ID, in.Body.PropertyID, in.Body.Words, in.Body.Files)
	return api.Convert(r, err, reportOf)
}
