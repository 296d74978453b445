package journey

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/document/papertest"
)

const bankLists = "/api/v1/staff/bank-lists"

var bankHeads = []any{"交易日期", "收入金额", "支出金额", "对方户名", "附言", "交易流水号"}

func chosen(rows ...any) map[string]any {
	var out []any
	for i := 0; i < len(rows); i += 2 {
		out = append(out, map[string]any{"row": rows[i], "pledge_id": rows[i+1]})
	}
	return map[string]any{"rows": out}
}

const collectionsPath = staffAPI + "collections"

// collecting is an estate of four homes and a parking space, with a collection.
type collecting struct {
	*money
	estateID, id string
	flats        []string
	papers       int
}

func eachCollecting(t *testing.T, test func(t *testing.T, c *collecting)) {
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := &street{App: h, clerk: h.Staff(model.RoleStreet, apitest.Street)}
		rows := [][]any{{"社区", "小区名称", "楼栋", "单元", "房号", "专有部分面积", "用途", "产权人"}}
		for i, area := range []string{"60", "78.55", "90", "100"} {
			rows = append(rows, []any{"新城社区", "筹资里", "1栋", "1单元", 101 + i, area, "住宅", "测试" + string([]rune("甲乙丙丁")[i])})
		}
		rows = append(rows, []any{"新城社区", "筹资里", "2栋", "1单元", 101, "12", "车位", "测试甲"})
		c := &collecting{money: &money{stairwell: &stairwell{street: s}, day: fmt.Sprint(today(h)),
			colleague: h.Staff(model.RoleStreet, apitest.Street)}}
		c.estateID = h.Upload(s.clerk, importsPath, "list.xlsx", workbook(t, rows...)).Want(201).Text("estates", 0, "id")
		c.unit = h.Get(s.clerk, staffAPI+"estates/"+c.estateID+"/units").Text("items", 0, "id")
		homes := h.Get(s.clerk, staffAPI+"properties?estate_id="+c.estateID)
		for i := range 4 {
			c.flats = append(c.flats, homes.Text("items", i, "id"))
			c.owners = append(c.owners, s.bind(fmt.Sprint("asked-", i), c.flats[i], "owner"))
		}
		test(t, c)
		c.sound()
	})
}

// terms ask 20 yuan per m², with the last home exempt.
func (c *collecting) terms(more object) object {
	body := object{"scope": object{"type": "estate", "id": c.estateID}, "title": "屋面防水", "basis": "per_m2",
		"amount_fen": 2000, "due_on": c.day, "target_bp": 7000,
		"exemptions": []object{{"property_id": c.flats[3], "reason": "低保户"}}}
	maps.Copy(body, more)
	return body
}

func (c *collecting) path(below string) string { return collectionsPath + "/" + c.id + below }

func (c *collecting) start(more object) string {
	c.T.Helper()
	c.id = c.Post(c.clerk, collectionsPath, c.terms(more)).Want(201).Text("id")
	c.Post(c.clerk, c.path("/publish"), nil).Want(200)
	return c.id
}

func (c *collecting) change(verb string) apitest.Answer {
	return c.Post(c.clerk, c.path("/"+verb), object{"reason": "会议决定"})
}

func (c *collecting) newPaper(fen int, source string) object {
	c.papers++
	return object{"amount_fen": fen, "received_on": c.day, "reference": fmt.Sprint(c.papers), "source": source}
}

func (c *collecting) check(entered apitest.Answer) apitest.Answer {
	c.T.Helper()
	if entered.Status >= 300 {
		c.T.Fatalf("not entered: %s", entered.Raw)
	}
	return c.Post(c.colleague, staffAPI+"receipts/"+entered.Text("id")+"/check", nil)
}

func (c *collecting) reverse(booked apitest.Answer) apitest.Answer {
	return c.check(c.Post(c.clerk, staffAPI+"receipts/"+booked.Text("id")+"/reverse", object{"reason": "记错了"}))
}

func (c *collecting) pay(i, fen int, source string) apitest.Answer {
	return c.Post(c.clerk, c.path("/homes/"+c.flats[i]+"/receipts"), c.newPaper(fen, source))
}

func (c *collecting) ofHome(i int, field string) string {
	return c.Get(c.clerk, c.path("/homes")).Text("items", i, field)
}

func (c *collecting) payBack(i, fen int, source string) apitest.Answer {
	return c.Post(c.clerk, pledges+"/"+c.ofHome(i, "pledge_id")+"/refunds", c.newPaper(fen, source))
}

func (c *collecting) payBill(fen int, collection string) apitest.Answer {
	c.papers++
	return c.Post(c.clerk, staffAPI+"expenses", object{"purpose": object{"type": "estate", "id": c.estateID},
		"source": "cash", "amount_fen": fen, "paid_on": c.day, "reference": fmt.Sprint(c.papers), "note": "工程款",
		"collection_id": collection})
}

func (c *collecting) promise(i, fen int) apitest.Answer {
	return c.Put(c.owners[i], "/api/v1/collections/"+c.id+"/pledges/"+c.flats[i], object{"amount_fen": fen})
}

func (c *collecting) wantHomes(field string, want ...int) {
	c.T.Helper()
	homes := c.Get(c.clerk, c.path("/homes")).Want(200)
	var got []int
	for i := range homes.Items("items") {
		got = append(got, int(homes.Number("items", i, field)))
	}
	if !slices.Equal(got, want) {
		c.T.Errorf("%s: %v, want %v", field, got, want)
	}
}

func (c *collecting) wantReminded(want float64) {
	c.T.Helper()
	told := c.Post(c.clerk, staffAPI+"ledger/remind", object{"purpose": object{"type": "estate", "id": c.estateID}})
	if told.Want(200).Number("reminded") != want {
		c.T.Errorf("%s, want %v", told.Raw, want)
	}
}

func (c *collecting) inLedger(what string) string {
	return staffAPI + what + "?purpose_type=estate&purpose_id=" + c.estateID
}

func (c *collecting) onPhone(i int) apitest.Answer {
	return c.Get(c.owners[i], "/api/v1/collections/"+c.id).Want(200)
}

// wantBoth checks a figure of each home in the office and on its owner's phone.
func (c *collecting) wantBoth(field string, want ...int) {
	c.T.Helper()
	c.wantHomes(field, want...)
	total := c.Get(c.clerk, c.path("")).Number("received_fen")
	for i, fen := range want {
		if page := c.onPhone(i); page.Number("homes", 0, field) != float64(fen) || page.Number("received_fen") != total {
			c.T.Errorf("phone %d: want %s %d and a total of %v: %s", i, field, fen, total, page.Raw)
		}
	}
}

func (c *collecting) wantTask(code string, want bool) {
	c.T.Helper()
	if todo := c.Get(c.clerk, staffAPI+"todo").Want(200); strings.Contains(string(todo.Raw), code) != want {
		c.T.Errorf("task %s: want %v in %s", code, want, todo.Raw)
	}
}

func (c *collecting) wantPaused(want bool) {
	c.T.Helper()
	c.wantTask("collections_paused", want)
	for _, page := range []apitest.Answer{c.Get(c.clerk, c.path("")), c.onPhone(0), c.Get(c.owners[0], "/api/v1/me/home")} {
		if strings.Contains(string(page.Raw), `"paused":true`) != want {
			c.T.Errorf("paused: want %v in %s", want, page.Raw)
		}
	}
}

const pledges = "/api/v1/staff/pledges"

// money is a stairwell with its owners and a variant, and who keeps its ledger.
type money struct {
	*stairwell
	owners    []string
	plan      string
	colleague string
	day       string
}

func moneyOf(s *street, estate string) *money {
	m := &money{stairwell: s.stairwell(estate)}
	for i := range m.homes {
		m.owners = append(m.owners, s.bind(fmt.Sprint("payer-", i), m.home(i), "owner"))
	}
	m.plan = s.Post(s.clerk, lifts, m.variant(nil)).Want(201).Text("id")
	m.colleague = s.Staff(model.RoleCommunity, apitest.Street)
	m.day = s.Now().In(time.FixedZone("", 8*3600)).Format(time.DateOnly)
	return m
}

func (m *money) pledge(i int, more map[string]any) apitest.Answer {
	m.T.Helper()
	body := map[string]any{"plan_version": 1, "sources": []any{source("cash", 500000)}}
	for k, v := range more {
		body[k] = v
	}
	return m.Put(m.owners[i], "/api/v1/lift-plans/"+m.plan+"/pledges/"+m.home(i), body)
}

func source(name string, fen int) map[string]any {
	return map[string]any{"source": name, "amount_fen": fen}
}

func (m *money) entry(fen int, reference string) map[string]any {
	return map[string]any{"amount_fen": fen, "received_on": m.day, "reference": reference}
}

func (m *money) receive(pledge string, fen int, reference string) string {
	m.T.Helper()
	id := m.Post(m.clerk, pledges+"/"+pledge+"/receipts", m.entry(fen, reference)).Want(201).Text("id")
	m.Post(m.colleague, "/api/v1/staff/receipts/"+id+"/check", nil).Want(200)
	return id
}

func (m *money) status(pledge string) string {
	m.T.Helper()
	return m.Get(m.clerk, pledges+"/"+pledge).Want(200).Text("status")
}

func (m *money) ledger() apitest.Answer {
	m.T.Helper()
	return m.Get(m.clerk, "/api/v1/staff/ledger?purpose_type=lift&purpose_id="+m.plan).Want(200)
}

func (m *money) sound() {
	m.T.Helper()
	odd, err := m.Funds.ListUnbalancedVouchers(m.T.Context())
	apitest.Check(m.T, err)
	if len(odd) > 0 {
		m.T.Errorf("vouchers that do not balance: %v", odd)
	}
}

// fundVote has the stairwell vote on its maintenance fund.
func (m *money) fundVote(kind, subject, choice string) string {
	m.T.Helper()
	motion := m.Post(m.clerk, "/api/v1/staff/motions", map[string]any{
		"scope": map[string]any{"type": "unit", "id": m.unit}, "kind": kind, "subject": subject, "title": "维修资金",
		"text":     "是否同意？",
		"opens_at": m.Now().Add(-time.Minute), "closes_at": m.Now().Add(time.Hour), "count_until": m.Now().Add(time.Hour),
	}).Want(201).Text("id")
	path := "/api/v1/staff/motions/" + motion
	m.Post(m.clerk, path+"/publish", nil).Want(200)
	for _, owner := range m.owners {
		ballots := m.Get(owner, "/api/v1/motions/"+motion).Want(200)
		for i := range ballots.Items("my_ballots") {
			m.Put(owner, "/api/v1/motions/"+motion+"/ballots/"+ballots.Text("my_ballots", i, "voter_id"),
				map[string]any{"choice": choice}).Want(200)
		}
	}
	m.Post(m.clerk, path+"/close", map[string]any{"reason": "都投了"}).Want(200)
	return motion
}

func (m *money) caller() model.Caller {
	return model.Caller{Kind: model.StaffSession, ID: store.NewID(), Role: model.RoleStreet, AreaCode: apitest.Street}
}

// entered has the office enter a pledge that it was handed.
func (m *money) entered(purpose, id string, contributor map[string]any, from string, fen int) apitest.Answer {
	m.T.Helper()
	return m.Post(m.clerk, pledges, map[string]any{"purpose": map[string]any{"type": purpose, "id": id},
		"contributor": contributor, "source": from, "amount_fen": fen})
}

func (m *money) household(i int) map[string]any {
	return map[string]any{"type": "household", "property_id": m.home(i)}
}

func (m *money) pledged(pledges, fen int) {
	m.T.Helper()
	if view := m.ledger(); view.Number("overview", "pledges") != float64(pledges) ||
		view.Number("overview", "pledged_fen") != float64(fen) {
		m.T.Errorf("want %d pledges of %d: %s", pledges, fen, view.Raw)
	}
}

// soldHome is 甲's home with a signed lift share of 50,000 yuan, of which 30,000 are paid, and a gift of 800 to the
// estate, of which 300 are paid.
type soldHome struct {
	*households
	books                        *money
	seller, binding, share, gift string
}

func (w *soldHome) mine(token string) apitest.Answer {
	return w.Get(token, "/api/v1/pledges").Want(200)
}

func (w *soldHome) makeDue(pledge string) {
	w.Post(w.clerk, pledges+"/"+pledge+"/confirm", map[string]any{"due_on": w.day(3)}).Want(200)
}

// wantCertificate looks for words, separated by spaces; those after a minus must be absent.
func (w *soldHome) wantCertificate(token, pledge, words string) {
	w.T.Helper()
	path := "/api/v1/pledges/"
	if token == w.clerk {
		path = pledges + "/"
	}
	text := strings.Join(papertest.Paragraphs(w.T.(*testing.T), w.Get(token, path+pledge+"/certificate.pdf").Want(200).Raw), "")
	if token != w.clerk {
		payer := w.Get(token, path+pledge+"/certificate").Want(200).Text("blocks", 2, "text")
		if !strings.HasPrefix(payer, "出资人：") || !strings.Contains(text, payer) {
			w.T.Errorf("the phone shows %s, the paper %s", payer, text)
		}
	}
	for word := range strings.FieldsSeq(words) {
		if word, absent := strings.CutPrefix(word, "-"); strings.Contains(text, word) == absent {
			w.T.Errorf("%s (absent: %t) in %s", word, absent, text)
		}
	}
}

func (w *soldHome) namePayer(path string, ids ...string) apitest.Answer {
	a := w.Post(w.clerk, path+"/payer", map[string]any{"payer_ids": append([]string{}, ids...), "reason": "双方约定"})
	if a.Body["id"] != nil {
		w.Post(w.second, "/api/v1/staff/endings/"+a.Text("id")+"/confirm", nil).Want(200)
	}
	return a
}

var (
	threeShares = []int{60_000, 90_000, 150_000}
	sixOf       = func(yuan int) []int { return slices.Repeat([]int{yuan}, 6) }
)
