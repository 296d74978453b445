package committee

import (
	"slices"

	"gongdi/model/quantity"
)

// Candidate is somebody who reached the majority in an election.
type Candidate struct {
	MotionID, Code      string // the election, and the option in it
	Name                string
	OwnerID, PropertyID string // empty unless picked from the owners' list
	Heads               int64
	Area                quantity.Area
	SealedOn            quantity.Date
}

// IsSamePerson compares by the owners' list where both come from it, and by name otherwise.
// Two options of one election are two people.
func (c Candidate) IsSamePerson(other Candidate) bool {
	switch {
	case c.MotionID != "" && c.MotionID == other.MotionID:
		return c.Code == other.Code
	case c.OwnerID != "" && other.OwnerID != "":
		return c.OwnerID == other.OwnerID
	}
	return c.Name == other.Name
}

// Round is one sealed election, with its candidates in rank order.
type Round struct {
	MotionID                  string
	SealedOn                  quantity.Date
	Seats                     int
	TakesAlternates           bool
	Elected, Tied, Alternates []Candidate
}

// Slate is whom an election and those that continue it have chosen together.
type Slate struct {
	Rounds              []Round
	Members, Alternates []Candidate
}

// Add returns the slate after a further round. Who lost the vote that settled a tie is the
// first alternate.
func (s Slate) Add(r Round) Slate {
	next := Slate{Rounds: append(slices.Clone(s.Rounds), r), Members: appendNew(s.Members, r.Elected)}
	var losers []Candidate
	if last := len(s.Rounds) - 1; last >= 0 && s.Rounds[last].TakesAlternates && len(r.Elected) == r.Seats {
		losers = s.Rounds[last].Tied
	}
	next.Alternates = slices.DeleteFunc(appendNew(losers, slices.Concat(s.Alternates, r.Alternates)),
		func(c Candidate) bool { return slices.ContainsFunc(next.Members, c.IsSamePerson) })
	return next
}

func appendNew(list, more []Candidate) []Candidate {
	list = slices.Clone(list)
	for _, c := range more {
		if !slices.ContainsFunc(list, c.IsSamePerson) {
			list = append(list, c)
		}
	}
	return list
}

// OpenSeats is how many seats of the first round nobody has taken.
func (s Slate) OpenSeats() int {
	if len(s.Rounds) == 0 {
		return 0
	}
	return max(0, s.Rounds[0].Seats-len(s.Members))
}

// IsContinuedBy reports whether a round fills seats of this slate, and does not elect a whole committee anew.
func (s Slate) IsContinuedBy(r Round, rules Rules) bool {
	return len(s.Rounds) > 0 && (r.Seats < rules.LeastMembers || len(s.Members) > 0 && r.Seats <= s.OpenSeats())
}

// ReachedOn returns the day of the seal at which the slate had so many members; none until it has.
func (s Slate) ReachedOn(members int) quantity.Date {
	if len(s.Members) < members {
		return ""
	}
	return s.Members[members-1].SealedOn
}
