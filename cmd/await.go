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
	"gongdi/service/voting"
)

// awaitDatabase waits until the database accepts writes, or can serve reads from a full disk, or ctx ends. Meanwhile
// the web server reports itself alive but not ready. An error that waiting cannot fix, such as a wrong password, is
// returned at once.
func (web *webServer) awaitDatabase(ctx context.Context, settings config.Settings) error {
	group := robot.Robot{Webhook: settings.AlarmWebhook, Secret: settings.AlarmSecret}
	absent := system.NewStartAlarm(group, time.Now())
	unwritable := system.NewWriteAlarm(group)
	for attempt := 0; ctx.Err() == nil; attempt++ {
		isFull, err := probeDatabase(ctx, settings)
		switch kind := store.FaultOf(err); {
		case ctx.Err() != nil:
			continue
		case isFull:
			return nil
		case err == nil:
			unwritable.NoteRecovery(ctx, time.Now())
			return nil
		case kind == nil:
			return err
		case kind == store.ErrUnavailable && strings.HasPrefix(settings.Database, "mysql:"):
			absent.RaiseIfDue(ctx, time.Now())
		default:
			unwritable.NoteFailure(ctx, time.Now(), err)
		}
		if attempt%60 == 0 {
			slog.WarnContext(ctx, "waiting for the database server", "error", err)
			web.setHandler(server.NotReady())
		}
		sleepFor(ctx, time.Second)
	}
	return nil
}

// probeDatabase returns an error unless the database accepts writes. isFull tells that it can serve reads nevertheless.
func probeDatabase(ctx context.Context, settings config.Settings) (isFull bool, _ error) {
	db, err := connectDatabase(ctx, settings)
	if err != nil {
		return false, err
	}
	if err = db.CheckReady(ctx); err == nil {
		warnOfServerSettings(ctx, db)
	}
	isFull = isFullButServable(ctx, db, err)
	return isFull, errors.Join(err, db.Close())
}

// isFullButServable reports whether a write failed for lack of space in a database on which a server can start without
// writing. That requires that its schema is current, and that a server has run on it before.
func isFullButServable(ctx context.Context, db *store.DB, failure error) bool {
	if !db.SuggestsFullDisk(failure) {
		return false
	}
	if isCurrent, err := store.IsSchemaServable(ctx, db); err != nil || !isCurrent {
		return false
	}
	hasServed, err := voting.HasHeartbeat(ctx, db)
	return err == nil && hasServed
}

func warnOfServerSettings(ctx context.Context, db *store.DB) {
	info, err := db.ReadServerInfo(ctx)
	if err != nil {
		slog.WarnContext(ctx, "whether the database server syncs its commits is not known", "error", err)
	}
	if len(info.Unsynced) > 0 {
		slog.WarnContext(ctx, "the database server does not sync its commits, so a crash can lose acknowledged ballots: "+
			"set these to 1", "settings", info.Unsynced)
	}
	if info.ConnectionLimit > 0 && info.ConnectionLimit < info.PoolSize {
		slog.WarnContext(ctx, "the database server allows too few connections: raise its limit, or lower "+
			"GONGDI_DATABASE_CONNECTIONS", "limit", info.ConnectionLimit, "pools", info.PoolSize)
	}
}

func connectDatabase(ctx context.Context, settings config.Settings) (*store.DB, error) {
	return store.OpenWith(ctx, settings.Database, store.Options{Connections: settings.DatabaseConnections,
		BatchConnections: settings.DatabaseBatchConnections, CAFile: settings.DatabaseCA})
}

// awaitSchema waits until the database has been migrated or ctx ends. Meanwhile the web server reports itself alive but
// not ready.
func (web *webServer) awaitSchema(ctx context.Context, settings config.Settings) error {
	db, err := connectDatabase(ctx, settings)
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
