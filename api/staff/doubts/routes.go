// Package doubts serves the staff routes for acts in doubt (待核实): ballots, signatures and other acts in an owner's name
// that may not be the owner's. Staff list them, decide whether they are valid, and record the denials (否认) that owners
// make at the counter.
package doubts

import (
	"context"
	"net/http"

	"gongdi/api"
	"gongdi/api/app"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/doubts"
	"gongdi/service/voting"
)

type handlers struct{ app.Services }

const (
	tag   = "待核实"
	right = model.CheckPaper
)

// Register declares the routes of this package.
func Register(a *api.API, s app.Services) {
	h := &handlers{Services: s}
	byID := api.ByID(h.Doubts.FindForStaff)
	api.Handle(a, staff.GetRoute("/doubts", tag,
		"list ballots, signatures and other acts that may not be the owner's, the open ones first", right), h.list)
	decide := staff.PostRoute("/doubts/{id}/decide", tag,
		"strike an act in doubt or uphold it; 202 until a second person sends the same decision", right)
	decide.Status = http.StatusAccepted
	api.HandleOn(a, api.On(decide, byID), h.decide)
	api.HandleOn(a, api.On(staff.GetRoute("/doubts/{id}/scans/{file_id}", tag, "a scan of an act in doubt; logged",
		right), byID),
		h.showScan)
	api.Handle(a, api.On(staff.PostRoute("/motions/{id}/uphold", tag,
		"uphold a decision that struck ballots would overturn; the reason is public, and a second person confirms",
		model.AnnulDecisions), api.ByID(h.Doubts.Voting.FindForStaff)), h.uphold)
	h.registerDenials(a)
}

func (h *handlers) list(ctx context.Context, in *struct {
	api.Page
	Status     model.DoubtStatus `query:"status" enum:"@doubt_status"`
	PropertyID string            `query:"property_id" maxLength:"64"`
	MotionID   string            `query:"motion_id" maxLength:"64" doc:"return only the doubts of this motion; for a motion of an assembly, give the assembly's id"`
	SurveyID   string            `query:"survey_id" maxLength:"64"`
	PlanID     string            `query:"lift_plan_id" maxLength:"64"`
}) (*api.Body[api.List[doubts.DoubtView]], error) {
	f := doubts.Filter{Status: in.Status, PropertyID: in.PropertyID, MotionID: in.MotionID, PlanID: in.PlanID,
		SurveyID: in.SurveyID}
	return api.AnswerPage(h.Doubts.List(ctx, api.Caller(ctx), f, in.Offset(), in.PageSize))
}

type doubtDecisionBody struct {
	doubts.DoubtState
	Ending staff.EndingBody `json:"ending" doc:"the record of the decision, with its consequences"`
}

type decisionAnswer struct {
	Status int
	Body   doubtDecisionBody
}

func (h *handlers) decide(ctx context.Context, d *doubts.Doubt, in *struct {
	staff.EndingPath
	Body doubts.Decision
}) (*decisionAnswer, error) {
	ending, err := h.Doubts.Decide(ctx, api.Caller(ctx), d, in.Body, in.DryRun)
	if err != nil {
		return nil, err
	}
	body := doubtDecisionBody{doubts.DoubtState{ID: d.ID, Status: in.Body.Outcome}, staff.NewEndingBody(*ending)}
	if ending.Status == model.EndingProposed {
		body.Status = model.DoubtOpen
		return &decisionAnswer{http.StatusAccepted, body}, nil
	}
	return &decisionAnswer{http.StatusOK, body}, nil
}

func (h *handlers) showScan(ctx context.Context, d *doubts.Doubt, in *api.FilePath) (*api.File, error) {
	about, err := h.Doubts.OpenScan(ctx, api.Caller(ctx), d, in.FileID)
	if err != nil {
		return nil, err
	}
	return in.Show(ctx, h.Files, about, in.FileID)
}

func (h *handlers) uphold(ctx context.Context, in *struct {
	staff.EndingPath
	Body staff.EndingFields
}) (*api.Body[staff.EndingBody], error) {
	q := in.Body.ToRequest(voting.KindUpheld, in.ID, "", nil)
	return staff.AnswerWithEnding(h.Doubts.Endings.Submit(ctx, api.Caller(ctx), q, in.DryRun))
}
