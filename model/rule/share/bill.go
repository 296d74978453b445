package share

import (
	"math/bits"

	"gongdi/model/quantity"
)

// Bill is the cost of a lift, with the compensation, the subsidy and other funding.
type Bill struct {
	Cost         quantity.Fen
	Compensation quantity.Fen // compensation for the lower floors
	Subsidy      Subsidy
	Other        quantity.Fen // 其他资金
}

// SubsidyMethod is how a subsidy is computed.
type SubsidyMethod string

// The methods of computing a subsidy. The zero value means no subsidy.
const (
	NoGrant      SubsidyMethod = "none"
	FixedGrant   SubsidyMethod = "fixed"   // a fixed amount per lift
	PercentGrant SubsidyMethod = "percent" // a percentage of the cost, up to the cap
)

// Subsidy holds the terms of the government subsidy for a lift (补贴).
type Subsidy struct {
	Grant   SubsidyMethod
	Amount  quantity.Fen // the amount of a FixedGrant
	Percent int64        // basis points of the cost, rounded down to the fen
	Cap     *quantity.Fen
	// LeastFloors is the minimum number of floors that a stairwell needs to qualify for the subsidy.
	LeastFloors int
}

// Compute returns the amount of the subsidy for the given cost.
func (s Subsidy) Compute(cost quantity.Fen) (quantity.Fen, error) {
	given := quantity.Fen(0)
	switch s.Grant {
	case NoGrant:
	case FixedGrant:
		given = s.Amount
	case PercentGrant:
		if s.Percent < 0 || cost < 0 {
			return 0, ErrNegative
		}
		if s.Percent > wholePercent {
			return 0, ErrSubsidyAboveCost
		}
		high, low := bits.Mul64(uint64(cost), uint64(s.Percent))
		part, _ := bits.Div64(high, low, wholePercent)
		given = quantity.Fen(part) //nolint:gosec // at most the cost
		if s.Cap != nil {
			given = min(given, *s.Cap)
		}
	}
	switch {
	case given < 0:
		return 0, ErrNegative
	case given > cost:
		return 0, ErrSubsidyAboveCost
	}
	return given, nil
}

// ToShare returns the amount that the homes must share, and the subsidy. That amount is the cost plus compensation,
// less the subsidy and other money.
func (b Bill) ToShare() (toShare, subsidy quantity.Fen, err error) {
	for _, money := range []quantity.Fen{b.Cost, b.Compensation, b.Other} {
		if money < 0 {
			return 0, 0, ErrNegative
		}
		if money > quantity.MaxFen {
			return 0, 0, ErrTooLarge
		}
	}
	if subsidy, err = b.Subsidy.Compute(b.Cost); err != nil {
		return 0, 0, err
	}
	toShare = b.Cost + b.Compensation - subsidy - b.Other
	switch {
	case toShare < 0:
		return 0, 0, ErrDeductionAboveCost
	case toShare > quantity.MaxFen:
		return 0, 0, ErrTooLarge
	}
	return toShare, subsidy, nil
}
