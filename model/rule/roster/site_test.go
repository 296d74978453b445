package roster

import (
	"testing"

	"pgregory.net/rapid"
)

func TestOnlyTheDistrictTheRoadAndTheEstateFallAwayFromABuilding(t *testing.T) {
	for _, c := range []struct{ estate, cell, building, site string }{
		{"海试家园", "海试家园东区1栋", "东区1栋", ""},
		{"海试家园", "东区1栋", "东区1栋", ""},
		{"海试家园", "海试家园一期东区1栋", "1期东区1栋", ""},
		{"海试家园", "海试家园梅苑1栋", "梅苑1栋", ""},
		{"海试家园", "北院1栋", "北院1栋", ""},
		{"海试家园", "40号院1号楼", "40号院1栋", ""},
		{"海试家园", "12A栋", "12A栋", ""},
		{"海试家园", "3-1栋", "3-1栋", ""},
		{"海试家园", "甲1号楼", "甲1栋", ""},
		{"海试家园", "附1栋", "附1栋", ""},
		{"海试家园", "临街1栋", "临街1栋", ""},
		{"海试家园", "农贸市场1栋", "农贸市场1栋", ""},
		{"海试家园", "海试家园第1栋", "1栋", ""},
		{"海试家园", "地址：1栋", "1栋", ""},
		{"海试家园", "贵州省毕节市金沙县鼓场街道河滨社区1栋", "1栋", ""},
		{"新试小区", "新1栋", "新1栋", ""},
		{"云试花园", "云试花园-2栋", "2栋", ""},
		{"云试花园", "文化路15号云试花园2栋", "2栋", "文化路15号"},
		{"云试花园", "文化路云试花园2栋", "2栋", ""},
		{"云试花园", "金沙县鼓场街道文化路十五号2栋", "2栋", "文化路15号"},
		{"云试花园", "云试花园文化路15号附2栋", "附2栋", "文化路15号"},
		{"文化小区", "文化路15号1栋", "1栋", "文化路15号"},
		{"文化路40号院", "40号院1号楼", "1栋", "40号院"},
		{"金试明珠小区", "金试明珠1栋", "1栋", ""},
		{"金试明珠", "金试明珠小区1栋", "1栋", ""},
		{"粮食局家属院", "金沙县粮食局职工宿舍1栋", "1栋", ""},
		{"桃试路102号（财税宿舍）", "财税宿舍1栋", "1栋", ""},
		{"海试家园", "别试小区西区1栋", "西区1栋", "别试小区"},
		{"海试家园", "牡丹苑1栋", "牡丹苑1栋", ""},
		{"海试家园", "人民路二段15号1栋", "1栋", "人民路二段15号"},
		{"海试家园", "文化路15号附1号1栋", "1栋", "文化路15号附1号"},
		{"海试家园", "文化路甲15号1栋", "1栋", "文化路甲15号"},
		{"海试家园", "文化路东侧1栋", "1栋", "文化路东侧"},
		{"海试家园", "文化路与建设路交叉口1栋", "1栋", "文化路与建设路交叉口"},
		{"海试家园", "文化路15号（海试家园）1栋", "1栋", "文化路15号"},
		{"海试家园", "“海试家园”小区1栋", "1栋", ""},
		{"海试家园", "海试家园院内1栋", "1栋", ""},
		{"文化路15号", "文化路15号院1号楼", "1栋", ""},
		{"东风小区", "东风社区1栋", "1栋", ""},
		{"建设小区", "建设大道15号1栋", "1栋", "建设大道15号"},
		{"阳光小区", "阳光花园1栋", "1栋", "阳光花园"},
		{"一中家属院", "第一中学1栋", "1栋", "第一中学"},
		{"海试家园东区", "海试家园东区1栋", "1栋", ""},
	} {
		want := Address{Home{c.building, "1单元", "101"}, c.site}
		if got := ParseAddress(c.estate, "", "", c.cell+"1单元101"); got != want {
			t.Errorf("%s in %s is %v, want %v", c.cell, c.estate, got, want)
		}
		if got := ParseAddress(c.estate, c.cell+"1单元", "", "101"); got != want {
			t.Errorf("%s beside its room in %s is %v, want %v", c.cell, c.estate, got, want)
		}
	}
}

func TestOneCellGivesTheBuildingThatItsColumnWould(t *testing.T) {
	buildings := rapid.StringMatching(`([一二]期)?([东西AB]区|[南北]院|4[01]号院)?(附|甲|[1-9]-)?[1-9][0-9]?[AB]?(栋|幢|号楼|#|座)`)
	places := rapid.StringMatching(`(金沙县)?(鼓场街道)?(河滨社区)?(文化路[1-9]号)?(海试家园-?)?`)
	rapid.Check(t, func(t *rapid.T) {
		building := buildings.Draw(t, "building")
		cell := places.Draw(t, "place") + building + "2单元301"
		want := ParseHome(building, "2", "301")
		if got := ParseAddress("海试家园", "", "", cell).Home; got != want {
			t.Fatalf("%s is %v, and by columns %v", cell, got, want)
		}
	})
}

func TestAHeadingKeepsTheUsualWordsOfItsBuilding(t *testing.T) {
	for heading, want := range map[string]string{
		"东区1栋": "东区1栋", "海试家园西区1栋": "西区1栋", "附1栋2单元": "附1栋", "12A栋": "12A栋", "以下为1栋": "1栋", "（一）1栋": "1栋",
	} {
		if got, ok := Section("", heading); !ok || got.Building != want {
			t.Errorf("%s names %v, want %s", heading, got, want)
		}
	}
}

func TestOneSiteMayBeWrittenMoreFully(t *testing.T) {
	for sites, want := range map[[2]string]bool{
		{"文化路15号", "文化路15号院"}: true, {"文化路15号", "鼓场文化路15号"}: true, {"文化路", "文化路15号"}: true,
		{"粮食局", "粮食局家属院"}: true, {"文化路15号", "文化路17号"}: false, {"文化路15号", "文化路15号附1号"}: false,
	} {
		if IsSameSite(sites[0], sites[1]) != want || IsSameSite(sites[1], sites[0]) != want {
			t.Errorf("%v are one site: want %v", sites, want)
		}
	}
}
