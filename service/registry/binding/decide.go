package binding

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/audit"
	"gongdi/service/support/messages"
)

// ErrBindingDecided is returned when a binding request has already been decided or withdrawn.
var ErrBindingDecided = fault.New(fault.Conflict, "binding_decided", "这项申请已经处理过，或者已经撤回")

const (
	placeOfBinding = "SELECT b.id, e.area_code FROM bindings b JOIN estates e ON e.id = b.estate_id WHERE b.id = ?"
	bindingByID    = "SELECT * FROM bindings WHERE id = ?"
	homeOfBinding  = "SELECT p.* FROM properties p JOIN bindings b ON b.property_id = p.id WHERE b.id = ?"
	textVerified   = "社区核实好了，您可以投票、反映问题了\n房子：%s。"
	textAdmitted   = "社区核实好了，您可以看公告、反映问题了\n房子：%s。"
	textRejected   = "您的房子没有核实通过，请改一改再申请\n%s：%s"
)

// CheckBindingInArea returns a not-found error unless the binding lies in the caller's area.
func (s *Service) CheckBindingInArea(ctx context.Context, caller model.Caller, id string) error {
	return s.RequireInArea(ctx, caller, placeOfBinding, id)
}

const endOthers = `UPDATE bindings SET status = 'ended', decided_at = ? WHERE status = 'verified'
AND resident_id = ? AND property_id = ? AND id <> ?`

// Reject rejects a pending binding request and sends the reason to the resident.
func (s *Service) Reject(ctx context.Context, caller model.Caller, id, reason string) (View, error) {
	reason, err := registry.CheckReason(reason)
	if err != nil {
		return View{}, err
	}
	return s.decideBinding(ctx, caller, id, reason, func(_ *gorm.DB, b *model.Binding, p *model.Property) (string, error) {
		b.Status, b.Reason = model.BindingRejected, reason
		return fmt.Sprintf(textRejected, p.Label, reason), nil
	})
}

// decideBinding locks a pending binding request, lets fn decide it, and stores the decision. fn returns the text for
// the applicant. It locks the home before the binding, to keep the usual lock order.
func (s *Service) decideBinding(ctx context.Context, caller model.Caller, id, grounds string,
	fn func(*gorm.DB, *model.Binding, *model.Property) (string, error)) (View, error) {
	if err := s.CheckBindingInArea(ctx, caller, id); err != nil {
		return View{}, err
	}
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (View, error) {
		b, p, err := s.lockBinding(tx, id)
		if err != nil {
			return View{}, err
		}
		if b.Status != model.BindingPending {
			return View{}, ErrBindingDecided
		}
		now := s.Now()
		b.DecidedBy = caller.ID
		b.DecidedAt = &now
		b.AnsweredAt = &now
		text, err := fn(tx, b, p)
		if err != nil {
			return View{}, err
		}
		if err := s.storeDecision(ctx, tx, caller, b, text, grounds); err != nil {
			return View{}, err
		}
		return s.ReadBinding(tx, id)
	})
}

// storeDecision stores a verified or rejected binding request, sends the given text to the applicant, and
// writes the decision and its grounds to the audit log.
func (s *Service) storeDecision(ctx context.Context, tx *gorm.DB, caller model.Caller, b *model.Binding,
	text, grounds string) error {
	kind := registry.MessageRejected
	if b.Status == model.BindingVerified {
		kind = registry.MessageVerified
		b.ToAnswer = false
		if err := tx.Exec(endOthers, b.DecidedAt, b.ResidentID, b.PropertyID, b.ID).Error; err != nil {
			return fmt.Errorf("end earlier bindings: %w", err)
		}
	}
	if err := tx.Select("*").Where("id = ?", b.ID).Updates(b).Error; err != nil {
		return fmt.Errorf("decide binding %s: %w", b.ID, err)
	}
	told := registry.NewNotification(kind, b.ID, text)
	if err := messages.MarkDecided(tx, told.AboutType, told.AboutID); err != nil {
		return err
	}
	if err := messages.Send(tx, []string{b.ResidentID}, told, s.Now()); err != nil {
		return err
	}
	if err := s.RequestChanged(tx, b.ID); err != nil {
		return err
	}
	if err := refuseQuestionedOwner(tx, b); err != nil {
		return err
	}
	if err := s.followBinding(tx, b); err != nil {
		return err
	}
	area, err := s.AreaOf(tx, b.EstateID)
	if err != nil {
		return err
	}
	return s.Audit.Record(ctx, tx, audit.Entry{
		Actor: caller, Right: model.DecideBindings, Verb: string(b.Status), ObjectType: "binding", ObjectID: b.ID,
		AreaCode: area, Reason: grounds,
	})
}

func (s *Service) lockBinding(tx *gorm.DB, id string) (*model.Binding, *model.Property, error) {
	var p model.Property
	if err := tx.Raw(homeOfBinding, id).Take(&p).Error; err != nil {
		return nil, nil, fmt.Errorf("find the home of binding %s: %w", id, err)
	}
	home, err := s.lockHome(tx, p.ID)
	if err != nil {
		return nil, nil, err
	}
	var b model.Binding
	if err := tx.Raw(s.DB.Locked(bindingByID), id).Take(&b).Error; err != nil {
		return nil, nil, fmt.Errorf("hold binding %s: %w", id, err)
	}
	return &b, home, nil
}

// lockHome locks a home's row until the transaction ends, and returns the home. Other transactions that lock the home
// before changing its bindings or owners must wait.
func (s *Service) lockHome(tx *gorm.DB, id string) (*model.Property, error) {
	return store.LockOne[model.Property](s.DB, tx, "home", "properties", id)
}
