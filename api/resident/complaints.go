package resident

import (
	"context"

	"gongdi/api"
	"gongdi/api/body/casebody"
	"gongdi/model"
	"gongdi/model/rule/complaint"
	"gongdi/service/complaints"
	"gongdi/service/notices"
)

func (h *handlers) registerComplaints(a *api.API) {
	const tag = "诉求"
	mine := func(r api.Route) api.RouteOn[*model.Complaint] {
		return api.On(r, api.ByID(h.Complaints.FindOwn))
	}
	api.Handle(a, getRoute("/complaint-categories", tag,
		"list the categories of cases, with the responsible department and its duty"), h.listCategories)
	api.Handle(a, postRoute("/complaint-suggestions", tag,
		"suggest a category for a text, and whom to call at once in a danger"), h.suggestCategory)
	file := createRoute("/complaints", tag, "file a case")
	file.Detached = true
	api.Handle(a, file, h.fileComplaint)
	api.Handle(a, getRoute("/complaints", tag, "one's own cases"), h.listComplaints)
	api.Handle(a, getRoute("/estates/{id}/like-complaints", tag,
		"list similar cases nearby, without the caller's own and without any resident's text"), h.likeComplaints)
	api.HandleOn(a, mine(getRoute("/complaints/{id}", tag, "one's own case with its public steps")), h.showComplaint)
	api.HandleOn(a, mine(getRoute("/complaints/{id}/files/{file_id}", tag, "a picture, or the voice note")),
		h.complaintFile)
	ready := func(r api.Route, step complaint.Step) api.Route {
		r.Check = casebody.AllowStep(h.Complaints, step)
		r.Detached = true
		return r
	}
	api.Handle(a, ready(postRoute("/complaints/{id}/rating", tag,
		"rate a case: stars, whether it is resolved, and a comment"), complaint.Rate), h.rateComplaint)
	api.Handle(a, ready(postRoute("/complaints/{id}/reopen", tag,
		"reopen a case, within 15 days, at most twice"), complaint.Reopen), h.reopenComplaint)
	message := createRoute("/complaints/{id}/messages", tag, "add words or photos to one's open case")
	message.Detached = true
	api.Handle(a, mine(message), h.addCaseMessage)
	api.Handle(a, getRoute("/streets", tag, "the streets, for a report outside every estate"), h.listStreets)
	join := postRoute("/complaints/{id}/me-too", tag,
		"join a neighbour's case, with or without a report, and be notified of its answer")
	join.Detached = true
	join.Check = func(ctx context.Context, _ model.Caller, param api.Params) error {
		return h.Complaints.CheckJoinable(ctx, param("id"))
	}
	api.Handle(a, join, h.meToo)
}

func (h *handlers) listCategories(ctx context.Context, in *struct {
	EstateID string `query:"estate_id" maxLength:"64" doc:"the id of the estate whose street handles the case; if omitted, the street of the caller's homes is used"`
}) (*api.Body[api.List[casebody.CategoryBody]], error) {
	rows, err := h.Complaints.Categories(ctx, api.Caller(ctx), in.EstateID)
	return api.ConvertAll(rows, err, casebody.Category)
}

type suggestedCategory struct {
	Category   string                  `json:"category"`
	Label      string                  `json:"label"`
	Department casebody.DepartmentBody `json:"department"`
	Clause     string                  `json:"clause"`
	Reason     string                  `json:"reason" doc:"a Chinese sentence that quotes the keyword that suggests this category"`
	Close      bool                    `json:"close,omitempty" doc:"true if this category is nearly as likely as the first; a clerk will choose between them"`
}

type suggestedBody struct {
	Items   []suggestedCategory   `json:"items"`
	Total   int                   `json:"total"`
	Danger  model.Danger          `json:"danger,omitempty" enum:"@danger"`
	Numbers []casebody.NumberBody `json:"emergency_numbers"`
}

func (h *handlers) suggestCategory(ctx context.Context, in *struct {
	Body struct {
		Text     string `json:"text" minLength:"1" maxLength:"2000"`
		EstateID string `json:"estate_id,omitempty" maxLength:"64" doc:"the id of the estate whose street handles the case"`
		Street   string `json:"street_code,omitempty" maxLength:"12" doc:"the code of the street that handles the case; used if estate_id is omitted"`
	}
}) (*api.Body[suggestedBody], error) {
	found, numbers, err := h.Complaints.Suggest(ctx, api.Caller(ctx), in.Body.EstateID, in.Body.Street, in.Body.Text)
	if err != nil {
		return nil, err
	}
	body := suggestedBody{Total: len(found.Categories), Danger: found.Danger, Numbers: casebody.Numbers(numbers)}
	for _, s := range found.Categories {
		body.Items = append(body.Items, suggestedCategory{
			Category: s.Category.Code, Label: s.Category.Label, Department: casebody.DepartmentBody{Code: s.Department.Code,
				Name: s.Department.Name},
			Clause: s.Clause, Reason: "您的描述中提到“" + s.Word + "”", Close: s.Close,
		})
	}
	return api.Answer(body), nil
}

// ReportBody is what a resident reports, in a new case or when she joins a neighbour's.
type ReportBody struct {
	Text           string       `json:"text,omitempty" maxLength:"2000" doc:"the text of the report; may be omitted if a voice note or a picture is attached"`
	Place          string       `json:"place,omitempty" maxLength:"200"`
	Files          []string     `json:"file_ids,omitempty" maxItems:"9" doc:"the ids of the attached pictures"`
	Voice          string       `json:"voice_id,omitempty" maxLength:"64" doc:"the id of a voice note, which is stored in addition to text"`
	Contact        string       `json:"contact,omitempty" enum:"@contact" default:"none" doc:"how departments may contact the reporter; with none, they do not learn who filed the case"`
	Danger         model.Danger `json:"danger,omitempty" enum:"@danger"`
	Phone          string       `json:"phone,omitempty" maxLength:"40" doc:"if contact is phone: the number to call; if omitted, the account's number is used"`
	Secret         bool         `json:"secret,omitempty" doc:"true asks for secrecy (保密): departments and the community get no name, number or door of the reporter, whatever contact says. The text may ask for it too"`
	AboutCommunity bool         `json:"about_community,omitempty" doc:"true marks the case as being about the community office. The case is then secret, and the community cannot open it"`
}

func (b ReportBody) toFiling() complaints.Filing {
	return complaints.Filing{
		Kind: model.Complaining, Channel: model.ByMiniProgram, Words: b.Text, Place: b.Place, Files: b.Files,
		Voice: b.Voice, Danger: b.Danger, SharePhone: b.Contact == "phone", Phone: b.Phone, Secret: b.Secret,
		AboutCommunity: b.AboutCommunity,
	}
}

func (h *handlers) fileComplaint(ctx context.Context, in *struct {
	Body struct {
		ReportBody
		Kind     model.CaseKind `json:"kind,omitempty" enum:"@complaint_kind" default:"complaint"`
		Category string         `json:"category,omitempty" maxLength:"40" doc:"the code of the case's category; if omitted, the category is inferred from text"`
		EstateID string         `json:"estate_id,omitempty" maxLength:"64"`
		NoDanger bool           `json:"no_danger,omitempty" doc:"true states that the resident was asked and says that nobody is in danger now; ignored if danger is given"`
		Street   string         `json:"street_code,omitempty" maxLength:"12" doc:"the code of the street, used if estate_id is omitted. If both are omitted, the case goes to the estate or street of the caller's homes, or else to the first street"`

		LiftPlanID string `json:"lift_plan_id,omitempty" maxLength:"64" doc:"the id of the lift plan to which an owner objects. The case is filed as a dispute with the owner's name and home, regardless of category, place and contact"`
		PropertyID string `json:"property_id,omitempty" maxLength:"64" doc:"with lift_plan_id: the id of the caller's home for which the objection is made"`

		OutsideRecordID string `json:"outside_record_id,omitempty" maxLength:"64" doc:"the id of the outside record (线下登记) to which an owner objects; the case is filed as with lift_plan_id"`
	}
}) (*api.Body[casebody.FiledBody], error) {
	b := in.Body
	f := b.toFiling()
	f.Kind = b.Kind
	f.Category = b.Category
	f.EstateID = b.EstateID
	f.Street = b.Street
	f.NoDanger = b.NoDanger
	f.LiftPlanID = b.LiftPlanID
	f.OutsideRecordID = b.OutsideRecordID
	filed, err := h.fileCase(ctx, b.PropertyID, f)
	if err != nil {
		return nil, err
	}
	return api.Answer(casebody.FiledCase(filed, h.Complaints.Now())), nil
}

func (h *handlers) fileCase(ctx context.Context, propertyID string, f complaints.Filing) (complaints.Filed, error) {
	caller := api.Caller(ctx)
	if f.OutsideRecordID != "" {
		f.LiftPlanID = ""
		return h.Complaints.FileRecordObjection(ctx, caller, f)
	}
	if f.LiftPlanID == "" {
		return h.Complaints.FileCase(ctx, caller, f)
	}
	home, err := h.Lifts.FindObjectingHome(ctx, caller, f.LiftPlanID, propertyID)
	if err != nil {
		return complaints.Filed{}, err
	}
	if f.VoteClosesAt, err = h.Lifts.FindVoteClose(ctx, f.LiftPlanID); err != nil {
		return complaints.Filed{}, err
	}
	return h.Complaints.FileLiftObjection(ctx, caller, home, f)
}

type ownReports struct {
	Items      []casebody.CaseBody    `json:"items"`
	Total      int64                  `json:"total" doc:"the total number of the caller's cases, not counting objections"`
	Objections []notices.OwnObjection `json:"objections,omitempty" doc:"all of the caller's objections in publicity periods (公示), except withdrawn ones"`
}

func (h *handlers) listComplaints(ctx context.Context, in *struct{ api.Page }) (*api.Body[ownReports], error) {
	rows, total, err := h.Complaints.ListMine(ctx, api.Caller(ctx), in.Offset(), in.PageSize)
	if err != nil {
		return nil, err
	}
	cases := api.ListOf(rows, total, casebody.ListedCase(h.Complaints.Now()))
	objections, err := h.Notices.ListOwnObjections(ctx, api.Caller(ctx).ID)
	return api.Answer(ownReports{Items: cases.Items, Total: total, Objections: objections}), err
}

func (h *handlers) likeComplaints(ctx context.Context, in *struct {
	ID       string `path:"id"`
	Category string `query:"category" maxLength:"40"`
	Building string `query:"building" maxLength:"64"`
}) (*api.Body[api.List[complaints.NearbyCase]], error) {
	return api.AnswerAll(h.Complaints.Nearby(ctx, api.Caller(ctx), in.ID, in.Category, in.Building))
}

func (h *handlers) showComplaint(ctx context.Context, c *model.Complaint,
	_ *api.IDPath) (*api.Body[casebody.OpenedCase], error) {
	return h.newOpenedCaseBody(ctx, c)
}

func (h *handlers) newOpenedCaseBody(ctx context.Context, c *model.Complaint) (*api.Body[casebody.OpenedCase], error) {
	o, err := h.Complaints.ReadCase(ctx, api.Caller(ctx), c)
	if err != nil {
		return nil, err
	}
	return api.Answer(casebody.NewOpenedCase(o, h.Complaints.Now())), nil
}

func (h *handlers) complaintFile(ctx context.Context, c *model.Complaint, in *api.FilePath) (*api.File, error) {
	return casebody.ShowFile(ctx, in, c, h.Complaints, h.Files)
}

func (h *handlers) rateComplaint(ctx context.Context, in *struct {
	api.IDPath
	Body struct {
		Stars    int    `json:"stars,omitempty" minimum:"1" maximum:"5" doc:"the rating in stars; may be omitted"`
		Resolved bool   `json:"resolved"`
		Words    string `json:"words,omitempty" maxLength:"500"`
	}
}) (*api.Body[casebody.OpenedCase], error) {
	b := in.Body
	c, err := h.Complaints.TakeStep(ctx, api.Caller(ctx), in.ID,
		complaints.StepRequest{Step: complaint.Rate, Stars: b.Stars, Resolved: b.Resolved, Words: b.Words})
	if err != nil {
		return nil, err
	}
	return h.newOpenedCaseBody(ctx, c)
}

func (h *handlers) reopenComplaint(ctx context.Context, in *struct {
	api.IDPath
	Body struct {
		Stars  int      `json:"stars,omitempty" minimum:"1" maximum:"5" doc:"an optional rating, in stars, of the answer that the case received"`
		Reason string   `json:"reason" minLength:"1" maxLength:"2000"`
		Files  []string `json:"file_ids,omitempty" maxItems:"9"`
	}
}) (*api.Body[casebody.OpenedCase], error) {
	c, err := h.Complaints.TakeStep(ctx, api.Caller(ctx), in.ID,
		complaints.StepRequest{Step: complaint.Reopen, Words: in.Body.Reason, Files: in.Body.Files, Stars: in.Body.Stars})
	if err != nil {
		return nil, err
	}
	return h.newOpenedCaseBody(ctx, c)
}

func (h *handlers) addCaseMessage(ctx context.Context, in *struct {
	api.IDPath
	Body complaints.Message
}) (*api.Body[casebody.OpenedCase], error) {
	c, err := h.Complaints.AddMessage(ctx, api.Caller(ctx), in.ID, in.Body)
	if err != nil {
		return nil, err
	}
	return h.newOpenedCaseBody(ctx, c)
}

func (h *handlers) listStreets(ctx context.Context, _ *struct{}) (*api.Body[api.List[casebody.StreetBody]], error) {
	streets, err := h.Complaints.ListStreets(ctx)
	return api.Answer(api.AllOf(streets, casebody.Street)), err
}

type joinedBody struct {
	Joined int64               `json:"me_too"`
	Own    *casebody.FiledBody `json:"case,omitempty" doc:"the caller's own case, made of the text and files; it is merged into the joined one, unless that is closed or the report is about the community"`
}

type joiningBody struct {
	_ struct{} `additionalProperties:"true"`
	ReportBody
}

func (h *handlers) meToo(ctx context.Context, in *struct {
	api.IDPath
	Body *joiningBody
}) (*api.Body[joinedBody], error) {
	if in.Body == nil {
		in.Body = &joiningBody{}
	}
	joining, err := h.Complaints.JoinCase(ctx, api.Caller(ctx), in.ID, in.Body.toFiling())
	if err != nil {
		return nil, err
	}
	body := joinedBody{Joined: joining.Count}
	if joining.Own != nil {
		body.Own = new(casebody.FiledCase(*joining.Own, h.Complaints.Now()))
	}
	return api.Answer(body), nil
}
