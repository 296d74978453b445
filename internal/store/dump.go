package store

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/pressly/goose/v3"

	"gongdi/internal/slicex"
	"gongdi/model/migration"
)

// Snapshot is a consistent read-only view of the database at one instant, to be read table by table.
type Snapshot struct {
	tx      *sql.Tx
	engine  engine
	At      time.Time // every write acknowledged before this time is included
	Version int64     // the schema version
}

// TakeSnapshot calls read with a consistent snapshot of the database. Other connections can go on writing meanwhile.
func TakeSnapshot(ctx context.Context, db *DB, now func() time.Time, read func(*Snapshot) error) error {
	pool, err := db.read.DB()
	if err != nil {
		return fmt.Errorf("database pool: %w", err)
	}
	s := &Snapshot{engine: db.engine, At: now()}
	if s.tx, err = pool.BeginTx(ctx, db.snapshotOptions()); err != nil {
		return fmt.Errorf("begin a snapshot: %w", err)
	}
	// The first query fixes the snapshot's instant for all later queries.
	err = s.tx.QueryRowContext(ctx, "SELECT MAX(version_id) FROM goose_db_version WHERE is_applied = ?",
		true).Scan(&s.Version)
	if err == nil {
		err = read(s)
	}
	return errors.Join(err, s.tx.Rollback())
}

const (
	tablesSQLite = "SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT LIKE 'sqlite_%' ORDER BY name"
	tablesMySQL  = "SELECT table_name FROM information_schema.tables WHERE table_schema = DATABASE() ORDER BY table_name"
)

// Tables returns the sorted names of the application's tables, without the migration tool's own.
func (s *Snapshot) Tables(ctx context.Context) ([]string, error) {
	return tablesIn(ctx, s.tx, s.engine)
}

type querier interface {
	QueryContext(ctx context.Context, query string, args ...any) (*sql.Rows, error)
}

func tablesIn(ctx context.Context, q querier, e engine) (names []string, err error) {
	query := tablesSQLite
	if e == engineMySQL {
		query = tablesMySQL
	}
	rows, err := q.QueryContext(ctx, query)
	if err != nil {
		return nil, fmt.Errorf("list tables: %w", err)
	}
	defer func() { err = errors.Join(err, rows.Close()) }()
	for rows.Next() {
		var name string
		if err := rows.Scan(&name); err != nil {
			return nil, fmt.Errorf("list tables: %w", err)
		}
		if !strings.HasPrefix(name, "goose_") {
			names = append(names, name)
		}
	}
	return names, rows.Err()
}

// Rows reads a whole table. It calls columns once with the sorted column names, and then row for each row. Values are
// int64, string, time.Time in UTC or nil, the same on every database engine.
func (s *Snapshot) Rows(ctx context.Context, table string, columns func([]string) error,
	row func([]any) error) (err error) {
	//nolint:gosec // the name is the schema's own, and quoted
	rows, err := s.tx.QueryContext(ctx, "SELECT * FROM "+quoteName(table))
	if err != nil {
		return fmt.Errorf("read table %s: %w", table, err)
	}
	defer func() { err = errors.Join(err, rows.Close()) }()
	names, err := sortedColumns(rows, table)
	if err != nil {
		return err
	}
	if err := columns(names); err != nil {
		return err
	}
	return eachRow(rows, names, row)
}

// eachRow calls row for each result row, with its values in the order of the given column names.
func eachRow(rows *sql.Rows, names []string, row func([]any) error) error {
	types, err := rows.ColumnTypes()
	if err != nil {
		return fmt.Errorf("read a table's types: %w", err)
	}
	values := make([]any, len(names))
	kinds := make([]string, len(names))
	pointers := make([]any, len(names))
	for i, column := range types {
		place := slices.Index(names, column.Name())
		kinds[place] = column.DatabaseTypeName()
		pointers[i] = &values[place]
	}
	for rows.Next() {
		if err := rows.Scan(pointers...); err != nil {
			return fmt.Errorf("read a row: %w", err)
		}
		for i, v := range values {
			if values[i], err = neutralValue(v, kinds[i]); err != nil {
				return err
			}
		}
		if err := row(values); err != nil {
			return err
		}
	}
	return rows.Err()
}

// neutralValue converts a scanned column value to a type that is the same on every database engine: nil, int64, string
// or time.Time in UTC.
func neutralValue(v any, kind string) (any, error) {
	switch x := v.(type) {
	case nil, int64, string:
		return x, nil
	case bool:
		if x {
			return int64(1), nil
		}
		return int64(0), nil
	case time.Time:
		return x.UTC(), nil
	case []byte:
		if strings.Contains(kind, "INT") {
			return strconv.ParseInt(string(x), 10, 64)
		}
		return string(x), nil
	}
	return nil, fmt.Errorf("a %s column holds a %T", kind, v)
}

func sortedColumns(rows *sql.Rows, table string) ([]string, error) {
	names, err := rows.Columns()
	if err != nil {
		return nil, fmt.Errorf("read the columns of %s: %w", table, err)
	}
	return slices.Sorted(slices.Values(names)), nil
}

func quoteName(name string) string { return "`" + strings.ReplaceAll(name, "`", "") + "`" }

func quoteNames(names []string) string {
	quotedNames := slicex.Map(names, quoteName)
	return strings.Join(quotedNames, ", ")
}

// ErrNotEmpty is returned when the target database of a restore already holds data.
var ErrNotEmpty = errors.New("the database is not empty: restore into a new one")

// Loader inserts the rows of a restore into an empty database, in one transaction.
type Loader struct {
	tx      *sql.Tx
	columns map[string][]string // the sorted column names of each table
}

// Load restores a database: it creates the schema at the given version, calls fill to insert the rows, and then
// migrates to the latest version. It returns ErrNotEmpty if the database already holds data.
func Load(ctx context.Context, db *DB, version int64, fill func(*Loader) error) error {
	release, err := db.lockMigrationFile(ctx)
	if err != nil {
		return err
	}
	defer release()
	provider, err := db.newMigrations()
	if err != nil {
		return err
	}
	if _, err := provider.UpTo(ctx, version); err != nil && !errors.Is(err, goose.ErrNoNextVersion) {
		return fmt.Errorf("make the schema of the backup: %w", err)
	}
	if err := loadDatabase(ctx, db, version, fill); err != nil {
		return err
	}
	return db.migrateUp(ctx)
}

func loadDatabase(ctx context.Context, db *DB, version int64, fill func(*Loader) error) (err error) {
	pool, err := db.write.DB()
	if err != nil {
		return fmt.Errorf("database pool: %w", err)
	}
	if _, err := pool.ExecContext(ctx, createRestore); err != nil {
		return fmt.Errorf("create table %s: %w", restoreTable, err)
	}
	l := &Loader{columns: map[string][]string{}}
	if l.tx, err = pool.BeginTx(ctx, nil); err != nil {
		return fmt.Errorf("begin to restore: %w", err)
	}
	defer func() {
		if err != nil {
			err = errors.Join(err, l.tx.Rollback())
		}
	}()
	tables, err := tablesIn(ctx, l.tx, db.engine)
	if err != nil {
		return err
	}
	seeds, err := migration.Seeds(version)
	if err != nil {
		return err
	}
	for _, table := range tables {
		if _, seeded := seeds[table]; seeded {
			//nolint:gosec // a table of this program
			if _, err := l.tx.ExecContext(ctx, "DELETE FROM "+quoteName(table)); err != nil {
				return fmt.Errorf("clear table %s: %w", table, err)
			}
		}
		if err := l.inspectTable(ctx, table); err != nil {
			return err
		}
	}
	if err := fill(l); err != nil {
		return err
	}
	return l.tx.Commit()
}

// inspectTable records a table's column names. It returns ErrNotEmpty if the table has a row.
func (l *Loader) inspectTable(ctx context.Context, table string) (err error) {
	//nolint:gosec // the name is the schema's own, and quoted
	rows, err := l.tx.QueryContext(ctx, "SELECT * FROM "+quoteName(table)+" LIMIT 1")
	if err != nil {
		return fmt.Errorf("look into table %s: %w", table, err)
	}
	defer func() { err = errors.Join(err, rows.Close()) }()
	if l.columns[table], err = sortedColumns(rows, table); err != nil {
		return err
	}
	if rows.Next() {
		return ErrNotEmpty
	}
	return rows.Err()
}

// HasTable reports whether the database that is being restored into has the named table. During the restore, that
// database usually has the backup's schema version, so it may lack newer tables.
func (l *Loader) HasTable(table string) bool { return l.columns[table] != nil }

// mostPlaceholders is the maximum number of placeholders in one statement. It is below every database engine's limit.
const mostPlaceholders = 20_000

// Insert inserts rows into a table. It returns an error if the table or its columns do not match the schema.
func (l *Loader) Insert(ctx context.Context, table string, columns []string, rows [][]any) error {
	known, exists := l.columns[table]
	if !exists {
		return fmt.Errorf("the schema has no table %q", table)
	}
	if !slices.Equal(known, columns) {
		return fmt.Errorf("table %s has other columns than the backup", table)
	}
	line := listPlaceholders(len(columns))
	for some := range slices.Chunk(rows, max(1, mostPlaceholders/len(columns))) {
		values := make([]any, 0, len(some)*len(columns))
		for _, row := range some {
			if len(row) != len(columns) {
				return fmt.Errorf("a row of %s has %d values for %d columns", table, len(row), len(columns))
			}
			values = append(values, row...)
		}
		//nolint:gosec // the names are the schema's own, and quoted
		statement := "INSERT INTO " + quoteName(table) + " (" + quoteNames(columns) + ") VALUES " +
			strings.TrimSuffix(strings.Repeat(line+",", len(some)), ",")
		if _, err := l.tx.ExecContext(ctx, statement, values...); err != nil {
			return fmt.Errorf("restore rows of %s: %w", table, err)
		}
	}
	return nil
}
