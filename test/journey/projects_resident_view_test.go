package journey

import (
	"net/http"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model/quantity"
)

func TestTheHomeScreenShowsTheWorkOfTodayAndTomorrow(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		const estate = "临江花园"
		w := s.stairwell(estate)
		tenant := s.bind("tenant", w.home(0), "tenant")
		if got := s.Get(tenant, homeScreen).Want(200); len(got.Items("renewals")) != 0 {
			t.Errorf("without a project or a scheme: %s", got.Raw)
		}
		path := projects + "/" + s.Post(s.clerk, projects,
			s.renewal(map[string]any{"estate_id": s.estates[estate], "works_done_bp": 4200})).Want(201).Text("id")
		elsewhere := s.Get(s.clerk, "/api/v1/staff/estates/"+s.estates[estate]+"/units").Text("items", 1, "id")
		for _, day := range []map[string]any{
			{"on": s.day(0), "unit_id": w.unit, "text": "8点至18点停水"}, {"on": s.day(1), "text": "修路"},
			{"on": s.day(0), "unit_id": elsewhere, "text": "别的单元"}, {"on": s.day(2), "text": "后天"},
		} {
			s.Post(s.clerk, path+"/days", day).Want(201)
		}
		got := s.Get(tenant, homeScreen).Want(200)
		if len(got.Items("renewals", 0, "days")) != 2 || got.Text("renewals", 0, "days", 0, "text") != "8点至18点停水" ||
			got.Text("renewals", 0, "days", 1, "text") != "修路" || got.Number("renewals", 0, "works_done_bp") != 4200 {
			t.Errorf("%s", got.Raw)
		}
	})
}

func TestAnOutageStaysOnTheHomeScreenUntilItEnds(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		tenant := s.bind("tenant", s.stairwell("临江花园").home(0), "tenant")
		outage := func(estate string, from time.Time) string {
			return s.publicity(estate, map[string]any{"kind": "outage", "title": "停水", "publicity_days": 0,
				"from": from, "until": from.Add(10 * time.Minute)})
		}
		soon := outage("临江花园", s.Now().Add(time.Minute))
		outage("临江花园", quantity.DateOf(s.Now()).AddDays(3).Start())
		outage("石岭小区", s.Now().Add(time.Minute))
		s.Post(tenant, "/api/v1/notices/"+soon+"/read", nil).Want(http.StatusNoContent)
		s.Wait(5 * time.Minute)
		if got := s.Get(tenant, homeScreen).Want(200); len(got.Items("disruptions")) != 1 ||
			got.Text("disruptions", 0, "notice_id") != soon {
			t.Errorf("while it lasts: %s", got.Raw)
		}
		s.Wait(10 * time.Minute)
		if got := s.Get(tenant, homeScreen).Want(200); len(got.Items("disruptions")) != 0 {
			t.Errorf("after its end: %s", got.Raw)
		}
	})
}

func TestResidentsGetTheBuildersTelephone(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		estate := s.estates["临江花园"]
		owner := s.bind("owner", s.stairwell("临江花园").home(0), "owner")
		path := projects + "/" + s.Post(s.clerk, projects,
			s.renewal(map[string]any{"estate_id": estate, "contractor_telephone": "0857-7200001"})).Want(201).Text("id")
		number := func() any {
			return s.Get(owner, "/api/v1/estates/"+estate+"/works").Want(200).At("project", "contractor_telephone")
		}
		s.Put(s.clerk, path, s.renewal(map[string]any{"contractor_telephone": "问老石"})).Code(422, "invalid_request")
		s.Put(s.clerk, path, s.renewal(nil)).Want(200)
		if got := number(); got != "0857-7200001" {
			t.Errorf("a client that does not know the field left %v", got)
		}
		s.Put(s.clerk, path, s.renewal(map[string]any{"contractor_telephone": ""})).Want(200)
		if got := number(); got != nil {
			t.Errorf("after it was cleared: %v", got)
		}
	})
}

func TestAPaymentIsOnTheHomeScreenUntilItsLastFenIsPaid(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		m := moneyOf(open(t, h), "供电局家属院")
		pledge := m.pledge(3, map[string]any{"sources": []any{source("cash", 41_176_47), source("in_kind", 100_00)}}).
			Want(200).Text("id")
		due := func(when string, owner int, fen float64) {
			t.Helper()
			got := m.Get(m.owners[owner], homeScreen).Want(200)
			if n := len(got.Items("payments")); fen == 0 && n != 0 || fen != 0 && (n != 1 ||
				got.Number("payments", 0, "to_come_fen") != fen || got.Text("payments", 0, "pledge_id") != pledge) {
				t.Errorf("%s: %s", when, got.Raw)
			}
		}
		due("without a due date", 3, 0)
		m.Post(m.clerk, pledges+"/"+pledge+"/confirm", map[string]any{"due_on": m.street.day(5)}).Want(200)
		due("with a due date", 3, 41_176_47)
		due("of a neighbour", 4, 0)
		for i, fen := range []int{41_176_00, 47} {
			entry := m.entry(fen, []string{"A", "B"}[i])
			entry["source"] = "cash"
			id := m.Post(m.clerk, pledges+"/"+pledge+"/receipts", entry).Want(201).Text("id")
			m.Post(m.colleague, "/api/v1/staff/receipts/"+id+"/check", nil).Want(200)
			due("after a payment", 3, []float64{47, 0}[i])
		}
	})
}

func TestResidentsSeeMoneyByRealSourceAndUse(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		m := moneyOf(open(t, h), "供电局家属院")
		m.receive(m.pledge(3, nil).Want(200).Text("id"), 5000_00, "A")
		purpose := map[string]any{"type": "lift", "id": m.plan}
		spend := func(reference, note string, fen int) string {
			return "/api/v1/staff/receipts/" + m.Post(m.clerk, "/api/v1/staff/expenses", map[string]any{
				"purpose": purpose, "source": "cash", "amount_fen": fen, "paid_on": m.day, "reference": reference,
				"note": note}).Want(201).Text("id")
		}
		mistake := spend("F0", "记错了", 900_00)
		for _, voucher := range []string{mistake, spend("F1", "勘察费", 100_01), spend("F2", "勘察费", 200_02),
			spend("F3", "设计费", 50_00)} {
			m.Post(m.colleague, voucher+"/check", nil).Want(200)
		}
		reversal := m.Post(m.clerk, mistake+"/reverse", map[string]any{"reason": "记错了"}).Want(200).Text("id")
		m.Post(m.colleague, "/api/v1/staff/receipts/"+reversal+"/check", nil).Want(200)
		spend("F4", "还没有复核", 1_00)
		notice := m.Post(m.clerk, "/api/v1/staff/ledger/publish", map[string]any{"purpose": purpose}).Want(200)

		got := m.Get(m.owners[0], "/api/v1/lift-plans/"+m.plan+"/funds").Want(200)
		if len(got.Items("uses")) != 2 || got.Text("uses", 0, "note") != "勘察费" ||
			got.Number("uses", 0, "amount_fen") != 300_03 || got.Number("out_fen") != 350_03 ||
			got.Text("sources", 0, "source") != "cash" || got.Number("sources", 0, "in_fen") != 5000_00 ||
			got.Text("published", "notice_id") != notice.Text("notice_id") {
			t.Errorf("%s", got.Raw)
		}
	})
}

func TestAnOccupiedHomeIsAskedUntilItAnswers(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		w := s.stairwell("供电局家属院")
		owner, tenant := s.bind("owner", w.home(0), "owner"), s.bind("tenant", w.home(0), "tenant")
		s.bind("owner", w.home(1), "owner")
		plan := "/api/v1/lift-plans/" + s.Post(s.clerk, lifts, w.variant(map[string]any{
			"households": []any{map[string]any{"property_id": w.home(0), "occupied": true}}})).Want(201).Text("id")
		asked := func(token string) (homes int) {
			got := s.Get(token, homeScreen).Want(200)
			for i := range got.Items("next") {
				if got.Text("next", i, "code") == "consent" {
					homes++
				}
			}
			return homes
		}
		if asked(owner) != 1 || asked(tenant) != 0 {
			t.Errorf("the owner is asked for %d homes, the tenant for %d", asked(owner), asked(tenant))
		}
		s.Put(owner, plan+"/consent/"+w.home(0), map[string]any{"agreement_version": 1, "accept": false}).Want(200)
		mine := s.Get(owner, plan+"/my-share?property_id="+w.home(0)).Want(200)
		if asked(owner) != 0 || mine.At("occupied") != true || mine.At("consent", "accept") != false ||
			mine.Text("other_homes", 0, "id") != w.home(1) || mine.At("agreement_formed") != false {
			t.Errorf("after a refusal: %s", mine.Raw)
		}
	})
}

func TestAScrutineerFindsThePapersOnTheHomeScreen(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		motion := s.put("临江花园", map[string]any{"kind": "ordinary"})
		staff, voters := "/api/v1/staff/motions/"+motion, s.voters(motion)
		_, home := homeOf(voters[0])
		voter, _ := homeOf(voters[1])
		owner := s.bind("scrutineer", home, "owner")
		s.Put(s.clerk, staff+"/ballots/"+voter, map[string]any{"channel": "paper", "choice": "agree",
			"signed_on": s.day(0)}).Want(200)
		first := s.Get(owner, homeScreen).Want(200)
		first.Lacks("check_papers")
		s.Post(s.clerk, staff+"/scrutineers", map[string]any{"binding_id": first.Text("homes", 0, "id")})
		s.Get(owner, homeScreen).Want(200).Has("check_papers", "1张纸质票等您核对", `"target_id":"`+motion)
		s.Post(owner, "/api/v1/motions/"+motion+"/confirmations", map[string]any{"voter_ids": []string{voter}}).Want(200)
		s.Post(s.clerk, staff+"/close", map[string]any{"reason": "演示"}).Want(200)
		s.Get(owner, homeScreen).Want(200).Lacks("check_papers")
		if past := s.Get(owner, "/api/v1/motions?outcomes=true").Want(200); past.Text("items", 0, "outcome") != "not_passed" {
			t.Errorf("%s", past.Raw)
		}
	})
}
