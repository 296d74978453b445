package projects

import (
	"context"
	"slices"

	"gongdi/model"
	"gongdi/model/rule/project"
)

// StepStageNames name each step by the stages that it closes, which is how the console shows it.
var StepStageNames = map[project.Step]string{project.Survey: "摸底和意愿", project.Design: "方案和表决",
	project.Construction: "施工", project.Acceptance: "验收", project.Evaluation: "评估"}

// stepOfStage is the step that closes each stage in which a project runs.
var stepOfStage = map[project.Stage]project.Step{project.StageScheme: project.Design, project.StageVote: project.Design,
	project.StageWorks: project.Construction, project.StageAcceptance: project.Acceptance,
	project.StageEvaluation: project.Evaluation}

// Completion is a step that the caller may complete once it awaits nothing.
type Completion struct {
	ProjectID string       `json:"project_id" doc:"empty for a project that is not opened yet"`
	Step      project.Step `json:"step" enum:"@project_step"`
	Words     string       `json:"words" example:"确认完工"`
	Awaits    []string     `json:"awaits" doc:"the codes of its gaps; the form that closes them all offers to complete it"`
}

// Standing is where one project stands, whether or not its estate's way follows it.
type Standing struct {
	project.Way
	Step       project.Step // that closes its stage; empty when it has ended
	Completion *Completion  // nil if the caller is offered none
}

// FindStanding returns a project's stage, its next step, and the step that the caller is offered to complete.
func (s *Service) FindStanding(ctx context.Context, caller model.Caller, v *View) (Standing, error) {
	progress, err := s.readProgress(s.DB.Read(ctx), v)
	if err != nil {
		return Standing{}, err
	}
	standing := Standing{Way: project.FindWay(progress)}
	standing.Step = stepOfStage[standing.Stage]
	step := v.CurrentStep()
	collectsFirst := step == project.Design && progress.OwesCollection()
	if step != "" && v.StoppedOn == "" && !collectsFirst && caller.May(model.CompleteSteps) {
		standing.Completion = &Completion{ProjectID: v.ID, Step: step, Words: project.ConfirmWords[step]}
		for _, gap := range progress.Missing(step) {
			standing.Completion.Awaits = append(standing.Completion.Awaits, gap.Code)
		}
	}
	return standing, nil
}

// FindOpeningCompletion returns the step that the caller may complete as soon as a project of the estate is opened;
// nil if the estate lacks something for it.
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
	estateIDs := make([]string, len(views))
	for i := range views {
		estateIDs[i] = views[i].EstateID
	}
	slices.Sort(estateIDs)
	records, _, err := s.readRecords(ctx, slices.Compact(estateIDs))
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
