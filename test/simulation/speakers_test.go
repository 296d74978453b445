package simulation

import (
	"slices"
	"time"
)

// typedNumber is an owner's number that a clerk typed for a stranger's account.
type typedNumber struct {
	account       *account
	phone, former string
	at            time.Time
}

// enterProxy registers a power of attorney on paper, for one vote or for all. A present or former owner has signed it,
// by preference one who is not on the roll. The agent then tries to cast.
func (w *world) enterProxy(v *vote) {
	h := prefer(w, filter(w.homes, v.hasLiving), func(h *home) bool { return len(h.formerOwners) > 0 })
	if h == nil {
		return
	}
	w.focus = h
	signers := filter(h.listEverOwners(), func(p *person) bool { return !p.dead && !p.neverOwned })
	signer := prefer(w, signers, func(p *person) bool { return !v.roll[h].belongsTo(p) })
	if signer == nil {
		return
	}
	agent, openID := w.newAccount(h, "agent", nil)
	agent.principal = &account{home: h, role: "owner", person: signer}
	agent.isByPaper = true
	named := w.newPerson()
	// Asking for a home is how an account confirms its number.
	w.requestBinding(agent, object{"relation": "family", "name": named.name,
		"phone_code": w.app.Wechat.PhoneCode(openID, named.phone)})
	clerk := w.clerk(h.estate)
	body := object{"voter_id": v.roll[h].voter, "principal": signer.name, "agent": named.name, "agent_phone": named.phone,
		"scope": "代为投票", "until": v.closesAt.Add(day), "file_ids": w.uploadPaper(clerk)}
	reach := "for all votes"
	if w.draw(2) == 0 {
		reach = "for this vote"
		agent.vote = v
		body["motion_id"] = v.id
	}
	w.must(w.second, "POST /staff/grants/"+w.must(clerk, "POST /staff/grants", body).text("id")+"/approve", nil)
	if agent.mayCast(v) {
		w.castFor(agent, v)
		return
	}
	w.refuseCasting(agent, v)
	if slices.Contains(h.owners, signer) {
		w.reach("the agent of a buyer's proxy " + reach + " cannot cast")
	}
}

// mayGetNumber reports whether the model lets a clerk type an owner's number: she is alive and not bound, and none has
// been typed for her.
func (w *world) mayGetNumber(h *home, p *person) bool {
	isBound := slices.ContainsFunc(w.accounts, func(a *account) bool { return a.person == p && a.isVerified() })
	return slices.Contains(h.owners, p) && !p.dead && !p.hasTypedNumber && !isBound
}

// typeNumber lists a number that a pending request has confirmed, which verifies that request.
func (w *world) typeNumber(a *account, phone string) {
	typed := w.must(w.clerk(a.home.estate), "POST /staff/properties/"+a.home.id+"/owner-phone",
		object{"phone": phone, "owner_id": w.ownerID(a.home, a.person), "replace": true})
	w.require(typed.object["verified"] == true, "the number did not verify %+v: %s", a, typed)
	a.person.phone = phone
	a.person.hasTypedNumber = true
}

// typeWrongNumber gives an owner a stranger's number. The stranger is verified as her, and casts.
func (w *world) typeWrongNumber(v *vote) {
	h := w.pickHome()
	p := pick(w, h.owners, func(p *person) bool { return w.mayGetNumber(h, p) })
	if p == nil || h.typed != nil {
		return
	}
	a, openID := w.newAccount(h, "owner", p)
	h.typed = &typedNumber{account: a, phone: w.newPerson().phone, former: p.phone, at: w.app.Now()}
	a.binding = w.requestBinding(a, object{"relation": "owner", "name": p.name,
		"phone_code": w.app.Wechat.PhoneCode(openID, h.typed.phone)}).text("id")
	w.typeNumber(a, h.typed.phone)
	if a.mayCast(v) {
		w.castFor(a, v)
	}
}

// takeNumberBack ends, within the typist's day, the binding that a wrong number made. Its ballots become doubts.
func (w *world) takeNumberBack(v *vote) {
	h := pick(w, w.homes, func(h *home) bool {
		return h.isLiving() && h.typed != nil && h.typed.account.isVerified() && w.app.Now().Sub(h.typed.at) < day
	})
	if h == nil {
		return
	}
	w.focus = h
	a := h.typed.account
	w.must(w.clerk(h.estate), "POST /staff/properties/"+h.id+"/owner-phone",
		object{"phone": h.typed.phone, "owner_id": w.ownerID(h, a.person), "take_back": true})
	a.person.phone = h.typed.former
	a.ended = true
	a.isImpostor = true
	if isOpen(v) && slices.ContainsFunc(v.listCounted(), func(b *act) bool { return b.by == a }) {
		w.refuseCasting(a, v)
		w.reach("an account whose number is taken back cannot cast again")
	}
}

// verifyByNumber types the number of an owner whose answer waits, by preference one who has signed a paper since.
func (w *world) verifyByNumber(v *vote) {
	hasSignedOtherwise := func(a *applicant) bool {
		paper := v.roll[a.home].standing()
		return paper.isOfOwner() && paper.sender() == nil && paper.at.After(a.answeredAt) && paper.choice != a.choice
	}
	a := prefer(w, filter(v.applicants, func(a *applicant) bool {
		return a.isPending() && a.isWaiting() && a.hasNumber && w.mayGetNumber(a.home, a.person) && v.takesOwn(a)
	}), hasSignedOtherwise)
	if a == nil {
		return
	}
	if isOpen(v) && hasSignedOtherwise(a) {
		w.reach("an owner's number is typed after she answered by phone and signed otherwise")
	}
	w.typeNumber(a.account, a.phone)
	w.noteVerified(v, a)
}

// pickUnanswered returns a home without an answer that its owner on the roll still owns, or nil.
func (w *world) pickUnanswered(v *vote) *home {
	return pick(w, filter(w.homes, v.hasLiving), func(h *home) bool {
		line := v.roll[h]
		return !line.hasAnswer() && !line.isVoided && isAlive(h.owners[0]) && line.belongsTo(h.owners[0])
	})
}

func (w *world) applyAsOwner(v *vote, h *home, p *person) *applicant {
	a := &applicant{account: &account{home: h, role: "owner", person: p}, hasNumber: true}
	w.apply(v, a)
	w.checkPoll(v)
	return a
}

// signAsTenant types a tenant's paper, against which somebody then casts.
func (w *world) signAsTenant(v *vote) {
	h := w.pickUnanswered(v)
	if h != nil && w.tryPaper(&act{vote: v, home: h, choice: w.drawChoice(), day: w.today(), isOfTenant: true}) {
		w.castAgainstPaper(v)
	}
}

// answerAndSignOtherwise has an owner leave a waiting answer, and then sign the opposite. Half of the time a clerk
// types her number next.
func (w *world) answerAndSignOtherwise(v *vote) {
	h := w.pickUnanswered(v)
	if h == nil {
		return
	}
	a := w.applyAsOwner(v, h, h.owners[0])
	w.wait(time.Second)
	w.enterPaper(v, h, opposites[a.choice], w.today())
	if w.draw(2) == 0 {
		w.verifyByNumber(v)
	}
}

// sellAndAnswer sells a home, for which both its seller and its buyer then leave a waiting answer.
func (w *world) sellAndAnswer(v *vote) {
	h := w.pickUnanswered(v)
	if h == nil {
		return
	}
	seller := h.owners[0]
	w.transfer(h)
	w.applyAsOwner(v, h, seller)
	w.decideRow(v, w.applyAsOwner(v, h, h.owners[0]), w.drawVerb())
}
