package complaints

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/complaint"
	"gongdi/model/rule/term"
	"gongdi/service/support/calendar"
	"gongdi/service/support/messages"
)

// mergeCase merges the case into another one (并案), which is then handled for both.
func (d *runningStep) mergeCase() error {
	c := d.c
	other, err := d.findMergeTarget()
	if err != nil {
		return err
	}
	if err := d.checkMayMerge(other); err != nil {
		return err
	}
	if err := d.checkCommunityMerge(other); err != nil {
		return err
	}
	if d.caller.Role == model.RoleStreet {
		if err := d.passOnReport(); err != nil {
			return err
		}
	}
	c.MergedInto = other.ID
	d.step.Detail = "并入编号 " + other.Number
	residents, err := listFollowers(d.tx, c)
	if err != nil {
		return err
	}
	for _, resident := range residents {
		if err := d.joinCase(d.tx, other, resident, model.JoinedByMerge); err != nil {
			return err
		}
	}
	return d.absorbInto(other)
}

// listFollowers returns the IDs of the residents who reported or joined a case.
func listFollowers(tx *gorm.DB, c *model.Complaint) (residents []string, _ error) {
	err := tx.Raw("SELECT resident_id FROM complaint_joins WHERE complaint_id = ?", c.ID).Scan(&residents).Error
	if err != nil {
		return nil, fmt.Errorf("read who joined case %s: %w", c.ID, err)
	}
	if c.ResidentID != "" {
		residents = append(residents, c.ResidentID)
	}
	return residents, nil
}

// Prefixes of the Detail text of the history entries that a merge (并案) writes. Undoing a merge recognises the entries
// by these prefixes, so they must be the same in every release.
const (
	absorbedPrefix     = "并入了编号 "
	mergedDangerPrefix = "随并入的诉求："
)

// absorbInto updates the case that remains after a merge (并案), which is the argument other. That case inherits the
// merged case's deadline if that is earlier, and may inherit its danger (险情). The departments assigned to it are
// notified.
func (d *runningStep) absorbInto(other *model.Complaint) error {
	due := other.DueAt
	cal, err := calendar.Load(d.tx, quantity.DateOf(earlierOf(d.c.DueFrom, other.DueFrom)))
	if err != nil {
		return err
	}
	other.DangerLowerable = false
	other.Unchecked.Add(d.c.Unchecked)
	marked := passOnTerm(*d.c, other, d.at, cal)
	step := &model.ComplaintStep{Step: model.StepAbsorbed, Detail: absorbedPrefix + d.c.Number}
	isEarlier := other.DueAt.Before(due)
	if isEarlier {
		step.Detail += "，期限提前到" + quantity.InstantWords(other.DueAt)
	}
	if err := d.insertStep(d.tx, d.caller, other, step, ""); err != nil {
		return err
	}
	if marked {
		return d.saveDanger(other, mergedDangerPrefix, "")
	}
	if err := d.updateCase(d.tx, other); err != nil {
		return err
	}
	if isEarlier {
		return d.notifyOffice(d.tx, other, model.StepAbsorbed, step.Detail, d.at)
	}
	return d.notifyOfAbsorbed(other, step.Detail)
}

// notifyOfAbsorbed tells the departments that handle a case, if it has any, that another was merged into it.
func (d *runningStep) notifyOfAbsorbed(host *model.Complaint, detail string) error {
	if !host.Status.IsAssigned() {
		return nil
	}
	return d.notifyOf(d.tx, host, leadDesk|helperDesk, messages.Notification{Kind: "case_merged",
		Text: "诉求 " + host.Number + " " + detail + "，请一并办理", PushText: "一件诉求并入了另一件"}, d.at)
}

// passOnTerm passes the deadlines and any danger (险情) of case c to the case other, into which c is being merged (并案),
// so that the merge delays neither. A deadline is passed on only if it is the earlier one. The deadline that c would
// have without a danger is passed on too, in case the danger is cleared later. The result reports whether other's
// danger changed or became urgent again.
func passOnTerm(c model.Complaint, other *model.Complaint, at time.Time, cal term.Calendar) (marked bool) {
	calm, calmOther := c, *other
	for _, one := range []*model.Complaint{&calm, &calmOther} {
		one.Danger = model.NoDanger
		setDeadlines(one, cal)
	}
	if calm.DueAt.Before(calmOther.DueAt) {
		other.MergedDueAt = &calm.DueAt
	}
	if isUrgent(&c) || other.Danger == model.NoDanger {
		marked = setDanger(other, pickDanger(other.Danger, c.Danger), at, cal)
	}
	switch {
	case !c.DueAt.Before(other.DueAt):
	case isUrgent(other):
		other.DangerDueAt = &c.DueAt
	default:
		other.MergedDueAt = &c.DueAt
	}
	if c.RobotAfter != nil && other.Status == complaint.Submitted && other.RobotAfter != nil {
		other.RobotAfter = new(earlierOf(*c.RobotAfter, *other.RobotAfter))
	}
	renewTerm(other, at, cal)
	return marked
}

// moveMergedDeadline recomputes a deadline that a case inherited in a merge (并案), if it still equals the provisional
// deadline of a case merged directly into it. A deadline is provisional if the holidays were not yet announced. A
// deadline that was extended since the merge is unchanged.
func moveMergedDeadline(tx *gorm.DB, c *model.Complaint, cal term.Calendar) error {
	if c.MergedDueAt == nil {
		return nil
	}
	var merged []model.Complaint
	err := tx.Raw("SELECT * FROM complaints WHERE status = ? AND due_at = ? AND merged_into = ? AND provisional = ?",
		complaint.Merged, c.MergedDueAt.UTC(), c.ID, true).Scan(&merged).Error
	if err != nil {
		return fmt.Errorf("find the cases merged into %s: %w", c.ID, err)
	}
	var deadlines []time.Time
	for i := range merged {
		setDeadlines(&merged[i], cal)
		deadlines = append(deadlines, merged[i].DueAt)
	}
	if len(deadlines) > 0 {
		c.MergedDueAt = new(slices.MinFunc(deadlines, time.Time.Compare))
	}
	return nil
}

func (d *runningStep) findMergeTarget() (*model.Complaint, error) {
	if d.act.Into == "" {
		return nil, fault.ErrInvalid.At("body.into", "请填写并入哪一件（编号）")
	}
	const target = "id = ? OR number = ?"
	if err := d.DB.LockRows(d.tx, "complaints", target, d.act.Into, d.act.Into); err != nil {
		return nil, err
	}
	var other model.Complaint
	err := d.tx.Raw("SELECT * FROM complaints WHERE "+target, d.act.Into, d.act.Into).Take(&other).Error
	if err == nil {
		err = checkNotKept(d.tx, d.caller, &other)
	}
	switch {
	case errors.Is(err, gorm.ErrRecordNotFound), errors.Is(err, fault.ErrNotFound),
		err == nil && !d.caller.Covers(other.AreaCode):
		return nil, fault.InvalidField("body.into", "没有这件诉求")
	case err != nil:
		return nil, fmt.Errorf("find the case to merge into: %w", err)
	case other.ID == d.c.ID, !other.Status.Open():
		return nil, fault.InvalidField("body.into", "只能并入另一件正在办理的诉求")
	case other.ResidentID != d.c.ResidentID && (isPrivate(&other) || isPrivate(d.c)):
		return nil, fault.InvalidField("body.into", "邻里纠纷只由当事人自己看到，不同的人反映的请分别办理")
	}
	return &other, nil
}

// joinCase records that a resident has the same problem as a case. It adds each resident only once, and never the
// case's reporter.
func (s *Service) joinCase(tx *gorm.DB, c *model.Complaint, residentID string, origin model.JoinOrigin) error {
	if origin == model.JoinedByTap { // The resident's own join must survive the undoing of a merge that also added them.
		err := tx.Exec("UPDATE complaint_joins SET origin = ? WHERE complaint_id = ? AND resident_id = ?",
			origin, c.ID, residentID).Error
		if err != nil {
			return fmt.Errorf("join case %s again: %w", c.ID, err)
		}
	}
	var n int64
	if err := tx.Raw("SELECT COUNT(*) FROM complaint_joins WHERE complaint_id = ? AND resident_id = ?", c.ID,
		residentID).Scan(&n).Error; err != nil {
		return fmt.Errorf("look who joined case %s: %w", c.ID, err)
	}
	if n > 0 || c.ResidentID == residentID {
		return nil
	}
	return store.Exec(tx, "join case "+c.ID,
		"INSERT INTO complaint_joins (complaint_id, resident_id, at, origin) VALUES (?, ?, ?, ?)", c.ID, residentID, s.Now(),
		origin)
}
