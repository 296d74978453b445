package doors

import (
	"context"

	"gongdi/model"
)

// phoneCode returns the QR code image that opens a motion on the phone. It returns nil if residents cannot vote by
// phone, or WeChat currently generates no code. It may call WeChat, so never call it inside a transaction.
func (s *Service) phoneCode(ctx context.Context, m *model.Motion) ([]byte, error) {
	if !s.ByPhone {
		return nil, nil
	}
	return s.Code(ctx, m)
}
