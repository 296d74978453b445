package bank

import (
	"strings"
	"testing"
)

// FuzzBankList gives any cells to the reader of bank lists: a line has a day and an amount.
func FuzzBankList(f *testing.F) {
	f.Add("日期,收入,流水号\n2026-05-01,5,R1")
	f.Fuzz(func(t *testing.T, table string) {
		if len(table) > 2000 {
			return
		}
		read, err := readBank(t.Context(), strings.NewReader(table), int64(len(table)), "2026-06-30")
		if err != nil {
			return
		}
		for _, l := range read.lines {
			if l.amount <= 0 || l.on == "" {
				t.Errorf("%q: %+v", table, l)
			}
		}
	})
}
