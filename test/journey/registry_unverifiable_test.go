package journey

import (
	"fmt"
	"strings"
	"testing"
)

func TestDraftsCountTheHomesThatTheListCannotVerify(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		countFor := func(terms object) any {
			draft := w.Post(w.clerk, "/api/v1/staff/motions", w.motionFor("变迁里", terms)).Want(201)
			return w.Get(w.clerk, staffMotion(draft.Text("id"))+"/preflight").Want(200).At("unverifiable_homes")
		}
		want := func(when, voteAndSurvey string) {
			t.Helper()
			place := w.Get(w.clerk, "/api/v1/staff/audience?survey_unit=household&type=estate&id="+w.estates["变迁里"])
			ofVote := countFor(object{"kind": "ordinary", "subject": "scheme"})
			wantText(t, when, fmt.Sprint(ofVote, place.Want(200).At("unverifiable_homes")), voteAndSurvey)
		}
		want("a complete list", "<nil> <nil>")

		w.correct(1, "", object{"name": "测试戊"}, object{"name": "测试己", "phone": "19900000771"})
		w.correct(2, "", object{"name": "测试庚", "document": inventedPerson("丙").document()})
		want("a co-owner's mobile, or a document alone", "<nil> <nil>")
		w.correct(3, "", object{"name": "测试辛", "phone": "0851-5550100"})
		want("a landline", "1 1")
		w.exec(`INSERT INTO wrong_numbers (owner_id, phone_index, at)
SELECT id, phone_index, ? FROM owners WHERE property_id = ? AND phone_index <> ''`, w.Now(), w.home(1))
		want("a wrong number", "2 2")
		w.act(w.second, w.reportDeath(0, 1).Text("id"), "confirm").Want(200)
		want("a dead owner", "3 3")
		w.bind("tenant", w.home(3), "tenant")
		want("a bound tenant", "3 2")
		w.bind("owner", w.home(1), "owner")
		want("a bound owner", "2 1")

		wantText(t, "a poll that takes waiting answers", fmt.Sprint(countFor(nil)), "<nil>")
		wantText(t, "a poll with double entry", fmt.Sprint(countFor(object{"paper_check": "double"})), "1")
	})
}

func TestTheListForServingMarksWhoOnlyAskedToAnswer(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		const mark = "home_to_verify"
		request := w.applyFor(w.Resident("answers"), object{"name": "测试甲", "to_answer": true}).Want(201)
		w.applyFor(w.Resident("applies"), object{"property_id": w.home(1)}).Want(201)
		poll := staffMotion(w.put("变迁里", nil))
		w.Get(w.clerk, poll+"/households").Want(200).Lacks(mark)

		vote := staffMotion(w.openVote())
		for _, list := range []string{"/households", "/service/voters"} {
			got := w.Get(w.clerk, vote+list).Want(200).Has(fmt.Sprintf("%q:%q", mark, w.home(0)))
			wantText(t, "marks in "+list, fmt.Sprint(strings.Count(string(got.Raw), mark)), "1")
		}
		wantPrinted(t, w.Get(w.clerk, vote+"/service.pdf").Want(200), "上门时请核实身份")

		w.Post(w.clerk, "/api/v1/staff/bindings/"+request.Text("id")+"/verify", object{"seen": "in_person"}).Want(200)
		w.Get(w.clerk, vote+"/households").Want(200).Lacks(mark)

		w.applyFor(w.Resident("late"), object{"property_id": w.home(2), "to_answer": true}).Want(201)
		w.Get(w.clerk, vote+"/households").Want(200).Has(mark)
		w.Post(w.clerk, vote+"/cancel", object{"reason": "另行表决"}).Want(200)
		w.Get(w.clerk, vote+"/households").Want(200).Lacks(mark)
	})
}
