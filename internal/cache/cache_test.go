package cache

import (
	"testing"
	"time"
)

var now = time.Date(2026, 5, 1, 0, 0, 0, 0, time.UTC)

func TestAValueReadBeforeAnInvalidationIsNotCached(t *testing.T) {
	var c Cache[string, int]
	for name, invalidate := range map[string]func(){"Drop": func() { c.Drop("m") }, "Clear": c.Clear} {
		_, ticket, _ := c.Get("m", now)
		c.Put("m", 1, ticket)
		invalidate()
		c.Put("m", 1, ticket)
		if _, _, ok := c.Get("m", now); ok {
			t.Errorf("a value outlives %s", name)
		}
	}
}

func TestAValueLastsASecondOrUntilItsDeadline(t *testing.T) {
	for _, c := range []struct {
		name           string
		deadline, read time.Duration
		found          bool
	}{
		{"just before the second ends", time.Hour, TTL - 1, true},
		{"when the second ends", time.Hour, TTL, false},
		{"just before the deadline", TTL / 2, TTL/2 - 1, true},
		{"at the deadline", TTL / 2, TTL / 2, false},
		{"a deadline in the past does not count", -TTL, 0, true},
		{"after the clock went back", time.Hour, -1, false},
	} {
		var values Cache[string, int]
		_, ticket, _ := values.Get("m", now)
		values.Put("m", 7, ticket, now.Add(c.deadline))
		if value, _, ok := values.Get("m", now.Add(c.read)); ok != c.found || ok && value != 7 {
			t.Errorf("%s: %d, %t", c.name, value, ok)
		}
	}
}

func TestMemoryIsBounded(t *testing.T) {
	for pause, most := range map[time.Duration]int{0: maxEntries, TTL / 10: minSweep} {
		var c Cache[int, int]
		for i := range 3 * maxEntries {
			_, ticket, _ := c.Get(i, now.Add(time.Duration(i)*pause))
			if c.Put(i, i, ticket); len(c.entries) > most {
				t.Fatalf("%d entries with a pause of %s", len(c.entries), pause)
			}
		}
	}
}
