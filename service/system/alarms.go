package system

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/service/support/messages"
)

// Cause is why the administrator is called. It labels the metric.
type Cause string

// The causes of alarms.
const (
	BackupFailed       Cause = "backup_failed"
	BackupOld          Cause = "backup_old" // or gone
	BackupDamage       Cause = "backup_damage"
	BackupDisk         Cause = "backup_disk"
	BackupCopy         Cause = "backup_copy"
	CopyDisk           Cause = "copy_disk"
	FolderForeign      Cause = "backup_folder_foreign"
	CopyForeign        Cause = "backup_copy_foreign"
	DatabaseCapped     Cause = "database_connections"
	DataDisk           Cause = "data_disk"
	DataKey            Cause = "data_key"
	CopyUnmounted      Cause = "copy_unmounted"
	CertificateExpiry  Cause = "certificate_expiry"
	CertificateRefused Cause = "certificate_refused"
	CertificateRenewal Cause = "certificate_renewal"
	WechatMessages     Cause = "wechat_messages"
	WechatRefusal      Cause = "wechat"
	VoteHeld           Cause = "vote_held"
	SMSStopped         Cause = "sms_stopped"
	SMSFailing         Cause = "sms_failing"
	HolidaysMissing    Cause = "holidays_missing"
	CheckFailed        Cause = "check_failed"
)

// Causes lists all of them.
var Causes = []Cause{BackupFailed, BackupOld, BackupDamage, BackupDisk, BackupCopy, CopyDisk, DataDisk,
	FolderForeign, CopyForeign, DatabaseCapped, DataKey, CopyUnmounted,
	CertificateRenewal, WechatMessages, SMSFailing,
	CertificateExpiry, CertificateRefused, WechatRefusal, VoteHeld, SMSStopped, HolidaysMissing, CheckFailed}

// mayBeTransient are the causes that are raised only when two looks in a row find them.
var mayBeTransient = map[Cause]bool{BackupCopy: true, CertificateRefused: true, WechatRefusal: true, CheckFailed: true}

// sentOnChange are the causes that are sent again as soon as their text changes: a repair must not hide a loss.
var sentOnChange = map[Cause]bool{BackupDamage: true, FolderForeign: true, CopyForeign: true}

const alarmEvery = 24 * time.Hour

// alarm is the last alarm of a cause.
type alarm struct {
	Cause        Cause `gorm:"primaryKey"`
	RaisedAt     time.Time
	Text         string
	RobotAfter   *time.Time // nil once the robot has it
	RobotProblem string
}

// Watch raises the alarms of one process. It is not safe for concurrent use.
type Watch struct {
	*Service
	last     map[Cause]string
	office   string              // as last read
	failures map[Cause]int       // to store an alarm, in a row
	sentAt   map[Cause]time.Time // to the robot, without the database
}

// NewWatch returns a watch that has seen nothing yet.
func (s *Service) NewWatch() *Watch {
	return &Watch{Service: s, failures: map[Cause]int{}, sentAt: map[Cause]time.Time{}}
}

// RaiseAlarms checks the system and returns what is wrong, also with an error. Each cause reaches the
// administrators' inboxes and the robot once in 24 hours, from the replica that finds it first.
func (w *Watch) RaiseAlarms(ctx context.Context) (active map[Cause]string, err error) {
	active = map[Cause]string{}
	for _, c := range w.runChecks(ctx, true) {
		maps.Copy(active, c.alarms)
	}
	if ctx.Err() != nil {
		return w.last, ctx.Err()
	}
	// Before the setup there is nobody to tell, and nothing to lose.
	if code, err := w.SetupCode(ctx); err == nil && code != "" {
		return active, nil
	}
	division, _, err := w.County.Show(ctx)
	if err == nil {
		w.office = division.Operator()
	}
	for _, cause := range Causes {
		if active[cause] != "" && (!mayBeTransient[cause] || w.last[cause] != "") {
			a := alarm{Cause: cause, RaisedAt: store.Millisecond(w.Now()), Text: store.FitColumn(active[cause], 400)}
			err = errors.Join(err, w.raiseAlarm(ctx, a))
		}
	}
	w.last = active
	err = errors.Join(err, w.queueDailyLine(ctx, len(active)))
	return active, errors.Join(err, w.sendPending(ctx))
}

// raiseAlarm stores an alarm. A database that is full or gone cannot; then each replica tells the robot itself.
func (w *Watch) raiseAlarm(ctx context.Context, a alarm) error {
	if w.Robot.Webhook != "" && a.RaisedAt.Sub(w.sentAt[a.Cause]) >= alarmEvery {
		a.RobotAfter = &a.RaisedAt
	}
	err := w.storeAlarmOnce(ctx, a, a.RaisedAt.Add(time.Millisecond-alarmEvery))
	if w.failures[a.Cause]++; err == nil {
		w.failures[a.Cause] = 0
	}
	if w.failures[a.Cause] < 2 || a.RobotAfter == nil {
		return err
	}
	sendErr := w.Robot.Send(ctx, formatForRobot(w.office, a))
	if sendErr == nil {
		w.sentAt[a.Cause] = a.RaisedAt
	}
	return errors.Join(err, sendErr)
}

// storeAlarmOnce stores an alarm, unless its cause was stored at or after since.
func (s *Service) storeAlarmOnce(ctx context.Context, a alarm, since time.Time) error {
	ctx, cancel := context.WithTimeout(ctx, 20*time.Second) // on a full disk MySQL waits instead of failing
	defer cancel()
	var last alarm
	if err := s.DB.Read(ctx).Raw("SELECT * FROM alarms WHERE cause = ?", a.Cause).Scan(&last).Error; err != nil {
		return fmt.Errorf("read the last alarm: %w", err)
	}
	isNews := sentOnChange[a.Cause] && a.Text != last.Text
	// A clock that was set back silences nothing.
	if !isNews && !last.RaisedAt.Before(since) && last.RaisedAt.Sub(a.RaisedAt) < alarmEvery {
		return nil
	}
	if a.Cause != dailyLine {
		slog.WarnContext(ctx, "alarm", "cause", a.Cause, "text", a.Text)
	}
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		if last.Cause != "" {
			err := tx.Exec("DELETE FROM alarms WHERE cause = ? AND raised_at = ?", a.Cause, last.RaisedAt.UTC()).Error
			if err != nil {
				return fmt.Errorf("replace the last alarm: %w", err)
			}
		}
		if isFirst, err := store.InsertNew(tx, &a); err != nil || !isFirst || a.Cause == dailyLine {
			return err
		}
		return messages.NotifyAdministrators(tx, messages.Notification{Kind: "system_alarm", AboutType: "system",
			AboutID: string(a.Cause), Text: "系统告警：" + a.Text, PushText: "系统告警，请查看系统状态"}, a.RaisedAt)
	})
}
