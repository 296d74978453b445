package journey

import (
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/api/apitest"
	"gongdi/internal/store"
)

func TestALockedOrFullSQLiteIsAnAlarmAndAnOutage(t *testing.T) {
	t.Parallel()
	v := openWatchedVote(t, apitest.SQLite(t))
	run := func(statement string) error {
		return store.Tx(t.Context(), v.DB, func(tx *gorm.DB) error { return tx.Exec(statement).Error })
	}
	fill := func() {
		apitest.Check(t, run("CREATE TABLE filler (content BLOB)"))
		apitest.Check(t, run("PRAGMA max_page_count = 1"))
		for run("INSERT INTO filler VALUES (zeroblob(4000))") == nil {
		}
	}
	v.checkLock(fill, func() { apitest.Check(t, run("PRAGMA max_page_count = 1000000")) }, "storage_full", "磁盘已满")

	makeReadOnly(t, v.DB)
	watch := v.System.NewWriteWatch()
	v.group.Busy.Store(true)
	for minute := range 4 {
		watch.ProbeDatabase(t.Context())
		v.group.Busy.Store(minute < 1) // it refuses the first message
		v.Wait(time.Minute)
	}
	v.wantSent(1, "只读")
	v.Get("", "/readyz").Code(503, "database_unavailable")
	v.Wait(24 * time.Hour)
	watch.ProbeDatabase(t.Context())
	v.wantSent(1, "只读")
}
