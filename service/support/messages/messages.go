// Package messages notifies residents and staff. The inbox (消息) is the authoritative record; a WeChat push only
// announces a message that is already there.
package messages

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/rule/roster"
)

const textField vault.Field = "message.text"

// Service reads inboxes, and announces new messages with WeChat subscribe messages (订阅消息).
type Service struct {
	DB *store.DB
	store.Clock
	// Platform sends the pushes through WeChat. AppID is the mini-program whose openids are used, and Templates are its
	// templates by notification kind. Without templates, messages appear only in the inbox.
	Platform  Notifier
	AppID     string
	Templates map[string]Template
	Quiet     QuietHours
}

// Notification is the content of a message to residents or staff. A feature sends one with a single call, inside the
// transaction of the change that it reports:
//
//	messages.Send(tx, residents, messages.Notification{
//		Kind: "complaint_progress", AboutType: "complaint", AboutID: c.ID,
//		Text: "您反映的事有答复了，请看一看", PushText: "您反映的事有答复了",
//		Fields: map[string]string{"status": "已答复"},
//	}, now)
//
// The message then appears in the inbox, and the outbox pushes it to the phones of those who allow it; no other setup
// is needed. WeChat templates are configured by Kind; a kind without its own uses the template of "*".
type Notification struct {
	Kind      string // at most 32 characters
	AboutType string
	AboutID   string
	// Text is the full text shown in the inbox. Its first line says in everyday words what happened and what to do;
	// details follow below.
	Text string
	// Asks is true if the reader is expected to respond to the message, for example by filling in a survey.
	Asks bool
	// PushText and Fields are shown in the push, where anybody near the phone can see them. They must contain no name,
	// number, home, choice or private text that somebody wrote. PushText is one line, ideally within 20 characters. Fields
	// are the named values that templates may use (title, estate, closes, …); format times with FormatInstant.
	PushText string
	Fields   map[string]string
	// Until is when the push expires; the zero value means after one day.
	Until time.Time
	// Urgent allows even a general announcement to use the last WeChat push that the recipient has permitted (订阅授权).
	// That push is otherwise kept for more important messages that share its template, such as a reminder to vote.
	Urgent bool
}

// textMost is the maximum length of a message's text, in characters.
const textMost = 500

// Send adds a notification to residents' inboxes and queues its WeChat push. Call it inside the transaction of the
// change that it reports. Do not notify a large audience, such as a whole street, that way: store one row that marks
// the work as due, and let a background job call Send for a few hundred residents at a time.
func Send(tx *gorm.DB, residents []string, notification Notification, at time.Time) error {
	return SendAll(tx, notification.For(residents, at))
}

// For returns one inbox message for each resident, to be passed to SendAll.
func (n Notification) For(residents []string, at time.Time) []model.InboxMessage {
	if len(residents) == 0 {
		return nil
	}
	message := n.newMessage(at.UTC())
	all := make([]model.InboxMessage, len(residents))
	for i, resident := range residents {
		message.ID, message.ResidentID = store.NewID(), resident
		all[i] = message
	}
	return all
}

// SendAll stores prepared inbox messages, which may come from several notifications, and queues their pushes.
func SendAll(tx *gorm.DB, all []model.InboxMessage) error {
	rows := make([][]any, len(all))
	for i, m := range all {
		text, err := store.Encrypt(tx, textField, m.Text)
		if err != nil {
			return err
		}
		rows[i] = []any{m.ID, m.ResidentID, m.StaffID, m.Kind, m.AboutType, m.AboutID, text, m.Asks, m.At,
			m.PushAfter, m.PushUntil, m.PushFields, m.PushUrgent}
	}
	return store.InsertRows(tx, `resident_tidings (id, resident_id, staff_id, kind, about_type, about_id, text, asks, at,
push_after, push_until, push_fields, push_urgent)`, rows)
}

const (
	markAnswered   = "UPDATE resident_tidings SET asks = FALSE WHERE about_type = ? AND about_id = ?"
	markAnsweredBy = `UPDATE resident_tidings SET asks = FALSE, read_at = COALESCE(read_at, at)
WHERE about_type = ? AND about_id = ? AND resident_id = ? AND asks <> 0`
)

// MarkAnswered marks the messages that asked a resident to respond about an object as answered and read. Call it in the
// transaction that stores the answer.
func MarkAnswered(tx *gorm.DB, resident, aboutType, aboutID string) error {
	return store.Exec(tx, "note the answer about "+aboutType+" "+aboutID, markAnsweredBy, aboutType, aboutID, resident)
}

// MarkDecided clears the "response needed" flag (Asks) on all messages about an object, once the matter is settled and
// nobody needs to respond.
func MarkDecided(tx *gorm.DB, aboutType, aboutID string) error {
	return store.Exec(tx, "note that "+aboutType+" "+aboutID+" is decided", markAnswered, aboutType, aboutID)
}

// newMessage returns the notification as an inbox message without a recipient.
func (n Notification) newMessage(at time.Time) model.InboxMessage {
	message := model.InboxMessage{
		Kind: n.Kind, AboutType: n.AboutType, AboutID: n.AboutID, Asks: n.Asks,
		Text: store.FitColumn(roster.MaskNumbersIn(n.Text), textMost),
		At:   at, PushAfter: &at, PushFields: n.pushFields(), PushUrgent: n.Urgent,
	}
	if !n.Until.IsZero() {
		message.PushUntil = new(n.Until.UTC())
	}
	return message
}

// Inbox is a page of a user's messages, with the total and unread counts.
type Inbox struct {
	Messages []model.InboxMessage
	Total    int64
	Unread   int64
}

const (
	inboxCounts = "SELECT COUNT(*) AS total, COUNT(*) - COUNT(read_at) AS unread FROM resident_tidings t WHERE "
	inboxPage   = "SELECT * FROM resident_tidings t WHERE "
	newestFirst = " ORDER BY at DESC, id DESC LIMIT ? OFFSET ?"
)

// newestOfThing is an SQL condition on inbox messages, whose table must have the alias t. It leaves out a message if
// its recipient has a later one about the same object, such as a vote or complaint. See standaloneKinds for the
// exceptions.
var newestOfThing = ` AND NOT EXISTS (SELECT 1 FROM resident_tidings l
WHERE l.resident_id = t.resident_id AND l.staff_id = t.staff_id
AND l.about_type = t.about_type AND l.about_id = t.about_id AND (l.at > t.at OR l.at = t.at AND l.id > t.id)
AND ` + mayReplace + ")"

// ToResident is the SQL condition that a message is not for a staff account. It tests the length because a plain
// comparison with the empty string would make SQLite use the index on staff_id, and read the messages of all residents.
const ToResident = "LENGTH(staff_id) = 0"

// ofReader returns the SQL condition that selects the caller's messages; it takes the caller's ID. A person's staff and
// resident inboxes are separate.
func ofReader(caller model.Caller) string {
	if caller.Kind == model.StaffSession {
		return "staff_id = ?"
	}
	return "resident_id = ? AND " + ToResident
}

// InboxOf returns a page of the caller's messages, newest first. A resident normally sees only the newest message about
// each object; staff see all.
func (s *Service) InboxOf(ctx context.Context, caller model.Caller, offset, limit int) (Inbox, error) {
	var in Inbox
	db, own := s.DB.Read(ctx), ofReader(caller)
	if caller.Kind == model.ResidentSession {
		own += newestOfThing
	}
	if err := db.Raw(inboxCounts+own, caller.ID).Row().Scan(&in.Total, &in.Unread); err != nil {
		return in, fmt.Errorf("count an inbox: %w", err)
	}
	if limit == 0 || in.Total == 0 {
		return in, nil
	}
	if err := db.Raw(inboxPage+own+newestFirst, caller.ID, limit, offset).Scan(&in.Messages).Error; err != nil {
		return in, fmt.Errorf("read an inbox: %w", err)
	}
	for i := range in.Messages { // An expired message no longer awaits an answer.
		m := &in.Messages[i]
		m.Asks = m.Asks && (m.PushUntil == nil || s.Now().Before(*m.PushUntil))
	}
	return in, nil
}

// ListUnread returns the unread messages of the caller's inbox without their texts, the newest first. It leaves out
// those that a later message about the same object replaces.
func (s *Service) ListUnread(ctx context.Context, caller model.Caller) ([]model.InboxMessage, error) {
	query := "SELECT id, kind, about_type, about_id, at FROM resident_tidings t WHERE read_at IS NULL AND " +
		ofReader(caller) + newestOfThing + " ORDER BY at DESC, id DESC"
	return store.All[model.InboxMessage](s.DB.Read(ctx), "unread messages", query, caller.ID)
}

const (
	messageThere = "SELECT COUNT(*) FROM resident_tidings WHERE id = ? AND "
	markRead     = "UPDATE resident_tidings SET read_at = ? WHERE id = ? AND read_at IS NULL AND "
	markAllRead  = "UPDATE resident_tidings SET read_at = ? WHERE read_at IS NULL AND at <= ? AND "
)

// CheckOwn returns a not-found error unless the message is in the caller's inbox.
func (s *Service) CheckOwn(ctx context.Context, caller model.Caller, id string) error {
	n, err := store.Value[int64](s.DB.Read(ctx), "message "+id, messageThere+ofReader(caller), id, caller.ID)
	if err == nil && n == 0 {
		return fault.ErrNotFound
	}
	return err
}

// MarkRead marks a message as read. Only the time of the first reading is stored.
func (s *Service) MarkRead(ctx context.Context, caller model.Caller, id string) error {
	return store.ExecInTx(ctx, s.DB, "note that a message was read", markRead+ofReader(caller), s.Now(), id, caller.ID)
}

// MarkAllRead marks all messages now in the caller's inbox as read.
func (s *Service) MarkAllRead(ctx context.Context, caller model.Caller) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		now := s.Now()
		return store.Exec(tx, "note that all messages were read", markAllRead+ofReader(caller), now, now, caller.ID)
	})
}

// The operations that erase the personal data in messages and push consents.
var (
	EraseMessages = store.DeleteRows("resident_tidings")
	// EraseRecipient removes the resident's ID from a message but keeps the message. It is for a message that is also in a
	// staff account's inbox.
	EraseRecipient      = store.EmptyColumns("resident_tidings", "resident_id")
	EraseConsents       = store.DeleteRows("template_consents").By("resident_id")
	EraseConsentEntries = store.DeleteRows("consent_entries")
)
