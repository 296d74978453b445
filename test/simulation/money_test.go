package simulation

import (
	"fmt"
	"slices"
)

// moneyActions are dealt from a deck of their own, one after each other action.
var moneyActions = map[string]action{
	"give":              {2, (*world).give},
	"pay":               {7, (*world).pay},
	"pay and reverse":   {1, (*world).payInError},
	"spend":             {3, (*world).spend},
	"refund":            {4, (*world).refund},
	"remind":            {2, (*world).remind},
	"agree on a lift":   {2, (*world).agreeOnLift},
	"outside money":     {1, (*world).addOutsideMoney},
	"settle":            {2, (*world).settleSomeLift},
	"accept a top-up":   {2, (*world).acceptTopUp},
	"give up a lift":    {1, (*world).giveUpLift},
	"wind up a lift":    {1, (*world).windUpLift},
	"sell, keep share":  {1, (*world).sellAndKeepShare},
	"start collecting":  {1, (*world).startCollection},
	"promise an amount": {2, (*world).promiseAmount},
	"end a collection":  {1, (*world).endCollection},
}

func (w *world) newPot(kind, id string, e *estate) *pot {
	w.pot = &pot{kind: kind, id: id, estate: e, spent: map[string]int{}}
	w.pots = append(w.pots, w.pot)
	return w.pot
}

func (w *world) addStake(s *stake) *stake {
	w.pot, s.pot.stakes, w.stakes = s.pot, append(s.pot.stakes, s), append(w.stakes, s)
	return s
}

func (w *world) pickPot(fits func(*pot) bool) *pot {
	p := pick(w, w.pots, fits)
	if p != nil {
		w.pot = p
	}
	return p
}

func (w *world) pickStake(fits func(*stake) bool) *stake {
	s := pick(w, w.stakes, fits)
	if s != nil {
		w.pot = s.pot
	}
	return s
}

func (p *pot) purpose() object {
	kind, id := p.ledger()
	return object{"type": kind, "id": id}
}

func (p *pot) query() string {
	kind, id := p.ledger()
	return "?page_size=200&purpose_type=" + kind + "&purpose_id=" + id
}

// drawAmount is all of a sum, or half of the time a part.
func (w *world) drawAmount(most int) int { return min(1+w.draw(2*most), most) }

func (w *world) makeDue(s *stake) {
	w.must(w.street, "POST /staff/pledges/"+s.pledge+"/confirm", object{"due_on": w.today()})
}

func (w *world) give() bool {
	a := pick(w, w.accounts, func(a *account) bool {
		return a.isBound() && a.role != "heir" &&
			!slices.ContainsFunc(w.stakes, func(s *stake) bool { return s.pot.kind == "estate" && a.holds(s) })
	})
	if a == nil {
		return false
	}
	e := a.home.estate
	s := w.addStake(&stake{pot: w.pickPot(func(p *pot) bool { return p.id == e.id }), home: a.home, giver: a,
		source: "donation", amount: 1 + w.draw(900_00)})
	s.pledge = w.must(a.token, "POST /pledges", object{"estate_id": e.id, "property_id": a.home.id,
		"sources": []object{{"source": s.source, "amount_fen": s.amount}}}).text("id")
	w.addAct(&act{kind: "pledge", home: a.home, stake: s, by: a})
	w.makeDue(s)
	return true
}

// enter sends the slip of a payment, or below 0 of a refund.
func (w *world) enter(s *stake, fen int) answer {
	path := "/pledges/" + s.pledge + "/receipts"
	if fen < 0 {
		path = "/pledges/" + s.pledge + "/refunds"
	} else if s.pot.kind == "collection" {
		path = "/collections/" + s.pot.id + "/homes/" + s.home.id + "/receipts"
	}
	return w.try(w.clerk(s.pot.estate), "POST /staff"+path,
		object{"source": s.source, "amount_fen": max(fen, -fen), "received_on": w.today(), "reference": w.newReference()})
}

func (w *world) newReference() string { w.slips++; return fmt.Sprintf("SLIP%05d", w.slips) }

func (w *world) book(voucher answer) answer {
	w.require(voucher.isOK(), "%s", voucher)
	return w.must(w.second, "POST /staff/receipts/"+voucher.text("id")+"/check", nil)
}

func (w *world) move(s *stake, fen int) {
	by := s.payersNow()
	if s.giver == nil && s.keptBy == nil {
		by = filter(by, func(p *person) bool { return !p.dead || p.diedOn == w.today() })
	}
	s.payments = append(s.payments, payment{fen, w.book(w.enter(s, fen)).text("reference"), by})
}

func hasToCome(s *stake) bool { return s.toCome() > 0 }

func (w *world) pay() bool {
	s := w.pickStake(hasToCome)
	if s == nil {
		return false
	}
	if s.pot.kind == "collection" {
		w.move(s, w.drawAmount(s.toCome()+w.draw(2)*300_00))
		return true
	}
	above := w.enter(s, s.toCome()+1)
	w.require(above.status == 409, "paid too much: %s", above)
	w.move(s, w.drawAmount(s.toCome()))
	return true
}

// payInError books a payment and reverses it, which changes nothing in the model.
func (w *world) payInError() bool {
	s := w.pickStake(hasToCome)
	if s != nil {
		id := w.book(w.enter(s, s.toCome())).text("id")
		w.book(w.try(w.street, "POST /staff/receipts/"+id+"/reverse", object{"reason": "记错户"}))
	}
	return s != nil
}

func (w *world) enterExpense(p *pot, source string, fen int) answer {
	body := object{"purpose": p.purpose(), "source": source, "amount_fen": fen, "paid_on": w.today(),
		"reference": w.newReference(), "note": "工程款"}
	if p.kind == "collection" {
		body["collection_id"] = p.id
	}
	return w.try(w.clerk(p.estate), "POST /staff/expenses", body)
}

// payBill takes an amount from the sources that hold it. Transfers have moved money between them, so it asks.
func (w *world) payBill(p *pot, fen int) {
	balances := w.get(w.street, "/staff/ledger"+p.query()).child("overview").child("balances")
	first := w.draw(len(p.stakes))
	for _, s := range slices.Concat(p.stakes[first:], p.stakes[:first]) {
		if part := min(fen, balances.number(s.source)); part > 0 {
			w.book(w.enterExpense(p, s.source, part))
			p.spent[s.source], fen, balances[s.source] = p.spent[s.source]+part, fen-part, nil
		}
	}
	w.require(fen == 0, "the sources lack %d", fen)
}

func (w *world) spend() bool {
	room := func(p *pot) int {
		if p.ended || p.settlement != "" {
			return min(p.held(), p.unpaid())
		}
		return p.held()
	}
	p := w.pickPot(func(p *pot) bool { return room(p) > 0 })
	if p != nil {
		above := w.enterExpense(p, p.stakes[0].source, p.held()+1)
		w.require(above.status == 409, "overdrawn: %s", above)
		w.payBill(p, 1+w.draw(room(p)))
	}
	return p != nil
}

// refund: one home's refund changes nobody's total, so the order does not matter.
func (w *world) refund() bool {
	s := w.pickStake(func(s *stake) bool { return s.claim() > 0 && s.pot.held() > s.pot.unpaid() })
	if s == nil {
		return false
	}
	due := w.readRefundsDue(s.pot)
	if s.pot.isLift() || s.pot.ended {
		above := w.enter(s, -due[s]-1)
		w.require(above.status == 409, "refunded too much: %s", above)
	}
	if due[s] == 0 {
		return false
	}
	fen := w.drawAmount(due[s])
	w.move(s, -fen)
	due[s] -= fen
	for other, now := range w.readRefundsDue(s.pot) {
		w.require(now == due[other], "a refund to %+v changed that of %+v from %d to %d", s, other, due[other], now)
	}
	return true
}

func (w *world) startCollection() bool {
	e := w.estates[w.draw(2)]
	homes, amount := w.livingHomes(e), 1+w.draw(30_00)
	basis, exempt := []string{"per_home", "per_m2", "total_by_area"}[w.draw(3)], homes[w.draw(len(homes))]
	if basis != "per_m2" {
		amount *= 101
	}
	p := w.newPot("collection", w.must(w.clerk(e), "POST /staff/collections", object{
		"scope": object{"type": "estate", "id": e.id}, "title": "筹资" + w.newReference(), "basis": basis, "amount_fen": amount,
		"due_on": w.today(), "target_bp": 100 * targetPercent, "exemptions": []object{{"property_id": exempt.id, "reason": "低保"}},
	}).text("id"), e)
	path := "/staff/collections/" + p.id
	w.must(w.clerk(e), "POST "+path+"/publish", nil)
	e.work = append(e.work, path)
	rows, area := w.get(w.street, path+"/homes").by("items", "property_id"), sumOf(homes, func(h *home) int { return h.area })
	for _, h := range homes {
		s := w.addStake(&stake{pot: p, home: h, source: "cash", pledge: rows[h.id].text("pledge_id"),
			amount: rows[h.id].number("asked_fen")})
		isRight := map[string]bool{"per_home": s.amount == amount, "per_m2": s.amount == amount*h.area,
			"total_by_area": isPartOf(s.amount, amount, h.area, area)}[basis]
		w.require(h != exempt && isRight || h == exempt && s.amount == 0, "%s of %d asks %d of %+v", basis, amount, s.amount, h)
	}
	return true
}

// pickHolder draws a stake that fits, and an owner's account that holds it.
func (w *world) pickHolder(fits func(*stake) bool) (*stake, *account) {
	holders := func(s *stake) []*account {
		return filter(w.accounts, func(a *account) bool { return a.role == "owner" && a.holds(s) })
	}
	s := w.pickStake(func(s *stake) bool { return fits(s) && len(holders(s)) > 0 })
	if s == nil {
		return nil, nil
	}
	return s, holders(s)[0]
}

func (w *world) promiseAmount() bool {
	s, a := w.pickHolder(func(s *stake) bool { return s.pot.kind == "collection" && hasToCome(s) })
	if s != nil {
		w.must(a.token, "PUT /collections/"+s.pot.id+"/pledges/"+s.home.id, object{"amount_fen": s.amount})
		s.promisers = append(s.promisers, a.person)
		endActs(w.listActsOn(s, "pledge"))
		w.addAct(&act{kind: "pledge", home: s.home, stake: s, by: a})
	}
	return s != nil
}

// lapsePromises ends what those who have left a home promised to running collections.
func (w *world) lapsePromises(h *home) (undo func()) {
	lapsed := filter(w.acts, func(a *act) bool {
		return a.home == h && a.kind == "pledge" && a.isInEffect() && a.stake.pot.kind == "collection" &&
			!a.by.isVerified()
	})
	endActs(lapsed)
	return func() {
		w.lapsePromises(h)
		for _, a := range lapsed {
			a.isGone = a.stake.pot.ended || len(w.listActsOn(a.stake, "pledge")) > 0
		}
	}
}

func (w *world) endCollection() bool {
	p := w.pickPot(func(p *pot) bool { return p.kind == "collection" && !p.ended && p.held() > 0 })
	if p != nil {
		p.ended = w.must(w.street, "POST /staff/collections/"+p.id+[]string{"/close", "/cancel"}[w.draw(2)],
			object{"reason": "结束"}).isOK()
		for _, s := range p.stakes {
			endActs(w.listActsOn(s, "pledge"))
		}
	}
	return p != nil
}
