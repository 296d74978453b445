package journey

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/internal/store"
	"gongdi/model"
)

// ledStairwell has twelve bound owners on six floors. Its list has equal areas and no floors.
type ledStairwell struct {
	*liftAccount
	rooms []string
}

const organiserRoom = "502"

func newLedStairwell(h *apitest.App) *ledStairwell {
	s := &street{App: h, clerk: h.Staff(model.RoleStreet, apitest.Street), estates: map[string]string{}}
	const estate = "粮食局宿舍"
	list := "小区,社区,楼栋,单元,房号,面积,产权人,联系电话\n"
	var rooms []string
	for i, name := range []rune("子丑寅卯辰巳午未申酉戌亥") {
		rooms = append(rooms, fmt.Sprintf("%d0%d", i/2+1, i%2+1))
		list += fmt.Sprintf("%s,临江社区,1栋,1单元,%s,80,测试%c,19900000%[2]s\n", estate, rooms[i], name)
	}
	list += estate + ",临江社区,2栋,1单元,101,80,测试甲,\n"
	s.estates[estate] = s.Upload(s.clerk, staffAPI+"roster-imports", "list.csv", []byte(list)).Want(201).
		Text("estates", 0, "id")
	m := &money{stairwell: s.stairwell(estate), colleague: s.Staff(model.RoleCommunity, apitest.Street), day: s.day(0)}
	for i, room := range rooms {
		token := s.Resident("owner-" + room)
		s.Post(token, "/api/v1/me/bindings", fields{"property_id": m.home(i), "relation": "owner",
			"phone_code":      s.Wechat.PhoneCode("owner-"+room, "19900000"+room),
			"privacy_version": s.Get("", "/api/v1/public/privacy").Text("version")}).Want(201).Has(`"verified"`)
		m.owners = append(m.owners, token)
	}
	return &ledStairwell{liftAccount: &liftAccount{money: m}, rooms: rooms}
}

func eachLedStairwell(t *testing.T, test func(t *testing.T, w *ledStairwell)) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) { test(t, newLedStairwell(h)) })
}

func (w *ledStairwell) index(room string) int       { return slices.Index(w.rooms, room) }
func (w *ledStairwell) ownerOf(room string) string  { return w.owners[w.index(room)] }
func (w *ledStairwell) homeAt(room string) string   { return w.home(w.index(room)) }
func (w *ledStairwell) unitPath(rest string) string { return "/api/v1/units/" + w.unit + rest }
func (w *ledStairwell) planPath(rest string) string { return "/api/v1/lift-plans/" + w.plan + rest }

func (w *ledStairwell) readOrganiser(room string) apitest.Answer {
	w.T.Helper()
	return w.Get(w.ownerOf(room), w.unitPath("/organiser")).Want(200)
}

func (w *ledStairwell) offer(room string, body fields) apitest.Answer {
	return w.Put(w.ownerOf(room), w.unitPath("/organiser"), body)
}

func (w *ledStairwell) decideOrganiser(isConfirmed bool) apitest.Answer {
	return w.Put(w.clerk, staffAPI+"units/"+w.unit+"/organiser", fields{"confirmed": isConfirmed})
}

func (w *ledStairwell) appoint(room string) {
	w.T.Helper()
	w.offer(room, fields{"volunteer": true}).Want(200)
	w.decideOrganiser(true).Want(204)
}

func (w *ledStairwell) tryPrice(room string, more fields) apitest.Answer {
	return w.Do("POST", w.ownerOf(room), w.unitPath("/lift-trial"),
		withFields(fields{"cost_fen": 580_000_00, "subsidy_fen": 200_000_00}, more), "Idempotency-Key", store.NewID())
}

// draftPlan confirms the floors and drafts a plan in which the ten upper homes pay 30,000 each, and 101 gets 10,000.
func (w *ledStairwell) draftPlan() {
	w.T.Helper()
	for i := range w.rooms {
		w.exec("UPDATE properties SET floor = ? WHERE id = ?", i/2+1, w.home(i))
	}
	w.plan = w.Post(w.clerk, lifts, fields{"unit_id": w.unit, "title": "方案", "cost_fen": 290_000_00,
		"compensation_fen": 10_000_00, "households": []fields{{"property_id": w.home(0), "compensation_fen": 10_000_00}},
		"sharing": fields{"mode": "coefficient", "coefficients": fields{"1": 0, "2": 100, "3": 100, "4": 100, "5": 100, "6": 100}},
	}).Want(201).Text("id")
}

func (w *ledStairwell) openVote(more fields) {
	w.T.Helper()
	closesAt := w.Now().Add(5 * time.Minute)
	w.vote = w.draftLiftVote(withFields(fields{"closes_at": closesAt, "count_until": closesAt}, more))
	w.Put(w.clerk, w.at("/motion"), fields{"motion_id": w.vote}).Want(204)
	w.Post(w.clerk, staffAPI+"motions/"+w.vote+"/publish", nil).Want(200)
}

func (w *ledStairwell) voterOf(room string) string {
	return w.Get(w.ownerOf(room), "/api/v1/motions/"+w.vote).Want(200).Text("my_ballots", 0, "voter_id")
}

func (w *ledStairwell) castAll(choice, rooms string) {
	w.T.Helper()
	for room := range strings.FieldsSeq(rooms) {
		w.Put(w.ownerOf(room), "/api/v1/motions/"+w.vote+"/ballots/"+w.voterOf(room), fields{"choice": choice}).Want(200)
	}
}

func (w *ledStairwell) sealVote() {
	w.T.Helper()
	w.Wait(6 * time.Minute)
	w.Get(w.clerk, staffAPI+"motions/"+w.vote+"/tally").Want(200)
}

func (w *ledStairwell) declareAll(accept bool, rooms string) {
	w.T.Helper()
	for room := range strings.FieldsSeq(rooms) {
		w.Put(w.ownerOf(room), w.planPath("/agreement/"+w.homeAt(room)),
			fields{"agreement_version": 1, "accept": accept}).Want(200)
	}
}

func (w *ledStairwell) nameAccount() {
	w.T.Helper()
	account := w.Put(w.clerk, staffAPI+"ledger/account?purpose_type=lift&purpose_id="+w.plan, fields{"due_on": w.day,
		"account": fields{"holder": "单元共管户", "bank": "示例银行", "number": "6200 0000 0000 0001"}}).Want(200)
	w.Post(w.colleague, staffAPI+"ledger/accounts/"+account.Text("waiting", "id")+"/confirm", nil).Want(200)
}

func (w *ledStairwell) pledgeOf(room string) string {
	all := w.Get(w.ownerOf(room), "/api/v1/pledges").Want(200)
	return all.Text("items", len(all.Items("items"))-1, "id")
}

func (w *ledStairwell) payAll(yuan int, rooms string) {
	w.T.Helper()
	for room := range strings.FieldsSeq(rooms) {
		w.receive(w.pledgeOf(room), yuan*100, fmt.Sprint(room, "-", yuan))
	}
}

// wantDoors compares the organiser's next step, and one field of the doors as y, n or - for null, from 101 upwards.
func (w *ledStairwell) wantDoors(code, field, want string) apitest.Answer {
	w.T.Helper()
	page, got := w.readOrganiser(organiserRoom), ""
	for i := range page.Items("doors") {
		got += map[any]string{true: "y", false: "n", nil: "-"}[page.At("doors", i, field)]
		if room := page.Text("doors", i, "room"); strings.Contains(page.Text("next", "group_text"), room) {
			w.T.Errorf("the group's text names %s: %s", room, page.Raw)
		}
	}
	if got != want || page.Text("next", "code") != code || page.Text("next", "title") == "" {
		w.T.Fatalf("want %s with %s %s, got %s: %s", code, field, want, got, page.Raw)
	}
	return page
}
