package dbtest

import (
	"testing"

	"gorm.io/gorm"

	"gongdi/internal/store"
)

// ExplainQuery returns the steps of SQLite's plan for a query. It triggers no GORM callback, so it may be called from
// within a callback.
func ExplainQuery(t testing.TB, db *gorm.DB, query string, args []any) (steps []*string) {
	t.Helper()
	err := store.RunQueries(db, store.Query{
		SQL: "EXPLAIN QUERY PLAN " + query, Args: args,
		NextRow: store.AppendTo(&steps, func(step *string) []any { return []any{new(int), new(int), new(int), step} }),
	})
	if err != nil {
		t.Fatal(err)
	}
	return steps
}
