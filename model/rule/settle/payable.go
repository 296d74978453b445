package settle

import (
	"gongdi/model/quantity"
	"gongdi/model/rule/share"
)

// Claim is a right to a refund: the amount still owed, and the amount already refunded.
type Claim struct{ Open, Refunded quantity.Fen }

// Payable divides the available money among claims to a refund (应退), and returns what can be paid now on each. If the
// money is not enough, each claim is paid up to the same percentage of its total, including earlier refunds. So the
// order of refunds changes nobody's total. A claim that has already received more than that percentage gets nothing.
func Payable(claims []Claim, available quantity.Fen) ([]quantity.Fen, error) {
	quotas := make([]quota, len(claims))
	amount := max(available, 0)
	for i, c := range claims {
		if c.Open >= 0 {
			quotas[i] = quota{weight: c.Open + c.Refunded, least: c.Refunded, most: c.Open + c.Refunded}
			amount += c.Refunded
		}
	}
	parts, err := apportionWithin(amount, quotas)
	for i := range parts {
		parts[i] -= quotas[i].least
	}
	return parts, err
}

// quota describes one party when an amount of money is divided in proportion: the party's weight, and the least and the
// most that can be allotted to it.
type quota struct{ weight, least, most quantity.Fen }

// apportionWithin divides an amount in proportion to the weights, by the largest remainder method. A part outside its
// limits is fixed at the limit, and the others share the rest. A party without weight gets its lower limit. The parts
// add up to the amount if these rules allow it.
func apportionWithin(amount quantity.Fen, quotas []quota) ([]quantity.Fen, error) {
	parts, weights, free := make([]quantity.Fen, len(quotas)), make([]int64, len(quotas)), len(quotas)
	fix := func(i int, part quantity.Fen) {
		parts[i], weights[i], amount, free = part, 0, amount-part, free-1
	}
	for i, q := range quotas {
		if weights[i] = int64(q.weight); q.weight <= 0 {
			fix(i, q.least)
		}
	}
	for free > 0 {
		unbounded, err := share.Apportion(max(amount, 0), weights)
		if err != nil {
			return nil, err
		}
		excess := quantity.Fen(0)
		for i, q := range quotas {
			if weights[i] > 0 {
				parts[i] = max(min(unbounded[i], q.most), q.least)
				excess += unbounded[i] - parts[i]
			}
		}
		// Fix only the parts on the side that is exceeded more, because only those bounds are certain to apply in the end.
		for i, part := range parts {
			if weights[i] > 0 && (excess == 0 || part != unbounded[i] && (part < unbounded[i]) == (excess > 0)) {
				fix(i, part)
			}
		}
	}
	return parts, nil
}
