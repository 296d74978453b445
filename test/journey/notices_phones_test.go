package journey

import (
	"strings"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/api"
	"gongdi/api/apitest"
	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/notices"
)

const (
	listedPhone       = "19900000700" // of the first home's owner in eachHouseholds
	listedPhoneMasked = "199****0700"
	otherListedPhone  = "19900000709"
	contractorsPhone  = "19900000999"
)

func TestNoResidentReadsAnOwnersMobileInANotice(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		reader := w.bind("reader", w.home(1), "owner")
		texts := fields{"title": "联系" + listedPhone, "reference": listedPhone,
			"body": "|房号|电话|\n|-|-|\n|201|+86 199-00000-700|\n\n１９９０００００７００，施工方" + contractorsPhone}
		soon := fields{"from": w.Now().Add(time.Minute), "until": w.Now().Add(2 * time.Hour)}
		publicity := w.publicity("变迁里", texts)
		path := "notices/" + publicity
		w.Post(w.clerk, staffAPI+path+"/revise", withFields(texts, fields{"reason": "补上" + listedPhone})).Want(200)
		w.Post(reader, "/api/v1/"+path+"/read", nil).Want(204)
		objection := w.Post(reader, "/api/v1/"+path+"/objections", fields{"text": "名单有误"}).Want(201).Text("id")
		w.Post(w.clerk, staffAPI+path+"/objections/"+objection+"/steps", fields{"status": "accepted", "words": "在查"}).Want(200)
		outage := w.publicity("变迁里", withFields(withFields(texts, soon), fields{"kind": "outage", "publicity_days": 0}))
		withdrawn := w.publicity("变迁里", texts)
		w.Post(w.clerk, staffAPI+"notices/"+withdrawn+"/withdraw", fields{"reason": "误登" + listedPhone}).Want(200)
		meeting := w.Post(w.clerk, staffAPI+"meetings", withFields(soon, fields{"kind": "council", "title": "找" + listedPhone,
			"place": listedPhone, "audience": fields{"type": "estate", "id": w.estates["变迁里"]}})).Want(201)
		w.Post(w.clerk, staffAPI+"notices/"+meeting.Text("notice_id")+"/publish", nil).Want(200)
		w.Wait(2 * time.Minute)
		w.Post(reader, "/api/v1/meetings/sign-in", fields{"code": meeting.Text("code")}).Want(200).Lacks(listedPhone)
		minutes := w.Post(w.clerk, staffAPI+"meetings/"+meeting.Text("id")+"/minutes", fields{"text": listedPhone}).Want(201)
		apitest.Check(t, w.Notices.Deliver(t.Context()))

		isForResidents := func(r api.Route) bool { return strings.HasPrefix(r.Path, "/api/v1/") && !isStaffRoute(r) }
		answers := w.readAllRoutes(reader, isForResidents, map[string][]string{
			"notices":  {publicity, outage, withdrawn, meeting.Text("notice_id"), minutes.Text("id")},
			"meetings": {meeting.Text("id")},
			"{scene}":  {"n:" + publicity, "s:" + meeting.Text("id"), "e:" + w.estates["变迁里"]},
		})
		answers["poster"] = printedWords(t, w.Get(w.clerk, staffAPI+path+"/poster.pdf"))
		answers["group"] = string(w.Get(w.clerk, staffAPI+path+"/kit").Want(200).Raw)
		answers["withdrawn"] = string(w.Get("", "/api/v1/public/notices/"+withdrawn).Want(409).Raw)
		for where, answer := range answers {
			for _, spelling := range []string{listedPhone, "00000-700", "００００"} {
				if strings.Contains(answer, spelling) {
					t.Errorf("%s shows the number: %s", where, answer)
				}
			}
		}
		for _, where := range []string{"/api/v1/" + path, "/api/v1/public/" + path, "poster"} {
			if shown := answers[where]; !strings.Contains(shown, contractorsPhone) || !strings.Contains(shown, listedPhoneMasked) {
				t.Errorf("%s: %s", where, shown)
			}
		}
		w.Get(reader, "/api/v1/inbox").Has(listedPhoneMasked)
		w.Get(w.clerk, staffAPI+path).Has(`"title":"联系`+listedPhone, `"phones":["`+listedPhone+`"]`)
		pushed, err := store.Value[int](w.DB.Read(t.Context()), "pushes",
			"SELECT COUNT(*) FROM resident_tidings WHERE push_fields LIKE ?", "%"+listedPhone+"%")
		if err != nil || pushed > 0 {
			t.Errorf("%d pushes have the number: %v", pushed, err)
		}
	})
}

func TestAMobileIsShownOnlyWhileItsHolderAgrees(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		text := fields{"title": "楼长", "body": "楼长" + listedPhone + "，住户" + otherListedPhone + "，施工方" + contractorsPhone}
		agreed := withFields(text, fields{"agreed_phones": []string{listedPhone}})
		w.Post(w.clerk, staffAPI+"notice-checks", agreed).Want(200).Has(otherListedPhone+"，在居民的手机", listedPhone+"，已勾选",
			`"phones":["`+listedPhone+`","`+otherListedPhone+`"]`)
		w.Post(w.clerk, staffAPI+"notice-checks", fields{"body": contractorsPhone}).Want(200).Lacks("owner_phone")
		w.Post(w.Staff(model.RoleGrid, apitest.Street), staffAPI+"notice-checks", text).Want(200).Lacks("owner_phone")

		path := "notices/" + w.publicity("变迁里", agreed)
		revise := func(body fields) apitest.Answer {
			w.Post(w.clerk, staffAPI+path+"/revise", withFields(body, fields{"reason": "更正"})).Want(200)
			return w.Get("", "/api/v1/public/"+path).Want(200)
		}
		w.Get("", "/api/v1/public/"+path).Has(listedPhone).Lacks(otherListedPhone)
		revise(text).Has(listedPhone).Lacks(otherListedPhone)
		revise(withFields(text, fields{"agreed_phones": []string{}})).Lacks(listedPhone)

		w.Notices.Reviewed = []model.NoticeKind{model.Publicity}
		revise(agreed).Lacks(listedPhone)
		w.Post(w.second, staffAPI+path+"/review", nil).Want(200)
		w.Get("", "/api/v1/public/"+path).Has(listedPhone)
	})
}

func TestAMobileIsMaskedWheneverItEntersOrLeavesTheRegister(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		const spare, later = "19900000801", "19900000802"
		reader := w.bind("reader", w.home(1), "owner")
		w.Do("PATCH", w.clerk, staffHomes+w.home(2)+"/contacts", fields{"add_other_phones": spare}).Want(204)
		text := fields{"title": later, "body": listedPhone + "、" + spare + "、" + later}
		path := "/api/v1/public/notices/" + w.publicity("变迁里", text)
		apitest.Check(t, w.Notices.Deliver(t.Context()))
		w.Get("", path).Has(later).Lacks(listedPhone, spare)

		// A notice of an earlier release has no record of its numbers.
		apitest.Check(t, store.ExecInTx(t.Context(), w.DB, "forget", "UPDATE notices SET listed_phones = NULL"))
		w.Get("", path).Want(200).Lacks(listedPhone)
		apitest.Check(t, w.Notices.BackfillPhones(t.Context()))

		w.Post(w.clerk, staffHomes+w.home(0)+"/transfer", fields{"transferred_on": w.day(0), "reason": "新证",
			"owners": []any{fields{"name": "测试戊", "document": inventedPerson("戊").document(), "phone": later}}}).Want(200)
		w.Get("", path).Has(listedPhoneMasked).Lacks(listedPhone, spare, later)
		w.Get(reader, "/api/v1/inbox").Has("199****0802").Lacks(later)
	})
}

func TestAWithdrawnNoticeShowsOnlyItsTitleAndTheReason(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		reader := w.bind("reader", w.home(1), "owner")
		file := w.Upload(w.clerk, staffAPI+"notice-files", "a.xlsx", workbook(t, []any{"楼栋"})).Want(201).Text("id")
		id := w.publicity("变迁里", fields{"title": "欠费名单", "body": "初稿内容", "file_ids": []string{file}})
		path := "notices/" + id
		w.Post(w.clerk, staffAPI+path+"/revise", fields{"title": "欠费名单", "body": "新稿内容", "reason": "补充"}).Want(200)
		attachment := "/api/v1/" + path + "/files/" + file
		link := w.Post(reader, "/api/v1/file-links", fields{"paths": []string{attachment}}).Text("items", 0, "url")
		w.Get("", link).Want(200)
		w.Post(w.clerk, staffAPI+path+"/withdraw", fields{"reason": "发错了"}).Want(200)
		apitest.Check(t, w.Notices.Deliver(t.Context()))

		isForResidents := func(r api.Route) bool { return strings.HasPrefix(r.Path, "/api/v1/") && !isStaffRoute(r) }
		for where, answer := range w.readAllRoutes(reader, isForResidents, map[string][]string{"notices": {id}}) {
			if strings.Contains(answer, "稿内容") || strings.Contains(answer, file) {
				t.Errorf("%s: %s", where, answer)
			}
		}
		w.Get(reader, "/api/v1/"+path).Want(200).Has("欠费名单", "发错了")
		w.Get("", "/api/v1/public/"+path).Code(409, "notice_not_published").Has("欠费名单", "发错了").Lacks("稿内容")
		w.Get(reader, attachment).Code(409, "notice_not_published")
		w.Get("", link).Code(409, "notice_not_published")
		w.Get(w.clerk, staffAPI+path).Has("初稿内容", "新稿内容")
		w.Get(w.clerk, staffAPI+path+"/files/"+file).Want(200)
	})
}

func TestAnAttachmentWithAnIDNumberReachesNoResident(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		number := inventedPerson("甲").document()
		list := workbook(t, []any{"姓名", "号码"}, []any{"测试甲", number})
		w.Upload(w.clerk, staffAPI+"notice-files", "a.xlsx", list).Code(422, "document_id_number").Has("单元格 B2").Lacks(number)

		// attachEarlier attaches the list as an earlier release would have.
		attachEarlier := func(id string) string {
			f, err := w.Files.Store(t.Context(), files.NewFile{About: notices.FilesOf(id), MediaType: files.TypeXLSX, Content: list})
			apitest.Check(t, err)
			apitest.Check(t, store.Tx(t.Context(), w.DB, func(tx *gorm.DB) error {
				return tx.Exec("UPDATE notices SET files = ? WHERE id = ?", f.ID, id).Error
			}))
			return f.ID
		}
		id := w.publicity("变迁里", nil)
		path := "notices/" + id
		attachment := path + "/files/" + attachEarlier(id)
		reader := w.bind("reader", w.home(1), "owner")
		w.Get(reader, "/api/v1/"+attachment).Code(409, "file_withheld")
		w.Get(w.clerk, staffAPI+attachment).Want(200)
		w.Get(w.clerk, staffAPI+path).Has("附件 1 不给居民下载", "单元格 B2").Lacks(number)
		revision := fields{"title": "名单", "body": "见附件", "reason": "更正"}
		w.Post(w.clerk, staffAPI+path+"/revise", revision).Code(422, "document_id_number")
		w.Post(w.clerk, staffAPI+path+"/revise", withFields(revision, fields{"file_ids": []string{}})).Want(200)
		w.Get(reader, "/api/v1/"+attachment).Code(409, "file_withheld")

		draft := w.Post(w.clerk, staffAPI+"notices", w.noticeFor("变迁里", nil)).Want(201).Text("id")
		attachEarlier(draft)
		w.Post(w.clerk, staffAPI+"notices/"+draft+"/publish", nil).Code(422, "document_id_number")
	})
}
