package journey

import (
	"fmt"
	"strings"
	"testing"

	"gongdi/api/apitest"
	"gongdi/model"
)

func (w *households) setRemark(home int, note string) {
	w.Do("PATCH", w.clerk, staffHomes+w.home(home), object{"note": note, "reason": "走访"}).Want(200)
}

func (w *households) revealBuilding(token string) apitest.Answer {
	path := staffAPI + "buildings/" + w.page(0).Text("home", "building_id") + "/reveal"
	return w.Post(token, path, object{"reason": "any words of a program"})
}

func (w *households) openPaper(token, motion string, home int) apitest.Answer {
	voter, _ := homeOf(w.voters(motion)[home])
	return w.Get(token, staffMotion(motion)+"/voters/"+voter+"/paper")
}

// ringEverybody returns all calls of a vote's list as text.
func (w *households) ringEverybody(motion string) (rung []string) {
	w.Post(w.clerk, staffMotion(motion)+"/call-session", object{"purpose": "提醒"}).Want(204)
	for {
		next := w.Post(w.clerk, staffMotion(motion)+"/calls", object{}).Want(200)
		if next.At("call") == nil {
			return rung
		}
		rung = append(rung, fmt.Sprint(next.At("call")))
		outcome := staffMotion(motion) + "/calls/" + next.Text("call", "id") + "/outcome"
		w.Put(w.clerk, outcome, object{"outcome": "no_answer"}).Want(204)
	}
}

func TestARemarkOfADeathMarksTheHomeAndHidesNoNumber(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		widow := inventedPerson("甲")
		w.setRemark(0, "丈夫李明（已故），女儿 199 0000 0003，身份证"+widow.document())
		motion := w.openVote()

		opened := w.revealBuilding(w.clerk).Want(200)
		opened.Has("丈夫李明（已故），女儿 199 0000 0003", `"name":"测试甲","phones":["`+widow.phone()+`"]`)
		opened.Lacks("deceased", widow.document())
		wantInText(t, fmt.Sprint(opened.At("homes", 0)), "death_in_note:true")
		wantInText(t, fmt.Sprint(opened.At("homes", 1)), "-death_in_note")
		wantInText(t, w.openPaper(w.clerk, motion, 0).Want(200).Raw, "death_in_note -owner_died")
		wantInText(t, w.openPaper(w.clerk, motion, 2).Want(200).Raw, "-death_in_note -owner_died")

		rung := w.ringEverybody(motion)
		wantInText(t, fmt.Sprint(rung), widow.phone())
		for _, call := range rung {
			if strings.Contains(call, widow.phone()) {
				wantInText(t, call, "death_in_note:true 丈夫李*（已故）")
			}
		}
	})
}

func TestARecordedDeathLeavesOnlyTheHomesOtherNumbers(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		dead := inventedPerson("甲")
		w.setRemark(0, "已故，女儿住")
		w.Do("PATCH", w.clerk, staffHomes+w.home(0)+"/contacts", object{"add_other_phones": "19900000004"}).Want(204)
		motion := w.openVote()
		w.act(w.second, w.reportDeath(0, 30).Text("id"), "confirm").Want(200)

		opened := w.revealBuilding(w.clerk).Want(200)
		wantInText(t, opened.Raw, `"deceased":["测试甲"] "other_phones":["19900000004"] -death_in_note -`+dead.phone())
		wantInText(t, w.openPaper(w.clerk, motion, 0).Want(200).Raw, "owner_died -death_in_note")
		wantInText(t, fmt.Sprint(w.ringEverybody(motion)), inventedPerson("丁").phone()+" -"+dead.phone())
	})
}

func TestRingingGivesNoRoleANewPerson(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		w.setRemark(0, "已故，女儿住 19900000003")
		w.act(w.second, w.reportDeath(1, 30).Text("id"), "confirm").Want(200)
		motion := w.openVote()
		grid := w.Staff(model.RoleGrid, apitest.Street)
		w.revealBuilding(grid).Want(403)
		w.openPaper(grid, motion, 0).Want(404)

		member := w.Get(w.clerk, staffAPI+"grid-members").Want(200).Text("items", 0, "id")
		buildings := []string{w.page(0).Text("home", "building_id")}
		w.Put(w.clerk, staffAPI+"grid-members/"+member+"/buildings", object{"building_ids": buildings}).Want(200)
		w.revealBuilding(grid).Want(403)
		for home := range 2 {
			wantInText(t, w.openPaper(grid, motion, home).Want(200).Raw, "-death_in_note -owner_died -19900000003")
		}
		for _, role := range model.Roles {
			if role != model.RoleStreet && role != model.RoleCommunity && role != model.RoleGrid {
				token := w.Staff(role, apitest.Street)
				w.revealBuilding(token).Want(403)
				w.openPaper(token, motion, 0).Want(403)
			}
		}
		w.revealBuilding(w.Resident("neighbour")).Want(403).Lacks("19900000003", "测试甲")
	})
}
