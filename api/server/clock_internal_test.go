package server

import (
	"context"
	"testing"
	"testing/synctest"
	"time"
)

// TestNoWorkOfTheClockWaitsForAnother has one that takes for ever and one that panics.
func TestNoWorkOfTheClockWaitsForAnother(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, stop := context.WithCancel(t.Context())
		sealed, panicked := 0, 0
		go runEvery(ctx, 10*time.Second, jobsByName{
			"compute": func(ctx context.Context) error { <-ctx.Done(); return ctx.Err() },
			"stumble": func(context.Context) error { panicked++; panic("at night") },
			"seal":    func(context.Context) error { sealed++; return nil },
		})
		time.Sleep(25 * time.Second)
		stop()
		synctest.Wait()
		if sealed != 3 || panicked != 3 {
			t.Errorf("in 25 seconds sealed %d times, stumbled %d times", sealed, panicked)
		}
	})
}
