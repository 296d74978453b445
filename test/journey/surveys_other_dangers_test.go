package journey

import (
	"fmt"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

const (
	pollGas  = "楼道里有煤气味"
	pollFire = "电表箱着火了"
)

// eachPollDesk runs a test on a poll whose questionnaire has a grade, two open texts and a sensitive one.
func eachPollDesk(t *testing.T, test func(t *testing.T, d *remarkDesk)) {
	eachRemarkDesk(t, func(t *testing.T, d *remarkDesk) {
		questions := append([]object{{"code": "why", "type": "text", "label": "理由"}}, remarkQuestions...)
		d.poll = d.Post(d.clerk, staffAPI+"motions", d.motionFor("变迁里", nil)).Want(201).Text("id")
		draft := d.surveyFor("变迁里", object{"motion_id": d.poll, "questions": questions})
		d.id = d.Post(d.clerk, staffAPI+"surveys", draft).Want(201).Text("id")
		d.Post(d.clerk, staffAPI+"motions/"+d.poll+"/publish", nil).Want(200)
		test(t, d)
	})
}

func opposeWith(words string) object {
	return object{"choice": "oppose", "answers": object{"why": "我反对改造", "s": "very_dissatisfied", "t": words}}
}

func (d *remarkDesk) castWith(token string, home int, words string) {
	d.t.Helper()
	d.Put(token, "/api/v1/"+d.ballotOf(d.poll, home), opposeWith(words)).Want(200)
}

func TestADangerInAPollsQuestionnaireIsATaskWithoutTheChoice(t *testing.T) {
	t.Parallel()
	eachPollDesk(t, func(t *testing.T, d *remarkDesk) {
		owner := d.bind("owner", d.home(3), "owner")
		d.castWith(owner, 3, "想加个扶手")
		d.wantDangerTasks("0")
		d.list().Has(`"total":0`)

		d.castWith(owner, 3, pollGas)
		d.castWith(owner, 3, "没有了") // The words stay a task when her ballot is replaced.
		d.typePaper(0, "oppose", opposeWith(pollFire)).Want(200)
		d.arrive(1, nil).send(withFields(opposeWith(pollGas), object{"motion_id": d.poll})).Want(200)
		d.wantDangerTasks("3")
		d.Get(d.community, staffAPI+"todo/summary").Has(`"survey_dangers":3,"survey_id":"` + d.id)
		list := d.list().Lacks("oppose", "反对", "不满意", "grade", "erased")
		wantText(t, "doors", columnOfItems(list, "label"), "[1栋1单元201 1栋1单元301 1栋1单元501]")
		wantText(t, "words", columnOfItems(list, "words"), fmt.Sprintf("[[%s] [%s] [%[2]s]]", pollFire, pollGas))

		id := d.makeCase(3)
		wantText(t, "the second case", d.makeCase(3), id)
		d.Get(owner, "/api/v1/complaints/"+id).Want(200).Has(pollGas, `"danger":"gas"`).Lacks("反对")
		d.castWith(owner, 3, pollGas)
		d.wantDangerTasks("2")

		d.post(d.community, 0, object{"outcome": "no_danger"}).Want(403)
		d.post(d.clerk, 0, object{"outcome": "no_danger"}).Want(200)
		d.makeCase(1)
		d.wantDangerTasks("0")
	})
}

func TestHerOwnReportEndsTheTaskFromAPoll(t *testing.T) {
	t.Parallel()
	eachPollDesk(t, func(_ *testing.T, d *remarkDesk) {
		owner := d.bind("owner", d.home(3), "owner")
		d.castWith(owner, 3, pollGas)
		d.castWith(owner, 3, "没有了")
		applicant := d.arrive(1, nil)
		applicant.send(withFields(opposeWith(pollFire), object{"motion_id": d.poll})).Want(200)
		d.wantDangerTasks("2")
		d.report(owner, pollGas)
		d.wantDangerTasks("1")
		d.report(applicant.token, pollFire)
		d.decide("accept", "accepted", applicant)
		d.wantDangerTasks("0")
	})
}

func TestTheUpgradeRaisesTheDangersOfARunningPoll(t *testing.T) {
	t.Parallel()
	eachPollDesk(t, func(t *testing.T, d *remarkDesk) {
		d.typePaper(0, "oppose", opposeWith(pollFire)).Want(200)
		d.typePaper(1, "oppose", opposeWith(pollGas)).Want(200)
		d.makeCase(1)
		d.exec("UPDATE survey_homes SET danger_at = NULL")
		for range 2 {
			apitest.Check(t, d.Surveys.BackfillPollDangers(t.Context()))
			d.wantDangerTasks("1")
		}
	})
}

// askAnonymously opens an anonymous survey with a paper for each text, and a phone answer that names a danger.
func (d *remarkDesk) askAnonymously(papers ...string) {
	d.id = d.survey("变迁里", object{"anonymous": true, "questions": remarkQuestions})
	for _, words := range papers {
		d.addPaper(d.id, object{"s": "very_dissatisfied", "t": words}).Want(201)
	}
	d.write(d.bind("owner", d.home(3), "owner"), "电梯困人了")
}

func (d *remarkDesk) decideAnonymous(token, outcome, digest string) apitest.Answer {
	return d.Post(token, staffAPI+"surveys/"+d.id+"/remarks/-", object{"outcome": outcome, "digest": digest})
}

func TestAnonymousDangersThatCountAreTasksAfterTheCounting(t *testing.T) {
	t.Parallel()
	eachRemarkDesk(t, func(t *testing.T, d *remarkDesk) {
		d.askAnonymously(pollGas, pollGas, pollFire, "想加个扶手", "很好")
		d.Wait(25 * time.Hour)
		d.logStaffIn()
		d.community = d.Staff(model.RoleCommunity, d.column("SELECT area_code FROM surveys WHERE id = ?", d.id)[0])
		apitest.Check(t, d.Surveys.RaiseAnonymousDangers(t.Context()))
		d.wantDangerTasks("0")
		d.list().Has(`"total":0`)

		d.Post(d.clerk, staffAPI+"surveys/"+d.id+"/close", nil).Want(200)
		d.wantDangerTasks("2")
		// The one phone answer does not count.
		list := d.list().Has(`"total":2`, `"property_id":""`).Lacks("电梯", "扶手", "单元", "不满意")
		gas := list.Text("items", 0, "digest")
		fire := list.Text("items", 1, "digest")
		d.decideAnonymous(d.clerk, "case", "").Code(422, "invalid_request")
		d.decideAnonymous(d.clerk, "case", "other").Code(409, "no_such_remark")
		id := d.decideAnonymous(d.community, "case", gas).Want(200).Text("complaint_id")
		d.decideAnonymous(d.community, "case", gas).Want(200).Has(id)
		d.Get(d.clerk, staffAPI+"complaints/"+id).Want(200).Has(pollGas, `"danger":"gas"`, d.estates["变迁里"])
		if d.count("SELECT COUNT(*) FROM complaints WHERE resident_id = '' AND visit_home_id = ''") != 1 {
			t.Error("want one case without a reporter or a home")
		}
		d.wantDangerTasks("1")

		d.decideAnonymous(d.community, "no_danger", fire).Want(403)
		d.decideAnonymous(d.clerk, "no_danger", fire).Want(200)
		apitest.Check(t, d.Surveys.RaiseAnonymousDangers(t.Context()))
		d.wantDangerTasks("0")

		// A task whose words a later rule no longer takes for a danger can still be ended.
		d.exec("UPDATE survey_remarks SET id = 'earlier', danger_at = ? WHERE id = ?", d.Now().Add(-time.Minute), fire)
		d.wantDangerTasks("1")
		d.decideAnonymous(d.clerk, "no_danger", d.list().Text("erased_dangers", 0, "digest")).Want(200)
		d.wantDangerTasks("0")
	})
}

func TestAnAnonymousSurveyThatEndsByTheClockRaisesItsDangersIfFiveCount(t *testing.T) {
	t.Parallel()
	for want, papers := range map[string][]string{"0": {pollGas, "好", "好", "好"}, "1": {pollGas, "好", "好", "好", "好"}} {
		t.Run(want, func(t *testing.T) {
			eachRemarkDesk(t, func(t *testing.T, d *remarkDesk) {
				d.askAnonymously(papers...)
				d.Wait((model.LateAnswerDays + 2) * 24 * time.Hour)
				d.logStaffIn()
				for range 2 {
					apitest.Check(t, d.Surveys.RaiseAnonymousDangers(t.Context()))
					d.wantDangerTasks(want)
				}
			})
		})
	}
}
