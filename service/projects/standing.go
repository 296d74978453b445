package projects

import (
	"context"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/rule/project"
)

// Completion describes a project step that the caller can mark as complete. Awaits lists the codes of the conditions
// that must be met first.
type Completion struct {
	ProjectID string       `json:"project_id" doc:"the id of the project; empty if the project has not been created (立项) yet"`
	Step      project.Step `json:"step" enum:"@project_step"`
	Words     string       `json:"words" example:"确认完工"`
	Awaits    []string     `json:"awaits" doc:"the codes of the step's unmet conditions"`
}

// ProjectStage is the current stage (阶段) and the next step (下一步) of one renewal project. It may differ from the
// estate's, if the estate has several projects.
type ProjectStage struct {
	project.Way
	Step       project.Step // the step that completes the current stage; empty if the project has ended
	Completion *Completion  // the step that awaits the street; nil if none, or if the caller cannot complete it
}

// FindStanding returns a project's stage, its next step, and the step that the caller is offered to complete.
func (s *Service) FindStanding(ctx context.Context, caller model.Caller, v *View) (ProjectStage, error) {
	progress, err := s.readProgress(s.DB.Read(ctx), v)
	if err != nil {
		return ProjectStage{}, err
	}
	standing := ProjectStage{Way: project.FindWay(progress)}
	standing.Step = standing.Stage.Step()
	after := progress.AssumeDue()
	for _, step := range project.Steps {
		if after.Done[step] {
			continue
		}
		isNext := standing.Next != nil && standing.Next.Code == project.CodeComplete
		if isNext || after.NeedsStreet(step) {
			standing.Completion = newCompletion(caller, v, &after, step)
		}
		break
	}
	return standing, nil
}

// newCompletion returns nil if the caller cannot complete the project's steps.
func newCompletion(caller model.Caller, v *View, progress *project.Progress, step project.Step) *Completion {
	if v.StoppedOn != "" || !caller.May(model.CompleteSteps) {
		return nil
	}
	return &Completion{ProjectID: v.ID, Step: step, Words: project.ConfirmWords[step],
		Awaits: slicex.Map(progress.Missing(step), func(gap project.Gap) string { return gap.Code })}
}

// FindOpeningCompletion returns the first project step if creating a project (立项) for the estate would complete it. It
// returns nil if the step's conditions are unmet, or the caller may not complete steps.
func (s *Service) FindOpeningCompletion(ctx context.Context, caller model.Caller,
	estateID string) (*Completion, error) {
	unopened := &View{Entry: Entry{Project: model.Project{EstateID: estateID}}}
	progress, err := s.readProgress(s.DB.Read(ctx), unopened)
	if err != nil || len(progress.Missing(project.Survey)) > 0 {
		return nil, err
	}
	return newCompletion(caller, unopened, &progress, project.Survey), nil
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
