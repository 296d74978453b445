package dbtest

import (
	"database/sql"
	"errors"
	"testing"

	"gongdi/internal/store"
)

// CountRowsRead returns how many rows and index entries MariaDB reads for the connections of db while work runs. It
// adds up their session counters, so the server's other clients do not count. It skips the test on Oracle MySQL.
func CountRowsRead(t testing.TB, db *store.DB, work func()) int64 {
	t.Helper()
	before := sumRowsRead(t, db)
	work()
	return sumRowsRead(t, db) - before
}

func sumRowsRead(t testing.TB, db *store.DB) (sum int64) {
	t.Helper()
	must := func(err error) {
		if err != nil {
			t.Fatal(err)
		}
	}
	pool, err := db.Read(t.Context()).DB()
	must(err)
	for range pool.Stats().OpenConnections {
		conn, err := pool.Conn(t.Context())
		must(err)
		defer conn.Close() // held until the end, so that the pool returns each connection once
		var name string
		var rows int64
		err = conn.QueryRowContext(t.Context(), "SHOW SESSION STATUS LIKE 'Rows_read'").Scan(&name, &rows)
		if errors.Is(err, sql.ErrNoRows) {
			t.Skip("only MariaDB counts the rows that a session reads")
		}
		must(err)
		sum += rows
	}
	return sum
}
