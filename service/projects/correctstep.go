package projects

import (
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/project"
	"gongdi/service/registry"
	"gongdi/service/support/corrections"
	"gongdi/service/support/figurelog"
	"gongdi/service/support/messages"
)

const noStepDone = "暂无已完成的步骤"

// ProjectRecord returns the correction form (更正) for a project's last completed step, with which staff can reopen that
// step. If the county allowed the step to be completed despite unmet conditions (先行通过), only the county may reopen it.
func (s *Service) ProjectRecord(db *gorm.DB, caller model.Caller, id string) (*corrections.Record, error) {
	p, err := readProjectFor(db, caller, id)
	if err != nil {
		return nil, err
	}
	done, err := stepsOf(db, id)
	if err != nil {
		return nil, err
	}
	if len(done) == 0 {
		return &corrections.Record{Final: noStepDone}, nil
	}
	last := findLastStep(done)
	state, completed := "done", quantity.DateOf(last.DoneAt).Words()+"完成"
	if last.IsAutomatic {
		completed += "（自动）"
	}
	if last.PassReason != "" {
		completed += "（先行通过：" + last.PassReason + "）"
	}
	r := &corrections.Record{Audited: p, Note: "从最后完成的一步起逐步退回；退回的步骤须由街道重新确认，社区能看到退回的原因。已定稿的考核结果不变。",
		Fields: []corrections.Field{corrections.OneOf(string(last.Step), project.StepStageNames[last.Step], &state,
			corrections.Choice{Value: "done", Label: completed}, corrections.Choice{Value: "open", Label: "尚未完成"})},
		Apply: func(corrections.Correction) error { return s.reopenStep(db, p, last.Step) },
	}
	if last.Step == project.Acceptance {
		r.Note += "小区的保修期不再从本项目的验收日起算。"
	}
	r.Final = explainFinal(caller, last)
	return r, nil
}

func findLastStep(done []model.ProjectStep) model.ProjectStep {
	return slices.MaxFunc(done, func(a, b model.ProjectStep) int {
		return slices.Index(project.Steps, a.Step) - slices.Index(project.Steps, b.Step)
	})
}

// explainFinal says why the caller may not send a completed step back. It is empty if she may.
func explainFinal(caller model.Caller, step model.ProjectStep) string {
	switch {
	case step.PassReason != "" && caller.Role != model.RoleCounty:
		return "先行通过的步骤请由县级更正"
	case !caller.Role.May(model.CompleteSteps):
		return "已完成的步骤请由街道更正"
	}
	return ""
}

// refuseSendingBack returns an error unless the caller can reopen the project's last completed step.
func refuseSendingBack(caller model.Caller, v *View) error {
	if len(v.Steps) == 0 {
		return corrections.NewFinalError(noStepDone)
	}
	if why := explainFinal(caller, findLastStep(v.Steps)); why != "" {
		return corrections.NewFinalError(why)
	}
	return refuseStopped(&v.Project)
}

// readSentBack returns the correction that reopened each of a project's steps that await the street.
func (s *Service) readSentBack(tx *gorm.DB, v *View) (map[project.Step]*corrections.Entry, error) {
	entries := map[project.Step]*corrections.Entry{}
	for _, step := range v.SentBack {
		entry, err := s.Corrections.FindLatest(tx, v.ID, string(step))
		if err != nil {
			return nil, err
		}
		if entry != nil {
			entries[step] = entry
		}
	}
	return entries, nil
}

// reopenStep sends a step back. From then on no other act completes it.
func (s *Service) reopenStep(tx *gorm.DB, p *model.Project, step project.Step) error {
	held, err := s.lockProject(tx, p.ID)
	if err != nil {
		return err
	}
	if err := setSentBack(tx, p.ID, slicex.SortUnique(append(held.SentBack, step))); err != nil {
		return err
	}
	if err := tx.Exec("DELETE FROM project_steps WHERE project_id = ? AND step = ?", p.ID, step).Error; err != nil {
		return fmt.Errorf("reopen step %s of project %s: %w", step, p.ID, err)
	}
	if step == project.Acceptance {
		if err := revertAcceptanceDay(tx, p); err != nil {
			return err
		}
	}
	if err := figurelog.Record(tx, figurelog.Estate, p.EstateID); err != nil {
		return err
	}
	name := project.StepStageNames[step]
	err = messages.NotifyCommunity(tx, p.AreaCode, messages.Notification{
		Kind: "office_project_sent_back", AboutType: "project", AboutID: p.ID, PushText: "改造项目有一步被退回",
		Text: p.Name + "的“" + name + "”已退回，原因见小区页面。"}, s.Now())
	if err != nil {
		return err
	}
	return s.notifyOfCorrection(tx, p, "项目的“"+name+"”一步更正为尚未完成")
}

const lastAcceptance = `SELECT COALESCE(MAX(d.actual), '') FROM projects p
JOIN project_steps t ON t.project_id = p.id AND t.step = 'acceptance'
JOIN project_dates d ON d.project_id = p.id AND d.milestone = 'accepted' WHERE p.estate_id = ?`

// revertAcceptanceDay resets an estate's date of final inspection (验收) if that date came from the project p. The estate
// then gets the latest such date among its other accepted projects, or no date if there are none.
func revertAcceptanceDay(tx *gorm.DB, p *model.Project) error {
	e, err := readEstate(tx, p.EstateID)
	if err != nil {
		return err
	}
	dates, err := datesOf(tx, p.ID)
	if err != nil || dates[model.Accepted].Actual != e.AcceptedOn {
		return err
	}
	var day string
	if err := tx.Raw(lastAcceptance, e.ID).Scan(&day).Error; err != nil {
		return fmt.Errorf("find the last acceptance of estate %s: %w", e.ID, err)
	}
	return registry.SetAcceptanceDay(tx, e.ID, quantity.Date(day))
}
