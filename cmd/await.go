package cmd

import (
	"context"
	"errors"
	"log/slog"
	"strings"
	"time"

	"gongdi/api/server"
	"gongdi/config"
	"gongdi/internal/robot"
	"gongdi/internal/store"
	"gongdi/service/system"
)

// awaitDatabase answers, alive and never ready, until the database server can be reached or ctx ends.
// What waiting does not mend, such as a wrong password, is returned at once.
func (web *webServer) awaitDatabase(ctx context.Context, settings config.Settings) error {
	if !strings.HasPrefix(settings.Database, "mysql:") {
		return nil
	}
	alarm := system.NewStartAlarm(robot.Robot{Webhook: settings.AlarmWebhook, Secret: settings.AlarmSecret}, time.Now())
	for attempt := 0; ctx.Err() == nil; attempt++ {
		err := probeDatabase(ctx, settings.Database)
		if ctx.Err() == nil && store.FaultOf(err) != store.ErrAbsent {
			return err
		}
		if attempt%60 == 0 {
			slog.WarnContext(ctx, "waiting for the database server", "error", err)
			web.setHandler(server.NotReady())
		}
		alarm.RaiseIfDue(ctx, time.Now())
		sleepFor(ctx, time.Second)
	}
	return nil
}

func probeDatabase(ctx context.Context, address string) error {
	db, err := store.Open(ctx, address)
	if err != nil {
		return err
	}
	return errors.Join(db.CheckReady(ctx), db.Close())
}

// awaitSchema answers, alive and never ready, until somebody has migrated the database or ctx ends.
func (web *webServer) awaitSchema(ctx context.Context, settings config.Settings) error {
	db, err := store.Open(ctx, settings.Database)
	if err != nil {
		return err
	}
	for first := true; ctx.Err() == nil; first = false {
		if schema, err := store.ReadSchema(ctx, db); err == nil && schema.Version >= schema.Known {
			break
		}
		if first {
			slog.WarnContext(ctx, "the database's schema is older than this program: run gongdi migrate")
			web.setHandler(server.NotReady())
		}
		sleepFor(ctx, time.Second)
	}
	return db.Close()
}

// sleepFor waits, and reports whether ctx is still alive.
func sleepFor(ctx context.Context, d time.Duration) bool {
	select {
	case <-time.After(d):
		return true
	case <-ctx.Done():
		return false
	}
}
