package complaints

import (
	"bytes"
	"errors"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"gongdi/internal/workbook"
	"gongdi/model/quantity"
	"gongdi/model/rule/term"
)

func TestFilesOfTheCentreAreRead(t *testing.T) {
	for name, want := range map[string]string{
		"tickets-heads": "GD20261201001", "tickets-rounded-a": " number_cut", "tickets-rounded-b": " number_cut",
	} {
		file, err := os.ReadFile("testdata/" + name + ".xlsx")
		if err != nil {
			t.Fatal(err)
		}
		rows, err := ticketRows(t.Context(), bytes.NewReader(file), int64(len(file)), nil)
		if err != nil || len(rows) != 1 {
			t.Fatalf("%s: %d rows, %v", name, len(rows), err)
		}
		filing, wrong, _ := rows[0].toFiling(time.Date(2026, 12, 17, 0, 0, 0, 0, time.UTC), term.Calendar{})
		got := filing.Ticket + ""
		for _, f := range wrong {
			got += " " + f.Code
		}
		if got != want {
			t.Errorf("%s: %q, want %q", name, got, want)
		}
	}
}

// FuzzTickets gives any cells to the reader of tickets: what it files has a ticket and words.
func FuzzTickets(f *testing.F) {
	f.Add("工单编号,诉求内容,受理时间,办结时限\n1,灯不亮,2026-12-15,同上")
	f.Fuzz(func(t *testing.T, table string) {
		if len(table) > 2000 {
			return
		}
		rows, err := ticketRows(t.Context(), strings.NewReader(table), int64(len(table)), nil)
		if err != nil {
			return
		}
		for _, r := range rows {
			if filing, wrong, _ := r.toFiling(time.Now(), term.Calendar{}); len(wrong) == 0 &&
				(filing.Ticket == "" || filing.Words == "") {
				t.Errorf("%q: %+v", table, filing)
			}
		}
	})
}

// TestTheCentresDeadlineIsReadAsItIsWritten counts from Tuesday, 15 December 2026, 09:12.
func TestTheCentresDeadlineIsReadAsItIsWritten(t *testing.T) {
	from := time.Date(2026, 12, 15, 9, 12, 0, 0, quantity.Shanghai)
	for text, want := range map[string]string{
		"2026-12-18T18:00:00": "2026-12-18 18:00:00", "2026.12.18 18:00": "2026-12-18 18:00:00",
		"2026/12/18 下午 6:00": "2026-12-18 18:00:00", "2026年12月18日18时": "2026-12-18 18:00:00",
		"2026/12/18": "2026-12-18 23:59:59", "2026年12月18日前": "2026-12-18 23:59:59", "12月18日前": "2026-12-18 23:59:59",
		"1月5日":  "2027-01-05 23:59:59",
		"5个工作日": "2026-12-22 23:59:59", "五个工作日内": "2026-12-22 23:59:59", "24小时": "2026-12-16 09:12:00",
		"3天内": "2026-12-18 23:59:59", "4日": "2026-12-21 23:59:59",
		"尽快": "", "13月1日": "", "2026-02-30": "",
	} {
		due, sound := deadlineIn(workbook.Cell{Kind: workbook.Text, Text: text}, from, term.Calendar{})
		got := ""
		if sound {
			got = due.In(quantity.Shanghai).Format(time.DateTime)
		}
		if got != want {
			t.Errorf("%s: %q, want %q", text, got, want)
		}
	}
}

func TestADayWithoutAYearIsTheLatestThatHasCome(t *testing.T) {
	show := func(at time.Time) string {
		if at.IsZero() {
			return "none"
		}
		return at.In(quantity.Shanghai).Format("2006-01-02 15:04")
	}
	// The cells are 受理日期, 受理时间 and 办结时限. Each import is at 07:00, when it is still the day before in UTC.
	for _, c := range []struct {
		today       quantity.Date
		cells, want string
	}{
		{"2027-01-01", ",12月30日 09:10,", "2026-12-30 09:10, none"},
		{"2027-01-01", ",12月30日09:10,", "2026-12-30 09:10, none"},
		{"2027-01-01", ",12月30日9时10分,", "2026-12-30 09:10, none"},
		{"2027-01-01", ", １２月３０日 ０９：１０,", "2026-12-30 09:10, none"},
		{"2027-01-01", ",12月30日 周三 下午3点,", "2026-12-30 15:00, none"},
		{"2027-01-01", ",12月30日 晚上12点,1月5日晚上12点前", "2026-12-30 23:59, 2027-01-05 23:59"},
		{"2027-01-01", "12月30日,晚上1点,1月5日24点", "2026-12-31 01:00, 2027-01-05 23:59"},
		{"2027-01-01", "12月30日,凌晨12点,1月5日中午12点", "2026-12-30 00:00, 2027-01-05 12:00"},
		{"2027-01-01", ",12-30 09:10,1/5 18:00", "2026-12-30 09:10, 2027-01-05 18:00"},
		{"2027-01-01", ",12月30号,1月5号前", "2026-12-30 00:00, 2027-01-05 23:59"},
		{"2027-01-01", "12月30日,09:10,24小时", "2026-12-30 09:10, 2026-12-31 09:10"},
		{"2027-01-01", ",12月30日,1月5日", "2026-12-30 00:00, 2027-01-05 23:59"},
		{"2027-01-01", ",12月30日,12月31日 18:00前", "2026-12-30 00:00, 2026-12-31 18:00"},
		{"2027-01-01", ",12月30日,12月29日", "2026-12-30 00:00, none, deadline_unreadable"},
		{"2027-01-01", ",12月30日,3-5天", "2026-12-30 00:00, none, deadline_unreadable"},
		{"2027-01-01", ",,12月31日", "none, 2026-12-31 23:59"},
		{"2027-01-01", ",01月01日 06:30,", "2027-01-01 06:30, none"},
		{"2027-01-01", ",1月1日 09:10,", "none, none, time_unreadable"},
		{"2027-01-06", ",1月5日,9月30日", "2027-01-05 00:00, 2027-09-30 23:59"},
		{"2027-01-01", ",1月2日,", "2026-01-02 00:00, none"},
		{"2027-01-01", ",13月1日,", "none, none, time_unreadable"},
		{"2027-03-01", ",2月29日,", "none, none, time_unreadable"},
		{"2028-01-01", ",12月30日,2月29日", "2027-12-30 00:00, 2028-02-29 23:59"},
		{"2028-03-01", ",2月29日,", "2028-02-29 00:00, none"},
		{"2029-01-01", ",2月29日,", "2028-02-29 00:00, none"},
	} {
		table := "工单编号,诉求内容,受理日期,受理时间,办结时限\nGD-1,灯不亮," + c.cells
		rows, err := ticketRows(t.Context(), strings.NewReader(table), int64(len(table)), nil)
		if err != nil || len(rows) != 1 {
			t.Fatalf("%s: %d rows, %v", c.cells, len(rows), err)
		}
		filing, wrong, odd := rows[0].toFiling(c.today.Start().Add(7*time.Hour).UTC(), term.Calendar{})
		got := show(filing.At) + ", " + show(filing.Due)
		for _, f := range append(wrong, odd...) {
			got += ", " + f.Code
		}
		if got != c.want {
			t.Errorf("%s on %s: %q, want %q", c.cells, c.today, got, c.want)
		}
	}
}

// TestUsualHeadingsOfTicketsAreKnown has the heads of exports of several cities.
func TestUsualHeadingsOfTicketsAreKnown(t *testing.T) {
	for _, heads := range []string{
		"12345工单编号,来电人,来电号码,诉求标题,12345内容描述,事发地点,来电时间,办结时限", "工单编号*,市民姓名,联系电话,工单标题,诉求内容（必填）,详细地址,受理时间,截止时间",
		"受理编号,反映人,反映人电话,主题,主要内容,问题地点,登记时间,要求办结时间", "派单编号,联系人姓名,手机,工单主题,反映问题,具体位置,下派时间,限办时间",
		"流水号,投诉人,主叫号码,事项标题,来电诉求,发生地点,创建时间,反馈截止时间", "序号,工单编码,诉求人,诉求人电话,标题,工单描述,涉及地址,转办时间,回复时限",
	} {
		book := excelize.NewFile()
		cells := strings.Split(heads, ",")
		values := []any{"GD-1", "某人", "19900001234", "灯坏了", "楼道灯不亮", "临江花园3栋", "2026-12-15 09:12", "2026-12-18 18:00"}
		if cells[0] == "序号" {
			values = append([]any{1}, values...)
		}
		if err := errors.Join(book.SetSheetRow("Sheet1", "A1", &cells),
			book.SetSheetRow("Sheet1", "A2", &values)); err != nil {
			t.Fatal(err)
		}
		var file bytes.Buffer
		if err := book.Write(&file); err != nil {
			t.Fatal(err)
		}
		rows, err := ticketRows(t.Context(), bytes.NewReader(file.Bytes()), int64(file.Len()), nil)
		if err != nil || len(rows) != 1 {
			t.Errorf("%s: %d rows, %v", heads, len(rows), err)
			continue
		}
		f, wrong, odd := rows[0].toFiling(time.Date(2026, 12, 17, 0, 0, 0, 0, time.UTC), term.Calendar{})
		if len(wrong)+len(odd) != 0 || f.Ticket != "GD-1" || f.Name != "某人" || f.Phone != "19900001234" ||
			f.Place != "临江花园3栋" || f.At.IsZero() || f.Due.IsZero() || !strings.Contains(f.Words, "灯坏了") {
			t.Errorf("%s: %+v %v %v", heads, f, wrong, odd)
		}
	}
}
