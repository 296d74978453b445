package projects

import (
	"context"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/rule/project"
)

// StepStageNames maps each step of a renewal project to the Chinese name that the console shows for it.
var StepStageNames = map[project.Step]string{project.Survey: "摸底和意愿", project.Design: "方案和表决",
	project.Construction: "施工", project.Acceptance: "验收", project.Evaluation: "评估"}

// Completion describes a project step that the caller can mark as complete. Awaits lists the codes of the conditions
// that must be met first.
type Completion struct {
	ProjectID string       `json:"project_id" doc:"the id of the project; empty if the project has not been created (立项) yet"`
	Step      project.Step `json:"step" enum:"@project_step"`
	Words     string       `json:"words" example:"确认完工"`
	Awaits    []string     `json:"awaits" doc:"the codes of the step's unmet conditions; a form that meets them all offers to complete the step"`
}

// ProjectStage is the current stage (阶段) and the next step (下一步) of one renewal project. It may differ from the
// estate's, if the estate has several projects.
type ProjectStage struct {
	project.Way
	Step       project.Step // the step that completes the current stage; empty if the project has ended
	Completion *Completion  // the step that the caller is offered to complete; nil if none
}

// FindStanding returns a project's stage, its next step, and the step that the caller is offered to complete.
func (s *Service) FindStanding(ctx context.Context, caller model.Caller, v *View) (ProjectStage, error) {
	progress, err := s.readProgress(s.DB.Read(ctx), v)
	if err != nil {
		return ProjectStage{}, err
	}
	standing := ProjectStage{Way: project.FindWay(progress)}
	standing.Step = standing.Stage.Step()
	step := v.CurrentStep()
	collectsFirst := step == project.Design && progress.OwesCollection()
	if step != "" && v.StoppedOn == "" && !collectsFirst && caller.May(model.CompleteSteps) {
		standing.Completion = &Completion{ProjectID: v.ID, Step: step, Words: project.ConfirmWords[step]}
		standing.Completion.Awaits = slicex.Map(progress.Missing(step), func(gap project.Gap) string { return gap.Code })
	}
	return standing, nil
}

// FindOpeningCompletion returns the first project step if the caller could complete it immediately after creating a
// project (立项) for the estate. It returns nil if the step's conditions are unmet, or the caller may not complete steps.
func (s *Service) FindOpeningCompletion(ctx context.Context, caller model.Caller,
	estateID string) (*Completion, error) {
	unopened := &View{Entry: Entry{Project: model.Project{EstateID: estateID}}}
	standing, err := s.FindStanding(ctx, caller, unopened)
	if err != nil || standing.Completion == nil || len(standing.Completion.Awaits) > 0 {
		return nil, err
	}
	return standing.Completion, nil
}

// FindStages returns the stage of each project, by its id.
func (s *Service) FindStages(ctx context.Context, views []View) (map[string]project.Stage, error) {
	stages := make(map[string]project.Stage, len(views))
	if len(views) == 0 {
		return stages, nil
	}
	estateIDs := slicex.Map(views, func(v View) string { return v.EstateID })
	records, _, err := s.readRecords(ctx, slicex.SortUnique(estateIDs))
	if err != nil {
		return nil, err
	}
	for i := range views {
		progress, _, err := records.newProgress(views[i].EstateID, &views[i])
		if err != nil {
			return nil, err
		}
		stages[views[i].ID] = project.FindWay(progress).Stage
	}
	return stages, nil
}
