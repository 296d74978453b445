package journey

import (
	"fmt"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

const twoEstatesList = `小区,社区,楼栋,单元,楼层,房号,面积,产权人
东苑,东门社区,1栋,1单元,1,101,80,测试甲
西苑,西门社区,1栋,1单元,1,101,80,测试甲
`

func TestAnOwnerInTwoEstatesIsToldWhereEachThingBelongs(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := &street{App: h, clerk: h.Staff(model.RoleStreet, apitest.Street), estates: map[string]string{}}
		s.Upload(s.clerk, importsPath, "list.csv", []byte(twoEstatesList)).Want(201)
		var owner string
		homes := map[string]string{}
		for _, name := range []string{"东苑", "西苑"} {
			s.estates[name] = s.column("SELECT id FROM estates WHERE name = ?", name)[0]
			homes[name] = s.column("SELECT id FROM properties WHERE estate_id = ?", s.estates[name])[0]
			owner = s.bind("owner", homes[name], "owner")
			if name == "东苑" {
				s.survey(name, nil)
				s.Get(owner, "/api/v1/me/home").Want(200).Lacks(`"places"`)
			}
		}
		west := s.estates["西苑"]
		later := object{"opens_at": s.Now().Add(30 * time.Minute)}
		things := []string{s.survey("西苑", nil), s.publicity("西苑", nil), s.put("西苑", nil), s.put("西苑", later),
			s.publicity("西苑", object{"kind": "announcement", "publicity_days": 0})}
		screen := s.Get(owner, "/api/v1/me/home").Want(200)
		for _, id := range things {
			wantAt(t, screen, west, "places", id)
		}

		ask := object{"property_id": homes["西苑"], "words": "面积不对"}
		id := s.Post(owner, "/api/v1/me/corrections", ask).Want(201).Text("id")
		s.enterPaper(s.survey("西苑", object{"by_door": true, "questions": remarkQuestions}), homes["西苑"],
			object{"s": "dissatisfied"})
		for name, want := range map[string]string{"东苑": "0", "西苑": "1"} {
			clerk := h.Staff(model.RoleCommunity, s.column("SELECT area_code FROM estates WHERE name = ?", name)[0])
			tasks := counted(s.Get(clerk, staffAPI+"todo"))
			wantText(t, name+" corrections", fmt.Sprint(tasks["data_requests"]), want)
			wantText(t, name+" remarks", fmt.Sprint(tasks["survey_remarks"]), want)
		}
		wantAt(t, s.Get(s.clerk, staffAPI+"data-requests"), "西苑", "items", 0, "estate")
		s.Wait(time.Second)
		s.Post(s.clerk, staffAPI+"data-requests/"+id+"/answer", object{"outcome": "done", "answer": "已改"}).Want(204)
		wantAt(t, s.Get(owner, "/api/v1/inbox"), homes["西苑"], "items", 0, "place_id")
	})
}
