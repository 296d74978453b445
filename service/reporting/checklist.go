package reporting

import (
	"context"
	"errors"
	"slices"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/rule/way"
	"gongdi/service/support/ticks"
)

// ChecklistOwner is the vote or the survey that a checklist of staff's to-dos belongs to. One of its two fields is set.
type ChecklistOwner struct {
	Motion *model.Motion
	Survey *model.Survey
}

// Ticks returns the checklist items that staff have ticked for the vote or survey.
func (o ChecklistOwner) Ticks() way.Ticks {
	if o.Motion != nil {
		return o.Motion.Ticks
	}
	return o.Survey.Ticks
}

// FindChecklistOwner returns the vote, owners' assembly or survey with the given ID, for showing the staff's checklist
// of work on it. The vote, assembly or survey must be in the caller's area.
func (s *Service) FindChecklistOwner(ctx context.Context, caller model.Caller, id string) (ChecklistOwner, error) {
	m, err := s.Voting.FindCurrent(ctx, caller, id)
	if !errors.Is(err, fault.ErrNotFound) {
		return ChecklistOwner{Motion: m}, err
	}
	v, err := s.Surveys.FindForStaff(ctx, caller, id)
	return ChecklistOwner{Survey: v}, err
}

// ReadChecklist returns the staff's checklist for a vote or survey. A draft has no checklist, nor has a survey that is
// attached to a vote.
func (s *Service) ReadChecklist(ctx context.Context, caller model.Caller, o ChecklistOwner) (way.Checklist, error) {
	if o.Motion != nil {
		return s.readVoteChecklist(ctx, o.Motion)
	}
	if o.Survey.Stage == model.SurveyDraft || o.Survey.MotionID != "" {
		return nil, nil
	}
	work, err := s.Surveys.ReadWork(ctx, caller, o.Survey)
	if err != nil {
		return nil, err
	}
	if work.Photos, err = s.Files.IDs(ctx, ticks.PhotosOf(o.Survey.ID)); err != nil {
		return nil, err
	}
	return work.Checklist(), nil
}

func (s *Service) readVoteChecklist(ctx context.Context, m *model.Motion) (way.Checklist, error) {
	if m.Stage == model.StageDraft {
		return nil, nil
	}
	work, err := s.Voting.ReadChecklistFacts(ctx, m)
	if err != nil {
		return nil, err
	}
	if work.Photos, err = s.Files.IDs(ctx, ticks.PhotosOf(m.ID)); err != nil {
		return nil, err
	}
	if !work.IsRunning() {
		return work.Checklist(), nil
	}
	warnings, err := s.Voting.ListSealWarnings(ctx, m)
	if err != nil {
		return nil, err
	}
	for _, w := range warnings {
		work.Warnings = append(work.Warnings, way.ChecklistWarning{Code: w.Code, Message: w.Message, Homes: w.Homes})
	}
	return work.Checklist(), nil
}

var stepsWithChecklist = []string{way.CollectBallots, way.CountAndSeal, way.CollectAnswers}

// ApplyChecklist updates a next step from the checklist of its vote or survey, and returns that checklist with its
// ticks. It does nothing if the step has none, or if the caller may not open it.
func (s *Service) ApplyChecklist(ctx context.Context, caller model.Caller,
	step *way.Step) (way.Checklist, way.Ticks, error) {
	if !slices.Contains(stepsWithChecklist, step.Code) {
		return nil, nil, nil
	}
	owner, err := s.FindChecklistOwner(ctx, caller, step.TargetID)
	if errors.Is(err, fault.ErrNotFound) { // A community cannot open the street's survey.
		return nil, nil, nil
	}
	if err != nil {
		return nil, nil, err
	}
	lines, err := s.ReadChecklist(ctx, caller, owner)
	if err != nil {
		return nil, nil, err
	}
	lines.UpdateStep(step)
	return lines, owner.Ticks(), nil
}
