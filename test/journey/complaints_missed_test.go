package journey

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
)

// passDeadline lets a case become overdue by a minute, and returns its deadline.
func (d dangerDesk) passDeadline(id string) string {
	d.T.Helper()
	due := d.read(id).Text("due_at")
	at, err := time.Parse(time.RFC3339, due)
	apitest.Check(d.T, err)
	d.pass(at.Sub(d.Now()) + time.Minute)
	return due
}

func TestNoStepMakesAnOverdueCaseOnTime(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		const slow = "greening"
		d.exec("UPDATE complaint_categories SET resolve_days = 30 WHERE code = ?", slow)
		taken := []string{"accept", "assign", "take"}
		extend := func(id string) { d.steps(d.clerk, id, "extend", "decide-extension") }
		for i, c := range []struct {
			name, text string
			before     []string
			step       func(id string)
		}{
			{"accepting with a category", "路灯不亮", nil, func(id string) { d.act(id, "accept", "category", slow).Want(200) }},
			{"assigning with a category", "路灯不亮", taken[:1], func(id string) {
				d.act(id, "assign", "category", slow).Want(200)
			}},
			{"an extension", "路灯不亮", taken, extend},
			{"a danger's extension", gasLeak, taken, extend},
			{"lifting a danger, and extending", gasLeak, taken, func(id string) {
				d.act(id, "lift-danger").Want(200).Has("仍算超期")
				extend(id)
			}},
			{"marking a danger and lifting it", "路灯不亮", nil, func(id string) {
				d.act(id, "accept", "danger", "gas", "category", slow).Want(200)
				d.steps(d.clerk, id, "lift-danger")
			}},
			{"the reporter's lowering", "电梯里困住人了", nil, func(id string) { d.answerDanger(id, "past").Has("仍算超期") }},
			{"withdrawing a direct answer with a category", "路灯不亮", nil, func(id string) {
				d.act(id, "answer", "direct", true, "category", slow).Want(200)
				d.steps(d.clerk, id, "withdraw-answer")
			}},
		} {
			id := d.report(c.text)
			d.steps(d.clerk, id, c.before...)
			due := d.passDeadline(id)
			c.step(id)
			for _, shown := range []apitest.Answer{d.read(id), d.readOwn(id)} {
				if shown.Text("due_at") != due || shown.At("overdue") != true {
					t.Errorf("%s moves the deadline %s: %s", c.name, due, shown.Raw)
				}
			}
			d.Get(d.clerk, staffAPI+"complaints?list=overdue").Has(id)
			if d.read(id).Text("status") == "assigned" {
				d.steps(d.clerk, id, "take")
			}
			d.act(id, "answer", "direct", c.before == nil).Want(200)
			d.wantCaseFigures("late", i+1, "in_time", 0, "open", 0)
		}
	})
}

func TestAnExtensionCountsIfItWasAskedInTime(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(_ *testing.T, d dangerDesk) {
		prompt := d.report("路灯不亮")
		late := d.report("路灯不亮")
		endangered := d.report("路灯不亮")
		d.steps(d.clerk, prompt, "accept", "assign", "take", "extend")
		d.steps(d.clerk, late, "accept", "assign", "take")
		d.steps(d.clerk, endangered, "accept", "assign", "take", "extend")
		d.pass(time.Minute)
		d.steps(d.clerk, endangered, "mark-danger")
		d.passDeadline(endangered)
		wantCase(d.act(endangered, "decide-extension").Want(200), "overdue", true)

		d.passDeadline(late)
		wantCase(d.act(prompt, "decide-extension").Want(200), "overdue", false)
		d.steps(d.clerk, late, "extend")
		wantCase(d.act(late, "decide-extension", "working_days", 2).Want(200), "overdue", true)
		d.Get(d.resident, "/api/v1/inbox").Has("要晚几天答复", "再办2个工作日", "仍算超期")
	})
}

func TestAMissedDeadlineFollowsASplitAndLeavesWithAMerge(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(_ *testing.T, d dangerDesk) {
		d.exec("UPDATE complaint_categories SET resolve_days = 30 WHERE code = 'greening'")
		split := func(id string) apitest.Answer {
			return d.act(id, "split", "text", "树枝挡光", "category", "greening").Want(201)
		}
		host := d.report("路灯不亮，树枝挡光")
		own := d.read(host).Text("due_at")
		gas := d.report(gasLeak)
		d.act(gas, "merge", "into", host).Want(200)
		d.passDeadline(host)
		wantCase(split(host), "overdue", false) // Only the danger is late.
		wantCase(d.act(host, "lift-danger").Want(200), "overdue", true)
		wantCase(d.act(gas, "unmerge").Want(200), "overdue", true)
		wantCase(d.read(host), "due_at", own, "overdue", false)

		d.passDeadline(host)
		second := split(host)
		wantCase(second, "due_at", own, "overdue", true)
		wantCase(d.act(second.Text("id"), "accept", "category", "other").Want(200), "due_at", own)
	})
}

func TestTheWorkbookGivesAMergedCaseItsMainCasesAnswerAndLateness(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		call := func(more ...any) string {
			return d.Post(d.clerk, staffAPI+"complaints", word(append(more, "channel", "call")...)).Want(201).Text("id")
		}
		ticket := call("text", "路灯不亮", "name", "周试兰", "anonymous", true)
		d.exec("UPDATE complaints SET ticket = 'BJ-7', came_by = 'hotline_12345' WHERE id = ?", ticket)
		middle := call("text", "路灯坏了")
		main := d.report("路面破损")
		d.act(ticket, "merge", "into", middle).Want(200)
		d.act(middle, "merge", "into", main).Want(200)
		d.steps(d.clerk, main, "accept", "assign", "take")
		number := d.read(main).Text("number")
		wantRow := func(answer, lateness, status string) {
			t.Helper()
			rows := table(t, d.Get(d.clerk, staffAPI+"complaints.xlsx").Want(200).Raw, "诉求件")
			row := rows[slices.IndexFunc(rows, func(r []string) bool { return r[0] == "BJ-7" })]
			ofMain := rows[slices.IndexFunc(rows, func(r []string) bool { return r[1] == number })]
			want := []string{ofMain[7], "已并案", ofMain[10], answer, lateness, number, status}
			got := []string{row[7], row[8], row[10], row[12], row[14], row[15], row[16]}
			if !slices.Equal(got, want) || (row[11] == "") != (answer == "") || strings.Contains(fmt.Sprint(rows), "周试兰") {
				t.Errorf("the ticket has %q, want %q, in %q", got, want, rows)
			}
		}
		wantRow("", "", "已签收")
		d.passDeadline(main)
		wantRow("", "是", "已签收")
		d.act(main, "answer", "text", "灯已修好，已告知周试兰").Want(200)
		wantRow("灯已修好，已告知××", "逾期答复", "已答复，待评价")
		d.Post(d.resident, ownCasesPath+"/"+main+"/reopen", fields{"reason": "又坏了"}).Want(200)
		wantRow("", "逾期答复", "重办")
	})
}
