package simulation

import "slices"

// This file is the model of waiting answers. Like the rest of the model it imports nothing of the program.

// applicant has asked for one home, and has answered a poll for it. Her person is nil unless the list has her name.
type applicant struct {
	*account
	name         string
	hasNumber    bool   // one that WeChat has confirmed
	request      string // pending, verified, rejected or withdrawn
	state        string // of her answer: waiting, accepted, refused or own
	row          string // its id in the clerk's list
	choice, day  string
	paper        *act // what accepting made of it
	isOverridden bool // staff took that back or typed over it
	wasFlagged   bool // its row was not ticked when it was accepted
	beganAnew    bool // by a new request after a refusal, so that she may answer again
}

func (a *applicant) isWaiting() bool   { return a.state == "waiting" }
func (a *applicant) isPending() bool   { return a.request == "pending" }
func (a *applicant) nameMatches() bool { return a.person != nil && !a.person.dead }

// poll is a willingness vote that takes waiting answers.
type poll struct {
	*vote
	phase      string // open, closed or sealed
	applicants []*applicant
}

func (p *poll) hasAnswer(h *home) bool { return p.roll[h].standing() != nil }

func (p *poll) isCounted(a *applicant) bool {
	return a.paper != nil && p.roll[a.home].standing() == a.paper
}

// hasUncounted reports whether the clock postpones the result.
func (p *poll) hasUncounted() bool {
	return slices.ContainsFunc(p.applicants, func(a *applicant) bool { return a.isWaiting() && !p.hasAnswer(a.home) })
}

func (p *poll) hasRival(a *applicant) bool {
	return slices.ContainsFunc(p.applicants, func(b *applicant) bool { return b != a && b.home == a.home && b.isWaiting() })
}

// groupOf says where the clerk's list has a waiting answer.
func (p *poll) groupOf(a *applicant, accounts []*account) string {
	hasBoundOwner := slices.ContainsFunc(accounts, func(b *account) bool { return b.home == a.home && b.maySign() })
	switch {
	case p.hasAnswer(a.home):
		return "look"
	case a.request == "verified":
		return "ticked"
	case a.role != "owner", !a.nameMatches(), p.hasRival(a), hasBoundOwner:
		return "look"
	case !a.hasNumber:
		return "unconfirmed"
	}
	return "ticked"
}

// stateOnPhone is empty where her phone lists no such answer.
func (p *poll) stateOnPhone(a *applicant) string {
	isTooLate := a.isWaiting() && p.phase == "sealed"
	switch {
	case a.state == "own", a.request == "withdrawn", a.beganAnew:
		return ""
	case a.state == "refused", a.isOverridden, isTooLate:
		return "not_counted"
	}
	return a.state
}

// countAnswers returns the figures of phone_answers.
func (p *poll) countAnswers() map[string]int {
	count := func(fits func(*applicant) bool) int { return len(filter(p.applicants, fits)) }
	return map[string]int{
		"counted":    count(p.isCounted),
		"accepted":   count(func(a *applicant) bool { return a.state == "accepted" }),
		"unmatched":  count(func(a *applicant) bool { return a.state == "accepted" && !a.nameMatches() }),
		"flagged":    count(func(a *applicant) bool { return a.wasFlagged }),
		"refused":    count(func(a *applicant) bool { return a.state == "refused" }),
		"undecided":  count((*applicant).isWaiting),
		"overridden": count(func(a *applicant) bool { return a.isOverridden }),
	}
}
