package journey

import (
	"fmt"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

// consentDesk is a survey with a consent question, of an estate of seven homes.
type consentDesk struct {
	*namesOnly
	id, estate string
}

func eachConsentDesk(t *testing.T, test func(t *testing.T, d *consentDesk)) {
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		w.Post(w.clerk, staffMotion(w.poll)+"/cancel", object{"reason": "改用问卷"}).Want(200)
		test(t, &consentDesk{namesOnly: w, id: w.survey("变迁里", object{"questions": consentAndRate}), estate: w.estates["变迁里"]})
	})
}

func (d *consentDesk) typeAnswer(home int, relation string, agrees bool) apitest.Answer {
	return d.Put(d.clerk, staffAPI+"surveys/"+d.id+"/responses/"+d.home(home),
		object{"visit": "answered", "relation": relation, "answers": object{"c": agrees}})
}

// typeAll types an owner's paper for each y and n, at the home in its place.
func (d *consentDesk) typeAll(marks string) {
	d.t.Helper()
	for home, mark := range marks {
		if mark != ' ' {
			d.typeAnswer(home, "owner", mark == 'y').Want(200)
		}
	}
}

func (d *consentDesk) answer(token string, agrees bool) apitest.Answer {
	return d.Put(token, "/api/v1/surveys/"+d.id+"/response", object{"answers": object{"c": agrees}})
}

func (d *consentDesk) close() apitest.Answer {
	return d.Post(d.clerk, staffAPI+"surveys/"+d.id+"/close", nil)
}

func (d *consentDesk) wantMatters(want string) {
	d.t.Helper()
	got := d.Get(d.clerk, staffAPI+"surveys/"+d.id).Want(200)
	var matters []string
	open, _ := got.At("open_matters").([]any)
	for i := range open {
		matters = append(matters, fmt.Sprint(got.At("open_matters", i, "code"), " ", got.At("open_matters", i, "count")))
	}
	wantText(d.t, "open matters", fmt.Sprint(matters), "["+want+"]")
}

func (d *consentDesk) passSurveysClose() {
	d.Wait(25 * time.Hour)
	d.logStaffIn()
}

// expose ends the only verified binding of a home as an impostor's, and returns the ending's id.
func (d *consentDesk) expose(home int) string {
	d.t.Helper()
	return d.endBinding(staffAPI+"bindings/"+d.column("SELECT id FROM bindings WHERE property_id = ? AND status = 'verified'", d.home(home))[0], "not_the_person")
}

func TestAConsentWaitsForTheNoesThatWait(t *testing.T) {
	t.Parallel()
	eachConsentDesk(t, func(t *testing.T, d *consentDesk) {
		for home, agrees := range []bool{true, true, true, true, false} { // no paper is printed or typed
			d.answer(d.bind(fmt.Sprint("owner", home), d.home(home), "owner"), agrees).Want(200)
		}
		noes := []*answerer{d.arrive(5, nil).fill(d.id, object{"c": false}), d.arrive(6, nil).fill(d.id, object{"c": false})}
		d.arrive(0, nil).fill(d.id, object{"c": false}) // its home has answered, so it cannot count
		d.close().Code(409, "result_not_ready").Has("answers_waiting")
		d.passSurveysClose()
		d.wantAgreement(d.estate, "")
		d.wantMatters("answers_waiting 2")
		d.close().Code(409, "result_not_ready")
		d.decide("accept", "accepted accepted", noes...)
		d.wantMatters("")
		d.close().Want(200)
		d.wantAgreement(d.estate, "survey not_passed 同意 4/7 户")
	})
}

func TestAConsentWaitsForItsDeniedAnswersAndDropsTheStruck(t *testing.T) {
	t.Parallel()
	eachConsentDesk(t, func(t *testing.T, d *consentDesk) {
		owner := d.bind("owner", d.home(0), "owner")
		d.typeAnswer(1, "tenant", false).Want(200)
		d.typeAnswer(1, "owner", false).Want(200) // the next paper corrects this one
		d.typeAll("yyyynn")
		first := d.denyAnswer(owner, d.id, 0)
		d.typeAnswer(0, "owner", true).Want(200) // typing it again is no way round the denial
		entry := d.Get(d.second, staffHomes+d.home(1)+"/entries").Want(200).Text("items", 0, "id")
		recorder := d.Staff(model.RoleStreet, apitest.Street)
		second := d.Post(recorder, staffHomes+d.home(1)+"/entries/"+entry+"/denial", object{"name": "测试乙"}).Want(201).Text("id")
		d.Get(d.clerk, doubtsPath+"?survey_id="+d.id).Want(200).Has(first, second)
		d.Get(d.clerk, doubtsPath+"?survey_id=another").Want(200).Has(`"total":0`)
		d.wantMatters("denial_open 2")
		d.close().Code(409, "result_not_ready").Has("denial_open")
		d.wantConsentCount(d.id, "4 6 7")

		d.decideDoubt(recorder, second, "struck").Code(403, "own_denial")
		d.strikeTogether(d.second, first, second)
		d.wantConsentCount(d.id, "2 5 7") // the tenant's no counts again
		wantAt(t, d.Get(d.clerk, staffAPI+"surveys/"+d.id+"/results"), 5.0, "visits", "answered")
		d.Get(owner, ownEntries).Want(200).Has(`"status":"struck"`, `"survey_open":true`, `"says":"是"`)
		d.answer(owner, false).Want(200)
		d.close().Want(200)
		d.wantAgreement(d.estate, "survey not_passed 同意 2/7 户")
	})
}

func TestAStruckPaperThatTheOwnerHasReplacedTakesNothingFromHer(t *testing.T) {
	t.Parallel()
	eachConsentDesk(t, func(t *testing.T, d *consentDesk) {
		owner := d.bind("owner", d.home(0), "owner")
		d.typeAll("y")
		doubt := d.denyAnswer(owner, d.id, 0)
		d.answer(owner, false).Want(200)
		d.strikeTogether(d.second, doubt)
		d.wantConsentCount(d.id, "0 1 7")
		d.expose(0)
		d.wantConsentCount(d.id, "0 0 7") // the struck paper does not come back
	})
}

func TestAConsentIsPendingIfItsCountingEndsWithADenialOpen(t *testing.T) {
	t.Parallel()
	eachConsentDesk(t, func(t *testing.T, d *consentDesk) {
		owner := d.bind("owner", d.home(0), "owner")
		d.typeAll("yyyynn")
		doubt := d.denyAnswer(owner, d.id, 0)
		d.Wait(32 * 24 * time.Hour)
		d.logStaffIn()
		d.wantAgreement(d.estate, "survey pending 进行中")
		d.strikeTogether(d.second, doubt)
		d.wantAgreement(d.estate, "survey not_passed 同意 3/7 户")
	})
}

func TestAnImpostorsYesDoesNotCountAndTheOwnerAnswers(t *testing.T) {
	t.Parallel()
	for _, order := range []string{"paper first", "impostor first", "after the result"} {
		t.Run(order, func(t *testing.T) {
			eachConsentDesk(t, func(t *testing.T, d *consentDesk) {
				d.typeAll(" yyynn")
				if order != "impostor first" {
					d.typeAll("n")
				}
				impostor := d.bind("impostor", d.home(0), "owner")
				d.answer(impostor, false).Want(200)
				d.answer(impostor, true).Want(200)
				d.typeAnswer(0, "owner", false).Code(409, "owner_has_answered")
				if order == "after the result" {
					d.close().Want(200)
					d.wantAgreement(d.estate, "survey passed 同意 4/7 户")
				}
				d.expose(0)
				d.wantDoubts()
				if order == "impostor first" {
					d.wantConsentCount(d.id, "3 5 7")
					d.typeAll("n")
				}
				if order != "after the result" {
					d.close().Want(200)
				}
				d.wantConsentCount(d.id, "3 6 7")
				d.wantAgreement(d.estate, "survey not_passed 同意 3/7 户")
			})
		})
	}
}

func TestAnImpostorsAcceptedAnswerIsRemovedToo(t *testing.T) {
	t.Parallel()
	eachConsentDesk(t, func(t *testing.T, d *consentDesk) {
		impostor := d.arrive(0, nil).fill(d.id, object{"c": true})
		d.decide("accept", "accepted", impostor)
		impostor.beDecided("verify", nil)
		d.wantConsentCount(d.id, "1 1 7")
		d.expose(0)
		d.wantConsentCount(d.id, "0 0 7")
		d.decide("accept", "accepted", d.arrive(0, nil).fill(d.id, object{"c": false}))
		d.wantConsentCount(d.id, "0 1 7")
	})
}

func TestTakingAnUnbindingBackRestoresTheAnswerUnlessAnOwnersIsNewer(t *testing.T) {
	t.Parallel()
	eachConsentDesk(t, func(t *testing.T, d *consentDesk) {
		for home, since := range []string{"", "tenant", "owner"} {
			d.answer(d.bind(fmt.Sprint("owner", home), d.home(home), "owner"), true).Want(200)
			ending := d.expose(home)
			if since != "" {
				d.typeAnswer(home, since, false).Want(200)
			}
			d.Post(d.clerk, staffAPI+"endings/"+ending+"/revert", object{"reason": "是本人"}).Want(200)
		}
		d.wantConsentCount(d.id, "2 3 7")
	})
}

func TestAnImpostorsAnswerLeavesASurveyOfPersonsAndHisNeighboursStays(t *testing.T) {
	t.Parallel()
	eachConsentDesk(t, func(t *testing.T, d *consentDesk) {
		d.id = d.survey("变迁里", object{"questions": consentAndRate[1:], "unit": "person"})
		say := func(token, grade string) {
			d.Put(token, "/api/v1/surveys/"+d.id+"/response", object{"answers": object{"s": grade}}).Want(200)
		}
		say(d.bind("impostor", d.home(0), "owner"), "satisfied")
		binding := d.column("SELECT id FROM bindings")[0]
		tenant := d.bind("tenant", d.home(0), "tenant")
		say(tenant, "satisfied")
		say(tenant, "dissatisfied")
		d.endBinding(staffAPI+"bindings/"+binding, "not_the_person")
		wantText(t, "answers", fmt.Sprint(d.column("SELECT answers FROM survey_responses")), `[{"s":"dissatisfied"}]`)
		wantAt(t, d.Get(d.clerk, staffAPI+"surveys/"+d.id+"/results").Want(200), 1.0, "responses")
	})
}

func TestASellersPhoneAnswerAfterTheSaleIsADoubtAndAPaperIsNone(t *testing.T) {
	t.Parallel()
	eachConsentDesk(t, func(t *testing.T, d *consentDesk) {
		for _, home := range []int{0, 1} {
			d.answer(d.bind(fmt.Sprint("seller", home), d.home(home), "owner"), true).Want(200)
		}
		d.typeAll("  y")
		d.sellDaysAgo(0, 5).Has("问卷回答存疑")
		d.transfer(1, "", "戊") // an ordinary later sale
		d.sellDaysAgo(2, 5)
		ids := d.wantDoubts("answer not_entitled")
		d.wantMatters("doubt_open 1")
		d.close().Code(409, "result_not_ready")
		d.strikeTogether(d.second, ids...)
		d.wantConsentCount(d.id, "2 2 7")
	})
}

func TestATenantsPhoneAnswerOutranksATenantsPaperInEitherOrder(t *testing.T) {
	t.Parallel()
	eachConsentDesk(t, func(t *testing.T, d *consentDesk) {
		d.typeAnswer(0, "tenant", true).Want(200)
		for _, home := range []int{0, 1} {
			d.answer(d.bind(fmt.Sprint("tenant", home), d.home(home), "tenant"), false).Want(200)
		}
		d.typeAnswer(1, "tenant", true).Code(409, "owner_has_answered")
		d.wantConsentCount(d.id, "0 2 7")
	})
}

func TestADenialThatWasAnsweredAsACaseStandsAndAnUnansweredOneIsADoubt(t *testing.T) {
	t.Parallel()
	eachConsentDesk(t, func(t *testing.T, d *consentDesk) {
		d.typeAll("yyyynn")
		d.close().Want(200)
		d.exec("UPDATE survey_responses SET entry_id = ''")
		var owners, filed []string
		for home := range 2 { // as release 0.8.0 stored them
			owners = append(owners, d.bind(fmt.Sprint("owner", home), d.home(home), "owner"))
			filed = append(filed, d.Post(owners[home], "/api/v1/complaints", object{"estate_id": d.estate, "text": "不是我答的"}).Want(201).Text("id"))
			response := d.column("SELECT id FROM survey_responses WHERE property_id = ?", d.home(home))[0]
			d.exec("UPDATE complaints SET survey_id = ?, response_id = ? WHERE id = ?", d.id, response, filed[home])
		}
		d.Post(d.clerk, cases+filed[0]+"/answer", object{"text": "已上门核实", "direct": true}).Want(200)
		for range 2 {
			apitest.Check(t, d.Doubts.BackfillAnswerDenials(t.Context()))
		}
		ids := d.wantDoubts("answer denied")
		for home, want := range []string{"stands", "open"} {
			wantAt(t, d.Get(owners[home], "/api/v1/surveys/"+d.id).Want(200), want, "my_responses", 0, "denial_status")
		}
		d.wantAgreement(d.estate, "survey pending 进行中")
		d.strikeTogether(d.second, ids...)
		d.wantAgreement(d.estate, "survey not_passed 同意 3/7 户")
		wantPrinted(t, d.Get(d.clerk, staffAPI+"estates/"+d.estate+"/consent.pdf"), "有2户业主提出过")
	})
}

func TestOnlyTheAnswersOfSurveysThatRunAtTheUpgradeCanComeIntoDoubt(t *testing.T) {
	t.Parallel()
	eachConsentDesk(t, func(t *testing.T, d *consentDesk) {
		seller := d.bind("seller", d.home(0), "owner")
		d.answer(seller, true).Want(200)
		d.close().Want(200)
		d.id = d.survey("变迁里", object{"questions": consentAndRate})
		d.answer(seller, true).Want(200)
		d.exec("UPDATE survey_responses SET entry_id = ''")
		d.sellDaysAgo(0, 5)
		apitest.Check(t, d.Surveys.BackfillEntries(t.Context()))
		d.wantDoubts("answer not_entitled")
		d.wantMatters("doubt_open 1")
	})
}

func TestAnAnswerWithoutAnyQuestionAnsweredIsRefusedOnEveryWayIn(t *testing.T) {
	t.Parallel()
	eachConsentDesk(t, func(t *testing.T, d *consentDesk) {
		owner := d.bind("owner", d.home(0), "owner")
		named := d.survey("变迁里", object{"questions": remarkQuestions})
		anonymous := d.survey("变迁里", object{"questions": remarkQuestions, "anonymous": true})
		applicant := d.arrive(1, nil)
		for _, answers := range []object{{}, {"t": ""}, {"t": " \n"}} {
			for _, got := range []apitest.Answer{
				d.Put(owner, "/api/v1/surveys/"+named+"/response", object{"answers": answers}),
				d.Put(owner, "/api/v1/surveys/"+anonymous+"/response", object{"answers": answers}),
				d.Put(d.clerk, staffAPI+"surveys/"+named+"/responses/"+d.home(2), object{"visit": "answered", "answers": answers}),
				d.addPaper(anonymous, answers),
				applicant.send(object{"survey_id": named, "answers": answers}),
			} {
				got.Want(422).Has("body.answers", "一题也没有填")
			}
		}
	})
}

func TestAnImpostorsAnswerStaysInASurveyThatEndedBeforeTheUpgrade(t *testing.T) {
	t.Parallel()
	eachConsentDesk(t, func(t *testing.T, d *consentDesk) {
		d.answer(d.bind("impostor", d.home(0), "owner"), true).Want(200)
		d.close().Want(200)
		d.exec("UPDATE surveys SET ended_uncounted = 1")
		d.expose(0)
		d.wantConsentCount(d.id, "1 1 7")
	})
}

func TestASellersAnswerCountsIfOnlyItsRepetitionCameAfterTheSale(t *testing.T) {
	t.Parallel()
	eachConsentDesk(t, func(t *testing.T, d *consentDesk) {
		d.id = d.survey("变迁里", object{"questions": consentAndRate, "closes_at": d.Now().Add(9 * 24 * time.Hour)})
		seller := d.bind("seller", d.home(0), "owner")
		d.answer(seller, true).Want(200)
		d.Wait(3 * 24 * time.Hour)
		d.logStaffIn()
		d.answer(seller, true).Want(200)
		d.sellDaysAgo(0, 1)
		d.strikeTogether(d.second, d.wantDoubts("answer not_entitled")...)
		d.wantConsentCount(d.id, "1 1 7")
	})
}
