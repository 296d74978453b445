package journey

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
	"gongdi/service/support/backup"
)

func (s *street) acceptWith(token, path string, representatives object) apitest.Answer {
	return s.Put(token, path+"/acceptance", object{"on": s.day(-5), "result": "to_rectify", "representatives": representatives})
}

func newRepresentatives() object {
	return object{"names": []string{"虚构甲", "虚构乙"}, "verdict": "dissatisfied", "opinion": "虚构甲家还漏水"}
}

func TestAnAcceptanceSaysThatNoneTookPartOnlyWhenThatWasEntered(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		path := s.openFinishedProject()
		unknown := s.Put(s.clerk, path+"/acceptance", object{"on": s.day(-5), "result": "to_rectify"}).Want(200)
		for _, wrong := range []object{
			{}, {"names": nil}, {"names": []string{"虚构甲"}}, {"names": []string{}, "verdict": "satisfied"},
			{"names": []string{" "}, "verdict": "satisfied"}, {"names": []string{"虚构甲\n虚构乙"}, "verdict": "satisfied"},
			{"names": []string{strings.Repeat("虚构", 26)}, "verdict": "satisfied"},
		} {
			if refusal := s.acceptWith(s.clerk, path, wrong).Want(422); strings.Contains(string(refusal.Raw), "虚构") {
				t.Errorf("a refusal repeats a name: %s", refusal.Raw)
			}
		}
		s.wantMention(s.clerk, path, "representatives", false)
		wantPrinted(t, s.Get(s.clerk, path+"/acceptance-report.pdf"), "居民参与：未登记")

		s.acceptWith(s.clerk, path, newRepresentatives()).Want(200)
		none := s.acceptWith(s.clerk, path, object{"names": []string{}}).Want(200)
		if fmt.Sprint(none.At("steps")) != fmt.Sprint(unknown.At("steps")) {
			t.Errorf("the gates changed: %s", none.Raw)
		}
		wantPrinted(t, s.Get(s.clerk, path+"/acceptance-report.pdf"), "没有居民代表参加")
		s.Get(s.clerk, path+"/representatives.pdf").Code(409, "no_representatives")
	})
}

func TestOnlyTheOfficeReadsRepresentativesAndOtherSavesKeepThem(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		path := s.openFinishedProject()
		s.nameDepartments(path, "housing").Want(200)
		housing := h.Department("housing", apitest.Street)
		s.acceptWith(s.clerk, path, object{"names": []string{"虚构丙"}, "verdict": "satisfied"}).Want(200)
		entered := s.acceptWith(s.clerk, path, newRepresentatives()).Want(200)
		summary := entered.Text("representatives", "summary")

		s.Put(s.clerk, path, s.renewal(nil)).Want(200)
		ledger := book(t, []any{"项目编号", "小区", "施工单位"}, []any{"YS-1", "东门新村", "另一家公司"})
		if imported := s.Upload(s.clerk, staffRoot+"project-imports", "a.xlsx", ledger); imported.Number("changed") != 1 {
			t.Fatalf("%s", imported.Raw)
		}
		s.acceptWith(housing, path, object{"names": []string{}}).Code(403, "representatives_by_office")
		s.Put(housing, path+"/acceptance", object{"on": s.day(0), "result": "qualified"}).Want(200)
		apitest.Check(t, s.Vault.Rotate())
		_, err := backup.Reencrypt(t.Context(), s.DB, s.folder(), s.Vault)
		apitest.Check(t, err)
		apitest.Check(t, s.Vault.Retire())
		apitest.Check(t, s.Privacy.Erase(t.Context()))
		if now := s.Get(s.clerk, path); fmt.Sprint(now.At("representatives")) != fmt.Sprint(entered.At("representatives")) {
			t.Errorf("the representatives changed: %s", now.Raw)
		}
		wantPrinted(t, s.Get(s.clerk, path+"/representatives.pdf"), "居民代表：虚构乙", "虚构甲家还漏水", "2位居民代表", "不满意")

		var row model.ResidentReview
		apitest.Check(t, s.DB.Read(t.Context()).Take(&row).Error)
		if text := fmt.Sprint(row, printedWords(t, s.Get(s.clerk, path+"/acceptance-report.pdf"))); strings.Contains(text, "虚构") {
			t.Errorf("a name is stored in plain text or reported: %s", text)
		}
		for _, reader := range []string{housing, h.Staff(model.RoleCounty, apitest.Street[:6])} {
			for _, page := range []string{path, path + "/corrections"} {
				s.wantMention(reader, page, summary, true)
				s.wantMention(reader, page, "虚构", false)
			}
		}
		resident := s.bind("neighbour", s.stairwell("东门新村").home(0), "tenant")
		works := "/api/v1/estates/" + s.estates["东门新村"] + "/works"
		s.wantMention(resident, works, summary, true)
		s.wantMention(resident, works, "虚构", false)

		s.Privacy.Retention = time.Minute
		s.Wait(2 * time.Hour)
		apitest.Check(t, s.Privacy.Erase(t.Context()))
		clerk := h.Staff(model.RoleStreet, apitest.Street)
		s.wantMention(clerk, path, summary, true)
		s.wantMention(clerk, path, "虚构", false)
	})
}

func TestAPaperThatNamesResidentsStaysWithTheOffice(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		path := s.openFinishedProject()
		s.nameDepartments(path, "housing").Want(200)
		housing := h.Department("housing", apitest.Street)
		others := []string{housing, h.Staff(model.RoleCounty, apitest.Street[:6])}
		s.acceptWith(s.clerk, path, newRepresentatives()).Want(200)
		for _, kind := range []string{"acceptance_report", "other"} {
			paper := s.filePaperAs(s.clerk, path, fields{"kind": kind, "title": "虚构甲的签字"}).Want(201)
			file := "/files/" + paper.Text("file_ids", 0)
			page := path + "/papers/" + paper.Text("id") + file
			record := staffRoot + "project-papers/" + paper.Text("id") + "/corrections"
			if kind == "other" {
				s.Get(housing, page).Want(200)
				s.Post(s.clerk, record, object{"reason": "有虚构甲的姓名", "values": object{"readers": "office"}}).Want(204)
			}
			s.Get(s.clerk, page).Want(200)
			s.Get(housing, record+file).Code(403, "paper_confidential")
			for _, reader := range others {
				s.Get(reader, page).Code(403, "paper_confidential")
				s.wantMention(reader, path, "虚构", false)
				s.wantMention(reader, path+"/papers", "虚构", false)
				if text := printedWords(t, s.Get(reader, path+"/handover-record.pdf")); strings.Contains(text, "虚构") {
					t.Errorf("the handover record has the title: %s", text)
				}
			}
			s.Post(s.clerk, record, object{"reason": "传错了", "withdraw": true}).Want(204)
			s.Get(s.clerk, path+"/corrections"+file).Want(200)
			for _, reader := range others {
				s.Get(reader, path+"/corrections"+file).Want(404)
				s.wantMention(reader, path+"/corrections", "虚构", false)
			}
		}
	})
}
