package backup

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
)

// eventfulNights are played, besides the last of each month. Damage takes up to three nights to be found.
var eventfulNights = []int{
	1, 30, 60, 61, 62, 90, 91, 92, 120, 121, 130, 131, 132, 133, 200, 250, 251, 252, 300, 301, 303, 350, 351, 352,
	377, 384, 391, // Sundays, of which the first expires
	393, 394, 395, 396, 397, 398, 399, 400, // days, of which the first expires
}

func TestFourHundredNightsLoseNothing(t *testing.T) {
	dbtest.SkipUnlessLong(t)
	s := newServer(t, dbtest.SQLite(t), true)
	shelf := s.copyToBucket()
	defer func(before int64) { recheckBytes = before }(recheckBytes)
	recheckBytes = 512 << 10
	s.upload(2 * int(recheckBytes)) // so that uploads are checked in turn
	early, late, erased := s.upload(9000), s.upload(9000), s.upload(9000)
	var repairs []string
	var displaced, failed int
	for night := 1; night <= 400; night++ {
		tonight := s.clock.AddDate(0, 0, 1)
		endsMonth := tonight.AddDate(0, 0, 1).Day() == 1
		if !endsMonth && !slices.Contains(eventfulNights, night) {
			s.clock = tonight
			continue
		}
		if night%3 == 0 {
			s.upload(1000 + 10*night)
		}
		switch night {
		case 30:
			s.erase(erased)
		case 60:
			s.flipBit(s.pathOf(early))
		case 90:
			s.flipBit(s.blobsOf(s.Folder, late)[0])
		case 120: // removing old backups helps
			limitDisk(s.Folder, s.workingRoom()-20_000)
		case 130: // nothing helps
			limitDisk(s.Folder, -ownDiskReserve)
		case 133:
			readDisk = store.ReadDisk
		case 200:
			key, err := NewKey("R8KD-5MWT-Q2HX-9FCN-J7VA-3PGE")
			s.must(err)
			s.set(key)
		case 250: // rotate-key --retire, with a damage that no backup has seen yet
			s.flipBit(s.pathOf(late))
			s.must(s.Vault.Rotate())
			_, err := Reencrypt(t.Context(), s.DB, s.Files, s.Vault)
			s.must(err)
			s.must(s.Vault.Retire())
		case 300, 303:
			shelf.Down = night == 300
		case 350:
			for name, content := range shelf.Objects {
				if strings.Contains(name, early) {
					content[5000] ^= 1
				}
			}
		}
		row, err := s.tryNight()
		switch {
		case 130 <= night && night < 133 && errors.Is(err, ErrNoRoom) && row.Displaced == 0:
			failed++
		case row.State != "verified" || (err != nil) != shelf.Down || row.Problem != "" && row.Problem != repaired:
			t.Fatalf("night %d: %+v, %v", night, row, err)
		case row.Problem == repaired:
			repairs = append(repairs, row.Damaged)
		}
		displaced += row.Displaced
	}
	if strings.Join(repairs, " ") != files.PathOf(early)+" "+files.PathOf(late) || displaced == 0 || failed != 3 {
		t.Errorf("repaired %v; %d displaced, %d failed", repairs, displaced, failed)
	}
	kept := s.list(s.Copy)
	oldest := kept[len(kept)-1]
	if oldest != "gongdi-2027-03-31-020000.age" || kept[0] != "gongdi-2028-02-08-020000.age" || len(kept) != 20 {
		t.Fatalf("kept %v", kept)
	}
	if n := len(shelf.Names()); n != len(s.uploads)+2*len(kept)+1 || len(s.blobsOf(s.Folder, erased)) > 0 {
		t.Errorf("%d objects, with the mark, for %d uploads: one is there twice, or the erased one stayed", n, len(s.uploads))
	}
	s.must(os.RemoveAll(filepath.Dir(s.KeyFile))) // key, uploads and backups
	s.wantRestored(s.Copy, oldest, firstPassphrase)
	s.wantRestored(s.Copy, kept[0], "r8kd5mwtq2hx9fcnj7va3pge")
}

func readProcessorTime(b *testing.B) time.Duration {
	var usage syscall.Rusage
	mustSucceed(b, syscall.Getrusage(syscall.RUSAGE_SELF, &usage))
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

// BenchmarkNights backs 200 MB of uploads up for a month, and then once a month for a year.
func BenchmarkNights(b *testing.B) {
	const uploads, size, nights = 400, 500_000, recheckDays
	for b.Loop() {
		emptyDatabase.Store(nil)
		s := newServer(b, dbtest.SQLite(b), true)
		for range uploads {
			s.upload(size)
		}
		measureNight := func() float64 {
			before := readProcessorTime(b)
			s.night()
			return (readProcessorTime(b) - before).Seconds()
		}
		first, total, worst := measureNight(), 0.0, 0.0
		for range nights {
			quiet := measureNight()
			total, worst = total+quiet, max(worst, quiet)
		}
		emptyDatabase.Store(nil)
		b.ReportMetric(measureNight()/first, "restarted/first")
		for range 12 {
			s.clock = s.clock.AddDate(0, 1, 0)
			s.night()
		}
		for range 28 {
			s.night()
		}
		b.ReportMetric(first, "first-cpu-s")
		b.ReportMetric(total/nights/first, "quiet/first")
		b.ReportMetric(worst/first, "worst/first")
		b.ReportMetric(float64(len(s.list("file:"+s.Folder))), "kept")
		b.ReportMetric(float64(measureTree(s.Folder))/(uploads*size), "disk/uploads")
	}
}
