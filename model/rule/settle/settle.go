// Package settle computes a lift's final account (结算) and the refunds that an account can pay.
//
// Choice: no Guizhou rule covers a surplus, an overrun, a late subsidy or giving up; see decision 16.
package settle

import (
	"math"

	"gongdi/model/quantity"
)

// Account is what a settlement is computed from. It is stored with the settlement.
type Account struct {
	Spent   map[string]quantity.Fen `json:"spent"`  // money, by source
	Unpaid  quantity.Fen            `json:"unpaid"` // bills still to be paid
	InForce bool                    `json:"in_force"`
	Parties []Party                 `json:"parties"`
}

// Party is a home that shares the cost, or a giver of outside money.
type Party struct {
	ID       string                  `json:"id"`
	Outside  bool                    `json:"outside,omitempty"`
	Recalled bool                    `json:"recalled,omitempty"` // outside money that counts only as far as it was spent
	Share    quantity.Fen            `json:"share,omitempty"`    // as signed
	Paid     quantity.Fen            `json:"paid"`               // less refunds; with labour and goods
	InKind   quantity.Fen            `json:"in_kind,omitempty"`  // labour and goods
	Refunded quantity.Fen            `json:"refunded,omitempty"` // and not paid in again
	Received map[string]quantity.Fen `json:"received,omitempty"` // money before refunds, by source
}

// Money is the most that can be refunded to the party.
func (p *Party) Money() quantity.Fen { return max(p.Paid-p.InKind, 0) }

// Result is a settlement. A party's balance is its part less what it has paid.
type Result struct {
	Spent   quantity.Fen `json:"spent"`
	InKind  quantity.Fen `json:"in_kind"`
	Cost    quantity.Fen `json:"cost"`    // spent, in kind and unpaid
	Outside quantity.Fen `json:"outside"` // as far as it pays the cost
	Burden  quantity.Fen `json:"burden"`
	// Uncovered is the burden that no home bears, because no agreement came into force.
	Uncovered quantity.Fen   `json:"uncovered"`
	Parts     []quantity.Fen `json:"parts"` // in the order of the parties
}

// Settle shares the cost, less outside money, by the signed shares. Without an agreement in force
// it is shared by what each paid, and nobody owes more. Labour and goods count as paid and as cost;
// as they are never refunded, no part is less than they are.
func Settle(a Account) (Result, error) {
	var r Result
	for _, fen := range a.Spent {
		r.Spent += fen
	}
	outside, err := countOutsideMoney(a, r.Spent)
	if err != nil {
		return r, err
	}
	quotas := make([]quota, len(a.Parties))
	for i, p := range a.Parties {
		r.InKind += p.InKind
		switch {
		case p.Outside:
			outside[i] += p.InKind
			r.Outside += outside[i]
		case a.InForce:
			quotas[i] = quota{weight: p.Share, least: p.InKind, most: math.MaxInt64}
		default:
			quotas[i] = quota{weight: p.Paid + p.Refunded, least: p.InKind, most: p.Paid}
		}
	}
	r.Cost = r.Spent + r.InKind + a.Unpaid
	r.Burden = r.Cost - r.Outside
	r.Uncovered = r.Burden
	r.Parts, err = apportionWithin(r.Burden, quotas)
	for i := range r.Parts {
		r.Uncovered -= r.Parts[i]
		r.Parts[i] += outside[i]
	}
	return r, err
}

// countOutsideMoney returns how much of each giver's money pays the cost. The rest goes back.
func countOutsideMoney(a Account, spent quantity.Fen) ([]quantity.Fen, error) {
	used, quotas := make([]quantity.Fen, len(a.Parties)), make([]quota, len(a.Parties))
	for source, fen := range a.Spent { // those who paid into one source share what was spent of it
		for i, p := range a.Parties {
			quotas[i] = quota{weight: p.Received[source], most: p.Received[source]}
			if p.Outside {
				quotas[i].most = min(quotas[i].most, p.Money())
			}
		}
		parts, err := apportionWithin(fen, quotas)
		if err != nil {
			return nil, err
		}
		for i := range parts {
			used[i] += parts[i]
		}
	}
	for i, p := range a.Parties {
		switch {
		case !p.Outside:
			quotas[i] = quota{}
		case p.Recalled:
			quotas[i] = quota{weight: used[i], most: min(used[i], p.Money())}
		default:
			quotas[i] = quota{weight: p.Money() + p.Refunded, most: p.Money()}
		}
	}
	return apportionWithin(spent+a.Unpaid, quotas)
}
