package journey

import (
	"fmt"
	"testing"

	"gongdi/api/apitest"
)

func TestAReportOnARollIsATaskUntilItIsAnsweredEvenAfterTheSeal(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		p := newCountedPhone(h)
		p.token, _ = p.claim("owner", 0, "甲", "document", "verified")
		motion := p.publishAfterRollCheck()
		wantTasks := func(want string) {
			t.Helper()
			wantText(t, "reports", fmt.Sprint(counted(p.Get(p.clerk, staffAPI+"todo"))["roll_reports"]), want)
		}
		wantTasks("1")
		p.Post(p.clerk, staffMotion(motion)+"/close", object{"reason": "都投了"}).Want(200)
		wantTasks("1")
		reports := staffMotion(motion) + "/roll-reports"
		id := p.Get(p.clerk, reports).Text("items", 0, "id")
		p.Post(p.clerk, reports+"/"+id+"/answer", object{"outcome": "kept", "answer": "与登记簿一致"}).Want(200)
		wantTasks("0")
	})
}
