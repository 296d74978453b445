package backup

import (
	"bytes"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/service/support/audit"
	"gongdi/service/support/identity"
)

// newFirst returns an installation that has two backups in its folder and its copy.
func newFirst(t *testing.T, db *store.DB) *server {
	s := newServer(t, db, true)
	s.copyToBucket()
	for range 2 {
		s.upload(100)
		s.night()
	}
	return s
}

// setUpBeside sets a new installation up with the same places.
func (s *server) setUpBeside() *server {
	other := newServer(s.t, dbtest.SQLite(s.t), true)
	other.clock = s.clock.Add(time.Minute)
	other.Folder = s.Folder
	other.Copy = s.Copy
	other.CopyKeys = s.CopyKeys
	other.upload(100)
	return other
}

// restoreBeside restores a backup with the same places, and leaves the restore unfinished.
func (s *server) restoreBeside(name string) (*server, RestorePoint) {
	root := s.t.TempDir()
	to := Target{DB: dbtest.SQLite(s.t), Files: s.open("file:" + root), KeyFile: filepath.Join(root, "data.key"),
		OpenPool: func() (files.Storage, error) { return s.open("file:" + s.Folder), nil }}
	content, err := os.ReadFile(filepath.Join(s.Folder, name))
	s.must(err)
	sum, err := Restore(s.t.Context(), bytes.NewReader(content), firstPassphrase, to)
	s.must(err)
	keys, err := vault.Open(to.KeyFile, false)
	s.must(err)
	r := &server{t: s.t, clock: s.clock.Add(time.Minute), uploads: maps.Clone(s.held[name]), held: maps.Clone(s.held)}
	now := func() time.Time { return r.clock }
	r.Service = &Service{Source: Source{DB: to.DB, Files: to.Files, KeyFile: to.KeyFile, Now: now}, Vault: keys,
		Audit: &audit.Log{DB: to.DB, Vault: keys, Now: now}, Folder: s.Folder, Copy: s.Copy, CopyKeys: s.CopyKeys}
	return r, RestorePoint{Name: name, At: sum.At}
}

// finishRestore leaves what the command leaves in the database.
func (s *server) finishRestore() {
	s.must(store.Tx(s.t.Context(), s.DB, func(tx *gorm.DB) error {
		if _, err := store.ClearRestoreMark(tx); err != nil {
			return err
		}
		return s.Audit.Record(s.t.Context(), tx,
			audit.Entry{Actor: identity.Console, Right: model.ManageSystem, Verb: "restore", ObjectType: "backup"})
	}))
}

func (s *server) takeOver() {
	s.clock = s.clock.Add(10 * time.Minute)
	s.must(s.TakeOver(s.t.Context(), identity.Console, FolderPlace))
	s.must(s.TakeOver(s.t.Context(), identity.Console, CopyPlace))
	s.must(s.RunDue(s.t.Context()))
}

// readPlaces returns the content of all in both places, but for the subfolders.
func (s *server) readPlaces() map[string]string {
	all := map[string]string{}
	for _, address := range []string{"file:" + s.Folder, s.Copy} {
		storage := s.open(address)
		names, err := storage.ListObjects(s.t.Context(), ".", true)
		s.must(err)
		for name := range names {
			content, err := files.ReadObject(s.t.Context(), storage, name)
			s.must(err)
			if !strings.HasPrefix(name, SubfolderPrefix) {
				all[address+" "+name] = string(content)
			}
		}
	}
	return all
}

func (s *server) wantKept(before map[string]string) {
	s.t.Helper()
	now := s.readPlaces()
	for name, content := range before {
		if now[name] != content && !strings.HasSuffix(name, markName) {
			s.t.Errorf("%s was changed or removed", name)
		}
	}
}

// wantStanding wants the installation to be "owner", "stranger", "rehearsal" or "displaced" in both places.
func (s *server) wantStanding(want string) {
	s.t.Helper()
	folder, err := s.ReadFolderOwnership(s.t.Context(), s.Folder)
	s.must(err)
	second, err := s.ReadCopyStatus(s.t.Context())
	s.must(err)
	for _, o := range []Ownership{folder, second.Ownership} {
		if o.Foreign == (want == "owner") || o.Rehearsal != (want == "rehearsal") || o.Displaced != (want == "displaced") {
			s.t.Errorf("want %s, got foreign %t, rehearsal %t, displaced %t", want, o.Foreign, o.Rehearsal, o.Displaced)
		}
	}
}

func TestFortyNightsOfASecondInstallationCostTheFirstNothing(t *testing.T) {
	dbtest.SkipUnlessLong(t)
	for _, standing := range []string{"stranger", "rehearsal"} {
		t.Run(standing, func(t *testing.T) {
			first := newFirst(t, dbtest.SQLite(t))
			names := first.list(first.Copy)
			second := first.setUpBeside()
			if standing == "rehearsal" { // with the first's keys and uploads, and a folder for the copy
				first.Copy = "file:" + t.TempDir()
				first.must(first.RunDue(t.Context()))
				second, _ = first.restoreBeside(names[0])
				second.finishRestore()
			}
			before := first.readPlaces()
			// Enough nights that the first's backups would expire among them. Night 25 ends January.
			last := second.playNights(1, 2, 25, 35, 36, 37, 38, 39, 40)
			second.clock = second.clock.Add(time.Second)
			second.must(second.Migrate(t.Context()))
			if !maps.Equal(first.readPlaces(), before) {
				t.Fatal("the second installation wrote among the first's files")
			}
			subfolder := "file:" + filepath.Dir(last.Path)
			second.wantRestored(subfolder, filepath.Base(last.Path), firstPassphrase)
			second.wantStanding(standing)
			first.wantStanding("owner")

			second.takeOver()
			for id := range second.uploads {
				second.erase(id)
			}
			second.upload(100)
			// One night that expires, the end of February, two Sundays and the last seven days.
			last = second.playNights(1, 13, 20, 27, 34, 35, 36, 37, 38, 39, 40)
			second.wantStanding("owner")
			first.wantStanding("displaced")
			first.wantKept(before)
			for _, address := range []string{"file:" + first.Folder, first.Copy} {
				second.wantRestored(address, filepath.Base(last.Path), firstPassphrase)
				for _, name := range names {
					first.wantRestored(address, name, firstPassphrase)
				}
			}
			if left := second.list(subfolder); !slices.Equal(left, []string{"gongdi-2027-01-31-020100.age"}) {
				t.Errorf("of the subfolder only January's last is due to stay: %v", left)
			}
			if kept := second.list(first.Copy); len(kept) != len(names)+10 {
				t.Errorf("the second's own do not expire: %v", kept)
			}
		})
	}
}

func TestAFullDiskCostsAnotherInstallationNoBackup(t *testing.T) {
	dbtest.Each(t, func(t *testing.T, db *store.DB) {
		first := newFirst(t, db)
		before := first.readPlaces()
		second := first.setUpBeside()
		second.takeOver()
		limitDisk(first.Folder, second.workingRoom()-1)
		if row, err := second.tryNight(); row.Displaced > 0 {
			t.Errorf("%+v, %v", row, err)
		}
		first.wantKept(before)
		first.wantStanding("displaced")
	})
}

func TestAReplacementCarriesOnAndTheOldServerStepsAside(t *testing.T) {
	old := newFirst(t, dbtest.SQLite(t))
	names := old.list(old.Copy)
	fresh, point := old.restoreBeside(names[1])
	fresh.wantStanding("rehearsal") // as long as the restore is unfinished
	fresh.finishRestore()
	fresh.must(fresh.RecordReplacement(t.Context(), point))
	for range 8 {
		fresh.night()
	}
	if kept := fresh.list(old.Copy); slices.Contains(kept, names[1]) {
		t.Errorf("the replaced server's backups do not expire: %v", kept)
	}
	old.wantRestored(old.Copy, names[0], firstPassphrase) // it is later than what was restored

	before := old.readPlaces()
	old.clock = fresh.clock
	old.night()
	old.wantStanding("displaced")
	if !maps.Equal(old.readPlaces(), before) {
		t.Error("the old server wrote among its replacement's files")
	}
	old.takeOver()
	fresh.night()
	fresh.wantStanding("displaced")
	old.wantStanding("owner")
}

func TestALostMarkGivesNobodyElseThePlace(t *testing.T) {
	first := newFirst(t, dbtest.SQLite(t))
	second := first.setUpBeside()
	for _, content := range []string{"missing", "", `{"installation":`, "{}"} {
		for _, address := range []string{"file:" + first.Folder, first.Copy} {
			storage := first.open(address)
			first.must(storage.WriteObject(t.Context(), markName, strings.NewReader(content), int64(len(content))))
			if content == "missing" {
				first.must(storage.RemoveObject(t.Context(), markName))
			}
		}
		second.wantStanding("stranger")
		first.wantStanding("owner")
	}
	first.night()
	if m, err := readMark(t.Context(), first.open(first.Copy)); err != nil || m.Owner == "" {
		t.Errorf("the mark is not written again: %+v, %v", m, err)
	}
}

func TestAPlaceOfAnEarlierReleaseIsItsUnrestoredWriters(t *testing.T) {
	first := newServer(t, dbtest.SQLite(t), false)
	first.Folder = t.TempDir()
	first.Copy = "file:" + t.TempDir()
	var name string
	for day := range 2 { // without a mark, and without the writer in their headers
		name = fmt.Sprintf("gongdi-2027-01-0%d-020000.age", day+1)
		lock, err := PassphraseLock(firstPassphrase)
		first.must(err)
		written, err := WriteFile(t.Context(), first.Source, lock, filepath.Join(first.Folder, name), true)
		first.must(err)
		first.must(first.Record(t.Context(), model.BackupNightly, written))
	}
	first.must(os.CopyFS(strings.TrimPrefix(first.Copy, "file:"), os.DirFS(first.Folder)))
	first.wantStanding("owner")
	first.setUpBeside().wantStanding("stranger")
	restored, point := first.restoreBeside(name)
	restored.finishRestore()
	restored.wantStanding("rehearsal")
	restored.must(restored.RecordReplacement(t.Context(), point))
	restored.wantStanding("owner")
}
