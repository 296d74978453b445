package journey

import (
	"fmt"
	"net/url"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

const (
	hiddenRemark = "（这段话需要保密，只有街道能看到）"
	secretRemark = roofRemark + "，请为我保密"
)

func (d *remarkDesk) path(rest string) string { return staffAPI + "surveys/" + d.id + "/" + rest }

// wantRemarkTasks compares the counts of a task for the street and for the community, as in "1 0".
func (d *remarkDesk) wantRemarkTasks(code, want string) {
	d.t.Helper()
	count := func(token string) any { return counted(d.Get(token, staffAPI+"todo").Want(200))[code] }
	wantText(d.t, code, fmt.Sprint(count(d.clerk), " ", count(d.community)), want)
}

// wantOnlyStreetReads checks all that shows the free text of a survey that is read by door.
func (d *remarkDesk) wantOnlyStreetReads(home int, words string) {
	d.t.Helper()
	read := func(token, rest string) string {
		return (&canaryStory{t: d.t}).readAnswer(d.Get(token, d.path(rest)).Want(200).Raw)
	}
	for _, rest := range []string{"remarks", "responses/" + d.home(home), "texts", "answers.csv", "results.xlsx",
		"results.xlsx?by_door=true"} {
		if !strings.Contains(read(d.clerk, rest), words) {
			d.t.Errorf("the street does not read the words in %s", rest)
		}
		if got := read(d.community, rest); strings.Contains(got, words) || !strings.Contains(got, hiddenRemark) {
			d.t.Errorf("the community reads in %s: %s", rest, got)
		}
	}
	d.Get(d.community, d.path("texts?q="+url.QueryEscape(words))).Want(200).Has(`"total":0`)
	d.list().Has(`"hidden":true`).Lacks("complaint_", "digest", "unread", `"danger"`, `"task"`)
}

func TestWordsThatAskForSecrecyAreTheStreetsTask(t *testing.T) {
	t.Parallel()
	eachRemarkDesk(t, func(t *testing.T, d *remarkDesk) {
		owner := d.bind("owner", d.home(3), "owner")
		d.write(owner, secretRemark)
		d.wantOnlyStreetReads(3, roofRemark)
		d.list().Lacks("handled")
		d.post(d.community, 3, object{"outcome": "case"}).Want(403)
		d.markRead(d.Get(d.clerk, d.path("remarks")).Has(`"secret":true`)) // The community sends the street's keys.
		d.wantRemarkTasks("survey_remarks", "1 0")

		d.exec("UPDATE survey_homes SET is_secret = 0") // as an earlier release stored it
		d.wantOnlyStreetReads(3, roofRemark)
		apitest.Check(t, d.Surveys.BackfillSecretWords(t.Context()))
		d.wantRemarkTasks("survey_remarks", "1 0")

		// Her wish also covers her later words.
		d.write(owner, gasRemark)
		d.wantOnlyStreetReads(3, gasRemark)
		d.wantRemarkTasks("survey_dangers", "1 0")
		id := d.post(d.clerk, 3, object{"outcome": "case"}).Want(200).Text("complaint_id")
		d.Get(d.clerk, cases+id).Want(200).Has(gasRemark, `"secret":true`, `"danger":"gas"`)
		d.wantRemarkTasks("survey_dangers", "0 0")
		d.list().Has(`"handled":true`).Lacks(id)
		d.Get(d.clerk, d.path("remarks")).Has(id, "complaint_number")
	})
}

func TestARemarkThatIsASecretCaseLeavesTheCommunitysSight(t *testing.T) {
	t.Parallel()
	for way, makeSecret := range map[string]func(d *remarkDesk, owner string){
		"about the community": func(d *remarkDesk, _ string) {
			id := d.post(d.community, 3, object{"outcome": "case", "about_community": true}).Want(200).Text("complaint_id")
			d.Get(d.clerk, cases+id).Want(200).Has(`"about_community":true`)
			d.Get(d.community, cases+id).Want(404)
		},
		"marked later": func(d *remarkDesk, _ string) {
			id := d.makeCase(3)
			d.post(d.clerk, 3, object{"outcome": "case", "about_community": true}).Want(422)
			d.Post(d.clerk, cases+id+"/mark-secret", object{}).Want(200)
		},
		"her own report": func(d *remarkDesk, owner string) {
			d.Post(owner, ownCasesPath, object{"estate_id": d.estates["变迁里"], "text": gasRemark, "secret": true}).Want(201)
		},
	} {
		t.Run(way, func(t *testing.T) {
			eachRemarkDesk(t, func(t *testing.T, d *remarkDesk) {
				owner := d.bind("owner", d.home(3), "owner")
				d.write(owner, gasRemark)
				d.list().Has(gasRemark)
				makeSecret(d, owner)
				d.wantOnlyStreetReads(3, gasRemark)
				d.list().Has(`"handled":true`)
				d.post(d.community, 3, object{"outcome": "case"}).Want(200).Lacks("complaint_id")
				wantText(t, "cases", fmt.Sprint(d.count("SELECT COUNT(*) FROM complaints")), "1")

				d.write(owner, gasRemark+"，还没有人来")
				d.wantOnlyStreetReads(3, gasRemark)
				d.wantRemarkTasks("survey_dangers", "1 0")
				d.wantRemarkTasks("survey_remarks", "1 0")
			})
		})
	}
}

func TestCorrectingAPaperKeepsItsHiddenWords(t *testing.T) {
	t.Parallel()
	eachRemarkDesk(t, func(t *testing.T, d *remarkDesk) {
		enter := func(home int, grade, words string, scans ...string) apitest.Answer {
			return d.Put(d.community, d.path("responses/"+d.home(home)), object{"visit": "answered",
				"answers": object{"s": grade, "t": words}, "scan_file_ids": append([]string{}, scans...)})
		}
		scan := d.Upload(d.community, staffAPI+"files", "a.png", photo(t)).Want(201).Text("id")
		enter(0, "dissatisfied", secretRemark, scan).Want(200)
		response := d.path("responses/" + d.home(0))
		shown := d.Get(d.community, response).Want(200).Lacks(scan).Text("answers", "t")
		d.Get(d.community, response+"/scans/"+scan).Want(404)
		d.Get(d.clerk, response+"/scans/"+scan).Want(200)

		enter(0, "satisfied", shown).Want(200).Lacks(roofRemark)
		stored := d.Get(d.clerk, response).Want(200)
		wantText(t, "the paper", stored.Text("answers", "s")+stored.Text("answers", "t"), "satisfied"+secretRemark)
		enter(1, "satisfied", shown).Want(422)

		enter(0, "satisfied", "没有意见").Want(200)
		d.Get(d.clerk, d.path("remarks")).Has(secretRemark)
	})
}

func TestSecretWordsOnAPollsPaperAreTheStreets(t *testing.T) {
	t.Parallel()
	eachPollDesk(t, func(t *testing.T, d *remarkDesk) {
		d.typePaper(0, "oppose", object{"answers": object{"why": "请为我保密", "t": pollGas}}).Want(200)
		d.wantRemarkTasks("survey_dangers", "1 0")
		d.list().Lacks("property_id").Lacks(pollGas)
		d.Get(d.community, d.path("texts")).Want(200).Lacks(pollGas)

		corrected := object{"reason": "漏录", "answers": object{"why": hiddenRemark, "t": hiddenRemark, "s": "satisfied"}}
		d.typePaper(0, "oppose", corrected).Want(200)
		form := d.column("SELECT id FROM survey_forms WHERE answers LIKE '%satisfied%'")[0]
		for role, want := range map[model.Role]string{model.RoleStreet: pollGas, model.RoleGrid: hiddenRemark} {
			answers, err := d.Surveys.AnswersOnForm(d.Surveys.DB.Read(t.Context()), model.Caller{Role: role}, form)
			apitest.Check(t, err)
			wantText(t, "the words on the paper", answers["t"].Text, want)
		}

		id := d.post(d.clerk, 0, object{"outcome": "case"}).Want(200).Text("complaint_id")
		d.Get(d.clerk, cases+id).Want(200).Has(pollGas, `"secret":true`)
	})
}

func TestSecretDangersInAnAnonymousSurveyAreTheStreets(t *testing.T) {
	t.Parallel()
	eachRemarkDesk(t, func(_ *testing.T, d *remarkDesk) {
		d.askAnonymously(pollGas+"，请为我保密", pollFire, "好", "好", "好")
		d.Wait(25 * time.Hour)
		d.logStaffIn()
		d.community = d.Staff(model.RoleCommunity, d.column("SELECT area_code FROM surveys WHERE id = ?", d.id)[0])
		d.Post(d.clerk, d.path("close"), nil).Want(200)
		d.wantRemarkTasks("survey_dangers", "2 1")
		fire := d.list().Lacks(pollGas).Text("items", 0, "digest")
		d.Post(d.community, d.path("remarks/-"), object{"outcome": "case", "digest": fire, "about_community": true}).
			Want(200).Has("complaint_id")
		d.wantRemarkTasks("survey_dangers", "1 0")
		d.list().Lacks(pollGas, pollFire, "complaint_")
		d.Get(d.community, d.path("texts")).Want(200).Has("好").Lacks(pollGas, pollFire)
		d.Get(d.clerk, d.path("texts")).Want(200).Has(pollGas, pollFire)
	})
}
