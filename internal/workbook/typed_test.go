package workbook

import "testing"

func TestWhatWasTypedIsHadBackOrNotAtAll(t *testing.T) {
	day := func(count, format string) Cell { return Cell{Kind: Date, Text: count, Format: format} }
	text := func(s string) Cell { return Cell{Kind: Text, Text: s} }
	for _, c := range []struct {
		cell Cell
		want string // ? where it cannot be known
	}{
		{day("45292", `m"月"d"日"`), "1-1"},
		{day("45418", `m"月"d"日";@`), "5-6"},
		{day("46067", `[$-804]m"月"d"日"`), "2-14"},
		{day("45292", `m\月d\日`), "1-1"},
		{day("45293", "d-mmm"), "1-2"},
		{day("45293", `[$-409]d\-mmm;@`), "1-2"},
		{day("45293", "m/d"), "1-2"},
		{day("45293", "mm-dd"), "1-2"},
		{day("45293", "d/m"), "?"},
		{day("45293", "yyyy/m/d"), "?"},
		{day("11689", "mmm-yy"), "?"}, // 1-32 or 1-1932
		{day("45292", `yyyy"年"m"月"`), "?"},
		{day("45292.5", `m"月"d"日"`), "?"},
		{day("0.5", "h:mm"), "?"},
		{day("1", `m"月"d"日"`), "?"},
		{text("1月2日"), "1-2"},
		{text("12月31日"), "12-31"},
		{text("13月2日"), "?"},
		{text("2-Jan"), "1-2"},
		{text("14-Feb"), "2-14"},
		{text("2-Box"), "2-Box"},
		{text("Jan-02"), "?"}, // 1-2002 or 2002-1
		{text("Jan-32"), "?"},
		{text("2-Jan-24"), "?"},
		{text("2024/1/2"), "?"},
		{text("2024-01-02 00:00:00"), "?"},
		{text("01/02/2024"), "?"},
		{text("2001年2月"), "?"},
		{text("1-101"), "1-101"},
		{text("1-1-101"), "1-1-101"},
		{text("商铺1"), "商铺1"},
		{Cell{Kind: Number, Text: "0101", Format: "0000"}, "0101"},
		{Cell{Kind: Number, Text: "10101", Format: generalFormat}, "10101"},
		{Cell{Kind: Fault, Text: "#N/A"}, "?"},
		{Cell{}, ""},
	} {
		got, ok := c.cell.Typed()
		if !ok {
			got = "?"
		}
		if got != c.want {
			t.Errorf("%+v was typed as %q, want %q", c.cell, got, c.want)
		}
	}
}

func TestANumberThatLostDigitsIsKnown(t *testing.T) {
	for _, c := range []struct {
		kind Kind
		text string
		want bool
	}{
		{Number, "522424195001010000", true},
		{Number, "1234567890123456", true},
		{Number, "123456789012345", false},
		{Number, "19900000001", false},
		{Number, "80.123456789012345", false},
		{Text, "522424195001010008", false},
		{Text, "5.22424E+17", true},
		{Text, "5.2242419500101E+017", true},
		{Text, "E+17", false},
		{Empty, "", false},
	} {
		if got := (Cell{Kind: c.kind, Text: c.text}).HasLostDigits(); got != c.want {
			t.Errorf("%s: %v", c.text, got)
		}
	}
}

func TestColumnsAreNamedAsInASpreadsheet(t *testing.T) {
	for column, want := range map[int]string{-1: "", 0: "A", 25: "Z", 26: "AA", 255: "IV", 701: "ZZ", 702: "AAA",
		16383: "XFD"} {
		if got := ColumnLetters(column); got != want {
			t.Errorf("%d is %q, want %q", column, got, want)
		}
		if want != "" && columnOf(want+"12") != column {
			t.Errorf("%s is %d", want, columnOf(want+"12"))
		}
	}
}
