package vote

import (
	"testing"
	"time"
)

func TestWhichLineCarriesAPaperTypedAfterTheClose(t *testing.T) {
	closes := time.Date(2026, 3, 8, 10, 0, 0, 0, time.UTC)
	const ms = time.Millisecond
	for _, c := range []struct {
		name   string
		line   ReceiptLine
		others int
		want   bool
	}{
		{"received and noted before the close, by one", ReceiptLine{closes.Add(-2 * ms), closes.Add(-ms), 1, 1, false}, 0,
			true},
		{"noted at the close, by one", ReceiptLine{closes.Add(-ms), closes, 1, 1, false}, 0, false},
		{"noted at the close, by two", ReceiptLine{closes.Add(-ms), closes, 1, 2, false}, 0, true},
		{"received at the close, by two", ReceiptLine{closes, closes.Add(ms), 1, 2, false}, 0, false},
		{"its sheets are taken", ReceiptLine{closes.Add(-2 * ms), closes.Add(-ms), 3, 1, false}, 3, false},
		{"one sheet is left", ReceiptLine{closes.Add(-2 * ms), closes.Add(-ms), 3, 1, false}, 2, true},
		{"struck", ReceiptLine{closes.Add(-2 * ms), closes.Add(-ms), 3, 2, true}, 0, false},
	} {
		if got := c.line.ProvesTimely(closes, c.others); got != c.want {
			t.Errorf("%s: %v", c.name, got)
		}
	}
}
