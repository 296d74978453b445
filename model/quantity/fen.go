package quantity

import (
	"strconv"
	"strings"
)

// Fen is money in 0.01 yuan (分). The zero value is no money.
type Fen int64

// MaxFen is the maximum amount of one entry or one plan: ten billion yuan. Sums of thousands of such amounts are far
// from overflowing.
const MaxFen Fen = 1_000_000_000_000

// String formats the amount in yuan with thousands separators and exactly two decimals, as "13,461.54".
func (f Fen) String() string { return grouped(int64(f)) }

// Words returns the exact sum as the phone shows it: 36,750元 or 41,176.47元.
func (f Fen) Words() string { return strings.TrimSuffix(f.String(), ".00") + "元" }

// grouped formats a number of hundredths with thousands separators and two decimals.
func grouped(hundredths int64) string {
	n, sign := uint64(hundredths), "" //nolint:gosec // a negative one is turned below
	if hundredths < 0 {
		n, sign = -n, "-"
	}
	whole := strconv.FormatUint(n/100, 10)
	for i := len(whole) - 3; i > 0; i -= 3 {
		whole = whole[:i] + "," + whole[i:]
	}
	return sign + whole + "." + strconv.FormatUint(100+n%100, 10)[1:]
}
