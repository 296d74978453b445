package ballot

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/evidence"
	"gongdi/service/registry"
	"gongdi/service/voting/motion"
	"gongdi/service/voting/roll"
)

// NewReceipt is a new entry for the receipt log (收票登记). It records that named people collected paper ballots from a
// ballot box, at a door, at the counter or by post.
type NewReceipt struct {
	Way        string    `json:"way" enum:"@receipt_way"`
	Place      string    `json:"place" minLength:"1" maxLength:"200"`
	Sheets     int       `json:"sheets" minimum:"1" maximum:"100000"`
	Collectors []string  `json:"collectors" minItems:"1" maxItems:"6" doc:"the names of the people who collected the papers"`
	ReceivedAt time.Time `json:"received_at"`

	AlreadyEntered bool   `json:"already_entered,omitempty" doc:"says that these papers were typed before they are logged (补登), so that the seal does not wait for them"`
	Reason         string `json:"reason,omitempty" maxLength:"200" doc:"why the papers are logged only now; required after the first end of an owners' vote's counting, and printed in the result"`

	MotionID string `json:"-"`
}

const receiptCollectors vault.Field = "paper_receipt.collectors"

// ErrLateReceiptByStreet is returned when anyone but the street office logs papers after the first end of an owners'
// vote's counting.
var ErrLateReceiptByStreet = fault.New(fault.Forbidden, "late_receipt_by_street", "原定计票期已过，新的收票登记须由街道办理")

// LogReceipt adds an entry to the receipt log (收票登记). It returns ErrPaperLate for papers received before publication or
// after the close. Late papers do not count, however early they were signed.
func (s *Service) LogReceipt(ctx context.Context, caller model.Caller, in NewReceipt) (*model.PaperReceipt, error) {
	names, err := s.EncryptNames(receiptCollectors, in.Collectors, "body.collectors")
	if err != nil {
		return nil, err
	}
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*model.PaperReceipt, error) {
		m, err := s.LockMotion(tx, in.MotionID)
		if err != nil {
			return nil, err
		}
		w := &lockedMotion{Motion: *m, now: s.Now()}
		if err := takesPaper(m, w.now); err != nil {
			return nil, err
		}
		received := store.Millisecond(in.ReceivedAt)
		switch {
		case received.After(w.now):
			return nil, fault.InvalidField("body.received_at", "收到时间不能在将来")
		case !w.inTime(received):
			return nil, ErrPaperLate.At("body.received_at", "应在发布后、截止前")
		}
		lateReason, err := checkLateReceipt(caller, w, in.Reason)
		if err != nil {
			return nil, err
		}
		r := &model.PaperReceipt{
			ID: store.NewID(), MotionID: m.ID, Way: in.Way, Place: strings.TrimSpace(in.Place), Sheets: in.Sheets,
			Collectors: names, ReceivedAt: received, StaffID: caller.ID, At: w.now,
			AlreadyEntered: in.AlreadyEntered, LateReason: lateReason,
		}
		if err := tx.Create(r).Error; err != nil {
			return nil, fmt.Errorf("note papers of motion %s: %w", m.ID, err)
		}
		return r, s.Audit.RecordOn(ctx, tx, caller, model.EnterPaper, m, "receive", lateReason)
	})
}

// checkLateReceipt authorizes a new entry in the receipt log. It returns the reason to store with the entry, which is
// empty unless the entry is late.
func checkLateReceipt(caller model.Caller, m *lockedMotion, reason string) (string, error) {
	reason = strings.TrimSpace(reason)
	switch {
	case !m.IsLateForReceipts(m.now):
		return "", nil
	case caller.Role != model.RoleStreet:
		return "", ErrLateReceiptByStreet
	case reason == "":
		return "", fault.InvalidField("body.reason", "原定计票期已过，请说明为什么现在才登记")
	}
	return reason, nil
}

// LoggedReceipt is an entry of the receipt log (收票登记), with the decrypted names of the collectors.
type LoggedReceipt struct {
	model.PaperReceipt
	Names []string
}

const receiptsOfMotion = "SELECT * FROM paper_receipts WHERE motion_id = ? ORDER BY received_at, id"

// ListLoggedReceipts returns a motion's receipt log (收票登记), which records how its paper ballots came in.
func (s *Service) ListLoggedReceipts(ctx context.Context, motionID string) ([]LoggedReceipt, error) {
	var rows []model.PaperReceipt
	if err := s.DB.Read(ctx).Raw(receiptsOfMotion, motionID).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("read the papers of motion %s: %w", motionID, err)
	}
	out := make([]LoggedReceipt, 0, len(rows))
	for _, r := range rows {
		names, err := s.DecryptNames(receiptCollectors, r.Collectors)
		if err != nil {
			return nil, err
		}
		out = append(out, LoggedReceipt{PaperReceipt: r, Names: names})
	}
	return out, nil
}

const longestName = 50

// EncryptNames validates and encrypts a list of names, such as witnesses or collectors. Names must be distinct and not
// empty.
func (s *Service) EncryptNames(field vault.Field, names []string, location string) (string, error) {
	names, err := registry.ReadListedNames(names, location)
	if err != nil {
		return "", err
	}
	var trimmed []string
	for i, name := range names {
		name = strings.TrimSpace(name)
		if name == "" || len([]rune(name)) > longestName || slices.Contains(trimmed, name) {
			return "", fault.InvalidField(fmt.Sprintf("%s[%d]", location, i), "姓名不能为空、重复或超过50个字")
		}
		trimmed = append(trimmed, name)
	}
	text, err := json.Marshal(trimmed)
	if err != nil {
		return "", fmt.Errorf("write %s: %w", field, err)
	}
	return s.Vault.Encrypt(field, string(text)), nil
}

// DecryptNames decrypts a list of names that EncryptNames encrypted.
func (s *Service) DecryptNames(field vault.Field, sealed string) ([]string, error) {
	text, err := s.Vault.Decrypt(field, sealed)
	if err != nil {
		return nil, fmt.Errorf("read %s: %w", field, err)
	}
	var names []string
	if err := json.Unmarshal([]byte(text), &names); err != nil {
		return nil, fmt.Errorf("read %s: %w", field, err)
	}
	return names, nil
}

const (
	receiptOfMotion = "SELECT * FROM paper_receipts WHERE motion_id = ? AND id = ?"

	// ofReceipt selects the paper ballots that are linked to one entry of the log of received papers (收票登记). An entry
	// states how many papers came in, which limits the links made after the close. A retracted paper is ignored. A
	// paper that was replaced by a later ballot is still selected.
	ofReceipt = ` FROM ballots b WHERE b.motion_id = ?
AND ? IN (b.receipt_id, b.early_receipt_id) AND NOT EXISTS (
SELECT 1 FROM ballots r WHERE r.motion_id = b.motion_id AND r.voter_id = b.voter_id AND r.confirms = b.version
AND r.word IN ('retract', 'strike') AND r.standing IN ('counted', 'unconfirmed'))`
	votersOfReceipt = "SELECT DISTINCT b.voter_id" + ofReceipt
	sheetsOfReceipt = "SELECT DISTINCT b.voter_id, b.sheet_number" + ofReceipt
)

// attachToReceipt links a paper ballot to an entry in the log of received papers (收票登记), and copies the entry's time of
// receipt.
//
// After voting has closed, it links the ballot only if the entry shows that it arrived in time and the entry is not
// used up. An entry for five papers is used up once five other sheets are linked to it, before or after the
// close. A ballot that is entered after the close and not linked is marked Unlogged and does not count yet.
func (s *Service) attachToReceipt(tx *gorm.DB, m *lockedMotion, b *model.Ballot, receiptID string) error {
	late := !m.now.Before(m.ClosesAt)
	b.Unlogged = late
	if receiptID == "" {
		return nil
	}
	if err := s.DB.LockRows(tx, "paper_receipts", "motion_id = ? AND id = ?", m.ID, receiptID); err != nil {
		return err
	}
	var lines []model.PaperReceipt
	if err := tx.Raw(receiptOfMotion, m.ID, receiptID).Scan(&lines).Error; err != nil {
		return fmt.Errorf("find a line of the receipt log of motion %s: %w", m.ID, err)
	}
	if len(lines) == 0 || lines[0].OfAnswers {
		return nil
	}
	line, err := s.receiptLine(&lines[0])
	if err != nil {
		return err
	}
	if late {
		var sheets []motion.VoterSheet
		if err := tx.Raw(sheetsOfReceipt, m.ID, receiptID).Scan(&sheets).Error; err != nil {
			return fmt.Errorf("count the papers on a line of the receipt log of motion %s: %w", m.ID, err)
		}
		others := slices.DeleteFunc(sheets, func(sheet motion.VoterSheet) bool { return sheet == sheetOf(b) })
		if !line.Rule().ProvesTimely(m.ClosesAt, len(others)) {
			return nil
		}
		b.Unlogged, b.ReceiptID = false, line.ID
	} else {
		b.EarlyReceiptID = line.ID
	}
	b.ReceivedAt = &line.ReceivedAt
	return nil
}

// receiptLine converts a receipt log entry to its form in the signed evidence.
func (s *Service) receiptLine(r *model.PaperReceipt) (evidence.ReceiptLine, error) {
	names, err := s.DecryptNames(receiptCollectors, r.Collectors)
	return evidence.ReceiptLine{
		ID: r.ID, ReceivedAt: r.ReceivedAt, NotedAt: r.At, Sheets: r.Sheets, Collectors: len(names),
		Struck: r.StruckAt != nil,
	}, err
}

// ReceiptLog returns all entries of a motion's receipt log (收票登记), in their form in the signed evidence.
func (s *Service) ReceiptLog(tx *gorm.DB, motionID string) ([]evidence.ReceiptLine, error) {
	var rows []model.PaperReceipt
	if err := tx.Raw(receiptsOfMotion, motionID).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("read the receipt log of motion %s: %w", motionID, err)
	}
	log := make([]evidence.ReceiptLine, 0, len(rows))
	for i := range rows {
		line, err := s.receiptLine(&rows[i])
		if err != nil {
			return nil, err
		}
		log = append(log, line)
	}
	return log, nil
}

// detachFromReceipt runs when an entry in the log of received papers (收票登记) is struck out. Paper ballots that were
// typed in after the close had that entry as their proof of arriving in time. It stops them from counting until staff
// link them to another entry. The caller must hold the motion's exclusive lock.
func (s *Service) detachFromReceipt(tx *gorm.DB, caller model.Caller, m *model.Motion, line *model.PaperReceipt) error {
	var voters []string
	if err := tx.Raw(votersOfReceipt, m.ID, line.ID).Scan(&voters).Error; err != nil {
		return fmt.Errorf("find the papers on a line of the receipt log of motion %s: %w", m.ID, err)
	}
	for _, voterID := range voters {
		row, err := roll.FindVoter(tx, m.ID, voterID)
		if errors.Is(err, fault.ErrNotFound) {
			continue // The voter was removed from the roll.
		}
		if err != nil {
			return err
		}
		versions, err := readBallots(tx, m.ID, voterID)
		if err != nil {
			return err
		}
		for i := range versions {
			if versions[i].ReceiptID != line.ID {
				continue
			}
			b := newDecisionOn(&versions[i], row, s.Now())
			b.Word, b.StaffID, b.Proof, b.Reason = vote.Strike, caller.ID, versions[i].Proof, line.StruckReason
			if err := s.appendVersion(tx, versions, &b, row); err != nil {
				return err
			}
			versions = append(versions, b)
		}
		if err := s.retractRevived(tx, caller.ID, row); err != nil {
			return err
		}
	}
	return nil
}
