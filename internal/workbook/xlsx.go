package workbook

import (
	"archive/zip"
	"bytes"
	"cmp"
	"io"
	"path"
	"regexp"
	"strconv"
	"strings"
	"unicode/utf16"
)

// An xlsx is a workbook of Office Open XML. Sheets are unpacked as they are read, so their rows are never all in
// memory. They are not read with the excelize library, because it holds sheets whole and returns cells without their
// kind and format.
type xlsx struct {
	parts    map[string]*zip.File // the archive's files, by lower-case name
	texts    []string
	runs     map[int]runFonts // the fonts of each shared text that has rich text runs, by text index
	formats  []numberFormat   // number formats, by cell style index
	sheets   []*xlsxSheet
	from1904 bool // days are counted from 1904
	allowed  expansion
}

// maxTextCount is the maximum number of entries in a shared strings table. It limits a table whose texts are all empty.
const maxTextCount = 4 << 20

func openXLSX(src io.ReaderAt, size int64) ([]table, error) {
	archive, err := zip.NewReader(src, size)
	if err != nil {
		return nil, ErrUnreadable
	}
	x, err := newXLSX(archive, size)
	if err != nil {
		return nil, err
	}
	main, err := x.findMainPart()
	if err != nil {
		return nil, err
	}
	if x.parts[strings.ToLower(main)] == nil && x.parts["xl/_rels/workbook.xml.rels"] == nil ||
		strings.HasPrefix(main, "word/") || strings.HasPrefix(main, "ppt/") || strings.HasSuffix(main, ".bin") {
		return nil, refuseArchive(x.parts)
	}
	links, err := x.readLinks(main)
	if err != nil {
		return nil, err
	}
	tables, err := x.readSheets(main, links)
	if err != nil {
		return nil, err
	}
	scanned := make(chan error, 1)
	go func() { scanned <- x.scanSheets() }()
	if err := cmp.Or(x.readShared(links), <-scanned); err != nil {
		return nil, err
	}
	return tables, nil
}

func newXLSX(archive *zip.Reader, size int64) (*xlsx, error) {
	if len(archive.File) > maxParts {
		return nil, ErrTooLarge
	}
	x := &xlsx{parts: map[string]*zip.File{}, runs: map[int]runFonts{}, allowed: allowExpansion(int(size))}
	for _, part := range archive.File {
		x.parts[strings.ToLower(strings.ReplaceAll(part.Name, `\`, "/"))] = part
	}
	return x, nil
}

func (x *xlsx) findMainPart() (string, error) {
	main := "xl/workbook.xml"
	roots, err := x.readLinks("")
	for _, l := range roots {
		if l.kind == "officeDocument" {
			main = l.target
		}
	}
	return main, err
}

// readShared reads the texts and styles that the sheets refer to.
func (x *xlsx) readShared(links []link) (err error) {
	seen := map[string]bool{}
	for _, l := range links {
		if seen[l.kind] { // a workbook has only one part of shared texts and one of styles
			continue
		}
		seen[l.kind] = true
		switch l.kind {
		case "sharedStrings":
			err = x.readTexts(l.target)
		case "styles":
			err = x.readStyles(l.target)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// openPart opens the named part, which may unpack to at most limit bytes. A missing part is empty.
func (x *xlsx) openPart(name string, limit uint64) (io.ReadCloser, error) {
	part := x.parts[strings.ToLower(name)]
	if part == nil {
		return io.NopCloser(strings.NewReader("")), nil
	}
	if part.UncompressedSize64 > limit {
		return nil, tooLarge("表格太大：解压后一个工作表最多 %d MB、文字最多 %d MB，请删除用不到的行和列，或者分成几个文件",
			maxUnpacked>>20, maxTexts>>20)
	}
	content, err := part.Open()
	if err != nil {
		return nil, ErrUnreadable
	}
	return content, nil
}

// readPart calls visit for each XML token of the part that openPart opens.
func (x *xlsx) readPart(name string, limit uint64, visit func(*xmlReader) error) error {
	content, err := x.openPart(name, limit)
	if err != nil {
		return err
	}
	defer func() { _ = content.Close() }()
	tags := newXMLReader(content)
	for tags.nextToken() {
		if err := visit(tags); err != nil {
			return err
		}
	}
	if tags.err != nil {
		return ErrUnreadable
	}
	return nil
}

// A link is a relationship from one part of an .xlsx to another. kind is the last segment of its type.
type link struct{ id, kind, target string }

func (x *xlsx) readLinks(from string) (links []link, err error) {
	folder, file := path.Split(from)
	err = x.readOther(folder+"_rels/"+file+".rels", func(tags *xmlReader) error {
		if tags.kind != xmlOpen || tags.name != "Relationship" {
			return nil
		}
		if len(links) > maxParts {
			return ErrTooLarge
		}
		target := strings.ReplaceAll(tags.attribute("Target"), `\`, "/")
		if absolute, ok := strings.CutPrefix(target, "/"); ok {
			target = absolute
		} else {
			target = path.Join(folder, target)
		}
		links = append(links, link{id: tags.attribute("Id"), kind: path.Base(tags.attribute("Type")), target: target})
		return nil
	})
	return links, err
}

func (x *xlsx) readTexts(name string) error {
	var text textReader
	return x.readOther(name, func(tags *xmlReader) error {
		text.visitTag(tags)
		if tags.kind != xmlEnd || tags.name != "si" {
			return nil
		}
		if len(x.texts) >= maxTextCount {
			return ErrTooLarge
		}
		words, runs := text.endText()
		if runs != cellFont {
			x.runs[len(x.texts)] = runs
		}
		x.texts = append(x.texts, strings.TrimSpace(words))
		return nil
	})
}

// A textReader collects the text of a string entry, which may have several runs. It leaves out phonetic guides.
type textReader struct {
	text          []byte
	inside, sound bool
	font, runs    runFonts // the current run's font, 0 for the cell's own; the fonts of all runs so far
}

func (r *textReader) visitTag(tags *xmlReader) {
	switch {
	case tags.kind == xmlText && r.inside && !r.sound:
		r.text = tags.addText(r.text)
		if len(bytes.TrimSpace(tags.text)) > 0 {
			r.runs |= cmp.Or(r.font, cellFont)
		}
	case tags.kind != xmlText && tags.name == "t":
		r.inside = tags.kind == xmlOpen
	case tags.kind != xmlText && tags.name == "rPh":
		r.sound = tags.kind == xmlOpen
	case tags.name == "r":
		r.font = 0
	case tags.kind == xmlOpen && tags.name == "rPr":
		r.font = plainFont
	case tags.kind == xmlOpen && tags.name == "strike":
		r.font = fontOf(isOn(tags.attribute("val")))
	}
}

// isOn parses the val attribute of an on/off element such as <strike/>. Only "0" and "false" mean off.
func isOn(value string) bool { return value != "0" && value != "false" }

func (r *textReader) endText() (string, runFonts) {
	text, runs := string(r.text), cmp.Or(r.runs, cellFont)
	r.text, r.runs = r.text[:0], 0
	return unescapeOffice(text), runs
}

var officeEscape = regexp.MustCompile(`_x[0-9A-Fa-f]{4}_`)

// unescapeOffice decodes the character escapes that Office programs write, such as _x000D_.
func unescapeOffice(text string) string {
	if !strings.Contains(text, "_x") {
		return text
	}
	return officeEscape.ReplaceAllStringFunc(text, func(escape string) string {
		n, err := strconv.ParseUint(escape[2:6], 16, 16)
		if err != nil || utf16.IsSurrogate(rune(n)) {
			return escape
		}
		return string(rune(n))
	})
}

func (x *xlsx) readStyles(name string) error {
	custom := map[int]string{}
	known := map[int]numberFormat{}
	ofCells, ofFonts := false, false
	fonts, struck := 0, map[int]bool{}
	return x.readOther(name, func(tags *xmlReader) error {
		switch {
		case tags.name == "cellXfs":
			ofCells = tags.kind == xmlOpen
		case tags.name == "fonts":
			ofFonts = tags.kind == xmlOpen
		case tags.kind != xmlOpen:
		case tags.name == "font" && ofFonts:
			fonts++
		case tags.name == "strike" && ofFonts:
			struck[fonts-1] = isOn(tags.attribute("val"))
		case tags.name == "numFmt":
			custom[parseCount(tags.attribute("numFmtId"))] = tags.attribute("formatCode")
		case tags.name == "xf" && ofCells:
			id := parseCount(tags.attribute("numFmtId"))
			format, ok := known[id]
			if !ok {
				format = formatOf(id, custom[id])
				known[id] = format
			}
			format.struck = struck[parseCount(tags.attribute("fontId"))]
			if x.formats = append(x.formats, format); len(x.formats) > 1<<16 {
				return ErrUnreadable // no program writes this many styles
			}
		}
		return nil
	})
}

func (x *xlsx) readSheets(main string, links []link) ([]table, error) {
	var tables []table
	targets := map[string]string{}
	for _, l := range links {
		if l.kind == "worksheet" {
			targets[l.id] = l.target
		}
	}
	err := x.readOther(main, func(tags *xmlReader) error {
		if tags.kind != xmlOpen {
			return nil
		}
		switch tags.name {
		case "workbookPr": // Excel 2013 and later write a second one, without the flag
			flag := tags.attribute("date1904")
			x.from1904 = x.from1904 || flag == "1" || flag == "true"
		case "sheet":
			if state := tags.attribute("state"); state == "hidden" || state == "veryHidden" {
				return nil
			}
			if len(tables) >= maxParts {
				return ErrTooLarge
			}
			if target, ok := targets[tags.attribute("id")]; ok {
				s := &xlsxSheet{book: x, part: target}
				x.sheets = append(x.sheets, s)
				tables = append(tables, table{name: tags.attribute("name"), rows: s.readRows})
			}
		}
		return nil
	})
	return tables, err
}

// parseCount parses a non-negative integer from an attribute. It returns 0 if that is empty or not a number.
func parseCount(raw string) int {
	n := 0
	for _, c := range raw {
		if c < '0' || c > '9' || n > 1<<30 {
			return 0
		}
		n = n*10 + int(c-'0')
	}
	return n
}
