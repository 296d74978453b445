package simulation

import (
	"flag"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"gongdi/internal/store/dbtest"
)

// play runs a scripted history. The seed only chooses what the script leaves open, such as homes and prices.
func play(t *testing.T, script func(w *world)) {
	named := flag.Lookup("rapid.seed").Value.String()
	if named == "0" {
		defer setSeed(t, named)
		setSeed(t, "1")
	}
	rapid.Check(t, func(run *rapid.T) {
		w := openWorld(run, t, dbtest.SQLiteAddress, newCoverage())
		script(w)
		w.checkEverything()
	})
}

// playOnLift runs a scripted history on a lift that is in force and fully paid.
func playOnLift(t *testing.T, script func(w *world, p *pot)) {
	play(t, func(w *world) {
		for !slices.ContainsFunc(w.pots, (*pot).isInForce) {
			w.withdraw(w.pickPot(func(p *pot) bool { return p.isLift() && !p.ended }))
			w.agreeOnLift()
		}
		p := w.pickPot((*pot).isInForce)
		for _, s := range filter(p.stakes, hasToCome) {
			w.move(s, s.toCome())
		}
		script(w, p)
	})
}

// denyLastSignature returns the paper that a home signed last, once its owner has denied it.
func (w *world) denyLastSignature(s *stake) *act {
	signatures := s.listActs("signature")
	paper := signatures[len(signatures)-1]
	w.deny(func(a *act) bool { return a == paper })
	return paper
}

func TestAHomeWhoseNewSignatureIsStruckDuringAnAnnulmentClaimsAllItPaid(t *testing.T) {
	playOnLift(t, func(w *world, p *pot) {
		s := p.shares()[0]
		w.annulVoteOf(p)
		w.move(s, -100_00) // so its first signature stays lapsed
		w.revert(p.annulment)
		w.signShares(p, s)
		paper := w.denyLastSignature(s)

		w.app.Wait(time.Second)
		w.annulVoteOf(p)
		w.strikeAct(paper)
		w.revert(p.annulment)

		pledge := w.get(w.street, "/staff/pledges"+p.query()).by("items", "id")[s.pledge]
		w.expectFigures(pledge, map[string]int{"refund_claim_fen": s.amount - 100_00, "owed_fen": 0}, s)
	})
}

func TestTheTopUpOfAJoinerStruckAfterTheLiftEndedIsNotCarriedOver(t *testing.T) {
	endings := map[string]func(*world, *pot){"withdrawn": (*world).withdraw, "annulled": (*world).annulVoteOf}
	for name, endLift := range endings {
		t.Run(name, func(t *testing.T) {
			playOnLift(t, func(w *world, p *pot) {
				for p.joiner == nil {
					w.joinLater()
				}
				home := p.joiner.home
				w.settle(p, 300_000_00)
				impostor := w.bindOwner(home, home.owners[0])
				w.acceptFor(p.joiner, impostor)
				paper := w.denyLastSignature(p.joiner)
				endLift(w, p)
				w.strikeAct(paper)
				w.endAsImpostor(impostor)
				w.require(len(w.readOpenDoubts(home)) == 1, "the top-up is in effect until the next settlement")

				w.settle(p, 300_000_00)
				open := w.readOpenDoubts(home)
				w.require(len(open) == 0, "nothing rests on the top-up any more: %v", open)
			})
		})
	}
}

func TestTheSignaturesOfTwoDeadOwnersAreTwoDoubts(t *testing.T) {
	playOnLift(t, func(w *world, _ *pot) {
		h := pick(w, w.homes, func(h *home) bool { return h.onPlan && len(h.owners) == 2 })
		w.focus = h
		diedOn := w.today()
		w.app.Wait(day)
		for _, p := range h.owners {
			w.signFor(w.bindOwner(h, p))
			w.record(w.clerk(h.estate), "POST /staff/properties/"+h.id+"/deaths",
				object{"owner_id": w.ownerID(h, p), "on": diedOn}, nil)
			p.dead = true
			p.diedOn = diedOn
		}
		open := w.readOpenDoubts(h)
		w.require(len(open) == 2, "each death is a ground of its own: %v", open)
	})
}

func TestAnAcceptedAnswerForADeadOwnersHomeIsADoubtUnlessATenantGaveIt(t *testing.T) {
	for role, doubts := range map[string]int{"tenant": 0, "owner": 1} {
		t.Run(role, func(t *testing.T) {
			play(t, func(w *world) {
				h := pick(w, w.homes, func(h *home) bool { return h.onPlan && len(h.owners) == 1 })
				w.focus = h
				w.recordDeathOf(h, h.owners[0])
				w.wait(day)
				p := w.openPoll(h.estate)
				a := &applicant{account: &account{home: h, role: role}}
				w.apply(p, a)
				w.checkPoll(p)
				w.decideRow(p, a, "accept")
				open := w.readOpenDoubts(h)
				w.require(len(open) == doubts, "want %d doubts: %v", doubts, open)
				w.seal(p)
			})
		})
	}
}

func TestAnAcceptedAnswerThatAPhoneReplacedIsNotOverriddenByTheOwnersAnswer(t *testing.T) {
	play(t, func(w *world) {
		h := w.pickHome()
		p := w.openPoll(h.estate)
		tenant := &applicant{account: &account{home: h, role: "tenant"}}
		w.apply(p, tenant)
		w.checkPoll(p)
		w.decideRow(p, tenant, "accept")
		w.castFor(w.bindTenant(h), p)
		w.decideRow(p, w.applyAsOwner(p, h, h.owners[0]), "accept")

		shown := w.get(w.street, p.path()).child("phone_answers")
		w.expectFigures(shown, map[string]int{"accepted": 2, "counted": 1, "overridden": 0}, p.id)
		w.checkPoll(p)
		w.seal(p)
	})
}

func TestAPaperThatStandsIsNoDoubtAgainWhenItGetsItsReceiptLine(t *testing.T) {
	play(t, func(w *world) {
		h := pick(w, w.homes, func(h *home) bool { return h.onPlan && len(h.owners) == 1 })
		w.focus = h
		w.recordDeathOf(h, h.owners[0])
		w.wait(day)
		p := w.openPoll(h.estate)
		w.wait(pollPhase)
		w.followClock()
		w.enterPaper(p, h, "agree", w.today())
		w.decideAs(listOpenDoubts(p.acts)[0], "stands")

		w.attachPaper(p)
		open := w.readOpenDoubts(h)
		w.require(len(open) == 0, "the street has ruled on this paper: %v", open)
		w.seal(p)
	})
}

func TestWhoeverRestoresAHomeProposesItsCorrectionAndCannotApplyIt(t *testing.T) {
	play(t, func(w *world) {
		stairs := w.estates[0].stairs[0]
		w.addHomeTo(stairs)
		h := w.homes[len(w.homes)-1]
		w.focus = h
		w.publish(&vote{estate: h.estate, kind: "ordinary"}) // so that a colleague must confirm
		retirement := w.record(w.clerk(h.estate), "POST /staff/properties/"+h.id+"/retire", object{}, change(&h.retired, true))
		w.followRegister(w.clerk(h.estate), h.estate)
		w.require(retirement.preview.object["needs_second"] == true, "%s", retirement.preview)
		v := &vote{estate: h.estate, kind: "ordinary"}
		w.publish(v)

		w.revert(retirement)
		apply := "POST " + v.path() + "/roll-corrections/" + w.readProposals(v)[0].text("id") + "/apply"
		w.expect("own_correction", w.try(w.street, apply, nil))
	})
}

func TestAHomeThatPromisesAgainAfterAFullRefundIsAskedToPay(t *testing.T) {
	play(t, func(w *world) {
		w.collect(w.estates[0], "per_home")
		s := w.pickStake(func(s *stake) bool { return s.pot.isCollecting() && s.amount > 0 })
		owner := w.bindOwner(s.home, s.home.owners[0])
		w.promiseFor(s, owner)
		w.move(s, s.amount)
		w.move(s, -s.amount)
		w.checkOwnMoney(owner)

		w.promiseFor(s, owner)
		bill := w.get(owner.token, "/me/home").by("payments", "pledge_id")[s.pledge]
		w.expectFigures(bill, map[string]int{"to_come_fen": s.amount}, s)
	})
}

func TestAHomeWhoseFirstSignatureOnlyLapsedOwesItsShareWhenItSignsAgain(t *testing.T) {
	playOnLift(t, func(w *world, p *pot) {
		s := p.shares()[0]
		for p.joiner == nil {
			w.joinLater()
		}
		w.strikeAct(w.denyLastSignature(p.joiner))
		w.annulVoteOf(p)
		w.move(s, -100_00) // so its first signature stays lapsed
		w.revert(p.annulment)
		w.signShares(p, s)
		w.strikeAct(w.denyLastSignature(s))
		w.signShares(p, s)

		w.settle(p, 300_000_00)
		w.require(s.signedFor() > 0, "%v is bound by no signature", s)
		w.checkPot(p)
	})
}

func TestTheOfficesChoiceBetweenSheetsOutlastsAnImpostorsBallot(t *testing.T) {
	for _, stands := range []string{"paper", "neither"} {
		t.Run(stands, func(t *testing.T) {
			play(t, func(w *world) {
				h := w.pickHome()
				p := w.openPoll(h.estate)
				w.enterPaper(p, h, "agree", w.today())
				w.enterPaper(p, h, "oppose", w.today())
				line := p.roll[h]
				line.isSettled = true
				decision := object{"stands": stands}
				if stands == "paper" {
					decision["sheet"] = 2
					line.laterSheet = line.ballots[1]
				}
				w.must(w.second, "POST "+p.path()+"/ballots/"+line.voter+"/conflict", decision)

				impostor := w.bindOwner(h, h.owners[0])
				w.castFor(impostor, p)
				w.endAsImpostor(impostor)
				w.strikeAct(line.standing())
				open := w.get(w.street, p.path()).list("open_matters")
				w.require(len(open) == 0, "the sheets have been compared: %v", open)
				w.seal(p)
			})
		})
	}
}
