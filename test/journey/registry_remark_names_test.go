package journey

import (
	"strings"
	"testing"

	"gongdi/api/apitest"
	"gongdi/model"
)

func TestTheNamesInAHomesRemarkAreMaskedUntilTheyAreRevealed(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := &street{App: h, clerk: h.Staff(model.RoleStreet, apitest.Street)}
		list := textTable("小区,社区,楼栋,单元,房号,建筑面积,产权人,备注|备注苑,河滨社区,1栋,1单元,101,60,房试兰,钥匙在房试兰处；女儿李试梅住")
		imported := s.Upload(s.clerk, staffAPI+"roster-imports", "list.csv", list).Want(201)
		s.estates = map[string]string{"备注苑": imported.Text("estates", 0, "id")}
		home := s.homeIn(s.estates["备注苑"])
		motion := s.put("备注苑", nil)

		answers := s.readAllRoutes(s.clerk, isStaffRoute,
			map[string][]string{"properties": {home}, "motions": {motion}, "estates": {s.estates["备注苑"]}})
		for path, answer := range answers {
			if strings.Contains(answer, "房试兰") || strings.Contains(answer, "李试梅") {
				t.Errorf("%s shows a name: %s", path, answer)
			}
		}
		s.Get(s.clerk, staffMotion(motion)+"/households").Has("钥匙在房*兰处；女儿李*梅住")
		s.Get(s.clerk, staffAPI+"properties?estate_id="+s.estates["备注苑"]).Has("钥匙在房*兰处；女儿李*梅住")
		s.Do("PATCH", s.clerk, staffAPI+"properties/"+home,
			fields{"note": "钥匙在房*兰处；女儿李*梅住；已核", "reason": "上门核实"}).Want(200)
		s.Post(s.clerk, staffAPI+"properties/"+home+"/reveal", fields{"reason": "联系住户"}).Has("钥匙在房试兰处；女儿李试梅住；已核")
	})
}
