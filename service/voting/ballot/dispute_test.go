package ballot_test

import (
	"testing"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/voting"
	"gongdi/service/voting/ballot"
	"gongdi/service/voting/motion"
	. "gongdi/service/voting/votingtest"
)

// couple is one home of two co-owners, and two more homes.
func couple(o *Office, changes ...func(*voting.Draft)) *Meeting {
	return o.Open(o.Build(Home{At: "1-1-1", Owners: []string{"甲", "乙"}}, Home{At: "1-1-2"}, Home{At: "1-1-3"}), changes...)
}

func TestACoOwnerDisputesTheBallotThatStands(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := couple(o)
		_, err := b.Object("乙")
		o.Refuses(err, ballot.ErrNothingToDispute, "")
		b.Cast("1-1-1", vote.Agree) // 甲
		_, err = b.Object("甲")
		o.Refuses(err, ballot.ErrOwnBallot, "")
		d, err := b.Object("乙")
		o.Must(err)
		if v := b.Voter("1-1-1"); v.Choice != vote.Invalid || v.InvalidReason != model.InvalidDisputed {
			t.Errorf("it counts as %s %s", v.Choice, v.InvalidReason)
		}
		if n := b.Inbox(b.Estate.People["甲"], "ballot_dispute"); n != 1 {
			t.Errorf("the other was told %d times", n)
		}
		_, err = b.Object("乙")
		o.Refuses(err, ballot.ErrBallotDisputed, "")
		for _, name := range []string{"甲", "乙"} {
			who, _ := b.As(name)
			_, err = b.Try(who, b.Ballot("1-1-1", vote.Oppose))
			o.Refuses(err, ballot.ErrBallotDisputed, "")
		}
		_, err = o.Ballots.EnterPaper(o.Ctx, Clerk, b.Paper("1-1-1", vote.Oppose))
		o.Refuses(err, ballot.ErrBallotDisputed, "")
		other, e := b.As("甲")
		o.Refuses(o.Ballots.WithdrawDispute(o.Ctx, other, e, b.Motion.ID, b.Voters["1-1-1"]), ballot.ErrDisputeEnded, "")
		who, e := b.As("乙")
		o.Time.Set(b.Motion.CountUntil.Add(-Millisecond))
		o.Must(o.Ballots.WithdrawDispute(o.Ctx, who, e, b.Motion.ID, b.Voters["1-1-1"]))
		if v := b.Voter("1-1-1"); v.Choice != vote.Agree || v.CurrentVersion != 1 {
			t.Errorf("it counts as %s, version %d", v.Choice, v.CurrentVersion)
		}
		o.Refuses(o.Ballots.WithdrawDispute(o.Ctx, who, e, b.Motion.ID, b.Voters["1-1-1"]), ballot.ErrDisputeEnded, "")
		_, err = o.Ballots.SettleDispute(o.Ctx, Clerk, b.Agreed(d, vote.Agree))
		o.Refuses(err, ballot.ErrDisputeEnded, "")
		b.Finish()
		b.ReadBundle()
	})
}

func TestADisputeIsRaisedBeforeTheCloseAndSettledBeforeTheSeal(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := couple(o)
		b.Cast("1-1-1", vote.Agree)
		o.Time.Set(b.Motion.ClosesAt)
		_, err := b.Object("乙")
		o.Refuses(err, motion.ErrNotOpen, "")
		o.Time.Set(b.Motion.ClosesAt.Add(-Millisecond))
		d, err := b.Object("乙")
		o.Must(err)
		o.Time.Set(b.Motion.CountUntil)
		_, err = o.Ballots.SettleDispute(o.Ctx, Clerk, b.Agreed(d, vote.Agree))
		o.Refuses(err, motion.ErrNotOpen, "")
		sealed := b.Finish()
		if sealed.Totals.Invalid.Heads != 1 || sealed.Totals.Disputable.Heads != 1 ||
			sealed.Totals.Participating().Heads != 0 {
			t.Errorf("an open dispute is counted as %+v", sealed.Totals)
		}
		b.ReadBundle()
	})
}

func TestADisputeIsSettledByAllOrByTwoThirdsOfTheShares(t *testing.T) {
	for _, c := range []struct {
		name    string
		by      model.Settlement
		shares  [2]int64
		refused *fault.Error
	}{
		{"all agree", model.ByAgreement, [2]int64{}, nil},
		{"exactly two thirds", model.ByShares, [2]int64{2, 3}, nil},
		{"just below", model.ByShares, [2]int64{6666, 10000}, ballot.ErrSharesTooFew},
		{"just above", model.ByShares, [2]int64{6667, 10000}, nil},
		{"more than there is", model.ByShares, [2]int64{4, 3}, ballot.ErrSharesTooFew},
		{"shares that nobody named", model.ByShares, [2]int64{}, ballot.ErrSharesTooFew},
	} {
		t.Run(c.name, func(t *testing.T) {
			EachRow(t, func(t *testing.T, o *Office) {
				b := couple(o)
				b.Cast("1-1-1", vote.Agree)
				d, err := b.Object("乙")
				o.Must(err)
				a := b.Agreed(d, vote.Oppose)
				a.By, a.Shares = c.by, c.shares
				standing, err := o.Ballots.SettleDispute(o.Ctx, Clerk, a)
				if c.refused != nil {
					o.Refuses(err, c.refused, "body.shares")
					return
				}
				o.Must(err)
				if v := b.Voter("1-1-1"); standing != vote.Counted || v.Choice != vote.Oppose {
					t.Errorf("it stands %s, counts as %s", standing, v.Choice)
				}
				who, _ := b.As("甲")
				_, err = b.Try(who, b.Ballot("1-1-1", vote.Agree))
				o.Refuses(err, ballot.ErrBallotSettled, "")
				_, err = b.Object("甲")
				o.Refuses(err, ballot.ErrBallotSettled, "")
				_, err = o.Ballots.EnterPaper(o.Ctx, Clerk, b.Paper("1-1-1", vote.Agree))
				o.Refuses(err, ballot.ErrBallotSettled, "")
				a.Choice = vote.Abstain // the clerk had misread it
				_, err = o.Ballots.SettleDispute(o.Ctx, Clerk, a)
				o.Must(err)
				if v := b.Voter("1-1-1"); v.Choice != vote.Abstain {
					t.Errorf("corrected it counts as %s", v.Choice)
				}
				b.Finish()
				b.ReadBundle()
			})
		})
	}
}

func TestASettlementWaitsForASecondPersonWherePapersDo(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := couple(o, Twice)
		b.Cast("1-1-1", vote.Agree)
		d, err := b.Object("乙")
		o.Must(err)
		standing, err := o.Ballots.SettleDispute(o.Ctx, Clerk, b.Agreed(d, vote.Oppose))
		o.Must(err)
		if v := b.Voter("1-1-1"); standing != vote.Unconfirmed || v.InvalidReason != model.InvalidDisputed {
			t.Errorf("it stands %s, counts as %s", standing, v.Choice)
		}
		_, err = o.Ballots.ConfirmPaper(o.Ctx, Clerk, b.Motion.ID, b.Voters["1-1-1"], 0)
		o.Refuses(err, ballot.ErrOwnEntry, "")
		standing, err = o.Ballots.ConfirmPaper(o.Ctx, Colleague, b.Motion.ID, b.Voters["1-1-1"], 0)
		o.Must(err)
		if v := b.Voter("1-1-1"); standing != vote.Counted || v.Choice != vote.Oppose {
			t.Errorf("checked it stands %s, counts as %s", standing, v.Choice)
		}
		b.Finish()
		b.ReadBundle()
	})
}
