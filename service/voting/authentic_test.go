package voting_test

import (
	"bytes"
	"strings"
	"testing"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/evidence"
	"gongdi/service/voting"
	"gongdi/service/voting/motion"
	. "gongdi/service/voting/votingtest"
)

func wantPrinted(t *testing.T, text string, phrases ...string) {
	t.Helper()
	for _, phrase := range phrases {
		if !strings.Contains(text, phrase) {
			t.Errorf("%q is not printed in %s", phrase, text)
		}
	}
}

func TestChoicesChangedInTheDatabaseAreNotSigned(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.SixOwners(vote.Agree, vote.Agree, vote.Oppose, vote.Oppose, vote.Oppose)
		b.RewriteChoice("1-1-3", vote.Agree)
		b.RewriteChoice("1-1-4", vote.Agree)
		if tally := b.Finish(); tally.Status != model.StatusCounting || tally.Open {
			t.Fatalf("it is %s, choices shown: %v", tally.Status, tally.Open)
		}
		b.WantBroken("1-1-3", "1-1-4")
		_, err := o.EnsureSealed(o.Ctx, b.Motion.ID)
		o.Refuses(err, motion.ErrNotClosed, "")

		_, err = o.VoidBallots(o.Ctx, Clerk, b.Motion.ID, nil, "被改动")
		o.Refuses(err, voting.ErrHoldByStreet, "")
		_, err = o.VoidBallots(o.Ctx, Street, b.Motion.ID, []string{b.Voters["1-1-1"]}, "不喜欢")
		o.Refuses(err, fault.InvalidField("", ""), "body.voter_ids[0]")
		_, err = o.VoidBallots(o.Ctx, Street, b.Motion.ID, nil, "数据库被改动")
		o.Must(err)
		_, err = o.VoidBallots(o.Ctx, Street, b.Motion.ID, nil, "再来一次")
		o.Refuses(err, voting.ErrNothingToVoid, "")
		_, err = o.Seal(o.Ctx, Street, b.Motion.ID, "不再延长")
		o.Must(err)

		if tally := b.Count(); tally.Result.Outcome != vote.Undetermined || tally.Totals.Agree.Heads != 2 ||
			tally.Totals.Voided.Heads != 2 {
			t.Errorf("%s on %+v", tally.Result.Outcome, tally.Totals)
		}
		if n := b.Inbox(b.Estate.Of("1-1-3"), "ballot_voided"); n != 1 {
			t.Errorf("the owner was told %d times", n)
		}
		b.ReadBundle()
		wantPrinted(t, b.Announcement(t), "作废2户", "数据库被改动", "按现有票数封存", "不再延长", "足以改变结论")
	})
}

func TestInsertedBallotsAreNotSignedAndTheirOwnersMayVote(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.SixOwners(vote.Agree, vote.Agree, vote.Oppose)
		b.InsertBallot("1-1-4", "1-1-1")
		b.InsertBallot("1-1-5", "1-1-1")
		b.WantBroken("1-1-4", "1-1-5")
		_, err := o.VoidBallots(o.Ctx, Street, b.Motion.ID, nil, "不是本人投的")
		o.Must(err)
		o.Time.Set(o.Time.Now().Add(Millisecond))
		again := b.Cast("1-1-4", vote.Oppose).Receipt // casting goes on under the hold
		b.Cast("1-1-5", vote.Oppose)
		_, err = o.Resume(o.Ctx, Street, b.Motion.ID, "已经作废")
		o.Must(err)
		if tally := b.Finish(); tally.Result.Outcome != vote.NotPassed || tally.Totals.Oppose.Heads != 3 {
			t.Errorf("%s on %+v", tally.Result.Outcome, tally.Totals)
		}
		if got := b.ReadBundle().CheckReceipt(again, o.Key.Public()); got.Presence != evidence.Present || !got.Current {
			t.Errorf("%+v", got)
		}
	})
}

func TestAVoidedBallotThatCannotTurnTheVerdictLeavesIt(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.SixOwners(vote.Agree, vote.Agree, vote.Agree, vote.Agree)
		receipt := b.Cast("1-1-5", vote.Oppose).Receipt
		b.Exec("UPDATE ballots SET mac = '' WHERE voter_id = ?", b.Voters["1-1-5"])
		o.Must(o.Upgrade(o.Ctx)) // as at every start
		b.WantBroken("1-1-5")
		_, err := o.VoidBallots(o.Ctx, Street, b.Motion.ID, []string{b.Voters["1-1-5"]}, "校验码丢失")
		o.Must(err)
		_, err = o.Seal(o.Ctx, Street, b.Motion.ID, "不影响结论")
		o.Must(err)
		if got := b.Count().Result.Outcome; got != vote.Passed {
			t.Errorf("it is %s", got)
		}
		path, err := o.FindBallotProof(o.Ctx, b.Motion.ID, b.Voters["1-1-5"])
		o.Must(err)
		if got := b.ReadBundle().CheckReceipt(receipt, o.Key.Public()); got.Presence != evidence.Voided ||
			path.Leaf.State != evidence.LeafVoided {
			t.Errorf("the bundle says %s, the leaf %s", got.Presence, path.Leaf.State)
		}
	})
}

func TestWhateverIsChangedBeforeTheSealHoldsTheVote(t *testing.T) {
	const ofFirst = "motion_id = @motion AND voter_id = @first"
	statements := []string{
		"UPDATE motions SET title = '别的事' WHERE id = @motion",
		"UPDATE motions SET body = '别的事' WHERE id = @motion",
		"UPDATE motions SET kind = 'special' WHERE id = @motion",
		"UPDATE motions SET closes_at = opens_at WHERE id = @motion",
		"UPDATE motions SET mac = '' WHERE id = @motion",
		"UPDATE motions SET roll_digest = '' WHERE id = @motion",
		"UPDATE roll_voters SET area = area + 1 WHERE motion_id = @motion",
		"UPDATE roll_properties SET owner_ids = 'somebody' WHERE motion_id = @motion",
		"DELETE FROM roll_voters WHERE motion_id = @motion AND version = 0",
		"DELETE FROM motion_events WHERE motion_id = @motion",
		"UPDATE roll_voters SET choice = 'agree', channel = 'online' WHERE motion_id = @motion AND version = 0",
		"UPDATE ballots SET choice = 'oppose' WHERE " + ofFirst,
		"UPDATE ballots SET resident_id = 'somebody' WHERE " + ofFirst,
		"UPDATE ballots SET voter_id = 'nobody' WHERE " + ofFirst,
		"DELETE FROM ballots WHERE " + ofFirst,
	}
	EachRow(t, func(t *testing.T, o *Office) {
		e := o.Build(Flats(3)...)
		for _, statement := range statements {
			b := o.Open(e, Plainly)
			b.Cast("1-1-1", vote.Agree)
			o.Exec(statement, map[string]any{"motion": b.Motion.ID, "first": b.Voters["1-1-1"]})
			o.Must(o.Upgrade(o.Ctx))
			if b.Finish(); b.Reread().HoldReason != model.HoldEvidenceBroken {
				t.Errorf("not held after %s", statement)
			}
			b.WantHold(model.HoldEvidenceBroken)
		}
	})
}

func TestAChangedMotionIsNotCoveredByTheOfficesNextStep(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.SixOwners(vote.Agree)
		o.Exec("UPDATE motions SET title = '别的事' WHERE id = ?", b.Motion.ID)
		_, err := o.Extend(o.Ctx, Street, b.Motion.ID, b.Motion.ClosesAt.Add(Day), "下雨")
		o.Refuses(err, motion.ErrEvidenceBroken, "")
		b.WantBroken()
		report, err := o.ReportHold(o.Ctx, b.Motion.ID)
		if err != nil || !report.Mismatch.Motion {
			t.Fatalf("%+v, %v", report, err)
		}
		o.Exec("UPDATE motions SET title = ? WHERE id = ?", b.Motion.Title, b.Motion.ID)
		_, err = o.Seal(o.Ctx, Street, b.Motion.ID, "已经改回")
		o.Must(err)
		b.ReadBundle()
	})
}

func TestUnsealedVotesGetTheirMACsOnceAndSaySo(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.SixOwners(vote.Agree, vote.Agree, vote.Agree)
		o.RunUpgrade()
		o.Must(o.Vault.Rotate())
		b.Cast("1-1-4", vote.Agree)
		if got := b.Finish().Result.Outcome; got != vote.Passed || b.SealedResult().Motion.AuthenticatedAtUpgrade != 3 {
			t.Errorf("%s, %+v", got, b.SealedResult().Motion)
		}
		wantPrinted(t, b.Announcement(t), "有3条投票记录")

		later := o.Open(b.Estate, Plainly)
		later.Cast("1-1-1", vote.Agree)
		o.Exec("UPDATE motions SET mac = '' WHERE id = ?", later.Motion.ID)
		o.Exec("UPDATE ballots SET mac = '' WHERE motion_id = ?", later.Motion.ID)
		o.Must(o.Upgrade(o.Ctx))
		later.WantBroken("1-1-1")
	})
}

func TestOnlyTheSignedResultIsShown(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.SixOwners(vote.Agree, vote.Oppose, vote.Oppose, vote.Oppose, vote.Oppose)
		b.Finish()
		o.Exec(`UPDATE results SET tally = REPLACE(REPLACE(tally, 'not_passed', 'passed'), 'false', 'true'),
public_key = 'another'`)
		o.Exec("UPDATE motions SET title = '别的事'")
		want := func(altered bool) {
			t.Helper()
			b.Office = o.Replica() // without what was cached
			tally := b.Count()
			if tally.Result.Outcome != vote.NotPassed || tally.Totals.Oppose.Heads != 4 || tally.Altered != altered ||
				(len(tally.Buildings) == 0) != altered {
				t.Errorf("%+v", tally)
			}
			wantPrinted(t, b.Announcement(t), "未通过", b.Motion.Title)
			if _, outcome, err := voting.OutcomeOf(o.Store.Read(o.Ctx), o.Key, b.Motion.ID, nil); err != nil || outcome != vote.NotPassed {
				t.Errorf("a gate sees %s, %v", outcome, err)
			}
		}
		want(false)
		b.ReadBundle()
		b.RewriteChoice("1-1-2", vote.Agree)
		want(true)
		wantPrinted(t, b.Announcement(t), "封存之后被改动过")
		_, err := b.FindBallotProof(o.Ctx, b.Motion.ID, b.Voters["1-1-2"])
		o.Refuses(err, voting.ErrResultBroken, "")

		o.Exec("UPDATE results SET sealed_text = REPLACE(sealed_text, 'not_passed', 'passed')")
		_, err = o.Replica().Tally(o.Ctx, b.Motion.ID)
		o.Refuses(err, voting.ErrResultBroken, "")
		o.Refuses(o.WriteResultAnnouncement(o.Ctx, Street, b.Motion.ID, &bytes.Buffer{}), voting.ErrResultBroken, "")
		if _, outcome, err := voting.OutcomeOf(o.Store.Read(o.Ctx), o.Key, b.Motion.ID, nil); err != nil || outcome != vote.Undetermined {
			t.Errorf("a gate sees %s, %v", outcome, err)
		}
	})
}

// No MAC shows a ballot that was removed without a trace; its receipt does.
func TestAPathShowsAReplacedAndADeletedBallot(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.SixOwners()
		first, deleted := b.Cast("1-1-1", vote.Agree).Receipt, b.Cast("1-1-2", vote.Oppose).Receipt
		second := b.Cast("1-1-1", vote.Oppose).Receipt
		o.Exec("DELETE FROM ballots WHERE voter_id = ?", b.Voters["1-1-2"])
		o.Exec("UPDATE roll_voters SET choice = '', channel = '', version = 0, current_version = 0 WHERE id = ?",
			b.Voters["1-1-2"])
		_, err := o.FindBallotProof(o.Ctx, b.Motion.ID, b.Voters["1-1-1"])
		o.Refuses(err, motion.ErrNotClosed, "")
		b.Finish()
		leafOf := func(at string) evidence.Leaf {
			p, err := o.FindBallotProof(o.Ctx, b.Motion.ID, b.Voters[at])
			o.Must(err)
			sealed, err := o.Key.Public().OpenResult(b.Motion.ID, p.Seal.Text, p.Seal.Signature)
			if err != nil || p.Leaf.RootBy(p.Path) != sealed.Ballots.Root {
				t.Fatalf("the path of %s does not lead to the signed root: %v", at, err)
			}
			return *p.Leaf
		}
		if leaf := leafOf("1-1-1"); leaf.Digest != second.Digest || leaf.Version <= first.Version {
			t.Errorf("replaced: %+v", leaf)
		}
		if leaf := leafOf("1-1-2"); leaf.Ref != deleted.Ref || leaf.State != evidence.LeafNone {
			t.Errorf("deleted: %+v", leaf)
		}
	})
}
