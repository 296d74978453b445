package voting_test

import (
	"testing"
	"time"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/voting"
	"gongdi/service/voting/motion"
	. "gongdi/service/voting/votingtest"
)

func TestTheClockAloneDecidesWhatMayBeDone(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Announced(o.Build(Flats(1)...))
		opens, closes, until := b.Motion.OpensAt, b.Motion.ClosesAt, b.Motion.CountUntil
		for _, c := range []struct {
			name        string
			at          time.Time
			want        model.Status
			cast, enter bool
		}{
			{"1 ms before it opens", opens.Add(-Millisecond), model.StatusScheduled, false, false},
			{"when it opens", opens, model.StatusOpen, true, true},
			{"1 ms after it opens", opens.Add(Millisecond), model.StatusOpen, true, true},
			{"1 ms before the close", closes.Add(-Millisecond), model.StatusOpen, true, true},
			{"less than 1 ms before the close", closes.Add(-time.Nanosecond), model.StatusOpen, true, true},
			{"at the close", closes, model.StatusCounting, false, true},
			{"1 ms after the close", closes.Add(Millisecond), model.StatusCounting, false, true},
			{"1 ms before counting ends", until.Add(-Millisecond), model.StatusCounting, false, true},
			{"when counting ends", until, model.StatusClosed, false, false},
			{"1 ms after counting ends", until.Add(Millisecond), model.StatusClosed, false, false},
			{"long after, with no job run", until.Add(400 * Day), model.StatusClosed, false, false},
		} {
			o.Time.Set(c.at)
			if got := b.Reread().StatusAt(o.Time.Now()); got != c.want {
				t.Errorf("%s: %s, want %s", c.name, got, c.want)
			}
			for _, status := range []model.Status{"", model.StatusDraft, model.StatusScheduled, model.StatusOpen,
				model.StatusCounting, model.StatusClosed, model.StatusCancelled} {
				_, n, err := o.ForStaff(o.Ctx, Clerk, motion.Page{Status: status, Limit: 10})
				o.Must(err)
				if listed := n == 1; listed != (status == c.want || status == "") {
					t.Errorf("%s: listed as %q is %v", c.name, status, listed)
				}
			}
			choice := []vote.Choice{vote.Agree, vote.Oppose}[b.Voter("1-1-1").Version%2]
			_, err := b.Try(b.Estate.Of("1-1-1"), b.Ballot("1-1-1", choice))
			if o.Accepted(err) != c.cast {
				t.Errorf("%s: casting is %v", c.name, err)
			}
			p := b.Paper("1-1-1", vote.Abstain)
			p.Reason, p.Channel = "更正", vote.Paper
			_, err = o.Ballots.EnterPaper(o.Ctx, Clerk, p)
			if o.Accepted(err) != c.enter {
				t.Errorf("%s: entering is %v", c.name, err)
			}
		}
	})
}

func TestAResultIsSealedWhenAskedForThoughNoJobRan(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(3)...))
		b.Cast("1-1-1", vote.Agree)
		o.Time.Set(b.Motion.CountUntil.Add(-Millisecond))
		_, err := o.EnsureSealed(o.Ctx, b.Motion.ID)
		o.Refuses(err, motion.ErrNotClosed, "")
		late := b.Motion.CountUntil.Add(9 * Day)
		o.Time.Set(late)
		m, err := o.EnsureSealed(o.Ctx, b.Motion.ID)
		o.Must(err)
		if m.Stage != model.StageSealed || !m.SealedAt.Equal(late) || m.ClosedEarly {
			t.Errorf("stage %s, sealed %v, early %v", m.Stage, m.SealedAt, m.ClosedEarly)
		}
		if sealed := b.SealedResult(); sealed.Tally.Agree.Heads != 1 || !sealed.Motion.SealedAt.Equal(late) {
			t.Errorf("sealed as %+v", sealed.Tally)
		}
	})
}

func TestAnExtensionMovesTheCloseAndTheEndOfCounting(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Announced(o.Build(Flats(2)...), func(d *voting.Draft) { d.CountUntil = new(d.ClosesAt.Add(20 * Day)) })
		closes, until := b.Motion.ClosesAt, b.Motion.CountUntil
		extend := func(to time.Time) error {
			_, err := o.Extend(o.Ctx, Clerk, b.Motion.ID, to, "参与不足")
			return err
		}
		o.Refuses(extend(closes), fault.ErrInvalid, "body.closes_at")
		o.Refuses(extend(closes.Add(-Day)), fault.ErrInvalid, "body.closes_at")
		o.Refuses(extend(closes.AddDate(100, 0, 0)), fault.ErrInvalid, "body.closes_at")
		o.Time.Set(Start.Add(Millisecond))
		o.Must(extend(closes.Add(Day))) // while scheduled
		o.Time.Set(closes.Add(Day - Millisecond))
		o.Must(extend(closes.Add(3 * Day))) // in the last millisecond
		m := b.Reread()
		if !m.ClosesAt.Equal(closes.Add(3*Day)) || !m.CountUntil.Equal(until.Add(3*Day)) ||
			!m.UpdatedAt.Equal(o.Time.Now()) {
			t.Errorf("closes %v, counts until %v, updated %v", m.ClosesAt, m.CountUntil, m.UpdatedAt)
		}
		o.Time.Set(closes.Add(3*Day - Millisecond))
		b.Cast("1-1-1", vote.Agree)
		o.Time.Set(closes.Add(3 * Day))
		o.Refuses(extend(closes.Add(9*Day)), motion.ErrNotOpen, "")
		b.Finish()
		events := b.SealedResult().Motion.Events
		if len(events) != 3 || events[1].Kind != "extended" || events[1].Reason != "参与不足" {
			t.Errorf("the result tells %+v", events)
		}
		o.Refuses(extend(closes.Add(99*Day)), motion.ErrNotOpen, "")
	})
}

func TestACancelledMotionHasNoResult(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		e := o.Build(Flats(2)...)
		_, err := o.Cancel(o.Ctx, Clerk, o.Draft(e).ID, "重复")
		o.Refuses(err, motion.ErrNotPublished, "")
		for _, when := range []func(m *model.Motion) time.Time{
			func(m *model.Motion) time.Time { return m.OpensAt.Add(-Millisecond) },
			func(m *model.Motion) time.Time { return m.OpensAt },
			func(m *model.Motion) time.Time { return m.CountUntil.Add(-Millisecond) },
		} {
			b := o.Announced(e)
			o.Time.Set(when(b.Motion))
			m, err := o.Cancel(o.Ctx, Clerk, b.Motion.ID, "方案有变")
			o.Must(err)
			if m.StatusAt(o.Time.Now()) != model.StatusCancelled {
				t.Errorf("it is %s", m.StatusAt(o.Time.Now()))
			}
			_, err = b.Try(e.Of("1-1-1"), b.Ballot("1-1-1", vote.Agree))
			o.Refuses(err, motion.ErrNotOpen, "")
			_, err = o.Ballots.EnterPaper(o.Ctx, Clerk, b.Paper("1-1-1", vote.Agree))
			o.Refuses(err, motion.ErrNotOpen, "")
			_, err = o.Cancel(o.Ctx, Clerk, b.Motion.ID, "again")
			o.Refuses(err, motion.ErrClosed, "")
			_, err = o.Seal(o.Ctx, Street, b.Motion.ID, "again")
			o.Refuses(err, motion.ErrClosed, "")
			o.Time.Set(b.Motion.CountUntil.Add(Day))
			o.Must(o.SealDue(o.Ctx))
			_, err = o.EnsureSealed(o.Ctx, b.Motion.ID)
			o.Refuses(err, motion.ErrNotClosed, "")
		}
		if n := o.Number("SELECT COUNT(*) FROM results"); n != 0 {
			t.Errorf("%d results", n)
		}
		b := o.Announced(e)
		o.Time.Set(b.Motion.CountUntil) // over, though not sealed yet
		_, err = o.Cancel(o.Ctx, Clerk, b.Motion.ID, "too late")
		o.Refuses(err, motion.ErrClosed, "")
	})
}

func TestSealingBeforeTheCloseIsTheStreetsAndNeedsAReason(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		e := o.Build(Flats(2)...)
		shut := func(b *Meeting, who model.Caller, reason string) error {
			_, err := o.Seal(o.Ctx, who, b.Motion.ID, reason)
			return err
		}
		_, err := o.Seal(o.Ctx, Street, o.Draft(e).ID, "x")
		o.Refuses(err, motion.ErrNotPublished, "")
		b := o.Announced(e)
		o.Refuses(shut(b, Street, "全部已投"), motion.ErrNotOpen, "")
		o.Time.Set(b.Motion.ClosesAt.Add(-Millisecond))
		o.Refuses(shut(b, Clerk, "全部已投"), voting.ErrEarlyCloseByStreet, "")
		o.Refuses(shut(b, Street, ""), fault.ErrInvalid, "body.reason")
		b.Cast("1-1-1", vote.Agree)
		o.Must(shut(b, Street, "全部已投"))
		if m := b.Reread(); !m.ClosedEarly || m.StatusAt(o.Time.Now()) != model.StatusClosed {
			t.Errorf("early is %v, status %s", m.ClosedEarly, m.StatusAt(o.Time.Now()))
		}
		sealed := b.SealedResult()
		if !sealed.Motion.ClosedEarly || sealed.Tally.Agree.Heads != 1 || sealed.Motion.Events[1].Reason != "全部已投" {
			t.Errorf("the result tells %+v", sealed.Motion)
		}
		_, err = b.Try(e.Of("1-1-2"), b.Ballot("1-1-2", vote.Agree))
		o.Refuses(err, motion.ErrNotOpen, "")
		o.Refuses(shut(b, Street, "again"), motion.ErrClosed, "")

		b = o.Open(e)
		o.Time.Set(b.Motion.ClosesAt)
		o.Must(shut(b, Clerk, ""))
		if m := b.Reread(); m.ClosedEarly || m.Stage != model.StageSealed {
			t.Errorf("in counting early is %v, stage %s", m.ClosedEarly, m.Stage)
		}
	})
}
