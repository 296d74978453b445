package journey

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"

	"gongdi/api/apitest"
	"gongdi/model"
	"gongdi/service/document/papertest"
)

func TestACollectionCountsEachHomeUpToItsAmount(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		c.start(nil)
		c.wantHomes("asked_fen", 120000, 157100, 180000, 0)
		c.Get(c.owners[1], "/api/v1/inbox").Has("应出1,571.00元")
		code := c.ofHome(0, "remit_code")
		slips := papertest.Pages(t, c.Get(c.clerk, c.path("/slips.pdf")).Want(200).Raw)
		if len(slips) != 3 || !strings.Contains(fmt.Sprint(slips[0]), code) {
			t.Errorf("slips: %v", slips)
		}
		list := c.Upload(c.clerk, bankLists, "bank.xlsx", workbook(t, bankHeads,
			[]any{c.day, "1,500.00", "", "代付人", "筹资101 " + code, "20260501000001"},
			[]any{c.day, "1,571.00", "", "测试乙", "", "20260501000002"})).Want(201)
		if list.Text("items", 1, "proposed_pledge_id") != c.ofHome(1, "pledge_id") {
			t.Errorf("name and amount find no home: %s", list.Raw)
		}
		entered := c.Post(c.clerk, bankLists+"/"+list.Text("id")+"/book",
			chosen(2, list.Text("items", 0, "proposed_pledge_id"))).Want(200)
		c.wantHomes("received_fen", 0, 0, 0, 0)
		c.Post(c.colleague, staffAPI+"receipts/"+entered.Text("entered", 0, "receipt_id")+"/check", nil).Want(200)
		c.check(c.pay(2, 180000, "")).Want(200)
		c.papers--
		c.pay(2, 180000, "").Code(409, "receipt_known")

		const figures = `"asked_fen":457100,"received_fen":330000,"refunded_fen":0,"in_kind_fen":0,` +
			`"surplus_refunded_fen":0,"overpaid_fen":30000,"open_fen":157100,"counted_fen":300000,"share_bp":6563,` +
			`"homes_asked":3,"homes_paid":2,"target_met":false`
		project := c.Post(c.clerk, projects, object{"estate_id": c.estateID, "batch_year": 2021}).Want(201).Text("id")
		for _, path := range []string{c.path(""), collectionsPath, c.inLedger("ledger"), projects + "/" + project} {
			c.Get(c.clerk, path).Has(figures)
		}
		for _, paper := range []string{"ledger.pdf", "pledges.pdf"} {
			if text := fmt.Sprint(papertest.Pages(t, c.Get(c.clerk, c.inLedger(paper)).Raw)); !strings.Contains(text, "应收4,571元") {
				t.Errorf("%s lacks the sum asked: %s", paper, text)
			}
		}
		own := "/api/v1/collections/" + c.id
		c.Get(c.owners[1], own).Has(`"received_fen":330000`).Lacks("457100", "低保", "homes_asked", c.flats[3], `"exempt":true`)
		c.Get(c.owners[3], own).Has(`"exempt":true`)
		c.Get(c.bind("tenant", c.flats[3], "tenant"), own).Want(404)
		c.Put(c.owners[0], own+"/pledges/"+c.flats[1], object{"amount_fen": 157100}).Want(404)

		c.Get(c.owners[0], "/api/v1/pledges").Has(`"refund_due_fen":30000`)
		c.check(c.payBack(0, 30000, "")).Want(200)
		c.wantHomes("received_fen", 150000, 0, 180000, 0)
		c.wantHomes("refunded_fen", 30000, 0, 0, 0)
	})
}

func TestACollectionIsDraftedFrozenAndCorrected(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(_ *testing.T, c *collecting) {
		for _, wrong := range []object{{"title": " "}, {"due_on": "2020-01-01"}, {"scope": object{"type": "unit", "id": c.estateID}},
			{"exemptions": []object{{"property_id": "none", "reason": "低保户"}}}} {
			c.Post(c.clerk, collectionsPath, c.terms(wrong)).Want(422)
		}
		c.id = c.Post(c.clerk, collectionsPath, c.terms(object{"include_accessories": true})).Want(201).Text("id")
		c.wantHomes("asked_fen", 120000, 157100, 180000, 0, 24000)
		c.pay(3, 1, "").Code(409, "collection_not_open")
		c.Get(c.owners[3], "/api/v1/collections/"+c.id).Want(404)
		c.Put(c.clerk, c.path(""), c.terms(object{"basis": "total_by_area", "amount_fen": 328550})).Want(200)
		c.Post(c.clerk, c.path("/publish"), nil).Want(200)
		c.Post(c.clerk, c.path("/publish"), nil).Code(409, "collection_published")
		c.Do(http.MethodDelete, c.clerk, c.path(""), nil).Code(409, "collection_published")

		late := c.Post(c.clerk, staffAPI+"estates/"+c.estateID+"/properties",
			object{"building": "3", "room": "101", "use": "residential", "reason": "名册漏登"}).Want(201).Text("id")
		c.wantHomes("asked_fen", 60000, 78550, 90000, 0)
		c.Get(c.clerk, c.path("")).Has(late)
		c.promise(0, 60000).Want(200)
		c.promise(1, 78550).Want(200)
		for home, fen := range map[string]int{c.flats[0]: 0, c.flats[1]: 80000, c.flats[3]: 100000, late: 5} {
			c.Put(c.clerk, c.path("/homes/"+home), object{"asked_fen": fen, "reason": "核实后更正"}).Want(200)
		}
		c.wantHomes("asked_fen", 0, 80000, 90000, 100000, 5)
		c.wantHomes("promised_fen", 0, 78550, 0, 0, 0)
		c.promise(0, 60000).Code(409, "collection_amount_changed")
		ending := c.Post(c.clerk, staffHomes+c.flats[2]+"/retire", object{"reason": "重复"}).Want(200).Text("id")
		c.Post(c.colleague, staffAPI+"endings/"+ending+"/confirm", nil).Want(200)
		c.wantHomes("asked_fen", 0, 80000, 100000, 5)

		c.id = c.Post(c.clerk, collectionsPath, c.terms(nil)).Want(201).Text("id")
		c.Post(c.clerk, c.path("/publish"), nil).Code(409, "collection_not_ready").Has("面积不明")
		c.Do(http.MethodDelete, c.clerk, c.path(""), nil).Want(204)
		c.start(object{"basis": "per_home", "exemptions": []object{}})
	})
}

func TestACollectionRemindsOnlyOfPromises(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(_ *testing.T, c *collecting) {
		c.start(nil)
		c.check(c.pay(0, 100, "")).Want(200)
		c.reverse(c.check(c.pay(0, 200, ""))).Want(200)
		waiting := c.pay(0, 300, "")
		account := c.Put(c.clerk, c.inLedger("ledger/account"), object{"due_on": c.day,
			"account": object{"holder": "小区共管户", "bank": "某某银行", "number": "6200 0000 0000 0001"}}).Want(200)
		c.Post(c.colleague, staffAPI+"ledger/accounts/"+account.Text("waiting", "id")+"/confirm", nil).Want(200)
		c.Get(c.owners[0], "/api/v1/inbox").Has("收款账户").Lacks("pledge_due")
		c.promise(2, 180000).Want(200)
		c.check(c.pay(2, 180000, "")).Want(200)
		c.check(c.payBack(2, 5000, "")).Want(200)
		c.promise(1, 157100).Want(200)
		c.Post(c.clerk, staffHomes+c.flats[1]+"/transfer",
			object{"owners": []object{{"name": "测试买家"}}, "transferred_on": c.day, "reason": "买卖"}).Want(200)
		c.Get(c.bind("buyer", c.flats[1], "owner"), "/api/v1/me/home").Has(`"asked_fen":157100,"answered":false`)
		c.wantReminded(0)

		c.takeBackChange(c.Get(c.clerk, staffAPI+"endings?of="+c.flats[1]).Text("items", 0, "id")).Want(200)
		c.wantHomes("promised_fen", 0, 157100, 175000, 0)
		c.wantReminded(1)

		c.promise(0, 120000).Want(200)
		c.change("cancel").Code(409, "collection_vouchers_wait")
		c.check(waiting).Want(200)
		c.change("cancel").Want(200)
		c.promise(0, 120000).Code(409, "collection_not_open")
		c.wantReminded(0)
		c.change("reopen").Want(200)
		c.wantReminded(0)
	})
}

func TestACollectionReturnsItsRemainderInAnyOrder(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		for _, order := range [][]int{{0, 2}, {2, 0}} {
			c.start(nil)
			c.promise(0, 120000).Want(200)
			c.check(c.pay(0, 120000, "")).Want(200)
			c.check(c.pay(1, 157100, "in_kind")).Want(200)
			c.check(c.pay(2, 180000, "")).Want(200)
			c.check(c.payBill(199999, "")).Want(200)
			c.payBack(0, 1, "").Code(409, "above_collection_refund")
			c.change("close").Want(200)
			c.Get(c.owners[2], "/api/v1/inbox").Has("可以退回600.01元")
			c.Get(c.clerk, "/api/v1/staff/todo").Has(c.id)
			c.payBill(1, "").Code(409, "collection_money_short")
			c.payBack(1, 1, "in_kind").Want(422)
			due := []int{40000, 0, 60001, 0}
			for _, i := range order {
				c.wantHomes("refund_due_fen", due...)
				c.payBack(i, due[i]+1, "").Code(409, "above_collection_refund")
				answers, path := make([]apitest.Answer, 4), pledges+"/"+c.ofHome(i, "pledge_id")+"/refunds"
				var clerks sync.WaitGroup
				for n := range answers {
					paper := c.newPaper(due[i], "")
					clerks.Go(func() { answers[n] = c.Post(c.clerk, path, paper) })
				}
				clerks.Wait()
				if answers = slices.DeleteFunc(answers, func(a apitest.Answer) bool { return a.Status == 409 }); len(answers) != 1 {
					t.Fatalf("%d refunds were entered at once", len(answers))
				}
				c.check(answers[0]).Want(200)
				due[i] = 0
			}
			c.Get(c.clerk, c.inLedger("ledger")).Has(`"cash":0`)
			c.wantHomes("received_fen", 120000, 0, 180000, 0)
			c.wantHomes("in_kind_fen", 0, 157100, 0, 0)
			c.wantReminded(0)
			c.change("reopen").Code(409, "collection_not_reopened")
			if todo := c.Get(c.clerk, "/api/v1/staff/todo").Want(200); strings.Contains(string(todo.Raw), c.id) {
				t.Errorf("a refunded collection is still a task: %s", todo.Raw)
			}
		}
	})
}

func TestACollectionIsExtendedWithItsPledges(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(_ *testing.T, c *collecting) {
		c.start(object{"due_on": c.day})
		c.promise(0, 120000).Want(200)
		c.Post(c.clerk, c.path("/extend"), object{"due_on": c.day, "reason": "春节"}).Want(422)
		c.Post(c.clerk, c.path("/extend"), object{"due_on": "2090-03-01", "reason": "春节"}).Want(200)
		c.wantReminded(0)
		c.Get(c.owners[2], "/api/v1/inbox").Has("2090年3月1日前交")
	})
}

func TestACollectionKeepsItsMoneyApart(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(_ *testing.T, c *collecting) {
		first := c.start(nil)
		c.promise(0, 120000).Want(200)
		paid := c.check(c.pay(0, 120000, "")).Want(200)
		c.start(object{"basis": "per_home", "amount_fen": 80000})
		c.promise(0, 80000).Want(200)
		gift := c.Post(c.owners[0], "/api/v1/pledges", object{"estate_id": c.estateID, "property_id": c.flats[0],
			"sources": []any{source("cash", 500)}}).Want(201).Text("id")
		c.Get(c.clerk, c.inLedger("ledger")).Has(`"pledged_fen":200500`)
		c.receive(gift, 500, "gift")
		c.check(c.pay(0, 80000, "")).Want(200)
		c.payBill(120001, first).Code(409, "collection_money_short")
		c.check(c.payBill(40000, first)).Want(200)
		reversal := c.enterReversal(paid).Want(200)
		c.check(reversal).Code(409, "collection_money_short")
		c.rejectVoucher(reversal).Want(200)
		shared := c.check(c.payBill(2500, "")).Want(200)
		c.change("cancel").Want(200)
		c.wantHomes("refund_due_fen", 79000, 0, 0, 0)
		c.reverse(shared).Want(200)
		c.wantHomes("refund_due_fen", 80000, 0, 0, 0)
	})
}

func TestACollectionRefundsEachSourceTheWayItCame(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(_ *testing.T, c *collecting) {
		c.start(nil)
		fund := staffHomes + c.flats[2] + "/maintenance-fund"
		c.Put(c.clerk, fund, object{"balance_fen": 180000, "as_of": c.day}).Want(200)
		c.pay(2, 180000, "maintenance_fund").Code(409, "fund_motion_needed")
		c.fundVote("ordinary", "fund_use", "agree")
		c.check(c.pay(2, 180000, "maintenance_fund")).Want(200)
		c.check(c.pay(0, 120000, "")).Want(200)
		c.check(c.payBill(100000, "")).Want(200)
		c.change("close").Want(200)
		c.reverse(c.check(c.payBack(0, 80000, ""))).Want(200)
		c.Get(c.clerk, c.inLedger("ledger")).Has(`{"cash":20000,"maintenance_fund":180000}`)
		c.wantHomes("refund_due_fen", 80000, 0, 120000, 0)
		c.check(c.payBack(0, 80000, "")).Want(200)
		c.check(c.payBack(2, 120000, "")).Want(200)
		c.Get(c.clerk, c.inLedger("ledger")).Has(`{"cash":0,"maintenance_fund":0}`)
		c.Get(c.clerk, fund).Has(`"balance_fen":120000`)
	})
}

func TestASlipPrintsTheTelephoneAndAddressFromTheSetup(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		c.start(nil)
		admin := c.Staff(model.RoleAdmin, apitest.Street)
		area := staffAPI + "areas/" + c.Get(c.clerk, staffAPI+"estates?id="+c.estateID).Text("items", 0, "area")
		c.Do("PATCH", admin, area, object{"name": "新城社区", "telephone": "不详"}).Want(422).Has("电话号码不正确")
		c.Do("PATCH", admin, area, object{"name": "新城社区", "telephone": "0857-7200001"}).Want(200)
		c.Do("PATCH", admin, area, object{"name": "新城社区", "address": "临江路18号"}).Want(200).Has("0857-7200001")
		wantPrinted(t, c.Get(c.clerk, c.path("/slips.pdf")).Want(200), "临江路18号", "0857-7200001")
	})
}
