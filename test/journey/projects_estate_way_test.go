package journey

import (
	"strings"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/api/apitest"
	"gongdi/internal/store"
	"gongdi/model"
)

func TestAnEstateIsLedFromItsFindingsToItsLedger(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		const estate = "东门新村"
		area := s.Get(s.clerk, "/api/v1/staff/estates?id="+s.estates[estate]).Text("items", 0, "area")
		community := h.Staff(model.RoleCommunity, area)
		s.put(estate, fields{"other_matter": true})
		s.wantWay(estate, "not_started fill_findings")
		s.wantNextSteps(s.clerk)

		s.qualify(estate)
		s.wantWay(estate, "survey ask_willingness")
		cancelled := s.put(estate, nil)
		s.wantWay(estate, "willingness collect_ballots")
		s.wantNextSteps(s.clerk, "collect_ballots")
		s.prepare(cancelled)
		s.wantNextSteps(s.clerk)
		s.Post(s.clerk, "/api/v1/staff/motions/"+cancelled+"/cancel", fields{"reason": "日期有误"}).Want(200)
		s.wantWay(estate, "willingness ask_again")
		s.carry(estate, nil)
		vote := s.wantWay(estate, "willingness post_result").Text("next", "target_id")
		s.publicity(estate, fields{"subject": "result", "about": fields{"type": "motion", "id": vote}})
		s.wantWay(estate, "willingness write_scheme")
		s.wantNextSteps(community, "write_scheme")

		path := projects + "/" + s.Post(s.clerk, projects,
			fields{"estate_id": s.estates[estate], "batch_year": s.Now().Year() + 1}).Want(201).Text("id")
		s.wantWay(estate, "scheme write_scheme")
		s.wantNextSteps(community, "write_scheme")
		s.Post(s.clerk, path+"/steps/survey/complete", fields{}).Want(200)
		s.wantWay(estate, "scheme write_scheme")
		s.Post(s.clerk, path+"/fill-ledger", nil).Code(409, "no_approved_scheme")

		scheme := schemeOffice + "/" + s.scheme(estate, nil).Text("id")
		h.Notices.Reviewed = []model.NoticeKind{model.Publicity} // so that the notice stays a draft
		notice := s.Post(s.clerk, scheme+"/publish", nil).Want(200).Text("publicity", "draft_id")
		h.Notices.Reviewed = nil
		s.wantWay(estate, "scheme post_scheme")
		motion := "/api/v1/staff/motions/" + s.Post(s.clerk, scheme+"/motion", fields{"kind": "ordinary",
			"opens_at": s.Now().Add(time.Minute), "closes_at": s.Now().Add(time.Hour)}).Want(201).Text("id")
		s.exec("UPDATE properties SET area = 8000 WHERE area IS NULL")
		vote = s.Post(s.clerk, motion+"/publish", nil).Want(200).Text("id")
		s.Wait(2 * time.Minute)
		if way := s.wantWay(estate, "vote collect_ballots"); way.Text("lacking", 0, "code") != "publicity" {
			t.Errorf("the publicity is not lacking: %s", way.Raw)
		}
		for _, v := range s.voters(vote) {
			voter, _ := homeOf(v)
			ballot := motion + "/ballots/" + voter
			s.Put(s.clerk, ballot, fields{"channel": "paper", "choice": "agree", "signed_on": s.day(0)}).Want(200)
			s.Post(community, ballot+"/confirm", nil).Want(200)
		}
		s.Post(s.clerk, motion+"/close", fields{"reason": "全部收回"}).Want(200)
		s.publicity(estate, fields{"subject": "result", "about": fields{"type": "motion", "id": vote}})
		s.wantWay(estate, "vote open_collection")
		filled := s.Post(community, path+"/fill-ledger", nil).Want(200)
		if len(filled.Items("works")) != 2 || filled.Number("total_fen") != 17000000 ||
			filled.Text("dates", "finished", "planned") != "2027-06-30" {
			t.Errorf("%s", filled.Raw)
		}
		s.Put(s.clerk, path, s.renewal(fields{"batch_year": s.Now().Year() + 1})).Want(200)
		s.Post(s.clerk, path+"/fill-ledger", nil).Code(409, "ledger_filled")
		s.wantWay(estate, "vote open_collection")
		s.Put(community, scheme+"/collection", fields{"passed_over": true}).Want(204)
		s.wantWay(estate, "vote post_scheme").Has("居民出资 10,000.00 元尚未开始筹集")
		if got := s.Get(s.clerk, scheme).Want(200); got.Text("publicity", "draft_id") != notice {
			t.Errorf("the scheme does not name the draft of its notice: %s", got.Raw)
		}
		s.Post(s.clerk, "/api/v1/staff/notices/"+notice+"/publish", fields{}).Want(200)
		lastDay := s.wantWay(estate, "vote wait_publicity").Text("next", "due_on")
		if got := s.Get(s.clerk, scheme).Want(200); got.Text("publicity", "ends_on") != lastDay {
			t.Errorf("the publicity ends on %s: %s", lastDay, got.Raw)
		}
	})
}

func TestOnlyAnImportedProjectStaysOutOfTheDaysWork(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		ledger := workbook(t, []any{"项目编号", "批次年份", "小区"}, []any{"2027-0001", 2027, "东门新村"})
		s.Upload(s.clerk, "/api/v1/staff/project-imports", "a.xlsx", ledger).Want(201)
		s.wantWay("东门新村", "scheme fill_findings")
		s.wantNextSteps(s.clerk)

		started := s.renewal(fields{"dates": fields{"started": fields{"actual": "2021-06-01"}}})
		id := s.Post(s.clerk, projects, s.renewal(fields{"estate_id": s.estates["纺织厂宿舍"]})).Want(201).Text("id")
		s.Put(s.clerk, projects+"/"+id, started).Want(200)
		s.wantNextSteps(s.clerk, "contractor")

		// Without an origin, as earlier releases stored them, numbers and dates decide.
		apitest.Check(t, store.Tx(t.Context(), s.DB, func(tx *gorm.DB) error {
			return tx.Exec("UPDATE projects SET origin = ''").Error
		}))
		s.wantNextSteps(s.clerk, "fill_findings")
	})
}

func TestAnAnnulledResultNeedsANewNotice(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		const estate = "东门新村"
		s.carry(estate, nil)
		vote := s.wantWay(estate, "willingness post_result").Text("next", "target_id")
		wantPosted := func(want bool) {
			t.Helper()
			got := s.Get(s.clerk, "/api/v1/staff/motions/"+vote).Want(200)
			if isPosted := strings.Contains(string(got.Raw), `"draft":false`); isPosted != want {
				t.Errorf("posted: %v, want %v: %s", isPosted, want, got.Raw)
			}
		}
		notice := fields{"subject": "result", "about": fields{"type": "motion", "id": vote}}
		wantPosted(false)
		s.publicity(estate, notice)
		wantPosted(true)
		s.Wait(time.Minute)
		s.annulDecision(vote)
		wantPosted(false)
		s.publicity(estate, notice)
		wantPosted(true)
	})
}
