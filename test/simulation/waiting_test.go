package simulation

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
)

// pollPhase is how long a poll is open, and how long it then waits for its seal.
const pollPhase = 5 * time.Minute

// answerCases must all occur in every run. Each begins with the poll's phase.
var answerCases = []string{
	"open: answered", "open: changed", "open: rival", "open: new request", "open: accepted", "open: refused",
	"open: home_has_answered", "open: typed over", "open: taken back", "open: replaced by a phone", "open: verified, own",
	"open: rejected", "open: withdrawn", "open: ticked", "open: unconfirmed", "open: look",
	"closed: accepted", "closed: refused", "closed: verified, waiting", "sealed: too_late",
	"closed: postponed, seal first", "closed: postponed, end first",
}

func (c *coverage) listUnmetCases() []string {
	return slices.DeleteFunc(slices.Clone(answerCases), func(name string) bool { return c.answered[name] > 0 })
}

var opposites = map[string]string{"agree": "oppose", "oppose": "agree"}

func (w *world) meet(p *vote, event string) { w.answered[p.phase+": "+event]++ }
func (w *world) drawChoice() string         { return []string{"agree", "agree", "oppose"}[w.draw(3)] }

func (w *world) wait(d time.Duration) {
	w.app.Wait(d)
	w.elapsed += d
}

// clearBindingTries: applicants' numbers are not the listed ones. Over many polls such wrong tries would end matching
// at a home, which the model does not know.
func (w *world) clearBindingTries() {
	w.check(store.Tx(w.t.Context(), w.app.DB, func(tx *gorm.DB) error { return tx.Exec("DELETE FROM binding_tries").Error }))
}

func (w *world) openPoll(e *estate) *vote {
	w.clearBindingTries()
	p := &vote{estate: e, kind: "willingness", closesAt: w.app.Now().Add(pollPhase)}
	p.countUntil = p.closesAt.Add(pollPhase)
	w.openVote(p, object{"door_list": true})
	return p
}

// playPoll leads a poll from its publication to its seal. Its papers and verified accounts stay in the world.
func (w *world) playPoll() bool {
	p := w.openPoll(w.pickHome().estate)
	w.playMoves(p, 3, w.arrive)
	w.playMoves(p, 24, w.arrive, w.arrive, w.arrive, w.changeAnswer, w.decideAnswer, w.decideAnswer, w.verifyApplicant,
		w.endRequest, w.typeOver, w.retractAccepted, w.castOverAccepted)
	w.wait(pollPhase)
	w.followClock()
	w.playMoves(p, 6, w.changeAnswer, w.decideAnswer, w.decideAnswer, w.decideAnswer, w.verifyApplicant, w.endRequest,
		w.retractAccepted)
	if w.draw(2) == 0 {
		w.seal(p)
	} else {
		w.passCounting(p)
	}
	w.checkPoll(p)
	w.playMoves(p, 2, w.decideAnswer)
	return true
}

// postponePoll holds a poll whose only answer still waits when counting ends.
func (w *world) postponePoll() {
	p := w.openPoll(w.pickHome().estate)
	w.playMoves(p, 1, w.arrive)
	w.wait(pollPhase)
	w.followClock()
	w.passCounting(p)
}

// passCounting lets the clock's two jobs find that counting has ended, in either order. If they postpone the result,
// the clerk decides more answers and seals.
func (w *world) passCounting(p *vote) {
	w.wait(pollPhase)
	jobs := []func(context.Context) error{w.app.Voting.SealDue, w.app.Waiting.EndOverdue}
	event := "postponed, seal first"
	if w.answered["closed: "+event] > w.answered["closed: postponed, end first"] {
		slices.Reverse(jobs)
		event = "postponed, end first"
	}
	for _, run := range jobs {
		w.check(run(w.t.Context()))
	}
	w.followClock()
	if !isRunning(p) {
		return
	}
	w.meet(p, event)
	w.checkPoll(p)
	w.playMoves(p, 2, w.decideAnswer)
	w.seal(p)
}

// checkNoAnswerIsLost holds that every acknowledged answer is counted or waits, unless a person's recorded act, the
// end of its request or the seal has ended it. It first runs the job that ends overdue answers.
func (w *world) checkNoAnswerIsLost(p *vote) {
	w.check(w.app.Waiting.EndOverdue(w.t.Context()))
	const query = `SELECT w.state, w.decided_by <> '' AS is_decided, m.stage <> 'published' AS is_sealed,
b.status IN ('rejected', 'ended') AS has_request_ended,
EXISTS (SELECT 1 FROM audit_log l WHERE l.object_id = w.binding_id AND l.action LIKE '%_answer') AS is_logged,
EXISTS (SELECT 1 FROM ballots x WHERE x.motion_id = m.id AND (x.id = w.entry_id OR x.resident_id = w.resident_id))
AS has_ballot FROM waiting_answers w JOIN motions m ON m.id = w.motion_id JOIN bindings b ON b.id = w.binding_id
WHERE m.id = ?`
	var rows []struct {
		State                                                     string
		IsDecided, IsSealed, HasRequestEnded, IsLogged, HasBallot bool
	}
	w.check(w.app.DB.Read(w.t.Context()).Raw(query, p.id).Scan(&rows).Error)
	w.require(len(rows) == len(p.applicants), "%d answers were acknowledged, and %d are stored", len(p.applicants), len(rows))
	for _, row := range rows {
		isByClerk := row.IsDecided && row.IsLogged
		isAccountedFor := map[string]bool{
			"waiting":   !row.IsSealed,
			"accepted":  isByClerk && row.HasBallot,
			"own":       row.HasBallot,
			"refused":   isByClerk || row.HasRequestEnded,
			"withdrawn": row.HasRequestEnded,
			"lapsed":    row.IsSealed,
		}
		w.require(isAccountedFor[row.State], "an answer to %s is lost: %+v", p.id, row)
	}
}

func (w *world) playMoves(p *vote, n int, moves ...func(*vote)) {
	for range n {
		w.wait(time.Second)
		moves[w.draw(len(moves))](p)
		w.checkVote(p)
	}
}

// arrive has a tenant, a stranger, or an owner of today or of the roll ask for a home without any proof, and answer.
func (w *world) arrive(p *vote) {
	h := pick(w, w.homes, p.hasLiving)
	if h == nil {
		return
	}
	owners := slices.Concat(h.owners, p.roll[h].owners)
	a := &applicant{account: &account{home: h, role: "owner"}, hasNumber: w.draw(2) == 0}
	if kind := w.draw(6); kind == 0 {
		a.role = "tenant"
	} else if kind > 1 {
		a.person = owners[w.draw(len(owners))]
	}
	w.apply(p, a)
}

// apply has an applicant ask for her home, under her listed name if she has one, and answer.
func (w *world) apply(p *vote, a *applicant) {
	stranger := w.newPerson()
	openID := fmt.Sprint("applicant-", w.next())
	a.token = w.app.Resident(openID)
	a.name = cmp.Or(a.person, stranger).name
	a.phone = stranger.phone
	a.request = "pending"
	a.state = "waiting"
	body := object{"relation": a.role, "name": a.name, "to_answer": true}
	if a.hasNumber {
		body["phone_code"] = w.app.Wechat.PhoneCode(openID, a.phone)
	}
	a.binding = w.requestBinding(a.account, body).text("id")
	p.applicants = append(p.applicants, a)
	w.sendAnswer(p, a, w.drawChoice(), "answered")
	if p.hasRival(a) {
		w.meet(p, "rival")
	}
}

func (w *world) sendAnswer(p *vote, a *applicant, choice, event string) {
	refusal := cmp.Or(refuseIf(!isOpen(p), "motion_not_open"), refuseIf(!a.isWaiting(), "answer_decided"))
	if w.expect(refusal, w.try(a.token, "PUT /me/bindings/"+a.binding+"/answer", object{"motion_id": p.id, "choice": choice})) {
		a.choice = choice
		a.day = w.today()
		a.answeredAt = w.app.Now()
		w.meet(p, event)
	}
}

// changeAnswer gives the other choice, sometimes after a new request, which the answer survives.
func (w *world) changeAnswer(p *vote) {
	a := pick(w, p.applicants, (*applicant).isPending)
	if a == nil {
		return
	}
	if a.isWaiting() && w.draw(2) == 0 {
		a.binding = w.requestBinding(a.account, object{"relation": a.role, "name": a.name, "to_answer": true}).text("id")
		w.meet(p, "new request")
		w.checkPoll(p)
	}
	w.sendAnswer(p, a, opposites[a.choice], "changed")
}

func (w *world) decideAnswer(p *vote) {
	if a := pick(w, p.applicants, (*applicant).isWaiting); a != nil {
		w.decideRow(p, a, w.drawVerb())
	}
}

func (w *world) drawVerb() string { return []string{"accept", "accept", "accept", "refuse"}[w.draw(4)] }

// decideRow accepts or refuses a row, and clicks twice.
func (w *world) decideRow(p *vote, a *applicant, verb string) {
	obstacle := ""
	switch {
	case !isRunning(p):
		obstacle = "too_late"
	case verb == "refuse":
		a.state = "refused"
	case p.isOffRoll(a):
		obstacle = "not_on_roll"
		if slices.Contains(a.home.owners, a.person) {
			w.reach("a buyer's waiting answer cannot be accepted")
		}
	case p.hasAnswer(a):
		obstacle = "home_has_answered"
	default:
		a.wasFlagged = p.groupOf(a, w.accounts) != "ticked"
		a.state = "accepted"
		a.wasMatched = p.nameMatches(a)
		a.paper = w.addBallot(&act{home: a.home, vote: p, day: a.day, applicant: a.account, choice: a.choice})
	}
	outcome := cmp.Or(obstacle, a.state)
	for range 2 {
		got := w.must(w.clerk(p.estate), "POST /staff/waiting-answers/decide", object{verb: []string{a.row}})
		w.require(got.list("items")[0].text("outcome") == outcome, "want %s: %s", outcome, got)
	}
	w.meet(p, outcome)
}

// verifyApplicant has a clerk pass a tenant, or an owner give her six digits.
func (w *world) verifyApplicant(p *vote) {
	a := pick(w, p.applicants, func(a *applicant) bool {
		canPass := a.role == "tenant" || slices.Contains(a.home.owners, a.person) && !a.person.dead
		return a.isPending() && canPass && p.takesOwn(a)
	})
	if a == nil {
		return
	}
	if a.role == "tenant" {
		w.must(w.clerk(p.estate), "POST /staff/bindings/"+a.binding+"/verify", nil)
	} else {
		a.binding = w.claim(a.account).text("id")
		a.beganAnew = a.state == "refused"
	}
	w.noteVerified(p, a)
}

func (w *world) noteVerified(p *vote, a *applicant) {
	a.request = "verified"
	w.accounts = append(w.accounts, a.account)
	if p.becomesOwn(a) {
		a.state = "own"
		w.addBallot(&act{home: a.home, vote: p, by: a.account, choice: a.choice})
	}
	w.meet(p, "verified, "+a.state)
}

// endRequest refuses or withdraws a request. An answer that was accepted stays.
func (w *world) endRequest(p *vote) {
	a := pick(w, p.applicants, (*applicant).isPending)
	if a == nil {
		return
	}
	a.request = []string{"rejected", "withdrawn"}[w.draw(2)]
	if a.request == "rejected" {
		w.must(w.clerk(p.estate), "POST /staff/bindings/"+a.binding+"/reject", object{"reason": "不是本人"})
	} else {
		w.must(a.token, "DELETE /me/bindings/"+a.binding, nil)
	}
	if a.isWaiting() {
		a.state = "refused"
		w.meet(p, a.request)
	}
}

func (w *world) typeOver(p *vote) {
	if a := pick(w, p.applicants, p.isCounted); a != nil {
		w.enterPaper(p, a.home, w.drawChoice(), w.today())
		w.meet(p, "typed over")
	}
}

// retractAccepted: only another account than the accepting one takes an answer back.
func (w *world) retractAccepted(p *vote) {
	a := pick(w, p.applicants, func(a *applicant) bool { return p.isCounted(a) && a.paper.line.pending == nil })
	if a != nil {
		request := "POST /staff/motions/" + p.id + "/ballots/" + p.roll[a.home].voter + "/retraction"
		body := object{"reason": "不是这户答的"}
		w.expect("own_entry", w.try(w.clerk(p.estate), request, body))
		w.must(w.second, request, body)
		a.paper.strike()
		w.meet(p, "taken back")
	}
}

func (w *world) castOverAccepted(p *vote) {
	a := pick(w, p.applicants, func(a *applicant) bool { return p.isCounted(a) && isAlive(a.home.owners[0]) })
	if a != nil && w.castFor(w.bindOwner(a.home, a.home.owners[0]), p) {
		w.meet(p, "replaced by a phone")
	}
}

// checkPoll compares the turnout, the counts of answers, the clerk's list and every applicant's phone.
func (w *world) checkPoll(p *vote) {
	w.checkNoAnswerIsLost(p)
	shown := w.get(w.street, "/staff/motions/"+p.id)
	tally := w.get(w.street, "/staff/motions/"+p.id+"/tally")
	heads, _ := p.count("agree", "oppose")
	w.expectFigures(tally.child("participating"), map[string]int{"heads": heads}, p.id)
	w.expectFigures(shown.child("phone_answers"), p.countAnswers(), p.id)
	waiting := filter(p.applicants, (*applicant).isWaiting)
	if !isRunning(p) {
		waiting = nil
		w.expectFigures(tally.child("phone_answers"), p.countAnswers(), p.id)
	}
	list := w.get(w.clerk(p.estate), "/staff/waiting-answers?page_size=200&motion_id="+p.id)
	w.expectFigures(list.object, map[string]int{"total": len(waiting)}, p.id)
	w.expectFigures(shown.object, map[string]int{"waiting_answers": len(waiting)}, p.id)
	for _, a := range waiting {
		row := list.by("items", "binding_id")[a.binding]
		a.row = row.text("id")
		group := p.groupOf(a, w.accounts)
		got := fmt.Sprintln(row["property_id"], row["name"], row["relation"], row["group"], row["can_accept"])
		want := fmt.Sprintln(a.home.id, a.name, a.role, group, !p.hasAnswer(a) && !p.isOffRoll(a))
		w.require(got == want, "want the row %s: %v", want, row)
		w.meet(p, group)
		if group == "ticked" && a.person != nil && a.person.soldOn != "" {
			w.reach("a seller's waiting answer is ticked")
		}
	}
	for _, a := range p.applicants {
		own := w.get(a.token, "/me/bindings").by("items", "id")[a.binding]
		w.require(a.request == "withdrawn" || own.text("status") == a.status(), "the request of %+v: %v", a, own)
		state := own.by("answers", "motion_id")[p.id].text("state")
		isDecided := !a.isWaiting() || !isRunning(p)
		hasExpired := state == "" && isDecided && w.app.Now().Sub(a.answeredAt) > 30*day // the phone lists it no longer
		w.require(hasExpired || state == p.stateOnPhone(a), "the answer of %+v: %v", a, own)
	}
}
