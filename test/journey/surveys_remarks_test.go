package journey

import (
	"fmt"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

const gasRemark = "厨房外面的燃气管漏气"

var remarkQuestions = []object{
	{"code": "noise", "type": "satisfaction", "label": "施工噪声"},
	{"code": "s", "type": "satisfaction", "label": "对改造总体是否满意", "overall": true},
	{"code": "t", "type": "text", "label": "想说的话"},
	{"code": "ill", "type": "text", "label": "病情", "sensitive": true},
}

func (w *namesOnly) wantDangerTasks(want string) {
	w.t.Helper()
	wantText(w.t, "dangers", fmt.Sprint(counted(w.Get(w.clerk, staffAPI+"todo").Want(200))["survey_dangers"]), want)
}

func TestAnOwnersDangerIsATaskAndNoPaperReplacesIt(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		id := w.survey("变迁里", object{"by_door": true, "questions": remarkQuestions})
		untold := w.survey("变迁里", object{"questions": remarkQuestions})
		path := staffAPI + "surveys/" + id
		enter := func(home int, answers object) apitest.Answer {
			return w.Put(w.clerk, path+"/responses/"+w.home(home),
				object{"visit": "answered", "relation": "owner", "answers": answers, "sensitive_consents": []string{"ill"}})
		}
		enter(0, object{"s": "satisfied", "t": "=1+1"}).Want(200)
		enter(1, object{"s": "dissatisfied"}).Want(200)
		enter(2, object{"s": "fairly", "noise": "dissatisfied", "ill": "家里着火了"}).Want(200)
		w.wantDangerTasks("0")
		owner := w.bind("owner", w.home(3), "owner")
		for _, survey := range []string{id, untold} {
			w.Put(owner, "/api/v1/surveys/"+survey+"/response", object{"answers": object{"s": "very_dissatisfied", "t": gasRemark}}).Want(200)
		}
		enter(3, object{"s": "satisfied"}).Code(409, "owner_has_answered")
		w.Put(w.clerk, path+"/responses/"+w.home(3), object{"visit": "refused", "take_back": true}).Want(200)
		wantAt(t, w.Get(w.clerk, path+"/doors"), true, "items", 3, "final")
		w.Get(w.clerk, staffAPI+"todo").Has(`"count":1,"overdue":0,"list":"` + path + `/remarks"`)
		w.Wait(24 * time.Hour)
		w.logStaffIn()
		w.Get(w.clerk, staffAPI+"todo").Has(`"count":1,"overdue":1,"list":"` + path + `/remarks"`)
		w.Put(w.clerk, path+"/responses/"+w.home(3), latePaper(object{"s": "satisfied"})).Code(409, "owner_has_answered")

		w.Get(w.clerk, path+"/remarks?page=2&page_size=1").Want(200).Lacks(gasRemark)
		w.wantDangerTasks("1")
		list := w.Get(w.clerk, path+"/remarks").Want(200).Has(`"total":3,"dissatisfied":2`).Lacks("着火", "erased")
		wantText(t, "doors", columnOfItems(list, "label"), "[1栋1单元501 1栋1单元301 1栋1单元201]")
		wantText(t, "grades", columnOfItems(list, "grade"), "[非常不满意 不满意 满意]")
		wantText(t, "words", columnOfItems(list, "words"), "[["+gasRemark+"] [] [=1+1]]")
		w.wantDangerTasks("1")
		if n := w.count("SELECT COUNT(*) FROM audit_log WHERE action LIKE ? AND object_id = ?", model.ExportSurveys+"%", id); n != 2 {
			t.Errorf("%d of 2 readings are logged", n)
		}
		rows := table(t, w.Get(w.clerk, path+"/results.xlsx?by_door=true").Want(200).Raw, "逐户答卷")
		wantText(t, "the remark's cell", rows[1][7], "'=1+1")
		w.Get(w.clerk, staffAPI+"surveys/"+untold+"/remarks").Code(409, "survey_not_by_door")
	})
}

func TestADangerInAWaitingAnswerIsShownWithoutItsGrades(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		id := w.survey("变迁里", object{"by_door": true, "questions": remarkQuestions})
		remarks := staffAPI + "surveys/" + id + "/remarks"
		form := object{"s": "very_dissatisfied", "t": gasRemark}
		first := w.arrive(0, nil).fill(id, form)
		second := w.arrive(1, nil).fill(id, object{"s": "dissatisfied", "t": "想加个扶手"})
		w.wantDangerTasks("1")
		w.Get(w.clerk, remarks).Has("1栋1单元201", gasRemark, `"waiting":true`, `"total":1,"dissatisfied":0`).Lacks("满意", "扶手")
		w.decide("accept", "accepted", first)
		w.wantDangerTasks("1")
		w.Post(w.clerk, remarks+"/"+w.home(0), object{"outcome": "no_danger"}).Want(200)
		w.wantDangerTasks("0")
		w.Get(w.clerk, remarks).Has("非常不满意", `"total":1`).Lacks("waiting")

		// Refusing erases her words, but somebody must still ask at that door.
		w.decide("refuse", "refused", w.arrive(2, nil).fill(id, form))
		w.wantDangerTasks("1")
		wantAt(t, w.Get(w.clerk, remarks), "1栋1单元401", "erased_dangers", 0, "label")
		w.wantDangerTasks("1")
		w.Post(w.clerk, remarks+"/"+w.home(2), object{"outcome": "case"}).Code(409, "no_such_remark")
		for range 2 {
			w.Post(w.clerk, remarks+"/"+w.home(2), object{"outcome": "no_danger"}).Want(200)
		}
		w.wantDangerTasks("0")

		w.Post(w.clerk, staffAPI+"surveys/"+id+"/close", nil).Want(200)
		w.decide("accept", "accepted", second)
		wantPrinted(t, w.Get(w.clerk, staffAPI+"surveys/"+id+"/report.pdf"), "截止后补录或核对计入的有1份")
	})
}
