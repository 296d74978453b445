package journey

import (
	"strings"
	"testing"

	"gongdi/api/apitest"
)

// What the six floors of subsidisedTerms pay in the end, and what they advance of the subsidy, in yuan.
var (
	netShares = []int{0, 38_235, 76_470, 84_118, 91_765, 99_412}
	advances  = []int{0, 19_608, 39_215, 43_137, 47_059, 50_981}
)

// subsidisedTerms share 390,000 yuan by the coefficients 0, 0.5, 1, 1.1, 1.2 and 1.3, after a subsidy of 200,000.
func subsidisedTerms(advancer string) fields {
	terms := fields{"cost_fen": 590_000_00, "subsidy": fields{"mode": "fixed", "amount_fen": 200_000_00},
		"households": []any{}, "whole_yuan": true, "sharing": fields{"mode": "coefficient",
			"coefficients": fields{"1": 0, "2": 50, "3": 100, "4": 110, "5": 120, "6": 130}}}
	if advancer != "" {
		terms["advanced_by"] = advancer
	}
	return terms
}

// newSubsidisedLift returns a lift with these terms in force. Its pledges begin with the first that pays.
// The homes in out do not take part.
func newSubsidisedLift(h *apitest.App, terms fields, out ...int) *liftAccount {
	l := newPlannedLift(h, 1)
	for _, i := range out {
		terms["households"] = append(terms["households"].([]any), fields{"property_id": l.home(i), "joins": false})
	}
	l.money.revise(terms)
	l.votes(l.plan, l.owners, func(motion apitest.Answer) {
		l.Put(l.clerk, l.at("/motion"), fields{"motion_id": motion.Text("id")}).Want(204)
	})
	for i, share := range l.Get(l.clerk, l.at("")).Want(200).Items("shares") {
		if own := share.(fields); own["share_fen"] != 0.0 || own["back_fen"] != 0.0 {
			l.signShare(i, 2)
		}
	}
	return l
}

// addUp returns a[i] + sign × b[i] for each home.
func addUp(a []int, sign int, b []int) []int {
	sums := make([]int, len(a))
	for i := range a {
		sums[i] = a[i] + sign*b[i]
	}
	return sums
}

func (l *liftAccount) payBack(yuan []int) {
	l.T.Helper()
	l.wantRefundsDue(yuan...)
	l.wantNext("settlement", "pay_refunds", true)
	l.pay(addUp(make([]int, 5), -1, yuan)...)
	l.wantClosed()
	l.wantNext("done", "", false)
}

func TestHomesAdvanceTheSubsidyAndGetItBack(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		l := newSubsidisedLift(h, subsidisedTerms("homes"))
		bills := addUp(netShares, 1, advances)
		l.wantDunned(bills...)
		for i := range l.homes {
			own := l.Get(l.owners[i], "/api/v1/lift-plans/"+l.plan+"/my-share").Want(200)
			if own.Number("share_fen") != float64(netShares[i]*100) || own.Number("back_fen") != float64(advances[i]*100) {
				t.Errorf("floor %d: %s", i+1, own.Raw)
			}
		}
		for paper, want := range map[string]string{"agreement": "本户签署金额为出资与垫付之和", "shares": "115,685.00",
			"signatures": "共先交 590,000.00"} {
			if text := printedWords(t, l.Get(l.clerk, l.at("/"+paper+".pdf"))); !strings.Contains(text, want) {
				t.Errorf("the %s lacks %s: %s", paper, want, text)
			}
		}

		l.pay(bills[1:]...)
		l.spend("cash", 590_000)
		l.wantRefundsDue(0, 0, 0, 0, 0)
		l.subsidize(200_000)
		l.wantNext("payment", "settle", true)
		l.settle(0)
		l.payBack(advances[1:])
	})
}

func TestASettledLiftWaitsForTheSubsidyThatItsHomesAdvanced(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		l := newSubsidisedLift(h, subsidisedTerms("homes"))
		l.pay(addUp(netShares, 1, advances)[1:]...)
		l.spend("cash", 590_000)
		l.settle(0)
		l.wantClosed()
		l.wantNext("settlement", "await_subsidy", false)
		certificate := printedWords(t, l.Get(l.clerk, pledges+"/"+l.pledges[1]+"/certificate.pdf"))
		if !strings.Contains(certificate, "扣除补贴后的分摊额 76,470.00") {
			t.Errorf("the housing fund's limit is not the net share: %s", certificate)
		}

		l.subsidize(200_000)
		l.wantTasks("lifts_unsettled")
		l.settle(0)
		l.payBack(advances[1:])
	})
}

func TestWithoutAnAdvanceByTheHomesTheyAreBilledTheirShares(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		for advancer, clauses := range map[string]int{"firm": 1, "": 0} {
			l := newSubsidisedLift(h, subsidisedTerms(advancer))
			l.wantDunned(netShares...)
			text := printedWords(t, l.Get(l.clerk, l.at("/agreement.pdf")))
			if strings.Count(text, "垫") != clauses || strings.Count(text, "由施工单位垫付") != clauses {
				t.Errorf("advanced by %q: %s", advancer, text)
			}
		}
	})
}

func TestWhoAdvancesTheSubsidyIsPartOfWhatIsSigned(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		l := newPlannedLift(h, 1)
		for i, advancer := range []string{"", "firm", "homes"} {
			for range 2 { // saving it unchanged makes no version
				if plan := l.money.revise(subsidisedTerms(advancer)); plan.Number("version") != float64(i+2) {
					t.Fatalf("advanced by %q: %s", advancer, plan.Raw)
				}
			}
		}
	})
}

func TestHomesAdvanceASubsidyThatCoversTheWholeCost(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		terms := subsidisedTerms("homes")
		terms["cost_fen"] = 200_000_00
		l := newSubsidisedLift(h, terms)
		bills := []int{0, 19_608, 39_216, 43_137, 47_059, 50_980}
		l.wantDunned(bills...)
		l.pay(bills[1:]...)
		l.spend("cash", 200_000)
		l.subsidize(200_000)
		l.settle(0)
		l.payBack(bills[1:])
	})
}

func TestTheHousingFundPaysNoAdvance(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		l := newPlannedLift(h, 1)
		l.money.revise(subsidisedTerms("homes"))
		draw := func(yuan int) apitest.Answer {
			return l.pledge(1, fields{"plan_version": 2, "sources": []any{source("hpf", yuan*100)}})
		}
		draw(netShares[1]+1).Code(409, "above_own_share")
		draw(netShares[1]).Want(200)
	})
}

func TestAHomeThatJoinsTakesItsPartOfTheAdvance(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		l := newSubsidisedLift(h, subsidisedTerms("homes"), 1)
		quote := l.Get(l.clerk, l.at("/buy-in?property_ids="+l.home(1))).Want(200)
		if quote.Number("items", 1, "pays_fen") != float64((netShares[1]+advances[1])*100) {
			t.Errorf("the quote: %s", quote.Raw)
		}
		l.Post(l.clerk, l.at("/buy-in"), fields{"property_ids": []string{l.home(1)}}).Want(200)
		l.Post(l.colleague, l.at("/revision/confirm"), nil).Want(200)
		l.signShare(1, 3)
		l.wantDunned(addUp(netShares, 1, advances)...)
	})
}

func TestOtherFundsAndAFirstInstalmentAreNotTheWholeSubsidy(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		terms := subsidisedTerms("homes")
		terms["cost_fen"] = 610_000_00
		terms["other_fen"] = 20_000_00
		l := newSubsidisedLift(h, terms)
		l.pay(addUp(netShares, 1, advances)[1:]...)
		l.subsidize(20_000)
		l.Get(l.clerk, l.at("/way")).Want(200).Lacks("补贴到了")
		l.spend("cash", 590_000)
		l.spend("fiscal", 20_000)
		l.subsidize(50_000)
		l.Get(l.clerk, l.at("/way")).Want(200).Has("补贴已到账 50,000.00 元")
		l.settle(0)
		for _, pledge := range l.pledges {
			due := int(l.Get(l.clerk, pledges+"/"+pledge).Want(200).Number("refund_due_fen"))
			l.check(l.Post(l.clerk, pledges+"/"+pledge+"/refunds", l.entry(due, pledge)).Want(201)).Want(200)
		}
		l.Get(l.clerk, l.at("/way")).Want(200).Has("await_subsidy", "还垫着 150,000.00 元")
	})
}

func TestAJoiningPriceIsNetOfTheSubsidyAlsoAfterASettlement(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		terms := subsidisedTerms("homes")
		terms["sharing"] = fields{"mode": "equal"}
		l := newSubsidisedLift(h, terms, 5)
		wantQuote := func() {
			quote := l.Get(l.clerk, l.at("/buy-in?price_fen=3900000&property_ids="+l.home(5))).Want(200)
			if quote.Number("items", 5, "pays_fen") != 59_000_00 {
				t.Errorf("39,000 yuan and an advance of 20,000: %s", quote.Raw)
			}
		}
		wantQuote()
		l.pay(118_000, 118_000, 118_000, 118_000, 118_000)
		l.spend("cash", 590_000)
		l.settle(0)
		wantQuote()
	})
}

func TestWholeYuanIsRefusedForSumsWithFen(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		l := newPlannedLift(h, 1)
		for cause, subsidy := range map[string]int{"各户共出": 200_000_00, "补贴": 200_000_50} {
			terms := subsidisedTerms("homes")
			terms["unit_id"] = l.unit
			terms["title"] = "方案"
			terms["cost_fen"] = 590_000_50
			terms["subsidy"] = fields{"mode": "fixed", "amount_fen": subsidy}
			l.Post(l.clerk, lifts+"/preview", terms).Want(422).Has("body.whole_yuan", cause)
			delete(terms, "whole_yuan")
			l.Post(l.clerk, lifts+"/preview", terms).Want(200)
		}
	})
}
