package collect

import (
	"strings"

	"gongdi/model/quantity"
)

// Takings holds what came from a payer, or from several. Only booked vouchers count, and no reversed one.
type Takings struct {
	Received quantity.Fen `json:"received_fen" example:"850000" doc:"已收: the money that came, less reversals; refunds are not deducted, and labour and goods are not included"`
	Refunded quantity.Fen `json:"refunded_fen" example:"30000" doc:"已退: the money that was refunded"`
	InKind   quantity.Fen `json:"in_kind_fen" example:"60000" doc:"折价: the value of the labour and goods that came"`
}

// NewTakings returns the takings of one source's receipts and refunds. isInKind says that it is labour and goods.
func NewTakings(isInKind bool, receipts, refunds quantity.Fen) Takings {
	if isInKind {
		return Takings{InKind: receipts - refunds}
	}
	return Takings{Received: receipts, Refunded: refunds}
}

// Plus returns the sum of two takings.
func (t Takings) Plus(o Takings) Takings {
	return Takings{Received: t.Received + o.Received, Refunded: t.Refunded + o.Refunded, InKind: t.InKind + o.InKind}
}

// Unrefunded returns the money that came and did not go back (净到账, 到位).
func (t Takings) Unrefunded() quantity.Fen { return t.Received - t.Refunded }

// Dues compares what homes are asked for, by a collection or for a lift, with what came. Its figures add up:
//
//	Asked = Received + InKind - (Refunded - Surplus) - Overpaid + Open
type Dues struct {
	Asked quantity.Fen `json:"asked_fen" example:"1200000" doc:"应收: what is asked; it equals received_fen + in_kind_fen - (refunded_fen - surplus_refunded_fen) - overpaid_fen + open_fen"`
	Takings
	Surplus  quantity.Fen `json:"surplus_refunded_fen" example:"0" doc:"the part of refunded_fen that an ended collection had left over (余款), which nobody is asked for again"`
	Overpaid quantity.Fen `json:"overpaid_fen" example:"20000" doc:"多交: what homes gave above the amount asked of them, and have not had back"`
	Open     quantity.Fen `json:"open_fen" example:"340000" doc:"还差: what is missing, home by home; one home's overpayment reduces no other's"`
}

// NewDues returns the dues of one home. refundedAtEnd is the part of t.Refunded that was paid after its collection
// ended. That part goes against the home's overpayment first, and opens no amount again.
func NewDues(asked quantity.Fen, t Takings, refundedAtEnd quantity.Fen) Dues {
	given := t.Unrefunded() + t.InKind + refundedAtEnd
	above := max(given-asked, 0)
	return Dues{
		Asked: asked, Takings: t, Open: max(asked-given, 0),
		Overpaid: max(above-refundedAtEnd, 0), Surplus: max(refundedAtEnd-above, 0),
	}
}

// Plus returns the sum of two dues.
func (d Dues) Plus(o Dues) Dues {
	return Dues{
		Asked: d.Asked + o.Asked, Takings: d.Takings.Plus(o.Takings), Surplus: d.Surplus + o.Surplus,
		Overpaid: d.Overpaid + o.Overpaid, Open: d.Open + o.Open,
	}
}

// Counted returns the part of the amount asked that is met, in money, labour or goods. It is the numerator of 出资率.
func (d Dues) Counted() quantity.Fen { return d.Asked - d.Open }

// DescribeReceived returns 已收 in Chinese, followed by those of 已退, 多交 and 折价 that are not 0.
func (d Dues) DescribeReceived() string {
	parts := []string{"已收" + d.Received.Words()}
	switch {
	case d.Surplus > 0:
		parts = append(parts, "已退"+d.Refunded.Words()+"（其中余款"+d.Surplus.Words()+"）")
	case d.Refunded > 0:
		parts = append(parts, "已退"+d.Refunded.Words())
	}
	if d.Overpaid > 0 {
		parts = append(parts, "多交"+d.Overpaid.Words())
	}
	if d.InKind > 0 {
		parts = append(parts, "另有折价"+d.InKind.Words())
	}
	return strings.Join(parts, "，")
}

// Describe returns all the figures in Chinese, so that a reader can add them up.
func (d Dues) Describe() string {
	return "应收" + d.Asked.Words() + "，" + d.DescribeReceived() + "，还差" + d.Open.Words()
}
