package store

import (
	"context"
	"database/sql/driver"
	"errors"
	"fmt"
	"io"
	"sync/atomic"

	mysqldriver "github.com/go-sql-driver/mysql"
	sqlite "modernc.org/sqlite"
)

// errTxEnded is returned for a statement or commit that was not sent because an earlier error had ended the
// transaction. That earlier error is returned with it, and determines whether the transaction is retried.
var errTxEnded = errors.New("not sent, because the transaction has ended")

// txGuard is the state of one connection's transaction. A database that rolls a transaction back on
// its own returns to autocommit, where each later statement would commit alone; the guard refuses those.
// It needs no lock: database/sql serializes the calls to a connection, its statements and its rows.
type txGuard struct {
	inTx       bool
	pipelined  bool  // the transaction is pipelined: any error ends it, because the rest of the packet is dropped
	rolledBack bool  // SQLite has reported a rollback
	ended      error // the error that later statements return until the rollback
}

// noteError marks the transaction as ended if err may have rolled it back. It returns err unchanged.
func (g *txGuard) noteError(err error) error {
	//nolint:errorlint // database/sql compares these two signals by identity
	if err == nil || err == io.EOF || err == driver.ErrSkip || !g.inTx || g.ended != nil {
		return err
	}
	if g.pipelined || g.rolledBack || mayEndTransaction(err) {
		g.ended = fmt.Errorf("%w: %w", errTxEnded, err)
	}
	return err
}

// MySQL error numbers that mean that a statement's data is invalid, although their SQLSTATE does not say so.
const (
	mysqlNoDefault     = 1364
	mysqlWrongValue    = 1366
	mysqlCheckViolated = 3819
)

// mayEndTransaction reports whether err may have made the server roll back the whole transaction, not only the
// statement. An error packet does not say which, and for a lock timeout it depends on the server's settings. So it
// returns true for every server error that is not known to affect only the statement.
func mayEndTransaction(err error) bool {
	e, refused := errors.AsType[*mysqldriver.MySQLError](err)
	if !refused {
		return errors.Is(err, mysqldriver.ErrInvalidConn) || errors.Is(err, driver.ErrBadConn)
	}
	switch string(e.SQLState[:2]) {
	case "01", "21", "22", "23", "42", "45": // truncation, cardinality, data, constraint, syntax or access, SIGNAL
		return false
	}
	return e.Number != mysqlNoDefault && e.Number != mysqlWrongValue && e.Number != mysqlCheckViolated
}

// guardedConnector puts a txGuard on every connection, and counts the statements that they send.
type guardedConnector struct {
	driver.Connector
	sent *atomic.Int64
}

func (c guardedConnector) Connect(ctx context.Context) (driver.Conn, error) {
	conn, err := c.Connector.Connect(ctx)
	if err != nil {
		return nil, err
	}
	guarded := &guardedConn{driverConn: conn.(driverConn), sent: c.sent}
	guarded.checker, _ = conn.(driver.NamedValueChecker)
	if hooks, ok := conn.(sqlite.HookRegisterer); ok {
		hooks.RegisterRollbackHook(func() { guarded.rolledBack = true }) // not called for ROLLBACK TO
		guarded.driverConn = newCachingConn(guarded.driverConn)
	}
	return guarded, nil
}
