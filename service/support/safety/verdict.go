package safety

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/internal/wechat"
	"gongdi/model"
)

// eventRetention is how long the events that WeChat pushes are stored. It is longer than the age up to which a pushed
// event is accepted, and longer than the wait for a picture's moderation verdict.
const eventRetention = 2 * time.Hour

// HandleVerdict stores a moderation verdict that WeChat sends, and applies it to the picture with the same trace ID. A
// verdict that arrives before its trace ID is stored is applied later. A repeated event, or a verdict on a check that
// is already decided, changes nothing.
func (s *Service) HandleVerdict(ctx context.Context, e wechat.Event) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		fresh, err := RecordEvent(tx, e, s.Now())
		if err != nil || !fresh || e.Name != wechat.MediaChecked {
			return err
		}
		var ids []string
		if err := tx.Raw("SELECT id FROM safety_checks WHERE trace_id = ?", e.Trace).Scan(&ids).Error; err != nil {
			return fmt.Errorf("find what a verdict is on: %w", err)
		}
		for _, id := range ids {
			if err := s.changeIn(tx, id, func(c *model.SafetyCheck) bool {
				return s.applyVerdict(c, e.Trace,
					e.Verdict)
			}); err != nil {
				return err
			}
		}
		return nil
	})
}

// RecordEvent stores a WeChat event in the transaction that handles it, and reports whether it is new rather than a
// repeat.
func RecordEvent(tx *gorm.DB, e wechat.Event, now time.Time) (fresh bool, err error) {
	row := model.PlatformEvent{EventKey: e.Key, TraceID: e.Trace, At: now}
	if e.Verdict != nil {
		row.Suggest, row.Label = string(e.Verdict.Suggest), e.Verdict.Label
	}
	if fresh, err = store.InsertNew(tx, &row); err != nil {
		return false, fmt.Errorf("keep an event of the platform: %w", err)
	}
	return fresh, nil
}

// applyVerdict applies WeChat's content moderation (内容审核) verdict v to the moderation record c, and reports whether it
// did. It does nothing unless c is still pending and has the given trace ID. If v is nil, the content goes to manual
// review.
func (s *Service) applyVerdict(c *model.SafetyCheck, trace string, v *wechat.Verdict) bool {
	if c.State != model.SafetyPending || c.TraceID != trace {
		return false
	}
	if v == nil {
		s.sendToManualReview(c, model.CauseNotJudged)
	} else {
		s.settleCheck(c, *v)
	}
	return true
}

const unmatchedEvents = `SELECT c.id, e.trace_id, e.suggest, e.label FROM safety_checks c
JOIN platform_events e ON e.trace_id = c.trace_id
WHERE c.state = 'pending' AND c.trace_id <> '' LIMIT 200`

// matchEvents applies WeChat's content moderation (内容审核) verdicts that arrived too early. Such a verdict was stored
// unmatched, because the trace ID that links it to its content had not yet been saved.
func (s *Service) matchEvents(ctx context.Context) error {
	var rows []struct {
		ID, TraceID, Suggest string
		Label                int
	}
	if err := s.DB.Read(ctx).Raw(unmatchedEvents).Scan(&rows).Error; err != nil {
		return fmt.Errorf("find verdicts that came early: %w", err)
	}
	for _, r := range rows {
		var v *wechat.Verdict
		if r.Suggest != "" {
			v = &wechat.Verdict{Suggest: wechat.Suggest(r.Suggest), Label: r.Label, TraceID: r.TraceID}
		}
		if err := s.changeCheck(ctx, r.ID, func(c *model.SafetyCheck) bool {
			return s.applyVerdict(c, r.TraceID,
				v)
		}); err != nil {
			return err
		}
	}
	return nil
}

// DeleteOldEvents deletes the stored events pushed by WeChat once they are too old to be sent again or matched to a
// content moderation request (内容审核).
func (s *Service) DeleteOldEvents(ctx context.Context) error {
	return store.ExecInTx(ctx, s.DB, "forget events of the platform", "DELETE FROM platform_events WHERE at < ?",
		s.Now().Add(-eventRetention))
}
