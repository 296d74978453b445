package journey

import (
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

// TestAStepIsDoneWhenItsGatesAreMet walks a lift's steps as far as the permit.
func TestAStepIsDoneWhenItsGatesAreMet(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		m := moneyOf(open(t, h), "供电局家属院")
		steps := lifts + "/" + m.plan + "/steps"
		done := func(more map[string]any) map[string]any {
			body := map[string]any{"done_on": h.Now().In(time.FixedZone("", 8*3600)).Format(time.DateOnly)}
			for k, v := range more {
				body[k] = v
			}
			return body
		}
		paper := func() map[string]any { return done(map[string]any{"file_ids": []string{m.paperPicture(t)}}) }
		refused := func(step, why string) {
			t.Helper()
			if got := m.Put(m.clerk, steps+"/"+step, done(nil)).Code(409, "gate_unmet"); !strings.Contains(string(got.Raw),
				why) {
				t.Errorf("%s: %s", step, got.Raw)
			}
		}
		if list := m.readLiftPart(m.plan, "steps"); list.Number("total") != 15 ||
			list.Text("items", 0, "status") != "waiting" {
			t.Errorf("%s", list.Raw)
		}
		m.Put(m.clerk, steps+"/none", done(nil)).Code(404, "not_found")
		m.Put(m.clerk, steps+"/intents", map[string]any{"done_on": "2090-01-01"}).Code(422, "invalid_request")
		m.Put(m.clerk, steps+"/intents", map[string]any{"begun_on": "2090-01-01"}).Code(422, "invalid_request")
		m.Put(m.clerk, steps+"/intents", done(nil)).Want(200)
		m.Put(m.clerk, steps+"/scheme", map[string]any{"begun_on": "2026-01-01"}).Want(200)
		scheme := m.Put(m.clerk, steps+"/scheme", paper()).Want(200)
		m.Get(m.clerk, steps+"/scheme/files/"+scheme.Text("items", 1, "file_ids", 0)).Want(200)
		refused("vote", "尚未对现行版本发起业主表决")
		m.ballot(m.owners, "agree", func(vote apitest.Answer) {
			m.Put(m.clerk, lifts+"/"+m.plan+"/motion", map[string]any{"motion_id": vote.Text("id")}).Want(204)
			refused("vote", "尚无结果")
		})
		m.Put(m.clerk, steps+"/vote", done(nil)).Want(200)
		refused("agreement", "户出资户没有签署")
		for i := range m.homes {
			m.Put(m.owners[i], "/api/v1/lift-plans/"+m.plan+"/agreement/"+m.home(i),
				map[string]any{"agreement_version": 1, "accept": true}).Want(200)
		}
		m.Put(m.clerk, steps+"/agreement", done(nil)).Want(200)
		refused("publicity", "尚未公示")
		notice := m.publicity("供电局家属院", map[string]any{"subject": "lift_scheme", "publicity_days": 10,
			"about": map[string]any{"type": "lift_plan", "id": m.plan, "version": 1}})
		refused("publicity", "尚未结束")
		m.Post(m.owners[0], "/api/v1/notices/"+notice+"/objections", map[string]any{"text": "挡住一楼采光"}).Want(201)
		h.Wait(14 * 24 * time.Hour)
		m.clerk = h.Staff("street", apitest.Street)
		m.Put(m.clerk, steps+"/publicity", done(nil)).Want(200)
		refused("objections", "1 件书面异议")
		h.Lifts.ObjectionsPass = true
		m.Put(m.clerk, steps+"/objections", done(nil)).Want(200)
		refused("permit", "“方案评估”尚未办结")
		refused("assessment", "尚未上传")
		m.Put(m.clerk, steps+"/assessment", paper()).Want(200)
		m.correctRecord("lift-plans/"+m.plan, object{"assessment": ""}).Want(422)
	})
}

// wantDoneSteps checks which of a lift's official steps are done.
func (l *liftAccount) wantDoneSteps(want string) apitest.Answer {
	l.T.Helper()
	steps := l.readLiftPart(l.plan, "steps")
	var done []string
	for i := range steps.Items("items") {
		if steps.Text("items", i, "status") == "done" {
			done = append(done, steps.Text("items", i, "step"))
		}
	}
	if got := strings.Join(done, " "); got != want {
		l.T.Fatalf("done are %q, want %q", got, want)
	}
	return steps
}

func (l *liftAccount) finishStep(step string) apitest.Answer {
	return l.Put(l.clerk, l.at("/steps/"+step), fields{"done_on": today(l.App), "file_ids": []string{l.paperPicture(l.T)}})
}

func TestTheRecordsCompleteALiftsEarlySteps(t *testing.T) {
	eachSixHomes(t, func(t *testing.T, l *liftAccount) {
		signedOn := today(l.App)
		l.pay(sixOf(50_000)...)
		l.wantDoneSteps("scheme vote agreement")
		notice := l.publicise()
		objection := l.Post(l.owners[0], "/api/v1/notices/"+notice+"/objections", fields{"text": "挡住采光"}).Want(201).Text("id")
		l.passPublicity()
		l.wantDoneSteps("scheme vote agreement publicity")
		l.finishStep("assessment").Code(409, "gate_unmet")
		for _, status := range []string{"accepted", "settled"} {
			l.Post(l.clerk, staffAPI+"notices/"+notice+"/objections/"+objection+"/steps", fields{"status": status, "words": "改用玻璃井道"}).Want(200)
		}
		file := l.paperPicture(t)
		l.Put(l.clerk, l.at("/steps/agreement"), fields{"note": "原件在社区", "file_ids": []string{file}}).Want(200)
		steps := l.wantDoneSteps("scheme vote agreement publicity objections").Has("原件在社区", file)
		if steps.Text("items", 3, "done_on") != signedOn || steps.Text("items", 5, "done_on") != today(l.App) ||
			steps.At("items", 3, "automatic") != true || steps.At("items", 6, "automatic") != false ||
			steps.Text("items", 6, "stage") != "approval" || steps.Text("items", 12, "stage") != "acceptance" {
			t.Errorf("%s", steps.Raw)
		}
		l.Get(l.clerk, l.at("/way")).Has("登记“方案评估”")
		l.finishStep("assessment").Want(200)
	})
}

func TestNoStepIsDoneOnADeniedSignature(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		for _, ruling := range []string{"stands", "struck"} {
			l := newSignedWithPaper(h)
			l.recordOutside("publicity")
			l.finishStep("agreement").Want(200)
			l.finishStep("assessment").Want(200)
			doubt := l.denyEntry(l.owners[5], l.home(5), l.plan).Want(201).Text("id")
			l.wantDoneSteps("scheme vote publicity objections assessment")
			l.finishStep("agreement").Code(409, "gate_unmet").Has("601 的签字被否认")
			l.finishStep("permit").Code(409, "gate_unmet").Has("601 的签字被否认")
			l.Get(l.clerk, l.at("/way")).Has(`"wait_denial"`, `"denied_signatures"`)
			l.Get(l.owners[0], "/api/v1/lift-plans/"+l.plan+"/my-share").Has("有签字还在核实")

			l.ruleOnDenial(doubt, ruling)
			if ruling == "struck" {
				l.wantDoneSteps("scheme vote publicity objections assessment")
				l.finishStep("permit").Code(409, "gate_unmet")
				l.trySigning(l.plan, 5, 1).Want(200)
			}
			l.wantDoneSteps("scheme vote agreement publicity objections assessment")
			l.finishStep("permit").Want(200)
		}
	})
}

// ruleOnDenial has staff who neither entered nor checked the paper decide on its denial.
func (l *liftAccount) ruleOnDenial(doubt, outcome string) {
	l.T.Helper()
	if l.decideDoubt(l.Staff(model.RoleStreet, apitest.Street), doubt, outcome).Status == 202 {
		l.decideDoubt(l.Staff(model.RoleStreet, apitest.Street), doubt, outcome).Want(200)
	}
}

func TestASettledLiftIsCompleteOnlyWithItsInspection(t *testing.T) {
	eachSixHomes(t, func(t *testing.T, l *liftAccount) {
		wantName := func(name string) {
			t.Helper()
			l.Get(l.clerk, l.at("/way")).Has(`"stage":"done"`, `"stage_name":"`+name+`"`)
			l.Get(l.clerk, boardPath+"/lifts").Has(`"stage_name":"` + name + `"`)
			l.Get(l.clerk, staffAPI+"estates/"+l.estates["结算1号院"]+"/page").Has(`"stage_name":"` + name + `"`)
			l.Get(l.owners[0], "/api/v1/lift-plans/"+l.plan+"/my-share").Has(`"name":"` + name + `"`)
		}
		l.pay(sixOf(50_000)...)
		l.spend("cash", 300_000)
		l.settle(0)
		wantName("已结算")
		l.recordOutside("publicity")
		for _, step := range model.Steps[6:13] {
			l.finishStep(string(step.Code)).Want(200)
		}
		wantName("已完成")
	})
}
