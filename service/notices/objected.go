package notices

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/files"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/roster"
	"gongdi/service/support/access"
)

// ObjectionView is an objection (异议) to a notice, with its texts decrypted, its attachments and its dated steps.
type ObjectionView struct {
	model.Objection
	Label      string
	From, Said string              `gorm:"-"`
	Papers     []string            `gorm:"-"`
	Steps      []ObjectionStepView `gorm:"-"`
	Overdue    bool                `gorm:"-"` // past its deadline and unanswered; see isUnansweredLate

	PhoneMasked string `gorm:"-"`
}

// ObjectionStepView is one step in the handling of an objection, with its text decrypted.
type ObjectionStepView struct {
	model.ObjectionStep
	Said string
}

// ObjectionsTo lists the objections to a notice, the oldest first. If residentID is set, it lists only that resident's.
func (s *Service) ObjectionsTo(ctx context.Context, noticeID, residentID string) ([]ObjectionView, error) {
	const query = `SELECT o.*, COALESCE(p.label, '') AS label FROM objections o
LEFT JOIN properties p ON p.id = o.property_id
WHERE o.notice_id = ? AND (? = '' OR o.resident_id = ?) ORDER BY o.at, o.id`
	db := s.DB.Read(ctx)
	all, err := store.All[ObjectionView](db, "the objections to notice "+noticeID, query, noticeID, residentID, residentID)
	if err != nil || len(all) == 0 {
		return nil, err
	}
	for i := range all {
		o := &all[i]
		if o.Said, err = s.Vault.Decrypt(objectionWords, o.Words); err != nil {
			return nil, fmt.Errorf("read objection %s: %w", o.ID, err)
		}
		objector, err := s.decryptObjector(&o.Objection)
		if err != nil {
			return nil, err
		}
		o.From = objector.Name
		o.PhoneMasked = roster.MaskPhone(objector.Phone)
		o.Overdue = s.isUnansweredLate(o.Status, o.DueOn)
	}
	return all, s.withSteps(db, all)
}

// withSteps adds the handling history and the attachments to each of the given objections (异议).
func (s *Service) withSteps(db *gorm.DB, to []ObjectionView) error {
	ids := slicex.Map(to, func(o ObjectionView) string { return o.ID })
	steps, err := store.All[model.ObjectionStep](db, "the steps of objections",
		"SELECT * FROM objection_steps WHERE objection_id IN ? ORDER BY objection_id, number", ids)
	if err != nil {
		return err
	}
	papers, err := files.IDsOf(db, ObjectionPapers("").Type, ids)
	if err != nil {
		return err
	}
	for i := range to {
		to[i].Papers = papers[to[i].ID]
	}
	for _, step := range steps {
		words, err := s.Vault.Decrypt(stepWords, step.Words)
		if err != nil {
			return fmt.Errorf("read a step of objection %s: %w", step.ObjectionID, err)
		}
		of := &to[slices.Index(ids, step.ObjectionID)]
		of.Steps = append(of.Steps, ObjectionStepView{ObjectionStep: step, Said: words})
	}
	return nil
}

// OpenObjection is an objection (异议) that the office has not finished handling, with its notice's title.
type OpenObjection struct {
	ID             string                `json:"id"`
	NoticeID       string                `json:"notice_id"`
	Title          string                `json:"title"`
	Label          string                `json:"label,omitempty" doc:"the label of the objector's home"`
	Status         model.ObjectionStatus `json:"status" enum:"submitted,accepted,negotiating,mediating"`
	DueOn          quantity.Date         `json:"due_on" format:"date" doc:"the last working day for answering the objection"`
	DueProvisional bool                  `json:"due_provisional,omitempty"`
	Overdue        bool                  `json:"overdue" gorm:"-" doc:"true if due_on has passed and status is still submitted or accepted"`
	At             time.Time             `json:"at"`
}

const objectionsOpen = `FROM objections o JOIN notices n ON n.id = o.notice_id
LEFT JOIN properties p ON p.id = o.property_id
WHERE n.area_code BETWEEN ? AND o.status NOT IN ('settled', 'withdrawn', 'unsettled')`

// OpenObjections lists the objections in the caller's area that are still being handled, the earliest deadline first.
func (s *Service) OpenObjections(ctx context.Context, caller model.Caller, offset,
	limit int) ([]OpenObjection, int64, error) {
	rows, total, err := store.Page[OpenObjection](s.DB.Read(ctx), store.List{
		Of: "open objections", Columns: "o.*, n.title, COALESCE(p.label, '') AS label", From: objectionsOpen,
		Order: "o.due_on, o.at, o.id",
		Args:  []any{access.Area(caller.AreaCode)},
	}, offset, limit)
	for i, o := range rows {
		rows[i].Overdue = s.isUnansweredLate(o.Status, o.DueOn)
	}
	return rows, total, err
}

// ObjectionCount returns the number of objections to a notice.
func (s *Service) ObjectionCount(ctx context.Context, noticeID string) (count int, err error) {
	return store.Value[int](s.DB.Read(ctx), "the count of the objections to notice "+noticeID,
		"SELECT COUNT(*) FROM objections WHERE notice_id = ?", noticeID)
}
