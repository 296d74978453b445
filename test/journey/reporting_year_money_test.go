package journey

import (
	"fmt"
	"net/url"
	"strings"

	"gongdi/api/apitest"
	"gongdi/model"
	"gongdi/model/quantity"
)

// wantAllMoneyInTheBooks goes on with the year after its other figures are checked. A bank's list brings money to
// 1号院, whose collection holds 2,400, and to a new lift whose three homes signed for 60,000, 90,000 and 150,000.
func (y *ordinaryYear) wantAllMoneyInTheBooks() {
	y.clerk = y.Staff(model.RoleStreet, apitest.Street)
	l := newLiftAccount(y.App, threeShares...)
	home := y.column("SELECT id FROM properties WHERE estate_id = ? ORDER BY sort_key", y.estates["1号院"])[5]
	owner := y.bind("owner-of-601", home, "owner")
	collection := y.column("SELECT id FROM collections WHERE estate_id = ?", y.estates["1号院"])[0]
	labour := y.Post(y.clerk, collectionsPath+"/"+collection+"/homes/"+home+"/receipts",
		fields{"amount_fen": 626_00, "received_on": l.day, "source": "in_kind"}).Want(201)
	l.check(labour).Want(200)

	lift := y.Get(y.clerk, l.at("")).Text("unit")
	y.bookOrPutAside(l, []string{"季度结息"},
		"600,,测试丙,1号院1-1-301", "1200,,测试丁,1号院1-1-401", // the rest of a share, and too much
		"60150,,测试甲,"+lift+"101", "90000,,测试乙,"+lift+"201", "90000,,测试乙,"+lift+"201", // too much, and twice
		"3.21,,银行,季度结息", ",25,银行,账户管理费")
	y.wantPhoneAndLedgerToAgree(owner, "estate", y.estates["1号院"], 3900_00+600_00+1200_00)
	y.wantPhoneAndLedgerToAgree(l.owners[0], "lift", l.plan, 60_150_00+2*90_000_00)
	l.pay(-150, -90_000)
	l.spend("cash", 20_000)
	y.wantPhoneAndLedgerToAgree(l.owners[0], "lift", l.plan, 130_000_00)
}

// bookOrPutAside books each incoming row of a bank's list for the home that its remark names. The rows with the
// remarks in aside are left alone, and must hold up no other. A row is 收入, 支出, payer and remark.
func (y *ordinaryYear) bookOrPutAside(l *liftAccount, aside []string, rows ...string) {
	text := "交易日期,收入金额,支出金额,对方户名,交易地点/附言,流水号"
	for i, row := range rows {
		text += fmt.Sprintf("|%s,%s,2027000000%d", l.day, row, i)
	}
	list := y.Upload(y.clerk, bankLists, "bank.csv", textTable(text)).Want(201)
	wantAt(y.t, list, len(rows), "valid")
	path := bankLists + "/" + list.Text("id")
	for i := range rows {
		words := list.Text("items", i, "words")
		found := y.Get(y.clerk, staffAPI+"bank-candidates?q="+url.QueryEscape(words)).Want(200)
		if len(found.Items("items")) == 0 {
			continue
		}
		choice := object{"row": i + 2, "pledge_id": found.Text("items", 0, "pledge_id"), "above_share": true}
		receipt := y.Post(y.clerk, path+"/book", object{"rows": []object{choice}}).Want(200).Text("entered", 0, "receipt_id")
		y.Post(l.colleague, staffAPI+"receipts/"+receipt+"/check", nil).Want(200)
	}
	var open []string
	after := y.Get(y.clerk, path).Want(200)
	for i := range rows {
		if after.Text("items", i, "status") == "open" {
			open = append(open, after.Text("items", i, "words"))
		}
	}
	wantText(y.t, "the rows that are not booked", strings.Join(open, " "), strings.Join(aside, " "))
}

// wantPhoneAndLedgerToAgree compares the money that is left on an owner's phone, in the ledger, in the list 资金 and on paper.
func (y *ordinaryYear) wantPhoneAndLedgerToAgree(owner, kind, id string, fen int) {
	y.t.Helper()
	query := "?purpose_type=" + kind + "&purpose_id=" + id
	phone := y.Get(owner, map[string]string{"estate": "/api/v1/estates/", "lift": "/api/v1/lift-plans/"}[kind]+id+"/funds").Want(200)
	if left := phone.Number("in_fen") - phone.Number("refunded_fen") - phone.Number("out_fen"); left != float64(fen) {
		y.t.Errorf("the phone has %v fen, want %d", left, fen)
	}
	wantAt(y.t, y.Get(y.clerk, staffAPI+"ledger"+query), fmt.Sprint(map[string]float64{"cash": float64(fen)}), "balances")
	wantAt(y.t, y.Get(y.clerk, staffAPI+"ledger/totals"+query+"&by=purpose"), float64(fen), "items", 0, "balance_fen")
	for sheet, column := range map[string]int{"收支台账": 11, "分来源合计": 4} {
		rows := y.readShown("ledger.xlsx"+query, sheet)
		wantText(y.t, sheet, rows[len(rows)-1][column], quantity.Fen(fen).String())
	}
}
