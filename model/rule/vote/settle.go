package vote

import (
	"cmp"
	"slices"
)

// Channel is how a ballot was cast: online, on paper or by proxy.
type Channel string

// The ballot channels: the owner's phone, a signed paper, or an agent's ballot by either means under a power of
// attorney (委托).
const (
	Online Channel = "online"
	Paper  Channel = "paper"
	Proxy  Channel = "proxy"
)

// Standing is the status of one ballot version, such as counted or unconfirmed.
type Standing string

// The statuses of one version of a voter's ballot. In the API, the status Rejected appears as "invalid".
const (
	Counted     Standing = "counted"     // the version counts, matches the one that does, or is an applied decision
	Unconfirmed Standing = "unconfirmed" // awaits a second person's check, or an entry in the receipt log
	Conflict    Standing = "conflict"    // a paper differs from the phone ballot, or a co-owner raised a dispute
	Rejected    Standing = "invalid"     // does not count, or confirms nothing that is pending
)

// EntryKind says whether an entry in a ballot's history is a ballot or a decision about one. The evidence bundle calls
// it "word".
type EntryKind string

// The kinds of entry in a ballot's history. A co-owner may dispute the current ballot (共有人异议) and may withdraw the
// dispute; otherwise it is settled by agreement or by the holders of two thirds of the shares.
//
// Law: Civil Code art. 301, 「应当经占份额三分之二以上的按份共有人或者全体共同共有人同意」.
const (
	Ballot   EntryKind = ""
	Dispute  EntryKind = "dispute"
	Withdraw EntryKind = "withdraw"
	Settle   EntryKind = "settle"
	Keep     EntryKind = "keep"    // the owner keeps the phone ballot over a conflicting paper
	Retract  EntryKind = "retract" // the office retracts a paper entered for the wrong voter (录错撤回)
	Strike   EntryKind = "strike"  // the office invalidates a paper's entry in the receipt log (登记作废)
	Rerank   EntryKind = "rerank"  // the author of a poll's answer turns out to be a tenant, or an owner after all
	Choose   EntryKind = "choose"  // the owner, or a second clerk, says which of the differing sheets counts
	Neither  EntryKind = "neither" // a second clerk finds that none of the differing sheets is the later one
)

// Disputed is the reason why a ballot counts as invalid while the home's co-owners dispute it (共有人异议).
const Disputed = "disputed"

// An Entry is one version of one voter's ballot. Versions count from 1.
type Entry struct {
	Version int
	Channel Channel
	Choice  Choice
	Marks   string // the ballot's answers, as returned by KeyOf
	Reason  string // why a paper or a disputed ballot is invalid; empty for others
	Phone   bool   // cast on a phone by the owner or an agent, so its time is not entered by hand
	Double  bool   // a paper that counts only after a second person's check
	Kind    EntryKind

	// Unlogged marks a paper ballot that staff typed in after voting closed, without a line in the log of received
	// papers (收票登记) to prove that it arrived in time. Such a version does not count.
	Unlogged bool

	// NonOwner marks the ballot of a tenant or relative, who may answer a willingness poll.
	NonOwner bool
	// Outranks marks an owner's paper ballot that replaces a NonOwner's phone ballot instead of conflicting with it.
	// Papers stored without the mark still conflict, so that their histories replay as they were recorded.
	Outranks bool
	// IsDemoted marks a version that was stored as an owner's, and that a Rerank entry has made a NonOwner's.
	IsDemoted bool

	// Sheet is 0 on the versions of a voter's first sheet, and numbers the further sheets from 2. Without further sheets
	// each paper replaces the one before it; with them, see rankSheets. Only that ranking reads the next three fields.
	Sheet    int
	Items    string // a comparison key of the ticked renewal items (改造内容)
	SignedOn string
	Accepted bool // an unverified resident's phone answer that a clerk accepted (核对计入)

	// Confirms, if positive, is the number of the earlier ballot version that this entry refers to. Which version that is
	// depends on the entry's Kind:
	//   - Ballot: the paper ballot that the owner confirms (ConfirmedByOwner) or that a second person has checked. The
	//     entry's own Channel and Choice are then unused.
	//   - Keep: the paper ballot that conflicts with the voter's counted ballot.
	//   - Withdraw and Settle: the co-owners' dispute.
	//   - Retract: the paper ballot being retracted.
	//   - Strike: the paper ballot that loses its entry in the receipt log (收票登记).
	//   - Rerank: the ballot that takes the entry's NonOwner.
	//   - Choose: the sheet that counts.
	//   - Neither: the last of the differing sheets. The entry itself then counts, as an invalid ballot.
	Confirms         int
	ConfirmedByOwner bool
}

func (e Entry) saysSame(o Entry) bool { return e.Choice == o.Choice && e.Marks == o.Marks }

func (e Entry) isValid() bool { return e.Version > 0 && e.Choice != Invalid }

// A Ledger is the state that results from all versions of one voter's ballot (表决记录). The zero Ledger has no ballot.
// Apply an entry to a copy to preview its effect.
type Ledger struct {
	history              *entryList // all entries that were not retracted
	current, conflicting Entry
	phone                Entry   // the latest phone ballot, unless the owner has preferred a paper to it
	sheets               []Sheet // shared by copies of the Ledger, so Apply clones it
	differing            []Entry
	decision             sheetDecision
	before               Entry // the ballot that counted when the open dispute was raised
	settled              bool  // co-owners have settled a dispute, which fixes the ballot
}

// entryList is a linked list of entries, the latest first. It is never changed, so that
// copies of a Ledger share it and a further entry costs the same however many there are.
type entryList struct {
	entry   Entry
	earlier *entryList
}

// listEntries returns the versions of a voter's ballot in this linked list, oldest first.
func (h *entryList) listEntries() (entries []Entry) {
	for ; h != nil; h = h.earlier {
		entries = append(entries, h.entry)
	}
	slices.Reverse(entries)
	return entries
}

// Current returns the ballot version that counts, or the zero Entry if there is none. That version may be an invalid
// paper ballot. While co-owners dispute the ballot (共有人异议), it returns the dispute's entry, which counts as an invalid
// ballot.
func (l Ledger) Current() Entry { return l.current }

// OpenConflict returns the voter's paper ballot that differs from the ballot cast in the mini-program, while the owner
// has yet to say which one counts, or else the last of the DifferingSheets. It returns the zero Entry if there is
// neither.
func (l Ledger) OpenConflict() Entry {
	if differing := l.DifferingSheets(); len(differing) > 0 {
		return differing[len(differing)-1]
	}
	return l.conflicting
}

// Unconfirmed returns the voter's paper ballot that does not count yet, or the zero Entry if there is none. That is the
// paper that awaits a second person's check (复核), or else the paper that awaits an entry in the log of received papers
// (收票登记). The vote's final result (封存) lists such a ballot but does not count it. Of several sheets, it returns one at
// a time.
func (l Ledger) Unconfirmed() Entry {
	waiting := l.findSheet(func(s Sheet) bool { return s.Waiting.Version > 0 }).Waiting
	return cmp.Or(l.Sheet(0).Waiting, waiting, l.Unlogged()) // A co-owners' settlement waits as sheet 0.
}

// Unlogged returns the paper ballot that was entered after voting closed and is not yet in the log of received papers
// (收票登记). It returns the zero Entry if there is none. The result's Double field is true only while the ballot also
// awaits a second person's check (复核). Of several sheets, one that came late is the last, as it waits for ever.
func (l Ledger) Unlogged() Entry {
	timely := l.findSheet(func(s Sheet) bool { return s.Unlogged.Version > 0 && s.Unlogged.Reason != Late })
	first := l.findSheet(func(s Sheet) bool { return s.Unlogged.Version > 0 })
	return cmp.Or(timely.Unlogged, first.Unlogged)
}

// OpenDispute returns a co-owner's unsettled objection to the home's ballot (共有人异议), or the zero Entry if there is
// none.
func (l Ledger) OpenDispute() Entry {
	if l.current.Kind == Dispute {
		return l.current
	}
	return Entry{}
}

// Settled reports whether co-owners have settled a dispute on this ballot. New ballots are then rejected, but another
// settlement can correct the first.
func (l Ledger) Settled() bool { return l.settled }

// HasOwnersAnswer reports whether a valid ballot of an owner or an owner's agent counts, or awaits its second check or
// its receipt log entry. A tenant or relative may not answer then.
func (l Ledger) HasOwnersAnswer() bool {
	return slices.ContainsFunc(l.ListLive(), func(e Entry) bool { return e.isValid() && !e.NonOwner })
}

// ListLive returns the versions that count, conflict or are pending. If the voter has further sheets, it includes every
// sheet, because each can come to count.
func (l Ledger) ListLive() []Entry {
	live := []Entry{l.current, l.conflicting}
	for _, s := range l.sheets {
		live = append(live, s.Waiting, s.Unlogged)
	}
	if l.HasFurtherSheets() {
		live = append(live, l.listTaken()...)
	}
	return slices.DeleteFunc(live, func(e Entry) bool { return e.Version == 0 })
}

// Replay applies all versions of one ballot in version order, and returns the final state. The entries may be passed in
// any order.
func Replay(entries []Entry) Ledger {
	ordered := slices.SortedStableFunc(slices.Values(entries), func(a, b Entry) int {
		return cmp.Compare(a.Version, b.Version)
	})
	var l Ledger
	for _, e := range ordered {
		l.Apply(e)
	}
	return l
}

// Apply adds e, the next version of the voter's ballot, and returns that version's status. Special cases include these:
//   - If e confirms a pending ballot, Apply returns the new status of the confirmed ballot.
//   - If e is a confirmation but nothing is pending, it is Rejected and has no effect.
//   - A new ballot is Rejected, with no effect, while a co-owners' dispute is open or after it was settled.
//   - If e retracts a wrongly entered paper (录错撤回) and takes effect, its status is Counted.
//
// Choice: a ballot cast by phone is stronger evidence, because it has an exact time and a login, whereas a paper's date
// is typed in by a clerk. So a paper ballot replaces a phone ballot only if the owner confirms the paper. A phone
// ballot replaces a paper and ends an open conflict. A correction that counts replaces the earlier version of its
// sheet, even one that awaits its second check. An owner's paper needs no confirmation to replace a tenant's or
// relative's phone ballot; see Entry.Outranks.
func (l *Ledger) Apply(e Entry) Standing {
	switch e.Kind {
	case Retract:
		return l.retractPaper(e)
	case Strike:
		return l.strikePaper(e)
	case Rerank:
		return l.rerankBallot(e)
	default:
	}
	l.history = &entryList{e, l.history}
	l.sheets = slices.Clone(l.sheets)
	return l.applyEntry(e)
}

func (l *Ledger) applyEntry(e Entry) Standing {
	switch {
	case e.Kind == Dispute:
		return l.openDispute(e)
	case e.Kind == Withdraw:
		return l.withdrawDispute(e)
	case e.Kind == Settle:
		return l.settleDispute(e)
	case e.Kind == Keep:
		return l.keepPhoneBallot(e)
	case e.Kind == Choose, e.Kind == Neither:
		return l.decideSheets(e)
	case e.Confirms > 0:
		return l.confirmPaper(e)
	case l.isDisputedOrSettled():
		return Rejected
	case e.Phone && e.IsDemoted && l.HasOwnersAnswer():
		return Rejected
	case e.Phone:
		l.conflicting = Entry{}
		l.differing = nil
		l.phone = e
		l.overruleSheets()
		return l.takeEntry(e)
	case e.Unlogged:
		l.editSheet(e.Sheet).Unlogged = e
		return Unconfirmed
	}
	l.editSheet(e.Sheet).Unlogged = Entry{}
	if e.Double {
		return l.awaitSecondCheck(e)
	}
	return l.applyPaper(e)
}

// strikePaper handles the cancellation (作废) of the record that proved when a paper ballot arrived (收票登记). It recomputes
// the voter's ballot as if that paper had never had such a record, so the paper stops counting. It returns Unconfirmed,
// or Rejected if e does not refer to a suitable paper ballot.
func (l *Ledger) strikePaper(e Entry) Standing {
	entries := l.history.listEntries()
	i := slices.IndexFunc(entries, func(h Entry) bool {
		return h.Version == e.Confirms && h.Kind == Ballot && h.Confirms == 0 && !h.Phone && !h.Unlogged
	})
	if i < 0 {
		return Rejected
	}
	entries[i].Unlogged = true
	*l = Ledger{}
	for _, h := range entries {
		l.Apply(h)
	}
	return Unconfirmed
}

// retractPaper retracts a paper ballot that staff entered for the wrong voter (录错撤回). It recomputes the voter's ballot
// as if that paper, and every decision on it, had never been entered, so an earlier ballot may count again. It returns
// Counted, or Rejected if the paper cannot be retracted.
//
// Choice: such a paper is not this voter's ballot at all, so it must not count even as an invalid one.
func (l *Ledger) retractPaper(e Entry) Standing {
	if !l.Retractable(e.Confirms) {
		return Rejected
	}
	var without Ledger
	for _, h := range l.history.listEntries() {
		if h.Version != e.Confirms && h.Confirms != e.Confirms {
			without.Apply(h)
		}
	}
	*l = without
	return Counted
}

// Retractable reports whether the given version of a voter's ballot can be retracted as entered by mistake (录错撤回). It
// must be a paper ballot among ListLive. It cannot be retracted once the owner has confirmed or chosen it, or
// if co-owners dispute the ballot or have settled such a dispute.
func (l *Ledger) Retractable(version int) bool {
	if version == 0 || l.isDisputedOrSettled() {
		return false
	}
	for _, h := range l.history.listEntries() {
		own := h.Version == version && (h.Phone || h.Confirms > 0 || h.Kind != Ballot)
		vouches := h.ConfirmedByOwner && (h.Kind == Ballot || h.Kind == Choose)
		isVouchedFor := vouches && h.Confirms == version
		if own || isVouchedFor {
			return false
		}
	}
	return findVersion(l.ListLive(), version).Version > 0
}

// awaitSecondCheck marks a paper ballot as waiting for a second person's check (复核), and returns Unconfirmed. If a
// valid paper differs from the ballot that the voter cast by phone, it returns Conflict instead. The owner is then
// asked which ballot counts, and that answer takes the place of the second check.
func (l *Ledger) awaitSecondCheck(paper Entry) Standing {
	sheet := l.editSheet(paper.Sheet)
	if l.conflicting.Version == sheet.Waiting.Version {
		l.conflicting = Entry{}
	}
	sheet.Waiting = paper
	sheet.isOverruled = false
	if l.HasFurtherSheets() {
		l.rankSheets()
		return l.StandingOfSheet(paper)
	}
	if !l.yieldsToPhone(paper) || paper.Choice == Invalid || paper.saysSame(l.current) {
		return Unconfirmed
	}
	l.conflicting = paper
	return Conflict
}

// yieldsToPhone reports whether the counted ballot was cast by phone, and the paper cannot replace it unconfirmed.
func (l *Ledger) yieldsToPhone(paper Entry) bool {
	outranksDemoted := l.current.IsDemoted && paper.isValid() && !paper.NonOwner
	hasPrecedence := paper.Outranks || outranksDemoted
	outranks := hasPrecedence && l.current.NonOwner
	return l.current.Phone && !outranks
}

// clearConflict ends the conflict between a voter's paper ballot and phone ballot (纸质与线上不一致), and returns the paper
// ballot. If that paper was awaiting its second check (复核), it no longer is.
func (l *Ledger) clearConflict() (paper Entry) {
	paper = l.conflicting
	if sheet := l.editSheet(paper.Sheet); sheet.Waiting.Version == paper.Version {
		sheet.Waiting = Entry{}
	}
	l.conflicting = Entry{}
	return paper
}

// isDisputedOrSettled reports whether co-owners have an open dispute on the ballot, or have settled one.
func (l *Ledger) isDisputedOrSettled() bool { return l.settled || l.current.Kind == Dispute }

// openDispute applies a co-owner's objection to the home's ballot (共有人异议), so that the ballot stops counting. It
// returns the objection's status, which is Conflict if it took effect. The status is Rejected if there is no valid
// ballot, or if a dispute about it is open or was already settled.
func (l *Ledger) openDispute(e Entry) Standing {
	if l.isDisputedOrSettled() || l.current.Version == 0 || l.current.Choice == Invalid {
		return Rejected
	}
	l.before, l.current = l.current, e
	return Conflict
}

func (l *Ledger) withdrawDispute(e Entry) Standing {
	if l.current.Kind != Dispute || e.Confirms != l.current.Version {
		return Rejected
	}
	l.current, l.before = l.before, Entry{}
	if l.Sheet(0).Waiting.Kind == Settle {
		l.editSheet(0).Waiting = Entry{}
	}
	return Counted
}

// keepPhoneBallot resolves a conflict between a voter's paper ballot and phone ballot (纸质与线上不一致) in favour of the phone
// ballot.
func (l *Ledger) keepPhoneBallot(e Entry) Standing {
	if l.conflicting.Version == 0 || e.Confirms != l.conflicting.Version || l.isDisputedOrSettled() {
		return Rejected
	}
	l.clearConflict()
	l.overruleSheets()
	return Counted
}

// settleDispute applies the signed paper on which a home's co-owners settle their dispute over its ballot. A later
// settlement corrects an earlier settlement.
func (l *Ledger) settleDispute(e Entry) Standing {
	open := l.current.Kind == Dispute && e.Confirms == l.current.Version
	again := l.settled && e.Confirms == l.current.Confirms
	if !open && !again || e.Choice == Invalid {
		return Rejected
	}
	if e.Double {
		l.editSheet(0).Waiting = e
		return Unconfirmed
	}
	return l.endDispute(e)
}

func (l *Ledger) endDispute(e Entry) Standing {
	*l = Ledger{history: l.history, settled: true}
	return l.takeEntry(e)
}

func (l *Ledger) confirmPaper(e Entry) Standing {
	waiting := l.findSheet(func(s Sheet) bool { return s.Waiting.Version == e.Confirms }).Waiting
	unlogged := l.findSheet(func(s Sheet) bool { return s.Unlogged.Version == e.Confirms }).Unlogged
	switch {
	case !e.ConfirmedByOwner && waiting.Kind == Settle:
		return l.endDispute(waiting)
	case l.isDisputedOrSettled():
		return Rejected
	case e.ConfirmedByOwner && e.Confirms == l.conflicting.Version:
		return l.preferPaperToPhone(e)
	case !e.ConfirmedByOwner && waiting.Version > 0:
		return l.applyPaper(waiting)
	case !e.ConfirmedByOwner && unlogged.Version > 0:
		l.editSheet(unlogged.Sheet).Unlogged.Double = false
		return Unconfirmed
	}
	return Rejected
}

// applyPaper applies a paper ballot to a voter's ballot state, and returns the paper's status. It replaces the
// earlier version of its sheet. It replaces a ballot cast by phone only if it outranks it; otherwise a valid paper that
// differs from that ballot is recorded as a conflict.
func (l *Ledger) applyPaper(paper Entry) Standing {
	sheet := l.editSheet(paper.Sheet)
	sheet.Taken = paper
	sheet.Waiting = Entry{}
	sheet.isOverruled = false
	if l.HasFurtherSheets() {
		l.rankSheets()
		return l.StandingOfSheet(paper)
	}
	l.conflicting = Entry{}
	switch {
	case !l.yieldsToPhone(paper):
		return l.takeEntry(paper)
	case paper.Choice == Invalid:
		return Rejected
	case !paper.saysSame(l.current):
		l.conflicting = paper
		return Conflict
	}
	return Counted
}

func (l *Ledger) takeEntry(e Entry) Standing {
	l.current = e
	if e.Choice == Invalid {
		return Rejected
	}
	return Counted
}
