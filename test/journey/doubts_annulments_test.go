package journey

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
	"gongdi/service/evidence"
)

func TestDecisionAnnulledKeepsItsSignedCount(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		e := openSmallEstate(h)
		owner := e.bind("owner", e.homes[0], "owner")
		project := projects + "/" + e.Post(e.clerk, projects, e.renewal(fields{"estate_id": e.id})).Want(201).Text("id")
		id := e.decide("agree", 12, yesNo("scheme", "改造方案"))
		path := decisionPath + id
		notice := e.publicity(smallName, fields{"subject": "result", "about": fields{"type": "motion", "id": id}})
		bundle := e.Get(e.clerk, path+"/evidence.zip").Want(200).Raw

		e.Post(e.clerk, decisionPath+e.put(smallName, nil)+"/annul", e.judgment()).Code(409, "motion_not_closed")
		for field, value := range map[string]string{"on": e.day(-1), "document": " ", "by": "neighbour"} {
			body := e.judgment()
			body[field] = value
			e.Post(e.clerk, path+"/annul", body).Want(422).Has("body." + field)
		}
		e.Post(e.clerk, path+"/annul?dry_run=true", e.judgment()).Want(200).Has("居民 1 人")
		confirm := staffAPI + "endings/" + e.Post(e.clerk, path+"/annul", e.judgment()).Want(200).Text("id") + "/confirm"
		e.Post(e.clerk, confirm, nil).Code(403, "own_ending")
		e.wantDecisionEnded(id, nil)
		ending := e.Post(e.Staff(model.RoleStreet, apitest.Street), confirm, nil).Want(200)
		e.wantDecisionEnded(id, "annulled")
		e.Post(e.clerk, path+"/annul", e.judgment()).Code(409, "motion_annulled")
		e.Get(e.clerk, project).Has("改造方案的表决已撤销")
		e.Get(owner, "/api/v1/inbox").Has("投票结果被撤销了")
		e.Get(owner, "/api/v1/notices/"+notice).Has("【表决已撤销】")
		e.Get(owner, "/api/v1/notices").Has("【表决已撤销】")
		e.Get(e.clerk, "/api/v1/staff/notices").Has("【表决已撤销】")
		e.Get(e.clerk, "/api/v1/staff/notices/"+notice).Has("【表决已撤销】")
		e.Get("", "/api/v1/public/notices/"+notice).Has("【表决已撤销】")
		public := e.Get("", "/api/v1/public/motions/"+id).Want(200)
		if public.Text("outcome") != "passed" || bytes.Contains(public.Raw, []byte("测试甲")) {
			t.Errorf("%s", public.Raw)
		}
		if !bytes.Equal(bundle, e.Get(e.clerk, path+"/evidence.zip").Want(200).Raw) {
			t.Error("the bundle changed")
		}

		opened, err := evidence.Open(bytes.NewReader(bundle), int64(len(bundle)))
		apitest.Check(t, err)
		record, err := json.Marshal(public.At("annulled"))
		apitest.Check(t, err)
		for text, want := range map[string]bool{string(record): true, "{": false,
			strings.Replace(string(record), "court", "government", 1): false} {
			if got, err := opened.CheckAnnulment([]byte(text), nil); err != nil || got.Signed != want {
				t.Errorf("%s: %v, %v", text, got, err)
			}
		}

		e.revertAnnulment(ending)
		e.wantDecisionEnded(id, nil)
		e.Get(owner, "/api/v1/inbox").Has("投票结果恢复有效了")
		if got := e.Get(e.clerk, project); got.Text("consents", "scheme_agreement", "outcome") != "passed" {
			t.Errorf("%s", got.Raw)
		}
	})
}

func TestDecisionAnnulledOpensNoFund(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		m := moneyOf(open(t, h), "供电局家属院")
		fund := "/api/v1/staff/properties/" + m.home(5) + "/maintenance-fund"
		m.Put(m.clerk, fund, fields{"balance_fen": 900000, "as_of": m.day}).Want(200)
		pledge := m.pledge(5, fields{"sources": []any{source("maintenance_fund", 100000)}}).Want(200).Text("id")
		receipts := pledges + "/" + pledge + "/receipts"
		spend := func() apitest.Answer {
			return m.Post(m.clerk, "/api/v1/staff/expenses", fields{"purpose": fields{"type": "lift", "id": m.plan},
				"source": "maintenance_fund", "amount_fen": 100, "paid_on": m.day, "reference": "S", "payee": "电梯公司", "note": "定金"})
		}
		use := m.fundVote("ordinary", "fund_use", "agree")
		m.receive(pledge, 10000, "A")
		waiting := "/api/v1/staff/receipts/" + m.Post(m.clerk, receipts, m.entry(20000, "B")).Want(201).Text("id")
		m.annulDecision(use).Has("动用维修资金 2 笔，共 300")
		m.Post(m.clerk, receipts, m.entry(1, "C")).Code(409, "fund_motion_needed")
		m.Post(m.colleague, waiting+"/check", nil).Code(409, "fund_motion_needed")
		spend().Code(409, "fund_motion_needed")
		m.fundVote("ordinary", "fund_use", "agree")
		m.Post(m.colleague, waiting+"/check", nil).Want(200)
		spend().Want(201)

		raising := m.fundVote("special", "fund_raise", "agree")
		raise := m.Post(m.clerk, fund+"/raises", m.entry(500, "R")).Want(201).Text("id")
		m.annulDecision(raising).Has("续筹维修资金 1 笔")
		m.Post(m.colleague, "/api/v1/staff/fund-raises/"+raise+"/check", nil).Code(409, "raise_motion_needed")

		var lift string
		m.ballot(m.owners, "agree", func(motion apitest.Answer) {
			lift = motion.Text("id")
			m.Put(m.clerk, lifts+"/"+m.plan+"/motion", fields{"motion_id": lift}).Want(204)
		})
		ending := m.annulDecision(lift)
		ending.Has("协议和答应的出资随表决失效")
		m.readLiftPart(m.plan, "agreement").Has(`"verdict":"annulled"`)
		m.pledge(4, nil).Code(409, "motion_not_passed")
		m.Post(m.clerk, decisionPath+lift+"/ask-again", nil).Code(409, "ask_on_plan")
		lapsed := m.status(pledge)
		if m.revertAnnulment(ending); lapsed != "lapsed" || m.status(pledge) != "part_received" {
			t.Errorf("the pledge was %s, and is %s", lapsed, m.status(pledge))
		}
		m.sound()
	})
}

func TestDecisionAnnulledInAnAssembly(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		e := openSmallEstate(h)
		held := e.hold(rankedTicks, yesNo("hire_manager", "选聘物业"), e.election("ABCDEFG", 5, 1))
		whole, hire, election := held.Text("id"), held.Text("motions", 0, "id"), held.Text("motions", 1, "id")
		company := fields{"mode": "company", "company": "甲物业", "fee_area_fen": 60, "begins_on": e.day(0)}
		e.Put(e.clerk, e.path+"/management", company).Want(200)

		e.annulDecision(hire).Has("物业服务合同")
		e.wantDecisionEnded(whole, "partly_ended")
		e.wantDecisionEnded(election, nil)
		e.Get(e.clerk, e.path+"/management").Has("甲物业", "业主表决已撤销")
		e.Put(e.clerk, e.path+"/management", company).Code(409, "manager_not_hired")

		ending := e.annulDecision(whole)
		e.wantDecisionEnded(election, "annulled")
		if page := e.page(); page.At("elected") != nil {
			t.Errorf("an annulled election elects: %s", page.Raw)
		}
		e.revertAnnulment(ending)
		e.wantDecisionEnded(hire, "annulled")
		e.form(nil).Want(201)
		e.annulDecision(election).Has("这次选举")
	})
}

func TestDecisionReplacedOnlyByOneThatPasses(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		e := openSmallEstate(h)
		old := e.decide("agree", 12, fields{"kind": "special", "title": "改建车棚"})
		repeal := fields{"kind": "special", "title": "不再改建", "text": "不再改建车棚。", "replaces": old}
		failed := e.decide("oppose", 12, repeal)
		e.wantDecisionEnded(old, nil)
		for _, wrong := range []fields{{"kind": "ordinary"}, {"kind": "willingness"}, {"replaces": failed},
			{"replaces": "none"}, {"scope": fields{"type": "unit", "id": e.stairwell(smallName).unit}}} {
			body := e.motionFor(smallName, repeal)
			maps.Copy(body, wrong)
			e.Post(e.clerk, "/api/v1/staff/motions", body).Want(422).Has("body.replaces")
		}
		offered := e.Get(e.clerk, fmt.Sprintf("/api/v1/staff/replaceable-motions?estate_id=%s&scope_id=%[1]s", e.id))
		again := e.Post(e.clerk, decisionPath+old+"/ask-again", nil).Want(201)
		if offered.Number("total") != 1 || offered.Text("items", 0, "id") != old || again.Text("replaces") != old {
			t.Errorf("%s\n%s", offered.Raw, again.Raw)
		}

		passed := e.hold("A", repeal).Text("motions", 0, "id")
		e.wantDecisionEnded(old, "replaced")
		for _, id := range []string{failed, passed} {
			ballot := e.Get("", "/api/v1/public/motions/"+id).Want(200)
			if strings.Count(ballot.Text("summary")+ballot.Text("text"), "的决定“改建车棚”") != 2 {
				t.Errorf("%s", ballot.Raw)
			}
		}
		e.Post(e.clerk, decisionPath+again.Text("id")+"/publish", nil).Want(409).Has("replaces_ended")
		if got := e.Post(e.clerk, decisionPath+failed+"/copy", nil).Want(201); got.At("replaces") != nil ||
			got.Text("text") != repeal["text"] {
			t.Errorf("%s", got.Raw)
		}
		ending := e.annulDecision(passed)
		e.wantDecisionEnded(old, nil)
		e.revertAnnulment(ending)
		e.wantDecisionEnded(old, "replaced")
	})
}

func TestDecisionOfTheLatestWillingnessVoteCounts(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		e := openSmallEstate(h)
		project := projects + "/" + e.Post(e.clerk, projects, e.renewal(fields{"estate_id": e.id})).Want(201).Text("id")
		counts := func(id, outcome string) {
			t.Helper()
			got := e.Get(e.clerk, project).Want(200)
			wantAt(t, got, id, "consents", "willingness_agreement", "motion_id")
			wantAt(t, got, outcome, "consents", "willingness_agreement", "outcome")
		}
		yes := e.decide("agree", 12, nil)
		e.decide("oppose", 4, nil) // short of its quorum, and not over a third
		e.decide("oppose", 12, fields{"other_matter": true})
		counts(yes, "passed")
		no := e.decide("oppose", 8, nil)
		e.decide("agree", 12, fields{"other_matter": true})
		counts(no, "not_passed")
		e.Get(e.clerk, decisionPath+yes).Has(`"superseded_by":{"id":"` + no)
		e.qualify(smallName) // only now, or the first yes would have completed the step
		e.Post(e.clerk, project+"/steps/survey/complete", fields{}).Code(409, "gate_not_met")
		again := e.Post(e.clerk, decisionPath+no+"/ask-again", nil).Want(201).Text("id")
		e.Get(e.clerk, decisionPath+again+"/preflight").Has("supersedes_willingness")

		yes = e.decide("agree", 12, nil)
		e.Post(e.clerk, project+"/steps/survey/complete", fields{}).Want(200)
		e.annulDecision(yes).Has("请决定继续、重新表决还是终止")
		counts(no, "not_passed")
		if got := e.Get(e.clerk, project); got.Text("steps", 0, "status") != "done" ||
			fmt.Sprint(missing(got, "steps", 0)) != "[willingness]" {
			t.Errorf("%v", got.At("steps", 0))
		}
	})
}

func TestDecisionDraftMovesWithItsQuestionnaire(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		e := openSmallEstate(h)
		list := "小区,社区,楼栋,单元,房号,面积,产权人\n别处小区,别处社区,1栋,1单元,101,60,测试寅\n"
		e.estates["别处小区"] = e.Upload(e.clerk, "/api/v1/staff/roster-imports", "other.csv", []byte(list)).Want(201).
			Text("estates", 0, "id")
		former, present := e.Staff(model.RoleCommunity, apitest.Street+"001"), e.Staff(model.RoleCommunity, apitest.Street+"002")
		owner := e.bind("owner", e.homes[0], "owner")
		id := e.Post(former, "/api/v1/staff/motions", e.motionFor(smallName, nil)).Want(201).Text("id")
		path := decisionPath + id
		survey := "/api/v1/staff/surveys/" + e.Post(former, "/api/v1/staff/surveys",
			e.surveyFor(smallName, fields{"motion_id": id, "questions": wished})).Want(201).Text("id")
		e.Post(former, path+"/roll-check", fields{"until": e.Now().Add(time.Hour)}).Want(200)
		e.Post(owner, "/api/v1/motions/"+id+"/roll-reports", fields{"property_id": e.homes[0], "words": "面积不对"}).Want(201)

		e.Put(e.clerk, path, e.motionFor("别处小区", nil)).Want(200)
		e.Get(former, survey).Want(404)
		e.Get(present, survey).Want(200).Has("别处小区")
		e.Get(owner, "/api/v1/inbox").Has("不在您的小区办了")
		if got := e.Get(present, path+"/roll-reports").Want(200); len(got.Items("items")) > 0 {
			t.Errorf("%s", got.Raw)
		}
		e.Post(present, path+"/publish", nil).Want(200)
		e.Get(former, survey+"/results").Want(404)
		e.Get(present, survey+"/results").Want(200)
		e.Post(e.clerk, path+"/close", fields{"reason": "改期"}).Want(200)
		again := e.Get(present, decisionPath+e.Post(present, path+"/ask-again", nil).Want(201).Text("id"))
		e.Get(present, "/api/v1/staff/surveys/"+again.Text("survey_id")).Has("最想改造的内容", `"draft"`)

		// Another estate's owners do not decide on this stairwell's lift.
		plan := lifts + "/" + e.Post(e.clerk, lifts, e.stairwell(smallName).variant(nil)).Want(201).Text("id")
		onLift := fields{"kind": "special", "subject": "lift"}
		id = e.Post(e.clerk, "/api/v1/staff/motions", e.motionFor(smallName, onLift)).Want(201).Text("id")
		e.Put(e.clerk, plan+"/motion", fields{"motion_id": id}).Want(204)
		e.Put(e.clerk, decisionPath+id, e.motionFor(smallName, onLift)).Has("version_sm3")
		if got := e.Put(e.clerk, decisionPath+id, e.motionFor("别处小区", onLift)).Want(200); got.At("version_sm3") != nil {
			t.Errorf("%s", got.Raw)
		}
		wantAt(t, e.Get(e.clerk, plan+"/page").Want(200), "none", "agreement", "verdict")
	})
}
