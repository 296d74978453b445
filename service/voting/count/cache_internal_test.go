package count

import (
	"fmt"
	"testing"
	"time"
)

func TestACountBegunBeforeABallotIsNotKeptAfterIt(t *testing.T) {
	now := time.Date(2026, 9, 1, 1, 0, 0, 0, time.UTC)
	var k Cache
	_, turn := k.Find("m", now)
	k.Drop("m") // a ballot, while we count
	k.Store("m", &Tally{}, turn, now.Add(cacheTTL))
	if kept, _ := k.Find("m", now); kept != nil {
		t.Error("a stale count is kept")
	}
	_, turn = k.Find("m", now)
	k.Store("m", &Tally{}, turn, now.Add(cacheTTL))
	if kept, _ := k.Find("m", now.Add(cacheTTL-1)); kept == nil {
		t.Error("an unchanged count is not kept")
	}
	if kept, _ := k.Find("m", now.Add(cacheTTL)); kept != nil {
		t.Error("it is kept for more than a second")
	}
}

func TestKeptTalliesAreBounded(t *testing.T) {
	now := time.Date(2026, 9, 1, 1, 0, 0, 0, time.UTC)
	var k Cache
	for i := range 3 * maxCached {
		k.Store(fmt.Sprint(i), &Tally{}, 0, now.Add(cacheTTL))
		if len(k.kept) > maxCached {
			t.Fatalf("%d are kept", len(k.kept))
		}
	}
}
