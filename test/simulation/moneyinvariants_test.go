package simulation

import (
	"fmt"
	"slices"
	"strings"

	"gongdi/service/document/papertest"
)

const targetPercent = 30

// listFigures is what office and phone show of a pledge.
func (s *stake) listFigures(due int) map[string]int {
	figures := map[string]int{"received_fen": s.onPledge().received(), "refunded_fen": s.onPledge().refunded(),
		"refund_claim_fen": s.claim(), "refund_due_fen": due}
	if !isCollection(s.pot) {
		figures["to_come_fen"] = s.toCome()
		figures["owed_fen"] = s.owed()
	}
	return figures
}

func (w *world) checkStakes(p *pot, due map[*stake]int) {
	pledges := w.get(w.street, "/staff/pledges"+p.query()).by("items", "id")
	for _, s := range p.stakes {
		w.expectFigures(pledges[s.pledge], s.listFigures(due[s]), p.stakes)
		if got := pledges[s.pledge]; s.offer != "" && s.stands() {
			w.require(got.text("status") == "confirmed" && got.text("offer") == s.offer && got.number("amount_fen") == 0,
				"want %s without a price: %v", s.offer, got)
		}
	}
}

// totals are what came in, went back and was spent.
func totals(pots []*pot) (sums [3]int) {
	for _, p := range pots {
		sums[0] += sumOf(p.stakes, (*stake).received)
		sums[1] += sumOf(p.stakes, (*stake).refunded)
		sums[2] += p.spentInAll()
	}
	return sums
}

func (w *world) listPotsOfLedger(p *pot) []*pot {
	return filter(w.pots, func(other *pot) bool { return other.query() == p.query() })
}

func (w *world) totalsOfLedger(p *pot) [3]int { return totals(w.listPotsOfLedger(p)) }

// checkPot: in less refunds less spending is the balance, never below 0, in the ledger and on the phone.
func (w *world) checkPot(p *pot) {
	want, views := w.totalsOfLedger(p), []object{w.get(w.street, "/staff/ledger"+p.query()).child("overview")}
	if readers := filter(w.accounts, func(a *account) bool { return a.isBound() && a.home.stairwell == p.estate.stairs[1] }); len(readers) > 0 {
		kind, id := p.ledger()
		path := map[string]string{"lift": "/lift-plans/", "estate": "/estates/"}[kind]
		views = append(views, w.get(readers[0].token, path+id+"/funds").object)
	}
	for _, view := range views {
		left, balances := want[0]-want[1]-want[2], view.child("balances")
		for source := range balances {
			held := sumOf(w.listPotsOfLedger(p), func(other *pot) int { return other.heldIn(source) })
			w.require(held >= 0 && balances.number(source) == held, "want %d of %s: %v", held, source, view)
			left -= balances.number(source)
		}
		w.require(left == 0 && want == [3]int{view.number("in_fen"), view.number("refunded_fen"), view.number("out_fen")},
			"want %v: %v", want, view)
	}
	if p.isLift() {
		w.checkSettlement(p)
	}
	w.checkStakes(p, p.computeRefunds())
	if p.isCollecting() {
		w.checkCollection(p)
	}
}

// checkSettlement: the office reads whether the lift has ended, whether its settlement stands, and each home's line.
func (w *world) checkSettlement(p *pot) {
	got := w.get(w.street, p.path()+"/settlements")
	current := got.child("current")
	w.require((got.text("ended") != "") == p.hasEnded(), "want ended %t: %s", p.hasEnded(), got)
	if p.settlement == nil {
		w.require(current == nil, "nobody has settled: %v", current)
		return
	}
	w.require(current.text("id") == p.settlement.id && current["outdated"] == !p.isSettled(),
		"want settlement %s, standing %t: %v", p.settlement.id, p.isSettled(), current)
	for _, s := range p.shares() {
		line := current.by("homes", "property_id")[s.home.id]
		w.expectFigures(line, map[string]int{"requested_fen": s.position().requested}, s)
		if p.isSettled() {
			w.expectFigures(line, map[string]int{"part_fen": s.part(), "balance_fen": s.part() - s.paid()}, s)
		}
		if isRequested(s) {
			w.require((line.text("declined_on") != "") == s.hasDeclined, "want declined %t: %v", s.hasDeclined, line)
		}
	}
}

// checkCollection: an overpayment counts for no other home, and a corrected area is pointed out.
func (w *world) checkCollection(p *pot) {
	homes := filter(p.stakes, func(s *stake) bool { return s.isLiving() && s.amount > 0 })
	asked := sumOf(homes, (*stake).agreed)
	counted, got := asked-sumOf(homes, (*stake).toCome), w.get(w.street, "/staff/collections/"+p.id)
	for key, want := range map[string]int{"asked_fen": asked, "counted_fen": counted,
		"received_fen": sumOf(p.stakes, (*stake).received), "refunded_fen": sumOf(p.stakes, (*stake).refunded),
		"homes_asked": len(homes), "homes_paid": len(homes) - len(filter(homes, hasToCome))} {
		w.require(got.number(key) == want, "want %s %d: %s", key, want, got)
	}
	w.require(asked == 0 || got.object["target_met"] == (100*counted >= targetPercent*asked), "%s", got)
	w.require((got.object["paused"] == true) == p.isPaused(), "want paused %t: %s", p.isPaused(), got)
	rows := w.get(w.street, p.path()+"/homes").by("items", "property_id")
	for _, s := range filter(p.stakes, (*stake).isLiving) {
		w.expectFigures(rows[s.home.id], map[string]int{"asked_fen": s.amount, "promised_fen": s.promisedBy("pledge"),
			"refund_claim_fen": s.claim()}, s)
		w.require(rows[s.home.id]["declined"] == s.isDeclined(), "want declined %t: %v", s.isDeclined(), rows[s.home.id])
		proposed := 0
		if s.isAskedByArea() && s.area != s.home.area {
			proposed = p.askFor(s.home.area)
		}
		w.expectFigures(got.by("area_changes", "property_id")[s.home.id], map[string]int{"proposed_fen": proposed}, s)
	}
}

func (w *world) checkOverviewMoney(e *estate, money object) {
	want := totals(filter(w.pots, func(p *pot) bool { return p.estate.community == e.community }))
	w.require(want == [3]int{money.number("received_fen"), money.number("refunded_fen"), money.number("spent_fen")},
		"want %v in the overview: %v", want, money)
}

// checkOwnMoney compares what an account sees and is asked for with the model.
func (w *world) checkOwnMoney(a *account) {
	seen, screen := w.get(a.token, "/pledges?page_size=200").by("items", "id"), w.get(a.token, "/me/home")
	for _, s := range w.stakes {
		got := seen[s.pledge]
		if s.home != a.home {
			w.require(got == nil && screen.by("payments", "pledge_id")[s.pledge] == nil, "%+v reads another home's %v", a, got)
			continue
		}
		isCollected := s.pot.kind == "collection" // its pledge may not exist yet
		payments, isVisible := a.sight(s.onPledge())
		own := stake{payments: payments}
		w.require(((got != nil) == isVisible || got == nil && isCollected) && got.number("received_fen") == own.received() &&
			got.number("refunded_fen") == own.refunded(), "%+v reads of %+v: %v", a, s, got)
		w.require(a.holds(s) || got.number("to_come_fen")+got.number("refund_due_fen") == 0, "%+v does not hold %v", a, got)
		if a.holds(s) {
			w.expectFigures(got, s.listFigures(s.pot.computeRefunds()[s]), s)
		}
		w.checkCard(a, s, screen)
	}
}

func (w *world) remind() bool {
	p := w.pickPot(func(p *pot) bool {
		return slices.ContainsFunc(p.stakes, func(s *stake) bool { return s.paid() < s.amount })
	})
	return p != nil && w.remindOf(p)
}

// remindOf sends a ledger's reminders, and reads who got them.
func (w *world) remindOf(p *pot) bool {
	before := map[*account]map[string]object{}
	for _, a := range filter(w.accounts, func(a *account) bool { return a.home.estate == p.estate }) {
		before[a] = w.get(a.token, "/inbox?page_size=200").by("items", "id")
	}
	sent := w.must(w.street, "POST /staff/ledger/remind", object{"purpose": p.purpose()})
	for a, known := range before {
		for _, m := range w.get(a.token, "/inbox?page_size=200").list("items") {
			w.require(known[m.text("id")] != nil || slices.ContainsFunc(w.stakes, func(s *stake) bool {
				return s.pledge == m.child("about").text("id") && a.mayBeAsked(s)
			}), "%+v is reminded: %v", a, m)
		}
	}
	return sent.number("reminded") > 0
}

// readPaper returns the text of a PDF, without the commas in amounts.
func (w *world) readPaper(path string) string {
	var text strings.Builder
	for _, piece := range slices.Concat(papertest.Pages(w.test, w.get(w.street, path).raw)...) {
		text.WriteString(strings.ReplaceAll(piece.Text, ",", ""))
	}
	return text.String()
}

func yuan(fen int) string { return fmt.Sprintf("%d.%02d", fen/100, fen%100) }

// checkPapers: the printed ledger has the same totals, and each payment is on the certificate of those who made it.
func (w *world) checkPapers(p *pot) {
	sums := w.totalsOfLedger(p)
	if sums[0] == 0 {
		return
	}
	ledger := w.readPaper("/staff/ledger.pdf" + p.query())
	w.require(strings.Contains(ledger, yuan(sums[0])+yuan(sums[1])+yuan(sums[2])), "want %v: %s", sums, ledger)
	certificates := strings.Split(w.readPaper("/staff/certificates.pdf"+p.query()), "出资人：")
	for _, s := range p.stakes {
		for _, paid := range s.payments {
			var names []string
			for _, by := range paid.by {
				names = append(names, by.name)
			}
			w.require(slices.ContainsFunc(certificates, func(text string) bool {
				return strings.Contains(text, yuan(max(paid.fen, -paid.fen))+paid.reference) &&
					(names == nil || strings.HasPrefix(text, strings.Join(names, "、")+"房屋"))
			}), "no certificate of %v has %+v: %v", names, paid, certificates)
		}
	}
	if p.settlement != nil {
		sheet := w.readPaper(p.path() + "/settlements/" + p.settlement.id + "/sheet.pdf")
		for _, s := range p.shares() {
			w.require(strings.Contains(sheet, yuan(p.settlement.printed[s])) || p.settlement.printed[s] == 0, "the part of %+v: %s", s, sheet)
		}
	}
}
