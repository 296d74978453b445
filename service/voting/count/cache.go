package count

import (
	"sync"
	"time"

	"gongdi/model"
)

// Cache keeps each motion's last count for a second, and no longer than the
// next ballot that this process takes.
type Cache struct {
	mu   sync.Mutex
	kept map[string]cachedTally
	// generation grows with each Drop, so that a count begun before a ballot is not cached after it.
	generation uint64
}

type cachedTally struct {
	tally *Tally
	until time.Time
}

const cacheTTL = time.Second

// Drop forgets a motion's tally: what counts has changed.
func (k *Cache) Drop(id string) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.generation++
	delete(k.kept, id)
}

// Find gives a tally that still holds, or nil, and the generation to store the next one with.
func (k *Cache) Find(id string, now time.Time) (*Tally, uint64) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if kept, ok := k.kept[id]; ok && now.Before(kept.until) {
		return kept.tally, k.generation
	}
	return nil, k.generation
}

// maxCached bounds the memory; beyond it all are counted anew.
const maxCached = 1000

// Store holds a tally until an instant, unless something has changed since its generation.
func (k *Cache) Store(id string, t *Tally, generation uint64, until time.Time) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.kept == nil || len(k.kept) >= maxCached {
		k.kept = map[string]cachedTally{}
	}
	if generation == k.generation {
		k.kept[id] = cachedTally{tally: t, until: until}
	}
}

// ExpiryOf is when a kept tally is over: after a second, or when the motion's
// status changes.
func ExpiryOf(m *model.Motion, now time.Time) time.Time {
	end := now.Add(cacheTTL)
	for _, change := range []time.Time{m.OpensAt, m.ClosesAt, m.CountUntil} {
		if change.After(now) && change.Before(end) {
			end = change
		}
	}
	return end
}
