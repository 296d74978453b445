package journey

import (
	"maps"
	"net/http"
	"slices"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

// offers are the calls behind the names in a thing's allowed.
type offers map[string]func() apitest.Answer

// holdsAllowed compares what a thing offers with what its calls do: whatever is
// not offered is refused by right or state.
func (s *street) holdsAllowed(token, path string, calls offers, want ...string) {
	s.T.Helper()
	shown := s.Get(token, path).Want(http.StatusOK)
	allowed := []string{}
	if shown.Body["allowed"] != nil {
		for i := range shown.Items("allowed") {
			allowed = append(allowed, shown.Text("allowed", i))
		}
	}
	slices.Sort(want)
	if slices.Sort(allowed); !slices.Equal(allowed, want) {
		s.T.Errorf("%s allows %v, want %v", path, allowed, want)
	}
	for _, name := range slices.Sorted(maps.Keys(calls)) {
		if slices.Contains(allowed, name) {
			continue
		}
		switch a := calls[name](); a.Status {
		case http.StatusForbidden, http.StatusNotFound, http.StatusConflict:
		default:
			s.T.Errorf("%s is not offered and answers %d: %s", name, a.Status, a.Raw)
		}
	}
}

func (s *street) noticeOffers(token, path string, draft map[string]any) offers {
	reason := map[string]any{"reason": "更正", "title": "停水", "body": "周六停水"}
	return offers{
		"edit":     func() apitest.Answer { return s.Put(token, path, draft) },
		"discard":  func() apitest.Answer { return s.Do(http.MethodDelete, token, path, nil) },
		"review":   func() apitest.Answer { return s.Post(token, path+"/review", nil) },
		"publish":  func() apitest.Answer { return s.Post(token, path+"/publish", nil) },
		"revise":   func() apitest.Answer { return s.Post(token, path+"/revise", reason) },
		"withdraw": func() apitest.Answer { return s.Post(token, path+"/withdraw", map[string]any{"reason": "更正"}) },
		"post": func() apitest.Answer {
			return s.Post(token, path+"/postings", map[string]any{"place": "门口", "posted_on": s.day(0),
				"file_ids": []string{"x"}})
		},
	}
}

func TestANoticeOffersWhatIsNotRefused(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		h.Notices.Reviewed = []model.NoticeKind{model.Announcement}
		colleague, community, grid := h.Staff(model.RoleStreet, apitest.Street),
			h.Staff(model.RoleCommunity, apitest.Street+"001"), h.Staff(model.RoleGrid, apitest.Street+"001")
		draft := map[string]any{"kind": "announcement", "title": "停水", "body": "周六停水",
			"audience": map[string]any{"type": "street", "id": apitest.Street}}
		path := "/api/v1/staff/notices/" + s.Post(s.clerk, "/api/v1/staff/notices", draft).Want(201).Text("id")
		holds := func(token string, want ...string) {
			t.Helper()
			s.holdsAllowed(token, path, s.noticeOffers(token, path, draft), want...)
		}
		holds(s.clerk, "edit", "discard")
		holds(colleague, "edit", "discard", "review")
		s.Post(colleague, path+"/review", nil).Want(200)
		holds(s.clerk, "edit", "discard", "publish")
		s.Post(s.clerk, path+"/publish", nil).Want(200)
		holds(s.clerk, "revise", "withdraw", "post")
		holds(community, "post")
		holds(grid, "post")
		s.Post(s.clerk, path+"/revise", map[string]any{"title": "停水", "body": "周日停水", "reason": "改期"}).Want(200)
		holds(s.clerk, "revise", "withdraw", "post")
		holds(colleague, "revise", "withdraw", "post", "review")
		s.Post(s.clerk, path+"/withdraw", map[string]any{"reason": "不停了"}).Want(200)
		holds(s.clerk)
	})
}

func TestAProjectOffersWhatIsNotRefused(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		county, community := h.Staff(model.RoleCounty, "520523"), h.Staff(model.RoleCommunity, apitest.Street+"001")
		made := s.Post(s.clerk, projects, s.renewal(map[string]any{"estate_id": s.estates["临江花园"],
			"works_done_bp": 10000})).Want(201)
		path := projects + "/" + made.Text("id")
		holds := func(token string, want ...string) {
			t.Helper()
			complete := path + "/steps/" + s.Get(token, path).Want(200).Text("step") + "/complete"
			s.holdsAllowed(token, path, offers{
				"edit":     func() apitest.Answer { return s.Put(token, path, s.renewal(nil)) },
				"withdraw": func() apitest.Answer { return s.Post(token, path+"/withdraw", map[string]any{"reason": "重复"}) },
				"stop":     func() apitest.Answer { return s.Post(token, path+"/stop", map[string]any{"reason": "重复"}) },
				"set_dates": func() apitest.Answer {
					return s.Put(token, path+"/dates", map[string]any{"dates": map[string]any{}})
				},
				"accept": func() apitest.Answer {
					return s.Put(token, path+"/acceptance", map[string]any{"on": s.day(0), "result": "qualified"})
				},
				"print_acceptance": func() apitest.Answer { return s.Get(token, path+"/acceptance-report.pdf") },
				"print_handover":   func() apitest.Answer { return s.Get(token, path+"/handover-record.pdf") },
				"complete":         func() apitest.Answer { return s.Post(token, complete, map[string]any{}) },
				"pass":             func() apitest.Answer { return s.Post(token, complete, map[string]any{"pass_reason": "先行"}) },
			}, want...)
		}
		problem := s.Post(s.clerk, path+"/problems", map[string]any{"text": "井盖松动", "owner": "施工单位",
			"due_on": s.day(3)}).Want(201)
		if problem.Text("opened_staff", "name") != "测试" || problem.Body["closed_staff"] != nil {
			t.Errorf("%s", problem.Raw)
		}
		keeps := []string{"edit", "set_dates", "report", "add_paper", "accept"}
		holds(s.clerk, append(keeps, "stop")...)
		holds(community, append(keeps, "stop")...)
		holds(county, "pass")
		unused := projects + "/" + s.Post(s.clerk, projects,
			s.renewal(map[string]any{"estate_id": s.estates["石岭小区"]})).Want(201).Text("id")
		if allowed := s.Get(s.clerk, unused).Want(200).Items("allowed"); !contains(allowed, "withdraw") {
			t.Errorf("nothing was noted on it: %v", allowed)
		}
		s.Post(county, path+"/steps/survey/complete", map[string]any{"pass_reason": "先行"}).Want(200)
		holds(s.clerk, append(keeps, "stop")...)
		s.Put(s.clerk, path+"/acceptance", map[string]any{"on": s.day(0), "result": "qualified"}).Want(200)
		holds(s.clerk, append(keeps, "print_acceptance", "print_handover")...)
	})
}

func TestALiftPlanOffersWhatIsNotRefused(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		w := s.stairwell("供电局家属院")
		colleague := h.Staff(model.RoleStreet, apitest.Street)
		path := lifts + "/" + s.Post(s.clerk, lifts, w.variant(nil)).Want(201).Text("id")
		top := w.home(len(w.homes) - 1)
		sign := func(token string) apitest.Answer { return s.Post(token, path+"/sheets", s.newSheet(top, 1)) }
		sheet := "none"
		confirm := func(token string) apitest.Answer { return s.Post(token, path+"/sheets/"+sheet+"/confirm", nil) }
		edit := func(token, title string, cost int) apitest.Answer {
			body := w.variant(map[string]any{"title": title, "cost_fen": cost, "reason": "询价"})
			delete(body, "unit_id")
			return s.Put(token, path, body)
		}
		holds := func(token string, want ...string) {
			t.Helper()
			s.holdsAllowed(token, path, offers{
				"edit":     func() apitest.Answer { return edit(token, "方案二", 50000000) },
				"withdraw": func() apitest.Answer { return s.Post(token, path+"/withdraw", map[string]any{"reason": "重来"}) },
				"hear": func() apitest.Answer {
					return s.Post(token, path+"/hearings", map[string]any{"text": "挡光", "heard_on": s.day(0)})
				},
				"confirm_revision":  func() apitest.Answer { return s.Post(token, path+"/revision/confirm", nil) },
				"drop_revision":     func() apitest.Answer { return s.Do(http.MethodDelete, token, path+"/revision", nil) },
				"enter_signature":   func() apitest.Answer { return sign(token) },
				"confirm_signature": func() apitest.Answer { return confirm(token) },
			}, want...)
		}
		free := []string{"edit", "withdraw", "hear", "note_step", "tie_motion", "enter_signature"}
		holds(s.clerk, free...)
		sheet = sign(s.clerk).Want(201).Text("id")
		page := s.Get(colleague, path+"/page").Want(200)
		if !contains(page.Items("variants", "items", 0, "allowed"), "confirm_signature") ||
			page.Number("agreement", "waiting") != 1 || len(page.Items("waiting_sheets")) != 1 {
			t.Errorf("a stairwell's page: %s", page.Raw)
		}
		holds(s.clerk, free...)
		holds(colleague, append(free, "confirm_signature")...)
		confirm(colleague).Want(204)
		edit(s.clerk, "方案一", 60000000).Want(200)
		holds(s.clerk, append(free, "drop_revision")...)
		holds(colleague, append(free, "drop_revision", "confirm_revision")...)
		s.Post(s.clerk, path+"/withdraw", map[string]any{"reason": "重来"}).Want(204)
		holds(s.clerk)
	})
}

func TestAMotionOffersWhatIsNotRefused(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		draft := map[string]any{
			"scope": map[string]any{"type": "estate", "id": s.estates["临江花园"]}, "kind": "willingness", "title": "改造意愿",
			"text": "是否愿意？", "paper_check": "double",
			"opens_at": s.Now().Add(-time.Minute), "closes_at": s.Now().Add(20 * time.Minute),
			"count_until": s.Now().Add(29 * time.Minute),
		}
		roles := map[string]string{
			"street": s.clerk, "community": h.Staff(model.RoleCommunity, apitest.Street+"001"),
			"grid": h.Staff(model.RoleGrid, apitest.Street+"001"), "county": h.Staff(model.RoleCounty, "520523"),
		}
		path := "/api/v1/staff/motions/" + s.Post(s.clerk, "/api/v1/staff/motions", draft).Want(201).Text("id")
		voter := "nobody"
		holds := func(role string, want ...string) {
			t.Helper()
			token, reason := roles[role], map[string]any{"reason": "更正"}
			s.holdsAllowed(token, path, offers{
				"edit":    func() apitest.Answer { return s.Put(token, path, draft) },
				"discard": func() apitest.Answer { return s.Do(http.MethodDelete, token, path, nil) },
				"roll_check": func() apitest.Answer {
					return s.Post(token, path+"/roll-check", map[string]any{"until": s.Now().Add(time.Minute)})
				},
				"publish": func() apitest.Answer { return s.Post(token, path+"/publish", nil) },
				"copy":    func() apitest.Answer { return s.Post(token, path+"/copy", nil) },
				"extend": func() apitest.Answer {
					return s.Post(token, path+"/extend", map[string]any{"reason": "更正", "closes_at": s.Now().Add(25 * time.Minute)})
				},
				"cancel": func() apitest.Answer { return s.Post(token, path+"/cancel", reason) },
				"close":  func() apitest.Answer { return s.Post(token, path+"/close", reason) },
				"visit": func() apitest.Answer {
					return s.Post(token, path+"/voters/"+voter+"/visits", map[string]any{"result": "met"})
				},
				"print_papers": func() apitest.Answer {
					return s.Post(token, "/api/v1/staff/sheets/print",
						map[string]any{"motion_ids": []string{path[len("/api/v1/staff/motions/"):]}})
				},
				"enter_paper": func() apitest.Answer {
					return s.Put(token, path+"/ballots/"+voter, map[string]any{"channel": "paper", "choice": "agree",
						"signed_on": s.day(0)})
				},
				"check_paper":     func() apitest.Answer { return s.Post(token, path+"/ballots/"+voter+"/confirm", nil) },
				"export_result":   func() apitest.Answer { return s.Get(token, path+"/result.pdf") },
				"export_evidence": func() apitest.Answer { return s.Get(token, path+"/evidence.zip") },
			}, want...)
		}
		holds("street", "edit", "discard", "roll_check", "publish", "copy")
		s.Post(s.clerk, path+"/publish", nil).Want(200)
		voter, _ = homeOf(s.voters(path[len("/api/v1/staff/motions/"):])[0])
		papers := []string{"visit", "print_papers", "enter_paper", "check_paper"}
		holds("street", append(papers, "copy", "extend", "cancel", "close")...)
		holds("community", append(papers, "copy", "extend", "cancel")...)
		holds("county")
		h.Wait(21 * time.Minute)
		holds("street", "visit", "enter_paper", "check_paper", "copy", "cancel", "close", "extend")
		s.Post(s.clerk, path+"/close", map[string]any{"reason": "完"}).Want(200)
		holds("street", "copy", "export_result", "export_evidence")
		holds("county")
	})
}
