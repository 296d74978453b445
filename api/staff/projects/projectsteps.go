package projects

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/model"
	"gongdi/model/rule/project"
	"gongdi/service/projects"
	"gongdi/service/reporting"
)

type stepBody struct {
	Step       project.Step      `json:"step" enum:"@project_step"`
	Name       string            `json:"name"`
	Status     string            `json:"status" enum:"done,open,waiting"`
	DoneAt     *time.Time        `json:"done_at,omitempty"`
	DoneBy     string            `json:"done_by,omitempty"`
	Staff      *api.StaffName    `json:"staff,omitempty" doc:"the member of staff who completed the step"`
	Automatic  bool              `json:"automatic,omitempty" doc:"true if another act of that member of staff completed the step, such as recording the start of works"`
	SentBack   *sentBackBody     `json:"sent_back,omitempty" doc:"set from the day the step was sent back (退回) until the street confirms it"`
	PassReason string            `json:"pass_reason,omitempty" doc:"the reason why the county waived (放行) the step's conditions"`
	Lacked     []project.Gap     `json:"lacked,omitempty" doc:"the conditions that were unmet when the county waived them"`
	Missing    []project.Gap     `json:"missing" doc:"the step's conditions that are unmet now"`
	Optional   []project.Gap     `json:"optional,omitempty" doc:"further items that the step lacks, but that do not prevent completing it"`
	Links      map[string]string `json:"links" doc:"for each gap's code, the path of the console page on which that gap is resolved"`
}

type sentBackBody struct {
	Reason string        `json:"reason"`
	Staff  api.StaffName `json:"staff"`
	At     time.Time     `json:"at"`
}

func stepOf(stage projects.StepStatus, at string) stepBody {
	b := stepBody{Step: stage.Step, Name: project.StepNames[stage.Step], Status: "waiting",
		Missing: stage.Missing, Optional: stage.Optional, Links: stage.Links}
	if back := stage.SentBack; back != nil && stage.Row == nil {
		b.SentBack = &sentBackBody{Reason: back.Reason, Staff: api.StaffName{ID: back.StaffID}, At: back.At}
	}
	switch {
	case stage.Row != nil:
		b.Status, b.DoneAt, b.DoneBy, b.PassReason = "done", &stage.Row.DoneAt, stage.Row.StaffID,
			stage.Row.PassReason
		b.Staff = api.StaffOf(b.DoneBy)
		b.Automatic = stage.Row.IsAutomatic
		if b.PassReason != "" {
			b.Lacked = stage.Row.Lacked
		}
	case string(stage.Step) == at:
		b.Status = "open"
	}
	return b
}

type consentsBody struct {
	WillingAgreement *reporting.Agreement `json:"willingness_agreement,omitempty" doc:"the residents' willingness to renew, as used for a step's conditions, taken from whichever source counts"`
	SchemeAgreement  *reporting.Agreement `json:"scheme_agreement,omitempty"`
}

func consentsOf(c projects.Consents) *consentsBody {
	return &consentsBody{
		WillingAgreement: reporting.NewAgreement(c.Willing, nil),
		SchemeAgreement:  reporting.NewAgreement(c.Scheme, nil),
	}
}

func (h *handlers) completeStep(ctx context.Context, p *model.Project, in *struct {
	api.IDPath
	Step string `path:"step" enum:"@project_step"`
	Body struct {
		PassReason string `json:"pass_reason,omitempty" maxLength:"500" doc:"for county staff: the reason for waiving (放行) the step's unmet conditions"`
	}
}) (*api.Body[projectBody], error) {
	v, err := h.Projects.Complete(ctx, api.Caller(ctx), p, project.Step(in.Step),
		in.Body.PassReason)
	return h.answerWithProject(ctx, v, err)
}

func (h *handlers) fillLedger(ctx context.Context, p *model.Project, _ *api.IDPath) (*api.Body[projectBody], error) {
	v, err := h.Projects.FillLedger(ctx, api.Caller(ctx), p)
	return h.answerWithProject(ctx, v, err)
}

func (h *handlers) acceptProject(ctx context.Context, p *model.Project, in *struct {
	api.IDPath
	Body projects.Acceptance
}) (*api.Body[projectBody], error) {
	v, err := h.Projects.Accept(ctx, api.Caller(ctx), p, in.Body)
	return h.answerWithProject(ctx, v, err)
}
