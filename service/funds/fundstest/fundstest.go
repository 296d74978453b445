// Package fundstest is the journeys' way to the types of package funds. Go recompiles the direct
// importers of a package after every edit in it, and the journeys are the largest package of all.
package fundstest

import (
	"testing"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/funds"
)

// ReceivedBySource returns the ledger's income for a purpose or an area; a zero value does not filter.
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

// NewEntry returns an entry with a reference of its own.
func NewEntry(amount quantity.Fen, day quantity.Date) funds.Entry {
	return funds.Entry{Amount: amount, OnDate: day, Reference: store.NewID()}
}

// ErrAccountChanged is the error of that name in package funds.
var ErrAccountChanged = funds.ErrAccountChanged
