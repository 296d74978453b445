package sms

import (
	"context"
	"fmt"
	"time"

	"gongdi/internal/store"
	"gongdi/internal/vault"
)

const (
	numberField vault.Field = "sms_message.number"
	// numberRetention is how long a phone number is stored after the deadline that its SMS batch had when the message
	// was queued.
	numberRetention = 30 * 24 * time.Hour
)

// HashNumber returns the keyed hash of a phone number, as stored in Message.NumberHash.
func (s *Service) HashNumber(number string) string { return s.Vault.Index(numberField, number) }

// RevealNumber returns a message's decrypted phone number, or "" if it has been erased.
func (s *Service) RevealNumber(m Message) (string, error) {
	number, err := s.Vault.Decrypt(numberField, m.Number)
	if err != nil {
		return "", fmt.Errorf("decrypt the number of SMS %s: %w", m.ID, err)
	}
	return number, nil
}

func (s *Service) newMessage(runID, number string, expiresAt time.Time) Message {
	eraseAfter := expiresAt.Add(numberRetention)
	return Message{ID: store.NewID(), RunID: runID, Number: s.Vault.Encrypt(numberField, number),
		NumberHash: s.HashNumber(number), State: Queued, SendAfter: s.Now(), EraseAfter: &eraseAfter}
}

// EraseNumbers erases the phone numbers, hashes and serial numbers of up to 500 SMS whose retention has expired. States
// and counts are retained.
func (s *Service) EraseNumbers(ctx context.Context) error {
	var ids []string
	err := s.DB.Read(ctx).Raw("SELECT id FROM sms_messages WHERE erase_after <= ? LIMIT 500", s.Now()).Scan(&ids).Error
	if err != nil || len(ids) == 0 {
		return err
	}
	return store.ExecInTx(ctx, s.DB, "erase the numbers of old SMS",
		"UPDATE sms_messages SET number = '', number_hash = id, serial_no = '', erase_after = NULL WHERE id IN ?", ids)
}
