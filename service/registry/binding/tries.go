package binding

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/registry"
)

// ErrTooManyTries is returned when a resident has made too many failed binding attempts today.
var ErrTooManyTries = fault.New(fault.TooMany, "too_many_tries", "今天核对不符的次数太多，请明天再试，或者到社区办理")

// Limits on failed attempts to link an account to a home (绑定), in which the applicant's details match no owner (核对不符).
// Days are in Shanghai time.
//   - wrongADay failures by one resident in a day block that resident's attempts until the next day.
//   - wrongADay failures at one home in a day send that day's further requests to staff. They are not refused, so that
//     a stranger's guesses cannot lock out those who live there.
//   - wrongAtHome failures at one home within wrongWithinDays send all its requests to staff. A neighbour can narrow
//     the last six characters of an ID number down to a few dozen possibilities.
//   - wrongByOthers failures there by people other than the applicant do the same if no owner has linked an account
//     yet, because then nobody can be warned of the guessing.
const (
	wrongADay       = 10
	wrongAtHome     = 30
	wrongByOthers   = 10
	wrongWithinDays = 60
)

// wrongTries holds the counts of failed binding attempts that limit one resident's request for one home.
type wrongTries struct {
	ByResidentToday int // this resident's failed attempts today, at any home
	AtHomeToday     int
	AtHome          int
	ByOthers        int // other residents' failed attempts at this home
}

const triesOfClaim = `SELECT
(SELECT COUNT(*) FROM binding_tries r WHERE r.resident_id = ? AND r.at >= ?) AS by_resident_today,
COUNT(CASE WHEN at >= ? THEN 1 END) AS at_home_today, COUNT(*) AS at_home,
COUNT(CASE WHEN resident_id <> ? THEN 1 END) AS by_others FROM binding_tries WHERE property_id = ? AND at >= ?`

func (s *Service) countTries(db *gorm.DB, residentID, propertyID string) (tries wrongTries, _ error) {
	today := quantity.DateOf(s.Now()).Start().UTC()
	return store.Value[wrongTries](db, "the count of wrong tries", triesOfClaim, residentID, today, today, residentID,
		propertyID, s.triesCountFrom())
}

// triesCountFrom returns the start of the period in which failed attempts to link an account to a home (绑定) are
// counted.
func (s *Service) triesCountFrom() time.Time { return s.Now().AddDate(0, 0, -wrongWithinDays) }

// checkTries returns the counts of failed attempts to link an account to a home (绑定). It returns ErrTooManyTries if the
// resident has reached today's limit of failed attempts.
func (s *Service) checkTries(db *gorm.DB, c claim) (wrongTries, error) {
	now := s.Now()
	tries, err := s.countTries(db, c.residentID, c.PropertyID)
	if err != nil || tries.ByResidentToday < wrongADay {
		return tries, err
	}
	return tries, ErrTooManyTries.WithRetryAfter(quantity.DateOf(now).AddDays(1).Start().Sub(now))
}

// matchingEnded checks whether a home has had too many failed attempts to link an account to it (绑定). If so, requests
// are no longer matched automatically with the owners' list, and it returns the reason. Otherwise it returns "".
func (t wrongTries) matchingEnded(hasBoundOwner bool) PendingReason {
	switch {
	case t.AtHomeToday >= wrongADay:
		return MatchingPaused
	case t.AtHome >= wrongAtHome, t.ByOthers >= wrongByOthers && !hasBoundOwner:
		return ForCommunity
	}
	return ""
}

// insertTry records a failed binding attempt.
func (s *Service) insertTry(tx *gorm.DB, residentID, propertyID string) error {
	try := model.BindingTry{ID: store.NewID(), PropertyID: propertyID, ResidentID: residentID, At: s.Now()}
	return store.Create(tx, "count a wrong try", &try)
}

const textGuessed = "有人多次试着认领您家，不认识的话请联系社区\n%s，近60天内填错多次。今后再有人认领，都由社区当面核实。"

// warnOwners warns a home's verified owners that there have been too many failed attempts to link an account to their
// home (绑定). It does so when the attempts reach wrongAtHome, a limit at which requests are no longer matched
// automatically with the owners' list.
func (s *Service) warnOwners(tx *gorm.DB, b *model.Binding, label string) error {
	tries, err := s.countTries(tx, b.ResidentID, b.PropertyID)
	if err != nil || tries.AtHome != wrongAtHome {
		return err
	}
	warning := registry.NewNotification(registry.MessageGuessed, b.ID, fmt.Sprintf(textGuessed, label))
	return registry.SendToOwners(tx, b.PropertyID, warning, s.Now())
}

// ForgetTries deletes the failed binding attempts that are too old to count.
func (s *Service) ForgetTries(ctx context.Context) error {
	return store.ExecInTx(ctx, s.DB, "forget wrong tries", "DELETE FROM binding_tries WHERE at < ?", s.triesCountFrom())
}
