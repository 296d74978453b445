package messages

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"strconv"
	"strings"
	"sync"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/capacity"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/internal/wechat"
	"gongdi/model"
	"gongdi/model/quantity"
)

// Notifier sends WeChat subscribe messages (订阅消息).
type Notifier interface {
	Notify(ctx context.Context, n wechat.SubscribeMessage) (msgID string, err error)
}

// The states of sending an inbox message as a WeChat push. The message's database row also serves as its entry in the
// sending queue. The row is usually written in the same transaction as the change that the message reports.
const (
	pushNew     = ""
	pushSending = "sending" // leased to a worker until push_after
	pushRetry   = "retry"
	pushSent    = "sent"
	pushNone    = "none"    // no template, no consent, or no WeChat recipient
	pushExpired = "expired" // too late to be useful
	pushRefused = "refused" // WeChat reports that no consent is left
	pushDead    = "dead"    // invalid, or failed too often; shown to the office
	pushUnknown = "unknown" // WeChat did not respond in time; shown to the office
)

const (
	usefulFor     = 24 * time.Hour // a push's lifetime, unless the notification sets Until
	leaseDuration = 5 * time.Minute
	leaseMargin   = 30 * time.Second // no send starts within this time before the lease ends
	maxClaimed    = 100              // pushes claimed at once by one worker
	senders       = 8                // concurrent sends per worker
	maxCandidates = 400
)

// backoff lists the delays after each failed attempt to send a push. After the last retry the push is marked dead.
var backoff = []time.Duration{time.Minute, 5 * time.Minute, 30 * time.Minute, 2 * time.Hour, 6 * time.Hour}

// QuietHours defines the hours, in Shanghai time, during which no WeChat pushes are sent. The zero value means none.
type QuietHours struct{ From, To int }

// Contains reports whether t lies in the quiet hours. From is the first quiet hour, and To the first hour that is not
// quiet.
func (q QuietHours) Contains(t time.Time) bool {
	hour := t.In(quantity.Shanghai).Hour()
	if q.From <= q.To {
		return hour >= q.From && hour < q.To
	}
	return hour >= q.From || hour < q.To
}

// ReadQuiet parses the setting GONGDI_WECHAT_QUIET_HOURS: two hours from 0 to 23, such as "22-8", or "none". An empty
// setting means 22-8, or no quiet hours if the argument beforeStandIn is true (WeChat is simulated).
func ReadQuiet(text string, beforeStandIn bool) (QuietHours, error) {
	switch {
	case text == "none", text == "" && beforeStandIn:
		return QuietHours{}, nil
	case text == "":
		return QuietHours{From: 22, To: 8}, nil
	}
	from, to, two := strings.Cut(text, "-")
	first, err1 := strconv.Atoi(from)
	next, err2 := strconv.Atoi(to)
	if !two || err1 != nil || err2 != nil || min(first, next) < 0 || max(first, next) > 23 {
		return QuietHours{}, errors.New("GONGDI_WECHAT_QUIET_HOURS must be two hours such as 22-8, or none")
	}
	return QuietHours{From: first, To: next}, nil
}

// Push sends the pushes that are due, except during quiet hours. When ctx ends, it finishes those being sent and
// releases the other claimed ones. Any number of replicas may push at once.
func (s *Service) Push(ctx context.Context) error {
	for ctx.Err() == nil && !s.Quiet.Contains(s.Now()) {
		ids, err := s.duePushes(ctx)
		if err != nil || len(ids) == 0 {
			return err
		}
		mine, err := s.claimPushes(ctx, ids)
		if err != nil {
			return err
		}
		if err := s.sendClaimed(ctx, mine); err != nil {
			return err
		}
	}
	return ctx.Err()
}

const pushesDue = `SELECT * FROM (SELECT id FROM resident_tidings WHERE push_state = '' AND push_after <= @now
ORDER BY push_after LIMIT @most) fresh
UNION ALL SELECT * FROM (SELECT id FROM resident_tidings WHERE push_state = 'retry' AND push_after <= @now
ORDER BY push_after LIMIT @most) again
UNION ALL SELECT * FROM (SELECT id FROM resident_tidings WHERE push_state = 'sending' AND push_after <= @now
ORDER BY push_after LIMIT @most) lapsed`

// duePushes returns the IDs of a batch of due pushes. The batch starts at a random position among the earliest ones, so
// that workers seldom compete for the same rows.
func (s *Service) duePushes(ctx context.Context) ([]string, error) {
	var ids []string
	args := map[string]any{"now": s.Now(), "most": maxCandidates}
	if err := s.DB.Read(ctx).Raw(pushesDue, args).Scan(&ids).Error; err != nil {
		return nil, fmt.Errorf("find messages to push: %w", err)
	}
	if len(ids) > maxClaimed {
		from := rand.N(len(ids) - maxClaimed + 1)
		ids = ids[from : from+maxClaimed]
	}
	return ids, nil
}

// pushMessage is a push that this worker has claimed for sending.
type pushMessage struct {
	model.InboxMessage
	template Template
	note     wechat.SubscribeMessage
}

const (
	holdPushes = `UPDATE resident_tidings SET push_state = 'sending', push_claim = ?, push_after = ?,
push_tries = push_tries + 1
WHERE id IN ? AND push_state IN ('', 'retry', 'sending') AND push_after <= ?`
	heldPushes = "SELECT * FROM resident_tidings WHERE id IN ? AND push_claim = ? ORDER BY at, id"
	setAside   = "UPDATE resident_tidings SET push_state = ?, push_tries = push_tries - 1 WHERE id IN ?"
	noteGrants = "UPDATE resident_tidings SET push_granted = 1 WHERE id IN ?"
	openIDsOf  = "SELECT resident_id, open_id FROM wechat_accounts WHERE app_id = ? AND resident_id IN ?"
)

// claimPushes leases the given WeChat pushes to this worker, and returns those to send. Where a push needs one of the
// resident's consents (订阅授权), it deducts that consent. Pushes that are expired or cannot be sent get their final state
// instead.
func (s *Service) claimPushes(ctx context.Context, ids []string) (mine []pushMessage, err error) {
	err = store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		mine = nil
		now, claim := s.Now(), store.NewID()
		if err := tx.Exec(holdPushes, claim, now.Add(leaseDuration), ids, now).Error; err != nil {
			return fmt.Errorf("hold messages: %w", err)
		}
		var rows []model.InboxMessage
		if err := tx.Raw(heldPushes, ids, claim).Scan(&rows).Error; err != nil || len(rows) == 0 {
			return err
		}
		openIDs, err := s.openIDs(tx, rows)
		if err != nil {
			return err
		}
		aside := map[string][]string{}
		for _, row := range rows {
			template, known := s.templateOf(row.Kind)
			switch to := openIDs[row.ResidentID]; {
			case isExpired(&row, now):
				aside[pushExpired] = append(aside[pushExpired], row.ID)
			case !known || to == "":
				aside[pushNone] = append(aside[pushNone], row.ID)
			default:
				page := addSubject(template.pageOf(&row), &row)
				note := wechat.SubscribeMessage{To: to, Template: template.ID, Page: page, Data: template.fillTemplate(&row)}
				mine = append(mine, pushMessage{row, template, note})
			}
		}
		var without []string
		if mine, without, err = s.useConsents(tx, mine, now); err != nil {
			return err
		}
		if len(without) > 0 {
			aside[pushNone] = append(aside[pushNone], without...)
		}
		for state, ids := range aside {
			if err := tx.Exec(setAside, state, ids).Error; err != nil {
				return fmt.Errorf("set messages aside: %w", err)
			}
		}
		return nil
	})
	return mine, err
}

func (s *Service) openIDs(tx *gorm.DB, rows []model.InboxMessage) (map[string]string, error) {
	residents := slicex.Map(rows, func(row model.InboxMessage) string { return row.ResidentID })
	openIDs, err := store.ReadNames(tx, openIDsOf, s.AppID, residents)
	if err != nil {
		return nil, fmt.Errorf("find whom to push to: %w", err)
	}
	return openIDs, nil
}

// sendClaimed sends the claimed pushes. When ctx ends or the lease is about to expire, it releases the rest.
func (s *Service) sendClaimed(ctx context.Context, mine []pushMessage) error {
	until := s.Now().Add(leaseDuration - leaseMargin)
	work := make(chan *pushMessage)
	failed := make([]error, senders)
	var sending sync.WaitGroup
	for i := range senders {
		sending.Go(func() {
			for l := range work {
				// The job loop's recovery does not cover this goroutine.
				err := capacity.RunRecovering(func() error { return s.sendOne(ctx, l, until) })
				failed[i] = errors.Join(failed[i], err)
			}
		})
	}
	for i := range mine {
		work <- &mine[i]
	}
	close(work)
	sending.Wait()
	return errors.Join(failed...)
}

const (
	giveBack = `UPDATE resident_tidings SET push_after = ?, push_tries = push_tries - 1
WHERE id = ? AND push_claim = ? AND push_state = 'sending'`
	setPushResult = `UPDATE resident_tidings SET push_state = ?, push_after = ?, push_code = ?, push_msgid = ?,
push_granted = ?
WHERE id = ? AND push_claim = ? AND push_state = 'sending'`
)

// sendOne sends one push through WeChat and stores the result. If the process dies in between, the push stays leased
// and is sent again when the lease expires.
func (s *Service) sendOne(ctx context.Context, l *pushMessage, until time.Time) error {
	finish := context.WithoutCancel(ctx)
	if ctx.Err() != nil || !s.Now().Before(until) {
		return store.ExecInTx(finish, s.DB, "release a message", giveBack, s.Now(), l.ID, l.PushClaim)
	}
	msgID, failed := s.Platform.Notify(finish, l.note)
	now := s.Now()
	state, after := classifyAttempt(l.PushTries, failed, now)
	if state == pushDead {
		slog.WarnContext(ctx, "a message cannot be pushed", "message", l.ID, "kind", l.Kind, "errcode", wechat.Code(failed))
	}
	refund := l.PushGranted && (state == pushRetry || state == pushDead)
	return store.Tx(finish, s.DB, func(tx *gorm.DB) error {
		done := tx.Exec(setPushResult, state, after, wechat.Code(failed), msgID, l.PushGranted && !refund, l.ID, l.PushClaim)
		switch {
		case done.Error != nil:
			return fmt.Errorf("note the push of message %s: %w", l.ID, done.Error)
		case done.RowsAffected == 0:
			return nil // WeChat's event has already set the result, or another worker holds the push.
		case refund:
			return s.changeConsent(tx, consentChange{l.ResidentID, l.template.ID, model.ConsentRefunded, now}, 1)
		case state == pushRefused:
			return s.clearConsent(tx, consentChange{l.ResidentID, l.template.ID, model.ConsentUsedUp, now})
		}
		return nil
	})
}

// classifyAttempt returns a push's new state after its latest attempt, and the time of any retry. A push that may have
// arrived is not retried.
func classifyAttempt(tries int, failed error, now time.Time) (state string, after *time.Time) {
	switch {
	case failed == nil:
		return pushSent, nil
	case errors.Is(failed, wechat.ErrNoGrant):
		return pushRefused, nil
	case errors.Is(failed, wechat.ErrOutcomeUnknown):
		return pushUnknown, nil
	case errors.Is(failed, wechat.ErrMessageRejected) || tries > len(backoff):
		return pushDead, nil
	}
	next := now.Add(backoff[max(tries, 1)-1])
	return pushRetry, &next
}

func isExpired(t *model.InboxMessage, now time.Time) bool {
	until := t.At.Add(usefulFor)
	if t.PushUntil != nil {
		until = *t.PushUntil
	}
	return !now.Before(until)
}
