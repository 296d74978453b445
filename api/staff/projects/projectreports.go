package projects

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/api/body/projectbody"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/projects"
	"gongdi/service/support/versions"
)

func (h *handlers) projectReports(a *api.API) {
	api.HandleOn(a, h.onProject(staff.CreateRoute("/projects/{id}/reports", projectTag,
		"report the progress of the works on a day, with pictures", model.ReportProjects)).
		Versioned(versions.Project), h.reportProject)
	api.Handle(a, h.onProject(staff.GetRoute("/projects/{id}/reports", projectTag,
		"list the progress reports, the latest day first", model.ReadProjects)), h.listWorksReports)
	api.Handle(a, h.onProjectPart(staff.GetRoute("/projects/{id}/reports/{report_id}/files/{file_id}", projectTag,
		"a picture of a progress report", model.ReadProjects), "report_id", h.Projects.CheckReport), h.worksReportPicture)
	api.HandleOn(a, h.onProject(staff.CreateRoute("/projects/{id}/problems", projectTag,
		"record a problem to rectify, with who is responsible and the deadline", model.ReportProjects)), h.raiseProblem)
	api.Handle(a, h.onProject(staff.GetRoute("/projects/{id}/problems", projectTag,
		"list the problems to rectify, open ones first", model.ReadProjects)), h.listProblems)
	api.HandleOn(a, h.onProjectPart(staff.PostRoute("/projects/{id}/problems/{problem_id}/close", projectTag,
		"close a problem",
		model.ReportProjects), "problem_id", h.Projects.CheckProblem), h.closeProblem)
	api.HandleOn(a, h.onProjectToRecord(staff.CreateRoute("/projects/{id}/papers", projectTag,
		"add a document to a project", model.RecordProjects)), h.fileProjectPaper)
	api.Handle(a, h.onProject(staff.GetRoute("/projects/{id}/papers", projectTag, "list a project's documents",
		model.ReadProjects)), h.listProjectPapers)
	api.Handle(a, api.On(staff.GetRoute("/projects/{id}/papers/{paper_id}/files/{file_id}", projectTag,
		"a file of a project's document", model.ReadProjects), h.checkPaper), h.projectPaperPage)
	api.HandleOn(a, h.onProject(staff.CreateRoute("/projects/{id}/days", projectTag,
		"announce a day's works to residents, by stairwell; replaces the entry for the same day and place",
		model.ReportProjects)), h.announceDay)
	api.Handle(a, h.onProject(staff.GetRoute("/projects/{id}/days", projectTag, "list the work days from today on",
		model.ReadProjects)), h.listWorksDays)
	api.HandleOn(a, h.onProjectPart(staff.DeleteRoute("/projects/{id}/days/{day_id}", projectTag,
		"cancel a work day and tell its residents", model.ReportProjects), "day_id", h.Projects.CheckDay), h.cancelDay)
}

// onProjectPart prepares a route about one item of a project, such as a report. The route loads the project in its
// path, which the caller must be allowed to see. The argument "name" is the path parameter that holds the item's ID.
// The function argument "has" must return an error unless that item belongs to the project.
func (h *handlers) onProjectPart(r api.Route, name string, has func(ctx context.Context, projectID,
	id string) error) api.RouteOn[*model.Project] {
	return api.On(r, func(ctx context.Context, caller model.Caller, param api.Params) (*model.Project, error) {
		p, err := h.Projects.FindForStaff(ctx, caller, param("id"))
		if err != nil {
			return nil, err
		}
		return p, has(ctx, p.ID, param(name))
	})
}

func (h *handlers) checkPaper(ctx context.Context, caller model.Caller, param api.Params) (*model.Project, error) {
	p, err := h.Projects.FindForStaff(ctx, caller, param("id"))
	if err != nil {
		return nil, err
	}
	return p, h.Projects.CheckPaper(ctx, caller, p.ID, param("paper_id"))
}

func worksReport(r projects.ProgressReport) projectbody.ReportBody {
	b := projectbody.WorksReport(r)
	b.Paid = &r.Paid
	return b
}

func (h *handlers) reportProject(ctx context.Context, p *model.Project, in *struct {
	api.IDPath
	Body struct {
		On        quantity.Date `json:"on" format:"date"`
		WorksDone int           `json:"works_done_bp" minimum:"0" maximum:"10000"`
		Paid      *int          `json:"paid_bp,omitempty" minimum:"0" maximum:"10000" doc:"the payment progress (支付进度), in hundredths of a percent; defaults to the project's current value"`
		Text      string        `json:"text,omitempty" maxLength:"2000"`
		Files     []string      `json:"file_ids,omitempty" maxItems:"20"`
	}
}) (*api.Body[projectbody.ReportBody], error) {
	b := in.Body
	report := model.ProjectReport{OnDate: b.On, WorksDone: b.WorksDone, Words: b.Text}
	if b.Paid != nil {
		report.Paid = *b.Paid
		report.PaidGiven = true
	}
	r, err := h.Projects.AddReport(ctx, api.Caller(ctx), p, report, b.Files)
	if err != nil {
		return nil, err
	}
	return api.Answer(worksReport(projects.ProgressReport{ProjectReport: *r, Files: b.Files})), nil
}

func (h *handlers) listWorksReports(ctx context.Context, in *struct {
	api.Page
	api.IDPath
}) (*api.Body[api.List[projectbody.ReportBody]], error) {
	rows, total, err := h.Projects.Reports(ctx, in.ID, in.Offset(), in.PageSize)
	return api.ConvertPage(rows, total, err, worksReport)
}

func (h *handlers) worksReportPicture(ctx context.Context, in *struct {
	api.IDPath
	ReportID string `path:"report_id"`
	FileID   string `path:"file_id"`
	api.Sized
}) (*api.File, error) {
	return in.Show(ctx, h.Files, projects.ReportPictures(in.ReportID), in.FileID)
}

type problemBody struct {
	ID       string         `json:"id"`
	Text     string         `json:"text"`
	Owner    string         `json:"owner"`
	DueOn    quantity.Date  `json:"due_on" format:"date"`
	OpenedBy string         `json:"opened_by"`
	OpenedAt time.Time      `json:"opened_at"`
	Closed   string         `json:"closed_text,omitempty"`
	ClosedBy string         `json:"closed_by,omitempty"`
	ClosedAt *time.Time     `json:"closed_at,omitempty"`
	Opener   api.StaffName  `json:"opened_staff"`
	Closer   *api.StaffName `json:"closed_staff,omitempty"`
}

func problemOf(q model.ProjectProblem) problemBody {
	return problemBody{q.ID, q.Words, q.Owner, q.DueOn, q.OpenedBy, q.OpenedAt, q.ClosedWords,
		q.ClosedBy, q.ClosedAt, api.StaffName{ID: q.OpenedBy}, api.StaffOf(q.ClosedBy)}
}

func answerWithProblem(q *model.ProjectProblem, err error) (*api.Body[problemBody], error) {
	if err != nil {
		return nil, err
	}
	return api.Answer(problemOf(*q)), nil
}

func (h *handlers) raiseProblem(ctx context.Context, p *model.Project, in *struct {
	api.IDPath
	Body struct {
		Text  string        `json:"text" minLength:"1" maxLength:"2000"`
		Owner string        `json:"owner" minLength:"1" maxLength:"100" doc:"the organisation that is responsible for rectifying the problem"`
		DueOn quantity.Date `json:"due_on" format:"date"`
	}
}) (*api.Body[problemBody], error) {
	return answerWithProblem(h.Projects.RaiseProblem(ctx, api.Caller(ctx), p, model.ProjectProblem{
		Words: in.Body.Text, Owner: in.Body.Owner, DueOn: in.Body.DueOn,
	}))
}

func (h *handlers) listProblems(ctx context.Context, in *struct {
	api.Page
	api.IDPath
}) (*api.Body[api.List[problemBody]], error) {
	rows, total, err := h.Projects.Problems(ctx, in.ID, in.Offset(), in.PageSize)
	return api.ConvertPage(rows, total, err, problemOf)
}

func (h *handlers) closeProblem(ctx context.Context, p *model.Project, in *struct {
	api.IDPath
	ProblemID string `path:"problem_id"`
	Body      struct {
		Text string `json:"text" minLength:"1" maxLength:"2000" doc:"what was done to rectify the problem"`
	}
}) (*api.Body[problemBody], error) {
	return answerWithProblem(h.Projects.CloseProblem(ctx, api.Caller(ctx), p, in.ProblemID,
		in.Body.Text))
}

type projectPaperBody struct {
	ID    string          `json:"id"`
	Kind  model.PaperKind `json:"kind" enum:"@project_paper"`
	Title string          `json:"title"`
	On    quantity.Date   `json:"on" format:"date"`
	Files []string        `json:"file_ids"`

	Readers model.PaperReaders `json:"readers" enum:"@paper_readers" doc:"who may read the document; with office, only street and community staff get its title and files"`
}

func projectPaper(p projects.Paper) projectPaperBody {
	return projectPaperBody{p.ID, p.Kind, p.Title, p.OnDate, append([]string{}, p.Files...), p.Readers}
}

func (h *handlers) fileProjectPaper(ctx context.Context, row *model.Project, in *struct {
	api.IDPath
	Body struct {
		Kind  model.PaperKind `json:"kind" enum:"@project_paper"`
		Title string          `json:"title" minLength:"1" maxLength:"100"`
		On    quantity.Date   `json:"on" format:"date"`
		Files []string        `json:"file_ids" minItems:"1" maxItems:"20"`

		Readers model.PaperReaders `json:"readers,omitempty" enum:"@paper_readers" doc:"who may read the document; use office if it names residents. office is the default for the report of an acceptance with residents' representatives"`
	}
}) (*api.Body[projectPaperBody], error) {
	b := in.Body
	p, err := h.Projects.FilePaper(ctx, api.Caller(ctx), row,
		model.ProjectPaper{Kind: b.Kind, Title: b.Title, OnDate: b.On, Readers: b.Readers}, b.Files)
	if err != nil {
		return nil, err
	}
	return api.Answer(projectPaper(projects.Paper{ProjectPaper: *p, Files: b.Files})), nil
}

func (h *handlers) listProjectPapers(ctx context.Context,
	in *api.IDPath) (*api.Body[api.List[projectPaperBody]], error) {
	rows, err := h.Projects.Papers(ctx, api.Caller(ctx), in.ID)
	return api.ConvertAll(rows, err, projectPaper)
}

func (h *handlers) projectPaperPage(ctx context.Context, in *struct {
	api.IDPath
	PaperID string `path:"paper_id"`
	FileID  string `path:"file_id"`
}) (*api.File, error) {
	return api.ShowFile(h.Files.Content(ctx, projects.PaperPages(in.PaperID), in.FileID))
}

func (h *handlers) announceDay(ctx context.Context, p *model.Project, in *struct {
	api.IDPath
	Body struct {
		On         quantity.Date `json:"on" format:"date"`
		BuildingID string        `json:"building_id,omitempty" maxLength:"64" doc:"the id of the building; omit both building_id and unit_id for the whole estate"`
		UnitID     string        `json:"unit_id,omitempty" maxLength:"64"`
		Text       string        `json:"text" minLength:"1" maxLength:"500"`
	}
}) (*api.Body[projectbody.DayBody], error) {
	b := in.Body
	d, err := h.Projects.AnnounceWorkDay(ctx, api.Caller(ctx), p, model.ProjectDay{
		OnDate: b.On, BuildingID: b.BuildingID, UnitID: b.UnitID, Words: b.Text,
	})
	if err != nil {
		return nil, err
	}
	return api.Answer(projectbody.WorksDay(projects.Day{ProjectDay: *d})), nil
}

func (h *handlers) cancelDay(ctx context.Context, p *model.Project, in *struct {
	api.IDPath
	DayID string `path:"day_id"`
}) (*struct{}, error) {
	return nil, h.Projects.CancelDay(ctx, api.Caller(ctx), p, in.DayID)
}

func (h *handlers) listWorksDays(ctx context.Context,
	in *api.IDPath) (*api.Body[api.List[projectbody.DayBody]], error) {
	rows, err := h.Projects.Days(ctx, in.ID)
	return api.ConvertAll(rows, err, projectbody.WorksDay)
}
