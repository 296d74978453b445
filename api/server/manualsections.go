package server

import (
	"fmt"
	"io/fs"
	"net/url"
	"slices"
	"strings"
	"sync"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"

	"gongdi/docs"
	"gongdi/internal/slicex"
)

// manualSection is a heading of the Chinese manual, for the console's search.
type manualSection struct {
	Page    string `json:"page"`
	Heading string `json:"heading"`
	Address string `json:"address"`
}

// manualSections returns the headings of all pages of the Chinese manual (docs/zh). The headings of the user guide
// (guide.md) come first.
var manualSections = sync.OnceValues(func() ([]manualSection, error) {
	const guide = "zh/guide.md"
	names, err := fs.Glob(docs.Pages, "zh/*.md")
	if err != nil {
		return nil, fmt.Errorf("list the manual's pages: %w", err)
	}
	others := slices.DeleteFunc(names, func(name string) bool { return name == guide })
	var sections []manualSection
	for _, name := range append([]string{guide}, others...) {
		source, err := fs.ReadFile(docs.Pages, name)
		if err != nil {
			return nil, fmt.Errorf("read the manual's page %s: %w", name, err)
		}
		sections = append(sections, readSections(name, source)...)
	}
	return sections, nil
})

// readSections returns the headings of one page. A repeated heading has no anchor of its own, and is left out.
func readSections(name string, source []byte) []manualSection {
	ids := parser.WithContext(parser.NewContext(parser.WithIDs(anchors{})))
	page := markdown.Parser().Parse(text.NewReader(source), ids)
	var sections []manualSection
	for node := page.FirstChild(); node != nil; node = node.NextSibling() {
		attribute, _ := node.AttributeString("id")
		anchor, hasAnchor := attribute.([]byte)
		if node.Kind() != ast.KindHeading || !hasAnchor {
			continue
		}
		section := manualSection{
			Page:    pageTitle(source),
			Heading: strings.ReplaceAll(string(node.Lines().Value(source)), "`", ""),
			Address: "/manual/" + name + "#" + url.PathEscape(string(anchor)),
		}
		sections = slicex.AppendNew(sections, section)
	}
	return sections
}

func pageTitle(source []byte) string {
	title, _, _ := strings.Cut(strings.TrimPrefix(string(source), "# "), "\n")
	return title
}
