package resident

import (
	"context"

	"gongdi/api"
	"gongdi/api/body/outsidebody"
	"gongdi/api/body/projectbody"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/project"
	"gongdi/service/projects"
)

func (h *handlers) registerWorks(a *api.API) {
	const tag = "改造项目"
	api.Handle(a, h.onHomeEstate(getRoute("/estates/{id}/works", tag,
		"the progress of an estate's renewal, and the coming works at the caller's stairwell")), h.showWorks)
	api.Handle(a, h.onHomeEstate(getRoute("/estates/{id}/works/files/{file_id}", tag, "a picture of the works")),
		h.worksPicture)
	api.Handle(a, h.onHomeEstate(getRoute("/estates/{id}/management", "长效管理",
		"the committee and the manager of one's estate")), h.showManagement)
	api.Handle(a, getRoute("/outside-records/{id}", tag,
		"the record of a vote, survey or publicity period held without Gongdi"), h.showOutsideRecord)
}

// onHomeEstate extends the route with a check that the caller has a home in the estate in the path.
func (h *handlers) onHomeEstate(r api.Route) api.Route {
	r.Check = func(ctx context.Context, caller model.Caller, param api.Params) error {
		return h.Registry.CheckLivesIn(ctx, caller, param("id"))
	}
	return r
}

type worksBody struct {
	Project api.Maybe[worksProjectBody] `json:"project" doc:"the estate's renewal project; null if there is none"`
	Days    []projectbody.DayBody       `json:"days" doc:"the scheduled work days, from today on, for the caller's stairwells and buildings and for the whole estate"`
	Reports []projectbody.ReportBody    `json:"reports" doc:"the latest progress reports on the works, with their pictures"`

	OutsideRecords []outsidebody.OutsideRecordBody `json:"outside_records,omitempty"`
}

type worksProjectBody struct {
	Number     string                               `json:"number"`
	Name       string                               `json:"name"`
	Step       project.Step                         `json:"step" enum:"@project_step," doc:"the project's current step; empty when all steps are completed"`
	StepName   string                               `json:"step_name"`
	StoppedOn  quantity.Date                        `json:"stopped_on,omitempty" format:"date" doc:"the day on which the project was stopped"`
	Works      []projectbody.WorkBody               `json:"works"`
	Dates      map[string]projectbody.MilestoneBody `json:"dates"`
	WorksDone  int                                  `json:"works_done_bp"`
	Total      quantity.Fen                         `json:"total_fen,omitempty" doc:"the total investment; omitted if nobody has entered it"`
	Party      string                               `json:"party"`
	Contractor string                               `json:"contractor"`
	Telephone  string                               `json:"contractor_telephone,omitempty" doc:"the contractor's telephone number at the site"`
	Supervisor string                               `json:"supervisor"`
	Warranty   *project.Warranty                    `json:"warranty,omitempty"`
	Result     model.AcceptanceResult               `json:"result,omitempty" enum:"@acceptance_result" doc:"the result of the acceptance (验收)"`
	Review     *projects.ReviewResult               `json:"representatives,omitempty" doc:"how residents' representatives took part in the acceptance; omitted if this is not recorded"`
}

func (h *handlers) showWorks(ctx context.Context, in *api.IDPath) (*api.Body[worksBody], error) {
	site, err := h.Projects.SiteOf(ctx, api.Caller(ctx), in.ID)
	if err != nil {
		return nil, err
	}
	records, err := h.Reporting.ListOutsideRecords(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	b := worksBody{OutsideRecords: outsidebody.ListConfirmed(records)}
	b.Days = slicex.Map(site.Days, projectbody.WorksDay)
	b.Reports = slicex.Map(site.Reports, projectbody.WorksReport)
	if site.View != nil {
		b.Project = api.Some(worksProject(site.View, site.Review))
	}
	return api.Answer(b), nil
}

func worksProject(v *projects.View, review *projects.ReviewResult) worksProjectBody {
	return worksProjectBody{
		Number: v.Number, Name: v.Name, Step: v.CurrentStep(), StepName: v.StatusWords(), StoppedOn: v.StoppedOn,
		Works: projectbody.Works(v.Works), Dates: projectbody.Dates(v.Dates), WorksDone: v.WorksDone,
		Total: v.Total, Party: v.PartyName, Contractor: v.Contractor, Supervisor: v.Supervisor,
		Warranty: projectbody.Warranty(v), Telephone: v.ContractorPhone, Result: v.Result, Review: review,
	}
}

func (h *handlers) worksPicture(ctx context.Context, in *api.FilePath) (*api.File, error) {
	about, err := h.Projects.FindReportOfPicture(ctx, in.ID, in.FileID)
	if err != nil {
		return nil, err
	}
	return in.Show(ctx, h.Files, about, in.FileID)
}
