package api

import (
	"bytes"
	"context"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/alicebob/miniredis/v2"

	"gongdi/internal/store"
)

// redisAddress is the address of the Redis that GONGDI_TEST_REDIS names, or of an imitation.
func redisAddress(t *testing.T) string {
	t.Helper()
	if address := os.Getenv("GONGDI_TEST_REDIS"); address != "" {
		return address
	}
	return "redis://" + miniredis.RunT(t).Addr()
}

func limitsAt(t *testing.T, address string, perSecond int) *SharedLimits {
	t.Helper()
	limits := NewSharedLimits(address, perSecond)
	t.Cleanup(func() { _ = limits.Close() })
	return limits
}

func TestReplicasCountTogether(t *testing.T) {
	address := redisAddress(t)
	one, other := limitsAt(t, address, 2), limitsAt(t, address, 2)
	one.timeout, other.timeout = time.Minute, time.Minute // a machine may be busy
	caller, refused := store.NewID(), false
	for range 8 {
		refused = one.CountRequest(context.Background(), caller) > 0 ||
			other.CountRequest(context.Background(), caller) > 0 || refused
	}
	if !refused {
		t.Error("sixteen requests at two a second were all let through")
	}
	if wait := one.CountRequest(context.Background(), store.NewID()); wait != 0 {
		t.Errorf("another caller waits %v", wait)
	}
	if one.skipUntil.Load() != 0 || other.skipUntil.Load() != 0 {
		t.Error("Redis did not answer")
	}
}

// TestNobodyWaitsForACounter has a Redis that is gone, and one that takes calls
// and never answers. Both are asked once and then left alone for a while.
func TestNobodyWaitsForACounter(t *testing.T) {
	hanging, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer hanging.Close()
	calls := make(chan struct{}, 100)
	go func() {
		for {
			c, err := hanging.Accept()
			if err != nil {
				return
			}
			calls <- struct{}{}
			defer c.Close()
		}
	}()
	for _, address := range []string{"redis://127.0.0.1:1", "redis://" + hanging.Addr().String()} {
		limits := limitsAt(t, address, 1)
		limits.timeout = time.Second // enough to connect on a busy machine
		for i := range 8 {
			if wait := limits.CountRequest(context.Background(), "caller"); (wait > 0) != (i >= burst) {
				t.Errorf("%s, request %d: waits %v; each replica still counts for itself", address, i, wait)
			}
		}
	}
	if len(calls) != 1 {
		t.Errorf("the one that hangs was called %d times", len(calls))
	}
}

func TestAnOfficeBehindOneRouterMayLogIn(t *testing.T) {
	limits := NewLocalLimits(50)
	for i := range 100 {
		if wait := limits.CountRequest(context.Background(), "10.0.0.1"); wait > 0 {
			t.Fatalf("log-in %d waits %v", i, wait)
		}
	}
}

// TestLargeRequestsOfOnePersonComeAtOnePace reads files of one person and of
// another, by a clock of the test's own.
func TestLargeRequestsOfOnePersonComeAtOnePace(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		pace := limiters{perSecond: bodyPace, burst: bodyBurst}
		read := func(sender string, size int) time.Duration {
			begun := time.Now()
			body := &pacedBody{io.NopCloser(bytes.NewReader(make([]byte, size))), t.Context().Done(), &pace, sender}
			if n, err := io.Copy(io.Discard, body); err != nil || n != int64(size) {
				t.Errorf("%d bytes, %v", n, err)
			}
			return time.Since(begun)
		}
		if took := read("a", bodyBurst); took != 0 {
			t.Errorf("a photo takes %v", took)
		}
		if took := read("a", 2*bodyPace).Round(10 * time.Millisecond); took != 2*time.Second {
			t.Errorf("two seconds' worth takes %v", took)
		}
		if took := read("b", bodyBurst); took != 0 {
			t.Errorf("another person waits for the first: %v", took)
		}
	})
}

// TestAFloodOfRequestsIsRefusedAtOnePace asks without a pause, by a clock of the test's own.
func TestAFloodOfRequestsIsRefusedAtOnePace(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a, err := New(Options{Limits: NewLocalLimits(1)})
		if err != nil {
			t.Fatal(err)
		}
		beRefused := func(address string, times int) time.Duration {
			begun := time.Now()
			for times > 0 {
				request, answer := httptest.NewRequest(http.MethodGet, "/api/v1/me", nil), httptest.NewRecorder()
				request.RemoteAddr = address
				if a.engine.ServeHTTP(answer, request); answer.Code == http.StatusTooManyRequests {
					times--
				}
			}
			return time.Since(begun).Round(10 * time.Millisecond)
		}
		if took := beRefused("192.0.2.1:1", refusalBurst+3*refusalPace); took != 3*time.Second {
			t.Errorf("three seconds' worth of refusals takes %v", took)
		}
		if took := beRefused("192.0.2.2:1", refusalBurst); took != 0 {
			t.Errorf("another address waits for the first: %v", took)
		}
		var flood sync.WaitGroup
		for range 4 * requestsOfOne {
			flood.Go(func() { beRefused("192.0.2.3:1", 1) })
			synctest.Wait()
		}
		if done, err := a.underWay.Reserve("192.0.2.3", requestsOfOne); err != nil {
			t.Error("refusals that wait take the places of the neighbours")
		} else {
			done()
		}
		flood.Wait()
		if took := beRefused("192.0.2.3:1", 1); took > time.Second {
			t.Errorf("after a flood a refusal takes %v", took)
		}
	})
}
