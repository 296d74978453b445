package funds

import (
	"fmt"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/service/support/messages"
)

var bookingNews = map[model.VoucherKind]string{
	model.Receipt: "您家的出资收到了", model.Refund: "出资的钱退给您家了", model.Reversal: "社区更正了一笔记错的账",
}

// notifyOfBooking tells the residents who owe a home's pledge (a lift share or a gift) that a payment, refund or
// reversal on it was booked. In their inbox, the message replaces the request to pay. No message is sent for a
// contribution of labour or goods, unless its reversal leaves the home in debt. Pledges of a collection (筹资) are
// skipped, because collections send their own messages.
func (s *Service) notifyOfBooking(tx *gorm.DB, v *model.Voucher) error {
	if v.PropertyID == "" {
		return nil
	}
	rows, err := findPledges(tx, "id = ? AND collection_id = ''", v.PledgeID)
	if err != nil || len(rows) == 0 {
		return err
	}
	p, _, err := s.readPledgeState(tx, &rows[0])
	if err != nil {
		return err
	}
	if v.Kind == model.Reversal && p.isInDebt() {
		return s.notifyOfNewDebts(tx, bookingNews[v.Kind], "id = ?", p.ID)
	}
	if v.Source == model.InKind {
		return nil
	}
	n := messages.Notification{Kind: "collection", AboutType: "pledge", AboutID: p.ID, PushText: "您家的账有变动，请看一看"}
	matter := "小区改造"
	if p.PurposeType == model.ForLift {
		n.Kind = "lift"
		matter = "装电梯"
	}
	n.Text = fmt.Sprintf("%s：%s\n%s，%s元。手机上不收钱，谁在手机上向您要都别给。", bookingNews[v.Kind], matter, p.Label, v.Amount)
	return s.NotifyHolders(tx, &p.Pledge, n)
}
