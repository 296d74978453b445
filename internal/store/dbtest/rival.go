package dbtest

import (
	"database/sql"
	"testing"

	"gorm.io/gorm"

	"gongdi/internal/store"
)

// BeginRival opens a transaction on a server that holds the locks of one statement. It wins a
// deadlock, because InnoDB rolls back the transaction that has written less.
func BeginRival(t testing.TB, db *store.DB, statement string, args ...any) *gorm.DB {
	t.Helper()
	rival := db.Read(t.Context()).Begin(&sql.TxOptions{Isolation: sql.LevelRepeatableRead}) // it can lock gaps
	t.Cleanup(func() { rival.Rollback() })
	if err := rival.Exec(statement, args...).Error; err != nil {
		t.Fatal(err)
	}
	weight := make([][]any, 100)
	for i := range weight {
		weight[i] = []any{store.NewID(), "rival", "2026-09-18"}
	}
	if err := store.InsertRows(rival, "failures (id, subject, at)", weight); err != nil {
		t.Fatal(err)
	}
	return rival
}
