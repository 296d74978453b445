package texting

import (
	"context"
	"fmt"
	"maps"
	"reflect"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/sms"
	"gongdi/service/voting/motion"
)

// Confirm queues the SMS batch (群发) whose preview had the given digest, and returns the batch's id. It queues nothing
// and returns an error if, since the preview, the text or recipients have changed or another batch was confirmed for
// the vote.
//
// Nobody can vote while the motion's database row is locked. To keep that time short, Confirm works out the recipients
// first and locks the row last. A recipient who votes in the meantime is skipped later, by CheckBeforeSending.
func (s *Service) Confirm(ctx context.Context, caller model.Caller, motionID string, d Draft,
	digest string) (string, error) {
	p, planErr := s.remakePlan(s.DB.Read(ctx), motionID, d, digest)
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (string, error) {
		if planErr != nil { // Checked inside Do, so that a repeated request gets its first response.
			return "", planErr
		}
		runID, err := s.insertRun(tx, caller, p)
		if err != nil {
			return "", err
		}
		m, err := s.LockMotion(tx, motionID)
		if err != nil {
			return "", err
		}
		if err := s.recheckPlan(tx, m, d, p); err != nil {
			return "", err
		}
		detail := fmt.Sprintf("%s，%d 个号码，预计计费 %d 条", KindWords[d.Kind], len(p.Recipients), p.Parts)
		return runID, s.Audit.RecordOn(ctx, tx, caller, model.ConductMotions, m, "send_sms", detail)
	})
}

// remakePlan works out again the text and recipients of an SMS batch that a clerk has previewed. digest is the hash
// that the preview returned. It returns an error if the batch would no longer match that hash, or cannot be sent.
func (s *Service) remakePlan(db *gorm.DB, motionID string, d Draft, digest string) (*plan, error) {
	m, err := motion.Read(db, motionID)
	if err != nil {
		return nil, err
	}
	p, err := s.makePlan(db, m, d)
	switch {
	case err != nil:
		return nil, err
	case p.Digest != digest:
		return nil, errStale
	case p.Problem != "":
		return nil, errNotSendable.At("body", p.Problem)
	}
	return &p, nil
}

// insertRun queues a planned SMS batch, links each message to its voters, and returns the batch's id.
func (s *Service) insertRun(tx *gorm.DB, caller model.Caller, p *plan) (string, error) {
	run := p.run
	run.CreatedBy = caller.ID
	messageIDs, err := s.sender.Enqueue(tx, &run, slices.Sorted(maps.Keys(p.votersOf)))
	if err != nil {
		return "", err
	}
	var links []smsVoter
	for number, voterIDs := range p.votersOf {
		for _, id := range voterIDs {
			links = append(links, smsVoter{RunID: run.ID, MessageID: messageIDs[number], VoterID: id})
		}
	}
	return run.ID, store.InsertAll(tx, links)
}

// recheckPlan runs after the SMS batch planned in p was inserted and the motion locked. It returns an error if the text
// would now differ, another batch was added in the meantime, or sending is no longer possible.
func (s *Service) recheckPlan(tx *gorm.DB, m *model.Motion, d Draft, p *plan) error {
	c, err := s.readSettingsFor(tx, m, d.Kind)
	if err != nil {
		return err
	}
	runs, err := sms.CountRuns(tx, m.ID)
	if err != nil {
		return err
	}
	var current plan
	current.writeText(c, m, d)
	if runs != p.earlierRuns+1 || !reflect.DeepEqual(current.run, p.run) {
		return errStale
	}
	if problem := p.findProblem(m); problem != "" {
		return errNotSendable.At("body", problem)
	}
	return nil
}
