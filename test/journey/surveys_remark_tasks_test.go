package journey

import (
	"fmt"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

func (d *remarkDesk) wantTasks(code, want string) {
	d.t.Helper()
	wantText(d.t, code, fmt.Sprint(counted(d.Get(d.community, staffAPI+"todo").Want(200))[code]), want)
}

func (d *remarkDesk) markRead(list apitest.Answer) {
	d.t.Helper()
	var keys []any
	for i := range list.Items("items") {
		if key := list.At("items", i, "unread_key"); key != nil {
			keys = append(keys, key)
		}
	}
	d.Post(d.community, staffAPI+"surveys/"+d.id+"/remarks", object{"unread_keys": keys}).Want(204)
}

func TestASurveysRemarksAreOneTaskUntilAClerkHasBeenThroughThem(t *testing.T) {
	t.Parallel()
	eachRemarkDesk(t, func(t *testing.T, d *remarkDesk) {
		d.enterPaper(d.id, d.home(0), object{"s": "satisfied"})
		d.wantTasks("survey_remarks", "0")
		owner := d.bind("owner", d.home(3), "owner")
		d.write(owner, "顶楼还是漏水")
		d.enterPaper(d.id, d.home(1), object{"s": "very_dissatisfied"})
		d.wantTasks("survey_remarks", "1")

		seen := d.list().Has(`"unread":2,"first_unread":1`)
		d.wantTasks("survey_remarks", "1")
		d.markRead(seen)
		d.markRead(seen)
		d.wantTasks("survey_remarks", "0")
		d.write(owner, "顶楼还是漏水")
		d.wantTasks("survey_remarks", "0")

		// New words arrive while the clerk reads the earlier ones.
		d.write(owner, "顶楼漏得更厉害了")
		seen = d.list().Has(`"unread":1,"first_unread":2`)
		d.write(owner, "墙皮也掉了")
		d.markRead(seen)
		d.wantTasks("survey_remarks", "1")
		d.makeCase(3)
		d.wantTasks("survey_remarks", "0")

		d.enterPaper(d.id, d.home(2), object{"s": "satisfied", "t": "想加个扶手"})
		d.wantTasks("survey_remarks", "1")
		d.Put(d.clerk, staffAPI+"surveys/"+d.id+"/responses/"+d.home(2), object{"visit": "refused", "take_back": true}).Want(200)
		d.wantTasks("survey_remarks", "0")

		d.write(owner, "楼道的灯不亮")
		d.Post(d.clerk, staffAPI+"surveys/"+d.id+"/close", nil).Want(200)
		d.wantTasks("survey_remarks", "1")
		d.Post(d.community, staffAPI+"surveys/"+d.id+"/remarks", object{"unread_keys": []string{"x"}}).Code(422, "invalid_request")
		d.Do("DELETE", owner, "/api/v1/me", nil).Want(204)
		d.wantTasks("survey_remarks", "0")
	})
}

func TestASurveyThatIsNotReadByDoorMakesNoTaskOfARemark(t *testing.T) {
	t.Parallel()
	eachRemarkDesk(t, func(t *testing.T, d *remarkDesk) {
		owner := d.bind("owner", d.home(3), "owner")
		for _, isAnonymous := range []bool{true, false} {
			d.id = d.survey("变迁里", object{"anonymous": isAnonymous, "questions": remarkQuestions})
			d.write(owner, "顶楼还是漏水")
			d.wantTasks("survey_remarks", "0")
			d.Post(d.community, staffAPI+"surveys/"+d.id+"/remarks", object{"unread_keys": []string{"a.1"}}).Code(409,
				"survey_not_by_door")
		}
	})
}

func TestTheUpgradeMakesATaskOfARecentSurveysRemarks(t *testing.T) {
	t.Parallel()
	eachRemarkDesk(t, func(t *testing.T, d *remarkDesk) {
		d.typeRemark(0, "owner", "顶楼还是漏水")
		d.typeRemark(1, "owner", "单元门关不上")
		d.makeCase(1)
		d.Post(d.clerk, staffAPI+"surveys/"+d.id+"/close", nil).Want(200)
		for _, want := range []string{"1", "0"} {
			d.exec("UPDATE survey_responses SET unread_since = NULL")
			apitest.Check(t, d.Surveys.BackfillUnread(t.Context()))
			wantText(t, "unread", fmt.Sprint(d.count("SELECT COUNT(unread_since) FROM survey_responses")), want)
			d.Wait((model.LateAnswerDays + 1) * 24 * time.Hour)
		}
	})
}

func TestASolvedWellRatedCaseIsNoTask(t *testing.T) {
	t.Parallel()
	eachRemarkDesk(t, func(t *testing.T, d *remarkDesk) {
		owner := d.bind("owner", d.home(3), "owner")
		for i, c := range []struct {
			rating object
			tasks  string // including those of the earlier cases
		}{
			{object{"stars": 5, "resolved": true}, "0"},
			{object{"stars": 4, "resolved": true}, "0"},
			{object{"stars": 3, "resolved": true}, "1"},
			{object{"stars": 5, "resolved": false}, "2"},
		} {
			id := d.Post(owner, "/api/v1/complaints", object{"estate_id": d.estates["变迁里"], "contact": "phone",
				"phone": "19900000077", "text": fmt.Sprint(i+1, "楼的灯不亮")}).Want(201).Text("id")
			d.answerCase(id)
			d.wantUntold("1")
			d.Post(owner, "/api/v1/complaints/"+id+"/rating", c.rating).Want(200)
			d.wantUntold("0")
			d.wantTasks("cases", c.tasks)
		}
		// The community can still call her back, which its assessment counts.
		wantAt(t, d.Get(d.community, staffAPI+"complaints?list=mine"), 4.0, "total")
	})
}
