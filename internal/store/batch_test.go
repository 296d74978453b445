package store_test

import (
	"context"
	"errors"
	"os"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
)

func TestCallsThatComeDuringABatchMakeTheNextWithoutThoseWhoLeft(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		served := make(chan []int)
		b := store.Batcher[int, int]{Serve: func(_ context.Context, inputs []int) ([]int, error) {
			served <- inputs
			return inputs, nil
		}}
		leaving, leave := context.WithCancel(t.Context())
		for i, ctx := range []context.Context{leaving, t.Context(), leaving, t.Context()} {
			go func() {
				got, err := b.Do(ctx, i)
				if left := i == 2; errors.Is(err, context.Canceled) != left || !left && got != i {
					t.Errorf("call %d is answered %d, %v", i, got, err)
				}
			}()
			synctest.Wait()
		}
		leave()
		synctest.Wait()
		if first, next := <-served, <-served; !slices.Equal(first, []int{0}) || !slices.Equal(next, []int{1, 3}) {
			t.Errorf("the batches are %v and %v", first, next)
		}
		synctest.Wait()
	})
}

func TestOnlyOverlappingCallsWaitForAPause(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const ms = time.Millisecond
		b := store.Batcher[time.Duration, int]{MaxPause: 50 * ms, Serve: func(_ context.Context, work []time.Duration) ([]int, error) {
			time.Sleep(work[0])
			return slices.Repeat([]int{len(work)}, len(work)), nil
		}}
		began := time.Now() // on the bubble's clock
		b.Do(t.Context(), 10*ms)
		b.Do(t.Context(), 10*ms)
		if took := time.Since(began); took != 20*ms {
			t.Errorf("two calls in a row take %s", took)
		}
		for work, pause := range map[time.Duration]time.Duration{5 * ms: 20 * ms, 100 * ms: 50 * ms} {
			began = time.Now()
			go b.Do(t.Context(), work)
			time.AfterFunc(work+pause-ms, func() { b.Do(t.Context(), 0) })
			synctest.Wait()
			if shared, _ := b.Do(t.Context(), 0); shared != 2 || time.Since(began) != work+pause {
				t.Errorf("after %s of work, %d calls are served at %s", work, shared, time.Since(began))
			}
			synctest.Wait()
		}
	})
}

func TestASecondBatchRunsBesideTheFirstOnceEightWaitAndNoThird(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		begun, end := make(chan int, 3), make(chan struct{})
		b := store.Batcher[int, int]{Parallel: true, Serve: func(_ context.Context, inputs []int) ([]int, error) {
			begun <- len(inputs)
			<-end
			return inputs, nil
		}}
		for i := range 20 {
			go b.Do(t.Context(), i)
			synctest.Wait()
		}
		if len(begun) != 2 {
			t.Errorf("%d batches run at a time", len(begun))
		}
		close(end)
		if sizes := []int{<-begun, <-begun, <-begun}; !slices.Equal(sizes, []int{1, 8, 11}) {
			t.Errorf("the batches have %v calls", sizes)
		}
		synctest.Wait()
	})
}

func TestABatchThatHangsOrPanicsStopsNoOther(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		hang := make(chan struct{})
		defer close(hang)
		b := store.Batcher[string, string]{Serve: func(_ context.Context, inputs []string) ([]string, error) {
			switch inputs[0] {
			case "hang":
				<-hang
			case "panic":
				panic("in a batch")
			}
			return inputs, nil
		}}
		go b.Do(t.Context(), "hang")
		synctest.Wait()
		if _, err := b.Do(t.Context(), "panic"); err == nil {
			t.Error("a panic is no error")
		}
		if got, err := b.Do(t.Context(), "next"); got != "next" || err != nil {
			t.Errorf("the next is answered %q, %v", got, err)
		}
	})
}

// failureWriter writes rows of the table failures by their ids, and says which way each went.
func failureWriter(db *store.DB) *store.BatchWriter[string, string] {
	insert := func(tx *gorm.DB, id string) error {
		return store.InsertRows(tx, "failures (id, subject, at)", [][]any{{id, "a'; DELETE FROM failures; -- ?", time.Now()}})
	}
	return store.NewBatchWriter(db, func(tx *gorm.DB, ids []string) (outcomes []*string, _ error) {
		for _, id := range ids {
			if err := insert(tx, id); err != nil {
				return nil, err
			}
			outcomes = append(outcomes, new("in a batch"))
		}
		return outcomes, nil
	}, func(*gorm.DB, string) (string, error) { return "alone", nil })
}

func TestABatchWhoseLastStatementFailsLeavesNothingBehind(t *testing.T) {
	dbtest.Each(t, func(t *testing.T, db *store.DB) {
		w := failureWriter(db)
		for _, c := range []struct{ id, key, want string }{
			{"1", "k1", "in a batch"},
			{"2", "k1", "in a batch"}, // the key is taken: its first outcome is the answer
			{"3", "k3", "in a batch"}, // on the same connection, whose BEGIN would commit what was left
			{"3", "k4", "alone"},
		} {
			got, err := w.Do(store.WithIdempotencyKey(t.Context(), store.IdempotencyKey{Scope: "s", Key: c.key}), c.id)
			if err != nil || got != c.want {
				t.Errorf("%+v: %s, %v", c, got, err)
			}
		}
		var ids []string
		const written = "SELECT id FROM failures WHERE subject LIKE 'a''; DELETE%' ORDER BY id"
		err := db.Read(t.Context()).Raw(written).Scan(&ids).Error
		if err != nil || !slices.Equal(ids, []string{"1", "3"}) {
			t.Errorf("written are %v (%v)", ids, err)
		}
	})
}

func TestQueriesOfABatchEachGetTheirOwnRowsOrAnError(t *testing.T) {
	dbtest.Each(t, func(t *testing.T, db *store.DB) {
		if _, err := failureWriter(db).Do(t.Context(), "1"); err != nil {
			t.Fatal(err)
		}
		w := store.NewBatchWriter(db, func(tx *gorm.DB, last []string) ([]*[3]int, error) {
			var rows [3][]*string
			var queries []store.Query
			for i, query := range []string{"SELECT id FROM failures WHERE id = '2'", "SELECT id FROM failures", last[0]} {
				queries = append(queries, store.Query{SQL: query,
					NextRow: store.AppendTo(&rows[i], func(id *string) []any { return []any{id} })})
			}
			err := store.RunQueries(tx, queries...)
			return []*[3]int{{len(rows[0]), len(rows[1]), len(rows[2])}}, err
		}, func(*gorm.DB, string) ([3]int, error) { return [3]int{-1}, nil })
		for last, want := range map[string][3]int{"SELECT 'a' UNION SELECT 'b'": {0, 1, 2}, "SELECT nothing_at_all": {-1}} {
			if got, err := w.Do(t.Context(), last); err != nil || got != want {
				t.Errorf("%s: %v, %v", last, got, err)
			}
		}
	})
}

// takesSeveralStatements reports whether a batch's connection runs two statements that are sent as one.
func takesSeveralStatements(t *testing.T, db *store.DB) bool {
	t.Helper()
	w := store.NewBatchWriter(db, func(tx *gorm.DB, _ []int) ([]*bool, error) {
		return []*bool{new(tx.Exec("DO 1; DO 2").Error == nil)}, nil
	}, func(*gorm.DB, int) (bool, error) { return false, errors.New("there was no batch") })
	several, err := w.Do(t.Context(), 0)
	if err != nil {
		t.Fatal(err)
	}
	return several
}

func TestOnlyABatchOnASingleMariaDBSendsSeveralStatementsAtOnce(t *testing.T) {
	if os.Getenv("GONGDI_TEST_MYSQL") == "" {
		t.Skip("an embedded database has no packets")
	}
	db, err := store.Open(t.Context(), dbtest.ServerAddress(t))
	if err != nil {
		t.Fatal(err)
	}
	dbtest.UseVault(t, db)
	defer db.Close()
	var single bool // other servers do not know the variable
	db.Read(t.Context()).Raw("SELECT NOT @@wsrep_on AND VERSION() LIKE '%MariaDB%'").Scan(&single)
	if got := takesSeveralStatements(t, db); got != single {
		t.Errorf("several statements: %v, a single MariaDB: %v", got, single)
	}
	if db.Read(t.Context()).Exec("DO 1; DO 2").Error == nil {
		t.Error("an ordinary connection takes several statements")
	}
}

func TestOnAClusterABatchSendsOneStatementAtATime(t *testing.T) {
	if takesSeveralStatements(t, dbtest.Cluster(t)[0]) {
		t.Error("a node takes several statements at once")
	}
}
