package server

import (
	"bytes"
	"html"
	"io/fs"
	"log/slog"
	"net/http"
	"path"
	"regexp"
	"strings"

	"github.com/gin-gonic/gin"
	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/parser"

	"gongdi/api"
	"gongdi/docs"
	"gongdi/internal/fault"
)

const manualStyle = `
body{max-width:52em;margin:2em auto;padding:0 1em;font:17px/1.75 system-ui,sans-serif;color:#1c2321}
img{max-width:100%;border:1px solid #ccc}table{border-collapse:collapse}td,th{border:1px solid #bbb;padding:.3em .6em}
pre{overflow:auto;background:#f4f4f2;padding:.8em;font-size:13px;line-height:1.4}
code{overflow-wrap:anywhere}a{color:#0b5c46}
@page{size:A4;margin:16mm}@media print{body{margin:0;font-size:14pt;line-height:1.5}nav{display:none}}`

var (
	markdown = goldmark.New(goldmark.WithExtensions(extension.Table, extension.TaskList),
		goldmark.WithParserOptions(parser.WithAutoHeadingID()))
	relativeLink = regexp.MustCompile(`\[([^\]]*)\]\(([^):#]+)[^):]*\)`)
	notInAnchor  = regexp.MustCompile(`[^\p{L}\p{N} _-]`)
)

// anchors generates heading IDs much as GitHub does, but does not number repeated headings. goldmark's own IDs drop
// Chinese characters.
type anchors struct{}

func (anchors) Generate(heading []byte, _ ast.NodeKind) []byte {
	return bytes.ReplaceAll(notInAnchor.ReplaceAll(bytes.ToLower(heading), nil), []byte(" "), []byte("-"))
}

func (anchors) Put([]byte) {}

// serveManual serves the embedded docs under /manual/, with Markdown rendered as HTML.
func serveManual(engine *gin.Engine) {
	engine.GET("/manual/*path", func(c *gin.Context) {
		name := strings.TrimPrefix(path.Clean(c.Param("path")), "/")
		if name == "" {
			c.Redirect(http.StatusFound, "/manual/zh/README.md")
			return
		}
		if name == "sections.json" {
			serveSections(c)
			return
		}
		content, err := fs.ReadFile(docs.Pages, name)
		if err != nil {
			api.WriteFault(c, fault.ErrNotFound)
			return
		}
		c.Header("Content-Security-Policy", pagePolicy)
		c.Header("Cache-Control", "no-cache")
		if path.Ext(name) != ".md" {
			c.Data(http.StatusOK, http.DetectContentType(content), content)
			return
		}
		page, err := renderManual(name, content)
		if err != nil {
			slog.ErrorContext(c, "a page of the manual cannot be rendered", "page", name, "error", err)
			c.AbortWithStatus(http.StatusInternalServerError)
			return
		}
		c.Data(http.StatusOK, "text/html; charset=utf-8", page)
	})
}

func serveSections(c *gin.Context) {
	sections, err := manualSections()
	if err != nil {
		slog.ErrorContext(c, "the manual's sections cannot be listed", "error", err)
		c.AbortWithStatus(http.StatusInternalServerError)
		return
	}
	c.Header("Cache-Control", "no-cache")
	c.JSON(http.StatusOK, sections)
}

func renderManual(name string, source []byte) ([]byte, error) {
	// A link to a file of the source tree, which is not embedded, becomes plain text.
	source = relativeLink.ReplaceAllFunc(source, func(link []byte) []byte {
		parts := relativeLink.FindSubmatch(link)
		if info, err := fs.Stat(docs.Pages, path.Join(path.Dir(name), string(parts[2]))); err != nil || info.IsDir() {
			return parts[1]
		}
		return link
	})
	title := pageTitle(source)
	language := "en"
	if strings.HasPrefix(name, "zh/") {
		language = "zh-CN"
	}
	page := bytes.NewBufferString(`<!doctype html><html lang="` + language + `"><meta charset="utf-8">` +
		`<link rel="icon" href="data:,">` +
		`<meta name="viewport" content="width=device-width"><title>` + html.EscapeString(title) + `</title>` +
		`<style>` + manualStyle + `</style><nav><a href="/manual/">`)
	page.WriteString("手册目录")
	page.WriteString(`</a></nav><main>`)
	err := markdown.Convert(source, page, parser.WithContext(parser.NewContext(parser.WithIDs(anchors{}))))
	page.WriteString("</main></html>")
	return page.Bytes(), err
}
