package privacy

import (
	"regexp"
	"slices"
	"testing"
	"time"

	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
	"gongdi/service/funds"
)

// residentColumns are the names under which a table holds a resident's id.
var residentColumns = regexp.MustCompile(
	`resident|^(principal|agent|author|actor|party|requester|applicant|candidate)_id$|^(attendee|owner_kind)$`)

func TestEveryTableWithAResidentsIDHasAnErasureRule(t *testing.T) {
	dbtest.Each(t, func(t *testing.T, db *store.DB) {
		var holders []string
		err := store.TakeSnapshot(t.Context(), db, time.Now, func(snap *store.Snapshot) error {
			tables, err := snap.Tables(t.Context())
			for i := 0; i < len(tables) && err == nil; i++ {
				err = snap.Rows(t.Context(), tables[i], func(columns []string) error {
					if slices.ContainsFunc(columns, holdsResident) {
						holders = append(holders, tables[i])
					}
					return nil
				}, func([]any) error { return nil })
			}
			return err
		})
		if err != nil || len(holders) < 30 {
			t.Fatalf("%d tables hold a resident's id: %v", len(holders), err)
		}
		ruled := slices.Concat(records, shortLived)
		for _, e := range expired {
			ruled = append(ruled, e.Table())
		}
		for _, table := range holders {
			if !slices.Contains(ruled, table) {
				t.Errorf("%s holds a resident's id: add it to records or expired, and to the privacy notice", table)
			}
		}
	})
}

func holdsResident(column string) bool {
	return residentColumns.MatchString(column) && column != "from_residents" // an amount
}

// Of a pledge, only the line of text that came with an offer is erased.
func TestRecordsAreNeverErased(t *testing.T) {
	for _, e := range expired {
		if slices.Contains(records, e.Table()) && e.eraser != funds.EraseNote {
			t.Errorf("%s expires", e.Table())
		}
	}
	for _, e := range erasedOnClosure {
		if slices.Contains(records, e.Table()) && e.Erasure != funds.EraseNote {
			t.Errorf("%s goes with who leaves", e.Table())
		}
	}
}
