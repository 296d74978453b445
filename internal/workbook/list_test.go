package workbook_test

import (
	"bytes"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	. "gongdi/internal/workbook"
)

var sums = List[string]{
	Headings: map[string][]string{"day": {"日期", "时间"}, "sum": {"收入金额", "收入"}, "who": {"付款人", "户名"}},
	Needed:   [][]string{{"day"}, {"sum"}},
}

// written makes a workbook of one sheet.
func written(t testing.TB, rows ...[]any) *bytes.Reader {
	t.Helper()
	f := excelize.NewFile()
	for i, row := range rows {
		cell, err := excelize.CoordinatesToCellName(1, i+1)
		if err != nil {
			t.Fatal(err)
		}
		if err := f.SetSheetRow("Sheet1", cell, &row); err != nil {
			t.Fatal(err)
		}
	}
	var out bytes.Buffer
	if err := f.Write(&out); err != nil {
		t.Fatal(err)
	}
	return bytes.NewReader(out.Bytes())
}

func TestHeadingsAreFoundHoweverTheyAreWritten(t *testing.T) {
	for name, rows := range map[string][][]any{
		"plain":             {{"日期", "收入", "付款人"}, {"一", "5", "甲"}},
		"star and unit":     {{"日 期*", "收入金额（元）", "付款人（必填）"}, {"一", "5", "甲"}},
		"below a title":     {{"某小区收款"}, {}, {"日期", "收入", "户名"}, {"一", "5", "甲"}},
		"two rows":          {{"日期", "金额", "付款人"}, {"", "收入", ""}, {"一", "5", "甲"}},
		"names in two":      {{"日期", "", "付款人"}, {"", "收入", ""}, {"一", "5", "甲"}},
		"the better one":    {{"时间", "日期", "收入", "户名", "付款人"}, {"二", "一", "5", "乙", "甲"}},
		"repeated, moved":   {{"日期", "收入", "付款人"}, {"付款人", "日期", "收入"}, {"甲", "一", "5"}},
		"nothing in a cell": {{"日期", "收入", "付款人", "户名"}, {"一", "5", "NULL", "甲"}},
	} {
		src := written(t, rows...)
		var got []string
		headers, err := sums.Read(t.Context(), src, src.Size(), func(r *Record[string]) error {
			got = append(got, r.Text("day")+r.Text("sum")+r.Text("who"))
			return nil
		})
		if err != nil || headers != 1 || strings.Join(got, "|") != "一5甲" {
			t.Errorf("%s: %v %d %v", name, got, headers, err)
		}
	}
}

func TestMarksForTheCellAboveAreFollowed(t *testing.T) {
	src := written(t, []any{"日期", "收入", "付款人"}, []any{"一", 5, "甲"}, []any{"〃", 6, "同上"}, []any{"同上", 7, "乙"})
	var got []string
	_, err := sums.Read(t.Context(), src, src.Size(), func(r *Record[string]) error {
		got = append(got, r.Text("day")+r.Text("sum")+r.Text("who")+CellName(r.Column("who"), r.Number))
		return nil
	})
	if err != nil || strings.Join(got, "|") != "一5甲C2|一6甲C3|一7乙C4" {
		t.Errorf("%v %v", got, err)
	}
}

func TestTimesAreReadAsTheyAreWritten(t *testing.T) {
	zone := time.FixedZone("", 8*3600)
	for text, want := range map[string]string{
		"2026-12-15 09:12:33": "2026-12-15T09:12:33+08:00", "2026-12-15T09:12:33": "2026-12-15T09:12:33+08:00",
		"2026-12-15T01:12:33Z": "2026-12-15T01:12:33Z", "2026-12-15T09:12:33.120+08:00": "2026-12-15T09:12:33+08:00",
		"2026.12.15 09:12": "2026-12-15T09:12:00+08:00", "2026/12/15 下午 3:05": "2026-12-15T15:05:00+08:00",
		"2026/12/5 上午12:05": "2026-12-05T12:05:00+08:00", "2026年12月5日 9时5分": "2026-12-05T09:05:00+08:00",
		"２０２６年１２月５日": "2026-12-05T00:00:00+08:00", "20261205": "2026-12-05T00:00:00+08:00",
		"2026/12/5 3:05 PM": "2026-12-05T15:05:00+08:00",
		"20261205091233":    "2026-12-05T09:12:33+08:00", "2026-12-05 晚上8点": "2026-12-05T20:00:00+08:00",
		"2026-12-05 12:05 AM": "2026-12-05T00:05:00+08:00",
		"2026-12-05 晚上12点":    "2026-12-05T23:59:59+08:00", "2026-12-31 24:00": "2026-12-31T23:59:59+08:00",
		"2026年12月5日24点": "2026-12-05T23:59:59+08:00", "2026年12月5日夜里12点整": "2026-12-05T23:59:59+08:00",
		"2026-12-05 半夜十二点": "2026-12-05T23:59:59+08:00", "2026-12-05 晚上12点半": "2026-12-06T00:30:00+08:00",
		"2026-12-05 凌晨12点": "2026-12-05T00:00:00+08:00", "2026-12-05 中午12点": "2026-12-05T12:00:00+08:00",
		"2026-12-31 晚上1点": "2027-01-01T01:00:00+08:00", "2026-12-05 凌晨1点": "2026-12-05T01:00:00+08:00",
		"2026-12-05 中午1点": "2026-12-05T13:00:00+08:00", "2026-12-05 下午12:30": "2026-12-05T12:30:00+08:00",
		"2026-12-05 晚上5点": "2026-12-05T17:00:00+08:00", "2026-12-05 深夜11点": "2026-12-05T23:00:00+08:00",
		"2026-12-05 晚20:00": "2026-12-05T20:00:00+08:00", "2026-12-05 傍晚六点钟": "2026-12-05T18:00:00+08:00",
		"2026-12-05 24:30": "",
		"2026-02-30":       "", "昨天": "", "2026-12-05 25:00": "", "5个工作日": "", "": "",
	} {
		at, _, sound := Cell{Kind: Text, Text: text}.Instant(zone)
		if sound != (want != "") || sound && at.Format(time.RFC3339) != want {
			t.Errorf("%q: %v %v, want %q", text, at, sound, want)
		}
	}
	at, day, sound := Cell{Kind: Date, Text: "46371.5"}.Instant(zone)
	if !sound || day || at.Format(time.RFC3339) != "2026-12-15T12:00:00+08:00" {
		t.Errorf("%v %v %v", at, day, sound)
	}
}

func FuzzInstant(f *testing.F) {
	f.Add("2026/12/15 下午 3:05", byte(1))
	f.Fuzz(func(t *testing.T, text string, kind byte) {
		at, day, sound := Cell{Kind: Kind(kind % 5), Text: text}.Instant(time.UTC)
		if sound && day && !at.Equal(at.Truncate(24*time.Hour)) {
			t.Errorf("%q: %v", text, at)
		}
	})
}

// FuzzList gives any cells to the reader of lists: it reads them or refuses.
func FuzzList(f *testing.F) {
	f.Add("日期,收入\n一,5\n同上,〃")
	f.Fuzz(func(t *testing.T, table string) {
		var rows [][]any
		for line := range strings.SplitSeq(table, "\n") {
			var row []any
			for cell := range strings.SplitSeq(line, ",") {
				row = append(row, cell)
			}
			rows = append(rows, row)
		}
		if len(rows) > 50 || len(table) > 2000 {
			return
		}
		src := written(t, rows...)
		_, _ = sums.Read(t.Context(), src, src.Size(), func(r *Record[string]) error {
			_, _, _ = r.Text("day"), CellName(r.Column("sum"), r.Number), r.Cell("who").HasLostDigits()
			return nil
		})
	})
}
