package complaints

import (
	"cmp"
	"strings"
	"time"

	"gongdi/model"
	"gongdi/model/rule/complaint"
	"gongdi/model/rule/term"
)

// replayTerm works out the danger mark (险情) and deadlines of the case stored, on the assumption that the argument
// merged lists all the cases merged into it (并案). It replays the case's history and returns the result as a copy.
// Restoring the values from before a merge would not work, because that would lose later decisions such as an
// extension.
func replayTerm(stored model.Complaint, history []model.ComplaintStep, merged []model.Complaint,
	cal term.Calendar) *model.Complaint {
	c := new(stored)
	c.Status = complaint.Accepted
	c.Danger = stored.FiledDanger
	// Filed by release 0.2.0 or earlier.
	if c.Danger == model.NoDanger && c.FirstDueAt.Equal(c.FiledAt.Add(model.DangerDue)) {
		c.Danger = cmp.Or(stored.Danger, model.InjuryDanger)
	}
	start := c.DueFrom
	if c.Reopened > 0 {
		start = c.FiledAt
	}
	restartTerm(c, start, cal)
	merges := indexMerges(history, merged)
	for _, step := range history {
		other, isMerge := merges[step.ID]
		switch {
		case isMerge && step.Step == model.StepJoined: // A neighbour's report passes on no deadline.
			if other.Danger != model.NoDanger {
				setDanger(c, pickDanger(other.Danger, c.Danger), *cmp.Or(other.DangerAt, &step.At), cal)
			}
		// The merged case's reporter added the danger after the merge.
		case isMerge && other.DangerAt != nil && other.DangerAt.After(step.At):
			passOnTerm(other, c, *other.DangerAt, cal)
		case isMerge:
			passOnTerm(other, c, step.At, cal)
		case step.Step == model.StepMarkDanger && !isMergedDanger(&step):
			setDanger(c, readMarkedDanger(step), step.At, cal)
		case step.Step == model.StepClearDanger:
			if stored.MissedDueAt != nil { // Earlier releases gave every lifted danger its normal deadline.
				holdMissedDeadline(c, step.At)
			}
			clearDanger(c)
			setDeadlines(c, cal)
		case step.Step == complaint.DecideExtension && step.Detail != extensionRefused && stored.ExtensionDays > 0:
			extendTerm(c, stored.ExtensionDays, cal)
		case step.Step == complaint.Reopen:
			restartTerm(c, step.At, cal)
		}
	}
	return c
}

// indexMerges matches the cases that were merged into one case (并案) with that case's history. It keys each merged case
// by the ID of the history step that records its merge. If a case was merged more than once, the latest step is used.
func indexMerges(history []model.ComplaintStep, merged []model.Complaint) map[string]model.Complaint {
	merges := map[string]model.Complaint{}
	for _, c := range merged {
		latest := ""
		for _, step := range history {
			if isAbsorption(step) && strings.HasPrefix(step.Detail, absorbedPrefix+c.Number) {
				latest = step.ID
			}
		}
		merges[latest] = c
	}
	return merges
}

// isAbsorption reports whether a step records that another case was merged into this one, by staff or by 我也遇到.
func isAbsorption(step model.ComplaintStep) bool {
	return step.Step == model.StepAbsorbed || step.Step == model.StepJoined
}

func isMergedDanger(mark *model.ComplaintStep) bool {
	return mark != nil && strings.HasPrefix(mark.Detail, mergedDangerPrefix)
}

func readMarkedDanger(mark model.ComplaintStep) model.Danger {
	for kind, words := range DangerWords {
		if strings.Contains(mark.Detail, words) {
			return kind
		}
	}
	return model.InjuryDanger
}

// dropMergedDeadline is used when the merge (并案) of another case into c is undone. It takes from c the danger mark (险情)
// and the earlier deadline that the other case passed on, and reports whether c changed. The arguments with and without
// are c as computed with and without that merge. Where the two differ, c gets the values of without.
//
// If c has no danger mark or no inherited deadline, it does not get one from without. The merges may date from release
// 0.1.0, which passed nothing on.
func dropMergedDeadline(c, with, without *model.Complaint) (changed bool) {
	if c.MergedDueAt != nil && (without.MergedDueAt == nil || !isSameInstant(with.MergedDueAt, without.MergedDueAt)) {
		c.MergedDueAt = without.MergedDueAt
		changed = true
	}
	if c.MissedDueAt != nil && !isSameInstant(with.MissedDueAt, without.MissedDueAt) {
		c.MissedDueAt = without.MissedDueAt
		changed = true
	}
	if c.Danger != model.NoDanger &&
		(with.Danger != without.Danger || !isSameInstant(with.DangerDueAt, without.DangerDueAt)) {
		c.Danger = without.Danger
		c.DangerAt = without.DangerAt
		c.DangerDueAt = without.DangerDueAt
		changed = true
	}
	return changed
}

func isSameInstant(a, b *time.Time) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Equal(*b)
}
