package ballot_test

import (
	"strings"
	"testing"
	"time"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/evidence"
	"gongdi/service/voting/authority"
	"gongdi/service/voting/ballot"
	. "gongdi/service/voting/votingtest"
)

func TestTheLatestOfABallotsVersionsCountsAndAllAreKept(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(2)...), Wishes)
		var last ballot.Cast
		for i, choice := range []vote.Choice{vote.Agree, vote.Oppose, vote.Abstain, vote.Agree} {
			o.Time.Set(b.Motion.OpensAt.Add(time.Duration(i)*time.Second + 999*time.Microsecond))
			v := b.Ballot("1-1-1", choice)
			v.Items, v.Comment = []string{"pipes", "lift"}, "希望尽快"
			var err error
			last, err = b.Try(b.Estate.Of("1-1-1"), v)
			o.Must(err)
		}
		versions := b.VersionsOf("1-1-1")
		if len(versions) != 4 || versions[1].Choice != vote.Oppose || versions[3].Version != 4 ||
			versions[3].Standing != vote.Counted {
			t.Fatalf("%d versions", len(versions))
		}
		kept := versions[3]
		if !kept.CastAt.Equal(b.Motion.OpensAt.Add(3*time.Second)) || kept.ResidentID != b.Estate.Of("1-1-1").ID ||
			kept.Relation != model.RelationOwner {
			t.Errorf("kept as %+v", kept)
		}
		if kept.Comment == "" || strings.Contains(kept.Comment, "希望") {
			t.Errorf("the comment is kept as %q", kept.Comment)
		}
		if text, err := o.Vault.Decrypt("ballot.comment", kept.Comment); err != nil || text != "希望尽快" {
			t.Errorf("it says %q (%v)", text, err)
		}
		if err := last.Receipt.Verify(o.Key.Public()); err != nil || last.Receipt.Digest != kept.Digest ||
			last.Receipt.Version != 4 || last.Receipt.Area != 8000 {
			t.Errorf("the receipt is %+v (%v)", last.Receipt, err)
		}
		if got := evidence.CommentDigest("希望尽快", kept.Salt); got != kept.CommentDigest {
			t.Error("the comment's digest is another one")
		}
		if v := b.Voter("1-1-1"); v.Choice != vote.Agree || v.Version != 4 || v.CurrentVersion != 4 ||
			b.Voter("1-1-2").Version != 0 {
			t.Errorf("the roll says %+v", v)
		}
	})
}

func TestTheSameBallotAgainIsTheSameBallot(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Home{At: "1-1-1", Owners: []string{"甲", "乙"}}), Wishes)
		v := b.Ballot("1-1-1", vote.Agree)
		v.Items, v.Comment = []string{"lift"}, "好"
		who := b.Estate.Person("甲")
		first, err := b.Try(who, v)
		o.Must(err)
		o.Time.Set(b.Motion.OpensAt.Add(time.Hour))
		again, err := b.Try(who, v)
		o.Must(err)
		if again.Receipt.Digest != first.Receipt.Digest || !again.CastAt.Equal(first.CastAt) ||
			len(b.VersionsOf("1-1-1")) != 1 {
			t.Errorf("again %+v, first %+v", again, first)
		}
		for i, change := range []func(){
			func() { v.Comment = "很好" }, func() { v.Comment = "" }, func() { v.Items = nil },
			func() { v.Choice = vote.Oppose }, func() { who = b.Estate.Person("乙") },
		} {
			change()
			if _, err := b.Try(who, v); err != nil || len(b.VersionsOf("1-1-1")) != i+2 {
				t.Errorf("change %d: %d versions (%v)", i, len(b.VersionsOf("1-1-1")), err)
			}
		}
	})
}

func TestAFaultyBallotNamesThePlace(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(1)...), Wishes)
		for _, items := range [][]string{{"lift", "roof"}, {"lift", "lift"}} {
			v := b.Ballot("1-1-1", vote.Agree)
			v.Items = items
			_, err := b.Try(b.Estate.Of("1-1-1"), v)
			o.Refuses(err, fault.ErrInvalid, "body.items[1]")
		}
		for _, v := range []ballot.Vote{
			{MotionID: store.NewID(), VoterID: b.Voters["1-1-1"], Choice: vote.Agree}, {MotionID: b.Motion.ID, VoterID: store.NewID(),
				Choice: vote.Agree},
		} {
			_, err := b.Try(b.Estate.Of("1-1-1"), v)
			o.Refuses(err, fault.ErrNotFound, "")
		}
		if n := o.Number("SELECT COUNT(*) FROM ballots"); n != 0 {
			t.Errorf("%d ballots", n)
		}
	})
}

func TestOneOwnerOfSeveralHomesIsOneVoterWithAllTheirArea(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Home{At: "1-1-1", Owners: []string{"甲"}}, Home{At: "2-1-1", Owners: []string{"甲"}},
			Home{At: "1-1-2"}), Plainly)
		mine, err := o.Ballots.ListOwnVoters(o.Ctx, b.Estate.Person("甲"), []model.Motion{*b.Motion})
		o.Must(err)
		if got := mine[b.Motion.ID]; len(got) != 1 || len(got[0].Properties) != 2 || got[0].Voter.Area != 16000 ||
			got[0].Standing != nil {
			t.Fatalf("one's own voters are %+v", got)
		}
		c := b.Cast("2-1-1", vote.Agree)
		if c.Receipt.Area != 16000 || c.Receipt.Heads != 1 {
			t.Errorf("the receipt says %d heads, %s", c.Receipt.Heads, c.Receipt.Area)
		}
		mine, err = o.Ballots.ListOwnVoters(o.Ctx, b.Estate.Person("甲"), []model.Motion{*b.Motion})
		o.Must(err)
		if got := mine[b.Motion.ID][0].Standing; got == nil || got.Choice != vote.Agree || got.Receipt.Digest != c.Receipt.Digest {
			t.Errorf("what stands is %+v", got)
		}
		if got := b.Count().Totals; got.Agree != (vote.Count{Heads: 1, Area: 16000}) || got.Roll.Heads != 2 {
			t.Errorf("counted as %+v", got)
		}
	})
}

func TestAnyCoOwnerMayCastAndTheOthersAreTold(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Home{At: "1-1-1", Owners: []string{"甲", "乙", "丙"}}))
		told := func(name string) int64 {
			return o.Number("SELECT COUNT(*) FROM resident_tidings WHERE resident_id = ? AND about_id = ?", b.Estate.Person(name).ID,
				b.Motion.ID)
		}
		_, err := b.Try(b.Estate.Person("甲"), b.Ballot("1-1-1", vote.Agree))
		o.Must(err)
		_, err = b.Try(b.Estate.Person("乙"), b.Ballot("1-1-1", vote.Oppose))
		o.Must(err)
		_, err = b.Try(b.Estate.Person("乙"), b.Ballot("1-1-1", vote.Oppose)) // no news
		o.Must(err)
		if v := b.Voter("1-1-1"); v.Choice != vote.Oppose || v.Version != 2 {
			t.Errorf("the roll says %+v", v)
		}
		if a, b, c := told("甲"), told("乙"), told("丙"); a != 1 || b != 1 || c != 2 {
			t.Errorf("told %d, %d and %d times", a, b, c)
		}
	})
}

func TestWhoMayCastForAVoter(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		e := o.Build(Home{At: "1-1-1"}, Home{At: "1-1-2"}, Home{At: "1-1-3", Owners: Nobody})
		e.Bind("tenant", "1-1-1", model.RelationTenant)
		e.Bind("relative", "1-1-1", model.RelationFamily)
		e.Bind("known to the community", "1-1-1", model.RelationOwner)
		e.Bind("owner found later", "1-1-3", model.RelationOwner)
		e.Bind("not yet verified", "1-1-1", model.RelationOwner)
		o.Exec("UPDATE bindings SET status = 'pending' WHERE resident_id = ?", e.Person("not yet verified").ID)
		owners, households := o.Announced(e), o.Announced(e, Survey)
		e.Sell("1-1-2", "buyer")
		for _, c := range []struct {
			name, at          string
			owners, household bool
		}{
			{"owner of 1-1-1", "1-1-1", true, true},
			{"owner of 1-1-2", "1-1-1", false, false},
			{"tenant", "1-1-1", false, true},
			{"relative", "1-1-1", false, true},
			{"tenant", "1-1-2", false, false},
			{"known to the community", "1-1-1", true, true},
			{"owner found later", "1-1-3", true, true},
			{"not yet verified", "1-1-1", false, false},
			{"stranger", "1-1-1", false, false},
			{"owner of 1-1-2", "1-1-2", true, true},
			{"buyer", "1-1-2", false, false},
		} {
			for b, may := range map[*Meeting]bool{owners: c.owners, households: c.household} {
				_, err := o.Authority.MayCast(o.Ctx, e.Person(c.name), b.Motion.ID, b.Voters[c.at])
				if (err == nil) != may {
					t.Errorf("%s of %s in a %s vote: %v", c.name, c.at, b.Motion.Kind, err)
				}
				if !may {
					o.Refuses(err, authority.ErrNotYourBallot, "")
				}
				mine, err := o.Ballots.ListOwnVoters(o.Ctx, e.Person(c.name), []model.Motion{*b.Motion})
				o.Must(err)
				var listed bool
				for _, v := range mine[b.Motion.ID] {
					listed = listed || v.Voter.ID == b.Voters[c.at]
				}
				if listed != may {
					t.Errorf("%s of %s in a %s vote is listed: %v", c.name, c.at, b.Motion.Kind, listed)
				}
			}
		}
		_, err := o.Authority.MayCast(o.Ctx, e.Of("1-1-1"), owners.Motion.ID, store.NewID())
		o.Refuses(err, fault.ErrNotFound, "")
	})
}

func TestAnOwnersAnswerReplacesTheHouseholdsAndNotTheOtherWay(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		e := o.Build(Flats(3)...)
		for _, at := range []string{"1-1-1", "1-1-2", "1-1-3"} {
			e.Bind("tenant of "+at, at, model.RelationTenant)
		}
		b := o.Open(e, Survey)
		tenant := func(at string, choice vote.Choice) error {
			_, err := b.Try(e.Person("tenant of "+at), b.Ballot(at, choice))
			return err
		}
		o.Must(tenant("1-1-1", vote.Oppose))
		o.Must(tenant("1-1-1", vote.Abstain))
		if v := b.Voter("1-1-1"); v.ByOwner || v.Choice != vote.Abstain {
			t.Errorf("before the owner %+v", v)
		}
		b.Cast("1-1-1", vote.Agree)
		o.Refuses(tenant("1-1-1", vote.Oppose), ballot.ErrOwnerHasAnswered, "")
		o.Refuses(tenant("1-1-1", vote.Agree), ballot.ErrOwnerHasAnswered, "")
		if v := b.Voter("1-1-1"); !v.ByOwner || v.Choice != vote.Agree || v.Version != 3 {
			t.Errorf("after the owner %+v", v)
		}
		b.Enter("1-1-2", vote.Agree)
		o.Refuses(tenant("1-1-2", vote.Oppose), ballot.ErrOwnerHasAnswered, "")
		b.Enter("1-1-3", vote.Invalid) // is no answer
		o.Must(tenant("1-1-3", vote.Agree))
		if got := b.Finish().Totals; got.Agree.Heads != 3 {
			t.Errorf("counted as %+v", got)
		}
	})
}

func TestATenantIsNotShownTheOwnersChoice(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		e := o.Build(Flats(1)...)
		tenant := e.Bind("tenant", "1-1-1", model.RelationTenant)
		b := o.Open(e, Survey)
		standing := func(who model.Caller) *ballot.Cast {
			mine, err := o.Ballots.ListOwnVoters(o.Ctx, who, []model.Motion{*b.Motion})
			o.Must(err)
			return mine[b.Motion.ID][0].Standing
		}
		_, err := b.Try(tenant, b.Ballot("1-1-1", vote.Oppose))
		o.Must(err)
		if standing(tenant) == nil || standing(e.Of("1-1-1")) == nil {
			t.Error("a tenant's own answer is shown to both")
		}
		b.Cast("1-1-1", vote.Agree)
		if standing(tenant) != nil || standing(e.Of("1-1-1")) == nil {
			t.Error("the owner's answer is shown to the owner alone")
		}
	})
}
