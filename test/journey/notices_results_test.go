package journey

import (
	"strings"
	"testing"

	"gongdi/api/apitest"
)

func TestAResultReachesAnOwnerOnce(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		e := openSmallEstate(h)
		owner := e.bind("owner", e.homes[0], "owner")
		id := e.decide("agree", 12, yesNo("scheme", "改造方案"))
		page := "/api/v1/motions/" + id
		if sealed := e.Get(owner, page).Want(200); sealed.At("result_notice") != nil {
			t.Errorf("nothing is posted yet: %s", sealed.Raw)
		}
		notice := e.publicity(smallName, fields{"subject": "result", "about": fields{"type": "motion", "id": id}})
		apitest.Check(t, h.Voting.SendReminders(t.Context()))
		apitest.Check(t, h.Notices.Deliver(t.Context()))

		inbox := string(e.Get(owner, "/api/v1/inbox").Want(200).Raw)
		if strings.Count(inbox, `"kind":"motion_result"`) != 1 || strings.Contains(inbox, notice) {
			t.Errorf("want the message of the seal alone: %s", inbox)
		}
		home := e.Get(owner, "/api/v1/me/home").Want(200)
		if home.Text("results", 0, "id") != id || strings.Contains(string(home.Raw), notice) {
			t.Errorf("want the result's row alone: %s", home.Raw)
		}
		e.Get(owner, "/api/v1/notices/"+notice).Want(200).Has(`"result_of":"` + id + `"`)
		posted := e.Get(owner, page).Want(200).Has(`"result_notice":{"id":"` + notice + `"`)
		if posted.At("result_notice", "running") != true || posted.At("result_notice", "spoken") != nil {
			t.Errorf("she can object, and has not: %s", posted.Raw)
		}
		e.Post(owner, "/api/v1/notices/"+notice+"/objections", fields{"text": "票数不对"}).Want(201)
		e.Get(owner, page).Has(`"spoken":true`)

		e.Post(e.clerk, staffAPI+"notices/"+notice+"/withdraw", fields{"reason": "日期有误"}).Want(200)
		if e.Get(owner, page).At("result_notice") != nil || e.Get(owner, "/api/v1/notices/"+notice).At("result_of") != nil {
			t.Error("a withdrawn notice still belongs to the result")
		}
	})
}
