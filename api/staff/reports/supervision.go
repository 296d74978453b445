package reports

import (
	"context"
	"fmt"
	"time"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/assessment"
)

func (h *handlers) registerSupervision(a *api.API) {
	const tag = "督查和联席会议"
	api.Handle(a, staff.CreateRoute("/supervision-visits", tag,
		"record a supervision visit: its findings and the deadline to rectify them", model.ConductAssessments), h.noteVisit)
	api.Handle(a, staff.GetRoute("/supervision-visits", tag,
		"list supervision visits, the latest first; an assessed unit gets only its own", model.ReadAssessments), h.listVisits)
	onVisit := func(r api.Route) api.RouteOn[*assessment.Visit] {
		return api.On(r, api.ByID(h.Assessment.VisitOf))
	}
	api.Handle(a, onVisit(staff.GetRoute("/supervision-visits/{id}/files/{file_id}", tag,
		"a picture of a supervision visit", model.ReadAssessments)), h.visitPicture)
	api.HandleOn(a, onVisit(staff.PostRoute("/supervision-visits/{id}/done", tag,
		"record that a visit's findings are rectified", model.FollowDecisions)), h.mendFault)

	api.Handle(a, staff.CreateRoute("/joint-meetings", tag, "record a joint meeting with its decisions",
		model.ConductAssessments), h.noteJointMeeting)
	api.Handle(a, staff.GetRoute("/joint-meetings", tag, "joint meetings, the latest first", model.ConductAssessments),
		h.listJointMeetings)
	onMeeting := func(r api.Route) api.RouteOn[*assessment.Meeting] {
		return api.On(r, api.ByID(h.Assessment.MeetingOf))
	}
	api.HandleOn(a, onMeeting(staff.GetRoute("/joint-meetings/{id}", tag, "a joint meeting with its decisions",
		model.ConductAssessments)), h.showJointMeeting)
	api.HandleOn(a, onMeeting(staff.PostRoute("/joint-meetings/{id}/decisions", tag, "add a decision to a joint meeting",
		model.ConductAssessments)), h.addDecision)
	api.Handle(a, staff.GetRoute("/joint-decisions", tag,
		"list the joint meetings' decisions by date; an assessed unit gets only its own",
		model.ReadAssessments), h.listDecisions)
	api.HandleOn(a, api.On(staff.PostRoute("/joint-decisions/{id}/done", tag, "mark a joint meeting's decision as done",
		model.FollowDecisions), api.ByID(h.Assessment.DecisionOf)), h.fulfilDecision)
}

type supervisedBody struct {
	ID       string        `json:"id"`
	Unit     assessedUnit  `json:"unit"`
	HeldOn   quantity.Date `json:"held_on" format:"date"`
	Place    string        `json:"place"`
	Findings string        `json:"findings"`
	Files    []string      `json:"file_ids,omitempty" doc:"the file ids of the visit's pictures"`
	DueOn    quantity.Date `json:"due_on,omitempty" doc:"the deadline for rectifying the findings; omitted if there is nothing to rectify"`
	DoneOn   quantity.Date `json:"done_on,omitempty"`
	Done     string        `json:"done_text,omitempty"`
}

func newSupervisedBody(v assessment.Visit) supervisedBody {
	return supervisedBody{
		ID: v.ID, Unit: unitOf(v.Assessed, v.UnitName), HeldOn: v.HeldOn, Place: v.Place, Findings: v.Found,
		Files: v.Files,
		DueOn: v.DueOn, DoneOn: v.DoneOn, Done: v.Said,
	}
}

func (h *handlers) noteVisit(ctx context.Context, in *struct {
	Body struct {
		Unit     assessedUnit `json:"unit"`
		HeldOn   string       `json:"held_on" format:"date"`
		Place    string       `json:"place" minLength:"1" maxLength:"200"`
		Findings string       `json:"findings" minLength:"1" maxLength:"2000"`
		DueOn    string       `json:"due_on,omitempty" maxLength:"10" doc:"the deadline for rectifying the findings; omitted if there is nothing to rectify"`
		Files    []string     `json:"file_ids,omitempty" maxItems:"20" doc:"the file ids of the visit's pictures"`
	}
}) (*api.Body[supervisedBody], error) {
	held, err := staff.ParseDate("body.held_on", in.Body.HeldOn)
	if err != nil {
		return nil, err
	}
	due, err := staff.ParseOptionalDate("body.due_on", in.Body.DueOn)
	if err != nil {
		return nil, err
	}
	v, err := h.Assessment.RecordVisit(ctx, api.Caller(ctx), model.SupervisionVisit{Assessed: in.Body.Unit.toUnit(),
		HeldOn: held, Place: in.Body.Place, DueOn: due}, in.Body.Findings, in.Body.Files)
	if err != nil {
		return nil, err
	}
	return api.Answer(newSupervisedBody(*v)), nil
}

func (h *handlers) visitPicture(ctx context.Context, in *api.FilePath) (*api.File, error) {
	return in.Show(ctx, h.Files, assessment.VisitPictures(in.ID), in.FileID)
}

// FollowUpFilter holds the query parameters that filter supervision visits (督查) and the decisions of joint meetings
// (联席会议) by responsible community or department, due date and completion.
type FollowUpFilter struct {
	Unit    string `query:"unit" maxLength:"32" doc:"the code of the responsible community or department"`
	From    string `query:"from" maxLength:"10" doc:"returns only items that are due on or after this day"`
	Until   string `query:"until" maxLength:"10" doc:"returns only items that are due on or before this day"`
	Open    bool   `query:"open" doc:"if true, returns only items that have a due date and are not done"`
	Overdue bool   `query:"overdue" doc:"if true, returns only items that are past their due date and not done"`
}

func (f FollowUpFilter) toFilter(page api.Page) (assessment.Filter, error) {
	n := assessment.Filter{Unit: f.Unit, Open: f.Open, Overdue: f.Overdue, Offset: page.Offset(), Limit: page.PageSize}
	var err error
	if n.From, err = staff.ParseOptionalDate("query.from", f.From); err != nil {
		return n, err
	}
	n.Until, err = staff.ParseOptionalDate("query.until", f.Until)
	return n, err
}

func (h *handlers) listVisits(ctx context.Context, in *struct {
	api.Page
	FollowUpFilter
}) (*api.Body[api.List[supervisedBody]], error) {
	n, err := in.toFilter(in.Page)
	if err != nil {
		return nil, err
	}
	rows, total, err := h.Assessment.Visits(ctx, api.Caller(ctx), n)
	return api.ConvertPage(rows, total, err, newSupervisedBody)
}

type doneRequest struct {
	ID   string `path:"id"`
	Body struct {
		Text string `json:"text" minLength:"1" maxLength:"2000" doc:"a description of what was done"`
	}
}

func (h *handlers) mendFault(ctx context.Context, visit *assessment.Visit, in *doneRequest) (*api.Nothing, error) {
	return nil, h.Assessment.RecordRectification(ctx, api.Caller(ctx), visit, in.Body.Text)
}

type decisionEntry struct {
	Unit      assessedUnit `json:"unit" doc:"the community or department that must carry out the decision"`
	Text      string       `json:"text" minLength:"1" maxLength:"2000"`
	DueOn     string       `json:"due_on" format:"date"`
	Complaint string       `json:"complaint,omitempty" maxLength:"64" doc:"the id or number of the case that the decision concerns"`
}

func (b decisionEntry) toDecision(at string) (assessment.Decision, error) {
	due, err := staff.ParseDate(at+".due_on", b.DueOn)
	return assessment.Decision{JointDecision: model.JointDecision{Assessed: b.Unit.toUnit(), ComplaintID: b.Complaint,
		DueOn: due}, What: b.Text}, err
}

type startedMeeting struct {
	ID string `json:"id"`
}

func (h *handlers) noteJointMeeting(ctx context.Context, in *struct {
	Body struct {
		HeldOn    string          `json:"held_on" format:"date"`
		Title     string          `json:"title" minLength:"1" maxLength:"100"`
		Place     string          `json:"place" minLength:"1" maxLength:"200"`
		Present   []string        `json:"present" maxItems:"100" doc:"the names of the organisations and people who attended"`
		Minutes   string          `json:"minutes,omitempty" maxLength:"5000"`
		Decisions []decisionEntry `json:"decisions,omitempty" maxItems:"50"`
	}
}) (*api.Body[startedMeeting], error) {
	b := in.Body
	held, err := staff.ParseDate("body.held_on", b.HeldOn)
	if err != nil {
		return nil, err
	}
	m := assessment.Meeting{JointMeeting: model.JointMeeting{HeldOn: held, Title: b.Title, Place: b.Place},
		Came: b.Present, Said: b.Minutes}
	for i, name := range b.Present {
		if len([]rune(name)) > 60 {
			return nil, fault.ErrInvalid.At(fmt.Sprintf("body.present[%d]", i), "最多 60 个字")
		}
	}
	for i, entry := range b.Decisions {
		d, err := entry.toDecision(fmt.Sprintf("body.decisions[%d]", i))
		if err != nil {
			return nil, err
		}
		m.Decisions = append(m.Decisions, d)
	}
	id, err := h.Assessment.RecordMeeting(ctx, api.Caller(ctx), m)
	return api.Answer(startedMeeting{id}), err
}

type jointMeetingBody struct {
	ID        string         `json:"id"`
	HeldOn    quantity.Date  `json:"held_on" format:"date"`
	Title     string         `json:"title"`
	Place     string         `json:"place"`
	Present   []string       `json:"present"`
	Minutes   string         `json:"minutes"`
	Decisions []decisionBody `json:"decisions,omitempty"`
	At        time.Time      `json:"at"`
}

type decisionBody struct {
	ID        string        `json:"id"`
	MeetingID string        `json:"meeting_id"`
	Meeting   string        `json:"meeting"`
	HeldOn    quantity.Date `json:"held_on" format:"date"`
	Number    int           `json:"number"`
	Unit      assessedUnit  `json:"unit"`
	Text      string        `json:"text"`
	Complaint string        `json:"complaint_number,omitempty"`
	DueOn     quantity.Date `json:"due_on" format:"date"`
	DoneOn    quantity.Date `json:"done_on,omitempty"`
	Done      string        `json:"done_text,omitempty"`
}

func decisionOf(d assessment.Decision) decisionBody {
	return decisionBody{
		ID: d.ID, MeetingID: d.MeetingID, Meeting: d.MeetingTitle, HeldOn: d.HeldOn, Number: d.Number,
		Unit: unitOf(d.Assessed, d.UnitName),
		Text: d.What, Complaint: d.CaseNumber, DueOn: d.DueOn, DoneOn: d.DoneOn, Done: d.Outcome,
	}
}

func jointMeetingOf(m assessment.Meeting) jointMeetingBody {
	b := jointMeetingBody{ID: m.ID, HeldOn: m.HeldOn, Title: m.Title, Place: m.Place, Present: m.Came,
		Minutes: m.Said, At: m.At}
	b.Decisions = slicex.Map(m.Decisions, decisionOf)
	return b
}

func (h *handlers) listJointMeetings(ctx context.Context,
	in *struct{ api.Page }) (*api.Body[api.List[jointMeetingBody]], error) {
	rows, total, err := h.Assessment.Meetings(ctx, api.Caller(ctx), in.Offset(), in.PageSize)
	return api.ConvertPage(rows, total, err, jointMeetingOf)
}

func (h *handlers) showJointMeeting(ctx context.Context, meeting *assessment.Meeting,
	_ *api.IDPath) (*api.Body[jointMeetingBody], error) {
	return api.Answer(jointMeetingOf(*meeting)), nil
}

func (h *handlers) addDecision(ctx context.Context, meeting *assessment.Meeting, in *struct {
	api.IDPath
	Body decisionEntry
}) (*api.Nothing, error) {
	d, err := in.Body.toDecision("body")
	if err != nil {
		return nil, err
	}
	return nil, h.Assessment.AddDecision(ctx, api.Caller(ctx), meeting, d)
}

func (h *handlers) listDecisions(ctx context.Context, in *struct {
	api.Page
	FollowUpFilter
}) (*api.Body[api.List[decisionBody]], error) {
	n, err := in.toFilter(in.Page)
	if err != nil {
		return nil, err
	}
	rows, total, err := h.Assessment.Decisions(ctx, api.Caller(ctx), n)
	return api.ConvertPage(rows, total, err, decisionOf)
}

func (h *handlers) fulfilDecision(ctx context.Context, decision *assessment.Decision,
	in *doneRequest) (*api.Nothing, error) {
	return nil, h.Assessment.CompleteDecision(ctx, api.Caller(ctx), decision, in.Body.Text)
}
