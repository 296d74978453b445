package resident

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/api/body/noticebody"
	"gongdi/model"
	"gongdi/service/notices"
)

func (h *handlers) registerMeetings(a *api.API) {
	const tag = "会议"
	api.Handle(a, getRoute("/meetings", tag, "meetings for one's own homes"), h.listMeetings)
	api.HandleOn(a, api.On(getRoute("/meetings/{id}", tag, "a meeting, and whether one came"),
		api.ByID(h.Notices.FindMeetingForResident)), h.showMeeting)
	api.Handle(a, postRoute("/meetings/sign-in", tag, "sign in by the code that hangs in the room"),
		h.signIn)
}

func (h *handlers) listMeetings(ctx context.Context,
	in *struct{ api.Page }) (*api.Body[api.List[noticebody.MeetingBody]], error) {
	rows, total, err := h.Notices.MeetingsForResident(ctx, api.Caller(ctx),
		notices.Listing{Offset: in.Offset(), Limit: in.PageSize})
	if err != nil {
		return nil, err
	}
	for i := range rows {
		if err := h.Notices.MaskMeeting(ctx, &rows[i]); err != nil {
			return nil, err
		}
	}
	return api.Answer(api.ListOf(rows, total,
		func(m model.Meeting) noticebody.MeetingBody { return noticebody.Meeting(&m, h.Notices.Now()) })), nil
}

type shownMeeting struct {
	noticebody.MeetingBody
	Came     int64      `json:"attended" doc:"the number of people who attended"`
	SignedIn *time.Time `json:"signed_in_at,omitempty" doc:"when the caller signed in to the meeting"`
}

func (h *handlers) shownMeeting(ctx context.Context, m *model.Meeting) (*api.Body[shownMeeting], error) {
	err := h.Notices.MaskMeeting(ctx, m)
	if err != nil {
		return nil, err
	}
	body := shownMeeting{MeetingBody: noticebody.Meeting(m, h.Notices.Now())}
	if body.Came, err = h.Notices.AttendanceCount(ctx, m.ID); err != nil {
		return nil, err
	}
	at, err := h.Notices.FindSignInTime(ctx, api.Caller(ctx).ID, m.ID)
	body.SignedIn = at
	return api.Answer(body), err
}

func (h *handlers) showMeeting(ctx context.Context, meeting *model.Meeting, _ *api.IDPath) (*api.Body[shownMeeting],
	error) {
	return h.shownMeeting(ctx, meeting)
}

func (h *handlers) signIn(ctx context.Context, in *struct {
	Body struct {
		Code string `json:"code" minLength:"1" maxLength:"32" doc:"the meeting's sign-in code, scanned or typed, with or without spaces"`
	}
}) (*api.Body[shownMeeting], error) {
	m, err := h.Notices.SignIn(ctx, api.Caller(ctx), in.Body.Code)
	if err != nil {
		return nil, err
	}
	return h.shownMeeting(ctx, m)
}
