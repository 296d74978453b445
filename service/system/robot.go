package system

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/robot"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/support/audit"
)

// ErrNoRobot is returned by TestRobot when no group chat robot (群机器人) is configured.
var ErrNoRobot = fault.New(fault.Conflict, "robot_unset", "未配置群机器人，"+askInstaller)

// robotRetry is the delay before resending to the group chat robot. It exceeds the ten minutes for which DingTalk
// blocks a robot that sent too much.
const robotRetry = 11 * time.Minute

// formatForRobot returns an alarm's text for the group chat robot. It always contains 共缔, which serves as DingTalk's
// keyword.
func formatForRobot(office string, a alarm) string {
	return fmt.Sprintf("【共缔】%s\n%s\n%s，详见工作台“系统状态”。", office, a.Text, quantity.InstantWords(a.RaisedAt))
}

// sendPending sends undelivered alarms of the last 24 hours to the group chat robot (群机器人). After a failed attempt, an
// alarm waits for robotRetry.
func (w *Watch) sendPending(ctx context.Context) error {
	if w.Robot.Webhook == "" {
		return nil
	}
	var pending []alarm
	now := store.Millisecond(w.Now())
	err := w.DB.Read(ctx).Raw("SELECT * FROM alarms WHERE robot_after <= ? AND raised_at > ? ORDER BY raised_at, cause",
		now, now.Add(-alarmEvery)).Scan(&pending).Error
	for _, a := range pending {
		err = errors.Join(err, w.sendAlarm(ctx, a, now))
	}
	return err
}

func (w *Watch) sendAlarm(ctx context.Context, a alarm, now time.Time) error {
	var won bool
	err := store.Tx(ctx, w.DB, func(tx *gorm.DB) error {
		taken := tx.Exec("UPDATE alarms SET robot_after = ? WHERE cause = ? AND robot_after <= ?", now.Add(robotRetry),
			a.Cause, now)
		won = taken.RowsAffected == 1
		return taken.Error
	})
	if err != nil || !won {
		return err
	}
	// Finish even if the server stops, so that nothing is sent twice.
	failure := w.Robot.Send(context.WithoutCancel(ctx), formatForRobot(w.office, a))
	noting, cancel := audit.WithoutCancel(ctx)
	defer cancel()
	return errors.Join(failure, store.Tx(noting, w.DB, func(tx *gorm.DB) error {
		if failure != nil {
			return tx.Exec("UPDATE alarms SET robot_problem = ? WHERE cause = ?", failure.Error(), a.Cause).Error
		}
		if err := tx.Exec("UPDATE alarms SET robot_after = NULL WHERE cause = ?", a.Cause).Error; err != nil {
			return err
		}
		return clearRobotProblem(tx)
	}))
}

func clearRobotProblem(tx *gorm.DB) error {
	return tx.Exec("UPDATE alarms SET robot_problem = '' WHERE robot_problem <> ''").Error
}

// StartAlarm notifies the group chat robot (群机器人) when the server cannot start because its database does not respond.
type StartAlarm struct {
	robot robot.Robot
	due   time.Time
}

// NewStartAlarm returns a StartAlarm that allows the database five minutes to come up.
func NewStartAlarm(to robot.Robot, now time.Time) *StartAlarm {
	return &StartAlarm{robot: to, due: now.Add(5 * time.Minute)}
}

// RaiseIfDue sends the alarm if it is due, at most once a day. Call it repeatedly while the server waits for the
// database.
func (a *StartAlarm) RaiseIfDue(ctx context.Context, now time.Time) {
	if a.robot.Webhook == "" || now.Before(a.due) {
		return
	}
	a.due = now.Add(alarmEvery)
	if err := a.robot.Send(ctx, "【共缔】无法连接数据库，服务未能启动，居民无法访问\n"+quantity.InstantWords(now)); err != nil {
		slog.ErrorContext(ctx, "the group robot was not told of the missing database", "error", err)
		a.due = now.Add(robotRetry)
	}
}

// TestRobot sends a test message through the group chat robot (群机器人). If that fails, the error explains why.
func (s *Service) TestRobot(ctx context.Context, caller model.Caller) error {
	if s.Robot.Webhook == "" {
		return ErrNoRobot
	}
	division, _, err := s.County.Show(ctx)
	if err != nil {
		return err
	}
	test := alarm{Text: "这是一条测试消息，系统告警将发送到本群", RaisedAt: s.Now()}
	if err := s.Robot.Send(ctx, formatForRobot(division.Operator(), test)); err != nil {
		return fault.New(fault.Conflict, "robot_failed", err.Error())
	}
	return store.Perform(ctx, s.DB, func(tx *gorm.DB) error {
		if err := clearRobotProblem(tx); err != nil {
			return err
		}
		return s.Audit.Record(ctx, tx, audit.Entry{Actor: caller, Right: model.ManageSystem, Verb: "test_robot"})
	})
}

func (s *Service) checkRobot(ctx context.Context) (Check, error) {
	if s.Robot.Webhook == "" {
		return Check{Level: model.CheckUnset, Summary: "未配置群机器人，告警只进入管理员的“我的消息”",
			Detail: "数据库无法写入时无人得知，无人受理的险情也不会通知工作群。" + askInstaller}, nil
	}
	c := Check{Level: model.CheckOK, Summary: "告警发送到管理员的“我的消息”和群机器人",
		Detail: "同一原因每天提醒一次。" + s.describeDailyLine()}
	var failed alarm
	err := s.DB.Read(ctx).Raw(
		"SELECT * FROM alarms WHERE robot_problem <> '' ORDER BY raised_at DESC LIMIT 1").Scan(&failed).Error
	if failed.RobotProblem != "" {
		c.addWarning(failed.RobotProblem)
		c.Detail = quantity.InstantWords(failed.RaisedAt) + " 的告警未能发送到群"
	}
	return c, err
}

// checkDangerAlerts warns if no group chat robot works. Staff who are away from the console may then miss a new danger
// report (险情), because the only other alert is in the console.
func (s *Service) checkDangerAlerts(ctx context.Context) (Check, error) {
	group, err := s.checkRobot(ctx)
	if group.Level == model.CheckOK {
		return Check{Level: model.CheckOK, Summary: "险情 30 分钟无人受理，群机器人通知工作群", Detail: "请把值班人员加入该群"}, err
	}
	return Check{Level: model.CheckWarning, Summary: "没有可用的群机器人，无人登录工作台时，街道收不到险情提醒",
		Detail: "工作台无人操作会自动退出。请安装人员配置群机器人，此前请安排值班人员定时查看"}, err
}
