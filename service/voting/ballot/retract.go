package ballot

import (
	"context"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/support/identity"
	"gongdi/service/surveys"
	"gongdi/service/voting/motion"
)

// ErrNothingToRetract is returned when a voter has no paper ballot that can be retracted.
var ErrNothingToRetract = fault.New(fault.Conflict, "nothing_to_retract", "没有可以撤回的录入")

// RetractPaper retracts, with a reason, a paper ballot that was entered for the wrong voter (录错撤回). The ballot that it
// replaced counts again, unless that one was ruled invalid. It retracts the newest version of the given sheet, which
// counts from 1, or is 0 for the last. If the motion requires a second check, the clerk who entered the paper may not
// retract it.
//
// Its errors include ErrNothingToRetract, ErrOwnEntry, ErrBallotDisputed, ErrBallotSettled, and ErrNotOpen after
// counting has ended.
func (s *Service) RetractPaper(ctx context.Context, caller model.Caller, motionID, voterID string, sheet int,
	reason string) (*model.RollVoter, error) {
	return motion.ChangeVotes(ctx, s.Base, motionID, func(tx *gorm.DB) (*model.RollVoter, error) {
		w, row, err := s.lockForPaper(tx, motionID, voterID)
		if err != nil {
			return nil, err
		}
		versions, ledger, err := ledgerOf(tx, row)
		if err != nil {
			return nil, err
		}
		version, err := retractableVersion(ledger, findSheet(listSheets(versions), sheet))
		if err != nil {
			return nil, err
		}
		paper := &versions[version-1]
		if err := w.authorizeRetraction(caller, paper); err != nil {
			return nil, err
		}
		if err := s.retractEntries(tx, caller, w, row, versions, paper, reason); err != nil {
			return nil, err
		}
		if hasPhoneBallot(versions) {
			if err := s.recordRetractionOverPhone(ctx, tx, caller, &w.Motion, row, paper); err != nil {
				return nil, err
			}
		}
		return row, s.Audit.RecordOn(ctx, tx, caller, model.CheckPaper, &w.Motion, "retract", reason)
	})
}

func (m *lockedMotion) authorizeRetraction(caller model.Caller, paper *model.Ballot) error {
	switch {
	case paper.Proof == model.ProofAccepted:
		return identity.CheckDifferentPerson(caller, paper.StaffID, surveys.ErrOwnAcceptance)
	case m.PaperCheck == model.PaperDouble:
		return identity.CheckDifferentPerson(caller, paper.StaffID, ErrOwnEntry)
	}
	return nil
}

// retractEntries retracts a paper ballot that was entered by mistake (录错撤回), and notifies the owners. The same paper
// may have been entered more than once, before it was listed in the receipt log (收票登记). Those earlier entries are
// retracted too.
func (s *Service) retractEntries(tx *gorm.DB, caller model.Caller, m *lockedMotion, row *model.RollVoter,
	versions []model.Ballot, paper *model.Ballot, reason string) (err error) {
	var b model.Ballot
	for entry, same := paper, true; same; {
		b = newRetraction(entry, row, caller.ID, reason, m.now)
		if err := s.appendVersion(tx, versions, &b, row); err != nil {
			return err
		}
		versions = append(versions, b)
		ledger := replayVersions(versions)
		unlogged := ledger.Sheet(paper.SheetNumber).Unlogged
		if !ledger.Retractable(unlogged.Version) {
			break
		}
		entry = &versions[unlogged.Version-1]
		if same, err = s.samePaper(entry, paper); err != nil {
			return err
		}
	}
	if err := s.retractRevived(tx, caller.ID, row); err != nil {
		return err
	}
	text := "社区录错了一张票，已经撤回，请看您家的票还在不在\n您自己投过的照算。"
	if m.StatusAt(m.now) == model.StatusOpen {
		text += "没有投的，请在截止以前投。"
	}
	if hasPhoneBallot(versions) {
		text = "社区给您家录过一张纸质票，又撤回了，请看您家的票\n工作人员可能由此知道它和您手机上选的是不是一样。有疑问请告诉街道。"
	}
	return notifyOwners(tx, &b, newNotification(&b, "ballot_retracted", m.Reword(text)))
}

func newRetraction(paper *model.Ballot, row *model.RollVoter, staffID, reason string, now time.Time) model.Ballot {
	b := newDecisionOn(paper, row, now)
	b.Word = vote.Retract
	b.StaffID = staffID
	b.Proof = paper.Proof
	b.Reason = reason
	return b
}

// retractableVersion returns the version number that would be removed by retracting (录错撤回) the sheet of paper, which
// may be nil.
func retractableVersion(ledger vote.Ledger, paper *model.Ballot) (int, error) {
	if err := mayReplace(ledger); err != nil {
		return 0, err
	}
	if paper == nil {
		return 0, ErrNothingToRetract
	}
	sheet := ledger.Sheet(paper.SheetNumber)
	for _, e := range []vote.Entry{sheet.Unlogged, sheet.Waiting, sheet.Taken} {
		if ledger.Retractable(e.Version) {
			return e.Version, nil
		}
	}
	return 0, ErrNothingToRetract
}

// retractedVersions returns the set of version numbers that were retracted.
func retractedVersions(versions []model.Ballot) map[int]bool {
	gone := map[int]bool{}
	for i := range versions {
		if b := &versions[i]; b.Word == vote.Retract && b.Standing == vote.Counted {
			gone[b.Confirms] = true
		}
	}
	return gone
}
