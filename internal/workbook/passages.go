package workbook

import (
	"archive/zip"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"path"
	"slices"
	"strings"
)

// A Passage is one text of a Word or Excel file, such as a paragraph, a cell or a comment.
type Passage struct {
	Text string
	// Place says in Chinese where the text stands, such as 工作表“名单”的单元格 C2. It can quote a sheet's name, which comes
	// as a passage before any other of that sheet.
	Place func() string
}

// ReadPassages calls take for every text in a .docx or .xlsx, whether it is shown or not: hidden sheets, rows and
// columns, deleted words, comments, headers, caches and properties too. It does not read pictures.
//
// An error from take stops it and is returned, as is that of ctx. It can return ErrUnreadable or ErrTooLarge.
func ReadPassages(ctx context.Context, src io.ReaderAt, size int64, take func(Passage) error) error {
	archive, err := zip.NewReader(src, size)
	if err != nil {
		return ErrUnreadable
	}
	x, err := newXLSX(archive, size)
	if err != nil {
		return err
	}
	p := &officePackage{xlsx: x, take: take, isRead: map[string]bool{}}
	if err := p.readWorkbook(ctx); err != nil {
		return err
	}
	for _, name := range slices.Sorted(maps.Keys(x.parts)) {
		if err := p.readPassagesOf(ctx, name, ""); err != nil {
			return err
		}
	}
	return nil
}

// An officePackage is a Word or Excel file whose passages are being read.
type officePackage struct {
	*xlsx
	take   func(Passage) error
	isRead map[string]bool // by the lower-case name of a part
	isUsed []bool          // whether a cell shows each shared text
}

// readWorkbook reads the parts that belong to a sheet, and the shared texts that no cell shows. A Word file has none.
func (p *officePackage) readWorkbook(ctx context.Context) error {
	main, err := p.findMainPart()
	if err != nil {
		return err
	}
	links, err := p.readLinks(main)
	if err != nil {
		return err
	}
	if at := slices.IndexFunc(links, func(l link) bool { return l.kind == "sharedStrings" }); at >= 0 {
		p.isRead[strings.ToLower(links[at].target)] = true
		if err := p.readTexts(links[at].target); err != nil {
			return err
		}
		p.isUsed = make([]bool, len(p.texts))
	}
	if err := p.readPassagesOf(ctx, main, ""); err != nil {
		return err
	}
	if !slices.ContainsFunc(links, func(l link) bool { return l.kind == "worksheet" }) {
		return nil
	}
	err = p.readOther(main, func(tags *xmlReader) error {
		if tags.kind != xmlOpen || tags.name != "sheet" {
			return nil
		}
		at := slices.IndexFunc(links, func(l link) bool { return l.id == tags.attribute("id") })
		if at < 0 {
			return ctx.Err()
		}
		return p.readSheet(ctx, links[at].target, describeSheet(tags))
	})
	for i := 0; err == nil && i < len(p.texts); i++ {
		if !p.isUsed[i] {
			err = p.take(Passage{Text: p.texts[i], Place: func() string { return leftovers }})
		}
	}
	return err
}

func describeSheet(tags *xmlReader) string {
	sheet := fmt.Sprintf("工作表“%.31s”的", tags.attribute("name"))
	if state := tags.attribute("state"); state == "hidden" || state == "veryHidden" {
		return "隐藏的" + sheet
	}
	return sheet
}

// readSheet reads a sheet with its comments and drawings. The argument owner precedes the place of each passage.
func (p *officePackage) readSheet(ctx context.Context, name, owner string) error {
	if p.isRead[strings.ToLower(name)] {
		return ctx.Err()
	}
	links, err := p.readLinks(name)
	if err != nil {
		return err
	}
	if err := p.readPassagesOf(ctx, name, owner); err != nil {
		return err
	}
	for _, l := range links {
		if err := p.readPassagesOf(ctx, l.target, owner); err != nil {
			return err
		}
	}
	return nil
}

// readPassagesOf reads an XML part, unless it has been read already.
func (p *officePackage) readPassagesOf(ctx context.Context, name, owner string) error {
	name = strings.ToLower(name)
	if p.isRead[name] || path.Ext(name) != ".xml" {
		return nil
	}
	p.isRead[name] = true
	r := &passageReader{file: p, owner: owner, part: describePart(name)}
	err := p.readPart(name, maxTexts, func(tags *xmlReader) error {
		if err := ctx.Err(); err != nil {
			return err
		}
		return r.visitToken(tags)
	})
	if errors.Is(err, ErrUnreadable) && strings.HasPrefix(name, "customxml/") {
		return nil // An add-in may store its data in any encoding.
	}
	return err
}

const (
	mainText  = "正文"
	comments  = "批注"
	leftovers = "文件里不显示的残留内容"
)

// partWords names the parts of a Word or Excel file by a word in their path. The first match counts.
var partWords = []struct{ key, words string }{
	{"word/document", mainText}, {"/header", "页眉"}, {"/footer", "页脚"}, {"comment", comments},
	{"/footnotes", "脚注"}, {"/endnotes", "尾注"}, {"docprops/", "文件属性"}, {"/pivot", "数据透视表"},
	{"/externallink", "引用的其他表格"}, {"/drawing", "文本框或图片"}, {"/chart", "图表"}, {"/diagram", "图形"},
	{"/workbook.", "工作表的名称或定义的名称"}, {"/worksheets/", "页眉、页脚或设置"}, {"/tables/", "表头或筛选条件"},
}

func describePart(name string) string {
	for _, part := range partWords {
		if strings.Contains(name, part.key) {
			return part.words
		}
	}
	return leftovers
}
