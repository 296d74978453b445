package voting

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
	"gongdi/model/rule/way"
	"gongdi/service/registry"
	"gongdi/service/voting/motion"
)

// Extend postpones the close of voting (延期), and moves the end of counting with it. Counting lasts at least the usual
// number of working days after the new close.
//
// A vote can be extended while it is scheduled or open. A willingness poll (意愿征询) that missed its quorum can also be
// extended after voting has closed, as long as it is still being counted.
//
// A vote whose final result is on hold (暂缓封存) can be extended before or after the close, but only by the street office.
// Doing so lifts the hold. Extend refuses if the hold is there because an owner denies having cast a ballot (否认).
func (s *Service) Extend(ctx context.Context, caller model.Caller, id string, closesAt time.Time,
	reason string) (*model.Motion, error) {
	closesAt = store.Millisecond(closesAt)
	if !closesAt.Before(latest) {
		return nil, fault.InvalidField("body.closes_at", "年份不对")
	}
	if err := s.DetectOutage(ctx); err != nil {
		return nil, err
	}
	return s.ChangeMotion(ctx, id, func(tx *gorm.DB, m *model.Motion) error {
		if err := s.mayExtend(tx, caller, m, closesAt, reason); err != nil {
			return err
		}
		before, held := m.ClosesAt, m.HoldReason != ""
		m.ClosesAt = closesAt
		m.CountUntil = closesAt.Add(m.CountDue().Sub(before))
		m.UpdatedAt = s.Now()
		m.PostponedFrom = nil
		m.Ticks = m.Ticks.With(way.EnterPapers, nil) // Papers can be handed in again.
		m.SetHold(nil)
		if err := s.allowWorkingDays(tx, m); err != nil {
			return err
		}
		if err := errors.Join(motion.Save(tx, m), s.UpdateQuestionnaire(tx, m)); err != nil {
			return err
		}
		if err := s.followExtension(tx, m, held, reason); err != nil {
			return err
		}
		detail := before.Format(time.RFC3339Nano) + " " + closesAt.Format(time.RFC3339Nano)
		return s.RecordEvent(ctx, tx, caller, m, model.MotionEvent{Kind: model.EventExtended, Reason: reason, Detail: detail})
	})
}

// followExtension updates paper forms and notifies residents after a vote's closing time was postponed. In a
// willingness poll (意愿征询), it accepts the paper forms that were waiting for proof that they had arrived before the old
// closing time.
//
// wasHeld says that the vote's result was on hold (暂缓封存) before the extension. If it is true, all voters are notified.
// If it is false and the vote is a poll that has opened, the homes that have not answered are notified. In other cases
// nobody is.
func (s *Service) followExtension(tx *gorm.DB, m *model.Motion, wasHeld bool, reason string) error {
	if !m.IsOwnersVote() {
		if err := s.Ballots.AdmitUnlogged(tx, m); err != nil {
			return err
		}
	}
	switch {
	case wasHeld:
		return s.notifyOfDecision(tx, m, "投票时间延长了", reason)
	case !m.IsOwnersVote() && !s.Now().Before(m.OpensAt):
		return s.notifyOfExtension(tx, m)
	}
	return nil
}

func (s *Service) mayExtend(tx *gorm.DB, caller model.Caller, m *model.Motion, closesAt time.Time,
	reason string) error {
	if m.HoldReason != "" {
		if err := mayDecideHold(caller, m, reason); err != nil {
			return err
		}
	} else if status := m.StatusAt(s.Now()); status != model.StatusScheduled && status != model.StatusOpen {
		if err := s.checkReopening(tx, m); err != nil {
			return err
		}
	}
	switch {
	case !closesAt.After(m.ClosesAt):
		return fault.InvalidField("body.closes_at", "延期后的截止时间应晚于原截止时间")
	case !closesAt.After(s.Now()):
		return fault.InvalidField("body.closes_at", "延期后的截止时间应晚于现在")
	}
	return nil
}

// Cancel ends a published motion without a result (取消). SendReminders later notifies the residents.
func (s *Service) Cancel(ctx context.Context, caller model.Caller, id, reason string) (*model.Motion, error) {
	return s.ForceChange(ctx, id, func(tx *gorm.DB, m *model.Motion) error {
		return s.cancelMotion(ctx, tx, caller, m, reason)
	})
}

func (s *Service) cancelMotion(ctx context.Context, tx *gorm.DB, caller model.Caller, m *model.Motion,
	reason string) error {
	now := s.Now()
	if err := motion.CheckRunning(m, now); err != nil {
		return err
	}
	m.Stage, m.CancelledAt, m.CancelReason, m.UpdatedAt = model.StageCancelled, &now, reason, now
	m.SetHold(nil)
	if err := s.saveOutcome(tx, m); err != nil {
		return err
	}
	if err := s.Notices.CleanUpUnserved(tx, m); err != nil {
		return err
	}
	if err := errors.Join(s.UpdateQuestionnaire(tx, m), registry.ForgetFormerNames(tx, m.ID)); err != nil {
		return err
	}
	return s.RecordEvent(ctx, tx, caller, m, model.MotionEvent{Kind: model.EventCancelled, Reason: reason})
}

// readExtension parses the old and the new closing time from the detail of an extension event.
func readExtension(detail string) (from, to time.Time, err error) {
	before, after, _ := strings.Cut(detail, " ")
	if from, err = time.Parse(time.RFC3339Nano, before); err == nil {
		to, err = time.Parse(time.RFC3339Nano, after)
	}
	if err != nil {
		return from, to, fmt.Errorf("read extension %q: %w", detail, err)
	}
	return from, to, nil
}
