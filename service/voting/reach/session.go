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

// sessionLength is how long one stated purpose opens numbers: half a working day.
const sessionLength = 4 * time.Hour

// ErrPurposeNeeded refuses a number to whoever has no running session for this vote.
var ErrPurposeNeeded = fault.New(fault.Conflict, "call_purpose_needed", "拨打尚未开始，或者已满 4 小时，请重新开始拨打")

// checkCallable allows calls from publication until casting stops.
func checkCallable(m *model.Motion, now time.Time) error {
	switch m.StatusAt(now) {
	case model.StatusScheduled, model.StatusOpen:
		return nil
	case model.StatusDraft:
		return motion.ErrNotPublished
	default:
		return motion.WhyNotOpen(m)
	}
}

// StartSession records why the caller will open the numbers of a vote. It replaces their earlier purpose.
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

// EndSession ends the caller's purpose and returns the number on their screen to the list.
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
	if err := tx.Exec("UPDATE call_sessions SET ends_at = ?"+runningSession, now, m.ID, caller.ID, now).Error; err != nil {
		return fmt.Errorf("stop calling for motion %s: %w", m.ID, err)
	}
	return nil
}

func (s *Service) findSession(db *gorm.DB, caller model.Caller, m *model.Motion) (*model.CallSession, error) {
	session, err := store.One[model.CallSession](db, "call session", "SELECT * FROM call_sessions"+runningSession,
		m.ID, caller.ID, s.Now())
	if errors.Is(err, fault.ErrNotFound) {
		return nil, ErrPurposeNeeded
	}
	return session, err
}

// lockList makes the clerks of one vote take turns. It holds their sessions, because ballots wait for the motion's row.
func (s *Service) lockList(tx *gorm.DB, m *model.Motion) error {
	return s.DB.HoldRows(tx, "call_sessions", "motion_id = ?", m.ID)
}

// lockSession is lockList for what needs the caller's running session.
func (s *Service) lockSession(tx *gorm.DB, caller model.Caller, m *model.Motion) (*model.CallSession, error) {
	if err := checkCallable(m, s.Now()); err != nil {
		return nil, err
	}
	if err := s.lockList(tx, m); err != nil {
		return nil, err
	}
	return s.findSession(tx, caller, m)
}

// EraseSessions erases stated purposes; the audit log has its own copy.
var EraseSessions = store.DeleteRows("call_sessions")
