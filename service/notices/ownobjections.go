package notices

import (
	"context"
	"fmt"

	"gongdi/model"
	"gongdi/model/quantity"
)

// OwnObjection is an objection (异议) as shown in a resident's list of their own reports.
type OwnObjection struct {
	model.Objection
	Title string // the notice's title
	Said  string `gorm:"-"`
}

const objectionsOfResident = `SELECT o.*, n.title FROM objections o JOIN notices n ON n.id = o.notice_id
WHERE o.resident_id = ? AND o.status <> 'withdrawn' ORDER BY o.at DESC, o.id DESC`

// ListOwnObjections returns a resident's objections (异议) that are not withdrawn, the newest first.
func (s *Service) ListOwnObjections(ctx context.Context, residentID string) (own []OwnObjection, err error) {
	if err := s.DB.Read(ctx).Raw(objectionsOfResident, residentID).Scan(&own).Error; err != nil {
		return nil, fmt.Errorf("list a resident's objections: %w", err)
	}
	for i := range own {
		if own[i].Said, err = s.Vault.Decrypt(objectionWords, own[i].Words); err != nil {
			return nil, fmt.Errorf("read objection %s: %w", own[i].ID, err)
		}
	}
	return own, nil
}

// IsUnansweredLate reports whether the deadline for answering an objection (异议) has passed while its status is still
// submitted (已提交) or accepted (已受理).
func (s *Service) IsUnansweredLate(o model.Objection) bool {
	isUnanswered := o.Status == model.ObjectionSubmitted || o.Status == model.ObjectionAccepted
	return isUnanswered && o.DueOn < quantity.DateOf(s.Now())
}
