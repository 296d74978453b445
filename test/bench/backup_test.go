package bench

import (
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/api/apitest"
	"gongdi/cmd/demo/county"
	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/support/backup"
	"gongdi/service/support/settings"
)

// BenchmarkHourlyBackup casts ballots before, during and after the hourly backup of 50,000 homes.
// They are to keep at least half their rate.
func BenchmarkHourlyBackup(b *testing.B) {
	engines(b, func(b *testing.B, address string) {
		ctx := b.Context()
		t := found(b, address, 6400, 4)
		must(county.Fill(ctx, t.DB, t.Voting.Base, county.Size{County: "520523", First: 2, Streets: 1, Estates: 326, Homes: 134,
			Until: t.Now(), Seed: 1}, func(int) {}))
		backups := &backup.Service{Vault: t.Vault, Audit: t.Audit, Folder: b.TempDir(), Source: backup.Source{DB: t.DB,
			Files: must(files.OpenFolder("file:" + t.FilesFolder)), KeyFile: t.KeyFile, Now: t.Now}}
		if t.Now().In(quantity.Shanghai).Add(-time.Hour).Hour() < 2 { // the night's backup would fall due
			t.Wait(2 * time.Hour)
		}
		night := model.Backup{Number: 1, Kind: model.BackupNightly, State: model.BackupVerified, StartedAt: t.Now().Add(-time.Hour), AliveAt: t.Now()}
		apitest.Check(b, store.Tx(ctx, t.DB, func(tx *gorm.DB) error {
			return errors.Join(tx.Create(&night).Error, settings.Save(tx, t.Vault, must(backup.NewKey("a passphrase of tests"))))
		}))

		var sequence atomic.Int64
		cast := func(d time.Duration) float64 {
			rate, _ := drive(b, arm{"cast", func(_ int, i int64) error { return t.cast(t.motions[int(i)%len(t.motions)], i) }}, 16, d, &sequence)
			return rate
		}
		before := cast(5 * time.Second)
		ended := make(chan error, 1)
		go func() { ended <- backups.RunDue(ctx) }()
		var seconds, sum float64
		for ; len(ended) == 0; seconds++ {
			sum += cast(time.Second)
		}
		apitest.Check(b, <-ended)
		if made := must(backups.ReadStatus(ctx)).Verified; made.Kind != model.BackupHourly {
			b.Fatalf("no hourly backup was made: %+v", made)
		}
		alone := (before + cast(5*time.Second)) / 2
		b.ReportMetric(alone, "alone/s")
		b.ReportMetric(sum/seconds/alone, "during-ratio")
		b.ReportMetric(seconds, "backup-s")
	})
}
