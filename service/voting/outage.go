package voting

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/audit"
)

const (
	// longestGap is how long no server may run before that is an outage.
	longestGap = 30 * time.Minute
	// lastHours before the close are those in which an outage costs votes that cannot be made up for.
	lastHours = 24 * time.Hour
	// heartbeatEvery keeps replicas, and readers who seal, from writing the one row all at once.
	heartbeatEvery = 5 * time.Second
)

// heartbeat is the one row that says when a server last ran.
type heartbeat struct {
	Name   string `gorm:"primaryKey"`
	SeenAt time.Time
}

func (s *Service) readHeartbeat(ctx context.Context) (seen time.Time, err error) {
	var row heartbeat
	if err := s.DB.Read(ctx).Raw("SELECT * FROM heartbeats WHERE name = 'server'").Scan(&row).Error; err != nil {
		return seen, fmt.Errorf("read when a server last ran: %w", err)
	}
	return row.SeenAt, nil
}

func (s *Service) storeHeartbeat(ctx context.Context, at time.Time) error {
	err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		return tx.Clauses(clause.OnConflict{UpdateAll: true}).Create(&heartbeat{Name: "server", SeenAt: at}).Error
	})
	if err != nil {
		return fmt.Errorf("note that a server runs: %w", err)
	}
	return nil
}

// StartHeartbeat is called by a server before it answers requests. At the first start on
// a database from before there were heartbeats, a vote that has been due for longer than
// longestGap shows an outage: a running server would have sealed it.
func (s *Service) StartHeartbeat(ctx context.Context) error {
	seen, err := s.readHeartbeat(ctx)
	if err != nil {
		return err
	}
	if !seen.IsZero() {
		return s.DetectOutage(ctx)
	}
	now := s.Now()
	var due []model.Motion
	err = s.DB.Read(ctx).Raw("SELECT id, count_until FROM motions WHERE stage = 'published' AND count_until < ?",
		now.Add(-longestGap)).Scan(&due).Error
	if err != nil {
		return fmt.Errorf("find overdue votes: %w", err)
	}
	for _, m := range due {
		hold := model.Hold{Reason: model.HoldOutage, From: m.CountUntil, Until: now}
		if _, err := s.placeHold(ctx, m.ID, hold); err != nil {
			return err
		}
	}
	return s.storeHeartbeat(ctx, now)
}

// A closed poll loses nothing by an outage before its last day of counting.
const touchedByOutage = "SELECT id FROM motions WHERE " + holdable + ` AND count_until > @from
AND opens_at < @until AND closes_at < @soon
AND (kind <> 'willingness' OR closes_at > @from OR count_until < @soon) ORDER BY id`

// DetectOutage notes that a server takes ballots. If none did for more than longestGap, or the clock
// jumped forward by that much, it first puts on hold the votes whose last hours or
// counting period the gap touches; of a poll's counting, only the last day. Whatever ends a vote calls it first.
// It does nothing on a database on which no server has started.
func (s *Service) DetectOutage(request context.Context) error {
	ctx, cancel := apartFrom(request)
	defer cancel()
	seen, err := s.readHeartbeat(ctx)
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
		switch latest, err := s.readHeartbeat(ctx); {
		case err != nil:
			return err
		case !latest.Equal(seen): // a server has run since this call first read it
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

// advanceHeartbeat stores now, unless a later heartbeat was stored since seen was read.
// It follows a clock that was set back.
func (s *Service) advanceHeartbeat(ctx context.Context, seen, now time.Time) error {
	const advance = "UPDATE heartbeats SET seen_at = ? WHERE name = 'server' AND (seen_at = ? OR seen_at < ?)"
	err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error { return tx.Exec(advance, now, seen.UTC(), now).Error })
	if err != nil {
		return fmt.Errorf("advance the heartbeat: %w", err)
	}
	return nil
}

// apartFrom returns a context for a hold that a request has discovered. The hold is stored even if the
// caller leaves, and the request's idempotency key does not belong to its transaction.
func apartFrom(request context.Context) (context.Context, context.CancelFunc) {
	return context.WithTimeout(audit.WithRequest(context.Background(), audit.RequestOf(request)), 5*time.Minute)
}
