package voting

import (
	"context"

	"gongdi/api"
	"gongdi/api/body/votebody"
	"gongdi/api/staff"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/service/voting"
)

type holdReportBody struct {
	Holds         []votebody.Hold      `json:"holds" doc:"the holds on the seal (暂缓封存) that the motion has had, oldest first; holds with the reason denial_open are not listed"`
	MotionAltered bool                 `json:"motion_altered" doc:"true if the motion's text, dates, history or roll fail the integrity check"`
	Voters        []voting.BrokenVoter `json:"voters" doc:"the voters whose ballots fail the integrity check"`
	Voided        int                  `json:"voided" doc:"the number of ballots voided so far"`
}

func (h *handlers) registerHolds(a *api.API) {
	const tag = "表决管理"
	api.Handle(a, h.onMotion(staff.GetRoute("/motions/{id}/hold", tag,
		"why the seal is on hold, and which records fail the integrity check", model.ConductMotions)), h.reportHold)
	api.Handle(a, h.onMotion(staff.PostRoute("/motions/{id}/resume", tag,
		"end a hold with the dates unchanged; for the street", model.ConductMotions)), h.resumeMotion)
	api.Handle(a, h.onMotion(staff.PostRoute("/motions/{id}/void-ballots", tag,
		"void ballots that fail the integrity check; for the street", model.ConductMotions)), h.voidBallots)
}

func (h *handlers) reportHold(ctx context.Context, in *api.IDPath) (*api.Body[holdReportBody], error) {
	r, err := h.Voting.ReportHold(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	body := holdReportBody{MotionAltered: r.Mismatch.Motion, Voters: r.Mismatch.Voters, Voided: r.Voided}
	body.Holds = slicex.Map(r.Holds, votebody.NewHold)
	return api.Answer(body), nil
}

func (h *handlers) resumeMotion(ctx context.Context, in *staff.ReasonBody) (*api.Body[MotionBody], error) {
	return h.answerWithMotion(ctx)(h.Voting.Resume(ctx, api.Caller(ctx), in.ID, in.Body.Reason))
}

func (h *handlers) voidBallots(ctx context.Context, in *struct {
	api.IDPath
	Body struct {
		Voters []string `json:"voter_ids,omitempty" maxItems:"20000" doc:"the ids of the voters whose ballots to void; defaults to all whose ballots fail the integrity check"`
		Reason string   `json:"reason" minLength:"1" maxLength:"500"`
	}
}) (*api.Body[MotionBody], error) {
	return h.answerWithMotion(ctx)(h.Voting.VoidBallots(ctx, api.Caller(ctx), in.ID, in.Body.Voters, in.Body.Reason))
}
