package notices

import (
	"fmt"
	"html"
	"regexp"
	"strings"

	"gongdi/service/document"
)

var (
	webAddress = regexp.MustCompile(`https?://[A-Za-z0-9][\w\-.~:/?#@&+=%]*[\w/=]`)
	// collapsing matches white space that HTML would drop or merge: a space at the start of a line, two spaces in a row,
	// or a tab.
	collapsing = regexp.MustCompile(`(?m)^ |  |\t`)
)

// renderHTML renders a notice's body as HTML: the typed text, escaped, with headings, tables, line breaks and links to
// web addresses. The result has no active content and loads no resources.
func renderHTML(body string) string {
	var out strings.Builder
	for _, b := range document.ParseText(body) {
		switch {
		case b.Rows != nil:
			writeTable(&out, b.Rows)
		case b.Heading > 0:
			fmt.Fprintf(&out, "<h%d>%s</h%[1]d>", b.Heading, inlineHTML(b.Text))
		case collapsing.MatchString(b.Text):
			out.WriteString(`<p style="white-space:pre-wrap">` + inlineHTML(b.Text) + "</p>")
		default:
			out.WriteString("<p>" + inlineHTML(b.Text) + "</p>")
		}
	}
	return out.String()
}

func writeTable(out *strings.Builder, rows [][]string) {
	out.WriteString("<table>")
	tag := "td"
	if document.HasHead(rows) {
		tag = "th"
	}
	for _, row := range rows {
		out.WriteString("<tr>")
		for _, cell := range row {
			fmt.Fprintf(out, "<%s>%s</%[1]s>", tag, inlineHTML(cell))
		}
		out.WriteString("</tr>")
		tag = "td"
	}
	out.WriteString("</table>")
}

func inlineHTML(text string) string {
	var out strings.Builder
	last := 0
	for _, at := range webAddress.FindAllStringIndex(text, -1) {
		out.WriteString(html.EscapeString(text[last:at[0]]))
		fmt.Fprintf(&out, `<a href="%s" rel="nofollow">%[1]s</a>`, html.EscapeString(text[at[0]:at[1]]))
		last = at[1]
	}
	out.WriteString(html.EscapeString(text[last:]))
	return strings.ReplaceAll(out.String(), "\n", "<br>")
}
