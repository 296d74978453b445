package quantity

import (
	"strconv"
	"strings"
	"unicode"
)

// Amount is a quantity of work (工程量) in hundredths of a unit. The unit's name is free text. The zero value is zero,
// without a unit.
type Amount struct {
	Hundredths int64
	Unit       string // 个, 部, 户, 米, 平方米
}

// measures are the characters that mark a unit of measurement (length, area, volume, weight, money), as opposed to a
// counting unit. Latin letters mark one too (m², kW, t).
const measures = "米里丈尺㎡㎥㎞㎜㎝亩顷吨斤克升元%％"

// Count returns the amount as a whole number of items. It reports false if the unit is empty or a unit of measurement,
// or if the amount has a fraction.
func (a Amount) Count() (n int64, ok bool) {
	measuring := func(r rune) bool { return strings.ContainsRune(measures, r) || unicode.Is(unicode.Latin, r) }
	if a.Hundredths%100 != 0 || strings.TrimSpace(a.Unit) == "" || strings.ContainsFunc(a.Unit, measuring) {
		return 0, false
	}
	return a.Hundredths / 100, true
}

// String formats the number without its unit: a count of items as "45", anything else with exactly two decimals, as
// "1,860.00".
func (a Amount) String() string {
	if n, ok := a.Count(); ok {
		return strconv.FormatInt(n, 10)
	}
	return grouped(a.Hundredths)
}
