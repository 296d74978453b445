package system

import (
	"context"
	"fmt"
	"strings"

	"gongdi/internal/fault"
	"gongdi/internal/wechat"
)

func describeRefusal(err error) string {
	code := wechat.Code(err)
	text := fmt.Sprintf("微信拒绝了请求（错误码 %d）：%s", code, wechat.Explain(code))
	if address := wechat.RefusedAddress(err); address != "" {
		text += " " + address
	}
	return text
}

// explainRefusal turns err, from a failed WeChat request, into an error to show to an administrator. If err has a known
// WeChat error code, it returns a copy of general whose Chinese text names the account ("小程序" or "公众号") and explains
// the code. Otherwise it returns general itself.
func explainRefusal(err error, account string, general *fault.Error) *fault.Error {
	code := wechat.Code(err)
	if wechat.Explain(code) == "" {
		return general
	}
	return general.WithDetail("无法连接" + account + "。" + describeRefusal(err))
}

// addBlockedPushes adds an alarm to the system check c if WeChat rejected any of the last day's push notifications
// because of a deleted template, a ban or a sensitive word.
func (s *Service) addBlockedPushes(ctx context.Context, c *Check) error {
	blocked, err := s.Messages.CountBlocked(ctx)
	if err != nil || len(blocked) == 0 {
		return err
	}
	var parts []string
	for _, b := range blocked {
		parts = append(parts, fmt.Sprintf("%d 条微信提醒被拒绝（错误码 %d）：%s", b.Messages, b.Code, wechat.Explain(b.Code)))
	}
	c.addAlarm(WechatMessages, strings.Join(parts, "；")+"。请通知街道查看“未送达的消息”")
	return nil
}
