package journey

import (
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

func (c *collecting) readOwnFunds() apitest.Answer {
	return c.Get(c.owners[0], "/api/v1/estates/"+c.estateID+"/funds").Want(200)
}

func TestLabourIsInNoBalanceOfMoney(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		c.start(nil)
		c.check(c.pay(2, 1682_00, "cash")).Want(200)
		c.check(c.pay(0, 626_00, "in_kind")).Want(200)
		wantAt(t, c.Get(c.clerk, c.path("")), 2308_00, "counted_fen") // Towards the target it counts as paid.

		phone := c.readOwnFunds().Lacks(`"in_kind"`)
		wantAt(t, phone, 1682_00, "in_fen")
		wantAt(t, phone, 1682_00, "collected_fen")
		wantAt(t, phone, 626_00, "in_kind_fen")
		wantAt(t, c.Get(c.clerk, c.inLedger("ledger")), "map[cash:168200]", "balances")
		for _, by := range []string{"source", "estate", "purpose", "month"} {
			totals := c.Get(c.clerk, staffAPI+"ledger/totals?by="+by).Want(200)
			wantAt(t, totals, 1, "total")
			wantAt(t, totals, 1682_00, "items", 0, "balance_fen")
		}
		wantPrinted(t, c.Get(c.clerk, staffAPI+"reports/monthly.pdf"), "合计1,682.001,682.000.000.00")
		const note = "折价626.00元，算作出资，但不是钱"
		for _, path := range []string{c.inLedger("ledger.pdf"), staffAPI + "ledger.pdf"} {
			wantPrinted(t, c.Get(c.clerk, path), note, "合计1,682.000.000.001,682.00", "合计1,682.000.001,682.00")
		}
		wantPrinted(t, c.Get(c.clerk, c.inLedger("ledger.pdf")), "已收1,682元，另有折价626元，还差2,263元")
		c.wantBoardCells("小区", "近七天变化", "到账 1,682.00 元")
		notice := c.Post(c.clerk, staffAPI+"ledger/publish", object{"purpose": object{"type": "estate", "id": c.estateID}}).Want(200)
		c.Get(c.clerk, staffAPI+"notices/"+notice.Text("notice_id")).Has(note).Lacks("| 626.00")
	})
}

func TestAfterTheWorksRecordingTheResidentsMoneyIsATask(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		const task = "estate_expenses"
		c.start(nil)
		c.check(c.pay(0, 1200_00, "cash")).Want(200)
		c.check(c.pay(1, 626_00, "in_kind")).Want(200)
		project := c.Post(c.clerk, projects, c.renewal(fields{"estate_id": c.estateID,
			"dates": fields{"started": fields{"actual": c.day}}})).Want(201).Text("id")
		c.wantTask(task, false)
		c.readOwnFunds().Lacks("awaits_expenses")

		c.Put(c.clerk, projects+"/"+project+"/dates", fields{"dates": fields{"finished": fields{"actual": c.day}}}).Want(200)
		c.wantTask(task, true)
		wantAt(t, c.readOwnFunds(), true, "awaits_expenses")
		c.check(c.payBill(1000_00, "")).Want(200)
		c.wantTask(task, true)
		rest := c.payBill(200_00, "").Want(201)
		c.wantTask(task, false)
		c.check(rest).Want(200)
		c.readOwnFunds().Lacks("awaits_expenses")

		c.Wait(2 * 366 * 24 * time.Hour) // What is paid years later is for something else.
		c.clerk = c.Staff(model.RoleStreet, apitest.Street)
		c.colleague = c.Staff(model.RoleStreet, apitest.Street)
		c.day = today(c.App)
		c.check(c.pay(2, 100_00, "cash")).Want(200)
		c.wantTask(task, false)
	})
}

func TestAWithdrawnLiftShowsItsReasonAndTheRefundOnTheHomeScreen(t *testing.T) {
	t.Parallel()
	eachLiftAccount(t, func(t *testing.T, signed func(shares ...int) *liftAccount) {
		l := signed(threeShares...)
		l.pay(60_000, 90_000, 150_000)
		l.spend("cash", 60_000)
		l.giveUp()
		home := l.Get(l.owners[0], "/api/v1/me/home").Want(200).Has("电梯方案撤回了，估计退您家48,000元", "社区先算账，再退钱")
		wantAt(t, home, "管线迁不了", "homes", 0, "withdrawn_lift", "reason")
		l.wantPhoneSteps(l.owners[0], "collect_refund 48000", "read_plan") // the stairwell has another variant
		l.wantNext("given_up", "settle_again", false)
		wantAt(t, l.Get(l.owners[5], "/api/v1/lift-plans/"+l.plan+"/my-share").Want(200), "管线迁不了", "withdrawal_reason")

		l.settle(0)
		l.Get(l.owners[0], "/api/v1/me/home").Has("该退给您家48,000元").Lacks("先算账")
		l.pay(-48_000)
		l.Wait(91 * 24 * time.Hour)
		l.Get(l.bind("payer-0", l.home(0), "owner"), "/api/v1/me/home").Want(200).Lacks("withdrawn_lift", "collect_refund")
		l.Get(l.bind("payer-1", l.home(1), "owner"), "/api/v1/me/home").Want(200).Has("管线迁不了", "collect_refund")
	})
}

func TestALiftThatIsWithdrawnWithoutSpendingIsRefundedAtOnce(t *testing.T) {
	t.Parallel()
	eachLiftAccount(t, func(t *testing.T, signed func(shares ...int) *liftAccount) {
		l := signed(threeShares...)
		l.pay(60_000)
		l.giveUp()
		l.Get(l.owners[0], "/api/v1/me/home").Has("电梯方案撤回了，该退给您家60,000元", "请找社区办退钱")
		home := l.Get(l.owners[1], "/api/v1/me/home").Lacks("withdrawn_lift", "collect_refund") // Another variant is open.

		other := lifts + "/" + home.Text("homes", 0, "lift_plans", 0, "id")
		l.Post(l.clerk, other+"/withdraw", fields{"reason": "一楼反对"}).Want(204)
		l.Get(l.owners[1], "/api/v1/me/home").Has(`"reason":"一楼反对"`)
		l.Get(l.owners[0], "/api/v1/me/home").Has(`"reason":"管线迁不了"`)
		l.Wait(91 * 24 * time.Hour)
		l.Get(l.bind("payer-1", l.home(1), "owner"), "/api/v1/me/home").Want(200).Lacks("withdrawn_lift")
	})
}

func TestARefundThatAwaitsItsCheckIsNotOfferedAgain(t *testing.T) {
	t.Parallel()
	eachLiftAccount(t, func(t *testing.T, signed func(shares ...int) *liftAccount) {
		l := signed(threeShares...)
		l.pay(60_000, 90_000, 150_000)
		l.spend("cash", 270_000)
		l.settle(0)
		l.enter(l.pledges[0], "refunds", "cash", 2_000).Want(201)
		whole := l.enter(l.pledges[1], "refunds", "cash", 9_000).Want(201)
		l.wantRefundsDue(4_000, 0, 15_000)
		pledge := l.Get(l.clerk, pledges+"/"+l.pledges[0])
		wantAt(t, pledge, 2_000_00, "leaving_fen")
		wantAt(t, pledge, 4_000_00, "sources", 0, "refund_due_fen")
		table := l.Get(l.clerk, l.at("/settlements"))
		wantAt(t, table, 9_000_00, "current", "homes", 1, "leaving_fen")
		wantAt(t, table, nil, "current", "homes", 1, "refund_due_fen")
		l.wantPhoneSteps(l.owners[1])

		l.Post(l.colleague, staffAPI+"receipts/"+whole.Text("id")+"/reject", fields{"reason": "没有转出"}).Want(200)
		l.wantRefundsDue(4_000, 9_000, 15_000)
	})
}

func TestACollectionsRefundThatAwaitsItsCheckIsDeductedOnce(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		c.start(nil)
		c.check(c.pay(0, 1500_00, "cash")).Want(200)
		c.payBack(0, 100_00, "cash").Want(201)
		pledge := c.Get(c.clerk, pledges+"/"+c.ofHome(0, "pledge_id"))
		wantAt(t, pledge, 100_00, "leaving_fen")
		wantAt(t, pledge, 200_00, "refund_due_fen")
	})
}

func TestALiftsAccountIsNamedAndCheckedOnItsOwnPage(t *testing.T) {
	t.Parallel()
	eachLiftAccount(t, func(t *testing.T, signed func(shares ...int) *liftAccount) {
		l := signed(threeShares...)
		l.Put(l.clerk, staffAPI+"ledger/account?purpose_type=lift&purpose_id="+l.plan, fields{"due_on": l.day,
			"account": fields{"holder": "共管户", "bank": "测试银行", "number": "6200000000000001"}}).Want(200)
		wantAt(t, l.Get(l.colleague, l.at("/way")), "/lifts/"+l.unit+"?plan="+l.plan+"&do=check_account", "next", "link")
	})
}

func TestASlipHasAReceiptOnItsOnePage(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		c.start(object{"title": strings.Repeat("屋面防水", 12)})
		c.Put(c.clerk, c.inLedger("ledger/account"), fields{"due_on": c.day,
			"account": fields{"holder": "新城社区居民委员会", "bank": "测试银行", "number": "6200000000000001"}}).Want(200)
		account := c.Get(c.colleague, staffAPI+"ledger/accounts").Text("items", 0, "id")
		c.Post(c.colleague, staffAPI+"ledger/accounts/"+account+"/confirm", nil).Want(200)
		c.pay(0, 200_00, "cash").Want(201)
		c.wantSlips(t, 3, "6200000000000001", c.ofHome(0, "remit_code")+"。收款人签名", "今收到（元）", "收据号")
	})
}

func TestASettledLiftWithoutStepsIsDoneAndNamesTheRecordsThatItLacks(t *testing.T) {
	t.Parallel()
	eachLiftAccount(t, func(_ *testing.T, signed func(shares ...int) *liftAccount) {
		l := signed(threeShares...)
		l.pay(60_000, 90_000, 150_000)
		l.spend("cash", 300_000)
		l.settle(0)
		l.wantNext("done", "", false)
		l.Get(l.clerk, l.at("/way")).Has("step_construction")
	})
}
