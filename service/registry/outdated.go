package registry

import "gongdi/model/quantity"

// OutdatedHome is a home that has changed in the registry since a roll or lift plan was frozen.
type OutdatedHome struct {
	PropertyID string `json:"property_id"`
	Label      string `json:"label" doc:"as it was frozen"`
	Message    string `json:"message"`
}

// DescribeAreaChange words a corrected area; nil is an unknown one.
func DescribeAreaChange(before, after *quantity.Area) string {
	format := func(a *quantity.Area) string {
		if a == nil {
			return "不明"
		}
		return " " + a.String() + " ㎡"
	}
	return "面积已由" + format(before) + "更正为" + format(after)
}
