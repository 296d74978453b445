package complaints

import (
	"slices"
	"time"

	"gongdi/model"
	"gongdi/model/rule/complaint"
	"gongdi/model/rule/term"
)

// Choice: no step makes an overdue case on time again. Only the correction of a wrong deadline does: a corrected
// calendar, or an undone merge that had brought the deadline.

// keepTerm returns a category with the time limit that case c has now, so that setting it moves no deadline.
func keepTerm(category model.Category, c *model.Complaint) model.Category {
	category.ResolveDays = c.ResolveDays
	category.Closes = c.Closes
	return category
}

// holdMissedDeadline fixes the deadline of a case that is overdue at the given time, so that setDeadlines sets no later
// one.
func holdMissedDeadline(c *model.Complaint, at time.Time) {
	if c.Overdue(at) {
		c.MissedDueAt = new(c.DueAt)
	}
}

// holdMissedTerm gives the case second, which is split off the overdue case first, the time limit of first, if that has
// run out and its own has not. A danger's deadline or a merged case's never applied to the second matter.
func holdMissedTerm(second, first *model.Complaint, at time.Time, cal term.Calendar) {
	unsplit := *second
	unsplit.ResolveDays = first.ResolveDays
	unsplit.Closes = first.Closes
	unsplit.HasConcernTerm = first.HasConcernTerm
	unsplit.VoteClosesAt = first.VoteClosesAt
	setDeadlines(&unsplit, cal)
	if unsplit.Overdue(at) && !second.Overdue(at) {
		second.MissedDueAt = &unsplit.DueAt
		setDeadlines(second, cal)
	}
}

// isExtensionLate reports whether granting the pending extension now would excuse a missed deadline. A request that
// was made in time counts however late the street decides it, but not for a deadline that a later danger or merge set.
func isExtensionLate(c *model.Complaint, history []model.ComplaintStep, now time.Time) bool {
	asked := findLastStep(history, complaint.Extend)
	if asked == nil || !c.Overdue(now) {
		return false
	}
	isLaterDanger := c.DangerAt != nil && c.DangerAt.After(asked.At)
	isLaterMerge := isSameInstant(c.MergedDueAt, &c.DueAt) && slices.ContainsFunc(history,
		func(step model.ComplaintStep) bool {
			return step.Step == model.StepAbsorbed && step.Number > asked.Number
		})
	return asked.At.After(c.DueAt) || isLaterDanger || c.MissedDueAt != nil || isLaterMerge
}

// describeMissed says that a step leaves an overdue case overdue.
func describeMissed(c *model.Complaint) string {
	return "期限" + formatDeadline(c) + "已过，仍算超期"
}

// describeDue says when a case is answered at the latest, unless that time has passed.
func describeDue(c *model.Complaint, now time.Time) string {
	if c.Overdue(now) {
		return describeMissed(c)
	}
	return "最迟" + formatDeadline(c) + "答复"
}
