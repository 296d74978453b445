package simulation

import (
	"maps"
	"slices"
)

func (w *world) settleSomeLift() bool {
	p := w.pickPot(func(p *pot) bool { return p.hasBookings() && (!p.ended || !p.isSettled()) })
	if p != nil {
		w.settle(p, []int{0, w.draw(40_000_00), max(300_000_00-p.spentInAll(), 0)}[w.draw(3)])
	}
	return p != nil
}

func (w *world) proposeSettlement(p *pot, unpaid int) (_ *settlement, path string) {
	got := w.must(w.street, "POST "+p.path()+"/settlements", object{"reason": "结算", "unpaid_fen": unpaid})
	t := p.computeSettlement(unpaid)
	t.id = got.text("id")
	t.printed = maps.Clone(t.parts)
	uncovered := t.burden - sumOf(p.shares(), func(s *stake) int { return t.parts[s] })
	w.require(p.vote == nil || uncovered == 0, "the parts are not %d", t.burden)
	w.expectFigures(got.object, map[string]int{"cost_fen": t.cost, "burden_fen": t.burden, "uncovered_fen": uncovered}, p.stakes)
	return t, p.path() + "/settlements/" + t.id
}

func (w *world) settle(p *pot, unpaid int) {
	t, path := w.proposeSettlement(p, unpaid)
	w.expect("own_settlement", w.try(w.street, "POST "+path+"/confirm", nil))
	w.must(w.second, "POST "+path+"/confirm", nil)
	p.confirm(t)
}

// settleTooEarly books a payment between a settlement and its confirmation.
func (w *world) settleTooEarly() bool {
	s := w.pickStake(func(s *stake) bool { return s.pot.hasBookings() && hasToCome(s) })
	if s != nil {
		_, path := w.proposeSettlement(s.pot, 0)
		w.move(s, w.drawAmount(s.toCome()))
		w.expect("ledger_changed", w.try(w.second, "POST "+path+"/confirm", nil))
		w.must(w.street, "DELETE "+path, nil)
	}
	return s != nil
}

// windUpLift: when all balances and bills are paid, the account is empty.
func (w *world) windUpLift() bool {
	p := w.pickPot(func(p *pot) bool {
		return p.vote != nil && p.settlement != nil && !slices.ContainsFunc(p.shares(), (*stake).staysOut) && p.held() > 0
	})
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

func isRequested(s *stake) bool { return s.position().requested > 0 }

// seekRequest draws a home that is asked for a top-up. If there is none, it settles an overrun.
func (w *world) seekRequest(fits func(*pot) bool) *stake {
	isWanted := func(s *stake) bool { return fits(s.pot) && isRequested(s) }
	if s := w.pickStake(isWanted); s != nil {
		return s
	}
	if p := w.pickPot(func(p *pot) bool { return p.isInForce() && p.hasBookings() }); p != nil {
		w.settle(p, max(300_000_00-p.spentInAll(), 0)+w.draw(20_000_00))
	}
	return w.pickStake(isWanted)
}

// answerTopUp accepts, or with "/decline" declines, on the phone or without an account on paper.
func (w *world) answerTopUp(s *stake, a *account, suffix string) answer {
	path := "/pledges/" + s.pledge + "/top-up" + suffix
	body := object{"settlement_id": s.pot.settlement.id, "part_fen": s.part()}
	if a != nil {
		return w.try(a.token, "POST "+path, body)
	}
	body["signed_on"] = w.today()
	body["file_ids"] = w.uploadPaper(w.street)
	return w.try(w.street, "POST /staff"+path, body)
}

func (w *world) pickOwner(s *stake) *account {
	return pick(w, w.accounts, func(a *account) bool { return a.role == "owner" && a.holds(s) })
}

func (w *world) acceptFor(s *stake, a *account) *act {
	w.expect("", w.answerTopUp(s, a, ""))
	s.hasDeclined = false
	return w.addAct(&act{kind: "top_up", home: s.home, plan: s.pot.id, stake: s, by: a, fen: s.part()})
}

func (w *world) acceptTopUp() bool {
	s := w.seekRequest((*pot).isLift)
	return s != nil && w.acceptFor(s, w.pickOwner(s)) != nil
}

func (w *world) declineTopUp() bool {
	s := w.seekRequest((*pot).isLift)
	if s != nil {
		s.hasDeclined = w.expect("", w.answerTopUp(s, w.pickOwner(s), "/decline"))
	}
	return s != nil
}

// revokeTopUp takes back a paper that was entered by mistake.
func (w *world) revokeTopUp() bool {
	s := w.seekRequest((*pot).isLift)
	if s == nil || s.hasDeclined {
		return false
	}
	w.acceptFor(s, nil).isGone = true
	w.must(w.street, "POST /staff/pledges/"+s.pledge+"/top-up/revoke", object{"reason": "记错户"})
	return true
}

func (w *world) answerOutdated() bool {
	s := w.pickStake(func(s *stake) bool {
		return s.isShare() && s.pot.settlement != nil && !s.pot.isSettled() && s.part() > 0
	})
	if s != nil {
		w.expect("settlement_outdated", w.answerTopUp(s, w.pickOwner(s), []string{"", "/decline"}[w.draw(2)]))
	}
	return s != nil
}
