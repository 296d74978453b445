package projects

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/model/rule/project"
	"gongdi/service/projects"
	"gongdi/service/support/versions"
)

const projectTag = "改造项目"

func (h *handlers) registerCandidates(a *api.API) {
	api.Handle(a, staff.GetRoute("/project-candidates", projectTag,
		"list estates with their eligibility for renewal and what is missing", model.ReadCandidates), h.listCandidates)
	api.Handle(a, h.onCandidate(staff.GetRoute("/estates/{id}/eligibility", projectTag,
		"the policy's conditions for one estate, with the evidence", model.ReadCandidates)).Versioned(versions.Estate),
		h.showEligibility)
	api.HandleOn(a, h.onCandidate(staff.PutRoute("/estates/{id}/findings", projectTag,
		"enter findings on an estate's eligibility; those left out are unchanged", model.EnterFindings)).
		Versioned(versions.Estate), h.recordFindings)
	api.Handle(a, h.onCandidate(staff.GetRoute("/estates/{id}/findings/{aspect}/files/{file_id}", projectTag,
		"a picture or paper of a finding", model.ReadCandidates)), h.findingFile)
}

// onCandidate extends the route with a loader for the estate in the path, which must be in the caller's area.
func (h *handlers) onCandidate(r api.Route) api.RouteOn[*model.Estate] {
	return api.On(r, api.ByID(h.Projects.EstateOf))
}

type candidateBody struct {
	EstateID   string          `json:"estate_id"`
	Estate     string          `json:"estate"`
	Community  string          `json:"community"`
	BuiltYear  *int            `json:"built_year" nullable:"true"`
	BuiltUntil int             `json:"built_until" doc:"the latest year of completion with which an estate is eligible"`
	Homes      int64           `json:"homes"`
	Cases      int64           `json:"cases" doc:"the number of the estate's complaints and requests for help in the past year"`
	Project    string          `json:"project,omitempty" doc:"the highest project number among the estate's projects that are not stopped"`
	Verdict    project.Verdict `json:"verdict" enum:"@eligibility"`
	Missing    []project.Gap   `json:"missing" doc:"the conditions of eligibility that the estate does not meet, or whose answer is unknown"`
	Obstacles  []project.Gap   `json:"obstacles" doc:"the conditions whose answers make the estate ineligible or excluded"`
	Points     []evidence      `json:"conditions,omitempty" doc:"all conditions of eligibility, with their evidence; only in responses with a single estate"`

	Opening *projects.Completion `json:"opening,omitempty" doc:"the step that the caller can complete directly after creating a project; returned when one estate is read"`
}

type evidence struct {
	Aspect   project.Aspect `json:"aspect" enum:"@aspect"`
	Name     string         `json:"name"`
	Clause   string         `json:"clause" doc:"the clause of the policy that states this condition; if the county has set another policy, a citation of that policy as a whole"`
	Excludes bool           `json:"excludes" doc:"true if this condition is an exclusion: the policy does not cover an estate to which it applies"`
	Answer   project.Answer `json:"answer" enum:"@finding"`
	Met      bool           `json:"met" doc:"true if the answer favours the estate's eligibility"`
	Why      string         `json:"why"`
	Words    string         `json:"words,omitempty" doc:"the evidence for the finding, as text"`
	FoundBy  string         `json:"found_by,omitempty"`
	Staff    *api.StaffName `json:"staff,omitempty" doc:"the member of staff who recorded the finding"`
	FoundAt  *time.Time     `json:"found_at,omitempty"`
	Files    []string       `json:"file_ids"`
}

func newCandidateBody(c projects.Candidate) candidateBody {
	b := candidateBody{
		EstateID: c.ID, Estate: c.Name, Community: c.Community, BuiltYear: c.BuiltYear, Homes: c.Homes, Cases: c.Cases,
		Project: c.Project, BuiltUntil: c.BuiltUntil,
		Verdict: c.Verdict, Obstacles: c.ListObstacles(),
	}
	for _, p := range c.Missing() {
		b.Missing = append(b.Missing, project.Gap{Code: string(p.Aspect), Message: p.Name + "：" + p.Why})
	}
	return b
}

func answerWithCandidate(c *projects.Candidate, err error) (*api.Body[candidateBody], error) {
	if err != nil {
		return nil, err
	}
	b := newCandidateBody(*c)
	for _, p := range c.Points {
		e := evidence{
			Aspect: p.Aspect, Name: p.Name, Clause: p.Clause, Excludes: p.Excludes, Answer: "unknown", Met: p.Met(),
			Why: p.Why, Files: p.Files,
		}
		if p.Answer != project.Unknown {
			e.Answer = p.Answer
		}
		if p.Found != nil {
			e.Words, e.FoundBy, e.FoundAt, e.Staff = p.Found.Words, p.Found.StaffID, &p.Found.FoundAt,
				api.StaffOf(p.Found.StaffID)
		}
		b.Points = append(b.Points, e)
	}
	return api.Answer(b), nil
}

func (h *handlers) listCandidates(ctx context.Context, in *struct {
	api.Page
	Verdict project.Verdict `query:"verdict" enum:"@eligibility"`
}) (*api.Body[api.List[candidateBody]], error) {
	rows, total, err := h.Reporting.Candidates(ctx, api.Caller(ctx), in.Verdict, in.Offset(), in.PageSize)
	return api.ConvertPage(rows, total, err, newCandidateBody)
}

func (h *handlers) showEligibility(ctx context.Context, in *api.IDPath) (*api.Body[candidateBody], error) {
	answer, err := answerWithCandidate(h.Projects.EligibilityOf(ctx, in.ID))
	if err != nil {
		return nil, err
	}
	answer.Body.Opening, err = h.Projects.FindOpeningCompletion(ctx, api.Caller(ctx), in.ID)
	return answer, err
}

func (h *handlers) recordFindings(ctx context.Context, estate *model.Estate, in *struct {
	ID   string `path:"id"`
	Body struct {
		Findings []projects.NewFinding `json:"findings" minItems:"1" maxItems:"20"`
	}
}) (*api.Body[candidateBody], error) {
	found := in.Body.Findings
	for i := range found {
		if found[i].Answer == "unknown" {
			found[i].Answer = project.Unknown
		}
	}
	return answerWithCandidate(h.Projects.RecordFindings(ctx, api.Caller(ctx), estate, found))
}

func (h *handlers) findingFile(ctx context.Context, in *struct {
	ID     string `path:"id"`
	Aspect string `path:"aspect" enum:"@aspect"`
	FileID string `path:"file_id"`
}) (*api.File, error) {
	return api.ShowFile(h.Files.Content(ctx, projects.FindingPapers(in.ID, project.Aspect(in.Aspect)), in.FileID))
}
