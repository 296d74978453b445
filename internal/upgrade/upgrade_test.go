package upgrade_test

import (
	"context"
	"errors"
	"slices"
	"sync"
	"testing"
	"time"

	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
	"gongdi/internal/upgrade"
)

var errStep = errors.New("the step failed")

// recorder is a list whose steps note that they ran.
type recorder struct {
	upgrade.List
	t       *testing.T
	ran     []int
	failing int // the number of the step that fails
}

func newRecorder(t *testing.T, db *store.DB, steps ...upgrade.Step) *recorder {
	r := &recorder{List: upgrade.List{DB: db, Now: time.Now}, t: t}
	for _, step := range steps {
		step.Run = func(context.Context) error {
			r.ran = append(r.ran, step.Number)
			if step.Number == r.failing {
				return errStep
			}
			return nil
		}
		r.Steps = append(r.Steps, step)
	}
	return r
}

func (r *recorder) wantRun(run func(context.Context) error, wantErr error, want ...int) {
	r.t.Helper()
	r.ran = nil
	if err := run(r.t.Context()); !errors.Is(err, wantErr) || !slices.Equal(r.ran, want) {
		r.t.Errorf("ran %v with error %v, want %v with %v", r.ran, err, want, wantErr)
	}
}

func TestStepsRunOnceAndInOrder(t *testing.T) {
	dbtest.Each(t, func(t *testing.T, db *store.DB) {
		r := newRecorder(t, db, upgrade.Step{Number: 1}, upgrade.Step{Number: 2, Background: true},
			upgrade.Step{Number: 3}, upgrade.Step{Number: 4, Background: true})
		r.wantRun(r.RunAtStart, nil, 1, 3)
		r.wantRun(r.RunBackground, nil, 2, 4)
		r.wantRun(r.RunAtStart, nil)
		r.wantRun(r.RunBackground, nil)

		next := newRecorder(t, db, upgrade.Step{Number: 1}, upgrade.Step{Number: 5})
		next.wantRun(next.RunAtStart, nil, 5)
	})
}

func TestAFailedStartGoesOnWhereItStopped(t *testing.T) {
	r := newRecorder(t, dbtest.SQLite(t), upgrade.Step{Number: 1}, upgrade.Step{Number: 2}, upgrade.Step{Number: 3})
	r.failing = 2
	r.wantRun(r.RunAtStart, errStep, 1, 2)
	r.failing = 0
	r.wantRun(r.RunAtStart, nil, 2, 3)
}

func TestAFailedBackgroundStepIsRepeatedAndBlocksNoOther(t *testing.T) {
	r := newRecorder(t, dbtest.SQLite(t), upgrade.Step{Number: 1, Background: true},
		upgrade.Step{Number: 2, Background: true})
	r.failing = 1
	r.wantRun(r.RunBackground, errStep, 1, 2)
	r.failing = 0
	r.wantRun(r.RunBackground, nil, 1)
}

func TestNoRowSkipsAStepThatRecordsItself(t *testing.T) {
	r := newRecorder(t, dbtest.SQLite(t), upgrade.Step{Number: 1})
	r.wantRun(r.RunAtStart, nil, 1)
	r.Steps[0].RecordsItself = true
	r.wantRun(r.RunAtStart, nil, 1)
}

func TestANumberThatIsUsedTwiceIsRefused(t *testing.T) {
	r := newRecorder(t, dbtest.SQLite(t), upgrade.Step{Number: 1}, upgrade.Step{Number: 1, Background: true})
	if err := r.RunAtStart(t.Context()); err == nil || len(r.ran) > 0 {
		t.Errorf("ran %v with error %v", r.ran, err)
	}
}

func TestReplicasThatStartTogetherAllSucceed(t *testing.T) {
	dbtest.Each(t, func(t *testing.T, db *store.DB) {
		const count = 3
		var running, replicas sync.WaitGroup
		running.Add(count)
		list := upgrade.List{DB: db, Now: time.Now, Steps: []upgrade.Step{{Number: 1, Run: func(context.Context) error {
			running.Done()
			running.Wait()
			return nil
		}}}}
		for range count {
			replicas.Go(func() {
				if err := list.RunAtStart(t.Context()); err != nil {
					t.Error(err)
				}
			})
		}
		replicas.Wait()
		later := newRecorder(t, db, upgrade.Step{Number: 1})
		later.wantRun(later.RunAtStart, nil)
	})
}
