// Package fundstest lets the journey (end-to-end) tests use package funds without importing it directly. Go recompiles
// a package's direct importers after every edit to it, and the journey tests are the largest package of all.
package fundstest

import (
	"testing"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/funds"
)

// ReceivedBySource returns the booked receipts of a lift, estate or area, summed by source of money. An empty purpose
// or area does not filter.
func ReceivedBySource(t testing.TB, s *funds.Service, of model.Purpose, area string) map[model.Source]quantity.Fen {
	t.Helper()
	totals, err := s.Totals(t.Context(), funds.Filter{Purpose: of, Area: area}, funds.BySource)
	if err != nil {
		t.Fatal(err)
	}
	received := map[model.Source]quantity.Fen{}
	for _, total := range totals {
		received[model.Source(total.Key)] = total.In
	}
	return received
}

// NewEntry returns a voucher entry with a unique reference number.
func NewEntry(amount quantity.Fen, day quantity.Date) funds.Entry {
	return funds.Entry{Amount: amount, OnDate: day, Reference: store.NewID()}
}

// ErrAccountChanged is an alias of funds.ErrAccountChanged, for tests.
var ErrAccountChanged = funds.ErrAccountChanged
