package ballot_test

import (
	"bytes"
	"testing"

	"gongdi/internal/fault"
	"gongdi/model/rule/vote"
	"gongdi/service/voting/ballot"
	"gongdi/service/voting/motion"
	. "gongdi/service/voting/votingtest"
)

func TestAPaperEnteredForTheWrongVoterIsTakenBack(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(5)...))
		b.WantPaperStatus("1-1-1", vote.Oppose, vote.Counted, vote.Oppose)
		b.RetractAndWant(Clerk, "1-1-1", "")
		if n := b.Inbox(b.Estate.Of("1-1-1"), "ballot_retracted"); n != 1 {
			t.Errorf("the owner was told %d times", n)
		}
		b.WantPaperStatus("1-1-1", vote.Oppose, vote.Counted, vote.Oppose) // the very same is a new entry, without a reason
		b.RetractAndWant(Clerk, "1-1-1", "")

		b.Cast("1-1-2", vote.Agree)
		b.WantPaperStatus("1-1-2", vote.Oppose, vote.Conflict, vote.Agree)
		b.RetractAndWant(Clerk, "1-1-2", vote.Agree)
		if v := b.Voter("1-1-2"); v.OpenConflict != 0 {
			t.Errorf("%+v", v)
		}
		for _, at := range []string{"1-1-1", "1-1-2"} {
			_, err := o.Ballots.RetractPaper(o.Ctx, Clerk, b.Motion.ID, b.Voters[at], 0, "再撤一次")
			o.Refuses(err, ballot.ErrNothingToRetract, "")
		}
		_, err := o.Ballots.RetractPaper(o.Ctx, Clerk, b.Motion.ID, "none", 0, "没有这户")
		o.Refuses(err, fault.ErrNotFound, "")

		b.WantPaperStatus("1-1-3", vote.Agree, vote.Counted, vote.Agree)
		o.Time.Set(b.Motion.CountUntil.Add(-Millisecond))
		b.RetractAndWant(Clerk, "1-1-3", "")
		if got := b.Enter("1-1-4", vote.Agree, On(b.Receive(1, "甲某", "乙某"))); got != vote.Counted {
			t.Errorf("the paper stands %s", got)
		}
		o.Time.Set(b.Motion.CountUntil)
		_, err = o.Ballots.RetractPaper(o.Ctx, Clerk, b.Motion.ID, b.Voters["1-1-4"], 0, "晚了")
		o.Refuses(err, motion.ErrNotOpen, "")
		tally := b.Finish()
		if tally.Totals.Agree.Heads != 2 || tally.Totals.Oppose.Heads != 0 {
			t.Errorf("%+v", tally.Totals)
		}
		b.ReadBundle()
		var printed bytes.Buffer
		o.Must(o.WriteResultAnnouncement(o.Ctx, Street, b.Motion.ID, &printed))
	})
}

func TestWhereTwoCheckNobodyTakesBackTheirOwnEntry(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(3)...), Twice)
		b.WantPaperStatus("1-1-1", vote.Agree, vote.Unconfirmed, "")
		_, err := o.Ballots.RetractPaper(o.Ctx, Clerk, b.Motion.ID, b.Voters["1-1-1"], 0, "录错了户")
		o.Refuses(err, ballot.ErrOwnEntry, "")
		b.RetractAndWant(Colleague, "1-1-1", "")
		if v := b.Voter("1-1-1"); v.Unconfirmed != 0 {
			t.Errorf("%+v", v)
		}
		b.WantPaperStatus("1-1-1", vote.Agree, vote.Unconfirmed, "")
		_, err = o.Ballots.ConfirmPaper(o.Ctx, Colleague, b.Motion.ID, b.Voters["1-1-1"], 0)
		o.Must(err)
		b.RetractAndWant(Colleague, "1-1-1", "")
		b.Finish()
		b.ReadBundle()
	})
}

func TestAPaperOverAPhoneBallotIsNeverSilent(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(3)...), Twice)
		for at, paper := range map[string]vote.Choice{"1-1-1": vote.Agree, "1-1-2": vote.Oppose} {
			b.Cast(at, vote.Agree)
			b.Enter(at, paper)
			if owner := b.Estate.Of(at); b.Inbox(owner, "ballot_entered")+b.Inbox(owner, "ballot_conflict") != 1 {
				t.Errorf("the owner was not told of a paper that says %s", paper)
			}
			b.RetractAndWant(Colleague, at, vote.Agree)
		}
		b.Enter("1-1-3", vote.Agree)
		b.RetractAndWant(Colleague, "1-1-3", "")
		var lines int
		o.Must(o.DB.Read(o.Ctx).Raw("SELECT COUNT(*) FROM audit_log WHERE action = ? AND object_id = ?",
			"paper.check.phone_voter_retracted", b.Motion.ID).Scan(&lines).Error)
		if lines != 2 {
			t.Errorf("the auditor sees %d retractions over phone ballots", lines)
		}
	})
}
