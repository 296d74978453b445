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
	"gongdi/service/messages"
	"gongdi/service/registry"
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

const (
	triesByResident = "SELECT COUNT(*) FROM binding_tries WHERE resident_id = ? AND at >= ?"
	triesAtHome     = "SELECT COUNT(*) FROM binding_tries WHERE property_id = ? AND at >= ?"
	triesByOthers   = triesAtHome + " AND resident_id <> ?"
	ownersBound     = "SELECT COUNT(*) FROM bindings b WHERE b.property_id = ? AND b.relation = 'owner' AND " +
		registry.ActiveBinding
)

func countOf(db *gorm.DB, query string, args ...any) (int64, error) {
	var n int64
	if err := db.Raw(query, args...).Scan(&n).Error; err != nil {
		return 0, fmt.Errorf("count wrong tries: %w", err)
	}
	return n, nil
}

// triesCountFrom is the instant since which wrong tries at a home count.
func (s *Service) triesCountFrom() time.Time { return s.Now().AddDate(0, 0, -wrongWithinDays) }

// refuseSpent is ErrTooManyTries when a resident may not try again today.
func (s *Service) refuseSpent(db *gorm.DB, residentID string) error {
	now := s.Now()
	today := quantity.DateOf(now)
	n, err := countOf(db, triesByResident, residentID, today.Start().UTC())
	if err != nil || n < wrongADay {
		return err
	}
	return ErrTooManyTries.After(today.AddDays(1).Start().Sub(now))
}

// matchingEnded says why nobody is matched at a home now; empty when they are.
func (s *Service) matchingEnded(tx *gorm.DB, c claim) (PendingBecause, error) {
	today, err := countOf(tx, triesAtHome, c.PropertyID, quantity.DateOf(s.Now()).Start().UTC())
	if err != nil || today >= wrongADay {
		return MatchingPaused, err
	}
	all, err := countOf(tx, triesAtHome, c.PropertyID, s.triesCountFrom())
	if err != nil || all >= wrongAtHome {
		return ForCommunity, err
	}
	others, err := countOf(tx, triesByOthers, c.PropertyID, s.triesCountFrom(), c.residentID)
	if err != nil || others < wrongByOthers {
		return "", err
	}
	owners, err := countOf(tx, ownersBound, c.PropertyID, s.Now())
	if err != nil || owners > 0 {
		return "", err
	}
	return ForCommunity, nil
}

// insertTry counts a wrong try.
func (s *Service) insertTry(tx *gorm.DB, residentID, propertyID string) error {
	try := model.BindingTry{ID: store.NewID(), PropertyID: propertyID, ResidentID: residentID, At: s.Now()}
	if err := tx.Create(&try).Error; err != nil {
		return fmt.Errorf("count a wrong try: %w", err)
	}
	return nil
}

const textGuessed = "有人多次试着绑定您的房子，不认识的话请联系社区\n%s，近60天内填错多次。今后要绑定这套房子，都由社区当面核实。"

// warnOwners tells every bound owner of a home of the wrong try that ended
// matching there.
func (s *Service) warnOwners(tx *gorm.DB, b *model.Binding, label string) error {
	n, err := countOf(tx, triesAtHome, b.PropertyID, s.triesCountFrom())
	if err != nil || n != wrongAtHome {
		return err
	}
	owners, err := s.ownersToTell(tx, b.PropertyID, "")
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
