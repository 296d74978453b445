// Package fundbody holds the request and response bodies of pledges (认缴), fund-raising collections (筹资) and lift
// settlements (结算) that several API packages share.
package fundbody

import (
	"time"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/collect"
	"gongdi/service/funds"
	"gongdi/service/funds/collection"
	"gongdi/service/funds/dues"
)

// CollectionScope identifies the estate or part of it whose homes a collection (筹资) asks to pay.
type CollectionScope struct {
	Type  model.ScopeType `json:"type" enum:"@scope"`
	ID    string          `json:"id" minLength:"1" maxLength:"64"`
	Label string          `json:"label,omitempty" readOnly:"true"`
}

// CollectionTerms holds the settings of a collection (筹资) that staff enter.
type CollectionTerms struct {
	Scope           CollectionScope `json:"scope"`
	Title           string          `json:"title" minLength:"1" maxLength:"100"`
	Basis           collect.Basis   `json:"basis" enum:"@collection_basis"`
	Amount          quantity.Fen    `json:"amount_fen" minimum:"1" maximum:"1000000000000" doc:"the amount per home, per m² or in total, depending on basis"`
	DueOn           quantity.Date   `json:"due_on" format:"date"`
	Target          int             `json:"target_bp,omitempty" minimum:"0" maximum:"10000" doc:"the target for the fraction of the requested money that is paid (出资率), in hundredths of a percent"`
	WithAccessories bool            `json:"include_accessories,omitempty" doc:"whether parking spaces and storage rooms are also asked to pay"`
	WholeYuan       bool            `json:"whole_yuan,omitempty" doc:"whether each home's amount is rounded to whole yuan; if so, a total or per-home amount_fen must be whole yuan too"`
}

// CollectionHead holds the fields of a collection (筹资) that both staff and residents see.
type CollectionHead struct {
	ID string `json:"id"`
	CollectionTerms
	EstateID   string                `json:"estate_id"`
	Status     model.CollectionStage `json:"status" enum:"@collection_status"`
	BasisWords string                `json:"basis_words"`
	PayTo      *AccountBody          `json:"pay_to,omitempty" doc:"the bank account to pay into, which is that of the estate's ledger"`
	EndedAt    *time.Time            `json:"ended_at,omitempty"`
	EndReason  string                `json:"end_reason,omitempty"`
	Paused     bool                  `json:"paused,omitempty" doc:"true if the collection is paused, so that nobody is asked to pay for now"`
	ByVote     bool                  `json:"paused_by_vote,omitempty" doc:"true if paused because the scheme's vote is annulled or challenged, or its outside record (线下登记) no longer counts; any other pause means that the project was stopped"`
}

// NewCollectionHead converts a fund-raising collection (筹资) to its response body, without the payment totals.
func NewCollectionHead(v *collection.View) CollectionHead {
	return CollectionHead{
		ID: v.ID, EstateID: v.EstateID, Status: v.Stage, BasisWords: v.DescribeBasis(), PayTo: AccountOf(v.PayTo),
		EndedAt: v.EndedAt, EndReason: v.EndReason, Paused: v.IsPaused(), ByVote: v.IsPausedByVote(),
		CollectionTerms: CollectionTerms{
			Scope: CollectionScope{Type: v.ScopeType, ID: v.ScopeID, Label: v.ScopeLabel}, Title: v.Title, Basis: v.Basis,
			Amount: v.Amount, DueOn: v.DueOn, Target: v.Target, WithAccessories: v.WithAccessories, WholeYuan: v.WholeYuan,
		},
	}
}

// CollectionProgress is the payment progress of a fund-raising collection (筹资): its totals and the share paid (出资率).
type CollectionProgress struct {
	collect.Dues
	Counted    quantity.Fen `json:"counted_fen" doc:"asked_fen less open_fen: the homes' money, labour and goods, each home up to the amount asked of it"`
	Share      int          `json:"share_bp" doc:"counted_fen divided by asked_fen (出资率), in hundredths of a percent, rounded down"`
	HomesAsked int          `json:"homes_asked"`
	HomesPaid  int          `json:"homes_paid" doc:"the number of homes that have paid in full"`
	TargetMet  bool         `json:"target_met" doc:"true if share_bp has reached the target or, without a target, if everything is paid"`
}

// NewCollectionProgress converts the payment progress of a fund-raising collection (筹资) to its response body. The
// argument target is the share to be reached, in basis points.
func NewCollectionProgress(p collect.Progress, target int) CollectionProgress {
	return CollectionProgress{Dues: p.Dues, Counted: p.Counted(), Share: p.Share(),
		HomesAsked: p.HomesAsked, HomesPaid: p.HomesPaid, TargetMet: p.Meets(target)}
}

// CollectionBody is a collection (筹资) with its payment and refund totals, for staff.
type CollectionBody struct {
	CollectionHead
	CollectionProgress
	Left      quantity.Fen `json:"left_fen" doc:"the collection's remaining money, after the expenses and refunds that have been entered"`
	RefundDue quantity.Fen `json:"refund_due_fen"`
	Claim     quantity.Fen `json:"refund_claim_fen" doc:"refund_due_fen plus the overpayments that the collection cannot refund yet"`
	IsOverdue bool         `json:"overdue,omitempty" doc:"true if the collection is running, not paused, past its due date and below its target"`
}

// NewCollectionBody converts a fund-raising collection (筹资) to its response body for staff.
func NewCollectionBody(v *collection.View) CollectionBody {
	return CollectionBody{NewCollectionHead(v), NewCollectionProgress(v.Progress, v.Target), v.Left, v.RefundDue,
		v.Claim, v.IsOverdue}
}

// AskedHomeBody is one home's line in a fund-raising collection (筹资): the amounts requested, paid and refundable.
type AskedHomeBody struct {
	PropertyID string         `json:"property_id"`
	Label      string         `json:"label"`
	Area       *quantity.Area `json:"area_m2,omitempty" doc:"the home's floor area when the collection was published"`
	Standard   quantity.Fen   `json:"standard_fen" doc:"the home's amount as computed from the collection's basis, before any exemption or correction"`
	collect.Dues
	Exempt    bool         `json:"exempt"`
	Promised  quantity.Fen `json:"promised_fen"`
	Arriving  quantity.Fen `json:"arriving_fen" doc:"the total of the receipts that await the second check"`
	Unpaid    quantity.Fen `json:"unpaid_fen" doc:"open_fen less arriving_fen, at least 0; this amount is not a debt"`
	Leaving   quantity.Fen `json:"leaving_fen" doc:"the total of the refunds that await the second check"`
	Reversing quantity.Fen `json:"reversing_fen,omitempty" doc:"the total of the receipts whose reversal awaits the second check"`
	RefundDue quantity.Fen `json:"refund_due_fen" doc:"the refund payable now: an overpayment or, after the collection has ended, the home's part of the remaining money"`
	PledgeID  string       `json:"pledge_id,omitempty" doc:"the id that the home's pledge has or will have; omitted while the collection is a draft"`
	RemitCode string       `json:"remit_code,omitempty"`

	Claim       quantity.Fen   `json:"refund_claim_fen" doc:"refund_due_fen plus the overpayment that the collection cannot refund yet"`
	AreaChanged bool           `json:"area_changed,omitempty" doc:"true if the home's area was corrected and staff have yet to check the amount asked"`
	CheckedArea *quantity.Area `json:"checked_area_m2,omitempty" doc:"the corrected area against which staff checked the amount asked"`

	Declined   bool          `json:"declined" doc:"true if the home has declined to contribute this time; it can still pledge or pay"`
	SaidPaidOn quantity.Date `json:"said_paid_on,omitempty" format:"date" doc:"the date on which the home reported having paid; the same as said_paid_on of its pledge"`

	NotedAt    *time.Time `json:"decline_noted_at,omitempty" doc:"when a clerk recorded that the home declines; omitted if an owner declined directly"`
	MayPayLate bool       `json:"may_pay_late,omitempty" doc:"true if the collection has ended but still accepts the home's payment, because the home reported paying or a receipt awaits the second check"`
}

// NewAskedHomeBody converts one home's line in a fund-raising collection (筹资) to its response body.
func NewAskedHomeBody(h dues.AskedHome) AskedHomeBody {
	body := AskedHomeBody{
		PropertyID: h.PropertyID, Label: h.Label, Area: h.Area, Standard: h.Standard, Dues: h.Dues(), Exempt: h.IsExempt(),
		Promised: h.Promised, Arriving: h.Arriving, Unpaid: h.Unpaid(), Leaving: h.Leaving,
		RefundDue: h.RefundDue, PledgeID: h.ID, RemitCode: funds.RemitCode(h.ID),
		Claim: h.Claim, AreaChanged: h.AreaChanged, Declined: h.IsDeclined(), SaidPaidOn: h.SaidPaidOn,
		MayPayLate: h.MayPayLate(), Reversing: h.Reversing,
	}
	if h.IsDeclineNoted() {
		body.NotedAt = h.NotedAt
	}
	if h.CheckedArea != nil && *h.CheckedArea > 0 {
		body.CheckedArea = h.CheckedArea
	}
	return body
}
