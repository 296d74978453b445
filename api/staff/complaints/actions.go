package complaints

import (
	"context"
	"io"
	"net/http"

	"gongdi/api"
	"gongdi/api/body/casebody"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/complaints"
)

// registerActions declares the routes of several actions on a case (诉求件), such as sending a message, transferring it to
// another street or splitting it.
func (h *handlers) registerActions(a *api.API) {
	const tag = "诉求"
	action := func(name, summary string, right model.Right, status int) api.RouteOn[*model.Complaint] {
		r := staff.PostRoute("/complaints/{id}/"+name, tag, summary, right)
		r.Status = status
		return h.onComplaint(r)
	}
	api.Handle(a, action("messages", "write to the resident who reported an open case",
		model.ReadComplaints, http.StatusCreated), h.addMessage)
	api.Handle(a, action("transfer", "pass an open case on to another street",
		model.ConductCases, http.StatusNoContent), h.transferCase)
	api.Handle(a, action("unmerge", "undo a merge of cases; a community can undo only its own",
		complaints.RightOf(model.StepUnmerge), http.StatusOK), h.unmergeCase)
	api.Handle(a, action("withdraw-answer", "take a wrong answer back", model.ConductCases, http.StatusOK),
		h.withdrawAnswer)
	api.Handle(a, action("split", "split a second matter off into a new case", model.ConductCases, http.StatusCreated),
		h.splitCase)
	api.Handle(a, action("record-reply", "record the reply of a department that has no account",
		model.ConductCases, http.StatusOK), h.recordReply)
	api.Handle(a, action("summary", "write or replace the one-line summary of a case that has only a recording or photos",
		model.HandleCases, http.StatusOK), h.summarizeCase)
	api.Handle(a, action("tell", "record that a closed case's reporter was told, or could not be reached",
		model.CallBackCases, http.StatusOK), h.recordCall)
	api.Handle(a, action("mark-secret", "make a case secret, or mark it as about the community",
		model.ConductCases, http.StatusOK), h.markSecret)
	api.Handle(a, action("pass-on", "edit the outward texts of a hidden reporter, and pass her held words on",
		model.ConductCases, http.StatusOK), h.passOn)
	api.HandleOn(a, h.onComplaint(staff.GetRoute("/complaints/{id}/handover.pdf", tag,
		"the printed handover with deadline, photos and a reply slip", model.ConductCases)), h.printHandover)
	api.Handle(a, staff.GetRoute("/streets", tag, "the streets to which a case can be passed on", model.ConductCases),
		h.listStreets)
}

func (h *handlers) listStreets(ctx context.Context, _ *struct{}) (*api.Body[api.List[casebody.StreetBody]], error) {
	streets, err := h.Complaints.ListStreets(ctx)
	return api.Answer(api.AllOf(streets, casebody.Street)), err
}

func (h *handlers) addMessage(ctx context.Context, in *struct {
	api.IDPath
	Body struct {
		Text  string   `json:"text" minLength:"1" maxLength:"2000"`
		Files []string `json:"file_ids,omitempty" maxItems:"9"`
	}
}) (*api.Body[openedCase], error) {
	return h.answerWithCase(ctx)(h.Complaints.AddMessage(ctx, api.Caller(ctx), in.ID,
		complaints.Message{Text: in.Body.Text, Files: in.Body.Files}))
}

func (h *handlers) transferCase(ctx context.Context, in *struct {
	api.IDPath
	Body struct {
		Street string `json:"street_code" minLength:"1" maxLength:"12"`
		Text   string `json:"text" minLength:"1" maxLength:"2000" doc:"the reason for the transfer, which is shown to the resident"`
	}
}) (*api.Nothing, error) {
	return nil, h.Complaints.TransferCase(ctx, api.Caller(ctx), in.ID, in.Body.Street, in.Body.Text)
}

type undoRequest struct {
	api.IDPath
	Body struct {
		Text string `json:"text" minLength:"1" maxLength:"2000" doc:"the reason for undoing the merge, withdrawing the answer or clearing the danger, which is shown to the resident"`
	}
}

func (h *handlers) unmergeCase(ctx context.Context, in *undoRequest) (*api.Body[openedCase], error) {
	return h.answerWithCase(ctx)(h.Complaints.UnmergeCase(ctx, api.Caller(ctx), in.ID, in.Body.Text))
}

func (h *handlers) withdrawAnswer(ctx context.Context, in *undoRequest) (*api.Body[openedCase], error) {
	return h.answerWithCase(ctx)(h.Complaints.WithdrawAnswer(ctx, api.Caller(ctx), in.ID, in.Body.Text))
}

func (h *handlers) splitCase(ctx context.Context, in *struct {
	api.IDPath
	Body struct {
		Text     string `json:"text" minLength:"1" maxLength:"2000" doc:"the second matter, which becomes the new case's text"`
		Category string `json:"category" minLength:"1" maxLength:"40"`
	}
}) (*api.Body[openedCase], error) {
	return h.answerWithCase(ctx)(h.Complaints.SplitCase(ctx, api.Caller(ctx), in.ID, in.Body.Text, in.Body.Category))
}

func (h *handlers) recordReply(ctx context.Context, in *struct {
	api.IDPath
	Body struct {
		Text       string   `json:"text" minLength:"1" maxLength:"2000"`
		Department string   `json:"department,omitempty" maxLength:"32" doc:"the code of the department that replied; the lead department if omitted"`
		Files      []string `json:"file_ids,omitempty" maxItems:"9"`
	}
}) (*api.Body[openedCase], error) {
	return h.answerWithCase(ctx)(h.Complaints.RecordReply(ctx, api.Caller(ctx), in.ID,
		in.Body.Department, in.Body.Text, in.Body.Files))
}

func (h *handlers) summarizeCase(ctx context.Context, in *struct {
	api.IDPath
	Body struct {
		Text string `json:"text" minLength:"1" maxLength:"50" doc:"the one-line summary of the case; the reporter can read it, but neighbours cannot"`
	}
}) (*api.Body[openedCase], error) {
	return h.answerWithCase(ctx)(h.Complaints.Summarize(ctx, api.Caller(ctx), in.ID, in.Body.Text))
}

func (h *handlers) recordCall(ctx context.Context, in *struct {
	api.IDPath
	Body struct {
		Reached bool   `json:"reached" doc:"true records that the reporter was told, false that staff gave up trying; either value ends the task"`
		Text    string `json:"text,omitempty" maxLength:"2000" doc:"a note on the call, visible only to staff"`
	}
}) (*api.Body[openedCase], error) {
	return h.answerWithCase(ctx)(h.Complaints.RecordCall(ctx, api.Caller(ctx), in.ID, in.Body.Reached, in.Body.Text))
}

func (h *handlers) markSecret(ctx context.Context, in *struct {
	api.IDPath
	Body struct {
		AboutCommunity bool   `json:"about_community,omitempty" doc:"true also marks the case as about the community. If the community has it, it returns to the street with its deadline"`
		Text           string `json:"text,omitempty" maxLength:"2000" doc:"a note, visible only to staff"`
	}
}) (*api.Body[openedCase], error) {
	b := in.Body
	return h.answerWithCase(ctx)(h.Complaints.MarkSecret(ctx, api.Caller(ctx), in.ID, b.AboutCommunity, b.Text))
}

func (h *handlers) passOn(ctx context.Context, in *struct {
	api.IDPath
	Body complaints.OutwardEdit
}) (*api.Body[openedCase], error) {
	return h.answerWithCase(ctx)(h.Complaints.PassOn(ctx, api.Caller(ctx), in.ID, in.Body))
}

func (h *handlers) printHandover(ctx context.Context, c *model.Complaint, in *struct {
	api.IDPath
	Department string `query:"department" maxLength:"32" doc:"the code of the department to address; if omitted, each assigned department without an account or, if there is none, the lead"`
}) (*api.File, error) {
	return api.NewDownload("application/pdf", "handover-"+c.Number+".pdf", func(w io.Writer) error {
		return h.Complaints.PrintHandover(ctx, api.Caller(ctx), c, in.Department, w)
	})
}
