package complaints

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/rule/complaint"
	"gongdi/service/support/messages"
)

// isUntold is the SQL condition that staff must still tell the reporter of case c of its answer or refusal. It is false
// once a message has reached her, or a clerk has told her or recorded that she cannot be reached. The case must also
// have her phone number or home, so that staff can call or visit her.
var isUntold = "c.untold_since IS NOT NULL AND (c.contact_phone <> '' OR c.visit_home_id <> '') " +
	"AND (c.resident_id = '' OR " +
	messages.NoneReached("c.resident_id", "complaint", "c.id, c.merged_into", "c.untold_since") + ")"

// UntoldReporter is a case's reporter whom staff must still telephone or visit to pass on the outcome.
type UntoldReporter struct {
	CaseID  string `json:"complaint_id" doc:"the id of the reporter's own case"`
	Number  string `json:"number"`
	Contact string `json:"contact_masked,omitempty"`
	Outcome string `json:"outcome" doc:"the text of the answer or refusal to pass on to the reporter"`
	Door    string `json:"door,omitempty" doc:"the address at which to visit the reporter, if there is no phone number to call"`
}

// awaitCalls runs when a case is closed. It records that staff must telephone the outcome to the case's reporter, and
// to the reporters of the cases merged into it. It skips residents who filed online without a phone number. It also
// skips the case's own reporter if the closing step says that they were told.
func (d *runningStep) awaitCalls() error {
	merged, err := listAllMerged(d.tx, d.c.ID)
	if err != nil {
		return err
	}
	// A clerk can add a number later to a case filed by staff, but never to one filed by a resident.
	mayBeRung := func(c model.Complaint) bool { return c.ContactPhone != "" || c.FiledBy != "" }
	if mayBeRung(*d.c) && !d.isToldWithStep() {
		d.c.UntoldSince = &d.at
	}
	for _, c := range merged {
		if !mayBeRung(c) {
			continue
		}
		if err := d.tx.Exec("UPDATE complaints SET untold_since = ? WHERE id = ?", d.at, c.ID).Error; err != nil {
			return fmt.Errorf("ask for a call about case %s: %w", c.ID, err)
		}
	}
	return nil
}

// isToldWithStep reports whether the street or community clerk who answers or refuses a case ticked the box that says
// that its reporter already knows the outcome (已告知本人).
func (d *runningStep) isToldWithStep() bool {
	return d.act.Told && d.caller.May(model.CallBackCases) && checkKnowsReporter(d.caller, d.c) == nil
}

// cancelCalls runs when a case becomes open again. It cancels the pending telephone calls in which staff were to tell
// the outcome to its reporter, and to the reporters of cases merged into it. The caller must store c.
func cancelCalls(tx *gorm.DB, c *model.Complaint) error {
	c.UntoldSince = nil
	merged, err := listAllMerged(tx, c.ID)
	if err != nil {
		return err
	}
	for _, one := range merged {
		if err := tx.Exec("UPDATE complaints SET untold_since = NULL WHERE id = ?", one.ID).Error; err != nil {
			return fmt.Errorf("drop the call about case %s: %w", one.ID, err)
		}
	}
	return nil
}

// RecordCall records that a closed case's reporter was told the outcome or could not be reached, which ends the task of
// telephoning them. Repeating it changes nothing.
func (s *Service) RecordCall(ctx context.Context, caller model.Caller, id string, isReached bool,
	words string) (*model.Complaint, error) {
	step := model.StepUnreached
	if isReached {
		step = model.StepTell
	}
	return s.changeCase(ctx, caller, id, func(d *runningStep) error {
		if d.chain.handled().Status.Open() {
			return d.refuseState()
		}
		if err := checkKnowsReporter(caller, d.c); err != nil {
			return err
		}
		history, err := readHistory(d.tx, id)
		if err != nil {
			return err
		}
		if d.c.UntoldSince == nil && history[len(history)-1].Step == step {
			return nil
		}
		d.c.UntoldSince = nil
		return d.saveSideStep(step, words)
	})
}

const doorOfHome = "SELECT CONCAT(e.name, p.label) FROM properties p JOIN estates e ON e.id = p.estate_id " +
	"WHERE p.id = ?"

// listUntold returns the reporters of a case and of its merged cases whom the caller must still telephone or visit with
// the outcome.
func (s *Service) listUntold(db *gorm.DB, caller model.Caller, o *CaseView) (untold []UntoldReporter, _ error) {
	reports := append([]CaseView{*o}, o.Merged...)
	for _, report := range reports {
		if report.UntoldSince == nil || !caller.May(model.CallBackCases) {
			continue
		}
		q := s.newQuery(caller, Filter{Work: WorkUntold}, "").narrow("c.id = ?", report.ID)
		q.index = ""
		var isWaiting bool
		if err := db.Raw("SELECT COUNT(*) > 0 "+s.fromCases(q), q.args...).Scan(&isWaiting).Error; err != nil {
			return nil, fmt.Errorf("find whom to ring about case %s: %w", report.ID, err)
		}
		if !isWaiting {
			continue
		}
		outcome, err := s.readOutcome(db, caller, o)
		if err != nil {
			return nil, err
		}
		reporter := UntoldReporter{CaseID: report.ID, Number: report.Number, Contact: report.Contact, Outcome: outcome}
		if report.NeedsVisit() {
			if err := db.Raw(doorOfHome, report.VisitHomeID).Scan(&reporter.Door).Error; err != nil {
				return nil, fmt.Errorf("find the door to visit about case %s: %w", report.ID, err)
			}
		}
		untold = append(untold, reporter)
	}
	return untold, nil
}

// readOutcome returns the latest answer or refusal of a case, or of the one into which it is merged.
func (s *Service) readOutcome(db *gorm.DB, caller model.Caller, o *CaseView) (_ string, err error) {
	steps := o.Steps
	if o.Host != nil {
		if steps, err = s.readSteps(db, caller, o.Host); err != nil {
			return "", err
		}
	}
	for _, step := range slices.Backward(steps) {
		if step.Step == complaint.Answer || step.Step == complaint.Refuse {
			return step.ActorName + StepWords[step.Step] + "：" + redactReporter(step.Said, redaction{}), nil
		}
	}
	return "", nil
}
