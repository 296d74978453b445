package ballot

import (
	"context"
	"errors"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/voting/motion"
)

// Errors for attaching paper ballots to a receipt log entry (收票登记).
var (
	ErrNothingToAttach    = fault.New(fault.Conflict, "nothing_to_attach", "该户没有等待对应收票登记的录入")
	ErrReceiptFull        = fault.New(fault.Conflict, "receipt_full", "这条收票登记的张数已经用完，请重新清点")
	ErrReceiptUnwitnessed = fault.New(fault.Conflict, "receipt_unwitnessed", "截止后补记的收票登记须有两名经手人，请作废后重新登记")
)

// AttachPapers links paper ballots to an entry in the log of received ballots (收票登记). A paper that was typed in after
// voting closed counts only with such an entry. Linking does not change who entered the paper, its scans or its second
// check.
//
// The whole call fails if the entry does not prove that the papers arrived in time, for example because it was struck
// out. It also fails if the entry lists too few papers, because linking only some would let the order of voterIDs
// decide which ballots count. A refusal that concerns only one paper is reported in that paper's result. A voter
// is named once for each sheet.
func (s *Service) AttachPapers(ctx context.Context, caller model.Caller, motionID, receiptID string,
	voterIDs []string) ([]BatchResult, error) {
	return motion.ChangeVotes(ctx, s.Base, motionID, func(tx *gorm.DB) ([]BatchResult, error) {
		m, err := s.LockMotion(tx, motionID)
		if err != nil {
			return nil, err
		}
		if err := s.checkReceipt(tx, m, receiptID); err != nil {
			return nil, err
		}
		out := make([]BatchResult, len(voterIDs))
		for i, voterID := range voterIDs {
			out[i].VoterID = voterID
			out[i].Standing, err = s.attachPaper(ctx, tx, caller, motionID, receiptID, voterID)
			if err != nil && (errors.Is(err, ErrReceiptFull) || !errors.As(err, &out[i].Refused)) {
				return nil, err
			}
		}
		return out, nil
	})
}

func (s *Service) checkReceipt(tx *gorm.DB, m *model.Motion, receiptID string) error {
	log, err := s.ReceiptLog(tx, m.ID)
	if err != nil {
		return err
	}
	for _, line := range log {
		switch {
		case line.ID != receiptID:
		case line.Struck:
			return ErrReceiptStruck
		case !line.Rule().ProvesTimely(m.ClosesAt, 0):
			return ErrReceiptUnwitnessed
		default:
			return takesPaper(m, s.Now())
		}
	}
	return fault.ErrNotFound
}

func (s *Service) attachPaper(ctx context.Context, tx *gorm.DB, caller model.Caller, motionID, receiptID,
	voterID string) (vote.Standing, error) {
	m, row, err := s.lockForPaper(tx, motionID, voterID)
	if err != nil {
		return "", err
	}
	versions, ledger, err := ledgerOf(tx, row)
	if err != nil {
		return "", err
	}
	unlogged := ledger.Unlogged()
	if unlogged.Version == 0 {
		return "", ErrNothingToAttach
	}
	if err := mayReplace(ledger); err != nil {
		return "", err
	}
	last := &versions[unlogged.Version-1]
	if last.InvalidReason == model.InvalidLate {
		return "", ErrPaperLate
	}
	b := *last
	b.ID, b.Version, b.CastAt, b.Area, b.ReceiptID, b.Comment = store.NewID(), row.Version+1, m.now, row.Area, "", ""
	if err := s.attachToReceipt(tx, m, &b, receiptID); err != nil {
		return "", err
	}
	if b.Unlogged {
		return "", ErrReceiptFull
	}
	if err := continueEntry(tx, &b, last, unlogged); err != nil {
		return "", err
	}
	if err := s.appendVersion(tx, versions, &b, row); err != nil {
		return "", err
	}
	if err := notifyOfCheck(tx, &m.Motion, row, &b); err != nil {
		return "", err
	}
	return b.Standing, s.Audit.RecordOn(ctx, tx, caller, model.CheckPaper, &m.Motion, "attach_receipt", "")
}

// CountFreeSheets returns how many more paper ballots the receipt log entry r (收票登记) can cover. A ballot entered after
// voting closes needs such an entry as proof that it arrived in time.
func (s *Service) CountFreeSheets(ctx context.Context, m *model.Motion, r *model.PaperReceipt) (int, error) {
	line, err := s.receiptLine(r)
	if err != nil || r.OfAnswers || !line.Rule().ProvesTimely(m.ClosesAt, 0) {
		return 0, err
	}
	var sheets []motion.VoterSheet
	if err := s.DB.Read(ctx).Raw(sheetsOfReceipt, m.ID, r.ID).Scan(&sheets).Error; err != nil {
		return 0, fmt.Errorf("count the papers of receipt %s: %w", r.ID, err)
	}
	return max(0, r.Sheets-len(sheets)), nil
}
