package capacity

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
)

// TestAHundredPiecesOfOnePersonKeepAnotherWaitingForOne lets somebody in last
// and sees who is served next.
func TestAHundredPiecesOfOnePersonKeepAnotherWaitingForOne(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		q := &Queue{AtOnce: 1, Waiting: 100}
		leave, err := q.Enter(t.Context(), "attacker")
		if err != nil {
			t.Fatal(err)
		}
		served := make(chan string, 200)
		work := func(who string) {
			done, err := q.Enter(t.Context(), who)
			if err != nil {
				t.Error(err)
				return
			}
			served <- who
			done()
		}
		for range 100 {
			go work("attacker")
		}
		synctest.Wait()
		if _, err := q.Enter(t.Context(), "attacker"); !errors.Is(err, ErrBusy) {
			t.Errorf("the 101st that waits: %v", err)
		}
		go work("resident")
		synctest.Wait()
		leave()
		synctest.Wait()
		close(served)
		order := []string{}
		for who := range served {
			order = append(order, who)
		}
		if len(order) != 101 || order[1] != "resident" {
			t.Errorf("%d served, the second was %s", len(order), order[1])
		}
		if q.running != 0 || len(q.waiting) != 0 || len(q.turns) != 0 {
			t.Errorf("left behind: %+v", q)
		}
	})
}

func TestWhoeverGivesUpLeavesNoGap(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		q := &Queue{AtOnce: 1, Waiting: 9}
		leave, _ := q.Enter(t.Context(), "a")
		ctx, cancel := context.WithCancel(t.Context())
		given := make(chan error, 1)
		go func() {
			_, err := q.Enter(ctx, "b")
			given <- err
		}()
		synctest.Wait()
		cancel()
		if err := <-given; !errors.Is(err, context.Canceled) {
			t.Error(err)
		}
		leave()
		if again, err := q.Enter(t.Context(), "c"); err != nil {
			t.Error(err)
		} else {
			again()
		}
	})
}

func TestABudgetBoundsEachAndAll(t *testing.T) {
	b := &Budget{Each: 10, All: 15}
	giveBack, err := b.Reserve("a", 10)
	if err != nil {
		t.Fatal(err)
	}
	for who, amount := range map[string]int64{"a": 1, "b": 6} {
		if _, err := b.Reserve(who, amount); !errors.Is(err, ErrBusy) {
			t.Errorf("%s took %d more: %v", who, amount, err)
		}
	}
	if _, err := b.Reserve("b", 5); err != nil {
		t.Error(err)
	}
	giveBack()
	if _, err := b.Reserve("a", 10); err != nil {
		t.Error(err)
	}
}
