package journey

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

// wishing is a stairwell of twelve homes with bound owners, whose list has no floors. Homes 0 and 1 are 101 and 102.
type wishing struct {
	*stairwell
	owners []string
}

const wishingEstate = "想装院"

func eachWishing(t *testing.T, test func(t *testing.T, w *wishing)) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := &street{App: h, clerk: h.Staff(model.RoleStreet, apitest.Street), estates: map[string]string{}}
		list := "小区,社区,楼栋,单元,房号,面积,产权人\n"
		for i, owner := range []rune("甲乙丙丁戊己庚辛壬癸子丑") {
			list += fmt.Sprintf("%s,临江社区,1栋,1单元,%d0%d,80,测试%c\n", wishingEstate, i/2+1, i%2+1, owner)
		}
		imported := s.Upload(s.clerk, staffAPI+"roster-imports", "list.csv", []byte(list)).Want(201)
		s.estates[wishingEstate] = imported.Text("estates", 0, "id")
		w := &wishing{stairwell: s.stairwell(wishingEstate)}
		for i := range w.homes {
			w.owners = append(w.owners, s.bind(fmt.Sprint("owner-", i), w.home(i), "owner"))
		}
		test(t, w)
	})
}

func (w *wishing) answer(token string, home int, stance string) apitest.Answer {
	return w.Put(token, "/api/v1/units/"+w.unit+"/lift-intents/"+w.home(home),
		fields{"stance": stance, "will_pay": "unsure"})
}

func (w *wishing) wish(homes ...int) {
	w.T.Helper()
	for _, i := range homes {
		w.answer(w.owners[i], i, "want").Want(200)
	}
}

func (w *wishing) note(home int, stance string) apitest.Answer {
	return w.Put(w.clerk, staffAPI+"units/"+w.unit+"/lift-intents/"+w.home(home), fields{"stance": stance})
}

func (w *wishing) ask(home int) apitest.Answer {
	w.Wait(time.Second)
	return w.Post(w.owners[home], "/api/v1/units/"+w.unit+"/lift-campaigns", nil).Want(200)
}

func (w *wishing) deferFor(reason string) apitest.Answer {
	w.Wait(time.Second)
	return w.Put(w.clerk, staffAPI+"units/"+w.unit+"/lift-deferral", fields{"reason": reason})
}

func (w *wishing) onPhone(token string) apitest.Answer {
	return w.Get(token, "/api/v1/units/"+w.unit+"/lift-intents").Want(200)
}

func (w *wishing) inOffice() apitest.Answer {
	return w.Get(w.clerk, staffAPI+"units/"+w.unit+"/lift-intents").Want(200)
}

// draft creates a plan, for which the homes need their floors.
func (w *wishing) draft() (planID string) {
	w.T.Helper()
	w.exec("UPDATE properties SET floor = 2")
	return w.Post(w.clerk, lifts, w.variant(fields{"sharing": fields{"mode": "equal"}})).Want(201).Text("id")
}

// wantStatus checks the board, the stairwell's page, the estate's page and 今日待办. "" means that it is not listed.
func (w *wishing) wantStatus(want string) {
	w.T.Helper()
	var got string
	if board := w.Get(w.clerk, staffAPI+"lift-campaigns").Want(200); board.Number("total") > 0 {
		got = board.Text("items", 0, "status")
		if onPage := w.inOffice().Text("request", "status"); onPage != got {
			w.T.Errorf("the board says %s, the page %s", got, onPage)
		}
	}
	isTask := strings.Contains(string(w.Get(w.clerk, staffAPI+"todo").Want(200).Raw), `"code":"lift_campaigns"`)
	if got != want || isTask != (want == "waiting") {
		w.T.Fatalf("status %q, a task: %v; want %q", got, isTask, want)
	}
	isUnplanned := want == "wishing" || want == "waiting" || want == "deferred"
	if board := w.Get(w.clerk, staffAPI+"board/lifts").Want(200); (board.At("wishing") != nil) != isUnplanned {
		w.T.Errorf("the board of a stairwell that is %q: %s", want, board.Raw)
	}
	estate := w.Get(w.clerk, staffAPI+"estates/"+w.estates[wishingEstate]+"/page").Want(200)
	switch want {
	case "", "withdrawn":
		estate.Has(`"lifts":[]`)
	case "planned":
		estate.Has(`"plans":1`).Lacks(`"request":`)
	default:
		estate.Has(`"request":"` + want + `"`)
	}
}

// wantMessages checks how many messages about the stairwell a resident was sent, and how many of them still ask.
func (w *wishing) wantMessages(token string, sent, asking int) {
	w.T.Helper()
	var got struct{ Sent, Asking int }
	apitest.Check(w.T, w.DB.Read(w.T.Context()).Raw(`SELECT COUNT(*) AS sent, COALESCE(SUM(asks), 0) AS asking
FROM resident_tidings WHERE about_id = ? AND resident_id = ?`, w.unit, w.Get(token, "/api/v1/me").Text("id")).
		Scan(&got).Error)
	if got.Sent != sent || got.Asking != asking {
		w.T.Errorf("messages: %+v, want %d sent and %d asking", got, sent, asking)
	}
}

func TestWishesListAStairwellAndHalfOfTheUpperHomesMakeItATask(t *testing.T) {
	eachWishing(t, func(_ *testing.T, w *wishing) {
		w.answer(w.owners[11], 11, "against").Want(200)
		w.answer(w.bind("tenant", w.home(10), "tenant"), 10, "want").Want(200)
		w.wantStatus("")
		w.wish(0)
		w.wantStatus("wishing")
		w.wish(1, 2, 3, 4, 5)
		w.wantStatus("wishing")
		w.wish(6)
		w.wantStatus("waiting")
		w.Get(w.clerk, staffAPI+"lift-campaigns").Has(`"homes":12`, `"answers":8`, `"want":7`, `"upper_homes":10`,
			`"upper_want":5`, "started_at")
		w.Get(w.clerk, staffAPI+"lift-campaigns?page=2").Want(200).Has(`"items":[]`, `"total":1`)

		plan := w.draft()
		w.wantStatus("planned")
		w.Post(w.clerk, lifts+"/"+plan+"/withdraw", fields{"reason": "报价过期"}).Want(204)
		w.wish(7)
		w.wantStatus("withdrawn")
		w.ask(2)
		w.wantStatus("waiting")
		w.deferFor("等明年的补贴").Want(204)
		w.wantStatus("deferred")
	})
}

func TestADeferralEndsTheTaskUntilAnOwnerAsksAgain(t *testing.T) {
	eachWishing(t, func(_ *testing.T, w *wishing) {
		const reason = "地下的燃气管线迁不了"
		neighbour := w.owners[11]
		w.wish(2, 3, 4, 5, 6)
		askOnce := func() apitest.Answer {
			return w.Do("POST", w.owners[2], "/api/v1/units/"+w.unit+"/lift-campaigns", nil,
				"Idempotency-Key", "01k7g3m9q2v8x4c6b5n0r1t7wz").Want(200)
		}
		askOnce().Has(`"asking_neighbours":true`)
		w.deferFor(" ").Want(422)
		w.deferFor(reason).Want(204)
		w.deferFor(reason).Want(204)
		askOnce() // a phone that got no answer sends its request again
		w.wantMessages(neighbour, 2, 0)
		w.Get(neighbour, "/api/v1/inbox").Has(reason)
		w.Get(neighbour, homeScreen).Has(`"lift_deferred":true`)
		w.onPhone(neighbour).Has(reason, `"asking_neighbours":false`).Lacks("deferred_staff")
		w.inOffice().Has(reason, "deferred_staff")
		w.wish(7)
		w.wantStatus("deferred")

		w.ask(3)
		w.ask(3).Has(`"asking_neighbours":true`).Lacks(reason)
		w.wantMessages(neighbour, 3, 1)
		w.Get(neighbour, homeScreen).Lacks("lift_deferred")
		w.wantStatus("waiting")

		w.deferFor(reason).Want(204)
		plan := w.draft()
		w.deferFor(reason).Code(409, "lift_plan_exists")
		w.Post(w.clerk, lifts+"/"+plan+"/withdraw", fields{"reason": "报价过期"}).Want(204)
		w.onPhone(neighbour).Lacks(reason)
		w.wantStatus("withdrawn")
	})
}

func TestNobodyIsAskedForAWishThatIsGivenOrOnceThereIsAPlan(t *testing.T) {
	eachWishing(t, func(_ *testing.T, w *wishing) {
		coOwner := w.bind("co-owner", w.home(4), "owner")
		tenant := w.bind("tenant", w.home(5), "tenant")
		w.wish(2)
		w.answer(tenant, 5, "want").Want(200)
		w.note(3, "against").Want(204)
		w.ask(2)
		w.wantMessages(tenant, 0, 0)
		w.wantMessages(w.owners[5], 1, 1)
		w.wantMessages(w.owners[2], 0, 0)
		w.wantMessages(w.owners[3], 1, 0)
		w.wantMessages(coOwner, 1, 1)
		w.Get(coOwner, homeScreen).Lacks("lift_wish_given")

		w.wish(4)
		w.note(5, "want").Want(204)
		w.wantMessages(coOwner, 1, 0)
		w.wantMessages(w.owners[5], 2, 0)
		for _, token := range []string{coOwner, w.owners[5]} {
			w.Get(token, homeScreen).Has(`"lift_wish_given":true`)
		}

		plan := w.draft()
		w.ask(2).Has(`"asking_neighbours":false`)
		w.wantMessages(w.owners[6], 1, 0)
		w.Post(w.clerk, lifts+"/"+plan+"/withdraw", fields{"reason": "报价过期"}).Want(204)
		w.wantStatus("withdrawn")
	})
}

func TestAClerkNotesAWishButNeverOverAnOwnersOwn(t *testing.T) {
	eachWishing(t, func(_ *testing.T, w *wishing) {
		owner := w.owners[6]
		tenant := w.bind("tenant", w.home(6), "tenant")
		w.wish(2, 3, 4, 5)
		w.answer(tenant, 6, "against").Want(200)
		w.note(6, "want").Want(204)
		w.note(6, "want").Want(204)
		w.wantStatus("waiting")
		w.wantMessages(owner, 1, 0)
		w.Get(owner, "/api/v1/inbox").Has("社区替您家记下了装电梯的想法：想装")
		w.onPhone(owner).Has(`"noted":true`).Lacks("noted_staff")
		w.onPhone(tenant).Has(`"mine":[]`)
		w.inOffice().Has("intent_noted_staff")
		w.answer(tenant, 6, "against").Code(409, "owner_has_answered")

		w.note(6, "none").Want(204)
		w.note(6, "none").Want(204)
		w.wantMessages(owner, 2, 0)
		w.wantStatus("wishing")

		w.note(6, "want").Want(204)
		w.answer(owner, 6, "against").Want(200).Lacks(`"noted"`)
		w.note(6, "want").Code(409, "owner_has_answered")
		w.note(6, "none").Code(409, "owner_has_answered")
		w.inOffice().Has(`"against":1`).Lacks("intent_noted_staff")
		w.Put(w.clerk, staffAPI+"units/"+w.unit+"/lift-intents/none", fields{"stance": "want"}).Code(404, "not_found")
	})
}

func TestANotedWishEndsWithASaleOrADeathButNotWithABinding(t *testing.T) {
	eachWishing(t, func(_ *testing.T, w *wishing) {
		for _, home := range []int{2, 3, 4} {
			w.note(home, "want").Want(204)
		}
		page := func(home int) apitest.Answer { return w.Get(w.clerk, staffHomes+w.home(home)+"/page").Want(200) }
		w.Post(w.clerk, staffAPI+"bindings/"+page(2).Text("bindings", 0, "id")+"/end",
			fields{"reason": "换号", "cause": "phone_changed"}).Want(200)
		w.inOffice().Has(`"upper_want":3`)

		day := w.day(0)
		w.Post(w.clerk, staffHomes+w.home(3)+"/transfer",
			fields{"owners": []fields{{"name": "测试买家"}}, "transferred_on": day, "reason": "买卖"}).Want(200)
		w.inOffice().Has(`"upper_want":2`)
		w.onPhone(w.bind("buyer", w.home(3), "owner")).Has(`"mine":[]`)

		death := w.Post(w.clerk, staffHomes+w.home(4)+"/deaths",
			fields{"owner_id": page(4).Text("home", "owners", 0, "id"), "on": day, "reason": "死亡证明"}).Want(200)
		h := &households{stairwell: w.stairwell, second: w.Staff(model.RoleStreet, apitest.Street)}
		h.act(h.second, death.Text("id"), "confirm").Want(200)
		w.inOffice().Has(`"upper_want":1`)
		h.actTogether(death.Text("id"), "revert")
		w.inOffice().Has(`"upper_want":2`)
	})
}
