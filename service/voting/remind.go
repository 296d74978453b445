package voting

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
	"gongdi/service/registry"
	"gongdi/service/support/messages"
	"gongdi/service/voting/motion"
)

const (
	// maxReminderDelay is how late a message about a vote may be and still be queued for sending. The limit does not
	// apply to the advance notice, which is useful until voting opens.
	maxReminderDelay = 24 * time.Hour
	// firstClosingReminder is how long before the close the first reminder goes to residents who have not voted.
	firstClosingReminder = 48 * time.Hour
	// minNoticeLead is how long before its opening a vote must be published for residents to get a separate advance
	// notice.
	minNoticeLead = 10 * time.Minute
	// notifyBatchSize is the most residents that are read and notified in one batch.
	notifyBatchSize = 500

	// motionsToNotifyOf selects the motions about which voters may need a message. Either voting has not opened yet, or
	// a message about the opening, the approaching close, the result or a cancellation may have become due within the
	// last maxReminderDelay.
	motionsToNotifyOf = `SELECT id, stage, published_at, opens_at, closes_at, sealed_at, cancelled_at FROM motions%s
WHERE stage = 'published' AND closes_at > @now AND (opens_at >= @since OR closes_at <= @soon)
OR stage = 'sealed' AND sealed_at > @since
OR stage = 'cancelled' AND cancelled_at > @since`
	openReminders = "SELECT * FROM motion_reminders WHERE done_at IS NULL ORDER BY due_at, motion_id, kind LIMIT 50"
	oneReminder   = "SELECT * FROM motion_reminders WHERE motion_id = ? AND kind = ? AND due_at = ?"
	saveReminder  = `UPDATE motion_reminders SET reached = ?, told = ?, done_at = ?
WHERE motion_id = ? AND kind = ? AND due_at = ?`
)

// SendReminders notifies residents that a vote was published, has opened, has a result or was cancelled. Residents
// whose home has not voted are also reminded 48 hours and again 4 hours before the close, if voting has opened by then.
// Each message is sent at most once, however many replicas run this.
func (s *Service) SendReminders(ctx context.Context) error {
	now := s.Now()
	var motions []model.Motion
	values := map[string]any{"now": now, "since": now.Add(-maxReminderDelay), "soon": now.Add(firstClosingReminder)}
	query := fmt.Sprintf(motionsToNotifyOf, s.DB.ForceIndex("motions_to_remind"))
	if err := s.DB.Read(ctx).Raw(query, values).Scan(&motions).Error; err != nil {
		return fmt.Errorf("find motions to tell of: %w", err)
	}
	for some := range slices.Chunk(motions, 200) {
		if err := s.insertDueReminders(ctx, some, now); err != nil {
			return err
		}
	}
	var open []model.MotionReminder
	if err := s.DB.Read(ctx).Raw(openReminders).Scan(&open).Error; err != nil {
		return fmt.Errorf("find reminders to tell: %w", err)
	}
	for _, r := range open {
		for more := true; more && ctx.Err() == nil; {
			var err error
			if more, err = s.notifyNextResidents(ctx, r); err != nil {
				return err
			}
		}
	}
	return ctx.Err()
}

// dueOf returns which message voters should now get about a motion (advance notice, opening, closing reminder, or
// result or cancellation), and when it is due. Of several due messages it returns only the latest, so that a server
// that was down does not send two at once. A vote published too late for an advance notice gets the opening message
// instead, which may not be due yet.
func dueOf(m *model.Motion, now time.Time) (model.ReminderKind, time.Time) {
	switch m.Stage {
	case model.StageSealed:
		return model.RemindResult, *m.SealedAt
	case model.StageCancelled:
		return model.RemindResult, *m.CancelledAt
	case model.StageDraft, model.StagePublished:
	}
	kind, due := model.RemindOpened, m.OpensAt
	if now.Before(due) && due.Sub(*m.PublishedAt) >= minNoticeLead {
		return kind, *m.PublishedAt // The advance notice; see isNotice.
	}
	for _, r := range []struct {
		kind   model.ReminderKind
		before time.Duration
	}{{model.RemindClosing48, firstClosingReminder}, {model.RemindClosing4, 4 * time.Hour}} {
		if at := m.ClosesAt.Add(-r.before); !at.After(now) && at.After(m.OpensAt) {
			kind, due = r.kind, at
		}
	}
	return kind, due
}

// isNotice reports whether a reminder is the advance notice of a vote. Such a notice has no kind of its own: it is
// stored as a RemindOpened reminder that is due before voting opens.
func isNotice(m *model.Motion, r model.MotionReminder) bool {
	return r.Kind == model.RemindOpened && r.DueAt.Before(m.OpensAt)
}

// isOvertaken reports whether an unsent reminder has been superseded by the vote's cancellation or, for an advance
// notice, by the opening of the vote.
func isOvertaken(m *model.Motion, r model.MotionReminder, now time.Time) bool {
	return m.Stage == model.StageCancelled && r.Kind != model.RemindResult || isNotice(m, r) && !now.Before(m.OpensAt)
}

// insertDueReminders inserts a reminder row for each motion whose currently due message has none yet. It skips a
// message that is more than maxReminderDelay late, unless it is an advance notice.
func (s *Service) insertDueReminders(ctx context.Context, motions []model.Motion, now time.Time) error {
	ids := slicex.Map(motions, func(m model.Motion) string { return m.ID })
	var there []model.MotionReminder
	if err := s.DB.Read(ctx).Raw("SELECT * FROM motion_reminders WHERE motion_id IN ?",
		ids).Scan(&there).Error; err != nil {
		return fmt.Errorf("find what was told of motions: %w", err)
	}
	var rows []model.MotionReminder
	for i := range motions {
		kind, due := dueOf(&motions[i], now)
		entered := slices.ContainsFunc(there, func(r model.MotionReminder) bool {
			return r.MotionID == motions[i].ID && r.Kind == kind && r.DueAt.Equal(due)
		})
		r := model.MotionReminder{MotionID: motions[i].ID, Kind: kind, DueAt: due}
		// An advance notice is useful until the opening.
		isUseful := now.Sub(due) <= maxReminderDelay || isNotice(&motions[i], r)
		if !entered && !due.After(now) && isUseful {
			rows = append(rows, r)
		}
	}
	if len(rows) == 0 {
		return nil
	}
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		return store.CreateIfMissing(tx, "store the due reminders", &rows)
	})
}

func (s *Service) notifyNextResidents(ctx context.Context, due model.MotionReminder) (more bool, err error) {
	err = store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		var r model.MotionReminder
		if err := tx.Raw(s.DB.Locked(oneReminder), due.MotionID, due.Kind, due.DueAt).Take(&r).Error; err != nil {
			return fmt.Errorf("hold a reminder of motion %s: %w", due.MotionID, err)
		}
		if more = r.DoneAt == nil; !more {
			return nil
		}
		m, err := motion.Read(tx, r.MotionID)
		if err != nil {
			return err
		}
		var residents []string
		silent := r.Kind == model.RemindClosing48 || r.Kind == model.RemindClosing4
		if !isOvertaken(m, r, s.Now()) {
			residents, err = s.Authority.ResidentsToNotify(tx, m, r.Kind, silent, r.Reached, notifyBatchSize)
			if err != nil {
				return err
			}
		}
		now := s.Now()
		notification, err := s.notificationOf(tx, m, r)
		if err != nil {
			return err
		}
		if err := messages.Send(tx, residents, notification, now); err != nil {
			return err
		}
		if len(residents) > 0 {
			r.Reached, r.Told = residents[len(residents)-1], r.Told+len(residents)
		}
		if more = len(residents) == notifyBatchSize; !more {
			r.DoneAt = &now
			if err := notifyApplicants(tx, m, r, notification, now); err != nil {
				return err
			}
		}
		return tx.Exec(saveReminder, r.Reached, r.Told, r.DoneAt, r.MotionID, r.Kind, r.DueAt).Error
	})
	return more, err
}

// notifyApplicants forwards a message about a vote to the residents whose application to bind (绑定) a home on the voter
// roll is pending. They do not get the "your home has not voted" reminders, which would reveal whether the home has
// voted.
func notifyApplicants(tx *gorm.DB, m *model.Motion, r model.MotionReminder, n messages.Notification,
	now time.Time) error {
	isPublic := r.Kind == model.RemindOpened || r.Kind == model.RemindResult
	if !isPublic || isOvertaken(m, r, now) {
		return nil
	}
	advice := ""
	if r.Kind == model.RemindOpened {
		advice = "\n" + n.Fields["closes"] + "截止。在纸上办也算数。"
	}
	if r.Kind == model.RemindOpened && !isNotice(m, r) {
		n.PushText = "投票开始了"
	}
	n.Text = n.PushText + "：" + m.Title + advice
	onRoll := gorm.Expr("p.id IN (SELECT property_id FROM roll_properties WHERE motion_id = ?)", m.ID)
	news := registry.ApplicantNotification{Notification: n, Homes: onRoll, OwnersOnly: m.IsOwnersVote()}
	return registry.SendToApplicants(tx, news, now)
}

// notificationOf returns the notification for a reminder. A message about the result states the outcome, unless the
// signed result fails verification. It never states anybody's choice.
func (s *Service) notificationOf(tx *gorm.DB, m *model.Motion,
	r model.MotionReminder) (messages.Notification, error) {
	n := newReminder(m, r.Kind)
	if isNotice(m, r) {
		n.Kind, n.Asks, n.Until = messages.KindVoteNotice, false, m.OpensAt
		n.PushText = quantity.DateOf(m.OpensAt).Words() + "开始投票"
		n.Text = n.PushText + "，请先看看：" + m.Title + "\n" + n.Fields["opens"] + "开始。现在可以看全文。"
		return n, nil
	}
	if m.Stage == model.StageCancelled {
		n.Fields["result"] = "已取消"
		n.PushText, n.Asks = "投票取消了，不用再投", false
		n.Text = n.PushText + "：" + m.Title + "\n投过的票不再计算。理由：" + m.CancelReason
		if m.CancelledAt.Before(m.OpensAt) {
			n.Text = n.PushText + "：" + m.Title + "\n原定" + n.Fields["opens"] + "开始。理由：" + m.CancelReason
		}
		return n, nil
	}
	if r.Kind != model.RemindResult || m.Stage != model.StageSealed {
		return n, nil
	}
	t, err := readResult(tx, s.Key, m.ID)
	if errors.Is(err, ErrResultBroken) { // Omit the outcome, so that the other reminders are still sent.
		return n, nil
	}
	if err != nil {
		return n, err
	}
	verdict := m.Verdict(t.Result.Outcome)
	words := cmp.Or(outcomeWords[verdict], m.Caveat().Words())
	n.Fields["result"] = words
	n.PushText = "投票有结果了，" + words
	if verdict == vote.Undetermined {
		n.PushText = "投票截止了，结果" + words
	}
	n.Text = n.PushText + "：" + m.Title + "\n结果会公告；您可以用回执核对自己的票。"
	return n, nil
}

// outcomeWords maps outcomes to Chinese labels of at most five characters, the limit of a phrase field in a WeChat
// message template.
var outcomeWords = map[vote.Outcome]string{vote.Passed: "已通过", vote.NotPassed: "未通过", vote.Undetermined: "待定",
	vote.PartlyElected: "部分当选", vote.PartlyPassed: "部分通过"}

// newReminder returns the notification of the given kind about a motion. Its WeChat push expires when voting closes,
// unless kind is RemindResult.
func newReminder(m *model.Motion, kind model.ReminderKind) messages.Notification {
	n := messages.Notification{
		Kind: "motion_" + string(kind), AboutType: "motion", AboutID: m.ID, Until: m.ClosesAt,
		Fields: map[string]string{
			"title": m.Title, "estate": m.ScopeLabel, "opens": quantity.InstantWords(m.OpensAt),
			"closes": quantity.InstantWords(m.ClosesAt),
		},
	}
	n.Asks = true
	switch kind {
	case model.RemindOpened:
		n.PushText = "请您投票"
	case model.RemindClosing48:
		n.PushText = "两天内截止，您家还没有投票"
	case model.RemindClosing4:
		n.PushText = "四小时内截止，您家还没有投票"
	case model.RemindResult:
		n.PushText, n.Until, n.Asks = "投票有结果了", time.Time{}, false
	}
	n.Text = n.PushText + "：" + m.Title
	if n.Asks {
		n.Text += "\n" + quantity.InstantWords(m.ClosesAt) + "截止。"
	}
	return n
}
