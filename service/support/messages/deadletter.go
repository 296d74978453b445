package messages

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/access"
	"gongdi/service/support/county"
)

// Progress counts messages by the state of their WeChat push. Drained is the number that the outbox has finished with,
// successfully or not.
type Progress struct {
	Total   int64            `json:"total" doc:"the number of inbox messages"`
	Drained int64            `json:"drained" doc:"the number of messages whose push the outbox has finished with, successfully or not"`
	States  map[string]int64 `json:"states" doc:"the number of messages in each push state. Unfinished: waiting, sending, retry. Finished: sent, none (no permission or template), expired, refused, dead, unknown"`
}

// areaOfMessage is an SQL expression for the area code of the object that a message is about, such as a vote, or else
// of the message's recipient. Its one argument is the area code to use if neither is found.
const areaOfMessage = `COALESCE(CASE about_type
WHEN 'motion' THEN (SELECT x.area_code FROM motions x WHERE x.id = resident_tidings.about_id)
WHEN 'complaint' THEN (SELECT x.area_code FROM complaints x WHERE x.id = resident_tidings.about_id)
WHEN 'survey' THEN (SELECT x.area_code FROM surveys x WHERE x.id = resident_tidings.about_id)
WHEN 'lift_plan' THEN (SELECT x.area_code FROM lift_plans x WHERE x.id = resident_tidings.about_id)
WHEN 'notice' THEN (SELECT x.area_code FROM notices x WHERE x.id = resident_tidings.about_id) END,
(SELECT x.area_code FROM staff x WHERE x.id = resident_tidings.staff_id AND LENGTH(x.area_code) > 6),
(SELECT e.area_code FROM bindings b JOIN estates e ON e.id = b.estate_id
WHERE b.resident_id = resident_tidings.resident_id ORDER BY b.status = 'verified' DESC, b.id DESC LIMIT 1), ?)`

// outsidePractice is an SQL condition that excludes the messages of the practice estate (体验小区). Its one argument is the
// area code to assume for a message whose area cannot be determined.
const outsidePractice = " AND (resident_id NOT IN (SELECT resident_id FROM bindings WHERE estate_id IN " +
	access.PracticeEstates + ") OR " + areaOfMessage + " NOT" + access.InPractice + ")"

// outsideAnonymous is an SQL condition that excludes the messages about an anonymous survey that was extended. They
// went again to those who had not answered, so their number and recipients would show who had.
const outsideAnonymous = ` AND NOT (about_type = 'survey'
AND about_id IN (SELECT x.id FROM surveys x WHERE x.anonymous = 1 AND x.extension_reason <> ''))`

// narrowTo extends an SQL condition on messages. If there are several streets and the caller belongs to one, it selects
// only that street's messages; a message without an area counts as the first street's. Otherwise it only excludes the
// messages of the practice estate (体验小区). It always applies outsideAnonymous.
func narrowTo(db *gorm.DB, caller model.Caller, where string, args ...any) (string, []any, error) {
	where += outsideAnonymous
	d, err := county.ReadDivision(db)
	street := d.ScopeOf(caller)
	if street == "" {
		return where + outsidePractice, append(args, ""), err
	}
	return where + " AND SUBSTR(" + areaOfMessage + ", 1, 9) = ?", append(args, d.Streets[0].Code, street), nil
}

// ProgressOf counts the inbox messages about one object, such as a vote, by the state of their WeChat push. It leaves
// out the copies made for residents not yet verified (see ForApplicants). If the argument about is the zero value, it
// counts all of the last week's messages instead, whoever received them. The practice estate (体验小区) is never counted.
func (s *Service) ProgressOf(ctx context.Context, about model.About) (Progress, error) {
	return s.ProgressFor(ctx, model.Caller{}, about)
}

// ProgressFor counts inbox messages by the state of their WeChat push, within the caller's street. It counts the
// messages about one object or, with a zero About, those of the last week.
func (s *Service) ProgressFor(ctx context.Context, caller model.Caller, about model.About) (Progress, error) {
	where, args := "at > ?", []any{s.Now().AddDate(0, 0, -7)}
	index := "resident_tidings_age" // Otherwise the query planner would scan all messages in state order.
	if about.ID != "" {
		index = "resident_tidings_about"
		where, args = "about_id = ? AND about_type = ? AND INSTR(kind, ?) <> 1", []any{about.ID, about.Type, applicantPrefix}
	}
	where, args, err := narrowTo(s.DB.Read(ctx), caller, where, args...)
	if err != nil {
		return Progress{}, err
	}
	query := s.DB.Read(ctx).Raw("SELECT push_state AS state, COUNT(*) AS n FROM resident_tidings"+s.DB.ForceIndex(index)+
		" WHERE "+where+" GROUP BY push_state", args...)
	var rows []struct {
		State string
		N     int64
	}
	if err := query.Scan(&rows).Error; err != nil {
		return Progress{}, fmt.Errorf("count the pushes: %w", err)
	}
	p := Progress{States: map[string]int64{
		"waiting": 0, pushSending: 0, pushRetry: 0, pushSent: 0, pushNone: 0, pushExpired: 0, pushRefused: 0, pushDead: 0,
		pushUnknown: 0,
	}}
	for _, r := range rows {
		p.Total += r.N
		switch r.State {
		case pushNew:
			p.States["waiting"] = r.N
		case pushRetry, pushSending:
			p.States[r.State] = r.N
		default:
			p.States[r.State] = r.N
			p.Drained += r.N
		}
	}
	return p, nil
}

// ListDead returns a page of the messages whose push is dead or has an unknown outcome, newest first. A caller who
// belongs to a street sees only that street's.
func (s *Service) ListDead(ctx context.Context, caller model.Caller,
	offset, limit int) ([]model.InboxMessage, int64, error) {
	where, args, err := narrowTo(s.DB.Read(ctx), caller, isUndelivered)
	if err != nil {
		return nil, 0, err
	}
	return store.Page[model.InboxMessage](s.DB.Read(ctx), store.List{
		Of: "dead letters", Columns: "*", From: "FROM resident_tidings WHERE " + where, Args: args,
		Order: "at DESC, id DESC",
	}, offset, limit)
}

// Blocked holds the number of pushes that WeChat rejected with one errcode.
type Blocked struct{ Code, Messages int64 }

const countBlocked = `SELECT push_code AS code, COUNT(*) AS messages FROM resident_tidings
WHERE push_state = 'dead' AND at > ? AND push_code IN (40037, 43107, 45168)` + outsideAnonymous + `
GROUP BY push_code ORDER BY push_code`

// CountBlocked counts, by errcode, the last day's pushes that WeChat rejected because of a deleted template, a ban or a
// sensitive word.
func (s *Service) CountBlocked(ctx context.Context) (blocked []Blocked, _ error) {
	return store.All[Blocked](s.DB.Read(ctx), "the count of blocked messages", countBlocked, s.Now().Add(-usefulFor))
}

// ErrNotDead is returned when staff try to resend a message that needs no resending. A message can be resent only if
// its WeChat push failed or has an unknown outcome.
var ErrNotDead = fault.New(fault.Conflict, "message_not_dead", "这条消息不需要重新发送")

const (
	isUndelivered = "push_state IN ('dead', 'unknown')"
	sendAgain     = `UPDATE resident_tidings SET push_state = 'retry', push_tries = 0, push_after = ?, push_until = ?,
push_granted = 0 WHERE `
)

// Resend queues a push that is dead or has an unknown outcome again, valid for one day. A caller who belongs to a
// street can resend only that street's.
func (s *Service) Resend(ctx context.Context, caller model.Caller, id string) error {
	n, err := s.resendWhere(ctx, caller, isUndelivered+" AND id = ?", id)
	if err == nil && n == 0 {
		return ErrNotDead
	}
	return err
}

// ResendAll queues again the dead pushes of the caller's street, for example after a settings mistake or a WeChat
// outage, and returns their number. It skips pushes whose outcome is unknown, because they may have arrived; Resend
// handles those one by one.
func (s *Service) ResendAll(ctx context.Context, caller model.Caller) (int64, error) {
	return s.resendWhere(ctx, caller, "push_state = 'dead'")
}

func (s *Service) resendWhere(ctx context.Context, caller model.Caller, where string, args ...any) (n int64, _ error) {
	where, args, err := narrowTo(s.DB.Read(ctx), caller, where, args...)
	if err != nil {
		return 0, err
	}
	err = store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		now := s.Now()
		done := tx.Exec(sendAgain+where, append([]any{now, now.Add(usefulFor)}, args...)...)
		n = done.RowsAffected
		return done.Error
	})
	if err != nil {
		return 0, fmt.Errorf("send dead letters again: %w", err)
	}
	return n, nil
}
