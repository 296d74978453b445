package funds

import (
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"

	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
	"gongdi/model"
	"gongdi/model/quantity"
)

// TestOnAClusterALedgerIsNotOverspent has an expense for all that is there entered and checked on
// each node at once: one of them is booked.
func TestOnAClusterALedgerIsNotOverspent(t *testing.T) {
	nodes := dbtest.Cluster(t)
	first := serviceOn(t, nodes[0])
	clerk := model.Caller{Kind: model.StaffSession, ID: store.NewID(), Role: model.RoleStreet, AreaCode: "520523001"}
	colleague := clerk
	colleague.ID = store.NewID()
	for round := range 100 {
		of := model.Purpose{Type: model.ForEstate, ID: store.NewID()}
		var h households
		h.booked(first, of, h.pledge(first, of, model.PledgeMade, 1000), model.Receipt, "", 1000)
		h.keep(t, nodes[0])
		var spent sync.WaitGroup
		var booked atomic.Int64
		for i, db := range nodes {
			s := *first
			s.DB = db
			spent.Go(func() {
				v, err := s.Spend(t.Context(), clerk, &Purpose{Purpose: of, EstateID: of.ID, AreaCode: "520523001"}, Entry{
					Source: model.Cash, Amount: 1000, OnDate: quantity.DateOf(s.Now()), Reference: fmt.Sprint(i)})
				if err == nil {
					_, err = s.Check(t.Context(), colleague, v)
				}
				switch {
				case err == nil:
					booked.Add(1)
				case !errors.Is(err, ErrAboveAssets):
					t.Error(err)
				}
			})
		}
		spent.Wait()
		o, err := first.OverviewOf(t.Context(), of)
		if err != nil {
			t.Fatal(err)
		}
		if n := booked.Load(); n != 1 || o.Sources[0].Balance() != 0 {
			t.Errorf("round %d: %d of 3 are booked, %+v", round, n, o.Sources)
		}
	}
}
