package voting

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/audit"
)

const (
	// longestGap is the longest time without a running server that does not count as an outage.
	longestGap = 30 * time.Minute
	// lastHours is the final period before voting closes. A server outage in this period leaves the voters who were shut
	// out too little time to vote afterwards.
	lastHours = 24 * time.Hour
	// heartbeatEvery is how often, at most, DetectOutage updates the heartbeat, the database row that shows when a
	// server was last running. The interval keeps several servers, and requests that finalise a vote's result (封存),
	// from all writing that row at once.
	heartbeatEvery = 5 * time.Second
)

// heartbeat is the single row that records when a server last ran.
type heartbeat struct {
	Name   string `gorm:"primaryKey"`
	SeenAt time.Time
}

func readHeartbeat(ctx context.Context, db *store.DB) (seen time.Time, err error) {
	row, err := store.Value[heartbeat](db.Read(ctx), "when a server last ran",
		"SELECT * FROM heartbeats WHERE name = 'server'")
	return row.SeenAt, err
}

// HasHeartbeat reports whether a server has run on a database, so that DetectOutage works without StartHeartbeat.
func HasHeartbeat(ctx context.Context, db *store.DB) (bool, error) {
	seen, err := readHeartbeat(ctx, db)
	return !seen.IsZero(), err
}

func (s *Service) storeHeartbeat(ctx context.Context, at time.Time) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		return store.Upsert(tx, "note that a server runs", &heartbeat{Name: "server", SeenAt: at})
	})
}

// StartHeartbeat checks whether the service was down, and stores the heartbeat: the time at which a server last ran. A
// server calls it before serving requests.
//
// If no heartbeat is stored yet, it looks for votes whose final result is overdue by more than longestGap. It takes
// these as a sign of an outage, and puts their results on hold (暂缓封存) until the street office decides how to continue.
func (s *Service) StartHeartbeat(ctx context.Context) error {
	seen, err := readHeartbeat(ctx, s.DB)
	if err != nil {
		return err
	}
	if !seen.IsZero() {
		return s.DetectOutage(ctx)
	}
	now := s.Now()
	due, err := store.All[model.Motion](s.DB.Read(ctx), "overdue votes",
		"SELECT id, count_until FROM motions WHERE stage = 'published' AND count_until < ?", now.Add(-longestGap))
	if err != nil {
		return err
	}
	for _, m := range due {
		hold := model.Hold{Reason: model.HoldOutage, From: m.CountUntil, Until: now}
		if _, err := s.placeHold(ctx, m.ID, hold); err != nil {
			return err
		}
	}
	return s.storeHeartbeat(ctx, now)
}

// touchedByOutage selects the unfinished votes affected by a server outage from @from to @until. @soon is 24 hours
// after the outage. A vote is affected if the outage overlaps its last 24 hours of voting, or the time allowed
// afterwards for counting ballots. For a willingness poll (意愿征询) that had already closed, only the last 24 hours of
// counting matter. Once a vote's seal has been postponed, an outage takes no time from anybody.
const touchedByOutage = "SELECT id FROM motions WHERE " + holdable + ` AND count_until > @from
AND opens_at < @until AND closes_at < @soon AND postponed_from IS NULL
AND (kind <> 'willingness' OR closes_at > @from OR count_until < @soon) ORDER BY id`

// DetectOutage updates the heartbeat, which records that a server is accepting ballots. If the last heartbeat is older
// than longestGap, there was an outage or the clock jumped forward. It then first puts the results of the affected
// votes (see touchedByOutage) on hold (暂缓封存), until the street office decides how to continue.
//
// Call it before making a vote's result final. It does nothing on a database on which no server has started.
func (s *Service) DetectOutage(request context.Context) error {
	ctx, cancel := detachContext(request)
	defer cancel()
	seen, err := readHeartbeat(ctx, s.DB)
	now := s.Now()
	if err != nil || seen.IsZero() || now.Sub(seen).Abs() < heartbeatEvery {
		return err
	}
	// A full database may still update the heartbeat's row while it refuses ballots.
	if err := s.DB.CheckWritable(ctx); err != nil {
		return err
	}
	var ids []string
	if now.Sub(seen) > longestGap {
		switch latest, err := readHeartbeat(ctx, s.DB); {
		case err != nil:
			return err
		case !latest.Equal(seen): // A server has updated the heartbeat since the first read.
			return s.DetectOutage(request)
		}
		values := map[string]any{"from": seen, "until": now, "soon": now.Add(lastHours)}
		if err := s.DB.Read(ctx).Raw(touchedByOutage, values).Scan(&ids).Error; err != nil {
			return fmt.Errorf("find the votes that an outage touched: %w", err)
		}
	}
	for _, id := range ids {
		if _, err := s.placeHold(ctx, id, model.Hold{Reason: model.HoldOutage, From: seen, Until: now}); err != nil {
			return err
		}
	}
	return s.advanceHeartbeat(ctx, seen, now)
}

// advanceHeartbeat stores now as the time at which a server last ran, which is used to detect outages. The argument
// seen is the stored time that the caller read earlier. If another writer has changed the time since, the later time is
// kept. Otherwise now is always stored, even if the clock was set back.
func (s *Service) advanceHeartbeat(ctx context.Context, seen, now time.Time) error {
	const advance = "UPDATE heartbeats SET seen_at = ? WHERE name = 'server' AND (seen_at = ? OR seen_at < ?)"
	return store.ExecInTx(ctx, s.DB, "advance the heartbeat", advance, now, seen.UTC(), now)
}

// detachContext returns a context with a five-minute timeout that keeps only the request's audit details. It is for
// side effects such as suspending or sealing a vote: they complete even if the client disconnects, and do not use the
// request's idempotency key.
func detachContext(request context.Context) (context.Context, context.CancelFunc) {
	return context.WithTimeout(audit.WithRequest(context.Background(), audit.RequestOf(request)), 5*time.Minute)
}
