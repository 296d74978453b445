// Package casebody holds the HTTP request and response bodies of complaints that several API packages share.
package casebody

import (
	"context"
	"errors"
	"time"

	"gongdi/api"
	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/rule/complaint"
	"gongdi/service/complaints"
	"gongdi/service/support/access"
)

// DepartmentBody is the code and name of a department that handles cases (诉求件).
type DepartmentBody struct {
	Code string `json:"code"`
	Name string `json:"name"`
}

// StreetBody is the code and name of a street office (街道) that accepts complaints and other cases (诉求件).
type StreetBody struct {
	Code string `json:"code"`
	Name string `json:"name"`
}

// Street converts a street's area record to its response body.
func Street(a model.Area) StreetBody { return StreetBody{Code: a.Code, Name: a.Name} }

// NumberBody is an emergency telephone number to call in a danger (险情).
type NumberBody struct {
	Number string `json:"number"`
	Label  string `json:"label"`
}

// CategoryBody is a category of case (诉求件), with the departments that handle it, the official text of the duty that
// covers it (职责依据) and its time limits.
type CategoryBody struct {
	Code          string           `json:"code"`
	Label         string           `json:"label"`
	Department    DepartmentBody   `json:"department"`
	Co            []DepartmentBody `json:"co"`
	Clause        string           `json:"clause" doc:"the department's duties, in the county's wording"`
	ResolveDays   int              `json:"resolve_working_days"`
	ComplexDays   int              `json:"complex_working_days"`
	ExtensionDays int              `json:"extension_working_days" doc:"the maximum number of working days that an extension may add"`
	Closes        int              `json:"closes_minutes" doc:"the daily cut-off time, in minutes after midnight; later reports count from the next working day; 0 means no cut-off"`

	ETag string `json:"etag,omitempty" doc:"in the list: the row's version, for If-Match"`
}

// Category converts a case category and its departments to the response body.
func Category(r complaints.RoutedCategory) CategoryBody {
	body := CategoryBody{
		Code: r.Category.Code, Label: r.Category.Label, Department: DepartmentBody{r.Department.Code, r.Department.Name},
		Clause: r.Clause, ResolveDays: r.Category.ResolveDays, ComplexDays: r.Category.ComplexDays,
		ExtensionDays: r.Category.ExtensionDays, Closes: r.Category.Closes,
	}
	body.Co = slicex.Map(r.Co, func(d model.Department) DepartmentBody { return DepartmentBody{d.Code, d.Name} })
	return body
}

// CaseBody is the summary of a case (诉求件), as residents and staff see it in lists.
type CaseBody struct {
	ID          string          `json:"id"`
	Number      string          `json:"number" doc:"the case number, for quoting on the telephone"`
	Kind        model.CaseKind  `json:"kind" enum:"@complaint_kind"`
	Category    string          `json:"category"`
	CategoryIs  string          `json:"category_label"`
	Gist        string          `json:"gist,omitempty" doc:"a short title for the case in a list, usually its first words; for a neighbour's case, its category and building"`
	Joins       bool            `json:"joined,omitempty" doc:"true if this is a neighbour's case that the caller joined; its text, pictures and reporter are withheld, and the rating is the caller's own"`
	CategoryBy  string          `json:"category_reason,omitempty" doc:"the keyword in the report from which the category was chosen"`
	Department  DepartmentBody  `json:"department"`
	Clause      string          `json:"clause"`
	Status      complaint.State `json:"status" enum:"@complaint_status"`
	Danger      model.Danger    `json:"danger,omitempty" enum:"@danger"`
	DangerAt    *time.Time      `json:"danger_at,omitempty" doc:"the time at which the case became a danger, if that was after filing"`
	Warranty    bool            `json:"under_warranty"`
	Estate      string          `json:"estate,omitempty"`
	EstateID    string          `json:"estate_id,omitempty"`
	Practice    bool            `json:"practice,omitempty" doc:"true if the case was filed in the practice estate (体验小区); nobody handles such a case"`
	Building    string          `json:"building,omitempty"`
	FiledAt     time.Time       `json:"filed_at"`
	DueAt       time.Time       `json:"due_at" doc:"the deadline for resolving the case: the last instant of the time limit, which normally counts from filing"`
	Provisional bool            `json:"provisional" doc:"true if due_at is provisional because the holiday calendar of that year is not yet known"`
	Overdue     bool            `json:"overdue"`
	Reopened    int             `json:"reopened"`
	AnsweredAt  *time.Time      `json:"answered_at,omitempty"`
	Stars       int             `json:"stars,omitempty"`
	Resolved    *bool           `json:"resolved,omitempty"`

	HeldBy complaints.Holder `json:"held_by,omitempty" enum:"street,community,department" doc:"in a list and on a case's page: who has the case, or closed it. Before an assignment and after a return, department is only a proposal. For a merged case, see progress"`

	OverdueWords string `json:"overdue_words,omitempty" example:"超期 3 天" doc:"in a list: how long the case is overdue, in working days, or for a danger in hours"`

	Joined        int64  `json:"me_too" doc:"the number of neighbours who have joined the case (我也遇到), or whose reports were merged into it"`
	NeighbourText string `json:"me_too_text,omitempty" example:"我家地漏也返水" doc:"in a list for staff: the start of the latest report that neighbours added"`

	Suspected   model.Danger `json:"suspected_danger,omitempty" enum:"@danger" doc:"the danger that the report's text suggests, although the resident said that nobody is in danger"`
	LastMessage string       `json:"last_message,omitempty" enum:"staff,resident" doc:"who wrote the last message, while the case is open or merged into another"`

	Secret          bool   `json:"secret,omitempty" doc:"true if the case is secret (保密): departments and the community get neither the reporter's name and numbers nor her door"`
	AboutCommunity  bool   `json:"about_community,omitempty" doc:"true if the case is about the community office"`
	OwnCaseID       string `json:"own_case_id,omitempty" doc:"for a joined case: the id of the caller's own case that was merged (并案) into this one"`
	LiftPlanID      string `json:"lift_plan_id,omitempty" doc:"the id of the lift plan to which an owner objects"`
	OutsideRecordID string `json:"outside_record_id,omitempty" doc:"the id of the outside record (线下登记) to which an owner objects"`
	SurveyID        string `json:"survey_id,omitempty" doc:"in a case from a release up to 0.8.0: the id of the survey in which an owner denied the consent that staff entered"`

	Unchecked *UncheckedReports `json:"unchecked,omitempty" doc:"an open case's reports that have only a recording or photos; present until a clerk has said whether the case is a danger"`
}

// Case converts a case to its response body. now determines whether the case is overdue.
func Case(c *model.Complaint, estate string, now time.Time) CaseBody {
	body := CaseBody{
		ID: c.ID, Number: c.Number, Kind: c.Kind, Category: c.CategoryCode, CategoryBy: c.CategoryBy,
		Department: DepartmentBody{c.DepartmentCode, c.DepartmentName}, Clause: c.Clause, Status: c.Status,
		Danger: c.Danger, DangerAt: c.DangerAt, Warranty: c.Warranty,
		Estate: estate, EstateID: c.EstateID, Building: c.Building, FiledAt: c.FiledAt, DueAt: c.DueAt,
		Provisional: c.Provisional, Practice: access.IsPractice(c.AreaCode),
		Overdue: c.Overdue(now), Reopened: c.Reopened, AnsweredAt: c.AnsweredAt, Stars: c.Stars,
		AboutCommunity: c.AboutCommunity, LiftPlanID: c.LiftPlanID, OutsideRecordID: c.OutsideRecordID,
		SurveyID: c.SurveyID, Secret: c.Secret,
	}
	if c.Danger == model.NoDanger {
		body.Suspected = c.SuspectedDanger
	}
	if c.Status.Open() || c.Status == complaint.Merged {
		body.LastMessage = c.LastMessageBy
	}
	if c.AwaitsCheck() {
		body.Unchecked = newUncheckedReports(c.Unchecked)
	}
	if c.HasRating() {
		body.Resolved = new(c.Resolved)
	}
	return body
}

// ListedCase returns a function that converts a row of a list of cases (诉求件) to its response body, including the
// category label and a short excerpt.
func ListedCase(now time.Time) func(complaints.ListedCase) CaseBody {
	return func(l complaints.ListedCase) CaseBody {
		body := Case(&l.Complaint, l.Estate, now)
		body.CategoryIs, body.Gist, body.Joins = l.CategoryName, l.Gist, l.Joins
		body.OwnCaseID = l.OwnCaseID
		body.OverdueWords = l.OverdueWords
		body.HeldBy = complaints.FindHolder(&l.Complaint, l.IsCommunityFirst)
		body.Joined = l.Joined
		body.NeighbourText = l.NeighbourText
		return body
	}
}

// FiledBody is the response to filing a case (诉求件): the case, any emergency telephone numbers, and any question that
// asks the resident whether somebody is in danger.
type FiledBody struct {
	CaseBody
	Numbers []NumberBody `json:"emergency_numbers" doc:"the numbers to call at once in a danger; also returned for a report that has only a recording or photos"`

	Question *DangerQuestion `json:"danger_question,omitempty" doc:"the question to ask the resident once emergency_numbers have been shown"`
}

// FiledCase converts a newly filed case to its response body.
func FiledCase(f complaints.Filed, now time.Time) FiledBody {
	body := Case(&f.Case, f.Estate, now)
	body.CategoryIs = f.CategoryName
	if f.AwaitsCheck() {
		body.Unchecked = newUncheckedReports(f.Case.Unchecked)
	}
	return FiledBody{CaseBody: body, Numbers: Numbers(f.Numbers), Question: newQuestion(f.Question)}
}

// Numbers converts emergency telephone numbers to their response bodies.
func Numbers(rows []model.EmergencyNumber) []NumberBody {
	return slicex.Map(rows, func(n model.EmergencyNumber) NumberBody { return NumberBody{n.Number, n.Label} })
}

// CaseFile is a picture or the voice note of a case (诉求件).
type CaseFile struct {
	ID        string `json:"id"`
	MediaType string `json:"media_type" enum:"@media_type"`
}

// ShowFile returns the requested picture or voice note of a case, if the caller may see it.
func ShowFile(ctx context.Context, p *api.FilePath, of *model.Complaint, c *complaints.Service,
	f *files.Service) (*api.File, error) {
	about, err := c.FileAbout(ctx, api.Caller(ctx), of, p.FileID)
	if err != nil {
		return nil, err
	}
	return p.Show(ctx, f, about, p.FileID)
}

// AllowStep returns a route check that verifies, before the body is read, that the state of a case (诉求件) allows the
// given handling step. A request with an Idempotency-Key may be the retry of a step that was already taken. The check
// therefore does not reject it with complaints.ErrStep: the handler replays the first response or returns that error.
func AllowStep(c *complaints.Service, step complaint.Step) func(context.Context, model.Caller, api.Params) error {
	return func(ctx context.Context, caller model.Caller, param api.Params) error {
		err := c.CheckStep(ctx, caller, param("id"), step)
		hasLeftMerge := caller.Kind == model.ResidentSession && errors.Is(err, fault.ErrNotFound)
		if api.HasIdempotencyKey(ctx) && (errors.Is(err, complaints.ErrStep) || hasLeftMerge) {
			return nil
		}
		return err
	}
}

// CaseStep is one entry in the handling history of a case (诉求件).
type CaseStep struct {
	ID         string          `json:"id"`
	Step       complaint.Step  `json:"step" enum:"@complaint_step"`
	Status     complaint.State `json:"status" enum:"@complaint_status" doc:"the status of the case after this step"`
	By         string          `json:"by" enum:"@who"`
	Department string          `json:"department,omitempty" doc:"the office that took the step"`
	AssignedTo string          `json:"assigned_to,omitempty" doc:"for the step assign: the department that handles the case from then on"`
	Detail     string          `json:"detail,omitempty"`
	Text       string          `json:"text,omitempty"`
	Files      []string        `json:"file_ids"`
	Voice      string          `json:"voice_id,omitempty" doc:"the id of the voice recording among file_ids"`
	At         time.Time       `json:"at"`

	CorrectedAt *time.Time     `json:"corrected_at,omitempty"`
	TypedOffice string         `json:"typed_office,omitempty" doc:"the office that entered the step on behalf of a department without an account"`
	TypedBy     *api.StaffName `json:"typed_by,omitempty" doc:"the member of staff who entered the step on a department's behalf; returned to staff only"`
	WithdrawnAt *time.Time     `json:"withdrawn_at,omitempty" doc:"for an answer that was taken back: the time of withdrawal; the step is then no longer returned to residents"`
}

// RelatedCase is a case that is linked to the current one by a merge or a split.
type RelatedCase struct {
	ID       string `json:"id"`
	Number   string `json:"number"`
	Relation string `json:"relation" enum:"@case_relation"`
}

// OpenedCase is the detail view of a case, limited to the data that the caller may see.
type OpenedCase struct {
	CaseBody
	Text       string           `json:"text"`
	Place      string           `json:"place,omitempty"`
	Files      []CaseFile       `json:"files"`
	Steps      []CaseStep       `json:"steps"`
	Co         []DepartmentBody `json:"co"`
	Promise    string           `json:"promise,omitempty"`
	RatingText string           `json:"rating_text,omitempty"`
	Numbers    []NumberBody     `json:"emergency_numbers"`
	MergedInto string           `json:"merged_into,omitempty"`
	Allowed    []complaint.Step `json:"allowed" enum:"@complaint_step" doc:"the steps that the case's status allows the caller to take or, for staff, allows the office to take"`

	Street   string        `json:"street"`
	Callable bool          `json:"callable" doc:"true if the reporter left a phone number and departments may call it"`
	Actions  []string      `json:"actions" enum:"@case_action" doc:"the actions that the caller may take besides the steps in allowed"`
	Related  []RelatedCase `json:"related" doc:"the cases linked to this one by a merge (并案) or split that the caller can open"`

	Question *DangerQuestion `json:"danger_question,omitempty" doc:"the question about a danger that the reporter is asked; present until the reporter answers"`
	Progress *CaseProgress   `json:"progress,omitempty" doc:"for a merged case (并案): the progress of the main case, which is handled for both"`

	Telephone *OfficeTelephone `json:"overdue_telephone,omitempty" doc:"for a resident: the office telephone to call while the case is overdue"`

	Wordless bool   `json:"wordless,omitempty" doc:"true if text is only a placeholder for a recording or photos; gist then names the case"`
	Summary  string `json:"summary,omitempty" doc:"the one-line summary that a clerk wrote for a case that has only a recording or photos"`
	Subject  string `json:"subject,omitempty" example:"厨房下水道堵了" doc:"for the reporter: a few of her own words, by which to ask whether the case is done"`
}

// OfficeTelephone is the telephone number of the street office or, if it has none, of the community.
type OfficeTelephone struct {
	Office string `json:"office" enum:"street,community"`
	Number string `json:"number"`
}

// CaseProgress is the status of the main case into which a duplicate case (诉求件) was merged (并案).
type CaseProgress struct {
	Status      complaint.State `json:"status" enum:"@complaint_status"`
	Department  DepartmentBody  `json:"department"`
	DueAt       time.Time       `json:"due_at"`
	Provisional bool            `json:"provisional"`
	Overdue     bool            `json:"overdue"`
	Danger      model.Danger    `json:"danger,omitempty" enum:"@danger"`

	HeldBy complaints.Holder `json:"held_by,omitempty" enum:"street,community,department" doc:"who has the main case, or closed it"`
}

// NewOpenedCase converts the details of a case to the response body.
func NewOpenedCase(o complaints.CaseView, now time.Time) OpenedCase {
	body := OpenedCase{
		CaseBody: Case(&o.Complaint, o.Estate, now), Text: o.Said, Place: o.Where, Allowed: o.Allowed,
		Promise: o.Promise, RatingText: o.RatingSaid, Numbers: Numbers(o.Numbers),
		MergedInto: o.MergedInto, Street: o.Street, Actions: o.Actions,
		Callable: !o.Anonymous && o.ContactPhone != "", Question: newQuestion(o.Question),
	}
	body.OwnCaseID = o.OwnCaseID
	body.Telephone = (*OfficeTelephone)(o.Telephone)
	body.HeldBy = complaints.FindHolder(&o.Complaint, o.IsCommunityFirst)
	body.Wordless = o.Wordless
	body.Summary = o.SummarySaid
	body.Gist = o.Gist
	body.Joined = o.Joined
	body.Subject = o.Subject
	if o.AwaitsCheck() { // Unlike in a list, this includes merged cases.
		body.Unchecked = newUncheckedReports(o.Unchecked)
	}
	if host := o.Host; host != nil {
		body.Progress = &CaseProgress{Status: host.Status, DueAt: host.DueAt, Provisional: host.Provisional,
			Department: DepartmentBody{host.DepartmentCode, host.DepartmentName}, Danger: host.Danger,
			Overdue: host.Overdue(now), HeldBy: complaints.FindHolder(host, false)}
	}
	body.CategoryIs, body.Joins = o.CategoryName, o.Joins
	body.Related = slicex.Map(o.Related, func(related complaints.RelatedCase) RelatedCase { return RelatedCase(related) })
	body.Files = slicex.Map(o.Files, func(f model.File) CaseFile { return CaseFile{ID: f.ID, MediaType: f.MediaType} })
	for _, s := range o.Steps {
		by := s.ActorKind
		if by == "" {
			by = "clock"
		}
		step := CaseStep{Step: s.Step, Status: s.Status, By: by, Department: s.ActorName, Detail: s.Detail,
			Text: s.Said, Files: s.Files, Voice: s.Voice, At: s.At, ID: s.ID, CorrectedAt: s.CorrectedAt,
			TypedOffice: s.TypedOffice, TypedBy: api.StaffOf(s.TypedBy), WithdrawnAt: s.WithdrawnAt}
		if s.Step == complaint.Assign {
			step.AssignedTo = s.DepartmentName
		}
		body.Steps = append(body.Steps, step)
	}
	for _, h := range o.Handlers {
		if !h.LeadPart {
			body.Co = append(body.Co, DepartmentBody{h.DepartmentCode, h.Name})
		}
	}
	return body
}
