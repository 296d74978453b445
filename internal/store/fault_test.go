package store_test

import (
	"bytes"
	"errors"
	"io"
	"net"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/go-sql-driver/mysql"
	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
)

// line passes everything on between a program and its database server, until
// it is told to swallow the answer to a commit, or to hold back all answers.
type line struct {
	net.Listener
	server  string
	swallow atomic.Bool
	silent  atomic.Bool
}

func (l *line) serve() {
	for {
		program, err := l.Accept()
		if err != nil {
			return
		}
		server, err := net.Dial("tcp", l.server)
		if err != nil {
			_ = program.Close()
			continue
		}
		var swallowed atomic.Bool
		go func() {
			defer server.Close()
			buffer := make([]byte, 64<<10)
			for {
				n, err := program.Read(buffer)
				if bytes.HasSuffix(buffer[:n], []byte("COMMIT")) && l.swallow.CompareAndSwap(true, false) {
					swallowed.Store(true)
				}
				if _, writeErr := server.Write(buffer[:n]); err != nil || writeErr != nil {
					return
				}
			}
		}()
		go func() {
			defer program.Close()
			buffer := make([]byte, 64<<10)
			for {
				n, err := server.Read(buffer)
				if err != nil || swallowed.Load() {
					return
				}
				if l.silent.Load() {
					continue
				}
				if _, err := program.Write(buffer[:n]); err != nil {
					return
				}
			}
		}()
	}
}

// TestACommitWithoutAnAnswerIsNotCalledUndone loses the database's answer.
func TestACommitWithoutAnAnswerIsNotCalledUndone(t *testing.T) {
	if os.Getenv("GONGDI_TEST_MYSQL") == "" {
		t.Skip("an embedded database always answers")
	}
	settings, err := mysql.ParseDSN(strings.TrimPrefix(dbtest.ServerAddress(t), "mysql:"))
	if err != nil {
		t.Fatal(err)
	}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	between := &line{Listener: listener, server: settings.Addr}
	go between.serve()
	settings.Addr = listener.Addr().String()
	db, err := store.Open(t.Context(), "mysql:"+settings.FormatDSN())
	if err != nil {
		t.Fatal(err)
	}
	dbtest.UseVault(t, db)
	defer db.Close()
	insert := func(tx *gorm.DB) (string, error) {
		id := store.NewID()
		return id, tx.Exec("INSERT INTO failures (id, subject, at) VALUES (?, 'x', '2026-09-18')", id).Error
	}
	count := func() (n int64) {
		t.Helper()
		if err := db.Read(t.Context()).Raw("SELECT COUNT(*) FROM failures WHERE subject = 'x'").Scan(&n).Error; err != nil {
			t.Fatal(err)
		}
		return n
	}
	between.swallow.Store(true)
	err = store.Tx(t.Context(), db, func(tx *gorm.DB) error { _, err := insert(tx); return err })
	if !errors.Is(err, store.ErrOutcomeUnknown) || count() != 1 {
		t.Errorf("%v, %d rows", err, count())
	}
	between.swallow.Store(true)
	repeatable := store.WithIdempotencyKey(t.Context(), store.IdempotencyKey{Scope: "s", Key: "k", Digest: "d"})
	first, err := store.Do(repeatable, db, insert)
	if err != nil || count() != 2 {
		t.Errorf("with a key the truth is known at once: %v, %d rows", err, count())
	}
	if again, err := store.Do(repeatable, db, insert); err != nil || again != first || count() != 2 {
		t.Errorf("repeated: %s, first %s, %v", again, first, err)
	}
	batches := store.NewBatchWriter(db, func(tx *gorm.DB, _ []int) ([]*string, error) {
		id, err := insert(tx)
		return []*string{&id}, err
	}, func(tx *gorm.DB, _ int) (string, error) { return insert(tx) })
	between.swallow.Store(true)
	if _, err := batches.Do(t.Context(), 0); !errors.Is(err, store.ErrOutcomeUnknown) || count() != 3 {
		t.Errorf("in a batch: %v, %d rows", err, count())
	}
	between.swallow.Store(true)
	repeatable = store.WithIdempotencyKey(t.Context(), store.IdempotencyKey{Scope: "s", Key: "other", Digest: "d"})
	if _, err := batches.Do(repeatable, 0); err != nil || count() != 4 {
		t.Errorf("in a batch with a key: %v, %d rows", err, count())
	}

	_ = listener.Close() // the database is gone, with the connections that are idle
	settings.Addr = "127.0.0.1:1"
	if _, err := store.Open(t.Context(), "mysql:"+settings.FormatDSN()); store.FaultOf(err) != store.ErrUnavailable {
		t.Errorf("nobody answers: %v", err)
	}
}

// TestNobodyWaitsForASilentDatabase has a server take connections and say
// nothing. Without a bound this test would never end.
func TestNobodyWaitsForASilentDatabase(t *testing.T) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer listener.Close()
	store.SetSilence(t, 20*time.Millisecond)
	settings := mysql.NewConfig()
	settings.Net, settings.Addr = "tcp", listener.Addr().String()
	if _, err := store.Open(t.Context(), "mysql:"+settings.FormatDSN()); store.FaultOf(err) != store.ErrUnavailable {
		t.Errorf("from the start: %v", err)
	}
}

// TestAStatementMayTakeLongWhileTheDatabaseAnswers stops a server's answers
// while a program works with it, and lets them go on.
func TestAStatementMayTakeLongWhileTheDatabaseAnswers(t *testing.T) {
	if os.Getenv("GONGDI_TEST_MYSQL") == "" {
		t.Skip("an embedded database always answers")
	}
	settings, err := mysql.ParseDSN(strings.TrimPrefix(dbtest.ServerAddress(t), "mysql:"))
	if err != nil {
		t.Fatal(err)
	}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer listener.Close()
	between := &line{Listener: listener, server: settings.Addr}
	go between.serve()
	settings.Addr = listener.Addr().String()
	store.SetSilence(t, 400*time.Millisecond)
	db, err := store.Open(t.Context(), "mysql:"+settings.FormatDSN())
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	read := func(query string) error {
		var n int64
		return db.Read(t.Context()).Raw(query).Scan(&n).Error
	}
	if err := read("SELECT SLEEP(1)"); err != nil {
		t.Errorf("a long statement: %v", err)
	}
	between.silent.Store(true)
	for _, query := range []string{"SELECT 1", "SELECT 2"} {
		if err := read(query); store.FaultOf(err) != store.ErrUnavailable {
			t.Errorf("a silent server, %s: %v", query, err)
		}
	}
	between.silent.Store(false)
	for begun := time.Now(); read("SELECT 3") != nil; time.Sleep(10 * time.Millisecond) {
		if time.Since(begun) > time.Minute {
			t.Fatal("it answers again, and nobody asks it")
		}
	}
}

func TestWhatTheDatabaseCannotDoIsTold(t *testing.T) {
	full := dbtest.SQLite(t)
	// the least is what is there
	err := store.Tx(t.Context(), full, func(tx *gorm.DB) error { return tx.Exec("PRAGMA max_page_count = 1").Error })
	for range 2000 {
		if err != nil {
			break
		}
		err = store.Tx(t.Context(), full, func(tx *gorm.DB) error {
			return tx.Exec("INSERT INTO failures (id, subject, at) VALUES (?, hex(randomblob(48)), '2026-09-18')",
				store.NewID()).Error
		})
	}
	if store.FaultOf(err) != store.ErrFull {
		t.Errorf("a full disk: %v", err)
	}
	var n int64
	if err := full.Read(t.Context()).Raw("SELECT COUNT(*) FROM failures").Scan(&n).Error; err != nil {
		t.Errorf("and nothing can be read: %v", err)
	}
	for name, err := range map[string]error{"none": nil, "another": io.EOF, "a duplicate": gorm.ErrDuplicatedKey} {
		if told := store.FaultOf(err); told != nil {
			t.Errorf("%s: %v", name, told)
		}
	}
}

func TestTheDatabaseFileIsItsOwnersAlone(t *testing.T) {
	path := filepath.Join(t.TempDir(), "old.db")
	if err := os.WriteFile(path, nil, 0o644); err != nil {
		t.Fatal(err)
	}
	db, err := store.Open(t.Context(), "sqlite:"+path)
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	if err := store.Migrate(t.Context(), db); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{path, path + "-wal", path + "-shm", path + ".migrate"} {
		if info, err := os.Stat(name); err == nil && info.Mode().Perm()&0o077 != 0 {
			t.Errorf("%s is %v", filepath.Base(name), info.Mode())
		}
	}
}

func TestWhoLosesEveryRaceIsToldToTryAgain(t *testing.T) {
	err := store.Tx(t.Context(), dbtest.SQLite(t), func(*gorm.DB) error { return &mysql.MySQLError{Number: 1213} })
	if store.FaultOf(err) != store.ErrContended {
		t.Errorf("it is %v", err)
	}
}
