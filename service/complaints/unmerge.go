package complaints

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/complaint"
	"gongdi/service/support/calendar"
)

// UnmergeCase undoes the merge of a case into another (撤销并案). The case resumes in its former status with its own
// deadline. The other case loses what it had gained from the merge: the following residents, the danger mark (险情) and
// the earlier deadline. If the other case was itself merged into a third, that one loses them too, and so on.
func (s *Service) UnmergeCase(ctx context.Context, caller model.Caller, id, reason string) (*model.Complaint, error) {
	return s.changeCase(ctx, caller, id, func(d *runningStep) error {
		c := d.c
		if c.Status != complaint.Merged {
			return d.refuseState()
		}
		may, err := s.mayUnmerge(d.tx, caller, d.chain)
		if err != nil {
			return err
		}
		if !may {
			return fault.ErrForbidden.WithDetail("这次并案不是社区办的，或者保留的那一件已不由社区办理，请由街道撤销")
		}
		history, err := readHistory(d.tx, id)
		if err != nil {
			return err
		}
		leaving, err := listFollowers(d.tx, c)
		if err != nil {
			return err
		}
		former := *c
		c.MergedInto = ""
		if err := d.resumeCase(model.StepUnmerge, reason, history); err != nil {
			return err
		}
		if err := d.saveResumed(); err != nil {
			return err
		}
		for err == nil && former.MergedInto != "" {
			former, err = d.releaseHost(former, leaving)
		}
		return err
	})
}

func listMergedInto(db *gorm.DB, id string) (merged []model.Complaint, _ error) {
	return store.All[model.Complaint](db, "the cases merged into "+id,
		"SELECT * FROM complaints WHERE merged_into = ? ORDER BY id", id)
}

// releaseHost is used when the merge (并案) of a case A into a case B is undone. It takes from B what B gained from A:
// any danger (险情) or earlier deadline, and the residents in leaving who have no other tie to B. The argument changed is
// A as it was before the undoing, so changed.MergedInto still names B.
//
// It returns B as it was before this call. If B is itself merged into a case C, call releaseHost again with that result
// to update C.
func (d *runningStep) releaseHost(changed model.Complaint, leaving []string) (former model.Complaint, _ error) {
	host, err := d.lockCase(d.tx, changed.MergedInto)
	if err != nil {
		return former, err
	}
	former = *host
	history, after, err := d.leaveHost(host, leaving)
	if err != nil {
		return former, err
	}
	before := slices.DeleteFunc(slices.Clone(after), func(c model.Complaint) bool { return c.ID == changed.ID })
	before = append(before, changed)
	since := host.FiledAt
	for _, c := range before {
		since = earlierOf(since, c.FiledAt)
	}
	cal, err := calendar.Load(d.tx, quantity.DateOf(since))
	if err != nil {
		return former, err
	}
	if dropMergedDeadline(host, replayTerm(former, history, before, cal), replayTerm(former, history, after, cal)) {
		renewTerm(host, d.at, cal)
	}
	return former, d.saveHost(&former, host)
}

// leaveHost runs after a merged case (并案) has been separated from its main case, host. It removes the residents in
// leaving who have no other tie to host, and counts again the recordings and photos that a clerk must still check
// (待听、待看). It returns the history of host and the cases that remain merged into it.
func (d *runningStep) leaveHost(host *model.Complaint,
	leaving []string) (history []model.ComplaintStep, staying []model.Complaint, err error) {
	if history, err = readHistory(d.tx, host.ID); err != nil {
		return nil, nil, err
	}
	if staying, err = listMergedInto(d.tx, host.ID); err != nil {
		return nil, nil, err
	}
	if err := dropMergedJoins(d.tx, host, history, staying, leaving); err != nil {
		return nil, nil, err
	}
	if host.Unchecked.Count == 0 {
		return history, staying, nil
	}
	return history, staying, d.recountUnchecked(d.tx, host)
}

// saveHost stores a main case (host) after a merge into it was undone (撤销并案), and adds a step to its history. former is
// the main case as it was before. Its reporter and the neighbours who joined it are notified only if it is open and its
// deadline changed.
func (d *runningStep) saveHost(former, host *model.Complaint) error {
	step := &model.ComplaintStep{Step: model.StepUnmerge, Detail: "编号 " + d.c.Number + " 改回单独办理"}
	if host.Danger != former.Danger {
		step.Detail += "，本件不再按“" + DangerWords[former.Danger] + "”办理"
	}
	if !host.DueAt.Equal(former.DueAt) {
		step.Detail += "，本件的办结期限恢复为" + formatDeadline(host)
		step.OpenToResident = true
	}
	if !isUrgent(host) {
		cancelRobot(host)
	}
	if err := d.updateCase(d.tx, host); err != nil {
		return err
	}
	if err := d.insertStep(d.tx, d.caller, host, step, ""); err != nil || !host.Status.Open() {
		return err
	}
	if err := d.notifyOffice(d.tx, host, model.StepUnmerge, step.Detail, d.at); err != nil || !step.OpenToResident {
		return err
	}
	return d.notifyOfChange(d.tx, host, true, "您反映的事，答复的日子改了", "")
}

// dropMergedJoins is used when a case is separated from the main case into which it was merged (并案). It removes the
// separated case's residents, listed in leaving, from those who joined the main case (host). A resident stays who
// joined the main case by their own choice (我也遇到), or who reported or joined one of the cases still merged into it
// (merged). history is the main case's.
func dropMergedJoins(tx *gorm.DB, host *model.Complaint, history []model.ComplaintStep, merged []model.Complaint,
	leaving []string) error {
	var staying []string
	for i := range merged {
		followers, err := listFollowers(tx, &merged[i])
		if err != nil {
			return err
		}
		staying = append(staying, followers...)
	}
	var joins []model.ComplaintJoin
	if err := tx.Raw("SELECT * FROM complaint_joins WHERE complaint_id = ?", host.ID).Scan(&joins).Error; err != nil {
		return fmt.Errorf("read who joined case %s: %w", host.ID, err)
	}
	for _, j := range joins {
		if !slices.Contains(leaving, j.ResidentID) || slices.Contains(staying, j.ResidentID) || !cameByMerge(j, history) {
			continue
		}
		err := tx.Exec("DELETE FROM complaint_joins WHERE complaint_id = ? AND resident_id = ?", host.ID, j.ResidentID).Error
		if err != nil {
			return fmt.Errorf("end a join of case %s: %w", host.ID, err)
		}
	}
	return nil
}

// mergeDuration is the longest time that one merge of cases (并案) is expected to take. Some rows of complaint_joins do
// not say whether the resident followed the case by choice or was added by a merge. Such a row is attributed to a merge
// if one was recorded at most this long after the row was created.
const mergeDuration = 2 * time.Second

// cameByMerge reports whether j, the record that a resident joined a case, was created by a merge (并案) and not by the
// resident. If j.Origin is empty, it assumes a merge when the case's history shows one at most mergeDuration after j
// was created.
func cameByMerge(j model.ComplaintJoin, history []model.ComplaintStep) bool {
	if j.Origin != "" {
		return j.Origin == model.JoinedByMerge
	}
	return slices.ContainsFunc(history, func(step model.ComplaintStep) bool {
		return step.Step == model.StepAbsorbed && !step.At.Before(j.At) && step.At.Sub(j.At) <= mergeDuration
	})
}
