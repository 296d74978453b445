package audit_test

import (
	"path/filepath"
	"sync"
	"testing"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
	"gongdi/model"
	"gongdi/service/support/audit"
)

func verify(t *testing.T, l *audit.Log) audit.Integrity {
	t.Helper()
	report, err := l.Verify(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return report
}

// appendLines records lines in one transaction and numbers them.
func appendLines(t *testing.T, l *audit.Log, n int) {
	t.Helper()
	recordMany(t, l, n)
	if err := l.Checkpoint(t.Context()); err != nil {
		t.Fatal(err)
	}
}

func recordMany(t *testing.T, l *audit.Log, n int) {
	t.Helper()
	err := store.Tx(t.Context(), l.DB, func(tx *gorm.DB) (err error) {
		for i := 0; i < n && err == nil; i++ {
			err = l.Record(t.Context(), tx, audit.Entry{Actor: clerk, Right: model.EditRegistry})
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

func restart(l *audit.Log) *audit.Log {
	return &audit.Log{DB: l.DB, Vault: l.Vault, Now: l.Now, AnchorFile: l.AnchorFile}
}

func TestTamperingShowsAndStaysVisible(t *testing.T) {
	const cutEnd, dropCheckpoint = "DELETE FROM audit_log WHERE number > 12", "DELETE FROM audit_checkpoint"
	for _, c := range []struct {
		name             string
		anchored         bool
		statements       []string
		missing, changed int64
	}{
		{"an untouched log is intact", true, nil, 0, 0},
		{"15 of 27 lines from the middle", false, []string{"DELETE FROM audit_log WHERE number BETWEEN 6 AND 20"}, 15, 0},
		{"the first 15", false, []string{"DELETE FROM audit_log WHERE number <= 15"}, 15, 0},
		{"the last 15", false, []string{cutEnd}, 15, 0},
		{"the last 15 and the checkpoint", false, []string{cutEnd, dropCheckpoint}, 1, 0},
		{"the last 15 under a forged checkpoint", false, []string{cutEnd, "UPDATE audit_checkpoint SET number = 12"}, 1, 0},
		{"the anchor knows how many went with the checkpoint", true, []string{cutEnd, dropCheckpoint}, 15, 0},
		{"everything", true, []string{"DELETE FROM audit_log", dropCheckpoint}, 27, 0},
		{"a gap closed by renumbering", false, []string{"DELETE FROM audit_log WHERE number = 25",
			"UPDATE audit_log SET number = number - 1 WHERE number > 25"}, 1, 2},
		{"two lines swapped", false, []string{"UPDATE audit_log SET number = 7 - number WHERE number IN (3, 4)"}, 0, 2},
		{"a line made new again", false, []string{"UPDATE audit_log SET number = 0, number_mac = '' WHERE number = 3"}, 1, 0},
	} {
		t.Run(c.name, func(t *testing.T) {
			dbtest.Each(t, func(t *testing.T, db *store.DB) {
				l := newLog(t, db)
				if c.anchored {
					l.AnchorFile = filepath.Join(t.TempDir(), "data.key.audit")
				}
				appendLines(t, l, 27)
				for _, statement := range c.statements {
					if err := store.Tx(t.Context(), db, func(tx *gorm.DB) error { return tx.Exec(statement).Error }); err != nil {
						t.Fatal(err)
					}
				}
				for _, when := range []string{"at once", "after more work"} {
					l = restart(l)
					r := verify(t, l)
					if r.Missing != c.missing || r.Changed != c.changed || r.Intact != (c.statements == nil) {
						t.Errorf("%s: %+v", when, r)
					}
					appendLines(t, l, 3)
				}
			})
		})
	}
}

func TestReplicasNumberEachLineOnce(t *testing.T) {
	dbtest.Each(t, func(t *testing.T, db *store.DB) {
		l := newLog(t, db)
		recordMany(t, l, 620)
		if r := verify(t, l); !r.Intact || r.Unnumbered != 620 {
			t.Errorf("before: %+v", r)
		}
		var replicas sync.WaitGroup
		for range 3 {
			replicas.Go(func() {
				if err := restart(l).Checkpoint(t.Context()); err != nil {
					t.Error(err)
				}
			})
		}
		replicas.Wait()
		if r := verify(t, l); !r.Intact || r.Lines != 620 || r.Unnumbered != 0 {
			t.Errorf("after: %+v", r)
		}
	})
}
