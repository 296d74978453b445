package project

import (
	"strings"
	"testing"
	"time"
)

func endedOn(day int, outcome Outcome, hasQuorum bool) Result {
	return Result{ID: "r", Outcome: outcome, HasQuorum: hasQuorum, EndedAt: time.Date(2026, 3, day, 0, 0, 0, 0, time.UTC)}
}

func TestConsentComesFromTheFirstSourceThatExists(t *testing.T) {
	yes := func(day int) Result { return endedOn(day, Passed, true) }
	no := func(day int) Result { return endedOn(day, NotPassed, true) }
	few := func(day int) Result { return endedOn(day, NotPassed, false) }
	hidden := func(day int) Result { return endedOn(day, Hidden, true) }
	anonymous := func(day int) Result { return endedOn(day, NotCounted, true) }
	opposed := func(day int) Result {
		r := few(day)
		r.IsOpposed = true
		return r
	}
	annulled := endedOn(1, Annulled, true)
	challenged := few(1)
	challenged.IsChallenged = true
	running := Result{ID: "running", Outcome: Pending}
	sealed := func(r Result) PlaceVotes { return PlaceVotes{Sealed: r} }
	runs := func(before Result) PlaceVotes { return PlaceVotes{Sealed: before, Running: running} }
	var none PlaceVotes
	type buildings = []PlaceVotes
	type surveys = []Result

	for _, c := range []struct {
		name      string
		estate    PlaceVotes
		buildings buildings
		surveys   surveys
		want      string
	}{
		{"nobody was asked", none, buildings{none}, nil, ""},
		{"a survey's yes", none, nil, surveys{yes(1)}, "survey passed"},
		{"a survey's no", none, nil, surveys{no(1)}, "survey not_passed"},
		{"too few answers are no source", none, nil, surveys{few(1)}, ""},
		{"and leave the survey before them", none, nil, surveys{few(2), yes(1)}, "survey passed"},
		{"the latest survey counts", none, nil, surveys{no(2), yes(1)}, "survey not_passed"},
		{"a hidden result is no yes", none, nil, surveys{hidden(1)}, "survey hidden"},
		{"and does not wipe out a no", sealed(yes(1)), nil, surveys{hidden(3), no(2)}, "survey not_passed"},
		{"nor end a yes", sealed(yes(1)), nil, surveys{hidden(2)}, "vote passed"},
		{"an anonymous yes is no yes", none, nil, surveys{anonymous(1)}, "survey not_counted"},
		{"and leaves an earlier no", none, nil, surveys{anonymous(2), no(1)}, "survey not_passed"},
		{"or an earlier yes", none, nil, surveys{anonymous(2), yes(1)}, "survey passed"},

		{"every building has passed", none, buildings{sealed(yes(1)), sealed(yes(2))}, nil, "buildings passed"},
		{"only some have", none, buildings{sealed(yes(1)), none}, nil, "buildings pending"},
		{"one has refused", none, buildings{sealed(no(1)), none}, surveys{yes(2)}, "buildings not_passed"},
		{"one lacks its quorum", none, buildings{sealed(few(1)), sealed(yes(1))}, nil, "buildings pending"},
		{"one votes again", none, buildings{runs(no(1)), sealed(yes(1))}, nil, "buildings pending"},
		{"some buildings leave a survey's yes", none, buildings{sealed(yes(2)), none}, surveys{yes(1)}, "survey passed"},
		{"an annulled building blocks the survey", none, buildings{sealed(annulled)}, surveys{yes(2)}, "buildings annulled"},

		{"a vote's no outranks later yeses", sealed(no(1)), buildings{sealed(yes(2))}, surveys{yes(3)}, "vote not_passed"},
		{"and buildings that vote", sealed(no(1)), buildings{runs(Result{})}, nil, "vote not_passed"},
		{"an annulled vote blocks the lower sources", sealed(annulled), nil, surveys{yes(2)}, "vote annulled"},
		{"so does a challenged one", sealed(challenged), nil, surveys{yes(2)}, "vote not_passed"},
		{"a vote without a quorum yields to a later source", sealed(few(1)), nil, surveys{yes(2)}, "survey passed"},
		{"and to an earlier one", sealed(few(2)), nil, surveys{yes(1)}, "survey passed"},
		{"and to some buildings", sealed(few(2)), buildings{sealed(yes(1)), none}, nil, "buildings pending"},
		{"it counts where nothing else exists", sealed(few(2)), nil, surveys{anonymous(1)}, "vote not_passed"},
		{"and where over a third said no", sealed(opposed(1)), buildings{sealed(yes(2))}, surveys{yes(3)}, "vote not_passed"},
		{"a building's yields too", none, buildings{sealed(few(2))}, surveys{no(1)}, "survey not_passed"},
		{"unless over a third said no", none, buildings{sealed(opposed(1)), none}, surveys{yes(2)}, "buildings not_passed"},
		{"which ends no yes of the estate", sealed(yes(2)), buildings{sealed(no(1)), sealed(opposed(3))}, nil, "vote passed"},
		{"a running vote is pending", runs(no(1)), nil, surveys{yes(2)}, "vote pending"},
		{"unless a yes stands", runs(Result{}), nil, surveys{yes(1)}, "survey passed"},

		{"a later survey's no ends a vote's yes", sealed(yes(1)), nil, surveys{no(2)}, "survey not_passed"},
		{"an earlier one does not", sealed(yes(2)), nil, surveys{no(1)}, "vote passed"},
		{"a later building's no ends it", sealed(yes(1)), buildings{sealed(no(2)), none}, nil, "buildings not_passed"},
		{"a survey's no ends the buildings' yes", none, buildings{sealed(yes(1))}, surveys{no(2)}, "survey not_passed"},
		{"buildings can say yes after it", sealed(yes(1)), buildings{sealed(yes(3))}, surveys{no(2)}, "buildings passed"},
	} {
		sources := Sources{Matter: OnWillingness, Estate: c.estate, Buildings: c.buildings, Surveys: c.surveys}
		found := sources.FindConsent()
		if got := strings.TrimSpace(string(found.Source) + " " + string(found.Outcome)); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestAnOwnersDecisionNeitherYieldsNorIsEndedByABuilding(t *testing.T) {
	for estate, building := range map[Result]Result{
		endedOn(1, Passed, true):     endedOn(2, NotPassed, true),
		endedOn(1, NotPassed, false): endedOn(2, Passed, true),
	} {
		sources := Sources{Matter: OnScheme, Estate: PlaceVotes{Sealed: estate}, Buildings: []PlaceVotes{{Sealed: building}}}
		if got := sources.FindConsent(); got.Source != FromVote || got.Outcome != estate.Outcome {
			t.Errorf("%+v", got)
		}
	}
}

func TestBuildingsAreCountedAndNamed(t *testing.T) {
	sources := Sources{Matter: OnWillingness,
		Buildings: []PlaceVotes{{Label: "1栋", Sealed: endedOn(1, Passed, true)}, {Label: "2栋"}, {Label: "3栋"}}}
	c := sources.FindConsent()
	if c.DescribeFigures() != "1/3 栋通过" || c.DescribeLack() != "改造意愿征询还差2栋、3栋" || c.HasCount() {
		t.Errorf("%s; %s", c.DescribeFigures(), c.DescribeLack())
	}
}
