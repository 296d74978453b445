package journey

import (
	"slices"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

func TestAnObjectionStandsWithOnesCasesAndSaysThatItIsLate(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		d.Put(d.clerk, staffAPI+"areas/"+apitest.Street+"/telephone", object{"telephone": "0857-7200002"}).Want(204)
		owner := d.bind("owner", d.homeIn(d.estates["临江花园"]), "owner")
		notice := "/api/v1/notices/" + d.publicity("临江花园", nil)
		id := d.Post(owner, notice+"/objections", object{"text": "挡住一楼采光"}).Want(201).Text("id")
		d.Get(owner, ownCasesPath).Want(200).Has(id, "挡住一楼采光", `"overdue":false`)
		d.Get(owner, "/api/v1/me/home").Want(200).Has(`"asked":{"open":1,"total":1`)
		d.Get(owner, notice).Want(200).Lacks("overdue")
		d.Get(d.joinAs("neighbour"), ownCasesPath).Want(200).Lacks(id)

		d.pass(40 * 24 * time.Hour)
		owner = d.Resident("owner")
		d.Get(owner, ownCasesPath).Want(200).Has(`"overdue":true`)
		d.Get(owner, notice).Want(200).
			Has(`"overdue":true`, `"overdue_telephone":{"office":"street","number":"0857-7200002"}`)

		d.Do("DELETE", owner, "/api/v1/objections/"+id, nil).Want(204)
		d.Get(owner, ownCasesPath).Want(200).Lacks(id)
		d.Get(owner, notice).Want(200).Lacks("overdue")
	})
}

func TestAnAnsweredObjectionIsOverdueInNoList(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		owner := s.bind("owner", s.homeIn(s.estates["临江花园"]), "owner")
		objections := "notices/" + s.publicity("临江花园", nil) + "/objections"
		id := s.Post(owner, "/api/v1/"+objections, fields{"text": "挡光"}).Want(201).Text("id")
		h.Wait(40 * 24 * time.Hour)
		s.clerk = h.Staff(model.RoleStreet, apitest.Street)
		for _, step := range []struct {
			status    string
			isOverdue bool
		}{{"accepted", true}, {"negotiating", false}, {"mediating", false}} {
			s.Post(s.clerk, staffAPI+objections+"/"+id+"/steps", fields{"status": step.status, "words": "已约面谈"}).Want(200)
			for _, list := range []string{objections, "objections"} {
				got := s.Get(s.clerk, staffAPI+list).Want(200)
				if isOverdue := got.At("items", 0, "overdue") == true; isOverdue != step.isOverdue {
					t.Errorf("%s, %s: %s", step.status, list, got.Raw)
				}
			}
			todo := s.Get(s.clerk, staffAPI+"todo").Want(200)
			task := slices.IndexFunc(todo.Items("items"), func(item any) bool {
				return item.(map[string]any)["code"] == "objections"
			})
			if isOverdue := todo.Number("items", task, "overdue") > 0; isOverdue != step.isOverdue {
				t.Errorf("%s, tasks: %s", step.status, todo.Raw)
			}
		}
	})
}
