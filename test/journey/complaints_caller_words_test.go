package journey

import (
	"testing"

	"gongdi/api/apitest"
)

func TestACallerWhoRefusesCallsIsNotRungByTheDepartment(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		const number = "19900000881"
		const heading = "编号,诉求内容,联系电话,备注,是否同意部门联系"
		table := textTable(heading + "|W1,下水道堵了。市民不愿接部门的电话," + number + ",,|W2,下水道堵了," + number + ",请勿来电," +
			"|W3,下水道堵了," + number + ",,否|W4,下水道堵了，部门不接电话," + number + ",,是")
		tickets := d.Upload(d.clerk, imports, "a.csv", table).Want(201)
		wantText(t, "hidden", columnOfItems(tickets, "anonymous"), "[true true true false]")
		call := object{"kind": "complaint", "channel": "call", "phone": number, "text": "下水道堵了，她不想接部门的电话"}
		typed := d.Post(d.clerk, staffAPI+"complaints", call).Want(201).Text("id")

		again := textTable(heading + "|W4,下水道堵了，部门不接电话," + number + ",不要给我打电话,")
		later := tickets.Text("items", 3, "id")
		wantCase(d.read(later), "callable", true)
		d.Upload(d.clerk, imports, "b.csv", again).Want(201)

		water := d.Department("water", apitest.Street)
		for _, id := range []string{tickets.Text("items", 0, "id"), typed, later} {
			d.act(id, "accept").Want(200)
			d.act(id, "assign").Want(200)
			wantCase(d.read(id), "callable", false, "secret", nil)
			wantPrinted(t, d.Get(d.clerk, cases+id+"/handover.pdf"), "未向承办单位留电话")
			d.Post(water, cases+id+"/reveal", object{"reason": "核对"}).Lacks(number)
			d.Post(d.clerk, cases+id+"/reveal", object{"reason": "核对"}).Want(200).Has(number)
		}
	})
}

func TestAStoredOrLaterWishForNoCallsCounts(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		later := d.report("下水道堵了")
		stored := d.report("下水道堵了，不要给我打电话")
		d.exec("UPDATE complaints SET anonymous = FALSE")
		d.addMessage(later, word("text", "别让部门给我打电话")).Want(201)
		wantCase(d.read(later), "anonymous", true)
		wantCase(d.read(stored), "anonymous", false)
		apitest.Check(t, d.Complaints.BackfillSecrets(t.Context()))
		wantCase(d.read(stored), "anonymous", true, "secret", nil)
	})
}

func TestAnOpenShaftIsDueInTwoHoursWithNumbersOfItsOwn(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		own := object{"danger": "shaft", "label": "市政抢修", "number": "7200019"}
		d.Put(d.clerk, staffAPI+"emergency-numbers", own).Want(204)
		filed := d.Post(d.resident, ownCasesPath, object{"text": "草地上的窨井敞着口，只搭了半块木板，怕小孩掉下去"}).Want(201)
		id := filed.Text("id")
		d.wantTerm(id, "shaft", d.twoHoursAfter(id, "filed_at"))
		wantCase(filed, "category", "municipal_maintain")
		wantText(t, "the first number", filed.Text("emergency_numbers", 0, "number"), "110")
		filed.Has(`"119"`, `"120"`, "7200019")
	})
}
