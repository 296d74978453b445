package journey

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
	"gongdi/model/migration"
)

func (s *street) askAnonymously(estate string, isYes bool) string {
	s.T.Helper()
	id := s.survey(estate, fields{"questions": consentAndRate, "anonymous": true})
	s.fillSurvey(id, estate, 6, fields{"c": isYes})
	return id
}

func (s *street) getSummary(estate string) apitest.Answer {
	return s.Get(s.clerk, staffAPI+"estates/"+s.estates[estate]+"/consent.pdf")
}

func TestAnAnonymousYesOpensNoGateAndItsNoCounts(t *testing.T) {
	eachRecorder(t, func(t *testing.T, r recorder) {
		r.qualify("甲")
		draft := r.surveyFor("甲", fields{"questions": consentAndRate, "anonymous": true})
		written := r.Post(r.clerk, staffAPI+"surveys", draft).Want(201)
		if !warnsOf(written, "anonymous_consent") || written.At("questions", 0, "consent") != true {
			t.Errorf("the mark must be taken with a warning: %s", written.Raw)
		}
		r.Do("DELETE", r.clerk, staffAPI+"surveys/"+written.Text("id"), nil).Want(204)

		path := staffAPI + "surveys/" + r.askAnonymously("甲", true)
		const why = "其中的同意不能作为改造意愿的依据"
		r.wantAgreement(r.estates["甲"], "survey not_counted 不计入")
		r.wantWay("甲", "willingness ask_willingness").Has(why)
		r.Get(r.clerk, staffAPI+"board").Want(200).Has("须实名再征询")
		r.Get(r.clerk, path+"/results").Want(200).Has(`"agreed":false`, "匿名，同意不计入")
		wantPrinted(t, r.Get(r.clerk, path+"/report.pdf"), "同意不计入小区的改造意愿")
		wantPrinted(t, r.getSummary("甲"), "入户问卷匿名，同意不计入", why)
		project := r.openProject("甲")
		r.Post(r.clerk, project+"/steps/survey/complete", fields{}).Code(409, "gate_not_met").Has(why)

		r.record("甲", "willingness", nil)
		r.wantSource("甲", "outside passed")
		r.Post(r.clerk, project+"/steps/survey/complete", fields{}).Want(200)
		r.askAnonymously("甲", false)
		r.askAnonymously("甲", true)
		r.wantSource("甲", "survey not_passed")
		wantAt(t, r.Get(r.clerk, project).Want(200), "done", "steps", 0, "status")
		r.wantGaps(project, 0, "willingness")
	}, "甲")
}

func TestAnAnonymousSurveyThatEndedBeforeTheUpgradeKeepsItsEffect(t *testing.T) {
	eachRecorder(t, func(t *testing.T, r recorder) {
		earlier := r.askAnonymously("甲", true)
		running := r.survey("乙", fields{"questions": consentAndRate, "anonymous": true,
			"closes_at": r.Now().AddDate(50, 0, 0)}) // the migration reads the real clock
		steps, err := migration.Steps()
		apitest.Check(t, err)
		r.exec(steps[slices.IndexFunc(steps, func(step migration.Step) bool { return step.Version == 805002 })].Statement)
		r.fillSurvey(running, "乙", 6, fields{"c": true})

		r.wantSource("甲", "survey passed")
		r.wantSource("乙", "survey not_counted")
		r.Get(r.clerk, staffAPI+"surveys/"+earlier).Want(200).Lacks("anonymous_consent")
		r.Get(r.clerk, staffAPI+"surveys/"+earlier+"/results").Want(200).Has(`"agreed":true`)
		wantPrinted(t, r.getSummary("甲"), "入户问卷通过", "各户的回答无法核对")
		r.Post(r.clerk, staffAPI+"surveys/"+earlier+"/copy", nil).Want(201).Has("anonymous_consent")
	}, "甲", "乙")
}

func TestAPollWithoutAQuorumYieldsUnlessOverAThirdSaidNo(t *testing.T) {
	eachRecorder(t, func(t *testing.T, r recorder) {
		yes := slices.Repeat([]string{"agree"}, 6)
		building := func(estate string) string {
			return r.column("SELECT id FROM buildings WHERE estate_id = ?", r.estates[estate])[0]
		}
		agree := map[string]func(estate string){
			"outside": func(e string) {
				r.record(e, "willingness", fields{"ended_on": r.day(0), "participating": newCount(6, 450), "agree": newCount(6, 450)})
				r.Wait(time.Minute)
			},
			"survey":    func(e string) { r.fillSurvey(r.askByTemplate(e), e, 6, fields{"agree": "agree"}) },
			"buildings": func(e string) { r.voteInBuilding(building(e), nil, yes...) },
			"vote":      func(e string) { r.sealWith(r.put(e, nil), yes...) },
		}
		for i, c := range []struct {
			source, poll  string
			before, after string // the consent when the yes came before the poll, and after it
		}{
			{"outside", "agree agree", "outside passed", "outside passed"},
			{"outside", "oppose oppose", "outside passed", "outside passed"},
			{"outside", "oppose oppose oppose", "vote not_passed", "vote not_passed"},
			{"survey", "agree agree", "survey passed", "survey passed"},
			{"survey", "oppose oppose oppose", "vote not_passed", "vote not_passed"},
			{"buildings", "agree agree", "buildings passed", "buildings passed"},
			{"buildings", "oppose oppose oppose", "vote not_passed", "vote not_passed"},
			{"vote", "oppose oppose", "vote passed", "vote passed"},
			{"vote", "oppose oppose oppose", "vote not_passed", "vote passed"},
		} {
			before := fmt.Sprint("先", i)
			after := fmt.Sprint("后", i)
			maps.Copy(r.estates, openBoard(r.App, before, after).estates)
			r.clerk = r.Staff(model.RoleStreet, apitest.Street) // the sessions would time out
			r.second = r.Staff(model.RoleCommunity, apitest.Street)
			agree[c.source](before)
			r.sealWith(r.put(before, nil), strings.Fields(c.poll)...)
			r.sealWith(r.put(after, nil), strings.Fields(c.poll)...)
			r.wantSource(after, "vote not_passed")
			agree[c.source](after)
			r.wantSource(before, c.before)
			r.wantSource(after, c.after)
		}
		wantPrinted(t, r.getSummary("先0"), "同意6/6户（"+outsideMark)

		agree["survey"]("甲")
		r.voteInBuilding(building("甲"), nil, "oppose", "oppose")
		r.wantSource("甲", "survey passed")
		r.voteInBuilding(building("甲"), nil, "oppose", "oppose", "oppose")
		r.wantSource("甲", "buildings not_passed")
	}, "甲")
}

func TestALaterNoAboutTheRenewalEndsAYesOnAnotherSubject(t *testing.T) {
	eachRecorder(t, func(t *testing.T, r recorder) {
		poll := func(subject, choice string) {
			r.sealWith(r.put("甲", fields{"subject": subject}), slices.Repeat([]string{choice}, 6)...)
		}
		poll("other", "agree")
		poll("lift", "oppose")
		r.wantSource("甲", "vote passed")
		poll("scheme", "oppose")
		r.wantSource("甲", "vote not_passed")
		poll("alteration", "agree")
		r.wantSource("甲", "vote passed")
	}, "甲")
}

func TestARecordThatWasTakenBackIsShownOnlyWhereNothingElseExists(t *testing.T) {
	eachRecorder(t, func(t *testing.T, r recorder) {
		r.sealWith(r.put("甲", nil), "agree")
		for estate, want := range map[string]string{"甲": "vote not_passed", "乙": "outside annulled"} {
			r.takeBack(r.record(estate, "willingness", fields{"ended_on": r.day(0)}).Text("id"))
			r.wantSource(estate, want)
		}
	}, "甲", "乙")
}

func TestTheSummaryNamesAVoteThatWasCancelledWithBallots(t *testing.T) {
	eachRecorder(t, func(t *testing.T, r recorder) {
		id := r.put("甲", fields{"title": "头一回", "paper_check": "single"})
		r.enterChoices(id, "oppose", "oppose", "oppose", "oppose")
		r.Post(r.clerk, decisionPath+id+"/cancel", fields{"reason": "重新来过"}).Want(200)
		r.Post(r.clerk, decisionPath+r.put("甲", fields{"title": "没人交"})+"/cancel", fields{"reason": "写错了"}).Want(200)
		r.record("甲", "willingness", nil)
		r.wantSource("甲", "outside passed")
		rows := table(t, r.Get(r.clerk, staffAPI+"estates/"+r.estates["甲"]+"/consent.xlsx").Want(200).Raw, "收到票以后取消的")
		if got := rows[len(rows)-1]; got[0] != "头一回" || got[1] != "6" || got[2] != "4" {
			t.Errorf("the cancelled vote is listed as %v", got)
		}
		wantPrinted(t, r.getSummary("甲"), "头一回", "重新来过")
	}, "甲")
}
