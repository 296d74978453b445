package simulation

import (
	"maps"
	"time"
)

// This file is the model of the seal. Like the rest of the model it imports nothing of the program.

// The phases of a vote.
const (
	phaseOpen      = "open"
	phaseClosed    = "closed"
	phaseSealed    = "sealed"
	phaseCancelled = "cancelled"
)

// counting is what stands between a vote and its seal.
type counting struct {
	phase       string
	countUntil  time.Time
	firstEnd    time.Time // of the counting, before any postponement
	isHeld      bool      // by a denial
	isPostponed bool

	needsCheck  bool // of each paper, by a second person
	isPrinted   bool
	noneCame    bool // 没有纸质的 stands
	receipts    []*receiptLine
	writtenOff  int
	corrections []*correction // those that wait
	refused     map[*home]refusals
	endings     int // proposed deaths and unbindings that concern a counted ballot
	acts        []*act
}

// receiptLine is a line of the receipt log (收票登记).
type receiptLine struct {
	id     string
	sheets int
	from   time.Time // its papers are typed after this: when it was logged, or else at the close
}

func isRunning(v *vote) bool { return v.sealed == 0 }
func isOpen(v *vote) bool    { return v.phase == phaseOpen }
func isClosed(v *vote) bool  { return v.phase == phaseClosed }

func (v *vote) isPoll() bool { return v.kind == "willingness" }

// listTyped returns the real papers that staff have typed and not retracted as a mistake. One that was ruled invalid
// is among them.
func (v *vote) listTyped() []*act {
	return filter(v.acts, func(a *act) bool {
		return a.line != nil && a.sender() == nil && (!a.isRetracted || a.isStruck)
	})
}

// countTypedAfter counts each sheet, also a home's further ones.
func (v *vote) countTypedAfter(from time.Time) int {
	return len(filter(v.listTyped(), func(paper *act) bool { return paper.at.After(from) }))
}

// countUnentered returns how many logged papers are neither typed nor written off. What was typed before a box was
// emptied did not come from it.
func (v *vote) countUnentered() int {
	missing := 0
	for _, first := range v.receipts {
		logged := 0
		for _, r := range v.receipts {
			if !r.from.Before(first.from) {
				logged += r.sheets
			}
		}
		missing = max(missing, logged-v.countTypedAfter(first.from))
	}
	return max(missing-v.writtenOff, 0)
}

// hasRoom reports whether a line of the log has a paper that is not typed.
func (v *vote) hasRoom(r *receiptLine) bool {
	return len(filter(v.listTyped(), func(paper *act) bool { return paper.receipt == r })) < r.sheets
}

// isRestWrittenOff reports whether a further paper could only be one of those that were written off.
func (v *vote) isRestWrittenOff() bool { return v.writtenOff > 0 && v.countUnentered() == 0 }

func (v *vote) listPending() []*act {
	return filter(v.acts, func(a *act) bool { return a.line != nil && a.line.pending == a })
}

// isLateForReceipts: waiting for its seal does not lengthen an owners' vote.
func (v *vote) isLateForReceipts(now time.Time) bool { return !v.isPoll() && now.After(v.firstEnd) }

// matter returns the code under which a doubt keeps a vote from its seal.
func (d *doubt) matter() string {
	switch {
	case d.cause == "denied":
		return "denial_open"
	case d.latest().kind == "candidacy":
		return "candidate_in_doubt"
	}
	return "doubt_open"
}

// countMatters returns what the seal waits for, by code. It reads no choice.
func (v *vote) countMatters() map[string]int {
	matters := map[string]int{
		"papers_unentered":   v.countUnentered(),
		"answers_waiting":    len(filter(v.applicants, v.couldCount)),
		"correction_waiting": len(v.corrections),
		"sheets_differ":      len(filter(v.listLines(), (*rollLine).hasDifferingSheets)),
		"ending_waiting":     v.endings,
	}
	if v.isPrinted && !v.noneCame && len(v.receipts)+len(v.listTyped()) == 0 {
		matters["papers_untyped"] = 1
	}
	for _, paper := range v.listPending() {
		if paper.isUnlogged {
			matters["receipt_missing"]++
		} else {
			matters["paper_unconfirmed"]++
		}
	}
	for _, d := range listOpenDoubts(v.acts) {
		matters[d.matter()]++
	}
	if v.awaitsAnswerOnOwner() {
		matters["owner_questioned"] = 1
	}
	maps.DeleteFunc(matters, func(_ string, count int) bool { return count == 0 })
	return matters
}

// awaitsAnswerOnOwner reports whether an owners' vote has a ballot, counted or pending, of a possible tenant.
func (v *vote) awaitsAnswerOnOwner() bool {
	o := v.estate.findOddity(calledTenant)
	return !v.isPoll() && o != nil && o.isUndecided() && v.roll[o.homes[0]].hasAnswer()
}

// needsHold reports whether an owners' vote has an open denial. A poll only waits for it.
func (v *vote) needsHold() bool { return !v.isPoll() && v.countMatters()["denial_open"] > 0 }

// close ends the voting. What was said before then of papers that did not come has lapsed.
func (v *vote) close() {
	v.phase = phaseClosed
	v.noneCame = false
}

func (v *vote) isDue(now time.Time) bool { return isRunning(v) && !v.isHeld && now.After(v.countUntil) }

// postpone moves the end of counting by whole weeks, without a limit.
func (v *vote) postpone(now time.Time) {
	v.isPostponed = true
	for now.After(v.countUntil) {
		v.countUntil = v.countUntil.Add(week)
	}
}
