package api

import (
	"cmp"
	"encoding/json"
	"fmt"
	"log/slog"
	"net/http"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/gin-gonic/gin"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"

	"gongdi/internal/capacity"
	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/service/support/audit"
	"gongdi/service/support/identity"
)

var (
	requests = promauto.NewHistogramVec(prometheus.HistogramOpts{
		Name: "gongdi_http_request_seconds", Help: "Time to answer, by route and status.",
		Buckets: []float64{.001, .0025, .005, .01, .025, .05, .1, .25, .5, 1, 2.5, 10},
	}, []string{"method", "route", "status"})
	underWay = promauto.NewGauge(prometheus.GaugeOpts{
		Name: "gongdi_http_requests_under_way", Help: "Requests being answered.",
	})
	refusedForNow = promauto.NewCounterVec(prometheus.CounterOpts{
		Name: "gongdi_refused_for_now_total", Help: "Answers 429 and 503 by their code: busy, rate_limited, storage_low, …",
	}, []string{"code"})
	alarms = promauto.NewGaugeVec(prometheus.GaugeOpts{
		Name: "gongdi_alarm", Help: "1 while the cause of an alarm lasts, else 0.",
	}, []string{"cause"})
	freeStorage = promauto.NewGauge(prometheus.GaugeOpts{
		Name: "gongdi_storage_free_bytes", Help: "Room left on the disk that is the fullest of those written to.",
	})
)

// NoteFreeStorage sets the metric of free disk space, in bytes.
func NoteFreeStorage(free uint64) { freeStorage.Set(float64(free)) }

// NoteAlarm sets the alarm metric (告警) of a cause to 1 while the cause is active, and to 0 otherwise.
func NoteAlarm(cause string, active bool) {
	var value float64
	if active {
		value = 1
	}
	alarms.WithLabelValues(cause).Set(value)
}

// traceRequest assigns the request an ID, logs its route and status, and records its metrics. It never logs path
// parameters, the query, headers or the body.
func traceRequest(c *gin.Context) {
	start := time.Now()
	id := store.NewID()
	c.Header("X-Request-Id", id)
	c.Header("X-Gongdi", "1") // The clients tell our responses from a firewall's pages by it.
	c.Request = c.Request.WithContext(audit.WithRequest(c.Request.Context(), id))
	underWay.Inc()
	defer underWay.Dec()
	c.Next()
	route := cmp.Or(c.FullPath(), "none")
	took := time.Since(start)
	status := c.Writer.Status()
	requests.WithLabelValues(c.Request.Method, route, strconv.Itoa(status)).Observe(took.Seconds())
	level := slog.LevelDebug
	if status == http.StatusServiceUnavailable { // Temporarily unavailable, which is not a bug.
		level = slog.LevelWarn
	} else if status >= http.StatusInternalServerError {
		level = slog.LevelError
	} else if c.Request.Method != http.MethodGet {
		level = slog.LevelInfo
	}
	slog.Log(c.Request.Context(), level, "request", "method", c.Request.Method, "route", route, "status", status, "ms",
		took.Milliseconds())
}

func recoverPanic(c *gin.Context) {
	defer func() {
		if failure := recover(); failure != nil {
			slog.ErrorContext(c.Request.Context(), "request panicked", "kind", fmt.Sprintf("%T", failure), "stack",
				string(debug.Stack()))
			writeProblem(c, newProblem(errInternal))
		}
	}()
	c.Next()
}

func setSecurityHeaders(c *gin.Context) {
	h := c.Writer.Header()
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("X-Frame-Options", "DENY")
	h.Set("Referrer-Policy", "no-referrer")
	h.Set("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'")
	h.Set("Cache-Control", "no-store")
	h.Set("Cross-Origin-Resource-Policy", "same-origin")
	if c.Request.TLS != nil || c.GetHeader("X-Forwarded-Proto") == "https" {
		h.Set("Strict-Transport-Security", "max-age=31536000")
	}
	c.Next()
}

// rejectInvalidUTF8 rejects a request whose path or query values contain invalid UTF-8 or a NUL byte, before they reach
// the database.
func rejectInvalidUTF8(c *gin.Context) {
	isRefused := isMalformed(c.Request.URL.Path)
	for _, values := range c.Request.URL.Query() {
		isRefused = isRefused || slices.ContainsFunc(values, isMalformed)
	}
	if isRefused {
		writeProblem(c, newProblem(ErrUnreadable))
		return
	}
	c.Next()
}

func isMalformed(s string) bool { return !utf8.ValidString(s) || strings.ContainsRune(s, 0) }

// limitRequests limits the concurrent requests of each client address and the requests per second of each session. A
// request with a missing or invalid token is counted against its address, and public reads have a rate of their own.
// The limits apply only to paths below /api/, and only if the API has a Limiter.
func (a *API) limitRequests(c *gin.Context) {
	address := addressOf(c)
	ctx := capacity.WithAddress(c.Request.Context(), address)
	if c.GetHeader("X-Unattended") == "true" {
		ctx = identity.WithUnattended(ctx)
	}
	c.Request = c.Request.WithContext(ctx)
	if a.limits == nil || !strings.HasPrefix(c.Request.URL.Path, "/api/") {
		c.Next()
		return
	}
	route := a.mounted[routeKey{c.Request.Method, c.FullPath()}] // the zero Route for an unknown path
	if err := a.serveWithinLimits(c, route, address); err != nil {
		a.refusals.waitTurn(ctx.Done(), address, 1) // The request holds no concurrency slot while it waits.
		discardSmallBody(c.Request)
		writeProblem(c, problemOf(ctx, err))
	}
}

func (a *API) serveWithinLimits(c *gin.Context, route Route, address string) error {
	done, err := a.budgetOf(route).Reserve(address, 1)
	if err != nil {
		return err
	}
	defer done()
	if wait := a.countRequest(c.Request, route, address); wait > 0 {
		return ErrTooManyRequests.WithRetryAfter(wait)
	}
	c.Next()
	return nil
}

// budgetOf returns the budget in which a route's requests take a place while they are in progress.
func (a *API) budgetOf(route Route) *capacity.Budget {
	switch {
	case route.MaxBody > defaultBody:
		return &a.uploads
	case route.file, route.stream:
		return &a.downloads
	}
	return &a.underWay
}

// countRequest counts a request against its rate limit, and returns how long the caller must wait.
func (a *API) countRequest(r *http.Request, route Route, address string) time.Duration {
	ctx := r.Context()
	if token := a.tokenOf(route, r); token != "" {
		if caller, err := a.sessions.CallerOf(ctx, token); err == nil {
			return a.limits.CountRequest(ctx, caller.SessionID)
		}
	} else if route.Audience == Anyone && route.Method == http.MethodGet {
		return a.limits.CountPublicRead(ctx, address)
	}
	return a.limits.CountRequest(ctx, address)
}

// writeProblem aborts the request and writes an error response directly, for code that runs outside huma.
func writeProblem(c *gin.Context, p *Problem) {
	for name, values := range p.GetHeaders() {
		c.Writer.Header()[name] = values
	}
	c.Abort()
	if c.Writer.Written() {
		return
	}
	body, err := json.Marshal(p)
	if err != nil {
		body = []byte(`{"code":"internal_error"}`)
	}
	c.Data(p.Status, p.ContentType(""), body)
}

// WriteFault aborts the request and writes the error as a problem response, for Gin handlers that are not API routes.
func WriteFault(c *gin.Context, refusal *fault.Error) { writeProblem(c, newProblem(refusal)) }
