package journey

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/url"
	"reflect"
	"strings"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/api/apitest"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/reporting"
)

// TestTheOverviewIsWhatTheRowsSay does at random what the office and residents
// do, and holds the figures against the rows after each, and for a second
// replica.
func TestTheOverviewIsWhatTheRowsSay(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		r := rand.New(rand.NewPCG(7, uint64(h.Now().UnixNano())))
		replica := &reporting.Service{
			DB: h.DB, Vault: h.Vault, Audit: h.Audit, Voting: h.Voting, Complaints: h.Complaints, Surveys: h.Surveys,
			Funds: h.Funds, Safety: h.Safety, Clock: h.Now, Projects: h.Projects,
		}
		s.holds("at the start", h.Reporting)
		motions := map[string][]any{}
		var order []string
		for _, estate := range []string{"临江花园", "东门新村", "石岭小区"} {
			m := s.put(estate, map[string]any{"paper_check": "single", "kind": "ordinary",
				"closes_at": h.Now().Add(40 * 24 * time.Hour), "count_until": h.Now().Add(41 * 24 * time.Hour)})
			motions[m], order = s.voters(m), append(order, m)
		}
		var cases []string
		_, home := homeOf(motions[order[0]][0])
		owner := s.bind("owner", home, "owner")
		lift, homes := moneyOf(s, "供电局家属院"), s.homesIn("石岭小区")
		survey := s.survey("石岭小区", map[string]any{"closes_at": h.Now().Add(40 * 24 * time.Hour)})
		for round := range 4 {
			for _, m := range order {
				s.someDoors(r, m, motions[m])
			}
			cases = append(cases, s.someCases(r, cases)...)
			cases = append(cases, s.reopened(owner))
			s.someMoney(r, round)
			s.someRenewals(r, round)
			survey = s.someAnswers(r, survey, homes)
			lift.somePromises(r, round)
			s.holds(fmt.Sprint("round ", round), h.Reporting)
			s.holds(fmt.Sprint("round ", round, ", elsewhere"), replica)
			h.Wait(time.Duration(1+r.IntN(60)) * time.Hour)
			s.clerk = h.Staff(model.RoleStreet, apitest.Street)
		}
		s.Post(s.clerk, "/api/v1/staff/motions/"+order[0]+"/close", map[string]any{"reason": "提前"}).Want(200)
		s.Post(s.clerk, "/api/v1/staff/motions/"+order[1]+"/cancel", map[string]any{"reason": "重来"}).Want(200)
		s.holds("sealed and cancelled", h.Reporting)
		h.Wait(60 * 24 * time.Hour)
		apitest.Check(t, h.Voting.SealDue(context.Background()))
		s.holds("late", h.Reporting)
		apitest.Check(t, store.Tx(context.Background(), h.DB, func(tx *gorm.DB) error {
			return errors.Join(tx.Exec("UPDATE figure_versions SET version = version + 1").Error,
				tx.Exec("UPDATE figures SET body = '{}', version = (SELECT version FROM figure_versions)").Error)
		}))
		apitest.Check(t, h.Reporting.Rebuild(context.Background()))
		s.holds("rebuilt", h.Reporting)
		s.holds("rebuilt, elsewhere", replica)
	})
}

func (s *street) someDoors(r *rand.Rand, motion string, voters []any) {
	staff := "/api/v1/staff/motions/" + motion
	for range 8 {
		id, _ := homeOf(voters[r.IntN(len(voters))])
		switch r.IntN(4) {
		case 0:
			s.Post(s.clerk, staff+"/voters/"+id+"/visits",
				map[string]any{"result": []string{"met", "nobody_home", "moved", "refused"}[r.IntN(4)]}).Want(201)
		case 1:
			s.Post(s.clerk, staff+"/voters/"+id+"/deliveries", map[string]any{"way": "handed"}).Want(201)
		default:
			body := map[string]any{"channel": "paper", "choice": []string{"agree", "oppose", "abstain", "invalid"}[r.IntN(4)],
				"signed_on": s.today(), "reason": "更正"}
			if body["choice"] == "invalid" {
				body["invalid_reason"] = "unsigned"
			}
			s.Put(s.clerk, staff+"/ballots/"+id, body).Want(200)
		}
	}
}

// someCases files some, moves others, and has one taken up again.
func (s *street) someCases(r *rand.Rand, earlier []string) (filed []string) {
	for _, estate := range []string{"临江花园", "石岭小区"} {
		for range 1 + r.IntN(3) {
			filed = append(filed, s.Post(s.clerk, "/api/v1/staff/complaints", map[string]any{
				"text": []string{"水管漏水", "电梯故障", "邻居噪声", "路灯不亮"}[r.IntN(4)], "estate_id": s.estates[estate],
			}).Want(201).Text("id"))
		}
	}
	for _, id := range earlier {
		for _, step := range []string{"accept", "assign", "take", "answer", "call-back", "archive"} {
			if r.IntN(3) == 0 {
				break
			}
			a := s.Post(s.clerk, "/api/v1/staff/complaints/"+id+"/"+step, map[string]any{"text": "办理", "result": "unresolved"})
			if a.Status != http.StatusOK && a.Status != http.StatusConflict && a.Status != http.StatusForbidden {
				s.T.Fatalf("%s: %d %s", step, a.Status, a.Raw)
			}
		}
	}
	return filed
}

// reopened is a case that a resident had taken up again.
func (s *street) reopened(owner string) string {
	id := s.Post(owner, "/api/v1/complaints", map[string]any{"text": "台阶开裂", "estate_id": s.estates["临江花园"],
		"contact": "none"}).Want(201).Text("id")
	for _, step := range []string{"accept", "assign"} {
		s.Post(s.clerk, "/api/v1/staff/complaints/"+id+"/"+step, map[string]any{"text": "办理",
			"department": "street"}).Want(200)
	}
	for _, step := range []string{"take", "answer"} {
		s.Post(s.clerk, "/api/v1/staff/complaints/"+id+"/"+step, map[string]any{"text": "办理"}).Want(200)
	}
	s.holds("answered", s.Reporting)
	s.Post(owner, "/api/v1/complaints/"+id+"/reopen", map[string]any{"reason": "没修好"}).Want(200)
	return id
}

func (s *street) someMoney(r *rand.Rand, round int) {
	homes := s.homesIn("临江花园")
	home := homes[r.IntN(len(homes))]["property_id"]
	made := s.Post(s.clerk, pledges, map[string]any{
		"purpose":     map[string]any{"type": "estate", "id": s.estates["临江花园"]},
		"contributor": map[string]any{"type": "household", "property_id": home},
		"source":      []string{"cash", "hpf", "donation"}[r.IntN(3)], "amount_fen": 1 + r.IntN(100_000),
	})
	if made.Status != http.StatusCreated {
		return // that home has pledged
	}
	id := made.Text("id")
	if r.IntN(3) == 0 {
		s.Post(s.clerk, pledges+"/"+id+"/withdraw", map[string]any{"reason": "不认了"})
		return
	}
	receipt := s.Post(s.clerk, pledges+"/"+id+"/receipts", map[string]any{"amount_fen": 1, "received_on": s.today(),
		"reference": fmt.Sprint(round)}).Want(201).Text("id")
	other := s.Staff(model.RoleStreet, apitest.Street)
	if r.IntN(3) > 0 {
		s.Post(other, "/api/v1/staff/receipts/"+receipt+"/check", nil).Want(200)
	}
}

// TestTheFirstPageSaysNothingOfChoices asks for it as each role, before the
// seal and after.
func TestTheFirstPageSaysNothingOfChoices(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		motion := s.put("临江花园", map[string]any{"live_tally": "full"})
		voter, home := homeOf(s.voters(motion)[0])
		s.Put(s.bind("owner", home, "tenant"), "/api/v1/motions/"+motion+"/ballots/"+voter,
			map[string]any{"choice": "agree"}).Want(200)
		community := apitest.Street + "001"
		county := h.Staff(model.RoleCounty, "520523")
		for _, ask := range []struct{ token, area string }{{s.clerk, ""}, {s.clerk, community}, {county, ""},
			{county, apitest.Street}, {h.Staff(model.RoleCommunity, community), ""}} {
			page := s.Get(ask.token, "/api/v1/staff/overview?area="+ask.area).Want(200)
			if page.Number("open", "participating", "heads") != 1 || page.Number("motions", 0, "participating", "heads") != 1 ||
				page.Number("turnout", 0, "heads") != 1 {
				t.Errorf("%s", page.Raw)
			}
			if page.At("open", "agree") != nil || page.At("motions", 0, "agree") != nil ||
				page.At("motions", 0, "outcome") != nil || page.At("motions", 0, "missing_to_pass") != nil {
				t.Errorf("before the seal: %s", page.Raw)
			}
			if page.Text("estates", 0, "motion_id") != motion || page.Number("estates", 0, "missing_for_quorum", "heads") < 1 {
				t.Errorf("nearest: %s", page.Raw)
			}
			for _, word := range []string{"某人", "owners_masked", "phone", "voter_id", home} {
				if strings.Contains(string(page.Raw), word) {
					t.Errorf("the first page holds %s: %s", word, page.Raw)
				}
			}
		}
		for _, elsewhere := range []string{"520523001", "520523001002", "520523", "52", "520524", "520523001999", "%"} {
			s.Get(h.Staff(model.RoleCommunity, community), "/api/v1/staff/overview?area="+url.QueryEscape(elsewhere)).Code(404,
				"not_found")
		}
		if other := s.Get(s.clerk, "/api/v1/staff/overview?area="+apitest.Street+"002").Want(200); other.Number("open",
			"motions") != 0 || len(other.Items("motions")) != 0 {
			t.Errorf("next door: %s", other.Raw)
		}
		s.Get(county, "/api/v1/staff/overview/days?area=520523001&from=yesterday").Code(422, "invalid_request")
		h.Wait(25 * time.Hour)
		apitest.Check(t, h.Voting.SealDue(context.Background()))
		s.daysAreKeptOnce(h)
		s.clerk = h.Staff(model.RoleStreet, apitest.Street)
		page := s.Get(s.clerk, "/api/v1/staff/overview").Want(200)
		if page.Number("sealed", "agree", "heads") != 1 || page.Text("motions", 0, "outcome") != "not_passed" ||
			page.Number("estates", 0, "missing_to_pass", "heads") < 1 {
			t.Errorf("after the seal: %s", page.Raw)
		}
		again := s.put("临江花园", nil)
		if page = s.Get(s.clerk, "/api/v1/staff/overview").Want(200); len(page.Items("estates")) != 1 ||
			page.Text("estates", 0, "motion_id") != again {
			t.Errorf("an estate that votes anew: %s", page.Raw)
		}
	})
}

// TestTheCountySeesItsStreetsInOneAnswer holds each street's row against its own
// overview, and an estate's against what is open in it now.
func TestTheCountySeesItsStreetsInOneAnswer(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		apitest.Check(t, store.Tx(t.Context(), h.DB, func(tx *gorm.DB) error {
			return tx.Create(&model.Area{Code: "520523002", Name: "西洛街道", Type: model.Street, Parent: "520523",
				CreatedAt: s.Now()}).Error
		}))
		decide := func(choice string, with map[string]any) string {
			with["paper_check"] = "single"
			id := s.put("临江花园", with)
			for _, v := range s.voters(id) {
				voter, _ := homeOf(v)
				s.Put(s.clerk, "/api/v1/staff/motions/"+id+"/ballots/"+voter,
					map[string]any{"channel": "paper", "choice": choice, "signed_on": s.day(0)}).Want(200)
			}
			s.Post(s.clerk, "/api/v1/staff/motions/"+id+"/close", map[string]any{"reason": "全部收回"}).Want(200)
			return id
		}
		failed := decide("oppose", map[string]any{})
		h.Wait(time.Minute)
		decide("agree", map[string]any{"kind": "ordinary", "subject": "rules", "title": "管理规约"})
		county := h.Staff(model.RoleCounty, "520523")
		if page := s.Get(county, "/api/v1/staff/overview").Want(200); len(page.Items("estates")) != 1 ||
			page.Text("estates", 0, "motion_id") != failed {
			t.Errorf("the latest result, which a decision on something else does not hide: %s", page.Raw)
		}
		running := s.put("临江花园", nil)
		page := s.Get(county, "/api/v1/staff/overview").Want(200)
		if page.Text("estates", 0, "motion_id") != running || len(page.Items("estates")) != 1 {
			t.Errorf("what is open goes before what was decided: %s", page.Raw)
		}
		beside := s.put("临江花园", map[string]any{"title": "停车管理"})
		if page = s.Get(county, "/api/v1/staff/overview").Want(200); len(page.Items("estates")) != 2 {
			t.Errorf("two votes are open, %s and %s: %s", running, beside, page.Raw)
		}
		if len(page.Items("streets")) != 2 {
			t.Fatalf("%s", page.Raw)
		}
		for i := range page.Items("streets") {
			own := s.Get(county, "/api/v1/staff/overview?area="+page.Text("streets", i, "area", "code")).Want(200)
			if len(own.Items("streets")) != 0 {
				t.Errorf("a street has no streets: %s", own.Raw)
			}
			for _, part := range []string{"area", "open", "sealed", "renovation"} {
				if !reflect.DeepEqual(page.At("streets", i, part), own.At(part)) {
					t.Errorf("%s of a street: %v, its own overview has %v", part, page.At("streets", i, part), own.At(part))
				}
			}
		}
	})
}

// daysAreKeptOnce has two replicas keep the day, twice.
func (s *street) daysAreKeptOnce(h *apitest.App) {
	s.T.Helper()
	replica := &reporting.Service{
		DB: h.DB, Vault: h.Vault, Audit: h.Audit, Voting: h.Voting, Complaints: h.Complaints, Surveys: h.Surveys,
		Funds: h.Funds, Safety: h.Safety, Clock: h.Now, Projects: h.Projects,
	}
	for range 2 {
		apitest.Check(s.T, h.Reporting.SaveDailySnapshots(context.Background()))
		apitest.Check(s.T, replica.SaveDailySnapshots(context.Background()))
	}
	county := h.Staff(model.RoleCounty, "520523")
	for _, area := range []string{"520523", apitest.Street, apitest.Street + "001"} {
		days := s.Get(county, "/api/v1/staff/overview/days?area="+area).Want(200)
		if days.Number("total") != 1 || days.Text("items", 0, "day") != string(quantity.DateOf(h.Now()).AddDays(-1)) ||
			days.Number("items", 0, "sealed", "participating", "heads") != 1 {
			s.T.Errorf("%s: %s", area, days.Raw)
		}
	}
	if n := s.count("SELECT COUNT(*) FROM overview_days"); n != s.count("SELECT COUNT(*) FROM areas") {
		s.T.Errorf("%d days are kept", n)
	}
}

// TestTheOverviewFollowsTheVoteOfALiftPlan has pledges lapse with a vote and stand again with the
// next one, also when its draft is deleted.
func TestTheOverviewFollowsTheVoteOfALiftPlan(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		m := moneyOf(open(t, h), "供电局家属院")
		pledged := func() float64 {
			apitest.Check(t, h.Reporting.CatchUp(t.Context()))
			return m.Get(m.clerk, "/api/v1/staff/overview").Want(200).Number("money", "pledged_fen")
		}
		link := func(vote apitest.Answer) {
			m.Put(m.clerk, lifts+"/"+m.plan+"/motion", map[string]any{"motion_id": vote.Text("id")}).Want(204)
		}
		m.pledge(5, nil).Want(200)
		standing := pledged()
		var first apitest.Answer
		m.ballot(m.owners, "oppose", func(vote apitest.Answer) { first = vote; link(vote) })
		next := m.Post(m.clerk, "/api/v1/staff/motions", map[string]any{
			"scope": map[string]any{"type": first.Text("scope", "type"), "id": first.Text("scope", "id")},
			"kind":  "special", "subject": "lift", "title": "加装电梯", "text": "是否同意",
			"opens_at": h.Now().Add(20 * 24 * time.Hour), "closes_at": h.Now().Add(30 * 24 * time.Hour),
		}).Want(201)
		if got := pledged(); standing == 0 || got != 0 {
			t.Errorf("%v of %v stand after a vote that failed", got, standing)
		}
		link(next)
		m.Do(http.MethodDelete, m.clerk, "/api/v1/staff/motions/"+next.Text("id"), nil).Want(204)
		if got := pledged(); got != 0 {
			t.Errorf("%v revived with the next vote", got)
		}
		m.pledge(5, nil).Want(200)
		if got := pledged(); got != standing {
			t.Errorf("%v of %v stand when pledged again", got, standing)
		}
	})
}
