package count_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
	"gongdi/service/voting"
	. "gongdi/service/voting/votingtest"
)

func readTurnout(b *Meeting, caller model.Caller) *voting.Turnout {
	turnout, err := b.ReadTurnout(b.Ctx, caller, b.Reread())
	b.Must(err)
	return turnout
}

// wantCourse checks the heads of each day, and the last day and the buildings against the tally.
func wantCourse(t *testing.T, b *Meeting, want ...int64) {
	t.Helper()
	turnout := readTurnout(b, Street)
	var heads []int64
	for i, day := range turnout.Days {
		heads = append(heads, day.Participating.Heads)
		if day.Date != quantity.DateOf(b.Motion.OpensAt).AddDays(i) {
			t.Errorf("day %d is %s", i, day.Date)
		}
	}
	if !slices.Equal(heads, want) {
		t.Fatalf("the course is %v, want %v", heads, want)
	}
	var buildings vote.Count
	for _, building := range turnout.Buildings {
		buildings = buildings.Add(*building.Participating)
	}
	last := turnout.Days[len(want)-1].Participating
	if tally := b.Count().Totals.Participating(); last != tally || buildings != tally {
		t.Errorf("the last day has %v, the buildings %v, the tally %v", last, buildings, tally)
	}
}

func TestTheCourseEndsAtTheTally(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		var homes []Home
		for i := range 7 {
			homes = append(homes, Home{At: fmt.Sprintf("%d-1-%d", 1+i/4, 1+i%4), Area: quantity.Area(6000 + 700*i)})
		}
		b := o.Open(o.Build(homes...))
		wantCourse(t, b, 0)
		if got := readTurnout(b, Street).Quorum; got != (vote.Count{Heads: 5, Area: 37800}) {
			t.Errorf("two thirds of 7 homes and 567 m² are %v", got)
		}
		b.Cast("1-1-1", vote.Agree)
		b.Enter("1-1-2", vote.Oppose)
		b.Enter("1-1-3", vote.Agree)
		b.Enter("1-1-4", vote.Agree)
		b.Enter("2-1-1", vote.Invalid)
		wantCourse(t, b, 4)

		// At midnight in Shanghai: a changed choice, the phone after a paper, and a paper against the phone.
		o.Time.Set(quantity.DateOf(b.Motion.OpensAt).AddDays(2).Start().UTC())
		b.Cast("1-1-1", vote.Oppose)
		b.Cast("1-1-2", vote.Agree)
		b.Enter("1-1-1", vote.Agree)
		wantCourse(t, b, 4, 4, 4)

		// Neither a retracted paper nor an invalid one dates the ballot that follows it.
		b.RetractAndWant(Street, "1-1-3", "")
		b.RetractAndWant(Street, "1-1-4", "")
		b.Cast("1-1-3", vote.Abstain)
		b.Cast("2-1-1", vote.Agree)
		wantCourse(t, b, 2, 2, 4)

		receipt := b.Receive(1)
		o.Time.Set(b.Motion.ClosesAt.Add(Day))
		b.Enter("2-1-2", vote.Agree, On(receipt), At(b.Motion.ClosesAt.Add(-time.Hour)))
		b.Finish()
		wantCourse(t, b, 2, 2, 4, 4, 4, 4, 4, 4, 4, 4, 4, 5)
	})
}

func TestAPaperThatAwaitsItsCheckIsNotInTheCourse(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(3)...), Twice)
		b.Enter("1-1-1", vote.Agree)
		wantCourse(t, b, 0)
	})
}

func TestAlteredRecordsGiveNoCourse(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.SixOwners(vote.Agree, vote.Agree)
		b.Finish()
		b.InsertBallot("1-1-3", "1-1-1")
		b.Office = b.Replica()
		if got := readTurnout(b, Street); got.Days != nil || got.Buildings != nil {
			t.Errorf("%+v", got)
		}
	})
}

func TestTheCountyReadsNoTurnoutOfASmallGroup(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(append(Flats(vote.LeastShown), Home{At: "2-1-1"})...))
		county := model.Caller{Kind: model.StaffSession, Role: model.RoleCounty}
		for _, home := range Flats(vote.LeastShown) {
			b.Cast(home.At, vote.Agree)
		}
		if got := readTurnout(b, county).Buildings; got[0].Participating == nil || got[1].Participating != nil {
			t.Errorf("only the single home is withheld: %+v", got)
		}
		b.Cast("2-1-1", vote.Agree)
		if got := readTurnout(b, county).Buildings; got[0].Participating != nil || got[1].Participating != nil {
			t.Errorf("the single home's ballot follows by subtraction: %+v", got)
		}
	})
}
