package sms

import (
	"context"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	provider "gongdi/internal/sms"
	"gongdi/model/rule/roster"
)

// Errors returned by SendTest. The cause is appended to the detail of ErrTestFailed.
var (
	ErrNight      = fault.New(fault.Conflict, "sms_night", "21:00 至 08:00 不发送短信，请在 08:00 后再试")
	ErrTestFailed = fault.New(fault.Conflict, "sms_test_failed", "测试未通过：")
)

// SendTest sends one SMS immediately, outside any transaction and any street's daily limit, and returns nil if the
// provider accepts it. The message is stored, so that its delivery receipt is not matched to another message.
func (s *Service) SendTest(ctx context.Context, account Account, number, templateID string, params []string) error {
	now := s.Now()
	if !roster.IsMobile(number) {
		return fault.InvalidField("body.phone", "请填写 11 位手机号")
	}
	if s.IsMuted {
		return ErrTestFailed.WithDetail("本系统是演练，不发送短信")
	}
	if s.NextSendingTime(now).After(now) {
		return ErrNight
	}
	m := s.newMessage("", number, now)
	m.RunID, m.State, m.SentAt = m.ID, Unknown, &now
	if err := s.runBounded(ctx, func(tx *gorm.DB) error { return tx.Create(&m).Error }); err != nil {
		return err
	}
	ctx = context.WithoutCancel(ctx)
	status := s.Client.Send(ctx, account,
		provider.Request{Numbers: []string{number}, TemplateID: templateID, Params: params, Label: m.RunID})[0]
	state, cause := classifyCode(status.Code)
	if state == Queued {
		state = Failed
	}
	err := s.runBounded(ctx, func(tx *gorm.DB) error { return s.recordStatus(tx, m.ID, state, cause, status) })
	if err != nil || state == Accepted {
		return err
	}
	return ErrTestFailed.WithDetail(ErrTestFailed.Detail + CauseWords[cause] + "（" + status.Code + "）")
}
