package simulation

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"gongdi/api/apitest"
)

// The calendar of a month, from the start of the test server's clock.
const (
	publication = 3 * day
	newcomers   = 8 * day // owners whom the first list lacks reach for their phones
	closing     = 13*day + 8*time.Hour
	lastEntry   = 18 * day
	countingEnd = 20 * day
)

// fact is something that happened. A new kind needs a function that draws it, and its name in a list of kinds.
type fact struct {
	kind    string
	subject string // the vote, survey or account, or empty for the register
	home    string
	detail  string // for the report of a failure
	at      time.Duration

	// isFixed marks a resident's act or an event of the calendar. Any other fact is entered at some time after at.
	isFixed bool
	// needs are entered before this fact in every order.
	needs []*fact
	// enter reports whether the server took the fact. If not, staff put it aside and try it again later.
	enter func(*replay) bool
}

// subject is a vote, a survey, or anything else that ends in figures.
type subject interface {
	// work finishes what can be finished while entries still come, and reports whether it found anything.
	work(*replay) bool
	// finish ends the subject once everything is entered, and notes its figures.
	finish(*replay)
}

// month is what one seed draws. It holds nothing of a server, so that every order can enter it anew.
type month struct {
	*rand.Rand
	seed     uint64
	people   world // only invents them
	estate   *estate
	flats    []*flat
	subjects []subject
	facts    []*fact
}

func drawMonth(seed uint64) *month {
	m := &month{Rand: rand.New(rand.NewPCG(seed, 0)), seed: seed}
	m.drawRegister()
	m.drawVotes()
	m.drawSurveys()
	for range 4 {
		m.add(&fact{kind: "a look at the open matters", at: publication, enter: func(r *replay) bool {
			r.work()
			return true
		}})
	}
	m.drawMoney()
	return m
}

func (m *month) add(f *fact) *fact {
	m.facts = append(m.facts, f)
	return f
}

func (m *month) oneIn(n int) bool { return m.IntN(n) == 0 }

func (m *month) oneOf(texts ...string) string { return texts[m.IntN(len(texts))] }

func (m *month) between(from, until time.Duration) time.Duration {
	return drawMinute(m.Rand, from, until)
}

func drawMinute(random *rand.Rand, from, until time.Duration) time.Duration {
	return from + time.Duration(random.Int64N(int64((until-from)/time.Minute)+1))*time.Minute
}

func instantOf(at time.Duration) time.Time { return apitest.Start.Add(at) }
func dateOf(at time.Duration) string       { return instantOf(at).Format(time.DateOnly) }

// order chooses when staff enter a fact, between the earliest and the latest time that it allows.
type order struct {
	name   string
	choose func(random *rand.Rand, f *fact, earliest, latest time.Duration) time.Duration
}

var orders = []order{
	{"at once", func(_ *rand.Rand, _ *fact, earliest, _ time.Duration) time.Duration { return earliest }},
	{"last first", func(_ *rand.Rand, f *fact, earliest, latest time.Duration) time.Duration {
		return max(earliest, latest-(f.at/20).Truncate(time.Minute))
	}},
	{"at random", func(random *rand.Rand, _ *fact, earliest, latest time.Duration) time.Duration {
		return drawMinute(random, earliest, latest)
	}},
}

// slot is a fact with the time of its entry.
type slot struct {
	*fact
	enteredAt time.Duration
}

// schedule returns the month's facts as one order enters them.
func (m *month) schedule(o order) []slot {
	random := rand.New(rand.NewPCG(m.seed, 1))
	latest := m.findLatestEntries()
	times := map[*fact]time.Duration{}
	var place func(*fact) time.Duration
	place = func(f *fact) time.Duration {
		if at, isPlaced := times[f]; isPlaced {
			return at
		}
		earliest := f.at
		for _, needed := range f.needs {
			earliest = max(earliest, place(needed)+time.Minute)
		}
		if earliest > latest[f] {
			panic(fmt.Sprintf("seed %d leaves no time for %+v", m.seed, f))
		}
		times[f] = o.choose(random, f, earliest, latest[f])
		return times[f]
	}
	var slots []slot
	for _, f := range m.facts {
		slots = append(slots, slot{f, place(f)})
	}
	slices.SortStableFunc(slots, func(a, b slot) int { return cmp.Compare(a.enteredAt, b.enteredAt) })
	return slots
}

// findLatestEntries returns how long each fact can wait without passing a fixed one that needs it.
func (m *month) findLatestEntries() map[*fact]time.Duration {
	latest := map[*fact]time.Duration{}
	var limit func(*fact, time.Duration)
	limit = func(f *fact, until time.Duration) {
		if f.isFixed {
			until = min(until, f.at)
		}
		if known, isKnown := latest[f]; isKnown && known <= until {
			return
		}
		latest[f] = until
		for _, needed := range f.needs {
			limit(needed, until-time.Minute)
		}
	}
	for _, f := range m.facts {
		limit(f, lastEntry)
	}
	return latest
}
