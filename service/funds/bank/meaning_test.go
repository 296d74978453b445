package bank

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"gongdi/model"
	"gongdi/model/quantity"
)

// readText reads a list whose lines are parted by |.
func readText(t *testing.T, table string) *bankSheet {
	t.Helper()
	text := strings.ReplaceAll(table, "|", "\n")
	sheet, err := readBank(t.Context(), strings.NewReader(text), int64(len(text)), "2026-06-30")
	if err != nil {
		t.Fatalf("%s: %v", table, err)
	}
	return sheet
}

// summary writes the lines as +5.00甲 and the findings as B3 code.
func summary(sheet *bankSheet) string {
	var out []string
	for _, l := range sheet.lines {
		out = append(out, map[model.Direction]string{model.MoneyIn: "+", model.MoneyOut: "-"}[l.direction]+
			l.amount.String()+l.payer)
	}
	for _, f := range sheet.findings {
		out = append(out, f.Cell+" "+f.Code)
	}
	return strings.Join(out, " ")
}

func TestRowsOfABankMeanWhatTheySay(t *testing.T) {
	const a, b, c = "2026-05-01,", "2026-05-02,", "2026-05-03,"
	for _, test := range []struct{ name, table, want string }{
		{"a minus under outgoing is outgoing", "日期,收入,支出|" + a + "70,0|" + b + "0,-30", "+70.00 -30.00"},
		{"directions under any heading", "日期,性质,金额|" + a + "收入,70|" + b + "支出,30|" + c + "其他,1",
			"+70.00 -30.00 B4 direction_unknown"},
		{"directions in brackets", "日期,发生额(借),发生额（贷方，元）|" + a + ",70|" + b + "30,", "+70.00 -30.00"},
		{"directions above the headings", "日期,支出,收入|,金额,金额|" + a + ",70|" + b + "30,", "+70.00 -30.00"},
		{"directions above a whole header", ",借方,,贷方,|日期,笔数,金额,笔数,金额|" + a + ",,1,70|" + b + "1,30,,", "+70.00 -30.00"},
		{"directions above counts", "日期,贷方,,借方,|,笔数,金额,笔数,金额|" + a + "1,70,,|" + b + ",,1,30", "+70.00 -30.00"},
		{"the direction in the title", "五月支出明细|日期,金额|" + a + "30", "-30.00"},
		{"sections", "日期,金额|一、收入|" + a + "70|二、支出|" + b + "30", "+70.00 -30.00"},
		{"a mark against the column", "日期,借贷,入账金额|" + a + "贷,70|" + b + "借,30", "+70.00 -30.00"},
		{"the balance tells", "日期,金额,余额|" + a + "70,70|" + b + "30,40", "+70.00 -30.00"},
		{"the holder's name tells", "户名：某街道|日期,金额,付款人,收款人|" + a + "70,甲,某街道|" + b + "30,某街道,乙", "+70.00甲 -30.00乙"},
		{"nothing tells, and money left", "日期,金额,摘要|" + a + "70,出资|" + b + "30,退款",
			"B2 direction_unknown B3 direction_unknown"},
		{"nothing tells", "日期,金额|" + a + "70", "+70.00 B1 direction_assumed"},
		{"a list of receipts", "缴费日期,缴费人,金额|" + a + "甲,70", "+70.00甲"},
		{"a refund under a title of receipts", "缴款明细|日期,金额,摘要|" + a + "70,|" + b + "30,退款", "+70.00 B4 direction_unknown"},
		{"codes for directions", "日期,金额,借贷代码|" + a + "70,2", "C2 direction_unknown"},
		{"twin columns", "日期,金额,金额|" + a + ",70", "C2 direction_unknown"},

		{"a reversal takes its credit back", "日期,收入,对方户名|" + a + "70,甲|" + a + "70,乙|" + b + "-70,甲|" + c + "70,甲",
			"+70.00乙 +70.00甲 B2 reversed B4 reversal"},
		{"the latest first", "日期,收入,对方户名|" + c + "70,甲|" + b + "-70,甲|" + a + "70,甲", "+70.00甲 B3 reversal B4 reversed"},
		{"a debit that is called a reversal", "日期,收入,支出,摘要|" + a + "70,,|" + b + ",70,冲正", "B2 reversed C3 reversal"},
		{"a part taken back", "日期,收入,对方户名|" + a + "70,甲|" + b + "-20,甲", "B2 reversed B3 reversal"},
		{"money paid back", "日期,收入,支出,对方户名|" + a + "70,,甲|" + b + ",70,甲", "+70.00甲 -70.00甲 B2 payment_returned"},
		{"states", "发生时间,收/支,金额,当前状态|" + a + "收入,1,已存入零钱|" + a + "收入,2,已全额退款|" + a + "收入,3,等待付款|" +
			a + "收入,4,某种|" + a + "不计收支,5,交易成功|" + a + "收入,6,未成功",
			"+1.00 D3 payment_failed D4 payment_failed D5 state_unknown B6 not_counted D7 payment_failed"},
		{"a state under any heading", "日期,收入,情况|" + a + "1,|" + a + "2,支付失败", "+1.00 C3 payment_failed"},
		{"a flag for reversals", "日期,收入,冲正标志|" + a + "1,否|" + a + "2,是", "+1.00 C3 payment_failed"},

		{"words like a sum", "摘要,日期,收入|合计两期出资," + a + "70|期初欠款," + a + "5|本日合计," + a + "75|总计,,75|打印人：甲",
			"+70.00 +5.00 B4 sum_line"},
		{"a time beside the day", "交易时间,记账日期,收入|09:30:00," + a + "70", "+70.00"},

		{"the other party", "户名,日期,收入,对方账号与户名|某街道," + a + "70,6222000011112222/甲|某街道," + a + "5,", "+70.00甲 +5.00"},
		{"the other party in brackets", "日期,收入,收(付)方名称|" + a + "70,甲", "+70.00甲"},
		{"the holder alone", "账号,户名,日期,收入,支出|1,某街道," + a + "70,", "+70.00"},
		{"payers under 户名", "户名,日期,收入|甲," + a + "70|乙," + a + "5", "+70.00甲 +5.00乙"},

		{"a unit above", "单位：万元|日期,收入|" + a + "1.5", "+15,000.00"},
		{"a unit below", "日期,收入|,万元|" + a + "1.5", "+15,000.00"},
		{"a unit that is not known", "日期,收入(美元)|" + a + "1", "B2 amount_unreadable"},
		{"another currency", "日期,收入,币种|" + a + "1,人民币|" + a + "1,USD", "+1.00 C3 currency_unknown"},
		{"a comma that parts a number", "日期,对方户名,收入|" + a + "甲,1,200.00|" + a + "乙,5", "+5.00乙 D2 row_overflows"},

		{"a row against the balance", "日期,收入,支出,余额|期初余额,,,10|" + a + "70,,80|" + b + "500,,130|" + c + ",30,100",
			"+70.00 -30.00 D4 balance_differs"},
		{"receipts alone leave gaps", "日期,收入,余额|" + a + "70,70|" + b + "5,20", "+70.00 +5.00 C3 balance_differs"},
	} {
		if got := summary(readText(t, test.table)); got != test.want {
			t.Errorf("%s:\n got %s\nwant %s", test.name, got, test.want)
		}
	}
}

func TestAWalletsGoodsAreThePayersNote(t *testing.T) {
	got := readText(t, "交易时间,交易对方,商品,收/支,金额(元),备注|2026-05-01 08:00:00,甲,3栋501,收入,¥7.00,/")
	if len(got.lines) != 1 || got.lines[0].words != "3栋501" {
		t.Errorf("%+v", got)
	}
}

// generatedRow is a movement of a generated list; change is what it did to the balance.
type generatedRow struct {
	day, payer, state, words string
	amount, change, balance  quantity.Fen
	out                      bool
}

// generateRows draws receipts, payments out, failed payments and reversals, and returns the sum of
// the receipts that stayed.
func generateRows(t *rapid.T) (rows []generatedRow, stayed quantity.Fen) {
	balance := quantity.Fen(100_000_000_00)
	var standing []generatedRow
	for i := range rapid.IntRange(1, 25).Draw(t, "rows") {
		r := generatedRow{day: fmt.Sprintf("2026-05-%02d", 1+i/2), state: "交易成功", words: "出资",
			payer:  rapid.SampledFrom([]string{"甲", "乙", "丙"}).Draw(t, "payer"),
			amount: rapid.SampledFrom([]quantity.Fen{1, 500_00, 1_200_00, 13_461_54}).Draw(t, "amount")}
		switch kind := rapid.IntRange(0, 5).Draw(t, "kind"); {
		case kind == 0:
			r.out, r.change, r.words = true, -r.amount, "工程款"
		case kind == 1:
			r.state = rapid.SampledFrom([]string{"交易关闭", "失败", "待支付"}).Draw(t, "state")
		case kind == 2 && len(standing) > 0:
			at := rapid.IntRange(0, len(standing)-1).Draw(t, "reversed")
			r.payer, r.amount, r.words = standing[at].payer, -standing[at].amount, "冲正"
			r.change, stayed, standing = r.amount, stayed+r.amount, slices.Delete(standing, at, at+1)
		default:
			r.change, stayed, standing = r.amount, stayed+r.amount, append(standing, r)
		}
		balance += r.change
		r.balance = balance
		rows = append(rows, r)
	}
	return rows, stayed
}

// amountLayouts write the headings of the amounts, and the cells of one that came in and went out.
var amountLayouts = [][3]string{
	{"收入金额\t支出金额", "%s\t", "\t%s"}, {"贷方发生额\t借方发生额", "%s\t0.00", "0.00\t-%s"},
	{"金额(支出)\t金额(收入)", "/\t%s", "%s\t/"}, {"借贷标记\t交易金额", "贷\t%s", "借\t%s"},
	{"类别\t发生额", "收入\t%s", "支出\t-%s"}, {"交易金额", "+%s", "-%s"},
}

func TestTheSumOfferedIsTheMoneyThatStayed(t *testing.T) {
	units := map[string]func(quantity.Fen) string{
		"元": quantity.Fen.String,
		"分": func(f quantity.Fen) string { return fmt.Sprint(int64(f)) },
		"万元": func(f quantity.Fen) string {
			return strings.Replace(fmt.Sprintf("%+d.%06d", f/1e6, max(f, -f)%1e6), "+", strings.Repeat("-", int(min(max(-f, 0), 1))), 1)
		},
	}
	property := func(rt *rapid.T) {
		rows, stayed := generateRows(rt)
		layout := rapid.SampledFrom(amountLayouts).Draw(rt, "layout")
		unit := rapid.SampledFrom([]string{"元", "分", "万元"}).Draw(rt, "unit")
		if rapid.Bool().Draw(rt, "the latest first") {
			slices.Reverse(rows)
		}
		text := "单位：" + unit + "|交易日期\t" + layout[0] + "\t对方户名\t摘要\t交易状态\t" +
			rapid.SampledFrom([]string{"余额", "其他"}).Draw(rt, "balance")
		for _, r := range rows {
			form := layout[1]
			if r.out {
				form = layout[2]
			}
			amounts := strings.Replace(fmt.Sprintf(form, units[unit](r.amount)), "+-", "-", 1)
			text += "|" + strings.Join([]string{r.day, amounts, r.payer, r.words, r.state, units[unit](r.balance)}, "\t")
		}
		sheet, offered := readText(t, text), quantity.Fen(0)
		for _, l := range sheet.lines {
			if l.direction == model.MoneyIn {
				offered += l.amount
			}
		}
		if offered != stayed {
			rt.Fatalf("%s offered, %s stayed: %s\n%s", offered, stayed, summary(sheet), strings.ReplaceAll(text, "|", "\n"))
		}
	}
	for seed := range 300 {
		draws := make([]byte, 16<<10)
		_, _ = rand.NewChaCha8([32]byte{byte(seed), byte(seed >> 8)}).Read(draws)
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) { rapid.MakeFuzz(property)(t, draws) })
	}
}
