package journey

import (
	"slices"
	"strings"
	"testing"

	"gongdi/api/apitest"
)

// enterLiftPapers has the clerk enter the first home's paper signature and consent, and the second home's pledge.
func (l *liftAccount) enterLiftPapers() {
	for _, kind := range []string{"agreement", "consent"} {
		sheet := l.Post(l.clerk, l.at("/sheets"), withFields(l.newSheet(l.home(0), 1), fields{"kind": kind})).Want(201)
		l.Post(l.colleague, l.at("/sheets/"+sheet.Text("id")+"/confirm"), nil).Want(204)
	}
	l.Post(l.clerk, pledges, fields{"purpose": l.purpose(), "source": "cash", "amount_fen": 100_00,
		"contributor": fields{"type": "household", "property_id": l.home(1)}}).Want(201)
}

func (l *liftAccount) wantEntriesToCheck(want ...int) {
	l.T.Helper()
	for i, count := range want {
		isOther := func(step string) bool { return !strings.HasPrefix(step, "check_entry") }
		if got := slices.DeleteFunc(l.listPhoneSteps(l.owners[i]), isOther); len(got) != count {
			l.T.Errorf("home %d: want %d entries to check, got %q", i, count, got)
		}
	}
}

func (l *liftAccount) voteOn(plan, choice string) {
	l.ballot(l.owners, choice, func(motion apitest.Answer) {
		l.vote = motion.Text("id")
		l.Put(l.clerk, lifts+"/"+plan+"/motion", fields{"motion_id": l.vote}).Want(204)
	})
}

func TestAnEndedLiftAsksForNoCheckAndNamesItsEnd(t *testing.T) {
	t.Parallel()
	const byVote = "装电梯的投票没通过或不算数了"
	ends := []struct {
		name, reason string
		end          func(l *liftAccount, rival string)
	}{
		{"withdrawn", "电梯方案撤回了", func(l *liftAccount, _ string) { l.giveUp() }},
		{"failed", byVote, func(l *liftAccount, _ string) { l.voteOn(l.plan, "oppose") }},
		{"annulled", byVote, func(l *liftAccount, _ string) {
			l.voteOn(l.plan, "agree")
			l.wantEntriesToCheck(2, 1)
			l.annul()
		}},
		{"rival", "本单元定了另一个电梯方案", func(l *liftAccount, rival string) {
			l.voteOn(rival, "agree")
			l.trySigning(rival, 0, 1).Want(200)
			l.trySigning(rival, 1, 1).Want(200)
		}},
	}
	for _, c := range ends {
		t.Run(c.name, func(t *testing.T) {
			apitest.Each(t, func(t *testing.T, h *apitest.App) {
				l, rival := newLiftOnPaper(h)
				c.end(l, rival)
				l.wantEndNamed(c.reason)
			})
		})
	}
}

// newLiftOnPaper returns a plan for two homes with their unseen papers, for which the first has paid, and a rival plan.
func newLiftOnPaper(h *apitest.App) (l *liftAccount, rival string) {
	l = newPlannedLift(h, 100, 100)
	rival = l.plan
	terms := l.fixedTerms(100, 100)
	terms["households"].([]any)[0].(map[string]any)["occupied"] = true
	l.plan = l.Post(l.clerk, lifts, terms).Want(201).Text("id")
	l.enterLiftPapers()
	l.pledges = []string{l.Get(l.owners[0], "/api/v1/pledges").Want(200).Text("items", 0, "id")}
	l.pay(100)
	l.wantEntriesToCheck(2, 1)
	return l, rival
}

func (l *liftAccount) wantEndNamed(reason string) {
	l.T.Helper()
	l.wantEntriesToCheck(0, 0)
	l.Get(l.owners[0], homeScreen).Has(reason + "，该退给您家100元")
	l.Get(l.owners[1], "/api/v1/pledges").Has(`"lapse_reason":"` + reason + `"`)
	l.Get(l.owners[0], "/api/v1/me/entries").Has(`"act":"consent"`).Lacks(`"unseen"`) // She can still deny it.
}

func TestABillNamesTheAdvanceUntilTheLiftIsSettled(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		l := newPlannedLift(h, 300, 300)
		l.plan = l.Post(l.clerk, lifts, withFields(l.fixedTerms(300, 300), fields{"advanced_by": "homes",
			"subsidy": fields{"mode": "fixed", "amount_fen": 200_00}})).Want(201).Text("id")
		l.voteOn(l.plan, "agree")
		l.signShare(0, 1)
		l.signShare(1, 1)
		l.pay(120, 300)
		const advance = `"share_fen":20000,"back_fen":10000`
		relative := l.bind("儿子", l.home(0), "family")
		for _, reader := range []string{l.owners[0], relative} {
			l.Get(reader, homeScreen).Has(`"to_come_fen":18000`, advance)
		}
		l.Get(l.owners[1], "/api/v1/pledges").Has(advance)

		l.spend("cash", 420)
		l.settle(180, 180, 0)
		l.Get(l.owners[0], "/api/v1/pledges").Has(`"top_up":true`).Lacks("back_fen")
	})
}
