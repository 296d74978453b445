package journey

import (
	"strings"
	"testing"
	"time"

	"gongdi/api"
	"gongdi/api/apitest"
)

func TestNoResidentReadsAnIDNumberInANotice(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		const number = "52242419750501700X"
		s := open(t, h)
		owner := s.bind("reader", s.homeIn(s.estates["临江花园"]), "owner")
		texts := fields{"title": "补贴名单" + number, "reference": number,
			"body": "|姓名|身份证号|\n|---|---|\n|王试兰|" + number + "|\n|李试梅|522424 19750501 700X|"}
		publicity := s.publicity("临江花园", texts)
		s.Post(owner, "/api/v1/notices/"+publicity+"/read", nil).Want(204)
		s.Post(owner, "/api/v1/notices/"+publicity+"/objections", fields{"text": "名单有误"}).Want(201)
		outage := s.Post(s.clerk, staffAPI+"notices", s.noticeFor("临江花园", withFields(texts,
			fields{"kind": "outage", "publicity_days": 0,
				"from": s.Now().Add(time.Hour), "until": s.Now().Add(2 * time.Hour)}))).Want(201).Text("id")
		s.Post(s.clerk, staffAPI+"notices/"+outage+"/publish", nil).Want(200)
		meeting := s.Post(s.clerk, staffAPI+"meetings", fields{"kind": "mobilisation", "title": "约谈" + number, "place": "院内",
			"agenda": number, "audience": fields{"type": "estate", "id": s.estates["临江花园"]},
			"from": s.Now().Add(time.Hour), "until": s.Now().Add(2 * time.Hour)}).Want(201).Text("id")
		apitest.Check(t, s.Notices.Deliver(t.Context()))

		isForResidents := func(r api.Route) bool { return strings.HasPrefix(r.Path, "/api/v1/") && !isStaffRoute(r) }
		answers := s.readAllRoutes(owner, isForResidents,
			map[string][]string{"notices": {publicity, outage}, "meetings": {meeting}, "estates": {s.estates["临江花园"]}})
		for path, answer := range answers {
			if strings.Contains(answer, "19750501") {
				t.Errorf("%s shows the number: %s", path, answer)
			}
		}
		if shown := answers["/api/v1/notices/"+publicity]; !strings.Contains(shown, "王试兰|522424************|") {
			t.Errorf("the notice: %s", shown)
		}
		s.Get(s.clerk, staffAPI+"notices/"+publicity).Has(number)
	})
}
