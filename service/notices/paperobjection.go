package notices

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/roster"
	"gongdi/service/registry"
)

// PaperObjection is the input for an objection (异议) that was handed in on paper. Without ReceivedOn and ReceivedAt, it
// was received now.
type PaperObjection struct {
	Name       string        `json:"name" minLength:"1" maxLength:"50" doc:"the name of the person who wrote the objection"`
	PropertyID string        `json:"property_id,omitempty" maxLength:"26" doc:"the id of the objector's home, which then counts as having read the notice"`
	Phone      string        `json:"phone,omitempty" maxLength:"40" doc:"the objector's telephone number"`
	Words      string        `json:"text" minLength:"1" maxLength:"2000"`
	ReceivedOn quantity.Date `json:"received_on,omitempty" format:"date" doc:"the day of receipt, which decides whether the objection falls within the publicity period (公示)"`
	ReceivedAt *time.Time    `json:"received_at,omitempty" doc:"the time of receipt, instead of received_on; only its day is shown and printed"`
	Papers     []string      `json:"file_ids,omitempty" maxItems:"9"`
}

// EnterObjection records an objection that was handed in on paper. The day of receipt, not of entry, decides whether
// it is in time, and starts the deadline for the answer.
func (s *Service) EnterObjection(ctx context.Context, caller model.Caller, noticeID string,
	p PaperObjection) (ObjectionView, error) {
	phone, isValid := roster.CleanPhone(p.Phone)
	if phone != "" && !isValid {
		return ObjectionView{}, fault.InvalidField("body.phone", "电话号码不正确")
	}
	earliest, latest, err := s.findReceipt(p)
	if err != nil {
		return ObjectionView{}, err
	}
	o, err := store.Do(ctx, s.DB, func(tx *gorm.DB) (*model.Objection, error) {
		n, err := readNotice(tx, noticeByID, noticeID)
		if err != nil {
			return nil, err
		}
		if err := checkReceipt(n, latest); err != nil {
			return nil, err
		}
		if err := inArea(tx, caller, p.PropertyID); err != nil {
			return nil, err
		}
		o := &model.Objection{Name: s.Vault.Encrypt(objectionName, p.Name), Phone: s.Vault.Encrypt(objectionPhone, phone),
			PropertyID: p.PropertyID, At: earliest}
		if o.Version, err = versionAt(tx, n, latest); err != nil {
			return nil, err
		}
		if err := s.insertObjection(tx, caller, o, n.ID, p.Words, p.Papers); err != nil {
			return nil, err
		}
		if err := s.moderateObjection(tx, caller, o, n.AreaCode, p.Words, p.Papers); err != nil {
			return nil, err
		}
		return o, s.Audit.RecordOn(ctx, tx, caller, model.WriteNotices, n, "enter_objection", "")
	})
	if err != nil {
		return ObjectionView{}, err
	}
	return ObjectionView{Objection: *o, From: p.Name, PhoneMasked: roster.MaskPhone(phone), Said: p.Words,
		Papers: p.Papers}, nil
}

// findReceipt returns the earliest and the latest instant at which an objection on paper can have been received.
func (s *Service) findReceipt(p PaperObjection) (earliest, latest time.Time, _ error) {
	now := s.Now()
	switch {
	case p.ReceivedOn != "" && p.ReceivedAt != nil:
		return now, now, fault.InvalidField("body.received_at", "收到日期和收到时间只能填一项")
	case p.ReceivedOn > quantity.DateOf(now):
		return now, now, fault.InvalidField("body.received_on", "收到日期不能在将来")
	case p.ReceivedOn != "":
		return p.ReceivedOn.Start().UTC(), s.findLatestInstant(p.ReceivedOn), nil
	case p.ReceivedAt == nil:
		return now, now, nil
	case p.ReceivedAt.After(now):
		return now, now, fault.InvalidField("body.received_at", "收到时间不能在将来")
	}
	at := store.Millisecond(*p.ReceivedAt)
	return at, at, nil
}

// findLatestInstant returns the last instant of a day, or the present if that is earlier.
func (s *Service) findLatestInstant(day quantity.Date) time.Time {
	now := s.Now()
	if day >= quantity.DateOf(now) {
		return now
	}
	return day.AddDays(1).Start().Add(-time.Millisecond).UTC()
}

// checkReceipt returns an error unless the notice took objections at the time of receipt.
func checkReceipt(n *model.Notice, at time.Time) error {
	if n.Kind == model.Publicity && n.StatusAt(at) == model.NoticeIsScheduled {
		return ErrNotPublished.WithDetail("收到日期早于公示发布的日期，请核对")
	}
	return checkObjectable(n, at)
}

// inArea returns a validation error if the home is not in the caller's area. An empty propertyID is accepted.
func inArea(tx *gorm.DB, caller model.Caller, propertyID string) error {
	if propertyID == "" {
		return nil
	}
	var area string
	err := tx.Raw("SELECT e.area_code "+registry.HomesJoined+"WHERE p.id = ?", propertyID).Row().Scan(&area)
	if err == nil && caller.Covers(area) {
		return nil
	}
	return fault.InvalidField("body.property_id", "没有找到这一户，或者不在您的辖区之内")
}

// RevealedObjector holds the unmasked name and number of the author of an objection on paper.
type RevealedObjector struct {
	Name  string `json:"name"`
	Phone string `json:"phone"`
}

// RevealObjector returns the name and number that staff entered with an objection to the notice n. It records the
// caller and the required purpose in the audit log.
func (s *Service) RevealObjector(ctx context.Context, caller model.Caller, n *model.Notice,
	id, purpose string) (out RevealedObjector, err error) {
	if purpose, err = registry.CheckReason(purpose); err != nil {
		return out, err
	}
	o, err := store.One[model.Objection](s.DB.Read(ctx), "objection "+id, objectionByID+" AND notice_id = ?", id, n.ID)
	if err != nil {
		return out, err
	}
	if err := s.Audit.CommitOn(ctx, caller, model.RevealPerson, n, "contact", purpose); err != nil {
		return out, err
	}
	return s.decryptObjector(o)
}

func (s *Service) decryptObjector(o *model.Objection) (out RevealedObjector, err error) {
	if out.Name, err = s.Vault.Decrypt(objectionName, o.Name); err != nil {
		return out, fmt.Errorf("read the name on objection %s: %w", o.ID, err)
	}
	if out.Phone, err = s.Vault.Decrypt(objectionPhone, o.Phone); err != nil {
		return out, fmt.Errorf("read the number on objection %s: %w", o.ID, err)
	}
	return out, nil
}
