package journey

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
)

var byTenant = object{"relation": "tenant"}

// arriveByNumber is arrive for an owner, with the step that verifies her by typing her number.
func (w *namesOnly) arriveByNumber(home int) (a *answerer, typeNumber func()) {
	a = w.arrive(home, nil)
	number := object{"phone": fmt.Sprintf("199000008%02d", w.accounts)}
	return a, func() {
		w.t.Helper()
		w.Post(w.clerk, staffAPI+"properties/"+w.home(home)+"/owner-phone", number).Want(200).Has(`"verified":true`)
	}
}

func (w *namesOnly) castAs(token string, home int, choice string) apitest.Answer {
	return w.Put(token, "/api/v1/"+w.ballotOf(w.poll, home), object{"choice": choice})
}

// wantOwnerFirst checks whether the sealed poll's result requires the ranking of papers.
func (w *namesOnly) wantOwnerFirst(want bool) {
	w.t.Helper()
	raw := w.Get(w.clerk, decisionPath+w.poll+"/evidence.zip").Want(200).Raw
	bundle, err := zip.NewReader(bytes.NewReader(raw), int64(len(raw)))
	apitest.Check(w.t, err)
	file, err := bundle.Open("result.json")
	apitest.Check(w.t, err)
	text, err := io.ReadAll(file)
	apitest.Check(w.t, err)
	if strings.Contains(string(text), `"owner_first"`) != want {
		w.t.Errorf("want owner_first %v in %s", want, text)
	}
}

// surveyDoors types and reads the answers of a named household survey.
type surveyDoors struct {
	w  *namesOnly
	id string
}

func (d surveyDoors) path(home int) string {
	return staffAPI + "surveys/" + d.id + "/responses/" + d.w.home(home)
}

func (d surveyDoors) enter(home int, grade string, more object) apitest.Answer {
	return d.w.Put(d.w.clerk, d.path(home), withFields(object{"visit": "answered", "answers": object{"s": grade}}, more))
}

func (d surveyDoors) answer(token string, home int, grade string) apitest.Answer {
	return d.w.Put(token, "/api/v1/surveys/"+d.id+"/response", answersOf(d.w.home(home), object{"s": grade}))
}

func (d surveyDoors) takeBack(home int, more object) {
	d.w.t.Helper()
	d.w.Put(d.w.second, d.path(home), withFields(object{"take_back": true}, more)).Want(200)
}

func (d surveyDoors) want(home int, grade string) {
	d.w.t.Helper()
	wantText(d.w.t, "the answer", d.w.Get(d.w.clerk, d.path(home)).Want(200).Text("answers", "s"), grade)
}

func TestAnOlderWaitingAnswerDoesNotReplaceHerPaperWhenHerNumberIsTyped(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		doors := surveyDoors{w, w.survey("变迁里", nil)}
		she, typeHers := w.arriveByNumber(0)
		again, typeOthers := w.arriveByNumber(1)
		for home, a := range []*answerer{she, again} {
			a.choose("agree").fill(doors.id, object{"s": "satisfied"})
			w.Wait(time.Minute)
			w.typePaper(home, "oppose", nil).Want(200)
			doors.enter(home, "dissatisfied", nil).Want(200)
			a.read("/me/bindings").Lacks("not_counted", "instead") // she is not verified yet
		}
		typeHers()
		typeOthers()
		doors.want(0, "dissatisfied")
		she.read("/me/bindings").Has(`"state":"not_counted"`, "房主在纸上填的那一份", "再答一次").Lacks(`"state":"waiting"`)
		she.read("/inbox").Has("这一份没有单独计入", "房主在纸上填的那一份", "再答一次").Lacks("您的回答已计入")
		w.decide("accept", "home_has_answered", she)

		w.castAs(again.token, 1, "agree").Want(200)
		doors.answer(again.token, 1, "satisfied").Want(200)
		doors.want(1, "satisfied")
		again.read("/me/bindings").Lacks("not_counted")
		w.wantResult(1, 1)
		w.wantOwnerFirst(false)
	})
}

func TestAVerifiedAuthorsWaitingAnswerReplacesOnlyALowerOrOlderOne(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		doors := surveyDoors{w, w.survey("变迁里", nil)}
		typeTenants := func(home int) {
			w.Wait(time.Minute)
			w.typePaper(home, "agree", byTenant).Want(200)
			doors.enter(home, "satisfied", byTenant).Want(200)
			w.Wait(time.Minute)
		}
		answerNo := func(home int, more object) *answerer {
			return w.arrive(home, more).choose("oppose").fill(doors.id, object{"s": "dissatisfied"})
		}
		typeTenants(2)
		authors := []*answerer{answerNo(0, nil), answerNo(1, byTenant), answerNo(2, byTenant), answerNo(5, byTenant)}
		typeTenants(0)
		typeTenants(1)
		owner, _ := w.claim("owner", 5, "己", "document", "verified")
		w.castAs(owner, 5, "agree").Want(200)
		doors.answer(owner, 5, "satisfied").Want(200)
		for _, a := range authors {
			a.beDecided("verify", nil)
		}
		for home, grade := range map[int]string{0: "dissatisfied", 1: "satisfied", 2: "dissatisfied", 5: "satisfied"} {
			doors.want(home, grade)
		}
		authors[1].read("/inbox").Has("租户在纸上填的那一份", "再答一次")
		authors[3].read("/inbox").Has("房主在手机上答的那一份", "按房主的算").Lacks("再答一次")
		w.wantResult(2, 2)
	})
}

func TestAnOwnersNoOutranksATenantsYesByAnyWayAndInAnyOrder(t *testing.T) {
	t.Parallel()
	ways := []string{"paper", "phone", "accepted"}
	for _, tenantsWay := range ways {
		t.Run("the tenant's "+tenantsWay, func(t *testing.T) {
			t.Parallel()
			eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
				doors := surveyDoors{w, w.survey("变迁里", nil)}
				for i, ownersWay := range ways {
					w.answerBy(tenantsWay, "tenant", i, doors, true)
					w.answerBy(ownersWay, "owner", i, doors, true)
					w.answerBy(ownersWay, "owner", i+3, doors, true)
					w.answerBy(tenantsWay, "tenant", i+3, doors, false)
				}
				for home := range 6 {
					doors.want(home, "dissatisfied")
				}
				w.wantResult(0, 6)
				w.wantOwnerFirst(tenantsWay == "phone")
			})
		})
	}
}

// answerBy gives a tenant's yes or an owner's no to the poll and the survey, and checks whether it is taken.
func (w *namesOnly) answerBy(way, relation string, home int, doors surveyDoors, isTaken bool) {
	w.t.Helper()
	choice, grade := "oppose", "dissatisfied"
	if relation == "tenant" {
		choice, grade = "agree", "satisfied"
	}
	signer := object{"relation": relation}
	var replies []apitest.Answer
	switch way {
	case "paper":
		replies = append(replies, w.typePaper(home, choice, signer), doors.enter(home, grade, signer))
	case "phone":
		a := w.arrive(home, signer)
		a.beDecided("verify", nil)
		replies = append(replies, w.castAs(a.token, home, choice), doors.answer(a.token, home, grade))
	default:
		outcome := map[bool]string{true: "accepted", false: "home_has_answered"}[isTaken]
		a := w.arrive(home, signer)
		w.decide("accept", outcome, a.choose(choice))
		w.decide("accept", outcome, a.fill(doors.id, object{"s": grade}))
	}
	for _, reply := range replies {
		if isTaken {
			reply.Want(200).Lacks(`"conflict"`)
		} else {
			reply.Code(409, "owner_has_answered")
		}
	}
}

func TestAnOwnersWaitingAnswerIsAcceptedBeforeATenantsInOneDecision(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		tenant := w.arrive(0, byTenant).choose("agree")
		owner := w.arrive(0, nil).choose("oppose")
		w.decide("accept", "home_has_answered accepted", tenant, owner)
		w.wantResult(0, 1)
	})
}

func TestAnOwnersPaperOfTheSameChoiceKeepsTheTenantFromChangingIt(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		tenant := w.bind("tenant", w.home(0), "tenant")
		w.castAs(tenant, 0, "oppose").Want(200)
		w.Get(w.clerk, staffAPI+strings.Replace(w.ballotOf(w.poll, 0), "ballots", "voters", 1)+"/paper").
			Has(`"by_non_owner":true`, `"poll":true`)
		w.typePaper(0, "oppose", nil).Want(200)
		w.castAs(tenant, 0, "agree").Code(409, "owner_has_answered")
		w.wantResult(0, 1)
	})
}

func TestAnOwnersPaperOutranksATenantWhileItAwaitsItsCheck(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		w.Post(w.clerk, staffMotion(w.poll)+"/cancel", object{"reason": "改为两人核对"}).Want(200)
		w.poll = w.put("变迁里", object{"paper_check": "double"})
		tenant := w.bind("tenant", w.home(0), "tenant")
		w.castAs(tenant, 0, "agree").Want(200)
		w.typePaper(0, "oppose", nil).Want(200).Has(`"standing":"unconfirmed"`)
		w.castAs(tenant, 0, "abstain").Code(409, "owner_has_answered")
		w.Get(tenant, "/api/v1/motions/"+w.poll).Has(`"owner_has_answered":true`)
		w.typePaper(0, "agree", object{"relation": "family", "reason": "又交一张"}).Code(409, "owner_has_answered")
		w.Post(w.second, staffAPI+w.ballotOf(w.poll, 0)+"/confirm", nil).Want(200).Has(`"standing":"counted"`)
		w.wantResult(0, 1)
		w.wantOwnerFirst(true)
	})
}

func TestTakingBackAnOwnersPaperRestoresTheTenantsAnswerToAPoll(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		tenant := w.bind("tenant", w.home(0), "tenant")
		w.castAs(tenant, 0, "abstain").Want(200)
		accepted := w.arrive(1, byTenant).choose("agree")
		w.decide("accept", "accepted", accepted)
		for home := range 2 {
			w.typePaper(home, "oppose", nil).Want(200)
			w.retract(w.second, home).Want(200)
		}
		w.Get(tenant, "/api/v1/motions/"+w.poll).Has(`"choice":"abstain"`)
		w.castAs(tenant, 0, "agree").Want(200)
		accepted.wantState("accepted")
		w.wantResult(2, 0)
	})
}

func TestTakingBackASurveysPaperRestoresTheAnswerThatItReplaced(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		doors := surveyDoors{w, w.survey("变迁里", nil)}
		results := staffAPI + "surveys/" + doors.id + "/results"
		tenant := w.bind("tenant", w.home(0), "tenant")
		w.Put(tenant, "/api/v1/surveys/"+doors.id+"/response",
			answersOf(w.home(0), object{"s": "satisfied", "t": "灯亮了"})).Want(200)
		accepted := w.arrive(1, byTenant).fill(doors.id, object{"s": "satisfied"})
		w.decide("accept", "accepted", accepted)
		scan := w.paperPicture(t)
		doors.enter(2, "satisfied", object{"scan_file_ids": []string{scan}}).Want(200)
		wrongScan := w.paperPicture(t)
		doors.enter(2, "dissatisfied", object{"scan_file_ids": []string{wrongScan}}).Want(200)
		for home := range 3 {
			doors.enter(home, "dissatisfied", nil).Want(200)
			doors.enter(home, "dissatisfied", nil).Want(200) // a repeat is no further step
		}
		accepted.wantState("not_counted")
		w.Get(w.clerk, results).Has(`"channels":{"door":3}`)
		w.Get(tenant, "/api/v1/me/data").Has("灯亮了")

		for home := range 3 {
			doors.takeBack(home, nil)
			doors.want(home, "satisfied")
		}
		w.Get(w.clerk, results).Has(`"channels":{"accepted":1,"door":1,"mini_program":1}`)
		w.Get(tenant, "/api/v1/surveys/"+doors.id).Has("灯亮了")
		accepted.wantState("accepted")
		w.Get(w.clerk, doors.path(2)).Has(scan).Lacks(wrongScan)
		doors.takeBack(2, nil)
		w.Get(w.clerk, doors.path(2)).Want(404)
	})
}

func TestAnOwnersLatePaperReplacesATenantsAnswerToASurvey(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		doors := surveyDoors{w, w.survey("变迁里", nil)}
		doors.enter(0, "satisfied", byTenant).Want(200)
		w.Post(w.clerk, staffAPI+"surveys/"+doors.id+"/close", object{"reason": "答完了"}).Want(200)
		late := object{"late": true}
		doors.enter(0, "fairly", object{"late": true, "relation": "family"}).Code(409, "survey_not_open")
		doors.enter(0, "dissatisfied", late).Want(200)
		doors.want(0, "dissatisfied")
		doors.takeBack(0, late)
		doors.want(0, "satisfied")
	})
}
