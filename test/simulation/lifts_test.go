package simulation

import (
	"slices"
	"time"
)

func (p *pot) path() string      { return "/staff/lift-plans/" + p.id }
func (p *pot) shares() []*stake  { return filter(p.stakes, (*stake).isShare) }
func (p *pot) hasBookings() bool { return p.isLift() && sumOf(p.stakes, (*stake).received) > 0 }

// agreeOnLift has all homes of an estate's second stairwell sign on paper. Without a vote it is not in force.
func (w *world) agreeOnLift() bool {
	e := pick(w, w.estates, func(e *estate) bool {
		return !slices.ContainsFunc(w.pots, func(p *pot) bool { return p.isLift() && p.estate == e && !p.ended })
	})
	if e == nil {
		return false
	}
	stairs := e.stairs[1]
	homes, cost := filter(w.livingHomes(e), func(h *home) bool { return h.stairwell == stairs }), 200_000_00+w.draw(99_999)
	p := w.newPot("lift", w.must(w.clerk(e), "POST /staff/lift-plans",
		object{"unit_id": stairs.unitID, "title": "方案", "cost_fen": cost, "sharing": object{"mode": "area"}}).text("id"), e)
	e.work = append(e.work, p.path()+"/settlements")
	if p.inForce = w.draw(4) > 0; p.inForce {
		w.passLiftVote(p, stairs)
	}
	var signed []object
	for _, h := range homes {
		signed = append(signed, object{"property_id": h.id, "signed_on": w.today()})
	}
	w.enterSheet(e, p.id, signed)
	for _, pledge := range w.get(w.street, "/staff/pledges"+p.query()).list("items") {
		h := filter(homes, func(h *home) bool { return h.id == pledge.child("contributor").text("property_id") })[0]
		s := w.addStake(&stake{pot: p, home: h, source: "cash", pledge: pledge.text("id"), amount: pledge.number("amount_fen")})
		w.addAct(&act{kind: "signature", home: h, plan: p.id, stake: s})
		w.require(isPartOf(s.amount, cost, h.area, sumOf(homes, func(h *home) int { return h.area })), "share %+v", s)
		if w.makeDue(s); w.draw(3) > 0 {
			w.move(s, w.drawAmount(s.amount))
		}
	}
	w.require(sumOf(p.stakes, (*stake).agreed) == cost, "the shares do not add up to %d", cost)
	return true
}

func (w *world) enterSheet(e *estate, plan string, signed []object) {
	request := "POST /staff/lift-plans/" + plan + "/sheets"
	sheet := w.must(w.clerk(e), request, object{"kind": "agreement", "agreement_version": 1,
		"accept": true, "homes": signed, "scan_file_ids": w.uploadPaper(w.clerk(e))})
	w.must(w.second, request+"/"+sheet.text("id")+"/confirm", nil)
}

func (w *world) passLiftVote(p *pot, stairs *stairwell) {
	now := w.app.Now()
	id := w.must(w.street, "POST /staff/motions", object{"scope": object{"type": "unit", "id": stairs.unitID},
		"kind": "special", "subject": "lift", "title": "加装电梯", "text": "是否同意？", "opens_at": now,
		"closes_at": now.Add(time.Hour), "paper_check": "single"}).text("id")
	path := "/staff/motions/" + id
	w.must(w.street, "PUT "+p.path()+"/motion", object{"motion_id": id})
	w.must(w.street, "POST "+path+"/publish", nil)
	v := &vote{id: id, kind: "special", estate: p.estate, publishedOn: w.today(), roll: map[*home]*rollLine{}}
	for _, voter := range w.get(w.street, path+"/voters").list("items") {
		h := filter(w.homes, func(h *home) bool { return h.id == voter.list("properties")[0].text("id") })[0]
		v.roll[h] = &rollLine{voter: voter.text("voter_id"), area: h.area}
		w.enterPaper(v, h, "agree", w.today())
	}
	v.sealed = w.next()
	w.must(w.street, "POST "+path+"/close", object{"reason": "都投了"})
}

// addOutsideMoney books a company's money or a resident's donation, before or after a settlement.
func (w *world) addOutsideMoney() bool {
	p := w.pickPot(func(p *pot) bool { return p.isLift() && !p.ended && !slices.ContainsFunc(p.stakes, (*stake).isOutside) })
	if p == nil {
		return false
	}
	s := &stake{pot: p, source: "original_unit", amount: 1 + w.draw(80_000_00)}
	h := p.stakes[w.draw(len(p.stakes))].home
	if a := pick(w, w.accounts, func(a *account) bool { return a.home == h && a.isBound() && a.role != "heir" }); a != nil {
		s.home, s.giver, s.source = h, a, "donation"
		w.addAct(&act{kind: "pledge", home: h, plan: p.id, stake: s, by: a})
		s.pledge = w.must(a.token, "PUT /lift-plans/"+p.id+"/pledges/"+h.id,
			object{"plan_version": 1, "sources": []object{{"source": s.source, "amount_fen": s.amount}}}).text("id")
	} else {
		s.pledge = w.must(w.street, "POST /staff/pledges", object{"purpose": p.purpose(),
			"contributor": object{"type": s.source}, "source": s.source, "amount_fen": s.amount}).text("id")
	}
	w.makeDue(w.addStake(s))
	w.move(s, s.amount)
	return true
}

func (w *world) settleSomeLift() bool {
	p := w.pickPot(func(p *pot) bool { return p.hasBookings() && (!p.ended || p.held() > 0) })
	if p != nil {
		w.settle(p, []int{0, w.draw(40_000_00), max(300_000_00-p.spentInAll(), 0)}[w.draw(3)])
	}
	return p != nil
}

// settle: the parts add up to the burden, and follow the shares. Without an agreement in force nobody owes more.
func (w *world) settle(p *pot, unpaid int) {
	w.followTransfers(p)
	got := w.must(w.clerk(p.estate), "POST "+p.path()+"/settlements", object{"reason": "结算", "unpaid_fen": unpaid})
	p.settlement, p.cost = got.text("id"), p.spentInAll()+unpaid
	w.must(w.second, "POST "+p.path()+"/settlements/"+p.settlement+"/confirm", nil)
	burden, shares, lines := p.cost, p.shares(), got.by("homes", "property_id")
	for _, s := range filter(p.stakes, (*stake).isOutside) {
		s.isSettled, s.part = true, s.outsidePart()
		burden -= s.part
	}
	w.require(got.number("burden_fen") == burden, "want a burden of %d: %s", burden, got)
	weight := (*stake).agreed
	if !p.inForce {
		weight, burden = (*stake).received, min(burden, sumOf(shares, (*stake).paid))
	}
	for _, s := range shares {
		s.isSettled, s.part = true, lines[s.home.id].number("part_fen")
		s.accepted = min(s.accepted, s.part)
		w.carryTopUp(s)
		w.require(lines[s.home.id].number("balance_fen") == s.part-s.paid() && (p.inForce || s.part <= s.paid()), "%+v: %s", s, got)
		if p.inForce || sumOf(shares, (*stake).refunded) == 0 {
			w.require(isPartOf(s.part, burden, weight(s), sumOf(shares, weight)), "the part of %+v: %s", s, got)
		}
	}
	w.require(sumOf(shares, func(s *stake) int { return s.part }) == burden, "the parts are not %d: %s", burden, got)
}

// carryTopUp: a new settlement keeps a home's latest acceptance, if its part is still above its share.
func (w *world) carryTopUp(s *stake) {
	accepted := w.listActsOn(s, "top_up")
	if len(accepted) > 0 && s.part > s.amount {
		accepted = accepted[:len(accepted)-1]
	}
	endActs(accepted)
}

// followTransfers takes over from which sources a settled lift's bills count as paid. Their sum must stay.
func (w *world) followTransfers(p *pot) {
	if p.settlement == "" {
		return
	}
	before, ledger := p.spentInAll(), w.get(w.street, "/staff/ledger"+p.query()).child("overview")
	for _, source := range ledger.list("sources") {
		p.spent[source.text("source")] = source.number("out_fen")
	}
	w.require(p.spentInAll() == before, "want %d spent: %v", before, ledger)
}

func (w *world) acceptTopUp() bool {
	isAsked := func(s *stake) bool { return s.toCome() > s.owed() }
	if p := w.pickPot(func(p *pot) bool { return p.inForce && p.hasBookings() && !p.ended }); p != nil && w.draw(3) == 0 {
		w.settle(p, max(300_000_00-p.spentInAll(), 0))
	}
	s, a := w.pickHolder(isAsked)
	if s != nil {
		w.must(a.token, "POST /pledges/"+s.pledge+"/top-up", object{"settlement_id": s.pot.settlement, "part_fen": s.part})
	} else if s = w.pickStake(isAsked); s != nil {
		w.must(w.street, "POST /staff/pledges/"+s.pledge+"/top-up", object{"settlement_id": s.pot.settlement,
			"part_fen": s.part, "signed_on": w.today(), "file_ids": w.uploadPaper(w.street)})
	} else {
		return false
	}
	s.accepted = s.part
	w.addAct(&act{kind: "top_up", home: s.home, plan: s.pot.id, stake: s, by: a, isOfKeptShare: s.keptBy != nil})
	return true
}

// giveUpLift: refunds follow the rules at once, so a settlement without open bills changes none.
func (w *world) giveUpLift() bool {
	p := w.pickPot(func(p *pot) bool { return p.hasBookings() && !p.ended && p.spentInAll() > 0 })
	if p == nil {
		return false
	}
	request, body := "POST "+p.path()+"/withdraw", object{"reason": "不装了"}
	alone := w.try(w.street, request, body)
	w.require(alone.text("code") == "second_person_needed", "%s", alone)
	p.ended = w.must(w.second, request, body).isOK()
	for _, s := range p.stakes {
		s.isSettled = false
	}
	before := w.readRefundsDue(p)
	w.settle(p, 0)
	for s, due := range w.readRefundsDue(p) {
		w.require(due == before[s], "%+v was due %d before the settlement, and %d after", s, before[s], due)
	}
	return true
}

// windUpLift: when all balances and bills are paid, the account is empty.
func (w *world) windUpLift() bool {
	p := w.pickPot(func(p *pot) bool { return p.inForce && p.settlement != "" && p.held() > 0 })
	if p == nil {
		return false
	}
	w.settle(p, p.unpaid())
	for _, s := range filter(p.stakes, hasToCome) {
		w.move(s, s.toCome())
	}
	for _, s := range p.stakes {
		if s.claim() > 0 {
			w.move(s, -s.claim())
		}
	}
	w.payBill(p, p.unpaid())
	w.require(p.held() == 0, "%d are left", p.held())
	return true
}

// sellAndKeepShare sells a home whose sellers go on paying its share, or ends such an agreement.
func (w *world) sellAndKeepShare() bool {
	s := w.pickStake(func(s *stake) bool { return s.isShare() && !s.pot.ended })
	if s == nil {
		return false
	}
	ids, sellers := []string{}, []*person(nil)
	if w.focus = s.home; s.keptBy == nil {
		sellers = s.home.owners
		for _, p := range sellers {
			ids = append(ids, w.ownerID(s.home, p))
		}
		w.transfer(s.home)
	}
	s.keptBy = sellers
	return w.record(w.clerk(s.pot.estate), "POST /staff/pledges/"+s.pledge+"/payer", object{"payer_ids": ids}, nil) != nil
}
