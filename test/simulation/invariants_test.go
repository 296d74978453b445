package simulation

import (
	"bytes"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"gongdi/service/evidence/evidencetest"
)

// checkAfterStep checks every invariant: on the home that the step was about, and on the rest in rotation.
func (w *world) checkAfterStep() {
	w.checks++
	if w.checks%*stride != 0 {
		return
	}
	turn := w.checks / *stride
	e := w.focus.estate
	w.checkRegistry()
	w.checkOwners(w.focus)
	w.checkDoubts(w.focus)
	for i, a := range w.accounts {
		if a.home == w.focus || i == turn%len(w.accounts) {
			w.checkRights(a)
			w.checkOwnMoney(a)
		}
	}
	for _, v := range filter(e.votes, isRunning) {
		w.checkMatters(v)
	}
	w.checkGates(e)
	w.checkAccess(e, e.work[turn%len(e.work)])
	if sealed := filter(e.votes, func(v *vote) bool { return !isRunning(v) }); len(sealed) > 0 {
		w.checkBundle(sealed[turn%len(sealed)])
	}
	w.checkAuditLog()
	w.checkOverview()
}

// checkMoneyMoved checks the pot that an action was about, and the phone of one who has a stake in it.
func (w *world) checkMoneyMoved() {
	p := w.pot
	w.pot = nil
	if p == nil {
		return
	}
	w.checkPot(p)
	holders := filter(w.accounts, func(a *account) bool { return slices.ContainsFunc(p.stakes, a.holds) })
	if len(holders) > 0 {
		w.checkOwnMoney(holders[w.checks%len(holders)])
	}
}

func (w *world) checkEverything() {
	w.checkAuditLog()
	w.checkOverview()
	for _, a := range w.accounts {
		w.checkRights(a)
		w.checkOwnMoney(a)
	}
	for _, p := range w.pots {
		w.checkPot(p)
		w.checkPapers(p)
	}
	for _, h := range w.homes {
		w.checkOwners(h)
		w.checkDoubts(h)
	}
	for _, e := range w.estates {
		w.checkGates(e)
		for _, path := range e.work {
			w.checkAccess(e, path)
		}
	}
	for _, v := range w.votes {
		if !isRunning(v) {
			w.checkBundle(v)
			w.checkCaveat(v)
		}
	}
}

// checkRights: exactly those whom the model entitles can read, sign and cast for a home.
func (w *world) checkRights(a *account) {
	bindings := w.get(a.token, "/me/bindings")
	isVerified := slices.ContainsFunc(bindings.list("items"), func(b object) bool { return b.text("status") == "verified" })
	w.require(isVerified == a.isVerified(), "%+v is bound: %s", a, bindings)
	if a.home.onPlan {
		read := w.try(a.token, "GET /lift-plans/"+a.home.plan+"/my-share?property_id="+a.home.id, nil)
		w.require(read.isOK() == a.isBound(), "%+v reads: %s", a, read)
		signed := w.trySigning(a, 99) // who may sign is told that there is no such version
		w.require((signed.status == 422) == a.maySign(), "%+v signs: %s", a, signed)
	}
	for _, v := range filter(a.home.estate.votes, isOpen) {
		if a.mayCast(v) {
			shown := w.get(a.token, "/motions/"+v.id)
			w.require(len(shown.list("my_ballots")) == 1, "%+v has no ballot: %s", a, shown)
		} else if v.roll[a.home] != nil {
			w.refuseCasting(a, v)
		}
	}
}

func (w *world) checkRegistry() {
	got, want := map[string]string{}, map[string]string{}
	for _, h := range w.get(w.street, "/staff/properties?page_size=200").list("items") {
		got[h.text("id")] = fmt.Sprintln(h["estate"], h["label"], h["area_m2"])
	}
	for _, h := range filter(w.homes, (*home).isLiving) {
		want[h.id] = fmt.Sprintln(h.estate.name, h.label(), h.area)
	}
	w.require(maps.Equal(got, want), "the registry has %v, want %v", got, want)
}

func (w *world) checkOwners(h *home) {
	sheet := w.get(w.street, "/staff/properties/"+h.id)
	w.require(slices.EqualFunc(sheet.list("owners"), h.owners, func(o object, p *person) bool {
		return strings.HasSuffix(o.text("document_masked"), p.document[14:]) && strings.HasSuffix(o.text("phone_masked"), p.phone[7:])
	}), "want %d owners, first %+v: %s", len(h.owners), h.owners[0], sheet)
}

// noteSeal compares a result with the model's count, and verifies its bundle. No matter was open, and each counted
// ballot is that of somebody who may speak for its home.
func (w *world) noteSeal(v *vote) {
	tally := w.get(w.street, v.path()+"/tally")
	w.require(tally.text("status") == "closed", "%s", tally)
	w.require(len(v.countMatters()) == 0, "%s was sealed with the open matters %v", v.id, v.countMatters())
	w.checkCounted(v)
	for _, b := range v.listCounted() {
		w.require(b.mayCount(), "%s was sealed with the ballot %+v from %+v", v.id, b, b.sender())
	}
	v.phase = phaseSealed
	v.sealed = w.next()
	w.noteOddities(v)
	if v.kind == "election" {
		w.checkElected(v, tally)
	} else {
		w.checkVerdict(v, tally)
	}
	v.bundle = w.get(w.street, "/staff/motions/"+v.id+"/evidence.zip").raw
	report, err := evidencetest.Verify(bytes.NewReader(v.bundle), int64(len(v.bundle)), nil)
	w.check(err)
	w.require(report.IsValid(), "the bundle of %s: %+v", v.id, report.Findings)
}

func (w *world) checkVerdict(v *vote, tally answer) {
	v.undetermined = v.couldTurn()
	w.require((tally.text("outcome") == "undetermined") == v.undetermined, "%s", tally)
	w.require((tally.text("outcome") == "passed") == v.hasPassed(), "%s", tally)
	for _, choice := range []string{"agree", "oppose"} {
		heads, area := v.count(choice)
		w.require(reflect.DeepEqual(tally.object[choice], map[string]any{"heads": float64(heads), "area_m2": float64(area)}),
			"want %d to %s: %s", heads, choice, tally)
	}
}

func (w *world) checkBundle(v *vote) {
	w.require(bytes.Equal(v.bundle, w.get(w.street, "/staff/motions/"+v.id+"/evidence.zip").raw), "the bundle of %s changed", v.id)
}

// checkGates: a gate is open only on a decision that stands, and with no objection open.
func (w *world) checkGates(e *estate) {
	missing := map[string]string{}
	for _, step := range w.get(w.street, e.project).list("steps") {
		for _, gap := range step.list("missing") {
			missing[gap.text("code")] = gap.text("message")
		}
	}
	for gate, isOpen := range map[string]bool{
		"willingness": e.hasDecided("willingness"), "scheme": e.hasDecided("ordinary"),
		"objections": !slices.ContainsFunc(w.objections, func(o *objection) bool { return o.estate == e && !o.answered }),
	} {
		w.require((missing[gate] == "") == isOpen, "gate %s of %s: want open %t, lacks %q", gate, e.id, isOpen, missing[gate])
	}
	w.checkSteps(e)
}

// checkSteps: while the residents are willing, any act on the project completes its survey step, which then stays
// complete. No other step's conditions are ever met here.
func (w *world) checkSteps(e *estate) {
	if e.hasDecided("willingness") && !e.isSurveyed {
		w.must(w.clerk(e), "PUT "+e.project+"/dates", object{"dates": object{}})
		e.isSurveyed = true
	}
	wasEverWilling := slices.ContainsFunc(e.votes, func(v *vote) bool { return v.kind == "willingness" && v.hasPassed() })
	p := w.get(w.street, e.project)
	for _, step := range p.list("steps") {
		isDone := step.text("status") == "done"
		isSurvey := step.text("step") == "survey"
		w.require(!isDone || isSurvey && wasEverWilling && step["automatic"] == true, "completed: %s", step)
		w.require(isDone || !isSurvey || !e.isSurveyed, "not completed: %s", step)
	}
	w.require(p.child("way").child("next").text("code") != "complete_step", "a click only confirms: %s", p)
}

// checkAccess: work is opened by its own community and not by the other.
func (w *world) checkAccess(e *estate, path string) {
	w.get(w.clerk(e), path)
	other := w.try(w.clerks[1-e.community], "GET "+path, nil)
	w.require(other.status == 404, "the other community: %s", other)
}

func (w *world) checkAuditLog() {
	w.check(w.app.Audit.Checkpoint(w.t.Context()))
	integrity := w.get(w.auditor, "/staff/audit/integrity")
	w.require(integrity.object["intact"] == true, "%s", integrity)
}

// checkOverview: the stored figures equal a rebuild from the rows.
func (w *world) checkOverview() {
	w.check(w.app.Reporting.CatchUp(w.t.Context()))
	stored := w.get(w.clerk(w.focus.estate), "/staff/overview")
	w.checkOverviewMoney(w.focus.estate, stored.child("money"))
	w.check(w.app.Reporting.Rebuild(w.t.Context()))
	for key, rebuilt := range w.get(w.clerk(w.focus.estate), "/staff/overview").object {
		w.require(key == "as_of" || reflect.DeepEqual(stored.object[key], rebuilt),
			"the overview's %s is %v, rebuilt %v", key, stored.object[key], rebuilt)
	}
}
