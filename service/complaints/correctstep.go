package complaints

import (
	"cmp"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/complaint"
	"gongdi/service/support/calendar"
	"gongdi/service/support/corrections"
)

// StepRecord returns the correctable (更正) fields of a step in a case's history: its text and pictures. Only the clerk
// or the office that took or entered the step may correct it.
func (s *Service) StepRecord(db *gorm.DB, caller model.Caller, id string) (*corrections.Record, error) {
	step, err := store.One[model.ComplaintStep](db, "step "+id, "SELECT * FROM complaint_steps WHERE id = ?", id)
	if err != nil {
		return nil, err
	}
	c, err := readCase(db, step.ComplaintID)
	if err != nil {
		return nil, err
	}
	if err := (&runningStep{Service: s, tx: db, caller: caller, c: c}).checkOwnCase(); err != nil {
		return nil, err
	}
	office, err := s.officeOf(db, caller)
	if err != nil {
		return nil, err
	}
	filter, err := s.newStepFilter(db, caller, c, []model.ComplaintStep{*step})
	if err != nil {
		return nil, err
	}
	isRedacted := filter.filters(step)
	switch {
	case step.ActorKind != string(model.StaffSession) || step.Step == model.StepFiled:
		return &corrections.Record{Final: "只有工作人员填写的办理内容可以更正", OwnHistory: isRedacted}, nil
	case step.Step == model.StepSummarize:
		return &corrections.Record{Final: "请点诉求标题下的“修改记录”", OwnHistory: isRedacted}, nil
	case step.WithdrawnAt != nil:
		return &corrections.Record{Final: "这条答复已撤回，不能再更正", OwnHistory: isRedacted}, nil
	case step.ActorID != caller.ID && step.ActorName != office && step.TypedOffice != office:
		return &corrections.Record{Final: "这一步请由" + cmp.Or(step.TypedOffice, step.ActorName) + "更正",
			OwnHistory: isRedacted}, nil
	}
	text := corrections.Text("text", "办理内容", &step.Words, wordsMost).Encrypted(stepWords)
	if isRedacted {
		text = text.Masked(filter.staff.apply).
			Checked("请完整填写，不能带 "+redacted, func(words string) (string, bool) {
				return words, !strings.Contains(words, redacted)
			})
	}
	r := &corrections.Record{Row: step, Audited: c, Final: explainFinal(c), Note: "办理状态、时间和期限不变。",
		OwnHistory: filter.hidden.hidesPerson,
		Fields:     []corrections.Field{text, corrections.Files("files", "照片", FilesOfStep(id)).Optional()},
		Apply:      func(corrections.Correction) error { return s.applyStepCorrection(db, c, step) },
	}
	if slices.Contains(stepsToResident, step.Step) {
		r.Note += "用手机反映的居民可在“消息”里看到这一步更正过，其他诉求人请另行告知。"
	}
	// A refusal has no text only if its case's personal data was erased, and then it cannot be undone.
	if step.Step == complaint.Refuse && step.Words != "" && caller.May(rightOf[step.Step]) {
		ground, _, _ := strings.Cut(step.Detail, "。")
		r.Withdrawal = &corrections.Withdrawal{Parent: c.ID,
			Name:  "不予受理（" + quantity.DateOf(step.At).Words() + "，" + ground + "）",
			Note:  "诉求回到待受理，编号和期限不变。用手机反映的居民可在“消息”里看到，其他诉求人请另行告知。",
			Apply: func(string) error { return s.withdrawRefusal(db, c.ID) },
		}
	}
	return r, nil
}

// withdrawRefusal undoes a refusal (不予受理), so that the case awaits acceptance again. The deadline is unchanged, since
// the mistake was the office's.
func (s *Service) withdrawRefusal(tx *gorm.DB, id string) error {
	c, err := s.lockCase(tx, id)
	if err != nil {
		return err
	}
	cal, err := calendar.Load(tx, quantity.DateOf(c.DueFrom))
	if err != nil {
		return err
	}
	c.Status, c.UpdatedAt = complaint.Submitted, s.Now()
	if isUrgent(c) {
		scheduleRobot(c, s.Now())
	}
	scheduleNextCheck(c, cal)
	if err := cancelCalls(tx, c); err != nil {
		return err
	}
	if err := s.updateCase(tx, c); err != nil {
		return err
	}
	if err := s.notifyOfficeOfCorrection(tx, c, c, "撤销了“不予受理”，重新等待受理。"); err != nil {
		return err
	}
	return s.notifyOfChange(tx, c, true, "您反映的事，重新等受理了", "")
}

// stepsToResident are the case steps whose correction (更正) is notified to the resident, who can read their text in the
// mini-program.
var stepsToResident = []complaint.Step{complaint.Contact, complaint.Answer, complaint.Extend,
	complaint.DecideExtension, complaint.Refuse, model.StepClearDanger, model.StepMessage, model.StepTransfer,
	model.StepWithdrawAnswer}

func (s *Service) applyStepCorrection(tx *gorm.DB, c *model.Complaint, step *model.ComplaintStep) error {
	now := s.Now()
	step.CorrectedAt = &now
	err := s.notifyOfficeOfCorrection(tx, c, c, "更正了“"+StepWords[step.Step]+"”的内容。")
	if err != nil || !slices.Contains(stepsToResident, step.Step) {
		return err
	}
	return s.notifyOfChange(tx, c, slices.Contains(stepsForNeighbours, step.Step), "您反映的事，回话改了，请再看一遍", "")
}
