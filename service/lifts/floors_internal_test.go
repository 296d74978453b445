package lifts

import (
	"slices"
	"strings"
	"testing"
)

func TestFloorsAreProposedOnlyWhereRoomNumbersSayThem(t *testing.T) {
	for rooms, want := range map[string][]int{
		"101 0302 1202 301A 7-2 10-1 3楼东 4西": {1, 3, 12, 3, 7, 10, 3, 4},
		"101 12 B101 东户 40302 001 门面2":       {1, 0, 0, 0, 0, 0, 0},
		"2101 2201 2301":                     {0, 0, 0},
	} {
		var homes []home
		for room := range strings.FieldsSeq(rooms) {
			homes = append(homes, home{Room: room})
		}
		got := make([]int, len(homes))
		for i, m := range proposeFloors(homes) {
			if m.Proposed != nil {
				got[i] = *m.Proposed
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s: floors %v, want %v", rooms, got, want)
		}
	}
}
