package voting

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/messages"
	"gongdi/service/voting/doors"
)

const (
	// sealNotice is how long before a vote's counting period ends the office is warned that the result will be finalised
	// (封存).
	sealNotice = 48 * time.Hour

	sealingSoon = `SELECT * FROM motions WHERE stage = 'published' AND count_until > @now AND count_until <= @soon
AND closes_at <= @now AND hold_reason = ''`
	uncountedKind = "office_papers_waiting"
	leftOutKind   = "office_papers_left_out"
)

// WarnOfUncounted notifies the street office and the community of ballots or answers that are still uncounted after
// voting has closed. It does so at most once a day, in the last two days of counting. Votes on hold (暂缓封存) are skipped.
func (s *Service) WarnOfUncounted(ctx context.Context) error {
	var motions []model.Motion
	values := map[string]any{"now": s.Now(), "soon": s.Now().Add(sealNotice)}
	if err := s.DB.Read(ctx).Raw(sealingSoon, values).Scan(&motions).Error; err != nil {
		return fmt.Errorf("find the votes that are sealed soon: %w", err)
	}
	var failures []error
	for i := range motions {
		due, err := s.dueWarning(s.DB.Read(ctx), &motions[i])
		if err == nil && due != nil {
			err = store.Tx(ctx, s.DB, func(tx *gorm.DB) error { return s.warnBeforeSeal(tx, motions[i].ID) })
		}
		failures = append(failures, err)
	}
	return errors.Join(failures...)
}

// dueWarning returns the warning about a motion's uncounted ballots. It returns nil if there are none, or if staff were
// warned within the last day.
func (s *Service) dueWarning(db *gorm.DB, m *model.Motion) (*messages.Notification, error) {
	n, err := newUncountedWarning(db, m)
	if err != nil || n == nil {
		return nil, err
	}
	told, err := messages.OfficeWasTold(db, m.AreaCode, uncountedKind, m.ID, s.Now().Add(-24*time.Hour))
	if err != nil || told {
		return nil, err
	}
	return n, nil
}

func newUncountedWarning(db *gorm.DB, m *model.Motion) (*messages.Notification, error) {
	if !m.IsOwnersVote() {
		u, err := CountUncounted(db, m)
		if err != nil || !u.Postpones() {
			return nil, err
		}
		return new(newPollWarning(m, u)), nil
	}
	papers, err := describeUncounted(db, m)
	if err != nil || papers == "" {
		return nil, err
	}
	text := "将于" + messages.FormatInstant(m.CountUntil) + "自动封存：" + papers + "。封存后不能再计入，请尽快办理。"
	return &messages.Notification{Kind: uncountedKind, PushText: "即将封存，还有纸质票未计入", Text: "“" + m.Title + "”" + text}, nil
}

func (s *Service) warnBeforeSeal(tx *gorm.DB, id string) error {
	m, err := s.LockMotion(tx, id)
	if err != nil || m.Stage != model.StagePublished {
		return err
	}
	n, err := s.dueWarning(tx, m)
	if err != nil || n == nil {
		return err
	}
	return s.notifyOffice(tx, m, *n)
}

// reportUncounted notifies staff of the ballots that were still uncounted when a vote's result was made final (封存)
// automatically.
func (s *Service) reportUncounted(tx *gorm.DB, m *model.Motion) error {
	if !m.IsOwnersVote() {
		return s.reportLeftOut(tx, m)
	}
	uncounted, err := describeUncounted(tx, m)
	if err != nil || uncounted == "" {
		return err
	}
	return s.notifyOffice(tx, m, messages.Notification{Kind: leftOutKind, PushText: "已封存的表决有纸质票未计入",
		Text: "“" + m.Title + "”已到时封存，下列纸质票未计入：" + uncounted + "。请在公告结果前核查，必要时重新表决。"})
}

func (s *Service) notifyOffice(tx *gorm.DB, m *model.Motion, n messages.Notification) error {
	n.AboutType, n.AboutID = "motion", m.ID
	if err := messages.NotifyDesks(tx, []string{model.StreetDepartment}, m.AreaCode, n, s.Now()); err != nil {
		return err
	}
	return messages.NotifyCommunity(tx, m.AreaCode, n, s.Now())
}

// describeUncounted returns a Chinese description of the paper ballots that sealing an owners' vote would leave
// uncounted, or "" if there are none.
func describeUncounted(db *gorm.DB, m *model.Motion) (string, error) {
	work, err := doors.CountOfficeWork(db, m.ID)
	if err != nil {
		return "", err
	}
	var parts []string
	for _, part := range []struct {
		count int64
		words string
	}{{work.Unlogged, "%d 张缺少收票登记"}, {work.Papers, "%d 张未经第二人核对"}, {work.Unentered, "%d 张已登记收票但未录入"}} {
		if part.count > 0 {
			parts = append(parts, fmt.Sprintf(part.words, part.count))
		}
	}
	if work.BoxUnopened {
		parts = append(parts, "已印发表决票，但没有收票登记和录入，票箱可能尚未开启")
	}
	return strings.Join(parts, "；"), nil
}
