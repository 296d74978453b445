package reach

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
)

const (
	// holdLength is how long a phone number shown to one clerk for a reminder call (电话提醒) is withheld from other clerks.
	holdLength = 15 * time.Minute
	// retryAfter is how long to wait before a phone number is offered for another reminder call, if nobody answered or the
	// person asked to be called later.
	retryAfter = 2 * time.Hour
	// remindAfter is the time until a voter who was spoken to, but has not taken part, is due to be called again. It
	// runs from the call, or from the opening of voting if that is later. It does not apply to a voter who asked to be
	// called later. A voter who declined is not called again.
	remindAfter = 3 * 24 * time.Hour
)

// CallCounts counts the voters who have not voted yet, by their status in the list for telephone reminders (电话提醒).
type CallCounts struct {
	Due          int           `json:"due" doc:"the number of voters who are due for a call now"`
	Waiting      int           `json:"waiting" doc:"the number of voters who were called and are not yet due for another call"`
	Held         int           `json:"held" doc:"the number of voters whose phone number is on a colleague's screen"`
	Declined     int           `json:"declined"`
	NoNumber     int           `json:"no_number"`
	MissingHeads int64         `json:"missing_heads" doc:"the number of voters still missing for the quorum"`
	MissingArea  quantity.Area `json:"missing_area_m2" doc:"the area still missing for the quorum; while it is above 0, voters of equal priority are called largest area first"`
}

// entry is one item in the list of reminder calls (电话提醒): a phone number of a voter who has not yet voted.
type entry struct {
	Contact
	voter *Voter
	last  *model.PhoneCall // The latest call with an outcome that applies to this number.
	dueAt time.Time
}

// queue is the call list as one clerk sees it at one time. It is derived from the voter roll, the registry and the
// recorded calls.
type queue struct {
	CallCounts
	now        time.Time
	opensAt    time.Time
	entries    []entry
	open       *model.PhoneCall // The clerk's call that has no outcome yet.
	lastID     string           // The id of the clerk's latest call with an outcome.
	calls      []model.PhoneCall
	byOwner    map[string][]int // Indexes into calls, by owner id.
	heldPhones map[string]bool
}

// newQueue builds the call list for one clerk. calls must be decrypted and ordered oldest first.
func newQueue(m *model.Motion, voters []Voter, calls []model.PhoneCall, staffID string, now time.Time) *queue {
	q := &queue{now: now, opensAt: m.OpensAt, calls: calls, byOwner: map[string][]int{}, heldPhones: map[string]bool{}}
	for i, c := range calls {
		switch {
		case c.Outcome == "" && c.StaffID == staffID:
			q.open = &calls[i]
		case c.Outcome == "" && now.Before(c.At.Add(holdLength)):
			q.heldPhones[c.Phone] = true
		case c.StaffID == staffID:
			q.lastID = c.ID
		}
		for id := range strings.SplitSeq(c.OwnerIDs, ",") {
			q.byOwner[id] = append(q.byOwner[id], i)
		}
	}
	q.entries = make([]entry, 0, len(voters))
	var all, tookPart vote.Count
	for i := range voters {
		v := &voters[i]
		if all = all.Add(v.weight()); v.Choice.TakesPart() {
			tookPart = tookPart.Add(v.weight())
		}
		if v.Pending() {
			q.addVoter(v)
		}
	}
	q.MissingHeads, q.MissingArea = findShortfall(m, all, tookPart)
	return q
}

func (q *queue) addVoter(v *Voter) {
	var entries []entry
	for _, c := range v.Phones() {
		e := entry{Contact: c, voter: v, last: q.findLastCall(v, c.Phone)}
		e.dueAt = q.findDueTime(e.last)
		entries = append(entries, e)
	}
	switch {
	case len(entries) == 0:
		q.NoNumber++
	case slices.ContainsFunc(entries, func(e entry) bool { return e.last != nil && e.last.Outcome == model.CallDeclined }):
		q.Declined++
	case slices.ContainsFunc(entries, func(e entry) bool { return q.heldPhones[e.Phone] }):
		q.Held++
	case slices.ContainsFunc(entries, q.isDue):
		q.Due, q.entries = q.Due+1, append(q.entries, entries...)
	default:
		q.Waiting, q.entries = q.Waiting+1, append(q.entries, entries...)
	}
}

// findLastCall returns the latest call whose outcome applies to a voter's phone number, or nil. A conversation with one
// owner applies to all co-owners' numbers, an unanswered call only to the number dialled. "Wrong number" outcomes are
// ignored here, because they are stored in the registry, where staff can clear them.
func (q *queue) findLastCall(v *Voter, phone string) *model.PhoneCall {
	last := -1
	for _, contact := range v.Contacts {
		for _, i := range q.byOwner[contact.OwnerID] {
			c := &q.calls[i]
			if c.Outcome != "" && c.Outcome != model.CallWrongNumber && (c.Outcome != model.CallNoAnswer || c.Phone == phone) {
				last = max(last, i)
			}
		}
	}
	if last < 0 {
		return nil
	}
	return &q.calls[last]
}

func (q *queue) findDueTime(last *model.PhoneCall) time.Time {
	switch {
	case last == nil:
		return time.Time{}
	case last.Outcome == model.CallNoAnswer, last.Outcome == model.CallLater:
		return last.At.Add(retryAfter)
	case last.At.Before(q.opensAt):
		return q.opensAt.Add(remindAfter)
	default:
		return last.At.Add(remindAfter)
	}
}

func (q *queue) isDue(e entry) bool { return !e.dueAt.After(q.now) }

// isOpen reports whether e is the phone number that this clerk is calling now. It is false if a call that applies to e
// (see findLastCall) has been recorded since the number was shown to the clerk.
func (q *queue) isOpen(e entry) bool {
	return q.open != nil && q.open.Phone == e.Phone && strings.Contains(q.open.OwnerIDs, e.OwnerID) &&
		!e.lastAt().After(q.open.At)
}

// pickNext returns the next phone number on the call list (电话提醒). A number whose time to be called again has not yet
// come is returned only if early is true, or if it is already on the clerk's screen.
func (q *queue) pickNext(early bool) (_ entry, found bool) {
	if len(q.entries) == 0 {
		return entry{}, false
	}
	next := slices.MinFunc(q.entries, q.compareEntries) // Ties go to the first entry, in door-to-door order.
	return next, early || q.isDue(next) || q.isOpen(next)
}

// compareEntries orders the list of reminder calls (电话提醒). The call that the clerk has on screen comes first, followed
// by the phone numbers that are due to be called. The due numbers are ordered as follows: people who asked to be called
// back, numbers never called, and then the numbers called longest ago. A conversation with a co-owner counts as a call.
func (q *queue) compareEntries(a, b entry) int {
	prefer := func(is func(entry) bool) int {
		switch {
		case is(a) == is(b):
			return 0
		case is(a):
			return -1
		default:
			return 1
		}
	}
	order := cmp.Or(prefer(q.isOpen), prefer(q.isDue),
		prefer(func(e entry) bool { return q.isDue(e) && e.wasRung() && e.last.Outcome == model.CallLater }),
		a.lastAt().Compare(b.lastAt()), prefer(entry.wasRung))
	if order == 0 && q.MissingArea > 0 {
		return cmp.Compare(b.voter.Area, a.voter.Area)
	}
	return order
}

// wasRung reports whether e.last, the latest relevant reminder call to the voter, was made to this item's own phone
// number rather than to another, such as a co-owner's. It is false if there was no call.
func (e entry) wasRung() bool { return e.last != nil && e.last.Phone == e.Phone }

func (e entry) lastAt() time.Time {
	if e.last == nil {
		return time.Time{}
	}
	return e.last.At
}

// gatherPerson merges the voters in the telephone call list that have the same name and phone number as the given
// entry. This is needed because an owner of two homes counts as two voters if no ID number is known. It also returns
// the ids of their owner rows with that phone number.
func (q *queue) gatherPerson(of entry) (joined Voter, ownerIDs []string) {
	for _, e := range q.entries {
		if e.Phone != of.Phone || e.Name != of.Name {
			continue
		}
		joined.Homes, joined.Area = append(joined.Homes, e.voter.Homes...), joined.Area+e.voter.Area
		for _, c := range e.voter.Contacts {
			if c.Phone == of.Phone {
				ownerIDs = append(ownerIDs, c.OwnerID)
			}
		}
	}
	return joined, ownerIDs
}
