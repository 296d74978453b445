package registry

import (
	"fmt"

	rule "gongdi/model/rule/roster"
)

// Lengths of the keys that lists are ordered by.
const (
	LabelKeyLimit = 128
	roomKeyLimit  = 130
)

// SortKey returns a key of bounded length that orders labels by their numbers.
func SortKey(label string, limit int) string {
	key := []rune(rule.SortKey(label))
	return string(key[:min(len(key), limit)])
}

// HomeSortKey is where a home stands in its estate: building, stairwell, floor, room.
// A floor that is not known comes after those that are.
func HomeSortKey(place rule.Home, floor *int) string {
	level := "9999999"
	if floor != nil {
		level = fmt.Sprintf("%07d", 1_000_000+min(max(*floor, -999_999), 7_000_000))
	}
	return SortKey(place.Building, LabelKeyLimit) + " " + SortKey(place.Unit, LabelKeyLimit) + " " + level + " " +
		SortKey(place.Room, roomKeyLimit)
}
