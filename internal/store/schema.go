package store

import (
	"context"
	"database/sql"
	"errors"
	"fmt"

	"gorm.io/gorm"

	"gongdi/model/migration"
)

// Errors for a database whose schema is older or newer than this program's.
var (
	ErrSchemaOlder = errors.New("the database's schema is older than this program: run gongdi migrate")
	ErrSchemaNewer = errors.New("the database's schema is newer than this program: install the version that migrated it")
)

// Schema holds the database's schema version and the newest one that this program knows.
type Schema struct {
	Version int64 // the database's schema version; 0 if it was never migrated
	Known   int64 // the newest schema version that this program knows
	// Compatible is true if the database's schema is newer than this program's, but declares that this program can still
	// work with it.
	Compatible bool
}

// CheckServable returns nil if the database's schema version is the program's own, or a newer one that is declared
// compatible. Otherwise it returns ErrSchemaOlder or ErrSchemaNewer.
func (s Schema) CheckServable() error {
	switch {
	case s.Version < s.Known:
		return ErrSchemaOlder
	case s.Compatible:
		return nil
	}
	return s.CheckKnown()
}

// CheckKnown returns ErrSchemaNewer if the database's schema is newer than this program's, even if it is declared
// compatible.
func (s Schema) CheckKnown() error {
	if s.Version > s.Known {
		return fmt.Errorf("%w (schema %d, this program knows %d)", ErrSchemaNewer, s.Version, s.Known)
	}
	return nil
}

// SQL for the table that records which older releases can run on a schema version: those that know at least the schema
// version in oldest_program. Like goose's own table, it is migration bookkeeping and is not included in backups.
const (
	compatibilityTable  = "goose_compatibility"
	createCompatibility = "CREATE TABLE IF NOT EXISTS " + compatibilityTable +
		" (version BIGINT NOT NULL PRIMARY KEY, oldest_program BIGINT NOT NULL)"
	oldestProgram = "SELECT oldest_program FROM " + compatibilityTable + " WHERE version >= ? ORDER BY version LIMIT 1"
)

// ReadSchema reads the version of a database's schema.
func ReadSchema(ctx context.Context, db *DB) (s Schema, err error) {
	if s.Known, err = LatestSchemaVersion(); err != nil {
		return s, err
	}
	if migrated, err := db.HasTable(ctx, "goose_db_version"); err != nil || !migrated {
		return s, err
	}
	var version sql.NullInt64
	err = db.Read(ctx).Raw("SELECT MAX(version_id) FROM goose_db_version WHERE is_applied = ?", true).Row().Scan(&version)
	if err != nil {
		return s, fmt.Errorf("read the schema's version: %w", err)
	}
	if s.Version = version.Int64; s.Version <= s.Known {
		return s, nil
	}
	if declared, err := db.HasTable(ctx, compatibilityTable); err != nil || !declared {
		return s, err
	}
	var oldest []int64
	if err := db.Read(ctx).Raw(oldestProgram, s.Version).Scan(&oldest).Error; err != nil {
		return s, fmt.Errorf("read which programs may serve the schema: %w", err)
	}
	s.Compatible = len(oldest) == 1 && oldest[0] <= s.Known
	return s, nil
}

// IsSchemaServable reports whether this program can work with the database's schema version: it is the program's own,
// or a newer one that is declared compatible.
func IsSchemaServable(ctx context.Context, db *DB) (bool, error) {
	s, err := ReadSchema(ctx, db)
	return err == nil && s.CheckServable() == nil, err
}

// HasTable reports whether the database has a table, whatever its schema's version.
func (d *DB) HasTable(ctx context.Context, name string) (bool, error) {
	query := "SELECT COUNT(*) FROM sqlite_master WHERE type = 'table' AND name = ?"
	if d.engine == engineMySQL {
		query = "SELECT COUNT(*) FROM information_schema.tables WHERE table_schema = DATABASE() AND table_name = ?"
	}
	var n int
	if err := d.Read(ctx).Raw(query, name).Row().Scan(&n); err != nil {
		return false, fmt.Errorf("look for table %s: %w", name, err)
	}
	return n > 0, nil
}

// declareCompatibility records in the database which older releases can work with the given schema version (see
// migration.OldestProgram). It runs before the first migration step, so that running servers of a compatible release
// stay ready throughout.
func (d *DB) declareCompatibility(ctx context.Context, version int64) error {
	oldest, err := migration.OldestProgram()
	if err != nil {
		return err
	}
	if err := d.write.WithContext(ctx).Exec(createCompatibility).Error; err != nil {
		return fmt.Errorf("create table %s: %w", compatibilityTable, err)
	}
	err = ExecInTx(ctx, d, "declare which programs may serve the schema",
		"INSERT INTO "+compatibilityTable+" (version, oldest_program) VALUES (?, ?)", version, oldest)
	if errors.Is(err, gorm.ErrDuplicatedKey) {
		return nil
	}
	return err
}
