// Package backup backs up and restores the database, uploaded files and keys, and rotates the data encryption key.
package backup

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"time"

	"filippo.io/age"

	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/internal/vault"
)

const (
	format       = "gongdi-backup/1" // a self-contained backup
	pooledFormat = "gongdi-backup/2" // a backup whose uploads are stored in the shared pool
)

// Start is the header at the start of a backup: its format, time and schema version.
type Start struct {
	Format  string    `json:"format"`
	At      time.Time `json:"at"` // the backup contains every write acknowledged before this time
	Version int64     `json:"schema"`
}

// opening is a backup's first archive entry. The settings are part of it, not an entry of their own, because older
// releases reject unknown entries and must be able to restore a pre-upgrade backup.
type opening struct {
	Start
	Settings map[string]string `json:"settings,omitempty"`
}

// Table holds a backed-up table's row count and an order-independent digest of its rows.
type Table struct {
	Rows   int64  `json:"rows"`
	Digest string `json:"sha256"`
}

// Summary is the last entry of a backup. It describes the contents and shows that the backup is complete.
type Summary struct {
	Start
	Tables  map[string]Table `json:"tables"`
	Files   int              `json:"files"`
	Missing []string         `json:"missing_files,omitempty"` // uploads listed in the database but missing from the folder
	Damaged []string         `json:"damaged_files,omitempty"` // uploads present in the folder but unreadable
	Homes   int              `json:"homes,omitempty"`         // number of homes that are not retired
}

// Source holds the database, uploads, key file and settings to back up.
type Source struct {
	DB      *store.DB
	Files   files.Storage
	KeyFile string // path of the data key file, without which encrypted data is unreadable
	Now     func() time.Time
	// Settings are the values from the environment and the settings file, including secrets.
	Settings map[string]string
}

// WorkFactor is the base-2 logarithm of the scrypt cost that slows down guessing a passphrase. The default takes about
// a second.
var WorkFactor = 18

func write(ctx context.Context, from Source, lock Encryption, pool *poolWriter, to io.Writer) (Summary, error) {
	start := Start{Format: format}
	if pool != nil {
		start.Format = pooledFormat
		lock.recipients = append([]age.Recipient{headerNote{Type: poolStanza}}, lock.recipients...)
	}
	sealed, err := age.Encrypt(to, lock.recipients...)
	if err != nil {
		return Summary{}, fmt.Errorf("seal the backup: %w", err)
	}
	zipped := gzip.NewWriter(sealed)
	b := &bundle{tar: tar.NewWriter(zipped), pool: pool, sum: Summary{Start: start, Tables: map[string]Table{}}}
	if err := b.writeBundle(ctx, from); err != nil {
		return Summary{}, err
	}
	return b.sum, errors.Join(b.tar.Close(), zipped.Close(), sealed.Close())
}

type bundle struct {
	tar     *tar.Writer
	sum     Summary
	uploads []string
	pool    *poolWriter // nil for a self-contained backup
}

func (b *bundle) addFile(name string, content []byte) error {
	err := b.tar.WriteHeader(&tar.Header{Name: name, Mode: 0o600, Size: int64(len(content)), ModTime: b.sum.At,
		Format: tar.FormatPAX})
	if err == nil {
		_, err = b.tar.Write(content)
	}
	if err != nil {
		return fmt.Errorf("add %s to the backup: %w", name, err)
	}
	return nil
}

func (b *bundle) addJSON(name string, value any) error {
	text, err := json.Marshal(value)
	if err != nil {
		return fmt.Errorf("write %s: %w", name, err)
	}
	return b.addFile(name, text)
}

const (
	startName   = "start.json"
	keyName     = "data.key"
	poolName    = "pool.json"
	summaryName = "summary.json"
	tablePrefix = "tables/"
	filePrefix  = "files/"
)

func (b *bundle) writeBundle(ctx context.Context, from Source) error {
	keys, err := os.ReadFile(from.KeyFile)
	if err != nil {
		return fmt.Errorf("read the data key file: %w", err)
	}
	if err := store.TakeSnapshot(ctx, from.DB, from.Now,
		func(s *store.Snapshot) error { return b.addDatabase(ctx, s, keys, from.Settings) }); err != nil {
		return err
	}
	if err := b.addUploads(ctx, from); err != nil {
		return err
	}
	if err := b.addChangedKeys(from.KeyFile, keys); err != nil {
		return err
	}
	if b.pool != nil {
		if err := b.addJSON(poolName, b.pool.poolEntry); err != nil {
			return err
		}
	}
	return b.addJSON(summaryName, b.sum)
}

func (b *bundle) addDatabase(ctx context.Context, s *store.Snapshot, keys []byte, given map[string]string) error {
	b.sum.At, b.sum.Version = s.At.UTC().Truncate(time.Millisecond), s.Version
	if err := errors.Join(b.addJSON(startName, opening{b.sum.Start, given}), b.addFile(keyName, keys)); err != nil {
		return err
	}
	tables, err := s.Tables(ctx)
	if err != nil {
		return err
	}
	for _, table := range tables {
		if err := b.addTable(ctx, s, table); err != nil {
			return err
		}
	}
	return nil
}

// addChangedKeys handles a change of the encryption keys while a backup is being written. It then adds a key file with
// both the old and the new keys, so that all data in the backup can be decrypted.
func (b *bundle) addChangedKeys(path string, before []byte) error {
	now, err := os.ReadFile(path)
	if err != nil {
		return fmt.Errorf("read the data key file: %w", err)
	}
	if bytes.Equal(now, before) {
		return nil
	}
	return b.addFile(keyName, vault.MergeKeys(before, now))
}

// chunk is the approximate size in bytes of one archive entry of table rows.
const chunk = 4 << 20

func (b *bundle) addTable(ctx context.Context, s *store.Snapshot, table string) error {
	var lines bytes.Buffer
	var columns []string
	part, sum := 0, &rowsDigest{}
	flush := func() error {
		part++
		err := b.addFile(fmt.Sprintf("%s%s/%06d.jsonl", tablePrefix, table, part), lines.Bytes())
		lines.Reset()
		return err
	}
	begin := func(names []string) error {
		columns = names
		return writeLine(&lines, columns)
	}
	err := s.Rows(ctx, table, begin, func(row []any) error {
		if table == "files" {
			b.uploads = append(b.uploads, row[slices.Index(columns, "id")].(string))
		}
		if table == "properties" {
			if i := slices.Index(columns, "retired_at"); i < 0 || row[i] == nil {
				b.sum.Homes++
			}
		}
		if lines.Len() == 0 {
			if err := writeLine(&lines, columns); err != nil {
				return err
			}
		}
		before := lines.Len()
		if err := writeLine(&lines, plainRow(row)); err != nil {
			return err
		}
		sum.addLine(lines.Bytes()[before:])
		if lines.Len() < chunk {
			return nil
		}
		return flush()
	})
	if err == nil && lines.Len() > 0 {
		err = flush()
	}
	b.sum.Tables[table] = sum.toTable()
	return err
}

func writeLine(to *bytes.Buffer, value any) error {
	encoder := json.NewEncoder(to)
	encoder.SetEscapeHTML(false)
	return encoder.Encode(value)
}

// instantValue wraps a timestamp in a backed-up row, to distinguish it from a string.
type instantValue struct {
	At time.Time `json:"at"`
}

func plainRow(row []any) []any {
	out := make([]any, len(row))
	for i, v := range row {
		if at, ok := v.(time.Time); ok {
			v = instantValue{at.Truncate(time.Millisecond)}
		}
		out[i] = v
	}
	return out
}

// rowsDigest computes a digest of rows that is independent of their order, which differs between database engines.
type rowsDigest struct {
	rows int64
	all  [sha256.Size]byte
}

func (t *rowsDigest) addLine(line []byte) {
	t.rows++
	for i, b := range sha256.Sum256(line) {
		t.all[i] ^= b
	}
}

func (t *rowsDigest) toTable() Table {
	return Table{Rows: t.rows, Digest: hex.EncodeToString(t.all[:])}
}
