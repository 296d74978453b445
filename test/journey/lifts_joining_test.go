package journey

import (
	"strings"
	"testing"

	"gongdi/api/apitest"
)

func (f *fiveHomes) agreeAndPay() {
	f.decide("agree")
	f.sign(0, 1, 2, 3, 4)
	f.pay(60_000_00, 0, 1, 2, 3, 4)
}

func (f *fiveHomes) cancelJoining() apitest.Answer {
	return f.Do("DELETE", f.clerk, f.path("/buy-in"), nil)
}

func TestLiftJoiningKeepsVoteAndSignatures(t *testing.T) {
	t.Parallel()
	eachFiveHomes(t, func(t *testing.T, f *fiveHomes) {
		f.agreeAndPay()
		f.publicity("供电局家属院", fields{"subject": "lift_scheme", "publicity_days": 10,
			"about": fields{"type": "lift_plan", "id": f.plan, "version": 1}})
		steps := f.readLiftPart(f.plan, "steps")
		f.revise(f.terms(6, nil))
		f.confirmRevision().Want(200)
		f.readLiftPart(f.plan, "steps").Has(string(steps.Raw))
		f.wantForce(1, 5)
		f.wantAgreed(1, 0)
		f.declare("agreement", 0, false).Code(409, "agreement_formed")
		f.another(nil).declare("agreement", 0, true).Code(409, "other_variant_in_force")
		f.sign(0)
		f.wantPledge(0, "received", 60_000_00, 0)
		f.pledged(5, 300_000_00)
		f.sign(5)
		f.wantForce(2, 6)
		f.wantAgreed(2, 1)
		f.wantPledge(5, "confirmed", 50_000_00, 0)
		f.pay(50_000_00, 5)
		for i := range 5 {
			f.wantPledge(i, "received", 50_000_00, 10_000_00)
			f.giveBack(10_000_00, i)
		}
		f.wantReminded(0)

		// Of two more, one never signs.
		f.admit(fields{}, 6, 7)
		f.sign(6)
		f.pay(37_500_00, 6)
		f.wantForce(2, 7)
		f.wantPledge(0, "received", 50_000_00, 0)
		f.cancelJoining().Want(200)
		f.confirmRevision().Want(200)
		f.wantForce(4, 6)
		f.wantPledge(6, "lapsed", 37_500_00, 37_500_00)

		// The other signs while the cancellation waits.
		f.admit(fields{}, 6)
		f.cancelJoining().Want(200)
		f.sign(6)
		f.confirmRevision().Code(409, "not_joining")
		f.wantAgreed(5, 2)
		f.wantPledge(6, "part_received", 42_857_14, 0)
		f.pledged(7, 300_000_00)

		withClause := f.terms(8, nil)
		withClause["clauses"] = []string{"夜间停运"}
		f.revise(withClause)
		f.confirmRevision().Want(200)
		f.wantForce(0, 0)
		f.wantAgreed(5, 2)
	})
}

func TestLiftJoiningAtAFixedPrice(t *testing.T) {
	t.Parallel()
	eachFiveHomes(t, func(t *testing.T, f *fiveHomes) {
		each := fields{"fixed_fen": 60_000_00}
		f = f.another(map[int]fields{0: each, 1: each, 2: each, 3: each, 4: each, 5: {"fixed_fen": 10_077_00}})
		f.agreeAndPay()
		quote := f.path("/buy-in?property_ids=")
		f.Get(f.clerk, quote+f.home(5)).Has(`"pays_fen":1007700`, `"back_fen":201540`)
		f.Get(f.clerk, quote+f.home(6)).Code(422, "price_unknown")
		f.Get(f.clerk, quote+f.home(6)+"&price_fen=30000000").Code(422, "invalid_request")
		f.admit(fields{}, 5)
		f.sign(5)
		f.pay(10_077_00, 5)
		f.wantPledge(0, "received", 57_984_60, 2_015_40)

		f.admit(fields{"price_fen": 30_000_00}, 6)
		f.sign(6, 0, 1, 2, 3, 4)
		f.declare("agreement", 0, false).Want(200)
		f.sign(5)
		f.wantForce(2, 6)
		f.wantPledge(0, "received", 57_984_60, 2_015_40)
		f.sign(0)
		f.wantForce(3, 7)
		f.admit(fields{"price_fen": 1_000_01, "judgment": "某某县人民法院（2026）黔0000民初1号"}, 7)
		f.sign(7)
		f.wantForce(4, 8)
		f.pledged(8, 300_000_00)
	})
}

func TestLiftJoiningRaisesNobodyByAFen(t *testing.T) {
	t.Parallel()
	eachFiveHomes(t, func(t *testing.T, f *fiveHomes) {
		// Dividing anew would round the first home up.
		terms := f.terms(3, map[int]fields{
			0: {"coefficient": 4}, 1: {"coefficient": 185}, 2: {"coefficient": 163}, 3: {"coefficient": 11},
		})
		terms["cost_fen"], terms["sharing"] = 144, f.variant(nil)["sharing"]
		before := f.Post(f.clerk, lifts, f.variant(terms)).Want(201)
		f.plan = before.Text("id")
		f.decide("agree")
		f.sign(0, 1, 2)
		f.admit(fields{}, 3)
		f.sign(3)
		f.wantForce(2, 4)
		f.wantPledge(0, "confirmed", before.Number("shares", 0, "share_fen"), 0)
		f.pledged(4, 144)
		terms["households"].([]any)[3].(fields)["joins"], terms["reason"] = true, "没有改动"
		if again := f.Put(f.clerk, f.path(""), terms).Want(200); strings.Contains(string(again.Raw), `"revision"`) {
			t.Errorf("the same terms are a revision: %s", again.Raw)
		}
	})
}

func TestLiftJoiningFollowsTheSettledBurden(t *testing.T) {
	t.Parallel()
	eachFiveHomes(t, func(t *testing.T, f *fiveHomes) {
		f.agreeAndPay()
		id := f.Post(f.clerk, f.path("/settlements"), fields{"reason": "完工", "unpaid_fen": 270_000_00}).Want(201).Text("id")
		f.Post(f.colleague, f.path("/settlements/"+id+"/confirm"), nil).Want(200)
		quote := f.path("/buy-in?property_ids=" + f.home(5))
		f.Get(f.clerk, quote).Has(`"pays_fen":4500000`, `"back_fen":900000`)
		f.Get(f.clerk, quote+"&price_fen=2000000").Has(`"pays_fen":2000000`)
		f.admit(fields{}, 5)
		f.Get(f.owners[5], "/api/v1/lift-plans/"+f.plan+"/my-share").Has(`"settled_part_fen":4500000`)
		f.sign(5)
		f.Get(f.clerk, pledges+"/"+f.pledgeID(0)).Has(`"refund_due_fen":600000`)
		f.pay(45_000_00, 5)
		f.Get(f.clerk, pledges+"/"+f.pledgeID(0)).Has(`"refund_due_fen":1500000`)
		f.admit(fields{}, 6, 7)
		f.sign(6)
		f.wantReminded(0)
		f.sign(7)
		f.wantReminded(2)
		f.pay(33_750_00, 6, 7)
		f.wantReminded(0)
	})
}
