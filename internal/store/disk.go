package store

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"gongdi/internal/durable"
)

// Disk is a file system, with its sizes in bytes.
type Disk struct {
	Device      string // identifies the file system; equal for all paths on it
	Free, Total uint64
}

// IsNearlyFull reports whether more than 85% of the disk is used.
func (d Disk) IsNearlyFull() bool { return d.Free < d.Total/100*15 }

// FreeDiskSpace returns how many bytes can still be written to the disk that holds a path.
func FreeDiskSpace(path string) (uint64, error) {
	disk, err := ReadDisk(path)
	return disk.Free, err
}

// Path returns the file of a SQLite database, or "" for a database server.
func (d *DB) Path() string { return d.path }

// Size returns the approximate size of the database in bytes, including its indexes.
func (d *DB) Size(ctx context.Context) (size uint64, _ error) {
	query := "SELECT page_count * page_size FROM pragma_page_count(), pragma_page_size()"
	if d.engine == engineMySQL {
		query = `SELECT COALESCE(SUM(data_length + index_length), 0) FROM information_schema.tables
WHERE table_schema = DATABASE()`
	}
	if err := d.Read(ctx).Raw(query).Row().Scan(&size); err != nil {
		return 0, fmt.Errorf("measure the database: %w", err)
	}
	return size, nil
}

// CopyTo writes a consistent copy of a SQLite database, replacing the file at path only when it is whole.
func (d *DB) CopyTo(ctx context.Context, path string) error {
	draft, err := os.CreateTemp(filepath.Dir(path), ".gongdi-copy-")
	if err != nil {
		return fmt.Errorf("copy the database: %w", err)
	}
	defer os.Remove(draft.Name()) // already renamed if the copy succeeded
	durable.KeepOwner(draft)
	err = d.write.WithContext(ctx).Exec("VACUUM INTO ?", draft.Name()).Error
	if err = errors.Join(err, draft.Sync(), draft.Close()); err != nil {
		return fmt.Errorf("copy the database: %w", err)
	}
	return durable.Rename(draft.Name(), path)
}
