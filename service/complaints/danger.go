package complaints

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/complaint"
	"gongdi/model/rule/term"
	"gongdi/service/support/calendar"
)

// DangerWords maps each kind of danger (险情) to its Chinese label for staff.
var DangerWords = map[model.Danger]string{
	model.GasDanger: "燃气泄漏", model.ElectricDanger: "触电", model.FallingDanger: "高空坠物",
	model.TrappedInLift: "电梯困人", model.FireDanger: "火情", model.InjuryDanger: "有人可能受伤",
	model.ShaftDanger: "井口敞开",
}

var errNoDanger = fault.New(fault.Conflict, ErrStep.Code, "这件诉求现在不是险情，无需解除")

// pickDanger chooses between two kinds of danger (险情). It prefers first, unless first is empty, or is the unspecific
// InjuryDanger while second is set. An open shaft does not outrank an injury.
func pickDanger(first, second model.Danger) model.Danger {
	if first == model.InjuryDanger && second != model.ShaftDanger {
		return cmp.Or(second, first)
	}
	return cmp.Or(first, second)
}

// decideDanger returns the kind of danger (险情) that a report is marked with, or else the kind that is merely suspected.
// It weighs the kind that the resident selected (tapped) against the kind detected in the text (read). If the resident
// selected none and said that nobody is in danger (isDenied), the detected kind is only suspected.
func decideDanger(tapped, read model.Danger, isDenied bool) (danger, suspected model.Danger) {
	if isDenied && tapped == model.NoDanger {
		return model.NoDanger, read
	}
	return pickDanger(tapped, read), model.NoDanger
}

// readDanger returns the kind of danger (险情) detected in a text that was written at the given time.
func readDanger(words string, written time.Time) model.Danger {
	return dangerOf(complaint.Suggest(words, quantity.DateOf(written)))
}

func dangerOf(matches []complaint.Match) (kind model.Danger) {
	for _, m := range matches {
		kind = pickDanger(kind, model.Danger(m.Danger))
	}
	return kind
}

func checkDanger(kind model.Danger) error {
	if DangerWords[kind] == "" {
		return fault.UnknownCode("body.danger", "没有这种险情", slices.Sorted(maps.Keys(DangerWords)))
	}
	return nil
}

// isUrgent reports whether a case's time limit is counted in hours. This is so for a danger (险情), unless an extension
// was granted after it became one.
func isUrgent(c *model.Complaint) bool {
	return c.Danger != model.NoDanger && (c.DangerDueAt != nil || c.ExtensionDays == 0)
}

// setDanger marks a case as a danger (险情) and reports whether the case changed. It starts the two-hour time limit for
// dangers, unless that limit is already running. If the case is due sooner or is already overdue, it keeps its
// deadline.
func setDanger(c *model.Complaint, kind model.Danger, at time.Time, cal term.Calendar) bool {
	if kind == model.NoDanger || kind == c.Danger && isUrgent(c) {
		return false
	}
	if !isUrgent(c) {
		due := earlierOf(at.Add(model.DangerDue), c.DueAt)
		c.DangerAt, c.DangerDueAt = &at, &due
		if c.Status == complaint.Submitted {
			scheduleRobot(c, at)
		}
	}
	c.DangerShowsDoor = c.DangerShowsDoor && c.Danger != model.NoDanger // An earlier danger's door does not return.
	c.Danger = kind
	renewTerm(c, at, cal)
	return true
}

func clearDanger(c *model.Complaint) {
	c.Danger = model.NoDanger
	c.SuspectedDanger = model.NoDanger
	c.DangerAt = nil
	c.DangerDueAt = nil
	c.DangerAsked = false
	c.DangerLowerable = false
	c.DangerShowsDoor = false
}

func earlierOf(a, b time.Time) time.Time {
	if b.Before(a) {
		return b
	}
	return a
}

// renewTerm recomputes a case's deadlines and the text of its promised time limit. If the deadline is unchanged, alerts
// already raised are not raised again.
func renewTerm(c *model.Complaint, at time.Time, cal term.Calendar) {
	due, alerts := c.DueAt, c.Alerts
	setDeadlines(c, cal)
	if c.DueAt.Equal(due) {
		c.Alerts = alerts
		scheduleNextCheck(c, cal)
	}
	if c.Promise != "" {
		c.Promise = describeTerm(c)
	}
	c.UpdatedAt = at
}

// saveDanger stores a case that was just marked as a danger (险情), records the marking in its history and notifies
// staff.
func (d *runningStep) saveDanger(c *model.Complaint, origin, words string) error {
	if err := d.updateCase(d.tx, c); err != nil {
		return err
	}
	step := &model.ComplaintStep{Step: model.StepMarkDanger, OpenToResident: true,
		Detail: origin + DangerWords[c.Danger] + "，处置期限" + quantity.InstantWords(c.DueAt)}
	if err := d.insertStep(d.tx, d.caller, c, step, words); err != nil {
		return err
	}
	if err := d.notifyOfDanger(d.tx, c, d.at); err != nil || d.caller.Kind != model.StaffSession {
		return err
	}
	return d.Audit.RecordOn(d.ctx, d.tx, d.caller, model.MarkDangers, c, "mark_danger", "")
}

// MarkDanger marks an open case as a danger (险情), or corrects the kind of danger. Repeating the call changes nothing.
func (s *Service) MarkDanger(ctx context.Context, caller model.Caller, id string, kind model.Danger,
	words string) (*model.Complaint, error) {
	return s.changeOpenCase(ctx, caller, id, func(d *runningStep) error { return d.markDanger(kind, "", words) })
}

func (d *runningStep) markDanger(kind model.Danger, origin, words string) error {
	if err := checkDanger(kind); err != nil {
		return err
	}
	cal, err := calendar.Load(d.tx, quantity.DateOf(d.c.DueFrom))
	if err != nil {
		return err
	}
	if d.c.DangerLowerable { // staff confirm the danger by marking it, so the resident can no longer withdraw it
		d.c.DangerLowerable = false
		if err := d.updateCase(d.tx, d.c); err != nil {
			return err
		}
	}
	isChanged := setDanger(d.c, kind, d.at, cal)
	if d.mayShowDoor() && !d.c.DangerShowsDoor {
		isChanged = isChanged || d.c.Secret
		d.c.DangerShowsDoor = true
		if err := d.updateCase(d.tx, d.c); err != nil {
			return err
		}
	}
	if !isChanged {
		// Confirming a danger that came with a merge makes it the case's own, so that it outlasts the merge.
		history, err := readHistory(d.tx, d.c.ID)
		if err != nil || !isMergedDanger(findLastStep(history, model.StepMarkDanger)) {
			return err
		}
	}
	return d.saveDanger(d.c, origin, words)
}

// raiseReportedDanger marks a case as a danger (险情) after its reporter described one in a later message. It also marks
// every case into which it was merged.
func (d *runningStep) raiseReportedDanger(kind model.Danger) error {
	if len(d.chain) == 1 && !isUrgent(d.c) {
		scheduleRobot(d.c, d.at) // The case may be accepted already, but no staff member has seen this danger.
	}
	if err := d.markDanger(pickDanger(kind, d.c.Danger), "", ""); err != nil {
		return err
	}
	for _, host := range d.chain[1:] {
		if err := d.passOnDanger(host, kind); err != nil {
			return err
		}
	}
	return nil
}

// passOnDanger marks a case as a danger (险情) that the reporter of a case merged into it has described.
func (d *runningStep) passOnDanger(host *model.Complaint, kind model.Danger) error {
	if host.MergedInto == "" && !isUrgent(host) {
		scheduleRobot(host, d.at)
	}
	cal, err := calendar.Load(d.tx, quantity.DateOf(host.DueFrom))
	if err != nil || !setDanger(host, pickDanger(kind, host.Danger), d.at, cal) {
		return err
	}
	return d.saveDanger(host, mergedDangerPrefix, "")
}

// setDangerOfStep marks the case as a danger (险情) if the workflow step's request states a danger, or if the reason
// given for reopening the case describes one. It reports whether the case changed. Call it after the case's status was
// updated.
func (d *runningStep) setDangerOfStep() (changed bool, _ error) {
	if d.act.Step == complaint.Reopen && d.c.Danger == model.NoDanger {
		d.act.Danger = readDanger(d.act.Words, d.at)
		d.c.DangerAsked = d.act.Danger != model.NoDanger
	}
	if d.act.Step == complaint.Reopen {
		d.goesOnAtOnce = readDanger(d.act.Words, d.at) != model.NoDanger
	}
	if d.act.Danger == model.NoDanger {
		return false, nil
	}
	if err := checkDanger(d.act.Danger); err != nil {
		return false, err
	}
	if !d.c.Status.Open() {
		return false, fault.InvalidField("body.danger", "“"+StepWords[d.act.Step]+"”时不能标为险情")
	}
	changed = setDanger(d.c, d.act.Danger, d.at, d.cal)
	d.c.DangerShowsDoor = d.c.DangerShowsDoor || d.mayShowDoor()
	return changed, nil
}

// markNeighboursDanger marks a case as a danger (险情) on the word of a neighbour who joins it (我也遇到). Each resident can
// do so once per case, so that a repeated request does not restore a danger that the street has cleared.
func (d *runningStep) markNeighboursDanger(kind model.Danger) error {
	if kind == model.NoDanger {
		return nil
	}
	var marked int64
	if err := d.tx.Raw("SELECT COUNT(*) FROM complaint_steps WHERE complaint_id = ? AND step = ? AND actor_id = ?",
		d.c.ID, model.StepMarkDanger, d.caller.ID).Scan(&marked).Error; err != nil {
		return fmt.Errorf("read who marked case %s: %w", d.c.ID, err)
	}
	if marked > 0 {
		return nil
	}
	if !isUrgent(d.c) {
		scheduleRobot(d.c, d.at) // The case may be accepted already, but no staff member has seen this danger.
	}
	return d.markDanger(pickDanger(d.c.Danger, kind), "也遇到的邻居反映：", "")
}

// ClearDanger clears a case's danger status (解除险情), restores its normal deadline unless it is overdue, and notifies
// the office and the residents.
func (s *Service) ClearDanger(ctx context.Context, caller model.Caller, id, reason string) (*model.Complaint, error) {
	return s.changeOpenCase(ctx, caller, id, func(d *runningStep) error {
		c := d.c
		if c.Danger == model.NoDanger {
			return errNoDanger
		}
		if err := checkWords(reason); err != nil {
			return err
		}
		cal, err := calendar.Load(d.tx, quantity.DateOf(c.DueFrom))
		if err != nil {
			return err
		}
		if err := d.clearUnchecked(); err != nil {
			return err
		}
		if err := d.hideMergedDoors(); err != nil {
			return err
		}
		was := DangerWords[c.Danger]
		holdMissedDeadline(c, d.at)
		clearDanger(c)
		cancelRobot(c)
		renewTerm(c, d.at, cal)
		d.act = StepRequest{Step: model.StepClearDanger, Words: reason}
		d.step = model.ComplaintStep{Step: model.StepClearDanger,
			Detail: "不再按“" + was + "”办理，" + describeDue(c, d.at)}
		return d.saveStep()
	})
}
