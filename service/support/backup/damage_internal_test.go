package backup

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
)

func TestAnIncompleteBackupIsKeptAndNeverDisplacesTheLastGoodCopy(t *testing.T) {
	dbtest.SkipUnlessLong(t)
	dbtest.Each(t, func(t *testing.T, db *store.DB) {
		s := newServer(t, db, false)
		s.Copy = "file:" + t.TempDir()
		flipped, emptied, deleted := s.upload(100), s.upload(100), s.upload(100)
		s.upload(100)
		good := filepath.Base(s.night().Path)
		if entries, err := os.ReadDir(s.Folder); len(entries) != 2 || entries[0].Name() != markName {
			t.Errorf("a self-contained backup is not one file: %v, %v", entries, err)
		}
		s.flipBit(s.pathOf(flipped))
		s.must(errors.Join(os.Truncate(s.pathOf(emptied), 0), os.Remove(s.pathOf(deleted))))
		s.exec("INSERT INTO residents (id, nickname, phone, phone_index, created_at) VALUES ('r', '', '1:k1:AA', '', ?)", s.now())
		for night := range 10 {
			if night == 5 {
				s.must(s.StartIncremental(t.Context()))
			}
			row := s.night()
			for _, name := range []string{flipped, emptied, deleted, "residents.phone[r]"} {
				if !strings.Contains(DescribeProblem(row), name) {
					t.Fatalf("%s is not named: %+v", name, row)
				}
			}
			if isNew, err := s.IsDamageNew(t.Context(), row); err != nil || isNew != (night < 7) {
				t.Errorf("night %d: new %t, %v", night, isNew, err)
			}
		}
		s.clock = s.clock.Add(time.Second)
		s.must(s.Migrate(t.Context()))
		limitDisk(s.Folder, s.workingRoom()-1)
		if row, err := s.tryNight(); db.Path() != "" && row.Displaced == 0 { // a server's size is an estimate that drifts
			t.Errorf("%+v, %v", row, err)
		}
		readDisk = store.ReadDisk
		s.wantRestored("file:"+s.Folder, good, firstPassphrase)
		s.wantRestored(s.Copy, good, firstPassphrase)

		s.exec("DELETE FROM residents")
		for _, id := range []string{flipped, emptied, deleted} {
			s.erase(id)
		}
		for range 7 {
			s.night()
		}
		if row := s.night(); row.Problem != "" || slices.Contains(s.list("file:"+s.Folder), good) {
			t.Errorf("it stays although nothing needs it: %+v", row)
		}
	})
}

func TestOldBackupsGoOnlyIfThatMakesEnoughRoom(t *testing.T) {
	dbtest.SkipUnlessLong(t)
	s := newServer(t, dbtest.SQLite(t), false)
	local := "file:" + s.Folder
	s.upload(1 << 20)
	for range 4 {
		s.night()
	}
	before := s.list(local)
	limitDisk(s.Folder, -5<<19) // enough for the uploads only without the newest
	if _, err := s.tryNight(); !errors.Is(err, ErrNoRoom) || !slices.Equal(s.list(local), before) {
		t.Fatalf("%v; left %v", err, s.list(local))
	}
	limitDisk(s.Folder, s.workingRoom()-1<<19)
	if row := s.night(); row.Displaced != 2 || !slices.Equal(s.list(local)[1:], before[:2]) {
		t.Errorf("%+v; left %v", row, s.list(local))
	}
	second := t.TempDir()
	s.Copy = "file:" + second
	limitDisk(second, 5<<19)
	for range 2 {
		if s.night(); !slices.Equal(s.list(s.Copy), s.list(local)[:2]) {
			t.Errorf("a second place with room for two has %v", s.list(s.Copy))
		}
	}
}

func TestTheStatusLooksAtTheFilesAndTheCopyOutlivesThem(t *testing.T) {
	dbtest.Each(t, func(t *testing.T, db *store.DB) {
		s, second := newServer(t, db, true), t.TempDir()
		s.Copy = "file:" + second
		id := s.upload(100)
		wantWarnings := func(when string, local, copied bool) {
			t.Helper()
			st, err := s.ReadStatus(t.Context())
			other, otherErr := s.ReadCopyStatus(t.Context())
			if s.must(errors.Join(err, otherErr)); (st.Warning != "") != local || (other.Warning != "") != copied {
				t.Errorf("%s: %q, %q", when, st.Warning, other.Warning)
			}
		}
		first := s.night()
		for name, damage := range map[string]func(folder, file string) error{
			"a blob is deleted": func(folder, _ string) error { return os.Remove(s.blobsOf(folder, id)[0]) },
			"the file is cut":   func(folder, file string) error { return os.Truncate(filepath.Join(folder, file), 500) },
		} {
			file := filepath.Base(s.night().Path)
			wantWarnings("before "+name, false, false)
			s.must(errors.Join(damage(s.Folder, file), damage(second, file)))
			wantWarnings(name, true, true)
		}
		s.night()
		s.must(os.RemoveAll(s.Folder))
		wantWarnings("all are deleted", true, false)
		if !IsRemoved(first) {
			t.Error("the history still offers a deleted file")
		}
		s.erase(id)
		s.must(os.Remove(filepath.Join(second, indexName(filepath.Base(first.Path)))))
		s.night()
		wantWarnings("the next night", false, false)
		s.wantRestored(s.Copy, filepath.Base(first.Path), firstPassphrase)
	})
}

func TestALostIndexCostsNoUpload(t *testing.T) {
	s := newServer(t, dbtest.SQLite(t), true)
	id := s.upload(100)
	first := filepath.Base(s.night().Path)
	s.erase(id)
	s.must(os.Remove(filepath.Join(s.Folder, indexName(first))))
	s.night()
	s.wantRestored("file:"+s.Folder, first, firstPassphrase)
}

func TestAFailedCopyIsRepeatedAfterAnHour(t *testing.T) {
	dbtest.Each(t, func(t *testing.T, db *store.DB) {
		s := newServer(t, db, true)
		shelf := s.copyToBucket()
		shelf.ReadOnly = true
		if row, err := s.tryNight(); row.State != "verified" || !errors.Is(err, files.ErrUnavailable) {
			t.Fatalf("%+v, %v", row, err)
		}
		shelf.ReadOnly = false
		for copies := range 2 {
			s.clock = s.clock.Add(30 * time.Minute)
			s.must(s.RunDue(t.Context()))
			if st, err := s.ReadCopyStatus(t.Context()); err != nil || len(st.Own) != copies || (st.Warning == "") != (copies == 1) {
				t.Errorf("%+v, %v", st, err)
			}
		}
	})
}

func TestALargeExportDoesNotStopTheBackup(t *testing.T) {
	dbtest.SkipUnlessLong(t)
	s := newServer(t, dbtest.SQLite(t), false)
	s.upload(50 << 20)
	s.wantRestored("file:"+s.Folder, filepath.Base(s.night().Path), firstPassphrase)
}

func TestAGeneratedPassphraseIsReadHoweverItIsGrouped(t *testing.T) {
	const sheet = "R8KD-5MWT-Q2HX-9FCN-J7VA-3PGE"
	for typed, want := range map[string]string{
		"R8KD5MWTQ2HX9FCNJ7VA3PGE": sheet, "R8KD 5MWT Q2HX 9FCN J7VA 3PGE": sheet, "Ｒ8KD－5MWT—Q2HX9FCN-J7VA　3PGE": sheet,
		"R8KD5MWTQ2HX9FCNJ7VA3PG": "R8KD5MWTQ2HX9FCNJ7VA3PG",
	} {
		if got := formatAsGenerated(typed); got != want {
			t.Errorf("%s is read as %s", typed, got)
		}
	}
}
