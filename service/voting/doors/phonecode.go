package doors

import (
	"context"

	"gongdi/model"
	"gongdi/service/voting/motion"
)

// phoneCode returns the picture that opens a motion on the phone: none where residents cannot vote by phone, or
// while WeChat draws none. It may call WeChat, so it is never used inside a transaction.
func (s *Service) phoneCode(ctx context.Context, m *model.Motion) ([]byte, error) {
	if s.Code == nil {
		return nil, nil
	}
	return s.Code(ctx, m)
}

// warnOfPhoneCode warns where papers should carry the code and would be printed without it.
func (s *Service) warnOfPhoneCode(ctx context.Context, m *model.Motion) ([]motion.Remark, error) {
	code, err := s.phoneCode(ctx, m)
	if err != nil || s.Code == nil || len(code) > 0 {
		return nil, err
	}
	return []motion.Remark{{Code: "phone_code_missing",
		Message: "微信暂时未能生成小程序码。现在打印的仍然有效，但不能扫码投票；可以稍后再打印"}}, nil
}
