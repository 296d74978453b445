package journey

import (
	"errors"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"gongdi/api/apitest"
	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/funds/fundstest"
	"gongdi/service/funds/settlement"
)

func TestASettledSurplusGoesBackAndIsNoDebt(t *testing.T) {
	t.Parallel()
	eachLiftAccount(t, func(t *testing.T, signed func(...int) *liftAccount) {
		l := signed(threeShares...)
		l.propose(0).Code(409, "nothing_to_settle")
		l.pay(threeShares...)
		stale := l.at("/settlements/" + l.propose(0).Want(201).Text("id"))
		l.wantLeftToOthers(l.clerk, "lift_settlements")
		l.wantRefundsDue(0, 0, 0)
		l.Post(l.clerk, stale+"/confirm", nil).Code(403, "own_settlement")
		l.spend("cash", 270_000)
		l.Post(l.colleague, stale+"/confirm", map[string]any{"reason": "核对"}).Code(409, "ledger_changed")
		l.Do("DELETE", l.colleague, stale, nil).Want(204)
		if all := l.Get(l.clerk, l.at("/settlements")).Want(200); all.Number("unpaid_fen") != 3_000_000 || all.Number("total") != 0 {
			t.Errorf("%s", all.Raw)
		}
		if p := l.Get(l.clerk, l.at("/settlement-preview?unpaid_fen=1")).Want(200); p.Number("burden_fen") != 27_000_001 {
			t.Errorf("%s", p.Raw)
		}
		one := l.at("/settlements/" + l.settle(0, -6_000, -9_000, -15_000))
		l.Post(l.colleague, one+"/confirm", nil).Code(409, "settlement_confirmed")
		l.wantTold(0, "应退6,000.00元")
		l.enter(l.pledges[0], "refunds", "cash", 6_001).Code(409, "above_refund_due")
		l.pay(-6_000, -9_000, -15_000)
		l.enter(l.pledges[0], "receipts", "cash", 1).Code(409, "above_pledge")
		l.wantClosed()
		l.wantTasks()
		if l.readLiftPart(l.plan, "agreement").At("in_force") != true || l.ledger().Number("overview", "pledged_fen") != 27_000_000 {
			t.Errorf("the agreement fell, or money seems missing: %s", l.ledger().Raw)
		}
		if words := printedWords(t, l.Get(l.clerk, one+"/sheet.pdf")); !strings.Contains(words, "10160,000.0054,000.0060,000.006,000.00") {
			t.Error(words)
		}
		if words := printedWords(t, l.Get(l.clerk, pledges+"/"+l.pledges[0]+"/certificate.pdf")); !strings.Contains(words, "分摊额：54,000.00") {
			t.Error(words)
		}

		l = signed(sixOf(50_000)...) // refunded before it was settled
		l.pay(sixOf(50_000)...)
		l.spend("cash", 270_000)
		l.pay(sixOf(-5_000)...)
		l.settle(0, sixOf(0)...)
		l.wantClosed()

		l = signed(sixOf(50_000)...) // revised instead
		l.pay(sixOf(50_000)...)
		l.spend("cash", 270_000)
		l.revise(sixOf(45_000)...)
		l.wantRefundsDue(sixOf(5_000)...)
		l.enter(l.pledges[0], "refunds", "cash", 5_001).Code(409, "above_refund_due")
		l.settle(0, sixOf(-5_000)...)
		l.pay(sixOf(-5_000)...)
		l.wantClosed()
	})
}

func TestASettledOverrunIsOwedOnlyOnceAccepted(t *testing.T) {
	t.Parallel()
	eachLiftAccount(t, func(t *testing.T, signed func(...int) *liftAccount) {
		l := signed(threeShares...)
		l.pay(threeShares...)
		l.spend("cash", 300_000)
		id := l.settle(20_000, 4_000, 6_000, 10_000)
		l.wantDunned(0, 0, 0)
		l.wantReminded(0)
		accept := func(token string, part int) apitest.Answer {
			return l.Post(token, "/api/v1/pledges/"+l.pledges[0]+"/top-up", map[string]any{"settlement_id": id, "part_fen": part})
		}
		accept(l.owners[1], 6_400_000).Want(404)
		accept(l.owners[0], 6_300_000).Code(409, "top_up_changed")
		accept(l.owners[0], 6_400_000).Want(204)
		accept(l.owners[0], 6_400_000).Want(204)
		paper, scan := pledges+"/"+l.pledges[1]+"/top-up", l.paperPicture(t)
		l.Post(l.clerk, paper, map[string]any{"settlement_id": id, "part_fen": 9_600_000, "signed_on": l.day,
			"file_ids": []string{scan}}).Want(204)
		l.wantMessage(l.owners[1], "money_entered", "多出6,000.00元", denialAdvice)
		l.wantDunned(4_000, 6_000, 0)
		l.wantReminded(2)

		l.settle(40_000, 8_000, 12_000, 20_000)
		l.wantDunned(4_000, 6_000, 0)
		l.Get(l.colleague, paper+"/files/"+scan).Want(200)
		l.Post(l.clerk, paper+"/revoke", map[string]any{"reason": "登错了"}).Want(204)
		l.wantDunned(4_000, 0, 0)
		l.settle(0, 0, 0, 0)
		l.settle(20_000, 4_000, 6_000, 10_000)
		l.wantDunned(0, 0, 0) // the earlier yes ended with its request
		l.pay(4_000, 6_000, 10_000)
		l.spend("cash", 20_000)
		l.wantClosed()
		l.wantTasks()
	})
}

func TestALateSubsidyIsSettled(t *testing.T) {
	t.Parallel()
	eachLiftAccount(t, func(t *testing.T, signed func(...int) *liftAccount) {
		l := signed(threeShares...)
		l.pay(threeShares...)
		l.spend("cash", 300_000)
		l.settle(100_000, 20_000, 30_000, 50_000)
		l.pay(20_000, 30_000, 50_000)
		l.spend("cash", 100_000)
		treasury, typo := l.subsidize(90_000)
		l.wantTasks("lifts_unsettled")
		l.settle(0, -18_000, -27_000, -45_000)
		entered := l.enter(l.pledges[0], "refunds", "cash", 18_000).Want(201)
		reversal := l.Post(l.clerk, "/api/v1/staff/receipts/"+typo+"/reverse", map[string]any{"reason": "录错"}).Want(200)
		l.wantRefundsDue(0, 0, 0)
		l.check(entered).Code(409, "above_refund_due")
		l.check(reversal).Code(409, "above_assets").Has("18,000.00 元支出、退还或冲销待复核")
		l.rejectVoucher(entered).Want(200)
		l.check(reversal).Want(200)
		l.wantRefundsDue(0, 0, 0)
		l.receive(treasury, 8_000_000, "补贴")
		l.settle(0, -16_000, -24_000, -40_000)
		book := l.ledger()
		if book.Number("balances", "cash") != 8_000_000 || book.Number("overview", "out_fen") != 40_000_000 ||
			book.Number("overview", "in_fen") != 48_000_000 || book.Text("items", len(book.Items("items"))-1, "kind") != "transfer" {
			t.Errorf("%s", book.Raw)
		}
		l.pay(-16_000, -24_000, -40_000)
		l.wantClosed()
		l.wantTasks()
	})
}

func TestALiftThatIsGivenUpIsSettledEvenly(t *testing.T) {
	t.Parallel()
	eachLiftAccount(t, func(t *testing.T, signed func(...int) *liftAccount) {
		l := signed(threeShares...)
		l.pay(threeShares...)
		l.spend("cash", 60_000)
		treasury, _ := l.subsidize(50_000)
		l.spend("fiscal", 10_000)
		for range 2 {
			l.Post(l.colleague, l.at("/withdraw"), map[string]any{"reason": "点错了"}).Code(409, "second_person_needed")
		}
		l.wantTasks("lift_withdrawals")
		l.wantLeftToOthers(l.colleague, "lift_withdrawals")
		l.Do("DELETE", l.clerk, l.at("/withdrawal"), nil).Want(204)
		l.giveUp()
		l.wantTold(5, "管线迁不了")
		l.wantTasks("lifts_unsettled")
		l.wantRefundsDue(48_000, 72_000, 120_000)
		l.enter(l.pledges[0], "refunds", "cash", 60_000).Code(409, "above_refund_due")
		l.settle(0, -48_000, -72_000, -120_000)
		if all := l.Get(l.clerk, l.at("/settlements")); all.Number("current", "givers", 0, "refund_due_fen") != 4_000_000 {
			t.Errorf("%s", all.Raw)
		}
		l.enter(treasury, "refunds", "fiscal", 40_001).Code(409, "above_refund_due")
		l.check(l.enter(treasury, "refunds", "fiscal", 40_000).Want(201)).Want(200)
		l.pay(-48_000, -72_000, -120_000)
		l.wantClosed()
		l.wantTasks()

		for _, first := range [][]int{{-36_000, 0}, {0, -54_000}} {
			l = signed(threeShares...)
			l.pay(60_000, 90_000)
			l.spend("cash", 60_000)
			l.giveUp()
			l.wantDunned(0, 0, 0)
			l.pay(first...)
			l.wantRefundsDue(36_000+first[0], 54_000+first[1], 0)
			l.settle(0, -48_000-first[0], -72_000-first[1], 30_000)
			l.wantRefundsDue(36_000+first[0], 54_000+first[1], 0)
			l.wantDunned(0, 0, 30_000)
			l.wantReminded(1)
			l.pay(-36_000-first[0], -54_000-first[1], 30_000)
			l.pay(-12_000, -18_000)
			l.wantClosed()
		}
	})
}

func TestSettledMoneyGoesBackTheWayItCame(t *testing.T) {
	t.Parallel()
	eachLiftAccount(t, func(t *testing.T, signed func(...int) *liftAccount) {
		l := signed(threeShares...)
		l.Post(l.clerk, l.at("/withdraw"), map[string]any{"reason": "另选方案"}).Want(204)
		l.plan, l.pledges = l.Post(l.clerk, lifts, l.fixedTerms(threeShares...)).Want(201).Text("id"), nil
		l.fundVote("ordinary", "fund_use", "agree")
		fund := "/api/v1/staff/properties/" + l.home(0) + "/maintenance-fund"
		l.Put(l.clerk, fund, map[string]any{"balance_fen": 2_000_000, "as_of": l.day}).Want(200)
		for i, from := range []string{"maintenance_fund", "in_kind", "cash"} { // no agreement comes into force
			l.pledges = append(l.pledges, l.pledge(i, map[string]any{"sources": []any{source(from, 2_000_000)}}).Want(200).Text("id"))
			l.check(l.enter(l.pledges[i], "receipts", from, 20_000).Want(201)).Want(200)
		}
		l.spend("maintenance_fund", 20_000)
		l.giveUp()
		l.wantRefundsDue(10_000, 0, 10_000)
		l.settle(50_000, 0, 0, 0)
		l.settle(0, -10_000, 0, -10_000)
		l.enter(l.pledges[0], "refunds", "cash", 10_000).Want(422)
		l.enter(l.pledges[1], "refunds", "in_kind", 1).Code(409, "above_refund_due")
		l.check(l.enter(l.pledges[0], "refunds", "maintenance_fund", 10_000).Want(201)).Want(200)
		l.pay(0, 0, -10_000)
		l.wantClosed()
		if left := l.Get(l.clerk, fund).Number("balance_fen"); left != 1_000_000 {
			t.Errorf("the fund holds %v", left)
		}
	})
}

func TestANewcomerPaysBySettledBurdenOrSignedCost(t *testing.T) {
	t.Parallel()
	eachLiftAccount(t, func(t *testing.T, signed func(...int) *liftAccount) {
		for _, cost := range []int{300_000, 270_000} {
			l := signed(sixOf(60_000)[:5]...)
			l.pay(sixOf(60_000)[:5]...)
			if cost < 300_000 {
				l.spend("cash", cost)
				l.settle(0)
				l.pay(sixOf(-6_000)[:5]...)
			}
			l.revise(sixOf(50_000)...)
			l.wantDunned(sixOf(0)...)
			l.signShare(5, 2)
			l.wantDunned(0, 0, 0, 0, 0, cost/6)
			l.wantRefundsDue(sixOf(0)...)
			l.pay(0, 0, 0, 0, 0, cost/12)
			l.pay(-cost / 60)
			l.wantRefundsDue(0, cost/60, cost/60)
			l.pay(0, 0, 0, 0, 0, cost/12)
			l.pay(-cost/60, -cost/30, -cost/30, -cost/30, -cost/30)
			l.enter(l.pledges[0], "refunds", "cash", 1).Want(409)
			if cost == 300_000 {
				l.spend("cash", cost)
			}
			l.wantClosed()
		}
	})
}

func TestClerksWhoSettleAtOncePayOnce(t *testing.T) {
	t.Parallel()
	eachLiftAccount(t, func(t *testing.T, signed func(...int) *liftAccount) {
		l := signed(threeShares...)
		l.raceOn(t, []*store.DB{l.Funds.DB, l.Funds.DB, l.Funds.DB}, 3)
	})
}

func TestOnAClusterALiftIsSettledAndRefundedOnce(t *testing.T) {
	nodes := dbtest.Cluster(t)
	h := apitest.Open(t, nodes[0], nil)
	for _, node := range nodes {
		apitest.Check(t, node.UseVault(h.Funds.Vault))
	}
	newLiftAccount(h, threeShares...).raceOn(t, nodes, 15)
}

// raceOn has each node confirm a settlement, and enter and book each of its refunds, at the same time.
func (l *liftAccount) raceOn(t *testing.T, nodes []*store.DB, rounds int) {
	l.pay(threeShares...)
	l.spend("cash", 300_000)
	first := model.Caller{Kind: model.StaffSession, ID: store.NewID(), Role: model.RoleStreet, AreaCode: apitest.Street}
	second := first
	second.ID = store.NewID()
	once := func(do func(*settlement.Service) error) {
		t.Helper()
		var all sync.WaitGroup
		var done atomic.Int64
		for _, db := range nodes {
			s := *l.Funds
			s.DB = db
			all.Go(func() {
				var refusal *fault.Error
				if err := do(&settlement.Service{Service: &s}); err == nil {
					done.Add(1)
				} else if !errors.As(err, &refusal) || refusal.Kind != fault.Conflict {
					t.Error(err)
				}
			})
		}
		if all.Wait(); done.Load() != 1 {
			t.Fatalf("it was done %d times", done.Load())
		}
	}
	for range rounds {
		l.subsidize(3_000)
		row, err := l.Settlements.FindSettlement(t.Context(), first, l.plan, l.propose(0).Want(201).Text("id"))
		apitest.Check(t, err)
		once(func(s *settlement.Service) error {
			_, err := s.ConfirmSettlement(t.Context(), second, row, "")
			return err
		})
		for i, id := range l.pledges {
			pledge, err := l.Funds.PledgeOf(t.Context(), first, id)
			apitest.Check(t, err)
			var entered atomic.Pointer[model.Voucher]
			once(func(s *settlement.Service) error {
				v, err := s.Refund(t.Context(), first, pledge,
					fundstest.NewEntry(quantity.Fen(threeShares[i]), quantity.Date(l.day)))
				if err == nil {
					entered.Store(v)
				}
				return err
			})
			once(func(s *settlement.Service) error {
				_, err := s.Check(t.Context(), second, entered.Load())
				return err
			})
		}
	}
	l.wantClosed()
}
