package journey

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

// TestNeighboursSeeWhatBecomesOfACaseAndNeverWhose covers «me too»: a tenant
// who lives there joins, follows the case and says for themselves whether it is
// done.
func TestNeighboursSeeWhatBecomesOfACaseAndNeverWhose(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		estate := s.estates["临江花园"]
		first, tenant, stranger := h.Resident("first"), s.bind("tenant", s.homeIn(estate), "tenant"), h.Resident("stranger")
		picture := h.Upload(first, "/api/v1/files", "lamp.png", photo(t)).Want(201).Text("id")
		id := h.Post(first, "/api/v1/complaints", map[string]any{
			"text": "绝密原话，楼道灯不亮", "estate_id": estate, "place": "3栋2单元绝密门牌", "file_ids": []string{picture}, "contact": "none",
		}).Want(201).Text("id")
		path := "/api/v1/complaints/" + id
		h.Get(tenant, path).Code(404, "not_found")
		h.Post(stranger, path+"/me-too", nil).Code(403, "not_a_neighbour")
		h.Post(tenant, path+"/me-too", nil).Want(200)
		s.steps(s.clerk, id, "accept", "assign", "take", "contact")
		h.Post(tenant, path+"/rating", map[string]any{"resolved": true}).Code(409, "step_not_allowed")
		after := h.Upload(s.clerk, "/api/v1/staff/files", "after.png", photo(t)).Want(201).Text("id")
		h.Post(s.clerk, cases+id+"/answer", map[string]any{"text": "灯已换好，电话 19900001234",
			"file_ids": []string{after}}).Want(200)

		seen := h.Get(tenant, path).Want(200)
		if seen.Text("place") != "临江花园3栋" || seen.Text("category") != "daily_repair" || seen.At("joined") != true ||
			len(seen.Items("files")) != 0 ||
			!strings.Contains(string(seen.Raw), "灯已换好，电话 19900001234") || len(seen.Items("steps")) != 6 ||
			seen.Text("allowed", 0) != "rate" {
			t.Errorf("%s", seen.Raw)
		}
		listed := h.Get(tenant, "/api/v1/complaints").Want(200)
		if listed.Number("total") != 1 || listed.At("items", 0, "joined") != true {
			t.Errorf("%s", listed.Raw)
		}
		for _, raw := range []string{string(seen.Raw), string(listed.Raw),
			string(h.Get(tenant, "/api/v1/inbox").Want(200).Raw), string(h.Get(tenant, "/api/v1/me/home").Want(200).Raw)} {
			if strings.Contains(raw, "绝密") || strings.Contains(raw, "category_reason") {
				t.Errorf("a neighbour reads what somebody wrote: %s", raw)
			}
		}
		h.Get(tenant, path+"/files/"+picture).Code(404, "not_found")
		h.Get(tenant, path+"/files/"+after).Want(200)
		h.Post(tenant, path+"/reopen", map[string]any{"reason": "又坏"}).Code(409, "step_not_allowed")

		h.Post(first, path+"/rating", map[string]any{"stars": 5, "resolved": true, "words": "绝密好评"}).Want(200)
		rated := h.Post(tenant, path+"/rating", map[string]any{"stars": 1, "resolved": false, "words": "我这层还黑"}).Want(200)
		if rated.Number("stars") != 1 || rated.At("resolved") != false || rated.Text("rating_text") != "我这层还黑" ||
			strings.Contains(string(rated.Raw), "绝密") {
			t.Errorf("%s", rated.Raw)
		}
		h.Post(tenant, path+"/rating", map[string]any{"resolved": true}).Code(409, "step_not_allowed")
		own := h.Get(first, path).Want(200)
		if own.Number("stars") != 5 || strings.Contains(string(own.Raw), "还黑") {
			t.Errorf("%s", own.Raw)
		}
		if office := h.Get(s.clerk, cases+id).Want(200); office.Number("stars") != 5 ||
			!strings.Contains(string(office.Raw), "也遇到的邻居：1星，未解决") {
			t.Errorf("%s", office.Raw)
		}
	})
}

func TestADisputeIsNobodyElses(t *testing.T) {
	t.Parallel()
	h := apitest.SQLite(t)
	s := open(t, h)
	estate := s.estates["临江花园"]
	first, tenant := h.Resident("first"), s.bind("tenant", s.homeIn(estate), "tenant")
	report := func(token, category string) string {
		return h.Post(token, "/api/v1/complaints", map[string]any{"text": "说不清楚的事", "category": category, "estate_id": estate,
			"contact": "none"}).Want(201).Text("id")
	}
	dispute, other := report(first, "dispute"), report(first, "other")
	h.Post(tenant, "/api/v1/complaints/"+dispute+"/me-too", nil).Code(404, "not_found")
	h.Post(tenant, "/api/v1/complaints/"+other+"/me-too", nil).Want(200)
	h.Post(s.clerk, cases+report(tenant, "other")+"/merge", word("into", dispute)).Code(422, "invalid_request")
	h.Post(s.clerk, cases+other+"/accept", word("category", "dispute")).Want(200) // it is a quarrel after all
	h.Get(tenant, "/api/v1/complaints/"+other).Code(404, "not_found")
	if list := h.Get(tenant, "/api/v1/complaints").Want(200); strings.Contains(string(list.Raw), other) {
		t.Errorf("%s", list.Raw)
	}
}

// TestStepsNameWhoTookThem tells the street, which accepts and assigns, from the
// department that handles, and shows the reasons that were given.
func TestStepsNameWhoTookThem(t *testing.T) {
	t.Parallel()
	h := apitest.SQLite(t)
	s := open(t, h)
	resident := h.Resident("somebody")
	filed := h.Post(resident, "/api/v1/complaints", map[string]any{"text": "下水道堵塞", "contact": "none"}).Want(201)
	id, water := filed.Text("id"), filed.Text("department", "name")
	lead := h.Department(filed.Text("department", "code"), apitest.Street)
	s.steps(s.clerk, id, "accept", "assign")
	h.Post(lead, cases+id+"/take", word()).Want(200)
	h.Post(lead, cases+id+"/extend", map[string]any{"text": "要等管材到货", "working_days": 3}).Want(200)
	h.Post(s.clerk, cases+id+"/decide-extension", map[string]any{"text": "情况属实"}).Want(200)
	s.steps(s.clerk, id, "answer") // the street answers for the department
	h.Post(h.Staff(model.RoleCommunity, apitest.Street), cases+id+"/call-back", word("result", "")).Want(200)
	got := h.Get(s.clerk, cases+id).Want(200)
	office := got.Text("steps", 1, "department")
	if !strings.Contains(office, "办事处") {
		t.Errorf("who accepted: %q", office)
	}
	for i, want := range []string{"file <nil>", "accept " + office, "assign " + office, "take " + water, "extend " + water,
		"decide-extension " + office, "answer " + office} {
		if step := fmt.Sprint(got.At("steps", i, "step"), " ", got.At("steps", i, "department")); step != want {
			t.Errorf("step %d: %s, want %s", i, step, want)
		}
	}
	if got.Text("steps", 2, "assigned_to") != water {
		t.Errorf("%s", got.Raw)
	}
	mine := string(h.Get(resident, "/api/v1/complaints/"+id).Want(200).Raw)
	if !strings.Contains(mine, "要等管材到货") || !strings.Contains(mine, "情况属实") || !strings.Contains(mine, "同意延期3个工作日") {
		t.Errorf("the reasons are missing: %s", mine)
	}
}

// TestFiguresOfCasesArePartsOfOneWhole has a case of each sort: in time, late,
// open, open and overdue, refused, merged.
func TestFiguresOfCasesArePartsOfOneWhole(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		resident := h.Resident("somebody")
		file := func() string {
			return h.Post(resident, "/api/v1/complaints", map[string]any{"text": "路灯不亮", "category": "other",
				"contact": "none"}).Want(201).Text("id")
		}
		inTime, late, refused, merged := file(), file(), file(), file()
		s.steps(s.clerk, inTime, "accept", "assign", "take", "answer")
		h.Post(s.clerk, cases+refused+"/refuse", word("reason", "repeated")).Want(200)
		h.Post(s.clerk, cases+merged+"/merge", word("into", late)).Want(200)
		file() // stays open, and is overdue
		h.Wait(40 * 24 * time.Hour)
		s.clerk, resident = h.Staff(model.RoleStreet, apitest.Street), h.Resident("somebody")
		s.steps(s.clerk, late, "accept", "assign", "take", "answer")
		file()
		want := map[string]float64{"received": 6, "in_time": 1, "late": 3, "open": 1} // the merged one is late with its host
		statistics, overview := h.Get(s.clerk, "/api/v1/staff/complaint-statistics").Want(200),
			h.Get(s.clerk, "/api/v1/staff/overview").Want(200)
		for name, n := range want {
			if statistics.Number("whole", name) != n || overview.Number("cases", 0, name) != n {
				t.Errorf("%s: %v and %v, want %v", name, statistics.At("whole", name), overview.At("cases", 0, name), n)
			}
		}
		if statistics.Number("whole", "unanswered") != 1 {
			t.Errorf("%s", statistics.Raw)
		}
	})
}
