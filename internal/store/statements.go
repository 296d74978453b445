package store

import (
	"container/list"
	"context"
	"database/sql/driver"
	"errors"
	"regexp"
)

// The limits of one connection's prepared statement cache. A statement's memory grows with its text.
const (
	maxStatements     = 256
	maxStatementBytes = 128 << 10
	// maxCachedArgs is the most arguments that a cached statement may have. A longer list or batch rarely recurs at the
	// same length, and would evict the statements that do recur.
	maxCachedArgs = 64
)

// reusable matches the statements that may be cached. It excludes schema changes, and pragmas, some of which take
// effect while they are parsed.
var reusable = regexp.MustCompile(`^\s*(SELECT|INSERT|UPDATE|DELETE|WITH)\b`)

// cachingConn caches the most recently used prepared statements of an SQLite connection, because parsing most
// statements costs more than running them. A schema change does no harm, because SQLite then prepares the statement
// again by itself. A statement is taken out of the cache while it runs, so that it is neither evicted nor started a
// second time.
type cachingConn struct {
	driverConn
	idle   list.List // of *cachedStmt, the last used first
	byText map[string]*list.Element
	bytes  int
}

type cachedStmt struct {
	driverStmt
	text string
}

func newCachingConn(conn driverConn) *cachingConn {
	return &cachingConn{driverConn: conn, byText: map[string]*list.Element{}}
}

func (c *cachingConn) isCacheable(query string, args []driver.NamedValue) bool {
	return c.byText[query] != nil ||
		len(args) <= maxCachedArgs && len(query) <= maxStatementBytes/8 && reusable.MatchString(query)
}

func (c *cachingConn) ExecContext(ctx context.Context, query string, args []driver.NamedValue) (driver.Result, error) {
	if !c.isCacheable(query, args) {
		return c.driverConn.ExecContext(ctx, query, args)
	}
	stmt, err := c.acquire(ctx, query)
	if err != nil {
		return nil, err
	}
	result, err := stmt.ExecContext(ctx, args)
	return result, c.release(stmt, err)
}

func (c *cachingConn) QueryContext(ctx context.Context, query string, args []driver.NamedValue) (driver.Rows, error) {
	if !c.isCacheable(query, args) {
		return c.driverConn.QueryContext(ctx, query, args)
	}
	stmt, err := c.acquire(ctx, query)
	if err != nil {
		return nil, err
	}
	rows, err := stmt.QueryContext(ctx, args)
	if err != nil {
		return nil, c.release(stmt, err)
	}
	return &cachedRows{rows.(driverRows), c, stmt}, nil
}

// Close closes the statements first: SQLite keeps the file open while one is left.
func (c *cachingConn) Close() error { return errors.Join(c.evict(0), c.driverConn.Close()) }

func (c *cachingConn) acquire(ctx context.Context, query string) (*cachedStmt, error) {
	if found := c.byText[query]; found != nil {
		return c.remove(found), nil
	}
	stmt, err := c.PrepareContext(ctx, query)
	if err != nil {
		return nil, err
	}
	return &cachedStmt{stmt.(driverStmt), query}, nil
}

// release returns a statement to the cache after it has run, and passes on the error of that run. A statement that
// failed is closed instead.
func (c *cachingConn) release(stmt *cachedStmt, failure error) error {
	if failure != nil || c.byText[stmt.text] != nil {
		if err := stmt.Close(); err != nil {
			return errors.Join(failure, err)
		}
		return failure
	}
	c.byText[stmt.text] = c.idle.PushFront(stmt)
	c.bytes += len(stmt.text)
	return c.evict(maxStatements)
}

func (c *cachingConn) evict(keep int) (err error) {
	for c.idle.Len() > keep || c.bytes > maxStatementBytes {
		err = errors.Join(err, c.remove(c.idle.Back()).Close())
	}
	return err
}

func (c *cachingConn) remove(element *list.Element) *cachedStmt {
	stmt := c.idle.Remove(element).(*cachedStmt)
	delete(c.byText, stmt.text)
	c.bytes -= len(stmt.text)
	return stmt
}

// cachedRows are query rows that return their prepared statement to the cache when they are closed. database/sql closes
// them only once.
type cachedRows struct {
	driverRows
	conn *cachingConn
	stmt *cachedStmt
}

func (r *cachedRows) Close() error { return r.conn.release(r.stmt, r.driverRows.Close()) }
