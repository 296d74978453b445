package complaints

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/api/body/casebody"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/model/rule/complaint"
	"gongdi/service/complaints"
)

func (h *handlers) registerComplaints(a *api.API) {
	const tag = "诉求"
	file := staff.CreateRoute("/complaints", tag, "file a case for somebody who calls or walks in", model.FileComplaints)
	api.Handle(a, file, h.fileComplaint)
	api.Handle(a, staff.GetRoute("/complaints", tag, "list and search cases", model.ReadComplaints), h.listComplaints)
	api.Handle(a, staff.GetRoute("/complaint-alerts", tag,
		"list the alerts on cases: due soon, overdue, or escalated to the street or the joint meeting",
		model.ReadComplaints), h.listAlerts)
	api.HandleOn(a, h.onComplaint(staff.GetRoute("/complaints/{id}", tag, "a case with its steps", model.ReadComplaints)),
		h.showComplaint)
	api.HandleOn(a, h.onComplaint(staff.GetRoute("/complaints/{id}/files/{file_id}", tag, "a picture, or the voice note",
		model.ReadComplaints)), h.complaintFile)
	api.HandleOn(a, h.onComplaint(staff.PostRoute("/complaints/{id}/reveal", tag,
		"reveal a case's text and contact unmasked; logged with the purpose", model.RevealCase)), h.revealCase)
}

// onComplaint extends the route with a loader for the case in the path, which the caller must be allowed to see.
func (h *handlers) onComplaint(r api.Route) api.RouteOn[*model.Complaint] {
	return api.On(r, api.ByID(h.Complaints.FindForStaff))
}

type openedCase struct {
	casebody.OpenedCase
	Channel    model.CaseChannel    `json:"channel" enum:"@complaint_channel"`
	Anonymous  bool                 `json:"anonymous"`
	Contact    string               `json:"contact_masked,omitempty"`
	Phone      string               `json:"phone_masked,omitempty"`
	CallBack   model.CallBackResult `json:"call_back,omitempty" enum:"@call_back"`
	Returns    int                  `json:"returns"`
	AskedDays  int                  `json:"extension_asked_days,omitempty" doc:"the number of working days requested in a pending or decided extension"`
	Final      bool                 `json:"final" doc:"true if the street's assignment is final, so that the department cannot return the case"`
	Ticket     string               `json:"ticket_12345,omitempty"`
	AcceptDue  string               `json:"accept_due_at"`
	FirstDue   string               `json:"first_due_at" doc:"the case's deadline as it was first computed"`
	ContactDue string               `json:"contact_due_at,omitempty"`
	ReturnDue  string               `json:"return_due_at,omitempty"`
	Choices    []string             `json:"category_choices,omitempty" doc:"the codes of two almost equally likely categories; returned until the case is accepted"`
	Robot      string               `json:"robot_note,omitempty" doc:"a note in Chinese that says whether the group chat robot will report the danger if nobody accepts the case"`

	StreetCode     string                    `json:"street_code"`
	WithoutAccount []complaints.PaperHandler `json:"without_account,omitempty" doc:"the assigned departments that have no account and need a printed handover (交办单)"`

	Community  *casebody.DepartmentBody `json:"community,omitempty" doc:"for street staff: the community to which the case can be assigned now"`
	StreetOnly string                   `json:"street_only,omitempty" doc:"for community staff: the reason, in Chinese, why the community may not answer the case directly"`
	Merged     []mergedReport           `json:"merged_reports,omitempty" doc:"the cases merged into this case (并案); use each merged case's own id for its files and messages"`

	Untold         []complaints.UntoldReporter `json:"untold,omitempty" doc:"the reporters whom staff must still tell the outcome, including the reporters of merged cases"`
	NeedsVisit     bool                        `json:"needs_visit,omitempty" doc:"true if staff must visit the reporter at home to pass on the answer"`
	Contractors    []complaints.Contractor     `json:"contractors,omitempty" doc:"for an open case: the contractors at work in the case's estate"`
	ContractorText string                      `json:"contractor_text,omitempty" doc:"the case's text for forwarding to a contractor, without the reporter's name, phone number and door number"`

	HiddenReporter

	ComplexDays int `json:"complex_working_days,omitempty" example:"15" doc:"the time limit that assign applies with complex; absent if that would not move the deadline"`
}

// HiddenReporter says what is hidden of the reporter of a case, and shows the street what others read of her.
type HiddenReporter struct {
	HidesDoor bool `json:"hides_door,omitempty" doc:"true if the case is secret, and not a danger that the reporter or the street stated"`

	OutwardText  *string                    `json:"outward_text,omitempty" doc:"for street staff, if the case is anonymous: the text that departments read"`
	OutwardPlace *string                    `json:"outward_place,omitempty" doc:"with outward_text: the place that departments read"`
	Additions    []complaints.ShownAddition `json:"outward_additions,omitempty" doc:"with outward_text: what they read of the reporter's later words"`
	ReportHeld   bool                       `json:"report_held,omitempty" doc:"with outward_text: true while they read nothing of the report, because the street has not passed it on"`
	ToPassOn     bool                       `json:"to_pass_on,omitempty" doc:"for street staff: true while words of the reporter wait for pass-on (转交)"`

	Homes []string `json:"reporter_homes,omitempty" example:"示例小区1栋1单元301" doc:"for street staff, in an open danger: where the reporter lives, which need not be the site"`
}

func newHiddenReporter(o *complaints.CaseView) HiddenReporter {
	body := HiddenReporter{HidesDoor: o.HidesDoor(), Homes: o.ReporterHomes}
	if o.Outward == nil {
		return body
	}
	body.OutwardText = &o.Outward.Text
	body.OutwardPlace = &o.Outward.Place
	body.Additions = o.Outward.Additions
	body.ReportHeld = o.Outward.IsHeld
	body.ToPassOn = o.Outward.IsTask
	return body
}

// mergedReport is the original report of a case that was merged into another (并案).
type mergedReport struct {
	ID       string              `json:"id"`
	Number   string              `json:"number"`
	Text     string              `json:"text"`
	Wordless bool                `json:"wordless,omitempty"`
	Summary  string              `json:"summary,omitempty" doc:"a clerk's one-line summary of a report that has only a recording or photos"`
	Estate   string              `json:"estate,omitempty"`
	Place    string              `json:"place,omitempty"`
	Callable bool                `json:"callable"`
	Channel  model.CaseChannel   `json:"channel" enum:"@complaint_channel"`
	Files    []casebody.CaseFile `json:"files"`
	Steps    []casebody.CaseStep `json:"steps"`

	AboutCommunity bool `json:"about_community,omitempty"`
	Secret         bool `json:"secret,omitempty"`
	HiddenReporter
}

// answerWithCase returns a function that converts a changed case to a response, or returns err if it is not nil.
func (h *handlers) answerWithCase(ctx context.Context) func(*model.Complaint, error) (*api.Body[openedCase], error) {
	return func(c *model.Complaint, err error) (*api.Body[openedCase], error) {
		if err != nil {
			return nil, err
		}
		return h.openedCase(ctx, c)
	}
}

func (h *handlers) openedCase(ctx context.Context, c *model.Complaint) (*api.Body[openedCase], error) {
	o, err := h.Complaints.ReadCase(ctx, api.Caller(ctx), c)
	if err != nil {
		return nil, err
	}
	body := openedCase{
		OpenedCase: casebody.NewOpenedCase(o, h.Complaints.Now()), Channel: c.Channel, Anonymous: c.Anonymous,
		Contact: o.Contact,
		Phone:   o.Phone, CallBack: c.CallBack,
		Returns: c.Returns, AskedDays: c.AskedDays, Final: c.Final, Ticket: c.Ticket,
		AcceptDue: api.Time(c.AcceptDueAt).Format(time.RFC3339), FirstDue: api.Time(c.FirstDueAt).Format(time.RFC3339),
		Robot: h.Complaints.DescribeRobot(c), StreetCode: model.StreetOf(c.AreaCode), WithoutAccount: o.WithoutAccount,
		StreetOnly: o.StreetOnly, Untold: o.Untold, Contractors: o.Contractors, ContractorText: o.ContractorText,
		NeedsVisit: c.NeedsVisit(), ComplexDays: o.ComplexDays, HiddenReporter: newHiddenReporter(&o),
	}
	if o.Community != nil {
		body.Community = &casebody.DepartmentBody{Code: o.Community.Code, Name: o.Community.Name}
	}
	for _, merged := range o.Merged {
		m := casebody.NewOpenedCase(merged, h.Complaints.Now())
		body.Merged = append(body.Merged, mergedReport{ID: m.ID, Number: m.Number, Text: m.Text, Estate: m.Estate,
			Place: m.Place, Callable: m.Callable, Channel: merged.Channel, Files: m.Files, Steps: m.Steps,
			Wordless: m.Wordless, Summary: m.Summary, AboutCommunity: m.AboutCommunity, Secret: m.Secret,
			HiddenReporter: newHiddenReporter(&merged)})
	}
	if c.CloseCategory != "" && c.Status == complaint.Submitted {
		body.Choices = []string{c.ProposedCategory, c.CloseCategory}
	}
	if c.ContactDueAt != nil {
		body.ContactDue = api.Time(*c.ContactDueAt).Format(time.RFC3339)
	}
	if c.ReturnDueAt != nil {
		body.ReturnDue = api.Time(*c.ReturnDueAt).Format(time.RFC3339)
	}
	return api.Answer(body), nil
}

func (h *handlers) showComplaint(ctx context.Context, c *model.Complaint, _ *api.IDPath) (*api.Body[openedCase],
	error) {
	return h.openedCase(ctx, c)
}

func (h *handlers) fileComplaint(ctx context.Context, in *struct {
	Body struct {
		Text      string            `json:"text" minLength:"1" maxLength:"2000"`
		Kind      model.CaseKind    `json:"kind,omitempty" enum:"@complaint_kind" default:"complaint"`
		Channel   model.CaseChannel `json:"channel,omitempty" enum:"call,walk_in" default:"call"`
		Category  string            `json:"category,omitempty" maxLength:"40"`
		EstateID  string            `json:"estate_id,omitempty" maxLength:"64"`
		Place     string            `json:"place,omitempty" maxLength:"200"`
		Name      string            `json:"name,omitempty" maxLength:"50"`
		Phone     string            `json:"phone,omitempty" maxLength:"40"`
		Anonymous bool              `json:"anonymous,omitempty" doc:"true makes the case secret (保密): it goes to the street, and neither departments nor the community get a name, number or door of the reporter"`
		Files     []string          `json:"file_ids,omitempty" maxItems:"9"`
		Voice     string            `json:"voice_id,omitempty" maxLength:"64"`
		Danger    model.Danger      `json:"danger,omitempty" enum:"@danger"`

		AboutCommunity bool `json:"about_community,omitempty" doc:"true marks the case as about the community office. It is then secret, and the community cannot open it"`
	}
}) (*api.Body[casebody.FiledBody], error) {
	b := in.Body
	filed, err := h.Complaints.FileCase(ctx, api.Caller(ctx), complaints.Filing{
		Kind: b.Kind, Channel: b.Channel, Words: b.Text, Category: b.Category,
		EstateID: b.EstateID, Place: b.Place,
		Files: b.Files, Voice: b.Voice, Danger: b.Danger, Name: b.Name, Phone: b.Phone, Secret: b.Anonymous,
		AboutCommunity: b.AboutCommunity,
	})
	if err != nil {
		return nil, err
	}
	return api.Answer(casebody.FiledCase(filed, h.Complaints.Now())), nil
}

// CaseFilter holds the query parameters that filter the lists and statistics of cases (诉求件).
type CaseFilter struct {
	Status     complaint.State `query:"status" enum:"@complaint_status"`
	Department string          `query:"department" maxLength:"32"`
	Category   string          `query:"category" maxLength:"40"`
	EstateID   string          `query:"estate_id" maxLength:"64"`
	Kind       model.CaseKind  `query:"kind" enum:"@complaint_kind"`
	Overdue    string          `query:"overdue" enum:"true,false"`
	Work       complaints.Work `query:"list" enum:"@case_list"`
	Query      string          `query:"q" maxLength:"64" doc:"search text: a case number, a 12345 ticket number, a building, or part of a case's text, place or messages or of an estate's or department's name"`
	From       string          `query:"from" maxLength:"10" doc:"selects the cases filed on or after this date (YYYY-MM-DD)"`
	Until      string          `query:"until" maxLength:"10" doc:"selects the cases filed on or before this date (YYYY-MM-DD)"`
}

func (f CaseFilter) toFilter() (complaints.Filter, error) {
	out := complaints.Filter{
		Status: f.Status, Department: f.Department, Category: f.Category, EstateID: f.EstateID,
		Kind: f.Kind,
		Work: f.Work, Query: f.Query,
	}
	if f.Overdue != "" {
		out.Overdue = new(f.Overdue == "true")
	}
	var err error
	if out.From, err = staff.ParseOptionalDate("query.from", f.From); err != nil {
		return out, err
	}
	out.Until, err = staff.ParseOptionalDate("query.until", f.Until)
	return out, err
}

func (h *handlers) listComplaints(ctx context.Context, in *struct {
	api.Page
	CaseFilter
}) (*api.Body[api.List[casebody.CaseBody]], error) {
	f, err := in.toFilter()
	if err != nil {
		return nil, err
	}
	f.Offset, f.Limit = in.Offset(), in.PageSize
	rows, total, err := h.Complaints.List(ctx, api.Caller(ctx), f)
	return api.ConvertPage(rows, total, err, casebody.ListedCase(h.Complaints.Now()))
}

type alertBody struct {
	ComplaintID string          `json:"complaint_id"`
	Number      string          `json:"number"`
	Kind        model.AlertKind `json:"kind" enum:"@alert"`
	Department  string          `json:"department"`
	Status      complaint.State `json:"status" enum:"@complaint_status"`
	DueAt       string          `json:"due_at"`
	At          string          `json:"at"`
}

func (h *handlers) listAlerts(ctx context.Context, in *struct {
	api.Page
	Kind model.AlertKind `query:"kind" enum:"@alert"`
}) (*api.Body[api.List[alertBody]], error) {
	rows, total, err := h.Complaints.Alerts(ctx, api.Caller(ctx), in.Kind, in.Offset(), in.PageSize)
	return api.ConvertPage(rows, total, err, func(r complaints.AlertedCase) alertBody {
		return alertBody{
			ComplaintID: r.ComplaintID, Number: r.Number, Kind: r.Kind, Department: r.DepartmentName,
			Status: r.Status,
			DueAt:  api.Time(r.DueAt).Format(time.RFC3339), At: api.Time(r.At).Format(time.RFC3339),
		}
	})
}

func (h *handlers) complaintFile(ctx context.Context, c *model.Complaint, in *api.FilePath) (*api.File, error) {
	return casebody.ShowFile(ctx, in, c, h.Complaints, h.Files)
}

func (h *handlers) revealCase(ctx context.Context, c *model.Complaint,
	in *staff.ReasonBody) (*api.Body[complaints.RevealedCase], error) {
	r, err := h.Complaints.Reveal(ctx, api.Caller(ctx), c, in.Body.Reason)
	return api.Answer(r), err
}
