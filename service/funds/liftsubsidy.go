package funds

import (
	"math/big"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/settle"
	"gongdi/service/lifts"
)

// sumSubsidy returns how much of a lift's subsidy has arrived. The treasury may also provide the plan's other funds
// (其他资金), so its money counts only once those are covered.
func sumSubsidy(p *lifts.Plan, a settle.Account) quantity.Fen {
	var fiscal, outside quantity.Fen
	for _, giver := range slicex.Filter(a.Parties, func(party settle.Party) bool { return party.Outside }) {
		fiscal += min(giver.Received[string(model.Fiscal)], giver.Money())
		outside += giver.Paid
	}
	return min(fiscal, max(outside-p.As.Terms.Bill.Other, 0))
}

// sumOpenAdvances returns how much of the settled burden only advances a subsidy that had not arrived.
func (s *Settlement) sumOpenAdvances(p *lifts.Plan) quantity.Fen {
	return min(max(p.SumAdvances()-sumSubsidy(p, s.Basis), 0), s.Result.Burden)
}

// findNetPart returns what a home is committed to under the settlement, without the subsidy that it still advances.
func (s *Settlement) findNetPart(p *lifts.Plan, line *SettledLine) quantity.Fen {
	open := s.sumOpenAdvances(p)
	if open == 0 {
		return line.committed()
	}
	own := new(big.Int).Mul(big.NewInt(int64(line.Advance)), big.NewInt(int64(open)))
	own.Quo(own, big.NewInt(int64(p.SumAdvances())))
	return max(line.committed()-quantity.Fen(own.Int64()), 0)
}
