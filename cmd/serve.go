package cmd

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/KimMachineGun/automemlimit/memlimit"
	"github.com/prometheus/client_golang/prometheus/promhttp"

	"gongdi/config"
	"gongdi/internal/acme"
	"gongdi/internal/capacity"
)

type serveCommand struct {
	NoMigrate bool `help:"Do not migrate first; never ready on an older schema."`
}

// Help returns the extra text that "gongdi serve --help" prints.
func (serveCommand) Help() string {
	return "Example:\n  GONGDI_LISTEN=127.0.0.1:8080 gongdi serve\n\nOn a database without accounts it " +
		"prints a link to the setup. With GONGDI_TLS_CERT and GONGDI_TLS_KEY, or with GONGDI_TLS_ACME, it " +
		"speaks HTTPS. It waits for a database server that cannot be reached yet. " +
		"SIGTERM finishes the requests under way and exits 0."
}

// Run serves until the context ends.
func (c serveCommand) Run(s *environment) error {
	s.isServer = true
	settings, err := s.readSettings()
	if err != nil {
		return err
	}
	listener, err := (&net.ListenConfig{}).Listen(s, "tcp", settings.Listen)
	if err != nil {
		return fmt.Errorf("listen: %w", err)
	}
	web := newWebServer(listener, settings)
	watching, stop := context.WithCancel(s)
	defer stop()
	if err := web.startTLS(watching, settings, s.now); err != nil {
		return errors.Join(err, web.closeEarly())
	}
	if err := web.awaitDatabase(s, settings); err != nil || s.Err() != nil {
		return errors.Join(err, web.closeEarly())
	}
	if c.NoMigrate {
		if err := web.awaitSchema(s, settings); err != nil || s.Err() != nil {
			return errors.Join(err, web.closeEarly())
		}
	}
	h, err := openApp(s, settings, !c.NoMigrate, s.now)
	if err != nil {
		return errors.Join(err, web.closeEarly())
	}
	if err := h.prepareServing(s); err != nil {
		return errors.Join(err, web.closeEarly(), h.closeAll())
	}
	if err := h.announceStart(s, listener.Addr()); err != nil {
		return errors.Join(err, web.closeEarly(), h.closeAll())
	}
	capacity.SetMinHeap()
	slog.InfoContext(s, "serving", "address", listener.Addr().String(), "tls", settings.ServesTLS())
	return errors.Join(web.serveApp(s, h, settings), h.closeAll())
}

// prepareServing opens the access log and stores what a server notes at its start. On a full disk it leaves that out,
// so that the server answers reads: the settings wait for the next start, and the clock jobs detect the outage.
func (h *app) prepareServing(ctx context.Context) error {
	if h.accessLog != nil {
		if err := h.accessLog.Check(); err != nil && !errors.Is(err, syscall.ENOSPC) {
			return fmt.Errorf("GONGDI_ACCESS_LOG: %w", err)
		}
	}
	failure := h.db.ProbeWrite(ctx)
	if h.startedFull = isFullButServable(ctx, h.db, failure); h.startedFull {
		slog.WarnContext(ctx, "the disk is full: only reads are served until there is room", "error", failure)
		return nil
	}
	return errors.Join(h.System.SeedRelease(ctx), h.forgetAgreedSettings(ctx))
}

// Timeouts and size limits of the HTTP server. They are enough for an estate's evening peak, and within what a small
// server can handle.
const (
	headerTimeout   = 5 * time.Second
	readTimeout     = time.Minute
	writeTimeout    = 2 * time.Minute
	idleTimeout     = 2 * time.Minute
	maxHeader       = 32 << 10
	shutdownTimeout = 30 * time.Second

	// memoryShare is the fraction of the machine's or container's memory that is set as Go's memory limit, unless
	// GOMEMLIMIT is set. Near the limit the garbage collector runs more often, so that the system does not kill the
	// process.
	memoryShare = 0.8
)

// webServer is the process's main HTTP server. Connections wait until it is given a handler.
type webServer struct {
	http.Server
	listener net.Listener
	handler  atomic.Pointer[http.Handler]
	failed   chan error // receives the errors of this server and of the metrics server

	certificate *certificate  // nil without GONGDI_TLS_CERT
	acme        *acme.Manager // nil without GONGDI_TLS_ACME
}

func newWebServer(listener net.Listener, settings config.Settings) *webServer {
	places := limitConnections(listener, settings.TrustedProxies)
	web := &webServer{listener: places, failed: make(chan error, 2), Server: http.Server{
		ReadHeaderTimeout: headerTimeout, ReadTimeout: readTimeout, WriteTimeout: writeTimeout,
		IdleTimeout: idleTimeout, MaxHeaderBytes: maxHeader, ConnState: places.noteState,
		ErrorLog: slog.NewLogLogger(slog.Default().Handler(), slog.LevelDebug),
	}}
	web.Handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { (*web.handler.Load()).ServeHTTP(w, r) })
	return web
}

func (web *webServer) setHandler(handler http.Handler) {
	if web.handler.Swap(&handler) == nil {
		go func() { web.failed <- web.Serve(web.listener) }()
	}
}

// setServices makes the web server route requests to the services in h, and gives them access to the TLS certificate's
// status. Call it before their background jobs start.
func (web *webServer) setServices(h *app) {
	if web.certificate != nil {
		web.certificate.setHost(h.effective.PublicHost())
		h.System.Certificate = web.certificate.reloadFiles
	}
	if web.acme != nil {
		h.System.Certificate = web.acme.ReadStatus
		h.System.UsesACME = true
	}
	web.setHandler(h.API.Handler())
}

// closeEarly shuts the server down when startup ends before the application is served.
func (web *webServer) closeEarly() error {
	if web.handler.Load() == nil {
		return web.listener.Close()
	}
	return web.Close()
}

// serveApp serves the application and runs its background jobs until ctx ends, then gives the requests under way up to
// shutdownTimeout to finish.
func (web *webServer) serveApp(ctx context.Context, h *app, settings config.Settings) error {
	release, err := h.db.MarkInUse(ctx)
	if err != nil {
		return errors.Join(err, web.closeEarly())
	}
	defer release()
	if !h.startedFull {
		if err := h.Voting.StartHeartbeat(ctx); err != nil {
			return errors.Join(err, web.closeEarly())
		}
	}
	if _, err := memlimit.SetGoMemLimitWithOpts(memlimit.WithRatio(memoryShare),
		memlimit.WithProvider(memlimit.ApplyFallback(memlimit.FromCgroup, memlimit.FromSystem))); err != nil {
		slog.WarnContext(ctx, "the memory of this machine is not known: set GOMEMLIMIT", "error", err)
	}
	working, stop := context.WithCancel(context.WithoutCancel(ctx))
	var background sync.WaitGroup
	web.setServices(h)
	background.Go(func() { h.runServices(working, web) })
	metrics, err := serveMetrics(ctx, settings.MetricsListen, web.failed, &background)
	if err == nil {
		select {
		case <-ctx.Done():
		case err = <-web.failed:
		}
	}
	closing, cancel := context.WithTimeout(context.WithoutCancel(ctx), shutdownTimeout)
	defer cancel()
	err = errors.Join(err, web.Shutdown(closing), metrics.Shutdown(closing))
	stop()
	background.Wait()
	if errors.Is(err, http.ErrServerClosed) {
		return nil
	}
	return err
}

// serveMetrics serves Prometheus metrics on a separate address, if one is set.
func serveMetrics(ctx context.Context, address string, failed chan<- error,
	background *sync.WaitGroup) (*http.Server, error) {
	s := &http.Server{Handler: promhttp.Handler(), ReadHeaderTimeout: headerTimeout}
	if address == "" {
		return s, nil
	}
	listener, err := (&net.ListenConfig{}).Listen(ctx, "tcp", address)
	if err != nil {
		return s, fmt.Errorf("listen for metrics: %w", err)
	}
	background.Go(func() { failed <- s.Serve(listener) })
	return s, nil
}
