package notices

import (
	"context"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/messages"
)

const lastBroadcastSent = `SELECT * FROM broadcasts WHERE notice_id = ? AND done_at IS NOT NULL
ORDER BY made_at DESC, id DESC LIMIT 1`

// ReadMailing returns those households in a notice's audience for which the caller is responsible, and the time at
// which the latest broadcast about the notice was queued. Only a broadcast that has finished sending counts; it returns
// nil if there is none.
func (s *Service) ReadMailing(ctx context.Context, caller model.Caller, n *model.Notice) (*messages.Mailing, error) {
	db := s.DB.Read(ctx)
	sent, err := store.First[model.Broadcast](db, "the message of notice "+n.ID, lastBroadcastSent, n.ID)
	if err != nil || sent == nil {
		return nil, err
	}
	audience := audienceOf(caller, n, false)
	homes, err := registry.ListAddressees(db, caller, n.ID, gorm.Expr(audience.Where, audience.Args...), s.Now())
	return &messages.Mailing{Kinds: []string{"notice"}, Since: sent.MadeAt, Households: homes}, err
}
