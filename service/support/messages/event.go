package messages

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/internal/wechat"
	"gongdi/model"
)

// The names of WeChat's events about subscribe messages (订阅消息).
const (
	EventPopup  = "subscribe_msg_popup_event"  // the user answered the subscription prompt
	EventChange = "subscribe_msg_change_event" // the user changed their subscription settings
	EventSent   = "subscribe_msg_sent_event"   // the delivery result of a sent message
)

// HandleEvent updates push consents or delivery states from a WeChat event. A consent that WeChat reports twice is
// counted once. Events of an unknown user or of another kind are ignored. The event must have been verified.
func (s *Service) HandleEvent(ctx context.Context, e wechat.Event) error {
	query := "SELECT resident_id FROM wechat_accounts WHERE app_id = ? AND open_id = ?"
	resident, err := store.Value[string](s.DB.Read(ctx), "whom an event is about", query, s.AppID, e.From)
	if err != nil || resident == "" {
		return err
	}
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		for i, item := range e.Items {
			if _, ours := s.templateNamed(item.TemplateID); !ours {
				continue
			}
			if err := s.applyEventItem(tx, resident, e, i); err != nil {
				return err
			}
		}
		return nil
	})
}

func (s *Service) applyEventItem(tx *gorm.DB, resident string, e wechat.Event, i int) error {
	item := e.Items[i]
	c := consentChange{resident, item.TemplateID, model.ConsentAccepted, e.At.UTC()}
	switch {
	case e.Name == EventPopup && item.Status == "accept":
		return s.recordConsent(tx, c, model.ConsentByWeChat, fmt.Sprintf("%s:%d:%d", resident, e.At.Unix(), i))
	case e.Name == EventPopup && item.Status == "ban", e.Name == EventChange && item.Status == "reject":
		c.reason = model.ConsentRevoked
		return s.clearConsent(tx, c)
	case e.Name == EventSent:
		return s.recordArrival(tx, resident, item)
	}
	return nil
}

const (
	pushByMsgID = `SELECT * FROM resident_tidings WHERE resident_id = ? AND push_msgid = ? AND push_state IN ('sent',
'refused')`
	// unansweredPushes selects a resident's oldest pushes for which WeChat's response, and hence its message ID, has
	// not arrived.
	unansweredPushes = `SELECT * FROM resident_tidings WHERE resident_id = ? AND push_state IN ('unknown', 'sending')
AND push_msgid = '' ORDER BY at LIMIT 20`
	setArrived = `UPDATE resident_tidings SET push_state = ?, push_after = NULL, push_code = ?, push_msgid = ?
WHERE id = ?`
)

// recordArrival stores the delivery result that WeChat reports for a push. A push whose response was lost is thus known
// to have arrived, and is not sent again.
func (s *Service) recordArrival(tx *gorm.DB, resident string, item wechat.Subscription) error {
	var rows []model.InboxMessage
	if err := tx.Raw(pushByMsgID, resident, item.MsgID).Scan(&rows).Error; err != nil {
		return fmt.Errorf("find the message that was sent: %w", err)
	}
	state := pushSent
	if item.ErrorCode != 0 {
		state = pushRefused
	}
	if len(rows) == 0 {
		var open []model.InboxMessage
		if err := tx.Raw(s.DB.Locked(unansweredPushes), resident).Scan(&open).Error; err != nil {
			return fmt.Errorf("find a message without an answer: %w", err)
		}
		for _, t := range open {
			if template, known := s.templateOf(t.Kind); known && template.ID == item.TemplateID {
				rows = append(rows, t)
				break
			}
		}
	}
	if len(rows) == 0 {
		return nil
	}
	return store.Exec(tx, "note what became of message "+rows[0].ID, setArrived, state, item.ErrorCode, item.MsgID,
		rows[0].ID)
}
