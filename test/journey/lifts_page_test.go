package journey

import (
	"testing"

	"gongdi/api/apitest"
)

func TestTheLiftsPageHasEachHomesAnswer(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		l := newPlannedLift(h, 100, 200, 300, 400)
		pledge := func(i, yuan int, more fields) {
			more["plan_version"] = 1
			more["sources"] = []fields{{"source": "cash", "amount_fen": yuan * 100}}
			l.Put(l.owners[i], "/api/v1/lift-plans/"+l.plan+"/pledges/"+l.home(i), more).Want(200)
		}
		say := func(i int, intent fields) {
			l.Put(l.owners[i], "/api/v1/units/"+l.unit+"/lift-intents/"+l.home(i), intent).Want(200)
		}
		pledge(0, 100, fields{})
		pledge(1, 200, fields{"only_if": fields{"min_homes": 3}})
		say(2, fields{"stance": "neutral", "will_pay": "no", "plan_id": l.plan, "plan_version": 1})
		say(3, fields{"stance": "want", "will_pay": "yes"})                                         // says nothing of the share
		say(4, fields{"stance": "against", "will_pay": "no", "plan_id": l.plan, "plan_version": 1}) // has no share

		page := l.Get(l.clerk, l.at("/page")).Want(200)
		for i, want := range []string{"willing", "conditional", "unwilling", "none", "unwilling", "none"} {
			if got := page.Text("homes", i, "answer"); got != want || page.Number("homes", i, "floor") != float64(i+1) {
				t.Errorf("home %d answers %s, want %s: %v", i, got, want, page.At("homes", i))
			}
		}
		if got := page.Number("homes", 1, "share_answer", "min_homes"); got != 3 {
			t.Errorf("the condition is %v homes, want 3", got)
		}
		wishes := l.Get(l.clerk, "/api/v1/staff/units/"+l.unit+"/lift-intents").Want(200)
		if len(wishes.Items("doors")) != 6 || wishes.Text("doors", 3, "answer") != "willing" {
			t.Errorf("the wishes by door: %v", wishes.At("doors"))
		}
	})
}

func TestTheLiftsPageHasEachHomesMoney(t *testing.T) {
	t.Parallel()
	eachLiftAccount(t, func(t *testing.T, signed func(...int) *liftAccount) {
		l := signed(100, 300)
		want := func(field string, yuan ...float64) {
			t.Helper()
			page := l.Get(l.clerk, l.at("/page")).Want(200)
			for i, sum := range yuan {
				if got := page.Number("homes", i, field); got != sum*100 {
					t.Errorf("home %d has %s %v, want %v", i, field, got, sum*100)
				}
			}
		}
		l.pay(100, 120)
		want("paid_fen", 100, 120, 0)
		want("owed_fen", 0, 180, 0)

		l.spend("cash", 200)
		l.settle(0, -50, 30)
		want("part_fen", 50, 150)
		want("owed_fen", 0, 30)
		want("refund_claim_fen", 50, 0)
		page := l.Get(l.clerk, l.at("/page")).Want(200)
		if page.Number("money", "spent_fen") != 20000 || page.Number("money", "held_fen") != 2000 {
			t.Errorf("the sums: %v", page.At("money"))
		}
	})
}
