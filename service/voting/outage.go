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
	// longestGap is the longest time without a running server that does not count as an outage.
	longestGap = 30 * time.Minute
	// lastHours is the period before voting closes in which an outage costs votes that cannot be made up for.
	lastHours = 24 * time.Hour
	// heartbeatEvery is the minimum interval between heartbeat updates. It stops replicas, and read requests that trigger
	// a seal, from all writing the same row at once.
	heartbeatEvery = 5 * time.Second
)

// heartbeat is the single row that records when a server last ran.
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

// StartHeartbeat checks whether the service was down, and stores the heartbeat: the time at which a server last ran. A
// server calls it before serving requests.
//
// If no heartbeat is stored yet, it infers an outage from votes whose counting ended more than longestGap ago, because
// a running server would have finalised their results. It suspends the finalising of those votes (暂缓封存).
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

// touchedByOutage selects the votes affected by a period in which the server was down. A willingness poll (意愿征询) that
// had closed before the outage is affected only on the last day for counting its answers.
const touchedByOutage = "SELECT id FROM motions WHERE " + holdable + ` AND count_until > @from
AND opens_at < @until AND closes_at < @soon
AND (kind <> 'willingness' OR closes_at > @from OR count_until < @soon) ORDER BY id`

// DetectOutage updates the heartbeat, which records that a server is accepting ballots. A last heartbeat older than
// longestGap means an outage, or a forward jump of the clock. DetectOutage then first keeps the affected votes from
// becoming final (暂缓封存). A vote is affected if the gap overlaps its last hours of voting or its counting period. For a
// willingness poll that had closed, only the last day of counting matters.
//
// Call it before ending a vote. It does nothing on a database on which no server has started.
func (s *Service) DetectOutage(request context.Context) error {
	ctx, cancel := detachContext(request)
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

// advanceHeartbeat stores now as the time at which the server was last running, which is used to detect outages. seen
// is the value that the caller read earlier. If another value has been stored since and is later than now, it is kept.
// Otherwise now is stored, even if the clock was set back.
func (s *Service) advanceHeartbeat(ctx context.Context, seen, now time.Time) error {
	const advance = "UPDATE heartbeats SET seen_at = ? WHERE name = 'server' AND (seen_at = ? OR seen_at < ?)"
	err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error { return tx.Exec(advance, now, seen.UTC(), now).Error })
	if err != nil {
		return fmt.Errorf("advance the heartbeat: %w", err)
	}
	return nil
}

// detachContext returns a context with a five-minute timeout that keeps only the request's audit details. It is for
// side effects such as suspending or sealing a vote: they complete even if the client disconnects, and do not use the
// request's idempotency key.
func detachContext(request context.Context) (context.Context, context.CancelFunc) {
	return context.WithTimeout(audit.WithRequest(context.Background(), audit.RequestOf(request)), 5*time.Minute)
}
