package doors

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
)

const withdrawalReason vault.Field = "delivery.withdrawn_reason"

// Errors for withdrawing or correcting a ballot delivery.
var (
	ErrNotYourDelivery   = fault.New(fault.Forbidden, "not_your_delivery", "网格员只能撤回或更正自己登记的送达")
	ErrDeliveryWithdrawn = fault.New(fault.Conflict, "delivery_withdrawn", "这条送达记录已经撤回或更正，请刷新后查看")
	ErrDeliveryAnnounced = fault.New(fault.Conflict, "delivery_announced", "公告送达不能单独撤回，请撤回那份未送达公告")
)

// EraseDeliveryReason erases the free-text reason for withdrawing a ballot delivery. The cause code is kept.
var EraseDeliveryReason = store.EmptyColumns("deliveries", "withdrawn_reason")

// Delivery is a ballot delivery record (送达) with its fields decrypted and the ids of its files.
type Delivery struct {
	model.Delivery
	Files []string
}

func (s *Service) revealDelivery(db *gorm.DB, row model.Delivery) (*Delivery, error) {
	hideOpeningTime(&row)
	d := &Delivery{Delivery: row}
	var errNumber, errReason error
	d.TrackingNumber, errNumber = s.Vault.Decrypt(trackingNumber, row.TrackingNumber)
	d.WithdrawnReason, errReason = s.Vault.Decrypt(withdrawalReason, row.WithdrawnReason)
	attached, err := files.ListIDs(db, filesOfDelivery(d.ID))
	if err := errors.Join(errNumber, errReason, err); err != nil {
		return nil, fmt.Errorf("read delivery %s: %w", d.ID, err)
	}
	d.Files = attached
	return d, nil
}

func readDeliveries(db *gorm.DB, motionID string, voterIDs ...string) (rows []model.Delivery, _ error) {
	const query = "SELECT * FROM deliveries WHERE motion_id = ? AND voter_id IN ? ORDER BY at, id"
	return store.All[model.Delivery](db, "the deliveries of motion "+motionID, query, motionID, voterIDs)
}

// findDelivery returns one of a voter's deliveries. The id may lack its time, as that of an opening does for staff.
func findDelivery(db *gorm.DB, motionID, voterID, id string) (*model.Delivery, error) {
	rows, err := readDeliveries(db, motionID, voterID)
	if err != nil {
		return nil, err
	}
	for i, d := range rows {
		if d.ID == id || store.WithoutTime(d.ID) == id {
			return &rows[i], nil
		}
	}
	return nil, fault.ErrNotFound
}

// FindDeliveryFiles returns the key for looking up the photos attached to one record of delivering a ballot to a voter
// (送达). It returns an error if the voter has no such record.
func (s *Service) FindDeliveryFiles(ctx context.Context, motionID, voterID, id string) (model.About, error) {
	_, err := findDelivery(s.DB.Read(ctx), motionID, voterID, id)
	return filesOfDelivery(id), err
}

// ListDeliveries returns the records of delivering the ballot to a voter (送达), including withdrawn ones. Being listed
// in a published notice of undelivered ballots (未送达公告) also appears as a record, with the notice's times of publication
// and withdrawal.
func (s *Service) ListDeliveries(ctx context.Context, motionID, voterID string) (all []*Delivery, _ error) {
	db := s.DB.Read(ctx)
	rows, err := readDeliveries(db, motionID, voterID)
	if err != nil {
		return nil, err
	}
	shown, err := s.readShownNotices(db, motionID)
	if err != nil {
		return nil, err
	}
	for _, row := range rows {
		d, err := s.revealDelivery(db, row)
		if err != nil {
			return nil, err
		}
		if n := shown[d.NoticeID]; n != nil {
			d.At, d.WithdrawnAt, d.WithdrawnReason = *n.PublishedAt, n.WithdrawnAt, n.WithdrawnReason
		} else if d.Way == model.Announced {
			continue
		}
		all = append(all, d)
	}
	slices.SortStableFunc(all, func(a, b *Delivery) int { return a.At.Compare(b.At) })
	return all, nil
}

// Withdrawal is a request to withdraw the record of a ballot delivery (送达). Cause is a fixed code, such as "returned";
// Reason is the staff member's explanation in free text.
type Withdrawal struct {
	VoterID, DeliveryID string
	Cause               model.DeliveryEnd
	Reason              string
}

// WithdrawDelivery withdraws a ballot delivery that was recorded by mistake or whose letter was returned. It is allowed
// until counting ends. The row is kept.
func (s *Service) WithdrawDelivery(ctx context.Context, caller model.Caller, m *model.Motion,
	w Withdrawal) (*Delivery, error) {
	return s.changeDelivery(ctx, m, func(tx *gorm.DB, m *model.Motion) (*model.Delivery, error) {
		d, err := findDelivery(tx, m.ID, w.VoterID, w.DeliveryID)
		if err != nil || d.WithdrawnCause == w.Cause && d.WithdrawnBy == caller.ID { // A repeated request.
			return d, err
		}
		if err := s.markWithdrawn(tx, caller, d, w); err != nil {
			return nil, err
		}
		return d, s.Audit.RecordOn(ctx, tx, caller, model.VisitDoors, m, "withdraw_delivery", DeliveryEndWords[w.Cause])
	})
}

// CorrectTrackingNumber corrects the tracking number of a ballot that was sent by post. It withdraws the delivery
// record (送达记录) and creates a copy with the new number and the same date and files.
func (s *Service) CorrectTrackingNumber(ctx context.Context, caller model.Caller, m *model.Motion, w Withdrawal,
	typed string) (*Delivery, error) {
	number, err := parseTrackingNumber(typed)
	if err != nil {
		return nil, err
	}
	w.Cause = model.DeliveryCorrected
	return s.changeDelivery(ctx, m, func(tx *gorm.DB, m *model.Motion) (*model.Delivery, error) {
		wrong, err := findDelivery(tx, m.ID, w.VoterID, w.DeliveryID)
		if err != nil {
			return nil, err
		}
		right := *wrong
		right.ID, right.TrackingNumber = store.NewID(), s.Vault.Encrypt(trackingNumber, number)
		if err := s.markWithdrawn(tx, caller, wrong, w); err != nil {
			return nil, err
		}
		if err := tx.Create(&right).Error; err != nil {
			return nil, fmt.Errorf("correct delivery %s: %w", wrong.ID, err)
		}
		if err := files.Move(tx, filesOfDelivery(wrong.ID), filesOfDelivery(right.ID)); err != nil {
			return nil, err
		}
		return &right, s.Audit.RecordOn(ctx, tx, caller, model.VisitDoors, m, "correct_delivery", "")
	})
}

func (s *Service) markWithdrawn(tx *gorm.DB, caller model.Caller, d *model.Delivery, w Withdrawal) error {
	reason := strings.TrimSpace(w.Reason)
	switch {
	case caller.Role == model.RoleGrid && d.StaffID != caller.ID:
		return ErrNotYourDelivery
	case d.WithdrawnAt != nil:
		return ErrDeliveryWithdrawn
	case d.Way == model.Announced:
		return ErrDeliveryAnnounced
	case d.Way != model.ByLetter && w.Cause != model.DeliveryMistaken:
		return fault.InvalidField("path.delivery_id", "这条记录不是挂号信")
	case reason == "":
		return fault.InvalidField("body.reason", "请填写理由")
	}
	d.WithdrawnAt, d.WithdrawnBy, d.WithdrawnCause = new(s.Now()), caller.ID, w.Cause
	d.WithdrawnReason = s.Vault.Encrypt(withdrawalReason, reason)
	if err := tx.Save(d).Error; err != nil {
		return fmt.Errorf("withdraw delivery %s: %w", d.ID, err)
	}
	return nil
}
