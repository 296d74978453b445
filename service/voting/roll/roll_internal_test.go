package roll

import (
	"slices"
	"testing"

	"gongdi/model"
	"gongdi/model/quantity"
)

func TestARollHasEachHomeOnceAndAnOwnersHomesTogether(t *testing.T) {
	area := func(a quantity.Area) *quantity.Area { return &a }
	home := func(id string, a *quantity.Area, incomplete string) rollHome {
		return rollHome{Property: model.Property{ID: id, Area: a, Incomplete: incomplete}, Building: "1栋"}
	}
	owner := func(id, document string) []model.Owner { return []model.Owner{{ID: id, DocumentIndex: document}} }
	homes := []rollHome{home("a", area(8_000), ""), home("b", area(9_000), ""), home("c", area(7_000), ""),
		home("d", nil, "area_missing")}
	owners := map[string][]model.Owner{"a": owner("1", "x"), "b": owner("2", "y"), "c": owner("3", "x")}
	numbersOf := func(id string) []string { return map[string][]string{"a": {"x"}, "b": {"y"}, "c": {"x"}}[id] }
	for _, c := range []struct {
		kind   model.MotionKind
		voters [][]string
	}{
		{model.Special, [][]string{{"a", "c"}, {"b"}, {"d"}}},
		{model.Willingness, [][]string{{"a"}, {"b"}, {"c"}, {"d"}}}, // asks households
	} {
		r := composeRoll(&model.Motion{ID: "m", Kind: c.kind}, homes, owners, numbersOf)
		var got [][]string
		for _, v := range r.Voters {
			var own []string
			var sum quantity.Area
			for _, p := range r.Properties {
				if p.VoterID != v.ID {
					continue
				}
				own = append(own, p.PropertyID)
				if p.Area != nil {
					sum += *p.Area
				}
			}
			if v.Area != sum || v.Incomplete != slices.Contains(own, "d") {
				t.Errorf("%s: the voter of %v has %d, incomplete %t", c.kind, own, v.Area, v.Incomplete)
			}
			got = append(got, own)
		}
		if !slices.EqualFunc(got, c.voters, slices.Equal) || r.Area != 24_000 || len(r.Incomplete) != 1 {
			t.Errorf("%s: %v with %d, %d incomplete", c.kind, got, r.Area, len(r.Incomplete))
		}
	}
}

func TestOwnersAreOthersWhenNoneIsLeft(t *testing.T) {
	for _, c := range []struct {
		was, is string
		others  bool
	}{
		{"1,2", "2,3", false}, {"1,2", "3", true}, {"1", "1", false}, {"", "1", false}, {"1", "", false}, {"1", "11", true},
	} {
		if otherOwners(c.was, c.is) != c.others {
			t.Errorf("from %q to %q all are others: %t", c.was, c.is, !c.others)
		}
	}
}
