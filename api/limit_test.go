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
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/gin-gonic/gin"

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

// limitedAPI has the default limits, and routes that do nothing but wait until release is closed.
func limitedAPI(t *testing.T, release <-chan struct{}, routes ...Route) (send func(Route) (status int)) {
	t.Helper()
	a, err := New(Options{Limits: NewLocalLimits(50)})
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range routes {
		a.mounted[routeKey{r.Method, r.Path}] = r
		a.engine.Handle(r.Method, r.Path, func(*gin.Context) {
			if r.file || r.stream {
				<-release
			}
		})
	}
	return func(r Route) int {
		answer := httptest.NewRecorder()
		a.engine.ServeHTTP(answer, httptest.NewRequest(r.Method, r.Path, nil))
		return answer.Code
	}
}

func TestTwoThousandNewcomersInAMinuteShareOneAddress(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		read := Route{Method: http.MethodGet, Path: "/api/v1/public/codes/x", Audience: Anyone}
		logIn := Route{Method: http.MethodPost, Path: "/api/v1/auth/wechat", Audience: Anyone}
		send := limitedAPI(t, nil, read, logIn)
		for i := range 2000 {
			for _, r := range []Route{read, logIn, read, read, read, read} {
				if status := send(r); status != http.StatusOK {
					t.Fatalf("newcomer %d gets %d for %s", i, status, r.Path)
				}
			}
			time.Sleep(time.Minute / 2000)
		}
		time.Sleep(time.Minute)
		for _, c := range []struct {
			route Route
			most  int
		}{{read, 1000}, {logIn, 200}} {
			passed := 0
			for passed <= c.most && send(c.route) == http.StatusOK {
				passed++
			}
			if passed != c.most {
				t.Errorf("%d requests at once pass to %s", passed, c.route.Path)
			}
		}
	})
}

func TestSlowDownloadsLeaveRoomForBallots(t *testing.T) {
	for _, download := range []Route{{file: true}, {stream: true}} {
		synctest.Test(t, func(t *testing.T) {
			download.Method = http.MethodGet
			download.Path = "/api/v1/file"
			ballot := Route{Method: http.MethodPut, Path: "/api/v1/ballot"}
			release := make(chan struct{})
			defer close(release)
			send := limitedAPI(t, release, download, ballot)
			var refused atomic.Int64
			for range requestsOfOne {
				go func() {
					if send(download) == http.StatusServiceUnavailable {
						refused.Add(1)
					}
				}()
				time.Sleep(time.Second)
			}
			if status := send(ballot); status != http.StatusOK || refused.Load() != requestsOfOne-downloadsOfOne {
				t.Errorf("the ballot gets %d, and %d downloads are refused", status, refused.Load())
			}
		})
	}
}

func TestReplicasCountPublicReadsApart(t *testing.T) {
	limits := limitsAt(t, redisAddress(t), 1)
	limits.timeout = time.Minute // a machine may be busy
	address := store.NewID()
	passed := 0
	for passed < 1000 && limits.CountPublicRead(t.Context(), address) == 0 {
		passed++
	}
	if passed < publicReadFactor*burst || passed == 1000 {
		t.Errorf("%d public reads pass", passed)
	}
	if wait := limits.CountRequest(t.Context(), address); wait != 0 {
		t.Errorf("a log-in waits %v", wait)
	}
}
