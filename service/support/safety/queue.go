package safety

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/access"
	"gongdi/service/support/audit"
	"gongdi/service/support/messages"
)

// ErrDecided is returned when a moderation check already has the requested outcome.
var ErrDecided = fault.New(fault.Conflict, "check_decided", "这条内容已经审核过")

// CheckFilter filters the list of moderation checks. An empty State selects those that await manual review: content
// that WeChat flagged, could not check, or did not respond about.
type CheckFilter struct {
	State         model.SafetyState
	Offset, Limit int
}

// DecryptedCheck is a moderation check (内容审核) with its text decrypted.
type DecryptedCheck struct {
	model.SafetyCheck
	Said string
}

const (
	checksOf  = "FROM safety_checks WHERE area_code BETWEEN ? AND state = ?"
	checksFor = `FROM safety_checks WHERE area_code BETWEEN ? AND (state IN ('review', 'risky') OR state = 'pending'
AND cause = ?)`
)

// Checks returns a page of the moderation checks in the caller's area that have the filter's state, oldest first.
// Without a state, it returns those that staff should review.
func (s *Service) Checks(ctx context.Context, caller model.Caller, l CheckFilter) ([]DecryptedCheck, int64, error) {
	from, args := checksOf, []any{access.Area(caller.AreaCode), any(l.State)}
	if l.State == "" {
		from, args[1] = checksFor, model.CauseDown
	}
	rows, total, err := store.Page[model.SafetyCheck](s.DB.Read(ctx),
		store.List{Of: "checks", Columns: "*", From: from, Order: "made_at, id", Args: args}, l.Offset, l.Limit)
	if err != nil {
		return nil, 0, err
	}
	out := make([]DecryptedCheck, 0, len(rows))
	for _, row := range rows {
		said, err := s.Vault.Decrypt(checkedWords, row.Words)
		if err != nil {
			return nil, 0, fmt.Errorf("read check %s: %w", row.ID, err)
		}
		out = append(out, DecryptedCheck{SafetyCheck: row, Said: said})
	}
	return out, total, nil
}

// FindForStaff returns a moderation check, or a not-found error if it is outside the caller's area.
func (s *Service) FindForStaff(ctx context.Context, caller model.Caller, id string) (*model.SafetyCheck, error) {
	c, err := store.One[model.SafetyCheck](s.DB.Read(ctx), "check "+id, checkByID, id)
	if err == nil && !caller.Covers(c.AreaCode) {
		return nil, fault.ErrNotFound
	}
	return c, err
}

// Pass approves checked content for display to others, whatever WeChat's verdict.
func (s *Service) Pass(ctx context.Context, caller model.Caller, id string) error {
	return s.decideCheck(ctx, caller, id, model.SafetyPass, "")
}

// Refuse hides checked content from other residents, even if it passed before. If the check records a resident as the
// author, they are notified of the reason. The content stays visible to its author and the office.
func (s *Service) Refuse(ctx context.Context, caller model.Caller, id, reason string) error {
	return s.decideCheck(ctx, caller, id, model.SafetyRefused, reason)
}

func (s *Service) decideCheck(ctx context.Context, caller model.Caller, id string, to model.SafetyState,
	reason string) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		var was model.SafetyCheck
		now := s.Now()
		err := s.changeIn(tx, id, func(c *model.SafetyCheck) bool {
			was = *c
			if c.State == to {
				return false
			}
			c.State, c.NextAt, c.DecidedAt, c.DecidedBy, c.Reason = to, nil, &now, caller.ID, reason
			return true
		})
		if err != nil {
			return err
		}
		if was.State == to {
			return ErrDecided
		}
		if to == model.SafetyRefused && was.AuthorID != "" {
			notification := messages.Notification{Kind: "safety", AboutType: was.AboutType, AboutID: was.AboutID,
				Text: "您写的内容别人看不到，可以改一改再交\n没有通过审核：" + reason, PushText: "您写的内容没有通过审核"}
			if err := messages.Send(tx, []string{was.AuthorID}, notification, now); err != nil {
				return err
			}
		}
		return s.Audit.Record(ctx, tx, audit.Entry{
			Actor: caller, Right: model.CheckContent, Verb: string(to), ObjectType: "safety_check", ObjectID: id,
			AreaCode: was.AreaCode, Reason: reason,
		})
	})
}
