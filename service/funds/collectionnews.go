package funds

import (
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/service/messages"
	"gongdi/service/registry"
)

// notifyAsked tells the owners of some homes a piece of news, and what it means for each home.
func (s *Service) notifyAsked(tx *gorm.DB, c *model.Collection, homes []AskedHome, news string) error {
	due := c.DueOn.Words()
	return s.notifyCollected(tx, c, homes, news, func(h *AskedHome) string {
		switch {
		case c.EndedAt != nil && h.RefundDue > 0 && !h.SellerKeeps:
			return fmt.Sprintf("可以退回%s元，请找社区办理", h.RefundDue)
		case c.EndedAt != nil:
			return "不用再交"
		case h.Asked == 0:
			return "不用出"
		case h.Unpaid() == 0:
			return fmt.Sprintf("应出%s元，已经交齐", h.Asked)
		}
		return fmt.Sprintf("应出%s元，%s前交", h.Asked, due)
	})
}

func (s *Service) notifyBooked(tx *gorm.DB, c *model.Collection, h *AskedHome, v *model.Voucher) error {
	if h.SellerKeeps {
		return nil
	}
	news := map[model.VoucherKind]string{
		model.Receipt: "您家的出资收到了", model.Refund: "筹资的钱退给您家了", model.Reversal: "社区更正了一笔记错的账",
	}[v.Kind]
	return s.notifyCollected(tx, c, []AskedHome{*h}, news, func(*AskedHome) string {
		return fmt.Sprintf("，%s元", v.Amount)
	})
}

// notifyCollected sends each owner one message for all their homes.
func (s *Service) notifyCollected(tx *gorm.DB, c *model.Collection, homes []AskedHome, news string,
	describe func(*AskedHome) string) error {
	now, lines := s.Now(), map[string][]string{}
	for some := range slices.Chunk(homes, atOnce) {
		ids, byID := make([]string, len(some)), make(map[string]*AskedHome, len(some))
		for i := range some {
			ids[i], byID[some[i].PropertyID] = some[i].PropertyID, &some[i]
		}
		owners, err := registry.OwnersOf(tx, ids, now)
		if err != nil {
			return err
		}
		for _, o := range owners {
			h := byID[o.PropertyID]
			lines[o.ResidentID] = append(lines[o.ResidentID], h.Label+describe(h))
		}
	}
	all := make([]model.InboxMessage, 0, len(lines))
	for resident, own := range lines {
		n := messages.Notification{Kind: "collection", AboutType: "collection", AboutID: c.ID, PushText: "小区筹资有新消息",
			Text: fmt.Sprintf("%s：%s\n%s。手机上不收钱，谁在手机上向您要都别给。", news, c.Title, strings.Join(own, "；"))}
		all = append(all, n.For([]string{resident}, now)...)
	}
	return messages.SendAll(tx, all)
}

// notifySellers tells former owners of the refunds that they have kept for themselves.
func (s *Service) notifySellers(tx *gorm.DB, c *model.Collection, homes []AskedHome) error {
	var kept []model.Pledge
	err := tx.Raw("SELECT * FROM pledges WHERE collection_id = ? AND kept_by <> '' ORDER BY id", c.ID).Scan(&kept).Error
	if err != nil {
		return fmt.Errorf("find the pledges that sellers keep in collection %s: %w", c.ID, err)
	}
	sellers, err := s.ResidentsToTell(tx, kept)
	var all []model.InboxMessage
	for i := range homes {
		if h := &homes[i]; h.SellerKeeps && h.RefundDue > 0 {
			n := messages.Notification{Kind: "collection", AboutType: "pledge", AboutID: h.ID, PushText: "小区筹资有新消息",
				Text: fmt.Sprintf("筹资的余款可以退给您%s元，请找社区办理\n%s，%s。", h.RefundDue, c.Title, h.Label)}
			all = append(all, n.For(sellers[h.ID], s.Now())...)
		}
	}
	if err != nil {
		return err
	}
	return messages.SendAll(tx, all)
}

// announceAccount tells the homes that have not paid to a running collection that its account is new.
func (s *Service) announceAccount(tx *gorm.DB, p *Purpose) error {
	all, err := listPublished(tx, p.ID)
	if err != nil {
		return err
	}
	for i := range all {
		if all[i].EndedAt != nil {
			continue
		}
		homes, _, err := listAskedHomes(tx, &all[i])
		if err != nil {
			return err
		}
		homes = slices.DeleteFunc(homes, func(h AskedHome) bool { return h.Unpaid() == 0 })
		err = s.notifyCollected(tx, &all[i], homes, "社区公布了收款账户", func(*AskedHome) string { return "如要转账，以这次公布的为准" })
		if err != nil {
			return err
		}
	}
	return nil
}
