package cmd

import (
	"context"
	"log/slog"
	"reflect"
	"sync"
	"time"
)

// reloadEvery is the interval at which a replica checks for settings that were saved through another replica, and for
// new TLS certificate files.
const reloadEvery = 5 * time.Second

// requestReload asks this process to apply the stored settings, and waits until it has tried; a failure is only logged.
// It stops waiting if the reload has not started within reloadEvery. The next periodic check then picks up the
// settings.
func (h *app) requestReload(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, reloadEvery)
	defer cancel()
	done := make(chan struct{})
	select {
	case h.reloads <- done:
		<-done
	case <-ctx.Done(): // the next periodic check applies them
	}
}

// runServices runs the background jobs until ctx ends. When a change of the stored settings takes effect, it replaces
// the services behind web; requests under way finish on the old ones.
func (h *app) runServices(ctx context.Context, web *webServer) {
	var backups sync.WaitGroup
	defer backups.Wait()
	first := h.Server
	// Otherwise the first alarm check races the backup job, and reports that there is no passphrase.
	if err := first.System.Backups.EnsurePassphrase(ctx); err != nil {
		slog.ErrorContext(ctx, "no backup passphrase was generated", "error", err)
	}
	backups.Go(func() { first.RunBackups(ctx) }) // this job reads its own settings, and a reload must not interrupt it
	for ctx.Err() == nil {
		services := h.Server
		working, stop := context.WithCancel(ctx)
		var jobs sync.WaitGroup
		jobs.Go(func() { services.RunClockJobs(working) })
		h.awaitReload(ctx, web)
		stop()
		jobs.Wait()
	}
}

// awaitReload waits until the stored settings change the effective configuration, then replaces the services and
// returns. It also returns when ctx ends.
func (h *app) awaitReload(ctx context.Context, web *webServer) {
	ticker := time.NewTicker(reloadEvery)
	defer ticker.Stop()
	for reloaded := false; !reloaded; {
		done := make(chan struct{})
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		case done = <-h.reloads:
		}
		effective, err := h.readEffective(ctx)
		if err == nil && !reflect.DeepEqual(effective, h.effective) {
			err = h.newServices(ctx, effective)
			reloaded = err == nil
		}
		if reloaded {
			web.setServices(h)
		} else if err != nil && ctx.Err() == nil {
			slog.WarnContext(ctx, "the stored settings were not applied", "error", err)
		}
		close(done)
	}
}
