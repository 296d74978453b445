package demo

import (
	"sync/atomic"
	"time"

	"gongdi/model/quantity"
)

// Clock is a clock that can be set back, so that the demo can seed events in the past.
type Clock struct {
	now  func() time.Time
	back atomic.Int64 // how far the clock is set back, in nanoseconds
}

// NewClock returns a clock that follows now.
func NewClock(now func() time.Time) *Clock { return &Clock{now: now} }

// Now returns the time that the clock shows.
func (c *Clock) Now() time.Time { return c.now().Add(-time.Duration(c.back.Load())) }

// daysAgo sets the clock to the given number of days before the real time. A negative number sets it ahead.
func (c *Clock) daysAgo(days float64) { c.back.Store(int64(days * 24 * float64(time.Hour))) }

func (c *Clock) turnTo(t time.Time) { c.back.Store(int64(c.now().Sub(t))) }

func (s *Street) today() quantity.Date { return quantity.DateOf(s.clock.Now()) }
