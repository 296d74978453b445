package journey

import (
	"fmt"
	"testing"

	"gongdi/api/apitest"
	"gongdi/model"
)

func (s *street) enterFinished(token, estate, acceptedOn, handedOverOn string) apitest.Answer {
	return s.Put(token, staffAPI+"estates/"+s.estates[estate]+"/finished",
		fields{"accepted_on": acceptedOn, "handed_over_on": handedOverOn})
}

func TestAnEstateFinishedEarlierIsWhatAnImportedRowWouldBe(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := openBoard(h, "甲园", "乙园", "丙园")
		overall := []fields{{"code": "s", "type": "satisfaction", "label": "总体是否满意", "overall": true}}
		for _, estate := range []string{"甲园", "乙园"} {
			s.fillSurvey(s.survey(estate, fields{"questions": overall}), estate, 3, fields{"s": "satisfied"})
		}
		s.wantWay("甲园", "not_started fill_findings")
		wantAt(t, s.readBoardRow(s.clerk, "甲园"), 100, "items", 0, "satisfaction", "satisfied_percent")
		s.readBoardRow(s.clerk, "丙园").Lacks("satisfied_percent")

		community := s.Staff(model.RoleCommunity, s.column("SELECT area_code FROM estates WHERE name = '甲园'")[0])
		entered := s.enterFinished(community, "甲园", "2025-11-20", "2025-12-01").Want(200)
		wantAt(t, entered, 2025, "batch_year")
		wantAt(t, s.enterFinished(community, "甲园", "2025-11-20", "2025-12-01").Want(200), entered.Text("id"), "id")
		ledger := []byte("小区,批次年份,验收实际,移交实际\n乙园,2025,2025-11-20,2025-12-01\n")
		wantAt(t, s.Upload(s.clerk, staffAPI+"project-imports", "a.csv", ledger).Want(201), 1, "created")

		describe := func(estate string) string {
			way := s.wantWay(estate, "evaluation management")
			parts := []any{way.At("since"), way.At("satisfaction", "satisfied_percent")}
			for i := range way.Items("lacking") {
				parts = append(parts, way.At("lacking", i, "message"))
			}
			return fmt.Sprintln(parts...)
		}
		wantText(t, "the entered estate", describe("甲园"), describe("乙园"))
		s.wantNextSteps(s.clerk)
		wantAt(t, s.Get(s.clerk, staffAPI+"overview").Want(200), 66.66, "renovation", "done_percent")
		wantPrinted(t, s.Get(s.clerk, staffAPI+"reports/monthly.pdf"), "66.66%")

		s.Post(community, projects+"/"+entered.Text("id")+"/withdraw", fields{"reason": "选错了小区"}).Want(204)
		s.wantWay("甲园", "not_started fill_findings")
	})
}

func TestFinishedEarlierRefusesWrongDaysAndAProjectAtWork(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := openBoard(h, "甲园", "乙园")
		s.enterFinished(s.clerk, "甲园", "2027-01-01", "2027-01-02").Want(422).Has("body.accepted_on")
		s.enterFinished(s.clerk, "甲园", "0025-01-01", "2025-01-02").Want(422).Has("body.accepted_on")
		s.enterFinished(s.clerk, "甲园", "2025-02-30", "2025-03-02").Want(422).Has("body.accepted_on")
		s.enterFinished(s.clerk, "甲园", "2025-11-20", "2025-11-19").Want(422).Has("body.handed_over_on")
		s.enterFinished(s.clerk, "甲园", "2025-11-20", "2027-01-01").Want(422).Has("body.handed_over_on")
		s.enterFinished(s.clerk, "甲园", "2025-11-20", "").Want(422).Has("body.handed_over_on")
		community := s.Staff(model.RoleCommunity, s.column("SELECT area_code FROM estates WHERE name = '甲园'")[0])
		s.enterFinished(community, "乙园", "2025-11-20", "2025-12-01").Want(404)

		openProject := func(estate string) string {
			return s.Post(s.clerk, projects, s.renewal(fields{"estate_id": s.estates[estate]})).Want(201).Text("id")
		}
		opened := openProject("甲园")
		wantAt(t, s.enterFinished(s.clerk, "甲园", "2025-11-20", "2025-11-20").Want(200), opened, "id")
		s.wantWay("甲园", "evaluation satisfaction")

		s.file(projects+"/"+openProject("乙园"), "tender", "招标文件")
		s.enterFinished(s.clerk, "乙园", "2025-11-20", "2025-12-01").Code(409, "project_has_history").Has("小区页面")
	})
}

func TestFinishedEarlierIsCorrectedWithItsBatch(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := openBoard(h, "甲园", "乙园")
		path := projects + "/" + s.enterFinished(s.clerk, "甲园", "2015-11-20", "2015-12-01").Want(200).Text("id")
		s.Get(s.clerk, path).Want(200).Has("correct_finished").Has("尚未登记验收结论").Has("尚未登记形象进度").
			Lacks("验收未通过").Lacks("0.00%")

		s.enterFinished(s.clerk, "甲园", "2025-11-20", "2025-12-01").Want(200)
		corrected := s.Get(s.clerk, path).Want(200)
		wantAt(t, corrected, 2025, "batch_year")
		wantAt(t, corrected, "2025-0001", "number")
		wantAt(t, corrected, "甲园2025年老旧小区改造项目", "name")
		wantAt(t, corrected, "2025-11-20", "dates", "accepted", "actual")
		wantAt(t, corrected, "2025-12-01", "dates", "handed_over", "actual")

		// The call would reach the estate's newer project.
		s.Post(s.clerk, projects, s.renewal(fields{"estate_id": s.estates["甲园"], "batch_year": 2026})).Want(201)
		s.Get(s.clerk, path).Want(200).Lacks("correct_finished")

		ledger := []byte("小区,项目名称,批次年份,验收实际,移交实际\n乙园,乙园改造,2024,2024-11-20,2024-12-01\n")
		s.Upload(s.clerk, staffAPI+"project-imports", "a.csv", ledger).Want(201)
		imported := s.enterFinished(s.clerk, "乙园", "2025-01-20", "2025-02-01").Want(200).Lacks("验收未通过")
		wantAt(t, imported, 2024, "batch_year")

		path = projects + "/" + imported.Text("id")
		s.Put(s.clerk, path+"/acceptance", fields{"on": "2025-01-20", "result": "to_rectify"}).Want(200)
		s.Get(s.clerk, path).Want(200).Has("验收未通过，待整改后复验").Lacks("correct_finished")
	})
}
