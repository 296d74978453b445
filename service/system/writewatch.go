package system

import (
	"context"
	"fmt"
	"log/slog"
	"time"

	"golang.org/x/time/rate"

	"gongdi/internal/robot"
	"gongdi/internal/store"
	"gongdi/model/quantity"
)

// DatabaseUnwritable is the alarm cause for a database that accepts no writes. It is not in Causes, because WriteWatch
// raises it separately from the checks that need the database.
const DatabaseUnwritable Cause = "database_unwritable"

// writeGrace is how long database writes may fail before an alarm is raised, so that a failover causes none.
const writeGrace = 15 * time.Second

// WriteAlarm notifies the group chat robot (群机器人) when the database accepts no writes. Its state is in memory, so each
// replica sends its own alarm. It is not safe for concurrent use.
type WriteAlarm struct {
	robot  robot.Robot
	office string
	since  time.Time     // time of the first of the consecutive failures
	due    time.Time     // when the next message is due
	raised bool          // an alarm was raised for the current failures
	budget *rate.Limiter // stops an unstable database from flooding the group chat
}

// NewWriteAlarm returns an alarm that has seen no failure.
func NewWriteAlarm(to robot.Robot) *WriteAlarm {
	return &WriteAlarm{robot: to, budget: rate.NewLimiter(rate.Every(time.Hour), 5)}
}

// NoteFailure records a failed database write. It raises the alarm once writes have failed for writeGrace, and again
// each day. A rate limit may delay the alarm.
func (a *WriteAlarm) NoteFailure(ctx context.Context, now time.Time, failure error) {
	if a.since.IsZero() {
		a.since = now
		a.due = now.Add(writeGrace)
	}
	if now.Before(a.due) || a.budget.TokensAt(now) < 1 {
		return
	}
	a.raised = true
	text := describeWriteFailure(failure)
	slog.ErrorContext(ctx, "alarm", "cause", DatabaseUnwritable, "text", text, "error", failure)
	a.due = now.Add(time.Minute)
	if a.sendText(ctx, text+"\n"+quantity.InstantWords(a.since)+" 起，排除故障后自动恢复。") {
		a.budget.AllowN(now, 1)
		a.due = now.Add(alarmEvery)
	}
}

// NoteRecovery resets the alarm and, if it was raised, notifies the group chat robot that the database has recovered.
func (a *WriteAlarm) NoteRecovery(ctx context.Context, now time.Time) {
	if a.raised {
		a.sendText(ctx, a.describeRecovery(now))
	}
	a.reset()
}

func (a *WriteAlarm) reset() {
	a.since = time.Time{}
	a.raised = false
}

func (a *WriteAlarm) describeRecovery(now time.Time) string {
	return fmt.Sprintf("数据库已恢复写入。%s 至 %s 不能投票和保存，请通知街道查看进行中的表决是否需要延长",
		quantity.InstantWords(a.since), quantity.InstantWords(now))
}

// sendText sends a text to the group chat robot. It returns false only if a robot is configured and did not accept the
// text.
func (a *WriteAlarm) sendText(ctx context.Context, text string) bool {
	if a.robot.Webhook == "" {
		return true
	}
	err := a.robot.Send(ctx, "【共缔】"+a.office+"\n"+text)
	if err != nil {
		slog.ErrorContext(ctx, "the group robot was not told of the database", "error", err)
	}
	return err == nil
}

// WriteWatch detects a database that accepts no writes, even while the system is idle. It is not safe for concurrent
// use.
type WriteWatch struct {
	service *Service
	alarm   *WriteAlarm
}

// NewWriteWatch returns a WriteWatch with no recorded failures.
func (s *Service) NewWriteWatch() *WriteWatch {
	return &WriteWatch{service: s, alarm: NewWriteAlarm(s.Robot)}
}

// ProbeDatabase tries one database write, and raises or clears the alarm that the database is unwritable. The message
// that it has recovered is stored in the database. The administrators' inboxes and the group chat robot therefore get
// it once, however many replicas run.
func (w *WriteWatch) ProbeDatabase(ctx context.Context) (writable bool, err error) {
	s := w.service
	if failure := s.DB.ProbeWrite(ctx); failure != nil {
		if ctx.Err() == nil {
			w.alarm.NoteFailure(ctx, s.Now(), failure)
		}
		return false, failure
	}
	ctx, cancel := context.WithTimeout(ctx, 20*time.Second)
	defer cancel()
	if w.alarm.raised {
		now := store.Millisecond(s.Now())
		end := alarm{Cause: DatabaseUnwritable, RaisedAt: now, Text: w.alarm.describeRecovery(now), RobotAfter: &now}
		if err := s.storeAlarmOnce(ctx, end, w.alarm.since); err != nil {
			return true, err
		}
	}
	w.alarm.reset()
	division, _, err := s.County.Show(ctx)
	if err == nil {
		w.alarm.office = division.Operator()
	}
	return true, err
}
