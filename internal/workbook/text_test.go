package workbook

import (
	"strings"
	"testing"

	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/unicode"
)

func encoded(t testing.TB, text, name string) []byte {
	t.Helper()
	var b []byte
	var err error
	switch name {
	case "UTF-8":
		return []byte(text)
	case "UTF-8 with its mark":
		return []byte("\ufeff" + text)
	case "GB 18030":
		b, err = simplifiedchinese.GB18030.NewEncoder().Bytes([]byte(text))
	case "UTF-16":
		b, err = unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().Bytes([]byte(text))
	}
	must(t, err)
	return b
}

func TestTextsAreReadInEveryEncoding(t *testing.T) {
	const list = "房号,产权人\r\n0101,张三\r\n0102,㐂䶮\r\n"
	const page = `<html><meta charset="gb2312"><table><tr><td>房号</td><td>产权人<tr><td>0101<td>张三</table>`
	const sheet = `<?xml version="1.0" encoding="gb2312"?><Workbook xmlns="urn:schemas-microsoft-com:office:spreadsheet"><Worksheet ss:Name="甲"><Table><Row><Cell><Data ss:Type="String">房号</Data></Cell></Row></Table></Worksheet></Workbook>`
	for _, name := range []string{"UTF-8", "UTF-8 with its mark", "GB 18030", "UTF-16"} {
		for text, want := range map[string]string{
			list:  lines("[Sheet1]", "1: 房号 产权人", "2: 0101 张三", "3: 0102 㐂䶮"),
			page:  lines("[Sheet1]", "1: 房号 产权人", "2: 0101 张三"),
			sheet: lines("[甲]", "1: 房号"),
		} {
			if got := read(t, encoded(t, text, name)); got != want {
				t.Errorf("%s\n%s\nwant\n%s", name, got, want)
			}
		}
	}
}

func TestListsWithSeparators(t *testing.T) {
	for _, c := range []struct{ name, file, want string }{
		{"commas", "a,b\n1,2\n", "1: a b|2: 1 2"},
		{"semicolons, commas in numbers", "楼栋;面积\n1;80,5\n2;90,5\n", "1: 楼栋 面积|2: 1 80,5|3: 2 90,5"},
		{"tabs, commas in names", "房号\t产权人\n101\t张三,李四\n102\t王五,赵六\n", "1: 房号 产权人|2: 101 张三,李四|3: 102 王五,赵六"},
		{"a title above", "金园小区业主名册\n\n房号,产权人\n101,张三;李四\n", "1: 金园小区业主名册|3: 房号 产权人|4: 101 张三;李四"},
		{"the separator told", "sep=;\na;b,c\n", "2: a b,c"},
		{"quotation marks", "a,\"b, \"\"c\"\"\nd\",e", "1: a b, \"c\"\nd e"},
		{"text kept as text", "=\"0101\",'0102,\t0103,\"=\"\"0104\"\"\",\"\t0105\"", "1: 0101 0102 0103 0104 0105"},
		{"words after a mark", `"1"栋,2`, "1: 1栋 2"},
		{"old line ends", "a,b\rc,d\r", "1: a b|2: c d"},
		{"the end sign of DOS", "a,b\r\nc,d\r\n\x1a", "1: a b|2: c d"},
		{"faults and cut numbers", "#N/A,5.22424E+17,1月2日", "1: !#N/A 5.22424E+17 1月2日"},
		{"empty fields at the end", "a,b,,\n,,,\n,c,,", "1: a b|3: - c"},
	} {
		if got, want := read(t, []byte(c.file)), lines("[Sheet1]", strings.ReplaceAll(c.want, "|", "\n")); got != want {
			t.Errorf("%s:\n%s\nwant\n%s", c.name, got, want)
		}
	}
}

func TestPagesWithTables(t *testing.T) {
	for _, c := range []struct{ name, file, want string }{
		{"a table", "<table><thead><tr><th>房号<th>产权人</thead><tr><td>0101</td><td> 张三<br>李四&nbsp; </td></tr></table>",
			"1: 房号 产权人|2: 0101 张三\n李四"},
		{"merged cells", `<table><tr><td rowspan=2>1栋<td colspan="2">a<td>b<tr><td>c<td>d<td>e<tr><td>f</table>`,
			"1: 1栋 a - b A1:A2 B1:C1|2: - c d e A1:A2|3: f"},
		{"the heading in a table of its own", "<table><tr><td>房号</table><div><table><tr><td>101</table>", "1: 房号|2: 101"},
		{"a table that lays out the page", "<table><tr><td><table><tr><td>a<td>b</table></td></tr></table>", "2: a b"},
		{"a range longer than its table", "<table><tr><td rowspan=9>a</table><table><tr><td>b</table>", "1: a A1:A9|2: b"},
		{"numbers of Excel",
			`<table><tr><td x:num="522424195001010000">5.22424E+17<td x:num="80.45">80.5<td x:num>1,234.5<td x:num="101">0101<td x:num="45292">1月1日<td x:str>0102`,
			"1: #522424195001010000 #80.45 #1234.5 #0101 1月1日 0102"},
		{"the exact number prevails over its rounded text",
			`<table><tr><td x:num="62850.82">62851<td x:num="4800.45">¥4,800<td x:num="12.54">12.5万元<td x:num="48123">4.8万元<td x:num="0.8512">85%<td x:num="7.5">####`,
			"1: #62850.82 ¥4800.45 12.54万元 4.8123万元 #0.8512<0%> #7.5"},
		{"a text that is not rounded stays",
			`<table><tr><td x:num="5.2242419500101E+17">522424195001010008<td x:num="3">3栋<td x:num="46023">2026年`,
			"1: #522424195001010008 3栋 2026年"},
		{"words that are not shown", "<style>td{}</style><table><tr><td><script>x</script>a<!-- b --></table>", "1: a"},
	} {
		if got, want := read(t, []byte(c.file)), lines("[Sheet1]", strings.ReplaceAll(c.want, "|", "\n")); got != want {
			t.Errorf("%s:\n%s\nwant\n%s", c.name, got, want)
		}
	}
	named := `<html xmlns:x="urn:schemas-microsoft-com:office:excel"><!--[if gte mso 9]><xml><x:ExcelWorksheet><x:Name>金园小区</x:Name></x:ExcelWorksheet></xml><![endif]--><table><tr><td>a</table>`
	if got, want := read(t, []byte(named)), lines("[金园小区]", "1: a"); got != want {
		t.Errorf("got\n%s", got)
	}
}

func TestWorkbooksOfExcel2003InXML(t *testing.T) {
	file := `<?xml version="1.0"?><?mso-application progid="Excel.Sheet"?>
<Workbook xmlns="urn:schemas-microsoft-com:office:spreadsheet" xmlns:ss="urn:schemas-microsoft-com:office:spreadsheet">
<Styles><Style ss:ID="d"><NumberFormat ss:Format="m&quot;月&quot;d&quot;日&quot;"/></Style><Style ss:ID="z"><NumberFormat ss:Format="0000"/></Style>
<Style ss:ID="s"><NumberFormat ss:Format="Short Date"/></Style></Styles>
<Worksheet ss:Name="藏"><Table><Row><Cell><Data ss:Type="String">x</Data></Cell></Row></Table>
<WorksheetOptions xmlns="urn:schemas-microsoft-com:office:excel"><Visible>SheetHidden</Visible></WorksheetOptions></Worksheet>
<Worksheet ss:Name="甲"><Table>
<Row><Cell ss:MergeAcross="1" ss:MergeDown="1"><Data ss:Type="String">一&#10;二</Data></Cell><Cell><Data ss:Type="Number">5.2242419500101E+17</Data></Cell></Row>
<Row><Cell ss:Index="3" ss:StyleID="d"><Data ss:Type="DateTime">2024-01-01T00:00:00.000</Data><Comment><ss:Data>note</ss:Data></Comment></Cell></Row>
<Row ss:Span="2"/>
<Row><Cell ss:StyleID="z"><Data ss:Type="Number">101</Data></Cell><Cell><ss:Data ss:Type="String" xmlns="http://www.w3.org/TR/REC-html40">甲<B>乙</B></ss:Data></Cell></Row>
<Row ss:Index="9"><Cell><Data ss:Type="Error">#N/A</Data></Cell><Cell><Data ss:Type="Boolean">1</Data></Cell><Cell ss:StyleID="s"><Data ss:Type="Number">45292</Data></Cell></Row>
</Table></Worksheet></Workbook>`
	want := lines("[甲]", "1: 一\n二 - #522424195001010000 A1:B2", `2: - - @45292<m"月"d"日"> A1:B2`,
		"6: #0101<0000> 甲乙", "9: !#N/A TRUE @45292<yyyy/m/d>")
	if got := read(t, []byte(file)); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func TestTextsThatAreNoListAreRefused(t *testing.T) {
	const begin, end = `<Workbook xmlns="urn:schemas-microsoft-com:office:spreadsheet"><Worksheet><Table>`,
		`</Table></Worksheet></Workbook>`
	for name, file := range map[string]string{
		"a picture":                       "\x89PNG\r\n\x1a\n\x00\x00",
		"words in lines":                  "a\nb\n",
		"a page without a table":          "<html><p>a",
		"a mark never closed":             "a,b\n\"c,d\ne,f\n",
		"a mark closed by another's":      "a,\"b\nc,\"d\",e\n",
		"a table in a cell beside others": "<table><tr><td>101<td><table><tr><td>a</table><td>b</table>",
		"XML that breaks off":             begin + "<Row><Cell><Data>a",
		"a cell beneath a merged one": begin +
			`<Row><Cell ss:MergeDown="1"/></Row><Row><Cell><Data>a</Data></Cell></Row>` + end,
		"a cell too long for Excel": "a," + strings.Repeat("b", 5*maxField),
	} {
		if got, err := readFile(t, []byte(file)); err == nil {
			t.Errorf("%s is read as\n%s", name, got)
		}
	}
}

// Its few bytes that are no UTF-8 must not be taken for cut characters.
func TestAShortFileInGBKIsRead(t *testing.T) {
	file, err := simplifiedchinese.GBK.NewEncoder().Bytes([]byte("小区,楼\n卫校,1\n学校,2\n毛纺,3\n"))
	must(t, err)
	if got, want := read(t, file), lines("[Sheet1]", "1: 小区 楼", "2: 卫校 1", "3: 学校 2", "4: 毛纺 3"); got != want {
		t.Errorf("got\n%s", got)
	}
}

func TestAfterAByteOrderMarkACharacterCutInHalfSpoilsItsCellOnly(t *testing.T) {
	if got, want := read(t, []byte("\ufeff房号,产权人\n101,张三\n102,李\xe5\x9b\n")),
		lines("[Sheet1]", "1: 房号 产权人", "2: 101 张三", "3: 102 !李\ufffd\ufffd"); got != want {
		t.Errorf("got\n%s", got)
	}
}
