package store

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

type cacheFixture struct {
	*testing.T
	pool  *sql.DB
	conn  *sql.Conn
	cache *cachingConn
	path  string
}

func openCache(t *testing.T) *cacheFixture {
	f := &cacheFixture{T: t, path: filepath.Join(t.TempDir(), "cache.db")}
	db, err := sqlitePool(t.Context(), f.path, 2, new(atomic.Int64), url.Values{})
	f.check(err)
	f.pool, err = db.DB()
	f.check(err)
	f.conn, err = f.pool.Conn(t.Context())
	f.check(err)
	f.check(f.conn.Raw(func(c any) error {
		f.cache = c.(*guardedConn).driverConn.(*cachingConn)
		return nil
	}))
	t.Cleanup(func() {
		f.check(errors.Join(f.conn.Close(), f.pool.Close()))
		if _, err := os.Stat(f.path + "-wal"); !errors.Is(err, os.ErrNotExist) {
			t.Errorf("the database is still open: its log is there (%v)", err)
		}
	})
	f.changeElsewhere("CREATE TABLE t (a INTEGER PRIMARY KEY); INSERT INTO t VALUES (1), (2), (3)")
	return f
}

func (f *cacheFixture) check(err error) {
	f.Helper()
	if err != nil {
		f.Fatal(err)
	}
}

func (f *cacheFixture) changeElsewhere(script string) {
	f.Helper()
	_, err := f.pool.Exec(script)
	f.check(err)
}

func (f *cacheFixture) wantNumber(want int, query string, args ...any) {
	f.Helper()
	var got int
	f.check(f.conn.QueryRowContext(f.Context(), query, args...).Scan(&got))
	if got != want {
		f.Errorf("%s gives %d, want %d", query, got, want)
	}
}

const numbersAbove = "SELECT * FROM t WHERE a > ? ORDER BY a"

func TestStatementCacheIsBoundedAndKeepsWhatIsUsed(t *testing.T) {
	f := openCache(t)
	f.wantNumber(1, numbersAbove, 0)
	first := f.cache.byText[numbersAbove].Value
	for _, padding := range []int{0, 2000} {
		for i := range 2 * maxStatements {
			f.wantNumber(i, fmt.Sprintf("SELECT %*d", padding, i))
			f.wantNumber(i%3+1, numbersAbove, i%3)
		}
		if n := len(f.cache.byText); n > maxStatements || (n-1)*padding > maxStatementBytes {
			t.Errorf("%d statements of %d bytes are kept", n, padding)
		}
	}
	if f.cache.byText[numbersAbove].Value != first {
		t.Error("a statement in constant use was prepared again")
	}
	long := "SELECT a FROM t WHERE a IN (?" + strings.Repeat(",?", maxCachedArgs) + ")"
	f.wantNumber(2, long, slices.Repeat([]any{2}, maxCachedArgs+1)...)
	if f.cache.byText[long] != nil {
		t.Error("a long list is kept")
	}
}

func TestCachedStatementRunsInsideItsOwnRows(t *testing.T) {
	f := openCache(t)
	f.wantNumber(1, numbersAbove, 0)
	rows, err := f.conn.QueryContext(t.Context(), numbersAbove, 0)
	f.check(err)
	defer rows.Close()
	var got []int
	for rows.Next() {
		var a int
		f.check(rows.Scan(&a))
		got = append(got, a)
		f.check(f.cache.evict(0))
		f.wantNumber(3, numbersAbove, 2)
	}
	f.check(rows.Err())
	if !slices.Equal(got, []int{1, 2, 3}) {
		t.Errorf("rows %v", got)
	}
}

func TestCachedStatementSeesNewRowsAndANewSchema(t *testing.T) {
	f := openCache(t)
	f.wantNumber(1, numbersAbove, 0)
	f.changeElsewhere("DELETE FROM t WHERE a = 1")
	f.wantNumber(2, numbersAbove, 0)
	f.changeElsewhere("DROP TABLE t; CREATE TABLE t (b, a); INSERT INTO t VALUES (7, 8)")
	var a, b int
	f.check(f.conn.QueryRowContext(t.Context(), numbersAbove, 0).Scan(&b, &a))
	if b != 7 || a != 8 {
		t.Errorf("row %d, %d", b, a)
	}
}

func TestCachedStatementRunsAgainAfterAFailure(t *testing.T) {
	f := openCache(t)
	for i, a := range []int{4, 4, 5} {
		if _, err := f.conn.ExecContext(t.Context(), "INSERT INTO t VALUES (?)", a); (err != nil) != (i == 1) {
			t.Errorf("insert %d: %v", i, err)
		}
	}
	f.wantNumber(15, "SELECT SUM(a) FROM t")

	const count = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ?) SELECT MAX(i) FROM n"
	f.wantNumber(5, count, 5)
	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Millisecond)
	defer cancel()
	if err := f.conn.QueryRowContext(ctx, count, 100_000_000).Scan(new(int)); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("an interrupted count: %v", err)
	}
	f.wantNumber(6, count, 6)
}
