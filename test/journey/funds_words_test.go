package journey

import (
	"maps"
	"strings"
	"testing"

	"gongdi/api/apitest"
	"gongdi/test/takings"
)

// wantYuan compares the sums on which all places agree with yuan by word. A word that is left out must be 0.
func wantYuan(t *testing.T, got takings.Sums, yuan map[string]int) {
	t.Helper()
	want := takings.Sums{"应收": 0, "已收": 0, "已退": 0, "余款": 0, "多交": 0, "折价": 0, "还差": 0}
	for word, sum := range yuan {
		want[word] = sum * 100
	}
	if !maps.Equal(got, want) {
		t.Errorf("got %v fen, want %v", got, want)
	}
}

func TestACollectionsWordsMeanTheSameYuanEverywhere(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		c.start(nil) // 1,200 + 1,571 + 1,800
		project := projects + "/" + c.Post(c.clerk, projects, c.renewal(fields{"estate_id": c.estateID})).Want(201).Text("id")
		r := takings.Reader{App: c.App, Clerk: c.clerk, Owner: c.owners[0], EstateID: c.estateID}
		want := func(yuan map[string]int) {
			t.Helper()
			residents := c.Get(c.clerk, project).Want(200)
			inProject := takings.Reading{"the project": {}}
			for word, field := range map[string]string{"已收": "received_fen", "已退": "refunded_fen", "折价": "in_kind_fen"} {
				inProject["the project"][word] = int(residents.Number("money_groups", 1, field))
			}
			wantYuan(t, r.Agree(r.ReadCollection(c.id), r.ReadLedger("estate", c.estateID), r.ReadStreet(), inProject), yuan)
		}
		c.check(c.pay(0, 1500_00, "cash")).Want(200)
		c.check(c.pay(1, 600_00, "in_kind")).Want(200)
		c.Get(c.owners[1], "/api/v1/inbox").Has("出工、出物折价600.00元")
		c.check(c.pay(1, 500_00, "cash")).Want(200)
		wrongDoor := c.pay(2, 1800_00, "cash")
		c.check(wrongDoor).Want(200)
		c.reverse(wrongDoor).Want(200)
		want(map[string]int{"应收": 4571, "已收": 2000, "折价": 600, "多交": 300, "还差": 2271})
		c.onPhone(0).Has("已收2,000元，另有折价600元")
		c.wantBoardCells("小区", "近七天变化", "转为“方案”\n到账 2,000.00 元")

		c.check(c.payBack(0, 100_00, "cash")).Want(200)
		want(map[string]int{"应收": 4571, "已收": 2000, "已退": 100, "折价": 600, "多交": 200, "还差": 2271})

		c.check(c.payBill(850_00, c.id)).Want(200)
		c.change("close").Want(200)
		c.check(c.payBack(0, 800_00, "cash")).Want(200) // the overpayment, and half of the rest
		c.check(c.payBack(1, 250_00, "cash")).Want(200)
		want(map[string]int{"应收": 4571, "已收": 2000, "已退": 1150, "余款": 850, "折价": 600, "还差": 2271})
		for _, path := range []string{c.inLedger("ledger.pdf"), c.inLedger("pledges.pdf"), boardPath + ".pdf",
			staffAPI + "reports/monthly.pdf"} {
			wantPrinted(t, c.Get(c.clerk, path), "应收4,571元，已收2,000元，已退1,150元（其中余款850元），另有折价600元，还差2,271元")
		}
		wantPrinted(t, c.Get(c.clerk, pledges+"/"+c.ofHome(1, "pledge_id")+"/certificate.pdf"),
			"已到账500.00元，已退还250.00元，净到账250.00元；另有捐物、投工投劳折价600.00元")
		list := table(t, c.Get(c.clerk, c.inLedger("pledges.xlsx")).Want(200).Raw, "认缴清单")
		if total := findRow(t, list, "有效认缴合计"); strings.TrimSuffix(total[5], ".00") != "850" {
			t.Errorf("净到账 has labour or refunds: %v", total)
		}
	})
}

func TestALiftsWordsMeanTheSameYuanEverywhere(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		l := newVotedLift(h, threeShares...) // 60,000 + 90,000 + 150,000
		r := takings.Reader{App: l.App, Clerk: l.clerk, Owner: l.owners[0], EstateID: l.column("SELECT id FROM estates")[0]}
		want := func(yuan map[string]int) {
			t.Helper()
			wantYuan(t, r.Agree(r.ReadLift(l.plan), r.ReadLedger("lift", l.plan), r.ReadStreet()), yuan)
		}
		l.signShare(0, 1)
		l.pledge(1, fields{"sources": []any{source("cash", 80_000_00), source("in_kind", 10_000_00)}}).Want(200)
		l.signShare(1, 1)
		l.signShare(2, 1)
		l.check(l.enter(l.pledges[1], "receipts", "in_kind", 10_000).Want(201)).Want(200)
		wrongDoor := l.receive(l.pledges[0], 20_000_00, "记错的")
		l.check(l.Post(l.clerk, staffAPI+"receipts/"+wrongDoor+"/reverse", fields{"reason": "记错了"}).Want(200)).Want(200)
		l.pay(60_000, 30_000)
		l.check(l.Post(l.clerk, pledges+"/"+l.pledges[2]+"/receipts", fields{"amount_fen": 155_000_00, "source": "cash",
			"received_on": l.day, "reference": "多交的", "above_share": true}).Want(201)).Want(200)
		want(map[string]int{"应收": 300_000, "已收": 245_000, "折价": 10_000, "多交": 5_000, "还差": 50_000})

		l.pay(0, 0, -2_000)
		want(map[string]int{"应收": 300_000, "已收": 245_000, "已退": 2_000, "折价": 10_000, "多交": 3_000, "还差": 50_000})
		wantPrinted(t, l.Get(l.clerk, boardPath+".pdf"),
			"加装电梯应收300,000元，已收245,000元，已退2,000元，多交3,000元，另有折价10,000元，还差50,000元")

		l.pay(0, 50_000)
		l.spend("cash", 260_000)
		l.settle(0, -6_000, -9_000, -18_000)
		l.pay(-6_000)
		want(map[string]int{"应收": 270_000, "已收": 295_000, "已退": 8_000, "折价": 10_000, "多交": 27_000})
	})
}

func TestWhatAHomePaysBeforeItSignsIsNotOpen(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		l := newVotedLift(h, threeShares...)
		l.signShare(0, 1)
		l.receive(l.pledge(1, nil).Want(200).Text("id"), 5000_00, "先交的")
		r := takings.Reader{App: h, Clerk: l.clerk, Owner: l.owners[0], EstateID: l.column("SELECT id FROM estates")[0]}
		wantYuan(t, r.Agree(r.ReadLift(l.plan)), map[string]int{"应收": 300_000, "已收": 5_000, "还差": 295_000})
	})
}

func TestNoRateHasThePledgesThatReceiptsMakeAsItsBase(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		c.start(object{"basis": "per_home", "amount_fen": 2000_00})
		c.check(c.pay(0, 2000_00, "cash")).Want(200)
		report := c.Get(c.clerk, staffAPI+"reports/monthly.pdf")
		wantPrinted(t, report, "小区筹资出资率", "33.33%", "应收6,000元，已收2,000元，还差4,000元")
		if words := printedWords(t, report); strings.Contains(words, "到账率") {
			t.Errorf("the report has a rate of pledges: %s", words)
		}
	})
}

func TestAWeeksChangesNameTheReversalOfAnEarlierWeeksReceipt(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		c.start(nil)
		wrongDoor := c.check(c.pay(0, 100_00, "cash")).Want(200)
		c.exec("UPDATE vouchers SET checked_at = ?", c.Now().UTC().AddDate(0, 0, -8))
		c.reverse(wrongDoor).Want(200)
		c.wantBoardCells("小区", "近七天变化", "冲销 100.00 元")
	})
}

func TestACompanysGiftIsNotTheResidentsMoney(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		c.start(nil)
		project := projects + "/" + c.Post(c.clerk, projects, c.renewal(fields{"estate_id": c.estateID})).Want(201).Text("id")
		c.check(c.pay(0, 1200_00, "cash")).Want(200)
		gifts := []struct {
			contributor, source string
			fen                 int
		}{{"original_unit", "cash", 300_00}, {"pipeline_company", "in_kind", 400_00}, {"social_capital", "donation", 500_00}}
		for _, gift := range gifts {
			company := object{"type": gift.contributor, "name": "测试公司"}
			id := c.entered("estate", c.estateID, company, gift.source, gift.fen).Want(201).Text("id")
			c.check(c.Post(c.clerk, pledges+"/"+id+"/receipts", c.newPaper(gift.fen, gift.source))).Want(200)
		}
		seen := c.Get(c.clerk, project).Want(200)
		wantAt(t, seen, float64(1200_00), "money_groups", 1, "received_fen")
		wantAt(t, seen, float64(300_00), "money_groups", 2, "received_fen")
		wantAt(t, seen, float64(400_00), "money_groups", 3, "in_kind_fen")
		wantAt(t, seen, float64(500_00), "money_groups", 4, "received_fen")
	})
}
