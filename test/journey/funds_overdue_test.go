package journey

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
	"gongdi/model/quantity"
)

// passDay lets a day pass, and logs both clerks in again.
func (c *collecting) passDay() {
	c.Wait(24 * time.Hour)
	c.clerk = c.Staff(model.RoleStreet, apitest.Street)
	c.colleague = c.Staff(model.RoleStreet, apitest.Street)
}

// wantOverdue checks that the task, the collection's page and the board agree.
func (c *collecting) wantOverdue(t *testing.T, want bool) {
	t.Helper()
	c.wantTask("collections_overdue", want)
	if page := c.Get(c.clerk, c.path("")).Want(200); (page.At("overdue") == true) != want {
		t.Errorf("overdue: want %v in %s", want, page.Raw)
	}
	board := c.Get(c.clerk, boardPath).Want(200)
	if want {
		wantAt(t, board, c.id, "items", 0, "overdue_collection_ids", 0)
		wantAt(t, board, 1, "summary", "attention")
		wantAt(t, board, 1, "summary", "overdue")
		return
	}
	board.Lacks("overdue_collection_ids")
	wantAt(t, board, 0, "summary", "attention")
}

func TestACollectionInWholeYuanAsksNobodyForFen(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		c.start(object{"amount_fen": 20_50})
		c.wantHomes("asked_fen", 1230_00, 1610_28, 1845_00, 0)

		c.start(object{"amount_fen": 20_50, "whole_yuan": true})
		c.wantHomes("asked_fen", 1230_00, 1610_00, 1845_00, 0)
		c.onPhone(1).Has("四舍五入到元")
		c.wantSlips(t, 3, "1,610.00")
		c.correctArea(1, 79) // 1,619.50
		wantAt(t, c.Get(c.clerk, c.path("")), 1620_00, "area_changes", 0, "proposed_fen")
		c.reviewArea(1, 79, "recompute").Want(200)
		c.Put(c.clerk, c.path("/homes/"+c.flats[0]), object{"asked_fen": 1200_50, "reason": "商定"}).Code(422, "invalid_request")
		c.wantHomes("asked_fen", 1230_00, 1620_00, 1845_00, 0)

		// 182.37, 240.12, 273.56 and 303.95 of 329 m².
		c.start(object{"basis": "total_by_area", "amount_fen": 1000_00, "whole_yuan": true, "exemptions": []object{}})
		c.wantHomes("asked_fen", 182_00, 240_00, 274_00, 304_00)

		for _, basis := range []string{"total_by_area", "per_home"} {
			terms := c.terms(object{"basis": basis, "amount_fen": 1000_45, "whole_yuan": true})
			c.Post(c.clerk, collectionsPath, terms).Code(422, "invalid_request").Has("不能带角、分")
		}
	})
}

func TestThePassedDateIsTheTaskAndAnOverpaymentWaitsForTheEnd(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		c.start(nil) // 1,200, 1,571 and 1,800 yuan, with a target of 70 %
		c.check(c.pay(0, 1200_45, "")).Want(200)
		c.wantTask("collection_refunds", false)
		c.wantOverdue(t, false) // its last day
		c.passDay()
		c.wantOverdue(t, true)
		c.wantTask("collection_refunds", false)

		c.Post(c.clerk, c.path("/extend"), object{"due_on": today(c.App), "reason": "再收一天"}).Want(200)
		c.wantOverdue(t, false)
		c.passDay()
		c.check(c.pay(2, 1800_00, "")).Want(200)
		c.check(c.pay(1, 199_69, "")).Want(200) // a fen below 70 % of 4,571
		c.wantOverdue(t, true)
		c.check(c.pay(1, 1, "")).Want(200)
		c.wantOverdue(t, false)

		c.change("close").Want(200)
		c.wantTask("collection_refunds", true)
		c.change("reopen").Want(200)
		c.wantTask("collection_refunds", false)
	})
}

func TestACollectionWithoutATargetIsOverdueWhileASumIsOpen(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		c.start(object{"basis": "per_home", "amount_fen": 500_00, "target_bp": 0})
		c.check(c.pay(0, 1000_00, "")).Want(200) // it counts for no other home
		c.check(c.pay(1, 500_00, "")).Want(200)
		c.passDay()
		c.wantOverdue(t, true)
		c.change("close").Want(200)
		c.wantOverdue(t, false)
		c.change("reopen").Want(200)
		c.wantOverdue(t, true)

		c.stopProject(2026)
		c.wantTask("collections_paused", true)
		c.wantTask("collections_overdue", false)
		c.change("continue").Want(200)
		c.wantTask("collections_overdue", true)
		c.setAmount(2, 0)
		c.wantTask("collections_overdue", false)
	})
}

// wantOverdueCollection has 2号院 share 10,000 yuan among its 450 m². One home pays, a yuan too much, and the date passes.
func (y *ordinaryYear) wantOverdueCollection() {
	due := quantity.DateOf(y.Now())
	path := collectionsPath + "/" + y.Post(y.clerk, collectionsPath, fields{"title": "楼道照明", "due_on": due,
		"scope": fields{"type": "estate", "id": y.estates["2号院"]}, "basis": "total_by_area", "amount_fen": 10_000_00,
		"whole_yuan": true}).Want(201).Text("id")
	y.Post(y.clerk, path+"/publish", nil).Want(200)
	homes := y.Get(y.clerk, path+"/homes").Want(200)
	for i, yuan := range []int{1111, 1333, 1556, 1778, 2000, 2222} {
		wantAt(y.t, homes, yuan*100, "items", i, "asked_fen")
	}
	receipt := y.Post(y.clerk, path+"/homes/"+homes.Text("items", 0, "property_id")+"/receipts",
		fields{"amount_fen": 1112_00, "received_on": due, "reference": "照明1", "source": "cash"}).Want(201).Text("id")
	y.Post(y.Staff(model.RoleStreet, apitest.Street), staffAPI+"receipts/"+receipt+"/check", nil).Want(200)
	before := y.Get(y.clerk, boardPath).Want(200).Number("summary", "attention")
	y.goTo(due.AddDays(1))

	wantAt(y.t, y.Get(y.clerk, boardPath).Want(200), int(before)+1, "summary", "attention")
	y.Get(y.clerk, staffAPI+"todo").Want(200).Has("collections_overdue").Lacks("collection_refunds")
	rows := y.readShown("board.xlsx", "小区")
	row := rows[slices.IndexFunc(rows, func(row []string) bool { return slices.Contains(row, "2号院") })]
	if got := fmt.Sprint(row[16:19]); got != "[11.11% 0 筹资已过期限]" {
		y.t.Errorf("the board's workbook says %s of 2号院", got)
	}
	// 2,400 + 1,111 of 6,000 + 10,000.
	y.wantPaper("reports/monthly.pdf", "小区筹资出资率21.94%", "应收16,000元，已收3,512元，多交1元，还差12,489元")
}
