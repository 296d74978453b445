package journey

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/service/support/messages"
)

func (w *namesOnly) deliverNews() {
	apitest.Check(w.t, w.Voting.SendReminders(w.t.Context()))
	apitest.Check(w.t, w.Notices.Deliver(w.t.Context()))
	apitest.Check(w.t, w.Surveys.Deliver(w.t.Context()))
}

func (w *namesOnly) announce(title string, audience object) string {
	draft := object{"kind": "announcement", "title": title, "body": "正文", "audience": audience}
	id := w.Post(w.clerk, staffAPI+"notices", draft).Want(201).Text("id")
	w.Post(w.clerk, staffAPI+"notices/"+id+"/publish", object{}).Want(200)
	return id
}

func (w *namesOnly) wholeEstate() object {
	return object{"type": "estate", "id": w.estates["变迁里"]}
}

func (w *namesOnly) openCollection() string {
	id := w.Post(w.clerk, collectionsPath, object{"scope": w.wholeEstate(), "title": "改造出资", "basis": "per_home",
		"amount_fen": 123400, "due_on": w.day(30)}).Want(201).Text("id")
	w.Post(w.clerk, collectionsPath+"/"+id+"/publish", nil).Want(200)
	return id
}

// wantNews compares the kinds of all her messages, also of those that a later one hides.
func (a *answerer) wantNews(want string) {
	a.w.t.Helper()
	kinds := a.w.column(`SELECT t.kind FROM resident_tidings t JOIN bindings b ON b.resident_id = t.resident_id
WHERE b.id = ?`, a.request)
	slices.Sort(kinds)
	wantText(a.w.t, "messages of "+a.openID, strings.Join(kinds, " "), want)
}

func (w *namesOnly) arriveVerified() *answerer {
	return w.arrive(5, object{"id_last6": listedAt(5).document()[12:]})
}

func TestEveryApplicantIsToldOnceOfWhatIsOnTheWall(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		applicants := []*answerer{
			w.arrive(0, nil).ask(1, nil),
			w.arrive(1, object{"to_answer": false}),
			w.arrive(2, object{"relation": "tenant"}),
			w.arrive(3, object{"name": ""}),
		}
		refused := w.arrive(4, nil)
		refused.beDecided("reject", object{"reason": "不是本人"})
		owner := w.arriveVerified().ask(4, nil)
		document := listedAt(5).document()
		notice := w.announce("修路，找"+document, w.wholeEstate())
		w.survey("变迁里", object{"anonymous": true})
		w.openVote()
		w.openCollection()
		w.deliverNews()
		w.wantResult(0, 0)
		w.deliverNews()
		w.deliverNews()

		for _, a := range applicants {
			a.wantNews("wall_collection wall_motion_opened wall_motion_opened wall_motion_result wall_notice wall_survey")
			inbox := a.read("/inbox").Has(`"unread":5`, "在纸上办也算数").Lacks(`"asks":true`, document, "回执", "1234", "1,234")
			for i := range inbox.Items("items") {
				letter := map[string]string{"motion": "m:", "notice": "n:", "survey": "q:"}[inbox.Text("items", i, "about", "type")]
				if letter != "" {
					w.Get("", "/api/v1/public/codes/"+letter+inbox.Text("items", i, "about", "id")).Want(200)
				}
			}
			a.read("/me/home").Has(`"posted_notices":[`, notice, "修路").Lacks(document)
			a.read("/notices/" + notice).Want(404)
		}
		refused.wantNews("binding_rejected")
		refused.read("/me/home").Lacks("concerns")
		owner.wantNews("collection motion_opened motion_opened motion_result notice survey")
		owner.read("/me/home").Has(notice).Lacks("posted_notices")

		w.Post(w.clerk, staffAPI+"notices/"+notice+"/withdraw", object{"reason": "张三家投诉"}).Want(200)
		w.deliverNews()
		applicants[0].read("/inbox").Has("公告已撤回").Lacks("张三")
		applicants[0].read("/me/home").Lacks("修路")
	})
}

func TestAnApplicantsNewsChangesNoFigureOfTheOffice(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		w.arriveVerified()
		readFigures := func() string {
			notice := w.announce("修路", w.wholeEstate())
			vote := w.openVote()
			survey := w.survey("变迁里", nil)
			w.deliverNews()
			shown := w.Get(w.clerk, staffAPI+"notices/"+notice).Want(200)
			figures := fmt.Sprint(shown.Number("residents_told"), shown.Number("households_read"),
				w.column("SELECT told FROM motion_reminders WHERE motion_id = ?", vote),
				w.column("SELECT told FROM surveys WHERE id = ?", survey))
			for _, about := range []string{"notice&about_id=" + notice, "motion&about_id=" + vote} {
				figures += fmt.Sprint(w.Get(w.clerk, staffAPI+"messages/progress?about_type="+about).Want(200).At("total"))
			}
			return figures
		}
		without := readFigures()
		a := w.arrive(0, nil)
		wantText(t, "figures with an applicant", readFigures(), without)

		notice := w.announce("停电", w.wholeEstate())
		w.deliverNews()
		w.Post(a.token, "/api/v1/inbox/read", nil).Want(204)
		w.Post(a.token, "/api/v1/notices/"+notice+"/read", nil).Want(404)
		if n := w.count("SELECT (SELECT COUNT(*) FROM notice_reads) + (SELECT COUNT(*) FROM deliveries)"); n != 0 {
			t.Errorf("her reading left %d records", n)
		}
	})
}

func TestAnApplicantsPushUsesTheUsualTemplateAndOpensTheInbox(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		template := noticeTemplate
		template.Page = "pages/notice/detail?id={id}"
		w.Messages.Templates = map[string]messages.Template{"notice": template}
		a := w.arrive(0, nil)
		w.Wechat.Grant(a.openID, template.ID, 1)
		notice := w.announce("修路", w.wholeEstate())
		w.deliverNews()
		apitest.Check(t, w.Messages.Push(t.Context()))
		pushes := w.Wechat.Messages(a.openID)
		if want := "pages/inbox/index?about=" + notice + "&kind=wall_notice"; len(pushes) != 1 || pushes[0].Page != want {
			t.Errorf("the pushes are %+v, want one to %s", pushes, want)
		}
	})
}

func TestAnApplicantsPhoneIsTheSameWhateverHerHomeHasDone(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		w.arriveVerified()
		silent := w.arrive(0, nil)
		active := w.arrive(5, object{"name": "测试庚"}) // this home has a bound owner and a document number
		vote := w.put("变迁里", object{"kind": "ordinary", "subject": "scheme",
			"closes_at": w.Now().Add(6 * time.Hour), "count_until": w.Now().Add(7 * time.Hour)})
		collection := w.openCollection()
		w.deliverNews()
		w.enterYes(vote, 5, nil)
		w.typePaper(5, "oppose", nil).Want(200)
		w.Post(w.clerk, collectionsPath+"/"+collection+"/homes/"+w.home(5)+"/receipts",
			object{"amount_fen": 123400, "received_on": w.day(0)}).Want(201)
		w.Wait(3 * time.Hour)
		w.deliverNews()

		idsAndNumbers := regexp.MustCompile(`居民\w+|[0-9A-Za-z]{26}|[0-9][0-9.]*`)
		seenBy := func(a *answerer) (seen string) {
			for _, path := range []string{"/me/home", "/me", "/inbox", "/pledges", "/me/entries"} {
				seen += string(a.read(path).Want(200).Raw)
			}
			return idsAndNumbers.ReplaceAllString(seen, "")
		}
		wantText(t, "a home that has voted and paid", seenBy(active), seenBy(silent))
		silent.wantNews("wall_collection wall_motion_opened wall_motion_opened")
		active.read("/me/home").Has(vote, collection).Lacks("测试己", "123400")
	})
}

func TestARequestNamesWhatConcernsItsHomeWithItsDate(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		owner := w.arrive(0, object{"to_answer": false})
		tenant := w.arrive(1, object{"relation": "tenant"})
		owner.read("/me/bindings").Lacks("concerns")
		collection := w.openCollection()
		plan := w.Post(w.clerk, lifts, w.variant(object{"sharing": object{"mode": "coefficient",
			"coefficients": object{"2": 1, "3": 1, "4": 1, "5": 1, "6": 1, "7": 1, "8": 1}}})).Want(201)
		vote := w.Get(w.clerk, staffMotion(w.openVote()))
		for _, a := range []*answerer{owner, tenant} {
			got := a.read("/me/bindings").Lacks("verify_for")
			var concerns []string
			for i, date := range []string{"closes_at", "begins_at", "due_on"} {
				for _, field := range []string{"kind", "id", "title", date} {
					concerns = append(concerns, got.Text("items", 0, "concerns", i, field))
				}
			}
			wantText(t, "concerns", fmt.Sprint(concerns), fmt.Sprint([]string{
				"vote", vote.Text("id"), vote.Text("title"), vote.Text("closes_at"),
				"lift", plan.Text("id"), plan.Text("title"), plan.Text("created_at"),
				"collection", collection, "改造出资", w.day(30)}))
		}
	})
}

func TestTheDoorsWayIsOfferedOnlyWhereANumberCanVerifyHer(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		const offered = `"number_can_verify":true`
		confirmed := w.arrive(0, nil)
		confirmed.read("/me/bindings").Has(offered, `"confirmed_phone_masked":"199****0801"`)
		w.arrive(1, object{"relation": "family"}).read("/me/bindings").Lacks(offered)

		typed := w.arrive(2, object{"phone_code": "", "contact_phone": "19900000777"})
		typed.read("/me/bindings").Has(offered).Lacks("confirmed_phone_masked")
		typed.ask(2, object{"name": "", "phone_code": w.Wechat.PhoneCode(typed.openID, "19900000778")})
		typed.read("/me/bindings").Has(offered, `"confirmed_phone_masked":"199****0778"`).Lacks("needs_name")
		w.Get(w.clerk, staffAPI+"bindings/"+typed.request).Has(`"name":"测试丙"`, `"wechat_phone":"19900000778"`)

		refused := w.arrive(3, nil)
		refused.beDecided("reject", object{"reason": "不是本人"})
		refused.ask(3, nil).read("/me/bindings").Lacks(offered)
		ended := w.arrive(4, nil)
		ended.beDecided("end", object{"reason": "冒用"})
		ended.ask(4, nil).read("/me/bindings").Lacks(offered)
		seller := w.arriveVerified()
		w.transfer(5, "", "戊")
		seller.read("/me/bindings").Has(`"status":"pending"`).Lacks(offered)

		w.Waiting.ConfirmsNumbers = false
		confirmed.read("/me/bindings").Lacks(offered)
	})
}

func TestSixDigitsAreAskedOnlyWhereTheyCanMatchAndLeaveHerNumberConfirmed(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		a := w.arrive(0, nil).ask(0, object{"id_last6": "000000"})
		w.Get(w.clerk, staffAPI+"bindings/"+a.request).Has(`"wechat_phone":"19900000801"`)
		w.Get(w.clerk, staffAPI+"bindings?queue=to_answer").Has("199****0801")
		a.ask(1, object{"id_last6": "000000"})
		w.Get(w.clerk, staffAPI+"bindings/"+a.request).Has(`"wechat_phone":"19900000801"`)

		list := "小区名称,楼栋,单元,房号,产权人\n无号里,1栋,1单元,101,测试甲\n"
		bare := w.Upload(w.clerk, importsPath+"?accept_valid=true", "list.csv", []byte(list)).Want(201).Text("estates", 0, "id")
		for _, query := range []string{"", "?building=1&unit=1"} {
			a.read("/estates/" + w.estates["变迁里"] + "/properties" + query).Has("201").Lacks("no_documents")
			a.read("/estates/"+bare+"/properties"+query).Has("101", `"no_documents":true`)
		}
		a.read("/me/bindings").Lacks("no_documents")
		home := a.read("/estates/"+bare+"/properties").Text("items", 0, "id")
		w.applyFor(a.token, object{"property_id": home}).Want(201).Has(`"no_documents":true`)
	})
}

func TestHerOwnAcceptedAnswerIsNotPutToHer(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		early := w.arrive(0, nil).choose("agree")
		late := w.arrive(1, nil).choose("agree")
		neighbour := w.arrive(5, nil).choose("oppose")
		w.decide("accept", "accepted accepted", early, neighbour)
		early.beDecided("verify", nil)
		w.passClose()
		late.beDecided("verify", nil)
		w.decide("accept", "accepted", late)

		for _, a := range []*answerer{early, late} {
			a.read("/me/home").Lacks("check_entry")
			a.read("/me/entries").Has(`"total":0`)
			a.read("/motions/"+w.poll).Has(`"cast_by":"self"`, `"accepted":true`)
			a.read("/inbox").Has("已计入").Lacks("有人用手机")
		}
		owner := w.arriveVerified()
		owner.read("/me/home").Has("check_entry")
		owner.read("/me/entries").Has(`"total":1`)
		owner.read("/motions/" + w.poll).Has(`"cast_by":"paper"`)
	})
}
