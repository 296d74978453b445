package doors

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/text/width"
	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/support/figurelog"
	"gongdi/service/voting/motion"
)

const (
	trackingNumber vault.Field = "delivery.tracking_number"

	// atDoor is the SQL condition on deliveries (alias d) under which the door-to-door lists show a ballot as delivered
	// (已送达).
	atDoor = "d.withdrawn_at IS NULL AND d.way NOT IN ('announced', 'message') AND d.opened_as IN ('', 'owner')"
)

// NewDelivery is the delivery of a ballot to a voter (送达), as staff report it.
type NewDelivery struct {
	Way            model.DeliveryWay `json:"way" enum:"handed,posted,letter,announced" doc:"how the ballot was delivered; announced requires a published notice to unserved voters (未送达公告) that lists the voter"`
	Files          []string          `json:"file_ids,omitempty" maxItems:"10" doc:"the file ids of pictures of the signature or of what was posted"`
	TrackingNumber string            `json:"tracking_number,omitempty" maxLength:"64" doc:"for a letter: the tracking number"`
	ServedOn       quantity.Date     `json:"served_on,omitempty" format:"date" doc:"the date of delivery; defaults to today"`

	VoterID string `json:"-"`
}

// RecordDelivery records that a voter was given the ballot (送达). A repeated request returns the first record. The
// caller must have checked RequireVoterAccess.
//
// Delivery by public notice (n.Way is model.Announced) is recorded by publishing the notice of undelivered ballots
// (未送达公告), not here. For that method it only returns the voter's entry in such a notice, or ErrNotAnnounced.
func (s *Service) RecordDelivery(ctx context.Context, caller model.Caller, m *model.Motion,
	n NewDelivery) (*Delivery, error) {
	return s.changeDelivery(ctx, m, func(tx *gorm.DB, m *model.Motion) (*model.Delivery, error) {
		if err := s.validateDelivery(m, &n); err != nil {
			return nil, err
		}
		if n.Way == model.Announced {
			return s.findAnnounced(tx, m, n.VoterID)
		}
		d, isNew, err := s.insertDelivery(tx, caller, m, n)
		if err != nil || !isNew {
			return d, err
		}
		return d, s.Audit.RecordOn(ctx, tx, caller, model.VisitDoors, m, "deliver", string(n.Way))
	})
}

// RecordDeliveries records many ballot deliveries in one transaction, and returns how many were new.
func (s *Service) RecordDeliveries(ctx context.Context, caller model.Caller, m *model.Motion,
	all []NewDelivery) (int, error) {
	if err := s.validateBatch(ctx, caller, m, all); err != nil {
		return 0, err
	}
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (added int, _ error) {
		m, err := s.lockForService(tx, m.ID)
		if err != nil {
			return 0, err
		}
		for i, n := range all {
			_, isNew, err := s.insertDelivery(tx, caller, m, n)
			if err != nil {
				return 0, locateInBatch(err, i)
			}
			if isNew {
				added++
			}
		}
		if added == 0 {
			return 0, nil
		}
		return added, s.Audit.RecordOn(ctx, tx, caller, model.VisitDoors, m, "deliver", fmt.Sprintf("批量登记 %d 人", added))
	})
}

func (s *Service) validateBatch(ctx context.Context, caller model.Caller, m *model.Motion, all []NewDelivery) error {
	table, err := s.ServiceStates(ctx, caller, m)
	if err != nil {
		return err
	}
	for i := range all {
		n := &all[i]
		err := s.validateDelivery(m, n)
		switch {
		case err != nil:
		case !slices.ContainsFunc(table.Voters, func(v *VoterService) bool { return v.VoterID == n.VoterID }):
			err = fault.InvalidField("body.voter_id", "名册上没有这位业主，或者不在您的网格内")
		case n.TrackingNumber != "" &&
			slices.ContainsFunc(all[:i], func(o NewDelivery) bool { return o.TrackingNumber == n.TrackingNumber }):
			err = fault.InvalidField("body.tracking_number", "挂号单号与前面的重复；确是同一封信的，请单独登记")
		}
		if err != nil {
			return locateInBatch(err, i)
		}
	}
	return nil
}

func locateInBatch(err error, i int) error {
	item := fmt.Sprintf("body.items[%d].", i)
	return motion.RelocateFieldErrors(motion.RelocateFieldErrors(err, "body.", item), item+"served_on", "body.served_on")
}

// validateDelivery validates a reported delivery, and normalises its date and tracking number in place.
func (s *Service) validateDelivery(m *model.Motion, n *NewDelivery) (err error) {
	today := quantity.DateOf(s.Now())
	if n.ServedOn == today {
		n.ServedOn = ""
	}
	switch {
	case n.ServedOn != "" && (n.ServedOn > today || n.ServedOn < quantity.DateOf(*m.PublishedAt)):
		return fault.InvalidField("body.served_on", "送达日期不能早于表决发布之日，也不能晚于今天")
	case n.Way == model.Posted && len(n.Files) == 0:
		return fault.InvalidField("body.file_ids", "放入信箱须上传照片")
	case n.Way == model.Announced && (len(n.Files) > 0 || n.ServedOn != ""):
		return fault.InvalidField("body.way", "公告送达以公告发布时间为准，张贴照片请在公告页面登记")
	case n.Way == model.ByLetter:
		n.TrackingNumber, err = parseTrackingNumber(n.TrackingNumber)
	case n.TrackingNumber != "":
		return fault.InvalidField("body.tracking_number", "只有挂号信才填写单号")
	}
	return err
}

var trackingPattern = regexp.MustCompile(`^[A-Z0-9]{6,32}$`)

func parseTrackingNumber(typed string) (string, error) {
	groups := strings.Fields(strings.ReplaceAll(width.Narrow.String(typed), "-", " "))
	number := strings.ToUpper(strings.Join(groups, ""))
	if !trackingPattern.MatchString(number) {
		return "", fault.InvalidField("body.tracking_number", "请填写挂号单号：6 至 32 位字母或数字")
	}
	return number, nil
}

// MayRecordService reports whether a vote's ballot deliveries (送达) can still be recorded or changed.
func (s *Service) MayRecordService(m *model.Motion) bool {
	return motion.CheckRunning(m, s.Now()) == nil
}

// lockForService locks a motion before staff change the records of who was given the ballot (送达). Other clerks and the
// finalising of the result (封存) then wait. It also marks the motion's statistics as changed. It returns an error if
// these records cannot be changed now.
func (s *Service) lockForService(tx *gorm.DB, motionID string) (*model.Motion, error) {
	m, err := s.LockMotion(tx, motionID)
	if err != nil {
		return nil, err
	}
	if err := motion.CheckRunning(m, s.Now()); err != nil {
		return nil, err
	}
	return m, figurelog.Record(tx, figurelog.Motion, m.ID)
}

func (s *Service) changeDelivery(ctx context.Context, m *model.Motion,
	change func(*gorm.DB, *model.Motion) (*model.Delivery, error)) (*Delivery, error) {
	row, err := store.Do(ctx, s.DB, func(tx *gorm.DB) (*model.Delivery, error) {
		m, err := s.lockForService(tx, m.ID)
		if err != nil {
			return nil, err
		}
		return change(tx, m)
	})
	if err != nil {
		return nil, err
	}
	return s.revealDelivery(s.DB.Read(ctx), *row)
}

func (s *Service) insertDelivery(tx *gorm.DB, caller model.Caller, m *model.Motion,
	n NewDelivery) (_ *model.Delivery, isNew bool, _ error) {
	d := &model.Delivery{ID: store.NewID(), MotionID: m.ID, VoterID: n.VoterID, Way: n.Way, Proven: len(n.Files) > 0,
		TrackingNumber: s.Vault.Encrypt(trackingNumber, n.TrackingNumber), ServedOn: n.ServedOn, StaffID: caller.ID,
		At: s.Now()}
	earlier, err := readDeliveries(tx, m.ID, n.VoterID)
	if err != nil {
		return nil, false, err
	}
	for _, row := range earlier {
		e, err := s.revealDelivery(tx, row)
		switch {
		case err != nil:
			return nil, false, err
		case e.Way != n.Way || e.TrackingNumber != n.TrackingNumber:
		case e.WithdrawnAt == nil && !e.ServedAt().After(d.ServedAt()) &&
			!slices.ContainsFunc(n.Files, func(id string) bool { return !slices.Contains(e.Files, id) }):
			return &row, false, nil
		}
	}
	if err := files.Attach(tx, caller, filesOfDelivery(d.ID), n.Files, "body.file_ids"); err != nil {
		return nil, false, err
	}
	if err := tx.Create(d).Error; err != nil {
		return nil, false, fmt.Errorf("record a delivery to voter %s: %w", n.VoterID, err)
	}
	return d, true, nil
}

func filesOfDelivery(id string) model.About { return model.About{Type: "delivery", ID: id} }
