package journey

import (
	"fmt"
	"strings"
	"testing"

	"gongdi/api/apitest"
)

func TestCommonRoomsWithAnOwnerAreAskedAbout(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		list := "小区,楼栋,房号,房屋用途,登记面积,产权人"
		for i, use := range strings.Fields("自住 出租 空置 幼儿园 地下库房 柴火间 人防车位 物业管理用房 社区居委会用房 配电室 门卫室 人防") {
			list += fmt.Sprintf("|甲试花园,1,%d,%s,80,赵试%c", 101+i, use, []rune("子丑寅卯辰巳午申酉戌亥甲")[i])
		}
		upload := func(query string) apitest.Answer {
			return h.Upload(s.clerk, "/api/v1/staff/roster-imports"+query, "a.csv", textTable(list)).Want(201)
		}
		s.estates["甲试花园"] = upload("").Text("estates", 0, "id")
		homes := s.Get(s.clerk, "/api/v1/staff/properties?estate_id="+s.estates["甲试花园"]).Want(200)
		wantText(t, "uses", columnOfItems(homes, "use"),
			"[residential   other other other other other other storage storage parking]") // 储藏室105 follows the plain numbers
		wantText(t, "occupancy", homes.Text("items", 1, "occupancy"), "let")

		body := s.motionFor("甲试花园", object{"kind": "ordinary"})
		next := staffMotion(s.Post(s.clerk, "/api/v1/staff/motions", body).Want(201).Text("id"))
		check := func(want string) apitest.Answer {
			t.Helper()
			found := s.Get(s.clerk, next+"/preflight").Want(200)
			wantText(t, "heads and questions", fmt.Sprint(found.Number("roll", "heads"), len(found.Items("questions"))), want)
			return found
		}
		room := check("9 5").Text("questions", 0, "property_ids", 0)
		s.Do("PATCH", s.clerk, "/api/v1/staff/properties/"+room, object{"use": "common", "reason": "业主共有"}).Want(200)
		upload("")
		check("8 4")
		published := staffMotion(s.put("甲试花园", object{"kind": "ordinary"}))
		upload("")
		check("8 0")
		upload("?omit_common_rooms=true")
		check("4 0")
		upload("")
		check("4 0")
		wantText(t, "the published roll", fmt.Sprint(s.Get(s.clerk, published).Want(200).Number("roll", "heads")), "8")
	})
}

func TestACommonRoomThatNamesNoOwnerHasNoVote(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		w, _ := importNames(h, "周试兰", "吴试明")
		send := func(rows string) apitest.Answer {
			list := textTable("小区,楼栋,单元,房号,房屋用途,登记面积,产权人|" + strings.ReplaceAll(rows, "@", "变迁里,1栋,1单元,"))
			return w.Upload(w.clerk, importsPath, "rooms.csv", list).Want(201)
		}
		const rooms = "@配电室,,20,|@门卫室,,15,全体业主|@101,物业管理用房,90,|@102,,30,水泵房"
		wantText(t, "the report's heads", fmt.Sprint(send(rooms).Number("estates", 0, "heads")), "2")
		w.wantRoll(2, "")

		gate := w.column("SELECT id FROM properties WHERE room = '门卫室'")
		answer := object{"kind": "common_room", "property_ids": gate, "yes": false}
		w.Post(w.clerk, w.rollAnswersPath(), object{"answers": []object{answer}}).Want(200)
		send(strings.Replace(rooms, "15", "16", 1))
		w.wantRoll(3, "")

		send("@201,值班室,70,") // the stored owner stays, so only a clerk can say
		w.wantRoll(3, "common_room 201")
	})
}
