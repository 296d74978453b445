package phonecheck

import (
	"sync"
	"time"

	"gongdi/internal/fault"
)

// ErrTooOften refuses wrong codes and script errors above their rate.
var ErrTooOften = fault.New(fault.TooMany, "phone_reports_limited", "次数太多，请一分钟后再试").After(time.Minute)

// Limits of one minute, on each replica.
const (
	perAddress = 10
	perReplica = 120
)

// minuteCounter counts events by address. The limit on all of them also bounds its memory.
type minuteCounter struct {
	mu        sync.Mutex
	since     time.Time
	total     int
	byAddress map[string]int
}

// admit reports whether the address is below the limits, and if so counts so many events.
func (c *minuteCounter) admit(address string, now time.Time, events int) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if now.Sub(c.since).Abs() >= time.Minute {
		c.since, c.total, c.byAddress = now, 0, map[string]int{}
	}
	if c.total >= perReplica || c.byAddress[address] >= perAddress {
		return false
	}
	if events > 0 {
		c.total += events
		c.byAddress[address] += events
	}
	return true
}
