package journey

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"gongdi/api/apitest"
	"gongdi/model"
	"gongdi/service/document/papertest"
)

// TestTheResultOnTheWallNamesNobody has one home of each stairwell oppose.
func TestTheResultOnTheWallNamesNobody(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		motion := s.put("临江花园", map[string]any{"kind": "special", "paper_check": "single"})
		staff, voters, opposed := "/api/v1/staff/motions/"+motion, s.voters(motion)[:30], map[string]bool{}
		for _, v := range voters {
			voter, _ := homeOf(v)
			unit, choice := v.(map[string]any)["building"].(string)+v.(map[string]any)["unit"].(string), "agree"
			if !opposed[unit] {
				choice, opposed[unit] = "oppose", true
			}
			s.Put(s.clerk, staff+"/ballots/"+voter,
				map[string]any{"channel": "paper", "choice": choice, "signed_on": s.today()}).Want(200)
		}
		_, home := homeOf(voters[1])
		owner := s.bind("owner", home, "owner")
		s.Post(s.clerk, staff+"/close", map[string]any{"reason": "提前结束"}).Want(200)

		tally := s.Get(owner, "/api/v1/motions/"+motion+"/tally").Want(200)
		if tally.Number("oppose", "heads") != float64(len(opposed)) || len(opposed) < 2 {
			t.Fatalf("the whole: %s", tally.Raw)
		}
		for _, by := range []string{"by_building", "by_unit", "by_channel"} {
			shown := false
			for _, item := range tally.Items(by) {
				part := item.(map[string]any)
				shown = shown || part["participating"] != nil
				for _, choice := range []string{"agree", "oppose", "abstain", "invalid"} {
					if figure, there := part[choice]; figure != nil || !there {
						t.Errorf("%s: %s of %v", by, choice, part)
					}
				}
			}
			if !shown {
				t.Errorf("%s shows no participation", by)
			}
		}
		area := s.Get(s.clerk, staff+"/tally").Want(200).At("by_unit", 0, "oppose", "area_m2")
		var text string
		for _, page := range papertest.Pages(t, s.Get(s.clerk, staff+"/result.pdf").Want(200).Raw) {
			for _, piece := range page {
				text += " " + piece.Text
			}
		}
		_, parts, there := strings.Cut(text, "分单元")
		parts, _, _ = strings.Cut(parts, "分渠道")
		if !there || area == nil || !strings.Contains(parts, "参与率") || strings.Contains(parts, "不同意") ||
			strings.Contains(text, fmt.Sprintf(" %.2f", area)) {
			t.Errorf("the area %v opposed; the wall says:\n%s", area, text)
		}
	})
}

func TestTheBundleGoesToScrutineersAndToOwnersWhomTheStreetAnswered(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		motion := s.put("临江花园", nil)
		path, staff, voters := "/api/v1/motions/"+motion, "/api/v1/staff/motions/"+motion, s.voters(motion)
		_, home := homeOf(voters[0])
		_, other := homeOf(voters[1])
		owner, tenant, scrutineer := s.bind("a", home, "owner"), s.bind("b", home, "tenant"), s.bind("c", other, "owner")
		s.Post(s.clerk, staff+"/scrutineers",
			map[string]any{"binding_id": s.Get(scrutineer, "/api/v1/me").Text("bindings", 0, "id")}).Want(201)
		reason := map[string]any{"reason": "想重新数一遍"}
		s.Put(owner, path+"/evidence-request", reason).Code(409, "motion_not_closed")
		s.Post(s.clerk, staff+"/close", map[string]any{"reason": "提前结束"}).Want(200)

		s.Get(scrutineer, path+"/evidence.zip").Want(200)
		s.Put(tenant, path+"/evidence-request", reason).Code(403, "forbidden")
		s.Put(owner, path+"/evidence-request", map[string]any{"reason": " "}).Code(422, "invalid_request")
		denied := func(status string) {
			t.Helper()
			s.Get(owner, path+"/evidence.zip").Code(403, "evidence_not_granted")
			if got := s.Get(owner, path+"/evidence-request").Want(200); got.Text("status") != status {
				t.Errorf("want %s: %s", status, got.Raw)
			}
		}
		denied("none")
		for range 2 {
			s.Put(owner, path+"/evidence-request", reason).Want(200)
		}
		denied("open")
		listed := s.Get(s.clerk, staff+"/evidence-requests").Want(200)
		if listed.Number("total") != 1 || listed.Text("items", 0, "reason") != "想重新数一遍" || listed.Text("items", 0, "home") == "" {
			t.Errorf("%s", listed.Raw)
		}
		if todo := s.Get(s.clerk, "/api/v1/staff/todo").Want(200); !bytes.Contains(todo.Raw, []byte("核验材料申请")) {
			t.Errorf("the street is not told: %s", todo.Raw)
		}
		answer := staff + "/evidence-requests/" + listed.Text("items", 0, "id") + "/answer"
		record := "evidence-requests/" + listed.Text("items", 0, "id")
		s.correctRecord(record, object{"outcome": "granted"}).Code(409, "record_final")
		s.Post(h.Staff(model.RoleStreet, apitest.Street), answer, map[string]any{"status": "refused"}).Want(422)
		s.Post(s.clerk, answer, map[string]any{"status": "refused", "answer": "请写明用途"}).Want(204)
		s.Post(s.clerk, answer, map[string]any{"status": "granted"}).Code(409, "evidence_request_answered")
		denied("refused")

		s.grantEvidence(owner, motion)
		s.Get(owner, path+"/evidence.zip").Want(200)
		if inbox := s.Get(owner, "/api/v1/me/data").Want(200); !bytes.Contains(inbox.Raw, []byte("街道同意给您数票的材料了")) {
			t.Errorf("the owner is not told: %s", inbox.Raw)
		}
		for action, want := range map[string]int{"evidence.export.request": 2, "evidence.answer.refuse_request": 1,
			"evidence.answer.grant_request": 1, "evidence.export.zip": 2} {
			if n := s.count("SELECT COUNT(*) FROM audit_log WHERE action = ?", action); n != want {
				t.Errorf("%d lines of %s, want %d", n, action, want)
			}
		}

		link := s.Post(owner, "/api/v1/file-links", object{"paths": []string{path + "/evidence.zip"}}).Text("items", 0, "url")
		s.correctRecord(record, object{"outcome": "refused", "answer": "点错了"}).Want(204)
		denied("refused")
		s.Get("", link).Code(403, "evidence_not_granted")
		s.Get(owner, "/api/v1/inbox").Want(200).Has("答复改了：街道没有同意")
		s.correctRecord(record, object{"outcome": "granted"}).Code(422, "invalid_request")
		s.correctRecord(record, object{"outcome": "granted", "answer": ""}).Want(204)
		s.Get(owner, path+"/evidence.zip").Want(200)
		s.Get(h.Staff(model.RoleAuditor, apitest.Street), auditLog).Want(200)
	})
}
