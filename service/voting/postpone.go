package voting

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/rule/way"
	"gongdi/service/support/identity"
	"gongdi/service/support/messages"
	"gongdi/service/voting/motion"
	"gongdi/service/waiting/answercount"
)

const uncountedOfPolls = `SELECT m.id, (SELECT COUNT(*) FROM roll_voters v WHERE v.motion_id = m.id
AND v.unconfirmed > 0 AND NOT ` + motion.CameLate + `) AS typed, ` + motion.SheetsUnentered + ` AS declared, ` +
	motion.VotersEntered + ` AS entered, ` + motion.PapersExpected + ` AS printed, ` + answercount.CouldCount +
	` AS answers FROM motions m WHERE m.id IN ?`

// readUncounted returns, for each poll, the answers and paper forms that would be left uncounted if it were sealed now,
// keyed by id.
func readUncounted(db *gorm.DB, polls ...*model.Motion) (map[string]way.Uncounted, error) {
	all := make(map[string]way.Uncounted, len(polls))
	if len(polls) == 0 {
		return all, nil
	}
	ticks := make(map[string]way.Ticks, len(polls))
	var ids []string
	for _, m := range polls {
		ids = append(ids, m.ID)
		ticks[m.ID] = m.Ticks
	}
	var rows []struct {
		way.Uncounted
		ID      string
		Entered int64
	}
	if err := db.Raw(uncountedOfPolls, ids).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("count what %d polls would leave out: %w", len(ids), err)
	}
	for _, row := range rows {
		u := row.Uncounted
		u.Declared = max(0, u.Declared)
		u.NoneTyped = row.Entered+u.Declared == 0 && !ticks[row.ID].Has(way.EnterPapers)
		u.Printed = u.Printed && u.NoneTyped
		all[row.ID] = u
	}
	return all, nil
}

// CountUncounted returns the answers and paper forms that would be left uncounted if a poll were sealed now. It returns
// zero for an owners' vote, whose counting deadline is binding.
func CountUncounted(db *gorm.DB, m *model.Motion) (way.Uncounted, error) {
	if m.IsOwnersVote() {
		return way.Uncounted{}, nil
	}
	all, err := readUncounted(db, m)
	return all[m.ID], err
}

// postponeResult delays the automatic sealing of a willingness poll that still has uncounted answers, and notifies
// staff. The end of counting moves in steps of a week, but not beyond m.LatestSeal.
func (s *Service) postponeResult(ctx context.Context, tx *gorm.DB, m *model.Motion, u way.Uncounted) error {
	m.UpdatedAt = s.Now()
	m.PostponedFrom = new(m.CountDue())
	for !m.CountUntil.After(m.UpdatedAt) {
		m.CountUntil = m.CountUntil.AddDate(0, 0, 7)
	}
	if m.CountUntil.After(m.LatestSeal()) { // A hold has shifted CountUntil off the weekly steps.
		m.CountUntil = m.LatestSeal()
	}
	if err := motion.Save(tx, m); err != nil {
		return err
	}
	if err := s.notifyOffice(tx, m, newPollWarning(m, u)); err != nil {
		return err
	}
	return s.Audit.RecordOn(ctx, tx, identity.Console, model.ConductMotions, m, "postponed", u.Describe())
}

// newPollWarning returns the notification that tells staff which answers to a willingness poll (意愿征询) are still
// uncounted. It also states the latest time at which the poll's result will be finalised (封存).
func newPollWarning(m *model.Motion, u way.Uncounted) messages.Notification {
	advice := "请到它的页面办完。"
	if u.Printed {
		advice = "请到它的页面录入，或者点“没有纸质的”。"
	}
	return messages.Notification{Kind: uncountedKind, PushText: "意愿征询还有回答没有计入",
		Text: fmt.Sprintf("“%s”%s。%s最迟等到%s，届时自动出结果，没办完的不计入。", m.Title, u.Describe(), advice,
			messages.FormatInstant(m.LatestSeal()))}
}

// reportLeftOut notifies staff of any answers that were left uncounted when a poll was sealed.
func (s *Service) reportLeftOut(tx *gorm.DB, m *model.Motion) error {
	if m.LeftUncounted == nil {
		return nil
	}
	return s.notifyOffice(tx, m, messages.Notification{Kind: leftOutKind, PushText: "已出结果的意愿征询有回答未计入",
		Text: "“" + m.Title + "”已出结果，当时" + m.LeftUncounted.Describe() + "。请在公示结果前核查，必要时重新征询。"})
}
