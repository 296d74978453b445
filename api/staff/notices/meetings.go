package notices

import (
	"context"

	"gongdi/api"
	"gongdi/api/body/noticebody"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/notices"
)

func (h *handlers) registerMeetings(a *api.API) {
	const tag = "会议"
	api.Handle(a, staff.CreateRoute("/meetings", tag, "create a meeting, and draft the notice that announces it",
		model.WriteNotices), h.callMeeting)
	api.Handle(a, staff.GetRoute("/meetings", tag, "the meetings of one's area", model.WriteNotices), h.listMeetings)
	api.HandleOn(a, h.onMeeting(staff.GetRoute("/meetings/{id}", tag, "a meeting, with its sign-in code",
		model.WriteNotices)), h.showMeeting)
	api.Handle(a, h.onMeeting(staff.PostRoute("/meetings/{id}/cancel", tag, "cancel a meeting, with a reason",
		model.WriteNotices)), h.cancelMeeting)
	api.Handle(a, h.onMeeting(staff.GetRoute("/meetings/{id}/attendance", tag, "list a meeting's attendees",
		model.WriteNotices)), h.listAttendance)
	api.HandleOn(a, h.onMeeting(staff.PostRoute("/meetings/{id}/attendance", tag,
		"enter the attendees who signed in on paper, with a scan of the sheet", model.WriteNotices)), h.noteAttendance)
	api.Handle(a, h.onMeeting(staff.GetRoute("/meetings/{id}/files/{file_id}", tag,
		"a scan of a sheet on which people signed in", model.WriteNotices)), h.meetingFile)
	api.Handle(a, h.onMeeting(staff.CreateRoute("/meetings/{id}/minutes", tag,
		"record the minutes, with pictures, for the meeting's audience", model.WriteNotices)), h.writeMinutes)
}

// onMeeting extends the route with a loader for the meeting in the path, which must be in the caller's area.
func (h *handlers) onMeeting(r api.Route) api.RouteOn[*model.Meeting] {
	return api.On(r, api.ByID(h.Notices.MeetingOf))
}

type officeMeeting struct {
	noticebody.MeetingBody
	Code   string   `json:"code" doc:"the code that attendees scan or type at the meeting to sign in"`
	Came   int64    `json:"attended"`
	Sheets []string `json:"file_ids" doc:"the file ids of scans of the paper sign-in sheets"`
}

func (h *handlers) officeMeeting(ctx context.Context, m *model.Meeting) (*api.Body[officeMeeting], error) {
	body := officeMeeting{MeetingBody: noticebody.Meeting(m, h.Notices.Now()), Code: m.Code}
	var err error
	if body.Came, err = h.Notices.AttendanceCount(ctx, m.ID); err != nil {
		return nil, err
	}
	body.Sheets, err = h.Files.IDs(ctx, notices.AttendancePapers(m.ID))
	return api.Answer(body), err
}

func (h *handlers) callMeeting(ctx context.Context, in *struct {
	Body struct {
		notices.MeetingRequest
		Audience noticebody.AudienceBody `json:"audience"`
	}
}) (*api.Body[officeMeeting], error) {
	request := in.Body.MeetingRequest
	request.AudienceType = in.Body.Audience.Type
	request.AudienceID = in.Body.Audience.ID
	m, err := h.Notices.CallMeeting(ctx, api.Caller(ctx), request)
	if err != nil {
		return nil, err
	}
	return h.officeMeeting(ctx, m)
}

func (h *handlers) listMeetings(ctx context.Context,
	in *struct{ api.Page }) (*api.Body[api.List[noticebody.MeetingBody]], error) {
	rows, total, err := h.Notices.Meetings(ctx, api.Caller(ctx), notices.Listing{Offset: in.Offset(), Limit: in.PageSize})
	return api.ConvertPage(rows, total, err,
		func(m model.Meeting) noticebody.MeetingBody { return noticebody.Meeting(&m, h.Notices.Now()) })
}

func (h *handlers) showMeeting(ctx context.Context, meeting *model.Meeting,
	_ *api.IDPath) (*api.Body[officeMeeting], error) {
	return h.officeMeeting(ctx, meeting)
}

func (h *handlers) cancelMeeting(ctx context.Context, in *staff.ReasonBody) (*api.Body[officeMeeting], error) {
	m, err := h.Notices.CancelMeeting(ctx, api.Caller(ctx), in.ID, in.Body.Reason)
	if err != nil {
		return nil, err
	}
	return h.officeMeeting(ctx, m)
}

func (h *handlers) listAttendance(ctx context.Context, in *struct {
	api.IDPath
	api.Page
}) (*api.Body[api.List[notices.AttendeeView]], error) {
	return api.AnswerPage(h.Notices.AttendanceOf(ctx, in.ID, notices.Listing{Offset: in.Offset(), Limit: in.PageSize}))
}

func (h *handlers) noteAttendance(ctx context.Context, meeting *model.Meeting, in *struct {
	api.IDPath
	Body struct {
		Attendees []notices.Signature `json:"attendees" minItems:"1" maxItems:"200"`
		Files     []string            `json:"file_ids,omitempty" maxItems:"9" doc:"the file ids of scans of the paper sign-in sheets"`
	}
}) (*api.Nothing, error) {
	return nil, h.Notices.NoteAttendance(ctx, api.Caller(ctx), meeting, in.Body.Attendees, in.Body.Files)
}

func (h *handlers) meetingFile(ctx context.Context, in *struct {
	api.IDPath
	FileID string `path:"file_id"`
}) (*api.File, error) {
	return api.ShowFile(h.Files.Content(ctx, notices.AttendancePapers(in.ID), in.FileID))
}

func (h *handlers) writeMinutes(ctx context.Context, in *struct {
	api.IDPath
	Body notices.Minutes
}) (*api.Body[noticebody.NoticeBody], error) {
	return h.answerWithNotice(ctx)(h.Notices.WriteMinutes(ctx, api.Caller(ctx), in.ID, in.Body))
}
