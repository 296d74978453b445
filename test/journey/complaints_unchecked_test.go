package journey

import (
	"slices"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/api/apitest"
	"gongdi/internal/store"
)

func (d dangerDesk) uploadRecording() string {
	return d.Upload(d.resident, "/api/v1/files", "voice.amr", recording(4000)).Want(201).Text("id")
}

func (d dangerDesk) speakReport(more ...any) string {
	d.T.Helper()
	return d.report("", append(more, "voice_id", d.uploadRecording())...)
}

func (d dangerDesk) addPhotoAlone(id string) apitest.Answer {
	d.T.Helper()
	return d.addMessage(id, object{"file_ids": []string{d.uploadPhoto()}}).Want(201)
}

func (d dangerDesk) ruleOut(token, id string) apitest.Answer {
	return d.Post(token, cases+id+"/mark-danger", object{"no_danger": true})
}

// wantUnchecked compares the unchecked cases of somebody's 今日待办, each as its id and kind, and returns their job.
func (d dangerDesk) wantUnchecked(token string, want ...string) (job map[string]any) {
	d.T.Helper()
	todo := d.Get(token, staffAPI+"todo").Want(200)
	var got []string
	for i := range todo.Items("unchecked") {
		got = append(got, todo.Text("unchecked", i, "id"), todo.Text("unchecked", i, "unchecked", "kind"))
	}
	if !slices.Equal(got, want) {
		d.T.Errorf("unchecked are %v, want %v", got, want)
	}
	count := 0.0
	for i, item := range todo.Items("items") {
		if todo.Text("items", i, "code") == "cases_unchecked" {
			job = item.(map[string]any)
			count = todo.Number("items", i, "count")
		}
	}
	if int(count) != len(want)/2 {
		d.T.Errorf("the job counts %v cases, want %d", count, len(want)/2)
	}
	return job
}

func TestSpokenReportWaitsUntilAClerkSaysWhetherItIsADanger(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		d.Put(d.clerk, staffAPI+"emergency-numbers",
			object{"danger": "gas", "label": "燃气抢修", "number": "0857-7777777"}).Want(204)
		filed := d.Post(d.resident, ownCasesPath,
			object{"voice_id": d.uploadRecording(), "estate_id": d.estates["临江花园"], "no_danger": true}).Want(201)
		var numbers []string
		for i := range filed.Items("emergency_numbers") {
			numbers = append(numbers, filed.Text("emergency_numbers", i, "number"))
		}
		if !slices.Equal(numbers, []string{"119", "120", "110", "0857-7777777"}) {
			t.Errorf("numbers: %v", numbers)
		}
		wantCase(filed, "danger", nil, "danger_question", nil)
		wantText(t, "the day", filed.Text("unchecked", "due_on"), filed.Text("filed_at")[:10])
		spoken := filed.Text("id")
		due := filed.Text("due_at")
		d.Wait(time.Second)
		photographed := d.report(" ", "file_ids", []string{d.uploadPhoto()})
		d.addMessage(spoken, object{"text": "没有危险", "no_danger": true}).Want(201)

		community := d.openCommunity()
		for _, token := range []string{community, d.clerk} {
			if job := d.wantUnchecked(token, spoken, "voice", photographed, "photos"); job["overdue"] != 0.0 {
				t.Errorf("overdue on its own day: %v", job)
			}
		}
		d.wantTerm(spoken, "", due)
		d.Get(d.clerk, staffAPI+"complaints?list=danger").Want(200).Lacks(spoken)

		d.ruleOut(community, spoken).Want(200)
		d.wantCount(d.ruleOut(community, spoken).Want(200), `"rule-out-danger"`, 1)
		d.wantTerm(spoken, "", due)
		d.readOwn(spoken).Lacks("unchecked", "rule-out-danger", `"119"`)

		d.pass(24 * time.Hour)
		if job := d.wantUnchecked(d.clerk, photographed, "photos"); job["overdue"] != 1.0 {
			t.Errorf("not overdue on the next day: %v", job)
		}
		d.act(photographed, "mark-danger", "danger", "gas").Want(200)
		d.wantTerm(photographed, "gas", d.twoHoursAfter(photographed, "danger_at"))
		d.ruleOut(d.clerk, photographed).Code(409, "step_not_allowed")
		d.wantUnchecked(d.clerk)
		d.act(photographed, "lift-danger").Want(200)
		d.wantUnchecked(d.clerk)
	})
}

func TestOnlyAResidentsOwnWordsCountAsWords(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		for text, want := range map[string]bool{
			"。。":      true,
			"（补传的照片）": true,
			"\n（留的电话号码有误：1990）": true,
			"灯坏了": false,
			"灯坏了\n（留的电话号码有误：1990）": false,
		} {
			id := d.report(text, "file_ids", []string{d.uploadPhoto()})
			if got := d.read(id).At("unchecked") != nil; got != want {
				t.Errorf("%q with a photo is unchecked: %v", text, got)
			}
		}
		wantCase(d.read(d.report("。。")), "unchecked", nil)
		announced := d.report("（照片或录音随后补传）")
		wantText(t, "before the upload", d.read(announced).Text("unchecked", "kind"), "photos")
		d.addMessage(announced, object{"text": "（补传的录音）", "file_ids": []string{d.uploadRecording()}}).Want(201)
		wantText(t, "after the upload", d.read(announced).Text("unchecked", "kind"), "voice")
	})
}

func TestAdditionWithoutWordsWaitsAndIsNotRuledOutUnseen(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(_ *testing.T, d dangerDesk) {
		id := d.report("下水道堵塞")
		d.steps(d.clerk, id, "accept", "assign")
		d.addPhotoAlone(id).Has(`"119"`)
		d.wantUnchecked(d.clerk, id, "photos")
		d.Get(d.joinAs("neighbour", id), ownCasesPath+"/"+id).Want(200).Lacks("unchecked", `"119"`)

		department := d.Department(d.read(id).Text("department", "code"), apitest.Street)
		d.wantUnchecked(department)
		d.Get(department, cases+id).Want(200).Lacks("rule-out-danger")
		d.ruleOut(department, id).Code(403, "forbidden")

		d.addPhotoAlone(id)
		d.act(id, "mark-danger", "no_danger", true, "checked_count", 1).Code(409, "step_not_allowed")
		d.act(id, "mark-danger", "no_danger", true, "checked_count", 2).Want(200)
		d.wantUnchecked(d.clerk)
		d.addPhotoAlone(id)
		d.wantUnchecked(d.clerk, id, "photos")
	})
}

func TestOnlyTheStreetRulesOutADangerInAReportAboutTheCommunity(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(_ *testing.T, d dangerDesk) {
		community := d.openCommunity()
		about := d.speakReport("about_community", true)
		d.ruleOut(community, about).Want(404)

		host := d.report("下水道堵塞")
		d.act(about, "merge", "into", host).Want(200)
		d.Get(community, cases+host).Want(200).Lacks("rule-out-danger")
		d.ruleOut(community, host).Code(403, "street_must_check")
		d.read(host).Has("rule-out-danger")
		d.ruleOut(d.clerk, host).Want(200)
		d.wantUnchecked(community)
	})
}

func TestUncheckedReportFollowsMergesAndWaitsOnlyWhileOpen(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(_ *testing.T, d dangerDesk) {
		spoken := d.speakReport()
		middle := d.report("下水道堵塞")
		host := d.report("下水道返味")
		d.act(spoken, "merge", "into", middle).Want(200)
		d.act(middle, "merge", "into", host).Want(200)
		d.wantUnchecked(d.clerk, host, "voice")
		d.act(spoken, "unmerge").Want(200)
		d.wantUnchecked(d.clerk, spoken, "voice")

		d.answerDirectly(d.clerk, spoken).Want(200)
		d.wantUnchecked(d.clerk)
		d.readOwn(spoken).Lacks("unchecked", `"119"`)
		d.ruleOut(d.clerk, spoken).Code(409, "step_not_allowed")
		d.act(spoken, "withdraw-answer").Want(200)
		d.wantUnchecked(d.clerk, spoken, "voice")
		d.ruleOut(d.clerk, spoken).Want(200)

		d.addPhotoAlone(middle).Has(`"119"`, "unchecked")
		d.wantUnchecked(d.clerk, host, "photos")
		d.ruleOut(d.clerk, host).Want(200)
		d.act(middle, "unmerge").Want(200)
		d.wantUnchecked(d.clerk)
	})
}

func TestUpgradeFindsTheOpenReportsWithoutWords(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		spoken := d.speakReport()
		d.Wait(time.Second)
		host := d.report("下水道堵塞")
		merged := d.report("下水道返味")
		d.act(merged, "merge", "into", host).Want(200)
		d.addPhotoAlone(merged)
		d.report("灯坏了", "voice_id", d.uploadRecording())
		d.answerDirectly(d.clerk, d.speakReport()).Want(200)
		lifted := d.speakReport()
		d.steps(d.clerk, lifted, "mark-danger", "lift-danger")
		apitest.Check(t, store.Tx(t.Context(), d.DB, func(tx *gorm.DB) error { // as the migration leaves them
			return tx.Exec("UPDATE complaints SET unchecked_kind = '', unchecked_since = NULL, unchecked_count = 0").Error
		}))
		upgrade := func() {
			for _, step := range d.DataUpgrades().Steps {
				if step.Name == "find open reports without words" {
					apitest.Check(t, step.Run(t.Context()))
				}
			}
		}

		upgrade()
		d.wantUnchecked(d.clerk, spoken, "voice", host, "photos")
		d.ruleOut(d.clerk, host).Want(200)
		upgrade()
		d.wantUnchecked(d.clerk, spoken, "voice")
	})
}
