package journey

import (
	"sync"
	"testing"
	"time"

	"gongdi/api/apitest"
)

func (f *fiveHomes) linkDraft() string {
	draft := f.Post(f.clerk, "/api/v1/staff/motions", f.motionFor("供电局家属院",
		fields{"kind": "special", "subject": "lift"})).Want(201)
	f.link(draft)
	return draft.Text("id")
}

// forgetStored leaves the rows as the migration leaves those of an older program.
func (f *fiveHomes) forgetStored() {
	f.exec("UPDATE pledges SET lapse = '', lapsed_by = ''")
	f.exec("UPDATE lift_signatures SET lapsed_by = ''")
	f.exec("UPDATE lift_plan_versions SET came_into_force = NULL, joining = NULL")
}

func TestLiftLapseOutlastsANewVote(t *testing.T) {
	t.Parallel()
	eachFiveHomes(t, func(t *testing.T, first *fiveHomes) {
		for _, lose := range []func(f *fiveHomes){
			func(f *fiveHomes) { f.decide("oppose"); f.forgetStored() },
			func(f *fiveHomes) { f.decide("oppose"); f.wantForce(0, 0) },
			func(f *fiveHomes) { f.annulDecision(f.decide("agree")); f.wantAgreed(1, 0) },
			func(f *fiveHomes) {
				path := decisionPath + f.linkDraft()
				f.Post(f.clerk, path+"/publish", nil).Want(200)
				f.Post(f.clerk, path+"/cancel", fields{"reason": "日期写错"}).Want(200)
			},
		} {
			f, firm := first.another(nil), fields{"type": "social_capital", "name": "某某公司"}
			f.sign(0, 1, 2, 3, 4)
			f.pay(60_000_00, 0, 1, 2)
			gift := f.entered("lift", f.plan, firm, "donation", 100).Want(201).Text("id")
			f.receive(gift, 100, "gift")
			lose(f)
			f.giveBack(60_000_00, 0)
			f.linkDraft()
			f.wantForce(0, 0)
			f.wantReminded(0)
			f.pledged(0, 0)
			f.wantPledge(0, "refunded", 60_000_00, 0)
			f.wantPledge(1, "lapsed", 60_000_00, 60_000_00)
			f.Get(f.owners[3], "/api/v1/inbox").Has("都不算了")

			f.sign(0, 1)
			f.pledge(2, fields{"sources": []any{source("cash", 60_000_00)}}).Want(200)
			f.entered("lift", f.plan, firm, "donation", 100).Has(gift, `"status":"received"`)
			f.wantPledge(1, "received", 60_000_00, 0)
			f.wantPledge(2, "received", 60_000_00, 0)
			f.pledged(4, 180_001_00)
			f.wantReminded(1)
		}
	})
}

func TestLiftLapseByMistakeIsUndoneUnlessRefunded(t *testing.T) {
	t.Parallel()
	eachFiveHomes(t, func(_ *testing.T, f *fiveHomes) {
		vote := f.decide("agree")
		f.sign(0, 1, 2, 3, 4)
		f.pay(60_000_00, 0, 1, 2, 3, 4)
		f.revertAnnulment(f.annulDecision(vote))
		f.wantForce(1, 5)
		ending := f.annulDecision(vote)
		f.giveBack(10_000_00, 0)
		f.forgetStored()
		f.wantAgreed(1, 0)
		f.revertAnnulment(ending)
		f.wantForce(0, 4)
		f.wantReminded(0)
		f.sign(0)
		f.wantForce(1, 5)

		ending = f.annulDecision(vote)
		other := f.another(nil)
		other.decide("agree")
		other.sign(0, 1, 2, 3, 4)
		f.revertAnnulment(ending)
		f.wantForce(0, 0)
		other.wantForce(1, 5)
	})
}

func TestLiftVariantInForceKeepsOthersOut(t *testing.T) {
	t.Parallel()
	eachFiveHomes(t, func(t *testing.T, f *fiveHomes) {
		byVote, bySignature, byConsent := f.another(nil), f.another(nil), f.another(map[int]fields{5: {"occupied": true}})
		for _, v := range []*fiveHomes{f, byVote, byConsent} {
			v.sign(0, 1, 2, 3, 4)
		}
		bySignature.sign(0, 1, 2, 3)
		for _, v := range []*fiveHomes{bySignature, byConsent, f, byVote} {
			v.decide("agree")
		}
		bySignature.declare("agreement", 4, true).Code(409, "other_variant_in_force")
		byConsent.declare("consent", 5, true).Code(409, "other_variant_in_force")
		byVote.pledge(0, nil).Code(409, "other_variant_in_force")
		byVote.agreement().Has("请先撤回已生效的方案", f.plan)
		f.wantForce(1, 5)
		f.wantReminded(5)
		home := f.Get(f.owners[0], "/api/v1/me/home").Want(200).Has(`"leading":true`)
		for i := range home.Items("homes", 0, "lift_plans") {
			isInForce := home.Text("homes", 0, "lift_plans", i, "id") == f.plan
			if isLeading := home.At("homes", 0, "lift_plans", i, "leading") == true; isLeading != isInForce {
				t.Errorf("plan %d leads: %t; it is in force: %t", i, isLeading, isInForce)
			}
		}
		f.Post(f.clerk, f.path("/withdraw"), fields{"reason": "改用别的"}).Want(204)
		f.wantAgreed(1, 0)
		for _, v := range []*fiveHomes{byVote, bySignature, byConsent} {
			v.wantForce(0, 0)
			v.wantAgreed(0, 0)
			v.wantReminded(0)
			v.pledged(0, 0)
		}

		byVote.sign(0, 1, 2, 3)
		bySignature.sign(1, 2, 3, 4)
		var both sync.WaitGroup
		var a, b apitest.Answer
		both.Go(func() { a = byVote.signs(4, 1) })
		both.Go(func() { b = bySignature.signs(0, 1) })
		both.Wait()
		if a.Status+b.Status != 200+409 || byVote.agreement().At("in_force") == bySignature.agreement().At("in_force") {
			t.Errorf("two last signatures at once: %s %s", a.Raw, b.Raw)
		}
	})
}

func TestLiftVariantsOfOldDataLeaveThePaidOne(t *testing.T) {
	t.Parallel()
	eachFiveHomes(t, func(_ *testing.T, f *fiveHomes) {
		paid := f.another(nil)
		paid.sign(0, 1, 2, 3, 4)
		paid.pay(60_000_00, 0)
		f.sign(0, 1, 2, 3, 4)
		f.decide("agree")
		f.Wait(time.Second)
		paid.decide("agree")
		f.forgetStored()
		paid.wantForce(1, 5)
		f.wantForce(0, 5)
		f.wantReminded(0)
		f.pledged(0, 0)
		paid.revise(fields{"cost_fen": 44000000})
		paid.confirmRevision().Want(200)
		paid.wantAgreed(1, 0)
		f.wantForce(0, 0)
		f.wantAgreed(0, 0)
		f.wantReminded(0)
	})
}
