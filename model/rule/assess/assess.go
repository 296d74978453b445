// Package assess scores and ranks communities and departments (考核) by weighted indicators. It uses integer arithmetic
// only.
//
// Law: 金府办〔2021〕140号 五(五), 「将老旧小区改造工作列入目标考核，建立监督考核制度」；
// it names no indicator and no weight. Choice: docs/adr/0017.
package assess

import "errors"

// Hundredths is a number in units of 0.01 point, or of 0.01 per cent.
type Hundredths int64

// Full is the maximum assessment score: 100 points.
const Full Hundredths = 100_00

// A Share is the ratio Num ÷ Den counted for an assessment indicator (考核指标). If Den is 0 there is no data, which is
// neither good nor bad.
type Share struct{ Num, Den int64 }

// Known reports whether the share has data, that is, a positive denominator.
func (s Share) Known() bool { return s.Den > 0 }

// Percent returns the share in hundredths of a per cent, rounded down, or 0 without data.
func (s Share) Percent() Hundredths {
	if !s.Known() {
		return 0
	}
	return Hundredths(s.Num * 100_00 / s.Den)
}

// Score returns an assessment indicator's points: the ratio s times weight, rounded half up to 0.01 point (四舍五入).
// Without data it returns 0, never the full weight.
func (s Share) Score(weight int64) Hundredths {
	if !s.Known() {
		return 0
	}
	return Hundredths((2*s.Num*weight*100 + s.Den) / (2 * s.Den))
}

// Total returns the sum of the indicator scores and the manual adjustments, clamped between 0 and Full.
func Total(scores []Hundredths, items Hundredths) Hundredths {
	for _, s := range scores {
		items += s
	}
	return min(max(items, 0), Full)
}

// A Result holds the points that a community or department scored, and the points that it could have scored.
type Result struct {
	Points   Hundredths // points scored on the indicators
	Measured int64      // total weight of the indicators that have data
	Items    Hundredths // manual adjustments
}

// scaledRate returns the assessment's score rate (得分率), in hundredths of a per cent, multiplied by r.Measured, the
// number of points that could be scored. Leaving out the division keeps the value exact.
func (r Result) scaledRate() int64 {
	return min(max(int64(r.Points)*100+int64(r.Items)*r.Measured, 0), int64(Full)*r.Measured)
}

// Percent returns the assessment's score rate (得分率): the points scored as a percentage of the points possible
// (Measured). Each point of manual bonus or deduction then adds or subtracts one per cent. The result is in hundredths
// of a per cent, rounded down and clamped to 0–100%. It is 0 without data.
func (r Result) Percent() Hundredths {
	if r.Measured == 0 {
		return 0
	}
	return Hundredths(r.scaledRate() / r.Measured)
}

// Ranks returns the rank of each result, highest score rate first. Equal rates share a rank, and the following ranks
// are skipped (1, 2, 2, 4). A nil result gets rank 0.
func Ranks(results []*Result) []int {
	ranks := make([]int, len(results))
	for i, r := range results {
		if r == nil {
			continue
		}
		ranks[i] = 1
		for _, other := range results {
			if other != nil && other.scaledRate()*r.Measured > r.scaledRate()*other.Measured {
				ranks[i]++
			}
		}
	}
	return ranks
}

// ErrWeights is returned for weights that do not match the indicators, are out of range or do not sum to 100.
var ErrWeights = errors.New("weights of every indicator, 0 to 100, that sum to 100")

// ValidateWeights validates the indicator weights for assessing communities or departments: one for each indicator,
// each from 0 to 100, summing to 100. Otherwise it returns ErrWeights.
func ValidateWeights(kind Kind, weights map[string]int64) error {
	of, sum := ListIndicators(kind), int64(0)
	for _, i := range of {
		w, there := weights[i.Code]
		if !there || w < 0 || w > 100 {
			return ErrWeights
		}
		sum += w
	}
	if len(weights) != len(of) || sum != 100 {
		return ErrWeights
	}
	return nil
}
