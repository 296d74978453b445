package journey

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model/quantity"
)

func (d dangerDesk) summarize(token, id, line string) apitest.Answer {
	return d.Post(token, cases+id+"/summary", object{"text": line})
}

func TestASpokenCaseIsKnownByTheClerksLine(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		id := d.report("", "voice_id", d.uploadRecording())
		neighbour := d.joinAs("neighbour", id)
		byDay := "您" + d.Now().In(quantity.Shanghai).Format("1月2日") + "说的事"
		d.Get(d.resident, ownCasesPath).Has(byDay).Lacks("请听录音")
		wantCase(d.readOwn(id), "gist", byDay, "wordless", true)

		d.summarize(d.clerk, id, " ").Want(422)
		d.summarize(d.clerk, id, strings.Repeat("长", 51)).Want(422)
		d.summarize(d.clerk, d.report("路灯不亮"), "别的事").Code(409, "step_not_allowed")
		d.summarize(d.clerk, id, strings.Repeat("𠮷", 50)).Want(200)
		d.summarize(d.openCommunity(), id, "井盖松了，找19900005678").Want(200)
		d.wantCount(d.summarize(d.clerk, id, "井盖松了，找19900005678").Want(200), `"step":"summarize"`, 2)

		const marked = "井盖松了，找199****5678（工作人员记录）"
		d.Get(d.clerk, staffAPI+"complaints?q=井盖").Has(marked)
		d.Get(d.resident, ownCasesPath).Has(marked)
		d.readOwn(id).Has("井盖松了").Lacks("summarize", "𠮷", "19900005678")
		d.Get(neighbour, ownCasesPath).Want(200).Lacks("井盖", "说的事")
		d.Get(neighbour, ownCasesPath+"/"+id).Want(200).Lacks("井盖", "说的事", "wordless")
		const outward = "井盖松了，找××（工作人员记录）"
		sheet := fmt.Sprint(cells(t, d.Get(d.clerk, staffAPI+"complaints.xlsx").Want(200)))
		if !strings.Contains(sheet, outward) || strings.Contains(sheet, "请听录音") {
			t.Errorf("the workbook: %s", sheet)
		}

		photographed := d.report("", "file_ids", []string{d.uploadPhoto()})
		d.act(photographed, "merge", "into", id).Want(200)
		d.summarize(d.clerk, photographed, "井盖边上塌了").Want(200)
		d.steps(d.clerk, id, "accept", "assign")
		wantPrinted(t, d.Get(d.clerk, cases+id+"/handover.pdf"), outward, "井盖边上塌了（工作人员记录）")
		wantCase(d.summarize(d.clerk, id, gasLeak).Want(200), "danger", "gas")
	})
}

func TestTheClerksLineIsErasedWithItsCase(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		id := d.report("", "voice_id", d.uploadRecording())
		d.summarize(d.clerk, id, "井盖松了").Want(200)
		d.Get(d.resident, "/api/v1/me/data").Want(200).Has("井盖松了")
		d.act(id, "refuse", "reason", "repeated").Want(200)
		d.Privacy.Retention = 30 * 24 * time.Hour
		d.pass(40 * 24 * time.Hour)
		apitest.Check(t, d.Privacy.Erase(t.Context()))
		d.read(id).Lacks("井盖")
		d.summarize(d.clerk, id, "井盖松了").Code(409, "step_not_allowed")
	})
}
