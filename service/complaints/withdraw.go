package complaints

import (
	"context"
	"fmt"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/complaint"
	"gongdi/service/support/messages"
)

var errErased = fault.New(fault.Conflict, ErrStep.Code, "这件诉求已过保存期限，内容已删除，不能恢复办理")

// WithdrawAnswer retracts the office's wrong answer to a case (撤回答复). The case awaits an answer again with the same
// deadline, as if none had been given. The resident's rating remains, and this does not count as one of their limited
// reopenings (重办).
func (s *Service) WithdrawAnswer(ctx context.Context, caller model.Caller,
	id, reason string) (*model.Complaint, error) {
	return s.changeCase(ctx, caller, id, func(d *runningStep) error {
		history, err := readHistory(d.tx, id)
		if err != nil {
			return err
		}
		answer := findLastStep(history, complaint.Answer)
		if !d.c.Status.HasAnswer() || answer == nil {
			return d.refuseState()
		}
		return d.withdrawAnswer(answer, reason, history)
	})
}

func (d *runningStep) withdrawAnswer(answer *model.ComplaintStep, reason string, history []model.ComplaintStep) error {
	if err := d.resumeCase(model.StepWithdrawAnswer, reason, history); err != nil {
		return err
	}
	if err := d.strikeAnswer(answer, history); err != nil {
		return err
	}
	if err := d.saveResumed(); err != nil || d.c.Status.IsAssigned() {
		return err
	}
	return d.releaseDirectAnswer()
}

// strikeAnswer marks an answer as withdrawn and removes it from the statistics. It also hides the answer from the
// resident, because it may have been meant for somebody else.
func (d *runningStep) strikeAnswer(answer *model.ComplaintStep, history []model.ComplaintStep) error {
	c := d.c
	answer.WithdrawnAt = &d.at
	err := d.tx.Exec("UPDATE complaint_steps SET withdrawn_at = ?, open_to_resident = ? WHERE id = ?",
		d.at, false, answer.ID).Error
	if err != nil {
		return fmt.Errorf("withdraw the answer of case %s: %w", c.ID, err)
	}
	d.step.Detail = "撤回" + quantity.InstantWords(answer.At) + "的答复。" + d.step.Detail
	c.AnsweredAt = nil
	c.DaysTaken = 0
	if earlier := findLastStep(history, complaint.Answer); earlier != nil { // An answer from before a reopening.
		setAnswered(c, earlier.At)
	}
	part := model.PartTaken
	if c.Status == complaint.Assigned || c.Status == complaint.Reopened {
		part = model.PartAssigned
	}
	if err := d.advanceLead(part); err != nil {
		return err
	}
	merged, err := listAllMerged(d.tx, c.ID)
	if err != nil {
		return err
	}
	for _, asked := range append(merged, *c) {
		if err := messages.MarkDecided(d.tx, "complaint", asked.ID); err != nil {
			return err
		}
	}
	return nil
}

// resumeCase returns a case to its last open status, after its answer was withdrawn or its merge undone. Its time limit
// was not paused meanwhile, since the mistake was the office's.
func (d *runningStep) resumeCase(step complaint.Step, reason string, history []model.ComplaintStep) error {
	c := d.c
	if c.Words == "" {
		return errErased
	}
	if err := d.prepareStep(StepRequest{Step: step, Words: reason}); err != nil {
		return err
	}
	c.Status = findLastOpenState(history)
	renewTerm(c, d.at, d.cal) // the holidays may have been published meanwhile
	d.step.Detail = "继续办理，办结期限为" + formatDeadline(c)
	if err := cancelCalls(d.tx, c); err != nil {
		return err
	}
	if err := d.awaitRatings(); err != nil {
		return err
	}
	if err := d.takeFromCommunity(c); err != nil {
		return err
	}
	return d.dropRetiredHandlers()
}

// saveResumed stores a complaint case that is open again or was transferred. If the case reports a danger (险情), it
// notifies staff of the danger again.
func (d *runningStep) saveResumed() error {
	c := d.c
	if isUrgent(c) && c.Status == complaint.Submitted && c.RobotAfter == nil {
		scheduleRobot(c, d.at)
	}
	if err := d.saveStep(); err != nil {
		return err
	}
	return d.notifyOfDanger(d.tx, c, d.at)
}

// formatDeadline formats a case's deadline as a date, or to the minute for an urgent danger or a deadline set by the
// 12345 hotline.
func formatDeadline(c *model.Complaint) string {
	if isUrgent(c) || c.CentreDueAt != nil || c.MissedDueAt != nil {
		return quantity.InstantWords(c.DueAt)
	}
	return lastDay(c.DueAt, c.Provisional)
}
