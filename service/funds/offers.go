package funds

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/collect"
	"gongdi/service/funds/dues"
	"gongdi/service/support/access"
	"gongdi/service/support/messages"
	"gongdi/service/support/safety"
)

// isOffer is the SQL condition that pledge p is a household's voluntary offer of money or labour (自愿出资出力), like
// model.Pledge.IsOffer. The unary + keeps SQLite from using the index on purpose_type, with which it would read every
// pledge made to any estate.
const isOffer = "p.collection_id = '' AND +p.purpose_type = 'estate' AND p.property_id <> ''"

// IsWaitingOffer is the SQL condition that pledge p is a household's voluntary offer of money or labour (自愿出资出力) that
// still awaits a clerk. The offer is neither confirmed nor withdrawn, and has no booked receipt.
const IsWaitingOffer = isOffer + ` AND p.stage = 'pledged' AND NOT EXISTS (SELECT 1 FROM vouchers v
WHERE v.pledge_id = p.id AND v.kind = 'receipt' AND v.stage = 'booked')`

// EraseNote is the erasure rule that empties the note of a pledge.
var EraseNote = store.EmptyColumns("pledges", "note")

// IsUnpriced reports whether a pledge is labour or goods without a price.
func (p *PledgeView) IsUnpriced() bool {
	return len(p.Parts) == 1 && p.Parts[0].Source == model.InKind && p.Parts[0].Amount == 0
}

// OfferedKind returns what kind of labour or goods a pledge offers. It returns "" if the pledge has no such
// contribution, for example because a later offer replaced it.
func (p *PledgeView) OfferedKind() model.OfferKind {
	if !hasSource(p.Parts, model.InKind) {
		return ""
	}
	return p.Offer
}

// describeOffer returns a Chinese phrase for a household's voluntary offer, such as 出力 or 出500元.
func (p *PledgeView) describeOffer() string {
	if len(p.Parts) == 1 && p.Parts[0].Source == model.InKind {
		return p.Offer.DescribeInKind()
	}
	return "出" + p.Standing.Pledged.Words()
}

// hideNoteFrom clears the note of a pledge (认缴) before the pledge is shown to the given resident. The note is kept if
// that resident made the pledge, or if the pledge is a gift (捐资) that staff entered.
func (p *PledgeView) hideNoteFrom(residentID string) {
	if p.ResidentID != residentID && (p.ResidentID != "" || !p.IsGift()) {
		p.Note = ""
	}
}

func hasSource(parts []model.PledgePart, source model.Source) bool {
	return slices.ContainsFunc(parts, func(p model.PledgePart) bool { return p.Source == source })
}

// validateOffer validates the note, offer kind and amounts of a draft pledge (认缴). An amount may be zero only for
// labour or goods that are offered to an estate and described in the note.
func (d *Draft) validateOffer(of model.PurposeType) error {
	if of == model.ForLift && (d.Note != "" || d.Offer != "") {
		return fault.InvalidField("body.note", "只有小区改造的出资可以写说明、分出力和出物")
	}
	if d.Offer != "" && !hasSource(d.Parts, model.InKind) {
		return fault.InvalidField("body.offer", "出钱不能登记为出力或出物")
	}
	for _, part := range d.Parts {
		switch {
		case part.Amount > 0:
		case part.Source != model.InKind || of == model.ForLift:
			return fault.InvalidField("body.amount_fen", "金额须大于 0")
		case d.Note == "":
			return fault.InvalidField("body.note", "请写一句能帮什么忙、出什么东西")
		}
	}
	return nil
}

// moderateNote submits the note on a pledge to an estate's renewal for content moderation (内容审核), replacing any note
// submitted earlier. It does nothing for a pledge to a lift.
func (s *Service) moderateNote(tx *gorm.DB, by model.Caller, p *PledgeView) error {
	if p.PurposeType != model.ForEstate {
		return nil
	}
	return s.Safety.Submit(tx, by, safety.Item{About: AboutPledge(p.ID), AreaCode: p.AreaCode, Words: p.Note})
}

// notifyOfAnswer tells a household that a clerk has confirmed or withdrawn its voluntary offer of money, goods or
// labour to the estate (自愿出资出力). It also notifies a home's owners when a clerk withdraws the pledge that staff entered
// for their share of a lift's cost.
func (s *Service) notifyOfAnswer(tx *gorm.DB, p *PledgeView, before model.PledgeStage) error {
	switch {
	case p.Stage == before:
		return nil
	case p.Stage == model.PledgeWithdrawn && p.isNotedYes():
		return s.notifyOfTakingBack(tx, p)
	case !p.IsOffer():
		return nil
	}
	n := messages.Notification{Kind: "offer", AboutType: "pledge", AboutID: p.ID, PushText: "您自愿出的一份，社区确认了",
		Text: fmt.Sprintf("您愿意为小区%s，社区确认了\n%s。谢谢您。", p.describeOffer(), p.Label)}
	if p.IsGift() && p.MoneyToAsk() > 0 && p.PayTo.AccountNumber == "" {
		n.Text += "钱请到社区交，不要转给个人。"
	}
	if p.Stage == model.PledgeWithdrawn {
		n.PushText = "您自愿出的一份，社区撤回了"
		n.Text = fmt.Sprintf("您愿意为小区%s，社区撤回了\n%s。不用出了，有疑问请问社区。", p.describeOffer(), p.Label)
	}
	return s.NotifyHolders(tx, &p.Pledge, n)
}

// ListOffers returns one page of the households' voluntary offers (自愿出资出力) in the caller's area that are not withdrawn,
// and their total number. A non-empty estateID limits the list to that estate.
func (s *Service) ListOffers(ctx context.Context, caller model.Caller, estateID string, offset,
	limit int) ([]PledgeView, int64, error) {
	const from = "FROM pledges p WHERE " + isOffer + ` AND p.area_code BETWEEN ? AND p.stage <> 'withdrawn'
AND ? IN ('', p.purpose_id)`
	return s.listPledges(ctx, from, []any{access.Area(caller.AreaCode), estateID}, offset, limit)
}

// describeHouseholds returns Chinese sentences on what an estate's households have paid, for a printed document. There
// is one for each published fund-raising collection (筹资), ending with the text from describe, and one for the
// households' gifts, if any. It returns none for a lift.
func (s *Service) describeHouseholds(ctx context.Context, of model.Purpose,
	describe func(*dues.Summary) string) ([]string, error) {
	lines, err := s.describeCollections(ctx, of.ID, describe)
	if err != nil {
		return nil, err
	}
	sums, err := SumHouseholds(s.DB.Read(ctx), of)
	if sums.Gifts > 0 {
		gifts := collect.Takings{Received: sums.Gifts, Refunded: sums.GiftsRefunded}
		lines = append(lines, "居民自愿出资："+collect.Dues{Takings: gifts}.DescribeReceived()+"，不计入筹资。")
	}
	return lines, err
}
