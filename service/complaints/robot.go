package complaints

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/access"
	"gongdi/service/support/audit"
)

const (
	// robotWait is how long a danger (险情) may stay unaccepted before the group chat robot notifies the work group.
	robotWait = 30 * time.Minute
	// robotRetry is the delay before a message to the group chat robot is retried. It is longer than one request, so it
	// also stops other replicas from sending meanwhile.
	robotRetry = 2 * time.Minute
	// mostForRobot is the maximum number of cases in one robot message, so that it fits WeCom's limit of 2,048 bytes.
	mostForRobot = 20
)

func scheduleRobot(c *model.Complaint, from time.Time) {
	c.RobotAfter = new(from.Add(robotWait))
}

func cancelRobot(c *model.Complaint) { c.RobotAfter, c.RobotProblem = nil, "" }

// DescribeRobot returns a note for staff on whether the group chat robot will report the case's danger. It is empty if
// no report is scheduled for the case.
func (s *Service) DescribeRobot(c *model.Complaint) string {
	switch {
	case c.RobotAfter == nil:
		return ""
	case s.Robot.Webhook == "":
		return "未配置群机器人：险情无人受理时不会通知工作群，请联系安装人员配置。"
	case c.RobotProblem != "":
		return "未能通知工作群，系统将继续重试：" + c.RobotProblem
	}
	return "险情30分钟内无人受理的，编号将发送到工作群。"
}

// dueForRobot selects the cases that the group chat robot is due to report. It excludes the practice estate (体验小区),
// whose cases no clerk sees.
const dueForRobot = "SELECT id FROM complaints WHERE robot_after <= ? AND area_code NOT" + access.InPractice + `
ORDER BY robot_after, id LIMIT ?`

// SendUnaccepted sends the group chat robot one message with the numbers of up to mostForRobot cases whose danger (险情)
// staff have not taken up within 30 minutes. Any replica may call it. A failure, or a crash before the result is
// stored, is retried after robotRetry.
func (s *Service) SendUnaccepted(ctx context.Context) error {
	if s.Robot.Webhook == "" {
		return nil
	}
	var due, claimed, lines []string
	err := s.DB.Read(ctx).Raw(dueForRobot, s.Now(), mostForRobot).Scan(&due).Error
	if err != nil {
		return fmt.Errorf("find unaccepted dangers: %w", err)
	}
	for _, id := range due {
		line, claimErr := s.claimForRobot(ctx, id)
		if err = errors.Join(err, claimErr); claimErr == nil && line != "" {
			claimed, lines = append(claimed, id), append(lines, line)
		}
	}
	if len(claimed) == 0 {
		return err
	}
	failure := s.Robot.Send(context.WithoutCancel(ctx), // A shutdown must not cause a second sending.
		"【共缔】险情超过30分钟无人受理\n"+strings.Join(lines, "\n")+"\n请立即到工作台“今日待办”处理。")
	saving, cancel := audit.WithoutCancel(ctx)
	defer cancel()
	for _, id := range claimed {
		err = errors.Join(err, store.Tx(saving, s.DB, func(tx *gorm.DB) error { return s.saveSending(tx, id, failure) }))
	}
	return errors.Join(failure, err)
}

// claimForRobot reserves a case for this replica to announce through the staff's group chat robot, and returns the
// case's line for that message. It returns "" if a clerk or another replica has already dealt with the case.
func (s *Service) claimForRobot(ctx context.Context, id string) (line string, _ error) {
	err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		line = ""
		c, err := s.lockCase(tx, id)
		if err != nil || c.RobotAfter == nil || c.RobotAfter.After(s.Now()) {
			return err
		}
		var street string
		if err := tx.Raw(areaName, model.StreetOf(c.AreaCode)).Scan(&street).Error; err != nil {
			return fmt.Errorf("name the street of case %s: %w", id, err)
		}
		line = store.Truncate(street, 20) + " 编号 " + c.Number
		return tx.Exec("UPDATE complaints SET robot_after = ? WHERE id = ?", s.Now().Add(robotRetry), id).Error
	})
	return line, err
}

func (s *Service) saveSending(tx *gorm.DB, id string, failure error) error {
	if failure != nil {
		return tx.Exec("UPDATE complaints SET robot_problem = ? WHERE id = ? AND robot_after IS NOT NULL",
			store.FitColumn(failure.Error(), 200), id).Error
	}
	c, err := s.lockCase(tx, id)
	if err != nil {
		return err
	}
	cancelRobot(c)
	if err := s.updateCase(tx, c); err != nil {
		return err
	}
	return s.insertStep(tx, model.Caller{}, c,
		&model.ComplaintStep{Step: model.StepNotifyGroup, Detail: "险情超过30分钟无人受理"}, "")
}
