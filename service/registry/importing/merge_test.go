package importing

import (
	"slices"
	"testing"

	"pgregory.net/rapid"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/registry"
	"gongdi/service/registry/roster"
)

// someHome draws a home as a list or the office might have it.
func someHome(t *rapid.T, name string) registry.HomeState {
	h := registry.HomeState{
		AreaSource: rapid.SampledFrom([]model.AreaSource{"", model.AreaRegistered, model.AreaSurveyed}).Draw(t, name+
			" source"),
		Use: rapid.SampledFrom([]model.Use{"", model.UseResidential, model.UseOther}).Draw(t, name+" use"),
	}
	if area := quantity.Area(rapid.IntRange(0, 2).Draw(t, name+" area")); area > 0 {
		h.Area = &area
	}
	names := rapid.Permutation([]string{"甲", "乙", "丙"}).Draw(t, name+" owners")
	numbers := rapid.Permutation([]string{"", "1", "2", "3", "x"}).Draw(t, name+" numbers")
	for i := range rapid.IntRange(0, 3).Draw(t, name+" how many") {
		p := registry.Person{
			Kind: model.OwnerPerson, Name: names[i], Document: numbers[i],
			Phone: rapid.SampledFrom([]string{"", "4", "5"}).Draw(t, name+" phone"),
		}
		p.Sound = p.Document != "" && p.Document != "x"
		h.Owners = append(h.Owners, p)
	}
	h.AssessCompleteness()
	return h
}

func stored(h registry.HomeState) registry.HomeState {
	h.Owners = slices.Clone(h.Owners)
	for i := range h.Owners {
		if h.Owners[i].ID == "" {
			h.Owners[i].ID = string(rune('a' + i))
		}
	}
	return h
}

func TestALineMergedTwiceIsMergedOnce(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		before, said := stored(someHome(t, "stored")), someHome(t, "line")
		once := stored(mergeHome(before, said))
		if twice := mergeHome(once, said); len(registry.ChangedFields(once, twice)) > 0 {
			t.Fatalf("%+v then %+v: %v", once, twice, registry.ChangedFields(once, twice))
		}
	})
}

func TestALineNeverMakesACompleteHomeIncomplete(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		before, said := stored(someHome(t, "stored")), someHome(t, "line")
		after := mergeHome(before, said)
		if (before.Incomplete == "" || said.Incomplete == "") && after.Incomplete != "" {
			t.Fatalf("%+v", after)
		}
		if before.Area != nil && after.Area == nil || len(before.Owners) > 0 && len(after.Owners) == 0 {
			t.Fatalf("lost: %+v", after)
		}
	})
}

func TestWhatKeepsAHomeIncomplete(t *testing.T) {
	area := quantity.Area(100)
	sound, unsound := registry.Person{Name: "甲", Document: "1", Sound: true}, registry.Person{Name: "乙", Document: "x"}
	cases := []struct {
		name string
		home registry.HomeState
		told string
		want roster.Code
	}{
		{"nothing", registry.HomeState{Area: &area, Owners: []registry.Person{sound, {Name: "丙"}}}, "area_missing", ""},
		{"no area, as it was told", registry.HomeState{Owners: []registry.Person{sound}}, "area_invalid", roster.AreaInvalid},
		{"no area, and another fault before", registry.HomeState{Owners: []registry.Person{unsound}}, "id_number_invalid", roster.AreaMissing},
		{"no owner", registry.HomeState{Area: &area}, "area_missing", roster.OwnerMissing},
		{"an unsound number", registry.HomeState{Area: &area, Owners: []registry.Person{sound, unsound}}, "", roster.IDNumberInvalid},
		{"numbers that are nobody's", registry.HomeState{Area: &area, Owners: []registry.Person{unsound}}, "owner_id_mismatch",
			roster.OwnerIDMismatch},
	}
	for _, c := range cases {
		if c.home.AssessCompleteness(c.told); c.home.Incomplete != string(c.want) {
			t.Errorf("%s: %q", c.name, c.home.Incomplete)
		}
	}
}

func TestNamesAreComparedAsPeopleWriteThem(t *testing.T) {
	for _, name := range []string{"阿依古丽·买买提", "阿依古丽•买买提", " 阿依古丽 ・ 买买提", "阿依古丽.买买提"} {
		if registry.NameKey(name) != "阿依古丽买买提" {
			t.Errorf("%q is compared as %q", name, registry.NameKey(name))
		}
	}
	if registry.NameKey("John  SMITH") != registry.NameKey("Ｊohn smith") || registry.NameKey("张三") == registry.NameKey("张山") {
		t.Error("other names")
	}
}
