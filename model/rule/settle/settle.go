// Package settle computes a lift's final account (结算), and the refunds that can be paid from the money available.
//
// Choice: these rules are our own, because no Guizhou rule covers a surplus, an overrun, a late subsidy or an abandoned
// lift. See docs/adr/0016-lifts-and-money.md.
package settle

import (
	"math"

	"gongdi/model/quantity"
)

// Account is the input of a lift's settlement (结算). It is stored with the settlement.
type Account struct {
	Spent   map[string]quantity.Fen `json:"spent"`  // money spent, by source
	Unpaid  quantity.Fen            `json:"unpaid"` // bills still to be paid
	InForce bool                    `json:"in_force"`
	Parties []Party                 `json:"parties"`
}

// Party is a participant in a lift's settlement (结算): a home that shares the cost, or another contributor (Outside),
// such as the provider of a subsidy.
type Party struct {
	ID      string `json:"id"`
	Outside bool   `json:"outside,omitempty"`
	// Recalled is true if money from a contributor other than the homes, such as a subsidy, is to be returned. Only the
	// part that was already spent then counts towards the lift's cost.
	Recalled bool                    `json:"recalled,omitempty"`
	Share    quantity.Fen            `json:"share,omitempty"`    // the share as signed, with Advance
	Advance  quantity.Fen            `json:"advance,omitempty"`  // the part of Share that advances the subsidy
	Paid     quantity.Fen            `json:"paid"`               // net of refunds; includes labour and goods
	InKind   quantity.Fen            `json:"in_kind,omitempty"`  // labour and goods
	Refunded quantity.Fen            `json:"refunded,omitempty"` // refunded and not paid in again
	Received map[string]quantity.Fen `json:"received,omitempty"` // money before refunds, by source

	// AboveShare is the part of Paid that a home paid beyond what it was asked for. It bears none of the cost, so it is
	// not in Received, and its refund is not in Refunded.
	AboveShare quantity.Fen `json:"above_share,omitempty"`
}

// Money returns the party's net payments without labour and goods, which is the most that can be refunded to it.
func (p *Party) Money() quantity.Fen { return max(p.Paid-p.InKind, 0) }

// Result is the computed final account (结算) of a lift. Parts holds how much of the cost each home or other contributor
// bears. One who has paid less than that owes the difference, and one who has paid more can claim it back.
type Result struct {
	Spent   quantity.Fen `json:"spent"`
	InKind  quantity.Fen `json:"in_kind"`
	Cost    quantity.Fen `json:"cost"`    // the sum of spent, in-kind and unpaid amounts
	Outside quantity.Fen `json:"outside"` // the part of the cost borne by others than the homes
	Burden  quantity.Fen `json:"burden"`
	// Uncovered is the part of a lift's cost that nobody is charged for. This normally happens because no cost-sharing
	// agreement came into force.
	Uncovered quantity.Fen   `json:"uncovered"`
	Parts     []quantity.Fen `json:"parts"` // in the order of the parties
}

// Settle computes a lift's settlement (结算). It deducts subsidies and other third-party money from the cost, and divides
// the rest among the homes in proportion to their signed shares. If no cost agreement is in force, it divides in
// proportion to the payments, and nobody owes more than they paid.
//
// Contributions of labour or goods are added both to the contributor's payments and to the cost. They are never
// refunded, so a contributor's part of the cost is at least the value of those contributions.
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
			paid := p.Paid - p.AboveShare
			quotas[i] = quota{weight: paid + p.Refunded, least: p.InKind, most: paid}
		}
	}
	r.Cost = r.Spent + r.InKind + a.Unpaid
	r.Burden = r.Cost - r.Outside
	r.Uncovered = r.Burden
	if a.InForce && r.Burden <= sumNetShares(a.Parties) {
		// The advances are not needed. Leaving them out of the weights gives each home exactly the share that it was
		// promised, however its advance was rounded.
		for i, p := range a.Parties {
			quotas[i].weight -= p.Advance
		}
	}
	r.Parts, err = apportionWithin(r.Burden, quotas)
	for i := range r.Parts {
		r.Uncovered -= r.Parts[i]
		r.Parts[i] += outside[i]
	}
	return r, err
}

func sumNetShares(parties []Party) (sum quantity.Fen) {
	for _, p := range parties {
		sum += p.Share - p.Advance
	}
	return sum
}

// countOutsideMoney returns, for each party of a lift's account, how much of its third-party contribution, such as a
// subsidy or donation, is used for the lift's cost. The unused part is to be refunded. Homes get 0.
func countOutsideMoney(a Account, spent quantity.Fen) ([]quantity.Fen, error) {
	used, quotas := make([]quantity.Fen, len(a.Parties)), make([]quota, len(a.Parties))
	for source, fen := range a.Spent { // the payers of one source share the amount spent from it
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
