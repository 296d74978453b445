package journey

import (
	"testing"

	"gongdi/api/apitest"
	"gongdi/internal/store"
)

const oddShare = 37_254_90

// eachOddShares has two homes sign for 37,254.90 yuan each.
func eachOddShares(t *testing.T, test func(t *testing.T, l *liftAccount)) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		l := newPlannedLift(h, 1, 1)
		terms := withFields(l.fixedTerms(1, 1), fields{"cost_fen": 2 * oddShare})
		l.plan = l.Post(l.clerk, lifts, terms).Want(201).Text("id")
		l.votes(l.plan, l.owners, func(motion apitest.Answer) {
			l.Put(l.clerk, l.at("/motion"), fields{"motion_id": motion.Text("id")}).Want(204)
		})
		l.signShare(0, 1)
		l.signShare(1, 1)
		test(t, l)
		l.sound()
	})
}

func (m *money) enterAboveShare(pledge string, fen int) apitest.Answer {
	body := m.entry(fen, store.NewID())
	body["source"] = "cash"
	body["above_share"] = true
	return m.Post(m.clerk, pledges+"/"+pledge+"/receipts", body)
}

func (l *liftAccount) wantPaidAndClaim(i int, paid, claim float64) {
	l.T.Helper()
	row := l.Get(l.clerk, l.at("/page")).Want(200)
	pledge := l.Get(l.clerk, pledges+"/"+l.pledges[i]).Want(200)
	if row.Number("homes", i, "paid_fen") != paid || row.Number("homes", i, "refund_claim_fen") != claim ||
		pledge.Number("refund_due_fen") != claim {
		l.T.Errorf("want %v paid and a claim of %v: %v, %s", paid, claim, row.At("homes", i), pledge.Raw)
	}
}

func (l *liftAccount) refundFen(i, fen int) apitest.Answer {
	return l.Post(l.clerk, pledges+"/"+l.pledges[i]+"/refunds", withFields(l.entry(fen, store.NewID()), fields{"source": "cash"}))
}

func TestARoundedUpShareIsAClaimButNoTaskBeforeTheSettlement(t *testing.T) {
	eachOddShares(t, func(_ *testing.T, l *liftAccount) {
		first := l.pledges[0]
		l.enter(first, "receipts", "cash", 37_255).Code(409, "above_pledge")
		entered := l.enterAboveShare(first, 37_255_00).Want(201).Has("比应出多 0.10 元")
		l.Post(l.clerk, staffAPI+"receipts/"+entered.Text("id")+"/check", nil).Code(403, "own_voucher")
		l.check(entered).Want(200)
		l.wantPaidAndClaim(0, 37_255_00, 10)

		l.check(l.enterAboveShare(l.pledges[1], oddShare+60_00).Want(201)).Want(200)
		l.check(l.enterAboveShare(l.pledges[1], 40_00).Want(201)).Want(200)
		l.wantPaidAndClaim(1, oddShare+100_00, 100_00)
		l.wantDunned(0, 0)
		l.wantTasks()
		l.Get(l.clerk, l.at("/way")).Want(200).Lacks("pay_refunds")
		l.Get(l.owners[1], "/api/v1/me/home").Want(200).Lacks("collect_refund")

		l.spend("cash", 74_000)
		l.settle(0)
		l.wantPaidAndClaim(0, 37_255_00, 255_00)
		l.wantPaidAndClaim(1, oddShare+100_00, 354_90)
		for i, fen := range []int{255_00, 354_90} {
			l.check(l.refundFen(i, fen).Want(201)).Want(200)
		}
		l.wantClosed()
	})
}

func TestAnySumAboveAShareIsBookedAndItsRefundIsATask(t *testing.T) {
	eachOddShares(t, func(_ *testing.T, l *liftAccount) {
		l.check(l.enterAboveShare(l.pledges[0], oddShare+100_01).Want(201)).Want(200)
		l.wantPaidAndClaim(0, oddShare+100_01, 100_01)
		l.wantDunned(0)
		l.wantNext("payment", "pay_refunds", true)
		l.Get(l.owners[0], "/api/v1/me/home").Has("电梯的钱交多了，该退给您家100.01元")
		l.check(l.refundFen(0, 100_01).Want(201)).Want(200)
		l.wantPaidAndClaim(0, oddShare, 0)
		l.Get(l.clerk, l.at("/way")).Want(200).Lacks("pay_refunds")
		l.Get(l.owners[0], "/api/v1/me/home").Lacks("collect_refund")
	})
}

func TestNoMoreThanAnExcessIsRefundedBeforeDuringOrAfterItsCheck(t *testing.T) {
	eachOddShares(t, func(_ *testing.T, l *liftAccount) {
		l.check(l.enterAboveShare(l.pledges[0], oddShare+500_00).Want(201)).Want(200)
		l.refundFen(0, 5000_00).Code(409, "above_refund_due")
		first := l.refundFen(0, 300_00).Want(201)
		l.refundFen(0, 300_00).Code(409, "above_refund_due")
		rest := l.refundFen(0, 200_00).Want(201)
		l.refundFen(0, 1).Code(409, "above_refund_due")
		l.check(first).Want(200)
		l.check(rest).Want(200)
		l.refundFen(0, 500_00).Code(409, "above_refund_due").Has("已经退还了 500.00 元")
		l.wantPaidAndClaim(0, oddShare, 0)
	})
}

// Without the second payment this is a lift that is given up with 60,000 spent, and whose third home never paid.
func TestWhatWasPaidTwiceGoesBackBeforeOtherClaims(t *testing.T) {
	t.Parallel()
	eachLiftAccount(t, func(_ *testing.T, signed func(shares ...int) *liftAccount) {
		for _, isRefundedEarly := range []bool{false, true} {
			l := signed(threeShares...)
			l.pay(60_000, 90_000)
			l.check(l.enterAboveShare(l.pledges[0], 60_000_00).Want(201)).Want(200)
			l.spend("cash", 60_000)
			excess := 60_000
			if isRefundedEarly {
				l.pay(-60_000)
				excess = 0
			}
			l.giveUp()
			l.wantRefundsDue(excess+36_000, 54_000, 0)
			l.settle(0, -excess-48_000, -72_000, 30_000)
			l.wantRefundsDue(excess+36_000, 54_000, 0)
			l.pay(-excess - 36_000)
			l.wantRefundsDue(0, 54_000, 0)
			l.sound()
		}
	})
}

func TestAnExcessGoesBackBeforeUnpaidBillsAsFarAsTheAccountHoldsIt(t *testing.T) {
	t.Parallel()
	eachLiftAccount(t, func(_ *testing.T, signed func(shares ...int) *liftAccount) {
		l := signed(threeShares...)
		l.pay(60_000, 90_000, 150_000)
		l.spend("cash", 300_000)
		l.settle(20_000, 4_000, 6_000, 10_000)
		l.check(l.enterAboveShare(l.pledges[0], 9_000_00).Want(201)).Want(200)
		l.wantRefundsDue(5_000, 0, 0)
		l.enterExpense("?dry_run=true", 6_000).Has("应退给出资人的 2,000.00 元")
		l.spend("cash", 6_000)
		l.wantRefundsDue(3_000, 0, 0)
		l.wantTasks() // The settlement stands.
	})
}

func TestAnExcessBearsNoneOfTheCostWithoutAnAgreement(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(_ *testing.T, h *apitest.App) {
		l := newPlannedLift(h, threeShares...)
		for i := range 2 {
			l.pledges = append(l.pledges, l.pledge(i, nil).Want(200).Text("id")) // 5,000 each
		}
		l.pay(5_000, 5_000)
		l.check(l.enterAboveShare(l.pledges[0], 5_000_00).Want(201)).Want(200)
		l.spend("cash", 4_000)
		l.giveUp()
		l.settle(0, -8_000, -3_000)
	})
}

func TestAnExcessPaysTheShareWhenTheFirstPaymentIsUndone(t *testing.T) {
	t.Parallel()
	eachLiftAccount(t, func(_ *testing.T, signed func(shares ...int) *liftAccount) {
		for _, verb := range []string{"reject", "reverse"} {
			l := signed(threeShares...)
			first := l.enter(l.pledges[0], "receipts", "cash", 60_000).Want(201)
			l.check(l.enterAboveShare(l.pledges[0], 60_000_00).Want(201)).Want(200)
			undo := staffAPI + "receipts/" + first.Text("id") + "/" + verb
			if verb == "reverse" {
				l.check(first).Want(200)
				l.check(l.Post(l.clerk, undo, fields{"reason": "记错了"}).Want(200)).Want(200)
			} else {
				l.Post(l.clerk, undo, fields{"reason": "记错了"}).Want(200)
			}
			l.pay(0, 90_000)
			l.spend("cash", 60_000)
			l.giveUp()
			l.wantRefundsDue(36_000, 54_000, 0)
		}
	})
}

func TestWhatWasRoundedUpGoesBackWhenALiftIsGivenUp(t *testing.T) {
	eachOddShares(t, func(_ *testing.T, l *liftAccount) {
		l.check(l.enterAboveShare(l.pledges[0], 37_255_00).Want(201)).Want(200)
		l.giveUp()
		l.wantRefundsDue(37_255, 0)
		l.enter(l.pledges[1], "receipts", "cash", 500).Code(409, "pledge_over")
		l.check(l.enterAboveShare(l.pledges[1], 500_00).Want(201)).Want(200) // It was under way.
		l.wantRefundsDue(37_255, 500)
	})
}

func TestASettledBalanceCanBeRoundedUp(t *testing.T) {
	eachOddShares(t, func(_ *testing.T, l *liftAccount) {
		l.pay(37_000, 37_000)
		l.spend("cash", 74_000)
		l.settle(501)
		l.enter(l.pledges[0], "receipts", "cash", 251).Code(409, "above_pledge")
		l.check(l.enterAboveShare(l.pledges[0], 251_00).Want(201)).Want(200)
		l.check(l.enterAboveShare(l.pledges[1], 250_50).Want(201)).Want(200)
		l.wantPaidAndClaim(0, 37_251_00, 50)
	})
}

func TestTransfersAboveAShareAreEnteredFromTheBanksList(t *testing.T) {
	eachOddShares(t, func(t *testing.T, l *liftAccount) {
		code := l.Get(l.clerk, pledges+"/"+l.pledges[0]).Text("remit_code")
		enter := func(row []any, pledge string) apitest.Answer {
			list := l.Upload(l.clerk, bankLists, "bank.xlsx", workbook(t, bankHeads, row)).Want(201).Has(`"may_exceed":true`)
			wantAt(t, list, pledge, "items", 0, "candidates", 0, "pledge_id")
			book := bankLists + "/" + list.Text("id") + "/book"
			choice := object{"row": 2, "pledge_id": pledge, "above_share": true}
			receipt := l.Post(l.clerk, book, object{"rows": []object{choice}}).Want(200).Text("entered", 0, "receipt_id")
			l.Post(l.colleague, staffAPI+"receipts/"+receipt+"/check", nil).Want(200)
			return list
		}
		list := l.Upload(l.clerk, bankLists, "bank.xlsx", workbook(t, bankHeads,
			[]any{l.day, "37,500.00", "", "测试甲", code, "20260501000001"})).Want(201)
		l.Post(l.clerk, bankLists+"/"+list.Text("id")+"/book", chosen(2, l.pledges[0])).Code(409, "nothing_entered").Has("above_pledge")
		enter([]any{l.day, "37,500.00", "", "测试甲", code, "20260501000001"}, l.pledges[0]).Has(`"proposed_pledge_id":"` + l.pledges[0])
		l.wantPaidAndClaim(0, 37_500_00, 245_10)

		enter([]any{l.day, "37,254.90", "", "测试乙", "", "20260501000002"}, l.pledges[1])
		enter([]any{l.day, "37,254.90", "", "测试乙", "", "20260501000003"}, l.pledges[1]).Lacks("proposed_pledge_id")
		l.wantPaidAndClaim(1, 2*oddShare, oddShare)
		wantAt(t, l.ledger(), float64(37_500_00+2*oddShare), "balances", "cash")
		wantAt(t, l.Get(l.clerk, staffAPI+"bank-candidates?q=1-1-201"), l.pledges[1], "items", 0, "pledge_id")
	})
}

func TestOnlyAHomesShareCanBeExceededAndTheExcessGoesBackAsCash(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(_ *testing.T, h *apitest.App) {
		l := newPlannedLift(h, threeShares...)
		firm := l.entered("lift", l.plan, object{"type": "social_capital", "name": "测试公司"}, "cash", 100_00).Want(201)
		l.enterAboveShare(firm.Text("id"), 100_01).Code(409, "above_pledge")

		advanced := l.pledge(0, object{"sources": []any{source("hpf", 60_000_00)}}).Want(200).Text("id")
		l.check(l.enter(advanced, "receipts", "hpf", 60_000).Want(201)).Want(200)
		l.Post(l.clerk, pledges+"/"+advanced+"/receipts", withFields(l.entry(1, "多"), fields{"source": "hpf", "above_share": true})).
			Code(409, "above_pledge")
		l.check(l.enterAboveShare(advanced, 500_00).Want(201)).Want(200)
		l.Get(l.clerk, pledges+"/"+advanced).Has(`{"source":"hpf","amount_fen":6000000,"received_fen":6000000,"refunded_fen":0,"in_kind_fen":0}`,
			`{"source":"cash","amount_fen":0,"received_fen":50000,"refunded_fen":0,"in_kind_fen":0,"refund_due_fen":50000}`)
	})
}

func TestAJoinersMoneyGoesBackBesideAnExcess(t *testing.T) {
	t.Parallel()
	eachFiveHomes(t, func(_ *testing.T, f *fiveHomes) {
		f.agreeAndPay()
		first := f.Get(f.owners[0], "/api/v1/pledges").Text("items", 0, "id")
		extra := f.enterAboveShare(first, 50_00).Want(201).Text("id")
		f.Post(f.colleague, staffAPI+"receipts/"+extra+"/check", nil).Want(200)
		f.revise(f.terms(6, nil))
		f.confirmRevision().Want(200)
		f.sign(5)
		f.pay(50_000_00, 5)
		f.wantPledge(0, "received", 50_000_00, 10_050_00)
		for i := 1; i < 5; i++ {
			f.wantPledge(i, "received", 50_000_00, 10_000_00)
		}
	})
}
