package complaints

import (
	"context"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/rule/complaint"
	"gongdi/service/registry"
)

// The methods in this file keep a case in step with a home's answer on its compensation for a lift. They run in the
// transaction of that answer, which has authorized the caller.

// Concern is a home's refusal of its compensation, as the input for a case.
type Concern struct {
	PlanID       string
	VoteClosesAt *time.Time
	Subject      string // what is refused
	Note         string // the owner's own words; may be empty
}

// RaiseConcern returns the id of the case that handles a refusal. That is the home's earlier case, if it is still open;
// a new note is then added to it. Otherwise a case is filed. earlierID may be empty. For a clerk, home needs only its
// estate and label.
func (s *Service) RaiseConcern(ctx context.Context, tx *gorm.DB, caller model.Caller, home *registry.BoundHome,
	earlierID string, in Concern) (string, error) {
	if earlierID != "" {
		d, err := s.beginConcernStep(ctx, tx, caller, earlierID)
		if err != nil {
			return "", err
		}
		if err := d.adoptPaperConcern(); err != nil {
			return "", err
		}
		// The words of one owner stay out of another's case if either has asked for secrecy.
		needsOwnCase := in.Note != "" && !d.isReporter() && (d.c.Secret || asksForSecrecy(in.Note))
		if d.chain.handled().Status.Open() && !needsOwnCase {
			return earlierID, d.addNote(in.Note)
		}
	}
	f := Filing{Kind: model.Complaining, Channel: model.ByMiniProgram, Words: in.Subject, LiftPlanID: in.PlanID,
		VoteClosesAt: in.VoteClosesAt}
	if in.Note != "" {
		f.Words += "：" + in.Note
	}
	if caller.Kind == model.StaffSession {
		f.Channel = model.ByWalkIn
	}
	filed, err := s.fileObjection(ctx, tx, caller, home, f)
	return filed.Case.ID, err
}

func (s *Service) beginConcernStep(ctx context.Context, tx *gorm.DB, caller model.Caller,
	id string) (*runningStep, error) {
	c, err := s.lockCase(tx, id)
	if err != nil {
		return nil, err
	}
	d := &runningStep{Service: s, ctx: ctx, tx: tx, caller: caller, c: c, at: s.Now()}
	d.chain, err = loadChain(tx, c, s.lockCase)
	return d, err
}

// adoptPaperConcern makes an owner who refuses on the phone the reporter of the open case that her home's paper raised,
// so that she reads its answer.
func (d *runningStep) adoptPaperConcern() error {
	if d.caller.Kind != model.ResidentSession || d.c.ResidentID != "" || d.c.Secret || !d.c.Status.Open() {
		return nil
	}
	d.c.ResidentID = d.caller.ID
	return d.updateCase(d.tx, d.c)
}

func (d *runningStep) isReporter() bool { return d.c.ResidentID == d.caller.ID }

// addNote adds a resident's note to an open case, unless the case already has those words.
func (d *runningStep) addNote(note string) error {
	if note == "" {
		return nil
	}
	if !d.isReporter() {
		note = "同户的业主：" + note
	}
	if isKnown, err := d.hasNote(note); err != nil || isKnown {
		return err
	}
	if err := d.prepareStep(StepRequest{Step: model.StepMessage, Words: note}); err != nil {
		return err
	}
	return d.addResidentMessage(Message{Text: note})
}

func (d *runningStep) hasNote(note string) (bool, error) {
	filed, err := d.Vault.Decrypt(caseWords, d.c.Words)
	if err != nil || strings.HasSuffix(filed, "："+note) {
		return err == nil, err
	}
	history, err := readHistory(d.tx, d.c.ID)
	if err != nil {
		return false, err
	}
	for _, step := range slicex.Filter(history, isAddition) {
		if text, err := d.decryptStep(&step); err != nil || text == note {
			return err == nil, err
		}
	}
	return false, nil
}

// CloseConcern archives an open concern that needs no answer any more, and reports whether it did. It counts as
// concluded by the community. A case stays open if another owner raised it, or if the community could not answer it
// alone, such as a danger; its reporter's reason is then added to it.
func (s *Service) CloseConcern(ctx context.Context, tx *gorm.DB, caller model.Caller, id, reason string) (bool, error) {
	d, err := s.beginConcernStep(ctx, tx, caller, id)
	if err != nil {
		return false, err
	}
	isOthers := caller.Kind == model.ResidentSession && d.c.ResidentID != "" && !d.isReporter()
	if isOthers || !d.chain.handled().Status.Open() {
		return false, nil
	}
	isPlain, err := d.isPlainConcern()
	switch {
	case err != nil:
		return false, err
	case isPlain:
		return true, d.archiveConcern(reason)
	case caller.Kind == model.ResidentSession:
		return false, d.addNote(reason)
	}
	return false, nil
}

// isPlainConcern reports whether the community could answer the case directly, and no other case shares that answer.
func (d *runningStep) isPlainConcern() (bool, error) {
	if !isFreeToAnswer(model.Caller{Role: model.RoleCommunity}, d.c) {
		return false, nil
	}
	merged, err := listAllMerged(d.tx, d.c.ID)
	if err != nil || len(merged) > 0 {
		return false, err
	}
	streetOnly, err := explainStreetOnly(d.tx, d.c)
	return streetOnly == "", err
}

func (d *runningStep) archiveConcern(reason string) error {
	c := d.c
	if err := d.prepareStep(StepRequest{Step: complaint.Archive}); err != nil {
		return err
	}
	if !c.Status.IsAssigned() { // A reopened case returns to its lead, so it must have one.
		community, err := readCommunity(d.tx, c)
		if err != nil {
			return err
		}
		setLead(c, community)
		if err := d.insertHandlers(nil); err != nil {
			return err
		}
	}
	if err := d.advanceLead(model.PartAnswered); err != nil {
		return err
	}
	if err := d.endConversations(); err != nil {
		return err
	}
	d.step = model.ComplaintStep{Step: complaint.Archive, Detail: reason}
	c.Status = complaint.Archived
	setAnswered(c, d.at)
	scheduleNextCheck(c, d.cal)
	return d.saveStep()
}

// ResumeConcern undoes CloseConcern. It does nothing if the case has been reopened since.
func (s *Service) ResumeConcern(ctx context.Context, tx *gorm.DB, caller model.Caller, id, reason string) error {
	d, err := s.beginConcernStep(ctx, tx, caller, id)
	if err != nil {
		return err
	}
	history, err := readHistory(tx, id)
	if err != nil {
		return err
	}
	closing := findLastStep(history, complaint.Archive)
	if closing == nil || d.c.Status != complaint.Archived || d.c.Reopened > 0 || d.c.Words == "" {
		return nil
	}
	return d.withdrawAnswer(closing, reason, history)
}
