package assembly_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/evidence"
	"gongdi/service/voting"
	"gongdi/service/voting/ballot"
	. "gongdi/service/voting/votingtest"
)

// rulesAndSeats asks for the rules of procedure, and for two members of three candidates.
func rulesAndSeats(d *voting.Draft) {
	d.Method, d.Kind = vote.Assembly, ""
	d.Motions = []voting.Draft{
		{Kind: model.Ordinary, Title: "议事规则", Text: "是否同意？"},
		{Kind: model.Ordinary, Title: "选举委员", Method: vote.Election, Contest: model.Contest{Seats: 2,
			Options: []model.Option{{Code: "A", Label: "业主甲"}, {Code: "B", Label: "业主乙"}, {Code: "C", Label: "业主丙"}}}},
	}
}

func submit(b *Meeting, who model.Caller, at string, ticks ...string) ballot.Cast {
	b.T.Helper()
	cast, err := b.Try(who, ballot.Vote{MotionID: b.Motion.ID, VoterID: b.Voters[at], Marks: []vote.Mark{
		{MotionID: b.Motion.Questions[0].ID, Choice: vote.Agree},
		{MotionID: b.Motion.Questions[1].ID, Choice: vote.Agree, Options: ticks},
	}})
	b.Must(err)
	return cast
}

// wantSealed wants the outcome of each question and the elected, and a bundle that verifies.
func wantSealed(b *Meeting, rules, seats vote.Outcome, elected ...string) {
	b.T.Helper()
	questions := b.Count().Motions
	var got []string
	for _, option := range questions[1].Options {
		if option.Standing == vote.Elected {
			got = append(got, option.Code)
		}
	}
	if questions[0].Result.Outcome != rules || questions[1].Result.Outcome != seats || !slices.Equal(got, elected) {
		b.T.Errorf("the rules are %s, the election is %s with %v", questions[0].Result.Outcome,
			questions[1].Result.Outcome, got)
	}
	b.ReadBundle()
}

func TestAnAgentSubmitsAllAnswersForTheOwner(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(3)...), rulesAndSeats)
		agent := o.NewVerifiedResident("19900000001")
		b.GrantTo(agent, "1-1-2")
		submit(b, b.Estate.Of("1-1-1"), "1-1-1", "A", "B")
		receipt := submit(b, agent, "1-1-2", "A", "C").Receipt
		b.Finish()
		wantSealed(b, vote.Passed, vote.PartlyElected, "A")
		if got := b.ReadBundle().CheckReceipt(receipt, o.Key.Public()); got.Presence != evidence.Present || !got.Current {
			t.Errorf("%+v", got)
		}
	})
}

func TestVoidedTicksThatCouldChangeTheSeatsLeaveOnlyTheElectionUndetermined(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(5)...), rulesAndSeats)
		for i, second := range []string{"B", "B", "C", "C", "B"} {
			at := fmt.Sprint("1-1-", i+1)
			submit(b, b.Estate.Of(at), at, "A", second)
		}
		b.Exec("UPDATE ballots SET mac = '' WHERE voter_id = ?", b.Voters["1-1-5"])
		b.WantBroken("1-1-5")
		_, err := o.VoidBallots(o.Ctx, Street, b.Motion.ID, nil, "校验码丢失")
		o.Must(err)
		_, err = o.Seal(o.Ctx, Street, b.Motion.ID, "不再延长")
		o.Must(err)
		wantSealed(b, vote.Passed, vote.Undetermined, "A") // standings follow the literal reading
		if text := b.Announcement(t); !strings.Contains(text, "校验码丢失") || !strings.Contains(text, "作废1户") {
			t.Error(text)
		}
	})
}

func TestAnAssemblyThatClosedDuringAnOutageIsHeldAndExtendedAsOne(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(3)...), rulesAndSeats)
		submit(b, b.Estate.Of("1-1-1"), "1-1-1", "A", "B")
		o.RunUntil(b.Motion.ClosesAt.Add(-time.Hour))
		o.Time.Set(b.Motion.CountUntil.Add(Day))
		o.Must(o.StartHeartbeat(o.Ctx))
		o.Must(o.SealDue(o.Ctx))
		b.WantHold(model.HoldOutage)
		m, err := o.Extend(o.Ctx, Street, b.Motion.ID, o.Time.Now().Add(2*Day), "机房停电")
		o.Must(err)
		submit(b, b.Estate.Of("1-1-2"), "1-1-2", "A", "B")
		o.RunUntil(m.CountUntil)
		b.Finish()
		wantSealed(b, vote.Passed, vote.Passed, "A", "B")
		if text := b.Announcement(t); !strings.Contains(text, "机房停电") {
			t.Error(text)
		}
	})
}
