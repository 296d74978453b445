package simulation

import (
	"slices"
	"time"
)

// This file is the model of waiting answers. Like the rest of the model it imports nothing of the program.

// applicant has asked for one home, and has answered a poll for it. Her person is nil unless a list has her name.
type applicant struct {
	*account
	name, phone string
	hasNumber   bool   // WeChat has confirmed her phone
	request     string // pending, verified, rejected or withdrawn
	state       string // of her answer: waiting, accepted, refused or own
	row         string // its id in the clerk's list
	choice, day string
	answeredAt  time.Time
	paper       *act // what accepting made of it
	wasMatched  bool // her name was on the roll when it was accepted
	wasFlagged  bool // its row was not ticked then
	beganAnew   bool // by a new request after a refusal, so that she may answer again
}

func (a *applicant) isWaiting() bool { return a.state == "waiting" }
func (a *applicant) isPending() bool { return a.request == "pending" }

// status is that of her request now. A sale sends a verified one back to the clerk.
func (a *applicant) status() string {
	if a.request == "verified" && !a.isBound() {
		return "pending"
	}
	return a.request
}

// isOverridden reports whether staff have undone an accepted answer: taken it back, entered another, or corrected the
// roll.
func (a *applicant) isOverridden() bool {
	return a.paper != nil && (a.paper.isOut || a.paper.isGone || a.paper.isOverwritten())
}

// hasApplicant reports whether somebody unverified has answered a running poll for a home.
func (h *home) hasApplicant() bool {
	return slices.ContainsFunc(filter(h.estate.votes, isRunning), func(v *vote) bool {
		return slices.ContainsFunc(v.applicants, func(a *applicant) bool { return a.home == h })
	})
}

// takesAnswers reports whether a vote with a door list takes waiting answers.
func (v *vote) takesAnswers() bool { return v.isPoll() && !v.needsCheck }

// isOffRoll reports whether an applicant has the name of an owner who is not on the roll, such as a later buyer.
func (v *vote) isOffRoll(a *applicant) bool {
	return a.person != nil && !v.roll[a.home].belongsTo(a.person)
}

func (v *vote) nameMatches(a *applicant) bool {
	return a.person != nil && !a.person.dead && !v.isOffRoll(a)
}

// hasAnswer reports whether the home has an answer that an applicant's does not outrank.
func (v *vote) hasAnswer(a *applicant) bool {
	if a.role == "tenant" {
		return v.roll[a.home].hasAnswer()
	}
	return v.roll[a.home].hasOwnersAnswer()
}

func (v *vote) couldCount(a *applicant) bool { return a.isWaiting() && !v.hasAnswer(a) }

func (v *vote) isCounted(a *applicant) bool {
	return a.paper != nil && v.roll[a.home].standing() == a.paper
}

// takesOwn is false while a tenant's paper is pending, with which her own ballot would conflict.
func (v *vote) takesOwn(a *applicant) bool {
	paper := v.roll[a.home].pending
	return paper == nil || paper.isOfOwner()
}

// becomesOwn reports whether verifying its author makes a waiting answer her ballot. It never replaces an owner's
// answer, nor a later one of its own rank.
func (v *vote) becomesOwn(a *applicant) bool {
	line := v.roll[a.home]
	other := line.standing()
	isOlder := a.role == "tenant" && other != nil && other.at.After(a.answeredAt)
	return a.isWaiting() && isOpen(v) && a.mayCast(v) && !line.hasOwnersAnswer() && !isOlder
}

func (v *vote) hasRival(a *applicant) bool {
	return slices.ContainsFunc(v.applicants, func(b *applicant) bool {
		return b != a && b.home == a.home && b.isWaiting() && !v.isOffRoll(b)
	})
}

// groupOf says where the clerk's list has a waiting answer.
func (v *vote) groupOf(a *applicant, accounts []*account) string {
	hasBoundOwner := slices.ContainsFunc(accounts, func(b *account) bool {
		return b != a.account && b.home == a.home && b.person != nil && b.mayCast(v)
	})
	switch {
	case v.hasAnswer(a), v.isOffRoll(a):
		return "look"
	case a.status() == "verified":
		return "ticked"
	case a.role != "owner", !v.nameMatches(a), v.hasRival(a), hasBoundOwner:
		return "look"
	case !a.hasNumber:
		return "unconfirmed"
	}
	return "ticked"
}

// stateOnPhone is empty where her phone lists no such answer. Only a verified author learns that another one counts.
func (v *vote) stateOnPhone(a *applicant) string {
	isVerified := a.status() == "verified"
	isTooLate := a.isWaiting() && !isRunning(v)
	hasYielded := a.isWaiting() && isVerified && v.hasAnswer(a)
	isUncounted := a.state == "refused" || a.isOverridden() || isTooLate || hasYielded
	counted := v.roll[a.home].standing()
	hasAnsweredAgain := isUncounted && isVerified && counted != nil && counted.by == a.account
	switch {
	case a.state == "own", a.request == "withdrawn", a.beganAnew, hasAnsweredAgain:
		return ""
	case isUncounted:
		return "not_counted"
	}
	return a.state
}

// countAnswers returns the figures of phone_answers.
func (v *vote) countAnswers() map[string]int {
	count := func(fits func(*applicant) bool) int { return len(filter(v.applicants, fits)) }
	return map[string]int{
		"counted":    count(v.isCounted),
		"accepted":   count(func(a *applicant) bool { return a.state == "accepted" }),
		"unmatched":  count(func(a *applicant) bool { return a.state == "accepted" && !a.wasMatched }),
		"flagged":    count(func(a *applicant) bool { return a.wasFlagged }),
		"refused":    count(func(a *applicant) bool { return a.state == "refused" }),
		"undecided":  count((*applicant).isWaiting),
		"overridden": count((*applicant).isOverridden),
	}
}
