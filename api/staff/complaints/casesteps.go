package complaints

import (
	"context"
	"net/http"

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
	note := h.onComplaint(staff.PostRoute("/complaints/{id}/notes", tag, "add a supervision note to a case",
		model.ConductCases))
	note.Status = http.StatusNoContent
	api.Handle(a, note, h.superviseCase)
	api.Handle(a, staff.PostRoute("/complaint-assignments", tag, "assign several cases at once", model.ConductCases),
		h.assignAll)
}

// actBody is the request body of the workflow steps that staff take on a case, such as accepting or assigning it. Its
// fields are validated only after the case's state has been checked.
type actBody struct {
	_          struct{}             `additionalProperties:"true"`
	Text       string               `json:"text,omitempty" doc:"the explanation of the step, at most 2,000 characters; required except for archive"`
	Files      []string             `json:"file_ids,omitempty"`
	Category   string               `json:"category,omitempty" doc:"for accept, assign and the street's direct answer: the code of the correct category"`
	Danger     model.Danger         `json:"danger,omitempty" doc:"marks the case as this kind of danger, with the same codes as mark-danger; for any step that leaves the case open"`
	Department string               `json:"department,omitempty" doc:"for assign: the lead department's code, or community for the case's own community; if omitted, the current lead or, if the request changes the category, the lead that follows from it"`
	Co         []string             `json:"co,omitempty" doc:"for assign: the codes of the co-handlers (协办); if omitted, normally the category's co-handlers, and none if the lead is a community"`
	Complex    bool                 `json:"complex,omitempty" doc:"for assign: applies the category's longer time limit for complex cases; a special deadline, such as that of a danger, takes precedence. Refused for an overdue case"`
	Reason     string               `json:"reason,omitempty" doc:"for refuse: the reason, one of litigation, arbitration, reconsideration, petition, secret, out_of_scope, repeated; derived from text if omitted"`
	Clause     string               `json:"clause,omitempty" doc:"for return: the clause that says who is responsible for the case; the department's own duties are cited if omitted"`
	Days       *int                 `json:"working_days,omitempty" doc:"for extend and decide-extension: the extension in working days; if omitted, the maximum for extend and the days requested for decide-extension"`
	Granted    *bool                `json:"granted,omitempty" doc:"for decide-extension: true grants the extension and false refuses it; true if omitted"`
	Result     model.CallBackResult `json:"result,omitempty" doc:"for call-back: the result, one of resolved (the default), unresolved, unreached"`
	Into       string               `json:"into,omitempty" doc:"for merge: the id or number of the case to merge this case into"`
	InOwnName  bool                 `json:"in_own_name,omitempty" doc:"for take, return, extend and answer: records the step in the street's own name, not on behalf of a lead department that has no account"`
	Direct     bool                 `json:"direct,omitempty" doc:"for answer: lets the street or a community directly answer a case that is not assigned to a department"`
	Told       bool                 `json:"told,omitempty" doc:"for answer and refuse: records that the street or a community has already told the reporter the outcome"`

	OutwardText  *string `json:"outward_text,omitempty" doc:"for assign: the text that departments read, at most 2,000 characters; if omitted, the case's outward_text. A hidden reporter's names and numbers are hidden in it too"`
	OutwardPlace *string `json:"outward_place,omitempty" doc:"for assign: the place that departments read, at most 200 characters; if omitted, the case's outward_place"`
}

func (b *actBody) toAct(step complaint.Step) complaints.StepRequest {
	if b == nil {
		b = &actBody{}
	}
	return complaints.StepRequest{
		Step: step, Words: b.Text, Files: b.Files, Category: b.Category, Department: b.Department, Co: b.Co,
		Complex: b.Complex, Reason: b.Reason, Danger: b.Danger, InOwnName: b.InOwnName, Direct: b.Direct,
		Clause: b.Clause, Days: b.Days, Granted: b.Granted, Result: b.Result, Into: b.Into, Told: b.Told,
		OutwardText: b.OutwardText, OutwardPlace: b.OutwardPlace,
	}
}

type stepRequest struct {
	CasePath
	Body *actBody
}

func (h *handlers) takeStep(step complaint.Step) func(context.Context, *stepRequest) (*api.Body[openedCase], error) {
	return func(ctx context.Context, in *stepRequest) (*api.Body[openedCase], error) {
		c, err := h.Complaints.TakeStep(ctx, api.Caller(ctx), in.ID, in.Body.toAct(step))
		if err != nil {
			return nil, err
		}
		return h.openedCase(ctx, c)
	}
}

func (h *handlers) markDanger(ctx context.Context, in *struct {
	CasePath
	Body struct {
		Danger model.Danger `json:"danger,omitempty" enum:"@danger" default:"injury"`
		Text   string       `json:"text,omitempty" maxLength:"2000" doc:"a note, visible only to staff"`

		NoDanger bool `json:"no_danger,omitempty" doc:"records, for the street or the community, that the unchecked reports show no danger; the field danger is then ignored"`
		Checked  int  `json:"checked_count,omitempty" minimum:"0" doc:"with no_danger: the value of unchecked.count that the clerk saw; the request is refused if more reports have arrived"`
	}
}) (*api.Body[openedCase], error) {
	var c *model.Complaint
	var err error
	if in.Body.NoDanger {
		c, err = h.Complaints.RuleOutDanger(ctx, api.Caller(ctx), in.ID, in.Body.Checked, in.Body.Text)
	} else {
		c, err = h.Complaints.MarkDanger(ctx, api.Caller(ctx), in.ID, in.Body.Danger, in.Body.Text)
	}
	if err != nil {
		return nil, err
	}
	return h.openedCase(ctx, c)
}

func (h *handlers) clearDanger(ctx context.Context, in *struct {
	CasePath
	Body struct {
		Text string `json:"text" minLength:"1" maxLength:"2000" doc:"the reason, which the resident reads"`
	}
}) (*api.Body[openedCase], error) {
	c, err := h.Complaints.ClearDanger(ctx, api.Caller(ctx), in.ID, in.Body.Text)
	if err != nil {
		return nil, err
	}
	return h.openedCase(ctx, c)
}

type bulkBody struct {
	ID     string          `json:"id"`
	Status complaint.State `json:"status,omitempty" enum:"@complaint_status"`
	Code   string          `json:"code,omitempty" doc:"the error code that says why the case was not assigned"`
	Detail string          `json:"detail,omitempty"`

	Number         string                    `json:"number,omitempty"`
	WithoutAccount []complaints.PaperHandler `json:"without_account,omitempty" doc:"the assigned departments that have no account and need a printed handover (交办单)"`
}

func (h *handlers) assignAll(ctx context.Context, in *struct {
	Body struct {
		IDs        []string `json:"ids" minItems:"1" maxItems:"200" uniqueItems:"true"`
		Text       string   `json:"text" minLength:"1" maxLength:"2000"`
		Department string   `json:"department,omitempty" maxLength:"32"`
	}
}) (*api.Body[api.List[bulkBody]], error) {
	rows, err := h.Complaints.AssignAll(ctx, api.Caller(ctx), in.Body.IDs,
		complaints.StepRequest{Step: complaint.Assign, Words: in.Body.Text, Department: in.Body.Department})
	if err != nil {
		return nil, err
	}
	return api.Answer(api.AllOf(rows, func(r complaints.AssignmentResult) bulkBody {
		if r.Refused != nil {
			return bulkBody{ID: r.ID, Code: r.Refused.Code, Detail: r.Refused.Detail}
		}
		return bulkBody{ID: r.ID, Status: r.Case.Status, Number: r.Case.Number, WithoutAccount: r.WithoutAccount}
	})), nil
}

func (h *handlers) superviseCase(ctx context.Context, in *struct {
	CasePath
	Body struct {
		Text string `json:"text" minLength:"1" maxLength:"2000"`
	}
}) (*api.Nothing, error) {
	return nil, h.Complaints.AddNote(ctx, api.Caller(ctx), in.ID, in.Body.Text)
}
