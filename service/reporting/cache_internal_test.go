package reporting

import (
	"fmt"
	"reflect"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
	"gongdi/service/registry"
)

var someAreas = []string{"520523", "520523001", "520523001001", "520523001002", "520523002001", "520524001001"}

func drawInstant(t *rapid.T) time.Time {
	return time.Date(2026, 5, 1, rapid.IntRange(0, 72).Draw(t, "hour"), 0, 0, 0, time.UTC)
}

func drawFigures(t *rapid.T, id int) *figures {
	area, n := rapid.SampledFrom(append(someAreas, "")).Draw(t, "area"), rapid.Int64Range(1, 99).Draw(t, "amount")
	count, estate := vote.Count{Heads: n, Area: quantity.Area(n)}, fmt.Sprint(area, "/", n%20)
	m := &motionFigures{
		Funnel:  Funnel{MotionID: fmt.Sprint(id), EstateID: estate, ClosesAt: drawInstant(t), Roll: count, Part: count},
		OpensAt: drawInstant(t), Question: estate, Missing: n, Turnout: []Day{{quantity.DateOf(drawInstant(t)), count}},
	}
	if rapid.Bool().Draw(t, "sealed") {
		m.Stage, m.SealedAt, m.Agree = model.StageSealed, drawInstant(t), &count
		m.Outcome = string([]vote.Outcome{vote.Passed, vote.NotPassed}[id%2])
	}
	return &figures{
		Area: area, Motion: m, Estate: &estateFigures{Due: true,
			EstateSize: registry.EstateSize{Households: int(n)}},
		Cases: []Cases{{Department: fmt.Sprint(n % 3), Received: n}}, Money: []Money{{Source: "x", Paid: quantity.Fen(n)}},
	}
}

func TestCachedStreetsAddUpToWhatAllFiguresGiveWhateverChangesAndWhenever(t *testing.T) {
	shown := func(s *summary) []any { return []any{s.sums.withTotals(), s.open, s.sealed, s.notPassed, s.turnout} }
	rapid.Check(t, func(t *rapid.T) {
		all := make([]*figures, rapid.IntRange(1, 4*mostShown).Draw(t, "subjects"))
		for id := range all {
			all[id] = drawFigures(t, id)
		}
		streets := figuresByStreet{}.withReplaced(nil, all)
		for range 20 {
			id := rapid.IntRange(0, len(all)-1).Draw(t, "changed")
			changed := drawFigures(t, id)
			streets = streets.withReplaced(all[id:id+1], []*figures{changed})
			all[id] = changed
			area, now := rapid.SampledFrom(someAreas).Draw(t, "read"), drawInstant(t)
			within := slices.DeleteFunc(slices.Clone(all), func(f *figures) bool { return !f.liesIn(area) })
			got, want := shown(streets.withinArea(area).summaryAt(now)), shown(summarizeFigures(within, now))
			if !reflect.DeepEqual(got, want) {
				t.Fatalf("%s at %v:\n got %+v\nwant %+v", area, now, got, want)
			}
		}
	})
}
