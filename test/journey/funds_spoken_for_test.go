package journey

import (
	"testing"

	"gongdi/api/apitest"
	"gongdi/internal/store"
)

func (m *money) enterReversal(booked apitest.Answer) apitest.Answer {
	return m.Post(m.clerk, staffAPI+"receipts/"+booked.Text("id")+"/reverse", fields{"reason": "记错户"})
}

func (m *money) rejectVoucher(entered apitest.Answer) apitest.Answer {
	return m.Post(m.colleague, staffAPI+"receipts/"+entered.Text("id")+"/reject", fields{"reason": "有误"})
}

// bookOnWrongDoor books 20,000 yuan above the paid share of the first home.
func (l *liftAccount) bookOnWrongDoor() apitest.Answer {
	body := l.entry(20_000_00, "收-7")
	body["above_share"] = true
	return l.check(l.Post(l.clerk, pledges+"/"+l.pledges[0]+"/receipts", body).Want(201)).Want(200)
}

func (l *liftAccount) trySpending(source string, yuan int) apitest.Answer {
	return l.Post(l.clerk, staffAPI+"expenses", fields{"purpose": l.purpose(), "source": source,
		"amount_fen": yuan * 100, "paid_on": l.day, "reference": store.NewID(), "note": "工程款"})
}

func (l *liftAccount) wantCash(booked, payable float64) {
	l.T.Helper()
	if got := l.ledger(); got.Number("balances", "cash") != booked*100 || got.Number("payable", "cash") != payable*100 {
		l.T.Fatalf("want %v booked and %v payable: %v, %v", booked, payable, got.At("balances"), got.At("payable"))
	}
}

func TestAReceiptThatIsBeingReversedIsNoRefund(t *testing.T) {
	t.Parallel()
	eachLiftAccount(t, func(t *testing.T, signed func(...int) *liftAccount) {
		l := signed(threeShares...)
		l.pay(60_000, 70_000)
		wrong := l.bookOnWrongDoor()
		l.wantRefundsDue(20_000)
		reversal := l.enterReversal(wrong).Want(200)
		l.wantMoney(homeMoney{}, homeMoney{owed: 20_000}, homeMoney{owed: 150_000})
		l.Get(l.owners[0], "/api/v1/me/home").Want(200).Lacks("collect_refund")
		l.Get(l.owners[0], "/api/v1/pledges").Has(`"reversing_fen":2000000`)
		l.enter(l.pledges[0], "refunds", "cash", 20_000).Code(409, "above_refund_due").Has("冲销")
		l.ledger().Has(`"reversing":true`)
		l.enterReversal(wrong).Code(409, "receipt_known").Has("冲销已经登记")
		l.wantCash(150_000, 130_000)
		l.rejectVoucher(reversal).Want(200)
		l.wantRefundsDue(20_000)
		l.ledger().Lacks(`"reversing":true`)

		// The refund is entered first, and is checked before and after the reversal.
		refund := l.enter(l.pledges[0], "refunds", "cash", 20_000).Want(201)
		reversal = l.enterReversal(wrong).Want(200)
		l.check(refund).Code(409, "above_refund_due")
		l.check(reversal).Want(200)
		l.check(refund).Code(409, "above_refund_due").Has("冲销")
		l.rejectVoucher(refund).Want(200)
		l.enter(l.pledges[0], "refunds", "cash", 20_000).Code(409, "above_refund_due") // from a page that stayed open
		l.wantCash(130_000, 130_000)
		l.sound()
	})
}

func TestAnExpenseThatAwaitsItsCheckIsNotRefunded(t *testing.T) {
	t.Parallel()
	eachLiftAccount(t, func(t *testing.T, signed func(...int) *liftAccount) {
		for _, isExpenseFirst := range []bool{true, false} {
			l := signed(threeShares...)
			l.pay(threeShares...)
			expense := l.trySpending("cash", 60_000).Want(201)
			l.giveUp()
			l.wantMoney(homeMoney{claim: 48_000, due: 48_000}, homeMoney{claim: 72_000, due: 72_000},
				homeMoney{claim: 120_000, due: 120_000})
			l.Get(l.owners[0], "/api/v1/me/home").Has("估计退您家")
			l.Get(l.clerk, l.at("/settlements")).Has(`"held_fen":30000000`, `"payable_fen":24000000`)
			l.enter(l.pledges[0], "refunds", "cash", 60_000).Code(409, "above_refund_due").Has("待复核")
			var waiting []apitest.Answer
			for i, yuan := range []int{48_000, 72_000, 120_000} {
				waiting = append(waiting, l.enter(l.pledges[i], "refunds", "cash", yuan).Want(201))
			}
			l.wantRefundsDue(0, 0, 0)
			l.trySpending("cash", 1).Code(409, "above_assets").Has("待复核")
			if isExpenseFirst {
				waiting = append([]apitest.Answer{expense}, waiting...)
			} else {
				waiting = append(waiting, expense)
			}
			for _, voucher := range waiting {
				l.check(voucher).Want(200)
			}
			l.wantClosed()
		}

		l := signed(threeShares...) // The refund is entered before the expense.
		l.pay(threeShares...)
		l.giveUp()
		refund := l.enter(l.pledges[0], "refunds", "cash", 60_000).Want(201)
		l.trySpending("cash", 240_001).Code(409, "above_assets").Has(`"at_most_fen":24000000`)
		expense := l.trySpending("cash", 60_000).Want(201).Has("takes_from_refunds")
		l.check(refund).Code(409, "above_refund_due").Has(`"at_most_fen":4800000`)
		l.wantRefundsDue(0, 67_500, 112_500)
		l.rejectVoucher(expense).Want(200)
		l.check(refund).Want(200)
		l.wantRefundsDue(0, 90_000, 150_000)
	})
}

func TestAWaitingExpenseLowersTheRefundOfTheSourceThatPaysIt(t *testing.T) {
	t.Parallel()
	eachLiftAccount(t, func(t *testing.T, signed func(...int) *liftAccount) {
		l := signed(threeShares...)
		l.pay(threeShares...)
		l.spend("cash", 60_000)
		treasury, _ := l.subsidize(50_000)
		l.trySpending("fiscal", 10_000).Want(201)
		l.giveUp()
		l.wantRefundsDue(48_000, 72_000, 120_000)
		l.Get(l.clerk, pledges+"/"+treasury).Has(`"refund_due_fen":4000000`)
	})
}

func TestWaitingIncomeAddsNothing(t *testing.T) {
	t.Parallel()
	eachLiftAccount(t, func(t *testing.T, signed func(...int) *liftAccount) {
		l := signed(threeShares...)
		l.pay(60_000)
		spent := l.check(l.trySpending("cash", 40_000).Want(201)).Want(200)
		l.enter(l.pledges[1], "receipts", "cash", 90_000).Want(201)
		reversal := l.enterReversal(spent).Want(200)
		l.wantCash(20_000, 20_000)
		l.trySpending("cash", 20_001).Code(409, "above_assets")
		last := l.trySpending("cash", 20_000).Want(201)
		l.trySpending("cash", 1).Code(409, "above_assets")
		l.check(last).Want(200)
		l.check(reversal).Want(200)
		l.wantCash(40_000, 40_000)
	})
}

func TestAWaitingExpenseFirstUsesTheReserveForBills(t *testing.T) {
	t.Parallel()
	eachLiftAccount(t, func(t *testing.T, signed func(...int) *liftAccount) {
		l := signed(threeShares...)
		l.pay(threeShares...)
		l.spend("cash", 250_000)
		l.settle(20_000, -6_000, -9_000, -15_000)
		bill := l.trySpending("cash", 20_000).Want(201).Lacks("takes_from_refunds")
		l.wantRefundsDue(6_000, 9_000, 15_000)
		more := l.trySpending("cash", 10_000).Want(201).Has("takes_from_refunds")
		l.wantMoney(homeMoney{claim: 6_000, due: 4_000}, homeMoney{claim: 9_000, due: 6_000},
			homeMoney{claim: 15_000, due: 10_000})
		l.rejectVoucher(more).Want(200)
		l.pay(-6_000, -9_000, -15_000)
		l.check(bill).Want(200)
		l.wantClosed()
	})
}

// A settlement has moved the subsidy's surplus to cash. An expense and a refund then both draw on cash.
func TestAnExpenseAndARefundOfOneSourceAreBookedInEitherOrder(t *testing.T) {
	t.Parallel()
	eachLiftAccount(t, func(t *testing.T, signed func(...int) *liftAccount) {
		for _, first := range []int{0, 1} {
			l := signed(threeShares...)
			l.pay(threeShares...)
			l.spend("cash", 300_000)
			l.subsidize(50_000)
			l.settle(20_000, -6_000, -9_000, -15_000)
			waiting := []apitest.Answer{l.trySpending("cash", 20_000).Want(201),
				l.enter(l.pledges[2], "refunds", "cash", 15_000).Want(201)}
			l.trySpending("fiscal", 15_001).Code(409, "above_assets")
			l.check(waiting[first]).Want(200)
			l.check(waiting[1-first]).Want(200)
			l.pay(-6_000, -9_000)
			l.wantClosed()
		}
	})
}

func TestNoSettlementIsConfirmedWhileAVoucherWaits(t *testing.T) {
	t.Parallel()
	eachLiftAccount(t, func(t *testing.T, signed func(...int) *liftAccount) {
		l := signed(threeShares...)
		l.pay(60_000, 90_000)
		spent := l.check(l.trySpending("cash", 60_000).Want(201)).Want(200)
		confirm := l.at("/settlements/" + l.propose(0).Want(201).Text("id") + "/confirm")
		for _, enter := range []func() apitest.Answer{
			func() apitest.Answer { return l.trySpending("cash", 1) },
			func() apitest.Answer { return l.enter(l.pledges[2], "receipts", "cash", 1) },
			func() apitest.Answer { return l.enter(l.pledges[0], "refunds", "cash", 1) },
			func() apitest.Answer { return l.enterReversal(spent) },
		} {
			voucher := enter()
			l.Post(l.colleague, confirm, nil).Code(409, "settlement_vouchers_wait")
			l.rejectVoucher(voucher).Want(200)
		}
		l.Post(l.colleague, confirm, nil).Want(200)
	})
}

func TestACollectionsWaitingVouchersAreSpokenFor(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		c.start(nil)
		c.check(c.pay(0, 1200_00, "cash")).Want(200)
		wrong := c.check(c.pay(0, 1571_00, "cash")).Want(200)
		c.wantBoth("refund_due_fen", 1571_00, 0, 0, 0)
		reversal := c.enterReversal(wrong).Want(200)
		c.wantBoth("refund_claim_fen", 0, 0, 0, 0)
		c.wantBoth("refund_due_fen", 0, 0, 0, 0)
		c.onPhone(0).Has(`"reversing_fen":157100`)
		c.payBack(0, 1571_00, "cash").Code(409, "above_collection_refund").Has("冲销")
		c.payBill(1200_01, c.id).Code(409, "above_assets")
		c.change("close").Code(409, "collection_vouchers_wait")
		c.rejectVoucher(reversal).Want(200)

		refund := c.payBack(0, 1000_00, "cash").Want(201)
		reversal = c.enterReversal(wrong).Want(200)
		c.check(refund).Code(409, "above_collection_refund")
		c.check(reversal).Want(200)
		c.check(refund).Code(409, "above_collection_refund")
		c.rejectVoucher(refund).Want(200)

		c.check(c.pay(2, 1900_00, "cash")).Want(200)
		c.check(c.payBack(2, 100_00, "cash")).Want(200)
		c.payBack(2, 100_00, "cash").Code(409, "above_collection_refund").Has("不要重复退款")

		bill := c.payBill(300_00, "").Want(201)
		c.change("close").Code(409, "collection_vouchers_wait")
		undone := c.enterReversal(c.check(bill).Want(200)).Want(200)
		c.change("close").Code(409, "collection_vouchers_wait")
		c.rejectVoucher(undone).Want(200)
		c.change("close").Want(200)
		c.wantBoth("refund_due_fen", 1080_00, 0, 1620_00, 0)
	})
}

func TestAReversalLeavesACollectionEnoughForItsWaitingExpense(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		c.start(nil)
		gift := c.entered("estate", c.estateID, object{"type": "household", "property_id": c.flats[1]}, "cash", 5000_00).
			Want(201).Text("id")
		c.receive(gift, 5000_00, "捐")
		wrong := c.check(c.pay(0, 1200_00, "cash")).Want(200)
		bill := c.payBill(1000_00, c.id).Want(201)
		reversal := c.enterReversal(wrong).Want(200)
		right := c.pay(2, 1200_00, "cash").Want(201)
		c.check(reversal).Code(409, "collection_money_short")
		c.check(bill).Code(409, "collection_money_short")
		for _, voucher := range []apitest.Answer{right, reversal, bill} {
			c.check(voucher).Want(200)
		}
		c.Post(c.clerk, pledges+"/"+gift+"/refunds", c.entry(3000_00, "退1")).Want(201)
		c.Post(c.clerk, pledges+"/"+gift+"/refunds", c.entry(2000_01, "退2")).Code(409, "above_received").Has("待复核")
	})
}

func TestTheRightPaymentIsEnteredWhileTheWrongOneIsBeingReversed(t *testing.T) {
	t.Parallel()
	eachLiftAccount(t, func(t *testing.T, signed func(...int) *liftAccount) {
		l := signed(threeShares...)
		enter := func(yuan int) apitest.Answer {
			return l.Post(l.clerk, pledges+"/"+l.pledges[0]+"/receipts", l.entry(yuan*100, "收-1"))
		}
		wrong := l.check(enter(60_000).Want(201)).Want(200)
		enter(6_000).Code(409, "receipt_known")
		reversal := l.enterReversal(wrong).Want(200)
		right := enter(6_000).Want(201).Lacks("above_open")
		enter(6_000).Code(409, "receipt_known")
		l.rejectVoucher(reversal).Code(409, "receipt_entered_again")
		l.rejectVoucher(right).Want(200)
		l.rejectVoucher(reversal).Want(200)
		enter(6_000).Code(409, "receipt_known") // The number is the first receipt's again.

		reversal = l.enterReversal(wrong).Want(200)
		l.check(enter(60_000).Want(201).Lacks("possible_duplicate")).Want(200)
		l.wantRefundsDue(0)
		l.check(reversal).Want(200)
		l.wantMoney(homeMoney{}, homeMoney{owed: 90_000}, homeMoney{owed: 150_000})

		row := []any{l.day, 90_000, nil, "测试乙", "电梯", "B2027000000001"}
		list := l.Upload(l.clerk, bankLists, "bank.xlsx", workbook(t, bankHeads, row)).Want(201).Text("id")
		book := func(home int) apitest.Answer {
			return l.Post(l.clerk, bankLists+"/"+list+"/book", chosen(2, l.pledges[home]))
		}
		receipt := staffAPI + "receipts/" + book(2).Want(200).Text("entered", 0, "receipt_id")
		reversal = l.enterReversal(l.Post(l.colleague, receipt+"/check", nil).Want(200)).Want(200)
		book(1).Want(200)
		l.rejectVoucher(reversal).Code(409, "receipt_entered_again")
		l.check(reversal).Want(200)
	})
}

func TestAReversalIsNotRejectedOnceItsPaymentStandsAgain(t *testing.T) {
	t.Parallel()
	eachLiftAccount(t, func(t *testing.T, signed func(...int) *liftAccount) {
		l := signed(threeShares...)
		enter := func(home, yuan int, number string) apitest.Answer {
			return l.Post(l.clerk, pledges+"/"+l.pledges[home]+"/receipts", l.entry(yuan*100, number)).Want(201)
		}
		reversal := l.enterReversal(l.check(enter(0, 60_000, "收-1")).Want(200)).Want(200)
		renumbered := enter(0, 60_000, "收-2")
		l.rejectVoucher(reversal).Code(409, "receipt_entered_again")
		l.rejectVoucher(renumbered).Want(200)
		onOtherDoor := enter(1, 60_000, "收-1")
		l.rejectVoucher(reversal).Code(409, "receipt_entered_again")
		l.rejectVoucher(onOtherDoor).Want(200)
		l.rejectVoucher(reversal).Want(200)

		// Neither an earlier payment under the same number nor a further instalment takes its place.
		l.check(enter(1, 20_000, "批量")).Want(200)
		reversal = l.enterReversal(l.check(enter(2, 20_000, "批量")).Want(200)).Want(200)
		l.check(enter(2, 30_000, "收-3")).Want(200)
		l.rejectVoucher(reversal).Want(200)
		l.wantCash(130_000, 130_000)
	})
}

func TestARefundedReceiptIsNotReversedOnTheNeighboursMoney(t *testing.T) {
	t.Parallel()
	eachLiftAccount(t, func(t *testing.T, signed func(...int) *liftAccount) {
		l := signed(threeShares...)
		l.pay(60_000)
		paid := l.check(l.enter(l.pledges[1], "receipts", "cash", 20_000).Want(201)).Want(200)
		l.check(l.enter(l.pledges[1], "refunds", "cash", 20_000).Want(201)).Want(200)
		l.check(l.enterReversal(paid).Want(200)).Code(409, "above_received")
	})
}

func TestAReversalOfAnotherSourceStopsACollectionsRefund(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		c.start(nil)
		c.check(c.pay(0, 1200_00, "cash")).Want(200)
		wrong := c.check(c.pay(0, 1200_00, "hpf")).Want(200)
		refund := c.payBack(0, 1200_00, "cash").Want(201)
		reversal := c.enterReversal(wrong).Want(200)
		c.check(refund).Code(409, "above_collection_refund")
		c.check(reversal).Want(200)
		c.check(refund).Code(409, "above_collection_refund")
	})
}

func TestAGiftsRefundIsOfferedOnlyAsFarAsTheEstateCanPayIt(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		id := c.entered("estate", c.estateID, object{"type": "household", "property_id": c.flats[1]}, "cash", 10_000_00).
			Want(201).Text("id")
		gift := pledges + "/" + id
		receipt := c.Post(c.clerk, gift+"/receipts", c.entry(10_000_00, "捐")).Want(201)
		c.Post(c.clerk, gift+"/withdraw", object{}).Want(200)
		c.check(receipt).Want(200)
		bill := c.payBill(6000_00, "").Want(201)
		c.Get(c.clerk, gift).Has(`"refund_due_fen":400000`, `"refund_claim_fen":1000000`)
		c.rejectVoucher(bill).Want(200)
		c.Get(c.clerk, gift).Has(`"refund_due_fen":1000000`).Lacks("refund_claim_fen")
	})
}
