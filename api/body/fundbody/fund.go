package fundbody

import (
	"time"

	"gongdi/api"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/funds"
)

// PurposeBody identifies what money is pledged or paid for: a lift plan or an estate.
type PurposeBody struct {
	Type model.PurposeType `json:"type" enum:"@purpose"`
	ID   string            `json:"id" minLength:"1" maxLength:"64" doc:"of the variant, or of the estate"`
}

// Purpose converts the body to a model.Purpose.
func (b PurposeBody) Purpose() model.Purpose {
	return model.Purpose{Type: b.Type, ID: b.ID}
}

// SourceBody is the amount that a pledge takes from one funding source.
type SourceBody struct {
	Source string       `json:"source" enum:"@source,housing_fund,labour"`
	Amount quantity.Fen `json:"amount_fen" minimum:"1" maximum:"1000000000000"`
}

// SourceOf converts a funding source's API code to a model.Source. It accepts "housing_fund" as an alias of "hpf", and
// "labour" as an alias of "in_kind".
func SourceOf(word string) model.Source {
	switch word {
	case "housing_fund":
		return model.HousingFund
	case "labour":
		return model.InKind
	}
	return model.Source(word)
}

// Parts converts the amounts in a request to the model's PledgePart values. Each is the amount that a pledge (认缴)
// promises from one funding source.
func Parts(in []SourceBody) []model.PledgePart {
	out := make([]model.PledgePart, 0, len(in))
	for _, b := range in {
		out = append(out, model.PledgePart{Source: SourceOf(b.Source), Amount: b.Amount})
	}
	return out
}

// OnlyIfBody holds the conditions of a conditional pledge.
type OnlyIfBody struct {
	Most  *quantity.Fen `json:"max_fen,omitempty" minimum:"0" maximum:"1000000000000" doc:"the own share is at most so much"`
	Homes *int          `json:"min_homes,omitempty" minimum:"1" maximum:"10000" doc:"at least so many homes pay"`
}

// PledgeBody is a pledge (认缴) with its status and payment totals.
type PledgeBody struct {
	ID          string             `json:"id"`
	Status      funds.Status       `json:"status" enum:"@pledge_status"`
	Purpose     PurposeBody        `json:"purpose"`
	Version     int                `json:"plan_version,omitempty"`
	Contributor ContributorBody    `json:"contributor"`
	Sources     []PartBody         `json:"sources"`
	Amount      quantity.Fen       `json:"amount_fen"`
	Received    quantity.Fen       `json:"received_fen"`
	Refunded    quantity.Fen       `json:"refunded_fen"`
	ToCome      quantity.Fen       `json:"to_come_fen" doc:"how much may still come in; 0 of a pledge that has ended, unless a settlement asks for more"`
	RefundDue   quantity.Fen       `json:"refund_due_fen" doc:"payable now: of a pledge that has ended, above what is pledged, or by a settlement"`
	OnlyIf      *OnlyIfBody        `json:"only_if,omitempty"`
	LapsesWhen  []string           `json:"lapses_when" enum:"@lapse"`
	Because     funds.Lapse        `json:"lapsed_because,omitempty" enum:"@lapse"`
	DueOn       quantity.Date      `json:"due_on,omitempty" format:"date"`
	Ground      model.FiscalGround `json:"ground,omitempty" enum:"@fiscal_ground"`
	PayTo       *AccountBody       `json:"pay_to,omitempty" doc:"into which account households pay, once the office has said so"`
	RemitCode   string             `json:"remit_code" doc:"what whoever pays writes in the transfer, so that the bank's list leads back to this pledge"`
	Words       string             `json:"notice" doc:"what is printed on every pledge"`
	CreatedAt   time.Time          `json:"created_at"`

	OfferBody

	CollectionID    string `json:"collection_id,omitempty" doc:"of a pledge to a collection"`
	CollectionTitle string `json:"collection_title,omitempty"`

	Owed     quantity.Fen   `json:"owed_fen" doc:"of to_come_fen: what has been agreed to and is asked for"`
	NotAsked funds.NotAsked `json:"not_asked_because,omitempty" enum:"@not_asked"`

	Claim      quantity.Fen       `json:"refund_claim_fen,omitempty" doc:"refund_due_fen, and what the account cannot pay yet"`
	Settlement *OwnSettlementBody `json:"settlement,omitempty" doc:"the home's balance; amount_fen then follows its part"`

	Gift  bool              `json:"gift,omitempty" doc:"a person's own, which does not go with the home"`
	Payer *funds.PayerNames `json:"payer,omitempty" doc:"for the office: who of a home owes it and gets its refunds"`
	Own   *funds.OwnView    `json:"own,omitempty" doc:"in a resident's list"`

	Arriving   quantity.Fen  `json:"arriving_fen,omitempty" doc:"receipts that wait for their check"`
	SaidPaidOn quantity.Date `json:"said_paid_on,omitempty" format:"date" doc:"when the home said that it had paid; absent once a receipt is entered"`
	Bill       *BillBody     `json:"bill,omitempty" doc:"for the resident who is to pay it"`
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
	Label      string            `json:"label,omitempty" readOnly:"true" doc:"of the home"`
	Name       string            `json:"name,omitempty" maxLength:"100"`
}

// PartBody is the amount pledged from one funding source, and how much of it was received.
type PartBody struct {
	Source    model.Source `json:"source" enum:"@source"`
	Amount    quantity.Fen `json:"amount_fen"`
	Received  quantity.Fen `json:"received_fen" doc:"less what went back"`
	RefundDue quantity.Fen `json:"refund_due_fen,omitempty" doc:"of a lift: what goes back to this source now"`
}

// Pledge converts a pledge to its response body.
func Pledge(p *funds.PledgeView) PledgeBody {
	st := p.Standing
	b := PledgeBody{
		ID: p.ID, Status: st.Status, Purpose: PurposeBody{Type: p.PurposeType, ID: p.PurposeID},
		Version:     p.PlanVersion,
		Contributor: ContributorBody{Type: p.Contributor, PropertyID: p.PropertyID, Label: p.Label, Name: p.ContributorName},
		Amount:      st.Pledged, Received: st.Received, Refunded: st.Refunded,
		ToCome: st.StillToCome(), RefundDue: st.RefundDue,
		Claim: st.Refund.Claim, Settlement: ownSettlement(st.Settlement, st.Line()),
		Owed: st.Owed(), NotAsked: st.NotAsked,
		Because: st.Because, DueOn: p.DueOn, Ground: p.Ground,
		PayTo: AccountOf(p.PayTo), RemitCode: funds.RemitCode(p.ID), Words: funds.PledgeNotices[p.PurposeType],
		CreatedAt: p.CreatedAt, OfferBody: OfferBody{Note: p.Note, Offer: p.OfferedKind()},
		Gift: p.IsGift(), Payer: p.Holder, Own: p.Own,
		Arriving: p.Arriving, SaidPaidOn: p.SaidPaidOn, Bill: NewBillBody(p),
	}
	b.CollectionID, b.CollectionTitle = p.CollectionID, p.CollectionTitle
	if p.IsUnpriced() { // An offer without a price has nothing to pay.
		b.DueOn = ""
		b.PayTo = nil
	}
	for _, part := range p.Parts {
		b.Sources = append(b.Sources, PartBody{Source: part.Source, Amount: part.Amount,
			Received: st.BySource[part.Source], RefundDue: st.Refund.BySource[part.Source]})
	}
	for _, l := range st.LapsesIf {
		b.LapsesWhen = append(b.LapsesWhen, string(l))
	}
	if p.Most != nil || p.LeastHomes != nil {
		b.OnlyIf = &OnlyIfBody{Most: p.Most, Homes: p.LeastHomes}
	}
	return b
}

// Pledges converts a page of pledges to a list response, or returns err if it is not nil.
func Pledges(rows []funds.PledgeView, total int64, err error) (*api.Body[api.List[PledgeBody]], error) {
	if err != nil {
		return nil, err
	}
	return api.Answer(api.ListOf(rows, total, func(p funds.PledgeView) PledgeBody { return Pledge(&p) })), nil
}

// AnswerWithPledge converts a service's pledge to a response, or returns err if it is not nil.
func AnswerWithPledge(p *funds.PledgeView, err error) (*api.Body[PledgeBody], error) {
	if err != nil {
		return nil, err
	}
	return api.Answer(Pledge(p)), nil
}

// OverviewBody holds the totals pledged, received, refunded and spent for an estate or lift.
type OverviewBody struct {
	Pledged  quantity.Fen            `json:"pledged_fen" doc:"by pledges that stand"`
	Pledges  int                     `json:"pledges"`
	In       quantity.Fen            `json:"in_fen" doc:"came in; what a correction took back is in no figure"`
	Refunded quantity.Fen            `json:"refunded_fen" doc:"went back to who contributed"`
	Out      quantity.Fen            `json:"out_fen" doc:"was spent"`
	Balances map[string]quantity.Fen `json:"balances" doc:"by source"`
	funds.HouseholdSums

	Sources   []SourceTotalBody `json:"sources" doc:"what came in, went back and was spent, by source"`
	Uses      []funds.Use       `json:"uses,omitempty" doc:"for residents: what was spent by reason, the 200 largest"`
	Published *PublishedLedger  `json:"published,omitempty" doc:"for residents: the ledger as last published"`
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
		HouseholdSums: o.Households}
	for _, t := range o.Sources {
		b.In, b.Refunded, b.Out = b.In+t.In, b.Refunded+t.Refunded, b.Out+t.Out
		b.Sources = append(b.Sources, SourceTotalBody{Source: model.Source(t.Key), In: t.In, Refunded: t.Refunded,
			Out: t.Out})
	}
	return b
}

// Balances returns the remaining balance of each funding source.
func Balances(totals []funds.Total) map[string]quantity.Fen {
	out := map[string]quantity.Fen{}
	for _, t := range totals {
		out[t.Key] = t.Balance()
	}
	return out
}
