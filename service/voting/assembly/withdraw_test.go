package assembly_test

import (
	"errors"
	"os"
	"testing"
	"time"

	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
	"gongdi/model"
	. "gongdi/service/voting/votingtest"
)

func TestAWithdrawalThatLosesADeadlockIsRecordedOnce(t *testing.T) {
	if os.Getenv("GONGDI_TEST_MYSQL") == "" {
		t.Skip("an embedded database has no deadlocks")
	}
	db, err := store.Open(t.Context(), dbtest.ServerAddress(t))
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	o := NewOffice(t, db)
	b := o.Open(o.Build(Flats(3)...), rulesAndSeats)

	// Saving the motion, just before its event is recorded, waits for the rival, which then waits for the motion.
	rival := dbtest.BeginRival(t, db, "SELECT id FROM figure_changes FOR UPDATE")
	withdrawn := make(chan error, 1)
	go func() {
		_, err := o.Withdraw(o.Ctx, Street, b.Motion.FindMotion(b.Motion.Questions[1].ID), "C", "本人申请")
		withdrawn <- err
	}()
	const motionRow = "SELECT COUNT(*) FROM motions WHERE id = ?"
	for len(withdrawn) == 0 && o.Number(db.LockedIfFree(motionRow), b.Motion.ID) == 1 {
		time.Sleep(5 * time.Millisecond)
	}
	if len(withdrawn) > 0 {
		t.Fatalf("the withdrawal did not wait for the rival: %v", <-withdrawn)
	}
	o.Must(errors.Join(rival.Exec(db.Locked(motionRow), b.Motion.ID).Error, rival.Rollback().Error, <-withdrawn))

	if n := o.Number("SELECT COUNT(*) FROM motion_events WHERE kind = ?", model.EventWithdrawn); n != 1 {
		t.Errorf("%d events", n)
	}
	b.Finish()
	b.WantValidBundle()
}
