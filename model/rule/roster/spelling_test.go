package roster

import (
	"slices"
	"testing"
)

func TestAQueryMatchesStoredLabelsThatAreNotInNormalForm(t *testing.T) {
	for _, c := range []struct {
		spellings             func(string) []string
		query, stored, normal string
	}{
		{UnitSpellings, "1门", "1门", "1单元"},
		{UnitSpellings, " ２号", "2号", "2单元"},
		{BuildingSpellings, "1-01栋", "1-01栋", "1-1栋"},
		{BuildingSpellings, "1-01号楼", "1-01栋", "1-1栋"},
		{RoomSpellings, "a01室", "A01", "A1"},
		{RoomSpellings, "商铺01", "商铺01", "商铺1"},
	} {
		if got := c.spellings(c.query); !slices.Contains(got, c.stored) || !slices.Contains(got, c.normal) {
			t.Errorf("%q is looked for as %q, want %q and %q", c.query, got, c.stored, c.normal)
		}
	}
	if got := UnitSpellings(" "); got != nil {
		t.Errorf("a blank query is looked for as %q", got)
	}
}
