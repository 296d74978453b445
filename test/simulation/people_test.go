package simulation

import (
	"bytes"
	"cmp"
	"fmt"
	"image"
	"image/png"
	"slices"

	"gongdi/api/apitest"
)

func isAlive(p *person) bool { return !p.dead }

func (w *world) newAccount(h *home, role string, p *person) (_ *account, openID string) {
	openID = fmt.Sprint("resident-", w.next())
	a := &account{token: w.app.Resident(openID), home: h, role: role, person: p}
	w.accounts = append(w.accounts, a)
	return a, openID
}

func (w *world) requestBinding(a *account, body object) answer {
	body["property_id"], body["privacy_version"] = a.home.id, w.get("", "/public/privacy").text("version")
	return w.must(a.token, "POST /me/bindings", body)
}

func (w *world) claim(a *account) answer {
	return w.requestBinding(a, object{"relation": "owner", "name": a.person.name, "id_last6": a.person.document[12:]})
}

func (w *world) bind() bool {
	h := w.pickHome()
	if w.draw(5) == 0 {
		return w.bindTenant(h) != nil
	}
	return !w.bindOwner(h, h.owners[w.draw(len(h.owners))]).ended
}

func (w *world) bindTenant(h *home) *account {
	a, _ := w.newAccount(h, "tenant", nil)
	a.binding = w.requestBinding(a, object{"relation": "tenant", "name": "租户"}).text("id")
	w.must(w.clerk(h.estate), "POST /staff/bindings/"+a.binding+"/verify", nil)
	return a
}

func (w *world) bindOwner(h *home, p *person) *account {
	a, _ := w.newAccount(h, "owner", p)
	bound := w.claim(a)
	a.binding, a.ended = bound.text("id"), a.person.dead
	w.require((bound.text("status") == "verified") == !a.ended, "binding as %+v: %s", a.person, bound)
	return a
}

func (w *world) pickAccount(fits func(*account) bool) *account {
	a := pick(w, w.accounts, fits)
	if a != nil {
		w.focus = a.home
	}
	return a
}

func (w *world) runningVotesOf(a *account) []*vote {
	return filter(w.votes, func(v *vote) bool { return isOpen(v) && a.mayCast(v) })
}

func (w *world) grant() bool {
	a := w.pickAccount(func(a *account) bool { return a.role == "owner" && a.isBound() && len(w.runningVotesOf(a)) > 0 })
	if a == nil {
		return false
	}
	v := w.runningVotesOf(a)[0]
	token := w.must(a.token, "POST /me/grants",
		object{"voter_id": v.roll[a.home].voter, "motion_id": v.id, "until": v.closesAt}).text("token")
	agent, openID := w.newAccount(a.home, "agent", nil)
	agent.principal, agent.vote = a, v
	return w.must(agent.token, "POST /grants/"+token+"/accept",
		object{"phone_code": w.app.Wechat.PhoneCode(openID, w.newPerson().phone)}).isOK()
}

func (w *world) planLift(s *stairwell) {
	s.plan = w.must(w.clerk(s.estate), "POST /staff/lift-plans",
		object{"unit_id": s.unitID, "title": "方案一", "cost_fen": 450_000_00, "sharing": object{"mode": "area"}}).text("id")
	s.plannedOn = w.today()
	s.estate.work = append(s.estate.work, "/staff/lift-plans/"+s.plan)
	for _, h := range w.homes {
		h.onPlan = h.onPlan || h.stairwell == s
	}
}

func (w *world) trySigning(a *account, version int) answer {
	return w.try(a.token, "PUT /lift-plans/"+a.home.plan+"/agreement/"+a.home.id,
		object{"accept": true, "agreement_version": version})
}

func (w *world) sign() bool {
	a := w.pickAccount(func(a *account) bool { return a.maySign() && a.home.onPlan })
	if a == nil {
		return false
	}
	w.signFor(a)
	return true
}

func (w *world) signFor(a *account) {
	signed := w.trySigning(a, 1)
	w.require(signed.isOK(), "%s", signed)
	w.addAct(&act{kind: "signature", home: a.home, plan: a.home.plan, by: a})
}

// signOnPaper enters a sheet of an earlier day for a home that has no signature on paper.
func (w *world) signOnPaper() bool {
	h := pick(w, w.homes, func(h *home) bool {
		return h.onPlan && h.isLiving() &&
			!slices.ContainsFunc(w.acts, func(a *act) bool { return a.home == h && a.plan == h.plan && a.isPaper() })
	})
	if h == nil {
		return false
	}
	w.focus = h
	paper := w.addAct(&act{kind: "signature", home: h, plan: h.plan, day: w.drawPastDay(h.plannedOn)})
	w.enterSheet(h.estate, h.plan, 1, []object{{"property_id": h.id, "signed_on": paper.day}})
	return true
}

func (w *world) endBinding() bool {
	a := w.pickAccount(func(a *account) bool { return a.isBound() && a.role != "heir" })
	if a == nil {
		return false
	}
	living := filter(a.home.owners, isAlive)
	ended := w.record(w.clerk(a.home.estate), "POST /staff/bindings/"+a.binding+"/end", object{}, change(&a.ended, true))
	ended.refusal = func() string {
		hasLeft := func(p *person) bool { return p.dead || !slices.Contains(a.home.owners, p) }
		return refuseIf(slices.ContainsFunc(living, hasLeft), "ending_built_on")
	}
	if a.role == "owner" && w.draw(2) == 0 {
		again := w.claim(a)
		w.require(again.text("status") == "pending", "bound again without a clerk: %s", again)
	}
	return true
}

// strike finds that a ballot was a stranger's, ends his binding and strikes what he and his agents cast and signed.
func (w *world) strike() bool {
	a := w.pickAccount(func(a *account) bool { return a.role == "owner" && a.isBound() && len(w.runningVotesOf(a)) > 0 })
	if a == nil || !w.castFor(a, w.runningVotesOf(a)[0]) {
		return false
	}
	w.endAsImpostor(a)
	for _, d := range listOpenDoubts(w.acts) {
		last := d.latest()
		isUndecided := last.vote == nil || isRunning(last.vote)
		if d.cause == "impostor" && last.author() == a && last.stake == nil && isUndecided {
			w.decideAs(d, "struck")
		}
	}
	return true
}

func (w *world) ownerID(h *home, p *person) string {
	return w.get(w.street, "/staff/properties/"+h.id).list("owners")[slices.Index(h.owners, p)].text("id")
}

func (w *world) recordDeath() bool {
	h := w.pickHome()
	p := pick(w, h.owners, isAlive)
	return p != nil && w.recordDeathOf(h, p)
}

func (w *world) recordDeathOf(h *home, p *person) bool {
	p.diedOn = w.drawPastDay(p.boughtOn)
	p.dead = true
	restorePromises := w.lapsePromises(h)
	death := w.record(w.clerk(h.estate), "POST /staff/properties/"+h.id+"/deaths",
		object{"owner_id": w.ownerID(h, p), "on": p.diedOn}, func() {
			p.dead = false
			restorePromises()
		})
	death.refusal = func() string { return refuseIf(p.hasHeir || !slices.Contains(h.owners, p), "ending_built_on") }
	return true
}

func (w *world) uploadPaper(clerk string) (fileIDs []string) {
	var paper bytes.Buffer
	w.check(png.Encode(&paper, image.NewGray(image.Rect(0, 0, 8, 8))))
	return []string{w.upload(clerk, "/staff/files", "paper.png", paper.Bytes()).text("id")}
}

func (w *world) approveHeir() bool {
	h, heir := w.pickHome(), w.newPerson()
	a, openID := w.newAccount(h, "heir", h.owners[0])
	w.requestBinding(a, object{"relation": "family", "name": heir.name, "phone_code": w.app.Wechat.PhoneCode(openID, heir.phone)})
	clerk := w.clerk(h.estate)
	id := w.must(clerk, "POST /staff/representations", object{
		"property_id": h.id, "owner_id": w.ownerID(h, a.person), "basis": "heir", "name": heir.name, "phone": heir.phone,
		"words": "继承公证", "file_ids": w.uploadPaper(clerk),
	}).text("id")
	if !a.person.dead {
		a.person.dead, a.person.diedOn = true, w.today()
		w.lapsePromises(h)
	}
	a.person.hasHeir = true
	return w.must(w.second, "POST /staff/representations/"+id+"/approve", nil).isOK()
}

// sell gives a home of the model a new owner. The program takes whoever follows dead owners for the heir.
func (w *world) sell(h *home, on string) (owners []object, undo func()) {
	buyer := w.newPerson()
	buyer.boughtOn = on
	restoreSales := change(&h.sales, append(slices.Clone(h.sales), &sale{on: on, enteredAt: w.next(), sellers: h.owners}))
	h.typed = nil
	for _, p := range h.owners {
		p.soldOn = on
	}
	restoreFormer := change(&h.formerOwners, h.listEverOwners())
	sellers := filter(w.accounts, func(a *account) bool { return a.home == h && a.role == "owner" && a.isBound() })
	for _, a := range sellers {
		a.hasSold = true
	}
	if !slices.ContainsFunc(h.owners, isAlive) {
		buyer.follows = h.owners
	}
	restore := change(&h.owners, []*person{buyer})
	restorePromises := w.lapsePromises(h)
	return []object{{"name": buyer.name, "document": buyer.document, "phone": buyer.phone}}, func() {
		restore()
		restoreFormer()
		restoreSales()
		restorePromises()
		for _, p := range h.owners {
			p.soldOn = ""
		}
		buyer.neverOwned = true
		buyer.follows = nil
		for _, a := range sellers {
			a.hasSold = false
		}
		for _, s := range filter(w.stakes, func(s *stake) bool { return slices.Equal(s.keptBy, h.owners) }) {
			s.keptBy = nil
		}
	}
}

// watchSale: a sale cannot be taken back once its buyer has sold, has died or is on a roll.
func (h *home) watchSale() (refusal func() string) {
	buyer := h.owners[0]
	rolls := h.rolls
	return func() string {
		return cmp.Or(refuseIf(h.retired, "property_retired"),
			refuseIf(h.owners[0] != buyer || buyer.dead || h.rolls > rolls, "ending_built_on"))
	}
}

func (w *world) sellByForm() bool { return w.transfer(w.pickHome()) }

// transfer dates a sale after the home's last sale and death. It proposes to correct the rolls drawn since.
func (w *world) transfer(h *home) bool {
	on := w.drawPastDay(h.owners[0].boughtOn)
	for _, p := range h.owners {
		on = max(on, p.diedOn)
	}
	owners, undo := w.sell(h, on)
	sale := w.record(w.clerk(h.estate), "POST /staff/properties/"+h.id+"/transfer",
		object{"owners": owners, "transferred_on": on}, undo)
	sale.refusal = h.watchSale()
	proposed := w.followRegister(w.clerk(h.estate), h.estate)
	w.require(bytes.Count(sale.preview.raw, []byte("提出名册更正")) == proposed, "want %d corrections: %s", proposed, sale.preview)
	return true
}

func (w *world) sellByPatch() bool {
	h := w.pickHome()
	owners, undo := w.sell(h, w.today())
	sale := w.record(w.clerk(h.estate), "PATCH /staff/properties/"+h.id, object{"owners": owners}, undo)
	sale.refusal = h.watchSale()
	return true
}

// sellByImport enters a sale by a new list. A list may overwrite what a list brought, so the older ones are dropped.
func (w *world) sellByImport() bool {
	h := w.pickHome()
	w.sell(h, w.today())
	h.estate.lists = nil
	w.importList(h.estate)
	return true
}

// changeStaff moves a clerk to the other community.
func (w *world) changeStaff() bool {
	e := w.pickHome().estate
	token := w.app.Staff("community", w.communities[e.community])
	me := w.get(token, "/staff/session")
	w.must(w.admin, "PATCH /staff/accounts/"+me.text("id"), object{"area": w.communities[1-e.community], "reason": "调岗"})
	w.require(w.try(token, "GET /staff/session", nil).status == 401, "a changed account kept its session")
	w.clerks[1-e.community] = w.must("", "POST /staff/session",
		object{"username": me.text("username"), "password": apitest.Password}).text("token")
	return true
}
