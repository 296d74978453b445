// Package capacity bounds the work under way, of each person and in all, so
// that one person cannot stop the others. It also paces the garbage collector.
package capacity

import (
	"context"
	"runtime"
	"slices"
	"sync"
	"time"

	"gongdi/internal/fault"
)

// ErrBusy says that as much is under way as the server can hold: of the person
// who asks, or in all.
var ErrBusy = fault.New(fault.Unavailable, "busy", "正在处理的内容太多，请稍候再试").After(5 * time.Second)

// HalfTheCores is how much heavy work may run at once, so that the rest of the
// server goes on beside it.
func HalfTheCores() int { return max(runtime.GOMAXPROCS(0)/2, 1) }

// Queue lets so many pieces of heavy work run at once. Whoever comes meanwhile
// waits, and each person is served in turn: a hundred pieces of one person keep
// another waiting for one.
type Queue struct {
	AtOnce  int // pieces under way
	Waiting int // of one person; a further one is ErrBusy

	mu      sync.Mutex
	running int
	waiting map[string][]chan struct{}
	turns   []string // the persons who wait, the next one first
}

// Enter waits until a piece of a person's work may begin. Whoever is let in
// calls leave when it is done.
func (q *Queue) Enter(ctx context.Context, person string) (leave func(), err error) {
	q.mu.Lock()
	if q.running < q.AtOnce {
		q.running++
		q.mu.Unlock()
		return q.leave, nil
	}
	if len(q.waiting[person]) >= q.Waiting {
		q.mu.Unlock()
		return nil, ErrBusy
	}
	if len(q.waiting[person]) == 0 {
		q.turns = append(q.turns, person)
	}
	if q.waiting == nil {
		q.waiting = map[string][]chan struct{}{}
	}
	turn := make(chan struct{})
	q.waiting[person] = append(q.waiting[person], turn)
	q.mu.Unlock()
	select {
	case <-turn:
		return q.leave, nil
	case <-ctx.Done():
		q.giveUp(person, turn)
		return nil, ctx.Err()
	}
}

func (q *Queue) leave() {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.letNextIn()
}

// letNextIn gives the place that became free to the next person.
func (q *Queue) letNextIn() {
	if len(q.turns) == 0 {
		q.running--
		return
	}
	person := q.turns[0]
	q.turns = q.turns[1:]
	close(q.waiting[person][0])
	q.waiting[person] = q.waiting[person][1:]
	if len(q.waiting[person]) > 0 {
		q.turns = append(q.turns, person)
	} else {
		delete(q.waiting, person)
	}
}

func (q *Queue) giveUp(person string, turn chan struct{}) {
	q.mu.Lock()
	defer q.mu.Unlock()
	at := slices.Index(q.waiting[person], turn)
	if at < 0 { // let in at this moment
		q.letNextIn()
		return
	}
	q.waiting[person] = slices.Delete(q.waiting[person], at, at+1)
	if len(q.waiting[person]) == 0 {
		delete(q.waiting, person)
		q.turns = slices.DeleteFunc(q.turns, func(p string) bool { return p == person })
	}
}

// Budget bounds what is held at once, such as bytes of requests: of each person
// and in all.
type Budget struct {
	Each, All int64

	mu   sync.Mutex
	held map[string]int64
	sum  int64
}

// Reserve holds so much for a person until giveBack is called. More than a bound
// allows is ErrBusy.
func (b *Budget) Reserve(person string, amount int64) (giveBack func(), err error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.held[person]+amount > b.Each || b.sum+amount > b.All {
		return nil, ErrBusy
	}
	if b.held == nil {
		b.held = map[string]int64{}
	}
	b.held[person] += amount
	b.sum += amount
	return func() {
		b.mu.Lock()
		defer b.mu.Unlock()
		b.sum -= amount
		if b.held[person] -= amount; b.held[person] == 0 {
			delete(b.held, person)
		}
	}, nil
}

type addressInContext struct{}

// WithAddress notes the network address that a request comes from.
func WithAddress(ctx context.Context, address string) context.Context {
	return context.WithValue(ctx, addressInContext{}, address)
}

// AddressOf is the address that a request comes from; empty for work without one.
func AddressOf(ctx context.Context) string {
	address, _ := ctx.Value(addressInContext{}).(string)
	return address
}
