package projects

import (
	"cmp"
	"context"
	"io"
	"strings"
	"time"

	"gongdi/api"
	"gongdi/api/body/fundbody"
	"gongdi/api/body/projectbody"
	"gongdi/api/staff"
	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/collect"
	"gongdi/model/rule/project"
	"gongdi/service/projects"
	"gongdi/service/support/versions"
)

func (h *handlers) registerProjects(a *api.API) {
	api.Handle(a, staff.CreateRoute("/projects", projectTag,
		"create a project for an estate, or fill in the one that was opened automatically; "+
			"works and money default to those of the approved schemes", model.EditProjects),
		h.createProject)
	api.Handle(a, staff.GetRoute("/projects", projectTag,
		"the project ledger of one's area; a department gets its own projects", model.ReadProjects), h.listProjects)
	api.Handle(a, h.onProject(staff.GetRoute("/projects/{id}", projectTag, "a project with its steps and what each lacks",
		model.ReadProjects)).Versioned(versions.Project), h.showProject)
	api.HandleOn(a, h.onProject(staff.PutRoute("/projects/{id}", projectTag,
		"set a project's entry in the project ledger", model.EditProjects)).Versioned(versions.Project), h.replaceProject)
	api.HandleOn(a, h.onProject(staff.PutRoute("/projects/{id}/dates", projectTag,
		"set a project's milestone dates; those left out are unchanged", model.ReportProjects)).
		Versioned(versions.Project), h.dateProject)
	api.HandleOn(a, h.onProjectToRecord(staff.PutRoute("/projects/{id}/acceptance", projectTag,
		"record the acceptance, the report to the county and the handover", model.RecordProjects)).
		Versioned(versions.Project), h.acceptProject)
	api.Handle(a, h.onProject(staff.PutRoute("/projects/{id}/departments", projectTag,
		"name the departments that may enter a project's progress, papers and acceptance",
		model.AssignProjects)).Versioned(versions.Project), h.setDepartments)
	api.HandleOn(a, h.onProject(staff.PostRoute("/projects/{id}/fill-ledger", projectTag,
		"copy works, money and dates from the approved schemes into a project that has none", model.EditProjects)).
		Versioned(versions.Project), h.fillLedger)
	api.Handle(a, h.onProject(staff.PutRoute("/projects/{id}/zone-payment", projectTag,
		"set what fraction of the zone's shared budget is paid", model.EditProjects)).Versioned(versions.Project),
		h.setZonePayment)
	api.HandleOn(a, h.onProject(staff.PostRoute("/projects/{id}/withdraw", projectTag,
		"withdraw a project that was created by mistake and has no history", model.EditProjects)), h.withdrawProject)
	api.Handle(a, h.onProject(staff.PostRoute("/projects/{id}/stop", projectTag,
		"stop a project that has begun; its history stays", model.EditProjects)), h.stopProject)
	api.HandleOn(a, api.On(staff.PostRoute("/projects/{id}/steps/{step}/complete", projectTag,
		"complete a step; refused with a list of what is missing, unless the county waives it", model.CompleteSteps),
		h.projectStep), h.completeStep)
	addPaper := func(name string, right model.Right,
		write func(context.Context, model.Caller, *projects.View, io.Writer) error) {
		api.Handle(a, h.onProject(staff.GetRoute("/projects/{id}/"+name+".pdf", projectTag, "the form to print and sign, A4",
			right)), func(ctx context.Context, in *api.IDPath) (*api.File, error) {
			v, err := h.Projects.Read(ctx, in.ID)
			if err != nil {
				return nil, err
			}
			return api.NewDownload("application/pdf", name+".pdf",
				func(w io.Writer) error { return write(ctx, api.Caller(ctx), v, w) })
		})
	}
	addPaper("acceptance-report", model.ReadProjects, h.Projects.PrintAcceptance)
	addPaper("handover-record", model.ReadProjects, h.Projects.PrintHandover)
	addPaper("representatives", model.RevealPerson, h.Projects.PrintReview)
	h.projectReports(a)
	h.projectSheets(a)
	h.registerFinished(a)
}

// onProject makes a route load the project whose ID is in its path before the handler runs. The caller must be allowed
// to see that project.
func (h *handlers) onProject(r api.Route) api.RouteOn[*model.Project] {
	return api.On(r, api.ByID(h.Projects.FindForStaff))
}

// onProjectToRecord makes a route load the project whose ID is in its path before the handler runs. The caller must be
// allowed to record that project's documents and its final inspection (验收).
func (h *handlers) onProjectToRecord(r api.Route) api.RouteOn[*model.Project] {
	return api.On(r, api.ByID(h.Projects.FindToRecord))
}

func (h *handlers) projectStep(ctx context.Context, caller model.Caller, param api.Params) (*model.Project, error) {
	p, err := h.Projects.FindForStaff(ctx, caller, param("id"))
	if err != nil {
		return nil, err
	}
	return p, projects.CheckStep(project.Step(param("step")))
}

// ProjectTerms holds the editable fields of a project in the project ledger (项目台账).
type ProjectTerms struct {
	Number            string                                `json:"number,omitempty" maxLength:"32" doc:"the project number; if omitted, a new project gets the next number of its batch, and an existing project keeps its number"`
	BatchYear         int                                   `json:"batch_year" minimum:"1990" maximum:"2100"`
	Name              string                                `json:"name,omitempty" maxLength:"100"`
	Address           string                                `json:"address,omitempty" maxLength:"200"`
	BuiltYear         *int                                  `json:"built_year,omitempty" doc:"the year of completion. built_year, buildings, units, households and area_m2 follow the registry if omitted; setting any of them requires override_reason"`
	Buildings         *int                                  `json:"buildings,omitempty" minimum:"0" maximum:"100000"`
	Units             *int                                  `json:"units,omitempty" minimum:"0" maximum:"100000"`
	Households        *int                                  `json:"households,omitempty" minimum:"0" maximum:"1000000"`
	Area              *api.Area                             `json:"area_m2,omitempty"`
	Longitude         *api.Degree                           `json:"longitude,omitempty" doc:"the longitude in GCJ-02; send both longitude and latitude, or neither"`
	Latitude          *api.Degree                           `json:"latitude,omitempty"`
	OverrideReason    string                                `json:"override_reason,omitempty" maxLength:"500"`
	Nature            model.Nature                          `json:"nature,omitempty" enum:"@nature"`
	OriginalUnit      string                                `json:"original_unit,omitempty" maxLength:"100"`
	HasFund           *bool                                 `json:"has_maintenance_fund,omitempty"`
	ManagedBefore     string                                `json:"managed_before,omitempty" maxLength:"100"`
	ManagedAfter      string                                `json:"managed_after,omitempty" maxLength:"100"`
	Works             []projectbody.WorkBody                `json:"works,omitempty" maxItems:"200"`
	Total             quantity.Fen                          `json:"total_fen,omitempty" minimum:"0" maximum:"1000000000000" doc:"the total investment (总投资)"`
	Money             map[model.InvestedSource]quantity.Fen `json:"money_fen,omitempty" doc:"the planned amounts by source: central, province, city, county, bond, residents, unit, pipelines, society"`
	Dates             map[string]projectbody.MilestoneBody  `json:"dates,omitempty" doc:"the dates by milestone: set_up, approved, tendered, started, finished, accepted, handed_over"`
	ResponsibleUnit   string                                `json:"responsible_unit,omitempty" maxLength:"100"`
	ResponsiblePerson string                                `json:"responsible_person,omitempty" maxLength:"50"`
	Party             string                                `json:"party,omitempty" maxLength:"32" doc:"the code of the department that carries out the project (代建单位), such as construction_group"`
	Contractor        string                                `json:"contractor,omitempty" maxLength:"100"`
	ContractorPhone   *string                               `json:"contractor_telephone,omitempty" maxLength:"40" doc:"the contractor's telephone number at the site, shown to residents; unchanged if omitted"`
	Supervisor        string                                `json:"supervisor,omitempty" maxLength:"100"`
	Designer          string                                `json:"designer,omitempty" maxLength:"100"`
	WorksDone         *int                                  `json:"works_done_bp,omitempty" minimum:"0" maximum:"10000" doc:"the physical progress of the works (形象进度), in hundredths of a percent; unchanged if omitted"`
	Paid              *int                                  `json:"paid_bp,omitempty" minimum:"0" maximum:"10000"`

	Zone       *string     `json:"zone,omitempty" maxLength:"100" doc:"the name of the zone (片区), whose projects may share a project number; unchanged if omitted"`
	ZoneBudget *zoneBudget `json:"zone_budget,omitempty" doc:"the budget that the zone's projects share; unchanged if omitted"`
}

// zoneBudget is the budget that the projects of a renewal zone (片区) share. It is not included in any project's own
// total.
type zoneBudget struct {
	Total quantity.Fen                          `json:"total_fen" minimum:"0" maximum:"1000000000000"`
	Money map[model.InvestedSource]quantity.Fen `json:"money_fen,omitempty"`
}

// toEntry converts the request to an entry of the project ledger (项目台账). p is the existing project, or a new one. It
// supplies the renewal zone (片区), progress and site telephone if the request omits them.
func (b *ProjectTerms) toEntry(p model.Project) (projects.Entry, error) {
	e := projects.Entry{Project: model.Project{
		EstateID: p.EstateID, Number: b.Number, BatchYear: b.BatchYear, Name: b.Name, Address: b.Address,
		BuiltYear: b.BuiltYear, Buildings: b.Buildings, Units: b.Units, Households: b.Households,
		Area: (*quantity.Area)(b.Area), Longitude: (*quantity.Degree)(b.Longitude), Latitude: (*quantity.Degree)(b.Latitude),
		OverrideReason: b.OverrideReason, Nature: b.Nature, OriginalUnit: b.OriginalUnit,
		ManagedBefore: b.ManagedBefore, ManagedAfter: b.ManagedAfter,
		Total: b.Total, ResponsibleUnit: b.ResponsibleUnit, ResponsiblePerson: b.ResponsiblePerson,
		Party: b.Party, Contractor: b.Contractor, Supervisor: b.Supervisor,
		Designer: b.Designer, PaidGiven: p.PaidGiven,
	}}
	e.ContractorPhone = *cmp.Or(b.ContractorPhone, &p.ContractorPhone)
	e.WorksDone = *cmp.Or(b.WorksDone, &p.WorksDone)
	e.Paid = *cmp.Or(b.Paid, &p.Paid)
	if b.HasFund != nil {
		e.Fund = map[bool]model.FundState{true: model.HasFund, false: model.HasNoFund}[*b.HasFund]
	}
	for _, w := range b.Works {
		e.Works = append(e.Works, model.ProjectWork{Class: w.Class, Item: w.Item, Unit: w.Unit,
			Quantity: w.Quantity, Done: w.Done})
	}
	var err error
	e.Zone = strings.TrimSpace(*cmp.Or(b.Zone, &p.Zone))
	if b.ZoneBudget != nil {
		e.Shared = &projects.Budget{Total: b.ZoneBudget.Total}
		if e.Shared.Money, err = moneyOf(b.ZoneBudget.Money); err != nil {
			return e, err
		}
	}
	if e.Money, err = moneyOf(b.Money); err != nil {
		return e, err
	}
	e.Dates, err = readMilestones(b.Dates)
	return e, err
}

func moneyOf(given map[model.InvestedSource]quantity.Fen) (map[model.InvestedSource]quantity.Fen, error) {
	out := map[model.InvestedSource]quantity.Fen{}
	var known []model.InvestedSource
	for _, s := range model.InvestedSources {
		known = append(known, s.Source)
		if fen, there := given[s.Source]; there {
			if fen < 0 || fen > quantity.MaxFen {
				return nil, fault.InvalidField("body.money_fen."+string(s.Source), "金额不对")
			}
			out[s.Source] = fen
		}
	}
	if len(out) != len(given) {
		return nil, fault.UnknownCode("body.money_fen", "没有这个资金来源", known)
	}
	return out, nil
}

func refuseMilestone() error {
	var known []model.Milestone
	for _, m := range model.Milestones {
		known = append(known, m.Milestone)
	}
	return fault.UnknownCode("body.dates", "没有这个节点", known)
}

func readMilestones(given map[string]projectbody.MilestoneBody) (map[model.Milestone]model.ProjectDate, error) {
	out := map[model.Milestone]model.ProjectDate{}
	for _, m := range model.Milestones {
		if d, there := given[string(m.Milestone)]; there {
			out[m.Milestone] = model.ProjectDate{Milestone: m.Milestone, Planned: d.Planned,
				Actual: d.Actual}
		}
	}
	if len(out) != len(given) {
		return nil, refuseMilestone()
	}
	return out, nil
}

type projectBody struct {
	ID            string                                `json:"id"`
	Number        string                                `json:"number"`
	BatchYear     int                                   `json:"batch_year"`
	EstateID      string                                `json:"estate_id"`
	Estate        string                                `json:"estate"`
	Community     string                                `json:"community"`
	Name          string                                `json:"name"`
	Address       string                                `json:"address"`
	BuiltYear     *int                                  `json:"built_year" nullable:"true" doc:"the year of completion, taken from the registry unless the project overrides it"`
	Buildings     int                                   `json:"buildings"`
	Units         int                                   `json:"units"`
	Households    int                                   `json:"households"`
	Area          quantity.Area                         `json:"area_m2"`
	Longitude     *api.Degree                           `json:"longitude,omitempty"`
	Latitude      *api.Degree                           `json:"latitude,omitempty"`
	Collections   []fundbody.CollectionBody             `json:"collections,omitempty" doc:"the published collections of the project's estate; returned when one project is read, except to a department's account"`
	Overrides     []string                              `json:"overrides" doc:"the names of the fields whose values were set on the project instead of taken from the registry"`
	Reason        string                                `json:"override_reason,omitempty"`
	Nature        model.Nature                          `json:"nature,omitempty" enum:"@nature"`
	OriginalUnit  string                                `json:"original_unit,omitempty"`
	HasFund       *bool                                 `json:"has_maintenance_fund" nullable:"true"`
	ManagedBefore string                                `json:"managed_before,omitempty"`
	ManagedAfter  string                                `json:"managed_after,omitempty"`
	Works         []projectbody.WorkBody                `json:"works"`
	Total         quantity.Fen                          `json:"total_fen"`
	Money         map[model.InvestedSource]quantity.Fen `json:"money_fen" doc:"the planned amounts, by source"`
	Groups        []moneyGroupBody                      `json:"money_groups" doc:"for each group of sources, the amount planned and the amount received according to the estate's ledger (收支台账)"`
	SharedWith    []string                              `json:"received_shared_with" doc:"the project numbers of the estate's other projects; money received is recorded for the estate, and not divided among its projects"`
	Dates         map[string]projectbody.MilestoneBody  `json:"dates"`
	Unit          string                                `json:"responsible_unit,omitempty"`
	Person        string                                `json:"responsible_person,omitempty"`
	Party         string                                `json:"party,omitempty"`
	PartyName     string                                `json:"party_name,omitempty"`
	Departments   []projects.Department                 `json:"departments" doc:"the departments that the street has named to take part in the project (参与部门)"`
	Contractor    string                                `json:"contractor,omitempty"`
	SitePhone     string                                `json:"contractor_telephone,omitempty"`
	Supervisor    string                                `json:"supervisor,omitempty"`
	Designer      string                                `json:"designer,omitempty"`
	WorksDone     int                                   `json:"works_done_bp"`
	Paid          int                                   `json:"paid_bp"`
	PaidGiven     bool                                  `json:"paid_given" doc:"whether paid_bp is known; false if it is 0 only because nobody has entered it"`
	Result        model.AcceptanceResult                `json:"result,omitempty" enum:"@acceptance_result"`
	Opinion       string                                `json:"opinion,omitempty"`
	ReportedOn    quantity.Date                         `json:"reported_on,omitempty" format:"date"`
	Receiver      string                                `json:"receiver,omitempty"`
	Review        *projects.Review                      `json:"representatives,omitempty" doc:"the part that residents' representatives took in the acceptance (验收); omitted if unknown. Only in responses with a single project"`
	Warranty      *project.Warranty                     `json:"warranty,omitempty"`
	OpenProblems  int                                   `json:"open_problems"`
	LateProblems  int                                   `json:"late_problems"`
	Step          string                                `json:"step" enum:"@project_step," doc:"the project's current step; empty if all steps are completed"`
	StoppedOn     quantity.Date                         `json:"stopped_on,omitempty" format:"date" doc:"the day on which the project was stopped"`
	Passed        []passedBody                          `json:"passed_by_county" doc:"the steps whose conditions the county waived (放行), each with the reason and the unmet conditions"`
	UpdatedAt     time.Time                             `json:"updated_at"`
	Steps         []stepBody                            `json:"steps,omitempty" doc:"the project's steps; only in responses with a single project"`
	Consents      *consentsBody                         `json:"consents,omitempty" doc:"the residents' willingness to renew and their consent to the scheme; only in responses with a single project"`
	Allowed       []string                              `json:"allowed,omitempty" enum:"edit,withdraw,set_dates,report,add_paper,accept,print_acceptance,print_handover,complete,pass,correct_finished,stop,send_back" doc:"the actions that the caller may take on the project now; complete and pass refer to the current step. Only in responses with a single project"`

	Zone         string       `json:"zone,omitempty" doc:"the name of the project's zone (片区)"`
	ZoneProjects int          `json:"zone_projects,omitempty" doc:"the number of projects in the zone, including this one"`
	ZoneBudget   *zoneBudget  `json:"zone_budget,omitempty" doc:"the budget that the zone's projects share; it counts once, and is not part of any project's total_fen"`
	ZonePayment  *zonePayment `json:"zone_payment,omitempty" doc:"the payment progress (支付进度) of the zone's shared budget"`

	Stage      project.Stage        `json:"stage,omitempty" enum:"@estate_stage" doc:"the project's stage; returned when one project is read, or in a list with with_stage"`
	Delays     []project.Gap        `json:"delays,omitempty" doc:"the delays in the project's works; returned together with stage"`
	Way        *projectWay          `json:"way,omitempty" doc:"the project's progress (进展): its stage, its next step and what it still lacks; returned when one project is read"`
	Completion *projects.Completion `json:"completion,omitempty" doc:"the step that only the street can complete, such as the handover, if the caller may do so. Earlier steps that are still open are completed with it; returned when one project is read"`
}

type moneyGroupBody struct {
	Group   model.MoneyGroup `json:"group" enum:"@money_group"`
	Name    string           `json:"name"`
	Planned quantity.Fen     `json:"planned_fen"`
	collect.Takings
	Booked bool `json:"booked" doc:"true if the estate's ledger (收支台账) has an entry for this group of sources"`
}

type passedBody struct {
	Step   project.Step  `json:"step" enum:"@project_step"`
	Name   string        `json:"name"`
	Reason string        `json:"reason"`
	By     string        `json:"by" doc:"the id of the staff account that waived the step's conditions"`
	Staff  api.StaffName `json:"staff"`
	At     time.Time     `json:"at"`
	Lacked []project.Gap `json:"lacked"`
}

func projectOf(v projects.View) projectBody {
	r := v.EffectiveRegister()
	b := projectBody{
		ID: v.ID, Number: v.Number, BatchYear: v.BatchYear, EstateID: v.EstateID, Estate: v.Estate, Community: v.Community,
		Name: v.Name, Address: v.Address,
		BuiltYear: r.BuiltYear, Buildings: r.Buildings, Units: r.Units, Households: r.Households, Area: r.Area,
		Longitude: (*api.Degree)(v.Longitude), Latitude: (*api.Degree)(v.Latitude), Overrides: listOverrides(&v),
		Reason: v.OverrideReason,
		Nature: v.Nature, OriginalUnit: v.OriginalUnit, ManagedBefore: v.ManagedBefore, ManagedAfter: v.ManagedAfter,
		Works: projectbody.Works(v.Works), Total: v.Total,
		Money: v.Money, Dates: projectbody.Dates(v.Dates), Unit: v.ResponsibleUnit,
		Person: v.ResponsiblePerson,
		Party:  v.Party, PartyName: v.PartyName, Contractor: v.Contractor, SitePhone: v.ContractorPhone,
		Supervisor: v.Supervisor, Designer: v.Designer, WorksDone: v.WorksDone, Paid: v.Paid, Result: v.Result,
		PaidGiven: v.FindPaid() != nil, Opinion: v.Opinion, ReportedOn: v.ReportedOn,
		Receiver: v.Receiver, Warranty: projectbody.Warranty(&v), OpenProblems: v.OpenProblems, LateProblems: v.LateProblems,
		Step: string(v.CurrentStep()), SharedWith: v.SharedWith,
		UpdatedAt: v.UpdatedAt, StoppedOn: v.StoppedOn, Departments: v.Departments,
	}
	if v.Zone != "" {
		b.Zone = v.Zone
		b.ZoneProjects = v.CountZoneProjects()
		b.ZoneBudget = &zoneBudget{Total: v.Shared.Total, Money: v.Shared.Money}
	}
	if v.Zone != "" && v.Shared.Total > 0 {
		paid := v.FindZonePaid()
		b.ZonePayment = &zonePayment{Paid: paid.Share, Given: paid.IsGiven, On: paid.On, Stale: paid.IsStale}
	}
	if v.Fund != model.FundUnknown {
		b.HasFund = new(v.Fund == model.HasFund)
	}
	for _, g := range model.MoneyGroups {
		takings, isBooked := v.Takings[g.Group]
		b.Groups = append(b.Groups, moneyGroupBody{g.Group, g.Name, v.Planned(g.Group), takings, isBooked})
	}
	for _, d := range v.ListWaivers() {
		b.Passed = append(b.Passed, passedBody{
			Step: d.Step, Name: project.StepNames[d.Step], Reason: d.PassReason, By: d.StaffID,
			Staff: api.StaffName{ID: d.StaffID}, At: d.DoneAt, Lacked: d.Lacked,
		})
	}
	return b
}

func listOverrides(v *projects.View) []string {
	out := []string{}
	for _, o := range []struct {
		name string
		set  bool
	}{{"built_year", v.BuiltYear != nil}, {"buildings", v.Buildings != nil}, {"units", v.Units != nil},
		{"households", v.Households != nil}, {"area_m2", v.Area != nil}} {
		if o.set {
			out = append(out, o.name)
		}
	}
	return out
}

// answerWithProject returns the response for a project, with its steps, the residents' consent and review, and the
// caller's allowed actions. It returns err if that is not nil.
func (h *handlers) answerWithProject(ctx context.Context, v *projects.View, err error) (*api.Body[projectBody], error) {
	if err != nil {
		return nil, err
	}
	stages, err := h.Projects.Stages(ctx, v)
	if err != nil {
		return nil, err
	}
	c, err := h.Projects.ConsentsOf(ctx, v.EstateID)
	if err != nil {
		return nil, err
	}
	b := projectOf(*v)
	for _, stage := range stages {
		b.Steps = append(b.Steps, stepOf(stage, b.Step))
	}
	b.Consents = consentsOf(c)
	if b.ZonePayment != nil {
		b.ZonePayment.MaySet = v.MaySetZonePaid(api.Caller(ctx))
	}
	if b.Review, err = h.Projects.ReadReview(ctx, api.Caller(ctx), v); err != nil {
		return nil, err
	}
	if b.Allowed, err = h.Projects.Allowed(ctx, api.Caller(ctx), v, stages); err != nil {
		return nil, err
	}
	return api.Answer(b), nil
}

func (h *handlers) createProject(ctx context.Context, in *struct {
	Body struct {
		EstateID string `json:"estate_id" minLength:"1" maxLength:"64"`
		ProjectTerms
	}
}) (*api.Body[projectBody], error) {
	e, err := in.Body.toEntry(model.Project{EstateID: in.Body.EstateID})
	if err != nil {
		return nil, err
	}
	v, err := h.Projects.Create(ctx, api.Caller(ctx), e)
	return h.answerWithProject(ctx, v, err)
}

func (h *handlers) replaceProject(ctx context.Context, p *model.Project, in *struct {
	api.IDPath
	Body ProjectTerms
}) (*api.Body[projectBody], error) {
	e, err := in.Body.toEntry(*p)
	if err != nil {
		return nil, err
	}
	v, err := h.Projects.Replace(ctx, api.Caller(ctx), p, e)
	return h.answerWithProject(ctx, v, err)
}

func (h *handlers) setDepartments(ctx context.Context, in *struct {
	api.IDPath
	Body struct {
		Departments []string `json:"departments" maxItems:"50" doc:"the codes of the departments; an empty list removes all of them"`
	}
}) (*api.Body[projectBody], error) {
	v, err := h.Projects.SetDepartments(ctx, api.Caller(ctx), in.ID, in.Body.Departments)
	return h.answerWithProject(ctx, v, err)
}

func (h *handlers) withdrawProject(ctx context.Context, p *model.Project, in *struct {
	api.IDPath
	Body struct {
		Reason string `json:"reason" minLength:"1" maxLength:"200"`
	}
}) (*struct{}, error) {
	return nil, h.Projects.Withdraw(ctx, api.Caller(ctx), p, in.Body.Reason)
}

func (h *handlers) stopProject(ctx context.Context, in *struct {
	staff.EndingPath
	Body struct {
		staff.EndingFields
		Cause string `json:"cause,omitempty" enum:"residents,funds,planning,contract,annulled" doc:"the cause of stopping the project, which residents are told"`
	}
}) (*api.Body[staff.EndingBody], error) {
	request := in.Body.ToRequest(projects.Stopped, in.ID, in.Body.Cause, nil)
	return staff.AnswerWithEnding(h.Endings.Submit(ctx, api.Caller(ctx), request, in.DryRun))
}

func (h *handlers) listProjects(ctx context.Context, in *struct {
	api.Page
	projects.Filter
	WithStage bool `query:"with_stage" doc:"also returns each project's stage and delays, which makes the request slower"`
}) (*api.Body[api.List[projectBody]], error) {
	rows, total, err := h.Projects.List(ctx, api.Caller(ctx), in.Filter, in.Offset(), in.PageSize)
	if err != nil {
		return nil, err
	}
	if !in.WithStage {
		return api.Answer(api.ListOf(rows, total, projectOf)), nil
	}
	stages, err := h.Projects.FindStages(ctx, rows)
	return api.ConvertPage(rows, total, err, func(v projects.View) projectBody {
		b := projectOf(v)
		b.Stage = stages[v.ID]
		b.Delays = v.ListDelays(quantity.DateOf(h.Projects.Now()))
		return b
	})
}

func (h *handlers) showProject(ctx context.Context, in *api.IDPath) (*api.Body[projectBody], error) {
	v, err := h.Projects.Read(ctx, in.ID)
	answer, err := h.answerWithProject(ctx, v, err)
	if err != nil {
		return nil, err
	}
	if err := h.addStanding(ctx, &answer.Body, v); err != nil {
		return nil, err
	}
	if !api.Caller(ctx).May(model.ReadOverview) {
		return answer, nil
	}
	views, err := h.Collections.ListPublishedCollections(ctx, answer.Body.EstateID)
	answer.Body.Collections = api.AllOf(views, fundbody.NewCollectionBody).Items
	return answer, err
}

type milestoneEntry struct {
	Planned *string `json:"planned,omitempty" maxLength:"10" doc:"the planned date; an empty string clears it, and it is unchanged if omitted. A department's account cannot change a planned date that is already set"`
	Actual  *string `json:"actual,omitempty" maxLength:"10" doc:"the actual date; an empty string clears it, and it is unchanged if omitted"`
}

// readOptionalDate parses an optional date field. It returns nil if the field is absent, and an empty date if the field
// is "".
func readOptionalDate(at string, text *string) (*quantity.Date, error) {
	if text == nil {
		return nil, nil //nolint:nilnil // nothing is said
	}
	day, err := staff.ParseOptionalDate(at, *text)
	return &day, err
}

func (h *handlers) dateProject(ctx context.Context, p *model.Project, in *struct {
	api.IDPath
	Body struct {
		Dates map[string]milestoneEntry `json:"dates" doc:"the dates by milestone: set_up, approved, tendered, started, finished, accepted, handed_over; only the office may set the last two"`
	}
}) (*api.Body[projectBody], error) {
	dates := map[model.Milestone]projects.MilestoneChange{}
	for _, m := range model.Milestones {
		entry, there := in.Body.Dates[string(m.Milestone)]
		if !there {
			continue
		}
		var one projects.MilestoneChange
		var err error
		if one.Planned, err = readOptionalDate("body.dates."+string(m.Milestone)+".planned", entry.Planned); err != nil {
			return nil, err
		}
		if one.Actual, err = readOptionalDate("body.dates."+string(m.Milestone)+".actual", entry.Actual); err != nil {
			return nil, err
		}
		dates[m.Milestone] = one
	}
	if len(dates) != len(in.Body.Dates) {
		return nil, refuseMilestone()
	}
	v, err := h.Projects.SetDates(ctx, api.Caller(ctx), p, dates)
	return h.answerWithProject(ctx, v, err)
}
