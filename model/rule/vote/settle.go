package vote

import (
	"cmp"
	"slices"
)

// Channel is the way on which a ballot came in.
type Channel string

// The channels: the owner's phone, a signed paper, an agent's ballot on either
// under a power of attorney (委托).
const (
	Online Channel = "online"
	Paper  Channel = "paper"
	Proxy  Channel = "proxy"
)

// Standing is what has become of an entry.
type Standing string

// The standings of an entry. The API calls Rejected "invalid".
const (
	Counted     Standing = "counted"     // it is the ballot, or says the same as the ballot
	Unconfirmed Standing = "unconfirmed" // waits for a second person's check, or its line of the receipt log
	Conflict    Standing = "conflict"    // differs from the phone's ballot; waits for the owner
	Rejected    Standing = "invalid"     // does not take part, or confirms nothing that waits
)

// EntryKind tells a ballot from a decision on one. The evidence calls it "word".
type EntryKind string

// The kinds. A co-owner disputes the ballot that stands (共有人异议) and may
// withdraw that; otherwise it is settled by agreement or by holders of two
// thirds of the shares.
//
// Law: Civil Code art. 301, 「应当经占份额三分之二以上的按份共有人或者全体共同共有人同意」.
const (
	Ballot   EntryKind = ""
	Dispute  EntryKind = "dispute"
	Withdraw EntryKind = "withdraw"
	Settle   EntryKind = "settle"
	Keep     EntryKind = "keep"    // the owner's decision that the phone's ballot stands against a paper
	Retract  EntryKind = "retract" // the office's, that a paper was entered for the wrong voter (录错撤回)
	Strike   EntryKind = "strike"  // the office's, that the line of the receipt log under a paper is void (登记作废)
)

// Disputed is the reason under which a ballot in an open dispute is invalid.
const Disputed = "disputed"

// An Entry is one version of one voter's ballot. Versions count from 1.
type Entry struct {
	Version int
	Channel Channel
	Choice  Choice
	Marks   string // KeyOf its marks
	Reason  string // why a paper is invalid; empty for others
	Phone   bool   // cast on a phone, by the owner or an agent, at an instant that nobody dates
	Double  bool   // a paper that counts only after a second person's check
	Kind    EntryKind

	// Unlogged is a paper typed after the close without a line of the receipt log
	// that says when it came in. It changes nothing until it is entered with one.
	Unlogged bool

	// Confirms, when above 0, makes this no ballot but a decision on that earlier
	// version: by the owner on a conflict when ConfirmedByOwner, otherwise the second
	// check of an unconfirmed paper. Channel and Choice then say nothing.
	// Withdraw and Settle name the dispute that they end in it, Retract the paper
	// that it takes back, Strike the one that loses its line.
	Confirms         int
	ConfirmedByOwner bool
}

func (e Entry) saysSame(o Entry) bool { return e.Choice == o.Choice && e.Marks == o.Marks }

// A Ledger is what the versions of one voter's ballot come to. The zero Ledger
// is a voter of whom nothing has come in. A copy can be asked what an entry would do.
type Ledger struct {
	history                       *entryList // what came and was not retracted
	current, waiting, conflicting Entry
	unlogged                      Entry // typed after the close, without a line of the receipt log
	before                        Entry // stood when the open dispute was raised
	settled                       bool  // co-owners have settled what stands
}

// entryList is a linked list of entries, the latest first. It is never changed, so that
// copies of a Ledger share it and a further entry costs the same however many there are.
type entryList struct {
	entry   Entry
	earlier *entryList
}

// listEntries gives the entries in the order in which they came.
func (h *entryList) listEntries() (entries []Entry) {
	for ; h != nil; h = h.earlier {
		entries = append(entries, h.entry)
	}
	slices.Reverse(entries)
	return entries
}

// Current is the version that counts, an invalid paper included; the zero Entry
// when there is none. While a dispute is open it is the dispute, which is
// invalid.
func (l Ledger) Current() Entry { return l.current }

// OpenConflict is the paper that differs from the phone's ballot until the
// owner says which stands; the zero Entry when there is none.
func (l Ledger) OpenConflict() Entry { return l.conflicting }

// Unconfirmed is the paper that waits for its second check, or else for its line
// of the receipt log, at the seal one that takes no part and is listed; the zero
// Entry when there is none.
func (l Ledger) Unconfirmed() Entry {
	if l.waiting.Version == 0 {
		return l.unlogged
	}
	return l.waiting
}

// Unlogged is the paper that waits for its line of the receipt log; the zero
// Entry when there is none. It is no longer Double once a second person has
// checked it.
func (l Ledger) Unlogged() Entry { return l.unlogged }

// OpenDispute is the co-owner's dispute that nobody has settled; the zero Entry
// when there is none.
func (l Ledger) OpenDispute() Entry {
	if l.current.Kind == Dispute {
		return l.current
	}
	return Entry{}
}

// Settled reports whether co-owners have settled a dispute on this ballot: it
// then stands, and only another settlement takes its place.
func (l Ledger) Settled() bool { return l.settled }

// Replay gives the final state of all versions of one ballot, in whatever order
// they are handed over.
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

// Apply takes the next version and says how it stands; for a confirmation, how
// the confirmed version stands now. What confirms nothing that waits for it, or
// comes while co-owners are in dispute or after they settled, is Rejected and
// changes nothing. A retraction that takes effect is Counted.
//
// Choice: the phone has an instant and its owner's log-in, a clerk can date a
// paper; so a paper never displaces a ballot from the phone by itself, while
// the phone always displaces a paper and settles an open conflict. Of two papers
// the later takes the earlier one's place, one that waits for its check too.
func (l *Ledger) Apply(e Entry) Standing {
	switch e.Kind {
	case Retract:
		return l.retractPaper(e)
	case Strike:
		return l.strikePaper(e)
	default:
	}
	l.history = &entryList{e, l.history}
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
	case e.Confirms > 0:
		return l.confirmPaper(e)
	case l.isDisputedOrSettled():
		return Rejected
	case e.Phone:
		l.conflicting = Entry{}
		return l.takeEntry(e)
	case e.Unlogged:
		l.unlogged = e
		return Unconfirmed
	}
	l.unlogged = Entry{}
	if e.Double {
		return l.awaitSecondCheck(e)
	}
	l.waiting = Entry{}
	return l.judgePaper(e)
}

// strikePaper leaves the ledger as if a paper had come without its line of the
// receipt log.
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

// retractPaper leaves the ledger as if a paper, and every word on it, had never
// come: what it displaced stands again, and with nothing before it nothing
// does.
//
// Choice: a paper entered for the wrong voter is no vote of theirs, not even an
// invalid one; so it is taken back and not replaced.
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

// Retractable reports whether a version is a paper that stands, differs from
// the phone's or waits for its check, and so can be taken back. One that its
// owner took for theirs is their own, and what co-owners dispute or settled is
// theirs to end.
func (l *Ledger) Retractable(version int) bool {
	if version == 0 || l.isDisputedOrSettled() {
		return false
	}
	for _, h := range l.history.listEntries() {
		own := h.Version == version && (h.Phone || h.Confirms > 0 || h.Kind != Ballot)
		if own || h.Confirms == version && h.ConfirmedByOwner && h.Kind == Ballot {
			return false
		}
	}
	return slices.Contains([]int{l.current.Version, l.conflicting.Version, l.waiting.Version, l.unlogged.Version}, version)
}

// awaitSecondCheck keeps a paper for its second check. One that differs from the phone's
// ballot is a conflict at once: its owner is asked before the check, and their
// word is worth one.
func (l *Ledger) awaitSecondCheck(paper Entry) Standing {
	if l.conflicting.Version == l.waiting.Version {
		l.conflicting = Entry{}
	}
	l.waiting = paper
	if !l.current.Phone || paper.Choice == Invalid || paper.saysSame(l.current) {
		return Unconfirmed
	}
	l.conflicting = paper
	return Conflict
}

// clearConflict ends the conflict that waited for its owner, checked or not, and hands
// over the paper.
func (l *Ledger) clearConflict() (paper Entry) {
	paper = l.conflicting
	if l.waiting.Version == paper.Version {
		l.waiting = Entry{}
	}
	l.conflicting = Entry{}
	return paper
}

// isDisputedOrSettled says that co-owners must end, or have ended, their dispute first.
func (l *Ledger) isDisputedOrSettled() bool { return l.settled || l.current.Kind == Dispute }

// openDispute takes the ballot that stands out of the count: there must be one, and
// it must not be settled.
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
	if l.waiting.Kind == Settle {
		l.waiting = Entry{}
	}
	return Counted
}

// keepPhoneBallot ends a conflict for the phone's ballot.
func (l *Ledger) keepPhoneBallot(e Entry) Standing {
	if l.conflicting.Version == 0 || e.Confirms != l.conflicting.Version || l.isDisputedOrSettled() {
		return Rejected
	}
	l.clearConflict()
	return Counted
}

// settleDispute is the co-owners' own end of a dispute, on paper; a later one corrects
// an earlier one.
func (l *Ledger) settleDispute(e Entry) Standing {
	open := l.current.Kind == Dispute && e.Confirms == l.current.Version
	again := l.settled && e.Confirms == l.current.Confirms
	if !open && !again || e.Choice == Invalid {
		return Rejected
	}
	if e.Double {
		l.waiting = e
		return Unconfirmed
	}
	return l.endDispute(e)
}

func (l *Ledger) endDispute(e Entry) Standing {
	l.waiting, l.unlogged, l.conflicting, l.before, l.settled = Entry{}, Entry{}, Entry{}, Entry{}, true
	return l.takeEntry(e)
}

func (l *Ledger) confirmPaper(e Entry) Standing {
	switch {
	case !e.ConfirmedByOwner && e.Confirms == l.waiting.Version && l.waiting.Kind == Settle:
		return l.endDispute(l.waiting)
	case l.isDisputedOrSettled():
		return Rejected
	case e.ConfirmedByOwner && e.Confirms == l.conflicting.Version:
		return l.takeEntry(l.clearConflict())
	case !e.ConfirmedByOwner && e.Confirms == l.waiting.Version:
		paper := l.waiting
		l.waiting = Entry{}
		return l.judgePaper(paper)
	case !e.ConfirmedByOwner && e.Confirms == l.unlogged.Version:
		l.unlogged.Double = false
		return Unconfirmed
	}
	return Rejected
}

// judgePaper weighs a paper against what stands. It replaces every earlier paper,
// one in conflict too; the ballot from a phone it does not.
func (l *Ledger) judgePaper(paper Entry) Standing {
	l.conflicting = Entry{}
	switch {
	case !l.current.Phone:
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
