package voting

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/voting/roll"
)

func (h *handlers) rollChecks(a *api.API) {
	const tag = "名册核对"
	api.Handle(a, h.onMotion(staff.PostRoute("/motions/{id}/roll-check", tag, "open a draft's roll to owners' checks",
		model.DraftMotions)), h.openCheck)
	api.Handle(a, h.onMotion(staff.GetRoute("/motions/{id}/roll-reports", tag,
		"list the errors that owners reported in a roll",
		model.DraftMotions)),
		h.listReports)
	api.HandleOn(a, h.onReport(staff.PostRoute("/motions/{id}/roll-reports/{report_id}/answer", tag,
		"answer a reported error: corrected, or kept with an explanation", model.DraftMotions)), h.answerReport)
	api.Handle(a, h.onReport(staff.GetRoute("/motions/{id}/roll-reports/{report_id}/files/{file_id}", tag,
		"a picture attached to a reported error", model.DraftMotions)), h.reportPicture)
}

// onReport extends the route with a loader for the motion in the path, which the caller must be allowed to see. The
// path also names an owner's report of an error in the voter roll; the loader checks that it belongs to that motion.
func (h *handlers) onReport(r api.Route) api.RouteOn[*model.Motion] {
	return onPart(r, h.Voting.FindForStaff, "report_id", h.Voting.Roll.HasReport)
}

func (h *handlers) openCheck(ctx context.Context, in *struct {
	api.IDPath
	Body struct {
		Until time.Time `json:"until"`
	}
}) (*api.Body[MotionBody], error) {
	return h.answerWithMotion(ctx)(h.Voting.Roll.OpenCheck(ctx, api.Caller(ctx), in.ID, in.Body.Until))
}

func (h *handlers) listReports(ctx context.Context, in *api.IDPath) (*api.Body[api.List[roll.ReportView]], error) {
	return api.AnswerAll(h.Voting.Roll.ReportsOn(ctx, in.ID))
}

// ReportPath holds the path parameters that identify an owner's report of an error in a motion's voter roll.
type ReportPath struct {
	api.IDPath
	ReportID string `path:"report_id"`
}

func (h *handlers) answerReport(ctx context.Context, m *model.Motion, in *struct {
	ReportPath
	Body struct {
		Outcome model.ReportStatus `json:"outcome" enum:"mended,kept"`
		Answer  string             `json:"answer" minLength:"1" maxLength:"200"`
	}
}) (*api.Body[api.List[roll.ReportView]], error) {
	err := h.Voting.Roll.AnswerReport(ctx, api.Caller(ctx), m, in.ReportID,
		in.Body.Outcome, in.Body.Answer)
	if err != nil {
		return nil, err
	}
	return h.listReports(ctx, &in.IDPath)
}

func (h *handlers) reportPicture(ctx context.Context, in *struct {
	ReportPath
	FileID string `path:"file_id"`
	api.Sized
}) (*api.File, error) {
	return in.Show(ctx, h.Files, roll.PictureOf(in.ReportID), in.FileID)
}
