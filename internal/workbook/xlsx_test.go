package workbook

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io"
	"maps"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"
)

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// read writes down what a file holds: a line for each sheet, row and range.
func read(t testing.TB, file []byte) string {
	t.Helper()
	text, err := readFile(t, file)
	must(t, err)
	return text
}

func readFile(t testing.TB, file []byte) (string, error) {
	t.Helper()
	book, err := Open(t.Context(), bytes.NewReader(file), int64(len(file)))
	if err != nil {
		return "", err
	}
	return readBook(t, book)
}

func readBook(t testing.TB, book *Book) (string, error) {
	t.Helper()
	var b strings.Builder
	for _, sheet := range book.Sheets() {
		fmt.Fprintf(&b, "[%s]\n", sheet)
		err := book.Rows(t.Context(), sheet, func(r Row) error {
			fmt.Fprintf(&b, "%d:", r.Number)
			for _, c := range r.Cells {
				fmt.Fprintf(&b, " %s", written(c))
			}
			for _, m := range r.Merges {
				fmt.Fprintf(&b, " %s%d:%s%d", ColumnLetters(m.Left-1), m.Top, ColumnLetters(m.Right-1), m.Bottom)
			}
			b.WriteByte('\n')
			return nil
		})
		if err != nil {
			return "", err
		}
	}
	return strings.TrimSuffix(b.String(), "\n"), nil
}

// written is a text as it is, a number as 1<0.00>, a day as @45292<yyyy/m/d>, a
// fault as !#N/A and nothing as -.
func written(c Cell) string {
	format := ""
	if c.Format != "" && c.Format != "General" {
		format = "<" + c.Format + ">"
	}
	switch c.Kind {
	case Empty:
		return "-"
	case Number:
		return "#" + c.Text + format
	case Date:
		return "@" + c.Text + format
	case Fault:
		return "!" + c.Text
	default:
	}
	return c.Text
}

func lines(s ...string) string { return strings.Join(s, "\n") }

// xlsxOf packs a sheet with a style for each format, from 1.
func xlsxOf(t testing.TB, sheet string, formats ...string) []byte {
	t.Helper()
	styles := `<styleSheet><numFmts>`
	cells := `</numFmts><cellStyleXfs><xf numFmtId="14"/></cellStyleXfs><cellXfs><xf numFmtId="0"/>`
	for i, f := range formats {
		id := 176 + i
		if builtin := parseCount(f); builtin > 0 {
			id = builtin
		} else {
			styles += fmt.Sprintf(`<numFmt numFmtId="%d" formatCode="%s"/>`, id, strings.ReplaceAll(f, `"`, "&quot;"))
		}
		cells += fmt.Sprintf(`<xf numFmtId="%d"/>`, id)
	}
	return archive(t, map[string]string{
		"_rels/.rels":                `<Relationships><Relationship Id="r1" Type="http://x/officeDocument" Target="/xl/workbook.xml"/></Relationships>`,
		"xl/workbook.xml":            `<workbook><sheets><sheet name="甲&amp;乙" sheetId="1" r:id="r1"/></sheets></workbook>`,
		"xl/_rels/workbook.xml.rels": `<Relationships><Relationship Id="r1" Type="http://x/worksheet" Target="worksheets/sheet1.xml"/><Relationship Id="r2" Type="http://x/styles" Target="styles.xml"/><Relationship Id="r3" Type="http://x/sharedStrings" Target="sharedStrings.xml"/></Relationships>`,
		"xl/styles.xml":              styles + cells + `</cellXfs></styleSheet>`,
		"xl/sharedStrings.xml":       `<sst><si><t>张三</t></si><si><r><t>李</t></r><r><t xml:space="preserve">四 </t></r><rPh sb="0" eb="1"><t>lisi</t></rPh></si><si><t>一_x000D_&#10;二</t></si><si/></sst>`,
		"xl/worksheets/sheet1.xml":   sheet,
	})
}

func archive(t testing.TB, parts map[string]string) []byte {
	t.Helper()
	var b bytes.Buffer
	w := zip.NewWriter(&b)
	for _, name := range slices.Sorted(maps.Keys(parts)) {
		part, err := w.Create(name)
		must(t, err)
		_, err = io.WriteString(part, parts[name])
		must(t, err)
	}
	must(t, w.Close())
	return b.Bytes()
}

func TestCellsComeWithTheirKindAndFormat(t *testing.T) {
	formats := []string{`m"月"d"日"`, "0000", `0"栋"`, "14", "49", "17", "16", "58", "[Red]00;-00", "yyyy/m/d h:mm"}
	for _, c := range []struct{ cell, want string }{
		{`<c t="s"><v>0</v></c>`, "张三"},
		{`<c t="s"><v>1</v></c>`, "李四"},
		{`<c t="s"><v>2</v></c>`, "一\r\n二"},
		{`<c t="inlineStr"><is><t>a &lt;b&gt; <![CDATA[&c]]></t></is></c>`, "a <b> &c"},
		{`<c t="str"><f>A1&amp;"栋"</f><v>1栋</v></c>`, "1栋"},
		{`<c t="b"><v>1</v></c>`, "TRUE"},
		{`<c t="e"><v>#N/A</v></c>`, "!#N/A"},
		{`<c><f>SUM(B1)</f><v/></c>`, "!"},
		{`<c t="d"><v>2024-01-01T12:00:00</v></c>`, "@45292.5<yyyy/m/d>"},
		{`<c><v>80.450000000000003</v></c>`, "#80.45"},
		{`<c><v>5.2241960010101203E+17</v></c>`, "#522419600101012000"},
		{`<c><v>522419600101012345</v></c>`, "#522419600101012345"},
		{`<c><v>1E-3</v></c>`, "#0.001"},
		{`<c s="1"><v>45292</v></c>`, `@45292<m"月"d"日">`},
		{`<c s="2"><v>101</v></c>`, "#0101<0000>"},
		{`<c s="2"><v>10101</v></c>`, "#10101<0000>"},
		{`<c s="3"><v>1</v></c>`, `#1<0"栋">`},
		{`<c s="4"><v>45292</v></c>`, "@45292<yyyy/m/d>"},
		{`<c s="5"><v>45292</v></c>`, "#45292<@>"},
		{`<c s="6"><v>45292</v></c>`, "@45292<mmm-yy>"},
		{`<c s="7"><v>45292</v></c>`, "@45292<d-mmm>"},
		{`<c s="8"><v>45292</v></c>`, `@45292<m"月"d"日">`},
		{`<c s="9"><v>1</v></c>`, "#01<[Red]00;-00>"},
		{`<c s="10"><v>45292.25</v></c>`, "@45292.25<yyyy/m/d h:mm>"},
	} {
		sheet := `<worksheet><sheetData><row>` + c.cell + `</row></sheetData></worksheet>`
		if got, want := read(t, xlsxOf(t, sheet, formats...)), lines("[甲&乙]", "1: "+c.want); got != want {
			t.Errorf("%s is\n%s\nwant\n%s", c.cell, got, want)
		}
	}
}

func TestRowsKeepTheirNumbersAndRanges(t *testing.T) {
	sheet := `<worksheet><sheetData><row r="2"><c r="B2" t="s"><v>0</v></c><c r="D2" s="1"/></row><row r="3"/>` +
		`<row r="5" s="1"><c r="A5"><v>1</v></c><c r="C5" t="s"><v>3</v></c><c r="XFD5"><v>1</v></c></row></sheetData>` +
		`<mergeCells><mergeCell ref="A5:B5"/><mergeCell ref="B2:C5"/></mergeCells><row r="1"/></worksheet>`
	want := lines("[甲&乙]", "2: - 张三 B2:C5", "5: #1 B2:C5 A5:B5")
	for _, layout := range []string{sheet, strings.ReplaceAll(sheet, "><", "> \n<")} {
		if got := read(t, xlsxOf(t, layout)); got != want {
			t.Errorf("got\n%s", got)
		}
	}
}

func TestHiddenSheetsAreNotRead(t *testing.T) {
	f := excelize.NewFile()
	must(t, f.SetCellStr("Sheet1", "A1", "甲"))
	for _, name := range []string{"乙", "丙"} {
		_, err := f.NewSheet(name)
		must(t, err)
	}
	must(t, f.SetSheetVisible("乙", false))
	must(t, f.SetSheetRow("丙", "B2", &[]any{"x", 1.5}))
	var b bytes.Buffer
	must(t, f.Write(&b))
	must(t, f.Close())
	if got, want := read(t, b.Bytes()), lines("[Sheet1]", "1: 甲", "[丙]", "2: - x #1.5"); got != want {
		t.Errorf("got\n%s", got)
	}
}

func TestDamagedWorkbooksAreRefused(t *testing.T) {
	sheet := func(rows string) []byte {
		return xlsxOf(t, "<worksheet><sheetData>"+rows+"</sheetData></worksheet>")
	}
	good := sheet(`<row r="1"><c r="A1"><v>1</v></c></row>`)
	for name, c := range map[string]struct {
		file []byte
		want error
	}{
		"nothing":                      {nil, ErrUnreadable},
		"half a workbook":              {good[:len(good)/2], ErrUnreadable},
		"an archive of something else": {archive(t, map[string]string{"a.txt": "a"}), ErrUnreadable},
		"a row that breaks off":        {sheet(`<row r="1"><c r="A1"><v>1</row>`), ErrUnreadable},
		"an entity nobody knows":       {sheet(`<row r="1"><c t="str"><v>&nonsense;</v></c></row>`), ErrUnreadable},
		"a character no cell can hold": {sheet("<row r=\"1\">\x01</row>"), ErrUnreadable},
		"rows out of order":            {sheet(`<row r="2"/><row r="1"/>`), ErrUnreadable},
		"cells out of order":           {sheet(`<row r="2"><c r="B2"/><c r="A2"/></row>`), ErrUnreadable},
		"a text that is not there":     {sheet(`<row r="1"><c t="s"><v>9</v></c></row>`), ErrUnreadable},
		"a number that is none":        {sheet(`<row r="1"><c><v>1,5</v></c></row>`), ErrUnreadable},
		"texts that would fill memory": {archive(t,
			map[string]string{"xl/_rels/workbook.xml.rels": `<a><Relationship Type="sharedStrings" Target="t.xml"/></a>`,
				"xl/t.xml": strings.Repeat(" ", maxTexts+1)}), ErrTooLarge},
		"a sheet larger than any list":  {sheet(strings.Repeat(" ", maxUnpacked)), ErrTooLarge},
		"an element without an end tag": {sheet(`<row r="1"><c r="A1"><v>1</v></c></row><a>`), ErrUnreadable},
	} {
		if got, err := readFile(t, c.file); !errors.Is(err, c.want) {
			t.Errorf("%s: %q, %v", name, got, err)
		}
	}
}

// BenchmarkRows reads 20,000 homes, and a million rows that have a format only.
func BenchmarkRows(b *testing.B) {
	var homes, formatted strings.Builder
	for i := range 20_000 {
		fmt.Fprintf(&homes, `<row r="%d" spans="1:14">`, i+1)
		for c := range 14 {
			fmt.Fprintf(&homes, `<c r="%s%d" s="1" t="s"><v>%d</v></c>`, ColumnLetters(c), i+1, c%3)
		}
		homes.WriteString("</row>")
	}
	for i := range 1_000_000 {
		fmt.Fprintf(&formatted,
			`<row r="%d" spans="1:14" ht="14.25" customHeight="1"><c r="A%d" s="1"/><c r="B%d" s="1"/><c r="C%d" s="1"/></row>`, i+1, i+1, i+1, i+1)
	}
	for name, rows := range map[string]string{"homes": homes.String(), "formatted": formatted.String()} {
		file := xlsxOf(b, "<worksheet><sheetData>"+rows+"</sheetData></worksheet>", "0000")
		b.Run(name, func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				book, err := Open(b.Context(), bytes.NewReader(file), int64(len(file)))
				must(b, err)
				must(b, book.Rows(b.Context(), book.Sheets()[0], func(Row) error { return nil }))
			}
			runtime.KeepAlive(file)
		})
	}
}

// BenchmarkAMillionFormattedRows reads a sheet in which only formats stand, as
// somebody leaves it who has coloured whole columns. It is to take 5 s at most.
func BenchmarkAMillionFormattedRows(b *testing.B) {
	file := xlsxOf(b, "<worksheet><sheetData>"+
		strings.Repeat(`<row ht="14" customHeight="1"><c s="1"/><c s="1"/><c s="1"/></row>`,
			1<<20)+"</sheetData></worksheet>")
	for b.Loop() {
		if _, err := readFile(b, file); err != nil {
			b.Fatal(err)
		}
	}
}
