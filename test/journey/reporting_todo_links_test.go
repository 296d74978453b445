package journey

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

// findTask returns the item of 今日待办 with the given code.
func findTask(todo apitest.Answer, code string) apitest.Answer {
	todo.T.Helper()
	for _, item := range todo.Items("items") {
		if task := item.(object); task["code"] == code {
			return apitest.Answer{T: todo.T, Body: task, Raw: todo.Raw}
		}
	}
	todo.T.Fatalf("no task %s: %s", code, todo.Raw)
	return todo
}

func TestTheServerGivesEachTaskItsGroupAndLink(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		d.report("楼道的灯不亮")
		motion := d.put("临江花园", nil)
		street := d.Get(d.clerk, staffAPI+"todo").Want(200).Lacks(`"link":""`, `"group":""`)
		own := findTask(street, "cases")
		wantAt(t, own, "complaints", "group")
		wantAt(t, own, "件", "measure")
		wantAt(t, own, "/complaints", "link")
		wantAt(t, own, "/complaints", "places", 0, "link")
		wantAt(t, own, true, "places", 0, "street_only")
		if link := findTask(street, "doors").Text("places", 0, "link"); !strings.HasPrefix(link, "/motions/"+motion+"?") {
			t.Errorf("the doors lead to %s", link)
		}
		d.Get(d.openCommunity(), staffAPI+"todo").Has(`"code":"cases"`).Lacks("street_only")
	})
}

func TestTheComingDeadlinesHaveTheCasesThatTheCallerMayOpen(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		lamp := d.report("楼道的灯不亮")
		secret := d.report("楼道的灯一直闪", "secret", true)
		listed := func(token string) string {
			var links []string
			for _, row := range d.Get(token, staffAPI+"todo").Want(200).Items("soon") {
				if deadline := row.(object); deadline["type"] == "complaint" {
					links = append(links, fmt.Sprint(deadline["link"]))
				}
			}
			return strings.ReplaceAll(strings.Join(links, " "), "/complaints/", "")
		}
		setDue := func(id string, days time.Duration) {
			d.exec("UPDATE complaints SET due_at = ? WHERE id = ?", d.Now().Add(days*24*time.Hour), id)
		}
		setDue(lamp, 8)
		setDue(secret, 2)
		wantText(t, "a case that is due in eight days is not listed", listed(d.clerk), secret)
		setDue(lamp, 1)
		wantText(t, "the street", listed(d.clerk), lamp+" "+secret)
		wantText(t, "the community", listed(d.openCommunity()), lamp)
		wantText(t, "another community", listed(d.Staff(model.RoleCommunity, apitest.Street+"002")), "")
		wantText(t, "a department without the case", listed(d.Department("water", apitest.Street)), "")
		d.answerDirectly(d.openCommunity(), lamp).Want(200)
		wantText(t, "an answered case is not listed", listed(d.clerk), secret)
		setDue(secret, -1)
		wantText(t, "an overdue case is a task instead", listed(d.clerk), "")
	})
}
