package backup

import (
	"errors"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
)

func TestAnHourlyBackupDisplacesNoNightlyOne(t *testing.T) {
	t.Cleanup(func() { readDisk = store.ReadDisk })
	s := newServer(t, dbtest.SQLite(t), false)
	s.upload(1 << 20)
	s.playNights(1, 2, 3)
	nightly := s.list("file:" + s.Folder)
	hour := func() error {
		s.clock = s.clock.Add(time.Hour)
		_, stored, err := s.readSettings(t.Context())
		s.must(err)
		_, err = s.writeInto(t.Context(), s.Folder, stored, hourlyName)
		return err
	}
	limitDisk(s.Folder, 2*s.workingRoom()+1<<20+1<<19)
	if err := hour(); !errors.Is(err, ErrNoRoom) {
		t.Fatalf("without room: %v", err)
	}
	readDisk = store.ReadDisk
	s.must(hour())
	s.must(hour())
	limitDisk(s.Folder, s.workingRoom()+1<<19)
	row := s.night()
	if all := s.list("file:" + s.Folder); row.Displaced != 0 || len(all) != 5 || !slices.Equal(all[2:], nightly) {
		t.Errorf("%d displaced, leaving %v", row.Displaced, all)
	}
}

func TestACopyOnTheBackupsDiskIsNoticed(t *testing.T) {
	t.Cleanup(func() { readDisk = store.ReadDisk })
	s := newServer(t, dbtest.SQLite(t), true)
	nas := t.TempDir()
	s.Copy = "file:" + nas
	s.night()
	for device, want := range map[string]bool{"backups": true, "nas": false} {
		readDisk = func(path string) (store.Disk, error) {
			return store.Disk{Device: map[string]string{s.Folder: "backups", nas: device}[path]}, nil
		}
		if st, err := s.ReadCopyStatus(t.Context()); err != nil || st.BesideFirst != want || st.Folder.Shared {
			t.Errorf("on %s: %+v, %v", device, st, err)
		}
	}
}

func TestAKeyThatIsLimitedToThePrefixServes(t *testing.T) {
	s := newServer(t, dbtest.SQLite(t), true)
	s.copyToBucket().Prefix = "copy/"
	s.upload(100)
	s.wantRestored(s.Copy, filepath.Base(s.night().Path), firstPassphrase)
	if _, err := files.Open(t.Context(), strings.Replace(s.Copy, "/copy", "/other", 1), s.CopyKeys); err == nil {
		t.Error("another prefix opens")
	}
}
