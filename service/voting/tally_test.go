package voting_test

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"gorm.io/gorm"

	"gongdi/model/rule/vote"
	. "gongdi/service/voting/votingtest"
)

// onCount calls fn whenever the query that counts a roll has its snapshot.
func onCount(o *Office, fn func()) {
	o.Must(o.Store.Read(o.Ctx).Callback().Row().After("gorm:row").Register("test:count", func(db *gorm.DB) {
		if strings.Contains(db.Statement.SQL.String(), "GROUP BY building, unit, channel") {
			fn()
		}
	}))
}

func TestAVoterDoesNotShareACountThatBeganBeforeTheBallot(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(3)...), Shown)
		var counts atomic.Int64
		counting, release := make(chan struct{}), make(chan struct{})
		onCount(o, func() {
			if counts.Add(1) == 1 {
				close(counting)
				<-release
			}
		})
		read := func(ctx context.Context, want int64) {
			if got, err := o.Tally(ctx, b.Motion.ID); err != nil || got.Totals.Agree.Heads != want {
				t.Errorf("want %d ballots: %+v, %v", want, got, err)
			}
		}
		var early, late sync.WaitGroup
		leaving, leave := context.WithCancel(o.Ctx)
		early.Go(func() { read(leaving, 0) })
		<-counting
		leave() // which must not fail a count that others may share
		b.Cast("1-1-1", vote.Agree)
		const readers = 20
		for range readers {
			late.Go(func() { read(o.Ctx, 1) })
		}
		late.Wait()
		close(release)
		early.Wait()
		read(o.Ctx, 1) // the old count has not replaced the new one
		if n := counts.Load(); n > readers/4 {
			t.Errorf("%d readers made %d counts", readers, n)
		}
	})
}

func TestEveryAcknowledgedBallotIsInTheNextTally(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		e := o.Build(Flats(24)...)
		b := o.Open(e)
		var acknowledged atomic.Int64
		var voters sync.WaitGroup
		for i := range 24 {
			at := fmt.Sprint("1-1-", i+1)
			ballot := b.Ballot(at, vote.Agree)
			voters.Go(func() {
				if _, err := b.Try(e.Of(at), ballot); err != nil {
					t.Error(err)
				}
				want := acknowledged.Add(1)
				if got, err := o.Tally(o.Ctx, b.Motion.ID); err != nil || got.Totals.Participating().Heads < want {
					t.Errorf("want %d ballots or more: %+v, %v", want, got, err)
				}
			})
		}
		voters.Wait()
	})
}
