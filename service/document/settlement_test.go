package document

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"gongdi/model/rule/settle"
	"gongdi/service/document/papertest"
)

func TestASettlementFitsOnePage(t *testing.T) {
	for homes, pages := range map[int]int{1: 1, 14: 1, 36: 1, 60: 3} {
		paper := &Settlement{Unit: "供电局家属院12栋3单元", Reason: strings.Repeat("结", 100), Version: 1, Returned: 1,
			Result: settle.Result{Spent: 99_999_999, InKind: 1}}
		for i := range homes {
			paper.Homes = append(paper.Homes, SettledHome{fmt.Sprint("12栋3单元", 101+i), 9_000_000, 9_999_999, 9_000_000})
		}
		var pdf bytes.Buffer
		if err := WriteSettlement(&pdf, paper); err != nil {
			t.Fatal(err)
		}
		if got := len(papertest.Pages(t, pdf.Bytes())); got != pages {
			t.Errorf("%d homes take %d pages, want %d", homes, got, pages)
		}
	}
}
