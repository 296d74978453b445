package journey

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

const todoSummary = staffAPI + "todo/summary"

// wantSummary compares the order of the dangers that a reader is shown, and the counts as "unaccepted/total".
func (d dangerDesk) wantSummary(token, counts string, ids ...string) apitest.Answer {
	d.T.Helper()
	got := d.Get(token, todoSummary+"?dangers_only=true").Want(200).Lacks("badges")
	var shown []string
	for i := range got.Items("dangers") {
		shown = append(shown, got.Text("dangers", i, "id"))
	}
	if fmt.Sprint(got.At("unaccepted"), "/", got.At("total")) != counts || fmt.Sprint(shown) != fmt.Sprint(ids) {
		d.T.Errorf("want %s and %v: %s", counts, ids, got.Raw)
	}
	return got
}

func TestANewDangerComesBeforeOlderAndAcceptedOnes(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		lamp := d.report("楼道的灯不亮")
		d.steps(d.clerk, lamp, "accept")
		d.wantSummary(d.clerk, "0/0")

		var gas []string
		for floor := range 4 {
			d.Wait(time.Minute)
			gas = append(gas, d.report(fmt.Sprint(floor+1, "楼有煤气味")))
		}
		d.wantSummary(d.clerk, "4/4", gas[3], gas[2], gas[1])
		d.steps(d.clerk, gas[3], "accept")
		d.steps(d.clerk, gas[2], "accept")
		got := d.wantSummary(d.clerk, "2/4", gas[1], gas[0], gas[3])
		if got.At("dangers", 1, "unaccepted") != true || got.At("dangers", 2, "unaccepted") != nil {
			t.Errorf("%s", got.Raw)
		}

		// A case that was accepted before it became a danger is new until somebody acts on it.
		d.Wait(time.Minute)
		d.addMessage(lamp, object{"text": "现在电线着火了"}).Want(201)
		d.wantSummary(d.openCommunity(), "3/5", lamp, gas[1], gas[0])
		d.steps(d.clerk, lamp, "assign")
		d.wantSummary(d.clerk, "2/5", gas[1], gas[0], lamp)
	})
}

func TestTheSummaryShowsADangerToThoseWhoseListHasIt(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		id := d.report("我叫周试兰，电话19900000077，楼道有煤气味")
		lead := d.desk(model.RoleDepartment, d.column("SELECT department_code FROM complaints WHERE id = ?", id)[0]).enter()
		d.wantSummary(lead, "1/1", id).Has("煤气味").Lacks("周试兰", "19900000077")
		d.steps(d.clerk, id, "accept", "assign")
		d.wantSummary(d.clerk, "0/1", id)
		d.wantSummary(lead, "1/1", id)
		d.steps(lead, id, "take")
		d.wantSummary(lead, "0/1", id)

		d.wantSummary(d.desk(model.RoleDepartment, "water").enter(), "0/0")
		d.wantSummary(d.Staff(model.RoleGrid, d.column("SELECT area_code FROM complaints")[0]), "0/0")
		d.steps(lead, id, "contact", "answer")
		d.wantSummary(d.clerk, "0/0")
	})
}

func TestTheBadgesCountTheTasksWithoutTheDoors(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		d.report("楼道有煤气味")
		d.pass(3 * time.Hour)
		d.put("临江花园", nil)
		todo := d.Get(d.clerk, staffAPI+"todo").Want(200)
		doors := counted(todo)["doors"]
		want := fmt.Sprintf(`"badges":{"tasks":%v,"overdue_cases":1}`, todo.Number("total")-doors)
		d.Get(d.clerk, todoSummary).Want(200).Has(want)
		if doors == 0 || !strings.Contains(string(todo.Raw), want) {
			t.Errorf("want doors and %s: %s", want, todo.Raw)
		}
	})
}
