package journey

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/internal/store"
	"gongdi/model"
)

// liftAccount is a lift whose agreement is in force. Its methods take and return yuan.
type liftAccount struct {
	*money
	pledges []string // by home
	vote    string
}

// eachLiftAccount gives a test a way to make stairwells of six homes, the first of which sign for some shares.
func eachLiftAccount(t *testing.T, test func(t *testing.T, signed func(shares ...int) *liftAccount)) {
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		test(t, func(shares ...int) *liftAccount { return newLiftAccount(h, shares...) })
	})
}

// newPlannedLift returns a stairwell of six bound owners with a plan on which nobody has voted.
func newPlannedLift(h *apitest.App, shares ...int) *liftAccount {
	s := &street{App: h, clerk: h.Staff(model.RoleStreet, apitest.Street), estates: map[string]string{}}
	name := fmt.Sprintf("结算%v号院", s.Get(s.clerk, "/api/v1/staff/estates").Want(200).Number("total")+1)
	list := "小区,社区,楼栋,单元,楼层,房号,面积,产权人\n"
	for i, owner := range []rune("甲乙丙丁戊己") {
		list += fmt.Sprintf("%s,临江社区,1栋,1单元,%d,%d01,80,测试%c\n", name, i+1, i+1, owner)
	}
	s.estates[name] = s.Upload(s.clerk, "/api/v1/staff/roster-imports", "list.csv", []byte(list)).Want(201).
		Text("estates", 0, "id")
	l := &liftAccount{money: moneyOf(s, name)}
	l.plan = l.Post(l.clerk, lifts, l.fixedTerms(shares...)).Want(201).Text("id")
	return l
}

// newVotedLift returns a lift whose vote has passed, and which nobody has signed.
func newVotedLift(h *apitest.App, shares ...int) *liftAccount {
	l := newPlannedLift(h, shares...)
	l.votes(l.plan, l.owners, func(motion apitest.Answer) {
		l.vote = motion.Text("id")
		l.Put(l.clerk, l.at("/motion"), map[string]any{"motion_id": motion.Text("id")}).Want(204)
	})
	return l
}

func newLiftAccount(h *apitest.App, shares ...int) *liftAccount {
	l := newVotedLift(h, shares...)
	for i := range shares {
		l.signShare(i, 1)
	}
	return l
}

func (l *liftAccount) at(path string) string { return lifts + "/" + l.plan + path }

func (l *liftAccount) fixedTerms(shares ...int) map[string]any {
	cost, households := 0, []any{}
	for i := range l.homes {
		own := map[string]any{"property_id": l.home(i), "joins": i < len(shares)}
		if i < len(shares) {
			own["fixed_fen"], cost = shares[i]*100, cost+shares[i]*100
		}
		households = append(households, own)
	}
	terms := map[string]any{"unit_id": l.unit, "title": "方案", "cost_fen": cost, "households": households,
		"sharing": map[string]any{"mode": "fixed"}}
	if slices.Min(shares) == slices.Max(shares) {
		terms["sharing"] = map[string]any{"mode": "equal"}
		for _, own := range households {
			delete(own.(map[string]any), "fixed_fen")
		}
	}
	return terms
}

func (l *liftAccount) recordOutside(kind string) apitest.Answer {
	l.T.Helper()
	return recorder{l.street, l.colleague}.record("", kind, fields{"scope": fields{"type": "unit", "id": l.unit}, "lift_plan_id": l.plan})
}

// newSignedWithPaper returns a lift in force whose last home signed on paper.
func newSignedWithPaper(h *apitest.App) *liftAccount {
	l := newVotedLift(h, sixOf(50_000)...)
	for i := range 5 {
		l.signShare(i, 1)
	}
	sheet := l.Post(l.clerk, l.at("/sheets"), l.newSheet(l.home(5), 1)).Want(201).Text("id")
	l.Post(l.colleague, l.at("/sheets/"+sheet+"/confirm"), nil).Want(204)
	return l
}

// publicise posts the plan's first version for ten days, and returns the notice's id.
func (l *liftAccount) publicise() string {
	return l.publicity("", fields{"subject": "lift_scheme", "publicity_days": 10, "audience": fields{"type": "unit", "id": l.unit},
		"about": fields{"type": "lift_plan", "id": l.plan, "version": 1}})
}

// passPublicity lets two weeks pass, after which the clerk has to log in again.
func (l *liftAccount) passPublicity() {
	l.Wait(14 * 24 * time.Hour)
	l.clerk = l.Staff(model.RoleStreet, apitest.Street)
}

func (l *liftAccount) revise(shares ...int) {
	l.T.Helper()
	terms := l.fixedTerms(shares...)
	delete(terms, "unit_id")
	terms["reason"] = "修改"
	l.Put(l.clerk, l.at(""), terms).Want(200)
	l.Post(l.colleague, l.at("/revision/confirm"), nil).Want(200)
}

func (l *liftAccount) signShare(i, version int) {
	l.T.Helper()
	l.Put(l.owners[i], "/api/v1/lift-plans/"+l.plan+"/agreement/"+l.home(i),
		map[string]any{"accept": true, "agreement_version": version}).Want(200)
	all := l.Get(l.clerk, pledges+"?purpose_type=lift&purpose_id="+l.plan).Want(200)
	id := all.Text("items", len(all.Items("items"))-1, "id")
	l.Post(l.clerk, pledges+"/"+id+"/confirm", map[string]any{"due_on": l.day}).Want(200)
	l.pledges = append(l.pledges, id)
}

func (l *liftAccount) enter(pledge, kind, source string, yuan int) apitest.Answer {
	body := l.entry(yuan*100, store.NewID())
	body["source"] = source
	return l.Post(l.clerk, pledges+"/"+pledge+"/"+kind, body)
}

func (l *liftAccount) check(voucher apitest.Answer) apitest.Answer {
	l.T.Helper()
	return l.Post(l.colleague, "/api/v1/staff/receipts/"+voucher.Text("id")+"/check", nil)
}

// pay books what each home pays or, below 0, is refunded.
func (l *liftAccount) pay(yuan ...int) {
	l.T.Helper()
	for i, sum := range yuan {
		if sum > 0 {
			l.check(l.enter(l.pledges[i], "receipts", "cash", sum).Want(201)).Want(200)
		} else if sum < 0 {
			l.check(l.enter(l.pledges[i], "refunds", "cash", -sum).Want(201)).Want(200)
		}
	}
}

func (l *liftAccount) purpose() map[string]any { return map[string]any{"type": "lift", "id": l.plan} }

func (l *liftAccount) spend(source string, yuan int) {
	l.T.Helper()
	l.check(l.Post(l.clerk, "/api/v1/staff/expenses", map[string]any{"purpose": l.purpose(), "source": source,
		"amount_fen": yuan * 100, "paid_on": l.day, "reference": store.NewID(), "note": "工程款"}).Want(201)).Want(200)
}

func (l *liftAccount) propose(unpaid int) apitest.Answer {
	return l.Post(l.clerk, l.at("/settlements"), map[string]any{"reason": "竣工结算", "unpaid_fen": unpaid * 100})
}

func (l *liftAccount) settle(unpaid int, balances ...int) (id string) {
	l.T.Helper()
	s := l.propose(unpaid).Want(201)
	for i, want := range balances {
		if s.Text("homes", i, "property_id") != l.home(i) || s.Number("homes", i, "balance_fen") != float64(want*100) {
			l.T.Fatalf("want balances %v: %s", balances, s.Raw)
		}
	}
	l.Do("POST", l.colleague, l.at("/settlements/"+s.Text("id")+"/confirm"), nil, "Idempotency-Key", store.NewID()).Want(200)
	return s.Text("id")
}

func (l *liftAccount) giveUp() {
	l.T.Helper()
	l.Post(l.clerk, l.at("/withdraw"), map[string]any{"reason": "管线迁不了"}).Code(409, "second_person_needed")
	l.Post(l.colleague, l.at("/withdraw"), map[string]any{"reason": "管线迁不了"}).Want(204)
}

func (l *liftAccount) wantRefundsDue(yuan ...int) {
	l.T.Helper()
	for i, want := range yuan {
		if p := l.Get(l.clerk, pledges+"/"+l.pledges[i]).Want(200); p.Number("refund_due_fen") != float64(want*100) {
			l.T.Fatalf("home %d is due %d: %s", i, want, p.Raw)
		}
	}
}

// wantDunned compares what each home screen asks for.
func (l *liftAccount) wantDunned(yuan ...int) {
	l.T.Helper()
	for i, want := range yuan {
		home, got := l.Get(l.owners[i], "/api/v1/me/home").Want(200), 0.0
		for n := range home.Items("payments") {
			if home.Text("payments", n, "purpose", "id") == l.plan {
				got += home.Number("payments", n, "to_come_fen")
			}
		}
		if got != float64(want*100) {
			l.T.Fatalf("home %d is asked for %v fen, want %d yuan", i, got, want)
		}
	}
}

func (l *liftAccount) wantReminded(homes float64) {
	l.T.Helper()
	got := l.Post(l.clerk, "/api/v1/staff/ledger/remind", map[string]any{"purpose": l.purpose()}).Want(200)
	if got.Number("reminded") != homes {
		l.T.Fatalf("want %v homes reminded: %s", homes, got.Raw)
	}
}

func (l *liftAccount) wantClosed() {
	l.T.Helper()
	for source, fen := range l.ledger().At("balances").(map[string]any) {
		if fen != 0.0 && source != "in_kind" {
			l.T.Fatalf("%v fen of %s are left", fen, source)
		}
	}
	l.wantDunned(make([]int, len(l.pledges))...)
	l.wantRefundsDue(make([]int, len(l.pledges))...)
	l.wantReminded(0)
	l.sound()
}

func (l *liftAccount) wantTasks(codes ...string) {
	l.T.Helper()
	todo, got := l.Get(l.clerk, "/api/v1/staff/todo").Want(200), []string{}
	for i := range todo.Items("items") {
		if todo.Text("items", i, "code") != "lift_steps" && strings.Contains(fmt.Sprint(todo.At("items", i)), l.plan) {
			got = append(got, todo.Text("items", i, "code"))
		}
	}
	if !slices.Equal(got, codes) {
		l.T.Fatalf("the tasks are %v, want %v", got, codes)
	}
}

func (l *liftAccount) wantTold(home int, words string) {
	l.T.Helper()
	if inbox := l.Get(l.owners[home], "/api/v1/inbox").Want(200); !strings.Contains(string(inbox.Raw), words) {
		l.T.Errorf("home %d was not told %s: %s", home, words, inbox.Raw)
	}
}

func (l *liftAccount) trySigning(plan string, home, version int) apitest.Answer {
	return l.Put(l.owners[home], "/api/v1/lift-plans/"+plan+"/agreement/"+l.home(home), fields{"accept": true, "agreement_version": version})
}

// wantMoney checks every home in the office, in the phone's list, on its home screen and in a reminder.
func (l *liftAccount) wantMoney(homes ...homeMoney) {
	l.T.Helper()
	var owed []int
	var owing float64
	for i, want := range homes {
		office := l.Get(l.clerk, pledges+"/"+l.pledges[i]).Want(200)
		own := l.Get(l.owners[i], "/api/v1/pledges").Want(200).Items("items")
		at := slices.IndexFunc(own, func(p any) bool { return p.(map[string]any)["id"] == l.pledges[i] })
		if got := readHomeMoney(office.At()); got != want || readHomeMoney(own[at]) != want {
			l.T.Fatalf("home %d: want %+v, office %+v, phone %+v: %s", i, want, got, readHomeMoney(own[at]), office.Raw)
		}
		owed = append(owed, want.owed)
		if want.owed > 0 {
			owing++
		}
	}
	l.wantDunned(owed...)
	l.exec("UPDATE pledges SET reminded_on = ''")
	l.wantReminded(owing)
	l.sound()
}

func (l *liftAccount) answerTopUp(home int, verb, settlement string, part int) apitest.Answer {
	return l.Post(l.owners[home], "/api/v1/pledges/"+l.pledges[home]+"/top-up"+verb,
		fields{"settlement_id": settlement, "part_fen": part * 100})
}

// overrun has six homes pay 50,000 each, and asks each for 10,000 more. The first two accept, and the first pays.
func (l *liftAccount) overrun() (settlement string) {
	l.pay(sixOf(50_000)...)
	l.spend("cash", 300_000)
	id := l.settle(60_000, sixOf(10_000)...)
	l.answerTopUp(0, "", id, 60_000).Want(204)
	l.answerTopUp(1, "", id, 60_000).Want(204)
	l.pay(10_000)
	l.wantMoney(afterOverrun...)
	return id
}

func (l *liftAccount) annul() apitest.Answer {
	l.Wait(time.Second)
	defer l.Wait(time.Second)
	return l.annulDecision(l.vote)
}

// strike finds that a home's account was an impostor's, strikes one kind of its acts, and binds the true owner.
func (l *liftAccount) strike(home int, act string) {
	l.T.Helper()
	binding := l.Get(l.clerk, staffHomes+l.home(home)+"/page").Text("bindings", 0, "id")
	l.Post(l.clerk, staffAPI+"bindings/"+binding+"/end", fields{"reason": "冒用", "cause": "not_the_person"}).Want(200)
	open := l.Get(l.clerk, doubtsPath+"?status=open").Want(200)
	for i := range open.Items("items") {
		if open.Text("items", i, "act") == act {
			l.strikeTogether(l.colleague, open.Text("items", i, "id"))
		}
	}
	l.owners[home] = l.bind("owner of "+l.home(home), l.home(home), "owner")
}

func (l *liftAccount) enterExpense(query string, yuan int) apitest.Answer {
	return l.Post(l.clerk, staffAPI+"expenses"+query, fields{"purpose": l.purpose(), "source": "cash",
		"amount_fen": yuan * 100, "paid_on": l.day, "reference": store.NewID(), "note": "工程款"}).Want(201)
}

// wantNext checks the lift's stage and next step, and whether that step is a line of 今日待办.
func (l *liftAccount) wantNext(stage, code string, isTask bool) {
	l.T.Helper()
	way := l.Get(l.clerk, l.at("/way")).Want(200)
	got := ""
	if way.At("next") != nil {
		got = way.Text("next", "code")
	}
	todo, isListed := l.Get(l.clerk, "/api/v1/staff/todo").Want(200), false
	for i := range todo.Items("items") {
		if todo.Text("items", i, "code") == "lift_steps" {
			isListed = strings.Contains(fmt.Sprint(todo.At("items", i)), l.plan)
		}
	}
	if way.Text("stage") != stage || got != code || isListed != isTask {
		l.T.Fatalf("want %s, %s, a task: %v; listed: %v, %s", stage, code, isTask, isListed, way.Raw)
	}
}

// homeMoney is, in yuan, what a home owes, is requested, can claim and can be refunded now.
type homeMoney struct{ owed, requested, claim, due int }

func allSix(m homeMoney) []homeMoney { return slices.Repeat([]homeMoney{m}, 6) }

func readHomeMoney(pledge any) homeMoney {
	yuan := func(of any, name string) int {
		object, _ := of.(map[string]any)
		fen, _ := object[name].(float64)
		return int(fen) / 100
	}
	return homeMoney{yuan(pledge, "owed_fen"), yuan(pledge.(map[string]any)["settlement"], "requested_fen"),
		yuan(pledge, "refund_claim_fen"), yuan(pledge, "refund_due_fen")}
}

// firstHomes names some homes; the others are like the last of them.
func firstHomes(homes ...homeMoney) []homeMoney {
	return append(homes, allSix(homes[len(homes)-1])...)[:6]
}

var afterOverrun = firstHomes(homeMoney{}, homeMoney{owed: 10_000}, homeMoney{requested: 10_000})

func eachSixHomes(t *testing.T, test func(t *testing.T, l *liftAccount)) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) { test(t, newLiftAccount(h, sixOf(50_000)...)) })
}

// fiveHomes is a variant of 300,000 yuan that the first five homes of a stairwell share equally.
type fiveHomes struct{ money }

func eachFiveHomes(t *testing.T, test func(t *testing.T, f *fiveHomes)) {
	t.Helper()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		test(t, (&fiveHomes{*moneyOf(open(t, h), "供电局家属院")}).another(nil))
	})
}

// terms has the first homes join, with their own terms by index.
func (f *fiveHomes) terms(joining int, own map[int]fields) fields {
	var households []any
	mode := "equal"
	for i := range f.homes {
		h := fields{"property_id": f.home(i), "joins": i < joining}
		if maps.Copy(h, own[i]); h["fixed_fen"] != nil {
			mode = "fixed"
		}
		households = append(households, h)
	}
	return fields{"title": "均摊", "cost_fen": 300_000_00, "subsidy": fields{"mode": "none"},
		"sharing": fields{"mode": mode}, "households": households}
}

func (f *fiveHomes) another(own map[int]fields) *fiveHomes {
	other := *f
	other.plan = f.Post(f.clerk, lifts, f.variant(f.terms(5, own))).Want(201).Text("id")
	return &other
}

func (f *fiveHomes) path(rest string) string { return lifts + "/" + f.plan + rest }

func (f *fiveHomes) agreement() apitest.Answer { return f.readLiftPart(f.plan, "agreement") }

func (f *fiveHomes) declare(kind string, i int, accept bool) apitest.Answer {
	return f.Put(f.owners[i], "/api/v1/lift-plans/"+f.plan+"/"+kind+"/"+f.home(i),
		fields{"agreement_version": f.agreement().Number("version"), "accept": accept})
}

func (f *fiveHomes) sign(homes ...int) {
	f.T.Helper()
	for _, i := range homes {
		f.declare("agreement", i, true).Want(200)
	}
}

func (f *fiveHomes) link(motion apitest.Answer) {
	f.Put(f.clerk, f.path("/motion"), fields{"motion_id": motion.Text("id")}).Want(204)
}

func (f *fiveHomes) decide(choice string) (motionID string) {
	f.ballot(f.owners, choice, func(motion apitest.Answer) {
		f.link(motion)
		motionID = motion.Text("id")
	})
	return motionID
}

// pledgeID returns a home's newest pledge.
func (f *fiveHomes) pledgeID(i int) (id string) {
	all := f.Get(f.owners[i], "/api/v1/pledges").Want(200)
	for n := range all.Items("items") {
		if all.Text("items", n, "purpose", "id") == f.plan {
			id = all.Text("items", n, "id")
		}
	}
	return id
}

func (f *fiveHomes) pay(fen int, homes ...int) {
	for _, i := range homes {
		f.receive(f.pledgeID(i), fen, fmt.Sprint(f.plan, i, fen))
	}
}

func (f *fiveHomes) giveBack(fen, i int) {
	id := f.Post(f.clerk, pledges+"/"+f.pledgeID(i)+"/refunds", f.entry(fen, fmt.Sprint("back", i))).Want(201).Text("id")
	f.Post(f.colleague, "/api/v1/staff/receipts/"+id+"/check", nil).Want(200)
}

func (f *fiveHomes) wantPledge(i int, status string, fen, due float64) {
	f.T.Helper()
	got := f.Get(f.clerk, pledges+"/"+f.pledgeID(i)).Want(200)
	if got.Text("status") != status || got.Number("amount_fen") != fen || got.Number("refund_due_fen") != due {
		f.T.Errorf("home %d: want %s, %.0f, %.0f due back: %s", i, status, fen, due, got.Raw)
	}
}

// wantForce checks which version is in force, 0 for none, and how many homes have signed the present one.
func (f *fiveHomes) wantForce(version, signed float64) {
	f.T.Helper()
	got := f.agreement()
	inForce, _ := got.At("in_force_version").(float64)
	if inForce != version || got.At("in_force") != (version > 0) || got.Number("signed") != signed {
		f.T.Errorf("want version %v in force and %v signed: %.500s", version, signed, got.Raw)
	}
}

func (f *fiveHomes) wantReminded(want float64) {
	f.T.Helper()
	f.exec("UPDATE pledges SET due_on = ?, reminded_on = ''", f.day)
	got := f.Post(f.clerk, "/api/v1/staff/ledger/remind", fields{"purpose": fields{"type": "lift", "id": f.plan}})
	if got.Want(200).Number("reminded") != want {
		f.T.Errorf("want %v reminded: %s", want, got.Raw)
	}
}

func (f *fiveHomes) wantAgreed(version, joiners int) {
	f.T.Helper()
	db := f.DB.Read(f.T.Context())
	state, err := f.Lifts.StateIn(db, f.plan, 0)
	apitest.Check(f.T, err)
	got, err := f.Lifts.AgreedShares(db, state)
	apitest.Check(f.T, err)
	if (got == nil) != (version == 0) || got != nil && (got.Version != version || len(got.Joiners) != joiners) {
		f.T.Errorf("want version %d agreed with %d joiners: %+v", version, joiners, got)
	}
}

func (f *fiveHomes) confirmRevision() apitest.Answer {
	return f.Post(f.colleague, f.path("/revision/confirm"), nil)
}

func (f *fiveHomes) admit(body fields, homes ...int) {
	f.T.Helper()
	var ids []string
	for _, i := range homes {
		ids = append(ids, f.home(i))
	}
	body["property_ids"] = ids
	f.Post(f.clerk, f.path("/buy-in"), body).Want(200).Has(`"joining":{`)
	f.confirmRevision().Want(200)
}

// stairwell is a unit of an estate with its homes in order.
type stairwell struct {
	*street
	unit  string
	homes []any // {id, label, floor, …}
}

func (s *street) stairwell(estate string) *stairwell {
	s.T.Helper()
	units := s.Get(s.clerk, "/api/v1/staff/estates/"+s.estates[estate]+"/units").Want(200)
	w := &stairwell{street: s, unit: units.Text("items", 0, "id")}
	q := "&building=" + units.Text("items", 0, "building") + "&unit=" + units.Text("items", 0, "unit")
	w.homes = s.Get(s.clerk, "/api/v1/staff/properties?page_size=200&estate_id="+s.estates[estate]+
		q).Want(200).Items("items")
	return w
}

func (w *stairwell) home(i int) string { return w.homes[i].(map[string]any)["id"].(string) }

// variant is a plan over the stairwell, changed as told.
func (w *stairwell) variant(more map[string]any) map[string]any {
	body := map[string]any{
		"unit_id": w.unit, "title": "方案一", "cost_fen": 45000000, "subsidy": map[string]any{"mode": "fixed",
			"amount_fen": 10000000}, "other_fen": 0,
		"sharing": map[string]any{"mode": "coefficient", "coefficients": map[string]any{"1": 0, "2": 50, "3": 100, "4": 110,
			"5": 120, "6": 130, "7": 140}},
	}
	for k, v := range more {
		body[k] = v
	}
	return body
}

const lifts = "/api/v1/staff/lift-plans"

// readLiftPart returns one member of a lift plan's page, such as its agreement or its steps.
func (s *street) readLiftPart(plan, name string) apitest.Answer {
	s.T.Helper()
	page := s.Get(s.clerk, lifts+"/"+plan+"/page").Want(200)
	var members map[string]json.RawMessage
	apitest.Check(s.T, json.Unmarshal(page.Raw, &members))
	part := apitest.Answer{T: s.T, Status: page.Status, Raw: members[name]}
	apitest.Check(s.T, json.Unmarshal(part.Raw, &part.Body))
	return part
}

// newSheet returns the entry of a cost agreement that one home signed on paper today.
func (s *street) newSheet(home string, version int) fields {
	return fields{"kind": "agreement", "agreement_version": version, "accept": true,
		"homes":         []fields{{"property_id": home, "signed_on": s.day(0)}},
		"scan_file_ids": []string{s.paperPicture(s.T.(*testing.T))}}
}

// votes has the stairwell's owners decide on a variant, all in favour.
func (w *stairwell) votes(plan string, owners []string, tie func(apitest.Answer)) {
	w.T.Helper()
	w.ballot(owners, "agree", tie)
}

func (w *stairwell) ballot(owners []string, choice string, tie func(apitest.Answer)) {
	w.T.Helper()
	motion := w.Post(w.clerk, "/api/v1/staff/motions", map[string]any{
		"scope": map[string]any{"type": "unit", "id": w.unit}, "kind": "special", "subject": "lift", "title": "加装电梯",
		"text":     "是否同意？",
		"opens_at": w.Now().Add(-time.Minute), "closes_at": w.Now().Add(time.Hour), "count_until": w.Now().Add(time.Hour),
	}).Want(201)
	tie(motion)
	path := "/api/v1/staff/motions/" + motion.Text("id")
	w.Post(w.clerk, path+"/publish", nil).Want(200)
	for _, owner := range owners {
		ballots := w.Get(owner, "/api/v1/motions/"+motion.Text("id")).Want(200)
		for i := range ballots.Items("my_ballots") {
			w.Put(owner, "/api/v1/motions/"+motion.Text("id")+"/ballots/"+ballots.Text("my_ballots", i, "voter_id"),
				map[string]any{"choice": choice}).Want(200)
		}
	}
	w.Post(w.clerk, path+"/close", map[string]any{"reason": "都投了"}).Want(200)
}

func (w *stairwell) draftLiftVote(more fields) string {
	return w.Post(w.clerk, "/api/v1/staff/motions", withFields(fields{
		"scope": fields{"type": "unit", "id": w.unit}, "kind": "special", "subject": "lift", "title": "加装电梯",
		"text": "是否同意？", "opens_at": w.Now().Add(-time.Minute), "closes_at": w.Now().Add(time.Hour),
	}, more)).Want(201).Text("id")
}

func (w *stairwell) saveVariant(id string, more fields) apitest.Answer {
	body := w.variant(withFields(fields{"reason": "协商一致"}, more))
	delete(body, "unit_id")
	return w.Put(w.clerk, lifts+"/"+id, body).Want(200)
}

// listRequested returns the codes of a resident's next steps on the variant.
func (m *money) listRequested(token string) string {
	var codes []string
	home := m.Get(token, homeScreen).Want(200)
	for i := range home.Items("next") {
		if home.Text("next", i, "target_id") == m.plan {
			codes = append(codes, home.Text("next", i, "code"))
		}
	}
	return strings.Join(codes, " ")
}

// wantRequested checks a home's next steps, and how many requests its owner has ever been sent.
func (m *money) wantRequested(i int, codes string, requests int) {
	m.T.Helper()
	got := m.listRequested(m.owners[i])
	var sent int
	apitest.Check(m.T, m.DB.Read(m.T.Context()).Raw(`SELECT COUNT(*) FROM resident_tidings WHERE about_id = ?
AND kind IN ('lift_sign', 'lift_consent') AND resident_id = ?`, m.plan, m.Get(m.owners[i], "/api/v1/me").Text("id")).
		Scan(&sent).Error)
	if got != codes || sent != requests {
		m.T.Errorf("home %d: want %q after %d requests, got %q after %d", i, codes, requests, got, sent)
	}
}

// listPhoneSteps returns a resident's next steps as their codes, each with its sum in yuan if it has one.
func (s *street) listPhoneSteps(token string) []string {
	s.T.Helper()
	var steps []string
	for _, item := range s.Get(token, "/api/v1/me/home").Want(200).Items("next") {
		step := item.(map[string]any)
		if step["title"] == "" || step["button"] == "" || step["topic"] == "" || step["target_id"] == "" {
			s.T.Errorf("an incomplete step: %v", step)
		}
		words := step["code"].(string)
		if fen, has := step["amount_fen"].(float64); has {
			words += fmt.Sprint(" ", fen/100)
		}
		steps = append(steps, words)
	}
	return steps
}

// signs has an owner sign the cost agreement on a version for a home.
func (m *money) signs(i, version int) apitest.Answer {
	m.T.Helper()
	return m.Put(m.owners[i], "/api/v1/lift-plans/"+m.plan+"/agreement/"+m.home(i),
		map[string]any{"agreement_version": version, "accept": true})
}

// revise sends a variant as the office shows it, changed as told.
func (m *money) revise(change map[string]any) apitest.Answer {
	m.T.Helper()
	shown, body := m.Get(m.clerk, lifts+"/"+m.plan).Want(200), map[string]any{"reason": "修改"}
	for _, name := range []string{"title", "cost_fen", "cost_items", "compensation_fen", "subsidy", "other_fen", "sharing",
		"households", "running", "works"} {
		if v, there := shown.Body[name]; there {
			body[name] = v
		}
	}
	for k, v := range change {
		body[k] = v
	}
	return m.Put(m.clerk, lifts+"/"+m.plan, body).Want(200)
}

func (l *liftAccount) subsidize(yuan int) (pledge, voucher string) {
	l.T.Helper()
	pledge = l.Post(l.clerk, pledges, map[string]any{"purpose": l.purpose(), "contributor": map[string]any{"type": "treasury"},
		"source": "fiscal", "amount_fen": yuan * 100, "ground": "public_infrastructure"}).Want(201).Text("id")
	return pledge, l.receive(pledge, yuan*100, store.NewID())
}
