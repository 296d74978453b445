package vote

import (
	"cmp"
	"slices"

	"gongdi/internal/slicex"
)

// Two of the reasons for an invalid paper, which the ledger treats specially.
const (
	Spoiled = "spoiled" // filled in unclearly by somebody who may vote (填写不清)
	Late    = "late"    // handed in after the close
)

// A Sheet is one of the papers that a voter's household handed in. A correction is a new version of the same sheet.
type Sheet struct {
	Number   int   // see Entry.Sheet
	Taken    Entry // the latest version that lacks neither its second check nor its receipt log entry
	Waiting  Entry // a version that awaits its second check (复核)
	Unlogged Entry // a version that was entered after the close, without a receipt log entry

	isOverruled bool // a phone ballot was cast or kept since, so the sheet does not conflict with it
}

// newest returns the version that a phone ballot is compared with.
func (s Sheet) newest() Entry { return cmp.Or(s.Waiting, s.Taken) }

// sheetDecision is a decision between differing sheets. It holds only for the versions that it was made on.
type sheetDecision struct {
	entry  Entry
	covers []Entry
}

// HasFurtherSheets reports whether the voter has a sheet with a number, so that the sheets are ranked.
func (l Ledger) HasFurtherSheets() bool {
	return slices.ContainsFunc(l.sheets, func(s Sheet) bool { return s.Number > 0 })
}

// Sheets returns the voter's sheets, in the order in which they were first entered.
func (l Ledger) Sheets() []Sheet { return slices.Clone(l.sheets) }

// Sheet returns the sheet with the given Entry.Sheet. It has no versions if the voter has no such sheet.
func (l Ledger) Sheet(number int) Sheet {
	return l.findSheet(func(s Sheet) bool { return s.Number == number })
}

func (l Ledger) findSheet(matches func(Sheet) bool) Sheet {
	if i := slices.IndexFunc(l.sheets, matches); i >= 0 {
		return l.sheets[i]
	}
	return Sheet{}
}

// editSheet returns a sheet for changing, and adds it if it is new.
func (l *Ledger) editSheet(number int) *Sheet {
	i := slices.IndexFunc(l.sheets, func(s Sheet) bool { return s.Number == number })
	if i < 0 {
		i = len(l.sheets)
		l.sheets = append(l.sheets, Sheet{Number: number})
	}
	return &l.sheets[i]
}

// ListPending returns each sheet's version that awaits its second check, or else its receipt log entry. A sheet that
// came late waits for nothing.
func (l Ledger) ListPending() (pending []Entry) {
	for _, s := range l.sheets {
		if s.Waiting.Version > 0 {
			pending = append(pending, s.Waiting)
		} else if s.Unlogged.Version > 0 && s.Unlogged.Reason != Late {
			pending = append(pending, s.Unlogged)
		}
	}
	return pending
}

// DifferingSheets returns the valid sheets of the highest rank, in the order of their versions, while they differ and
// nobody has decided between them. Until then the first of them stands in for the ballot, and the vote is not sealed.
func (l Ledger) DifferingSheets() []Entry {
	if l.isDisputedOrSettled() {
		return nil
	}
	return slices.Clone(l.differing)
}

// SheetDecision returns the decision between differing sheets on which the counted ballot rests, or the zero Entry.
func (l Ledger) SheetDecision() Entry {
	rivals := listRivals(l.listTaken())
	isOnPaper := !l.current.Phone && !l.isDisputedOrSettled()
	if isOnPaper && differ(rivals) && l.decision.holdsFor(rivals) {
		return l.decision.entry
	}
	return Entry{}
}

func (d sheetDecision) holdsFor(rivals []Entry) bool {
	hasNew := slices.ContainsFunc(rivals, func(e Entry) bool { return !slices.Contains(d.covers, e) })
	return !hasNew && findVersion(rivals, d.entry.Confirms).Version > 0
}

func (l Ledger) listTaken() []Entry {
	taken := slicex.Map(l.sheets, func(s Sheet) Entry { return s.Taken })
	return slicex.Filter(taken, func(e Entry) bool { return e.Version > 0 })
}

// rank orders those who can sign for a home; the lowest number prevails.
//
// Choice: the owner comes first, then her agent, then a tenant or relative. An unverified phone answer that a clerk
// accepted comes after the papers of its kind, because it cannot be accepted once such a paper is entered.
func (e Entry) rank() int {
	switch {
	case e.NonOwner && e.Accepted:
		return 5
	case e.NonOwner:
		return 4
	case e.Accepted:
		return 3
	case e.Channel == Proxy:
		return 2
	}
	return 1
}

func compareRanks(a, b Entry) int { return cmp.Compare(a.rank(), b.rank()) }

// listRivals returns the valid papers of the highest rank, in the order of their versions.
func listRivals(papers []Entry) []Entry {
	valid := slicex.Filter(papers, Entry.isValid)
	if len(valid) == 0 {
		return nil
	}
	highest := slices.MinFunc(valid, compareRanks)
	rivals := slicex.Filter(valid, func(e Entry) bool { return e.rank() == highest.rank() })
	slices.SortFunc(rivals, func(a, b Entry) int { return cmp.Compare(a.Version, b.Version) })
	return rivals
}

func differ(papers []Entry) bool {
	return slices.ContainsFunc(papers, func(e Entry) bool { return !e.saysSame(papers[0]) || e.Items != papers[0].Items })
}

func findVersion(entries []Entry, version int) Entry {
	if i := slices.IndexFunc(entries, func(e Entry) bool { return e.Version == version }); i >= 0 {
		return entries[i]
	}
	return Entry{}
}

// rankSheets works out which of several sheets counts, from their content and not from the order of their entry.
//
// Choice: an invalid sheet never displaces a valid one, and a higher rank prevails. Between sheets of one rank that
// differ, a date that a clerk typed decides nothing (docs/adr/0006-paper-against-phone.md).
func (l *Ledger) rankSheets() {
	taken := l.listTaken()
	rivals := listRivals(taken)
	l.conflicting = Entry{}
	l.differing = nil
	outranksPhone := l.phone.NonOwner && len(rivals) > 0 && !rivals[0].NonOwner
	switch {
	case l.phone.Version > 0 && !outranksPhone:
		l.current = l.phone
		l.conflicting = l.findConflictWithPhone()
	case len(taken) == 0:
		l.current = Entry{}
	case len(rivals) == 0:
		l.current = slices.MinFunc(taken, compareInvalid)
	case !differ(rivals):
		l.current = slices.MaxFunc(rivals, func(a, b Entry) int { return cmp.Compare(a.SignedOn, b.SignedOn) })
	case !l.decision.holdsFor(rivals):
		l.current = rivals[0]
		l.differing = rivals
	case l.decision.entry.Kind == Neither:
		l.current = l.decision.entry
	default:
		l.current = findVersion(rivals, l.decision.entry.Confirms)
	}
}

// compareInvalid orders invalid sheets. A spoiled one comes first, because it shows that the voter tried to take part.
func compareInvalid(a, b Entry) int {
	if isSpoiled := a.Reason == Spoiled; isSpoiled != (b.Reason == Spoiled) {
		if isSpoiled {
			return -1
		}
		return 1
	}
	return cmp.Or(compareRanks(a, b), cmp.Compare(a.Reason, b.Reason))
}

// findConflictWithPhone returns the latest sheet of the highest rank that differs from the counted phone ballot.
// Between an owner and a tenant or relative there is no conflict, because the owner prevails.
func (l Ledger) findConflictWithPhone() (conflicting Entry) {
	for _, paper := range listRivals(slicex.Map(l.sheets, Sheet.newest)) {
		if paper.NonOwner == l.phone.NonOwner && !paper.saysSame(l.phone) && !l.Sheet(paper.Sheet).isOverruled {
			conflicting = paper
		}
	}
	return conflicting
}

func (l *Ledger) overruleSheets() {
	for i := range l.sheets {
		l.sheets[i].isOverruled = true
	}
}

// StandingOfSheet returns the present status of a paper ballot of a voter who has further sheets.
func (l Ledger) StandingOfSheet(paper Entry) Standing {
	sheet := l.Sheet(paper.Sheet)
	isRival := findVersion(listRivals(l.listTaken()), paper.Version).Version > 0
	switch {
	case paper.Version == l.conflicting.Version, findVersion(l.differing, paper.Version).Version > 0:
		return Conflict
	case paper.Version == sheet.Waiting.Version, paper.Version == sheet.Unlogged.Version:
		return Unconfirmed
	case isRival && paper.NonOwner == l.current.NonOwner && paper.saysSame(l.current):
		return Counted
	}
	return Rejected
}

// decideSheets applies a decision between differing sheets.
func (l *Ledger) decideSheets(e Entry) Standing {
	if findVersion(l.DifferingSheets(), e.Confirms).Version == 0 {
		return Rejected
	}
	l.decision = sheetDecision{entry: e, covers: l.differing}
	l.rankSheets()
	return Counted
}

// preferPaperToPhone applies the owner's word that the conflicting paper counts. It prevails over her other sheets too.
func (l *Ledger) preferPaperToPhone(e Entry) Standing {
	paper := l.clearConflict()
	l.editSheet(paper.Sheet).Taken = paper
	l.phone = Entry{}
	l.decision = sheetDecision{entry: e, covers: listRivals(l.listTaken())}
	return l.takeEntry(paper)
}
