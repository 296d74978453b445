package registry_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"gongdi/internal/store/dbtest"
	"gongdi/service/registry/importing"
)

// sendLines imports lines of building, stairwell, floor, room, use, area and owner.
func (o *office) sendLines(estate string, lines ...string) (importing.Report, error) {
	list := "楼栋,单元,楼层,房号,用途,登记面积,产权人\n" + strings.Join(lines, "\n")
	return o.ImportRoster(o.ctx, street, strings.NewReader(list), int64(len(list)),
		importing.ImportOptions{Estate: estate, AcceptValid: true, Replace: true, Reason: "补充名册"})
}

type listedHome struct {
	ID, Label, NameIndex string
	Area                 int
}

func (o *office) homesIn(estate string) (homes []listedHome) {
	o.must(o.db.Read(o.ctx).Raw(`SELECT p.id, p.label, p.area, w.name_index FROM estates e
JOIN properties p ON p.estate_id = e.id JOIN owners w ON w.property_id = p.id WHERE e.name = ?`, estate).Scan(&homes).Error)
	return homes
}

func TestARowMeansItsHomeWhateverStandsBesideIt(t *testing.T) {
	const (
		sides      = "1,1,1,东户,,80,赵甲|1,1,1,西户,,80,钱乙|1,1,2,东户,,80,孙丙|1,1,2,西户,,80,李丁|1,1,3,东户,,80,周戊|1,1,3,西户,,80,吴己"
		stairwells = "1,1,1,101,,80,赵甲|,,1,102,,80,钱乙|,2,1,101,,80,孙丙|,,1,102,,80,李丁"
		through    = "1,1,2,4,,80,赵甲|1,1,3,5,,80,钱乙"
		cellar     = "1,1,,101,住宅,80,赵甲|1,1,,101,储藏室,6,赵甲"
	)
	each(t, func(t *testing.T, o *office) {
		for i, c := range []struct {
			name, first string
			oldRoom     string // under which release 0.3.0 stored the first list's only home
			later       string
			want        string // the changed homes, the new ones with +, and the findings
		}{
			{"one corrected row", sides, "", "1,1,3,西户,,85,吴己", "1栋1单元3楼西户=85"},
			{"doors numbered anew", "1,1,2,06,,80,赵甲|1,1,3,06,,80,钱乙", "", "1,1,3,6,,85,孙丙", "1栋1单元3楼6=85"},
			{"another spelling", sides, "", "1,1,,三层西,,85,吴己", "1栋1单元3楼西户=85 door_respelt"},
			{"doors counted through", through, "", "1,1,2,4,,85,孙丙", "1栋1单元4=85"},
			{"a corrected floor", through, "", "1,1,4,5,,85,钱乙", "1栋1单元5=85 home_assumed"},
			{"another floor and owner", through, "", "1,1,4,5,,85,孙丙", "home_ambiguous"},
			{"an old label, then the whole", "1,1,3,西户,,80,吴己", "西户", "1,1,2,西户,,70,吴己|1,1,3,西户,,85,吴己",
				"+1栋1单元2楼西户=70 1栋1单元西户=85"},
			{"an old label, then another floor", "1,1,3,西户,,80,吴己", "西户", "1,1,2,西户,,70,李丁",
				"+1栋1单元2楼西户=70 home_similar"},
			{"no floor, but the owner", sides, "", "1,1,,西户,,85,吴己", "1栋1单元3楼西户=85 home_assumed"},
			{"no floor, and a stranger", sides, "", "1,1,,西户,,85,郑庚", "home_ambiguous"},
			{"no stairwell, but the owner", stairwells, "", ",,1,102,,85,李丁", "1栋2单元102=85 home_assumed"},
			{"no stairwell, and a stranger", stairwells, "", "1,,1,102,,85,郑庚", "home_ambiguous"},
			{"below another stairwell's row", stairwells, "", "1,1,1,101,,80,赵甲|,,1,102,,85,李丁", "home_ambiguous"},
			{"a sale below its own stairwell", stairwells, "", "1,1,1,101,,80,赵甲|,,1,102,,85,郑庚", "1栋1单元102=85"},
			{"a shop is not flat 101", stairwells, "", "1,1,1,1,商铺,30,郑庚", "+1栋1单元1=30"},
			{"no phase", "1期1栋,1,1,101,,80,赵甲|2期1栋,1,1,101,,80,钱乙", "", "1,1,1,101,,85,钱乙", "2期1栋1单元101=85 home_assumed"},
			{"a cellar with its flat's area", cellar, "", "1,1,,101,储藏室,80,赵甲", "1栋1单元储藏室101=80"},
			{"a cellar without its use", cellar, "", "1,1,,101,,6,赵甲", ""},
			{"the cellar first", "1,1,,101,储藏室,6,赵甲", "", cellar, "+1栋1单元101=80"},
			{"a cellar's old label", "1,1,,101,储藏室,6,赵甲", "101", "1,1,,101,储藏室,7,钱乙", "1栋1单元101=7"},
		} {
			estate := fmt.Sprintf("第%d小区", i)
			_, err := o.sendLines(estate, strings.Split(c.first, "|")...)
			o.must(err)
			if c.oldRoom != "" {
				o.exec("UPDATE properties SET room = ?, label = ? WHERE id = ?", c.oldRoom, "1栋1单元"+c.oldRoom, o.homesIn(estate)[0].ID)
			}
			before := o.homesIn(estate)
			report, err := o.sendLines(estate, strings.Split(c.later, "|")...)
			o.must(err)
			var got []string
			for _, h := range o.homesIn(estate) {
				if !slices.ContainsFunc(before, func(b listedHome) bool { return b.ID == h.ID }) {
					h.Label = "+" + h.Label
				}
				if !slices.Contains(before, h) {
					got = append(got, fmt.Sprint(h.Label, "=", h.Area/100))
				}
			}
			slices.Sort(got)
			for _, f := range slices.Concat(report.Errors, report.Warnings) {
				if f.Code != "probably_duplicate" { // the cases share their people
					got = append(got, f.Code)
				}
			}
			if strings.Join(got, " ") != c.want {
				t.Errorf("%s: got %v, want %s", c.name, got, c.want)
			}
		}
	})
}

// drawList returns lines with %d for the area. Each has an owner of its own. With once, a building and a stairwell
// are written only in their first line.
func drawList(t *rapid.T, once bool) (lines []string) {
	sides := []string{"东户", "西户", "中户", "南户", "北户", "东南"}
	for building := range rapid.IntRange(1, 2).Draw(t, "buildings") {
		style := rapid.IntRange(0, 8).Draw(t, "style")
		floors := rapid.IntRange(1, 3).Draw(t, "floors")
		doors := rapid.SampledFrom([]int{1, 2, 3, 6}).Draw(t, "doors")
		uses := rapid.SampledFrom([][]string{{""}, {"住宅"}, {"住宅", "储藏室"}, {"车位", "储藏室"}}).Draw(t, "uses")
		for _, unit := range rapid.SampledFrom([][]string{{""}, {"一单元"}, {"01", "02"}, {"", "1"}}).Draw(t, "units") {
			place := fmt.Sprint(building+1, ",", unit)
			for n := range floors * doors {
				floor := n/doors + 1
				door := n%doors + 1
				room := []string{fmt.Sprint(100*floor + door), fmt.Sprintf("%04d室", 100*floor+door), sides[door-1],
					fmt.Sprintf("%02d", door), fmt.Sprint(n+1, "号"), string(rune('A' + door - 1)), fmt.Sprint(floor, "-", door),
					fmt.Sprint(floor, "层", sides[door-1]), fmt.Sprint("附", n+1)}[style]
				for _, use := range uses {
					lines = append(lines, fmt.Sprintf("%s,%d,%s,%s,%%d,赵试%c", place, floor, room, use, '岀'+rune(len(lines))))
					if once && len(uses) == 1 {
						place = ","
					}
				}
			}
		}
	}
	return lines
}

func TestAnyPartOfAListAddsNoHomeAndChangesNoLabel(t *testing.T) {
	o := newOffice(t, dbtest.SQLite(t))
	estates := 0
	rapid.Check(t, func(t *rapid.T) {
		estates++
		estate := fmt.Sprintf("第%d小区", estates)
		once := rapid.Bool().Draw(t, "written once")
		lines := drawList(t, once)
		send := func(whole bool, area int) (importing.Report, map[string]string) {
			var part []string
			var chosen []int
			if !whole {
				chosen = rapid.SliceOfN(rapid.IntRange(0, len(lines)-1), 1, len(lines)).Draw(t, "part")
			}
			for i, line := range lines {
				if whole || slices.Contains(chosen, i) {
					part = append(part, fmt.Sprintf(line, area+i))
				}
			}
			report, err := o.sendLines(estate, part...)
			t.Log(part, report.Errors)
			if err != nil || !once && len(report.Errors) > 0 {
				t.Fatal(err, report.Errors)
			}
			homes := map[string]string{}
			for _, h := range o.homesIn(estate) {
				homes[h.ID] = h.Label + " " + h.NameIndex[:6]
			}
			return report, homes
		}
		var first map[string]string
		// A cellar with a name such as 附1 gets its prefix only once its flat is known.
		named := strings.Contains(fmt.Sprint(lines), "附1,储藏室")
		if !once && !named && rapid.Bool().Draw(t, "a part first") {
			_, first = send(false, 10)
		}
		report, all := send(true, 10)
		if len(report.Errors) > 0 {
			t.Skip("a list that repeats some buildings and omits others is faulty")
		}
		if len(all) != len(lines) {
			t.Fatalf("%d lines gave %v", len(lines), all)
		}
		for id, home := range first {
			if all[id] != home {
				t.Fatalf("%s became %s", home, all[id])
			}
		}
		report, after := send(false, 200)
		if !maps.Equal(all, after) || report.Changes.Updated+len(report.Errors) != report.Rows {
			t.Fatalf("%+v\nbefore %v\nafter  %v", report.Changes, all, after)
		}
	})
}
