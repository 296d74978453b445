package store

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"strings"
	"time"

	mysqldriver "github.com/go-sql-driver/mysql"
	"github.com/pressly/goose/v3"
	"github.com/pressly/goose/v3/database"
	"github.com/pressly/goose/v3/lock"

	"gongdi/model/migration"
)

// Migrate brings the schema up to date. Several replicas may call it at once:
// one does the work and the others wait for it. It returns ErrSchemaNewer for a schema that it does not know.
func Migrate(ctx context.Context, db *DB) error {
	release, err := db.lockMigrationFile(ctx)
	if err != nil {
		return err
	}
	defer release()
	return db.migrateUp(ctx)
}

func (d *DB) migrateUp(ctx context.Context) error {
	schema, err := ReadSchema(ctx, d)
	if err != nil {
		return err
	}
	if schema.Version >= schema.Known {
		return schema.CheckKnown()
	}
	if err := d.declareCompatibility(ctx, schema.Known); err != nil {
		return err
	}
	provider, err := d.newMigrations()
	if err != nil {
		return err
	}
	if _, err := provider.Up(ctx); err != nil && !errors.Is(err, goose.ErrNoNextVersion) {
		return fmt.Errorf("migrate: %w", err)
	}
	return nil
}

// LatestSchemaVersion returns the latest schema version that this program knows.
func LatestSchemaVersion() (int64, error) {
	steps, err := migration.Steps()
	if err != nil {
		return 0, err
	}
	return steps[len(steps)-1].Version, nil
}

// lockMigrationFile takes a lock that keeps other processes from migrating the same SQLite file. The lock is on a file
// beside the database, and a crash releases it. On MySQL it does nothing.
func (d *DB) lockMigrationFile(ctx context.Context) (release func(), err error) {
	if d.engine != engineSQLite {
		return func() {}, nil
	}
	if err := restrictToOwner(d.path + ".migrate"); err != nil {
		return nil, err
	}
	beside, err := sql.Open("sqlite", sqliteURI(d.path+".migrate", "_txlock=exclusive&_pragma=busy_timeout(60000)"))
	if err != nil {
		return nil, fmt.Errorf("open the migration's lock: %w", err)
	}
	tx, err := beside.BeginTx(ctx, nil)
	if err != nil {
		return nil, errors.Join(fmt.Errorf("wait for the migration's lock: %w", err), beside.Close())
	}
	return func() {
		if err := errors.Join(tx.Rollback(), beside.Close()); err != nil {
			slog.WarnContext(ctx, "release the migration's lock", "error", err)
		}
	}, nil
}

func (d *DB) newMigrations() (*goose.Provider, error) {
	steps, err := migration.Steps()
	if err != nil {
		return nil, err
	}
	migrations := make([]*goose.Migration, 0, len(steps))
	for _, step := range steps {
		statement := d.localizeStatement(step.Statement)
		migrations = append(migrations, goose.NewGoMigration(step.Version, &goose.GoFunc{
			RunTx: func(ctx context.Context, tx *sql.Tx) error {
				_, err := tx.ExecContext(ctx, statement)
				return ignoreAlreadyApplied(err)
			},
		}, nil))
	}
	options := []goose.ProviderOption{goose.WithGoMigrations(migrations...), goose.WithDisableGlobalRegistry(true)}
	dialect := database.DialectSQLite3
	if d.engine == engineMySQL {
		dialect = database.DialectMySQL
		// Poll for the lock three times a second for five minutes, so that waiting replicas start promptly.
		locker, err := lock.NewMySQLTableLocker(lock.WithTableLockTimeout(333*time.Millisecond, 900))
		if err != nil {
			return nil, fmt.Errorf("lock the migration: %w", err)
		}
		options = append(options, goose.WithLocker(locker))
	}
	pool, err := d.write.DB()
	if err != nil {
		return nil, fmt.Errorf("database pool: %w", err)
	}
	provider, err := goose.NewProvider(dialect, pool, fs.FS(nil), options...)
	if err != nil {
		return nil, fmt.Errorf("read the migrations: %w", err)
	}
	return provider, nil
}

// MySQL error numbers that mean a migration statement has already been applied. That happens after an interrupted
// start, because MySQL commits DDL by itself.
const (
	tableExists    = 1050
	tableDropped   = 1051
	columnExists   = 1060
	indexExists    = 1061
	alreadyDropped = 1091
)

func ignoreAlreadyApplied(err error) error {
	if m, ok := errors.AsType[*mysqldriver.MySQLError](err); ok {
		switch m.Number {
		case tableExists, tableDropped, columnExists, indexExists, alreadyDropped:
			return nil
		}
	}
	return err
}

// localizeStatement adapts a migration statement to the database engine. For MySQL it adds a table's storage engine and
// character set. For SQLite it adds WITHOUT ROWID, adapts the time columns, drops an index by its name alone, and skips
// MODIFY COLUMN.
func (d *DB) localizeStatement(statement string) string {
	switch {
	case d.engine == engineSQLite && strings.HasPrefix(statement, "DROP INDEX"):
		name, _, _ := strings.Cut(statement, " ON ")
		return name
	case d.engine == engineSQLite && strings.Contains(statement, " MODIFY COLUMN "):
		return "SELECT 1" // it only widens a column, and SQLite enforces no lengths
	case d.engine == engineSQLite && strings.HasPrefix(statement, "CREATE TABLE"):
		return sqliteTimes(statement) + " WITHOUT ROWID"
	case d.engine == engineSQLite:
		return sqliteTimes(statement)
	case strings.HasPrefix(statement, "CREATE TABLE"):
		return statement + " ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin"
	}
	return statement
}

// sqliteTimes replaces the column type DATETIME(3) with DATETIME, the name by which SQLite's driver recognises a time.
func sqliteTimes(statement string) string {
	return strings.ReplaceAll(statement, "DATETIME(3)", "DATETIME")
}
