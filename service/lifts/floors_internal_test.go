package lifts

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"gongdi/internal/fault"
	"gongdi/model"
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

func TestASubsidyAsksForMissingFloorsInsteadOfCountingThemAsZero(t *testing.T) {
	var terms model.LiftTerms
	terms.Bill.Subsidy.LeastFloors = 4
	var refusal *fault.Error
	err := checkFloors(&terms, []home{{Room: "101"}, {Room: "601"}})
	if !errors.As(err, &refusal) || refusal.Fields[0].Message != "本单元有 2 户楼层未填，请先补全" {
		t.Errorf("refused with %#v", err)
	}
}
