package ballot_test

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/evidence"
	"gongdi/service/voting"
	"gongdi/service/voting/authority"
	"gongdi/service/voting/ballot"
	"gongdi/service/voting/doors"
	"gongdi/service/voting/motion"
	. "gongdi/service/voting/votingtest"
)

// crowd collects what residents were promised.
type crowd struct {
	*Meeting
	nodes []*Office // where they come in, in turn; none for the meeting's own office
	next  atomic.Int64
	mu    sync.Mutex
	casts []ballot.Cast
	acked atomic.Int64
}

// nextOffice is where the next ballot comes in.
func (c *crowd) nextOffice() *Office {
	if len(c.nodes) == 0 {
		return c.Office
	}
	return c.nodes[c.next.Add(1)%int64(len(c.nodes))]
}

// vote casts and keeps the answer; nothing but not open may refuse it.
func (c *crowd) vote(ctx context.Context, at string, choice vote.Choice) bool {
	v := c.Ballot(at, choice)
	if c.Motion.IsAssembly() { // the same choice for every question
		v.Choice = ""
		for _, q := range c.Motion.Motions() {
			v.Marks = append(v.Marks, vote.Mark{MotionID: q.ID, Choice: choice})
		}
	}
	cast, err := c.nextOffice().Ballots.Cast(ctx, c.Estate.Of(at), v)
	if err != nil {
		if !errors.Is(err, motion.ErrNotOpen) {
			c.T.Errorf("casting says %v", err)
		}
		return false
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.casts = append(c.casts, cast)
	c.acked.Add(1)
	return true
}

// holds wants every voter's versions without a gap, the phone's latest one
// counting, and every promised one among them.
func (c *crowd) holds() {
	c.T.Helper()
	kept := map[string]bool{}
	for _, v := range c.RollRows() {
		var versions []model.Ballot
		c.Must(c.Store.Read(c.Ctx).Where("motion_id = ? AND voter_id = ?", c.Motion.ID, v.ID).Order("version").Find(&versions).Error)
		for i, b := range versions {
			kept[b.Digest] = true
			if b.Version != i+1 {
				c.T.Errorf("version %d comes after %d", b.Version, i)
			}
		}
		if v.Version != len(versions) {
			c.T.Errorf("the roll says version %d of %d", v.Version, len(versions))
		}
		phones := slices.DeleteFunc(versions, func(b model.Ballot) bool { return b.Channel != vote.Online })
		if n := len(phones); n > 0 && (v.CurrentVersion != phones[n-1].Version || v.Choice != phones[n-1].Choice) {
			c.T.Errorf("%d counts, the last from the phone is %d", v.CurrentVersion, phones[n-1].Version)
		}
	}
	for _, cast := range c.casts {
		if !kept[cast.Receipt.Digest] {
			c.T.Errorf("version %d was promised and is not there", cast.Receipt.Version)
		}
	}
}

func TestSixtyFourResidentsCastAtOnce(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		c := &crowd{Meeting: o.Open(o.Build(Flats(64)...))}
		var residents sync.WaitGroup
		for at := range c.Voters {
			residents.Go(func() {
				if !c.vote(o.Ctx, at, vote.Agree) {
					t.Errorf("%s is refused", at)
				}
			})
		}
		residents.Wait()
		c.holds()
		if n := o.Number("SELECT COUNT(*) FROM ballots"); n != 64 || c.Count().Totals.Agree.Heads != 64 {
			t.Errorf("%d ballots, counted %+v", n, c.Count().Totals)
		}
	})
}

func TestOneResidentFromManyConnectionsHasOneBallot(t *testing.T) {
	choices := []vote.Choice{vote.Agree, vote.Oppose, vote.Abstain}
	key := func(k string) context.Context {
		return store.WithIdempotencyKey(context.Background(), store.IdempotencyKey{Scope: "resident", Key: k, Digest: k})
	}
	for _, c := range []struct {
		name     string
		ctx      func(i int) context.Context
		choice   func(i int) vote.Choice
		versions int // 0 for as many as there come
	}{
		{"one choice, no key", func(int) context.Context { return context.Background() },
			func(int) vote.Choice { return vote.Agree }, 1},
		{"one choice, one key", func(int) context.Context { return key("k") }, func(int) vote.Choice { return vote.Agree },
			1},
		{"one choice, many keys", func(i int) context.Context { return key(fmt.Sprint("k", i)) },
			func(int) vote.Choice { return vote.Agree }, 1},
		{"three choices, no key", func(int) context.Context { return context.Background() },
			func(i int) vote.Choice { return choices[i%3] }, 0},
		{"three choices, a key each", func(i int) context.Context { return key(fmt.Sprint("k", i%3)) },
			func(i int) vote.Choice { return choices[i%3] }, 3},
	} {
		t.Run(c.name, func(t *testing.T) {
			EachRow(t, func(t *testing.T, o *Office) {
				b := &crowd{Meeting: o.Open(o.Build(Flats(2)...))}
				var phones sync.WaitGroup
				for i := range 30 { // as many versions as one may cast in a day
					phones.Go(func() { b.vote(c.ctx(i), "1-1-1", c.choice(i)) })
				}
				phones.Wait()
				b.holds()
				if len(b.casts) != 30 {
					t.Errorf("%d of 30 are answered", len(b.casts))
				}
				if n := len(b.VersionsOf("1-1-1")); c.versions > 0 && n != c.versions {
					t.Errorf("%d versions, want %d", n, c.versions)
				}
				if got := b.Finish().Totals; got.Participating().Heads != 1 {
					t.Errorf("counted %+v", got)
				}
			})
		})
	}
}

func TestARetryAfterAChangeOfMindOrTheCloseIsAnsweredAsTheFirst(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := &crowd{Meeting: o.Open(o.Build(Flats(1)...))}
		ctx := store.WithIdempotencyKey(o.Ctx, store.IdempotencyKey{Scope: "resident", Key: "first", Digest: "first"})
		b.vote(ctx, "1-1-1", vote.Agree)
		b.vote(o.Ctx, "1-1-1", vote.Oppose)
		b.vote(ctx, "1-1-1", vote.Agree)
		o.Time.Set(b.Motion.ClosesAt)
		b.vote(ctx, "1-1-1", vote.Agree)
		if len(b.casts) != 4 || b.casts[2].Receipt != b.casts[0].Receipt || b.casts[3].Receipt != b.casts[0].Receipt {
			t.Errorf("answered %+v", b.casts)
		}
		if v := b.Voter("1-1-1"); v.Choice != vote.Oppose || v.Version != 2 {
			t.Errorf("a retry became a ballot: %+v", v)
		}
	})
}

func TestAKeyThatHoldsAWholeAnswerIsStillRead(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := &crowd{Meeting: o.Open(o.Build(Flats(1)...))}
		b.vote(o.Ctx, "1-1-1", vote.Agree)
		ctx := store.WithIdempotencyKey(o.Ctx, store.IdempotencyKey{Scope: "resident", Key: "first", Digest: "first"})
		_, err := store.Do(ctx, o.Store, func(*gorm.DB) (ballot.Cast, error) { return b.casts[0], nil })
		o.Must(err)
		b.vote(o.Ctx, "1-1-1", vote.Oppose)
		b.vote(ctx, "1-1-1", vote.Agree)
		if len(b.casts) != 3 || !reflect.DeepEqual(b.casts[2], b.casts[0]) || b.Voter("1-1-1").Version != 2 {
			t.Errorf("answered %+v", b.casts)
		}
	})
}

// rush lets twelve goroutines cast for 96 homes, and does something when a
// third of the ballots are in.
func (c *crowd) rush(meanwhile func()) {
	var everybody sync.WaitGroup
	for g := range 12 {
		everybody.Go(func() {
			for i := range 8 {
				c.vote(c.Ctx, fmt.Sprintf("1-1-%d", g*8+i+1), vote.Agree)
			}
		})
	}
	everybody.Go(func() {
		for c.acked.Load() < 32 {
			time.Sleep(100 * time.Microsecond)
		}
		meanwhile()
	})
	everybody.Wait()
}

// shut wants the seal to hold exactly what was promised, and nothing after it.
func (c *crowd) shut() {
	c.T.Helper()
	sealed := c.SealedResult()
	for _, tally := range c.Count().Counted() { // of a sealed vote it is the signed one
		if n := c.acked.Load(); tally.Totals.Agree.Heads != n || sealed.Ballots.Count != n ||
			c.Number("SELECT COUNT(*) FROM ballots WHERE motion_id = ?", c.Motion.ID) != n {
			c.T.Errorf("promised %d, sealed %d of %d", n, tally.Totals.Agree.Heads, sealed.Ballots.Count)
		}
	}
	if n := c.acked.Load(); n < 32 {
		c.T.Errorf("only %d came in before", n)
	}
	bundle := c.ReadBundle()
	for _, cast := range c.casts {
		if got := bundle.CheckReceipt(cast.Receipt, c.Key.Public()); got.Presence != evidence.Present || !got.Current {
			c.T.Errorf("the receipt of version %d: %+v", cast.Receipt.Version, got)
		}
	}
	c.holds()
	for at := range c.Voters {
		if c.vote(c.Ctx, at, vote.Oppose) {
			c.T.Errorf("%s is taken after the seal", at)
		}
		break
	}
}

func TestAnEarlyCloseWaitsForBallotsUnderWayAndTakesNoneAfter(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		c := &crowd{Meeting: o.Open(o.Build(Flats(96)...))}
		c.rush(func() {
			if _, err := o.Replica().Seal(o.Ctx, Street, c.Motion.ID, "全部已投"); err != nil {
				t.Error(err)
			}
		})
		c.shut()
	})
}

func TestAtTheVeryInstantOfTheClosePromisedBallotsAreSealed(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		c := &crowd{Meeting: o.Open(o.Build(Flats(96)...), func(d *voting.Draft) { d.CountUntil = new(d.ClosesAt) })}
		o.Time.Set(c.Motion.ClosesAt.Add(-Millisecond))
		c.rush(func() {
			o.Time.Set(c.Motion.ClosesAt)
			var replicas sync.WaitGroup
			for range 2 {
				replicas.Go(func() {
					if err := o.Replica().SealDue(o.Ctx); err != nil {
						t.Error(err)
					}
				})
			}
			replicas.Wait()
		})
		for _, cast := range c.casts {
			if !cast.CastAt.Before(c.Motion.ClosesAt) {
				t.Errorf("taken at %v", cast.CastAt)
			}
		}
		c.shut()
	})
}

func TestWhoeverWaitedPastTheCloseIsTooLate(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		c := &crowd{Meeting: o.Open(o.Build(Flats(1)...))}
		o.Time.Set(c.Motion.ClosesAt.Add(-Millisecond))
		var phone sync.WaitGroup
		err := store.Tx(o.Ctx, o.Store, func(tx *gorm.DB) error {
			held := o.Store.Locked("SELECT position FROM roll_voters WHERE motion_id = ? AND id = ?")
			var position int
			if err := tx.Raw(held, c.Motion.ID, c.Voters["1-1-1"]).Scan(&position).Error; err != nil {
				return err
			}
			phone.Go(func() {
				if c.vote(o.Ctx, "1-1-1", vote.Agree) {
					t.Error("it is taken")
				}
			})
			time.Sleep(20 * time.Millisecond) // refused however long the phone takes to come and wait
			o.Time.Set(c.Motion.ClosesAt)
			return nil
		})
		phone.Wait()
		o.Must(err)
		if c.Voter("1-1-1").Version != 0 {
			t.Error("there is a ballot")
		}
	})
}

func TestPhonesClerksAndReadersDoNotStandInEachOthersWay(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		c := &crowd{Meeting: o.Open(o.Build(Flats(8)...), Twice, Shown)}
		sentinels := []error{ballot.ErrReasonMissing, ballot.ErrNothingWaiting, ballot.ErrOwnEntry}
		known := func(err error) {
			if err != nil && !slices.ContainsFunc(sentinels, func(s error) bool { return errors.Is(err, s) }) {
				t.Error(err)
			}
		}
		choices := []vote.Choice{vote.Agree, vote.Oppose, vote.Abstain}
		var everybody sync.WaitGroup
		for g := range 4 {
			replica := o.Replica()
			everybody.Go(func() {
				for i := range 16 {
					at := fmt.Sprintf("1-1-%d", (g+i)%8+1)
					c.vote(o.Ctx, at, choices[i%3])
					p := c.Paper(at, choices[g%3])
					p.Reason = []string{"", "更正"}[i%2]
					_, err := replica.Ballots.EnterPaper(o.Ctx, Clerk, p)
					known(err)
					_, err = replica.Ballots.ConfirmPaper(o.Ctx, Colleague, c.Motion.ID, c.Voters[at], 0)
					known(err)
					_, err = replica.Tally(o.Ctx, c.Motion.ID)
					known(err)
					_, _, err = replica.Doors.List(o.Ctx, doors.Query{MotionID: c.Motion.ID, Limit: 10})
					known(err)
				}
			})
		}
		everybody.Go(func() {
			for i := range 5 {
				_, err := o.Extend(o.Ctx, Clerk, c.Motion.ID, c.Motion.ClosesAt.Add(time.Duration(i+1)*time.Hour), "x")
				known(err)
			}
		})
		everybody.Wait()
		c.holds()
		c.Finish()
	})
}

// TestAHeldRowOrMotionStopsNobodyElsesBallot would wait for its own transaction otherwise.
func TestAHeldRowOrMotionStopsNobodyElsesBallot(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		if o.Store.Locked("") == "" {
			t.Skip("an embedded database has one writer")
		}
		c, other := &crowd{Meeting: o.Announced(o.Build(Flats(32)...))}, &crowd{Meeting: o.Open(o.Build(Flats(1)...))}
		var held, free sync.WaitGroup
		o.Must(store.Tx(o.Ctx, o.Store, func(tx *gorm.DB) error {
			o.Must(o.Store.LockRows(tx, "motions", "id = ?", other.Motion.ID))
			o.Must(o.Store.LockRows(tx, "roll_voters", "motion_id = ? AND id = ?", c.Motion.ID, c.Voters["1-1-1"]))
			held.Go(func() { other.vote(o.Ctx, "1-1-1", vote.Agree) })
			for at := range c.Voters {
				group := &free
				if at == "1-1-1" {
					group = &held
				}
				group.Go(func() { c.vote(o.Ctx, at, vote.Agree) })
			}
			free.Wait()
			if c.acked.Load() != 31 || other.acked.Load() != 0 {
				t.Errorf("%d and %d are cast while the rows are held", c.acked.Load(), other.acked.Load())
			}
			return nil
		}))
		held.Wait()
		if c.acked.Load() != 32 || other.acked.Load() != 1 {
			t.Errorf("%d and %d are cast in the end", c.acked.Load(), other.acked.Load())
		}
		c.holds()
	})
}

func TestBallotsCastTogetherEachKeepTheirOwnChoice(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		crowds := []*crowd{{Meeting: o.Announced(o.Build(Flats(24)...))}, {Meeting: o.Open(o.Build(Flats(24)...))}}
		choices := []vote.Choice{vote.Agree, vote.Oppose, vote.Abstain}
		var residents sync.WaitGroup
		for _, c := range crowds {
			n := 0
			for at := range c.Voters {
				n++
				changes := choices[:1+n%3]
				residents.Go(func() {
					for _, choice := range changes {
						c.vote(o.Ctx, at, choice)
					}
				})
			}
		}
		residents.Wait()
		for _, c := range crowds {
			c.holds()
			if got := c.Finish().Totals; got.Agree.Heads != 8 || got.Oppose.Heads != 8 || got.Abstain.Heads != 8 {
				t.Errorf("counted %+v", got)
			}
			c.WantValidBundle()
		}
	})
}

func TestNeighboursInTheSameBatchCastOnlyTheirOwnBallots(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		c := &crowd{Meeting: o.Open(o.Build(Flats(24)...))}
		places := slices.Sorted(maps.Keys(c.Voters))
		var residents sync.WaitGroup
		for i, at := range places {
			neighbour := c.Estate.Of(places[(i+1)%len(places)])
			residents.Go(func() {
				if _, err := c.Try(neighbour, c.Ballot(at, vote.Oppose)); !errors.Is(err, authority.ErrNotYourBallot) {
					t.Errorf("the neighbour of %s is answered %v", at, err)
				}
			})
			residents.Go(func() { c.vote(o.Ctx, at, vote.Agree) })
		}
		residents.Wait()
		if n := o.Number("SELECT COUNT(*) FROM ballots"); n != 24 || c.Finish().Totals.Agree.Heads != 24 {
			t.Errorf("%d ballots", n)
		}
	})
}
