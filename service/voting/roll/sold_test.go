package roll_test

import (
	"errors"
	"io"
	"strings"
	"testing"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/voting/authority"
	"gongdi/service/voting/ballot"
	"gongdi/service/voting/doors"
	"gongdi/service/voting/motion"
	. "gongdi/service/voting/votingtest"
)

// Whoever owned a home when the roll was published votes until the seal.
func TestAHomeSoldDuringAVoteKeepsItsVoter(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(3)...))
		seller := b.Estate.Of("1-1-1")
		buyer := b.Estate.Sell("1-1-1", "买方")

		_, err := b.Try(buyer, b.Ballot("1-1-1", vote.Agree))
		o.Refuses(err, authority.ErrBoughtLater, "")
		if why, err := o.Authority.ExplainBoughtLater(o.Ctx, buyer, b.Motion.ID); err != nil || why == "" {
			t.Errorf("the buyer is told %q, %v", why, err)
		}
		if why, err := o.Authority.ExplainBoughtLater(o.Ctx, seller, b.Motion.ID); err != nil || why != "" {
			t.Errorf("the seller is told %q, %v", why, err)
		}
		_, err = b.Try(seller, b.Ballot("1-1-1", vote.Oppose))
		o.Must(err)
		votes, err := o.Roll.ListRunningVotesOfHome(o.Ctx, b.Estate.Properties["1-1-1"])
		if err != nil || len(votes) != 1 || votes[0].ID != b.Motion.ID {
			t.Errorf("whoever enters the sale sees %+v, %v", votes, err)
		}
		o.Exec("UPDATE bindings SET status = 'ended' WHERE resident_id = ?", seller.ID)
		b.Finish()
		m, err := o.Authority.FindForResident(o.Ctx, seller, b.Motion.ID)
		o.Must(err)
		mine, err := o.Ballots.ListOwnVoters(o.Ctx, seller, []model.Motion{*m})
		if err != nil || len(mine[m.ID]) != 1 || mine[m.ID][0].Standing == nil {
			t.Errorf("the seller sees %+v, %v", mine, err)
		}
		later := o.Open(b.Estate)
		_, err = later.Try(seller, later.Ballot("1-1-1", vote.Agree))
		o.Refuses(err, authority.ErrNotYourBallot, "")
		_, err = later.Try(buyer, later.Ballot("1-1-1", vote.Agree))
		o.Must(err)
	})
}

// An owner of two homes has one voter, also when one of them was sold since and
// the area of the other is corrected.
func TestACorrectionAfterASaleLeavesTheVoter(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Home{At: "1-1-1", Owners: []string{"甲"}}, Home{At: "1-1-2", Owners: []string{"甲"}},
			Home{At: "1-1-3"}))
		b.Cast("1-1-1", vote.Agree)
		b.Estate.Sell("1-1-2", "买方")
		b.Mend("1-1-1", 9000)
		b.Correct("1-1-1")
		if got := b.Count().Totals; got.Roll.Heads != 2 || got.Agree.Heads != 1 || got.Agree.Area != 17000 {
			t.Errorf("%+v", got)
		}
	})
}

func TestAPaperPrintedBeforeACorrectionSaysSo(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(3)...))
		_, err := o.Doors.PreparePapers(o.Ctx, Clerk, doors.Printing{MotionIDs: []string{b.Motion.ID},
			VoterID: b.Voters["1-1-1"]})
		o.Must(err)
		var codes []string
		o.Must(o.Store.Read(o.Ctx).Raw("SELECT code FROM sheets").Scan(&codes).Error)
		if len(codes) != 1 {
			t.Fatalf("%d papers were printed for one voter", len(codes))
		}
		_, lines, err := o.Doors.FindSheet(o.Ctx, Clerk, codes[0])
		if err != nil || lines[0].Voter.ID != b.Voters["1-1-1"] {
			t.Errorf("%+v, %v", lines, err)
		}
		_, err = o.Doors.PreparePapers(o.Ctx, Clerk, doors.Printing{MotionIDs: []string{b.Motion.ID}})
		o.Must(err)
		b.Estate.Sell("1-1-1", "真正的产权人")
		b.Correct("1-1-1")
		_, _, err = o.Doors.FindSheet(o.Ctx, Clerk, codes[0])
		o.Refuses(err, doors.ErrSheetOutdated, "")
	})
}

func TestACancelledVoteTellsWhy(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(2)...))
		o.Must(o.SendReminders(o.Ctx))
		m, err := o.Cancel(o.Ctx, Clerk, b.Motion.ID, "方案有变")
		o.Must(err)
		o.Must(o.SendReminders(o.Ctx))
		if n := b.CountMessages("(?s)^投票取消了.*方案有变", "kind = 'motion_result'"); n != 2 {
			t.Errorf("%d were told", n)
		}
		_, err = b.Try(b.Estate.Of("1-1-1"), b.Ballot("1-1-1", vote.Agree))
		o.Refuses(err, motion.ErrCancelled, "")
		_, err = o.EnsureSealed(o.Ctx, b.Motion.ID)
		_, again := o.Seal(o.Ctx, Street, b.Motion.ID, "")
		for _, err := range []error{err, again, o.WriteProxyForm(o.Ctx, m, io.Discard)} {
			var refused *fault.Error
			if !errors.As(err, &refused) || !strings.HasPrefix(refused.Detail, "这项表决已取消") {
				t.Errorf("it says %+v", err)
			}
		}
		if tally := b.Count(); tally.CancelledAt == nil || tally.CancelReason != "方案有变" {
			t.Errorf("%+v", tally)
		}
	})
}

func TestTheSealTakesASecondLook(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(4)...), Twice)
		b.Cast("1-1-1", vote.Agree)
		b.Cast("1-1-2", vote.Agree)
		b.Cast("1-1-3", vote.Agree)
		wantFirstWarning := func(want string) {
			t.Helper()
			warnings, err := o.ListSealWarnings(o.Ctx, b.Motion)
			o.Must(err)
			if warnings[0].Code != want {
				t.Errorf("found %v, want %s", warnings, want)
			}
		}
		b.WantMatters()
		b.Enter("1-1-4", vote.Agree)
		b.WantMatters("paper_unconfirmed 1") // although three of four agree without it
		b.Enter("1-1-3", vote.Oppose)
		b.WantMatters("paper_unconfirmed 2")
		wantFirstWarning("paper_conflict")
		o.Time.Set(b.Motion.ClosesAt)
		b.Enter("1-1-4", vote.Oppose, Because("更正"))
		b.WantMatters("paper_unconfirmed 2")

		b = o.Open(o.Build(Flats(9)...))
		b.Enter("1-1-7", vote.Invalid, Invalid("spoiled"))
		b.WantMatters()
		wantFirstWarning("paper_spoiled")
	})
}

// A dispute is seen by both co-owners, with the way out of it.
func TestBothCoOwnersSeeTheirDispute(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Home{At: "1-1-1", Owners: []string{"甲", "乙"}}))
		first, second := b.Estate.Person("甲"), b.Estate.Person("乙")
		_, err := b.Try(first, b.Ballot("1-1-1", vote.Agree))
		o.Must(err)
		e, err := o.Authority.MayCast(o.Ctx, second, b.Motion.ID, b.Voters["1-1-1"])
		o.Must(err)
		_, err = o.Ballots.Dispute(o.Ctx, second, e, b.Motion.ID, b.Voters["1-1-1"], "没有商量过")
		o.Must(err)
		for who, own := range map[model.Caller]bool{first: false, second: true} {
			mine, err := o.Ballots.ListOwnVoters(o.Ctx, who, []model.Motion{*b.Motion})
			o.Must(err)
			if v := mine[b.Motion.ID][0]; v.Dispute == nil || v.OwnDispute != own {
				t.Errorf("sees %+v", v)
			}
		}
	})
}

func TestATenantsPaperSaysSo(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		tenant := func(p *ballot.Paper) { p.Relation = model.RelationTenant }
		b := o.Open(o.Build(Flats(2)...), Survey)
		if got := b.Enter("1-1-1", vote.Agree, tenant); got != vote.Counted || b.Voter("1-1-1").ByOwner {
			t.Errorf("it stands %s, %+v", got, b.Voter("1-1-1"))
		}
		b.Cast("1-1-2", vote.Agree)
		p := b.Paper("1-1-2", vote.Oppose)
		tenant(&p)
		_, err := o.Ballots.EnterPaper(o.Ctx, Clerk, p)
		o.Refuses(err, ballot.ErrOwnerHasAnswered, "")
		owners := o.Open(b.Estate)
		p = owners.Paper("1-1-1", vote.Agree)
		tenant(&p)
		_, err = o.Ballots.EnterPaper(o.Ctx, Clerk, p)
		o.Refuses(err, fault.ErrInvalid, "body.relation")
	})
}
