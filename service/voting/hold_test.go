package voting_test

import (
	"testing"
	"time"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/voting"
	"gongdi/service/voting/ballot"
	"gongdi/service/voting/motion"
	. "gongdi/service/voting/votingtest"
)

func TestAnOutageHoldsOnlyTheVotesWhoseEndItTouches(t *testing.T) {
	const gap = 30 * time.Minute
	cases := []struct {
		name     string
		from, to time.Duration // from the close
		held     bool
	}{
		{"it ends as the last day begins", -3 * Day, -Day, false},
		{"it reaches into the last day", -3 * Day, -Day + Millisecond, true},
		{"thirty minutes are no outage", -10 * time.Minute, -10*time.Minute + gap, false},
		{"more than thirty minutes are one", -10 * time.Minute, -10*time.Minute + gap + Millisecond, true},
		{"it lies in the counting period", Day, Day + time.Hour, true},
		{"it spans the whole end", -2 * Day, 9 * Day, true},
		{"it begins when counting is over", 3 * Day, 4 * Day, false},
	}
	EachRow(t, func(t *testing.T, o *Office) {
		e := o.Build(Flats(2)...)
		for _, c := range cases {
			b := o.Open(e, func(d *voting.Draft) { d.CountUntil = new(d.ClosesAt.Add(3 * Day)) })
			o.RunUntil(b.Motion.ClosesAt.Add(c.from))
			o.Time.Set(b.Motion.ClosesAt.Add(c.to))
			b.Count() // a reader may come before the job
			o.Must(o.SealDue(o.Ctx))
			o.Must(o.Replica().SealDue(o.Ctx))
			hold := b.Reread().Hold()
			if (hold != nil) != c.held {
				t.Fatalf("%s: hold %+v", c.name, hold)
			}
			if c.held && (!hold.From.Equal(b.Motion.ClosesAt.Add(c.from)) || !hold.Until.Equal(o.Time.Now()) ||
				b.Number("SELECT COUNT(*) FROM motion_events WHERE motion_id = ? AND kind = 'held'", b.Motion.ID) != 1) {
				t.Errorf("%s: hold %+v, or held twice", c.name, hold)
			}
		}
	})
}

func TestAStalledReplicaMakesNoOutageWhileAnotherRuns(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		e := o.Build(Flats(2)...)
		step := func() {
			o.Time.Set(o.Time.Now().Add(25 * time.Minute))
			o.Must(o.DetectOutage(o.Ctx))
		}
		for _, hasReadClock := range []bool{false, true} {
			b := o.Open(e)
			o.RunUntil(b.Motion.ClosesAt.Add(-3 * time.Hour))
			o.Time.Set(o.Time.Now().Add(time.Minute))
			stalled := o.Replica()
			stalled.Clock = func() time.Time { // it has read the heartbeat, and stalls once
				stalled.Clock = o.Time.Now
				before := o.Time.Now()
				step()
				step()
				if hasReadClock {
					return before
				}
				return o.Time.Now()
			}
			o.Must(stalled.DetectOutage(o.Ctx))
			step()
			if hold := b.Reread().Hold(); hold != nil {
				t.Errorf("it had read the clock: %v; hold %+v", hasReadClock, hold)
			}
		}
	})
}

func TestAnOutageIsFoundAfterTheClockWasSetBack(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(2)...))
		o.RunUntil(b.Motion.ClosesAt.Add(-time.Hour + Millisecond))
		for _, left := range []time.Duration{5 * time.Hour, 4 * time.Hour} {
			o.Time.Set(b.Motion.ClosesAt.Add(-left))
			o.Must(o.DetectOutage(o.Ctx))
		}
		if b.Reread().Hold() == nil {
			t.Error("an hour without a server is no outage")
		}
	})
}

func TestAVoteThatClosedDuringAnOutageCanBeExtended(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(6)...), Plainly, Shown)
		b.Cast("1-1-1", vote.Agree)
		o.RunUntil(b.Motion.ClosesAt.Add(-time.Hour))
		o.Time.Set(b.Motion.CountUntil.Add(Day))
		o.Must(o.StartHeartbeat(o.Ctx))
		if tally := b.Count(); tally.Status != model.StatusCounting || tally.Open {
			t.Errorf("it is %s, choices shown: %v", tally.Status, tally.Open)
		}
		b.WantHold(model.HoldOutage)
		for status, want := range map[model.Status]int64{model.StatusCounting: 1, model.StatusClosed: 0} {
			if _, n, err := o.ForStaff(o.Ctx, Street, motion.Page{Status: status, Limit: 9}); err != nil || n != want {
				t.Errorf("%d are listed as %s, %v", n, status, err)
			}
		}
		if got := b.Enter("1-1-2", vote.Agree, On(b.Receive(1, "甲某", "乙某"))); got != vote.Counted {
			t.Errorf("a paper that came in time stands %s", got)
		}
		b.Enter("1-1-5", vote.Agree) // without a line of the receipt log
		until := o.Time.Now().Add(2 * Day)
		_, err := o.Extend(o.Ctx, Clerk, b.Motion.ID, until, "停电")
		o.Refuses(err, voting.ErrHoldByStreet, "")
		_, err = o.Extend(o.Ctx, Street, b.Motion.ID, b.Motion.CountUntil, "停电")
		o.Refuses(err, fault.InvalidField("", ""), "body.closes_at")
		m, err := o.Extend(o.Ctx, Street, b.Motion.ID, until, "机房停电")
		if err != nil || m.Hold() != nil || m.StatusAt(o.Time.Now()) != model.StatusOpen {
			t.Fatalf("%+v, %v", m, err)
		}
		if owner := b.Estate.Of("1-1-3"); b.Inbox(owner, "motion_held") != 1 || b.Inbox(owner, "motion_opened") != 1 {
			t.Error("an owner was not told of the hold and of the extension")
		}
		b.Cast("1-1-3", vote.Agree)
		b.Cast("1-1-4", vote.Agree)
		b.WantMatters("receipt_missing 1")
		b.Enter("1-1-5", vote.Agree) // voting is open again, so it needs no line
		o.RunUntil(m.CountUntil)
		if tally := b.Finish(); tally.Result.Outcome != vote.Passed || tally.Totals.Agree.Heads != 5 {
			t.Errorf("%+v", tally.Totals)
		}
		b.ReadBundle()
		wantPrinted(t, b.Announcement(t), "服务中断", "延长表决", "机房停电")
	})
}

func TestARestoredVoteWaitsForTheStreet(t *testing.T) {
	decisions := map[string]func(*Meeting) (*model.Motion, error){
		"按原定时间继续": func(b *Meeting) (*model.Motion, error) {
			return b.Resume(b.Ctx, Street, b.Motion.ID, "纸质票已补录")
		},
		"按现有票数封存": func(b *Meeting) (*model.Motion, error) {
			return b.Seal(b.Ctx, Street, b.Motion.ID, "纸质票已补录")
		},
	}
	EachRow(t, func(t *testing.T, o *Office) {
		e := o.Build(Flats(3)...)
		for words, decide := range decisions {
			b := o.Open(e, Plainly)
			b.Cast("1-1-1", vote.Agree)
			_, err := o.Resume(o.Ctx, Street, b.Motion.ID, "没有暂缓")
			o.Refuses(err, voting.ErrNotHeld, "")
			backedUp := o.Time.Now()
			o.Time.Set(b.Motion.CountUntil.Add(Day))
			held, err := o.HoldRestored(o.Ctx, backedUp)
			if err != nil || len(held) != 1 {
				t.Fatalf("%d are held, %v", len(held), err)
			}
			o.Time.Set(o.Time.Now().Add(Day)) // the server starts a day later
			o.Must(o.SealDue(o.Ctx))
			b.WantHold(model.HoldRestored)
			_, err = o.Seal(o.Ctx, Clerk, b.Motion.ID, "社区封存")
			o.Refuses(err, voting.ErrHoldByStreet, "")
			_, err = o.Seal(o.Ctx, Street, b.Motion.ID, " ")
			o.Refuses(err, fault.InvalidField("", ""), "body.reason")
			_, err = b.Try(e.Of("1-1-3"), b.Ballot("1-1-3", vote.Agree))
			o.Refuses(err, motion.ErrNotOpen, "")
			b.Enter("1-1-2", vote.Agree, On(b.Receive(1, "甲某", "乙某")), func(p *ballot.Paper) { p.Reason = "补录" })
			m, err := decide(b)
			if err != nil || m.Hold() != nil || m.CountUntil.Sub(o.Time.Now()).Abs() > Millisecond {
				t.Fatalf("%+v, %v", m, err)
			}
			if tally := b.Finish(); tally.Result.Outcome != vote.Passed {
				t.Errorf("%+v", tally.Totals)
			}
			b.ReadBundle()
			wantPrinted(t, b.Announcement(t), "可能缺失", "以更早签署的为准", words, "纸质票已补录")
		}
	})
}

func TestAHoldCannotBeLiftedInTheDatabase(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.SixOwners(vote.Agree)
		o.Time.Set(b.Motion.CountUntil)
		_, err := o.HoldRestored(o.Ctx, b.Motion.OpensAt)
		o.Must(err)
		o.Exec("UPDATE motions SET hold_reason = '', hold_from = NULL, hold_until = NULL")
		o.Exec("DELETE FROM motion_events WHERE kind = 'held'")
		b.Finish()
		b.WantHold(model.HoldEvidenceBroken)
		m, err := o.Cancel(o.Ctx, Street, b.Motion.ID, "记录被改动，重新表决")
		if err != nil || m.Hold() != nil {
			t.Errorf("%+v, %v", m, err)
		}
	})
}

func TestAVoteThatIsOverdueAtTheFirstStartIsHeld(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.SixOwners(vote.Agree)
		o.RunUntil(b.Motion.CountUntil.Add(time.Hour))
		o.Must(o.SealDue(o.Ctx))
		b.WantHold(model.HoldOutage)
	})
}
