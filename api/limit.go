package api

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"io"
	"log/slog"
	"net/netip"
	"sync"
	"sync/atomic"
	"time"

	"github.com/gin-gonic/gin"
	"github.com/gomodule/redigo/redis"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"
	"golang.org/x/time/rate"
)

// Limiter is a request rate limiter. Its methods count one request, and return how long the caller must wait, or zero
// if the request is allowed.
type Limiter interface {
	CountRequest(ctx context.Context, key string) time.Duration
	// CountPublicRead counts separately from CountRequest, and allows publicReadFactor times as many requests.
	CountPublicRead(ctx context.Context, address string) time.Duration
}

// publicReadFactor is the rate of public reads from one address, as a multiple of one session's rate. Everybody who
// scans a poster makes several such reads, and a whole estate may share one address.
const publicReadFactor = 5

// burst is the burst size as a multiple of the rate per second. It lets an evening peak of residents behind one router
// through before the steady rate applies.
const burst = 4

// limiters holds one token-bucket rate limiter for each caller.
type limiters struct {
	perSecond, burst int
	mu               sync.Mutex
	of               map[string]*rate.Limiter
	swept            time.Time
}

// sweepEvery is the interval at which the rate limiters of idle callers are deleted.
const sweepEvery = time.Minute

// limiterOf returns the rate limiter for key, and creates it if necessary. l.mu must be held.
func (l *limiters) limiterOf(key string, now time.Time) *rate.Limiter {
	if now.Sub(l.swept) > sweepEvery {
		for k, limiter := range l.of {
			if limiter.TokensAt(now) >= float64(limiter.Burst()) {
				delete(l.of, k)
			}
		}
		l.swept = now
	}
	limiter, ok := l.of[key]
	if !ok {
		if l.of == nil {
			l.of = map[string]*rate.Limiter{}
		}
		limiter = rate.NewLimiter(rate.Limit(l.perSecond), l.burst)
		l.of[key] = limiter
	}
	return limiter
}

// waitTurn blocks until the limiter for key allows n more tokens, the channel gone is closed, or longestWait has
// passed.
func (l *limiters) waitTurn(gone <-chan struct{}, key string, n int) {
	now := time.Now()
	l.mu.Lock()
	reservation := l.limiterOf(key, now).ReserveN(now, n)
	delay := reservation.DelayFrom(now)
	if delay > longestWait {
		reservation.CancelAt(now)
	}
	l.mu.Unlock()
	select {
	case <-gone:
	case <-time.After(min(delay, longestWait)):
	}
}

// longestWait is the longest time for which one call of waitTurn blocks. Without this cap, requests that the same
// client sent earlier and then abandoned could make the delay grow.
const longestWait = 5 * time.Second

// Limits on how many rejections per second are sent to a client that exceeds the rate limit. They are needed because a
// rejection costs the server work too, including a database query if the request carries a made-up token.
const (
	refusalPace  = 100 // rejections per second
	refusalBurst = 200
)

// LocalLimits is a Limiter that counts requests in the memory of one process.
type LocalLimits struct{ callers, readers limiters }

// NewLocalLimits returns an in-process limiter that allows each caller perSecond requests a second.
func NewLocalLimits(perSecond int) *LocalLimits {
	reads := perSecond * publicReadFactor
	return &LocalLimits{
		callers: limiters{perSecond: perSecond, burst: perSecond * burst},
		readers: limiters{perSecond: reads, burst: reads * burst},
	}
}

// CountRequest implements Limiter.
func (l *LocalLimits) CountRequest(_ context.Context, key string) time.Duration {
	return l.callers.count(key)
}

// CountPublicRead implements Limiter.
func (l *LocalLimits) CountPublicRead(_ context.Context, address string) time.Duration {
	return l.readers.count(address)
}

// count takes one token for key and returns zero. If there is none, it returns the time until there is.
func (l *limiters) count(key string) time.Duration {
	now := time.Now()
	l.mu.Lock()
	defer l.mu.Unlock()
	reservation := l.limiterOf(key, now).ReserveN(now, 1)
	wait := reservation.DelayFrom(now)
	if wait > 0 {
		reservation.CancelAt(now)
	}
	return wait
}

// Limits on how fast each sender's large request bodies are read, because validating, encrypting and writing an upload
// competes with other requests. The burst lets one typical photo through without delay.
const (
	bodyPace  = 4 << 20 // bytes a second
	bodyBurst = 4 << 20
	bodyPiece = 64 << 10
)

// pacedBody is a request body whose reading is throttled to the sender's byte rate limit.
type pacedBody struct {
	io.ReadCloser
	gone   <-chan struct{}
	pace   *limiters
	sender string
}

func (b *pacedBody) Read(p []byte) (int, error) {
	n, err := b.ReadCloser.Read(p[:min(len(p), bodyPiece)])
	b.pace.waitTurn(b.gone, b.sender, n)
	return n, err
}

// SharedLimits is a Limiter that counts requests across all replicas, in Redis. A request waits at most redisTimeout
// for Redis. After a failure, each process counts locally for redisPause, so that a Redis outage does not stop voting.
type SharedLimits struct {
	pool      *redis.Pool
	timeout   time.Duration // the timeout of a Redis request
	local     *LocalLimits
	skipUntil atomic.Int64 // the Unix time in nanoseconds until which Redis is skipped after a failure
}

const (
	redisTimeout = 50 * time.Millisecond
	redisPause   = 5 * time.Second
)

var sharedLimitsDown = promauto.NewGauge(prometheus.GaugeOpts{
	Name: "gongdi_shared_limits_down", Help: "1 while Redis does not answer and each replica limits requests for itself.",
})

// NewSharedLimits returns a limiter that allows each caller perSecond requests a second, counted in the Redis server at
// address (redis://host:port/db).
func NewSharedLimits(address string, perSecond int) *SharedLimits {
	s := &SharedLimits{timeout: redisTimeout, local: NewLocalLimits(perSecond)}
	dial := func(ctx context.Context) (redis.Conn, error) {
		return redis.DialURLContext(ctx, address,
			redis.DialConnectTimeout(s.timeout), redis.DialReadTimeout(s.timeout), redis.DialWriteTimeout(s.timeout))
	}
	s.pool = &redis.Pool{MaxIdle: 16, IdleTimeout: time.Minute, DialContext: dial}
	return s
}

// Close ends the connections to Redis.
func (s *SharedLimits) Close() error { return s.pool.Close() }

// CountRequest implements Limiter.
func (s *SharedLimits) CountRequest(ctx context.Context, key string) time.Duration {
	return s.count(ctx, key, &s.local.callers)
}

// CountPublicRead implements Limiter.
func (s *SharedLimits) CountPublicRead(ctx context.Context, address string) time.Duration {
	return s.count(ctx, "public:"+address, &s.local.readers)
}

// count counts a request in Redis at the rate of local, and in local itself if Redis fails.
func (s *SharedLimits) count(ctx context.Context, key string, local *limiters) time.Duration {
	now := time.Now()
	if now.UnixNano() < s.skipUntil.Load() {
		return local.count(key)
	}
	digest := sha256.Sum256([]byte(key))
	wait, err := s.countInRedis(ctx, "gongdi:limit:"+hex.EncodeToString(digest[:16]), local.perSecond)
	if err != nil {
		s.skipUntil.Store(now.Add(redisPause).UnixNano())
		sharedLimitsDown.Set(1)
		slog.WarnContext(ctx, "shared limits do not answer: each replica counts for itself", "error", err)
		return local.count(key)
	}
	sharedLimitsDown.Set(0)
	return wait
}

// countRequest is a Redis script that implements a leaky bucket (GCRA). It returns how many microseconds the caller
// must wait.
var countRequest = redis.NewScript(1, `redis.replicate_commands()
local t = redis.call("TIME")
local now = t[1] * 1000000 + t[2]
local interval = 1000000 / ARGV[1]
local due = math.max(tonumber(redis.call("GET", KEYS[1]) or now), now) + interval
local wait = due - interval * ARGV[2] - now
if wait > 0 then return math.ceil(wait) end
redis.call("SET", KEYS[1], string.format("%.0f", due), "PX", math.ceil((due - now) / 1000))
return 0`)

func (s *SharedLimits) countInRedis(ctx context.Context, key string, perSecond int) (time.Duration, error) {
	ctx, cancel := context.WithTimeout(ctx, s.timeout)
	defer cancel()
	c, err := s.pool.GetContext(ctx)
	if err != nil {
		return 0, err
	}
	defer func() { _ = c.Close() }() // Return the connection to the pool.
	wait, err := redis.Int64(countRequest.DoContext(ctx, c, key, perSecond, perSecond*burst))
	return time.Duration(wait) * time.Microsecond, err
}

// addressOf returns the key by which a request's client address is rate-limited: the IP address or, for IPv6, its /64
// network, which is what one household gets.
func addressOf(c *gin.Context) string {
	ip, err := netip.ParseAddr(c.ClientIP())
	if err != nil {
		return c.ClientIP()
	}
	if ip = ip.Unmap().WithZone(""); ip.Is6() {
		if network, err := ip.Prefix(64); err == nil {
			return network.String()
		}
	}
	return ip.String()
}
