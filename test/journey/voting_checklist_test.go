package journey

import (
	"slices"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

// describeLines writes each line as its code, with "✓" if it is done, and the codes of its warnings.
func describeLines(lines []any) string {
	var words []string
	for _, item := range lines {
		line := item.(object)
		word := line["code"].(string)
		if line["done"] == true {
			word += "✓"
		}
		warnings, _ := line["warnings"].([]any)
		for _, w := range warnings {
			word += "!" + w.(object)["code"].(string)
		}
		words = append(words, word)
	}
	return strings.Join(words, " ")
}

func (s *street) wantChecklist(id, want string) apitest.Answer {
	s.T.Helper()
	list := s.Get(s.clerk, checklists+id).Want(200)
	if got := describeLines(list.Items("items")); got != want {
		s.T.Fatalf("the checklist is %q, want %q", got, want)
	}
	return list
}

// wantCard checks an estate's next step, and that it is in the day's work unless it waits.
func (s *street) wantCard(estate, step, title, link string, isWaiting bool) apitest.Answer {
	s.T.Helper()
	way := s.wantWay(estate, step)
	if way.Text("next", "title") != title || way.Text("next", "link") != link || way.At("next", "waiting") != isWaiting {
		s.T.Fatalf("want %s at %s, waiting %v: %v", title, link, isWaiting, way.At("next"))
	}
	if onBoard := s.readBoardRow(s.clerk, estate).Text("items", 0, "next", "title"); onBoard != title {
		s.T.Errorf("the board names %s as the next step, and the estate %s", onBoard, title)
	}
	if isWaiting {
		s.wantNextSteps(s.clerk)
	} else {
		s.wantNextSteps(s.clerk, way.Text("next", "code"))
	}
	return way
}

func (d *smsDesk) wantSealWarnings(want ...string) {
	d.T.Helper()
	var got []string
	for _, w := range d.Get(d.clerk, d.path+"/seal-preflight").Want(200).Items("warnings") {
		got = append(got, w.(object)["code"].(string))
	}
	if !slices.Equal(got, want) {
		d.T.Fatalf("the seal warns of %v, want %v", got, want)
	}
}

func (d *smsDesk) serve(homes ...int) {
	d.T.Helper()
	var items []object
	for _, i := range homes {
		voter, _ := homeOf(d.roll[i])
		items = append(items, object{"voter_id": voter})
	}
	d.Post(d.clerk, d.path+"/deliveries", object{"way": "handed", "items": items}).Want(201)
}

func (d *smsDesk) tick(code string, done bool) apitest.Answer {
	return d.Put(d.clerk, checklists+d.motion+"/"+code, object{"done": done})
}

func (d *smsDesk) printPapers(voterID string) {
	d.T.Helper()
	d.Post(d.clerk, staffAPI+"sheets/print", object{"motion_ids": []string{d.motion}, "voter_id": voterID}).Want(200)
}

// openSchemeVote is a desk at an owners' vote on the scheme, which is its estate's next step.
func openSchemeVote(t *testing.T, h *apitest.App, phones ...string) *smsDesk {
	t.Helper()
	d := openSMSDesk(t, h, phones...)
	d.Post(d.clerk, d.path+"/cancel", object{"reason": "直接表决"}).Want(200)
	d.publishWith(object{"subject": "scheme", "closes_at": d.hour(48 + 18), "count_until": d.hour(96)})
	return d
}

func TestAPublishedVoteIsATaskUntilResidentsWereAsked(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		d := openSchemeVote(t, h, "", "", "")
		const estate = "临江里"
		const step = "vote collect_ballots"
		page := "/motions/" + d.motion
		version := d.Get(d.clerk, d.path).Want(200).Header.Get("ETag")
		way := d.wantCard(estate, step, "张贴公告", page+"?do=post_notice", false)
		d.wantText(describeLines(way.Items("next", "checklist")),
			"post_notice serve_homes!unserved enter_papers")

		photo := d.paperPicture(t)
		d.Put(d.clerk, checklists+d.motion+"/post_notice",
			object{"done": true, "places": 3, "file_ids": []string{photo}}).Want(204)
		d.Get(d.clerk, checklists+d.motion+"/files/"+photo).Want(200)
		way = d.wantCard(estate, step, "上门送票，还有 3 户", page+"?do=serve_homes", true)
		d.wantText(way.Text("next", "checklist", 0, "detail"), "2026年10月13日 · 3 处 · 有照片")
		if way.Text("next", "checklist", 0, "ticked_by", "name") == "" {
			t.Errorf("nobody ticked: %s", way.Raw)
		}
		d.printPapers("")
		d.serve(0)
		way = d.wantCard(estate, step, "上门送票，还有 2 户", page+"?do=serve_homes", true)
		d.wantText(way.Text("next", "detail"), "1栋还有 2 户。")
		d.serve(1, 2)
		d.wantCard(estate, step, "收集表决票", page, true)

		d.tick("post_notice", false).Want(204)
		d.wantCard(estate, step, "张贴公告", page+"?do=post_notice", false)
		d.Get(d.clerk, checklists+d.motion+"/files/"+photo).Want(404)
		d.wantText(d.Get(d.clerk, d.path).Header.Get("ETag"), version)

		d.confirmNoneCame(d.motion)
		d.sealVote() // an open line blocks nothing, and ticks break no MAC
		d.wantChecklist(d.motion, "")
		d.tick("post_notice", true).Code(409, "motion_closed")
	})
}

func TestFollowingTheChecklistLeavesNoWarningAtTheSeal(t *testing.T) {
	t.Parallel()
	apitest.Each(t, followChecklist)
}

func followChecklist(t *testing.T, h *apitest.App) {
	t.Helper()
	d := openSMSDesk(t, h, "", "", "", "")
	d.publishWith(object{"paper_check": "double"})
	colleague := h.Staff(model.RoleStreet, apitest.Street)
	const prepared = "post_notice✓ "
	d.printPapers("")
	d.prepare(d.motion)
	d.wantChecklist(d.motion, prepared+"serve_homes!unserved enter_papers")
	d.serve(0, 1, 2, 3)

	d.enterPaper(0)
	d.wantChecklist(d.motion, prepared+"serve_homes✓ enter_papers!paper_unconfirmed!receipt_log_empty")
	d.wantSealWarnings("receipt_log_empty", "papers_without_scan", "owners_not_told")
	d.Post(colleague, d.ballotPath(0)+"/confirm", nil).Want(200)
	receipt := d.Post(d.clerk, d.path+"/receipts", object{"way": "box", "place": "门厅", "sheets": 2,
		"collectors": []string{"甲某", "乙某"}, "received_at": d.Now(), "already_entered": true}).Want(201).Text("id")
	d.wantText(d.Get(d.clerk, d.path+"/entries").Want(200).At("items", 0, "scan_missing"), "true")
	scan := object{"file_ids": []string{d.paperPicture(t)}}
	d.Post(d.clerk, d.ballotPath(1)+"/scans", scan).Want(422)
	d.Post(d.clerk, d.ballotPath(0)+"/scans", scan).Want(204)
	d.tick("tell_owners", true).Want(204)
	list := d.wantChecklist(d.motion, prepared+"serve_homes✓ enter_papers!papers_unentered tell_owners✓")
	d.wantText(list.Text("items", 2, "progress", "lacking"), "1 张收回未录")

	d.Wait(61 * time.Minute)
	d.clerk = h.Staff(model.RoleStreet, apitest.Street)
	colleague = h.Staff(model.RoleStreet, apitest.Street)
	d.Put(d.clerk, d.ballotPath(1), object{"channel": "paper", "choice": "agree", "signed_on": d.today(),
		"receipt_id": receipt, "scan_file_ids": []string{d.paperPicture(t)}}).Want(200)
	d.Post(colleague, d.ballotPath(1)+"/confirm", nil).Want(200)
	d.wantWarning("owners_not_told", "1栋102") // the spot check came before this paper
	d.tick("tell_owners", true).Want(204)
	d.wantChecklist(d.motion, prepared+"serve_homes✓ enter_papers✓ tell_owners✓")
	d.wantSealWarnings()
	d.sealVote()
	d.wantChecklist(d.motion, prepared+"tell_owners✓")
	d.Post(d.clerk, d.ballotPath(0)+"/scans", object{"file_ids": []string{d.paperPicture(t)}}).Want(409)
}

func TestTheClerkSaysAfterTheCloseThatNoPaperCameBack(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		d := openSchemeVote(t, h, "", "")
		d.printPapers("")
		d.serve(0, 1)
		d.waitUntil(48 + 19)
		const step = "vote count_and_seal"
		way := d.wantCard("临江里", step, "计票，出结果", "/motions/"+d.motion, false)
		d.wantText(describeLines(way.Items("next", "checklist")),
			"post_notice serve_homes✓ enter_papers")
		d.wantMatters(d.motion, "papers_untyped 1")

		d.confirmNoneCame(d.motion)
		d.wantSealWarnings()
		d.wantMatters(d.motion)
		d.Get(d.clerk, staffAPI+"todo").Want(200).Lacks("一张也没有录入")
		d.wantCard("临江里", step, "计票，出结果", "/motions/"+d.motion+"?do=seal", false)

		d.enterPaper(0) // one turns up after all
		d.Get(d.clerk, checklists+d.motion).Want(200).Has("receipt_missing", "receipt_log_empty")
	})
}

func TestARunningSurveyHasAChecklist(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		d := openSMSDesk(t, h, "", "")
		d.Post(d.clerk, d.path+"/cancel", object{"reason": "改用问卷"}).Want(200)
		id := d.Post(d.clerk, staffAPI+"surveys", object{"title": "改造意愿", "unit": "household",
			"audience": object{"type": "estate", "id": d.estates["临江里"]}, "opens_at": d.Now(), "closes_at": d.hour(96),
			"questions": []object{{"code": "agree", "type": "yesno", "label": "是否同意改造", "consent": true}},
		}).Want(201).Text("id")
		survey := staffAPI + "surveys/" + id
		d.wantChecklist(id, "")
		d.Put(d.clerk, checklists+id+"/post_notice", object{"done": true}).Code(409, "survey_not_published")
		d.Post(d.clerk, survey+"/publish", nil).Want(200)

		const step = "willingness collect_answers"
		way := d.wantCard("临江里", step, "张贴公告", "/surveys/"+id+"?do=post_notice", false)
		d.wantText(describeLines(way.Items("next", "checklist")), "post_notice print_papers tell_group enter_papers")
		d.prepare(id)
		d.Put(d.clerk, survey+"/responses/"+d.homeID(0), object{"visit": "refused"}).Want(200)
		d.wantCard("临江里", step, "入户并录入，还有 1 户", "/surveys/"+id+"/doors", true)

		d.Post(d.clerk, survey+"/close", nil).Want(200)
		next := d.Post(d.clerk, survey+"/copy", nil).Want(201).Text("id")
		d.Post(d.clerk, staffAPI+"surveys/"+next+"/publish", nil).Want(200)
		d.wantChecklist(next, "post_notice print_papers tell_group enter_papers")
	})
}

func TestAChecklistRefusesWhatItCannotStore(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		d := openSMSDesk(t, h, "")
		path := checklists + d.motion
		d.tick("serve_homes", true).Want(422)
		d.Put(d.clerk, path+"/tell_group", object{"done": true, "places": 2}).Want(422)
		d.Put(d.clerk, path+"/post_notice", object{"done": true, "file_ids": []string{"nothing"}}).Want(422)
		draft := d.Post(d.clerk, d.path+"/copy", nil).Want(201).Text("id")
		d.Put(d.clerk, checklists+draft+"/post_notice", object{"done": true}).Code(409, "motion_not_published")
		other := workbook(t, []any{"社区", "小区名称", "楼栋", "房号", "专有部分面积", "产权人"},
			[]any{"东门社区", "东门里", "1栋", "101", "90", "测试丙"})
		estate := d.Upload(d.clerk, importsPath, "other.xlsx", other).Want(201).Text("estates", 0, "id")
		stranger := h.Staff(model.RoleCommunity, d.Get(d.clerk, staffAPI+"estates?id="+estate).Text("items", 0, "area"))
		d.Get(stranger, path).Want(404)
		d.Put(stranger, path+"/post_notice", object{"done": true}).Want(404)
		d.wantChecklist(d.motion, "post_notice enter_papers")
	})
}
