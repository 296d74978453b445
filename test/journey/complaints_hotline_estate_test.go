package journey

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"gongdi/api/apitest"
	"gongdi/model"
)

func TestATicketGetsItsEstateOrAWarning(t *testing.T) {
	t.Parallel()
	const (
		finance   = "桃试路102号（财税宿舍）"
		engineers = "工程师楼（政府大院27栋）"
		power     = "电厂家属院"
		food      = "食品公司宿舍"
		post      = "邮电宿舍"
	)
	h := apitest.SQLite(t)
	clerk := h.Staff(model.RoleStreet, apitest.Street)
	list := "小区,楼栋,房号,登记面积,产权人"
	for i, name := range []string{finance, engineers, power, food, post, "杏试路5号（邮电宿舍）", "粮站宿舍（东院）", "粮站宿舍（西院）"} {
		list += fmt.Sprintf("|%s,1,101,%d,赵甲", name, 80+i)
	}
	h.Upload(clerk, "/api/v1/staff/roster-imports", "a.csv", textTable(list)).Want(http.StatusCreated)
	for i, c := range []struct{ column, place, words, estate, warning string }{
		{"", "桃试路102号1栋", "", finance, ""},
		{"", "财税宿舍1栋", "", finance, ""},
		{"", "金沙县桃试路102号财税宿舍1栋", "", finance, ""},
		{"", "梨试路9号财税宿舍1栋", "", finance, "C2 estate_assumed"},
		{"", "工程师楼1单元", "", engineers, ""},
		{"", "政府大院27号楼", "", engineers, ""},
		{"", "政府大院3栋", "", "", "C2 estate_unknown"},
		{"", "热电厂家属院2栋", "", power, "C2 estate_assumed"},
		{"", "文化路副食品公司宿舍2栋", "", food, "C2 estate_assumed"},
		{"", "金沙县鼓场街道文化路15号电厂家属院2栋", "", power, ""},
		{"", "位于河滨社区食品公司宿舍门口", "", food, ""},
		{"", "东院1栋", "", "", ""},
		{"", "粮站宿舍1栋", "", "", "C2 estate_ambiguous"},
		{"", "粮站宿舍西院1栋", "", "粮站宿舍（西院）", ""},
		{"", "邮电宿舍1栋", "", "", "C2 estate_ambiguous"},
		{post, "", "", post, ""},
		{finance, "", "", finance, ""},
		{engineers, "", "", engineers, ""},
		{"财税宿舍", "", "", finance, ""},
		{"金沙县电厂家属院", "", "", power, ""},
		{"热电厂家属院", "", "", power, "B2 estate_assumed"},
		{"", "", "市民反映财税宿舍", finance, ""},
		{"", "", "我住在文化路电厂家属院", power, ""},
		{"", "", "市民反映热电厂家属院", power, "D2 estate_assumed"},
	} {
		row := strings.Join([]string{fmt.Sprint("T", i), c.column, c.place, c.words + "楼道灯不亮"}, ",")
		got := h.Upload(clerk, imports, "a.csv", textTable("工单号,小区,事发地址,诉求内容|"+row))
		got.Want(http.StatusCreated)
		wantText(t, row, findingsOf(got), c.warning)
		filed := h.Get(clerk, cases+got.Text("items", 0, "id")).Want(http.StatusOK)
		estate, _ := filed.At("estate").(string)
		wantText(t, row, estate, c.estate)
	}
}
