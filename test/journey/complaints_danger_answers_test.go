package journey

import (
	"bufio"
	"net"
	"net/http"
	"strings"
	"testing"

	"gongdi/api/apitest"
)

const (
	trappedInLift = "电梯里有老人被困住了"
	oldLiftStory  = "物业乱收费，公共收益从不公示，保安也不管事，要求更换物业。去年还有业主被困电梯。"
)

func TestADangerIsFiledFirstAndNoAnswerAboutThePresentLowersIt(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(_ *testing.T, d dangerDesk) {
		community := d.openCommunity()
		for _, c := range []struct{ text, kind, answer, question, label string }{
			{"楼道里有很重的煤气味", "gas", "no", "现在还闻得到煤气味吗？", "闻不到"},
			{trappedInLift, "lift", "no", "现在还有人困在电梯里吗？", "没有人"},
			{"阳台瓷砖往下掉，砸到车", "falling", "unsure", "现在还有要掉、要倒的吗？", "说不准"},
			{"大门口的井盖不见了，井有一人多深", "shaft", "yes", "现在口子还敞着吗？", "还敞着"},
			{"小孩掉进化粪池了", "injury", "yes", "现在还有人等着救吗？", "还有人"},
		} {
			filed := d.Post(d.resident, ownCasesPath, object{"text": c.text, "estate_id": d.estates["临江花园"]}).Want(201)
			id := filed.Text("id")
			filed.Has(c.question)
			filed.Has(`"120"`)
			d.Get(community, staffAPI+"inbox").Want(200).Has("险情：诉求 " + filed.Text("number"))
			wantCase(d.answerDanger(id, c.answer), "danger_question", nil)
			d.wantTerm(id, c.kind, d.twoHoursAfter(id, "filed_at"))
			d.read(id).Has(c.question + "答：" + c.label)
		}
		d.addMessage(d.report("路灯坏了"), object{"danger_answer": "no"}).Code(409, "step_not_allowed")
	})
}

func TestAReportIsFiledAlthoughItsSenderHangsUp(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		request, err := http.NewRequest(http.MethodPost, d.URL+ownCasesPath, strings.NewReader(`{"text":"`+gasLeak+`"}`))
		apitest.Check(t, err)
		request.Header.Set("Authorization", "Bearer "+d.resident)
		request.Header.Set("Content-Type", "application/json")
		request.Header.Set("Idempotency-Key", "closed-app-0001")
		line, err := net.Dial("tcp", request.URL.Host)
		apitest.Check(t, err)
		defer line.Close()
		apitest.Check(t, request.Write(line))
		apitest.Check(t, line.(*net.TCPConn).CloseWrite()) // the server takes this for a disconnect
		_, err = http.ReadResponse(bufio.NewReader(line), request)
		apitest.Check(t, err)
		wantCase(d.Get(d.clerk, staffAPI+"complaints?list=danger"), "total", 1.0)
	})
}

func TestAPastDangerBecomesSuspectedAndKeepsItsNumbers(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(_ *testing.T, d dangerDesk) {
		denied := d.report(oldLiftStory, "no_danger", true)
		wantCase(d.read(denied), "category", "property_service", "suspected_danger", "lift")

		id := d.report(oldLiftStory)
		d.readOwn(id).Has("是以前的事，已经没事了")
		d.answerDanger(id, "past").Has(`"119"`).Lacks("danger_question")
		wantCase(d.read(id), "category", "property_service", "suspected_danger", "lift", "robot_note", nil)
		d.wantTerm(id, "", d.read(denied).Text("due_at"))
		d.Get(d.clerk, staffAPI+"inbox").Want(200).Has("改为疑似险情")
		wantCase(d.answerDanger(id, "yes"), "danger", "lift")

		added := d.report("路灯坏了")
		d.addMessage(added, object{"text": trappedInLift}).Has(`"past"`)
		wantCase(d.answerDanger(added, "past"), "danger", nil, "suspected_danger", "lift")
	})
}

func TestAGraveOrConfirmedDangerIsNeverLowered(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		neighbour := d.joinAs("neighbour")
		ids := map[string]string{
			"gas": d.report(gasLeak), "fire": d.report("三楼着火了"), "injury": d.report("小孩掉进化粪池了"),
			"an injury beside a lift": d.report(trappedInLift + "，老人晕倒了"),
			"marked by the reporter":  d.report(trappedInLift, "danger", "injury"),
		}
		for name, confirm := range map[string]func(id string){
			"accepted":        func(id string) { d.steps(d.clerk, id, "accept") },
			"marked by staff": func(id string) { d.act(id, "mark-danger", "danger", "lift").Want(200) },
			"marked by a neighbour": func(id string) {
				d.Post(neighbour, ownCasesPath+"/"+id+"/me-too", object{"danger": "lift"}).Want(200)
			},
			"marked in an addition": func(id string) { d.addMessage(id, word("danger", "injury")).Want(201) },
			"answered with yes":     func(id string) { d.answerDanger(id, "yes") },
			"host of a merge":       func(id string) { d.act(d.reportAs(neighbour, trappedInLift), "merge", "into", id).Want(200) },
			"gas between two lifts": func(id string) {
				d.addMessage(id, object{"text": gasLeak}).Want(201)
				d.addMessage(id, object{"text": trappedInLift}).Want(201)
			},
		} {
			ids[name] = d.report(trappedInLift)
			confirm(ids[name])
		}
		late := d.report("路灯坏了")
		d.steps(d.clerk, late, "accept")
		d.addMessage(late, object{"text": trappedInLift}).Want(201)
		ids["added after the acceptance"] = late
		for name, id := range ids {
			d.readOwn(id).Has(id).Lacks(`"past"`)
			if d.answerDanger(id, "past").At("danger") == nil {
				t.Errorf("%s: the danger was lowered", name)
			}
		}
	})
}
