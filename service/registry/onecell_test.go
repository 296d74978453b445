package registry_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"gongdi/service/registry/importing"
)

const oneCellHeadings = "房屋地址,登记面积,产权人,共有情况|"

// sendList imports a list whose lines are divided by |, and in which @ stands for the estate's name.
func (o *office) sendList(estate, lines string) importing.Report {
	list := strings.NewReplacer("|", "\n", "@", estate).Replace(lines)
	report, err := o.ImportRoster(o.ctx, street, strings.NewReader(list), int64(len(list)),
		importing.ImportOptions{Estate: estate, Replace: true, Reason: "补充名册"})
	o.must(err)
	return report
}

// describeHomes lists an estate's homes as label=area, once for each owner.
func (o *office) describeHomes(estate string) string {
	var homes []string
	for _, h := range o.homesIn(estate) {
		homes = append(homes, fmt.Sprint(h.Label, "=", h.Area/100))
	}
	slices.Sort(homes)
	return strings.Join(homes, " ")
}

func TestBuildingsInOneCellStayApart(t *testing.T) {
	each(t, func(t *testing.T, o *office) {
		for i, c := range []struct {
			name  string
			lists []string
			want  string
		}{
			{"two zones", []string{oneCellHeadings + "@东区1栋1单元101,70,赵甲,|@西区1栋1单元101,80,钱乙,"},
				"东区1栋1单元101=70 西区1栋1单元101=80"},
			{"co-owners in two zones", []string{oneCellHeadings + "@东区1栋1单元101,70,赵甲,共同共有|@东区1栋1单元101,70,钱乙,共同共有|" +
				"@西区1栋1单元101,70,孙丙,共同共有|@西区1栋1单元101,70,李丁,共同共有"},
				"东区1栋1单元101=70 东区1栋1单元101=70 西区1栋1单元101=70 西区1栋1单元101=70"},
			{"two yards", []string{oneCellHeadings + "40号院1号楼2单元102,70,赵甲,|41号院1号楼2单元102,80,钱乙,"},
				"40号院1栋2单元102=70 41号院1栋2单元102=80"},
			{"an annex later", []string{oneCellHeadings + "1栋1单元101,70,赵甲,", oneCellHeadings + "附1栋1单元101,45,钱乙,"},
				"1栋1单元101=70 附1栋1单元101=45"},
			{"the owner's own annex", []string{oneCellHeadings + "1栋1单元101,70,赵甲,", oneCellHeadings + "附1栋1单元101,45,赵甲,"},
				"1栋1单元101=70 附1栋1单元101=45"},
			{"a company's like homes", []string{oneCellHeadings + "1栋1单元101,70,某某有限公司,",
				oneCellHeadings + "附1栋1单元101,70,某某有限公司,"}, "1栋1单元101=70 附1栋1单元101=70"},
			{"columns, then one cell", []string{"楼栋,单元,房号,登记面积,产权人|东区1栋,1,101,70,赵甲",
				oneCellHeadings + "东区1栋1单元101,75,钱乙,"}, "东区1栋1单元101=75"},
			{"an address beside the room", []string{"坐落,房号,登记面积,产权人|@东区1栋1单元,101,70,赵甲|@西区1栋1单元,101,80,钱乙"},
				"东区1栋1单元101=70 西区1栋1单元101=80"},
			{"headings", []string{"单元,房号,登记面积,产权人|东区1栋,,,|1,101,70,赵甲|西区1栋,,,|1,101,80,钱乙"},
				"东区1栋1单元101=70 西区1栋1单元101=80"},
			{"one road number", []string{oneCellHeadings + "文化路15号@2栋1单元101,70,赵甲,|@-2栋1单元102,80,钱乙,"},
				"2栋1单元101=70 2栋1单元102=80"},
			{"two road numbers, then one row", []string{
				oneCellHeadings + "文化路15号1栋1单元101,70,赵甲,|文化路17号1栋1单元101,80,钱乙,|文化路17号2栋1单元101,90,孙丙,",
				oneCellHeadings + "金沙县文化路15号1栋1单元101,75,李丁,"},
				"2栋1单元101=90 文化路15号1栋1单元101=75 文化路17号1栋1单元101=80"},
			{"two courts in two lists", []string{"小区,房屋地址,登记面积,产权人|@,牡丹苑1栋1单元101,70,赵甲",
				"小区,房屋地址,登记面积,产权人|@,桂花苑1栋1单元101,80,钱乙"},
				"桂花苑1栋1单元101=80 牡丹苑1栋1单元101=70"},
			{"a second road number later", []string{oneCellHeadings + "文化路15号1栋1单元101,70,赵甲,",
				oneCellHeadings + "文化路17号1栋1单元101,80,钱乙,",
				oneCellHeadings + "文化路17号1栋1单元101,80,钱乙,|文化路15号1栋1单元101,70,赵甲,"},
				"1栋1单元101=70 文化路17号1栋1单元101=80"},
		} {
			estate := fmt.Sprintf("海试%c家园", 'A'+i)
			for _, list := range append(c.lists, c.lists[len(c.lists)-1]) { // the last one comes twice
				o.sendList(estate, list)
			}
			if got := o.describeHomes(estate); got != c.want {
				t.Errorf("%s: got %s, want %s", c.name, got, c.want)
			}
		}
	})
}

func TestHomesInAShortenedBuildingDoNotDouble(t *testing.T) {
	each(t, func(t *testing.T, o *office) {
		for i, c := range []struct {
			name    string
			stored  string // the rows as release 0.8.0 read them
			printed string // the words that it kept before each stored label
			list    string
			want    string
			warns   bool
		}{
			{"the same list", "1栋1单元101,70,赵甲,", "@东区", oneCellHeadings + "@东区1栋1单元101,70,赵甲,", "1栋1单元101=70", false},
			{"a letter", "A栋1单元101,70,赵甲,", "12", oneCellHeadings + "12A栋1单元101,75,钱乙,", "A栋1单元101=75", false},
			{"by columns", "1栋1单元101,70,赵甲,", "@东区", "楼栋,单元,房号,登记面积,产权人|东区1栋,1,101,75,钱乙", "1栋1单元101=75", false},
			{"a forgotten neighbour", "1栋1单元101,70,赵甲,", "@东区", oneCellHeadings + "@东区1栋1单元101,70,赵甲,|@东区1栋1单元102,80,钱乙,",
				"1栋1单元101=70 1栋1单元102=80", true},
			{"the skipped zone", "1栋1单元101,70,赵甲,", "@东区", oneCellHeadings + "@西区1栋1单元101,80,钱乙,|@东区1栋1单元101,70,赵甲,",
				"1栋1单元101=70 西区1栋1单元101=80", false},
			{"neighbours as co-owners", "1栋1单元101,70,赵甲、钱乙,", "@东区",
				oneCellHeadings + "@东区1栋1单元101,70,赵甲,共同共有|@西区1栋1单元101,70,钱乙,共同共有", "1栋1单元101=70 西区1栋1单元101=70", false},
			{"an annex that replaced its neighbour", "1栋1单元101,45,钱乙,", "附",
				oneCellHeadings + "1栋1单元101,70,赵甲,|附1栋1单元101,45,钱乙,", "1栋1单元101=70 附1栋1单元101=45", false},
			{"below a heading", "1栋1单元101,70,某某有限公司,|1栋1单元102,80,钱乙,", "",
				"单元,房号,登记面积,产权人|东区1栋,,,|1,101,70,某某有限公司|1,102,85,孙丙", "1栋1单元101=70 1栋1单元102=85", true},
		} {
			estate := fmt.Sprintf("海试%c家园", 'A'+i)
			o.sendList(estate, oneCellHeadings+c.stored)
			for _, h := range o.homesIn(estate) {
				printed := strings.ReplaceAll(c.printed, "@", estate) + h.Label
				o.exec("UPDATE properties SET label_printed = ?, list_digest = '' WHERE id = ?", printed, h.ID)
			}
			for _, warns := range []bool{c.warns, false} {
				report := o.sendList(estate, c.list)
				if got := o.describeHomes(estate); got != c.want {
					t.Errorf("%s: got %s, want %s", c.name, got, c.want)
				}
				if strings.Contains(fmt.Sprint(report.Warnings), "building_assumed") != warns {
					t.Errorf("%s: warnings %v", c.name, report.Warnings)
				}
			}
		}
	})
}

func TestHomesWhoseAddressWasReadOtherwiseDoNotDouble(t *testing.T) {
	each(t, func(t *testing.T, o *office) {
		for i, c := range []struct {
			phase                string // ends the estate's name
			cell, other          string // the stored home's address, and another home's
			building, unit, room string // the cell as release 0.8.0 stored it
		}{
			{"", "@东区1-1-101", "@西区1-1-101", "", "", "@东区1-1-101"},
			{"", "文化路15号1-1-101", "文化路17号1-1-101", "", "", "文化路15号1-1-101"},
			{"", "@综合楼1单元101", "@东楼1单元101", "", "", "@综合楼1单元101"},
			{"", "@东区2号1单元101", "@2号1单元101", "", "", "@东区2号1单元101"},
			{"", "@1号楼A座1单元101", "@1号楼1单元101", "1栋", "", "A座1单元101"},
			{"", "@1栋附楼1单元101", "@1栋1单元101", "1栋", "", "附楼1单元101"},
			{"", "文化路15#2栋1单元101", "文化路17#2栋1单元101", "15栋", "", "2栋1单元101"},
			{"", "教师公寓1栋1单元101", "职工公寓1栋1单元101", "1栋", "1单元", "101"},
			{"", "@商业街1栋101", "@二街1栋101", "1栋", "", "101"},
			{"一期", "@1栋1单元101", "@2栋1单元101", "1期1栋", "1单元", "101"},
			{"二区", "@1栋101", "@2栋101", "2区1栋", "", "101"},
		} {
			estate := fmt.Sprintf("海试%c家园%s", 'A'+i, c.phase)
			named := strings.NewReplacer("@", estate).Replace
			o.sendList(estate, fmt.Sprintf("楼栋,单元,房号,登记面积,产权人|%s,%s,101,70,赵甲", c.building, c.unit))
			id := o.homesIn(estate)[0].ID
			label := c.building + c.unit + named(c.room)
			o.exec("UPDATE properties SET room = ?, label = ?, label_printed = ?, list_digest = '' WHERE id = ?",
				named(c.room), label, named(c.cell), id)
			own := "|@," + c.cell + ",70,赵甲"
			other := "|@," + c.other + ",80,钱乙"
			for _, rows := range []string{other, own, other + own} {
				report := o.sendList(estate, "小区,房屋地址,登记面积,产权人"+rows)
				got := o.describeHomes(estate)
				isKept := o.number("SELECT area FROM properties WHERE id = ?", id) == 7000
				if !isKept || len(o.homesIn(estate)) != 2 || len(report.Errors) > 0 {
					t.Errorf("%s, then %s: got %s, errors %v", c.cell, rows, got, report.Errors)
				}
			}
		}
	})
}

func TestAZoneOfAStoredEstateIsNoNewEstate(t *testing.T) {
	each(t, func(t *testing.T, o *office) {
		o.sendList("海试家园", oneCellHeadings+"@东区1栋1单元101,70,赵甲,")
		o.sendList("", oneCellHeadings+"海试家园东区1栋1单元101,75,赵甲,|海试家园西区1栋1单元101,80,钱乙,")
		if got := o.describeHomes("海试家园"); got != "东区1栋1单元101=75 西区1栋1单元101=80" {
			t.Error(got)
		}
	})
}
