package authority_test

import (
	"errors"
	"sync"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/voting"
	"gongdi/service/voting/authority"
	"gongdi/service/voting/ballot"
	"gongdi/service/voting/motion"
	. "gongdi/service/voting/votingtest"
)

func TestAnAgentCastsForTheOwner(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(3)...))
		child := o.NewVerifiedResident("19900000001")
		_, err := b.Authority.MayCast(o.Ctx, child, b.Motion.ID, b.Voters["1-1-1"])
		o.Refuses(err, authority.ErrNotYourBallot, "")
		b.GrantTo(child, "1-1-1", func(f *authority.GrantRequest) { f.AgentPhone = "199 0000 0001" })
		cast, err := b.Try(child, b.Ballot("1-1-1", vote.Agree))
		o.Must(err)
		again, err := b.Try(child, b.Ballot("1-1-1", vote.Agree)) // tapped twice
		o.Must(err)
		if cast.Receipt.Version != again.Receipt.Version {
			t.Error("a second tap is a second ballot")
		}
		_, err = b.Try(child, b.Ballot("1-1-1", vote.Oppose)) // thought better of it
		o.Must(err)
		if v := b.Voter("1-1-1"); v.Choice != vote.Oppose || v.Channel != vote.Proxy {
			t.Errorf("it counts as %s by %s", v.Choice, v.Channel)
		}
		if last := b.VersionsOf("1-1-1"); last[len(last)-1].Proof != model.ProofRosterPhone {
			t.Errorf("proven %s", last[len(last)-1].Proof)
		}
		if n := b.Inbox(b.Estate.Of("1-1-1"), "ballot_cast"); n != 2 {
			t.Errorf("the owner was told %d times", n)
		}
		mine, err := o.Ballots.ListOwnVoters(o.Ctx, child, []model.Motion{*b.Motion})
		o.Must(err)
		if got := mine[b.Motion.ID]; len(got) != 1 || got[0].Voter.ID != b.Voters["1-1-1"] || got[0].Standing == nil ||
			len(got[0].Properties) != 1 {
			t.Errorf("the agent's voters are %+v", got)
		}
		if seen, total, err := o.Authority.ForResident(o.Ctx, child, motion.Page{Limit: 10}); err != nil || total != 1 ||
			len(seen) != 1 {
			t.Errorf("the agent sees %d motions: %v", total, err)
		}
		b.WantPaperStatus("1-1-1", vote.Agree, vote.Conflict, vote.Oppose) // as against any phone
		b.Cast("1-1-1", vote.Agree)                                        // the owner's own word
		_, err = b.Try(child, b.Ballot("1-1-1", vote.Oppose))
		o.Refuses(err, ballot.ErrOwnerHasAnswered, "")
		sealed := b.Finish()
		if sealed.Totals.Agree.Heads != 1 {
			t.Errorf("sealed %+v", sealed.Totals)
		}
		b.ReadBundle()
	})
}

func TestAGrantReachesWhatItSays(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		e := o.Build(Home{At: "1-1-1", Owners: []string{"甲"}}, Home{At: "1-1-2", Owners: []string{"甲"}},
			Home{At: "1-1-3", Owners: []string{"乙"}})
		b := o.Open(e)
		later := o.Announced(e)
		agent := o.NewVerifiedResident("19900000001")
		one := func(f *authority.GrantRequest) { f.MotionID = b.Motion.ID }
		b.GrantTo(agent, "1-1-1", one)
		allowed := func(m *Meeting, at string) bool {
			_, err := m.Authority.MayCast(o.Ctx, agent, m.Motion.ID, m.Voters[at])
			return err == nil
		}
		if !allowed(b, "1-1-1") || !allowed(b, "1-1-2") || allowed(b, "1-1-3") || allowed(later, "1-1-1") {
			t.Error("a grant for one motion reaches another, or another's home")
		}
		_, err := later.Offer("1-1-1", one)
		o.Refuses(err, fault.ErrInvalid, "body.motion_id")
		later.GrantTo(agent, "1-1-1", func(f *authority.GrantRequest) { f.Until = o.Time.Now().Add(time.Hour) })
		if !allowed(later, "1-1-1") {
			t.Error("a grant for every motion does not reach one")
		}
		o.Time.Set(o.Time.Now().Add(time.Hour))
		if allowed(later, "1-1-1") {
			t.Error("a grant outlasts its period")
		}
		o.Exec("UPDATE bindings SET status = 'ended' WHERE resident_id = ?", e.People["甲"].ID)
		if allowed(b, "1-1-1") {
			t.Error("a grant outlasts its principal's own right")
		}
	})
}

func TestWhatAGrantRefuses(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		e := o.Build(Flats(2)...)
		tenant := e.Bind("tenant", "1-1-1", model.RelationTenant)
		b := o.Open(e)
		now := o.Time.Now()
		for _, c := range []struct {
			name     string
			who      model.Caller
			offer    authority.GrantRequest
			want     *fault.Error
			location string
		}{
			{"an unknown voter", e.Of("1-1-1"), authority.GrantRequest{VoterID: "nobody", Until: now.Add(Day)}, fault.ErrInvalid,
				"body.voter_id"},
			{"somebody else's", e.Of("1-1-2"), authority.GrantRequest{VoterID: b.Voters["1-1-1"], Until: now.Add(Day)},
				authority.ErrNotYourBallot, ""},
			{"a tenant's", tenant, authority.GrantRequest{VoterID: b.Voters["1-1-1"], Until: now.Add(Day)},
				authority.ErrNotYourBallot,
				""},
			{"until now", e.Of("1-1-1"), authority.GrantRequest{VoterID: b.Voters["1-1-1"], Until: now}, authority.ErrGrantUntil,
				"body.until"},
			{"for ever", e.Of("1-1-1"), authority.GrantRequest{VoterID: b.Voters["1-1-1"], Until: now.AddDate(4, 0, 0)},
				authority.ErrGrantUntil, "body.until"},
			{"to no number", e.Of("1-1-1"), authority.GrantRequest{VoterID: b.Voters["1-1-1"], AgentPhone: "12",
				Until: now.Add(Day)}, fault.ErrInvalid, "body.agent_phone"},
		} {
			t.Run(c.name, func(t *testing.T) {
				_, err := o.Authority.CreateGrant(o.Ctx, c.who, c.offer)
				o.During(t).Refuses(err, c.want, c.location)
			})
		}
		g, err := b.Offer("1-1-1", func(f *authority.GrantRequest) { f.AgentPhone = "19900000001" })
		o.Must(err)
		_, err = o.Authority.AcceptGrant(o.Ctx, o.NewVerifiedResident("19900000002"), g.Token)
		o.Refuses(err, authority.ErrGrantForOther, "")
		_, err = o.Authority.AcceptGrant(o.Ctx, o.NewVerifiedResident("19900000001"), "guess")
		o.Refuses(err, fault.ErrNotFound, "")
		open, err := b.Offer("1-1-1")
		o.Must(err)
		_, err = o.Authority.AcceptGrant(o.Ctx, o.NewVerifiedResident(""), open.Token)
		o.Refuses(err, authority.ErrAgentNotVerified, "")
		o.Insert([]model.Resident{{ID: e.Of("1-1-1").ID, PhoneIndex: "x", CreatedAt: Start}})
		_, err = o.Authority.AcceptGrant(o.Ctx, e.Of("1-1-1"), open.Token)
		o.Refuses(err, authority.ErrOwnGrant, "")
		agent := o.NewVerifiedResident("19900000001")
		_, err = o.Authority.AcceptGrant(o.Ctx, agent, open.Token)
		o.Must(err)
		_, err = o.Authority.AcceptGrant(o.Ctx, o.NewVerifiedResident("19900000003"), open.Token)
		o.Refuses(err, authority.ErrGrantEnded, "")
		// An agent has no right to pass on.
		_, err = o.Authority.CreateGrant(o.Ctx, agent, authority.GrantRequest{VoterID: b.Voters["1-1-1"],
			Until: now.Add(Day)})
		o.Refuses(err, authority.ErrNotYourBallot, "")
	})
}

func TestThreePrincipalsAndNoFourth(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(5)...))
		agent := o.NewVerifiedResident("19900000001")
		tokens := make([]string, 0, 4)
		for _, at := range []string{"1-1-1", "1-1-2", "1-1-3", "1-1-4"} {
			g, err := b.Offer(at)
			o.Must(err)
			tokens = append(tokens, g.Token)
		}
		var accepting sync.WaitGroup
		var mu sync.Mutex
		accepted, refused := 0, 0
		for _, token := range tokens {
			accepting.Go(func() {
				_, err := o.Authority.AcceptGrant(o.Ctx, agent, token)
				mu.Lock()
				defer mu.Unlock()
				if err == nil {
					accepted++
				} else if errors.Is(err, authority.ErrTooManyPrincipals) {
					refused++
				}
			})
		}
		accepting.Wait()
		if accepted != 3 || refused != 1 {
			t.Errorf("%d were accepted, %d refused", accepted, refused)
		}
	})
}

func TestAGrantIsRevocableUntilItIsUsed(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(2)...))
		agent := o.NewVerifiedResident("19900000001")
		one := func(f *authority.GrantRequest) { f.MotionID = b.Motion.ID }
		unused := b.GrantTo(agent, "1-1-1", one)
		o.Must(o.Authority.RevokeGrant(o.Ctx, b.Estate.Of("1-1-1"), unused.ID))
		o.Must(o.Authority.RevokeGrant(o.Ctx, b.Estate.Of("1-1-1"), unused.ID))
		_, err := b.Try(agent, b.Ballot("1-1-1", vote.Agree))
		o.Refuses(err, authority.ErrNotYourBallot, "")
		used := b.GrantTo(agent, "1-1-1", one)
		_, err = b.Try(agent, b.Ballot("1-1-1", vote.Agree))
		o.Must(err)
		o.Refuses(o.Authority.RevokeGrant(o.Ctx, b.Estate.Of("1-1-1"), used.ID), authority.ErrGrantUsed, "")
		o.Must(o.Authority.RevokeGrant(o.Ctx, agent, used.ID)) // the agent may always step back
		if v := b.Voter("1-1-1"); v.Choice != vote.Agree {
			t.Errorf("what was cast counts as %s", v.Choice)
		}
		o.Refuses(o.Authority.HasGrant(o.Ctx, b.Estate.Of("1-1-2"), used.ID), fault.ErrNotFound, "")
	})
}

func TestAMotionMayDemandAProof(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		e := o.Build(Flats(3)...)
		for at, proof := range map[string]model.Proof{"1-1-1": model.ProofRosterPhone, "1-1-2": model.ProofDocument,
			"1-1-3": model.ProofInPerson} {
			o.Exec("UPDATE bindings SET proof = ? WHERE property_id = ?", proof, e.Properties[at])
		}
		b := o.Announced(e, func(d *voting.Draft) { d.DemandProof = model.ProofDocument })
		o.Time.Set(b.Motion.OpensAt)
		_, err := b.Try(e.Of("1-1-1"), b.Ballot("1-1-1", vote.Agree))
		o.Refuses(err, ballot.ErrProofTooWeak, "")
		b.Cast("1-1-2", vote.Agree)
		b.Cast("1-1-3", vote.Agree)
		b.WantPaperStatus("1-1-1", vote.Agree, vote.Counted, vote.Agree) // a signed paper always may
	})
}

func TestAGrantThatEndsWhileItsBallotWaitsForALockCastsNothing(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		if o.Store.Locked("") == "" {
			t.Skip("an embedded database has one writer")
		}
		b := o.Open(o.Build(Flats(1)...))
		agent, owner, voter := o.NewVerifiedResident("19900000031"), b.Estate.Of("1-1-1"), b.Voters["1-1-1"]
		g, err := o.Authority.CreateGrant(o.Ctx, owner, authority.GrantRequest{VoterID: voter, Until: b.Motion.CountUntil})
		o.Must(err)
		_, err = o.Authority.AcceptGrant(o.Ctx, agent, g.Token)
		o.Must(err)
		answered := make(chan error, 1)
		o.Must(store.Tx(o.Ctx, o.Store, func(tx *gorm.DB) error {
			o.Must(o.Store.LockRows(tx, "roll_voters", "motion_id = ? AND id = ?", b.Motion.ID, voter))
			go func() {
				_, err := b.Try(agent, b.Ballot("1-1-1", vote.Agree))
				answered <- err
			}()
			time.Sleep(100 * time.Millisecond) // refused however long the phone takes to come and wait
			return o.Authority.RevokeGrant(o.Ctx, owner, g.ID)
		}))
		o.Refuses(<-answered, authority.ErrNotYourBallot, "")
	})
}

func TestWhoeverIsBarredCastsForNobodyFromThen(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(3)...), Shown)
		agent := o.NewVerifiedResident("19900000031")
		until := b.Motion.CountUntil
		var held []model.Caller
		for _, at := range []string{"1-1-1", "1-1-2"} {
			g, err := o.Authority.CreateGrant(o.Ctx, b.Estate.Of(at), authority.GrantRequest{VoterID: b.Voters[at], Until: until})
			o.Must(err)
			_, err = o.Authority.AcceptGrant(o.Ctx, agent, g.Token)
			o.Must(err)
			held = append(held, b.Estate.Of(at))
		}
		_, err := b.Try(agent, b.Ballot("1-1-1", vote.Agree))
		o.Must(err)
		onTheWay, err := b.Authority.MayCast(o.Ctx, agent, b.Motion.ID, b.Voters["1-1-2"])
		o.Must(err)
		_, err = o.Authority.BarAgent(o.Ctx, Clerk, "物业某", "19900000031", "property_company")
		o.Must(err)
		o.Refuses(b.StillGranted(agent, onTheWay), authority.ErrNotYourBallot, "")
		_, err = b.Try(agent, b.Ballot("1-1-1", vote.Oppose)) // used, and ended all the same
		o.Refuses(err, authority.ErrNotYourBallot, "")
		if v := b.Voter("1-1-1"); v.Choice != vote.Agree {
			t.Errorf("what was cast stands: %s", v.Choice)
		}
		for _, who := range held {
			if n := b.Inbox(who, "grant_ended"); n != 1 {
				t.Errorf("a principal was told %d times", n)
			}
		}
	})
}

func TestAnAgentWhoJoinsTheOfficeCastsNoMore(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(3)...), Shown)
		agent := o.NewVerifiedResident("19900000032")
		g, err := o.Authority.CreateGrant(o.Ctx, b.Estate.Of("1-1-1"), authority.GrantRequest{VoterID: b.Voters["1-1-1"],
			Until: b.Motion.CountUntil})
		o.Must(err)
		_, err = o.Authority.AcceptGrant(o.Ctx, agent, g.Token)
		o.Must(err)
		_, err = o.Authority.BarAgent(o.Ctx, Clerk, "测试戊", "19900000032", "staff")
		o.Must(err)
		o.Exec("UPDATE grants SET status = 'active', ended_at = NULL") // accepted at the instant of the barring
		_, err = b.Try(agent, b.Ballot("1-1-1", vote.Agree))
		o.Refuses(err, authority.ErrAgentBarred, "")
	})
}

// A principal who grants again is one principal still, on the phone and on paper.
func TestPrincipalsAreCountedAndNotTheirGrants(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(6)...), Shown)
		o.NewVerifiedResident("19900000033")
		onPaper := func(at, motion string) error {
			g, err := o.Authority.EnterGrant(o.Ctx, Clerk, authority.PaperGrant{
				VoterID: b.Voters[at], MotionID: motion, Principal: "某", Agent: "代某", AgentPhone: "19900000033", Scope: "表决",
				Until: b.Motion.CountUntil, Pictures: []string{o.Scan(Clerk)},
			})
			o.Must(err)
			_, err = o.Authority.DecideGrant(o.Ctx, Colleague, g.ID, true, "")
			return err
		}
		for _, at := range []string{"1-1-1", "1-1-2", "1-1-3"} {
			o.Must(onPaper(at, ""))
		}
		o.Must(onPaper("1-1-3", b.Motion.ID))
		o.Refuses(onPaper("1-1-4", ""), authority.ErrTooManyPrincipals, "")
	})
}

func TestASellersGrantOnPaperDoesNotVoteForTheBuyer(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(3)...))
		agent := o.NewVerifiedResident("19900000001")
		b.GrantTo(agent, "1-1-1")
		b.GrantTo(agent, "1-1-2")
		o.Exec("UPDATE grants SET principal_id = '', source = ? WHERE agent_id = ?", model.GrantByPaper, agent.ID)
		b.Estate.Sell("1-1-1", "买方")
		later := o.Announced(b.Estate)
		_, err := o.Authority.MayCast(o.Ctx, agent, b.Motion.ID, b.Voters["1-1-1"]) // the seller is on this roll
		o.Must(err)
		_, err = o.Authority.MayCast(o.Ctx, agent, later.Motion.ID, later.Voters["1-1-2"])
		o.Must(err)
		_, err = o.Authority.MayCast(o.Ctx, agent, later.Motion.ID, later.Voters["1-1-1"])
		o.Refuses(err, authority.ErrNotYourBallot, "")
	})
}
