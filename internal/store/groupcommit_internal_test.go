package store

import (
	"path/filepath"
	"runtime"
	"sync"
	"testing"

	"gorm.io/gorm"
)

func TestAPanicUndoesOnlyItsOwnWriter(t *testing.T) {
	db, err := Open(t.Context(), "sqlite:"+filepath.Join(t.TempDir(), "test.db"))
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	var second sync.WaitGroup
	err = db.groupCommit.runShared(t.Context(), func(tx *gorm.DB) error {
		second.Go(func() {
			defer func() { _ = recover() }()
			_ = db.groupCommit.runShared(t.Context(), func(tx *gorm.DB) error {
				panic(tx.Exec("INSERT INTO writers VALUES ('second')").Error)
			})
		})
		for db.groupCommit.waiting.Load() == 0 {
			runtime.Gosched()
		}
		return tx.Exec("CREATE TABLE writers AS SELECT 'first' AS name").Error
	})
	second.Wait()
	if err != nil {
		t.Fatal(err)
	}
	var names []string
	err = db.Read(t.Context()).Raw("SELECT name FROM writers").Scan(&names).Error
	if err != nil || len(names) != 1 || names[0] != "first" {
		t.Errorf("stored %v: %v", names, err)
	}
}
