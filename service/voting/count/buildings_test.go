package count_test

import (
	"fmt"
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

// wantTurnout checks the heads that took part, and the buildings against the tally.
func wantTurnout(t *testing.T, b *Meeting, heads int64) {
	t.Helper()
	var buildings vote.Count
	for _, building := range readTurnout(b, Street).Buildings {
		buildings = buildings.Add(*building.Participating)
	}
	if tally := b.Count().Totals.Participating(); buildings.Heads != heads || buildings != tally {
		t.Errorf("the buildings have %v and the tally %v, want %d heads", buildings, tally, heads)
	}
}

func TestTheBuildingsAddUpToTheTally(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		var homes []Home
		for i := range 7 {
			homes = append(homes, Home{At: fmt.Sprintf("%d-1-%d", 1+i/4, 1+i%4), Area: quantity.Area(6000 + 700*i)})
		}
		b := o.Open(o.Build(homes...))
		wantTurnout(t, b, 0)
		if got := readTurnout(b, Street).Quorum; got != (vote.Count{Heads: 5, Area: 37800}) {
			t.Errorf("two thirds of 7 homes and 567 m² are %v", got)
		}
		b.Cast("1-1-1", vote.Agree)
		b.Enter("1-1-2", vote.Oppose)
		b.Enter("1-1-3", vote.Agree)
		b.Enter("1-1-4", vote.Agree)
		b.Enter("2-1-1", vote.Invalid)
		wantTurnout(t, b, 4)

		// A changed choice, the phone after a paper, and a paper against the phone.
		b.Cast("1-1-1", vote.Oppose)
		b.Cast("1-1-2", vote.Agree)
		b.Enter("1-1-1", vote.Agree)
		wantTurnout(t, b, 4)

		// A retracted or invalid paper is followed by a ballot.
		b.RetractAndWant(Street, "1-1-3", "")
		b.RetractAndWant(Street, "1-1-4", "")
		b.Cast("1-1-3", vote.Abstain)
		b.Cast("2-1-1", vote.Agree)
		wantTurnout(t, b, 4)

		receipt := b.Receive(1)
		o.Time.Set(b.Motion.ClosesAt.Add(Day))
		b.Enter("2-1-2", vote.Agree, On(receipt), At(b.Motion.ClosesAt.Add(-time.Hour)))
		b.Finish()
		wantTurnout(t, b, 5)
	})
}

func TestAPaperThatAwaitsItsCheckIsNotInTheTurnout(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(3)...), Twice)
		b.Enter("1-1-1", vote.Agree)
		wantTurnout(t, b, 0)
	})
}

func TestAlteredRecordsGiveNoBuildings(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.SixOwners(vote.Agree, vote.Agree)
		b.Finish()
		b.InsertBallot("1-1-3", "1-1-1")
		b.Office = b.Replica()
		if got := readTurnout(b, Street); got.Buildings != nil {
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
