package journey

import (
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
)

// wantSettlement checks which settlement is the confirmed one, and why it is outdated; nil if it stands.
func (l *liftAccount) wantSettlement(id string, because any) {
	l.T.Helper()
	got := l.Get(l.clerk, l.at("/settlements")).Want(200)
	if got.Text("current", "id") != id || got.At("current", "outdated_because") != because {
		l.T.Fatalf("want %s, outdated because of %v: %v", id, because, got.At("current"))
	}
	if because == nil {
		l.wantTasks()
	} else {
		l.wantTasks("lifts_unsettled")
	}
}

func TestLiftSettledDuringAMistakenAnnulmentRefundsNothing(t *testing.T) {
	eachSixHomes(t, func(t *testing.T, l *liftAccount) {
		l.pay(0, 50_000, 50_000, 50_000, 50_000, 50_000)
		l.spend("cash", 60_000)
		ending := l.annul()
		l.wantTasks("lifts_unsettled")
		id := l.settle(0)
		l.wantMoney(firstHomes(homeMoney{owed: 10_000}, homeMoney{claim: 40_000, due: 38_000})...)
		l.revertAnnulment(ending)
		l.wantSettlement(id, "lift_resumed")
		l.wantMoney(firstHomes(homeMoney{owed: 50_000}, homeMoney{})...)
		l.enter(l.pledges[1], "refunds", "cash", 1).Code(409, "above_refund_due")
		l.wantTold(1, "先不作数")
		l.Get(l.clerk, l.at("/settlements")).Has(`"unpaid_fen":24000000`)
		l.annul()
		l.wantSettlement(id, "lift_ended")
	})
}

func TestLiftAnnulledAfterATopUpAsksNobodyUntilThatIsTakenBack(t *testing.T) {
	eachSixHomes(t, func(_ *testing.T, l *liftAccount) {
		id := l.overrun()
		ending := l.annul()
		l.wantSettlement(id, "lift_ended")
		l.wantMoney(firstHomes(homeMoney{claim: 10_000}, homeMoney{})...)
		l.answerTopUp(2, "", id, 60_000).Code(409, "settlement_outdated")
		l.answerTopUp(2, "", l.settle(6_000), 51_000).Want(204)
		l.revertAnnulment(ending)
		l.wantSettlement(id, nil)
		l.wantMoney(afterOverrun...)

		ending = l.annul()
		l.settle(0)
		l.pay(-10_000)
		l.revertAnnulment(ending)
		l.wantMoney(afterOverrun...) // the refund is no debt

		l.annul()
		l.votes(l.plan, l.owners, func(motion apitest.Answer) {
			l.Put(l.clerk, l.at("/motion"), fields{"motion_id": motion.Text("id")}).Want(204)
		})
		l.wantSettlement(id, "lift_resumed")
		l.wantDunned(sixOf(0)...)
	})
}

func TestLiftGivenUpKeepsAcceptedTopUps(t *testing.T) {
	eachSixHomes(t, func(_ *testing.T, l *liftAccount) {
		id := l.overrun()
		l.spend("cash", 6_000)
		l.giveUp()
		l.wantSettlement(id, "lift_ended")
		l.wantMoney(firstHomes(homeMoney{claim: 9_000}, homeMoney{})...)
		l.wantSettlement(l.settle(0, -9_000, 1_000, 1_000, 1_000, 1_000, 1_000), nil)
		l.wantMoney(firstHomes(homeMoney{claim: 9_000, due: 4_000}, homeMoney{owed: 1_000}, homeMoney{requested: 1_000})...)
		l.settle(60_000)
		l.wantMoney(firstHomes(homeMoney{requested: 1_000}, homeMoney{owed: 10_000, requested: 1_000},
			homeMoney{requested: 11_000})...)
	})
}

func TestLiftExpenseThatTakesFromRefundsIsWarnedOf(t *testing.T) {
	eachSixHomes(t, func(t *testing.T, l *liftAccount) {
		wantTaken := func(spent, taken int) {
			t.Helper()
			got := l.enterExpense("?dry_run=true", spent)
			isWarned := strings.Contains(string(got.Raw), "takes_from_refunds")
			if isWarned != (taken > 0) || isWarned && got.Number("warnings", 0, "amount_fen") != float64(taken*100) {
				t.Fatalf("want a warning of %d: %s", taken, got.Raw)
			}
		}
		l.pay(sixOf(50_000)...)
		wantTaken(300_000, 0)
		ending := l.annul()
		wantTaken(300_000, 300_000)
		l.wantMoney(allSix(homeMoney{claim: 50_000, due: 50_000})...)
		entered := l.enterExpense("", 60_000)
		entered.Has("应退给出资人的 60,000.00 元")
		l.Get(l.colleague, staffAPI+"receipts").Has("应退给出资人的 60,000.00 元", `"total":1`)
		l.check(entered).Want(200)
		l.wantMoney(allSix(homeMoney{claim: 40_000, due: 40_000})...)

		l.revertAnnulment(ending)
		id := l.settle(210_000, sixOf(-5_000)...)
		l.pay(-5_000)
		wantTaken(210_000, 0)
		wantTaken(216_000, 6_000)
		l.spend("cash", 216_000)
		l.wantSettlement(id, "ledger_changed")
		l.wantMoney(firstHomes(homeMoney{}, homeMoney{claim: 4_000})...)
	})
}

func TestLiftSettlementStaysOutdatedAfterAStrike(t *testing.T) {
	for act, struck := range map[string]homeMoney{"top_up": {}, "signature": {claim: 50_000}} {
		t.Run(act, func(t *testing.T) {
			eachSixHomes(t, func(_ *testing.T, l *liftAccount) {
				id := l.overrun()
				l.answerTopUp(2, "", id, 60_000).Want(204)
				waiting := l.at("/settlements/" + l.propose(60_000).Want(201).Text("id"))
				l.strike(1, act)
				l.Post(l.colleague, waiting+"/confirm", nil).Code(409, "ledger_changed")
				l.Do("DELETE", l.clerk, waiting, nil).Want(204)
				l.spend("cash", 6_000)
				l.wantSettlement(id, "struck")
				l.wantMoney(firstHomes(homeMoney{}, struck, homeMoney{})...)
				l.enter(l.pledges[0], "refunds", "cash", 1).Code(409, "above_refund_due")
				l.wantSettlement(l.settle(54_000), nil)
				asked := homeMoney{requested: 10_000}
				l.wantMoney(firstHomes(homeMoney{}, asked, homeMoney{owed: 10_000}, asked)...)
			})
		})
	}
}

func TestLiftJoinerWhoseSignatureIsStruckClaimsAllHePaid(t *testing.T) {
	t.Parallel()
	eachLiftAccount(t, func(t *testing.T, signed func(...int) *liftAccount) {
		for _, isSettled := range []bool{false, true} {
			l := signed(sixOf(60_000)[:5]...)
			l.pay(sixOf(60_000)[:5]...)
			l.spend("cash", 300_000)
			if isSettled {
				l.settle(0)
			}
			l.revise(sixOf(50_000)...)
			l.signShare(5, 2)
			l.pay(0, 0, 0, 0, 0, 25_000)
			l.pay(-5_000)
			l.strike(5, "signature")
			l.readLiftPart(l.plan, "agreement").Has(`"in_force_version":1`)
			want := allSix(homeMoney{})
			want[5] = homeMoney{claim: 25_000, due: 20_000}
			l.wantMoney(want...)
			l.enter(l.pledges[1], "refunds", "cash", 1).Code(409, "above_refund_due")
			if isSettled {
				l.Do("DELETE", l.clerk, l.at("/buy-in"), nil).Want(200)
				l.Post(l.colleague, l.at("/revision/confirm"), nil).Want(200)
				l.wantMoney(want...)
			}
			l.settle(0, 5_000, 0, 0, 0, 0, -25_000)
			want[0].requested = 5_000
			l.wantMoney(want...)
			l.pay(5_000, 0, 0, 0, 0, -25_000)
			l.wantClosed()
		}
	})
}

func TestLiftAsksAHomeForOneVariant(t *testing.T) {
	eachSixHomes(t, func(t *testing.T, l *liftAccount) {
		withdraw := func(v *liftAccount) { v.Post(v.clerk, v.at("/withdraw"), fields{"reason": "另选"}).Want(204) }
		newVariant := func() *liftAccount {
			m := *l.money
			m.plan = l.Post(l.clerk, lifts, l.fixedTerms(sixOf(50_000)...)).Want(201).Text("id")
			v := &liftAccount{money: &m}
			l.Wait(time.Second)
			v.signShare(0, 1)
			id := v.pledge(1, fields{"sources": []any{source("cash", 5_000_000)}}).Want(200).Text("id")
			v.Post(v.clerk, pledges+"/"+id+"/confirm", fields{"due_on": v.day}).Want(200)
			v.pledges = append(v.pledges, id)
			return v
		}
		withdraw(l)
		first := newVariant()
		last := newVariant()
		share := homeMoney{owed: 50_000}
		first.wantMoney(homeMoney{}, homeMoney{})
		last.wantMoney(share, share)
		l.Get(l.owners[0], "/api/v1/pledges").Has(`"not_asked_because":"other_variant"`)
		first.signs(1, 1).Want(200)
		first.wantMoney(homeMoney{}, share)
		last.wantMoney(share, homeMoney{})
		withdraw(last)
		first.wantMoney(share, share)
	})
}

func TestLiftTopUpCanBeDeclinedAndAcceptedLater(t *testing.T) {
	eachSixHomes(t, func(t *testing.T, l *liftAccount) {
		id := l.overrun()
		wantDeclined := func(homes int) {
			t.Helper()
			if got := l.Get(l.clerk, l.at("/settlements")).Raw; strings.Count(string(got), "declined_on") != homes {
				t.Fatalf("want %d refusals: %s", homes, got)
			}
		}
		l.answerTopUp(1, "/decline", id, 60_000).Code(409, "top_up_changed")
		l.answerTopUp(2, "/decline", id, 60_000).Want(204)
		l.answerTopUp(2, "/decline", id, 60_000).Want(204)
		paper := pledges + "/" + l.pledges[3] + "/top-up"
		scan := l.paperPicture(t)
		l.Post(l.clerk, paper+"/decline", fields{"settlement_id": id, "part_fen": 6_000_000, "signed_on": l.day,
			"file_ids": []string{scan}}).Want(204)
		l.Get(l.colleague, paper+"/files/"+scan).Want(200)
		l.wantTold(3, "不同意为电梯多出10,000.00元")
		wantDeclined(2)
		l.wantMoney(afterOverrun...)
		if home := l.Get(l.owners[2], "/api/v1/me/home").Raw; strings.Contains(string(home), "balance_fen") {
			t.Errorf("the home screen still asks: %s", home)
		}
		l.Post(l.clerk, paper+"/revoke", fields{"reason": "登错了"}).Want(204)
		l.answerTopUp(2, "", id, 60_000).Want(204)
		wantDeclined(0)
		l.wantDunned(0, 10_000, 10_000, 0)
	})
}

func TestLiftDebtIsToldToWhoTakesOverTheHome(t *testing.T) {
	eachSixHomes(t, func(t *testing.T, l *liftAccount) {
		buyer := inventedPerson("戊")
		sell := func(home int) {
			l.Post(l.clerk, staffHomes+l.home(home)+"/transfer",
				fields{"owners": buyer.asOwner(), "transferred_on": l.day, "reason": "新证"}).Want(200)
		}
		bind := func(home int) { l.owners[home] = l.bind("buyer of "+l.home(home), l.home(home), "owner") }
		wantTold := func(home, times int) {
			t.Helper()
			if got := l.Get(l.owners[home], "/api/v1/inbox").Raw; strings.Count(string(got), "元没交") != times {
				t.Fatalf("home %d is to be told %d times: %s", home, times, got)
			}
		}
		l.pay(0, 0, 50_000)
		sell(0)
		wantTold(0, 0)
		bind(0)
		l.wantTold(0, "还有50,000.00元没交")

		bind(1)
		wantTold(1, 0)
		sell(1)
		homes := l.Get(l.owners[1], "/api/v1/me/home")
		l.Post(l.clerk, staffAPI+"bindings/"+homes.Text("homes", 0, "id")+"/verify", nil).Want(200)
		wantTold(1, 1)

		sell(2)
		bind(2)
		wantTold(2, 0)
		share := homeMoney{owed: 50_000}
		l.wantMoney(firstHomes(share, share, homeMoney{}, share)...)
	})
}

// The rows are left as the migration leaves those of 0.2.0, which did not store what a settlement rested on.
func TestLiftUpgradeKeepsTheMoneyAndAsksNobodyAnew(t *testing.T) {
	eachSixHomes(t, func(t *testing.T, l *liftAccount) {
		read := func() (all []string) {
			for _, path := range []string{"/api/v1/inbox", "/api/v1/pledges", "/api/v1/me/home"} {
				for _, owner := range l.owners[:3] {
					all = append(all, string(l.Get(owner, path).Want(200).Raw))
				}
			}
			return append(all, string(l.ledger().Raw))
		}
		upgrade := func(id string, because any) {
			t.Helper()
			before := read()
			l.exec("UPDATE lift_settlements SET lift_end = NULL, lapsed_by = '', struck = 0, outdated = 0")
			l.exec("UPDATE ledgers SET needs_settlement = 0")
			for range 2 {
				apitest.Check(t, l.Funds.BackfillSettlements(t.Context(), l.Endings))
			}
			for i, after := range read() {
				if after != before[i] {
					t.Fatalf("before: %s\nafter: %s", before[i], after)
				}
			}
			l.wantSettlement(id, because)
		}
		id := l.overrun()
		upgrade(id, nil)
		ending := l.annul()
		upgrade(id, "lift_ended")
		upgrade(l.settle(0), nil)
		l.revertAnnulment(ending)
		upgrade(id, nil)

		ending = l.annul()
		since := l.settle(0)
		l.exec("UPDATE lift_settlements SET lapsed_by = ''") // 0.2.0 did not bring the earlier one back
		l.revertAnnulment(ending)
		upgrade(since, "lift_resumed")
		l.wantDunned(sixOf(0)...)
		l.giveUp()
		upgrade(since, "lift_ended")
		upgrade(l.settle(6_000), nil)
	})
}

func TestLiftNeighboursAreToldWhenAJoinerIsStruck(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		l := newLiftAccount(h, sixOf(60_000)[:5]...)
		l.pay(50_000, 60_000)
		l.revise(sixOf(50_000)...)
		l.signShare(5, 2)
		l.wantTold(1, "由社区退给您")
		l.strike(5, "signature")
		l.wantTold(0, "还有10,000.00元没交")
		l.wantTold(1, "各家还按原来的协议出钱")
		l.Get(l.owners[1], "/api/v1/inbox").Lacks("由社区退给您", "没交")
		l.wantMoney(firstHomes(homeMoney{owed: 10_000}, homeMoney{}, homeMoney{owed: 60_000})[:5]...)
		wantPrinted(t, l.Get(l.clerk, pledges+"/"+l.pledges[0]+"/certificate.pdf"), "本户分摊额：60,000.00")
		l.signShare(5, 2)
		l.wantTold(1, "由社区退给您")
	})
}

// The home signs the joining version, which is not in force without its joiner. Its signature on the earlier one lapsed.
func TestLiftRefundIsNoDebtUnderARestoredSettlementWithoutItsJoiner(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		l := newLiftAccount(h, sixOf(60_000)[:5]...)
		l.pay(sixOf(60_000)[:5]...)
		l.revise(sixOf(50_000)...)
		l.signShare(5, 2)
		l.strike(5, "signature")
		l.settle(300_000)
		annulment := l.annul().Text("id")
		l.settle(0)
		l.pay(-40_000)
		l.revertAtStreet(annulment)
		l.trySigning(l.plan, 0, 2).Want(200)
		l.wantMoney(homeMoney{requested: 40_000})
		l.settle(300_000)
		l.wantMoney(homeMoney{requested: 40_000})
	})
}

func TestLiftTopUpAcceptedAfterAJoinerLeftOutlastsAnotherStrike(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		l := newLiftAccount(h, sixOf(60_000)[:5]...)
		l.pay(sixOf(60_000)[:5]...)
		l.revise(sixOf(50_000)...)
		l.signShare(5, 2)
		l.pay(0, 0, 0, 0, 0, 50_000)
		l.pay(-10_000)
		l.strike(5, "signature")
		id := l.settle(350_000)
		l.answerTopUp(0, "", id, 70_000).Want(204)
		l.answerTopUp(1, "", id, 70_000).Want(204)
		l.strike(1, "top_up")
		l.settle(350_000)
		l.wantMoney(homeMoney{owed: 20_000}, homeMoney{requested: 10_000})
	})
}

func TestLiftShareSignedAgainAfterARefundIsOwedThroughASecondAnnulment(t *testing.T) {
	eachSixHomes(t, func(t *testing.T, l *liftAccount) {
		l.pay(sixOf(50_000)...)
		annulment := l.annul().Text("id")
		l.settle(0)
		l.pay(-20_000)
		l.revertAtStreet(annulment)
		l.trySigning(l.plan, 0, 1).Want(200)
		annulment = l.annul().Text("id")
		l.settle(0)
		l.revertAtStreet(annulment)
		l.wantMoney(homeMoney{owed: 20_000})
	})
}
