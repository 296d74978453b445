package projects

import (
	"testing"

	"gongdi/internal/workbook"
)

func TestACellNamesOneBatchYearOrNone(t *testing.T) {
	for text, want := range map[string]int{
		"2027": 2027, "２０２７年度": 2027, "2027年第一批": 2027, "第二批（2027）": 2027, "二〇二七年": 2027, "27年第1批": 2027,
		"2027-03-01": 2027, "2027.3": 2027, "2027计划": 2027,
		"2026-2027": 0, "2026—27年": 0, "2026、2027年": 0, "第一批": 0, "1": 0, "明年": 0, "": 0,
	} {
		if got := readBatchYear(workbook.Cell{Kind: workbook.Text, Text: text}); got != want {
			t.Errorf("%q is %d, want %d", text, got, want)
		}
	}
}

func TestOnlyATitlesOwnYearIsTheLedgers(t *testing.T) {
	for _, c := range []struct {
		sheet, title string
		want         int
	}{
		{"Sheet1", "附件1 2027年改造计划", 2027}, {"Sheet1", "改造台账（2027）", 2027}, {"2027", "改造台账", 2027},
		{"Sheet1", "二〇二七年度台账 填报日期：2026 年 12 月", 2027}, {"Sheet1", "2000年底前建成小区2027年计划（2000户）", 2027},
		{"Sheet1", "金府办〔2021〕140号 2027年计划", 2027}, {"2027年", "2026—2027年计划", 2027},
		{"Sheet1", "2026—2027年计划", 0}, {"2026", "2027年计划", 0}, {"Sheet1", "台账 2026.12.03", 0},
	} {
		if got := findSheetYear(c.sheet, []string{c.title}); got != c.want {
			t.Errorf("%s, %s: %d, want %d", c.sheet, c.title, got, c.want)
		}
	}
}
