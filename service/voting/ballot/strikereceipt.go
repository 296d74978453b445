package ballot

import (
	"context"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/voting/motion"
)

// ErrReceiptStruck is returned when a receipt log entry has already been struck out (作废).
var ErrReceiptStruck = fault.New(fault.Conflict, "receipt_struck", "这条收票登记已经作废")

// StrikeReceipt strikes out (作废) a wrong entry of the receipt log (收票登记), with a reason. The entry no longer counts in
// the totals, but stays on record and is printed; staff log the correct data as a new entry. Paper ballots that were
// entered after the close and linked to it stop counting until they are linked to another entry. The
// write-offs (核销) are withdrawn, because they rest on the numbers in the log.
//
// If an owners' vote would then no longer wait for some untyped papers, the first request only stores a proposal. A
// colleague's request confirms it, and needs no reason.
func (s *Service) StrikeReceipt(ctx context.Context, caller model.Caller, motionID, id,
	reason string) (*LoggedReceipt, error) {
	reason = strings.TrimSpace(reason)
	return s.changeReceipt(ctx, motionID, id, func(tx *gorm.DB, m *model.Motion, line *model.PaperReceipt) error {
		if line.StrikeProposedBy != "" && !caller.IsAccount(line.StrikeProposedBy) {
			return s.strikeLine(ctx, tx, caller, m, line, line.ProposedReason)
		}
		if reason == "" {
			return fault.InvalidField("body.reason", "请填写理由")
		}
		needsColleague, err := hidesUntypedPapers(tx, m, line.ID)
		if err != nil {
			return err
		}
		if !needsColleague {
			line.StrikeProposedBy = ""
			return s.strikeLine(ctx, tx, caller, m, line, reason)
		}
		line.StrikeProposedBy = caller.ID
		line.ProposedReason = reason
		if err := store.Update(tx, "propose to strike papers of motion "+m.ID, line.ID, line); err != nil {
			return err
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.EnterPaper, m, "propose_strike_receipt", reason)
	})
}

// KeepReceipt withdraws or declines the proposal to strike an entry of the receipt log. Repeating it changes nothing.
func (s *Service) KeepReceipt(ctx context.Context, caller model.Caller, motionID, id string) (*LoggedReceipt, error) {
	return s.changeReceipt(ctx, motionID, id, func(tx *gorm.DB, m *model.Motion, line *model.PaperReceipt) error {
		if line.StrikeProposedBy == "" {
			return nil
		}
		line.StrikeProposedBy = ""
		line.ProposedReason = ""
		if err := store.Update(tx, "keep papers of motion "+m.ID, line.ID, line); err != nil {
			return err
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.EnterPaper, m, "keep_receipt", "")
	})
}

// hidesUntypedPapers reports whether striking a line would end an owners' vote's wait for some papers.
func hidesUntypedPapers(tx *gorm.DB, m *model.Motion, lineID string) (bool, error) {
	if !m.IsOwnersVote() {
		return false, nil
	}
	counts, err := motion.CountPapers(tx, m)
	if err != nil {
		return false, err
	}
	return counts[m.ID].AwaitsPapersOf(lineID), nil
}

func (s *Service) strikeLine(ctx context.Context, tx *gorm.DB, caller model.Caller, m *model.Motion,
	line *model.PaperReceipt, reason string) error {
	line.StruckAt = new(s.Now())
	line.StruckBy = caller.ID
	line.StruckReason = reason
	line.ProposedReason = ""
	if err := store.Update(tx, "strike papers of motion "+m.ID, line.ID, line); err != nil {
		return err
	}
	if err := s.detachFromReceipt(tx, caller, m, line); err != nil {
		return err
	}
	m.WriteOffs = nil
	if err := motion.Save(tx, m); err != nil {
		return err
	}
	return s.Audit.RecordOn(ctx, tx, caller, model.EnterPaper, m, "strike_receipt", reason)
}

// changeReceipt locks a motion that still takes papers, and runs change on a valid line of its receipt log.
func (s *Service) changeReceipt(ctx context.Context, motionID, id string,
	change func(*gorm.DB, *model.Motion, *model.PaperReceipt) error) (*LoggedReceipt, error) {
	var line LoggedReceipt
	err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		m, err := s.LockMotion(tx, motionID)
		if err != nil {
			return err
		}
		if err := takesPaper(m, s.Now()); err != nil {
			return err
		}
		stored, err := store.One[model.PaperReceipt](tx, "receipt "+id, receiptOfMotion, motionID, id)
		switch {
		case err != nil:
			return err
		case stored.StruckAt != nil:
			return ErrReceiptStruck
		case stored.OfAnswers:
			return ErrReceiptOfAnswers
		}
		if err := change(tx, m, stored); err != nil {
			return err
		}
		line.PaperReceipt = *stored
		line.Names, err = s.DecryptNames(receiptCollectors, line.Collectors)
		return err
	})
	if err == nil {
		s.Tallies.Drop(motionID)
	}
	return &line, err
}
