// Package messages tells residents and staff what concerns them. The inbox
// (消息) is the record; every other way to reach somebody only points to it.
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

// Service reads inboxes, and announces what is new in them by subscribe messages (订阅消息).
type Service struct {
	DB *store.DB
	store.Clock
	// Platform sends the pushes; AppID is whose openids are good there, and
	// Templates are the account's, by the kind of notification. Without any the inbox
	// stands alone.
	Platform  Notifier
	AppID     string
	Templates map[string]Template
	Quiet     Quiet
}

// Notification is what residents are told. A capability that has something to tell
// makes one call, inside the transaction of the cause:
//
//	messages.Send(tx, residents, messages.Notification{
//		Kind: "complaint_progress", AboutType: "complaint", AboutID: c.ID,
//		Text: "您反映的事有答复了，请看一看\n" + words, PushText: "您反映的事有答复了",
//		Fields: map[string]string{"status": "已答复"},
//	}, now)
//
// The inbox then has it, and the outbox sends a push to the phones of those who
// allow that: nothing else is to be set up. The account's templates are
// configured by Kind; a kind without its own takes the one of "*".
type Notification struct {
	Kind      string // at most 32 characters
	AboutType string
	AboutID   string
	// Text stands in the inbox, in full. Its first line says in people's words
	// what happened and what to do now; the rest follows below.
	Text string
	// Asks says that it waits for the reader's answer.
	Asks bool
	// PushText and Fields are what the phone may show, to whoever looks at it: no
	// name, number, home or choice, and nothing that somebody wrote about their
	// affairs. PushText is one line, best within 20 characters; Fields are the values
	// that templates may take by meaning (title, estate, closes, …), instants
	// written by FormatInstant.
	PushText string
	Fields   map[string]string
	// Until is from when the push is of no use; the zero value is after a day.
	Until time.Time
	// Urgent lets a notice use the reader's last consent.
	Urgent bool
}

// textMost is the longest text of a message, in characters.
const textMost = 500

// Send puts a notification into residents' inboxes, and so into the outbox, inside the
// transaction of its cause. For a whole audience leave word of the cause in one
// row, and call Send in the background by some hundreds.
func Send(tx *gorm.DB, residents []string, notification Notification, at time.Time) error {
	return SendAll(tx, notification.For(residents, at))
}

// For makes the message of each resident, for SendAll.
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

// SendAll is Send for the messages of several causes in one transaction.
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
	err := store.InsertRows(tx, `resident_tidings (id, resident_id, staff_id, kind, about_type, about_id, text, asks, at,
push_after, push_until, push_fields, push_urgent)`, rows)
	if err != nil {
		return fmt.Errorf("tell residents of %s %s: %w", all[0].AboutType, all[0].AboutID, err)
	}
	return nil
}

const (
	markAnswered   = "UPDATE resident_tidings SET asks = FALSE WHERE about_type = ? AND about_id = ?"
	markAnsweredBy = `UPDATE resident_tidings SET asks = FALSE, read_at = COALESCE(read_at, at)
WHERE about_type = ? AND about_id = ? AND resident_id = ? AND asks <> 0`
)

// Answered notes that a resident has answered what messages about a thing ask,
// in the transaction of the answer. They then count as read.
func Answered(tx *gorm.DB, resident, aboutType, aboutID string) error {
	if err := tx.Exec(markAnsweredBy, aboutType, aboutID, resident).Error; err != nil {
		return fmt.Errorf("note the answer about %s %s: %w", aboutType, aboutID, err)
	}
	return nil
}

// Decided notes that nobody's answer about a thing is waited for any more.
func Decided(tx *gorm.DB, aboutType, aboutID string) error {
	if err := tx.Exec(markAnswered, aboutType, aboutID).Error; err != nil {
		return fmt.Errorf("note that %s %s is decided: %w", aboutType, aboutID, err)
	}
	return nil
}

// newMessage is the message without whom it is for.
func (n Notification) newMessage(at time.Time) model.InboxMessage {
	message := model.InboxMessage{
		Kind: n.Kind, AboutType: n.AboutType, AboutID: n.AboutID, Asks: n.Asks,
		Text: store.FitColumn(roster.MaskNumbersIn(n.Text), textMost),
		At:   at, PushAfter: &at, PushFields: n.pushFields(), PushUrgent: n.Urgent,
	}
	if !n.Until.IsZero() {
		until := n.Until.UTC()
		message.PushUntil = &until
	}
	return message
}

// Inbox is a page of somebody's messages, with how many there are and how many
// of those are unread.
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

// newestOfThing is the condition that no later message about the same thing has taken a message's place.
var newestOfThing = ` AND NOT EXISTS (SELECT 1 FROM resident_tidings l
WHERE l.resident_id = t.resident_id AND l.staff_id = t.staff_id
AND l.about_type = t.about_type AND l.about_id = t.about_id AND (l.at > t.at OR l.at = t.at AND l.id > t.id)
AND ` + mayReplace + ")"

// ToResident is the condition that a message is not for a staff account. Written as an equality, it would make
// SQLite read the messages of all residents through the index on staff_id.
const ToResident = "LENGTH(staff_id) = 0"

// ofReader says whose messages a caller reads: their own, and as an account of
// the office none of those that they have as a resident.
func ofReader(caller model.Caller) string {
	if caller.Kind == model.StaffSession {
		return "staff_id = ?"
	}
	return "resident_id = ? AND " + ToResident
}

// InboxOf reads the caller's messages, the newest first: a resident's as one for
// each thing, its newest; the office's all.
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
	for i := range in.Messages { // nobody waits for an answer that comes too late
		m := &in.Messages[i]
		m.Asks = m.Asks && (m.PushUntil == nil || s.Now().Before(*m.PushUntil))
	}
	return in, nil
}

// ListUnread returns the unread messages of a resident's inbox without their texts, the newest first.
func (s *Service) ListUnread(ctx context.Context, caller model.Caller) ([]model.InboxMessage, error) {
	var unread []model.InboxMessage
	query := "SELECT id, kind, about_type, about_id, at FROM resident_tidings t WHERE read_at IS NULL AND " +
		ofReader(caller) + newestOfThing + " ORDER BY at DESC, id DESC"
	if err := s.DB.Read(ctx).Raw(query, caller.ID).Scan(&unread).Error; err != nil {
		return nil, fmt.Errorf("list unread messages: %w", err)
	}
	return unread, nil
}

const (
	messageThere = "SELECT COUNT(*) FROM resident_tidings WHERE id = ? AND "
	markRead     = "UPDATE resident_tidings SET read_at = ? WHERE id = ? AND read_at IS NULL AND "
	markAllRead  = "UPDATE resident_tidings SET read_at = ? WHERE read_at IS NULL AND at <= ? AND "
)

// CheckOwn refuses, with not found, a message that is not in the caller's inbox.
func (s *Service) CheckOwn(ctx context.Context, caller model.Caller, id string) error {
	var n int64
	if err := s.DB.Read(ctx).Raw(messageThere+ofReader(caller), id, caller.ID).Scan(&n).Error; err != nil {
		return fmt.Errorf("find a message: %w", err)
	}
	if n == 0 {
		return fault.ErrNotFound
	}
	return nil
}

// Read notes that a message was read; the first time counts.
func (s *Service) Read(ctx context.Context, caller model.Caller, id string) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		if err := tx.Exec(markRead+ofReader(caller), s.Now(), id, caller.ID).Error; err != nil {
			return fmt.Errorf("note that a message was read: %w", err)
		}
		return nil
	})
}

// ReadAll notes that everything was read that is in the inbox by now.
func (s *Service) ReadAll(ctx context.Context, caller model.Caller) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		now := s.Now()
		if err := tx.Exec(markAllRead+ofReader(caller), now, now, caller.ID).Error; err != nil {
			return fmt.Errorf("note that all messages were read: %w", err)
		}
		return nil
	})
}

// How the personal data of messages is erased.
var (
	EraseMessages       = store.DeleteRows("resident_tidings")
	EraseRecipient      = store.EmptyColumns("resident_tidings", "resident_id") // of a message that staff have too
	EraseConsents       = store.DeleteRows("template_consents").By("resident_id")
	EraseConsentEntries = store.DeleteRows("consent_entries")
)
