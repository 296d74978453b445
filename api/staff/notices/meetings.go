package notices

import (
	"context"
	"time"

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

// MeetingPath is the path parameter that identifies a meeting.
type MeetingPath struct {
	ID string `path:"id"`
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
		Kind     model.MeetingKind       `json:"kind" enum:"@meeting_kind" doc:"the kind of meeting: mobilisation (动员会) or council (居民议事会)"`
		Title    string                  `json:"title" minLength:"1" maxLength:"100"`
		Place    string                  `json:"place" minLength:"1" maxLength:"100"`
		Agenda   string                  `json:"agenda,omitempty" maxLength:"20000" doc:"the meeting's agenda, as plain text; the only markup is '# ' headings and pipe tables"`
		Audience noticebody.AudienceBody `json:"audience"`
		From     time.Time               `json:"from"`
		Until    time.Time               `json:"until"`
	}
}) (*api.Body[officeMeeting], error) {
	b := in.Body
	m, err := h.Notices.CallMeeting(ctx, api.Caller(ctx), notices.MeetingRequest{
		Kind: b.Kind, Title: b.Title, Place: b.Place, Agenda: b.Agenda,
		AudienceType: b.Audience.Type, AudienceID: b.Audience.ID, From: b.From, Until: b.Until,
	})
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
	_ *MeetingPath) (*api.Body[officeMeeting], error) {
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
	MeetingPath
	api.Page
}) (*api.Body[api.List[notices.AttendeeView]], error) {
	return api.AnswerPage(h.Notices.AttendanceOf(ctx, in.ID, notices.Listing{Offset: in.Offset(), Limit: in.PageSize}))
}

func (h *handlers) noteAttendance(ctx context.Context, meeting *model.Meeting, in *struct {
	MeetingPath
	Body struct {
		Attendees []struct {
			Name       string `json:"name" minLength:"1" maxLength:"50"`
			PropertyID string `json:"property_id,omitempty" maxLength:"26"`
		} `json:"attendees" minItems:"1" maxItems:"200"`
		Files []string `json:"file_ids,omitempty" maxItems:"9" doc:"the file ids of scans of the paper sign-in sheets"`
	}
}) (*api.Nothing, error) {
	var signed []notices.Signature
	for _, line := range in.Body.Attendees {
		signed = append(signed, notices.Signature{Name: line.Name, PropertyID: line.PropertyID})
	}
	return nil, h.Notices.NoteAttendance(ctx, api.Caller(ctx), meeting, signed, in.Body.Files)
}

func (h *handlers) meetingFile(ctx context.Context, in *struct {
	MeetingPath
	FileID string `path:"file_id"`
}) (*api.File, error) {
	return api.ShowFile(h.Files.Content(ctx, notices.AttendancePapers(in.ID), in.FileID))
}

func (h *handlers) writeMinutes(ctx context.Context, in *struct {
	MeetingPath
	Body struct {
		Text  string   `json:"text" minLength:"1" maxLength:"20000" doc:"the minutes, as plain text; the only markup is '# ' headings and pipe tables"`
		Files []string `json:"file_ids,omitempty" maxItems:"20" doc:"the file ids of pictures for the minutes, which the meeting's audience can see"`
	}
}) (*api.Body[noticebody.NoticeBody], error) {
	return h.answerWithNotice(ctx)(h.Notices.WriteMinutes(ctx, api.Caller(ctx), in.ID,
		notices.Minutes{Text: in.Body.Text, Files: in.Body.Files}))
}
