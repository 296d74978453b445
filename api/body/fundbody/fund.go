package fundbody

import (
	"time"

	"gongdi/api"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/collect"
	"gongdi/service/funds"
)

// PurposeBody identifies what money is pledged or paid for: a lift plan or an estate.
type PurposeBody struct {
	Type model.PurposeType `json:"type" enum:"@purpose"`
	ID   string            `json:"id" minLength:"1" maxLength:"64" doc:"the id of the lift plan or of the estate, depending on type"`
}

// Purpose converts the body to a model.Purpose.
func (b PurposeBody) Purpose() model.Purpose {
	return model.Purpose{Type: b.Type, ID: b.ID}
}

// SourceBody is the amount that a pledge takes from one funding source.
type SourceBody struct {
	Source model.Source `json:"source" enum:"@source"`
	Amount quantity.Fen `json:"amount_fen" minimum:"1" maximum:"1000000000000"`
}

// Parts converts the amounts in a request to the model's PledgePart values. Each is the amount that a pledge (认缴)
// promises from one funding source.
func Parts(in []SourceBody) []model.PledgePart {
	return slicex.Map(in, func(b SourceBody) model.PledgePart {
		return model.PledgePart{Source: b.Source, Amount: b.Amount}
	})
}

// OnlyIfBody holds the conditions of a conditional pledge.
type OnlyIfBody struct {
	Most  *quantity.Fen `json:"max_fen,omitempty" minimum:"0" maximum:"1000000000000" doc:"a condition of the pledge: the home's share must not exceed this amount"`
	Homes *int          `json:"min_homes,omitempty" minimum:"1" maximum:"10000" doc:"a condition of the pledge: at least this many homes must pay"`
}

// PledgeBody is a pledge (认缴) as a resident sees it.
type PledgeBody struct {
	PledgeFacts
	Own *funds.OwnView `json:"own,omitempty" doc:"in a resident's list of pledges: how the pledge relates to the caller"`

	LapseReason string `json:"lapse_reason,omitempty" example:"电梯方案撤回了" doc:"lapsed_because in everyday Chinese"`
	AdvanceBody
}

// StaffPledgeBody is a pledge as staff see it.
type StaffPledgeBody struct {
	PledgeFacts
	Payer *funds.PayerNames `json:"payer,omitempty" doc:"the people of the home who owe the pledge and receive its refunds"`

	MayWithdraw bool `json:"may_withdraw,omitempty" doc:"true if the pledge can be withdrawn now"`
}

// PledgeFacts is the status and payment totals of a pledge, which residents and staff both see.
type PledgeFacts struct {
	ID          string          `json:"id"`
	Status      funds.Status    `json:"status" enum:"@pledge_status"`
	Purpose     PurposeBody     `json:"purpose"`
	Version     int             `json:"plan_version,omitempty"`
	Contributor ContributorBody `json:"contributor"`
	Sources     []PartBody      `json:"sources"`
	Amount      quantity.Fen    `json:"amount_fen"`
	collect.Takings
	ToCome     quantity.Fen       `json:"to_come_fen" doc:"the amount that may still be received; 0 for a pledge that has ended, unless a settlement (结算) asks for more"`
	RefundDue  quantity.Fen       `json:"refund_due_fen" doc:"the refund that can be entered now, for example because the pledge has ended or was overpaid, or under a settlement (结算); expenses, refunds and reversals that await their second check are deducted"`
	OnlyIf     *OnlyIfBody        `json:"only_if,omitempty"`
	LapsesWhen []funds.Lapse      `json:"lapses_when" enum:"@lapse"`
	Because    funds.Lapse        `json:"lapsed_because,omitempty" enum:"@lapse"`
	DueOn      quantity.Date      `json:"due_on,omitempty" format:"date"`
	Ground     model.FiscalGround `json:"ground,omitempty" enum:"@fiscal_ground"`
	PayTo      *AccountBody       `json:"pay_to,omitempty" doc:"the bank account into which households pay, once staff have set one"`
	RemitCode  string             `json:"remit_code" doc:"the code that the payer writes in the transfer's remark, so that the bank statement can be matched to this pledge"`
	Words      string             `json:"notice" doc:"the explanatory text that is printed on every pledge"`
	CreatedAt  time.Time          `json:"created_at"`

	OfferBody

	CollectionID    string `json:"collection_id,omitempty" doc:"the id of the collection (筹资), if the pledge is made to one"`
	CollectionTitle string `json:"collection_title,omitempty"`

	Owed     quantity.Fen   `json:"owed_fen" doc:"the part of to_come_fen that the payer has agreed to and is now asked to pay"`
	NotAsked funds.NotAsked `json:"not_asked_because,omitempty" enum:"@not_asked"`

	Claim      quantity.Fen       `json:"refund_claim_fen,omitempty" doc:"refund_due_fen plus the refund that the account cannot pay yet; for a gift to an estate, only if there is such a part"`
	Settlement *OwnSettlementBody `json:"settlement,omitempty" doc:"the lift's settlement (结算) with the home's balance; amount_fen then normally follows the home's part of the cost, up to what the home has agreed to or paid"`

	Leaving          quantity.Fen `json:"leaving_fen,omitempty" doc:"the total of the refunds that await the second check"`
	Reversing        quantity.Fen `json:"reversing_fen,omitempty" doc:"the total of the receipts whose reversal awaits the second check"`
	AwaitsSettlement bool         `json:"awaits_settlement,omitempty" doc:"true if the lift has ended with money spent and is not settled yet, so that the refund is an estimate"`

	Gift bool `json:"gift,omitempty" doc:"true if the pledge is a personal gift (捐资), which stays with its giver when the home is sold"`

	Arriving   quantity.Fen  `json:"arriving_fen,omitempty" doc:"the total of the receipts that await the second check"`
	SaidPaidOn quantity.Date `json:"said_paid_on,omitempty" format:"date" doc:"the date on which the home reported having paid; omitted once a receipt is entered"`
	Bill       *BillBody     `json:"bill,omitempty" doc:"the payment details, for the resident who is to pay the pledge or a relative in the home"`
}

// AccountBody is the bank account into which households pay.
type AccountBody struct {
	Holder string `json:"holder" minLength:"2" maxLength:"100"`
	Bank   string `json:"bank" minLength:"2" maxLength:"100"`
	Number string `json:"number" pattern:"^[0-9][0-9 -]{6,38}[0-9]$"`
}

// AccountOf converts a payment account to its response body. It returns nil if staff have not set one.
func AccountOf(a model.PayAccount) *AccountBody {
	if a.AccountNumber == "" {
		return nil
	}
	return &AccountBody{Holder: a.Holder, Bank: a.Bank, Number: a.AccountNumber}
}

// ContributorBody identifies the home or other contributor that makes a pledge.
type ContributorBody struct {
	Type       model.Contributor `json:"type" enum:"@contributor"`
	PropertyID string            `json:"property_id,omitempty" maxLength:"64"`
	Label      string            `json:"label,omitempty" readOnly:"true" doc:"the label of the home"`
	Name       string            `json:"name,omitempty" maxLength:"100"`
}

// PartBody is the amount pledged from one funding source, and how much of it was received.
type PartBody struct {
	Source model.Source `json:"source" enum:"@source"`
	Amount quantity.Fen `json:"amount_fen"`
	collect.Takings
	RefundDue quantity.Fen `json:"refund_due_fen,omitempty" doc:"for a pledge to a lift: the refund now payable to this source"`
}

// Pledge converts a pledge to its response body for a resident.
func Pledge(p funds.PledgeView) PledgeBody {
	return PledgeBody{PledgeFacts: newPledgeFacts(p), Own: p.Own, AdvanceBody: newAdvanceBody(&p),
		LapseReason: funds.LapseReasons[p.Standing.Because]}
}

// StaffPledge converts a pledge to its response body for staff.
func StaffPledge(p funds.PledgeView) StaffPledgeBody {
	return StaffPledgeBody{PledgeFacts: newPledgeFacts(p), Payer: p.Holder, MayWithdraw: p.CheckWithdrawal() == nil}
}

func newPledgeFacts(p funds.PledgeView) PledgeFacts {
	st := p.Standing
	b := PledgeFacts{
		ID: p.ID, Status: st.Status, Purpose: PurposeBody{Type: p.PurposeType, ID: p.PurposeID},
		Version:     p.PlanVersion,
		Contributor: ContributorBody{Type: p.Contributor, PropertyID: p.PropertyID, Label: p.Label, Name: p.ContributorName},
		Amount:      st.Pledged, Takings: st.Takings.Sum(),
		ToCome: st.StillToCome(), RefundDue: st.RefundDue, Leaving: st.SumLeaving(),
		Reversing: st.SumReversing(), AwaitsSettlement: st.Refund.AwaitsSettlement,
		Claim: st.Refund.Claim, Settlement: ownSettlement(st.Settlement, st.Line()),
		Owed: st.Owed(), NotAsked: st.NotAsked,
		LapsesWhen: st.LapsesIf, Because: st.Because, DueOn: p.DueOn, Ground: p.Ground,
		PayTo: AccountOf(p.PayTo), RemitCode: funds.RemitCode(p.ID), Words: funds.PledgeNotices[p.PurposeType],
		CreatedAt: p.CreatedAt, OfferBody: OfferBody{Note: p.Note, Offer: p.OfferedKind()},
		Gift:     p.IsGift(),
		Arriving: p.Arriving, SaidPaidOn: p.SaidPaidOn, Bill: NewBillBody(&p),
	}
	b.CollectionID, b.CollectionTitle = p.CollectionID, p.CollectionTitle
	if p.IsUnpriced() { // An offer without a price has nothing to pay.
		b.DueOn = ""
		b.PayTo = nil
	}
	for _, part := range p.ListPartsInUse() {
		b.Sources = append(b.Sources, PartBody{Source: part.Source, Amount: part.Amount, Takings: st.Takings[part.Source],
			RefundDue: st.Refund.BySource[part.Source]})
	}
	if p.Most != nil || p.LeastHomes != nil {
		b.OnlyIf = &OnlyIfBody{Most: p.Most, Homes: p.LeastHomes}
	}
	return b
}

// AnswerWithPledge converts a service's pledge to a response, or returns err if it is not nil.
func AnswerWithPledge(p *funds.PledgeView, err error) (*api.Body[PledgeBody], error) {
	if err != nil {
		return nil, err
	}
	return api.Answer(Pledge(*p)), nil
}

// AnswerStaffWithPledge is AnswerWithPledge for staff.
func AnswerStaffWithPledge(p *funds.PledgeView, err error) (*api.Body[StaffPledgeBody], error) {
	if err != nil {
		return nil, err
	}
	return api.Answer(StaffPledge(*p)), nil
}

// Use is the total amount spent for one stated reason (事由).
type Use struct {
	Note   string       `json:"note" doc:"the reason for the spending, as stated on the vouchers; may be empty"`
	Amount quantity.Fen `json:"amount_fen"`
}

// OverviewBody holds the totals pledged, received, refunded and spent for an estate or lift.
type OverviewBody struct {
	Pledged  quantity.Fen            `json:"pledged_fen" doc:"the total of the pledges that are still valid"`
	Pledges  int                     `json:"pledges"`
	In       quantity.Fen            `json:"in_fen" doc:"the money received; an amount reversed by a correction is not counted in any figure"`
	Refunded quantity.Fen            `json:"refunded_fen" doc:"the total refunded to contributors"`
	Out      quantity.Fen            `json:"out_fen" doc:"the total spent"`
	Balances map[string]quantity.Fen `json:"balances" doc:"the remaining money, keyed by funding source"`
	InKind   quantity.Fen            `json:"in_kind_fen,omitempty" doc:"the value of the labour and goods received; of the other figures, only pledged_fen includes them"`
	funds.HouseholdSums

	Sources   []SourceTotalBody `json:"sources" doc:"the amounts received, refunded and spent, by funding source"`
	Uses      []Use             `json:"uses,omitempty" doc:"for residents: the expenses totalled by reason, limited to the 200 largest totals"`
	Published *PublishedLedger  `json:"published,omitempty" doc:"for residents: the notice in which the ledger was last published"`

	Planned        []PlannedSumBody `json:"planned,omitempty" doc:"for residents of an estate: the sums that its projects plan for, or its published schemes until a project has money, the largest first; most of them never enter this ledger"`
	PlannedTotal   quantity.Fen     `json:"planned_total_fen,omitempty" doc:"with planned: the total investment; omitted if nobody has entered it"`
	PlannedNote    string           `json:"planned_note,omitempty" doc:"what planned_total_fen leaves out"`
	AwaitsExpenses bool             `json:"awaits_expenses,omitempty" doc:"for residents of an estate: true if its works are finished, and the office has yet to record where some of the residents' money went"`
}

// PlannedSumBody is the money that is planned from one source.
type PlannedSumBody struct {
	Source model.Source `json:"source" enum:"@source"`
	Amount quantity.Fen `json:"amount_fen"`
}

// SourceTotalBody holds the income, refunds and expenses of one funding source.
type SourceTotalBody struct {
	Source   model.Source `json:"source" enum:"@source"`
	In       quantity.Fen `json:"in_fen"`
	Refunded quantity.Fen `json:"refunded_fen"`
	Out      quantity.Fen `json:"out_fen"`
}

// PublishedLedger is the notice that publishes income and expenses (收支公布).
type PublishedLedger struct {
	NoticeID string    `json:"notice_id"`
	At       time.Time `json:"at"`
}

// Overview converts the money totals of an estate or lift to their response body.
func Overview(o *funds.Overview) OverviewBody {
	b := OverviewBody{Pledged: o.Pledged, Pledges: o.Pledges, Balances: Balances(o.Sources),
		HouseholdSums: o.Households, InKind: o.InKind}
	for _, t := range o.Sources {
		b.In, b.Refunded, b.Out = b.In+t.In, b.Refunded+t.Refunded, b.Out+t.Out
		b.Sources = append(b.Sources, SourceTotalBody{Source: model.Source(t.Key), In: t.In, Refunded: t.Refunded,
			Out: t.Out})
	}
	return b
}

// Balances returns the remaining balance of each funding source.
func Balances(totals []funds.Total) map[string]quantity.Fen {
	return slicex.ToMap(totals, func(t funds.Total) (string, quantity.Fen) { return t.Key, t.Balance() })
}
