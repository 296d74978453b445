package simulation

import (
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"
)

// A run of TestContestedVotes holds at least fewestContests votes, and goes on while a situation is unmet.
const (
	fewestContests = 9
	mostContests   = 60
)

// situations must all occur in the run of a fixed seed.
var situations = []string{
	"an owners' vote is postponed for paper_unconfirmed",
	"an owners' vote is postponed for papers_unentered",
	"the seal waits for a correction while the former owner's ballot counts",
	"a correction removes the former owner's ballot",
	"a correction adds a home", "a correction removes a home", "a correction changes an area",
	"an invalid sheet comes after a valid one", "of differing sheets paper stands", "of differing sheets neither stands",
	"a correction is refused", "an outdated correction is replaced",
	"an owner's number is typed after she answered by phone and signed otherwise",
	"the owner's paper comes after a tenant's phone",
	"the owner's phone comes after a tenant's paper",
	"a tenant's paper comes after the owner's phone",
	"a tenant's phone comes after the owner's paper",
	"a buyer's waiting answer cannot be accepted",
	"a seller's waiting answer is ticked",
	"the agent of a buyer's proxy for this vote cannot cast",
	"the agent of a buyer's proxy for all votes cannot cast",
	"an organisation's ballot is sealed as one head",
	"an owners' vote is sealed without the common rooms",
	"one of several names under one number casts her own area",
	"one whom a newer list calls a tenant cannot cast",
	"an account whose number is taken back cannot cast again",

	"the seal waits for answers_waiting", "the seal waits for denial_open", "the seal waits for doubt_open",
	"the seal waits for ending_waiting", "a poll waits for a denial",
	"the seal waits for papers_untyped", "the seal waits for receipt_missing", "the seal waits longer than eight weeks",
	"papers are written off", "no paper came", "papers are logged after the first end of counting",
	"cancelled with an open matter",
}

func (c *coverage) reach(situation string) { c.reached[situation]++ }

func (c *coverage) listUnmetSituations() []string {
	return slices.DeleteFunc(slices.Clone(situations), func(name string) bool { return c.reached[name] > 0 })
}

// noteWait counts the situations of a vote that was not sealed because of some matters.
func (w *world) noteWait(v *vote, matters map[string]int) {
	for code := range matters {
		w.reach("the seal waits for " + code)
		if v.isPostponed && !v.isPoll() {
			w.reach("an owners' vote is postponed for " + code)
		}
	}
	if v.isPoll() && matters["denial_open"] > 0 {
		w.reach("a poll waits for a denial")
	}
	if slices.ContainsFunc(v.corrections, v.losesBallot) {
		w.reach("the seal waits for a correction while the former owner's ballot counts")
	}
	if v.isPostponed && w.app.Now().Sub(v.firstEnd) > 8*week {
		w.reach("the seal waits longer than eight weeks")
	}
}

// noteRanks counts an answer that meets one of the other rank, which came by the other channel.
func (w *world) noteRanks(isOfTenant bool, channel, earlier string) {
	if isOfTenant {
		w.reach("a tenant's " + channel + " comes after the owner's " + earlier)
	} else {
		w.reach("the owner's " + channel + " comes after a tenant's " + earlier)
	}
}

// noteOddities counts the oddities that a sealed owners' vote has got right.
func (w *world) noteOddities(v *vote) {
	if v.isPoll() {
		return
	}
	if o := v.estate.findOddity(organisation); o != nil && v.roll[o.homes[0]].standing() != nil {
		w.reach("an organisation's ballot is sealed as one head")
	}
	if v.estate.findOddity(commonRooms) != nil {
		w.reach("an owners' vote is sealed without the common rooms")
	}
}

// TestContestedVotes holds one vote after another, each in a new estate and with its troubles in a random order.
func TestContestedVotes(t *testing.T) { playSeeds(t, contestSeeds, holdContests) }

// contestSeeds are known to meet every situation.
var contestSeeds = []string{"1"}

func holdContests(t *testing.T, seed string, newDatabase func(testing.TB) string) {
	var met *coverage
	contests := 0
	rapid.Check(t, func(run *rapid.T) {
		met = newCoverage()
		w := openWorld(run, t, newDatabase, met)
		for contests = 0; contests < mostContests; contests++ {
			if contests >= fewestContests && len(met.listUnmetSituations()) == 0 {
				break
			}
			w.holdContest()
		}
		w.checkAuditLog()
	})
	t.Logf("%d votes: %v", contests, met.reached)
	t.Logf("predicted refusals: %v", met.refused)
	for _, name := range met.listUnmetSituations() {
		reportGap(t, contestSeeds, seed, "no vote met the situation %q", name)
	}
}

// move is something that may happen during a vote. It does nothing if its time has not come.
type move = func(*vote)

// anyVote makes a move of an action that draws its own home, which in a contest is of the one estate.
func anyVote(action func() bool) move { return func(*vote) { action() } }

func onVote(action func(*vote) bool) move { return func(v *vote) { action(v) } }

func onEstate(action func(*estate)) move { return func(v *vote) { action(v.estate) } }

// holdContest leads a vote from its estate's first list to its seal or cancellation.
func (w *world) holdContest() {
	w.homes = nil
	w.accounts = nil
	w.votes = nil
	w.acts = nil
	w.endings = nil
	e := w.importEstate(w.draw(2), 2)
	w.focusOn(e)
	v := &vote{estate: e, kind: []string{"ordinary", "willingness"}[w.draw(2)]}
	v.needsCheck = w.draw(3) == 0 || !v.isPoll() && w.draw(2) == 0
	w.t.Logf("== a contest: %s, second check %t", v.kind, v.needsCheck)
	w.playContest(v, 10, w.listEarlyMoves())

	v.closesAt = w.app.Now().Add(10 * day)
	v.countUntil = v.closesAt.Add(3 * day)
	w.clearBindingTries()
	w.openVote(v, object{"door_list": true})
	if w.draw(5) == 0 {
		w.printPapers(v)
	}
	papers := []move{onVote(w.typePaper), onVote(w.typePaper), onVote(w.typePaper), onVote(w.logPapers),
		onVote(w.checkPaper), onVote(w.retractPaper)}
	if !v.takesAnswers() {
		papers = append(papers, w.handInTwice, w.handInTwice)
	}
	if v.isPrinted && w.draw(2) == 0 { // none comes back
		papers = nil
	}
	anyTime := slices.Concat(papers, w.listAnyTimeMoves(v))
	w.playContest(v, 20+w.draw(30), slices.Concat(anyTime, w.listOpenMoves(v)))
	if w.draw(6) > 0 {
		w.passTime(v, v.closesAt.Sub(w.app.Now()).Round(day)+time.Minute) // the draws must not depend on real time
		w.playContest(v, 5, anyTime)
		for range w.draw(3) {
			w.passTime(v, []time.Duration{4 * day, 9 * week}[w.draw(2)])
			w.playContest(v, 3, anyTime)
		}
	}
	w.endContest(v)
}

func (w *world) listEarlyMoves() []move {
	addOddity := onEstate(w.addOddity)
	return []move{addOddity, addOddity, addOddity, addOddity, onEstate(w.callTenant), onEstate(w.callTenant),
		onEstate(w.answerQuestion), func(v *vote) { w.bindListed(v.estate) }, anyVote(w.bind), anyVote(w.bind),
		anyVote(w.sellByForm), anyVote(w.recordDeath), anyVote(w.approveHeir)}
}

// listAnyTimeMoves returns what may happen until the seal. The model of waiting answers knows sales, but neither deaths
// nor taking a sale back.
func (w *world) listAnyTimeMoves(v *vote) []move {
	moves := []move{w.finishMatter, w.finishMatter, w.trySealing, anyVote(w.sellByForm), anyVote(w.sellByPatch),
		w.takeNumberBack, onEstate(w.callTenant), onEstate(w.answerQuestion), w.changeRegister, w.changeRegister}
	if v.takesAnswers() {
		return append(moves, w.decideAnswer, w.decideAnswer, w.verifyApplicant, w.verifyByNumber, w.verifyByNumber,
			w.retractAccepted)
	}
	return append(moves, anyVote(w.recordDeath), anyVote(w.approveHeir), anyVote(w.takeBack), anyVote(w.denyBeforeSeal),
		anyVote(w.denyBeforeSeal), anyVote(w.decideSomeDoubt), w.proposeEnding)
}

// changeRegister adds, imports, retires or corrects homes.
func (w *world) changeRegister(*vote) {
	changes := []func() bool{w.addHome, w.importForgottenHomes, w.retireHome, w.correctHome}
	changes[w.draw(len(changes))]()
}

func (w *world) listOpenMoves(v *vote) []move {
	moves := []move{anyVote(w.bind), anyVote(w.cast), anyVote(w.cast), anyVote(w.grant), w.enterProxy, w.enterProxy,
		w.typeWrongNumber, w.takeNumberBack, w.castAsListed, w.passDay}
	if v.isPoll() {
		moves = append(moves, w.castAgainstPaper, w.castAgainstPaper, w.castAsTenant, w.signAsTenant)
	}
	if v.takesAnswers() {
		return append(moves, w.arrive, w.arrive, w.arrive, w.changeAnswer, w.answerAndSignOtherwise,
			w.sellAndAnswer)
	}
	return append(moves, anyVote(w.strike), anyVote(w.learnLate))
}

// playContest draws some moves. After each it checks the vote, and the home that the move was about.
func (w *world) playContest(v *vote, n int, moves []move) {
	for ; n > 0 && isRunning(v); n-- {
		w.wait(time.Second)
		moves[w.draw(len(moves))](v)
		if v.id != "" {
			w.checkVote(v)
			w.checkHome(w.focus)
		}
	}
}

func (w *world) checkHome(h *home) {
	w.checkDoubts(h)
	for _, a := range filter(w.accounts, func(a *account) bool { return a.home == h }) {
		w.checkRights(a)
	}
}

func (w *world) passTime(v *vote, d time.Duration) {
	w.wait(d)
	w.followClock()
	w.checkVote(v)
}

func (w *world) passDay(v *vote) {
	if v.closesAt.Sub(w.app.Now()) > 2*day {
		w.passTime(v, day)
	}
}

func (w *world) trySealing(v *vote) {
	if len(v.countMatters()) > 0 {
		w.refuseSeal(v)
	}
}

// endContest cancels a vote, or finishes its matters and leaves the seal to the street or to the clock.
func (w *world) endContest(v *vote) {
	switch ending := w.draw(6); {
	case !isRunning(v):
	case ending == 0:
		w.cancel(v)
	case ending < 3:
		w.finishMatters(v)
		w.passTime(v, 2*week)
		w.seal(v) // what the street had said of papers before the close has lapsed
	default:
		w.seal(v)
	}
	for _, h := range w.homes {
		w.checkOwners(h)
		w.checkHome(h)
	}
}

// handInTwice types a further sheet. If no home is ready for one, it types and checks a first.
func (w *world) handInTwice(v *vote) {
	if !w.typeFurtherSheet(v) && w.typePaper(v) {
		w.checkPaper(v)
		w.typeFurtherSheet(v)
	}
}

func (w *world) castAsTenant(v *vote) {
	if h := w.pickHome(); v.hasLiving(h) {
		w.castFor(w.bindTenant(h), v)
	}
}

// castAgainstPaper has an owner cast where a tenant has signed, or a tenant where the owner has.
func (w *world) castAgainstPaper(v *vote) {
	paper := prefer(w, filter(v.listCounted(), func(b *act) bool {
		return b.sender() == nil && b.home.oddity == nil && b.home.isLiving()
	}), func(b *act) bool { return b.isOfTenant })
	if paper == nil {
		return
	}
	h := paper.home
	w.focus = h
	if !paper.isOfTenant {
		w.castFor(w.bindTenant(h), v)
	} else if a := w.bindOwner(h, h.owners[0]); a.mayCast(v) {
		w.castFor(a, v)
	}
}
