package reach

import (
	"context"
	"fmt"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
)

// ErrCallRecorded is returned when a different outcome is already recorded for a reminder phone call (电话提醒).
var ErrCallRecorded = fault.New(fault.Conflict, "call_recorded", "这通电话已经登记了结果，如需修改请先撤回")

// RecordOutcome stores the outcome of a reminder call (电话提醒) that the clerk made to a voter. noSMS, unless nil, sets or
// clears the called number's opt-out from SMS. Because it reveals no phone number, it works even after the clerk's time
// for calling has run out or the vote has ended.
func (s *Service) RecordOutcome(ctx context.Context, caller model.Caller, m *model.Motion, callID string,
	outcome model.CallOutcome, noSMS *bool) error {
	return store.Perform(ctx, s.DB, func(tx *gorm.DB) error {
		if err := s.lockList(tx, m); err != nil {
			return err
		}
		call, err := s.findOwnCall(tx, caller, m, callID)
		switch {
		case err != nil:
			return err
		case call.Outcome == outcome && (noSMS == nil || *noSMS == call.NoSMS):
			return nil
		case call.Outcome != "":
			return ErrCallRecorded
		}
		verbs := []string{"record_call"}
		if noSMS != nil {
			if err := registry.SetNoSMS(tx, s.Vault, call.Phone, *noSMS, s.Now()); err != nil {
				return err
			}
			call.NoSMS, verbs = *noSMS, append(verbs, registry.NoSMSVerbs[*noSMS])
		}
		return s.saveOutcome(ctx, tx, caller, m, call, outcome, verbs...)
	})
}

// UndoOutcome removes the outcome that the caller recorded for a reminder call, including any mark that the number is
// wrong, and makes that call the caller's open call again. An opt-out from SMS is not undone.
func (s *Service) UndoOutcome(ctx context.Context, caller model.Caller, m *model.Motion, callID string) error {
	return store.Perform(ctx, s.DB, func(tx *gorm.DB) error {
		if _, err := s.lockSession(tx, caller, m); err != nil {
			return err
		}
		call, err := s.findOwnCall(tx, caller, m, callID)
		if err != nil || call.Outcome == "" {
			return err
		}
		if err := dropOpenCall(tx, caller, m); err != nil {
			return err
		}
		return s.saveOutcome(ctx, tx, caller, m, call, "", "undo_call")
	})
}

// findOwnCall returns one of the caller's calls with its number decrypted, or fault.ErrNotFound for a colleague's call.
func (s *Service) findOwnCall(tx *gorm.DB, caller model.Caller, m *model.Motion, id string) (*model.PhoneCall, error) {
	call, err := store.One[model.PhoneCall](tx, "call "+id,
		"SELECT * FROM phone_calls WHERE id = ? AND motion_id = ? AND staff_id = ?", id, m.ID, caller.ID)
	if err != nil {
		return nil, err
	}
	call.Phone, err = s.Vault.Decrypt(calledPhone, call.Phone)
	return call, err
}

// oneRowPerPerson selects one owner row per person, for marking a phone number as wrong. One row is enough, because the
// registry marks the number on all of a person's homes in the estate at once, and a developer may own hundreds.
const oneRowPerPerson = "SELECT MIN(id) FROM owners WHERE id IN ? GROUP BY name_index, phone_index"

// saveOutcome replaces the outcome of a reminder call (电话提醒), and sets or clears the number's "wrong number" flag to
// match. If voting is open or has yet to open, it notifies staff when a request for a paper ballot is made or undone.
// verbs are the actions to record in the audit log, such as "record_call".
func (s *Service) saveOutcome(ctx context.Context, tx *gorm.DB, caller model.Caller, m *model.Motion,
	call *model.PhoneCall, outcome model.CallOutcome, verbs ...string) error {
	if wrong := outcome == model.CallWrongNumber; wrong || call.Outcome == model.CallWrongNumber {
		var people []string
		if err := tx.Raw(oneRowPerPerson, strings.Split(call.OwnerIDs, ",")).Scan(&people).Error; err != nil {
			return fmt.Errorf("find the owners of call %s: %w", call.ID, err)
		}
		for _, id := range people {
			if err := registry.SetWrongNumber(s.DB, tx, s.Vault, id, call.Phone, wrong, s.Now()); err != nil {
				return err
			}
		}
		verbs = append(verbs, registry.WrongNumberVerbs[wrong])
	}
	wanted := outcome == model.CallWantsPaper
	if (wanted || call.Outcome == model.CallWantsPaper) && checkCallable(m, s.Now()) == nil {
		if err := s.notifyOfPaper(tx, m, call, wanted); err != nil {
			return err
		}
	}
	const update = "UPDATE phone_calls SET outcome = ?, no_sms = ?, at = ? WHERE id = ?"
	if err := tx.Exec(update, outcome, call.NoSMS, s.Now(), call.ID).Error; err != nil {
		return fmt.Errorf("save the outcome of call %s: %w", call.ID, err)
	}
	for _, verb := range verbs {
		if err := s.Audit.RecordOn(ctx, tx, caller, model.RevealPerson, m, verb, call.Doors); err != nil {
			return err
		}
	}
	return nil
}

// ListCalls returns a page of a vote's recorded calls without their numbers, latest first. A non-empty outcome filters
// the list.
func (s *Service) ListCalls(ctx context.Context, m *model.Motion, outcome model.CallOutcome,
	offset, limit int) ([]model.PhoneCall, int64, error) {
	return store.Page[model.PhoneCall](s.DB.Read(ctx), store.List{
		Of: "calls", Columns: "id, staff_id, doors, outcome, no_sms, at", Order: "at DESC, id DESC",
		From: "FROM phone_calls WHERE motion_id = ? AND outcome <> '' AND ? IN ('', outcome)", Args: []any{m.ID, outcome},
	}, offset, limit)
}
