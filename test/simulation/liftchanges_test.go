package simulation

import "slices"

// joinLater admits the home that stayed out. The earlier agreement stays in force until it has signed.
func (w *world) joinLater() bool {
	p := w.pickPot(func(p *pot) bool { return p.isInForce() && p.joiner == nil })
	if p == nil {
		return false
	}
	request := "POST " + p.path() + "/buy-in"
	if p.isSuspended() {
		return w.expect("lift_suspended", w.try(w.street, request, object{"property_ids": []string{p.outsider.id}}))
	}
	w.expect("joins_already", w.try(w.street, request, object{"property_ids": []string{p.shares()[0].home.id}}))
	w.checkQuote(p)
	w.must(w.street, request, object{"property_ids": []string{p.outsider.id}})
	w.confirmRevision(p)
	if w.draw(5) == 0 {
		w.must(w.street, "DELETE "+p.path()+"/buy-in", nil)
		w.confirmRevision(p)
		return false
	}
	p.joiner = w.addStake(&stake{pot: p, home: p.outsider, source: "cash"})
	slices.SortStableFunc(p.stakes, func(a, b *stake) int { return slices.Index(p.homes, a.home) - slices.Index(p.homes, b.home) })
	w.signShares(p, p.joiner)
	for _, s := range p.stakes {
		s.hasDeclined = false // a lower sum is a new request
	}
	w.checkPot(p)
	if hasToCome(p.joiner) {
		w.move(p.joiner, w.drawAmount(p.joiner.toCome()))
	}
	w.refundSome(p)
	return true
}

// checkQuote: the price follows the signed version, or after a settlement its burden.
func (w *world) checkQuote(p *pot) {
	burden := p.price - p.subsidy + p.advanced()
	if p.isSettled() {
		burden = p.settlement.burden
	}
	before := divide(burden, p.homes, func(h *home) int { return p.planShares(false)[h] })
	after := divide(burden, p.homes, func(h *home) int { return p.planShares(true)[h] })
	quote := w.get(w.street, p.path()+"/buy-in?property_ids="+p.outsider.id).by("items", "property_id")
	for _, h := range p.homes {
		more := after[h] - before[h]
		w.expectFigures(quote[h.id], map[string]int{"pays_fen": max(more, 0), "back_fen": max(-more, 0)}, h.label())
	}
}

func (w *world) confirmRevision(p *pot) {
	w.must(w.second, "POST "+p.path()+"/revision/confirm", nil)
	p.version++
	w.checkPot(p)
}

func (w *world) refundSome(p *pot) {
	for _, s := range p.stakes {
		if s.claim() > 0 && w.draw(2) == 0 {
			w.refundTo(s)
		}
	}
}

func (w *world) strikeSignature() bool {
	return w.strikeShare(func(s *stake) bool { return s.isShare() && s != s.pot.joiner })
}

func (w *world) strikeJoiner() bool {
	if !slices.ContainsFunc(w.pots, func(p *pot) bool { return p.hasJoined() && !p.hasEnded() }) {
		w.joinLater()
	}
	return w.strikeShare(func(s *stake) bool { return s == s.pot.joiner && !s.pot.hasEnded() })
}

// strikeShare has an owner deny the home's signature, and the street strike it.
func (w *world) strikeShare(fits func(*stake) bool) bool {
	s := w.pickStake(func(s *stake) bool { return fits(s) && slices.ContainsFunc(s.acts, isDeniable) })
	if s != nil {
		paper := pick(w, s.acts, isDeniable)
		w.deny(func(a *act) bool { return a == paper })
		w.strikeAct(paper)
	}
	return s != nil
}

func (w *world) strikeAct(a *act) {
	w.decideAs(pick(w, listOpenDoubts(w.acts), func(d *doubt) bool { return d.latest() == a }), "struck")
}

// strikeTopUp has an impostor accept one.
func (w *world) strikeTopUp() bool {
	s := w.seekRequest((*pot).isLift)
	if s == nil || s.keptBy != nil || s.home.owners[0].dead {
		return false
	}
	a := w.bindOwner(s.home, s.home.owners[0])
	accepted := w.acceptFor(s, a)
	w.endAsImpostor(a)
	w.strikeAct(accepted)
	return true
}

func (w *world) endAsImpostor(a *account) {
	w.record(w.clerk(a.home.estate), "POST /staff/bindings/"+a.binding+"/end", object{"cause": "not_the_person"}, nil)
	a.ended = true
	a.isImpostor = true
}

func (w *world) signAgain() bool {
	s := w.pickStake(func(s *stake) bool { return s.isShare() && !s.stands() && !s.pot.hasEnded() && s != s.pot.joiner })
	if s != nil && s.pot.isSuspended() {
		return w.expect("lift_suspended", w.try(w.street, "POST "+s.pot.path()+"/sheets", object{"kind": "agreement",
			"agreement_version": s.pot.version, "accept": true, "scan_file_ids": w.uploadPaper(w.street),
			"homes": []object{{"property_id": s.home.id, "signed_on": w.today()}}}))
	}
	if s != nil {
		w.signShares(s.pot, s)
	}
	return s != nil
}

// strikeQuorum strikes papers of a lift's sealed vote until they would turn it.
func (w *world) strikeQuorum() bool {
	p := w.pickPot(func(p *pot) bool { return p.vote != nil && !p.hasEnded() && !p.isSuspended() })
	if p == nil { // make room for a lift with a vote
		if unvoted := w.pickPot(func(p *pot) bool { return p.isLift() && p.vote == nil && !p.ended }); unvoted != nil {
			w.withdraw(unvoted)
		}
		w.agreeOnLift()
		return false
	}
	for !p.isSuspended() {
		paper := pick(w, w.acts, func(a *act) bool { return a.vote == p.vote && isDeniable(a) })
		if paper == nil {
			return false
		}
		w.deny(func(a *act) bool { return a == paper })
		w.strikeAct(paper)
	}
	w.require(!w.remindOf(p), "somebody was reminded")
	return true
}

func (w *world) upholdLift() bool {
	if !slices.ContainsFunc(w.pots, (*pot).isSuspended) {
		w.strikeQuorum()
	}
	p := w.pickPot((*pot).isSuspended)
	if p != nil {
		w.uphold(p.vote)
	}
	return p != nil
}

// annulLift annuls the vote. Half of the time the office settles at once, and asks or refunds.
func (w *world) annulLift() bool {
	p := w.pickPot(func(p *pot) bool { return p.vote != nil && !p.hasEnded() && p.hasBookings() })
	if p == nil {
		return false
	}
	w.annulVoteOf(p)
	w.remindOf(p)
	if w.draw(2) == 0 {
		w.checkPot(p)
		w.settle(p, []int{0, 0, 250_000_00}[w.draw(3)])
		if s := pick(w, p.stakes, isRequested); s != nil {
			w.acceptFor(s, w.pickOwner(s))
		}
		w.refundSome(p)
	}
	return true
}

func (w *world) annulVoteOf(p *pot) {
	p.annulment = w.record(w.street, "POST /staff/motions/"+p.vote.id+"/annul",
		object{"by": "court", "document": "民初2号", "on": w.today()}, p.annul())
}

func (w *world) restoreLift() bool {
	isAnnulled := func(p *pot) bool { return p.hasEnded() && !p.ended }
	if !slices.ContainsFunc(w.pots, isAnnulled) {
		w.annulLift()
	}
	p := w.pickPot(isAnnulled)
	return p != nil && w.revert(p.annulment)
}

func (w *world) giveUpLift() bool {
	p := w.pickPot(func(p *pot) bool { return p.isLift() && !p.ended })
	if p != nil {
		w.withdraw(p)
	}
	return p != nil
}

// withdraw needs a second person while money is in.
func (w *world) withdraw(p *pot) {
	request := "POST " + p.path() + "/withdraw"
	body := object{"reason": "不装了"}
	if !w.expect(refuseIf(sumOf(p.stakes, (*stake).paid) > 0, "second_person_needed"), w.try(w.street, request, body)) {
		w.must(w.second, request, body)
	}
	p.ended = true
	p.overturnSettlement()
}

// giveUpAfterTopUp: the acceptance stays the most that the home has agreed to.
func (w *world) giveUpAfterTopUp() bool {
	s := w.seekRequest((*pot).isInForce)
	if s == nil {
		return false
	}
	w.acceptFor(s, w.pickOwner(s))
	w.withdraw(s.pot)
	w.checkPot(s.pot)
	w.remindOf(s.pot)
	w.settle(s.pot, max(s.pot.unpaid()-10_000_00+w.draw(20_000_00), 0))
	return true
}
