package safety

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/internal/wechat"
	"gongdi/model"
	"gongdi/service/support/identity"
)

const (
	// VerdictWithin is how long to wait for WeChat's moderation verdict before the content goes to manual review.
	VerdictWithin = 30 * time.Minute
	lease         = 2 * time.Minute // longer than a request to WeChat with its retries
	downAfter     = 3               // failed attempts after which the check is also listed for manual review

	due       = "SELECT id FROM safety_checks WHERE state = 'pending' AND next_at <= ? ORDER BY next_at LIMIT 50"
	checkByID = "SELECT * FROM safety_checks WHERE id = ?"
)

// retryPauses lists the delays after each failed request to WeChat. The last delay repeats.
var retryPauses = []time.Duration{15 * time.Second, time.Minute, 3 * time.Minute, 5 * time.Minute}

// RunDue runs the moderation checks that are due. Several replicas share the work: each check is leased, and another
// replica takes it over if its holder dies.
func (s *Service) RunDue(ctx context.Context) error {
	if err := s.matchEvents(ctx); err != nil {
		return err
	}
	for {
		var ids []string
		if err := s.DB.Read(ctx).Raw(due, s.Now()).Scan(&ids).Error; err != nil {
			return fmt.Errorf("find checks to make: %w", err)
		}
		for _, id := range ids {
			if ctx.Err() != nil {
				return ctx.Err()
			}
			if err := s.runCheck(ctx, id); err != nil {
				return err
			}
		}
		if len(ids) == 0 {
			return nil
		}
	}
}

func (s *Service) runCheck(ctx context.Context, id string) error {
	c, openID, err := s.leaseCheck(ctx, id)
	if err != nil || c == nil {
		return err
	}
	verdict, trace, failed := s.askPlatform(ctx, c, openID)
	if ctx.Err() != nil {
		return ctx.Err() // The lease will expire, and the check is retried.
	}
	return s.changeCheck(ctx, c.ID, func(now *model.SafetyCheck) bool {
		if now.State != model.SafetyPending || now.Tries != c.Tries {
			return false // Another worker or a clerk was faster.
		}
		switch {
		case failed != nil && errors.Is(failed, wechat.ErrCannotModerate):
			s.sendToManualReview(now, model.CauseNotJudged)
		case failed != nil:
			slog.WarnContext(ctx, "no verdict on what a resident wrote; it is asked for again", "check", now.ID, "error", failed)
			s.scheduleRetry(now)
		case trace != "":
			now.TraceID, now.NextAt = trace, new(now.MadeAt.Add(VerdictWithin))
		default:
			s.settleCheck(now, verdict)
		}
		return true
	})
}

// leaseCheck claims a content moderation job (内容审核) that is due, so that other workers leave it alone for a while. It
// returns the job and the WeChat openid of the content's author. If the job has waited too long for WeChat's verdict,
// it sends the content to manual review and returns nil.
func (s *Service) leaseCheck(ctx context.Context, id string) (c *model.SafetyCheck, openID string, err error) {
	err = s.changeCheck(ctx, id, func(now *model.SafetyCheck) bool {
		c = nil
		switch {
		case now.State != model.SafetyPending || now.NextAt == nil || now.NextAt.After(s.Now()):
			return false
		case s.Now().Sub(now.MadeAt) >= VerdictWithin:
			s.sendToManualReview(now, model.CauseNoVerdict)
			return true
		}
		now.Tries++
		now.NextAt = new(s.Now().Add(lease))
		c = new(*now)
		return true
	})
	if err != nil || c == nil {
		return nil, "", err
	}
	openID, err = identity.OpenIDOf(s.DB.Read(ctx), c.AuthorID, s.AppID)
	return c, openID, err
}

// askPlatform submits a text or picture to WeChat's content moderation (内容审核). For a text it returns the verdict. For a
// picture it returns a trace ID, and the verdict arrives later.
func (s *Service) askPlatform(ctx context.Context, c *model.SafetyCheck,
	openID string) (v wechat.Verdict, trace string, err error) {
	if openID == "" {
		return v, "", wechat.ErrCannotModerate
	}
	if c.Kind == model.SafetyPicture {
		address, err := s.pictureAddress(ctx, c)
		if err != nil {
			return v, "", err
		}
		trace, err = s.Judge.CheckPicture(ctx, openID, address)
		return v, trace, err
	}
	words, err := s.Vault.Decrypt(checkedWords, c.Words)
	if err != nil {
		return v, "", fmt.Errorf("read check %s: %w", c.ID, err)
	}
	// A long text is checked in pieces, and the worst verdict counts.
	for piece := range slices.Chunk([]rune(words), wechat.LongestText) {
		found, err := s.Judge.CheckText(ctx, openID, string(piece))
		if err != nil {
			return v, "", err
		}
		if severity[found.Suggest] >= severity[v.Suggest] {
			v = found
		}
	}
	return v, "", nil
}

var severity = map[wechat.Suggest]int{wechat.SuggestPass: 1, wechat.SuggestReview: 2, wechat.SuggestRisky: 3}

func (s *Service) settleCheck(c *model.SafetyCheck, v wechat.Verdict) {
	states := map[wechat.Suggest]model.SafetyState{
		wechat.SuggestPass: model.SafetyPass, wechat.SuggestReview: model.SafetyReview,
		wechat.SuggestRisky: model.SafetyRisky,
	}
	c.State = states[v.Suggest]
	c.Cause = model.CauseFlagged
	c.Label = v.Label
	c.NextAt = nil
	if c.State == model.SafetyPass {
		c.DecidedAt = new(s.Now())
	}
}

func (s *Service) sendToManualReview(c *model.SafetyCheck, cause model.SafetyCause) {
	c.State, c.Cause, c.NextAt = model.SafetyReview, cause, nil
}

// scheduleRetry schedules the next attempt to have WeChat moderate a piece of content (内容审核). After downAfter attempts
// the content is also listed for manual review. Retries continue until VerdictWithin (half an hour) has passed.
func (s *Service) scheduleRetry(c *model.SafetyCheck) {
	next := s.Now().Add(retryPauses[min(c.Tries, len(retryPauses))-1])
	if end := c.MadeAt.Add(VerdictWithin); next.After(end) {
		next = end
	}
	c.NextAt = &next
	if c.Tries >= downAfter {
		c.Cause = model.CauseDown
	}
}

// changeCheck locks the record of a content moderation check (内容审核), calls fn, and saves the record if fn returns true.
func (s *Service) changeCheck(ctx context.Context, id string, fn func(*model.SafetyCheck) bool) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error { return s.changeIn(tx, id, fn) })
}

func (s *Service) changeIn(tx *gorm.DB, id string, fn func(*model.SafetyCheck) bool) error {
	c, err := store.First[model.SafetyCheck](tx, "check "+id, s.DB.Locked(checkByID), id)
	if err != nil {
		return err
	}
	if c == nil || !fn(c) {
		return nil // replaced meanwhile, or nothing to do
	}
	return store.Update(tx, "save check "+id, id, c)
}
