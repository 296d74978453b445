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
}

func (l *rollLine) belongsTo(p *person) bool {
	return slices.Contains(l.owners, p) || slices.ContainsFunc(p.follows, l.belongsTo)
}

// listValid returns the ballots that have not been taken out of the count. Each has replaced the one before.
func (l *rollLine) listValid() []*act {
	return filter(l.ballots, func(b *act) bool { return !b.isOut })
}

// standing returns the ballot that counts, or nil.
func (l *rollLine) standing() *act {
	if valid := l.listValid(); len(valid) > 0 {
		return valid[len(valid)-1]
	}
	return nil
}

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

// void takes out a ballot from a phone, with all that it had replaced. A paper among those must be typed again.
func (l *rollLine) void() {
	l.isVoided = true
	endActs(l.ballots)
	for _, b := range l.ballots {
		b.isOut = true
		if b.sender() == nil {
			b.isRetracted = true
		}
	}
}

// isOfOwner reports whether there is a ballot, and an owner or somebody in her right gave it.
func (a *act) isOfOwner() bool { return a != nil && !a.isOfTenant }

func (a *act) isReplaced() bool {
	return a.line != nil && a != a.line.standing() && a != a.line.pending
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
	// An inheritance that is taken back makes a doubt, which a poll does not wait for and the street may let stand.
	return a.line.belongsTo(from.person) || from.person.neverOwned && !a.wasEntitled()
}
