package count_test

import (
	"testing"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
	"gongdi/service/voting"
	"gongdi/service/voting/doors"
	"gongdi/service/voting/motion"
	. "gongdi/service/voting/votingtest"
)

func majority(adopted quantity.Date) model.Silence {
	return model.Silence{Rule: "管理规约", Clause: "第十二条", Quote: "未投票的计入多数票", AdoptedOn: adopted}
}

// TestTheSilentFollowOnlyBesideTheResult: six of nine agree to nine of twelve
// who were reached; the literal result decides whatever the silent would do.
func TestTheSilentFollowOnlyBesideTheResult(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(12)...))
		_, err := o.SetSilenceRule(o.Ctx, Clerk, b.Motion.ID, majority("2020-05-01"), []string{o.Scan(Clerk)})
		o.Must(err)
		for _, at := range []string{"1-1-1", "1-1-2", "1-1-3", "1-1-4"} {
			b.Cast(at, vote.Agree)
		}
		b.Cast("1-1-5", vote.Oppose)
		m := b.Reread()
		for i, at := range []string{"1-1-6", "1-1-7", "1-1-8", "1-1-9", "1-1-1"} {
			way, proof := model.Handed, []string{o.Scan(Clerk)}
			if i == 3 {
				proof = nil // nothing shows it
			}
			_, err := o.Doors.RecordDelivery(o.Ctx, Clerk, m, doors.NewDelivery{VoterID: b.Voters[at], Way: way, Files: proof})
			o.Must(err)
		}
		o.Time.Set(b.Motion.ClosesAt) // too late to be silent about
		_, err = o.Doors.RecordDelivery(o.Ctx, Clerk, m,
			doors.NewDelivery{VoterID: b.Voters["1-1-10"], Way: model.Handed, Files: []string{o.Scan(Clerk)}})
		o.Must(err)
		sealed := b.Finish()
		r := sealed.Silence
		if sealed.Result.Outcome != vote.NotPassed || r == nil || r.Silent.Heads != 3 || !r.Follows ||
			r.Totals.Agree.Heads != 7 || !r.Passed {
			t.Errorf("%+v beside %s", r, sealed.Result.Outcome)
		}
		b.ReadBundle()
	})
}

func TestARuleOnSilenceIsOlderThanTheVote(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(2)...))
		published := quantity.DateOf(*b.Motion.PublishedAt)
		_, err := o.SetSilenceRule(o.Ctx, Clerk, b.Motion.ID, majority(published), []string{o.Scan(Clerk)})
		o.Refuses(err, voting.ErrSilenceLate, "body.adopted_on")
		_, err = o.SetSilenceRule(o.Ctx, Clerk, b.Motion.ID, majority(published.AddDays(-1)), nil)
		o.Refuses(err, fault.ErrInvalid, "body.file_ids")
		_, err = o.SetSilenceRule(o.Ctx, Clerk, b.Motion.ID, majority(published.AddDays(-1)), []string{o.Scan(Clerk)})
		o.Must(err)
		o.Time.Set(b.Motion.ClosesAt)
		_, err = o.SetSilenceRule(o.Ctx, Clerk, b.Motion.ID, majority("2020-05-01"), []string{o.Scan(Clerk)})
		o.Refuses(err, motion.ErrClosed, "")
		s := o.Open(o.Build(Flats(2)...), Survey)
		_, err = o.SetSilenceRule(o.Ctx, Clerk, s.Motion.ID, majority("2020-05-01"), []string{o.Scan(Clerk)})
		o.Refuses(err, fault.ErrInvalid, "body.rule")
	})
}

func TestTheResultCountsByHowPeopleWereProven(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(4)...))
		b.Cast("1-1-1", vote.Agree)
		b.Cast("1-1-2", vote.Oppose)
		b.WantPaperStatus("1-1-3", vote.Agree, vote.Counted, vote.Agree)
		got := map[model.Proof]int64{}
		for _, p := range b.Finish().Proofs {
			got[p.Proof] = p.Count.Heads
		}
		if len(got) != 2 || got[model.ProofDocument] != 2 || got[model.ProofPaper] != 1 {
			t.Errorf("%v", got)
		}
	})
}

func TestOnlyAnOwnersOpeningMakesHerSilent(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(4)...))
		_, err := o.SetSilenceRule(o.Ctx, Clerk, b.Motion.ID, majority("2020-05-01"), []string{o.Scan(Clerk)})
		o.Must(err)
		b.Cast("1-1-1", vote.Agree)
		agent := o.NewVerifiedResident("19900000001")
		b.GrantTo(agent, "1-1-2")
		for _, reader := range []model.Caller{agent, b.Estate.Of("1-1-3")} {
			mine, err := o.Ballots.ListOwnVoters(o.Ctx, reader, []model.Motion{*b.Motion})
			o.Must(err)
			o.Must(o.Doors.RecordOpened(o.Ctx, b.Reread(), mine[b.Motion.ID]))
		}
		if silent := b.Finish().Silence.Silent.Heads; silent != 1 {
			t.Errorf("%d owners are silent, want 1", silent)
		}
	})
}
