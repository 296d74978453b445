package complaints

import (
	"context"
	"io"

	"gongdi/api"
	"gongdi/api/body/casebody"
	"gongdi/api/staff"
	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/complaints"
	"gongdi/service/support/versions"
)

func (h *handlers) registerRouting(a *api.API) {
	const tag = "诉求"
	api.Handle(a, staff.GetRoute("/departments", tag,
		"list the departments that handle cases; administrators do not get their contacts",
		model.ReadDepartments), h.listDepartments)
	api.Handle(a, staff.PutRoute("/departments/{code}", tag,
		"add a department, or change one from today on", model.SetRouting).Versioned(versions.Department),
		h.setDepartment)
	api.Handle(a, staff.DeleteRoute("/departments/{code}", tag, "retire a department that has no open case",
		model.SetRouting), h.retireDepartment)
	api.Handle(a, staff.GetRoute("/complaint-categories", tag,
		"list the categories of cases, with the responsible department and its duty", model.ReadRouting), h.listCategories)
	api.Handle(a, staff.PutRoute("/complaint-categories/{code}", tag,
		"set a category's department and deadlines, from today on", model.SetRouting).Versioned(versions.Category),
		h.setCategory)
	api.Handle(a, staff.GetRoute("/emergency-numbers", tag,
		"the emergency numbers shown to a resident who reports a danger", model.SetRouting).
		Versioned(versions.EmergencyNumbers), h.listNumbers)
	api.Handle(a, staff.PutRoute("/emergency-numbers", tag,
		"set the emergency numbers, such as the gas company's", model.SetRouting).Versioned(versions.EmergencyNumbers),
		h.setNumber)
	api.Handle(a, staff.GetRoute("/complaint-statistics", tag,
		"case statistics, with the same filters as the list of cases", model.ReadCaseFigures), h.caseFigures)
	api.Handle(a, staff.GetRoute("/complaint-statistics.xlsx", tag, "case statistics as a workbook",
		model.ReadCaseFigures), h.caseFiguresSheet)
	api.Handle(a, staff.GetRoute("/complaint-statistics/proposals", tag,
		"how often clerks changed the proposed category, from what to what", model.ReadCaseFigures), h.countProposals)
	api.Handle(a, h.onComplaint(staff.CreateRoute("/complaints/{id}/mediations", tag, "record a mediation",
		model.MediateCases)), h.recordMediation)
	api.Handle(a, h.onComplaint(staff.GetRoute("/complaints/{id}/mediations", tag, "the mediations of a case",
		model.MediateCases)), h.listMediations)
	api.HandleOn(a,
		h.onMediation(staff.PostRoute("/complaints/{id}/mediations/{mediation_id}/follow-up",
			tag, "record whether a mediation agreement is kept", model.MediateCases)), h.followUp)
	api.HandleOn(a, h.onMediation(staff.GetRoute("/complaints/{id}/mediations/{mediation_id}/agreement.pdf", tag,
		"the mediation agreement, to be signed", model.MediateCases)), h.printAgreement)
}

// mediationWithCase is a mediation with its case.
type mediationWithCase struct {
	c *model.Complaint
	m complaints.MediationSession
}

// onMediation extends the route with a loader for the mediation in the path and its case, which the caller must be
// allowed to see.
func (h *handlers) onMediation(r api.Route) api.RouteOn[mediationWithCase] {
	return api.On(r, func(ctx context.Context, caller model.Caller, param api.Params) (mediationWithCase, error) {
		c, err := h.Complaints.FindForStaff(ctx, caller, param("id"))
		if err != nil {
			return mediationWithCase{}, err
		}
		m, err := h.Complaints.FindMediation(ctx, caller, c.ID, param("mediation_id"))
		return mediationWithCase{c, m}, err
	})
}

func (h *handlers) listCategories(ctx context.Context,
	_ *struct{}) (*api.Body[api.List[casebody.CategoryBody]], error) {
	tags, err := h.Versions.ReadList(ctx, api.Caller(ctx), versions.Category)
	if err != nil {
		return nil, err
	}
	rows, err := h.Complaints.Categories(ctx, api.Caller(ctx), "")
	return api.ConvertAll(rows, err, func(r complaints.RoutedCategory) casebody.CategoryBody {
		body := casebody.Category(r)
		body.ETag = tags.ETag(body.Code)
		return body
	})
}

func (h *handlers) listDepartments(ctx context.Context,
	_ *struct{}) (*api.Body[api.List[complaints.KnownDepartment]], error) {
	tags, err := h.Versions.ReadList(ctx, api.Caller(ctx), versions.Department)
	if err != nil {
		return nil, err
	}
	rows, err := h.Complaints.Contacts(ctx, api.Caller(ctx))
	for i := range rows {
		rows[i].ETag = tags.ETag(rows[i].Code)
	}
	return api.AnswerAll(rows, err)
}

func (h *handlers) setDepartment(ctx context.Context, in *struct {
	Code string `path:"code" pattern:"^[a-z][a-z0-9_]{1,31}$"`
	Body complaints.DepartmentChange
}) (*api.Nothing, error) {
	return nil, h.Complaints.SetDepartment(ctx, api.Caller(ctx), in.Code, in.Body)
}

func (h *handlers) retireDepartment(ctx context.Context, in *struct {
	Code string `path:"code"`
}) (*api.Nothing, error) {
	defer h.Identity.ForgetCachedSessions() // The department's accounts lose their access.
	return nil, h.Complaints.RetireDepartment(ctx, api.Caller(ctx), in.Code)
}

func (h *handlers) setCategory(ctx context.Context, in *struct {
	Code string `path:"code" maxLength:"40"`
	Body complaints.CategoryChange
}) (*api.Nothing, error) {
	return nil, h.Complaints.SetCategory(ctx, api.Caller(ctx), in.Code, in.Body)
}

type emergencyNumberBody struct {
	Danger model.Danger `json:"danger" enum:"@danger"`
	Label  string       `json:"label"`
	Number string       `json:"number" doc:"the emergency telephone number; empty, and not shown to residents, until staff set it"`
}

func (h *handlers) listNumbers(ctx context.Context, _ *struct{}) (*api.Body[api.List[emergencyNumberBody]], error) {
	rows, err := h.Complaints.Numbers(ctx, api.Caller(ctx))
	return api.ConvertAll(rows, err, func(n model.EmergencyNumber) emergencyNumberBody {
		return emergencyNumberBody{n.Danger, n.Label, n.Number}
	})
}

func (h *handlers) setNumber(ctx context.Context, in *struct {
	Body struct {
		Danger model.Danger `json:"danger" enum:"@danger"`
		Label  string       `json:"label" minLength:"1" maxLength:"100" doc:"the name of the emergency service, such as 燃气抢修"`
		Number string       `json:"number" pattern:"^[0-9-]{3,20}$"`
	}
}) (*api.Nothing, error) {
	return nil, h.Complaints.SetNumber(ctx, api.Caller(ctx), model.EmergencyNumber{Danger: in.Body.Danger,
		Label: in.Body.Label, Number: in.Body.Number})
}

type caseFiguresList struct {
	Items []complaints.Figures `json:"items"`
	Total int                  `json:"total"`
	Whole complaints.Figures   `json:"whole"`
}

// FiguresQuery holds the query parameters of the statistics of cases (诉求件): the filter and the grouping.
type FiguresQuery struct {
	CaseFilter
	By string `query:"by" enum:"@statistics_by" default:"category"`
}

func (h *handlers) caseFigures(ctx context.Context, in *FiguresQuery) (*api.Body[caseFiguresList], error) {
	f, err := in.toFilter()
	if err != nil {
		return nil, err
	}
	rows, err := h.Complaints.Figures(ctx, api.Caller(ctx), f, complaints.GroupBy(in.By))
	if err != nil {
		return nil, err
	}
	last := len(rows) - 1
	return api.Answer(caseFiguresList{Items: rows[:last], Total: last, Whole: rows[last]}), nil
}

func (h *handlers) countProposals(ctx context.Context, in *CaseFilter) (*api.Body[complaints.ProposalFigures], error) {
	f, err := in.toFilter()
	if err != nil {
		return nil, err
	}
	figures, err := h.Complaints.CountProposals(ctx, api.Caller(ctx), f)
	return api.Answer(figures), err
}

func (h *handlers) caseFiguresSheet(ctx context.Context, in *FiguresQuery) (*api.File, error) {
	f, err := in.toFilter()
	if err != nil {
		return nil, err
	}
	return api.NewDownload(staff.WorkbookType, "complaints-by-"+in.By+".xlsx", func(w io.Writer) error {
		return h.Complaints.WriteStatistics(ctx, api.Caller(ctx), f, complaints.GroupBy(in.By), w)
	})
}

func (h *handlers) recordMediation(ctx context.Context, in *struct {
	api.IDPath
	Body struct {
		HeldOn    string                 `json:"held_on" format:"date"`
		Place     string                 `json:"place" minLength:"1" maxLength:"100"`
		Present   []string               `json:"present" minItems:"1" maxItems:"20" doc:"the people who attended the mediation, each with their role"`
		Outcome   model.MediationOutcome `json:"outcome" enum:"@mediation"`
		Facts     string                 `json:"facts" minLength:"1" maxLength:"2000"`
		Agreement string                 `json:"agreement,omitempty" maxLength:"2000"`
		DueOn     string                 `json:"due_on,omitempty" maxLength:"10"`
	}
}) (*api.Body[complaints.MediationSession], error) {
	b := in.Body
	held, err := quantity.ParseDate(b.HeldOn)
	if err != nil {
		return nil, fault.ErrInvalid.At("body.held_on", "应为日期，如 2026-09-18")
	}
	var due quantity.Date
	if b.DueOn != "" {
		if due, err = quantity.ParseDate(b.DueOn); err != nil {
			return nil, fault.ErrInvalid.At("body.due_on", "应为日期，如 2026-09-18")
		}
	}
	for _, name := range b.Present {
		if len([]rune(name)) > 50 {
			return nil, fault.ErrInvalid.At("body.present", "每人最多 50 个字")
		}
	}
	m, err := h.Complaints.Mediate(ctx, api.Caller(ctx), in.ID, complaints.MediationSession{
		HeldOn: held, Place: b.Place, Outcome: b.Outcome, DueOn: due,
		Present: b.Present, Facts: b.Facts, Agreement: b.Agreement,
	})
	return api.Answer(m), err
}

func (h *handlers) listMediations(ctx context.Context,
	in *api.IDPath) (*api.Body[api.List[complaints.MediationSession]], error) {
	return api.AnswerAll(h.Complaints.ListMediations(ctx, api.Caller(ctx), in.ID))
}

func (h *handlers) followUp(ctx context.Context, found mediationWithCase, in *struct {
	api.IDPath
	MediationID string `path:"mediation_id"`
	Body        struct {
		Kept bool   `json:"kept"`
		Text string `json:"text" minLength:"1" maxLength:"2000"`
	}
}) (*api.Nothing, error) {
	return nil, h.Complaints.FollowUp(ctx, api.Caller(ctx), found.c, found.m, in.Body.Kept, in.Body.Text)
}

func (h *handlers) printAgreement(ctx context.Context, found mediationWithCase, in *struct {
	api.IDPath
	MediationID string `path:"mediation_id"`
}) (*api.File, error) {
	return api.NewDownload("application/pdf", "mediation-"+in.MediationID+".pdf", func(w io.Writer) error {
		return h.Complaints.PrintAgreement(ctx, api.Caller(ctx), found.c, found.m, w)
	})
}
