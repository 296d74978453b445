package count_test

import (
	"reflect"
	"testing"
	"time"

	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/voting"
	"gongdi/service/voting/count"
	. "gongdi/service/voting/votingtest"
)

func TestBeforeTheSealATallyIsOpenOnlyWhereTheMotionSaysSo(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		e := o.Build(Flats(3)...)
		for _, live := range []model.LiveTally{model.LiveParticipation, model.LiveFull} {
			b := o.Open(e, Wishes, func(d *voting.Draft) { d.LiveTally = live })
			v := b.Ballot("1-1-1", vote.Agree)
			v.Items = []string{"lift"}
			_, err := b.Try(e.Of("1-1-1"), v)
			o.Must(err)
			for _, at := range []time.Time{b.Motion.OpensAt, b.Motion.ClosesAt.Add(-Millisecond), b.Motion.ClosesAt, b.Motion.CountUntil.Add(-Millisecond),
				b.Motion.CountUntil} {
				o.Time.Set(at)
				got := b.Count()
				if want := live == model.LiveFull || at.Equal(b.Motion.CountUntil); got.Open != want || (got.Items != nil) != want {
					t.Errorf("%s, %s: open is %v, items %v", live, got.Status, got.Open, got.Items)
				}
				if got.Totals.Participating().Heads != 1 || got.Status != b.Motion.StatusAt(at) {
					t.Errorf("%s: %s, %+v", live, got.Status, got.Totals)
				}
			}
		}
	})
}

func TestAKeptTallyIsNeverOlderThanASecondOrTheLastBallot(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(9)...), Shown)
		other := b.Replica()
		agreed := func(o *Office) int64 {
			t, err := o.Tally(o.Ctx, b.Motion.ID)
			o.Must(err)
			return t.Totals.Agree.Heads
		}
		if agreed(b.Office) != 0 || agreed(other) != 0 {
			t.Fatal("nobody has voted")
		}
		b.Cast("1-1-1", vote.Agree)
		if agreed(b.Office) != 1 {
			t.Error("stale after a ballot")
		}
		if agreed(other) != 0 {
			t.Error("the other process counts at each call")
		}
		o.Time.Set(b.Motion.OpensAt.Add(time.Second - Millisecond))
		if agreed(other) != 0 {
			t.Error("the other process keeps it for less than a second")
		}
		o.Time.Set(b.Motion.OpensAt.Add(time.Second))
		if agreed(other) != 1 {
			t.Error("older than a second")
		}
		for i, change := range []func(){
			func() { b.Enter("1-1-2", vote.Agree) },
			func() { b.Enter("1-1-2", vote.Oppose, Because("录入有误")) },
			func() { b.Cast("1-1-2", vote.Agree) },
		} {
			change()
			if got := agreed(b.Office); got != []int64{2, 1, 2}[i] {
				t.Errorf("after change %d it is %d", i, got)
			}
		}
		_, err := o.Cancel(o.Ctx, Clerk, b.Motion.ID, "x")
		o.Must(err)
		if got := b.Count().Status; got != model.StatusCancelled {
			t.Errorf("after cancelling it is %s", got)
		}
	})
}

func TestAConfirmedPaperIsInTheNextTally(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(1)...), Twice)
		b.Enter("1-1-1", vote.Agree)
		if b.Count().Totals.Agree.Heads != 0 {
			t.Error("it counts unconfirmed")
		}
		_, err := o.Ballots.ConfirmPaper(o.Ctx, Colleague, b.Motion.ID, b.Voters["1-1-1"], 0)
		o.Must(err)
		if b.Count().Totals.Agree.Heads != 1 {
			t.Error("stale after a confirmation")
		}
	})
}

func TestAKeptTallyEndsWithTheMotionsTurnOfTheClock(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Announced(o.Build(Flats(1)...))
		for _, turn := range []time.Time{b.Motion.OpensAt, b.Motion.ClosesAt, b.Motion.CountUntil} {
			for _, at := range []time.Time{turn.Add(-Millisecond), turn} {
				o.Time.Set(at)
				if got := b.Count().Status; got != b.Motion.StatusAt(at) {
					t.Errorf("at %v it is %s", at, got)
				}
			}
		}
	})
}

func TestThePartsOfATallyComeToTheWhole(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Filled()
		live := b.Count()
		if live.Totals.Roll != (vote.Count{Heads: 8, Area: 64932}) || live.Totals.Disputable.Heads != 1 ||
			live.Totals.Invalid.Heads != 2 {
			t.Errorf("the whole is %+v", live.Totals)
		}
		sealed := b.Finish()
		for _, got := range []*count.Tally{live, sealed} {
			if len(got.Buildings) != 3 || len(got.Units) != 5 || len(got.Channels) != 3 || len(got.Reasons) != 2 {
				t.Errorf("%d buildings, %d units, %d channels, %d reasons", len(got.Buildings), len(got.Units), len(got.Channels),
					len(got.Reasons))
			}
			var buildings, units, channels vote.Totals
			for _, p := range got.Buildings {
				sum(&buildings, p.Totals)
			}
			for _, p := range got.Units {
				sum(&units, p.Totals)
			}
			for _, c := range got.Channels {
				sum(&channels, c.Totals)
			}
			if channels.Roll != (vote.Count{}) {
				t.Errorf("a channel has no roll: %+v", channels.Roll)
			}
			channels.Roll = got.Totals.Roll
			if buildings != got.Totals || units != got.Totals || channels != got.Totals {
				t.Errorf("buildings %+v, units %+v, channels %+v, whole %+v", buildings, units, channels, got.Totals)
			}
			var reasons vote.Count
			for _, r := range got.Reasons {
				reasons = reasons.Add(r.Count)
			}
			if reasons != got.Totals.Invalid {
				t.Errorf("the reasons come to %+v", reasons)
			}
			if len(got.Items) != 2 || got.Items[0].Heads != 2 || got.Items[1].Heads != 2 {
				t.Errorf("items %+v", got.Items)
			}
		}
		if p := sealed.Papers; p == nil || p.Counted == 0 || p.TypedLate != 0 {
			t.Errorf("papers %+v", p)
		}
		sealed.Status, sealed.AsOf, sealed.Papers = live.Status, live.AsOf, nil
		if !reflect.DeepEqual(sealed, live) {
			t.Errorf("live %+v\nsealed %+v", live, sealed)
		}
	})
}

func sum(t *vote.Totals, part vote.Totals) {
	t.Roll, t.Agree, t.Oppose = t.Roll.Add(part.Roll), t.Agree.Add(part.Agree), t.Oppose.Add(part.Oppose)
	t.Abstain, t.Invalid, t.Disputable = t.Abstain.Add(part.Abstain), t.Invalid.Add(part.Invalid),
		t.Disputable.Add(part.Disputable)
}
