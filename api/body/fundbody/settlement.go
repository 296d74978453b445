package fundbody

import (
	"time"

	"gongdi/model/quantity"
	"gongdi/service/funds"
)

// BurdenBody is how a settlement comes from the cost to what the homes bear.
type BurdenBody struct {
	Reason      string                `json:"reason"`
	Spent       quantity.Fen          `json:"spent_fen"`
	InKind      quantity.Fen          `json:"in_kind_fen" doc:"labour and goods"`
	Unpaid      quantity.Fen          `json:"unpaid_fen"`
	Cost        quantity.Fen          `json:"cost_fen" doc:"spent, in kind and unpaid"`
	Outside     quantity.Fen          `json:"outside_fen" doc:"subsidies and gifts, as far as they pay the cost"`
	Burden      quantity.Fen          `json:"burden_fen" doc:"cost less outside money"`
	Uncovered   quantity.Fen          `json:"uncovered_fen" doc:"of the burden; without an agreement nobody owes it"`
	Shares      quantity.Fen          `json:"shares_fen" doc:"all signed shares; 0 if no agreement came into force"`
	GivenUp     bool                  `json:"given_up"`
	Outdated    bool                  `json:"outdated" doc:"the ledger or the plan has changed since; nothing is asked or refunded by it"`
	Because     funds.OutdatedBecause `json:"outdated_because,omitempty" enum:"@outdated_because" doc:"of the confirmed one"`
	IsReshared  bool                  `json:"reshared,omitempty" doc:"a home has joined since; the burden is shared anew and applies"`
	ConfirmedAt *time.Time            `json:"confirmed_at,omitempty"`
}

// Burden shows the totals of a settlement.
func Burden(s *funds.Settlement) BurdenBody {
	r := s.Result
	return BurdenBody{
		Reason: s.Reason, Spent: r.Spent, InKind: r.InKind, Unpaid: s.Basis.Unpaid, Cost: r.Cost, Outside: r.Outside,
		Burden: r.Burden, Uncovered: r.Uncovered, Shares: s.Shares, GivenUp: s.GivenUp, Outdated: s.Outdated,
		ConfirmedAt: s.ConfirmedAt, Because: s.Because, IsReshared: s.IsReshared,
	}
}

// SettledLineBody is what a settlement means for one party.
type SettledLineBody struct {
	Share      quantity.Fen  `json:"share_fen" doc:"as signed"`
	Part       quantity.Fen  `json:"part_fen"`
	Paid       quantity.Fen  `json:"paid_fen" doc:"less refunds"`
	Balance    quantity.Fen  `json:"balance_fen" doc:"above 0 to be paid, below 0 to be refunded"`
	Requested  quantity.Fen  `json:"requested_fen" doc:"of the balance; owed only once the home accepts it"`
	AcceptedOn quantity.Date `json:"accepted_on,omitempty" format:"date"`
	DeclinedOn quantity.Date `json:"declined_on,omitempty" format:"date" doc:"the home can still accept"`
	IsPaused   bool          `json:"paused,omitempty" doc:"the balance is not asked for: the settlement is outdated, the lift is suspended, or the home has to sign again"`
}

// SettledLine shows a party's line.
func SettledLine(l *funds.SettledLine) SettledLineBody {
	b := SettledLineBody{Share: l.Share, Part: l.Part, Paid: l.Paid, Balance: l.Balance(), Requested: l.Requested(),
		IsPaused: l.IsPaused}
	if l.Refusal != nil {
		b.DeclinedOn = l.Refusal.AcceptedOn
	}
	if l.TopUp != nil {
		b.AcceptedOn = l.TopUp.AcceptedOn
	}
	return b
}

// OwnSettlementBody is the confirmed settlement, as one home reads it.
type OwnSettlementBody struct {
	ID string `json:"id"`
	BurdenBody
	SettledLineBody
}

func ownSettlement(s *funds.Settlement, l *funds.SettledLine) *OwnSettlementBody {
	if l == nil {
		return nil
	}
	return &OwnSettlementBody{ID: s.ID, BurdenBody: Burden(s), SettledLineBody: SettledLine(l)}
}

// TopUpBody names the part that a home accepts or declines, as it has read it.
type TopUpBody struct {
	SettlementID string       `json:"settlement_id" minLength:"1" maxLength:"64"`
	Part         quantity.Fen `json:"part_fen" minimum:"1" maximum:"1000000000000"`
}
