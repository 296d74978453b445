package backup

import (
	"crypto/rand"
	"io/fs"
	"maps"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/files"
	"gongdi/internal/files/filestest"
	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/support/settings"
)

const firstPassphrase = "a passphrase of tests"

// server is a backup service with a clock, and the uploads that it should hold.
type server struct {
	*Service
	t       testing.TB
	clock   time.Time
	uploads map[string]string
	held    map[string]map[string]string // the uploads at the time of each backup
}

func newServer(t testing.TB, db *store.DB, incremental bool) *server {
	s := &server{t: t, clock: time.Date(2027, 1, 4, 2, 0, 0, 0, quantity.Shanghai), uploads: map[string]string{},
		held: map[string]map[string]string{}}
	s.Service = newScheduled(t, db, &s.clock)
	if incremental {
		s.must(s.StartIncremental(t.Context()))
	}
	return s
}

func (s *server) must(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatalf("%s: %v", s.clock.Format(time.DateOnly), err)
	}
}

func (s *server) exec(statement string, args ...any) {
	s.t.Helper()
	s.must(store.Tx(s.t.Context(), s.DB, func(tx *gorm.DB) error { return tx.Exec(statement, args...).Error }))
}

func (s *server) set(values map[string]string) {
	s.must(store.Tx(s.t.Context(), s.DB, func(tx *gorm.DB) error { return settings.Save(tx, s.Vault, values) }))
}

func (s *server) upload(size int) string {
	id, content := store.NewID(), make([]byte, size)
	rand.Read(content)
	s.exec(`INSERT INTO files (id, owner_kind, owner_id, media_type, size, digest, about_type, about_id, created_at)
VALUES (?, 'staff', 's', 'image/png', ?, 'd', 'notice', 'n', ?)`, id, size, s.now().Add(12*time.Hour))
	s.uploads[id] = string(content)
	s.must(s.Files.Put(s.t.Context(), id, []byte(s.Vault.Encrypt(fileContent, s.uploads[id]))))
	return id
}

func (s *server) erase(id string) {
	s.exec("DELETE FROM files WHERE id = ?", id)
	s.must(s.Files.Remove(s.t.Context(), id))
	delete(s.uploads, id)
}

func (s *server) pathOf(id string) string {
	return filepath.Join(s.Files.(*files.Folder).Path(), files.PathOf(id))
}

func (s *server) blobsOf(folder, id string) []string {
	found, err := filepath.Glob(filepath.Join(folder, PoolFolder, files.PathOf(id)+".*"))
	s.must(err)
	return found
}

// flipBit damages a file as a disk does: its size and time stay.
func (s *server) flipBit(path string) {
	info, err := os.Stat(path)
	s.must(err)
	content, err := os.ReadFile(path)
	s.must(err)
	content[len(content)/2] ^= 1
	s.must(os.WriteFile(path, content, 0o600))
	s.must(os.Chtimes(path, info.ModTime(), info.ModTime()))
}

func (s *server) tryNight() (model.Backup, error) {
	s.clock = s.clock.AddDate(0, 0, 1)
	failure := s.RunDue(s.t.Context())
	row, err := readLast(s.DB.Read(s.t.Context()), "1 = 1")
	s.must(err)
	s.held[filepath.Base(row.Path)] = maps.Clone(s.uploads)
	return row, failure
}

func (s *server) night() model.Backup {
	s.t.Helper()
	row, err := s.tryNight()
	if s.must(err); row.State != model.BackupVerified || !row.StartedAt.Equal(s.clock) {
		s.t.Fatalf("%s: %+v", s.clock, row)
	}
	return row
}

// playNights backs up in some nights, counted from today, and jumps over the others. It returns the last backup.
func (s *server) playNights(nights ...int) (last model.Backup) {
	s.t.Helper()
	start := s.clock
	for _, night := range nights {
		s.clock = start.AddDate(0, 0, night-1)
		last = s.night()
	}
	return last
}

func (s *server) copyToBucket() *filestest.FakeBucket {
	shelf := &filestest.FakeBucket{Objects: map[string][]byte{}}
	web := httptest.NewServer(shelf)
	s.t.Cleanup(web.Close)
	s.Copy, s.CopyKeys = "s3://uploads/copy?region=cn&endpoint="+web.URL, files.Keys{Access: "access", Secret: "secret"}
	return shelf
}

func (s *server) open(address string) files.Storage {
	place, err := files.Open(s.t.Context(), address, s.CopyKeys)
	s.must(err)
	s.t.Cleanup(func() { place.Close() })
	return place
}

func (s *server) list(address string) (names []string) {
	found, err := List(s.t.Context(), s.open(address))
	s.must(err)
	for _, b := range found {
		names = append(names, b.Name)
	}
	return names
}

func measureTree(folder string) (size uint64) {
	filepath.WalkDir(folder, func(_ string, entry fs.DirEntry, err error) error {
		if err == nil && strings.HasPrefix(entry.Name(), rehearsalPrefix) {
			return fs.SkipDir // whether a look catches it is a matter of timing
		}
		if err == nil && !entry.IsDir() {
			if info, err := entry.Info(); err == nil {
				size += uint64(info.Size())
			}
		}
		return nil
	})
	return size
}

// limitDisk puts a folder on a disk of its own, on which so many bytes are free now, above the reserve.
func limitDisk(folder string, free int64) {
	total := uint64(int64(measureTree(folder)) + ownDiskReserve + free)
	readDisk = func(path string) (store.Disk, error) {
		if path != folder {
			return store.ReadDisk(path)
		}
		return store.Disk{Device: "small", Total: total, Free: total - min(total, measureTree(folder))}, nil
	}
}

func (s *server) workingRoom() int64 {
	size, err := s.DB.Size(s.t.Context())
	s.must(err)
	return int64(workingRoom(size))
}

// wantRestored restores a backup on an empty machine, and compares every upload with what it was then.
func (s *server) wantRestored(address, name, passphrase string) {
	s.t.Helper()
	ctx, root := s.t.Context(), s.t.TempDir()
	to := Target{DB: dbtest.SQLite(s.t), Files: s.open("file:" + root), KeyFile: filepath.Join(root, "data.key"),
		OpenPool: func() (files.Storage, error) { return s.open(address), nil }}
	file, err := s.open(address).OpenObject(ctx, name)
	s.must(err)
	defer file.Close()
	sum, err := Restore(ctx, file, passphrase, to)
	s.must(err)
	keys, err := vault.Open(to.KeyFile, false)
	s.must(err)
	if sum.Files != len(s.held[name]) || sum.Files == 0 {
		s.t.Errorf("%s has %d uploads, want %d", name, sum.Files, len(s.held[name]))
	}
	for id, want := range s.held[name] {
		if _, got, err := readUpload(ctx, to.Files, keys, id); got != want {
			s.t.Errorf("%s: upload %s differs: %v", name, id, err)
		}
	}
	if opened, damaged, err := checkTexts(ctx, to.DB, keys, Columns); opened == 0 || len(damaged) > 0 || err != nil {
		s.t.Errorf("%s: %d texts open, and not %v: %v", name, opened, damaged, err)
	}
}
