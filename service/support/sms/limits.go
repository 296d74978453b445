package sms

import (
	"time"

	"gorm.io/gorm"

	provider "gongdi/internal/sms"
	"gongdi/internal/store"
	"gongdi/model/quantity"
	"gongdi/service/support/messages"
)

var night = messages.QuietHours{From: 21, To: 8}

// NextSendingTime returns t, or the next 08:00 in Shanghai if a request begun at t could run between 21:00 and 08:00.
// If AnyHour is set, it always returns t.
func (s *Service) NextSendingTime(t time.Time) time.Time {
	if s.AnyHour || !night.Contains(t) && !night.Contains(t.Add(provider.Timeout)) {
		return t
	}
	return nextMorning(t)
}

func nextMorning(t time.Time) time.Time {
	offset := time.Duration(night.To) * time.Hour
	return quantity.DateOf(t.Add(-offset)).AddDays(1).Start().Add(offset).UTC()
}

type smsDay struct {
	Street string
	Day    quantity.Date
	Sent   int
}

// CountSentOn returns how many SMS count against a street's daily limit on the day of the given time.
func CountSentOn(db *gorm.DB, street string, at time.Time) (sent int, _ error) {
	return store.Value[int](db, "the count of the day's SMS", "SELECT sent FROM sms_days WHERE street = ? AND day = ?",
		street, quantity.DateOf(at))
}

// holdDay locks a street's daily SMS counter until the transaction ends, and returns its value.
func (s *Service) holdDay(tx *gorm.DB, street string, at time.Time) (int, error) {
	day := smsDay{Street: street, Day: quantity.DateOf(at)}
	sent, err := CountSentOn(tx, street, at)
	if err == nil && sent == 0 {
		_, err = store.InsertNew(tx, &day)
	}
	if err != nil {
		return 0, err
	}
	if err := s.DB.LockRows(tx, "sms_days", "street = ? AND day = ?", street, day.Day); err != nil {
		return 0, err
	}
	return CountSentOn(tx, street, at)
}

func addSent(tx *gorm.DB, street string, at time.Time, n int) error {
	if n == 0 {
		return nil
	}
	return tx.Exec("UPDATE sms_days SET sent = sent + ? WHERE street = ? AND day = ?", n, street,
		quantity.DateOf(at)).Error
}
