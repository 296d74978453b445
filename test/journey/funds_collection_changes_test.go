package journey

import (
	"fmt"
	"testing"

	"gorm.io/gorm"

	"gongdi/api/apitest"
	"gongdi/internal/store"
)

func (c *collecting) setAmount(i, fen int) {
	c.Put(c.clerk, c.path("/homes/"+c.flats[i]), object{"asked_fen": fen, "reason": "核实后更正"}).Want(200)
}

func TestAnExemptedHomeKeepsItsClaimOnACollection(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(_ *testing.T, c *collecting) {
		c.start(object{"basis": "per_home", "amount_fen": 80000})
		c.check(c.pay(0, 80000, "")).Want(200)
		c.check(c.pay(1, 80000, "")).Want(200)
		c.wantBoth("refund_claim_fen", 0, 0, 0, 0)
		c.wantTask("collection_refunds", false)
		c.setAmount(0, 0)
		c.Get(c.owners[0], "/api/v1/inbox").Has("多交的800.00元应退")
		harmless := c.payBill(80000, "")
		harmless.Has("entered").Lacks("takes_from_refunds")
		c.check(harmless).Want(200)
		c.wantBoth("refund_due_fen", 80000, 0, 0, 0)

		bill := c.payBill(80000, "")
		bill.Has("takes_from_refunds")
		c.Get(c.colleague, staffAPI+"receipts").Has("takes_from_refunds")
		c.wantBoth("refund_due_fen", 0, 0, 0, 0)
		c.check(bill).Want(200)
		for _, verb := range []string{"close", "reopen"} {
			c.change(verb).Want(200)
			c.wantBoth("refund_claim_fen", 80000, 0, 0, 0)
			c.wantTask("collection_refunds", verb == "close")
			c.Get(c.owners[0], "/api/v1/me/home").Has(`"refund_claim_fen":80000`)
			c.Get(c.owners[0], "/api/v1/pledges").Has(`"refund_claim_fen":80000`)
			c.payBack(0, 1, "").Code(409, "above_collection_refund")
		}

		c.check(c.pay(2, 30000, "")).Want(200)
		c.wantBoth("refund_due_fen", 30000, 0, 0, 0)
		refund := c.payBack(0, 30000, "")
		c.wantBoth("refund_claim_fen", 50000, 0, 0, 0)
		c.check(refund).Want(200)
		c.check(c.pay(2, 50000, "")).Want(200)
		c.check(c.payBack(0, 50000, "")).Want(200)
		c.wantBoth("refund_claim_fen", 0, 0, 0, 0)
		c.wantTask("collection_refunds", false)
		c.wantReminded(0)
	})
}

func TestAnEndedCollectionReturnsOverpaymentsFirst(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(_ *testing.T, c *collecting) {
		for _, order := range [][]int{{0, 0, 2, 2}, {2, 0, 2, 0}} {
			c.start(nil)
			c.check(c.pay(0, 150000, "")).Want(200)
			c.check(c.pay(2, 180000, "")).Want(200)
			c.check(c.payBill(250000, "")).Want(200)
			c.wantBoth("refund_due_fen", 30000, 0, 0, 0)
			c.change("close").Want(200)
			due := []int{50000, 0, 30000, 0}
			half := []int{25000, 0, 15000, 0}
			for _, i := range order {
				c.wantBoth("refund_due_fen", due...)
				c.wantBoth("refund_claim_fen", due...)
				c.check(c.payBack(i, half[i], "")).Want(200)
				due[i] -= half[i]
			}
			c.wantTask("collection_refunds", false)
		}
	})
}

func TestClosingACollectionKeepsTheFractionOfShortRefunds(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(_ *testing.T, c *collecting) {
		c.start(nil)
		c.check(c.pay(0, 130000, "")).Want(200)
		c.check(c.pay(2, 190000, "")).Want(200)
		c.check(c.payBill(310000, "")).Want(200)
		c.check(c.payBack(0, 5000, "")).Want(200)
		c.change("close").Want(200)
		c.wantBoth("refund_due_fen", 0, 0, 5000, 0)
		c.wantBoth("refund_claim_fen", 5000, 0, 10000, 0)
	})
}

func TestACollectionEndedByTheEarlierRuleKeepsItsRefunds(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		c.start(nil)
		c.check(c.pay(0, 150000, "")).Want(200)
		c.check(c.pay(2, 180000, "")).Want(200)
		c.check(c.payBill(297000, "")).Want(200)
		c.change("close").Want(200)
		apitest.Check(t, store.Tx(t.Context(), c.DB, func(tx *gorm.DB) error {
			return tx.Exec("UPDATE collections SET overpayments_first = 0").Error
		}))
		c.wantBoth("refund_claim_fen", 15000, 0, 18000, 0)
		c.check(c.payBack(0, 15000, "")).Want(200)
		c.check(c.payBack(2, 18000, "")).Want(200)
		c.wantTask("collection_refunds", false)
	})
}

func (c *collecting) stopProject(year int) (ending string) {
	id := c.Post(c.clerk, projects, object{"estate_id": c.estateID, "batch_year": year}).Want(201).Text("id")
	return c.Post(c.clerk, projects+"/"+id+"/stop", object{"reason": "资金没有落实"}).Want(200).Text("id")
}

func TestAStoppedProjectPausesACollection(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		c.start(nil)
		c.promise(0, 120000).Want(200)
		c.change("continue").Code(409, "collection_not_paused")
		first := c.stopProject(2021)
		second := c.stopProject(2022)
		c.takeBackChange(first).Want(200)
		c.wantPaused(true)
		c.wantReminded(0)
		account := c.Put(c.clerk, c.inLedger("ledger/account"), object{"due_on": c.day,
			"account": object{"holder": "小区共管户", "bank": "某某银行", "number": "6200 0000 0000 0001"}}).Want(200)
		c.Post(c.colleague, staffAPI+"ledger/accounts/"+account.Text("waiting", "id")+"/confirm", nil).Want(200)
		c.Get(c.owners[0], "/api/v1/inbox").Has("筹资暂停了").Lacks("收款账户", "pledge_due", "筹资继续")
		if home := c.Get(c.owners[0], "/api/v1/me/home"); len(home.Items("payments")) > 0 {
			t.Errorf("the phone asks for money: %s", home.Raw)
		}
		c.check(c.pay(2, 100, "")).Want(200)
		c.takeBackChange(second).Want(200)
		c.wantPaused(false)
		c.wantReminded(1)

		c.promise(1, 157100).Want(200)
		c.stopProject(2023)
		c.wantReminded(0)
		c.change("continue").Want(200)
		c.wantPaused(false)
		c.wantReminded(1)
		c.Get(c.owners[1], "/api/v1/inbox").Has("筹资继续进行")

		c.stopProject(2024)
		c.change("close").Want(200)
		c.wantPaused(false)
		c.start(nil)
		c.wantPaused(false)
	})
}

func (c *collecting) correctArea(i int, area float64) {
	c.Do("PATCH", c.clerk, staffHomes+c.flats[i], object{"area_m2": area, "reason": "产权证"}).Want(200)
}

func (c *collecting) reviewArea(i int, area float64, decision string) apitest.Answer {
	return c.Post(c.clerk, c.path("/area-reviews"), object{"decision": decision, "reason": "按产权证",
		"homes": []object{{"property_id": c.flats[i], "area_m2": area}}})
}

func TestACorrectedAreaIsATaskOnACollectionByArea(t *testing.T) {
	t.Parallel()
	for basis, amount := range map[string]int{"per_m2": 2000, "total_by_area": 657100} {
		t.Run(basis, func(t *testing.T) {
			eachCollecting(t, func(t *testing.T, c *collecting) {
				c.start(object{"basis": "per_home"})
				c.start(object{"basis": basis, "amount_fen": amount})
				c.check(c.pay(2, 180000, "")).Want(200)
				c.promise(0, 120000).Want(200)
				c.correctArea(3, 50) // exempt
				c.correctArea(1, 70)
				c.correctArea(1, 78.55)
				c.wantTask("collection_areas", false)

				c.correctArea(2, 60)
				c.wantTask("collection_areas", true)
				c.onPhone(2).Has(`"area_changed":true`)
				c.Get(c.clerk, c.path("")).Has(`"asked_fen":180000,"proposed_fen":120000,"individual":false`)
				c.reviewArea(2, 61, "recompute").Code(409, "collection_area_changed")
				c.reviewArea(2, 60, "recompute").Want(200)
				c.reviewArea(2, 60, "recompute").Code(409, "collection_area_changed")
				c.wantBoth("refund_claim_fen", 0, 0, 60000, 0)
				c.wantTask("collection_areas", false)

				c.Upload(c.clerk, importsPath, "again.xlsx", workbook(t,
					[]any{"社区", "小区名称", "楼栋", "单元", "房号", "专有部分面积", "用途", "产权人"},
					[]any{"新城社区", "筹资里", "1栋", "1单元", 101, "65", "住宅", "测试甲"},
					[]any{"新城社区", "筹资里", "1栋", "1单元", 102, "78.5", "住宅", "测试乙"})).Want(201)
				c.reviewArea(1, 78.5, "keep").Want(200)
				c.wantTask("collection_areas", true)
				c.setAmount(0, 130000)
				c.wantTask("collection_areas", false)
				c.wantBoth("asked_fen", 130000, 157100, 120000, 0)
				c.wantBoth("promised_fen", 120000, 0, 0, 0)

				c.correctArea(0, 66)
				c.reviewArea(0, 66, "keep").Want(200)
				c.Get(c.clerk, c.path("/homes")).Has("核实后更正；按产权证")

				c.correctArea(1, 70)
				c.wantTask("collection_areas", true)
				c.change("close").Want(200)
				c.wantTask("collection_areas", false)
			})
		})
	}
}

func TestACollectionsProgressOnThePhoneFollowsItsHomes(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(_ *testing.T, c *collecting) {
		c.start(object{"target_bp": 5000})
		paid := c.check(c.pay(2, 180000, "")).Want(200)
		c.onPhone(0).Has("还没达到")
		ending := c.Post(c.clerk, staffHomes+c.flats[1]+"/retire", object{"reason": "重复"}).Want(200).Text("id")
		c.Post(c.colleague, staffAPI+"endings/"+ending+"/confirm", nil).Want(200)
		c.onPhone(0).Has("已达到")
		c.takeBackChange(ending).Want(200)
		c.Post(c.colleague, staffAPI+"endings/"+ending+"/confirm", nil).Want(200)
		c.onPhone(0).Has("还没达到")
		c.setAmount(1, 0)
		c.onPhone(0).Has("已达到")
		c.reverse(paid).Want(200)
		c.onPhone(0).Has("已收0元")
	})
}

func TestACollectionsPagesFollowTheRegistryAtOnce(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		c.start(nil)
		wantRooms := func(after, want string) {
			t.Helper()
			var rooms []string
			for page := 1; page <= 2; page++ {
				list := c.Get(c.clerk, c.path(fmt.Sprint("/homes?page_size=2&page=", page))).Want(200)
				for i := range list.Items("items") {
					rooms = append(rooms, list.Text("items", i, "room"))
				}
			}
			wantText(t, after, fmt.Sprint(rooms), "["+want+"]")
		}
		wantRooms("the start", "101 102 103 104")
		list := []byte("社区,小区,楼栋,单元,房号,楼层,面积,产权人\n新城社区,筹资里,1栋,1单元,104,3,100,测试丁\n")
		imported := c.Upload(c.clerk, importsPath, "list.csv", list).Want(201).Text("id")
		wantRooms("an import", "104 101 102 103") // Homes without a floor come last.
		c.Post(c.clerk, importsPath+"/"+imported+"/revert", object{"reason": "导错了"}).Want(200)
		wantRooms("its reversal", "101 102 103 104")
		c.Do("PATCH", c.clerk, staffHomes+c.flats[1], object{"floor": 5, "reason": "核对"}).Want(200)
		wantRooms("a correction", "102 101 103 104")
		c.Post(c.clerk, staffHomes+c.flats[0]+"/renumber", object{"room": "109", "reason": "重编"}).Want(200)
		wantRooms("a renumbering", "102 103 104 109")
	})
}

func TestAnAreaCorrectedDuringAnExemptionIsPointedOutAfterIt(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		c.start(nil)
		c.correctArea(3, 110)
		c.wantTask("collection_areas", false)
		c.setAmount(3, 2_000_00)
		c.wantTask("collection_areas", true)
		c.Get(c.clerk, c.path("")).Has(`"proposed_fen":220000`)
	})
}
