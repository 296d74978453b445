package journey

import (
	"slices"
	"testing"
	"time"

	"gongdi/api/apitest"
)

func (d dangerDesk) takeCall(more ...any) string {
	d.T.Helper()
	d.Wait(time.Second)
	caller := []any{"text", "路灯不亮", "name", "测试甲", "phone", "19900001234", "estate_id", d.estates["临江花园"]}
	return d.Post(d.clerk, staffAPI+"complaints", word(append(caller, more...)...)).Want(201).Text("id")
}

// wantUntold compares the cases about which somebody has to ring, in the list and in 今日待办.
func (d dangerDesk) wantUntold(token string, want ...string) {
	d.T.Helper()
	list := d.Get(token, staffAPI+"complaints?list=untold").Want(200)
	var got []string
	for i := range list.Items("items") {
		got = append(got, list.Text("items", i, "id"))
	}
	slices.Sort(got)
	slices.Sort(want)
	tasks := counted(d.Get(token, staffAPI+"todo").Want(200))["cases_untold"]
	if !slices.Equal(got, want) || int(tasks) != len(want) {
		d.T.Errorf("untold are %v, and %v in the day's work; want %v", got, tasks, want)
	}
}

func (d dangerDesk) tell(token, id string, isReached bool) apitest.Answer {
	return d.Post(token, cases+id+"/tell", object{"reached": isReached})
}

func TestACallerIsRungUnlessTheAnswerSaysThatSheWasTold(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		community := d.openCommunity()
		told := d.takeCall()
		d.tell(d.clerk, told, true).Code(409, "step_not_allowed")
		d.act(told, "answer", "direct", true, "told", true).Want(200).Has(`"step":"tell"`).Lacks("untold")
		withoutNumber := d.takeCall("phone", "")
		d.answerDirectly(d.clerk, withoutNumber).Want(200)
		answeredEarlier := d.takeCall()
		d.answerDirectly(d.clerk, answeredEarlier).Want(200)
		d.exec("UPDATE complaints SET untold_since = NULL WHERE id = ?", answeredEarlier) // as the upgrade leaves it
		d.wantUntold(d.clerk)

		untold := d.takeCall()
		answered := d.act(untold, "answer", "direct", true, "text", "灯换好了").Want(200).Lacks("19900001234")
		wantText(t, "the outcome", answered.Text("untold", 0, "outcome"), "鼓场街道办事处答复：灯换好了")
		refused := d.takeCall()
		d.act(refused, "refuse", "reason", "repeated").Want(200)
		d.wantUntold(d.clerk, untold, refused)
		d.wantUntold(community, untold, refused)
		wantPrinted(t, d.Get(d.clerk, staffAPI+"todo.pdf?estate_id="+d.estates["临江花园"]), "待电话告知本人")

		d.tell(community, untold, true).Want(200)
		d.wantCount(d.tell(d.clerk, untold, true).Want(200), `"step":"tell"`, 1)
		d.tell(d.clerk, refused, false).Want(200).Has(`"step":"unreached"`)
		d.wantUntold(d.clerk)

		d.Post(d.clerk, cases+withoutNumber+"/corrections",
			object{"reason": "补登号码", "values": object{"phone": "19900001235"}}).Want(204)
		d.wantUntold(d.clerk, withoutNumber)
		d.act(withoutNumber, "call-back", "result", "resolved").Want(200)
		d.wantUntold(d.clerk)
	})
}

func TestADepartmentsAnswerLeavesEachCallerToBeRung(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		water := d.Department("water", apitest.Street)
		d.Upload(d.clerk, imports, "a.xlsx", workbook(t, ticketHeads,
			[]any{"BJ-1", "某人", "19900001230", "求助", "下水道堵了", "3栋", "临江花园", "water_drain_works"})).Want(201)
		host := d.column("SELECT id FROM complaints WHERE ticket = 'BJ-1'")[0]
		merged := d.takeCall()
		inner := d.takeCall()
		d.act(inner, "merge", "into", merged).Want(200)
		d.act(merged, "merge", "into", host).Want(200)
		d.steps(d.clerk, host, "accept", "assign")
		d.steps(water, host, "take")
		d.Post(water, cases+host+"/answer", word("text", "已疏通", "told", true)).Want(200).Lacks("untold")
		d.wantUntold(d.clerk, host, merged, inner)
		d.wantCount(d.read(host), `"outcome"`, 3)
		d.read(inner).Has("答复：已疏通")
		d.tell(water, host, true).Want(403)
		d.tell(d.clerk, merged, true).Want(200)

		d.act(host, "withdraw-answer").Want(200)
		d.wantUntold(d.clerk)
		d.act(host, "answer", "told", true).Want(200)
		d.wantUntold(d.clerk, merged, inner)
		d.act(inner, "unmerge").Want(200)
		d.wantUntold(d.clerk, merged)
	})
}

func TestAResidentIsRungUntilAMessageHasReachedHer(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		d.answerDirectly(d.clerk, d.report("没留电话")).Want(200)
		id := d.report("路灯不亮", "contact", "phone", "phone", "19900001234", "about_community", true)
		d.answerDirectly(d.clerk, id).Want(200)
		d.wantUntold(d.clerk, id)
		community := d.openCommunity()
		d.wantUntold(community)
		d.tell(community, id, true).Want(404)
		d.Post(d.resident, "/api/v1/inbox/read", object{}).Want(204)
		d.wantUntold(d.clerk)

		d.Wait(time.Minute)
		d.Post(d.resident, ownCasesPath+"/"+id+"/reopen", object{"reason": "没修好"}).Want(200)
		d.steps(d.clerk, id, "take", "answer")
		d.wantUntold(d.clerk, id)
		d.exec("UPDATE resident_tidings SET push_state = 'sent' WHERE about_id = ?", id)
		d.wantUntold(d.clerk)
	})
}
