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
	"gongdi/service/identity"
	"gongdi/service/messages"
	"gongdi/service/voting/doors"
	"gongdi/service/voting/motion"
	"gongdi/service/waiting/answercount"
)

const (
	// sealNotice is how long before the end of counting the office is warned.
	sealNotice = 48 * time.Hour

	sealingSoon = `SELECT * FROM motions WHERE stage = 'published' AND count_until > @now AND count_until <= @soon
AND closes_at <= @now AND hold_reason = ''`
	uncountedKind = "office_papers_waiting"
)

// WarnOfUncounted tells the street and the community that a vote will be sealed without some of its
// papers: once on each of the last two days of counting.
func (s *Service) WarnOfUncounted(ctx context.Context) error {
	var motions []model.Motion
	values := map[string]any{"now": s.Now(), "soon": s.Now().Add(sealNotice)}
	if err := s.DB.Read(ctx).Raw(sealingSoon, values).Scan(&motions).Error; err != nil {
		return fmt.Errorf("find the votes that are sealed soon: %w", err)
	}
	var failures []error
	for i := range motions {
		due, err := s.dueWarning(s.DB.Read(ctx), &motions[i])
		if err == nil && due != "" {
			err = store.Tx(ctx, s.DB, func(tx *gorm.DB) error { return s.warnBeforeSeal(tx, motions[i].ID) })
		}
		failures = append(failures, err)
	}
	return errors.Join(failures...)
}

// dueWarning describes the uncounted papers, unless the office was warned within a day.
func (s *Service) dueWarning(db *gorm.DB, m *model.Motion) (string, error) {
	uncounted, err := s.describeUncounted(db, m)
	if err != nil || uncounted == "" {
		return "", err
	}
	told, err := messages.OfficeWasTold(db, m.AreaCode, uncountedKind, m.ID, s.Now().Add(-24*time.Hour))
	if err != nil || told {
		return "", err
	}
	return uncounted, nil
}

func (s *Service) warnBeforeSeal(tx *gorm.DB, id string) error {
	m, err := s.LockMotion(tx, id)
	if err != nil || m.Stage != model.StagePublished {
		return err
	}
	uncounted, err := s.dueWarning(tx, m)
	if err != nil || uncounted == "" {
		return err
	}
	waiting, err := countWaitingForms(tx, m)
	if err != nil {
		return err
	}
	if waiting > 0 {
		return s.notifyOfWaitingForms(tx, m, waiting)
	}
	text := "将于" + messages.FormatInstant(m.CountUntil) + "自动封存：" + uncounted + "。封存后不能再计入，请尽快办理。"
	return s.notifyCounters(tx, m, messages.Notification{Kind: uncountedKind,
		PushText: m.Reword("即将封存，还有纸质票未计入"), Text: "“" + m.Title + "”" + m.Reword(text)})
}

// countWaitingForms counts a poll's typed papers that lack their line of the receipt log or their second check.
// It returns 0 for an owners' vote, whose end of counting is binding.
func countWaitingForms(db *gorm.DB, m *model.Motion) (waiting int, _ error) {
	if m.OwnersVote() {
		return 0, nil
	}
	const query = "SELECT COUNT(*) FROM roll_voters v WHERE v.motion_id = ? AND v.unconfirmed > 0 AND NOT " +
		motion.CameLate
	if err := db.Raw(query, m.ID).Scan(&waiting).Error; err != nil {
		return 0, fmt.Errorf("count the waiting papers of motion %s: %w", m.ID, err)
	}
	return waiting, nil
}

// postponeResult takes the place of the clock's seal of a poll whose typed papers wait: counting lasts another week.
func (s *Service) postponeResult(ctx context.Context, tx *gorm.DB, m *model.Motion, waiting int) error {
	m.UpdatedAt = s.Now()
	for !m.CountUntil.After(m.UpdatedAt) {
		m.CountUntil = m.CountUntil.AddDate(0, 0, 7)
	}
	if err := motion.Save(tx, m); err != nil {
		return err
	}
	if err := s.notifyOfWaitingForms(tx, m, waiting); err != nil {
		return err
	}
	return s.Audit.RecordOn(ctx, tx, identity.Console, model.ConductMotions, m, "postponed", "")
}

func (s *Service) notifyOfWaitingForms(tx *gorm.DB, m *model.Motion, waiting int) error {
	return s.notifyCounters(tx, m, messages.Notification{Kind: uncountedKind, PushText: "有征询表已录入，还没有计入",
		Text: fmt.Sprintf("“%s”有 %d 张征询表已录入，还没有计入，请到它的页面办完。办完以前不会自动出结果。", m.Title, waiting)})
}

// reportFormsLeftOut tells the office that a poll was sealed by hand while typed papers waited.
func (s *Service) reportFormsLeftOut(tx *gorm.DB, m *model.Motion) error {
	waiting, err := countWaitingForms(tx, m)
	if err != nil || waiting == 0 {
		return err
	}
	return s.reportUncounted(tx, m)
}

// reportUncounted tells the office of the papers that a seal has left out.
func (s *Service) reportUncounted(tx *gorm.DB, m *model.Motion) error {
	uncounted, err := s.describeUncounted(tx, m)
	if err != nil || uncounted == "" {
		return err
	}
	n := messages.Notification{Kind: "office_papers_left_out", PushText: "已封存的表决有纸质票未计入",
		Text: "“" + m.Title + "”已到时封存，下列纸质票未计入：" + uncounted + "。请在公告结果前核查，必要时重新表决。"}
	if !m.OwnersVote() {
		n.PushText = "已出结果的意愿征询有回答未计入"
		n.Text = "“" + m.Title + "”已出结果，下列回答未计入：" + uncounted + "。请在公示结果前核查，必要时重新征询。"
	}
	return s.notifyCounters(tx, m, n)
}

func (s *Service) notifyCounters(tx *gorm.DB, m *model.Motion, n messages.Notification) error {
	n.AboutType, n.AboutID = "motion", m.ID
	if err := messages.NotifyDesks(tx, []string{model.StreetDepartment}, m.AreaCode, n, s.Now()); err != nil {
		return err
	}
	return messages.NotifyCommunity(tx, m.AreaCode, n, s.Now())
}

// describeUncounted says which papers a seal would leave out; empty for none.
func (s *Service) describeUncounted(db *gorm.DB, m *model.Motion) (string, error) {
	work, err := doors.CountOfficeWork(db, m.ID)
	if err != nil {
		return "", err
	}
	phoned, err := answercount.CountInPoll(db, m, s.Now())
	var parts []string
	for _, part := range []struct {
		count int64
		words string
	}{{work.Unlogged, "%d 张缺少收票登记"}, {work.Papers, "%d 张未经第二人核对"}, {work.Unentered, "%d 张已登记收票但未录入"},
		{phoned.Undecided, "%d 份手机作答未核对"}} {
		if part.count > 0 {
			parts = append(parts, fmt.Sprintf(part.words, part.count))
		}
	}
	if work.BoxUnopened {
		parts = append(parts, "已印发表决票，但没有收票登记和录入，票箱可能尚未开启")
	}
	return strings.Join(parts, "；"), err
}
