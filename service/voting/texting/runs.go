package texting

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/roster"
	"gongdi/service/support/sms"
)

// Status lists a vote's SMS batches (群发), newest first, and the kinds of SMS that the vote's status allows a clerk to
// send.
type Status struct {
	Enabled bool
	Kinds   []Kind
	Runs    []sms.Run
}

// ReadStatus returns whether SMS is enabled, the SMS batches (群发) of a vote, and the kinds of SMS that the vote's
// status allows a clerk to send.
func (s *Service) ReadStatus(ctx context.Context, m *model.Motion) (Status, error) {
	c, err := s.readSettings(s.DB.Read(ctx))
	if err != nil {
		return Status{}, err
	}
	runs, err := sms.ListRuns(s.DB.Read(ctx), m.ID)
	return Status{Enabled: c.enabled, Kinds: listKinds(m, s.Now()), Runs: runs}, err
}

// Message is the delivery status of the SMS to one phone number.
type Message struct {
	Homes  []string   `json:"homes" doc:"the labels of the recipient's homes, except those since removed from the roll"`
	Phone  string     `json:"phone" doc:"the masked phone number; empty once the number has been erased"`
	State  sms.State  `json:"state" enum:"@sms_state"`
	Cause  string     `json:"cause" doc:"the reason for the message's state, as Chinese text"`
	Code   string     `json:"code,omitempty" doc:"the provider's error code, or the reason in the carrier's receipt"`
	SentAt *time.Time `json:"sent_at"`
}

// ListMessages returns a page of the messages of one SMS batch (群发), with their delivery status. A non-empty state
// filters them.
func (s *Service) ListMessages(ctx context.Context, m *model.Motion, runID string, state sms.State,
	offset, limit int) (page []Message, total int64, _ error) {
	db := s.DB.Read(ctx)
	if _, err := findRun(db, m, runID); err != nil {
		return nil, 0, err
	}
	all, err := sms.ListMessages(db, runID)
	if err != nil {
		return nil, 0, err
	}
	all = slices.DeleteFunc(all, func(message sms.Message) bool { return state != "" && message.State != state })
	if err := sortByDoor(db, m, runID, all); err != nil {
		return nil, 0, err
	}
	some := all[min(offset, len(all)):min(offset+limit, len(all))]
	votersOf, err := s.readVoters(db, m, some)
	if err != nil {
		return nil, 0, err
	}
	for _, message := range some {
		number, err := s.sender.RevealNumber(message)
		if err != nil {
			return nil, 0, err
		}
		row := Message{Phone: roster.MaskPhone(number), State: message.State, Cause: sms.CauseWords[message.Cause],
			Code: message.Code, SentAt: message.SentAt}
		for _, v := range votersOf[message.ID] {
			row.Homes = append(row.Homes, v.Label())
		}
		page = append(page, row)
	}
	return page, int64(len(all)), nil
}

const messagesByDoor = `SELECT v.message_id FROM sms_voters v
JOIN roll_voters r ON r.motion_id = ? AND r.id = v.voter_id
WHERE v.run_id = ? GROUP BY v.message_id ORDER BY MIN(r.position), v.message_id`

func sortByDoor(db *gorm.DB, m *model.Motion, runID string, messages []sms.Message) error {
	var ids []string
	if err := db.Raw(messagesByDoor, m.ID, runID).Scan(&ids).Error; err != nil {
		return fmt.Errorf("sort SMS by door: %w", err)
	}
	rank := make(map[string]int, len(ids))
	for i, id := range ids {
		rank[id] = i + 1
	}
	slices.SortStableFunc(messages, func(a, b sms.Message) int { return rank[a.ID] - rank[b.ID] })
	return nil
}

// Stop pauses the sending of an SMS batch (群发). It returns fault.ErrForbidden for the automatic SMS that tell owners
// that a paper ballot was entered for them. The clerk who entered a ballot must not be able to stop that notification.
func (s *Service) Stop(ctx context.Context, caller model.Caller, m *model.Motion, runID string) error {
	return s.changeRun(ctx, caller, m, runID, "pause_sms", s.sender.Stop)
}

// Resume continues sending an SMS batch (群发) that was stopped, for example by a clerk or because the provider refused
// it.
func (s *Service) Resume(ctx context.Context, caller model.Caller, m *model.Motion, runID string) error {
	return s.changeRun(ctx, caller, m, runID, "resume_sms", func(tx *gorm.DB, id string) error {
		c, err := s.readSettings(tx)
		if err != nil {
			return err
		}
		if !c.enabled {
			return errOff
		}
		return s.sender.Resume(tx, id)
	})
}

// Cancel abandons an SMS batch (群发). A new batch may then be sent to the numbers that it had not reached.
func (s *Service) Cancel(ctx context.Context, caller model.Caller, m *model.Motion, runID string) error {
	return s.changeRun(ctx, caller, m, runID, "cancel_sms", s.sender.Cancel)
}

func (s *Service) changeRun(ctx context.Context, caller model.Caller, m *model.Motion, runID, verb string,
	change func(tx *gorm.DB, runID string) error) error {
	return store.Perform(ctx, s.DB, func(tx *gorm.DB) error {
		run, err := findRun(tx, m, runID)
		if err != nil {
			return err
		}
		if run.IsAutomatic() { // The clerk who entered a paper must not be able to stop its owner from being notified.
			return fault.ErrForbidden
		}
		if err := change(tx, runID); err != nil {
			return err
		}
		detail := quantity.InstantWords(run.CreatedAt) + " 确认的" + KindWords[Kind(run.Kind)]
		return s.Audit.RecordOn(ctx, tx, caller, model.ConductMotions, m, verb, detail)
	})
}

func findRun(db *gorm.DB, m *model.Motion, id string) (*sms.Run, error) {
	run, err := sms.FindRun(db, id)
	if err == nil && run.MotionID != m.ID {
		return nil, fault.ErrNotFound
	}
	return run, err
}

const reachedVoters = `SELECT DISTINCT v.voter_id FROM sms_runs r JOIN sms_voters v ON v.run_id = r.id
JOIN sms_messages m ON m.id = v.message_id WHERE r.motion_id = ? AND m.state = ? AND r.kind <> 'entered'`

// Reached returns the ids of the voters to whom, according to a delivery receipt, an SMS notice or reminder of this
// vote was delivered.
func Reached(db *gorm.DB, motionID string) (map[string]bool, error) {
	return queryVoters(db, reachedVoters, motionID, sms.Delivered)
}

func queryVoters(db *gorm.DB, query string, args ...any) (map[string]bool, error) {
	ids, err := store.All[string](db, "the voters whom an SMS reached", query, args...)
	return slicex.Set(ids), err
}

// Sent is an SMS that was handed to the provider for a voter.
type Sent struct {
	VoterID string
	State   sms.State
	SentAt  time.Time
}

const sentToVoters = `SELECT v.voter_id, m.state, m.sent_at FROM sms_runs r JOIN sms_voters v ON v.run_id = r.id
JOIN sms_messages m ON m.id = v.message_id WHERE r.motion_id = ? AND m.sent_at IS NOT NULL AND m.state NOT IN (?, ?)
AND r.kind <> 'entered'`

// ListSent returns the SMS notices and reminders of a vote that were handed to the provider, with one entry per message
// and voter. It includes messages that could not be delivered, but not those that the provider rejected outright.
func ListSent(db *gorm.DB, motionID string) (sent []Sent, _ error) {
	return store.All[Sent](db, "the SMS of motion "+motionID, sentToVoters, motionID, sms.Queued, sms.Skipped)
}
