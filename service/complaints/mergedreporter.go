package complaints

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/rule/complaint"
	"gongdi/service/support/messages"
)

// A merged case still belongs to its reporter: it stores the reporter's messages and rating. The office works on its
// host, the case into which it was merged. A host can be merged in turn.

// mergeChain is a case followed by the case it was merged into (并案), and so on to the end of the chain.
type mergeChain []*model.Complaint

// caseLoader fetches a case by its ID, with or without a row lock.
type caseLoader func(db *gorm.DB, id string) (*model.Complaint, error)

// loadChain returns c followed by each case it was successively merged into.
func loadChain(db *gorm.DB, c *model.Complaint, load caseLoader) (mergeChain, error) {
	chain := mergeChain{c}
	for chain.handled().MergedInto != "" {
		host, err := load(db, chain.handled().MergedInto)
		if err != nil {
			return nil, err
		}
		chain = append(chain, host)
	}
	return chain, nil
}

// handled returns the case that the office actually works on. When case A was merged (并案) into B, and B into C, that is
// C, the last of the chain.
func (chain mergeChain) handled() *model.Complaint { return chain[len(chain)-1] }

// listAllMerged returns the cases that were merged into a case, directly or through other cases.
func listAllMerged(db *gorm.DB, id string) ([]model.Complaint, error) {
	all, err := listMergedInto(db, id)
	if err != nil {
		return nil, err
	}
	for i := 0; i < len(all); i++ {
		more, err := listMergedInto(db, all[i].ID)
		if err != nil {
			return nil, err
		}
		all = append(all, more...)
	}
	return all, nil
}

// findOwnMerged returns the IDs of a resident's merged cases, keyed by the ID of each case they were merged into.
func findOwnMerged(db *gorm.DB, residentID string) (map[string]string, error) {
	var merged []model.Complaint
	const query = "SELECT id, merged_into FROM complaints WHERE resident_id = ? AND merged_into <> '' ORDER BY filed_at"
	if err := db.Raw(query, residentID).Scan(&merged).Error; err != nil {
		return nil, fmt.Errorf("find a resident's merged cases: %w", err)
	}
	own := map[string]string{}
	for i := range merged {
		chain, err := loadChain(db, &merged[i], readCase)
		if err != nil {
			return nil, err
		}
		for _, host := range chain[1:] {
			own[host.ID] = merged[i].ID
		}
	}
	return own, nil
}

// turnToOwnCase handles a resident whose case A was merged (并案) into somebody else's case B. If the resident takes an
// action on B, it redirects that action to A.
func (d *runningStep) turnToOwnCase(load caseLoader) error {
	if d.joined == nil {
		return nil
	}
	own, err := findOwnMerged(d.tx, d.caller.ID)
	if err != nil || own[d.c.ID] == "" {
		return err
	}
	d.joined = nil
	if d.c, err = load(d.tx, own[d.c.ID]); err != nil {
		return err
	}
	d.chain, err = loadChain(d.tx, d.c, load)
	return err
}

func (d *runningStep) isMergedReporter() bool {
	return d.caller.Kind == model.ResidentSession && d.joined == nil && d.c.Status == complaint.Merged
}

// listMergedSteps returns the actions now open to a resident whose case A was merged (并案) into case B. Once the office
// has answered B, the resident may be allowed to rate that answer, to reopen A, or both.
func listMergedSteps(db *gorm.DB, caller model.Caller, chain mergeChain, now time.Time) ([]complaint.Step, error) {
	allowed := []complaint.Step{}
	host := chain.handled()
	if !host.Status.HasAnswer() {
		return allowed, nil
	}
	joined, err := joinOf(db, host, caller, now)
	if err != nil && !errors.Is(err, fault.ErrNotFound) { // A resident who reported both cases rates the host directly.
		return nil, err
	}
	if joined != nil && asksNeighbour(host.Status, joined) {
		allowed = append(allowed, complaint.Rate)
	}
	facts := host.Facts()
	facts.Reopened = chain[0].Reopened
	if _, ok := facts.Next(complaint.Reopen, now); ok {
		allowed = append(allowed, complaint.Reopen)
	}
	return allowed, nil
}

// checkMergedStep checks an action by the reporter of a case that was merged into another (并案). It returns an error if
// the action is not allowed now, and otherwise reports whether the reporter may reopen the case.
func (d *runningStep) checkMergedStep() (mayReopen bool, _ error) {
	allowed, err := listMergedSteps(d.tx, d.caller, d.chain, d.at)
	if err != nil {
		return false, err
	}
	return slices.Contains(allowed, complaint.Reopen), d.checkAllowed(allowed)
}

// takeMergedStep stores the feedback of a resident whose case was merged into another (并案). The feedback is a rating or
// a request to reopen. If it says "not resolved" (没办好) and reopening is allowed, the resident's own case is reopened,
// even if the resident only sent a rating.
func (d *runningStep) takeMergedStep() error {
	mayReopen, err := d.checkMergedStep()
	if err != nil {
		return err
	}
	host := d.chain.handled()
	if err := messages.MarkAnswered(d.tx, d.caller.ID, "complaint", d.c.ID); err != nil {
		return err
	}
	if d.act.Step == complaint.Rate {
		d.setRating(host.DepartmentCode)
	}
	if mayReopen && !d.act.Resolved {
		return d.reopenMerged()
	}
	if err := d.rateJoined(host); err != nil {
		return err
	}
	if err := d.prepareStep(d.act); err != nil {
		return err
	}
	d.step.Detail = ratingOf(d.c, d.act.Stars, d.act.Resolved)
	return d.saveStep()
}

// notDoneText is the reason of a reopening for which the reporter wrote none.
const notDoneText = "没办好"

// reopenMerged separates a case from the main case into which it was merged (并案), and reopens it. The case is assigned
// to the departments that handled the main case, without any community or retired department. If that removes the lead,
// the street office takes its place. The main case is not reopened.
func (d *runningStep) reopenMerged() error {
	c := d.c
	host := d.chain.handled()
	if err := d.copyAnswer(); err != nil {
		return err
	}
	if err := d.leaveHosts(); err != nil {
		return err
	}
	var helpers []string
	if err := d.tx.Raw(helpersOf, host.ID, false).Scan(&helpers).Error; err != nil {
		return fmt.Errorf("read who helps with case %s: %w", host.ID, err)
	}
	setLead(c, model.Department{Code: host.DepartmentCode, Name: host.DepartmentName, Clause: host.Clause})
	if err := d.insertHandlers(helpers); err != nil {
		return err
	}
	c.AssignedAt = &d.at
	setAnswered(c, *host.AnsweredAt)
	c.DueAt = host.DueAt // The answer was late or in time as the main case's was. The reopening sets a new deadline.
	c.LateDepartment = cmp.Or(c.LateDepartment, host.LateDepartment)
	if c.Danger != model.NoDanger && host.Danger == model.NoDanger { // The street cleared the danger on the host.
		clearDanger(c)
	}
	d.act.Step = complaint.Reopen
	d.act.Words = cmp.Or(strings.TrimSpace(d.act.Words), notDoneText)
	return d.takeLeadStep(complaint.Reopened)
}

// copyAnswer copies the latest answer from a main case into the history of the current case, which was merged (并案) into
// that main case. The copy is redacted, as it was when shown to the current case's reporter.
func (d *runningStep) copyAnswer() error {
	steps, err := d.readHostSteps(d.tx, d.caller, d.chain)
	if err != nil {
		return err
	}
	history, err := readHistory(d.tx, d.chain.handled().ID)
	if err != nil {
		return err
	}
	answer := findLastStep(history, complaint.Answer)
	shown := slices.IndexFunc(steps, func(step StepView) bool { return answer != nil && step.ID == answer.ID })
	if shown < 0 {
		return nil
	}
	answer.Status = d.c.Status
	return d.appendStep(d.tx, d.c, answer, steps[shown].Said)
}

func (d *runningStep) leaveHosts() error {
	c := d.c
	c.MergedInto = ""
	if err := d.updateCase(d.tx, c); err != nil {
		return err
	}
	leaving, err := listFollowers(d.tx, c)
	if err != nil {
		return err
	}
	for _, host := range d.chain[1:] {
		if _, _, err := d.leaveHost(host, leaving); err != nil {
			return err
		}
		step := &model.ComplaintStep{Step: model.StepUnmerge, Detail: "编号 " + c.Number + " 的诉求人说没办好，该件单独重办"}
		if err := d.insertStep(d.tx, model.Caller{}, host, step, ""); err != nil {
			return err
		}
	}
	return nil
}
