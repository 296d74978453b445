package simulation

import (
	"fmt"
	"maps"
	"slices"
	"time"
)

// mostWaysOut bounds the work on one vote's open matters. A vote that needs more cannot be brought to its seal.
const mostWaysOut = 100

func (v *vote) path() string { return "/staff/motions/" + v.id }

// followClock closes the votes whose time is over. At the end of its counting a vote is held by a denial, postponed by
// any other open matter, or else sealed. It makes no difference whether the job or a reader finds it.
func (w *world) followClock() {
	now := w.app.Now()
	for _, v := range filter(w.votes, isOpen) {
		if now.After(v.closesAt) {
			v.close()
		}
	}
	for _, v := range filter(w.votes, func(v *vote) bool { return v.isDue(now) }) {
		if w.draw(2) == 0 {
			w.check(w.app.Voting.SealDue(w.t.Context()))
		} else {
			w.get(w.street, v.path()+"/tally")
		}
		matters := v.countMatters()
		switch {
		case len(matters) == 0:
			w.noteSeal(v)
			continue
		case v.needsHold():
			v.isHeld = true
		default:
			v.postpone(now)
		}
		w.checkMatters(v)
		w.noteWait(v, matters)
	}
}

// releaseHold hands a vote back to the clock once its last denial is decided.
func (w *world) releaseHold(v *vote) {
	if v.isHeld && !v.needsHold() {
		v.isHeld = false
		v.countUntil = w.app.Now()
		w.wait(time.Second)
		w.followClock()
	}
}

// checkMatters: a running vote is not sealed, and its page names exactly the matters that the model finds open.
func (w *world) checkMatters(v *vote) {
	shown := w.get(w.street, v.path())
	want := v.countMatters()
	status := map[string]string{phaseOpen: "open", phaseClosed: "counting"}[v.phase]
	w.require(shown.text("status") == status, "%s is %s, want %s with %v", v.id, shown.text("status"), status, want)
	got := map[string]int{}
	for _, matter := range shown.list("open_matters") {
		got[matter.text("code")] = matter.number("count")
	}
	w.require(maps.Equal(got, want), "the open matters of %s are %v, want %v", v.id, got, want)
	hold := shown.child("hold").text("reason")
	w.require(hold == refuseIf(v.isHeld, "denial_open"), "the hold of %s is %q, want held %t", v.id, hold, v.isHeld)
	until, err := time.Parse(time.RFC3339, shown.text("count_until"))
	w.check(err)
	w.require(until.Sub(v.countUntil).Abs() < time.Minute, "%s is counted until %s, want %s", v.id, until, v.countUntil)
}

// checkVote compares a vote's open matters, its counted ballots and its waiting answers with the model.
func (w *world) checkVote(v *vote) {
	if isRunning(v) {
		w.checkMatters(v)
		w.checkCounted(v)
	}
	if len(v.applicants) > 0 {
		w.checkPoll(v)
	}
}

// checkCounted compares the ballots that the server counts with the model: whose they are, and what they say. It reads
// the tables, because the API tells nobody that.
func (w *world) checkCounted(v *vote) {
	const query = `SELECT v.id AS voter, b.choice, b.relation, COALESCE(a.resident_id, b.resident_id) AS sender
FROM roll_voters v JOIN ballots b ON b.motion_id = v.motion_id AND b.voter_id = v.id AND b.version = v.current_version
LEFT JOIN waiting_answers a ON a.entry_id = b.id WHERE v.motion_id = ? AND v.choice NOT IN ('', 'invalid')`
	var rows []struct{ Voter, Choice, Relation, Sender string }
	w.check(w.app.DB.Read(w.t.Context()).Raw(query, v.id).Scan(&rows).Error)
	got := map[string]string{}
	for _, row := range rows {
		got[row.Voter] = fmt.Sprintf("%s from %q, tenant %t", row.Choice, row.Sender, row.Relation == "tenant")
	}
	want := map[string]string{}
	for _, b := range v.listCounted() {
		choice := v.newBallot(b.choice)["choice"]
		want[b.line.voter] = fmt.Sprintf("%s from %q, tenant %t", choice, w.residentID(b.sender()), b.isOfTenant)
	}
	w.require(maps.Equal(got, want), "%s counts\n%v, want\n%v", v.id, got, want)
}

func (w *world) residentID(a *account) string {
	if a == nil {
		return ""
	}
	if a.id == "" {
		a.id = w.get(a.token, "/me").text("id")
	}
	return a.id
}

// refuseSeal: not even the street seals while a matter is open, and the refusal names each.
func (w *world) refuseSeal(v *vote) {
	matters := v.countMatters()
	refusal := "result_not_ready"
	if v.needsHold() {
		refusal = "denial_open"
	}
	closed := w.try(w.street, "POST "+v.path()+"/close", object{"reason": "不等了"})
	w.expect(refusal, closed)
	named := slices.Sorted(maps.Keys(closed.by("errors", "location")))
	w.require(slices.Equal(named, slices.Sorted(maps.Keys(matters))), "want the matters %v: %s", matters, closed)
	w.noteWait(v, matters)
}

// seal brings a vote to its seal from whatever state it is in.
func (w *world) seal(v *vote) {
	w.finishMatters(v)
	if isRunning(v) {
		w.must(w.street, "POST "+v.path()+"/close", object{"reason": "提前截止"})
		w.noteSeal(v)
	}
}

// finishMatters takes the ways out of the open matters in any order, and tries to seal before each.
func (w *world) finishMatters(v *vote) {
	for turn := 0; isRunning(v) && len(v.countMatters()) > 0; turn++ {
		w.require(turn < mostWaysOut, "%s cannot be brought to its seal: %v", v.id, v.countMatters())
		w.refuseSeal(v)
		w.wait(time.Second)
		w.finishMatter(v)
		w.checkVote(v)
	}
}

// finishMatter takes a way out of one of the open matters, if there are any.
func (w *world) finishMatter(v *vote) {
	codes := slices.Sorted(maps.Keys(v.countMatters()))
	if len(codes) == 0 {
		return
	}
	switch code := codes[w.draw(len(codes))]; code {
	case "papers_unentered":
		if w.draw(3) == 0 || !w.typePaper(v) {
			w.writeOff(v)
		}
	case "papers_untyped":
		w.sayNoneCame(v)
	case "receipt_missing":
		w.attachPaper(v)
	case "paper_unconfirmed":
		w.checkPaper(v)
	case "sheets_differ":
		w.settleSheets(v)
	case "answers_waiting":
		w.decideRow(v, pick(w, v.applicants, v.couldCount), w.drawVerb())
	case "correction_waiting":
		w.decideCorrection(v)
	case "owner_questioned":
		w.answerQuestionOf(v.estate, v.estate.findOddity(calledTenant))
	default:
		w.decide(pick(w, listOpenDoubts(v.acts), func(d *doubt) bool { return d.matter() == code }))
	}
}

// cancel is the way out that no open matter bars. It ends the vote's doubts.
func (w *world) cancel(v *vote) {
	cancelled := w.must(w.street, "POST "+v.path()+"/cancel", object{"reason": "办不完了"})
	w.require(cancelled.text("status") == "cancelled", "%s", cancelled)
	if len(v.countMatters()) > 0 {
		w.reach("cancelled with an open matter")
	}
	v.phase = phaseCancelled
	v.sealed = w.next()
	endActs(v.acts)
	for _, a := range v.acts {
		a.isDenied = false
	}
}
