package journey

import (
	"slices"
	"testing"
	"time"

	"gongdi/model/rule/complaint"
)

// storeAsReleased empties the columns that 0.2.0 did not write.
func (d dangerDesk) storeAsReleased() {
	d.exec("UPDATE complaint_joins SET origin = ''")
	d.exec("UPDATE complaints SET filed_danger = ''")
}

func TestACaseOffersExactlyTheActionsThatWork(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		d.into = d.file()
		for _, state := range complaint.States {
			id := d.reach(state)
			for _, a := range []struct {
				name, path string
				body       []any
				status     int
				isPossible bool
			}{
				{"message", "messages", nil, 201, state.Open() || state == complaint.Merged},
				{"split", "split", []any{"category", "lift"}, 201, state.Open()},
				{"unmerge", "unmerge", nil, 200, state == complaint.Merged},
				{"withdraw-answer", "withdraw-answer", nil, 200, state.HasAnswer()},
			} {
				if slices.Contains(d.read(id).Items("actions"), any(a.name)) != a.isPossible {
					t.Errorf("%s in %s: want offered %v", a.name, state, a.isPossible)
				}
				if !a.isPossible {
					a.status = 409
				}
				d.act(id, a.path, a.body...).Want(a.status)
			}
			if _, canMerge := complaint.Table[state][complaint.Merge]; canMerge {
				d.take(id, complaint.Merge)
				wantCase(d.act(id, "unmerge"), "status", string(state), "merged_into", nil)
			}
		}
	})
}

func TestUnmergingReturnsFollowersAndDeadlines(t *testing.T) {
	t.Parallel()
	check := func(t *testing.T, isReleased bool) {
		eachDangerDesk(t, func(_ *testing.T, d dangerDesk) {
			roof := d.report("屋顶漏水", "category", "other")
			d.pass(30 * 24 * time.Hour)
			lampOwner := d.Resident("lamp")
			lamp := d.reportAs(lampOwner, "路灯坏了")
			roofDue := d.read(roof).Text("due_at")
			lampDue := d.read(lamp).Text("due_at")
			follower := d.joinAs("follower", roof)
			both := d.joinAs("both", roof, lamp)
			d.pass(time.Minute)
			d.act(roof, "merge", "into", lamp).Want(200)
			if isReleased {
				d.storeAsReleased()
			}
			wantCase(d.read(lamp), "due_at", roofDue, "me_too", 3.0)
			d.read(lamp).Has(`"relation":"absorbed"`)
			d.Get(lampOwner, ownCasesPath+"/"+lamp).Has(`"related":[]`)

			d.act(roof, "unmerge", "text", " ").Want(422)
			wantCase(d.act(roof, "unmerge", "text", "屋顶是另一件事"), "due_at", roofDue, "overdue", true, "me_too", 2.0)
			wantCase(d.read(lamp), "due_at", lampDue, "me_too", 1.0)
			d.wantCaseFigures("received", 2, "late", 1, "open", 1, "unanswered", 0)
			for _, token := range []string{d.resident, follower} {
				d.Get(token, ownCasesPath+"/"+lamp).Want(404)
				d.Get(token, "/api/v1/inbox").Has("改回单独办了")
			}
			d.Get(both, ownCasesPath+"/"+lamp).Want(200)
			d.wantMessage(lampOwner, "complaint", "日子改了")
			d.Get(lampOwner, ownCasesPath+"/"+lamp).Has("恢复为").Lacks("屋顶")

			d.act(roof, "merge", "into", lamp).Want(200)
			d.steps(d.clerk, lamp, "accept", "assign", "take", "answer")
			d.act(roof, "unmerge").Want(200)
			d.wantCaseFigures("late", 1, "in_time", 1)
		})
	}
	t.Run("present rows", func(t *testing.T) { check(t, false) })
	t.Run("released rows", func(t *testing.T) { check(t, true) })
}

func TestUnmergingTakesOnlyWhatTheMergeBrought(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		extend := func(id string) { d.steps(d.clerk, id, "accept", "assign", "take", "extend", "decide-extension") }
		// Each history runs on two cases, of which one absorbs a danger first. Unmerged, it must be like its twin.
		for name, c := range map[string]struct {
			text  string
			since func(id string)
		}{
			"nothing happened":      {"路灯坏了", func(string) {}},
			"it was a danger":       {gasLeak, func(string) {}},
			"a clerk confirmed it":  {"路灯坏了", func(id string) { d.act(id, "mark-danger", "danger", "gas").Want(200) }},
			"its resident said so":  {"路灯坏了", func(id string) { d.addMessage(id, object{"text": gasLeak}).Want(201) }},
			"another danger joined": {"路灯坏了", func(id string) { d.act(d.report(gasLeak), "merge", "into", id).Want(200) }},
			"it was lifted":         {gasLeak, func(id string) { d.act(id, "lift-danger").Want(200) }},
			"it was extended":       {"路灯坏了", extend},
			"a danger was extended": {gasLeak, extend},
			"it was reopened": {"路灯坏了", func(id string) {
				for _, step := range roads[complaint.Reopened] {
					d.take(id, step)
				}
			}},
		} {
			for _, isReleased := range []bool{false, true} {
				gas := d.report(gasLeak)
				d.pass(5 * time.Minute)
				host := d.report(c.text, "category", "other")
				twin := d.report(c.text, "category", "other")
				d.act(gas, "merge", "into", host).Want(200)
				c.since(host)
				c.since(twin)
				if isReleased {
					d.storeAsReleased()
				}
				wantCase(d.act(gas, "unmerge"), "danger", "gas", "due_at", d.twoHoursAfter(gas, "filed_at"))
				got, want := d.read(host), d.read(twin)
				gotDue, _ := time.Parse(time.RFC3339, got.Text("due_at"))
				wantDue, _ := time.Parse(time.RFC3339, want.Text("due_at"))
				if got.At("danger") != want.At("danger") || gotDue.Sub(wantDue).Abs() > 2*time.Minute {
					t.Errorf("%s: %v until %s, want %v until %s", name, got.At("danger"), gotDue, want.At("danger"), wantDue)
				}
			}
		}
	})
}

func TestUnmergingFollowsAChainInEitherOrder(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(_ *testing.T, d dangerDesk) {
		for _, isInnerFirst := range []bool{true, false} {
			gas := d.report(gasLeak)
			middle := d.reportAs(d.Resident("middle"), "路灯坏了")
			last := d.reportAs(d.Resident("last"), "路灯坏了")
			due := d.read(last).Text("due_at")
			d.act(gas, "merge", "into", middle).Want(200)
			d.act(middle, "merge", "into", last).Want(200)
			order := []string{gas, middle}
			if !isInnerFirst {
				slices.Reverse(order)
			}
			for _, id := range order {
				d.act(id, "unmerge").Want(200)
				d.wantTerm(last, "", due)
				d.Get(d.resident, ownCasesPath+"/"+last).Want(404)
			}
			d.wantTerm(middle, "", due)
			wantCase(d.read(last), "me_too", 0.0, "robot_note", nil)
		}
	})
}

func TestAWithdrawnAnswerNoLongerCounts(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		id := d.report("路灯坏了", "category", "other")
		neighbour := d.joinAs("neighbour", id)
		d.steps(d.clerk, id, "accept", "assign", "take")
		due := d.act(id, "answer", "text", "屋顶补好了").Text("due_at")
		d.take(id, complaint.Rate)
		d.take(id, complaint.CallBack)
		d.wantCaseFigures("in_time", 1, "satisfied", 1)
		withdrawn := d.act(id, "withdraw-answer", "text", "答到别的件上了")
		wantCase(withdrawn, "status", "taken", "due_at", due, "answered_at", nil, "stars", 4.0, "reopened", 0.0)
		d.Get(d.clerk, cases+id).Want(200).Has("屋顶补好了", "withdrawn_at", "4星")
		d.wantCaseFigures("in_time", 0, "open", 1, "answered", 0, "satisfaction_base", 1, "called_back", 0)
		for _, token := range []string{d.resident, neighbour} {
			d.Get(token, ownCasesPath+"/"+id).Has("withdraw-answer").Lacks("屋顶补好了")
			d.Get(token, "/api/v1/inbox").Has("答复有误")
		}
		exported := d.sheetOf(d.Get(d.clerk, staffAPI+"complaints.xlsx").Want(200).Raw, "诉求件")[""]
		if !slices.Contains(exported, "路灯坏了") || slices.Contains(exported, "屋顶补好了") {
			t.Errorf("exported %q", exported)
		}
		d.pass(30 * 24 * time.Hour)
		d.take(id, complaint.Answer)
		d.wantCaseFigures("late", 1, "median_days", 30)
		d.take(id, complaint.Reopen)
		d.pass(24 * time.Hour)
		d.steps(d.clerk, id, "take", "answer", "withdraw-answer")
		d.wantCaseFigures("open", 0, "late", 1, "reopened", 1, "median_days", 30) // its first answer stays late
	})
}

func TestASplitGainsNoTime(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(_ *testing.T, d dangerDesk) {
		id := d.report("路灯坏了，下水道也堵了", "category", "other", "place", "3栋", "file_ids", []string{d.uploadPhoto()})
		twin := d.read(d.report("下水道堵了", "category", "water_drain_works"))
		d.pass(60 * 24 * time.Hour)
		neighbour := d.joinAs("neighbour", id)
		d.act(id, "split", "category", "none").Want(422)
		split := func() string {
			return d.Do("POST", d.clerk, cases+id+"/split", object{"text": "下水道堵了", "category": "water_drain_works"},
				"Idempotency-Key", "second-click-0001").Want(201).Text("id")
		}
		second := d.read(split())
		wantCase(second, "id", split(), "filed_at", d.read(id).At("filed_at"), "due_at", twin.At("due_at"),
			"place", "3栋", "anonymous", true, "category", "water_drain_works")
		d.wantCaseFigures("received", 3, "late", 3)
		own := ownCasesPath + "/" + second.Text("id")
		d.Get(d.resident, own).Has(`"relation":"split_from"`)
		d.Get(d.resident, own+"/files/"+second.Text("files", 0, "id")).Want(200)
		d.wantMessage(d.resident, "complaint", second.Text("number"))
		d.Get(neighbour, own).Want(404)
		d.Get(neighbour, ownCasesPath+"/"+id).Want(200).Lacks("下水道")

		urgent := d.report("路灯坏了。" + gasLeak)
		d.pass(time.Hour)
		wantCase(d.act(urgent, "split", "text", gasLeak, "category", "other"),
			"danger", "gas", "due_at", d.read(urgent).At("due_at"))
		wantCase(d.act(urgent, "split", "text", "路灯坏了", "category", "other").Want(201), "danger", nil)
		wantCase(d.act(d.report(gasLeak, "no_danger", true), "split", "text", gasLeak, "category", "other"),
			"danger", nil, "suspected_danger", "gas")
	})
}
