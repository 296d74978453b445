// Package backup guards what the office has: it backs everything up and
// restores it, and changes the key that it is sealed with.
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
	format       = "gongdi-backup/1" // self-contained
	pooledFormat = "gongdi-backup/2" // its uploads are in the pool
)

// Start is the first thing in a backup.
type Start struct {
	Format  string    `json:"format"`
	At      time.Time `json:"at"` // all that was acknowledged before is in it
	Version int64     `json:"schema"`
}

// opening is the first entry. The settings are no entry of their own, which an earlier release would refuse
// in the backup that was made before an upgrade.
type opening struct {
	Start
	Settings map[string]string `json:"settings,omitempty"`
}

// Table says how many rows a table has, and a digest of them in any order.
type Table struct {
	Rows   int64  `json:"rows"`
	Digest string `json:"sha256"`
}

// Summary is the last thing in a backup, and says that it is whole.
type Summary struct {
	Start
	Tables  map[string]Table `json:"tables"`
	Files   int              `json:"files"`
	Missing []string         `json:"missing_files,omitempty"` // named in the database, not in the folder
	Damaged []string         `json:"damaged_files,omitempty"` // in the folder, and unreadable
	Homes   int              `json:"homes,omitempty"`         // that are not retired
}

// Source is what is backed up.
type Source struct {
	DB      *store.DB
	Files   files.Storage
	KeyFile string // without its keys nothing that is sealed could be read again
	Now     func() time.Time
	// Settings are those of the environment and the settings' file, with their secrets.
	Settings map[string]string
}

// WorkFactor makes guessing a passphrase slow: two to this power of rounds,
// about a second.
var WorkFactor = 18

// Create writes everything, sealed with a passphrase, while the office works
// on: the database as it stood at one instant, its files, and the data key.
func Create(ctx context.Context, from Source, passphrase string, to io.Writer) (Summary, error) {
	lock, err := PassphraseLock(passphrase)
	if err != nil {
		return Summary{}, err
	}
	return write(ctx, from, lock, nil, to)
}

func write(ctx context.Context, from Source, lock Lock, pool *poolWriter, to io.Writer) (Summary, error) {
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
	if err := b.lateKeys(from.KeyFile, keys); err != nil {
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

// lateKeys adds what the key file has become if keys changed meanwhile, so
// that no text in the backup lacks its key.
func (b *bundle) lateKeys(path string, before []byte) error {
	now, err := os.ReadFile(path)
	if err != nil {
		return fmt.Errorf("read the data key file: %w", err)
	}
	if bytes.Equal(now, before) {
		return nil
	}
	return b.addFile(keyName, vault.MergeKeys(before, now))
}

// chunk is how much of a table is one entry.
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

// instantValue is an instant as a row of a backup has it, to tell it from a text.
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

// rowsDigest digests rows whatever their order, which engines differ in.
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
