package files

import (
	"archive/zip"
	"bytes"
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"gongdi/internal/fault"
)

const residentNumber = "52242419750501700X"

func packWord(t testing.TB, name, markup string) []byte {
	var out bytes.Buffer
	archive := zip.NewWriter(&out)
	part, err := archive.Create(name)
	if err != nil {
		t.Fatal(err)
	}
	_, err = part.Write([]byte("<w:root>" + strings.ReplaceAll(markup, "§", residentNumber) + "</w:root>"))
	if err := errors.Join(err, archive.Close()); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

// wantPlace checks that a file is refused for a number at a place, or accepted if place is empty.
func wantPlace(t *testing.T, name string, file []byte, place string) {
	t.Helper()
	err := refuseIDNumbers(t.Context(), file)
	if place == "" && err == nil {
		return
	}
	refusal, ok := errors.AsType[*fault.Error](err)
	if !ok {
		t.Errorf("%s: %v", name, err)
		return
	}
	if !strings.Contains(refusal.Detail, "号码在："+place+"。") || strings.Contains(refusal.Detail, "0501") {
		t.Errorf("%s: %s", name, refusal.Detail)
	}
}

func TestAnIDNumberIsFoundAnywhereInAWordFile(t *testing.T) {
	const body = "word/document.xml"
	run := func(text string) string { return "<w:r><w:t>" + text + "</w:t></w:r>" }
	paragraph := func(text string) string { return "<w:p>" + run(text) + "</w:p>" }
	row := func(text string) string {
		return "<w:tr><w:tc>" + paragraph("301") + "</w:tc><w:tc>" + paragraph(text) + "</w:tc></w:tr>"
	}
	for _, c := range [][4]string{
		{"empty paragraphs are not counted", body, paragraph("名单") + "<w:p/>" + paragraph("测试甲§"), "正文第 2 段"},
		{"runs are joined", body, "<w:p>" + run("5224241975") + "<w:proofErr/>" + run("0501700X") + "</w:p>", "正文第 1 段"},
		{"a tab parts a door from it", body, "<w:p>" + run("301") + "<w:tab/>" + run("§") + "</w:p>", "正文第 1 段"},
		{"in groups", body, paragraph("５２２４２４ 19750501 700x"), "正文第 1 段"},
		{"in a table", body, "<w:tbl>" + row("号码") + row("§") + "</w:tbl>", "正文第 1 个表格的第 2 行第 2 格"},
		{"masked by a tracked change", body, "<w:p>" + run("522424") + "<w:del><w:delText>19750501</w:delText></w:del>" +
			"<w:ins>" + run("********") + "</w:ins>" + run("700X") + "</w:p>", "正文第 1 段修订前的文字"},
		{"as a picture's name", body, `<w:p><wp:docPr descr="测试甲§.jpg"/></w:p>`, "正文第 1 段"},
		{"in a header", "word/header2.xml", paragraph("§"), "页眉"},
		{"in a comment", "word/comments.xml", "<w:comment>" + paragraph("§") + "</w:comment>", "批注"},
		{"in a footnote", "word/footnotes.xml", paragraph("§"), "脚注"},
		{"as the title", "docProps/core.xml", "<dc:title>§</dc:title>", "文件属性"},
		{"many are summed up", body, strings.Repeat(paragraph("§"), 9), "正文第 1 段；正文第 2 段；正文第 3 段 等处"},
		{"a masked number is none", body, paragraph("身份证号 522424********700X"), ""},
		{"nor is an account", body, paragraph("账号：6217001234567890123，项目编号：520523202601010001"), ""},
		{"nor are two paragraphs", body, paragraph("5224241975") + paragraph("0501700X"), ""},
	} {
		wantPlace(t, c[0], packWord(t, c[1], c[2]), c[3])
	}
}

func TestAnIDNumberIsFoundAnywhereInAWorkbook(t *testing.T) {
	const sheet, cell = "Sheet1", "工作表“Sheet1”的单元格 "
	for _, c := range []struct {
		name  string
		fill  func(f *excelize.File) error
		place string
	}{
		{"in a hidden column and row", func(f *excelize.File) error {
			return errors.Join(f.SetCellStr(sheet, "C2", residentNumber), f.SetColVisible(sheet, "C", false),
				f.SetRowVisible(sheet, 2, false))
		}, cell + "C2"},
		{"far to the right", func(f *excelize.File) error { return f.SetCellStr(sheet, "XFD9", residentNumber) },
			cell + "XFD9"},
		{"on a hidden sheet", func(f *excelize.File) error {
			_, err := f.NewSheet("底表")
			return errors.Join(err, f.SetCellStr("底表", "A1", residentNumber), f.SetSheetVisible("底表", false, true))
		}, "隐藏的工作表“底表”的单元格 A1"},
		{"rounded as a number", func(f *excelize.File) error {
			return f.SetCellDefault(sheet, "B1", "5.2242419750501702E+17")
		}, cell + "B1"},
		{"in a formula", func(f *excelize.File) error {
			return f.SetCellFormula(sheet, "A2", `LEFT("`+residentNumber+`",6)`)
		}, cell + "A2"},
		{"in a comment", func(f *excelize.File) error {
			return f.AddComment(sheet, excelize.Comment{Cell: "B3", Author: "甲", Text: residentNumber})
		}, cell + "B3 的批注"},
		{"in a footer", func(f *excelize.File) error {
			return f.SetHeaderFooter(sheet, &excelize.HeaderFooterOptions{OddFooter: "&C&10" + residentNumber})
		}, "工作表“Sheet1”的页眉、页脚或设置"},
		{"overwritten but still stored", func(f *excelize.File) error {
			return errors.Join(f.SetCellStr(sheet, "A2", residentNumber), f.SetCellStr(sheet, "A2", "无"))
		}, "文件里不显示的残留内容"},
		{"as a sheet's name, which is not repeated", func(f *excelize.File) error {
			return errors.Join(f.SetCellStr(sheet, "A2", residentNumber), f.SetSheetName(sheet, residentNumber))
		}, "工作表的名称或定义的名称；工作表“…”的单元格 A2"},
		{"a share's decimals are none", func(f *excelize.File) error {
			return errors.Join(f.SetCellDefault(sheet, "A1", "0.522424750501701"), f.SetCellInt(sheet, "B1", 19900000100),
				f.SetCellStr(sheet, "C1", "520523202601010002"))
		}, ""},
	} {
		f := excelize.NewFile()
		err := c.fill(f)
		file, failed := f.WriteToBuffer()
		if err := errors.Join(err, failed, f.Close()); err != nil {
			t.Fatal(c.name, err)
		}
		wantPlace(t, c.name, file.Bytes(), c.place)
	}
}

func TestAFileThatCannotBeSearchedIsRefused(t *testing.T) {
	const body = "word/document.xml"
	endless := packWord(t, body, strings.Repeat("<w:t>一二三四五六七八九</w:t>", 20_000))
	if err := refuseIDNumbers(t.Context(), endless); !errors.Is(err, ErrTooLarge) {
		t.Errorf("an endless paragraph: %v", err)
	}
	if err := refuseIDNumbers(t.Context(), packWord(t, body, "<w:p><w:t>§")); !errors.Is(err, ErrDamaged) {
		t.Errorf("unclosed elements: %v", err)
	}
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	if err := refuseIDNumbers(ended, packWord(t, body, "")); !errors.Is(err, context.Canceled) {
		t.Errorf("a request that has ended: %v", err)
	}
}

func FuzzNoMarkupHidesAnEarlierIDNumber(f *testing.F) {
	f.Add(`<c r="A1" t="s"><v>9</v></c>`)
	f.Add(`<w:tbl><w:tr><w:tc><w:p><w:ins><w:t>1.5E+400</w:t></w:ins></w:p></w:tc></w:tr></w:tbl>`)
	f.Fuzz(func(t *testing.T, markup string) {
		file := packWord(t, "word/document.xml", "<w:p><w:t>§</w:t></w:p>"+markup)
		if err := refuseIDNumbers(t.Context(), file); !errors.Is(err, ErrIDNumber) {
			t.Error(err)
		}
	})
}
