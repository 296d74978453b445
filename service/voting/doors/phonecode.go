package doors

import (
	"context"

	"gongdi/model"
)

// phoneCode returns the picture that opens a motion on the phone: none where residents cannot vote by phone, or
// while WeChat draws none. It may call WeChat, so it is never used inside a transaction.
func (s *Service) phoneCode(ctx context.Context, m *model.Motion) ([]byte, error) {
	if s.Code == nil {
		return nil, nil
	}
	return s.Code(ctx, m)
}
