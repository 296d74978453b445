package complaints

import (
	"slices"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/rule/complaint"
)

// readMergedReports returns, for staff, the text, files and steps of every case that was merged into the given case.
func (s *Service) readMergedReports(db *gorm.DB, caller model.Caller, id string) (reports []CaseView, _ error) {
	merged, err := listMergedFor(db, caller, id)
	if err != nil {
		return nil, err
	}
	for i := range merged {
		report, err := s.readReport(db, caller, &merged[i])
		if err != nil {
			return nil, err
		}
		reports = append(reports, report)
	}
	return reports, nil
}

// addProgress completes o, the view that a reporter gets of a case that was merged (并案) into a main case. It adds the
// main case's handling steps since the merge, and sets whether the reporter may rate the answer or reopen the case.
func (s *Service) addProgress(db *gorm.DB, caller model.Caller, o *CaseView, chain mergeChain) error {
	steps, err := s.readHostSteps(db, caller, chain)
	if err != nil {
		return err
	}
	o.Steps = append(o.Steps, steps...)
	slices.SortStableFunc(o.Steps, func(a, b StepView) int { return a.At.Compare(b.At) })
	o.Allowed, err = listMergedSteps(db, caller, chain, s.Now())
	return err
}

// readHostSteps returns the handling steps to show to a reporter whose case was merged into another case (并案). These
// are the main steps taken on that other case since the merge. They are redacted, because the other case may be a
// neighbour's. A neighbour's private case, such as a dispute, yields none.
func (s *Service) readHostSteps(db *gorm.DB, caller model.Caller, chain mergeChain) (shown []StepView, _ error) {
	host := chain.handled()
	if len(chain) == 1 || isPrivate(host) && host.ResidentID != caller.ID {
		return nil, nil
	}
	history, err := readHistory(db, chain[0].ID)
	if err != nil {
		return nil, err
	}
	merge := findLastStep(history, complaint.Merge)
	steps, err := s.readSteps(db, caller, host)
	if err != nil {
		return nil, err
	}
	for _, step := range steps {
		if slices.Contains(progressSteps, step.Step) && (merge == nil || !step.At.Before(merge.At)) {
			shown = append(shown, newNeighbourStep(step))
		}
	}
	return shown, nil
}

// progressSteps are the steps of a case that are shown to the reporters of the cases merged into it.
var progressSteps = []complaint.Step{complaint.Accept, complaint.Refuse, complaint.Assign, complaint.Take,
	complaint.Extend, complaint.DecideExtension, complaint.Answer, complaint.Reopen, model.StepClearDanger,
	model.StepWithdrawAnswer}
