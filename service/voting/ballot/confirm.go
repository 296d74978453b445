package ballot

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/opinion"
	"gongdi/model/rule/vote"
	"gongdi/service/support/identity"
	"gongdi/service/voting/authority"
	"gongdi/service/voting/motion"
	"gongdi/service/voting/roll"
)

// Errors for the second check of a paper ballot (复核).
var (
	ErrNothingWaiting = fault.New(fault.Conflict, "nothing_to_confirm", "没有等待确认的录入")
	ErrOwnEntry       = fault.New(fault.Forbidden, "own_entry", "不能复核自己录入的票")
)

// ConfirmPaper records the second check (复核) of an entered paper ballot, made by another staff member or by a
// scrutineer (监票人) of the motion. A ballot entered after voting closed counts only once the log of received paper
// ballots (收票登记) also covers it. sheet is the one that the checker has seen, from 1, or 0 for whichever waits.
func (s *Service) ConfirmPaper(ctx context.Context, caller model.Caller, motionID, voterID string,
	sheet int) (vote.Standing, error) {
	return motion.ChangeVotes(ctx, s.Base, motionID, func(tx *gorm.DB) (vote.Standing, error) {
		return s.confirmPaper(ctx, tx, caller, motionID, voterID, sheet)
	})
}

// BatchResult is the result for one voter in a batch operation: the paper ballot's new status, or the error that
// rejected it.
type BatchResult struct {
	VoterID  string
	Standing vote.Standing
	Refused  *fault.Error
}

// ConfirmAll records the second check of several paper ballots. Each succeeds or fails on its own; the results are in
// the order of voterIDs. sheet is as in ConfirmPaper.
func (s *Service) ConfirmAll(ctx context.Context, caller model.Caller, motionID string,
	voterIDs []string, sheet int) ([]BatchResult, error) {
	return motion.ChangeVotes(ctx, s.Base, motionID, func(tx *gorm.DB) ([]BatchResult, error) {
		out := make([]BatchResult, len(voterIDs))
		for _, i := range inOrder(voterIDs) { // Lock the voters in id order, so that two such batches cannot deadlock.
			standing, err := s.confirmPaper(ctx, tx, caller, motionID, voterIDs[i], sheet)
			out[i] = BatchResult{VoterID: voterIDs[i], Standing: standing}
			if err != nil && !errors.As(err, &out[i].Refused) {
				return nil, err
			}
		}
		return out, nil
	})
}

func inOrder(ids []string) []int {
	order := make([]int, len(ids))
	for i := range ids {
		order[i] = i
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(ids[a], ids[b]) })
	return order
}

func (s *Service) confirmPaper(ctx context.Context, tx *gorm.DB, caller model.Caller, motionID,
	voterID string, sheet int) (vote.Standing, error) {
	w, row, err := s.lockForPaper(tx, motionID, voterID)
	if err != nil {
		return "", err
	}
	if row.Unconfirmed == 0 {
		return "", ErrNothingWaiting
	}
	versions, ledger, err := ledgerOf(tx, row)
	if err != nil {
		return "", err
	}
	pending := listPendingVersions(versions, ledger, row)
	at := slices.IndexFunc(pending, func(b *model.Ballot) bool { return sheet == 0 || b.Sheet() == sheet })
	if at < 0 { // A colleague has checked that sheet meanwhile.
		return "", ErrNothingWaiting
	}
	waiting := pending[at]
	if row.InvalidReason == model.InvalidDisputed && waiting.Word != vote.Settle {
		return "", ErrBallotDisputed
	}
	if err := mayCheck(tx, caller, waiting, w.now); err != nil {
		return "", err
	}
	if unlogged := ledger.Sheet(waiting.SheetNumber).Unlogged; unlogged.Version == waiting.Version && !unlogged.Double {
		return vote.Unconfirmed, nil // Only the receipt log entry is missing.
	}
	b, told := newDecisionOn(waiting, row, w.now), row.OpenConflict == waiting.Version
	b.Proof = waiting.Proof
	signBy(&b, caller)
	if err := s.appendVersion(tx, versions, &b, row); err != nil {
		return "", err
	}
	if !told {
		if err := notifyOfCheck(tx, &w.Motion, row, &b); err != nil {
			return "", err
		}
	}
	return b.Standing, s.Audit.RecordOn(ctx, tx, caller, model.CheckPaper, &w.Motion, "confirm", "")
}

// listPendingVersions returns a voter's pending version, which she must have, and then those of her other sheets.
func listPendingVersions(versions []model.Ballot, ledger vote.Ledger, row *model.RollVoter) []*model.Ballot {
	first := &versions[row.Unconfirmed-1]
	pending := []*model.Ballot{first}
	for _, e := range ledger.ListPending() {
		if e.Sheet != first.SheetNumber {
			pending = append(pending, &versions[e.Version-1])
		}
	}
	return pending
}

// ListPendingSheets returns the versions of a voter's sheets that await their second check or their receipt log entry.
func ListPendingSheets(db *gorm.DB, motionID, voterID string) ([]model.Ballot, error) {
	versions, err := readBallots(db, motionID, voterID)
	pending := replayVersions(versions).ListPending()
	return slicex.Map(pending, func(e vote.Entry) model.Ballot { return versions[e.Version-1] }), err
}

// mayCheck returns ErrOwnEntry if the caller may not make the second check (复核) of a paper ballot. That is so if the
// caller entered the ballot, or is a resident scrutineer (监票人) and one of the voter's owners.
func mayCheck(tx *gorm.DB, caller model.Caller, waiting *model.Ballot, now time.Time) error {
	err := identity.CheckDifferentPerson(caller, waiting.StaffID, ErrOwnEntry)
	if err != nil || caller.Kind == model.StaffSession {
		return err
	}
	owners, err := authority.OwnersBound(tx, waiting.MotionID, waiting.VoterID, now)
	if err != nil {
		return err
	}
	if slices.Contains(owners, caller.ID) {
		return ErrOwnEntry
	}
	return nil
}

// WaitingPaper is an entered paper ballot that is still pending, as shown to the checker. It usually awaits its second
// check (复核) or its receipt log entry.
type WaitingPaper struct {
	model.Ballot
	Building, Unit string
	Properties     []model.RollProperty
	Scans          []string
	Answers        opinion.Answers // The answers to the motion's questionnaire.
	Sheets         int             // How many sheets the voter has.
	LacksCheck     bool
	LacksReceipt   bool // The paper was entered after the close and still needs a receipt log entry (收票登记).
}

// PendingFilter narrows the list of pending paper ballots.
type PendingFilter struct {
	Unchecked bool   `query:"unchecked" doc:"leaves out the papers that lack only their entry in the receipt log (收票登记)"`
	VoterID   string `query:"voter_id" maxLength:"64" doc:"returns only this voter's papers, one for each sheet"`
}

// ListPendingPapers returns a page of a motion's pending paper ballots, in door-to-door order. They await their second
// check (复核) or their receipt log entry, or were marked as handed in late.
func (s *Service) ListPendingPapers(ctx context.Context, caller model.Caller, motionID string, f PendingFilter,
	offset, limit int) ([]WaitingPaper, int64, error) {
	list := store.List{Of: "the papers to check of motion " + motionID, Columns: "*",
		From: "FROM roll_voters v WHERE motion_id = ? AND unconfirmed > 0", Order: "position", Args: []any{motionID}}
	if f.Unchecked {
		list.From += " AND " + motion.AwaitsCheck
	}
	if f.VoterID != "" {
		list.From += " AND v.id = ?"
		list.Args = append(list.Args, f.VoterID)
	}
	db := s.DB.Read(ctx)
	voters, total, err := store.Page[model.RollVoter](db, list, offset, limit)
	if err != nil {
		return nil, 0, err
	}
	properties, err := roll.HomesByVoter(s.DB.Read(ctx), voters)
	if err != nil {
		return nil, 0, err
	}
	out := make([]WaitingPaper, 0, len(voters))
	for _, v := range voters {
		versions, ledger, err := ledgerOf(db, &v)
		if err != nil {
			return nil, 0, err
		}
		pending := listPendingVersions(versions, ledger, &v)
		if f.VoterID == "" {
			pending = pending[:1]
		}
		for i, b := range pending {
			paper, err := s.describeWaiting(db, caller, b, ledger)
			if err != nil {
				return nil, 0, err
			}
			paper.Building = v.Building
			paper.Unit = v.Unit
			paper.Properties = properties[v.ID]
			paper.Sheets = len(listSheets(versions))
			if i == 0 || paper.LacksCheck || !f.Unchecked {
				out = append(out, paper)
			}
		}
	}
	return out, max(total, int64(len(out))), nil
}

func (s *Service) describeWaiting(db *gorm.DB, caller model.Caller, b *model.Ballot,
	ledger vote.Ledger) (paper WaitingPaper, err error) {
	paper.Ballot = *b
	paper.LacksReceipt = ledger.Sheet(b.SheetNumber).Unlogged.Version == b.Version
	paper.LacksCheck = waitsOf(b, ledger).CheckMissing
	if paper.Scans, err = scanIDs(db, b); err != nil {
		return paper, err
	}
	paper.Answers, err = s.Surveys.AnswersOnForm(db, caller, b.FormID)
	return paper, err
}
