package journey

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

func (s *street) startSatisfaction(token, estate string, closesAt time.Time, headers ...string) apitest.Answer {
	return s.Do("POST", token, staffAPI+"estates/"+s.estates[estate]+"/satisfaction-surveys",
		fields{"closes_at": closesAt}, headers...)
}

func TestTheBoardStartsAndPostsASatisfactionSurvey(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := openBoard(h, "甲园", "乙园")
		accepted := fields{"accepted": fields{"actual": "2026-09-01"}}
		s.Post(s.clerk, projects, s.renewal(fields{"estate_id": s.estates["甲园"], "dates": accepted})).Want(201)
		closesAt := s.Now().AddDate(0, 0, 5)
		started := s.startSatisfaction(s.clerk, "甲园", closesAt).Want(201)
		started.Has(`"title":"甲园改造满意度问卷"`, `"status":"open"`, `"by_door":true`, `"anonymous":false`, `"overall":true`)
		id := started.Text("id")
		s.readBoardRow(s.clerk, "甲园").Has(`"survey_id":"`+id, `"homes":6,"can_post":true`)
		s.readBoardRow(s.clerk, "乙园").Lacks(`"survey_id"`)
		s.readBoardRow(s.Staff(model.RoleCounty, "520523"), "甲园").Has(`"can_post":false`)
		wantText(t, "next steps on the board", s.listOnBoard("next_steps"), "甲园")
		s.Get(s.clerk, staffAPI+"todo").Has(`"board_estate_id":"` + s.estates["甲园"])

		s.Put(s.clerk, staffAPI+"checklists/"+id+"/post_notice", fields{"done": true}).Want(204)
		s.readBoardRow(s.clerk, "甲园").Has(`"can_post":false`)
		wantText(t, "next steps after posting", s.listOnBoard("next_steps"), "")

		s.Post(s.clerk, staffAPI+"surveys/"+id+"/close", nil).Want(200)
		s.readBoardRow(s.clerk, "甲园").Has(`"status":"closed"`)
		again := s.startSatisfaction(s.clerk, "甲园", s.Now().Add(time.Hour)).Want(201).Text("id")
		wantText(t, "the row's survey", s.readBoardRow(s.clerk, "甲园").Text("items", 0, "survey", "survey_id"), again)
	})
}

func TestASatisfactionSurveyIsStartedOnce(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := openBoard(h, "甲园", "乙园")
		closesAt := s.Now().AddDate(0, 0, 5)
		statuses := make([]int, 4)
		var clicks sync.WaitGroup
		for i := range statuses {
			clicks.Go(func() { statuses[i] = s.startSatisfaction(s.clerk, "甲园", closesAt).Status })
		}
		clicks.Wait()
		slices.Sort(statuses)
		wantText(t, "four starts at once", fmt.Sprint(statuses), "[201 409 409 409]")

		s.startSatisfaction(s.clerk, "乙园", s.Now().Add(-time.Hour)).Want(422)
		area := s.column("SELECT area_code FROM estates WHERE id = ?", s.estates["甲园"])[0]
		s.startSatisfaction(s.Staff(model.RoleCommunity, area), "乙园", closesAt).Want(404)
		first := s.startSatisfaction(s.clerk, "乙园", closesAt, "Idempotency-Key", "start").Want(201)
		retried := s.startSatisfaction(s.clerk, "乙园", closesAt, "Idempotency-Key", "start").Want(201)
		wantText(t, "the retried start", retried.Text("id"), first.Text("id"))

		shops := []byte("小区,楼栋,单元,房号,用途,面积,产权人\n商街,1栋,1单元,101,商铺,80,测试甲\n")
		s.estates["商街"] = s.Upload(s.clerk, importsPath, "list.csv", shops).Want(201).Text("estates", 0, "id")
		s.startSatisfaction(s.clerk, "商街", closesAt).Code(409, "survey_without_homes")
		wantText(t, "stored surveys", strings.Join(s.column("SELECT stage FROM surveys"), " "), "published published")
	})
}

func TestOnlyARunningSurveyOnTheRenewalPreventsAStart(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := openBoard(h, "甲园", "乙园")
		closesAt := s.Now().AddDate(0, 0, 5)
		s.survey("甲园", fields{"title": "社区食堂", "questions": []fields{{"code": "s", "type": "satisfaction", "label": "饭菜"}}})
		s.Post(s.clerk, staffAPI+"surveys", s.surveyFor("甲园", nil)).Want(201)
		s.startSatisfaction(s.clerk, "甲园", closesAt).Want(201)

		wide := s.survey("", fields{"audience": fields{"type": "street", "id": apitest.Street}})
		s.startSatisfaction(s.clerk, "乙园", closesAt).Code(409, "survey_running")
		s.readBoardRow(s.clerk, "乙园").Has(`"survey_id":"`+wide, `"homes":6,"can_post":false`)
	})
}
