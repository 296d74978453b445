package roll_test

import (
	"slices"
	"testing"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/voting"
	. "gongdi/service/voting/votingtest"
)

func TestWhoIsOneHeadWithWhichArea(t *testing.T) {
	shop := func(at string) Home { return Home{At: at, Use: model.UseCommercial, Area: 5000} }
	parking := Home{At: "1-1-9", Use: model.UseParking, Area: 1200, Owners: []string{"甲"}}
	including := func(uses ...model.Use) func(*voting.Draft) {
		return func(d *voting.Draft) { d.IncludeUses = uses }
	}
	for _, c := range []struct {
		name   string
		homes  []Home
		change func(d *voting.Draft)
		want   []string
	}{
		{"one home is one head", Flats(2), Plainly, []string{"1-1-1: 80.00", "1-1-2: 80.00"}},
		{"an owner's homes in two buildings are one head with all their area",
			[]Home{{At: "1-1-1", Owners: []string{"甲"}}, {At: "1-1-2"}, {At: "2-1-1", Area: 10050, Owners: []string{"甲"}}},
			Plainly, []string{"1-1-1 2-1-1: 180.50", "1-1-2: 80.00"}},
		{"the same co-owners in another order are one head",
			[]Home{{At: "1-1-1", Owners: []string{"甲", "乙"}}, {At: "1-1-2", Owners: []string{"乙", "甲"}}},
			Plainly, []string{"1-1-1 1-1-2: 160.00"}},
		{"a couple is another owner than one of them",
			[]Home{{At: "1-1-1", Owners: []string{"甲", "乙"}}, {At: "1-1-2", Owners: []string{"甲"}}},
			Plainly, []string{"1-1-1: 80.00", "1-1-2: 80.00"}},
		{"the developer's unsold and undelivered homes are one head",
			[]Home{{At: "1-1-1", Tenure: model.TenureDeveloperUnsold, Owners: Nobody}, {At: "1-1-2"},
				{At: "1-1-3", Tenure: model.TenureDeveloperUndelivered, Owners: []string{"丙"}}},
			Plainly, []string{"1-1-1 1-1-3: 160.00", "1-1-2: 80.00"}},
		{"homes of unknown owners are heads of their own",
			[]Home{{At: "1-1-1", Owners: Nobody}, {At: "1-1-2", Owners: Nobody}}, Plainly,
			[]string{"1-1-1: 80.00", "1-1-2: 80.00"}},
		{"without a document number nothing is joined",
			[]Home{{At: "1-1-1", Owners: []string{"?丁"}}, {At: "1-1-2", Owners: []string{"?丁"}},
				{At: "1-1-3", Owners: []string{"甲", "?丁"}}, {At: "1-1-4", Owners: []string{"甲", "?丁"}}},
			Plainly, []string{"1-1-1: 80.00", "1-1-2: 80.00", "1-1-3: 80.00", "1-1-4: 80.00"}},
		{"parking is left out", []Home{{At: "1-1-1", Owners: []string{"甲"}}, parking}, Plainly, []string{"1-1-1: 80.00"}},
		{"parking is in where the motion includes it", []Home{{At: "1-1-1", Owners: []string{"甲"}}, parking},
			including(model.UseParking), []string{"1-1-1 1-1-9: 92.00"}},
		{"a shop votes with the owners", []Home{{At: "1-1-1"}, shop("1-1-2")}, Plainly,
			[]string{"1-1-1: 80.00", "1-1-2: 50.00"}},
		{"a survey asks households, whoever owns them",
			[]Home{{At: "1-1-1", Owners: []string{"甲"}}, {At: "1-1-2", Owners: []string{"甲"}},
				{At: "1-1-3", Use: model.UseMixed}, shop("1-1-4"), parking},
			Survey, []string{"1-1-1: 80.00", "1-1-2: 80.00", "1-1-3: 80.00"}},
		{"a survey asks shops where the motion says so", []Home{{At: "1-1-1"}, shop("1-1-2")},
			func(d *voting.Draft) { Survey(d); including(model.UseCommercial)(d) }, []string{"1-1-1: 80.00", "1-1-2: 50.00"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			EachRow(t, func(t *testing.T, o *Office) {
				b := o.Announced(o.Build(c.homes...), c.change)
				if got := b.Heads(); !slices.Equal(got, c.want) {
					t.Errorf("got %q, want %q", got, c.want)
				}
				var sum quantity.Area
				for _, v := range b.RollRows() {
					sum += v.Area
				}
				if b.Motion.RollArea != sum || b.Motion.RollHeads != int64(len(c.want)) {
					t.Errorf("the motion says %d heads, %s", b.Motion.RollHeads, b.Motion.RollArea)
				}
			})
		})
	}
}

func TestAMotionReachesAsFarAsItsScope(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		e := o.Build(Home{At: "1-1-1", Owners: []string{"甲"}}, Home{At: "1-2-1", Owners: []string{"甲"}},
			Home{At: "2-1-1", Owners: []string{"甲"}})
		for kind, scope := range map[model.ScopeType][2]string{
			model.ScopeEstate: {e.ID, "1-1-1 1-2-1 2-1-1: 240.00"}, model.ScopeBuilding: {e.Buildings["1栋"],
				"1-1-1 1-2-1: 160.00"},
			model.ScopeUnit: {e.Units["1栋2单元"], "1-2-1: 80.00"},
		} {
			b := o.Announced(e, func(d *voting.Draft) { d.ScopeType, d.ScopeID = kind, scope[0] })
			if got := b.Heads(); !slices.Equal(got, []string{scope[1]}) {
				t.Errorf("%s: %q", kind, got)
			}
		}
	})
}
