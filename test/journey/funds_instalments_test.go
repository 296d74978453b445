package journey

import (
	"strings"
	"testing"

	"gongdi/api/apitest"
	"gongdi/model/quantity"
)

// uploadEarlier is uploadTransfers for transfers of some days ago.
func (m *money) uploadEarlier(days int, rows ...string) apitest.Answer {
	m.T.Helper()
	today := m.day
	defer func() { m.day = today }()
	m.day = string(quantity.Date(today).AddDays(-days))
	return m.uploadTransfers(rows...)
}

// wantRows checks for each row of a bank's list whether it is a twin, preselected or entered.
func wantRows(t *testing.T, list apitest.Answer, want string) {
	t.Helper()
	var got []string
	for i := range list.Items("items") {
		switch {
		case list.At("items", i, "proposed_pledge_id") != nil:
			got = append(got, "preselected")
		case list.At("items", i, "twins") != nil:
			got = append(got, "twin")
		default:
			got = append(got, list.Text("items", i, "status"))
		}
	}
	wantText(t, "the rows", strings.Join(got, " "), want)
}

const (
	firstInstalment  = "10000,测试甲,1栋1单元101,BANK0001"
	secondInstalment = "10000,测试甲,1栋1单元101,BANK0002"
)

var twoFifthsPaid = firstHomes(homeMoney{owed: 30_000}, homeMoney{owed: 50_000})

func TestTransfersThatAddUpToAReceiptAreItsTwins(t *testing.T) {
	eachSixHomes(t, func(t *testing.T, l *liftAccount) {
		receipt := l.receive(l.pledges[0], 20_000_00, "收据17")
		rows := []string{firstInstalment, secondInstalment, "3000,测试甲,1栋1单元101,BANK0003", "10000,测试乙,1栋1单元201,BANK0004"}
		list := l.uploadTransfers(rows...)
		wantRows(t, list, "twin twin preselected preselected")
		list.Has(`"partial":true`)

		l.answerForRow(list, 2, true, receipt).Want(204)
		wantRows(t, l.uploadTransfers(rows...), "booked twin preselected preselected")
		l.answerForRow(list, 3, true, receipt).Want(204)
		l.answerForRow(list, 4, true, receipt).Code(409, "not_a_twin")
		l.bookTransfers(list, 3, l.pledges[0]).Want(409).Has("receipt_known")
		wantRows(t, l.uploadTransfers("10000,测试甲,1栋1单元101,BANK0005"), "preselected")
		wantRows(t, l.uploadTransfers("10000,测试甲,1栋1单元101一期,", "10000,测试甲,1栋1单元101二期,"), "twin twin")
		l.wantMoney(twoFifthsPaid...)
	})
}

func TestTransfersInTwoListsAddUpToAReceipt(t *testing.T) {
	eachSixHomes(t, func(t *testing.T, l *liftAccount) {
		receipt := l.receive(l.pledges[0], 20_000_00, "收据17")
		first := l.uploadEarlier(12, firstInstalment)
		wantRows(t, first, "preselected")
		entered := l.bookTransfers(first, 2, l.pledges[0]).Want(200).Text("entered", 0, "receipt_id")
		second := l.uploadTransfers(secondInstalment)
		wantRows(t, second, "twin")
		l.answerForRow(second, 2, true, receipt).Want(204)

		l.Get(l.colleague, staffAPI+"receipts").Has("possible_duplicate", receipt)
		l.answerForReceipt(entered, receipt, true).Want(204)
		wantRows(t, l.uploadEarlier(12, firstInstalment), "booked")
		l.wantMoney(twoFifthsPaid...)
	})
}

func TestAReceiptTypedAfterItsTransfersIsTheirTwin(t *testing.T) {
	eachSixHomes(t, func(t *testing.T, l *liftAccount) {
		list := l.uploadEarlier(9, firstInstalment, secondInstalment)
		entered := l.bookTransfers(list, 2, l.pledges[0], 3, l.pledges[0]).Want(200)
		transfers := []string{entered.Text("entered", 0, "receipt_id"), entered.Text("entered", 1, "receipt_id")}
		for _, id := range transfers {
			l.Post(l.colleague, staffAPI+"receipts/"+id+"/check", nil).Want(200)
		}
		enter := func(fen int, reference string) apitest.Answer {
			return l.Post(l.clerk, pledges+"/"+l.pledges[0]+"/receipts", l.entry(fen, reference)).Want(201)
		}
		enter(3_000_00, "收据16").Lacks("twins")
		both := enter(20_000_00, "收据17")
		both.Has("possible_duplicate", transfers[0], transfers[1])
		l.Post(l.colleague, staffAPI+"twin-answers", fields{"receipt_id": both.Text("id"), "twin_ids": transfers, "same": true}).Want(204)
		l.check(both).Code(409, "voucher_checked")
		enter(10_000_00, "收据18").Has("possible_duplicate", transfers[0])
	})
}

func TestAReceiptMayBeTypedAMonthAfterItsTransfer(t *testing.T) {
	eachSixHomes(t, func(t *testing.T, l *liftAccount) {
		receipt := l.receive(l.pledges[0], 25_000_00, "收据17")
		const row = "25000,测试甲,1栋1单元101,"
		wantRows(t, l.uploadEarlier(32, row+"BANK0032"), "preselected")
		wantRows(t, l.uploadEarlier(31, row+"BANK0031"), "twin")
		list := l.uploadEarlier(9, row+"BANK0009")
		wantRows(t, list, "twin")
		l.answerForRow(list, 2, true, receipt).Want(204)
		wantRows(t, l.uploadEarlier(31, row+"BANK0031"), "preselected")
		l.wantMoney(halfPaid...)

		// Two receipts by hand are monthly instalments.
		earlier := l.entry(5_000_00, "收据1")
		earlier["received_on"] = quantity.Date(l.day).AddDays(-9)
		l.Post(l.clerk, pledges+"/"+l.pledges[1]+"/receipts", earlier).Want(201)
		l.Post(l.clerk, pledges+"/"+l.pledges[1]+"/receipts", l.entry(5_000_00, "收据2")).Want(201).Lacks("twins")
	})
}
