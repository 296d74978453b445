package journey

import (
	"testing"

	"gongdi/api/apitest"
	"gongdi/model"
)

// wantMoney checks money or lift_money of a board with one estate, in its row and its summary.
func wantMoney(t *testing.T, board apitest.Answer, field string, asked, received, open int) {
	t.Helper()
	for name, fen := range map[string]int{"asked_fen": asked, "received_fen": received, "open_fen": open} {
		if int(board.Number("items", 0, field, name)) != fen || int(board.Number("summary", field, name)) != fen {
			t.Errorf("want %s.%s %d: %s", field, name, fen, board.Raw)
		}
	}
}

func TestAnOverpaymentHidesNoOpenShareAndLabourIsNoMoney(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		read := func() apitest.Answer { return c.Get(c.clerk, boardPath).Want(200) }
		wantAt(t, read().Has(`"money":null,"lift_money":null`), nil, "summary", "money")
		c.start(nil) // 1,200 + 1,571 + 1,800
		wantMoney(t, read(), "money", 4571_00, 0, 4571_00)
		c.check(c.pay(0, 1500_00, "cash")).Want(200)
		unchecked := c.pay(1, 626_00, "in_kind")
		wantMoney(t, read(), "money", 4571_00, 1500_00, 3371_00)
		c.check(unchecked).Want(200)
		wantMoney(t, read(), "money", 4571_00, 1500_00, 2745_00)
		wantPrinted(t, c.Get(c.clerk, boardPath+".pdf"), "4,5711,500———", "应收4,571元，已收1,500元，多交300元，另有折价626元，还差2,745元")
		c.check(c.payBack(0, 300_00, "cash")).Want(200)
		wantMoney(t, read(), "money", 4571_00, 1500_00, 2745_00)
		c.change("cancel").Want(200)
		wantAt(t, read(), nil, "summary", "money")
	})
}

func TestAnEstatesLiftsAreAddedUpApartFromItsCollections(t *testing.T) {
	t.Parallel()
	eachLiftAccount(t, func(t *testing.T, signed func(...int) *liftAccount) {
		l := signed(threeShares...) // 60,000 + 90,000 + 150,000
		read := func() apitest.Answer { return l.Get(l.clerk, boardPath).Want(200).Has(`"money":null`) }
		l.pay(60_000, 40_000)
		l.check(l.Post(l.clerk, pledges+"/"+l.pledges[2]+"/receipts", fields{"amount_fen": 150_050_00, "source": "cash",
			"received_on": l.day, "reference": "凑整", "above_share": true}).Want(201)).Want(200)
		wantMoney(t, read(), "lift_money", 300_000_00, 250_050_00, 50_000_00)
		wantAt(t, read(), 1, "summary", "lifts")
		wantAt(t, l.Get(l.clerk, boardPath+"/lifts").Want(200), read().At("summary", "lift_money"), "items", 0, "lift_money")
		wantPrinted(t, l.Get(l.clerk, boardPath+".pdf"), "——1300,000250,050", "已收250,050元，多交50元，还差50,000元", "第1页，共1页")

		l.annulDecision(l.Get(l.clerk, l.at("")).Want(200).Text("motion_id"))
		wantAt(t, read().Has(`"lift_money":null`), 0, "summary", "lifts")
	})
}

func TestTheCountysSheetHasAZonesBudgetOnce(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := openBoard(h, "一园", "三园", "二园", "四园")
		open := func(estate string, more fields) {
			s.Post(s.clerk, projects, s.renewal(withFields(fields{"estate_id": s.estates[estate], "total_fen": 0, "money_fen": fields{}}, more))).Want(201)
		}
		shared := fields{"total_fen": 9_000_000_00, "money_fen": fields{"central": 8_000_000_00, "residents": 1_000_000_00}}
		open("一园", fields{"zone": "河东片区", "zone_budget": shared})
		open("三园", fields{"zone": "河东片区", "total_fen": 384_250_00, "money_fen": fields{"county": 384_250_00}})
		open("二园", fields{"zone": "河东片区"})
		open("四园", nil)
		wantPrinted(t, s.Get(s.clerk, boardPath+".pdf"), "900.0含河东片区共用800.0", "38.425片区投资见第1行38.425", "—片区投资见第1行—",
			"未填未填", "938.4251个未填838.4251个未填")
		rows := table(t, s.Get(s.clerk, boardPath+".xlsx").Want(200).Raw, "进展表")
		if total := findRow(t, rows, "合计（4个）"); total[12] != "938.425" || total[27] != "1个未填" {
			t.Errorf("the total is %q", total)
		}
		community := h.Staff(model.RoleCommunity, s.column("SELECT area_code FROM estates WHERE name = '一园'")[0])
		wantPrinted(t, s.Get(community, boardPath+".pdf"), "—片区投资计入街道—")
	})
}
