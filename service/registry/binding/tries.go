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
	"gongdi/service/support/messages"
)

// ErrTooManyTries answers whoever has guessed wrong too often today.
var ErrTooManyTries = fault.New(fault.TooMany, "too_many_tries", "今天核对不符的次数太多，请明天再试，或者到社区办理")

// A wrong try names an owner of a home by a number that is not theirs. Ten a
// day by one resident end trying until the next day begins in Shanghai; ten a
// day at one home pause matching there, so that nobody who lives there is shut
// out by others' guesses.
//
// Of the last six of a document number a neighbour knows all but a few dozen.
// So thirty wrong tries at a home within sixty days end matching there: whoever
// asks for it waits for the community. Where no owner is bound yet, whom a
// request would warn, ten by others do.
const (
	wrongADay       = 10
	wrongAtHome     = 30
	wrongByOthers   = 10
	wrongWithinDays = 60
)

// wrongTries are the counts that limit one resident's request for one home.
type wrongTries struct {
	ByResidentToday int // at any home
	AtHomeToday     int
	AtHome          int
	ByOthers        int // at this home
}

const triesOfClaim = `SELECT
(SELECT COUNT(*) FROM binding_tries r WHERE r.resident_id = ? AND r.at >= ?) AS by_resident_today,
COUNT(CASE WHEN at >= ? THEN 1 END) AS at_home_today, COUNT(*) AS at_home,
COUNT(CASE WHEN resident_id <> ? THEN 1 END) AS by_others FROM binding_tries WHERE property_id = ? AND at >= ?`

func (s *Service) countTries(db *gorm.DB, residentID, propertyID string) (tries wrongTries, _ error) {
	today := quantity.DateOf(s.Now()).Start().UTC()
	err := db.Raw(triesOfClaim, residentID, today, today, residentID, propertyID, s.triesCountFrom()).Scan(&tries).Error
	if err != nil {
		return tries, fmt.Errorf("count wrong tries: %w", err)
	}
	return tries, nil
}

// triesCountFrom is the instant since which wrong tries at a home count.
func (s *Service) triesCountFrom() time.Time { return s.Now().AddDate(0, 0, -wrongWithinDays) }

// checkTries counts the wrong tries, and returns ErrTooManyTries when the resident may not try again today.
func (s *Service) checkTries(db *gorm.DB, c claim) (wrongTries, error) {
	now := s.Now()
	tries, err := s.countTries(db, c.residentID, c.PropertyID)
	if err != nil || tries.ByResidentToday < wrongADay {
		return tries, err
	}
	return tries, ErrTooManyTries.After(quantity.DateOf(now).AddDays(1).Start().Sub(now))
}

// matchingEnded says why nobody is matched at a home now; empty when they are.
func (t wrongTries) matchingEnded(hasBoundOwner bool) PendingBecause {
	switch {
	case t.AtHomeToday >= wrongADay:
		return MatchingPaused
	case t.AtHome >= wrongAtHome, t.ByOthers >= wrongByOthers && !hasBoundOwner:
		return ForCommunity
	}
	return ""
}

// insertTry counts a wrong try.
func (s *Service) insertTry(tx *gorm.DB, residentID, propertyID string) error {
	try := model.BindingTry{ID: store.NewID(), PropertyID: propertyID, ResidentID: residentID, At: s.Now()}
	if err := tx.Create(&try).Error; err != nil {
		return fmt.Errorf("count a wrong try: %w", err)
	}
	return nil
}

const textGuessed = "有人多次试着认领您家，不认识的话请联系社区\n%s，近60天内填错多次。今后再有人认领，都由社区当面核实。"

// warnOwners tells every bound owner of a home of the wrong try that ended
// matching there.
func (s *Service) warnOwners(tx *gorm.DB, b *model.Binding, label string) error {
	tries, err := s.countTries(tx, b.ResidentID, b.PropertyID)
	if err != nil || tries.AtHome != wrongAtHome {
		return err
	}
	owners, err := s.ownersToTell(tx, b.PropertyID)
	if err != nil {
		return err
	}
	return messages.Send(tx, owners, registry.NewNotification(registry.MessageGuessed, b.ID, fmt.Sprintf(textGuessed,
		label)), s.Now())
}

// ForgetTries drops wrong tries that no longer count.
func (s *Service) ForgetTries(ctx context.Context) error {
	err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		return tx.Exec("DELETE FROM binding_tries WHERE at < ?", s.triesCountFrom()).Error
	})
	if err != nil {
		return fmt.Errorf("forget wrong tries: %w", err)
	}
	return nil
}
