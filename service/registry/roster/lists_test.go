package roster

import (
	"cmp"
	"errors"
	"fmt"
	"html"
	"os"
	"slices"
	"strings"
	"testing"

	"gongdi/internal/workbook"
)

// TestListsInWords reads testdata/lists.txt, where lists of every kind are
// written as texts with the homes that are in them. It says how itself.
func TestListsInWords(t *testing.T) {
	text, err := os.ReadFile("testdata/lists.txt")
	must(t, err)
	for list := range strings.SplitSeq(string(text), "\n=== ") {
		name, body, _ := strings.Cut(list, "\n")
		if strings.HasPrefix(name, "Lists") {
			continue
		}
		t.Run(name, func(t *testing.T) {
			grids, options, want := writtenList(body)
			got := ""
			take := func(row Row) error {
				got += homeInWords(&row) + "\n"
				return nil
			}
			if len(grids) == 1 && !strings.Contains(body, "@") { // as property software exports it
				page := pageOf(grids[0])
				_, err := Read(t.Context(), strings.NewReader(page), int64(len(page)), options, take)
				if err != nil && !errors.Is(err, ErrEstateUnknown) || got != want {
					t.Errorf("as a page: %v, got\n%swant\n%s", err, got, want)
				}
				got = ""
			}
			r := newReader(options, take)
			for _, g := range grids {
				must(t, r.readSheet(g))
			}
			if report, err := r.finishReport(); err != nil && len(report.Errors) == 0 {
				t.Fatal(err)
			}
			if got != want {
				t.Errorf("got\n%swant\n%s", got, want)
			}
		})
	}
}

// pageOf writes a sheet as the page that programs call .xls.
func pageOf(g *grid) string {
	var page strings.Builder
	fmt.Fprintf(&page, "<html><!--<x:Name>%s</x:Name>--><table>", g.name)
	for _, row := range g.rows {
		page.WriteString("<tr>")
		for i, cell := range row.Cells {
			m := workbook.Range{Top: row.Number, Left: i + 1, Bottom: row.Number, Right: i + 1}
			for _, merged := range row.Merges {
				if merged.Left <= i+1 && i+1 <= merged.Right {
					m = merged
				}
			}
			if m.Top == row.Number && m.Left == i+1 {
				fmt.Fprintf(&page, "<td rowspan=%d colspan=%d>%s</td>", m.Bottom-m.Top+1, m.Right-m.Left+1,
					html.EscapeString(cell.Text))
			}
		}
		page.WriteString("</tr>")
	}
	return page.String() + "</table></html>"
}

func homeInWords(row *Row) string {
	var names []string
	for _, o := range row.Owners {
		names = append(names, o.Name)
	}
	words := []string{cmp.Or(row.Estate, "?"), cmp.Or(row.Building+row.Unit+row.Room, "?"), "?", strings.Join(names, "、")}
	if row.Area != nil {
		words[2] = row.Area.String()
	}
	if row.Finding != nil {
		words = append(words, string(row.Finding.Code))
	}
	return strings.Join(slices.DeleteFunc(words, func(w string) bool { return w == "" }), " ")
}

func writtenList(body string) (grids []*grid, options Options, homes string) {
	options.Today = "2026-12-17"
	sheet := &writtenSheet{}
	for line := range strings.SplitSeq(strings.TrimSpace(body), "\n") {
		mark, rest, _ := strings.Cut(line, " ")
		switch mark {
		case "estate":
			options.Estate = rest
		case "file":
			options.FileName = rest
		case "---":
			sheet = &writtenSheet{grid: &grid{name: rest}}
			grids = append(grids, sheet.grid)
		case "=>":
			homes += rest + "\n"
		default:
			sheet.add(strings.Split(line, "|"))
		}
	}
	return grids, options, homes
}

// A writtenSheet is a sheet while its text is read.
type writtenSheet struct {
	grid  *grid
	above []workbook.Range // what covers each cell of the row above
}

func (s *writtenSheet) add(cells []string) {
	row := workbook.Row{Number: len(s.grid.rows) + 1}
	covers := make([]workbook.Range, len(cells))
	for i, text := range cells {
		covers[i] = workbook.Range{Top: row.Number, Left: i + 1, Bottom: row.Number, Right: i + 1}
		cell := workbook.Cell{Kind: workbook.Text, Text: text}
		switch format, days, isDate := strings.Cut(text, "@"); {
		case text == "":
			cell = workbook.Cell{}
		case text == "^":
			cell, covers[i] = workbook.Cell{}, s.above[i]
			covers[i].Bottom = row.Number
		case text == "<":
			cell, covers[i] = workbook.Cell{}, covers[i-1]
			covers[i].Right = i + 1
		case isDate:
			cell = workbook.Cell{Kind: workbook.Date, Text: days, Format: format}
		}
		row.Cells = append(row.Cells, cell)
	}
	s.grid.rows, s.above = append(s.grid.rows, row), covers
	for _, m := range covers {
		for n := m.Top; n <= m.Bottom && (m.Top < m.Bottom || m.Left < m.Right); n++ {
			merges := slices.DeleteFunc(s.grid.rows[n-1].Merges, func(o workbook.Range) bool {
				return o.Top == m.Top &&
					o.Left == m.Left
			})
			s.grid.rows[n-1].Merges = append(merges, m)
		}
	}
}
