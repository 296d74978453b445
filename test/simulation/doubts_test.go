package simulation

import (
	"fmt"
	"maps"
	"slices"
)

// addAct notes an act, which is today's unless it has a day.
func (w *world) addAct(a *act) *act {
	if a.day == "" {
		a.day = w.today()
	}
	w.acts = append(w.acts, a)
	if a.vote != nil {
		a.vote.acts = append(a.vote.acts, a)
	}
	if a.stake != nil {
		a.stake.acts = append(a.stake.acts, a)
	}
	return a
}

func (s *stake) listActs(kind string) []*act {
	return filter(s.acts, func(a *act) bool { return a.kind == kind && a.isInEffect() })
}

func endActs(acts []*act) {
	for _, a := range acts {
		a.isGone = true
	}
}

func (s *stake) isDoubted() bool {
	return slices.ContainsFunc(s.acts, func(a *act) bool { return len(a.listOpenCauses()) > 0 })
}

// describe and describeListed write a doubt of the model and one of the program alike.
func (d *doubt) describe() string {
	a := d.latest()
	matter := a.plan
	if a.vote != nil {
		matter = a.vote.id
	}
	return fmt.Sprintln(a.kind, d.cause, a.home.id, matter, a.day)
}

func describeListed(d object) string {
	return fmt.Sprintln(d["act"], d["cause"], d["property_id"], d.text("motion_id")+d.text("lift_plan_id"), d["signed_on"])
}

func (w *world) readOpenDoubts(h *home) []object {
	return w.get(w.street, "/staff/doubts?status=open&page_size=200&property_id="+h.id).list("items")
}

// checkDoubts: exactly the acts that the model finds doubtful are listed for a home.
func (w *world) checkDoubts(h *home) {
	got := map[string]int{}
	for _, d := range w.readOpenDoubts(h) {
		got[describeListed(d)]++
	}
	want := map[string]int{}
	for _, d := range listOpenDoubts(filter(w.acts, func(a *act) bool { return a.home == h })) {
		want[d.describe()]++
		w.doubted[d.latest().kind+" "+d.cause]++
	}
	w.require(maps.Equal(got, want), "on %s the doubts are\n%v, want\n%v", w.today(), got, want)
}

// learnLate has an owner act on the phone, and then records that he had sold or died, perhaps before.
func (w *world) learnLate() bool {
	w.bind() // in place of the account that ends here
	a := w.pickAccount(func(a *account) bool { return a.role == "owner" && a.isBound() })
	if a == nil {
		return false
	}
	for _, v := range w.runningVotesOf(a) {
		w.castFor(a, v)
	}
	if a.home.onPlan {
		w.signFor(a)
	}
	if w.draw(2) == 0 {
		return w.transfer(a.home)
	}
	return w.recordDeathOf(a.home, a.person)
}

// proposeEnding proposes that the account of a counted ballot is an impostor's, or that its owner had died before. The
// seal waits until a colleague has declined that. Confirmed endings are played by other actions.
func (w *world) proposeEnding(v *vote) {
	b := pick(w, v.listCounted(), func(b *act) bool {
		isOwn := b.by != nil && b.by.role == "owner" && b.by.isBound() && b.home.oddity == nil
		return isOwn && len(b.decided)+len(b.listOpenCauses()) == 0
	})
	if b == nil || v.isPoll() { // a poll's endings need no colleague
		return
	}
	w.focus = b.home
	request := "POST /staff/bindings/" + b.by.binding + "/end"
	body := object{"cause": "not_the_person", "reason": "模拟"}
	if p := b.by.person; p.boughtOn < v.publishedOn && b.day > v.publishedOn && w.draw(2) == 0 {
		request = "POST /staff/properties/" + b.home.id + "/deaths"
		body = object{"owner_id": w.ownerID(b.home, p), "on": v.publishedOn, "reason": "模拟"}
	}
	w.must(w.clerk(v.estate), request, body)
	v.endings++
	w.checkVote(v)
	w.refuseSeal(v)
	id := w.get(w.street, "/staff/endings?page_size=1").list("items")[0].text("id")
	w.must(w.second, "POST /staff/endings/"+id+"/decline", object{"reason": "查无此事"})
	v.endings--
}

func isDeniable(a *act) bool {
	isEntered := a.isPaper() && a.kind != "top_up" && a.home.oddity == nil
	isAmongSeveral := a.line != nil && a.line.hasSeveral
	hasSuccessor := a.isOverwritten() || a.line != nil && a.line.pending != nil && a.line.pending != a
	wasDenied := a.isDenied || slices.Contains(a.decided, "denied")
	return isEntered && !isAmongSeveral && a.isInEffect() && !hasSuccessor && !wasDenied
}

// findEntry returns the id under which an undenied paper is listed among its home's entries.
func (w *world) findEntry(paper *act) string {
	matter := paper.plan
	if paper.vote != nil {
		matter = paper.vote.id
	}
	entries := w.get(w.street, "/staff/properties/"+paper.home.id+"/entries").list("items")
	i := slices.IndexFunc(entries, func(e object) bool {
		return e.text("act") == paper.kind && e.text("motion_id")+e.text("lift_plan_id") == matter && e["decided_at"] == nil
	})
	w.require(i >= 0, "%+v is not among the entries %v", paper, entries)
	return entries[i].text("id")
}

func (w *world) denyBeforeSeal() bool {
	return w.deny(func(a *act) bool { return a.vote != nil && isRunning(a.vote) })
}

func (w *world) denySignature() bool { return w.deny(func(a *act) bool { return a.vote == nil }) }

// denyAfterSeal has the papers of a standing decision denied and decided, until one stands or the verdict would turn.
func (w *world) denyAfterSeal() (isDenied bool) {
	v := w.pickVote(func(v *vote) bool { return v.kind != "election" && v.stands() })
	for v != nil && v.stands() && w.deny(func(a *act) bool { return a.vote == v }) {
		isDenied = true
		d := pick(w, listOpenDoubts(w.acts), func(d *doubt) bool { return d.latest().vote == v })
		if w.decide(d) == "stands" {
			break
		}
	}
	return isDenied
}

// deny has each owner's account of a home deny a paper. If none may, an owner of that day comes to the counter.
func (w *world) deny(fits func(*act) bool) bool {
	paper := pick(w, w.acts, func(a *act) bool { return isDeniable(a) && fits(a) })
	if paper == nil {
		return false
	}
	w.focus = paper.home
	denial := "/entries/" + w.findEntry(paper) + "/denial"
	on := paper.ownershipDay()
	isDayOfSale := slices.ContainsFunc(paper.home.formerOwners, func(p *person) bool { return p.soldOn == on })
	for _, a := range w.accounts {
		if a.home != paper.home || a.person == nil || isDayOfSale || !a.standsFor([]*person{a.person}) {
			continue
		}
		denied := w.try(a.token, "POST /me"+denial, object{})
		w.require(denied.isOK() == a.person.ownedOn(on), "%+v denies %+v: %s", a.person, paper, denied)
		paper.isDenied = paper.isDenied || denied.isOK()
	}
	for _, p := range paper.home.listEverOwners() {
		if !paper.isDenied && p.ownedOn(on) { // on the day of a sale, one of the two sides
			atCounter := "POST /staff/properties/" + paper.home.id + denial
			paper.isDenied = w.try(w.clerk(paper.home.estate), atCounter, object{"name": p.name}).isOK()
		}
	}
	w.require(paper.isDenied, "nobody could deny %+v", paper)
	paper.coverEarlier()
	return true
}

// decideSomeDoubt draws the kind of act first, because most doubts are about ballots.
func (w *world) decideSomeDoubt() bool {
	open := listOpenDoubts(w.acts)
	var kinds []string
	for _, d := range open {
		if !slices.Contains(kinds, d.latest().kind) {
			kinds = append(kinds, d.latest().kind)
		}
	}
	if len(kinds) == 0 {
		return false
	}
	kind := kinds[w.draw(len(kinds))]
	w.decide(pick(w, open, func(d *doubt) bool { return d.latest().kind == kind }))
	return true
}

// decide strikes a doubt's acts or lets them stand. Gifts always stand.
func (w *world) decide(d *doubt) (outcome string) {
	a := d.latest()
	outcome = "struck"
	isSpared := a.stake != nil && a.stake.giver != nil
	if isSpared || !a.isStruck && !a.isGone && w.draw(4) == 0 {
		outcome = "stands"
	}
	w.decideAs(d, outcome)
	return outcome
}

func (w *world) decideAs(d *doubt, outcome string) {
	a := d.latest()
	w.focus = a.home
	w.checkDoubts(a.home)
	listed := w.readOpenDoubts(a.home)
	id := listed[slices.IndexFunc(listed, func(o object) bool { return describeListed(o) == d.describe() })].text("id")
	request := "POST /staff/doubts/" + id + "/decide"
	body := object{"outcome": outcome, "reason": "比对了笔迹"}
	if outcome == "stands" {
		body["file_ids"] = w.uploadPaper(w.impartial)
	} else if d.needsTwoToStrike() {
		first := w.must(w.street, request, body)
		w.require(first.text("status") == "open", "struck by one person: %s", first)
	}
	decided := w.must(w.impartial, request, body)
	w.require(decided.text("status") == outcome, "%s", decided)
	d.decide(outcome)
	w.followCaveats()
	w.doubted[a.kind+" "+outcome]++
	if v := a.vote; v != nil && v.kind != "election" && !v.hasEnded() && v.isChallenged() {
		w.answerChallenge(v)
	}
	if a.stake != nil {
		w.checkPot(a.stake.pot)
	}
	if a.vote != nil {
		w.releaseHold(a.vote)
	}
}

// answerChallenge: the gates are shut until two people uphold the decision, which they do half of the time.
func (w *world) answerChallenge(v *vote) {
	w.doubted["decision challenged"]++
	w.checkGates(v.estate)
	w.checkCaveat(v)
	if v.kind != "special" && w.draw(2) == 0 { // a lift waits for upholdLift
		w.uphold(v)
	}
}

func (w *world) uphold(v *vote) {
	w.record(w.street, "POST /staff/motions/"+v.id+"/uphold", object{}, nil)
	v.isUpheld = true
	w.followCaveats()
	w.checkCaveat(v)
}

func (w *world) followCaveats() {
	for _, v := range filter(w.votes, func(v *vote) bool { return v.kind == "ordinary" }) {
		v.followCaveat(w.pots)
	}
}

// checkCaveat: the office and the public read the same answer to whether a decision stands.
func (w *world) checkCaveat(v *vote) {
	for _, path := range []string{"/staff/motions/" + v.id + "/tally", "/public/motions/" + v.id} {
		got := w.get(w.street, path)
		w.require(v.kind == "election" || got.text("caveat") == v.caveat(), "want the caveat %q: %s", v.caveat(), got)
	}
}
