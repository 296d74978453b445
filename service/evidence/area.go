package evidence

import (
	"strconv"

	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
)

// Area is an area in units of 0.01 m² as the files write it: a number of square
// metres with exactly two decimals. Unlike quantity.Area it may be the sum of a
// whole roll.
type Area quantity.Area

// String gives square metres with exactly two decimals.
func (a Area) String() string { return quantity.Area(a).String() }

// MarshalJSON gives a number of square metres with two decimals.
func (a Area) MarshalJSON() ([]byte, error) { return []byte(a.String()), nil }

// UnmarshalJSON reads a number by its value, for other tools write 93.3 for
// 93.30. That a bundle is written to the byte as Write does it, Open checks.
func (a *Area) UnmarshalJSON(b []byte) error { return (*quantity.Area)(a).UnmarshalJSON(b) }

// Count is a number of voters and the area of their exclusive parts.
type Count struct {
	Heads int64 `json:"heads"`
	Area  Area  `json:"area_m2"`
}

func countOf(c vote.Count) Count { return Count{Heads: c.Heads, Area: Area(c.Area)} }

// VoteCount returns the count as the rule takes it.
func (c Count) VoteCount() vote.Count {
	return vote.Count{Heads: c.Heads, Area: quantity.Area(c.Area)}
}

func (c Count) String() string {
	return strconv.FormatInt(c.Heads, 10) + " 人、" + c.Area.String() + " 平方米"
}
