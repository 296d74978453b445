package journey

import (
	"testing"
	"time"

	"gongdi/api/apitest"
)

// sharedDrain is a blocked drain that the water bureau handles, and a neighbour who has not joined it yet.
type sharedDrain struct {
	dangerDesk
	host, neighbour, water string
}

func reportDrain(d dangerDesk) sharedDrain {
	s := sharedDrain{dangerDesk: d, neighbour: d.joinAs("neighbour"), water: d.Department("water", apitest.Street)}
	s.host = d.report("一楼下水道堵了", "category", "water_drain_works")
	d.steps(d.clerk, s.host, "accept")
	d.act(s.host, "assign", "department", "water").Want(200)
	d.steps(s.water, s.host, "take")
	return s
}

func (s sharedDrain) meToo(body object) apitest.Answer {
	s.T.Helper()
	return s.Post(s.neighbour, ownCasesPath+"/"+s.host+"/me-too", body).Want(200)
}

// rowOfHost returns the one row of a reader's open cases.
func (s sharedDrain) rowOfHost(token string) apitest.Answer {
	s.T.Helper()
	list := s.Get(token, staffAPI+"complaints?list=open").Want(200)
	wantCase(list, "total", 1.0)
	list.Body = list.At("items", 0).(object)
	return list
}

func TestTheOfficeSeesANeighboursWordsAndTheCount(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		s := reportDrain(d)
		d.steps(d.clerk, s.host, "extend", "decide-extension")
		due := d.read(s.host).Text("due_at")
		silent := d.joinAs("silent", s.host)
		picture := d.Upload(s.neighbour, "/api/v1/files", "photo.png", photo(t)).Want(201).Text("id")
		own := s.meToo(object{"text": "我家地漏也返水", "file_ids": []string{picture}}).Text("case", "id")
		wantCase(s.meToo(object{"text": "我家地漏也返水"}), "me_too", 2.0, "case", nil)

		for _, office := range []string{d.clerk, d.openCommunity(), s.water} {
			wantCase(s.rowOfHost(office), "me_too", 2.0, "me_too_text", "我家地漏也返水")
			page := d.Get(office, cases+s.host).Want(200)
			wantCase(page, "me_too", 2.0, "due_at", due)
			d.wantCount(page, `"text":"我家地漏也返水"`, 1)
			d.Get(office, cases+own+"/files/"+picture).Want(200)
		}
		d.Get(s.water, staffAPI+"inbox").Has("请一并办理")
		wantPrinted(t, d.Get(d.clerk, cases+s.host+"/handover.pdf?department=water"), "我家地漏也返水", "的照片（1张）")
		for _, other := range []string{d.resident, silent} {
			d.Get(other, ownCasesPath).Want(200).Lacks("地漏")
			d.Get(other, ownCasesPath+"/"+s.host).Want(200).Lacks("地漏", picture, own)
			d.Get(other, ownCasesPath+"/"+s.host+"/files/"+picture).Want(404)
		}
		d.Get(s.neighbour, ownCasesPath+"/"+own).Want(200).Has("我家地漏也返水").Lacks("一楼下水道")
		d.Get(s.neighbour, "/api/v1/me/data").Has("我家地漏也返水")

		wantCase(d.act(own, "unmerge").Want(200), "status", "submitted")
		wantCase(d.read(s.host), "me_too", 1.0, "merged_reports", nil, "due_at", due)
	})
}

func TestADangerInANeighboursWordsCounts(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		s := reportDrain(d)
		calm := d.read(s.host).Text("due_at")
		joined := s.meToo(object{"text": "我家也返水，漏到电线上冒火花了"}).Has("danger_question", "emergency_numbers")
		wantText(t, "her danger", joined.Text("case", "danger"), "electric")
		d.wantTerm(s.host, "electric", d.twoHoursAfter(s.host, "danger_at"))
		d.wantCount(d.Get(s.water, staffAPI+"inbox"), `"case_danger"`, 1)
		d.read(s.host).Has("robot_note")
		own := joined.Text("case", "id")
		wantCase(d.read(own), "robot_note", nil)

		wantCase(d.act(own, "unmerge").Want(200), "danger", "electric")
		d.wantTerm(s.host, "", calm)
	})
}

func TestANeighboursPhotoWithoutWordsMustBeLookedAt(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		s := reportDrain(d)
		picture := d.Upload(s.neighbour, "/api/v1/files", "photo.png", photo(t)).Want(201).Text("id")
		s.meToo(object{"file_ids": []string{picture}}).Has(`"unchecked"`, `"119"`)
		d.Get(d.clerk, staffAPI+"complaints?list=unchecked").Has(s.host)
	})
}

func TestANeighboursReportThatCannotJoinIsFiledOnItsOwn(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(_ *testing.T, d dangerDesk) {
		s := reportDrain(d)
		accusing := s.meToo(object{"text": "找社区三次都不管", "about_community": true})
		wantCase(accusing, "me_too", 1.0)
		wantCase(d.read(accusing.Text("case", "id")), "status", "submitted", "about_community", true)

		d.steps(s.water, s.host, "answer")
		late := s.meToo(object{"text": "我家地漏也返水"})
		wantCase(d.read(late.Text("case", "id")), "status", "submitted", "text", "我家地漏也返水")
	})
}

func TestAReporterIsAskedInHerOwnWords(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		s := reportDrain(d)
		own := s.meToo(object{"text": "你好，我是三栋的住户，我家地漏也返水"}).Text("case", "id")
		d.steps(s.water, s.host, "answer")
		for _, asked := range []struct{ token, id, subject string }{
			{d.resident, s.host, "一楼下水道堵了"}, {s.neighbour, own, "我家地漏也返水"},
		} {
			wantCase(d.Get(asked.token, ownCasesPath+"/"+asked.id), "subject", asked.subject)
			d.wantMessage(asked.token, "complaint", asked.subject+"，办好了吗？")
			home := d.Get(asked.token, "/api/v1/me/home").Want(200)
			wantText(t, "the case to rate", home.Text("waiting", 0, "id"), asked.id)
			d.wantCount(apitest.Answer{Raw: []byte(home.Text("waiting", 0, "title"))}, asked.subject, 1)
		}
		wantCase(d.Get(s.neighbour, ownCasesPath+"/"+s.host), "subject", nil)
	})
}

func TestAMergedReporterHasNoTaskAfterAnotherReopens(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		m := mergeLeak(d)
		number := d.readOwn(m.own).Text("number")
		d.wantMessage(d.resident, "complaint", "和别人的一起办了", number, "并入编号 "+d.read(m.host).Text("number"))
		m.answer()
		d.Get(d.resident, "/api/v1/inbox").Has(`"asks":true`)

		d.Post(m.other, ownCasesPath+"/"+m.host+"/reopen", object{"reason": "二楼还在滴水"}).Want(200)
		d.wantMessage(d.resident, "complaint", "还没办好，重新办了", number)
		d.Get(d.resident, "/api/v1/inbox").Lacks(`"asks":true`, "新编号", "二楼")
		d.Get(d.resident, "/api/v1/me/home").Lacks(`"do":"rate"`)
		d.readOwn(m.own).Has(`"step":"reopen"`).Lacks("二楼")

		m.answer()
		d.Get(d.resident, "/api/v1/inbox").Has(`"asks":true`)
		d.pass(16 * 24 * time.Hour)
		for range 2 { // The rating lapses, and then the case is archived.
			apitest.Check(t, d.Complaints.HandleDue(t.Context()))
		}
		for _, reporter := range []string{"somebody", "201"} {
			d.Get(d.Resident(reporter), "/api/v1/inbox").Want(200).Lacks(`"asks":true`)
		}
	})
}
