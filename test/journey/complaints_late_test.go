package journey

import (
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model/quantity"
)

func TestALateAnswerStaysLateForWhoeverGaveIt(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		const housing = "县住房和城乡建设局"
		assign := func(id, department string) { d.act(id, "assign", "department", department).Want(200) }
		answer := func(id, department string) { d.steps(d.Department(department, apitest.Street), id, "take", "answer") }
		reopen := func(id string) {
			d.Post(d.resident, ownCasesPath+"/"+id+"/reopen", fields{"reason": "又坏了"}).Want(200)
		}
		late := d.report("路面破损")
		merged := d.reportAs(d.Resident("neighbour"), "路面破损")
		d.steps(d.clerk, late, "accept")
		assign(late, "housing")
		d.act(merged, "merge", "into", late).Want(200)
		d.pass(40 * 24 * time.Hour)
		prompt := d.report("路面破损")
		d.steps(d.clerk, prompt, "accept")
		assign(prompt, "housing")
		answer(prompt, "housing")
		answer(late, "housing")
		wantStillLate := func() {
			t.Helper()
			d.wantCaseFigures("in_time", 1, "late", 2, "open", 0, "in_time_bp", 3333)
			d.wantHandlerFigures(housing, "in_time", 1, "late", 2)
		}
		wantStillLate()
		d.rateAs(d.Resident("neighbour"), merged, 1).Want(200) // which reopens her own case
		wantStillLate()
		reopen(late)
		wantStillLate()
		wantAt(t, d.read(late), false, "overdue")
		row := findRow(t, table(t, d.Get(d.clerk, boardPath+".xlsx").Want(200).Raw, "进展表"), "临江花园")
		if row[15] != "3" || row[16] != "2" {
			t.Errorf("the sheet has %s cases, %s of them open", row[15], row[16])
		}
		assign(late, "water_supply")
		answer(late, "water_supply")
		wantStillLate()

		reopen(prompt)
		d.wantCaseFigures("in_time", 0, "late", 2, "open", 1)
		d.act(late, "withdraw-answer").Want(200)
		d.act(late, "merge", "into", prompt).Want(200)
		d.wantCaseFigures("in_time", 0, "late", 2, "open", 1)
	})
}

func TestAListCountsADelayInWorkingDaysAndADangersInHours(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		wantDelay := func(item int, want string) {
			t.Helper()
			wantAt(t, d.Get(d.clerk, staffAPI+"complaints?list=overdue").Want(200), want, "items", item, "overdue_words")
		}
		d.report("电梯里困住人了")
		ordinary := d.report("路面破损")
		d.pass(2*time.Hour + time.Minute)
		wantDelay(0, "已超期")
		d.pass(3 * time.Hour)
		wantDelay(0, "超期 3 小时")

		friday := quantity.Date("2026-11-06")
		d.exec("UPDATE complaints SET due_at = ? WHERE id = ?", friday.AddDays(1).Start().Add(-time.Millisecond).UTC(), ordinary)
		for _, c := range []struct {
			days int
			want string
		}{{2, "已超期"}, {3, "超期 1 天"}, {10, "超期 6 天"}} {
			d.pass(friday.AddDays(c.days).Start().Add(9 * time.Hour).Sub(d.Now()))
			wantDelay(1, c.want)
		}
	})
}
