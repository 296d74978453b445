package reach

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/voting/motion"
)

// sessionLength is how long a clerk may see phone numbers after stating a purpose: half a working day.
const sessionLength = 4 * time.Hour

// ErrPurposeNeeded is returned when a clerk requests a voter's phone number without having started a session of
// reminder calls (电话提醒) for this vote, or after the session has expired.
var ErrPurposeNeeded = fault.New(fault.Conflict, "call_purpose_needed", "拨打尚未开始，或者已满 4 小时，请重新开始拨打")

// checkCallable returns an error unless reminder calls are allowed, which is while a published vote is waiting to open
// or is open. They are not allowed while voting is paused.
func checkCallable(m *model.Motion, now time.Time) error {
	switch m.StatusAt(now) {
	case model.StatusScheduled, model.StatusOpen:
		return nil
	case model.StatusDraft:
		return motion.ErrNotPublished
	default:
		return motion.NotOpenError(m)
	}
}

// StartSession starts a session of reminder calls (电话提醒), recording the purpose for which the caller will see a vote's
// phone numbers. It replaces the caller's earlier session for this vote.
func (s *Service) StartSession(ctx context.Context, caller model.Caller, m *model.Motion, purpose string) error {
	if purpose = strings.TrimSpace(purpose); purpose == "" {
		return fault.InvalidField("body.purpose", "请填写用途")
	}
	if err := checkCallable(m, s.Now()); err != nil {
		return err
	}
	return store.Perform(ctx, s.DB, func(tx *gorm.DB) error {
		if err := s.expireSessions(tx, caller, m); err != nil {
			return err
		}
		session := model.CallSession{ID: store.NewID(), MotionID: m.ID, StaffID: caller.ID, Purpose: purpose,
			EndsAt: s.Now().Add(sessionLength)}
		if err := tx.Create(&session).Error; err != nil {
			return fmt.Errorf("start calling for motion %s: %w", m.ID, err)
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.RevealPerson, m, "start_calls", purpose)
	})
}

// EndSession ends a clerk's session of telephone reminders (电话提醒) for a vote. The phone number that the clerk was being
// shown goes back on the call list, for somebody else to call.
func (s *Service) EndSession(ctx context.Context, caller model.Caller, m *model.Motion) error {
	return store.Perform(ctx, s.DB, func(tx *gorm.DB) error {
		if err := s.expireSessions(tx, caller, m); err != nil {
			return err
		}
		return dropOpenCall(tx, caller, m)
	})
}

const runningSession = " WHERE motion_id = ? AND staff_id = ? AND ends_at > ?"

func (s *Service) expireSessions(tx *gorm.DB, caller model.Caller, m *model.Motion) error {
	now := s.Now()
	return store.Exec(tx, "stop calling for motion "+m.ID, "UPDATE call_sessions SET ends_at = ?"+runningSession, now,
		m.ID, caller.ID, now)
}

func (s *Service) findSession(db *gorm.DB, caller model.Caller, m *model.Motion) (*model.CallSession, error) {
	session, err := store.One[model.CallSession](db, "call session", "SELECT * FROM call_sessions"+runningSession,
		m.ID, caller.ID, s.Now())
	if errors.Is(err, fault.ErrNotFound) {
		return nil, ErrPurposeNeeded
	}
	return session, err
}

// lockList serialises the clerks who work on one vote's call list. It locks the call sessions rather than the motion's
// row, which would block ballots.
func (s *Service) lockList(tx *gorm.DB, m *model.Motion) error {
	return s.DB.LockRows(tx, "call_sessions", "motion_id = ?", m.ID)
}

// lockSession locks a vote's telephone reminder list (电话提醒), and returns the clerk's current calling session. It
// returns ErrPurposeNeeded if the clerk has none.
func (s *Service) lockSession(tx *gorm.DB, caller model.Caller, m *model.Motion) (*model.CallSession, error) {
	if err := checkCallable(m, s.Now()); err != nil {
		return nil, err
	}
	if err := s.lockList(tx, m); err != nil {
		return nil, err
	}
	return s.findSession(tx, caller, m)
}

// EraseSessions deletes the sessions in which clerks telephoned voters to remind them (电话提醒). The purpose that the
// clerk stated for a session is deleted with it, but the audit log has its own copy.
var EraseSessions = store.DeleteRows("call_sessions")
