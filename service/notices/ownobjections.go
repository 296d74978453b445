package notices

import (
	"context"
	"fmt"
	"time"

	"gongdi/model"
	"gongdi/model/quantity"
)

// OwnObjection is an objection (异议) as shown in a resident's list of their own reports.
type OwnObjection struct {
	ID       string                `json:"id"`
	NoticeID string                `json:"notice_id" doc:"the id of the publicity notice (公示), which shows the answer to the objection"`
	Title    string                `json:"title" doc:"the title of the publicity notice (公示)"`
	Text     string                `json:"text"`
	Status   model.ObjectionStatus `json:"status" enum:"@objection_status"`
	Overdue  bool                  `json:"overdue" gorm:"-" doc:"true if the deadline for answering the objection has passed without an answer"`
	At       time.Time             `json:"at"`

	PropertyID string `json:"property_id,omitempty" doc:"the id of the home for which the caller objected"`

	DueOn quantity.Date `json:"-"`
}

const objectionsOfResident = `SELECT o.*, o.words AS text, n.title
FROM objections o JOIN notices n ON n.id = o.notice_id
WHERE o.resident_id = ? AND o.status <> 'withdrawn' ORDER BY o.at DESC, o.id DESC`

// ListOwnObjections returns a resident's objections (异议) that are not withdrawn, the newest first.
func (s *Service) ListOwnObjections(ctx context.Context, residentID string) (own []OwnObjection, err error) {
	if err := s.DB.Read(ctx).Raw(objectionsOfResident, residentID).Scan(&own).Error; err != nil {
		return nil, fmt.Errorf("list a resident's objections: %w", err)
	}
	for i := range own {
		o := &own[i]
		if o.Text, err = s.Vault.Decrypt(objectionWords, o.Text); err != nil {
			return nil, fmt.Errorf("read objection %s: %w", o.ID, err)
		}
		if o.Title, err = s.MaskQuote(ctx, o.NoticeID, o.Title); err != nil {
			return nil, err
		}
		o.Overdue = s.isUnansweredLate(o.Status, o.DueOn)
	}
	return own, nil
}

// isUnansweredLate reports whether the deadline for answering an objection (异议) has passed while its status is still
// submitted (已提交) or accepted (已受理). The task list of package reporting counts by the same rule in SQL.
func (s *Service) isUnansweredLate(status model.ObjectionStatus, dueOn quantity.Date) bool {
	isUnanswered := status == model.ObjectionSubmitted || status == model.ObjectionAccepted
	return isUnanswered && dueOn < quantity.DateOf(s.Now())
}
