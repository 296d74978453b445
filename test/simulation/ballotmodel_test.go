package simulation

import "slices"

// This file is the model of whose ballot counts. Like the rest of the model it imports nothing of the program.

// rollLine is one head of a roll.
type rollLine struct {
	voter    string
	area     int
	owners   []*person
	ballots  []*act // in the order in which they began to count
	pending  *act   // a paper that lacks its check or its receipt line
	isVoided bool

	hasSeveral bool // a further sheet came although the owner's counted
	isSettled  bool // a colleague has compared its differing sheets
	laterSheet *act // what she found; nil if neither is later
}

func (l *rollLine) belongsTo(p *person) bool {
	return slices.Contains(l.owners, p) || slices.ContainsFunc(p.follows, l.belongsTo)
}

// listValid returns the ballots that have not been taken out of the count.
func (l *rollLine) listValid() []*act {
	return filter(l.ballots, func(b *act) bool { return !b.isOut && b.choice != "invalid" })
}

// listRivals returns the ballots of which one counts: the last one, or the owner's sheets unless her phone came last.
func (l *rollLine) listRivals() []*act {
	valid := l.listValid()
	if len(valid) == 0 {
		return nil
	}
	last := valid[len(valid)-1]
	ofOwner := filter(valid, func(b *act) bool { return b.sender() == nil && b.isOfOwner() })
	yieldsToSheets := last.sender() == nil || last.isOfTenant
	if yieldsToSheets && len(ofOwner) > 0 {
		return ofOwner
	}
	return []*act{last}
}

// hasDifferingSheets reports whether two sheets of the owner wait for a colleague. The model draws no equal ones.
func (l *rollLine) hasDifferingSheets() bool { return len(l.listRivals()) > 1 && !l.isSettled }

// standing returns the ballot that counts, or nil. Until differing sheets are settled, the first stands in for them.
func (l *rollLine) standing() *act {
	switch rivals := l.listRivals(); {
	case len(rivals) == 0:
		return nil
	case len(rivals) > 1 && l.isSettled:
		return l.laterSheet
	default:
		return rivals[0]
	}
}

// isCancelledOut reports whether a ballot is invalid because neither of two differing sheets is the later one.
func (l *rollLine) isCancelledOut() bool { return len(l.listRivals()) > 1 && l.standing() == nil }

// choice is empty if no ballot counts.
func (l *rollLine) choice() string {
	if b := l.standing(); b != nil {
		return b.choice
	}
	return ""
}

func (l *rollLine) hasAnswer() bool { return l.standing() != nil || l.pending != nil }

// hasOwnersAnswer includes a paper that does not count yet.
func (l *rollLine) hasOwnersAnswer() bool { return l.standing().isOfOwner() || l.pending.isOfOwner() }

// outranks reports whether the home's answer keeps an account from casting: an owner's own ballot or paper goes before
// an agent's, and that before a tenant's.
func (l *rollLine) outranks(a *account) bool {
	b := l.standing()
	switch a.role {
	case "tenant":
		return l.hasOwnersAnswer()
	case "agent":
		return b.isOfOwner() && (b.by == nil || b.by.role != "agent")
	}
	return false
}

// admit lets a ballot count as soon as it lacks nothing.
func (l *rollLine) admit(b *act) {
	if b.isUnchecked || b.isUnlogged {
		l.pending = b
		return
	}
	if l.pending == b {
		l.pending = nil
	}
	l.ballots = append(l.ballots, b)
}

// takeOut removes a ballot before the seal. The one that it had replaced counts again.
func (l *rollLine) takeOut(b *act) {
	b.isOut = true
	if l.pending == b {
		l.pending = nil
	}
}

// void takes out a ballot from a phone, with those of all other phones. The papers and accepted answers stay.
func (l *rollLine) void() {
	l.isVoided = true
	for _, b := range filter(l.ballots, func(b *act) bool { return b.by != nil }) {
		b.isGone = true
		b.isOut = true
	}
}

// isOfOwner reports whether there is a ballot, and an owner or somebody in her right gave it.
func (a *act) isOfOwner() bool { return a != nil && !a.isOfTenant }

// looksLike reports whether another ballot is a sheet of the same rank, choice and day.
func (a *act) looksLike(other *act) bool {
	return other.sender() == nil && other.isOfTenant == a.isOfTenant && other.choice == a.choice && other.day == a.day
}

// isReplaced reports whether a ballot neither counts nor could yet.
func (a *act) isReplaced() bool {
	l := a.line
	if l == nil {
		return false
	}
	if l.hasDifferingSheets() || l.isCancelledOut() {
		return !slices.Contains(l.listRivals(), a)
	}
	return a.choice == "invalid" || a != l.standing() && a != l.pending
}

// isOverwritten reports whether staff have entered another answer in a ballot's place.
func (a *act) isOverwritten() bool {
	if a.line == nil {
		return false
	}
	valid := a.line.listValid()
	i := slices.Index(valid, a)
	return i >= 0 && i+1 < len(valid) && valid[i+1].isPaper()
}

// sender is the account from which a ballot came, be it an answer that a clerk accepted. It is nil for a real paper.
func (a *act) sender() *account {
	if a.applicant != nil {
		return a.applicant
	}
	return a.by
}

// mayCount is the rule for every ballot of a result. It is that of somebody on the roll, or of her agent or heir, or in
// a poll that of a tenant where no owner has answered.
func (a *act) mayCount() bool {
	if a.isOfTenant {
		return a.vote.isPoll() && !slices.ContainsFunc(a.line.listValid(), (*act).isOfOwner)
	}
	from := a.sender()
	if from != nil && from.principal != nil {
		from = from.principal
	}
	if from == nil || from.person == nil { // a clerk vouches for a paper, and for a name that no list has
		return true
	}
	// An inheritance that is taken back makes a doubt, and so does a found tenant. The street may let that stand.
	isNoOwner := from.person.neverOwned || from.person.isTenant
	return a.line.belongsTo(from.person) || isNoOwner && len(a.decided) > 0
}
