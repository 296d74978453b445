package journey

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"gongdi/api/apitest"
	"gongdi/model"
)

// wholeAddressLists are the layouts of a list whose estate is @. Each has the headings and the form of a row.
var wholeAddressLists = [][2]string{
	{"小区,坐落,登记面积,产权人,共有情况", "@,%s"},
	{"@业主名册,,,|房屋地址,登记面积,产权人,共有情况", "%s"},
	{"小区,房号,登记面积,产权人,共有情况", "@,%s"},
}

// previewAndApply imports a list as the console does, and requires that the preview shows what then happens.
func previewAndApply(t *testing.T, h *apitest.App, clerk, list string) {
	t.Helper()
	const path = "/api/v1/staff/roster-imports"
	shown := h.Upload(clerk, path+"?dry_run=true", "a.csv", textTable(list)).Want(http.StatusOK)
	body := map[string]any{"replace": true, "reason": "补充名册"}
	done := h.Post(clerk, path+"/"+shown.Text("id")+"/apply", body).Want(http.StatusOK)
	wantText(t, "the preview of "+list, fmt.Sprint(shown.At("changes")), fmt.Sprint(done.At("changes")))
}

// listOwnersByHome returns each home of an estate as its label and its owners' surnames.
func listOwnersByHome(t *testing.T, h *apitest.App, clerk, estate string) string {
	t.Helper()
	var ids, homes []string
	const query = "SELECT p.id FROM properties p JOIN estates e ON e.id = p.estate_id WHERE e.name = ?"
	apitest.Check(t, h.DB.Read(t.Context()).Raw(query, estate).Scan(&ids).Error)
	for _, id := range ids {
		home := h.Get(clerk, "/api/v1/staff/properties/"+id).Want(http.StatusOK)
		text := home.Text("label")
		for i := range home.Items("owners") {
			text += string([]rune(home.Text("owners", i, "name_masked"))[:1])
		}
		homes = append(homes, text)
	}
	slices.Sort(homes)
	return strings.Join(homes, " ")
}

func TestAWholeAddressInOneCellKeepsItsBuilding(t *testing.T) {
	t.Parallel()
	h := apitest.SQLite(t)
	clerk := h.Staff(model.RoleStreet, apitest.Street)
	// Lists are divided by spaces and their rows by |. The last list comes twice.
	for i, c := range []struct{ lists, want string }{
		{"@东区1栋1单元101,70,赵甲,|@西区1栋1单元101,80,钱乙,", "东区1栋1单元101赵 西区1栋1单元101钱"},
		{"@东区1栋1单元101,70,赵甲,共同共有|@东区1栋1单元101,70,钱乙,共同共有|@西区1栋1单元101,70,孙丙,共同共有|" +
			"@西区1栋1单元101,70,李丁,共同共有", "东区1栋1单元101赵钱 西区1栋1单元101孙李"},
		{"40号院1号楼2单元102,70,赵甲,|41号院1号楼2单元102,80,钱乙,", "40号院1栋2单元102赵 41号院1栋2单元102钱"},
		{"12A栋1单元101,70,赵甲,|3-1栋1单元201,80,钱乙,|甲1号楼1单元301,90,孙丙,", "12A栋1单元101赵 3-1栋1单元201钱 甲1栋1单元301孙"},
		{"1栋1单元101,70,赵甲, 附1栋1单元101,45,钱乙,", "1栋1单元101赵 附1栋1单元101钱"},
		{"@东区1栋1单元101,70,赵甲, 东区1栋1单元101,70,钱乙,", "东区1栋1单元101钱"},
		{"文化路15号@2栋1单元101,70,赵甲,|@-2栋1单元102,80,钱乙,", "2栋1单元101赵 2栋1单元102钱"},
		{"文化路15号1栋1单元101,70,赵甲,|文化路17号1栋1单元101,80,钱乙,", "文化路15号1栋1单元101赵 文化路17号1栋1单元101钱"},
		{"北院1栋1单元101,70,赵甲,|南院1栋1单元101,80,钱乙,", "北院1栋1单元101赵 南院1栋1单元101钱"},
		{"牡丹苑1栋1单元101,70,赵甲, 梅苑1栋1单元101,80,钱乙,", "梅苑1栋1单元101钱 牡丹苑1栋1单元101赵"},
		{"@1栋1单元101,70,赵甲, @公寓1栋1单元101,45,钱乙,", "1栋1单元101赵 公寓1栋1单元101钱"},
		{"@1栋1单元101,70,赵甲,共同共有|@商业街1栋1单元101,70,钱乙,共同共有", "1栋1单元101赵 商业街1栋1单元101钱"},
		{"@（安置区）1栋1单元101,70,赵甲, @（商品区）1栋1单元101,80,钱乙,", "商品区1栋1单元101钱 安置区1栋1单元101赵"},
		{"@东区1栋1单元101,70,赵甲, @东区1-1-101,70,赵甲,|@西区1-1-101,80,钱乙,", "东区1栋1单元101赵 西区1栋1单元101钱"},
		{"@1号楼A座1单元101,70,赵甲,|@1号楼B座1单元101,80,钱乙,|@综合楼1单元101,90,孙丙,",
			"1号楼A座1单元101赵 1号楼B座1单元101钱 综合楼1单元101孙"},
	} {
		for j, layout := range wholeAddressLists {
			estate := fmt.Sprintf("海试%c%c家园", 'A'+i, 'A'+j)
			lists := strings.Fields(c.lists)
			for _, rows := range append(lists, lists[len(lists)-1]) {
				list := layout[0]
				for row := range strings.SplitSeq(rows, "|") {
					list += "|" + fmt.Sprintf(layout[1], row)
				}
				previewAndApply(t, h, clerk, strings.ReplaceAll(list, "@", estate))
			}
			wantText(t, layout[0]+" "+c.lists, listOwnersByHome(t, h, clerk, estate), c.want)
		}
	}
}

func TestAnEstateNamedAfterOneRoadNumberMayHaveAnother(t *testing.T) {
	t.Parallel()
	h := apitest.SQLite(t)
	clerk := h.Staff(model.RoleStreet, apitest.Street)
	const headings = "小区,坐落,登记面积,产权人"
	previewAndApply(t, h, clerk, headings+"|文试路40号院,文试路40号院1号楼101,70,赵甲|文试路40号院,文试路41号院1号楼101,80,钱乙")
	wantText(t, "in one list", listOwnersByHome(t, h, clerk, "文试路40号院"), "文试路40号院1栋101赵 文试路41号院1栋101钱")
	previewAndApply(t, h, clerk, headings+"|桃试路5号,1栋101,70,孙丙")
	previewAndApply(t, h, clerk, headings+"|桃试路5号,桃试路7号1栋101,80,李丁")
	wantText(t, "in two lists", listOwnersByHome(t, h, clerk, "桃试路5号"), "1栋101孙 桃试路7号1栋101李")
}
