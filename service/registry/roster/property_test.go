package roster

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"gongdi/internal/workbook"
	rule "gongdi/model/rule/roster"
)

// A truth is a home of an estate that is known, to be written down in one of
// the ways of offices and read again.
type truth struct {
	building, unit, room, area string
	owners                     []string
	documents                  []string
}

// A paper is a sheet while it is written.
type paper struct {
	*rapid.T
	name   string
	rows   []workbook.Row
	merges []workbook.Range
}

func (p *paper) one(label string, of ...string) string { return rapid.SampledFrom(of).Draw(p.T, label) }
func (p *paper) is(label string) bool                  { return rapid.Bool().Draw(p.T, label) }

func (p *paper) add(cells []string) {
	row := workbook.Row{Number: len(p.rows) + 1}
	for _, c := range cells {
		cell := workbook.Cell{Kind: workbook.Text, Text: c}
		if c == "" {
			cell.Kind = workbook.Empty
		}
		row.Cells = append(row.Cells, cell)
	}
	p.rows = append(p.rows, row)
}

// merge joins the cells of a column from a row on with those of the rows below
// it to the last, and empties all but the first.
func (p *paper) merge(column, top, bottom int) {
	if bottom <= top {
		return
	}
	for n := top; n < bottom; n++ {
		p.rows[n].Cells[column] = workbook.Cell{}
	}
	p.merges = append(p.merges, workbook.Range{Top: top, Left: column + 1, Bottom: bottom, Right: column + 1})
}

func (p *paper) grid() *grid {
	g := &grid{name: p.name}
	for _, row := range p.rows {
		for _, m := range p.merges {
			if m.Top <= row.Number && row.Number <= m.Bottom {
				row.Merges = append(row.Merges, m)
			}
		}
		_ = g.addRow(row)
	}
	return g
}

func drawEstate(t *rapid.T) []truth {
	var homes []truth
	units := rapid.IntRange(0, 2).Draw(t, "units")
	person := rapid.IntRange(0, 700)
	for b := range rapid.IntRange(1, 3).Draw(t, "buildings") {
		for u := range max(units, 1) {
			for r := range rapid.IntRange(1, 4).Draw(t, "rooms") {
				home := truth{building: fmt.Sprint(b + 1), room: fmt.Sprint(r+1, "0", 1+r%2),
					area: fmt.Sprintf("%d.%02d", 40+r*7+b, (r*13+u)%100)}
				home.room = strings.ReplaceAll(home.room, " ", "")
				if units > 0 {
					home.unit = fmt.Sprint(u + 1)
				}
				first := person.Draw(t, "owner")
				for n := range rapid.IntRange(1, 3).Draw(t, "owners") {
					home.owners = append(home.owners, ownerName(first+n*7))
					home.documents = append(home.documents, numberOf(first+n*7))
				}
				homes = append(homes, home)
			}
		}
	}
	return homes
}

func ownerName(n int) string {
	family, given := []rune("赵钱孙李周吴郑王冯陈褚卫蒋沈韩杨朱秦尤许"), []rune("甲乙丙丁戊己庚辛壬癸子丑寅卯辰巳午未申酉")
	if n%11 == 0 {
		return "欧阳" + string(given[n%len(given)])
	}
	return string(family[n%len(family)]) + "试" + string(given[n/len(family)%len(given)])
}

func numberOf(n int) string { return person(n) }

// write puts the homes on paper in a way that is drawn.
func write(t *rapid.T, homes []truth) []*grid {
	p := &paper{T: t, name: "名册"}
	where := p.one("estate in", "title", "column", "sheet", "section", "line")
	place := p.one("place by", "columns", "once", "merged", "section", "label", "numbers", "ditto", "address")
	owners := p.one("owners by", "cell", "share", "below", "merged", "columns")
	beside := p.one("beside", "", "", "使用人", "租客", "原业主", "抵押权人", "子女")
	zeros, notes := p.is("zeros"), p.is("notes")
	if where == "sheet" {
		p.name = "验收小区"
	}
	if where == "title" {
		p.add([]string{"金沙县鼓场街道验收小区业主名册"})
	}
	if where == "line" {
		p.add([]string{"小区名称：验收小区", "", "社区：新城社区"})
	}
	type part struct{ heads, keys []string }
	parts := []part{{[]string{p.one("area", "建筑面积", "面积（㎡）", "专有部分面积", "房屋面积")}, []string{"area"}}}
	switch place {
	case "label", "numbers":
		parts = append(parts, part{[]string{p.one("room", "房号", "房间编号", "房屋编号")}, []string{"room"}})
	case "address":
		parts = append(parts, part{[]string{p.one("address", "坐落", "房屋坐落", "房产地址")}, []string{"room"}})
	default:
		parts = append(parts, part{[]string{p.one("room", "房号", "室号", "门牌号")}, []string{"room"}})
		if place != "section" {
			parts = append(parts, part{[]string{p.one("building", "楼栋", "幢号", "栋号")}, []string{"building"}})
		}
		parts = append(parts, part{[]string{p.one("unit", "单元", "单元号")}, []string{"unit"}})
	}
	mine := part{[]string{p.one("owner", "产权人", "业主姓名", "权利人", "所有权人"), "身份证号"}, []string{"owner", "document"}}
	if owners == "columns" {
		mine.heads, mine.keys = append(mine.heads, "共有人", "共有人身份证号"), append(mine.keys, "co", "codocument")
	}
	parts = append(parts, mine)
	if beside != "" {
		parts = append(parts, part{[]string{beside, "身份证号", "联系电话"}, []string{"other", "otherdocument", "otherphone"}})
	}
	if owners == "share" {
		parts = append(parts, part{[]string{p.one("share", "共有情况", "份额")}, []string{"share"}})
	}
	if where == "column" {
		parts = append(parts, part{[]string{"小区名称"}, []string{"estate"}})
	}
	parts = append(parts, part{[]string{"备注"}, []string{"note"}}, part{[]string{"序号"}, []string{"serial"}})
	for _, more := range []string{"楼层", "房屋用途", "套内面积", "分摊面积", "楼栋总面积", "联系电话", "性别", "证件类型", "建成年份"} {
		if p.one("with "+more, "", "", "", more) != "" {
			if more == "联系电话" { // a plain one belongs to whom it stands beside
				mine.heads, mine.keys = append(mine.heads, more), append(mine.keys, "phone")
				parts = slices.DeleteFunc(parts, func(p part) bool { return p.keys[0] == "owner" })
				parts = append(parts, mine)
				continue
			}
			parts = append(parts, part{[]string{more}, []string{more}})
		}
	}
	var heads, keys, groups []string
	for _, part := range rapid.Permutation(parts).Draw(t, "order") {
		heads, keys = append(heads, part.heads...), append(keys, part.keys...)
		groups = append(groups, part.heads[0])
		for range part.heads[1:] {
			groups = append(groups, "")
		}
	}
	at := func(key string) int { return slices.Index(keys, key) }
	header := func() { p.add(heads) }
	if owners != "columns" && p.is("groups") {
		spread := p.is("merged groups")
		header = func() {
			p.add(groups)
			lower := slices.Clone(heads)
			for i, key := range keys {
				switch {
				case key == "owner" || key == "other":
					lower[i] = "姓名"
				case groups[i] != "" && spread:
					lower[i] = ""
				}
			}
			p.add(lower)
			top := len(p.rows) - 1
			for i := range keys {
				if !spread {
					continue
				}
				if keys[i] == "owner" || keys[i] == "other" {
					right := i + 1
					for right < len(keys) && groups[right] == "" {
						right++
					}
					p.merges = append(p.merges, workbook.Range{Top: top, Left: i + 1, Bottom: top, Right: right})
				} else if groups[i] != "" {
					p.merges = append(p.merges, workbook.Range{Top: top, Left: i + 1, Bottom: top + 1, Right: i + 1})
				}
			}
		}
	}
	header()
	if where == "section" {
		p.add([]string{"验收小区"})
	}
	var last truth
	firstRow := map[string]int{}
	closeMerges := func(columns ...string) { // ends the merged cells that are open
		for _, key := range columns {
			if top := firstRow[key]; top > 0 && at(key) >= 0 {
				p.merge(at(key), top, len(p.rows))
			}
			firstRow[key] = 0
		}
	}
	pages := place != "merged" && p.is("pages")
	for n, h := range homes {
		if pages && n > 0 && n%5 == 0 {
			if p.is("a title again") {
				p.add([]string{"", "验收小区业主名册（续）"})
			}
			header()
		}
		line := map[string]string{
			"area": h.area, "estate": "验收小区", "serial": fmt.Sprint(n + 1), "楼层": h.room[:1], "房屋用途": "住宅", "套内面积": "33.1",
			"分摊面积": "5.5", "楼栋总面积": "3000", "phone": "19900000003", "性别": "男", "证件类型": "身份证", "建成年份": "1996",
		}
		line["building"], line["unit"], line["room"] = h.building+"栋", h.unit, h.room
		if zeros {
			line["building"], line["room"] = "0"+h.building+"栋", "0"+h.room
		}
		newBuilding, newUnit := h.building != last.building, h.building != last.building || h.unit != last.unit
		switch place {
		case "once":
			if !newBuilding {
				line["building"] = ""
			}
			if !newUnit {
				line["unit"] = ""
			}
		case "ditto":
			if !newBuilding {
				line["building"] = p.one("mark", "同上", "〃", `"`)
			}
		case "section":
			if newBuilding {
				p.add([]string{h.building + "栋"})
			}
		case "merged":
			if newBuilding {
				closeMerges("building")
			}
			if newUnit {
				closeMerges("unit")
			}
		case "label", "address":
			line["room"] = h.building + "栋" + h.room
			if h.unit != "" {
				line["room"] = h.building + "栋" + h.unit + "单元" + h.room
			}
			if place == "address" {
				line["room"] = "验收小区" + line["room"] + "号"
			}
		case "numbers":
			line["room"] = h.building + "-" + h.room
			if h.unit != "" {
				line["room"] = h.building + "-" + h.unit + "-" + h.room
			}
		}
		last = h
		line["other"], line["otherdocument"], line["otherphone"] = "韩试他", numberOf(777), "19900000001"
		names := slices.Clone(h.owners)
		if notes {
			names[0] += p.one("note", "（户主）", "(女)", " 19900000002", "")
		}
		several := []map[string]string{line}
		switch owners {
		case "cell":
			line["owner"], line["document"] = strings.Join(names, "、"), strings.Join(h.documents, "、")
		case "columns":
			line["owner"], line["document"] = names[0], h.documents[0]
			line["co"], line["codocument"] = strings.Join(names[1:], "、"), strings.Join(h.documents[1:], "、")
		default:
			line["owner"], line["document"] = names[0], h.documents[0]
			line["share"] = "单独所有"
			if len(names) > 1 {
				line["share"] = "共同共有"
			}
			for i := range names[1:] {
				more := map[string]string{"owner": names[i+1], "document": h.documents[i+1]}
				if owners == "share" {
					more = maps.Clone(line)
					more["owner"], more["document"] = names[i+1], h.documents[i+1]
					if place == "once" {
						more["building"], more["unit"] = "", ""
					}
				}
				several = append(several, more)
			}
		}
		top := len(p.rows) + 1
		for _, l := range several {
			cells := make([]string, len(keys))
			for i, key := range keys {
				cells[i] = l[key]
			}
			p.add(cells)
		}
		if owners == "merged" {
			for _, key := range []string{"room", "area"} {
				p.merge(at(key), top, len(p.rows))
			}
		}
		if place == "merged" {
			for _, key := range []string{"building", "unit"} {
				if firstRow[key] == 0 {
					firstRow[key] = top
				}
			}
		}
	}
	closeMerges("building", "unit")
	if p.is("total") {
		p.add([]string{"合计", fmt.Sprint(len(homes), "户")})
		p.add([]string{"制表人：王某"})
	}
	if slices.Contains([]string{"columns", "label", "numbers", "address"}, place) &&
		(owners == "cell" || owners == "columns") && p.is("two sheets") {
		people := p.without("房屋信息", at("area"), at("套内面积"), at("分摊面积"), at("楼栋总面积"))
		homes := p.without(p.name, at("owner"), at("document"), at("co"), at("codocument"), at("phone"), at("other"),
			at("otherdocument"), at("otherphone"), at("证件类型"))
		return []*grid{people.grid(), homes.grid()}
	}
	return []*grid{p.grid()}
}

// without is a copy of a sheet in which columns are empty.
func (p *paper) without(name string, columns ...int) *paper {
	out := &paper{T: p.T, name: name, merges: p.merges}
	for _, row := range p.rows {
		row.Cells = slices.Clone(row.Cells)
		for _, c := range columns {
			if c >= 0 && c < len(row.Cells) && len(row.Cells) > 3 {
				row.Cells[c] = workbook.Cell{}
			}
		}
		out.rows = append(out.rows, row)
	}
	return out
}

// Whatever way an office writes an estate down, the same homes, areas and owners
// are read, or an error stands at the row: never something else without a word.
func TestAnEstateIsReadAsItWasWritten(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		homes := drawEstate(t)
		want := map[string]string{}
		for _, h := range homes {
			row := rule.ParseHome(h.building, h.unit, h.room)
			pairs := make([]string, len(h.owners))
			for i := range h.owners {
				pairs[i] = h.owners[i] + h.documents[i]
			}
			slices.Sort(pairs)
			want[rule.Key(row.Building, row.Unit, row.Room)] = h.area + " " + strings.Join(slices.Compact(pairs), " ")
		}
		grids := write(t, homes)
		got := map[string]string{}
		r := newReader(Options{Today: "2026-12-17"}, func(row Row) error {
			var pairs []string
			for _, o := range row.Owners {
				pairs = append(pairs, o.Name+o.Document)
			}
			slices.Sort(pairs)
			area := "?"
			if row.Area != nil {
				area = row.Area.String()
			}
			if row.Estate != "验收小区" || row.Finding != nil {
				t.Errorf("row %d: %s %v", row.Number, row.Estate, row.Finding)
			}
			got[row.Key] = area + " " + strings.Join(pairs, " ")
			return nil
		})
		for _, g := range grids {
			if err := r.readSheet(g); err != nil {
				t.Fatal(err)
			}
		}
		if _, err := r.finishReport(); err != nil {
			t.Errorf("refused: %v", err)
		}
		if !maps.Equal(got, want) || t.Failed() {
			for _, g := range grids {
				for _, row := range g.rows {
					t.Log(row.Number, rowText(g, row.Number-1, g.filledColumns(row.Number-1, 0, 50)))
				}
			}
			t.Fatalf("got\n%v\nwant\n%v", got, want)
		}
	})
}

// Cells in no order at all are read too: every home that is counted is handed
// over, and nothing breaks.
func TestAnyCellsAreRead(t *testing.T) {
	words := strings.Fields("楼栋 单元 房号 坐落 面积 建筑面积 套内 合计 产权人 姓名 使用人 身份证号 电话 共有情况 业主编号 编号 备注 小区名称 " +
		"1栋 1单元 101 0101 1-1-101 80.5 -1 张三 李四等3人 同上 〃 单独所有 50% 验收小区 东试小区 1月2日 nan 522424196001010002 合计: 制表人：王某 ( ） 、")
	cell := rapid.Custom(func(t *rapid.T) workbook.Cell {
		kind := rapid.SampledFrom([]workbook.Kind{0, 1, 1, 1, 1, 1, 2, 3, 4}).Draw(t, "kind")
		c := workbook.Cell{Kind: kind}
		switch kind {
		case workbook.Text:
			c.Text = rapid.SampledFrom(words).Draw(t, "word")
		case workbook.Number, workbook.Date:
			c.Text, c.Format = rapid.SampledFrom([]string{"1", "101", "45292", "45292.5", "80.5", "522424196001010000"}).Draw(t,
				"number"), `m"月"d"日"`
		default:
		}
		return c
	})
	row := rapid.SliceOfN(cell, 0, 9)
	side := rapid.IntRange(1, 12)
	rapid.Check(t, func(t *rapid.T) {
		p := &paper{T: t, name: "名册"}
		for n := range 14 {
			p.rows = append(p.rows, workbook.Row{Number: n + 1, Cells: row.Draw(t, "row")})
		}
		for range rapid.IntRange(0, 4).Draw(t, "merges") {
			a, b := side.Draw(t, "top"), side.Draw(t, "left")
			p.merges = append(p.merges, workbook.Range{Top: a, Left: b, Bottom: a + side.Draw(t, "high") - 1, Right: b +
				side.Draw(t, "wide") - 1})
		}
		rows := 0
		r := newReader(Options{Today: "2026-12-17"}, func(row Row) error {
			if rows++; row.Incomplete() && row.Room == "" {
				t.Errorf("row %d is to be stored and has no room", row.Number)
			}
			return nil
		})
		for _, g := range []*grid{p.grid(), p.grid()} {
			if err := r.readSheet(g); err != nil {
				t.Fatal(err)
			}
		}
		if report, _ := r.finishReport(); report.Rows != rows {
			t.Errorf("%d rows of %d", report.Rows, rows)
		}
	})
}
