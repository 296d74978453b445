package term

import "time"

// The longest and the shortest term of a concern, in working days.
const (
	mostConcernDays  = 5
	leastConcernDays = 2
)

// ConcernDeadline returns when an owner's concern about a lift (有意见) is due: at the close of the running vote or
// in five working days, whichever is sooner, but in no less than two. A nil or past close does not count.
//
// Choice: the owners should have the answer while they can still change their ballots.
func (c Calendar) ConcernDeadline(from time.Time, voteClosesAt *time.Time, r Receipt) Deadline {
	latest := c.Deadline(from, mostConcernDays, r)
	if voteClosesAt == nil || !voteClosesAt.After(from) || voteClosesAt.After(latest.At) {
		return latest
	}
	lastInstant := voteClosesAt.Add(-time.Second) // a close at midnight belongs to the day before
	if earliest := c.Deadline(from, leastConcernDays, r); lastInstant.Before(earliest.At) {
		return earliest
	}
	return Deadline{At: lastInstant}
}
