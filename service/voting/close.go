package voting

import (
	"context"
	"errors"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/identity"
	"gongdi/service/voting/motion"
)

// ErrEarlyCloseByStreet is returned when anyone but the street office tries to close a vote early (提前截止).
var ErrEarlyCloseByStreet = fault.New(fault.Forbidden, "early_close_by_street", "提前截止须由街道办理")

// Seal manually makes a vote's result final (封存). This is allowed during counting. It returns ErrResultNotReady while a
// matter is open, or ErrDenialOpen if a denied ballot (否认) holds an owners' vote. Before voting closes (截止), or
// while the vote is on hold, only the street office may seal, and must give a reason, which is printed in the result.
// If a record fails the integrity check, Seal puts the motion on hold and returns ErrEvidenceBroken.
func (s *Service) Seal(ctx context.Context, caller model.Caller, id, reason string) (*model.Motion, error) {
	if err := s.DetectOutage(ctx); err != nil {
		return nil, err
	}
	if err := s.pauseVotes(ctx, caller, id, reason); err != nil {
		return nil, err
	}
	m, err := s.ForceChange(ctx, id, func(tx *gorm.DB, m *model.Motion) error {
		if err := s.maySeal(caller, m, reason); err != nil {
			return err
		}
		proof, err := s.checkForSeal(tx, m)
		if err != nil {
			return err
		}
		matters, err := s.ListOpenMatters(tx, m)
		if err != nil {
			return err
		}
		if err := refuseSeal(m, matters); err != nil {
			return err
		}
		if err := s.endHold(tx, m); err != nil {
			return err
		}
		m.ClosedEarly = s.Now().Before(m.ClosesAt)
		if err := s.RecordEvent(ctx, tx, caller, m, model.MotionEvent{Kind: model.EventClosed, Reason: reason}); err != nil {
			return err
		}
		if err := s.sealMotion(tx, m, proof); err != nil {
			return err
		}
		if _, err := s.settleReplaced(ctx, tx, m); err != nil {
			return err
		}
		if err := s.Progressed.Run(ctx, tx, caller, m.EstateID); err != nil {
			return err
		}
		return s.UpdateQuestionnaire(tx, m)
	})
	return m, s.holdIfBroken(ctx, id, err)
}

func (s *Service) maySeal(caller model.Caller, m *model.Motion, reason string) error {
	now := s.Now()
	switch status := m.StatusAt(now); {
	case status == model.StatusDraft:
		return motion.ErrNotPublished
	case status == model.StatusScheduled:
		return motion.ErrNotOpen
	case status == model.StatusClosed, status == model.StatusCancelled:
		return motion.ClosedError(m)
	case m.HoldReason == model.HoldDenialOpen:
		return nil // The denial is an open matter, and Seal names it with the others.
	case m.HoldReason != "":
		return mayDecideHold(caller, m, reason)
	case !now.Before(m.ClosesAt):
		return nil
	case caller.Role != model.RoleStreet:
		return ErrEarlyCloseByStreet
	case reason == "":
		return fault.InvalidField("body.reason", "提前截止须说明理由")
	}
	return nil
}

// longestPause limits how long ballots are refused while the office closes a vote early (提前截止). If the closing does not
// complete, voting resumes after this time.
const longestPause = 10 * time.Second

const pauseMotion = "UPDATE motions SET paused_until = ? WHERE id = ? AND stage = 'published'"

// pauseVotes briefly blocks new ballots for an open motion that is about to be closed. On a cluster, ballots would
// otherwise arrive at other nodes faster than the motion can be sealed.
func (s *Service) pauseVotes(ctx context.Context, caller model.Caller, id, reason string) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		m, err := motion.Read(tx, id)
		if err != nil {
			return err
		}
		// If sealing is not allowed, do not pause; Seal itself returns the error.
		mayCloseEarly := m.StatusAt(s.Now()) == model.StatusOpen && s.maySeal(caller, m, reason) == nil
		if !mayCloseEarly {
			return nil
		}
		matters, err := s.ListOpenMatters(tx, m)
		if err != nil || matters.AreOpen() {
			return err
		}
		return tx.Exec(pauseMotion, s.Now().Add(longestPause), id).Error
	})
}

const motionsDue = `SELECT id FROM motions WHERE stage = ? AND count_until <= ? AND hold_reason = ''
ORDER BY count_until LIMIT 100`

// SealDue seals (封存) up to 100 motions that are not on hold and whose counting period has ended, and updates the
// heartbeat used to detect outages. It is safe to run concurrently. If one motion cannot be sealed, it still tries the
// rest of the batch.
func (s *Service) SealDue(ctx context.Context) error {
	if err := s.DetectOutage(ctx); err != nil {
		return err
	}
	var ids []string
	if err := s.DB.Read(ctx).Raw(motionsDue, model.StagePublished, s.Now()).Scan(&ids).Error; err != nil {
		return fmt.Errorf("find motions to seal: %w", err)
	}
	var failures []error
	for _, id := range ids {
		if _, err := s.sealIfDue(ctx, id); err != nil {
			failures = append(failures, err)
		}
	}
	return errors.Join(failures...)
}

// sealIfDue finalises (封存) the result of a motion whose counting period has ended, unless it is already final or on
// hold, and returns the motion. It puts the motion on hold (暂缓封存) if an integrity check fails, or if, in an owners'
// vote, an owner's denial of a ballot (否认) is undecided. Any other open matter postpones the result.
func (s *Service) sealIfDue(ctx context.Context, id string) (*model.Motion, error) {
	if err := s.DetectOutage(ctx); err != nil {
		return nil, err
	}
	m, err := s.ForceChange(ctx, id, func(tx *gorm.DB, m *model.Motion) error {
		if m.Stage != model.StagePublished || m.StatusAt(s.Now()) != model.StatusClosed {
			return nil
		}
		proof, err := s.checkForSeal(tx, m)
		if err != nil {
			return err
		}
		matters, err := s.ListOpenMatters(tx, m)
		if err != nil {
			return err
		}
		if isHeldByDenial(m, matters) {
			return s.holdForDenials(tx, m)
		}
		if matters.AreOpen() {
			return s.postponeResult(ctx, tx, m, matters)
		}
		if err := s.sealMotion(tx, m, proof); err != nil {
			return err
		}
		if _, err := s.settleReplaced(ctx, tx, m); err != nil {
			return err
		}
		if err := s.Progressed.Run(ctx, tx, identity.Console, m.EstateID); err != nil {
			return err
		}
		return s.warnStreetOfProxies(tx, m)
	})
	if err = s.holdIfBroken(ctx, id, err); errors.Is(err, motion.ErrEvidenceBroken) {
		return motion.Read(s.DB.Read(ctx), id)
	}
	return m, err
}

// SealIfOver seals a motion (封存) if its counting period has ended, and returns the updated motion. The motion may still
// be unsealed, because sealing can be suspended (暂缓封存) or postponed.
func (s *Service) SealIfOver(ctx context.Context, m *model.Motion) (*model.Motion, error) {
	if m.Stage != model.StagePublished || m.StatusAt(s.Now()) != model.StatusClosed {
		return m, nil
	}
	sealed, err := s.sealIfDue(ctx, m.VoteID())
	if err != nil || m.AssemblyID == "" {
		return sealed, err
	}
	return sealed.FindMotion(m.ID), nil
}

// SealIfOverByID is SealIfOver for a caller that has only the motion's id. It does nothing if the id is empty.
func (s *Service) SealIfOverByID(ctx context.Context, id string) error {
	if id == "" {
		return nil
	}
	m, err := motion.Read(s.DB.Read(ctx), id)
	if err != nil {
		return err
	}
	_, err = s.SealIfOver(ctx, m)
	return err
}

// FindCurrent is like FindForStaff, but first does what the clock owes a vote whose counting period has ended. So staff
// can finish a vote's open matters whether or not the job has postponed it yet.
func (s *Service) FindCurrent(request context.Context, caller model.Caller, id string) (*model.Motion, error) {
	m, err := s.FindForStaff(request, caller, id)
	if err != nil {
		return nil, err
	}
	return s.CatchUp(request, m)
}

// CatchUp calls SealIfOver without the request's idempotency key, which is reserved for the request's own change.
func (s *Service) CatchUp(request context.Context, m *model.Motion) (*model.Motion, error) {
	ctx, cancel := detachContext(request)
	defer cancel()
	return s.SealIfOver(ctx, m)
}
