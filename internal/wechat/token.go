package wechat

import (
	"context"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/singleflight"
)

// WeChat's limits on forced refreshes of the access token: twenty a day, at least half a minute apart.
const (
	forcesADay = 20
	forceGap   = 30 * time.Second
)

type fetchToken func(ctx context.Context, force bool) (value string, life time.Duration, err error)

// tokens caches WeChat's access token (接口调用凭据) within one process. The stable token is the same for every replica, so
// replicas need not coordinate.
type tokens struct {
	fetch  fetchToken
	now    func() time.Time
	flight singleflight.Group

	mu       sync.Mutex
	value    string
	until    time.Time
	rejected string
	forced   []time.Time
}

// currentToken returns the cached access token, or fetches a new one. Concurrent callers share one fetch, which
// continues even if a caller's context ends.
func (t *tokens) currentToken(ctx context.Context) (string, error) {
	if value := t.keptToken(); value != "" {
		return value, nil
	}
	fetched := t.flight.DoChan("", func() (any, error) {
		return t.renewToken(context.WithoutCancel(ctx))
	})
	select {
	case <-ctx.Done():
		return "", ctx.Err()
	case r := <-fetched:
		value, ok := r.Val.(string)
		if r.Err == nil && !ok {
			return "", &failure{api: "token", reason: "the fetch brought no token"}
		}
		return value, r.Err
	}
}

// rejectToken drops the cached access token after WeChat has rejected value. It does nothing if the token has been
// replaced meanwhile.
func (t *tokens) rejectToken(value string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.value == value {
		t.value, t.rejected = "", value
	}
}

func (t *tokens) keptToken() string {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.now().Before(t.until) {
		return t.value
	}
	return ""
}

// renewToken fetches and caches an access token. WeChat may hand out the same token that it has just rejected in an API
// call. Only in that case does renewToken ask again with a forced refresh, within the rate limits of mayForce.
func (t *tokens) renewToken(ctx context.Context) (string, error) {
	if value := t.keptToken(); value != "" {
		return value, nil
	}
	value, life, err := t.fetch(ctx, false)
	if err == nil && t.mayForce(value) {
		value, life, err = t.fetch(ctx, true)
	}
	if err != nil {
		return "", err
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	t.value, t.until = value, t.now().Add(life-min(5*time.Minute, life/2))
	return value, nil
}

func (t *tokens) mayForce(offered string) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	if offered != t.rejected {
		return false
	}
	now := t.now()
	t.forced = slices.DeleteFunc(t.forced, func(at time.Time) bool { return now.Sub(at) >= 24*time.Hour })
	if n := len(t.forced); n >= forcesADay || n > 0 && now.Sub(t.forced[n-1]) <= forceGap {
		return false
	}
	t.forced = append(t.forced, now)
	return true
}
