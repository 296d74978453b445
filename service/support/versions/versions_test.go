package versions_test

import (
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"
	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
	"gongdi/model"
	"gongdi/service/support/versions"
)

func TestOneOfSimultaneousSavesWins(t *testing.T) {
	dbtest.Each(t, func(t *testing.T, db *store.DB) { raceSaves(t, []*store.DB{db}) })
}

func TestOnAClusterOneOfSimultaneousSavesWins(t *testing.T) { raceSaves(t, dbtest.Cluster(t)) }

func raceSaves(t *testing.T, nodes []*store.DB) {
	t.Helper()
	for range 10 {
		scheme := &model.Scheme{ID: store.NewID(), Slot: store.NewID(), ScopeType: model.ScopeEstate,
			Stage: model.SchemeOpen, CreatedAt: time.Now(), UpdatedAt: time.Now()}
		if err := store.Tx(t.Context(), nodes[0], func(tx *gorm.DB) error { return tx.Create(scheme).Error }); err != nil {
			t.Fatal(err)
		}
		raceOn(t, nodes, versions.Record{Kind: versions.Scheme, ID: scheme.ID}, func(code string) any {
			return &model.SchemeLine{SchemeID: scheme.ID, Version: 1, Code: code, State: "planned"}
		})
		worker := store.NewID() // Her grid has no row to lock yet.
		raceOn(t, nodes, versions.Record{Kind: versions.Grid, ID: worker}, func(code string) any {
			return &model.StaffBuilding{StaffID: worker, BuildingID: code}
		})
	}
}

// raceOn has each writer add a row of its own, so that only the check makes them meet.
func raceOn(t *testing.T, nodes []*store.DB, record versions.Record, newRow func(code string) any) {
	t.Helper()
	seen, err := (&versions.Service{DB: nodes[0]}).Read(t.Context(), record)
	if err != nil {
		t.Fatal(err)
	}
	var writers errgroup.Group
	var refused atomic.Int32
	for i := range 6 {
		writers.Go(func() error {
			s := &versions.Service{DB: nodes[i%len(nodes)]}
			ctx := store.WithConditional(t.Context(), s.Expect(record, []string{seen}))
			err := store.Perform(ctx, s.DB, func(tx *gorm.DB) error { return tx.Create(newRow(fmt.Sprint(i))).Error })
			if errors.Is(err, versions.ErrChanged) {
				refused.Add(1)
				return nil
			}
			return err
		})
	}
	if err := writers.Wait(); err != nil || refused.Load() != 5 {
		t.Fatalf("%d of 6 were refused: %v", refused.Load(), err)
	}
}
