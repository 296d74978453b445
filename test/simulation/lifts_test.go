package simulation

import (
	"slices"
	"time"
)

// liftActions are dealt from a deck of their own.
var liftActions = map[string]action{
	"agree on a lift":        {3, (*world).agreeOnLift},
	"move lift money":        {5, (*world).moveLiftMoney},
	"outside money":          {1, (*world).addOutsideMoney},
	"settle":                 {3, (*world).settleSomeLift},
	"settle too early":       {1, (*world).settleTooEarly},
	"accept a top-up":        {2, (*world).acceptTopUp},
	"decline a top-up":       {1, (*world).declineTopUp},
	"revoke a top-up":        {1, (*world).revokeTopUp},
	"strike a top-up":        {1, (*world).strikeTopUp},
	"answer too late":        {1, (*world).answerOutdated},
	"join later":             {3, (*world).joinLater},
	"strike a signature":     {1, (*world).strikeSignature},
	"strike a joiner":        {1, (*world).strikeJoiner},
	"sign again":             {3, (*world).signAgain},
	"strike a lift's quorum": {1, (*world).strikeQuorum},
	"uphold a lift":          {2, (*world).upholdLift},
	"annul a lift":           {1, (*world).annulLift},
	"restore a lift":         {2, (*world).restoreLift},
	"give up a lift":         {1, (*world).giveUpLift},
	"give up after a top-up": {1, (*world).giveUpAfterTopUp},
	"wind up a lift":         {1, (*world).windUpLift},
	"sell, keep share":       {1, (*world).sellAndKeepShare},
}

// agreeOnLift has the homes of an estate's second stairwell sign on paper. With a vote it is in force, and one home
// stays out.
func (w *world) agreeOnLift() bool {
	e := pick(w, w.estates, func(e *estate) bool {
		return !slices.ContainsFunc(w.pots, func(p *pot) bool { return p.isLift() && p.estate == e && !p.ended })
	})
	if e == nil {
		return false
	}
	stairs := e.stairs[1]
	plan := lift{version: 1, price: 200_000_00 + w.draw(99_999), areas: map[*home]int{},
		homes: sortByDoor(filter(w.livingHomes(e), func(h *home) bool { return h.stairwell == stairs }))}
	body := object{"unit_id": stairs.unitID, "title": "方案", "cost_fen": plan.price, "sharing": object{"mode": "area"}}
	if plan.advancer = []string{"", "homes", "homes", "firm"}[w.draw(4)]; plan.advancer != "" {
		plan.subsidy = 50_000_00 + w.draw(99_999)
		body["subsidy"] = object{"mode": "fixed", "amount_fen": plan.subsidy}
		body["advanced_by"] = plan.advancer
	}
	if w.draw(5) > 0 {
		plan.outsider = pick(w, plan.homes, (*home).isLiving)
		body["households"] = []object{{"property_id": plan.outsider.id, "joins": false}}
	}
	p := w.newPot("lift", w.must(w.clerk(e), "POST /staff/lift-plans", body).text("id"), e)
	p.lift = plan
	e.work = append(e.work, p.path()+"/settlements")
	if p.outsider != nil {
		w.passLiftVote(p, stairs)
	}
	for _, h := range p.homes {
		p.areas[h] = h.area
		if h != p.outsider {
			w.addStake(&stake{pot: p, home: h, source: "cash"})
		}
	}
	w.signShares(p, p.stakes...)
	for _, s := range p.stakes {
		if w.draw(4) > 0 {
			w.move(s, w.drawAmount(s.amount))
		}
	}
	return true
}

// signShares enters one sheet for some homes. Unrefunded money stays on its pledge.
func (w *world) signShares(p *pot, shares ...*stake) {
	var signed []object
	for _, s := range shares {
		signed = append(signed, object{"property_id": s.home.id, "signed_on": w.today()})
	}
	w.enterSheet(p.estate, p.id, p.version, signed)
	latest := map[string]string{}
	for _, pledge := range w.get(w.street, "/staff/pledges"+p.query()).list("items") {
		if pledge["gift"] != true {
			latest[pledge.child("contributor").text("property_id")] = pledge.text("id")
		}
	}
	for _, s := range shares {
		if s.paid() == 0 && s.pledge != latest[s.home.id] {
			s.pledge = latest[s.home.id]
			if s.keptBy != nil { // the sellers are out, and their answers do not bind the buyer
				endActs(s.listActs("top_up"))
				s.hasDeclined = false
				s.keptBy = nil
			}
		}
		if s.isStruck && p.joiner != nil && !s.hasEarlierSignature() {
			s.signedOnlyJoining = true
		}
		s.isLapsed = false
		s.isStruck = false
		w.addAct(&act{kind: "signature", home: s.home, plan: p.id, stake: s, isOnJoining: p.joiner != nil})
		w.makeDue(s)
	}
	p.followAgreement()
}

// moveLiftMoney keeps the lifts that are not given up busy: a home pays or is refunded, or a bill is paid.
func (w *world) moveLiftMoney() bool {
	switch s := w.pickStake(func(s *stake) bool { return s.pot.isLift() && !s.pot.ended }); {
	case s == nil:
		return false
	case s.claim() > 0:
		return w.refundTo(s)
	case hasToCome(s):
		w.move(s, w.drawAmount(s.toCome()))
	default:
		w.payBill(s.pot, w.draw(s.pot.held()/2+1))
	}
	return true
}

func (w *world) enterSheet(e *estate, plan string, version int, signed []object) {
	request := "POST /staff/lift-plans/" + plan + "/sheets"
	sheet := w.must(w.clerk(e), request, object{"kind": "agreement", "agreement_version": version,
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
	v := &vote{id: id, kind: "special", estate: p.estate, publishedOn: w.today()}
	w.checkNewRoll(v, p.homes)
	for _, h := range v.homes {
		w.enterPaper(v, h, "agree", w.today())
	}
	for _, d := range listOpenDoubts(v.acts) { // the papers of homes whose owners are dead
		w.refuseSeal(v)
		w.decideAs(d, "stands")
	}
	w.must(w.street, "POST "+path+"/close", object{"reason": "都投了"})
	w.checkCounted(v)
	v.sealed = w.next()
	p.vote = v
}

// addOutsideMoney books the subsidy, a company's money or a resident's donation, before or after a settlement.
func (w *world) addOutsideMoney() bool {
	p := w.pickPot(func(p *pot) bool { return p.isLift() && !p.hasEnded() && len(p.givers()) == 0 })
	if p == nil {
		return false
	}
	s := &stake{pot: p, source: "original_unit", amount: 1 + w.draw(80_000_00)}
	share := p.stakes[w.draw(len(p.stakes))]
	h := share.home
	a := pick(w, w.accounts, func(a *account) bool { return a.home == h && a.isBound() && a.role != "heir" })
	switch {
	case p.subsidy > 0:
		s.source = "fiscal"
		s.amount = p.subsidy
		s.pledge = w.must(w.street, "POST /staff/pledges", object{"purpose": p.purpose(), "ground": "public_infrastructure",
			"contributor": object{"type": "treasury"}, "source": s.source, "amount_fen": s.amount}).text("id")
	case a != nil && share.stands():
		s.home, s.giver, s.source = h, a, "donation"
		w.addAct(&act{kind: "pledge", home: h, plan: p.id, stake: s, by: a})
		s.pledge = w.must(a.token, "PUT /lift-plans/"+p.id+"/pledges/"+h.id,
			object{"plan_version": p.version, "sources": []object{{"source": s.source, "amount_fen": s.amount}}}).text("id")
	default:
		s.pledge = w.must(w.street, "POST /staff/pledges", object{"purpose": p.purpose(),
			"contributor": object{"type": s.source}, "source": s.source, "amount_fen": s.amount}).text("id")
	}
	w.makeDue(w.addStake(s))
	w.move(s, s.amount)
	return true
}

// sellAndKeepShare sells a home whose sellers go on paying its share, or ends such an agreement.
func (w *world) sellAndKeepShare() bool {
	s := w.pickStake(func(s *stake) bool { return s.isShare() && s.stands() })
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
