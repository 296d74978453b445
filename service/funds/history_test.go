package funds

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"gorm.io/gorm"
	"pgregory.net/rapid"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/share"
	"gongdi/service/evidence"
	"gongdi/service/lifts"
	"gongdi/service/registry"
)

// TestTheLedgerAgreesWithItsVouchers plays histories of pledges, signatures,
// money, corrections and new versions of a plan, and computes every figure anew
// from a list of what was done.
func TestTheLedgerAgreesWithItsVouchers(t *testing.T) {
	dbtest.SkipUnlessLong(t)
	dbtest.Each(t, func(t *testing.T, db *store.DB) {
		s := serviceOn(t, db)
		key, err := evidence.LoadKey(t.Context(), db, s.Vault)
		if err != nil {
			t.Fatal(err)
		}
		s.Lifts = &lifts.Service{DB: db, Vault: s.Vault, Audit: s.Audit, Key: key, Clock: time.Now}
		s.Lifts.Pledges = s
		s.ListDoubtedActs = func(*gorm.DB, string) ([]*model.Act, error) { return nil, nil } // these histories raise none
		rapid.Check(t, func(r *rapid.T) {
			h := history{T: r, s: s, t: t, promises: map[string]promise{}, signed: map[string]bool{}}
			h.begin()
			for range rapid.IntRange(5, 30).Draw(r, "steps") {
				h.step()
			}
			h.agrees()
		})
	})
}

// promise is what stands for a home, as the list of what was done has it.
type promise struct {
	id        string
	version   int
	sum       quantity.Fen
	withdrawn bool
}

// moved is money of one pledge, or spent when it is of none.
type moved struct {
	voucher, pledge string
	kind            model.VoucherKind
	fen             quantity.Fen
	reversed        bool
}

type history struct {
	*rapid.T
	s                *Service
	t                *testing.T
	clerk, colleague model.Caller
	homes            []string
	owners           []model.Caller
	plan             *lifts.Plan
	promises         map[string]promise // by home
	ended            []promise          // settled before the present one, by their ids
	signed           map[string]bool
	money            []moved
}

func (h *history) must(err error) {
	if err != nil {
		h.Fatal(err)
	}
}

// did reports whether a call did what was asked; a refusal changes nothing.
func (h *history) did(err error) bool {
	var refusal *fault.Error
	if err != nil && !errors.As(err, &refusal) {
		h.Fatal(err)
	}
	return err == nil
}

func (h *history) begin() {
	const area = "520523001001"
	estate, building, unit, now := store.NewID(), store.NewID(), store.NewID(), h.s.Now()
	rows := []any{
		&model.Estate{ID: estate, AreaCode: area, Name: "试院" + estate, CreatedAt: now},
		&model.Building{ID: building, EstateID: estate, Label: "1栋", SortKey: "1"},
		&model.Unit{ID: unit, EstateID: estate, BuildingID: building, Label: "1单元", SortKey: "1"},
	}
	for i := range 4 {
		floor, size, id, owner := i+1, quantity.Area(8000), store.NewID(), store.NewID()
		rows = append(rows, &model.Property{
			ID: id, EstateID: estate, BuildingID: building, UnitID: unit, Room: fmt.Sprint(floor, "01"),
			Label: fmt.Sprintf("1栋1单元%d01", floor), SortKey: fmt.Sprint(floor),
			Floor: &floor, Use: model.UseResidential, Area: &size, AreaSource: model.AreaRegistered, CreatedAt: now,
			UpdatedAt: now,
		}, &model.Binding{ID: store.NewID(), ResidentID: owner, PropertyID: id, EstateID: estate,
			Relation: model.RelationOwner, Status: model.BindingVerified, CreatedAt: now})
		h.homes, h.owners = append(h.homes, id), append(h.owners, model.Caller{Kind: model.ResidentSession, ID: owner})
	}
	h.must(store.Tx(h.t.Context(), h.s.DB, func(tx *gorm.DB) error {
		for _, row := range rows {
			if err := tx.Create(row).Error; err != nil {
				return err
			}
		}
		return nil
	}))
	h.clerk = model.Caller{Kind: model.StaffSession, ID: store.NewID(), Role: model.RoleStreet, AreaCode: "520523001"}
	h.colleague = h.clerk
	h.colleague.ID = store.NewID()
	var err error
	h.plan, err = h.s.Lifts.Create(h.t.Context(), h.clerk, lifts.Draft{UnitID: unit, Title: "方案", Terms: termsOf(1000)})
	h.must(err)
}

func termsOf(cost quantity.Fen) model.LiftTerms {
	return model.LiftTerms{Bill: share.Bill{Cost: cost, Subsidy: share.Subsidy{Grant: share.NoGrant}},
		Sharing: share.Sharing{Mode: share.Equal}}
}

func (h *history) purpose() model.Purpose {
	return model.Purpose{Type: model.ForLift, ID: h.plan.Plan.ID}
}

func (h *history) step() {
	ctx, i := h.t.Context(), rapid.SampledFrom([]int{0, 0, 0, 0, 0, 1, 2, 3}).Draw(h.T, "home") // much befalls one home
	home, fen := h.homes[i], quantity.Fen(rapid.IntRange(1, 400).Draw(h.T, "fen"))
	version := h.plan.Plan.Version
	d := Draft{Purpose: h.purpose(), Version: version, Contributor: model.Household, PropertyID: home,
		Parts: []model.PledgePart{{Source: model.Cash, Amount: fen}}}
	switch rapid.SampledFrom([]string{"pledge", "enter", "withdraw", "sign", "sign", "unsign", "receive", "receive",
		"receive", "refund", "spend", "reverse", "reverse", "revise", "correct"}).Draw(h.T, "does") {
	case "pledge":
		if p, err := h.s.MakePledge(ctx, h.owners[i], model.RelationOwner, d); h.did(err) {
			h.promised(home, promise{id: p.ID, version: version, sum: fen})
		}
	case "enter":
		at, err := h.s.PurposeOf(ctx, h.clerk, h.purpose(), "")
		h.must(err)
		if p, err := h.s.Enter(ctx, h.clerk, at, d); h.did(err) {
			h.promised(home, promise{id: p.ID, version: version, sum: fen})
		}
	case "withdraw":
		if p, there := h.promises[home]; there && h.onPledge(p.id,
			func(row *model.Pledge) error { _, err := h.s.Withdraw(ctx, h.owners[i], row); return err }) {
			p.withdrawn = true
			h.promises[home] = p
		}
	case "sign", "unsign":
		h.sign(i)
	case "receive", "refund":
		h.pay(home, fen)
	case "spend":
		at, err := h.s.PurposeOf(ctx, h.clerk, h.purpose(), "")
		h.must(err)
		v, err := h.s.Spend(ctx, h.clerk, at, Entry{Source: model.Cash, Amount: fen, OnDate: quantity.DateOf(h.s.Now()),
			Reference: store.NewID(), Note: "付款"})
		h.booked(v, err, "")
	case "reverse":
		h.reverse()
	case "revise":
		h.revise("方案", termsOf(1000+4*fen))
	case "correct":
		before := h.plan.As.Digest
		h.revise(fmt.Sprint("方案", fen), h.plan.As.Terms)
		if h.plan.As.Digest != before || h.plan.Plan.Version != version {
			h.Fatal("a title made a new version")
		}
	}
}

// promised notes a home's new pledge; the one before ends unless it goes on.
func (h *history) promised(home string, p promise) {
	if old, there := h.promises[home]; there && old.id != p.id {
		old.withdrawn = true
		h.ended = append(h.ended, old)
	}
	h.ended = slices.DeleteFunc(h.ended, func(old promise) bool { return old.id == p.id })
	h.promises[home] = p
}

func (h *history) onPledge(id string, do func(*model.Pledge) error) bool {
	row, err := h.s.PledgeOf(h.t.Context(), h.clerk, id)
	h.must(err)
	return h.did(do(row))
}

// sign has a home sign the agreement, or take its signature back.
func (h *history) sign(i int) {
	home := h.homes[i]
	tie := &registry.BoundHome{PropertyID: home, UnitID: h.plan.Plan.UnitID, Relation: model.RelationOwner}
	accept := !h.signed[home]
	_, err := h.s.Lifts.Sign(h.t.Context(), h.owners[i], h.plan.Plan.ID, tie,
		lifts.Declaration{PropertyID: home, Version: h.plan.Plan.Version, Kind: model.LiftAgreement, Accept: accept})
	switch {
	case !h.did(err):
		if accept {
			h.Fatal("an earlier pledge blocks a signature: ", err)
		}
	case accept:
		h.signed[home] = true
		rows, _, err := h.s.PledgesOfHome(h.t.Context(), home, 0, 100)
		h.must(err)
		for _, p := range rows {
			if p.Stage != model.PledgeWithdrawn {
				h.promised(home, promise{id: p.ID, version: h.plan.Plan.Version, sum: h.plan.Share(home).Fen})
			}
		}
	default:
		h.signed[home] = false
		p := h.promises[home]
		p.withdrawn = true
		h.promises[home] = p
	}
}

// paid is what came in for a pledge and went back, by the list of what was done.
func (h *history) paid(pledge string) (in, back quantity.Fen) {
	for _, m := range h.money {
		switch {
		case m.reversed || m.pledge != pledge:
		case m.kind == model.Receipt:
			in += m.fen
		case m.kind == model.Refund:
			back += m.fen
		}
	}
	return in, back
}

// pay has money come in for a home's pledge, or go back: all of it as often as a part.
// Whoever has not left the plan may pay what is open, however much went back before.
func (h *history) pay(home string, fen quantity.Fen) {
	p, there := h.promises[home]
	if !there {
		return
	}
	e := Entry{Source: model.Cash, Amount: fen, OnDate: quantity.DateOf(h.s.Now()), Reference: store.NewID()}
	row, err := h.s.PledgeOf(h.t.Context(), h.clerk, p.id)
	h.must(err)
	in, back := h.paid(p.id)
	switch rapid.IntRange(0, 4).Draw(h.T, "way") {
	case 0:
		e.Amount = max(in-back, 1)
		fallthrough
	case 1:
		v, err := h.s.Refund(h.t.Context(), h.clerk, row, e)
		h.booked(v, err, p.id)
	default:
		open := !p.withdrawn && p.version == h.plan.Plan.Version && fen <= p.sum-(in-back)
		v, err := h.s.Receive(h.t.Context(), h.clerk, row, e)
		if h.booked(v, err, p.id) != open {
			h.Fatalf("%s of %s (%s in, %s back, signed: %t, %+v): %v", fen, p.sum, in, back, h.signed[home], p, err)
		}
	}
}

// booked has another person check a voucher, and notes the money.
func (h *history) booked(v *model.Voucher, err error, pledge string) bool {
	if !h.did(err) {
		return false
	}
	if _, err := h.s.Check(h.t.Context(), h.colleague, v); !h.did(err) {
		_, err := h.s.Reject(h.t.Context(), h.colleague, v, "不符")
		h.must(err)
		return false
	}
	if v.Kind != model.Reversal {
		h.money = append(h.money, moved{voucher: v.ID, pledge: pledge, kind: v.Kind, fen: v.Amount})
	}
	return true
}

func (h *history) reverse() {
	if len(h.money) == 0 {
		return
	}
	m := &h.money[rapid.IntRange(0, len(h.money)-1).Draw(h.T, "voucher")]
	v, err := h.s.VoucherOf(h.t.Context(), h.clerk, m.voucher)
	h.must(err)
	back, err := h.s.Reverse(h.t.Context(), h.clerk, v, "录错")
	if h.booked(back, err, m.pledge) {
		m.reversed = true
	}
}

// revise changes the plan; one that somebody relies on needs the colleague.
func (h *history) revise(title string, terms model.LiftTerms) {
	id, version := h.plan.Plan.ID, h.plan.Plan.Version
	next, err := h.s.Lifts.Revise(h.t.Context(), h.clerk, id, lifts.Draft{Title: title, Terms: terms, Reason: "修改"})
	h.must(err)
	if next.Plan.Version == version {
		if confirmed, err := h.s.Lifts.ConfirmRevision(h.t.Context(), h.colleague, id, time.Time{}); h.did(err) {
			next = confirmed
		}
	}
	if h.plan = next; next.Plan.Version != version {
		h.signed = map[string]bool{}
	}
}

// agrees compares what the services say with the list of what was done.
func (h *history) agrees() {
	ctx := h.t.Context()
	var want Total
	in, back := map[string]quantity.Fen{}, map[string]quantity.Fen{}
	for _, m := range h.money {
		switch {
		case m.reversed:
		case m.kind == model.Receipt:
			want.In, in[m.pledge] = want.In+m.fen, in[m.pledge]+m.fen
		case m.kind == model.Refund:
			want.Refunded, back[m.pledge] = want.Refunded+m.fen, back[m.pledge]+m.fen
		default:
			want.Out += m.fen
		}
	}
	excess, pledged, pledges := map[string]quantity.Fen{}, quantity.Fen(0), 0
	for _, p := range h.ended {
		excess[p.id] = in[p.id] - back[p.id]
	}
	for home, p := range h.promises {
		left := in[p.id] - back[p.id]
		switch settled := in[p.id] > 0 && left == 0; {
		case p.withdrawn || p.version != h.plan.Plan.Version:
			excess[p.id] = left
		case settled && !h.signed[home]: // a signature binds, money that went back or not
		default:
			excess[p.id], pledged, pledges = left-p.sum, pledged+p.sum, pledges+1
		}
	}
	o, err := h.s.OverviewOf(ctx, h.purpose())
	h.must(err)
	var got Total
	for _, t := range o.Sources {
		got.In, got.Refunded, got.Out = got.In+t.In, got.Refunded+t.Refunded, got.Out+t.Out
	}
	if got != want || got.Balance() < 0 {
		h.Errorf("the ledger has %+v, its vouchers %+v", got, want)
	}
	h.noticeAgrees(want)
	if o.Pledged != pledged || o.Pledges != pledges {
		h.Errorf("%d pledges of %s, computed %d of %s", o.Pledges, o.Pledged, pledges, pledged)
	}
	all, _, err := h.s.PledgesTo(ctx, h.purpose(), 0, 1000)
	h.must(err)
	standing, claims, paid := map[string]int{}, map[string]quantity.Fen{}, map[string]quantity.Fen{}
	due := quantity.Fen(0)
	for _, p := range all {
		due += p.Standing.RefundDue
		claims[p.PropertyID] += max(excess[p.ID], 0)
		paid[p.PropertyID] += in[p.ID] - back[p.ID]
		if !p.Standing.isOver() {
			standing[p.PropertyID]++
		}
	}
	for home := range claims {
		claims[home] = min(claims[home], max(paid[home], 0))
	}
	if payable := min(sumFen(claims), want.Balance()); due != payable {
		h.Errorf("%s is due back, computed %s", due, payable)
	}
	for home, n := range standing {
		if n > 1 {
			h.Errorf("home %s has %d pledges", home, n)
		}
	}
	promised, err := h.s.PledgedTo(ctx, h.purpose())
	h.must(err)
	if p := promised[model.Cash]; p.Pledged != pledged || p.Paid > p.Pledged {
		h.Errorf("%+v is pledged in cash, computed %s", p, pledged)
	}
	odd, err := h.s.ListUnbalancedVouchers(ctx)
	h.must(err)
	if len(odd) > 0 {
		h.Errorf("vouchers that do not balance: %v", odd)
	}
}

var amountOfExpense = regexp.MustCompile(`(?m)^\| \d{4}-\d\d-\d\d \| .* \| ([\d,.]+) \| .* \|$`)

// noticeAgrees holds what residents read against the ledger: the entries that a
// notice lists come to what it says was spent, and the overview says the same.
func (h *history) noticeAgrees(want Total) {
	at, err := h.s.PurposeOf(h.t.Context(), h.clerk, h.purpose(), "")
	h.must(err)
	text, err := h.s.composeAccountNotice(h.t.Context(), at)
	h.must(err)
	listed := quantity.Fen(0)
	for _, row := range amountOfExpense.FindAllStringSubmatch(text, -1) {
		fen, err := strconv.ParseInt(strings.NewReplacer(",", "", ".", "").Replace(row[1]), 10, 64)
		h.must(err)
		listed += quantity.Fen(fen)
	}
	if listed != want.Out {
		h.Errorf("the notice lists %s, spent were %s:\n%s", listed, want.Out, text)
	}
	for _, by := range []GroupBy{BySource, ByEstate, ByPurpose, ByMonth} {
		totals, err := h.s.Totals(h.t.Context(), Filter{Purpose: h.purpose()}, by)
		h.must(err)
		var got Total
		for _, t := range totals {
			got.In, got.Refunded, got.Out = got.In+t.In, got.Refunded+t.Refunded, got.Out+t.Out
		}
		if got != want {
			h.Errorf("by %s the ledger has %+v, its vouchers %+v", by, got, want)
		}
	}
}
