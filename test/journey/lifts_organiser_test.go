package journey

import (
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
)

const organiserName = "测试酉"

func (w *ledStairwell) wantLiftTasks(plans, volunteers float64) {
	w.T.Helper()
	got := counted(w.Get(w.clerk, staffAPI+"todo").Want(200))
	if got["lift_campaigns"] != plans || got["lift_volunteers"] != volunteers {
		w.T.Fatalf("want %v plans to draft and %v volunteers: %v", plans, volunteers, got)
	}
}

func (w *ledStairwell) wantOrganiserNews(want int) {
	w.T.Helper()
	if n := w.count("SELECT COUNT(*) FROM resident_tidings WHERE kind = 'lift_organiser'"); n != want {
		w.T.Fatalf("%d messages about the organiser, want %d", n, want)
	}
}

func TestAnOwnerVolunteersAndAClerkConfirmsHim(t *testing.T) {
	eachLedStairwell(t, func(t *testing.T, w *ledStairwell) {
		const phone = "19900000502"
		w.decideOrganiser(true).Code(409, "no_volunteer")
		w.readOrganiser(organiserRoom).Has(`"may_volunteer":true`, organiserName, phone)
		for range 2 {
			w.offer(organiserRoom, fields{"volunteer": true}).Want(200).
				Has(`"role":"volunteer"`, `"shows_phone":false`).Lacks("doors")
		}
		w.wantLiftTasks(1, 0)
		w.offer("301", fields{"volunteer": true}).Code(409, "organiser_taken").Lacks(organiserName)
		w.offer("301", fields{"volunteer": false}).Want(200)
		w.offer("301", fields{"shows_phone": true}).Want(200).Has(`"may_volunteer":false`).Lacks(organiserName, `"502"`)
		w.Get(w.clerk, staffAPI+"units/"+w.unit+"/lift-intents").Has(organiserName, `"confirmed":false`).Lacks(phone)
		w.wantOrganiserNews(0)

		w.draftPlan()
		w.wantLiftTasks(0, 1)
		for range 2 {
			w.decideOrganiser(true).Want(204)
		}
		w.wantLiftTasks(0, 0)
		w.wantOrganiserNews(12)
		w.Get(w.clerk, w.at("/page")).Has(organiserName, `"confirmed":true`)
		w.Get(w.ownerOf("101"), "/api/v1/inbox").Has(organiserName+"，住502", "哪几户还没投票、签字、交钱").Lacks(phone)
		w.Get(w.ownerOf(organiserRoom), "/api/v1/me/home").Has(`"leads_lift":true`)
		w.Get(w.ownerOf(organiserRoom), "/api/v1/me/data").Has("牵头装电梯", "不给邻居看")
		w.readOrganiser("301").Has(organiserName).Lacks(phone, "doors", "group_text")

		w.offer(organiserRoom, fields{"shows_phone": true}).Want(200)
		w.offer(organiserRoom, fields{"volunteer": true}).Want(200).Has(`"role":"organiser"`)
		w.readOrganiser("301").Has(phone)
		w.offer(organiserRoom, fields{"shows_phone": false}).Want(200)
		w.readOrganiser("301").Lacks(phone)

		for range 2 {
			w.decideOrganiser(false).Want(204)
		}
		w.wantOrganiserNews(24)
		w.offer(organiserRoom, fields{"shows_phone": true}).Want(200).Has(`"may_volunteer":true`)
		w.offer("301", fields{"volunteer": true}).Want(200)
		w.decideOrganiser(false).Want(204)
		w.wantOrganiserNews(25)
	})
}

func TestTheOrganiserReadsNoCountOfWishes(t *testing.T) {
	eachLedStairwell(t, func(t *testing.T, w *ledStairwell) {
		w.appoint(organiserRoom)
		for _, room := range []string{"201", "202", "301", "302", "401"} {
			w.Put(w.ownerOf(room), w.unitPath("/lift-intents/"+w.homeAt(room)), fields{"stance": "want", "will_pay": "yes"}).
				Want(200)
		}
		w.Get(w.ownerOf("301"), w.unitPath("/lift-intents")).Want(200).Has(`"want":5`)
		w.Get(w.ownerOf(organiserRoom), w.unitPath("/lift-intents")).Want(200).Has(`"counts":null`, `"answers":null`)
	})
}

func TestAnOwnerWhoIsVerifiedLaterHearsOfTheOrganiser(t *testing.T) {
	eachLedStairwell(t, func(_ *testing.T, w *ledStairwell) {
		binding := w.Get(w.clerk, staffHomes+w.homeAt("301")+"/page").Text("bindings", 0, "id")
		w.Do("DELETE", w.ownerOf("301"), "/api/v1/me/bindings/"+binding, nil).Want(204)
		w.appoint(organiserRoom)
		w.Get(w.ownerOf("301"), "/api/v1/inbox").Lacks("牵头人")
		w.Post(w.ownerOf("301"), "/api/v1/me/bindings", fields{"property_id": w.homeAt("301"), "relation": "owner",
			"phone_code":      w.Wechat.PhoneCode("owner-301", "19900000301"),
			"privacy_version": w.Get("", "/api/v1/public/privacy").Text("version")}).Want(201)
		w.Get(w.ownerOf("301"), "/api/v1/inbox").Has("哪几户还没投票、签字、交钱")
	})
}

func TestAClerkDoesNotConfirmAVolunteerWhomSheHasNotSeen(t *testing.T) {
	eachLedStairwell(t, func(_ *testing.T, w *ledStairwell) {
		w.offer(organiserRoom, fields{"volunteer": true}).Want(200)
		seen := w.Get(w.clerk, staffAPI+"units/"+w.unit+"/lift-intents").Text("organiser", "etag")
		w.offer(organiserRoom, fields{"volunteer": false}).Want(200)
		w.offer("301", fields{"volunteer": true}).Want(200)
		w.Do("PUT", w.clerk, staffAPI+"units/"+w.unit+"/organiser", fields{"confirmed": true}, "If-Match", seen).Want(412)
	})
}

func TestOnlyThePresentOrganiserGetsHisPage(t *testing.T) {
	eachLedStairwell(t, func(t *testing.T, w *ledStairwell) {
		w.draftPlan()
		sheet := w.planPath("/agreement.pdf?blank_sheet=true")
		wantNothing := func(token string) {
			t.Helper()
			page := w.Get(token, w.unitPath("/organiser"))
			page.Want(page.Status).Lacks("doors", "group_text", `"role":"organiser"`)
			w.Get(token, "/api/v1/me/home").Lacks("leads_lift")
			if got := w.Get(token, sheet).Status; got != 403 && got != 404 {
				t.Errorf("the blank sheet answers %d", got)
			}
		}
		bindingOf := func(room string) string {
			return w.Get(w.clerk, staffHomes+w.homeAt(room)+"/page").Text("bindings", 0, "id")
		}
		for _, c := range []struct {
			room string
			end  func(room string)
		}{
			{"201", func(room string) { w.offer(room, fields{"volunteer": false}).Want(200) }},
			{"202", func(string) { w.decideOrganiser(false).Want(204) }},
			{"301", func(room string) {
				w.Post(w.clerk, staffAPI+"bindings/"+bindingOf(room)+"/end", fields{"reason": "搬走", "cause": "other"}).Want(200)
			}},
			{"302", func(room string) {
				w.Do("DELETE", w.ownerOf(room), "/api/v1/me/bindings/"+bindingOf(room), nil).Want(204)
			}},
			{"401", func(room string) {
				owner := w.Get(w.clerk, staffHomes+w.homeAt(room)+"/page").Text("home", "owners", 0, "id")
				death := w.Post(w.clerk, staffHomes+w.homeAt(room)+"/deaths", fields{"owner_id": owner, "on": w.day, "reason": "证明"})
				w.Post(w.colleague, staffAPI+"endings/"+death.Want(200).Text("id")+"/confirm", fields{"reason": "已核实"}).Want(200)
			}},
			{"402", func(room string) {
				binding := bindingOf(room)
				w.Post(w.clerk, staffHomes+w.homeAt(room)+"/transfer",
					fields{"owners": []fields{{"name": "测试买家"}}, "transferred_on": w.day, "reason": "买卖"}).Want(200)
				w.Wait(time.Second)
				// Being verified again does not bring the role back.
				w.exec("UPDATE bindings SET status = 'verified', decided_at = ? WHERE id = ?", w.Now().UTC(), binding)
			}},
		} {
			w.appoint(c.room)
			w.readOrganiser(c.room).Has("doors")
			w.Get(w.ownerOf(c.room), sheet).Want(200)
			c.end(c.room)
			wantNothing(w.ownerOf(c.room))
			w.readOrganiser("101").Has(`"may_volunteer":true`).Lacks(`"organiser":`)
		}

		w.appoint(organiserRoom)
		wantNothing(w.ownerOf("501"))
		elsewhere := w.column("SELECT id FROM properties WHERE unit_id <> ?", w.unit)[0]
		for token, status := range map[string]int{
			w.bind("tenant", w.homeAt(organiserRoom), "tenant"): 403, w.bind("stranger", elsewhere, "owner"): 404,
		} {
			wantNothing(token)
			w.Get(token, w.unitPath("/organiser")).Want(status)
			w.Put(token, w.unitPath("/organiser"), fields{"volunteer": true}).Want(status)
			w.Post(token, w.unitPath("/lift-trial"), fields{"cost_fen": 100, "subsidy_fen": 0}).Want(status)
		}
	})
}

func TestTheOrganiserSeesWhichDoorsHaveYetToVoteSignAndPay(t *testing.T) {
	eachLedStairwell(t, func(t *testing.T, w *ledStairwell) {
		const none = "------------"
		w.appoint(organiserRoom)
		w.draftPlan()
		w.declareAll(true, "201")
		w.wantDoors("wait", "signed", none)

		w.openVote(nil)
		w.castAll("agree", "101 102 201 202 301 401 402 502 601")
		w.castAll("oppose", "501")
		w.wantDoors("ask_votes", "voted", "yyyyynyyyyyn").Has("还有2户没投", `"rooms":["302","602"]`)
		w.sealVote()
		w.wantDoors("ask_signatures", "voted", none)

		w.declareAll(true, "202 301 401 402 502 601")
		w.declareAll(false, "501")
		w.wantDoors("ask_signatures", "signed", "--yyynyynyyn").Has("还有3户没签").Lacks("不签", "1990000030", "测试辰")
		w.wantDoors("ask_signatures", "paid", none)
		sheet := printedWords(t, w.Get(w.ownerOf(organiserRoom), w.planPath("/agreement.pdf?blank_sheet=true")).Want(200))
		if !strings.Contains(sheet, "签字表") || strings.Contains(sheet, "已在手机上签署") || strings.Contains(sheet, "测试") {
			t.Errorf("the sheet is not blank: %s", sheet)
		}

		w.declareAll(true, "302 501 602")
		w.wantDoors("wait", "paid", none)
		w.nameAccount()
		w.payAll(30_000, "201 202 301 302 401 402 502")
		w.payAll(29_999, "501")
		w.wantDoors("ask_payments", "paid", "--yyyyyynynn").Has("还有3户没交齐").Lacks("2999900")
		w.payAll(1, "501")
		w.payAll(30_000, "601 602")
		w.wantDoors("wait", "paid", "--yyyyyyyyyy")

		w.giveUp()
		w.wantDoors("try_prices", "paid", none).Lacks("plan_id")
	})
}

func TestTheDoorsOfAVoteStayHiddenUnlessItsNoticeAllowsThem(t *testing.T) {
	t.Parallel()
	for name, terms := range map[string]fields{
		"its result lists no doors": {"door_list": false}, "its choices are shown": {"live_tally": "full"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newLedStairwell(apitest.SQLite(t))
			w.appoint(organiserRoom)
			w.draftPlan()
			w.openVote(terms)
			w.castAll("oppose", "101 102 201 202 301 302 401 402")
			w.wantDoors("ask_votes", "voted", "------------").Lacks("rooms")
			w.sealVote()
			w.wantDoors("wait", "signed", "------------").Has("办不下去")
		})
	}
}
