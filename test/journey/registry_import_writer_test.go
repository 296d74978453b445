package journey

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/api/apitest"
	"gongdi/internal/store"
)

// beforeImportEnds calls a function within each import's transaction, when its homes are stored.
func (s *growingStreet) beforeImportEnds(call func(tx *gorm.DB)) {
	apitest.Check(s.T, store.Tx(s.T.Context(), s.DB, func(tx *gorm.DB) error {
		return tx.Callback().Create().Before("gorm:create").Register("import", func(tx *gorm.DB) {
			if tx.Statement.Table == "roster_imports" {
				call(tx)
			}
		})
	}))
}

// Within a savepoint, SQLite would hold the journal of every statement in memory.
func TestAnImportOnSQLiteHasNoSavepointAndStoresAllOrNothing(t *testing.T) {
	t.Parallel()
	s := openOwnSQLite(t)
	s.addEstates(2, "梅园")
	released := make(chan error, 1)
	s.beforeImportEnds(func(tx *gorm.DB) {
		_, err := tx.Statement.ConnPool.ExecContext(tx.Statement.Context, "RELEASE writer")
		released <- err
		tx.Error = context.DeadlineExceeded
	})
	if failed := s.Upload(s.clerk, importsPath, "list.csv", s.listEstates(30, "兰园")); failed.Status < 500 {
		t.Fatalf("status %d", failed.Status)
	}
	if err := <-released; err == nil || !strings.Contains(err.Error(), "no such savepoint") {
		t.Errorf("releasing the writer's savepoint: %v", err)
	}
	if homes := s.count("SELECT COUNT(*) FROM properties"); homes != 2 {
		t.Errorf("%d homes are stored after a failed import", homes)
	}
	s.put("梅园", nil) // the writer is free again
}

func TestABallotThatTimesOutBehindAnImportCountsOnceWhenSentAgain(t *testing.T) {
	t.Parallel()
	s := openOwnSQLite(t)
	s.addEstates(2, "梅园")
	motion := s.put("梅园", nil)
	voter, home := homeOf(s.voters(motion)[0])
	owner := s.bind("owner", home, "owner")
	s.Get(owner, "/api/v1/motions/"+motion).Want(200)

	isWriting := make(chan struct{})
	mayEnd := make(chan struct{})
	announce := sync.OnceFunc(func() { close(isWriting) })
	s.beforeImportEnds(func(*gorm.DB) {
		announce()
		<-mayEnd
	})
	var importing sync.WaitGroup
	importing.Go(func() { s.Upload(s.clerk, importsPath, "list.csv", s.listEstates(30, "兰园")) })
	<-isWriting

	const ballot = `{"choice":"agree"}`
	path := "/api/v1/motions/" + motion + "/ballots/" + voter
	for range 2 {
		patience, cancel := context.WithTimeout(t.Context(), 300*time.Millisecond)
		request, err := http.NewRequestWithContext(patience, http.MethodPut, s.URL+path, strings.NewReader(ballot))
		apitest.Check(t, err)
		request.Header = http.Header{"Authorization": {"Bearer " + owner}, "Content-Type": {"application/json"},
			"Idempotency-Key": {"queued"}}
		response, err := http.DefaultClient.Do(request)
		if err == nil {
			err = response.Body.Close()
		}
		cancel()
		if !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("the ballot did not wait for the import: %v", err)
		}
	}
	close(mayEnd)
	importing.Wait()

	s.Do(http.MethodPut, owner, path, ballot, "Idempotency-Key", "queued").Want(200)
	stored := s.count("SELECT COUNT(*) FROM ballots")
	agreeing := s.count("SELECT COUNT(*) FROM roll_voters WHERE choice = 'agree'")
	homes := s.count("SELECT COUNT(*) FROM properties")
	if stored != 1 || agreeing != 1 || homes != 32 {
		t.Errorf("%d ballots are stored, %d voters agree, and %d homes exist", stored, agreeing, homes)
	}
}
