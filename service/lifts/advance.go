package lifts

import (
	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/share"
)

// chooseEdition returns the edition of the standard clauses for a new version of a plan. A plan that does not say who
// advances its subsidy prints nothing of it, and so has the edition before that clause.
func chooseEdition(t *model.LiftTerms) model.ClauseEdition {
	if t.AdvancedBy == "" {
		return model.OverrunEdition
	}
	return model.NewestEdition
}

// addAdvances divides the subsidy among the homes by their shares, if the terms say that they advance it. If the
// subsidy leaves nothing to share, it is divided by the weights from which the shares would follow.
func addAdvances(t *model.LiftTerms, r *ComputedShares) error {
	if t.AdvancedBy != model.AdvancedByHomes {
		return nil
	}
	unit := roundingUnit(t)
	if r.Subsidy%unit != 0 {
		return fault.InvalidField("body.whole_yuan", "补贴 "+r.Subsidy.String()+" 元带有角分，各户垫付的钱不能取整到元")
	}
	weights := slicex.Map(r.Shares, func(s model.LiftShare) int64 {
		if r.ToShare == 0 {
			return s.Weight
		}
		return int64(s.Fen)
	})
	parts, err := share.Apportion(r.Subsidy/unit, weights)
	if err != nil {
		return explainRefusal(err, "body", nil)
	}
	for i, part := range parts {
		r.Shares[i].Advance = part * unit
	}
	return nil
}

// SumAdvances returns how much of the subsidy the homes pay in advance: all of it, or 0.
func (p *Plan) SumAdvances() quantity.Fen {
	return slicex.Sum(p.Shares, func(s model.LiftShare) quantity.Fen { return s.Advance })
}

// SumBills returns what the homes are billed together: their shares and their advances.
func (p *Plan) SumBills() quantity.Fen { return p.As.ToShare + p.SumAdvances() }
