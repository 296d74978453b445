package voting

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/support/access"
	"gongdi/service/support/identity"
	"gongdi/service/support/messages"
	"gongdi/service/voting/ballot"
	"gongdi/service/voting/motion"
)

// Errors for decisions on a vote that is on hold (暂缓封存).
var (
	ErrNotHeld      = fault.New(fault.Conflict, "motion_not_held", "这项表决没有暂缓封存")
	ErrHoldByStreet = fault.New(fault.Forbidden, "hold_by_street", "暂缓封存的表决须由街道处理")
)

// HoldWords maps each reason for putting a vote on hold (暂缓封存) to its Chinese label.
var HoldWords = map[model.HoldReason]string{
	model.HoldRestored: "系统从备份恢复", model.HoldOutage: "服务中断", model.HoldEvidenceBroken: "记录未通过校验",
	model.HoldDenialOpen: "业主否认的票尚未核实",
}

// holdMessages maps each reason for delaying a vote's final result (暂缓封存) to the two lines of the message sent to
// residents. The motion's title is appended to the first line.
var holdMessages = map[model.HoldReason][2]string{
	model.HoldRestored:       {"系统出过故障，请看您家的票还在不在", "不在的，截止以前请重新投。已经截止的，等街道通知。"},
	model.HoldOutage:         {"系统停过一段时间，投票结果晚些再出", "还没投的，截止以前还可以投。已经截止的，等街道通知。"},
	model.HoldEvidenceBroken: {"有投票记录需要核查，结果晚些再出", "您不用做什么。如果要您重新投，会再通知。"},
	model.HoldDenialOpen:     {"有纸质票需要核实，结果晚些再出", "您不用做什么。核实完、票都数完，就出结果。"},
}

// placeHold postpones the finalising of a published vote's result (暂缓封存). It records an event that is printed in the
// result, and notifies the voters. It does not postpone if the result is already final, the vote was cancelled, or the
// hold is redundant (see hadHold).
//
// The motion stores only one hold, so a new hold normally overwrites the previous hold. A hold caused by restoring a
// backup is overwritten only by a hold from another restore.
func (s *Service) placeHold(ctx context.Context, id string, hold model.Hold) (*model.Motion, error) {
	hold.From, hold.Until = store.Millisecond(hold.From), store.Millisecond(hold.Until)
	return s.ForceChange(ctx, id, func(tx *gorm.DB, m *model.Motion) error {
		if m.Stage != model.StagePublished {
			return nil
		}
		m.PausedUntil = nil // An attempt to close early has failed.
		if known, err := hadHold(tx, m, hold); err != nil || known {
			return errors.Join(err, motion.Save(tx, m))
		}
		if m.HoldReason != model.HoldRestored || hold.Reason == model.HoldRestored {
			m.SetHold(&hold)
		}
		m.UpdatedAt = s.Now()
		slog.WarnContext(ctx, "a vote is put on hold", "motion", id, "reason", hold.Reason)
		return errors.Join(
			motion.Save(tx, m),
			s.RecordEvent(ctx, tx, identity.Console, m, model.MotionEvent{Kind: model.EventHeld, Detail: hold.Detail()}),
			s.notifyOfHold(tx, m, hold.Reason),
		)
	})
}

func (s *Service) notifyOfHold(tx *gorm.DB, m *model.Motion, reason model.HoldReason) error {
	words := holdMessages[reason]
	return s.notifyVoters(tx, m, messages.Notification{Kind: "motion_held", AboutType: "motion", AboutID: m.ID,
		PushText: words[0], Text: words[0] + "：" + m.Title + "\n" + words[1]})
}

// hadHold reports whether placing hold on the vote m would be redundant. A hold keeps a vote's result from becoming
// final (暂缓封存).
//
// A hold for a server outage or a restored backup is redundant if the motion's events already record that incident, for
// example because another replica was faster. A hold for a failed integrity check is redundant if m is already on hold
// for any reason, because the check runs again when the result is finalised.
func hadHold(tx *gorm.DB, m *model.Motion, hold model.Hold) (bool, error) {
	if hold.Reason == model.HoldEvidenceBroken {
		return m.HoldReason != "", nil
	}
	history, err := motion.ReadHistory(tx, m.ID)
	for _, e := range history.Events {
		if had, ok := model.ParseHold(e.Detail); ok && had.Reason == hold.Reason && had.From.Equal(hold.From) {
			return true, nil
		}
	}
	return false, err
}

func (s *Service) notifyVoters(tx *gorm.DB, m *model.Motion, n messages.Notification) error {
	_, err := s.notifyResidents(tx, m, model.RemindOpened, false, n, s.Now())
	return err
}

// notifyResidents sends n to the residents who get reminders of the given kind, and returns their number. If onlySilent
// is true, homes that have already taken part are skipped.
func (s *Service) notifyResidents(tx *gorm.DB, m *model.Motion, kind model.ReminderKind, onlySilent bool,
	n messages.Notification, now time.Time) (told int, _ error) {
	for last := ""; ; {
		residents, err := s.Authority.ResidentsToNotify(tx, m, kind, onlySilent, last, notifyBatchSize)
		if err != nil {
			return told, err
		}
		told += len(residents)
		if err := messages.Send(tx, residents, n, now); err != nil || len(residents) < notifyBatchSize {
			return told, err
		}
		last = residents[len(residents)-1]
	}
}

// holdIfBroken returns the given error from an attempt to seal. If that error is ErrEvidenceBroken, it first suspends
// the sealing of the motion (暂缓封存).
func (s *Service) holdIfBroken(ctx context.Context, id string, failure error) error {
	if !errors.Is(failure, motion.ErrEvidenceBroken) {
		return failure
	}
	now := s.Now()
	hold := model.Hold{Reason: model.HoldEvidenceBroken, From: now, Until: now}
	apart, cancel := detachContext(ctx)
	defer cancel()
	if _, err := s.placeHold(apart, id, hold); err != nil {
		return err
	}
	return failure
}

// mayDecideHold checks that the caller may decide how to continue a vote whose sealing is suspended (暂缓封存): the caller
// must be the street office and give a reason. It returns ErrNotHeld if the vote is not suspended, and ErrDenialOpen if
// it waits for an owner's denial of a ballot (否认) to be decided.
func mayDecideHold(caller model.Caller, m *model.Motion, reason string) error {
	switch {
	case m.HoldReason == "":
		return ErrNotHeld
	case m.HoldReason == model.HoldDenialOpen:
		return motion.ErrDenialOpen
	case caller.Role != model.RoleStreet:
		return ErrHoldByStreet
	case strings.TrimSpace(reason) == "":
		return fault.InvalidField("body.reason", "处理暂缓封存的表决须说明理由")
	}
	return nil
}

// replicaSkew is how far another replica's clock may be ahead.
const replicaSkew = time.Minute

// endHold ends the suspension that kept a vote's result from being finalised (暂缓封存). The vote's dates stay the same,
// except that a counting deadline (CountUntil) that has already passed is moved to now, or to just after the last
// ballot if that is later.
func (s *Service) endHold(tx *gorm.DB, m *model.Motion) error {
	now := s.Now()
	m.SetHold(nil)
	if m.UpdatedAt = now; now.Before(m.CountUntil) {
		return nil
	}
	m.PostponedFrom = new(m.CountDue())
	last, err := ballot.LastCastAt(tx, m.ID, now.Add(replicaSkew))
	if m.CountUntil = now; !last.Before(now) { // Counting must end after the last ballot.
		m.CountUntil = last.Add(time.Millisecond)
	}
	return err
}

// Resume lifts the suspension that kept a vote's result from becoming final (暂缓封存), and leaves the voting period
// unchanged (按原定时间继续). If the counting period is already over, the result is finalised at once, unless a matter
// is open. Only the street office may resume, and it must give a reason.
//
// It returns ErrNotHeld if the vote is not suspended, and ErrDenialOpen if the suspension is for an owner's denial of a
// ballot (否认).
func (s *Service) Resume(ctx context.Context, caller model.Caller, id, reason string) (*model.Motion, error) {
	if err := s.DetectOutage(ctx); err != nil {
		return nil, err
	}
	return s.ChangeMotion(ctx, id, func(tx *gorm.DB, m *model.Motion) error {
		if err := mayDecideHold(caller, m, reason); err != nil {
			return err
		}
		if err := s.endHold(tx, m); err != nil {
			return err
		}
		return errors.Join(
			motion.Save(tx, m),
			s.RecordEvent(ctx, tx, caller, m, model.MotionEvent{Kind: model.EventResumed, Reason: reason}),
			s.notifyOfDecision(tx, m, "投票照原来的时间进行", reason),
		)
	})
}

// notifyOfDecision tells the voters how the street office decided to continue a vote that was on hold (暂缓封存), for
// example after a server outage. Before the vote's closing time, the message asks them to check their ballot and to
// vote if it is missing. After that time, it says that the ballots already received will be counted.
func (s *Service) notifyOfDecision(tx *gorm.DB, m *model.Motion, decision, reason string) error {
	n := newReminder(m, model.RemindOpened)
	n.PushText = decision + "，请看您家的票在不在"
	n.Text = n.PushText + "：" + m.Title + "\n不在的请投一次，" + quantity.InstantWords(m.ClosesAt) + "截止。理由：" + reason
	if !s.Now().Before(m.ClosesAt) {
		n = messages.Notification{Kind: "motion_resumed", AboutType: "motion", AboutID: m.ID, PushText: "投票不再延长"}
		n.Text = n.PushText + "，按已经收到的票计算：" + m.Title + "\n理由：" + reason
	}
	return s.notifyVoters(tx, m, n)
}

// HoldReport contains the information that the street office needs to decide on a vote that is on hold (暂缓封存).
type HoldReport struct {
	Holds    []model.Hold // The holds recorded in the motion's events, oldest first.
	Mismatch Mismatch
	Voided   int // The number of ballots voided so far.
}

// ReportHold explains why a vote's final result is being delayed (on hold, 暂缓封存). It returns the delays recorded in the
// motion's events, and the records that currently fail the integrity check. It changes nothing, and returns ErrNotHeld
// if the motion is not on hold.
func (s *Service) ReportHold(ctx context.Context, id string) (report HoldReport, err error) {
	err = s.DB.ReadSnapshot(ctx, func(db *gorm.DB) error {
		m, err := motion.Read(db, id)
		if err != nil {
			return err
		}
		if m.HoldReason == "" {
			return ErrNotHeld
		}
		history, err := motion.ReadHistory(db, id)
		if err != nil {
			return err
		}
		report = HoldReport{Voided: len(history.Voided)}
		for _, e := range history.Events {
			if hold, ok := model.ParseHold(e.Detail); ok {
				report.Holds = append(report.Holds, hold)
			}
		}
		r, err := readRecords(db, id)
		if err == nil {
			report.Mismatch, err = s.findMismatch(db, m, r)
		}
		return err
	})
	return report, err
}

// holdable is the SQL condition for the published, unsealed votes outside the practice estate (体验小区). It is used to
// choose the votes to put on hold (暂缓封存) after an outage or a restore, and to count the votes on hold. The practice
// estate is left out because it has no street office to lift a hold.
const holdable = "stage = 'published' AND area_code NOT" + access.InPractice

// HoldRestored suspends the sealing (暂缓封存) of the published, unsealed votes after the database was restored from a
// backup made at backedUpAt, and returns those votes. The practice estate (体验小区) is skipped.
func (s *Service) HoldRestored(ctx context.Context, backedUpAt time.Time) ([]*model.Motion, error) {
	const unsealed = "SELECT id FROM motions WHERE " + holdable + " ORDER BY closes_at, id"
	var ids []string
	if err := s.DB.Read(ctx).Raw(unsealed).Scan(&ids).Error; err != nil {
		return nil, fmt.Errorf("find the unsealed votes: %w", err)
	}
	hold := model.Hold{Reason: model.HoldRestored, From: backedUpAt, Until: s.Now()}
	held := make([]*model.Motion, 0, len(ids))
	for _, id := range ids {
		m, err := s.placeHold(ctx, id, hold)
		if err != nil {
			return held, err
		}
		held = append(held, m)
	}
	// Update the heartbeat, so that the time since the backup does not also count as an outage.
	return held, s.storeHeartbeat(ctx, hold.Until)
}

// CountHolds returns the number of votes whose sealing is suspended (暂缓封存), by reason. The practice estate (体验小区) is
// not counted.
func CountHolds(db *gorm.DB) (map[model.HoldReason]int, error) {
	var reasons []model.HoldReason
	err := db.Raw("SELECT hold_reason FROM motions WHERE hold_reason > '' AND " + holdable).Scan(&reasons).Error
	if err != nil {
		return nil, fmt.Errorf("count the votes on hold: %w", err)
	}
	counts := map[model.HoldReason]int{}
	for _, reason := range reasons {
		counts[reason]++
	}
	return counts, nil
}
