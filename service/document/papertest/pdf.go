// Package papertest parses generated PDFs and workbooks, so that tests can check the text that people will read.
package papertest

import (
	"bytes"
	"compress/zlib"
	"encoding/hex"
	"io"
	"regexp"
	"strconv"
	"testing"
	"unicode/utf16"
)

// A Text is a piece of text on a PDF page, with its position in points from the lower left corner.
type Text struct {
	X, Y, Size, Spacing float64
	Text                string
}

var (
	pageObject = regexp.MustCompile(`/Type /Page\n`)
	flate      = regexp.MustCompile(`(?s)/Filter/FlateDecode/Length \d+\n>>\nstream\n(.*?)\nendstream`)
	mapping    = regexp.MustCompile(`<([0-9A-F]{4})><[0-9A-F]{4}><([0-9A-F]+)>`)
	shown      = regexp.MustCompile(`BT\n(\S+) (\S+) TD\n/F1 (\S+) Tf (\S+) Tc 0 Ts\n[^\[]*\[<([0-9A-F]*)>\] TJ`)
)

// Pages parses a generated PDF and returns the texts of each page, in order.
func Pages(t *testing.T, pdf []byte) [][]Text {
	t.Helper()
	if !bytes.HasPrefix(pdf, []byte("%PDF-")) || !bytes.HasSuffix(pdf, []byte("%%EOF\n")) {
		t.Fatal("not a whole PDF")
	}
	glyphs := map[string]string{}
	for _, m := range mapping.FindAllSubmatch(pdf, -1) {
		glyphs[string(m[1])] = units(t, string(m[2]))
	}
	var pages [][]Text
	for _, content := range Contents(t, pdf) {
		pages = append(pages, texts(t, content, glyphs))
	}
	if n := len(pageObject.FindAll(pdf, -1)); n == 0 || n != len(pages) {
		t.Fatalf("%d pages with %d contents", n, len(pages))
	}
	return pages
}

// Contents returns the decompressed drawing instructions of each page of a PDF.
func Contents(t *testing.T, pdf []byte) (pages [][]byte) {
	t.Helper()
	for _, m := range flate.FindAllSubmatch(pdf, -1) {
		r, err := zlib.NewReader(bytes.NewReader(m[1]))
		if err != nil {
			t.Fatal(err)
		}
		content, err := io.ReadAll(r)
		if err != nil {
			t.Fatal(err)
		}
		pages = append(pages, content)
	}
	return pages
}

func texts(t *testing.T, content []byte, glyphs map[string]string) []Text {
	var all []Text
	for _, m := range shown.FindAllSubmatch(content, -1) {
		var p Text
		for i, to := range []*float64{&p.X, &p.Y, &p.Size, &p.Spacing} {
			v, err := strconv.ParseFloat(string(m[i+1]), 64)
			if err != nil {
				t.Fatal(err)
			}
			*to = v
		}
		for code := m[5]; len(code) >= 4; code = code[4:] {
			p.Text += glyphs[string(code[:4])]
		}
		all = append(all, p)
	}
	return all
}

func units(t *testing.T, digits string) string {
	raw, err := hex.DecodeString(digits)
	if err != nil || len(raw)%2 != 0 {
		t.Fatalf("%s is not UTF-16", digits)
	}
	var u []uint16
	for i := 0; i < len(raw); i += 2 {
		u = append(u, uint16(raw[i])<<8|uint16(raw[i+1]))
	}
	return string(utf16.Decode(u))
}
