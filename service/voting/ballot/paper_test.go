package ballot_test

import (
	"strings"
	"testing"
	"time"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
	"gongdi/service/voting/ballot"
	"gongdi/service/voting/motion"
	. "gongdi/service/voting/votingtest"
)

func signed(on quantity.Date) func(*ballot.Paper) {
	return func(p *ballot.Paper) { p.SignedOn = on }
}

func byAgentUntil(signedOn, until quantity.Date) func(*ballot.Paper) {
	return func(p *ballot.Paper) {
		p.Channel, p.Proxy, p.SignedOn = vote.Proxy, Agent("某"), signedOn
		p.Proxy.Until = until
	}
}

func TestAPaperIsHeldAgainstTheTimesOfTheVote(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		o.Time.Set(Start.Add(-8 * time.Hour)) // one in the morning in Shanghai, still yesterday in UTC
		b := o.Open(o.Build(Flats(1)...))
		published, closes := *b.Motion.PublishedAt, b.Motion.ClosesAt
		first, last := quantity.DateOf(published), quantity.DateOf(closes)
		for _, c := range []struct {
			name     string
			now      time.Time
			change   func(*ballot.Paper)
			want     *fault.Error
			location string
		}{
			{"no day of signing", closes, signed(""), fault.ErrInvalid, "body.signed_on"},
			{"signed the day before publication", closes, signed(first.AddDays(-1)), fault.ErrInvalid, "body.signed_on"},
			{"signed on the day of publication", closes, signed(first), nil, ""},
			{"signed on the closing day", closes, signed(last), nil, ""},
			{"signed the day after", closes.Add(2 * Day), signed(last.AddDays(1)), fault.ErrInvalid, "body.signed_on"},
			{"signed tomorrow", b.Motion.OpensAt, signed(quantity.DateOf(b.Motion.OpensAt).AddDays(1)), fault.ErrInvalid,
				"body.signed_on"},
			{"signed today", b.Motion.OpensAt, signed(quantity.DateOf(b.Motion.OpensAt)), nil, ""},
			{"signed on the last day of a power of attorney", closes, byAgentUntil(last, last), nil, ""},
			{"signed the day after that", closes, byAgentUntil(last, last.AddDays(-1)), fault.ErrInvalid, "body.proxy.until"},
			{"the same, entered as without authority", closes, func(p *ballot.Paper) {
				byAgentUntil(last, last.AddDays(-1))(p)
				Invalid(model.InvalidNoAuthority)(p)
			}, nil, ""},
			{"received 1 ms before the close", closes.Add(Day), At(closes.Add(-Millisecond)), nil, ""},
			{"received at the close", closes.Add(Day), At(closes), ballot.ErrPaperLate, "body.received_at"},
			{"received when published", closes, At(published), nil, ""},
			{"received 1 ms before that", closes, At(published.Add(-Millisecond)), ballot.ErrPaperLate, "body.received_at"},
			{"received in the future", b.Motion.OpensAt, At(b.Motion.OpensAt.Add(Millisecond)), fault.ErrInvalid, "body.received_at"},
			{"received now", b.Motion.OpensAt, At(b.Motion.OpensAt), nil, ""},
			{"a late one, entered as late", closes.Add(Day),
				func(p *ballot.Paper) { Invalid(model.InvalidLate)(p); At(closes)(p) }, nil, ""},
			{"a late one, entered as spoiled", closes.Add(Day),
				func(p *ballot.Paper) { Invalid(model.InvalidSpoiled)(p); At(closes)(p) },
				ballot.ErrPaperLate, "body.received_at"},
		} {
			t.Run(c.name, func(t *testing.T) {
				o := o.During(t)
				o.Time.Set(c.now)
				p := b.Paper("1-1-1", vote.Agree)
				p.Reason = "更正"
				c.change(&p)
				_, err := o.Ballots.EnterPaper(o.Ctx, Clerk, p)
				if c.want == nil {
					o.Must(err)
					return
				}
				o.Refuses(err, c.want, c.location)
			})
		}
	})
}

func TestAPaperSaysWhatItMust(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(1)...), Wishes)
		for _, c := range []struct {
			name     string
			change   func(*ballot.Paper)
			location string
		}{
			{"invalid without its reason", Invalid(model.InvalidNone), "body.invalid_reason"},
			{"a reason of invalidity on a valid one", func(p *ballot.Paper) { p.InvalidReason = model.InvalidForged },
				"body.invalid_reason"},
			{"an agent's without the power", func(p *ballot.Paper) { p.Channel = vote.Proxy }, "body.proxy"},
			{"a power on the owner's own", func(p *ballot.Paper) { p.Proxy = Agent("某") }, "body.proxy"},
			{"an item that is not asked", func(p *ballot.Paper) { p.Items = []string{"lift", "roof"} }, "body.items[1]"},
			{"an item twice", func(p *ballot.Paper) { p.Items = []string{"lift", "lift"} }, "body.items[1]"},
		} {
			p := b.Paper("1-1-1", vote.Agree)
			c.change(&p)
			_, err := o.Ballots.EnterPaper(o.Ctx, Clerk, p)
			o.Refuses(err, fault.ErrInvalid, c.location)
		}
		for _, reason := range model.EnterableInvalidReasons {
			if got := b.Enter("1-1-1", vote.Invalid, Invalid(reason), Because("更正")); got != vote.Rejected {
				t.Errorf("%s stands %s", reason, got)
			}
			if v := b.Voter("1-1-1"); v.Choice != vote.Invalid || v.InvalidReason != reason {
				t.Errorf("%s is kept as %s %s", reason, v.Choice, v.InvalidReason)
			}
		}
		p := b.Paper("1-1-1", vote.Agree)
		p.VoterID = "nobody"
		_, err := o.Ballots.EnterPaper(o.Ctx, Clerk, p)
		o.Refuses(err, fault.ErrNotFound, "")
	})
}

func TestAPaperTypedTwiceIsOneAndAChangedOneNeedsAReason(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(1)...), Wishes)
		received := At(b.Motion.OpensAt)
		tick := func(p *ballot.Paper) { p.Items = []string{"lift"} }
		for range 2 {
			if got := b.Enter("1-1-1", vote.Agree, received, tick); got != vote.Counted {
				t.Errorf("it stands %s", got)
			}
		}
		if n := len(b.VersionsOf("1-1-1")); n != 1 {
			t.Errorf("%d versions of one paper", n)
		}
		byAgent := func(name string) func(*ballot.Paper) {
			return func(p *ballot.Paper) { p.Channel, p.Proxy = vote.Proxy, Agent(name) }
		}
		for i, change := range []func(*ballot.Paper){
			func(p *ballot.Paper) { p.Choice = vote.Oppose },
			func(p *ballot.Paper) { p.Items = nil },
			func(p *ballot.Paper) { p.ReceivedAt = nil },
			signed(quantity.DateOf(b.Motion.OpensAt)),
			Invalid(model.InvalidSpoiled),
			Invalid(model.InvalidUnsigned),
			byAgent("某某"),
			byAgent("某某某"),
		} {
			p := b.Paper("1-1-1", vote.Agree)
			received(&p)
			tick(&p)
			change(&p)
			_, err := o.Ballots.EnterPaper(o.Ctx, Clerk, p)
			o.Refuses(err, ballot.ErrReasonMissing, "body.reason")
			p.Reason = "录入有误"
			for range 2 {
				_, err = o.Ballots.EnterPaper(o.Ctx, Clerk, p)
				o.Must(err)
			}
			versions := b.VersionsOf("1-1-1")
			if len(versions) != i+2 || versions[i+1].Reason != "录入有误" || b.Voter("1-1-1").CurrentVersion != i+2 {
				t.Fatalf("after change %d there are %d versions", i, len(versions))
			}
		}
	})
}

func TestAPaperNeverDisplacesThePhone(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(3)...))
		b.Cast("1-1-1", vote.Agree)
		b.WantPaperStatus("1-1-1", vote.Agree, vote.Counted, vote.Agree)
		if v := b.Voter("1-1-1"); v.Channel != vote.Online || v.CurrentVersion != 1 {
			t.Errorf("an equal paper left %s, version %d", v.Channel, v.CurrentVersion)
		}
		b.WantPaperStatus("1-1-1", vote.Oppose, vote.Conflict, vote.Agree)
		if v := b.Voter("1-1-1"); v.OpenConflict != 3 || v.Channel != vote.Online {
			t.Errorf("the conflict is kept as %d", v.OpenConflict)
		}
		o.Time.Set(b.Motion.OpensAt.Add(time.Hour))
		b.Cast("1-1-1", vote.Agree) // the same again, but now it settles
		if v := b.Voter("1-1-1"); v.OpenConflict != 0 || v.Version != 4 || v.CurrentVersion != 4 {
			t.Errorf("settled as %+v", v)
		}
		b.WantPaperStatus("1-1-1", vote.Oppose, vote.Rejected, vote.Agree) // the same paper again
		if n := len(b.VersionsOf("1-1-1")); n != 4 {
			t.Errorf("%d versions", n)
		}
		b.WantPaperStatus("1-1-1", vote.Invalid, vote.Rejected, vote.Agree)

		b.WantPaperStatus("1-1-2", vote.Oppose, vote.Counted, vote.Oppose) // paper first: the phone replaces it
		b.Cast("1-1-2", vote.Abstain)
		if v := b.Voter("1-1-2"); v.Choice != vote.Abstain || v.Channel != vote.Online || v.OpenConflict != 0 {
			t.Errorf("after the phone %+v", v)
		}
		b.Cast("1-1-3", vote.Agree)
		b.WantPaperStatus("1-1-3", vote.Oppose, vote.Conflict, vote.Agree)
		tally := b.Finish()
		if tally.Totals.Agree.Heads != 2 || tally.Totals.Abstain.Heads != 1 || tally.Totals.Invalid.Heads != 0 {
			t.Errorf("counted as %+v", tally.Totals)
		}
		if sealed := b.SealedResult(); sealed.Tally.Conflicts != 1 {
			t.Errorf("%d conflicts are listed", sealed.Tally.Conflicts)
		}
	})
}

func TestADoubleCheckedPaperCountsAfterAnotherPersonsWord(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(5)...), Twice)
		confirm := func(who model.Caller, at string) (vote.Standing, error) {
			return o.Ballots.ConfirmPaper(o.Ctx, who, b.Motion.ID, b.Voters[at], 0)
		}
		_, err := confirm(Colleague, "1-1-1")
		o.Refuses(err, ballot.ErrNothingWaiting, "")
		b.WantPaperStatus("1-1-1", vote.Agree, vote.Unconfirmed, "")
		b.WantPaperStatus("1-1-1", vote.Agree, vote.Unconfirmed, "")
		_, err = confirm(Clerk, "1-1-1")
		o.Refuses(err, ballot.ErrOwnEntry, "")
		standing, err := confirm(Colleague, "1-1-1")
		o.Must(err)
		if v := b.Voter("1-1-1"); standing != vote.Counted || v.Choice != vote.Agree || v.CurrentVersion != 1 ||
			v.Version != 2 || v.Unconfirmed != 0 {
			t.Errorf("confirmed it stands %s: %+v", standing, v)
		}
		_, err = confirm(Colleague, "1-1-1")
		o.Refuses(err, ballot.ErrNothingWaiting, "")
		b.WantPaperStatus("1-1-1", vote.Agree, vote.Counted, vote.Agree) // typed again after that

		b.Cast("1-1-2", vote.Agree) // a confirmed paper that differs from the phone
		b.WantPaperStatus("1-1-2", vote.Oppose, vote.Conflict, vote.Agree)
		if standing, err = confirm(Colleague, "1-1-2"); err != nil || standing != vote.Conflict {
			t.Errorf("it stands %s (%v)", standing, err)
		}
		b.WantPaperStatus("1-1-3", vote.Oppose, vote.Unconfirmed, "") // confirmed last
		b.WantPaperStatus("1-1-4", vote.Oppose, vote.Unconfirmed, "") // corrected before it is
		b.WantPaperStatus("1-1-4", vote.Agree, vote.Unconfirmed, "")
		o.Time.Set(b.Motion.CountUntil.Add(-Millisecond))
		_, err = confirm(Colleague, "1-1-4")
		o.Must(err)
		if got := b.Enter("1-1-5", vote.Invalid, On(b.Receive(1, "甲某", "乙某"))); got != vote.Unconfirmed {
			t.Errorf("it stands %s", got)
		}
		if standing, err = confirm(Colleague, "1-1-5"); err != nil || standing != vote.Rejected {
			t.Errorf("it stands %s (%v)", standing, err)
		}
		b.WantMatters("paper_unconfirmed 1")
		b.CheckAllPapers()
		tally := b.Finish()
		if got := tally.Totals; got.Agree.Heads != 3 || got.Oppose.Heads != 1 || got.Invalid.Heads != 1 {
			t.Errorf("counted as %+v", got)
		}
		if sealed := b.SealedResult(); sealed.Tally.Unconfirmed != 0 || sealed.Tally.Conflicts != 1 {
			t.Errorf("%d unconfirmed, %d conflicts are listed", sealed.Tally.Unconfirmed, sealed.Tally.Conflicts)
		}
		_, err = confirm(Colleague, "1-1-3")
		o.Refuses(err, motion.ErrNotOpen, "")
	})
}

func TestAnAgentsPaperTypedAgainAfterItIsConfirmedIsTheSame(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(1)...), Twice)
		byAgent := func(p *ballot.Paper) { p.Channel, p.Proxy = vote.Proxy, Agent("某") }
		b.Enter("1-1-1", vote.Oppose, byAgent)
		_, err := o.Ballots.ConfirmPaper(o.Ctx, Colleague, b.Motion.ID, b.Voters["1-1-1"], 0)
		o.Must(err)
		if got := b.Enter("1-1-1", vote.Oppose, byAgent); got != vote.Counted || len(b.VersionsOf("1-1-1")) != 2 {
			t.Errorf("it stands %s, %d versions", got, len(b.VersionsOf("1-1-1")))
		}
	})
}

func TestARetriedEntryIsAnsweredAsTheFirst(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(1)...))
		key := store.WithIdempotencyKey(o.Ctx, store.IdempotencyKey{Scope: "clerk", Key: "k", Digest: "d"})
		p := b.Paper("1-1-1", vote.Agree)
		for range 2 {
			if standing, err := o.Ballots.EnterPaper(key, Clerk, p); err != nil || standing != vote.Counted {
				t.Errorf("answered %s (%v)", standing, err)
			}
			b.Enter("1-1-1", vote.Oppose, Because("录入有误"))
		}
		if v := b.Voter("1-1-1"); v.Choice != vote.Oppose || v.Version != 2 {
			t.Errorf("a retry became an entry: %+v", v)
		}
	})
}

func TestAnAgentsPaperKeepsThePowerSealed(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(1)...))
		b.Enter("1-1-1", vote.Agree, func(p *ballot.Paper) { p.Channel, p.Proxy = vote.Proxy, Agent("测试代理人") })
		kept := b.VersionsOf("1-1-1")[0]
		if kept.Proxy == "" || strings.Contains(kept.Proxy, "测试") {
			t.Errorf("kept as %q", kept.Proxy)
		}
		text, err := o.Vault.Decrypt("ballot.proxy", kept.Proxy)
		o.Must(err)
		if !strings.Contains(text, "测试代理人") || !strings.Contains(text, "2099-12-31") {
			t.Errorf("it says %s", text)
		}
		if v := b.Voter("1-1-1"); v.Channel != vote.Proxy || v.Choice != vote.Agree {
			t.Errorf("it counts as %s by %s", v.Choice, v.Channel)
		}
	})
}
