// Package store opens the database and runs transactions. It supports embedded SQLite and servers that speak the MySQL
// protocol. It hides their differences, such as how to connect, how to lock rows, how errors are reported and how to
// retry.
package store

import (
	"cmp"
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"fmt"
	"log/slog"
	"math"
	"net/url"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync/atomic"
	"time"

	mysqldriver "github.com/go-sql-driver/mysql"
	"gorm.io/driver/mysql"
	"gorm.io/gorm"
	"gorm.io/gorm/logger"
	sqlite "modernc.org/sqlite" // no cgo
	sqlite3 "modernc.org/sqlite/lib"

	"gongdi/internal/durable"
)

// ErrAddress is returned when GONGDI_DATABASE is not a valid SQLite or MySQL address.
var ErrAddress = errors.New("database address must be sqlite:PATH or mysql:DSN")

// DB is an open database. Writes go through Tx; reads outside a transaction go through Read and do not wait for a
// writer's locks.
type DB struct {
	write, read *gorm.DB
	engine      engine
	path        string       // the path of the SQLite file
	groupCommit *groupCommit // shares commits among SQLite's writers; nil for MySQL
	pipelines   *sql.DB      // the MySQL pool for batches; only its connections accept multi-statement packets
	noPipelines atomic.Bool  // the server does not support pipelines; see singleMariaDB
	shareIfFree string       // the SQL clause that SharedIfFree appends; see findShareIfFree
	options     Options      // the MySQL connection options, with the defaults filled in
	connector   *breaker     // the circuit breaker of the main MySQL pool
	health      writeHealth
	sent        *atomic.Int64
}

type engine string

const (
	engineSQLite engine = "sqlite"
	engineMySQL  engine = "mysql"
)

// maxConnections is the default size of a connection pool. It keeps a burst from opening a connection per request. A
// connection is not closed for being idle, because reconnecting under load costs more than keeping it.
const maxConnections = 32

// maxPipelines is the default size of the connection pool for batches (see Batcher). Normally two batches run at a
// time; the spare connections are for when some batches hang.
const maxPipelines = 8

// Open connects to "sqlite:PATH" or "mysql:DSN". It does not migrate.
func Open(ctx context.Context, address string) (*DB, error) { return OpenWith(ctx, address, Options{}) }

// OpenWith is Open with options.
func OpenWith(ctx context.Context, address string, options Options) (*DB, error) {
	kind, rest, _ := strings.Cut(address, ":")
	switch {
	case kind == string(engineSQLite) && rest != "":
		path := locateSQLite(rest)
		if path != rest {
			slog.WarnContext(ctx, "the database is not at its address, because of a #, ? or % in that; "+
				"name this path in GONGDI_DATABASE", "path", path)
		}
		db, err := openSQLite(ctx, path, "")
		if lacksRoomForIndex(err) {
			slog.WarnContext(ctx, "the disk has no room for the database's -shm file, so no other process can open the "+
				"database until this one ends", "error", err)
			return openSQLite(ctx, path, exclusiveVFS)
		}
		return db, err
	case kind == string(engineMySQL) && rest != "":
		return openMySQL(ctx, rest, options)
	}
	return nil, ErrAddress
}

// exclusiveVFS makes SQLite lock a database for one process, and keep the index of its write-ahead log in memory
// instead of in the -shm file. Even a reader needs that index.
const exclusiveVFS = "unix-excl"

// lacksRoomForIndex reports whether SQLite could not create its -shm file, as on a full disk.
func lacksRoomForIndex(err error) bool {
	var e *sqlite.Error
	if runtime.GOOS == "windows" || !errors.As(err, &e) {
		return false
	}
	return e.Code() == sqlite3.SQLITE_IOERR_SHMSIZE || e.Code() == sqlite3.SQLITE_IOERR_SHMOPEN
}

// openSQLite opens a SQLite file through the named VFS, or through the default one if vfs is empty.
func openSQLite(ctx context.Context, path, vfs string) (*DB, error) {
	if err := durable.MakeFolder(filepath.Dir(path)); err != nil {
		return nil, fmt.Errorf("make the database's folder: %w", err)
	}
	if err := restrictToOwner(path); err != nil {
		return nil, err
	}
	sent := new(atomic.Int64)
	// _txlock: a transaction takes the write lock at its start, not at its first write.
	//
	// cache_size: 32 MiB, because with the default of 2 MiB a large import writes its pages to the write-ahead log
	// several times.
	//
	// temp_store: otherwise savepoints and large sorts need a temporary folder, which a container may lack.
	write, err := sqlitePool(ctx, path, 1, sent, url.Values{"vfs": {vfs}, "_txlock": {"immediate"},
		"_pragma": {"synchronous(FULL)", "cache_size(-32768)", "temp_store(MEMORY)"}})
	if err != nil {
		return nil, err
	}
	read, err := sqlitePool(ctx, path, maxConnections, sent,
		url.Values{"vfs": {vfs}, "_pragma": {"query_only(1)", "temp_store(MEMORY)"}})
	if err != nil {
		return nil, errors.Join(err, closePool(write))
	}
	return &DB{write: write, read: read, engine: engineSQLite, path: path, sent: sent,
		groupCommit: &groupCommit{write: write}}, nil
}

// restrictToOwner creates the file if it is missing, and makes it accessible only to its owner. SQLite gives the files
// beside it the same mode.
func restrictToOwner(path string) error {
	file, err := os.OpenFile(path, os.O_CREATE|os.O_EXCL|os.O_RDWR, 0o600)
	if err == nil {
		durable.KeepOwner(file)
	} else {
		file, err = os.OpenFile(path, os.O_CREATE|os.O_RDWR, 0o600)
	}
	if err != nil {
		return fmt.Errorf("make the database's file: %w", fileFault(err))
	}
	info, err := file.Stat()
	if err == nil && info.Mode().Perm()&0o077 != 0 {
		err = file.Chmod(0o600)
	}
	if err = errors.Join(err, file.Close()); err != nil {
		return fmt.Errorf("keep the database's file private: %w", err)
	}
	return nil
}

func sqlitePool(ctx context.Context, path string, connections int, sent *atomic.Int64,
	query url.Values) (*gorm.DB, error) {
	query["_pragma"] = append([]string{"busy_timeout(10000)", "journal_mode(WAL)", "foreign_keys(1)"}, query["_pragma"]...)
	if query.Get("vfs") == "" { // The driver rejects an empty name.
		query.Del("vfs")
	}
	query.Set("_time_format", "sqlite")
	query.Set("_texttotime", "1")
	query.Set("_timezone", "UTC")
	connector, err := sqlite.NewConnector(sqliteURI(path, query.Encode()))
	if err != nil {
		return nil, fmt.Errorf("open sqlite: %w", err)
	}
	pool := sql.OpenDB(guardedConnector{connector, sent})
	pool.SetMaxOpenConns(connections)
	pool.SetMaxIdleConns(connections)
	return openPool(ctx, pool, sqliteDialect{pool: pool})
}

func openMySQL(ctx context.Context, dsn string, options Options) (*DB, error) {
	cfg, err := mysqldriver.ParseDSN(dsn)
	if err != nil {
		return nil, fmt.Errorf("%w: the DSN cannot be read", ErrAddress)
	}
	cfg.ParseTime, cfg.Loc = true, time.UTC
	cfg.InterpolateParams, cfg.ClientFoundRows = true, true
	cfg.Collation = "utf8mb4_bin"
	cfg.Logger = driverLog{}
	if options.CAFile != "" {
		if err := requireAuthority(cfg, options.CAFile); err != nil {
			return nil, err
		}
	}
	options.Connections = cmp.Or(options.Connections, maxConnections)
	options.BatchConnections = cmp.Or(options.BatchConnections, maxPipelines)
	connector, err := newBreaker(cfg.Clone())
	if err != nil {
		return nil, err
	}
	cfg.MultiStatements = true
	pipelined, err := newBreaker(cfg)
	if err != nil {
		return nil, err
	}
	sent := new(atomic.Int64)
	pool := mysqlPool(connector, options.Connections, sent)
	db, err := openPool(ctx, pool, mysql.New(mysql.Config{Conn: pool, SkipInitializeWithVersion: true}))
	if err != nil {
		return nil, err
	}
	return &DB{write: db, read: db, engine: engineMySQL, options: options, connector: connector, sent: sent,
		pipelines:   mysqlPool(singleMariaDB{pipelined}, options.BatchConnections, sent),
		shareIfFree: findShareIfFree(db.WithContext(ctx))}, nil
}

func mysqlPool(connector driver.Connector, connections int, sent *atomic.Int64) *sql.DB {
	pool := sql.OpenDB(guardedConnector{readCommitted{connector}, sent})
	pool.SetMaxOpenConns(connections)
	pool.SetMaxIdleConns(connections)
	pool.SetConnMaxLifetime(30 * time.Minute)
	return pool
}

// driverLog writes the MySQL driver's messages about its connections to the program's log.
type driverLog struct{}

// Print logs one driver message as a warning.
func (driverLog) Print(words ...any) { slog.Warn("database connection", "says", fmt.Sprint(words...)) }

// readCommitted is a connector that sets READ COMMITTED and other session settings on every MySQL connection. Without
// gap locks, two transactions that insert the same row do not deadlock. Setting it once per connection is cheaper than
// once per transaction.
type readCommitted struct{ driver.Connector }

func (c readCommitted) Connect(ctx context.Context) (driver.Conn, error) {
	conn, err := c.Connector.Connect(ctx)
	if err != nil {
		return nil, err
	}
	execer, ok := conn.(driver.ExecerContext)
	if !ok {
		return nil, errors.Join(errors.New("mysql connection cannot execute"), conn.Close())
	}
	for _, statement := range []string{
		"SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED",
		"SET SESSION time_zone = '+00:00', SESSION sql_mode = 'STRICT_ALL_TABLES,NO_ENGINE_SUBSTITUTION', " +
			"SESSION innodb_lock_wait_timeout = 5" + // seconds, because a user is waiting for the response
			// Only MariaDB reads these two settings. Without the first, it would list all verified bindings to find those of ten
			// homes. Without the second, after sorting an index of more than 1,024 bytes it would read each row that an OFFSET
			// skips.
			" /*M!100403 , SESSION optimizer_switch = 'rowid_filter=off', SESSION max_length_for_sort_data = 2048 */",
	} {
		if _, err := execer.ExecContext(ctx, statement, nil); err != nil {
			return nil, errors.Join(fmt.Errorf("prepare connection: %w", err), conn.Close())
		}
	}
	return conn, nil
}

func openPool(ctx context.Context, pool *sql.DB, dialect gorm.Dialector) (*gorm.DB, error) {
	db, err := gorm.Open(dialect, &gorm.Config{
		SkipDefaultTransaction: true,
		TranslateError:         true,
		DisableAutomaticPing:   true,
		NowFunc:                func() time.Time { return time.Now().UTC().Truncate(time.Millisecond) },
		Logger:                 logger.Discard, // an error is logged once, by the code that handles it
	})
	if err == nil {
		err = pingWithRetry(ctx, pool)
	}
	if err != nil {
		return nil, errors.Join(fmt.Errorf("reach the database: %w", err), pool.Close())
	}
	return db, nil
}

// pingWithRetry pings the database, and retries while another process is switching a new SQLite file to WAL mode. The
// busy timeout does not cover that switch.
func pingWithRetry(ctx context.Context, pool *sql.DB) error {
	for attempt := 0; ; attempt++ {
		err := pool.PingContext(ctx)
		if err == nil || !isRetryable(err) || attempt == attempts || backOff(ctx, attempt) != nil {
			return err
		}
	}
}

// Read returns a GORM handle for queries outside a transaction.
func (d *DB) Read(ctx context.Context) *gorm.DB { return d.read.WithContext(ctx) }

// ReadSnapshot calls read in a read-only transaction, so that all its queries see the same snapshot.
func (d *DB) ReadSnapshot(ctx context.Context, read func(db *gorm.DB) error) error {
	return d.Read(ctx).Transaction(read, d.snapshotOptions())
}

// snapshotOptions returns the options of a read-only transaction in which every query sees the same snapshot.
func (d *DB) snapshotOptions() *sql.TxOptions {
	options := &sql.TxOptions{ReadOnly: true}
	if d.engine == engineMySQL {
		options.Isolation = sql.LevelRepeatableRead
	}
	return options
}

// SetClock replaces the clock that GORM uses for timestamps that no service sets itself. Call it before the database is
// used.
func (d *DB) SetClock(now func() time.Time) {
	stamp := func() time.Time { return Millisecond(now()) }
	d.write.NowFunc = stamp
	d.read.NowFunc = stamp
}

// DisableSync lets SQLite write without waiting for the disk. A power cut may then corrupt the file, so it is only for
// a throwaway database such as the demo's.
func (d *DB) DisableSync(ctx context.Context) error {
	if d.engine != engineSQLite {
		return nil
	}
	if err := d.write.WithContext(ctx).Exec("PRAGMA synchronous = OFF").Error; err != nil {
		return fmt.Errorf("stop waiting for the disk: %w", err)
	}
	return nil
}

// ReleaseCache frees the pages that SQLite's writer keeps in memory.
func (d *DB) ReleaseCache(ctx context.Context) error {
	if d.engine != engineSQLite {
		return nil
	}
	if err := d.write.WithContext(ctx).Exec("PRAGMA shrink_memory").Error; err != nil {
		return fmt.Errorf("free the database's cache: %w", err)
	}
	return nil
}

// CountStatements returns how many SQL statements were sent since Open, including BEGIN and COMMIT but not those that
// set up a connection. Statements that are sent together in one packet count as one, and so does a prepared statement
// that runs for many rows.
func (d *DB) CountStatements() int64 { return d.sent.Load() }

// Free returns the free bytes on the disk of a SQLite database. For a MySQL server, whose disk is unknown here, it
// returns the largest uint64.
func (d *DB) Free() (uint64, error) {
	if d.engine != engineSQLite {
		return math.MaxUint64, nil
	}
	return FreeDiskSpace(filepath.Dir(d.path))
}

// Close ends all connections.
func (d *DB) Close() error {
	if d.engine == engineMySQL {
		return errors.Join(closePool(d.write), d.pipelines.Close())
	}
	return errors.Join(closePool(d.read), closePool(d.write))
}

func closePool(db *gorm.DB) error {
	pool, err := db.DB()
	if err != nil {
		return fmt.Errorf("database pool: %w", err)
	}
	return pool.Close()
}
