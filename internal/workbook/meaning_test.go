package workbook

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"
	"pgregory.net/rapid"

	"gongdi/internal/fault"
)

func TestNumbersAreReadInTheirUnits(t *testing.T) {
	for _, c := range []struct {
		measure               Measure
		above, heading, value string
		want                  int64
		err                   error
	}{
		{Money, "", "金额", "80.05", 8005, nil}, {Money, "", "金额", "1,234,567.89", 123456789, nil},
		{Money, "", "金额", "104.93999999999999", 10494, nil}, {Money, "", "金额", "１２．５０", 1250, nil},
		{Money, "", "金额", "(250.00)", -25000, nil}, {Money, "", "金额", "250.00-", -25000, nil},
		{Money, "", "金额", "¥-1", -100, nil}, {Money, "", "金额", "1 200.50", 120050, nil},
		{Money, "", "金额（万元）", "12.5", 125_000_00, nil}, {Money, "", "总投资（万）", "3", 30_000_00, nil},
		{Money, "", "总投资万元", "3", 30_000_00, nil}, {Money, "", "金额/分", "350", 350, nil},
		{Money, "", "投资(单位：亿元)", "0.02", 2_000_000_00, nil}, {Money, "", "金额(千元)", "2", 2_000_00, nil},
		{Money, "", "金额(万元)", "12.5万元", 125_000_00, nil}, {Money, "", "金额(万元)", "800元", 800_00, nil},
		{Money, "填报单位：万寿街道 单位： 万元", "金额", "1", 10_000_00, nil}, {Money, "单位：万元", "金额(元)", "1", 100, nil},
		{Money, "单位：户、万㎡、万元", "金额", "1", 10_000_00, nil}, {Area, "单位：户、万㎡、元", "面积", "1", 10_000_00, nil},
		{Money, "币种：人民币元 单位：万元", "金额", "1", 10_000_00, nil}, {Money, "某街道台账（万元）", "金额", "1", 10_000_00, nil},
		{Money, "本月共 12.5 万元", "金额", "1", 100, nil}, {Money, "施工单位：某公司", "金额(含税)", "1", 100, nil},
		{Money, "户名：王开元", "收入金额（+元）", "1", 100, nil}, {Area, "单位：万元", "面积", "1", 100, nil},
		{Area, "", "建筑面积（万平米）", "0.97", 9700_00, nil}, {Area, "", "面积", "80.5㎡", 8050, nil},
		{Money, "", "金额(万美元)", "1", 0, ErrUnit}, {Money, "币种：港币", "金额", "1", 0, ErrUnit},
		{Money, "", "金额美元", "1", 0, ErrUnit}, {Area, "", "面积(亩)", "1", 0, ErrUnit}, {Money, "", "金额", "5美元", 0, ErrUnit},
		{Money, "", "金额(单位：吊)", "1", 0, ErrUnit}, {Money, "", "金额(亩)", "1", 0, ErrUnit},
		{Money, "", "金额", "285，5", 0, ErrComma}, {Money, "", "金额", "12,34.5", 0, ErrComma},
		{Money, "", "金额", "2.500", 0, ErrNumber}, {Money, "", "金额(万元)", "2.500", 25_000_00, nil},
		{Money, "", "金额", "2500.000", 2_500_00, nil},
		{Money, "", "金额", "0,500", 0, ErrComma}, {Money, "", "金额", "1.200,50", 0, ErrComma},
		{Money, "", "金额", "1.005", 0, ErrNumber}, {Money, "", "金额(万元)", "3.1415926", 0, ErrNumber},
		{Money, "", "金额", "约5", 0, ErrNumber}, {Money, "", "金额", "12 50", 0, ErrNumber}, {Money, "", "金额", "", 0, ErrNumber},
		{Money, "", "金额", ".5", 0, ErrNumber}, {Money, "", "金额", "9e99", 0, ErrNumber},
		{Percent, "", "进度(%)", "40", 4000, nil}, {Percent, "", "进度(%)", "0.5", 50, nil},
		{Percent, "", "进度", "0.35", 3500, nil}, {Percent, "", "进度", "１％", 100, nil},
	} {
		unit := UnitOf(c.heading, c.measure).Or(UnitAbove([]string{c.above}, c.measure))
		if got, err := textCell(c.value).Hundredths(c.measure, unit); got != c.want || !errors.Is(err, c.err) {
			t.Errorf("%q under %q %q: %d %v, want %d %v", c.value, c.above, c.heading, got, err, c.want, c.err)
		}
	}
	rapid.Check(t, func(t *rapid.T) {
		n := rapid.Int64Range(0, 1_000_000_000_000).Draw(t, "fen")
		for _, text := range []string{fmt.Sprintf("%d.%02d", n/100, n%100), fmt.Sprint(float64(n) / 100)} {
			if got, err := textCell(text).Hundredths(Money, Unit{}); err != nil || got != n {
				t.Fatalf("%s came back as %d %v", text, got, err)
			}
		}
	})
}

func TestAFormatSaysWhatANumberIs(t *testing.T) {
	for _, c := range []struct {
		measure       Measure
		value, format string
		want          int64
	}{
		{Percent, "0.85", "0%", 8500}, {Percent, "1", "0.00%", 10000}, {Percent, "0.333333333", "0%", 3333},
		{Percent, "85", `0"%"`, 8500}, {Money, "12.5", `0.0"万元"`, 125_000_00}, {Money, "125000", `0\.0,"万"`, 125_000_00},
	} {
		cell := Cell{Kind: Number, Text: c.value, Format: c.format}
		if got, err := cell.Hundredths(c.measure, UnitOf("进度(%)", c.measure)); err != nil || got != c.want {
			t.Errorf("%+v: %d %v", c, got, err)
		}
	}
}

func TestWholeNumbers(t *testing.T) {
	for text, want := range map[string]int{"12": 12, "12栋": 12, "1,200 户": 1200, "12.0": 12, "２０２６年": 2026, "12.5": -1,
		"": -1, "若干": -1, "1,2": -1, "-5": -1} {
		if got, err := textCell(text).Whole(Unit{}); err == nil && got != want || err != nil && want >= 0 {
			t.Errorf("%q is %d %v, want %d", text, got, err, want)
		}
	}
}

func TestDaysMonthsAndClocks(t *testing.T) {
	for text, want := range map[string]string{
		"2021-03-05": "2021-03-05", "2021/3/5": "2021-03-05", "2021.3.5": "2021-03-05", "２０２１年３月５日": "2021-03-05",
		"44260": "2021-03-05", "44260.0": "2021-03-05", "2021年3月": "2021-03-01", "2021.10": "2021-10-01",
		"2021-02-30": "", "2021年13月": "", "3": "", "下月": "",
	} {
		if got, month, _ := textCell(text).Day(); got != want || month != strings.HasSuffix(want, "01") {
			t.Errorf("%q is %q %v, want %q", text, got, month, want)
		}
	}
	if got, _, sound := (Cell{Kind: Number, Text: "2021.1"}).Day(); sound {
		t.Errorf("January or October is read as %s", got)
	}
	for _, c := range []Cell{textCell("15:00:00"), textCell("下午3点"), {Kind: Date, Text: "0.625"}} {
		if got, sound := c.TimeOfDay(); !sound || got != 15*time.Hour {
			t.Errorf("%v: %v", c, got)
		}
	}
}

func refusalOf(t *testing.T, file []byte, want error) string {
	t.Helper()
	_, err := readFile(t, file)
	var refused *fault.Error
	if !errors.Is(err, want) || !errors.As(err, &refused) {
		t.Fatalf("got %v, want %v", err, want)
	}
	return refused.Detail
}

func TestARefusalSaysWhatTheFileIs(t *testing.T) {
	for want, file := range map[string][]byte{
		"PDF": []byte("%PDF-1.4\n1,2\n3,4\n"), "图片": []byte("\xff\xd8\xff\xe0"), ".rar": []byte("Rar!\x1a\x07"),
		"Word": archive(t, map[string]string{"word/document.xml": "<a/>",
			"_rels/.rels": `<a><Relationship Type="x/officeDocument" Target="word/document.xml"/></a>`}),
		".ods": archive(t, map[string]string{"mimetype": "application/vnd.oasis.opendocument.spreadsheet"}),
		".zip": archive(t, map[string]string{"名册.xlsx": "PK"}),
	} {
		if got := refusalOf(t, file, ErrUnreadable); !strings.Contains(got, want) {
			t.Errorf("%s: %s", want, got)
		}
	}
}

func TestARefusalStatesTheLimit(t *testing.T) {
	shared := func(length, rows int) []byte {
		return archive(t, map[string]string{
			"xl/workbook.xml": `<workbook><sheet name="甲" id="r1"/></workbook>`,
			"xl/_rels/workbook.xml.rels": `<a><Relationship Id="r1" Type="worksheet" Target="s.xml"/>` +
				`<Relationship Type="sharedStrings" Target="t.xml"/></a>`,
			"xl/t.xml": "<sst><si><t>" + strings.Repeat("长", length) + "</t></si></sst>",
			"xl/s.xml": "<a><sheetData>" + strings.Repeat(`<row><c t="s"><v>0</v></c></row>`, rows) + "</sheetData></a>",
		})
	}
	if _, err := readFile(t, shared(MaxCellLength, 1)); err != nil {
		t.Error(err)
	}
	wide := "<a><sheetData>" + strings.Repeat(`<row><c r="IV1"><v>1</v></c></row>`, Large.Cells/256+1) + "</sheetData></a>"
	for want, file := range map[string][]byte{
		"A1 太长：一个单元格最多 10000 个字": shared(MaxCellLength+1, 1), "最多 64 MB 文字": shared(MaxCellLength, 3000),
		"一个文件最多 300 万个": xlsxOf(t, "<a><sheetData><row>"+strings.Repeat("<c><v>1</v></c>", Large.Cells*11/10)),
		"最多 300 万个单元格":  xlsxOf(t, wide), "最多 40 万行": []byte(strings.Repeat("a,\n", Large.Rows+1)),
	} {
		if got := refusalOf(t, file, ErrTooLarge); !strings.Contains(got, want) {
			t.Errorf("%s: %s", want, got)
		}
	}
}

func TestStreamsNamedInCapitalsAreRead(t *testing.T) {
	file, err := os.ReadFile("testdata/shapes.xls")
	must(t, err)
	name := func(text string) (wide []byte) {
		for _, c := range []byte(text) {
			wide = binary.LittleEndian.AppendUint16(wide, uint16(c))
		}
		return wide
	}
	capitals := bytes.ReplaceAll(file, name("Workbook"), name("WORKBOOK"))
	if bytes.Equal(capitals, file) || read(t, capitals) != read(t, file) {
		t.Error("the workbook is read otherwise")
	}
}

func TestDaysFrom1904SurviveASecondProperty(t *testing.T) {
	file := archive(t, map[string]string{
		"xl/workbook.xml": `<workbook><workbookPr date1904="1"/><sheet name="甲" id="r1"/><x15:workbookPr a="1"/></workbook>`,
		"xl/_rels/workbook.xml.rels": `<a><Relationship Id="r1" Type="worksheet" Target="s.xml"/>` +
			`<Relationship Type="styles" Target="y.xml"/></a>`,
		"xl/y.xml": `<a><cellXfs><xf numFmtId="14"/></cellXfs></a>`,
		"xl/s.xml": `<a><sheetData><row><c><v>44561</v></c></row></sheetData></a>`,
	})
	if day, _, _ := firstRow(t, file).Cells[0].Day(); day != "2026-01-01" {
		t.Error(day)
	}
}

func allRows(t *testing.T, book *Book) (rows []Row) {
	t.Helper()
	must(t, book.Rows(t.Context(), book.Sheets()[0], func(r Row) error { rows = append(rows, r); return nil }))
	return rows
}

func opened(t *testing.T, file []byte) *Book {
	t.Helper()
	book, err := Open(t.Context(), bytes.NewReader(file), int64(len(file)))
	must(t, err)
	return book
}

func firstRow(t *testing.T, file []byte) Row {
	t.Helper()
	return allRows(t, opened(t, file))[0]
}

func TestStruckCellsAreKnownInEveryFormat(t *testing.T) {
	f := excelize.NewFile()
	style, err := f.NewStyle(&excelize.Style{Font: &excelize.Font{Strike: true}})
	must(t, errors.Join(err, f.SetSheetRow("Sheet1", "A1", &[]any{"甲", "乙"}), f.SetCellStyle("Sheet1", "B1", "B1", style),
		f.SetCellRichText("Sheet1", "C1", []excelize.RichTextRun{{Text: "丙", Font: &excelize.Font{Strike: true}}, {Text: "丁"}})))
	modern, err := f.WriteToBuffer()
	must(t, err)

	var s stream
	s.add(recBegin, 0x600, 5)
	s.add(recFont, 200, 0)
	s.add(recFont, 200, 8)
	s.add(recStyle, 0, 0)
	s.add(recStyle, 1, 0)
	s.add(recTexts, uint32(2), uint32(2), 1, byte(1), "甲", 2, byte(9), 1, "丙丁", 1, 1)
	s.add(recSheet, uint32(len(s)+4+10+4), byte(0), byte(0), byte(1), byte(1), "甲")
	s.add(recEnd)
	s.add(recBegin, 0x600, 0x10)
	s.add(recSharedText, 0, 0, 0, uint32(0))
	s.add(recSharedText, 0, 1, 1, uint32(0))
	s.add(recSharedText, 0, 2, 0, uint32(1))
	s.add(recEnd)
	tables, err := (&xls{data: s}).readGlobals()
	must(t, err)

	for name, row := range map[string]Row{
		"xlsx": firstRow(t, modern.Bytes()), "xls": allRows(t, &Book{tables: tables, limits: Large})[0],
		"html": firstRow(t, []byte(`<table><tr><td>甲<td style="text-decoration:line-through">乙<td><s>丙</s>丁</table>`)),
		"xml": firstRow(t, []byte(`<Workbook xmlns="urn:schemas-microsoft-com:office:spreadsheet"><Style ss:ID="a">`+
			`<Font ss:StrikeThrough="1"/></Style><Worksheet><Row><Cell><Data>甲</Data></Cell><Cell ss:StyleID="a">`+
			`<Data>乙</Data></Cell><Cell><Data><S>丙</S>丁</Data></Cell></Row></Worksheet></Workbook>`)),
	} {
		if c := row.Cells; c[0].Strike != NotStruck || c[1].Strike != Struck || c[2].Strike != PartlyStruck {
			t.Errorf("%s: %+v", name, c)
		}
	}
}

func TestALineWithMoreFieldsThanItsHeaderIsKnown(t *testing.T) {
	for file, want := range map[string]string{
		"日,金额,注\n一,5,甲\n二,1,200.00,乙\n三,1,200.00,\n四,6\n": "[false true true false]",
		"日,金额,注\n一,5.00,甲,\n二,6.00,,\n":                   "[false false]",
		"日,金额,注\n一,1,200.00,\n二,2,300.00,\n":              "[true true]",
	} {
		var got []bool
		rows := allRows(t, opened(t, []byte(file)))
		for _, r := range rows[1:] {
			got = append(got, r.Overflows(rows[0].Fields, 1))
		}
		if fmt.Sprint(got) != want {
			t.Errorf("%q: %v", file, got)
		}
	}
}

func TestTheUnitOfACellsFormatPrevailsOverItsColumns(t *testing.T) {
	column := UnitOf("总投资（万元）", Money)
	read := func(format string) (int64, error) {
		return Cell{Kind: Number, Text: "4800", Format: format}.Hundredths(Money, column)
	}
	for yuan, formats := range map[int64][]string{
		4800:       {`0.00"元"`, `#,##0.00\元`, `0元`, `0" 元整";[Red]-0"元"`, `G/通用格式"元"`, `0.0,"千元"`, `0!.0,"万元"`},
		4_800_000:  {`0"千元"`},
		48_000_000: {`0.00`, `#,##0.00_);[Red](#,##0.00)`, `0"万元"`, `0\万\元`, `"¥"#,##0.00`, `[$¥-804]0.00`, `[$-804]0`, `"约"0`},
	} {
		for _, format := range formats {
			if fen, err := read(format); err != nil || fen != yuan*100 {
				t.Errorf("%s: %d fen, %v; want %d yuan", format, fen, err, yuan)
			}
		}
	}
	for _, format := range []string{`0.00"美元"`, `0"万美元"`, `[$$-409]#,##0.00`, `\$0.00`, `0.00\ [$€-407]`, `"US$"0`, `[$USD] 0`, `"HK$"0`} {
		if fen, err := read(format); !errors.Is(err, ErrUnit) {
			t.Errorf("%s: %d fen, %v; want ErrUnit", format, fen, err)
		}
	}
}
