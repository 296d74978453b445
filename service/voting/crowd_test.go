package voting_test

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/evidence"
	"gongdi/service/store"
	"gongdi/service/voting"
	"gongdi/service/voting/authority"
	"gongdi/service/voting/ballot"
	"gongdi/service/voting/doors"
	"gongdi/service/voting/motion"
)

// crowd collects what residents were promised.
type crowd struct {
	*meeting
	nodes []*office // where they come in, in turn; none for the meeting's own office
	next  atomic.Int64
	mu    sync.Mutex
	casts []ballot.Cast
	acked atomic.Int64
}

// nextOffice is where the next ballot comes in.
func (c *crowd) nextOffice() *office {
	if len(c.nodes) == 0 {
		return c.office
	}
	return c.nodes[c.next.Add(1)%int64(len(c.nodes))]
}

// vote casts and keeps the answer; nothing but not open may refuse it.
func (c *crowd) vote(ctx context.Context, at string, choice vote.Choice) bool {
	cast, err := c.nextOffice().Ballots.Cast(ctx, c.e.of(at), c.ballot(at, choice))
	if err != nil {
		if !errors.Is(err, motion.ErrNotOpen) {
			c.t.Errorf("casting says %v", err)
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
	c.t.Helper()
	kept := map[string]bool{}
	for _, v := range c.roll() {
		var versions []model.Ballot
		c.must(c.db.Read(c.ctx).Where("motion_id = ? AND voter_id = ?", c.m.ID, v.ID).Order("version").Find(&versions).Error)
		for i, b := range versions {
			kept[b.Digest] = true
			if b.Version != i+1 {
				c.t.Errorf("version %d comes after %d", b.Version, i)
			}
		}
		if v.Version != len(versions) {
			c.t.Errorf("the roll says version %d of %d", v.Version, len(versions))
		}
		phones := slices.DeleteFunc(versions, func(b model.Ballot) bool { return b.Channel != vote.Online })
		if n := len(phones); n > 0 && (v.CurrentVersion != phones[n-1].Version || v.Choice != phones[n-1].Choice) {
			c.t.Errorf("%d counts, the last from the phone is %d", v.CurrentVersion, phones[n-1].Version)
		}
	}
	for _, cast := range c.casts {
		if !kept[cast.Receipt.Digest] {
			c.t.Errorf("version %d was promised and is not there", cast.Receipt.Version)
		}
	}
}

func TestSixtyFourResidentsCastAtOnce(t *testing.T) {
	eachRow(t, func(t *testing.T, o *office) {
		c := &crowd{meeting: o.open(o.build(flats(64)...))}
		var residents sync.WaitGroup
		for at := range c.voters {
			residents.Go(func() {
				if !c.vote(o.ctx, at, vote.Agree) {
					t.Errorf("%s is refused", at)
				}
			})
		}
		residents.Wait()
		c.holds()
		if n := o.number("SELECT COUNT(*) FROM ballots"); n != 64 || c.count().Totals.Agree.Heads != 64 {
			t.Errorf("%d ballots, counted %+v", n, c.count().Totals)
		}
	})
}

func TestOneResidentFromManyConnectionsHasOneBallot(t *testing.T) {
	choices := []vote.Choice{vote.Agree, vote.Oppose, vote.Abstain}
	key := func(k string) context.Context {
		return store.WithKey(context.Background(), store.Key{Scope: "resident", Key: k, Digest: k})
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
			eachRow(t, func(t *testing.T, o *office) {
				b := &crowd{meeting: o.open(o.build(flats(2)...))}
				var phones sync.WaitGroup
				for i := range 32 {
					phones.Go(func() { b.vote(c.ctx(i), "1-1-1", c.choice(i)) })
				}
				phones.Wait()
				b.holds()
				if len(b.casts) != 32 {
					t.Errorf("%d of 32 are answered", len(b.casts))
				}
				if n := len(b.versions("1-1-1")); c.versions > 0 && n != c.versions {
					t.Errorf("%d versions, want %d", n, c.versions)
				}
				if got := b.finish().Totals; got.Participating().Heads != 1 {
					t.Errorf("counted %+v", got)
				}
			})
		})
	}
}

func TestARetryAfterAChangeOfMindOrTheCloseIsAnsweredAsTheFirst(t *testing.T) {
	eachRow(t, func(t *testing.T, o *office) {
		b := &crowd{meeting: o.open(o.build(flats(1)...))}
		ctx := store.WithKey(o.ctx, store.Key{Scope: "resident", Key: "first", Digest: "first"})
		b.vote(ctx, "1-1-1", vote.Agree)
		b.vote(o.ctx, "1-1-1", vote.Oppose)
		b.vote(ctx, "1-1-1", vote.Agree)
		o.clock.set(b.m.ClosesAt)
		b.vote(ctx, "1-1-1", vote.Agree)
		if len(b.casts) != 4 || b.casts[2].Receipt != b.casts[0].Receipt || b.casts[3].Receipt != b.casts[0].Receipt {
			t.Errorf("answered %+v", b.casts)
		}
		if v := b.voter("1-1-1"); v.Choice != vote.Oppose || v.Version != 2 {
			t.Errorf("a retry became a ballot: %+v", v)
		}
	})
}

func TestAKeyThatHoldsAWholeAnswerIsStillRead(t *testing.T) {
	eachRow(t, func(t *testing.T, o *office) {
		b := &crowd{meeting: o.open(o.build(flats(1)...))}
		b.vote(o.ctx, "1-1-1", vote.Agree)
		ctx := store.WithKey(o.ctx, store.Key{Scope: "resident", Key: "first", Digest: "first"})
		_, err := store.Do(ctx, o.db, func(*gorm.DB) (ballot.Cast, error) { return b.casts[0], nil })
		o.must(err)
		b.vote(o.ctx, "1-1-1", vote.Oppose)
		b.vote(ctx, "1-1-1", vote.Agree)
		if len(b.casts) != 3 || b.casts[2] != b.casts[0] || b.voter("1-1-1").Version != 2 {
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
				c.vote(c.ctx, fmt.Sprintf("1-1-%d", g*8+i+1), vote.Agree)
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
	c.t.Helper()
	sealed := c.sealedResult()
	if n := c.acked.Load(); sealed.Tally.Agree.Heads != n || sealed.Ballots.Count != n ||
		c.number("SELECT COUNT(*) FROM ballots WHERE motion_id = ?", c.m.ID) != n {
		c.t.Errorf("promised %d, sealed %d of %d", n, sealed.Tally.Agree.Heads, sealed.Ballots.Count)
	}
	if n := c.acked.Load(); n < 32 {
		c.t.Errorf("only %d came in before", n)
	}
	bundle := c.bundle()
	for _, cast := range c.casts {
		if got := bundle.CheckReceipt(cast.Receipt, c.Key.Public()); got.Presence != evidence.Present || !got.Current {
			c.t.Errorf("the receipt of version %d: %+v", cast.Receipt.Version, got)
		}
	}
	c.holds()
	for at := range c.voters {
		if c.vote(c.ctx, at, vote.Oppose) {
			c.t.Errorf("%s is taken after the seal", at)
		}
		break
	}
}

func TestAnEarlyCloseWaitsForBallotsUnderWayAndTakesNoneAfter(t *testing.T) {
	eachRow(t, func(t *testing.T, o *office) {
		c := &crowd{meeting: o.open(o.build(flats(96)...))}
		c.rush(func() {
			if _, err := o.replica().Seal(o.ctx, street, c.m.ID, "全部已投"); err != nil {
				t.Error(err)
			}
		})
		c.shut()
	})
}

func TestAtTheVeryInstantOfTheClosePromisedBallotsAreSealed(t *testing.T) {
	eachRow(t, func(t *testing.T, o *office) {
		c := &crowd{meeting: o.open(o.build(flats(96)...), func(d *voting.Draft) { d.CountUntil = new(d.ClosesAt) })}
		o.clock.set(c.m.ClosesAt.Add(-ms))
		c.rush(func() {
			o.clock.set(c.m.ClosesAt)
			var replicas sync.WaitGroup
			for range 2 {
				replicas.Go(func() {
					if err := o.replica().SealDue(o.ctx); err != nil {
						t.Error(err)
					}
				})
			}
			replicas.Wait()
		})
		for _, cast := range c.casts {
			if !cast.CastAt.Before(c.m.ClosesAt) {
				t.Errorf("taken at %v", cast.CastAt)
			}
		}
		c.shut()
	})
}

func TestWhoeverWaitedPastTheCloseIsTooLate(t *testing.T) {
	eachRow(t, func(t *testing.T, o *office) {
		c := &crowd{meeting: o.open(o.build(flats(1)...))}
		o.clock.set(c.m.ClosesAt.Add(-ms))
		var phone sync.WaitGroup
		err := store.Tx(o.ctx, o.db, func(tx *gorm.DB) error {
			held := o.db.Locked("SELECT position FROM roll_voters WHERE motion_id = ? AND id = ?")
			var position int
			if err := tx.Raw(held, c.m.ID, c.voters["1-1-1"]).Scan(&position).Error; err != nil {
				return err
			}
			phone.Go(func() {
				if c.vote(o.ctx, "1-1-1", vote.Agree) {
					t.Error("it is taken")
				}
			})
			time.Sleep(20 * time.Millisecond) // refused however long the phone takes to come and wait
			o.clock.set(c.m.ClosesAt)
			return nil
		})
		phone.Wait()
		o.must(err)
		if c.voter("1-1-1").Version != 0 {
			t.Error("there is a ballot")
		}
	})
}

func TestPhonesClerksAndReadersDoNotStandInEachOthersWay(t *testing.T) {
	eachRow(t, func(t *testing.T, o *office) {
		c := &crowd{meeting: o.open(o.build(flats(8)...), twice, shown)}
		sentinels := []error{ballot.ErrReasonMissing, ballot.ErrNothingWaiting, ballot.ErrOwnEntry}
		known := func(err error) {
			if err != nil && !slices.ContainsFunc(sentinels, func(s error) bool { return errors.Is(err, s) }) {
				t.Error(err)
			}
		}
		choices := []vote.Choice{vote.Agree, vote.Oppose, vote.Abstain}
		var everybody sync.WaitGroup
		for g := range 4 {
			replica := o.replica()
			everybody.Go(func() {
				for i := range 16 {
					at := fmt.Sprintf("1-1-%d", (g+i)%8+1)
					c.vote(o.ctx, at, choices[i%3])
					p := c.paper(at, choices[g%3])
					p.Reason = []string{"", "更正"}[i%2]
					_, err := replica.Ballots.EnterPaper(o.ctx, clerk, p)
					known(err)
					_, err = replica.Ballots.ConfirmPaper(o.ctx, colleague, c.m.ID, c.voters[at])
					known(err)
					_, err = replica.Tally(o.ctx, c.m.ID)
					known(err)
					_, _, err = replica.Doors.List(o.ctx, doors.Query{MotionID: c.m.ID, Limit: 10})
					known(err)
				}
			})
		}
		everybody.Go(func() {
			for i := range 5 {
				_, err := o.Extend(o.ctx, clerk, c.m.ID, c.m.ClosesAt.Add(time.Duration(i+1)*time.Hour), "x")
				known(err)
			}
		})
		everybody.Wait()
		c.holds()
		c.finish()
	})
}

// TestAHeldRowOrMotionStopsNobodyElsesBallot would wait for its own transaction otherwise.
func TestAHeldRowOrMotionStopsNobodyElsesBallot(t *testing.T) {
	eachRow(t, func(t *testing.T, o *office) {
		if o.db.Locked("") == "" {
			t.Skip("an embedded database has one writer")
		}
		c, other := &crowd{meeting: o.announce(o.build(flats(32)...))}, &crowd{meeting: o.open(o.build(flats(1)...))}
		var held, free sync.WaitGroup
		o.must(store.Tx(o.ctx, o.db, func(tx *gorm.DB) error {
			o.must(o.db.HoldRows(tx, "motions", "id = ?", other.m.ID))
			o.must(o.db.HoldRows(tx, "roll_voters", "motion_id = ? AND id = ?", c.m.ID, c.voters["1-1-1"]))
			held.Go(func() { other.vote(o.ctx, "1-1-1", vote.Agree) })
			for at := range c.voters {
				group := &free
				if at == "1-1-1" {
					group = &held
				}
				group.Go(func() { c.vote(o.ctx, at, vote.Agree) })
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
	eachRow(t, func(t *testing.T, o *office) {
		crowds := []*crowd{{meeting: o.announce(o.build(flats(24)...))}, {meeting: o.open(o.build(flats(24)...))}}
		choices := []vote.Choice{vote.Agree, vote.Oppose, vote.Abstain}
		var residents sync.WaitGroup
		for _, c := range crowds {
			n := 0
			for at := range c.voters {
				n++
				changes := choices[:1+n%3]
				residents.Go(func() {
					for _, choice := range changes {
						c.vote(o.ctx, at, choice)
					}
				})
			}
		}
		residents.Wait()
		for _, c := range crowds {
			c.holds()
			if got := c.finish().Totals; got.Agree.Heads != 8 || got.Oppose.Heads != 8 || got.Abstain.Heads != 8 {
				t.Errorf("counted %+v", got)
			}
			c.sound()
		}
	})
}

func TestNeighboursInTheSameBatchCastOnlyTheirOwnBallots(t *testing.T) {
	eachRow(t, func(t *testing.T, o *office) {
		c := &crowd{meeting: o.open(o.build(flats(24)...))}
		places := slices.Sorted(maps.Keys(c.voters))
		var residents sync.WaitGroup
		for i, at := range places {
			neighbour := c.e.of(places[(i+1)%len(places)])
			residents.Go(func() {
				if _, err := c.try(neighbour, c.ballot(at, vote.Oppose)); !errors.Is(err, authority.ErrNotYourBallot) {
					t.Errorf("the neighbour of %s is answered %v", at, err)
				}
			})
			residents.Go(func() { c.vote(o.ctx, at, vote.Agree) })
		}
		residents.Wait()
		if n := o.number("SELECT COUNT(*) FROM ballots"); n != 24 || c.finish().Totals.Agree.Heads != 24 {
			t.Errorf("%d ballots", n)
		}
	})
}
