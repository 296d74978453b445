package sms

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	provider "gongdi/internal/sms"
	"gongdi/internal/store"
)

const (
	firstPull = 10 * time.Second
	// pullPeriod is how long to poll for an SMS delivery receipt. The provider stores receipts for seven days.
	pullPeriod = 6 * 24 * time.Hour
	// clockSkew is the largest difference that the SMS provider tolerates between our clock and its own.
	clockSkew = 5 * time.Minute
	// matchWindow applies to a delivery receipt that cannot be matched to an SMS by serial number or label. The receipt
	// may still be matched to an SMS if it reports a delivery within this time after the SMS was sent.
	matchWindow = 10 * time.Minute
	maxSerial   = 100
	maxReason   = 100
)

// PullReceipts fetches the SMS delivery receipts that are due, one number at a time, and stops at the first failure.
func (s *Service) PullReceipts(ctx context.Context) error {
	for {
		due, err := queryMessages(s.DB.Read(ctx), "pull_after <= ? ORDER BY pull_after LIMIT ?", s.Now(), batchSize)
		if err != nil || len(due) == 0 {
			return err
		}
		config, on, err := s.ReadConfig(s.DB.Read(ctx))
		if err != nil || !on {
			return err
		}
		for _, m := range due {
			if err := s.pullReceipt(ctx, config.Account, m); err != nil {
				return fmt.Errorf("receipt of SMS %s: %w", m.ID, err)
			}
		}
	}
}

func (s *Service) pullReceipt(ctx context.Context, account Account, m Message) error {
	now := s.Now()
	age := now.Sub(*m.SentAt)
	if age > pullPeriod {
		_, err := s.updateAwaited(ctx, m, "pull_after = NULL, cause = ?", NoReceipt)
		return err
	}
	next := now.Add(min(max(age, retryPause), 12*time.Hour))
	if isOurs, err := s.updateAwaited(ctx, m, "pull_after = ?", next); err != nil || !isOurs {
		return err
	}
	m.PullAfter = &next
	number, err := s.RevealNumber(m)
	if err != nil {
		return err
	}
	receipts, code := s.Client.PullReceipts(ctx, account, number, m.SentAt.Add(-clockSkew))
	if code != provider.OK {
		if _, err := s.updateAwaited(ctx, m, "cause = ?, code = ?", PullFailed, code); err != nil {
			return err
		}
		return fmt.Errorf("the request failed with %s", code)
	}
	// Read the other messages after the receipts: any message with a receipt was claimed before then.
	others, err := queryMessages(s.DB.Read(ctx), "number_hash = ? AND id <> ? AND sent_at > ?", m.NumberHash, m.ID,
		m.SentAt.Add(-pullPeriod))
	if err != nil {
		return err
	}
	const settle = "state = ?, cause = ?, serial_no = ?, code = '', pull_after = NULL"
	switch r := matchReceipt(m, others, receipts); {
	case r.Status == "SUCCESS":
		_, err = s.updateAwaited(ctx, m, settle, Delivered, "", r.SerialNo)
	case r.Status == "FAIL":
		err = store.Tx(ctx, s.DB, func(tx *gorm.DB) error { return s.recordUndelivered(tx, m, r) })
	case m.Cause == PullFailed:
		_, err = s.updateAwaited(ctx, m, "cause = '', code = ''")
	}
	return err
}

const markUndelivered = `UPDATE sms_messages SET state = ?, cause = ?, serial_no = ?, code = ?, pull_after = NULL
WHERE id = ? AND pull_after = ?`

func (s *Service) recordUndelivered(tx *gorm.DB, m Message, r provider.Receipt) (err error) {
	var run *Run
	if m.RunID != m.ID { // A test message has no run.
		if run, err = s.holdRun(tx, m.RunID); err != nil {
			return err
		}
	}
	reason := store.Truncate(r.Reason, maxReason)
	err = tx.Exec(markUndelivered, Failed, Undelivered, r.SerialNo, reason, m.ID, m.PullAfter.UTC()).Error
	if err != nil || run == nil {
		return err
	}
	return s.reportIfFailing(tx, run)
}

// updateAwaited updates a message that awaits its delivery receipt, unless another worker has changed it since it was
// read. It reports whether the row was updated.
func (s *Service) updateAwaited(ctx context.Context, m Message, set string, values ...any) (updated bool, _ error) {
	err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		done := tx.Exec("UPDATE sms_messages SET "+set+" WHERE id = ? AND pull_after = ?",
			append(values, m.ID, m.PullAfter.UTC())...)
		updated = done.RowsAffected == 1
		return done.Error
	})
	return updated, err
}

// matchReceipt finds the delivery receipt of the SMS m among the receipts for its phone number. It returns the zero
// value if none matches.
//
// It matches by serial number or batch label. If m has no serial number and a receipt has no label, it matches by time
// instead. Such a match must be unique, and must not also fit one of the other messages to that number (the argument
// others).
func matchReceipt(m Message, others []Message, receipts []provider.Receipt) provider.Receipt {
	var candidates []provider.Receipt
	for _, r := range receipts {
		r.SerialNo = store.Truncate(r.SerialNo, maxSerial)
		if m.SerialNo != "" && r.SerialNo == m.SerialNo || r.Label == m.RunID {
			return r
		}
		at := time.Unix(r.ReceivedAt, 0)
		mayOwn := func(other Message) bool {
			return other.SerialNo == r.SerialNo || other.SerialNo == "" && other.SentAt.Before(at.Add(clockSkew))
		}
		isTimely := at.After(m.SentAt.Add(-clockSkew)) && at.Before(m.SentAt.Add(matchWindow))
		if m.SerialNo == "" && r.Label == "" && isTimely && !slices.ContainsFunc(others, mayOwn) {
			candidates = append(candidates, r)
		}
	}
	if len(candidates) != 1 {
		return provider.Receipt{}
	}
	return candidates[0]
}
