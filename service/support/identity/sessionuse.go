package identity

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
)

const (
	// seenEvery is the resolution with which a session's last use is recorded. A tenth of the staff idle timeout is
	// used instead if that is shorter.
	seenEvery = time.Minute
	// failuresFor is how long failed login attempts are stored. It must exceed the period that the lockout looks back
	// over (wrongWithin plus lockedFor).
	failuresFor = 48 * time.Hour
	// seenBatch is the maximum number of sessions whose time of last use is written in one transaction.
	seenBatch = 200
)

type unattendedKey struct{}

// WithUnattended marks a request as sent automatically by a timer, so that it does not count as a use of its session.
func WithUnattended(ctx context.Context) context.Context {
	return context.WithValue(ctx, unattendedKey{}, true)
}

// sessionUses buffers the last-use times of sessions in memory, so that no request waits for them to be written. The
// zero value is ready to use.
type sessionUses struct {
	mu   sync.Mutex
	uses map[digest]sessionUse
}

type sessionUse struct {
	kind model.SessionKind
	at   time.Time
}

func (s *sessionUses) noteUse(d digest, kind model.SessionKind, at time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.uses == nil {
		s.uses = map[digest]sessionUse{}
	}
	s.uses[d] = sessionUse{kind: kind, at: at}
}

func (s *sessionUses) takeUses() map[digest]sessionUse {
	s.mu.Lock()
	defer s.mu.Unlock()
	uses := s.uses
	s.uses = nil
	return uses
}

// MaintainSessions stores the sessions' last-use times, which extends residents' sessions, and deletes expired sessions
// and old failed attempts. Several replicas may run it at once.
func (s *Service) MaintainSessions(ctx context.Context) error {
	if err := s.noteUses(ctx); err != nil {
		return fmt.Errorf("note the use of sessions: %w", err)
	}
	err := store.ExecInTx(ctx, s.DB, "drop ended sessions", "DELETE FROM sessions WHERE expires_at <= ?", s.Now())
	if err != nil {
		return err
	}
	err = store.ExecInTx(ctx, s.DB, "drop old wrong tries", "DELETE FROM failures WHERE at <= ?",
		s.Now().Add(-failuresFor))
	if err != nil {
		return err
	}
	return s.deleteLoginStates(ctx)
}

const (
	noteStaff    = "UPDATE sessions SET seen_at = ? WHERE token_hash = ? AND seen_at < ?"
	noteResident = "UPDATE sessions SET seen_at = ?, expires_at = ? WHERE token_hash = ? AND seen_at < ?"
)

func (s *Service) noteUses(ctx context.Context) error {
	uses := s.seen.takeUses()
	// Update in the same order on every replica, to avoid deadlocks.
	inOrder := slices.SortedFunc(maps.Keys(uses), func(a, b digest) int { return slices.Compare(a[:], b[:]) })
	for batch := range slices.Chunk(inOrder, seenBatch) {
		err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
			for _, d := range batch {
				if err := s.noteUse(tx, d, uses[d]); err != nil {
					return err
				}
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}

func (s *Service) noteUse(tx *gorm.DB, d digest, u sessionUse) error {
	if u.kind == model.StaffSession {
		return tx.Exec(noteStaff, u.at, d.String(), u.at).Error
	}
	return tx.Exec(noteResident, u.at, u.at.Add(s.residentSession()), d.String(), u.at).Error
}
