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
	Amount          quantity.Fen    `json:"amount_fen" minimum:"1" maximum:"1000000000000" doc:"per home, per m² or in total"`
	DueOn           quantity.Date   `json:"due_on" format:"date"`
	Target          int             `json:"target_bp,omitempty" minimum:"0" maximum:"10000" doc:"the share by yuan to reach, in hundredths of a percent"`
	WithAccessories bool            `json:"include_accessories,omitempty" doc:"parking and storage are asked too"`
	WholeYuan       bool            `json:"whole_yuan,omitempty" doc:"each home is asked for whole yuan; a total or an amount per home must have no fen"`
}

// CollectionHead holds the fields of a collection (筹资) that both staff and residents see.
type CollectionHead struct {
	ID string `json:"id"`
	CollectionTerms
	EstateID   string                `json:"estate_id"`
	Status     model.CollectionStage `json:"status" enum:"@collection_status"`
	BasisWords string                `json:"basis_words"`
	PayTo      *AccountBody          `json:"pay_to,omitempty" doc:"the account of the estate's ledger"`
	EndedAt    *time.Time            `json:"ended_at,omitempty"`
	EndReason  string                `json:"end_reason,omitempty"`
	Paused     bool                  `json:"paused,omitempty" doc:"nobody is asked to pay for now"`
	ByVote     bool                  `json:"paused_by_vote,omitempty" doc:"the scheme's vote is annulled or challenged, or its outside record no longer counts; else the project was stopped"`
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
	Asked      quantity.Fen `json:"asked_fen"`
	Received   quantity.Fen `json:"received_fen" doc:"booked, less what went back before the end"`
	Counted    quantity.Fen `json:"counted_fen" doc:"without what homes paid above their amounts"`
	Share      int          `json:"share_bp" doc:"counted of asked, in hundredths of a percent, rounded down"`
	HomesAsked int          `json:"homes_asked"`
	HomesPaid  int          `json:"homes_paid" doc:"in full"`
	TargetMet  bool         `json:"target_met" doc:"without a target, when everything is paid"`
}

// NewCollectionProgress converts the payment progress of a fund-raising collection (筹资) to its response body. The
// argument target is the share to be reached, in basis points.
func NewCollectionProgress(p collect.Progress, target int) CollectionProgress {
	return CollectionProgress{Asked: p.Asked, Received: p.Received, Counted: p.Counted, Share: p.Share(),
		HomesAsked: p.HomesAsked, HomesPaid: p.HomesPaid, TargetMet: p.Meets(target)}
}

// CollectionBody is a collection (筹资) with its payment and refund totals, for staff.
type CollectionBody struct {
	CollectionHead
	CollectionProgress
	Left      quantity.Fen `json:"left_fen" doc:"of its money, after the expenses and refunds that are entered"`
	RefundDue quantity.Fen `json:"refund_due_fen"`
	Claim     quantity.Fen `json:"refund_claim_fen" doc:"refund_due_fen, and the overpayments that it cannot pay yet"`
	IsOverdue bool         `json:"overdue,omitempty" doc:"it is running, not paused, past its date, and has not met its target"`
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
	Area       *quantity.Area `json:"area_m2,omitempty" doc:"at publication"`
	Standard   quantity.Fen   `json:"standard_fen" doc:"by the basis, before an exemption or correction"`
	Asked      quantity.Fen   `json:"asked_fen"`
	Exempt     bool           `json:"exempt"`
	Promised   quantity.Fen   `json:"promised_fen"`
	Received   quantity.Fen   `json:"received_fen" doc:"booked, less what went back before the end"`
	Arriving   quantity.Fen   `json:"arriving_fen" doc:"receipts that wait for their check"`
	Unpaid     quantity.Fen   `json:"unpaid_fen" doc:"asked, less received and arriving; no debt"`
	Leaving    quantity.Fen   `json:"leaving_fen" doc:"refunds that wait for their check"`
	Refunded   quantity.Fen   `json:"refunded_fen" doc:"of what was left at the end"`
	RefundDue  quantity.Fen   `json:"refund_due_fen" doc:"an overpayment; after the end, the home's part of what is left"`
	PledgeID   string         `json:"pledge_id,omitempty" doc:"the id that its pledge has or will have; none in a draft"`
	RemitCode  string         `json:"remit_code,omitempty"`

	Claim       quantity.Fen   `json:"refund_claim_fen" doc:"refund_due_fen, and the overpayment that the collection cannot pay yet"`
	AreaChanged bool           `json:"area_changed,omitempty" doc:"the area was corrected, and the office has yet to check the amount"`
	CheckedArea *quantity.Area `json:"checked_area_m2,omitempty" doc:"the corrected area that the amount was checked against"`

	Declined   bool          `json:"declined" doc:"the home gives nothing this time; it can still pledge or pay"`
	SaidPaidOn quantity.Date `json:"said_paid_on,omitempty" format:"date" doc:"as of its pledge"`

	NotedAt    *time.Time `json:"decline_noted_at,omitempty" doc:"when a clerk noted the home's no; absent if an owner declined herself"`
	MayPayLate bool       `json:"may_pay_late,omitempty" doc:"the collection has ended, and still takes the payment that the home said it made"`
}

// NewAskedHomeBody converts one home's line in a fund-raising collection (筹资) to its response body.
func NewAskedHomeBody(h *dues.AskedHome) AskedHomeBody {
	body := AskedHomeBody{
		PropertyID: h.PropertyID, Label: h.Label, Area: h.Area, Standard: h.Standard, Asked: h.Asked, Exempt: h.IsExempt(),
		Promised: h.Promised, Received: h.Received, Arriving: h.Arriving, Unpaid: h.Unpaid(), Leaving: h.Leaving,
		Refunded: h.Refunded, RefundDue: h.RefundDue, PledgeID: h.ID, RemitCode: funds.RemitCode(h.ID),
		Claim: h.Claim, AreaChanged: h.AreaChanged, Declined: h.IsDeclined(), SaidPaidOn: h.SaidPaidOn,
		MayPayLate: h.MayPayLate(),
	}
	if h.IsDeclineNoted() {
		body.NotedAt = h.NotedAt
	}
	if h.CheckedArea != nil && *h.CheckedArea > 0 {
		body.CheckedArea = h.CheckedArea
	}
	return body
}
