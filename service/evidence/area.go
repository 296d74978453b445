package evidence

import (
	"strconv"

	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
)

// Area is an area in units of 0.01 m², written in evidence files as square metres with exactly two decimals. It may be
// the total of a whole voter roll.
type Area quantity.Area

// String formats the area in square metres with exactly two decimals.
func (a Area) String() string { return quantity.Area(a).String() }

// MarshalJSON encodes the area as a JSON number of square metres with two decimals.
func (a Area) MarshalJSON() ([]byte, error) { return []byte(a.String()), nil }

// UnmarshalJSON decodes a JSON number of square metres. It accepts 93.3 for 93.30, as other tools write it; Open
// separately checks that the JSON in a bundle has exactly the form that Write produces.
func (a *Area) UnmarshalJSON(b []byte) error { return (*quantity.Area)(a).UnmarshalJSON(b) }

// Count is a number of voters and the total floor area of their homes (专有部分面积).
type Count struct {
	Heads int64 `json:"heads"`
	Area  Area  `json:"area_m2"`
}

// CountOf converts a count to its form in signed records.
func CountOf(c vote.Count) Count { return Count{Heads: c.Heads, Area: Area(c.Area)} }

// VoteCount converts the count to a vote.Count.
func (c Count) VoteCount() vote.Count {
	return vote.Count{Heads: c.Heads, Area: quantity.Area(c.Area)}
}

func (c Count) String() string {
	return strconv.FormatInt(c.Heads, 10) + " 人、" + c.Area.String() + " 平方米"
}
