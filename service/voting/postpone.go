package voting

import (
	"context"
	"errors"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/way"
	"gongdi/service/support/identity"
	"gongdi/service/support/messages"
	"gongdi/service/voting/motion"
)

const (
	// sealNotice is how long before a vote's counting period ends the office is reminded of its open matters.
	sealNotice = 48 * time.Hour

	sealingSoon = `SELECT * FROM motions WHERE stage = 'published' AND count_until > @now AND count_until <= @soon
AND closes_at <= @now AND hold_reason = ''`
	reminderKind = "office_papers_waiting"
)

// postponeResult moves the end of a vote's counting by whole weeks, because it has open matters, and notifies staff.
func (s *Service) postponeResult(ctx context.Context, tx *gorm.DB, m *model.Motion, matters way.Matters) error {
	m.UpdatedAt = s.Now()
	m.PostponedFrom = new(m.CountDue())
	for !m.CountUntil.After(m.UpdatedAt) {
		m.CountUntil = m.CountUntil.AddDate(0, 0, 7)
	}
	if err := motion.Save(tx, m); err != nil {
		return err
	}
	if err := s.notifyOfMatters(tx, m, matters); err != nil {
		return err
	}
	return s.Audit.RecordOn(ctx, tx, identity.Console, model.ConductMotions, m, "postponed", matters.Describe())
}

// RemindOfMatters notifies the street office and the community of the open matters of votes that have closed. It does
// so at most once a day, in the last two days of counting. Votes on hold (暂缓封存) are skipped.
func (s *Service) RemindOfMatters(ctx context.Context) error {
	var motions []model.Motion
	values := map[string]any{"now": s.Now(), "soon": s.Now().Add(sealNotice)}
	if err := s.DB.Read(ctx).Raw(sealingSoon, values).Scan(&motions).Error; err != nil {
		return fmt.Errorf("find the votes that are sealed soon: %w", err)
	}
	var failures []error
	for i := range motions {
		due, err := s.listMattersToRemind(s.DB.Read(ctx), &motions[i])
		if err == nil && due.AreOpen() {
			err = store.Tx(ctx, s.DB, func(tx *gorm.DB) error { return s.remindOffice(tx, motions[i].ID) })
		}
		failures = append(failures, err)
	}
	return errors.Join(failures...)
}

// listMattersToRemind returns a vote's open matters, or none if staff were told of them within the last day.
func (s *Service) listMattersToRemind(db *gorm.DB, m *model.Motion) (way.Matters, error) {
	wasTold, err := messages.OfficeWasTold(db, m.AreaCode, reminderKind, m.ID, s.Now().Add(-24*time.Hour))
	if err != nil || wasTold {
		return way.Matters{}, err
	}
	return s.ListOpenMatters(db, m)
}

func (s *Service) remindOffice(tx *gorm.DB, id string) error {
	m, err := s.LockMotion(tx, id)
	if err != nil || m.Stage != model.StagePublished {
		return err
	}
	matters, err := s.listMattersToRemind(tx, m)
	if err != nil || !matters.AreOpen() {
		return err
	}
	return s.notifyOfMatters(tx, m, matters)
}

func (s *Service) notifyOfMatters(tx *gorm.DB, m *model.Motion, matters way.Matters) error {
	n := messages.Notification{Kind: reminderKind, PushText: "表决还有事项没办完，不能出结果"}
	if !m.IsOwnersVote() {
		n.PushText = "意愿征询还有事项没办完，不能出结果"
	}
	n.Text = fmt.Sprintf("“%s”还不能出结果：%s。请在%s前到它的页面办完，否则结果推迟一周。", m.Title, matters.Describe(),
		quantity.InstantWords(m.CountUntil))
	return s.notifyOffice(tx, m, n)
}

func (s *Service) notifyOffice(tx *gorm.DB, m *model.Motion, n messages.Notification) error {
	n.AboutType = "motion"
	n.AboutID = m.ID
	if err := messages.NotifyDesks(tx, []string{model.StreetDepartment}, m.AreaCode, n, s.Now()); err != nil {
		return err
	}
	return messages.NotifyCommunity(tx, m.AreaCode, n, s.Now())
}
