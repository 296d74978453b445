package voting_test

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"

	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/fault"
	"gongdi/service/voting/authority"
	"gongdi/service/voting/ballot"
	"gongdi/service/voting/doors"
	"gongdi/service/voting/motion"
)

// Whoever owned a home when the roll was published votes until the seal.
func TestAHomeSoldDuringAVoteKeepsItsVoter(t *testing.T) {
	eachRow(t, func(t *testing.T, o *office) {
		b := o.open(o.build(flats(3)...))
		seller := b.e.of("1-1-1")
		buyer := b.e.sell("1-1-1", "买方")

		_, err := b.try(buyer, b.ballot("1-1-1", vote.Agree))
		o.refuses(err, authority.ErrBoughtLater, "")
		if why, err := o.Authority.ExplainBoughtLater(o.ctx, buyer, b.m.ID); err != nil || why == "" {
			t.Errorf("the buyer is told %q, %v", why, err)
		}
		if why, err := o.Authority.ExplainBoughtLater(o.ctx, seller, b.m.ID); err != nil || why != "" {
			t.Errorf("the seller is told %q, %v", why, err)
		}
		_, err = b.try(seller, b.ballot("1-1-1", vote.Oppose))
		o.must(err)
		votes, err := o.Roll.StayingWith(o.ctx, b.e.properties["1-1-1"])
		if err != nil || len(votes) != 1 || votes[0].ID != b.m.ID {
			t.Errorf("whoever enters the sale sees %+v, %v", votes, err)
		}
		o.exec("UPDATE bindings SET status = 'ended' WHERE resident_id = ?", seller.ID)
		b.finish()
		m, err := o.Authority.FindForResident(o.ctx, seller, b.m.ID)
		o.must(err)
		mine, err := o.Ballots.MineIn(o.ctx, seller, []model.Motion{*m})
		if err != nil || len(mine[m.ID]) != 1 || mine[m.ID][0].Standing == nil {
			t.Errorf("the seller sees %+v, %v", mine, err)
		}
		later := o.open(b.e)
		_, err = later.try(seller, later.ballot("1-1-1", vote.Agree))
		o.refuses(err, authority.ErrNotYourBallot, "")
		_, err = later.try(buyer, later.ballot("1-1-1", vote.Agree))
		o.must(err)
	})
}

// An owner of two homes has one voter, also when one of them was sold since and
// the area of the other is corrected.
func TestACorrectionAfterASaleLeavesTheVoter(t *testing.T) {
	eachRow(t, func(t *testing.T, o *office) {
		b := o.open(o.build(home{at: "1-1-1", owners: []string{"甲"}}, home{at: "1-1-2", owners: []string{"甲"}},
			home{at: "1-1-3"}))
		b.cast("1-1-1", vote.Agree)
		b.e.sell("1-1-2", "买方")
		b.mend("1-1-1", 9000)
		b.correct("1-1-1")
		if got := b.count().Totals; got.Roll.Heads != 2 || got.Agree.Heads != 1 || got.Agree.Area != 17000 {
			t.Errorf("%+v", got)
		}
	})
}

func TestAPaperPrintedBeforeACorrectionSaysSo(t *testing.T) {
	eachRow(t, func(t *testing.T, o *office) {
		b := o.open(o.build(flats(3)...))
		var one, all bytes.Buffer
		o.must(o.Doors.PrintPapers(o.ctx, clerk, doors.Printing{MotionIDs: []string{b.m.ID},
			VoterID: b.voters["1-1-1"]}, &one))
		var codes []string
		o.must(o.db.Read(o.ctx).Raw("SELECT code FROM sheets").Scan(&codes).Error)
		if len(codes) != 1 {
			t.Fatalf("%d papers were printed for one voter", len(codes))
		}
		_, lines, err := o.Doors.FindSheet(o.ctx, clerk, codes[0])
		if err != nil || lines[0].Voter.ID != b.voters["1-1-1"] {
			t.Errorf("%+v, %v", lines, err)
		}
		o.must(o.Doors.PrintPapers(o.ctx, clerk, doors.Printing{MotionIDs: []string{b.m.ID}}, &all))
		b.e.sell("1-1-1", "真正的产权人")
		b.correct("1-1-1")
		_, _, err = o.Doors.FindSheet(o.ctx, clerk, codes[0])
		o.refuses(err, doors.ErrSheetOutdated, "")
	})
}

func TestACancelledVoteTellsWhy(t *testing.T) {
	eachRow(t, func(t *testing.T, o *office) {
		b := o.open(o.build(flats(2)...))
		o.must(o.SendReminders(o.ctx))
		m, err := o.Cancel(o.ctx, clerk, b.m.ID, "方案有变")
		o.must(err)
		o.must(o.SendReminders(o.ctx))
		if n := b.number(`SELECT COUNT(*) FROM resident_tidings
WHERE kind = 'motion_result' AND text LIKE '投票取消了%方案有变%'`); n != 2 {
			t.Errorf("%d were told", n)
		}
		_, err = b.try(b.e.of("1-1-1"), b.ballot("1-1-1", vote.Agree))
		o.refuses(err, motion.ErrCancelled, "")
		_, err = o.EnsureSealed(o.ctx, b.m.ID)
		_, again := o.Seal(o.ctx, street, b.m.ID, "")
		for _, err := range []error{err, again, o.AuthorisationOf(o.ctx, m, io.Discard)} {
			var refused *fault.Error
			if !errors.As(err, &refused) || !strings.HasPrefix(refused.Detail, "这项表决已取消") {
				t.Errorf("it says %+v", err)
			}
		}
		if tally := b.count(); tally.CancelledAt == nil || tally.CancelReason != "方案有变" {
			t.Errorf("%+v", tally)
		}
	})
}

func TestTheSealTakesASecondLook(t *testing.T) {
	eachRow(t, func(t *testing.T, o *office) {
		b := o.open(o.build(flats(4)...), twice)
		b.cast("1-1-1", vote.Agree)
		b.cast("1-1-2", vote.Agree)
		b.cast("1-1-3", vote.Agree)
		check := func(decides bool, want ...string) {
			t.Helper()
			found, err := o.CheckSeal(o.ctx, b.m)
			o.must(err)
			var got []string
			for _, m := range found.Matters {
				got = append(got, m.Code)
			}
			if len(got) != len(want) || found.Decides != decides {
				t.Errorf("found %v, decides %v; want %v, %v", got, found.Decides, want, decides)
			}
			for i := range min(len(got), len(want)) {
				if got[i] != want[i] {
					t.Errorf("found %v, want %v", got, want)
				}
			}
		}
		check(false)
		b.enter("1-1-4", vote.Agree)
		check(false, "paper_unconfirmed") // three of four agree, or all four
		b.enter("1-1-3", vote.Oppose)
		check(true, "paper_unconfirmed", "paper_conflict")
		o.clock.set(b.m.ClosesAt)
		b.enter("1-1-4", vote.Oppose, because("更正"))
		check(true, "paper_unconfirmed", "paper_conflict")

		b = o.open(o.build(flats(9)...)) // six must take part, and three quarters of them agree
		for i, choice := range []vote.Choice{vote.Agree, vote.Agree, vote.Agree, vote.Agree, vote.Agree, vote.Oppose} {
			b.cast(fmt.Sprintf("1-1-%d", i+1), choice)
		}
		check(false)
		b.enter("1-1-7", vote.Invalid, invalid("spoiled"))
		check(true, "paper_spoiled") // five of seven are fewer than three quarters
	})
}

// A dispute is seen by both co-owners, with the way out of it.
func TestBothCoOwnersSeeTheirDispute(t *testing.T) {
	eachRow(t, func(t *testing.T, o *office) {
		b := o.open(o.build(home{at: "1-1-1", owners: []string{"甲", "乙"}}))
		first, second := b.e.person("甲"), b.e.person("乙")
		_, err := b.try(first, b.ballot("1-1-1", vote.Agree))
		o.must(err)
		e, err := o.Authority.MayCast(o.ctx, second, b.m.ID, b.voters["1-1-1"])
		o.must(err)
		_, err = o.Ballots.Dispute(o.ctx, second, e, b.m.ID, b.voters["1-1-1"], "没有商量过")
		o.must(err)
		for who, own := range map[model.Caller]bool{first: false, second: true} {
			mine, err := o.Ballots.MineIn(o.ctx, who, []model.Motion{*b.m})
			o.must(err)
			if v := mine[b.m.ID][0]; v.Dispute == nil || v.OwnDispute != own || ballot.WayOut(own) == "" {
				t.Errorf("sees %+v", v)
			}
		}
	})
}

func TestATenantsPaperSaysSo(t *testing.T) {
	eachRow(t, func(t *testing.T, o *office) {
		tenant := func(p *ballot.Paper) { p.Relation = model.RelationTenant }
		b := o.open(o.build(flats(2)...), survey)
		if got := b.enter("1-1-1", vote.Agree, tenant); got != vote.Counted || b.voter("1-1-1").ByOwner {
			t.Errorf("it stands %s, %+v", got, b.voter("1-1-1"))
		}
		b.cast("1-1-2", vote.Agree)
		p := b.paper("1-1-2", vote.Oppose)
		tenant(&p)
		_, err := o.Ballots.EnterPaper(o.ctx, clerk, p)
		o.refuses(err, ballot.ErrOwnerHasAnswered, "")
		owners := o.open(b.e)
		p = owners.paper("1-1-1", vote.Agree)
		tenant(&p)
		_, err = o.Ballots.EnterPaper(o.ctx, clerk, p)
		o.refuses(err, fault.ErrInvalid, "body.relation")
	})
}
