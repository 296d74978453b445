package registry

import (
	"fmt"

	rule "gongdi/model/rule/roster"
)

// Maximum lengths, in characters, of the keys by which labels such as room numbers are sorted.
const (
	LabelKeyLimit = 128
	roomKeyLimit  = 130
)

// SortKey returns a key of bounded length that orders labels by their numbers.
func SortKey(label string, limit int) string {
	key := []rune(rule.SortKey(label))
	return string(key[:min(len(key), limit)])
}

// HomeSortKey returns the key that orders a home within its estate: by building, stairwell, floor and room. An unknown
// floor sorts after the known ones.
func HomeSortKey(place rule.Home, floor *int) string {
	level := "9999999"
	if floor != nil {
		level = fmt.Sprintf("%07d", 1_000_000+min(max(*floor, -999_999), 7_000_000))
	}
	return SortKey(place.Building, LabelKeyLimit) + " " + SortKey(place.Unit, LabelKeyLimit) + " " + level + " " +
		SortKey(place.Room, roomKeyLimit)
}
