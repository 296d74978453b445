package simulation

import "slices"

func (w *world) startCollection() bool {
	w.collect(w.estates[w.draw(2)], []string{"per_home", "per_m2", "total_by_area"}[w.draw(3)])
	return true
}

// collect drafts a collection, exempts one home, and publishes it.
func (w *world) collect(e *estate, basis string) {
	homes := sortByDoor(w.livingHomes(e))
	terms := collection{basis: basis, rate: 1 + w.draw(30_00), area: sumOf(homes, areaOf)}
	if basis != "per_m2" {
		terms.rate *= 101
	}
	body := object{"scope": object{"type": "estate", "id": e.id}, "title": "筹资" + w.newReference(), "basis": basis,
		"amount_fen": terms.rate, "due_on": w.today(), "target_bp": 100 * targetPercent}
	p := w.newPot("collection", w.must(w.clerk(e), "POST /staff/collections", body).text("id"), e)
	p.collection = terms
	p.pausedBy = e.listChallengedSchemes()
	exempt := homes[w.draw(len(homes))]
	body["exemptions"] = []object{{"property_id": exempt.id, "reason": "低保"}}
	w.must(w.clerk(e), "PUT "+p.path(), body)
	w.must(w.clerk(e), "POST "+p.path()+"/publish", nil)
	e.work = append(e.work, p.path())
	amounts := terms.ask(homes)
	amounts[exempt] = 0
	for _, h := range homes {
		w.addAskedHome(p, h).amount = amounts[h]
	}
}

func (w *world) addAskedHome(p *pot, h *home) *stake {
	row := w.get(w.street, p.path()+"/homes?property_id="+h.id).list("items")[0]
	return w.addStake(&stake{pot: p, home: h, source: "cash", pledge: row.text("pledge_id"), area: h.area})
}

func (w *world) promiseAmount() bool {
	s, a := w.pickHolder(func(s *stake) bool { return s.pot.isCollecting() && hasToCome(s) })
	if s != nil {
		w.promiseFor(s, a)
	}
	return s != nil
}

func (w *world) promiseFor(s *stake, a *account) {
	request := "PUT /collections/" + s.pot.id + "/pledges/" + s.home.id
	w.expect("collection_amount_changed", w.try(a.token, request, object{"amount_fen": s.amount + 1}))
	w.must(a.token, request, object{"amount_fen": s.amount})
	if s.promisedBy("pledge") != s.amount { // a second tap changes nothing
		s.declinedBy = nil
		endActs(s.listActs("pledge"))
		w.addAct(&act{kind: "pledge", home: s.home, stake: s, by: a, fen: s.amount})
	}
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
			a.isGone = a.stake.pot.ended || len(a.stake.listActs("pledge")) > 0 || a.stake.isDeclined()
			a.stake.lowerPromise(a.stake.amount)
		}
	}
}

// exemptHome exempts one that has paid. Half of the time an expense then takes the money of its claim.
func (w *world) exemptHome() bool {
	s := w.pickStake(func(s *stake) bool { return s.pot.isCollecting() && s.amount > 0 && s.paid() > 0 })
	if s == nil {
		return false
	}
	w.setAmount(s.pot, s.home, 0)
	if s.pot.held() > 0 && w.draw(2) == 0 {
		w.payBill(s.pot, w.drawAmount(s.pot.held()))
	}
	return true
}

// correctAmount also adds a home that was registered after the publication.
func (w *world) correctAmount() bool {
	p := w.pickPot(isCollection)
	return p != nil && w.setAmount(p, pick(w, w.livingHomes(p.estate), (*home).isLiving), 1+w.draw(2_000_00))
}

func (w *world) setAmount(p *pot, h *home, fen int) bool {
	set := w.try(w.clerk(p.estate), "PUT "+p.path()+"/homes/"+h.id, object{"asked_fen": fen, "reason": "核对"})
	if !w.expect(refuseIf(p.ended, "collection_not_open"), set) {
		return false
	}
	if !slices.ContainsFunc(p.stakes, func(s *stake) bool { return s.home == h }) {
		w.addAskedHome(p, h)
	}
	filter(p.stakes, func(s *stake) bool { return s.home == h })[0].setAmount(fen)
	return true
}

// reviewArea keeps or recomputes the amount of a home whose area was corrected.
func (w *world) reviewArea() bool {
	s := w.pickStake((*stake).isAskedByArea)
	if s == nil {
		w.collect(w.estates[w.draw(2)], "per_m2")
		return false
	}
	if s.area == s.home.area {
		s.home.area += 1 + w.draw(20)
		w.must(w.street, "PATCH /staff/properties/"+s.home.id, object{"area_m2": s.home.area, "reason": "实测"})
		w.followRegister(w.street, s.home.estate)
		w.checkPot(s.pot)
	}
	decision := []string{"keep", "recompute"}[w.draw(2)]
	request := "POST " + s.pot.path() + "/area-reviews"
	body := object{"decision": decision, "reason": "核对", "homes": []object{{"property_id": s.home.id, "area_m2": s.home.area}}}
	w.must(w.clerk(s.pot.estate), request, body)
	w.expect("collection_area_changed", w.try(w.clerk(s.pot.estate), request, body))
	s.area = s.home.area
	if decision == "recompute" {
		s.setAmount(s.pot.askFor(s.area))
	}
	return true
}

func (w *world) continueCollection() bool {
	p := w.pickPot((*pot).isCollecting)
	if p == nil {
		return false
	}
	if !p.isPaused() && w.draw(2) == 0 {
		w.stopProjectOf(p.estate)
		w.remindOf(p)
	}
	refusal := refuseIf(!p.isPaused(), "collection_not_paused")
	p.isStopped = false
	p.pausedBy = nil
	return w.expect(refusal, w.try(w.street, "POST "+p.path()+"/continue", object{"reason": "继续"}))
}

func (w *world) endCollection() bool {
	p := w.pickPot(func(p *pot) bool { return p.isCollecting() && sumOf(p.stakes, (*stake).paid) > 0 })
	if p == nil {
		return false
	}
	saidPaid := filter(p.stakes, func(s *stake) bool { return s.hasWord() && s.isLiving() && s.owed() > 0 })
	w.must(w.street, "POST "+p.path()+[]string{"/close", "/cancel"}[w.draw(2)], object{"reason": "结束"})
	for _, s := range saidPaid {
		row := w.get(w.street, p.path()+"/homes?property_id="+s.home.id).list("items")[0]
		w.require(row["may_pay_late"] == true, "%v said that it had paid: %v", s, row)
	}
	p.ended = true
	p.isStopped = false
	p.pausedBy = nil
	for _, s := range p.stakes {
		s.lowerPromise(0)
		s.paidAtEnd = s.paid()
	}
	return true
}

// reopenCollection is possible until the first refund.
func (w *world) reopenCollection() bool {
	if w.draw(2) == 0 {
		w.endCollection()
	}
	p := w.pickPot(isCollection)
	if p == nil {
		return false
	}
	refusal := refuseIf(!p.ended || sumOf(p.stakes, (*stake).refundedSinceEnd) > 0, "collection_not_reopened")
	if !w.expect(refusal, w.try(w.street, "POST "+p.path()+"/reopen", object{"reason": "结束有误"})) {
		return false
	}
	p.ended = false
	p.pausedBy = p.estate.listChallengedSchemes()
	return true
}
