package complaints

import (
	"context"

	"gongdi/api"
	"gongdi/api/body/casebody"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/model/rule/complaint"
	"gongdi/service/complaints"
)

func (h *handlers) caseSteps(a *api.API) {
	const tag = "诉求"
	for step, name := range map[complaint.Step]string{
		complaint.Accept:          "accept a case and set its category",
		complaint.Refuse:          "refuse a case, for a lawful reason",
		complaint.Assign:          "assign a case to its lead department and co-handlers",
		complaint.Take:            "take over an assigned case",
		complaint.Return:          "return a case to the street within a working day, citing whose duty it is",
		complaint.Contact:         "record that the resident was contacted",
		complaint.Extend:          "ask to extend a case's deadline",
		complaint.DecideExtension: "grant or refuse an extension",
		complaint.Answer:          "answer the resident",
		complaint.CallBack:        "record the result of a call-back",
		complaint.Merge:           "merge a case into another; a community must be able to answer both directly",
		complaint.Archive:         "archive a case",
	} {
		take := staff.PostRoute("/complaints/{id}/"+string(step), tag, name, complaints.RightOf(step))
		take.Check = casebody.AllowStep(h.Complaints, step)
		api.Handle(a, take, h.takeStep(step))
	}
	api.Handle(a, h.onComplaint(staff.PostRoute("/complaints/{id}/mark-danger", tag,
		"mark an open case as a danger, due in two hours; or record that a case without text is no danger",
		model.MarkDangers)), h.markDanger)
	api.Handle(a, h.onComplaint(staff.PostRoute("/complaints/{id}/lift-danger", tag,
		"clear a case's danger mark, with a reason", model.ConductCases)), h.clearDanger)
	api.Handle(a, h.onComplaint(staff.PostRoute("/complaints/{id}/notes", tag, "add a supervision note to a case",
		model.ConductCases)), h.superviseCase)
	api.Handle(a, staff.PostRoute("/complaint-assignments", tag, "assign several cases at once", model.ConductCases),
		h.assignAll)
}

// actBody is the request body of the workflow steps that staff take on a case, such as accepting or assigning it. Its
// fields are validated only after the case's state has been checked.
type actBody struct {
	_ struct{} `additionalProperties:"true"`
	complaints.StepRequest
}

func (b *actBody) toAct(step complaint.Step) complaints.StepRequest {
	var act complaints.StepRequest
	if b != nil {
		act = b.StepRequest
	}
	act.Step = step
	return act
}

type stepRequest struct {
	api.IDPath
	Body *actBody
}

func (h *handlers) takeStep(step complaint.Step) func(context.Context, *stepRequest) (*api.Body[openedCase], error) {
	return func(ctx context.Context, in *stepRequest) (*api.Body[openedCase], error) {
		return h.answerWithCase(ctx)(h.Complaints.TakeStep(ctx, api.Caller(ctx), in.ID, in.Body.toAct(step)))
	}
}

func (h *handlers) markDanger(ctx context.Context, in *struct {
	api.IDPath
	Body struct {
		Danger model.Danger `json:"danger,omitempty" enum:"@danger" default:"injury"`
		Text   string       `json:"text,omitempty" maxLength:"2000" doc:"a note, visible only to staff"`

		NoDanger bool `json:"no_danger,omitempty" doc:"records, for the street or the community, that the unchecked reports show no danger; the field danger is then ignored"`
		Checked  int  `json:"checked_count,omitempty" minimum:"0" doc:"with no_danger: the value of unchecked.count that the clerk saw; the request is refused if more reports have arrived"`
	}
}) (*api.Body[openedCase], error) {
	b := in.Body
	if b.NoDanger {
		return h.answerWithCase(ctx)(h.Complaints.RuleOutDanger(ctx, api.Caller(ctx), in.ID, b.Checked, b.Text))
	}
	return h.answerWithCase(ctx)(h.Complaints.MarkDanger(ctx, api.Caller(ctx), in.ID, b.Danger, b.Text))
}

func (h *handlers) clearDanger(ctx context.Context, in *undoRequest) (*api.Body[openedCase], error) {
	return h.answerWithCase(ctx)(h.Complaints.ClearDanger(ctx, api.Caller(ctx), in.ID, in.Body.Text))
}

func (h *handlers) assignAll(ctx context.Context, in *struct {
	Body struct {
		IDs        []string `json:"ids" minItems:"1" maxItems:"200" uniqueItems:"true"`
		Text       string   `json:"text" minLength:"1" maxLength:"2000"`
		Department string   `json:"department,omitempty" maxLength:"32"`
	}
}) (*api.Body[api.List[complaints.AssignmentResult]], error) {
	act := complaints.StepRequest{Step: complaint.Assign, Words: in.Body.Text, Department: in.Body.Department}
	return api.AnswerAll(h.Complaints.AssignAll(ctx, api.Caller(ctx), in.Body.IDs, act))
}

func (h *handlers) superviseCase(ctx context.Context, in *struct {
	api.IDPath
	Body struct {
		Text string `json:"text" minLength:"1" maxLength:"2000"`
	}
}) (*api.Nothing, error) {
	return nil, h.Complaints.AddNote(ctx, api.Caller(ctx), in.ID, in.Body.Text)
}
