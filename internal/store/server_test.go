package store_test

import (
	"errors"
	"strings"
	"testing"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
	"gongdi/model"
)

func TestAServerThatRefusesAProbeIsNotSupported(t *testing.T) {
	dbtest.Each(t, func(t *testing.T, db *store.DB) {
		if err := db.CheckServer(t.Context()); err != nil {
			t.Fatal(err)
		}
		store.NeedFeature(t, "time travel", "SELECT 1 FROM DUAL FOR YESTERDAY")
		err := db.CheckServer(t.Context())
		if strings.HasSuffix(t.Name(), "mysql") != errors.Is(err, store.ErrUnsupportedServer) ||
			err != nil && !strings.Contains(err.Error(), "lacks time travel") {
			t.Errorf("%v", err)
		}
	})
}

func TestUntestedServersAreKnownByTheirVersion(t *testing.T) {
	for version, want := range map[string]bool{
		"8.0.36": true, "9.6.0": true, "10.11.19-MariaDB-0+deb12u1": true, "10.6.0-MariaDB": true,
		"5.7.44-log": false, "10.5.27-MariaDB": false, "8.0.11-TiDB-v8.5.0": false, "5.7.25-OceanBase_CE-v4.2": false,
	} {
		if store.IsTestedServer(version) != want {
			t.Errorf("%s: tested is not %v", version, want)
		}
	}
}

func TestADuplicateInsertIsNotNewAndTheTransactionGoesOn(t *testing.T) {
	dbtest.Each(t, func(t *testing.T, db *store.DB) {
		err := store.Tx(t.Context(), db, func(tx *gorm.DB) error {
			for i, key := range []string{"a", "a", "b"} {
				isNew, err := store.InsertNew(tx, &model.PlatformEvent{EventKey: key, At: tx.NowFunc()})
				if err != nil || isNew != (i != 1) {
					t.Errorf("insert %d: new %v, %v", i, isNew, err)
				}
			}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	})
}

func TestReadersSortWithoutATemporaryFolder(t *testing.T) {
	const memory = 2
	var place int
	err := dbtest.SQLite(t).Read(t.Context()).Raw("PRAGMA temp_store").Row().Scan(&place)
	if err != nil || place != memory {
		t.Errorf("temp_store is %d: %v", place, err)
	}
}
