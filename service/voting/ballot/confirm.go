package ballot

import (
	"context"
	"errors"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/opinion"
	"gongdi/model/rule/vote"
	"gongdi/service/support/identity"
	"gongdi/service/voting/authority"
	"gongdi/service/voting/motion"
	"gongdi/service/voting/roll"
)

// What is refused of a check.
var (
	ErrNothingWaiting = fault.New(fault.Conflict, "nothing_to_confirm", "没有等待确认的录入")
	ErrOwnEntry       = fault.New(fault.Forbidden, "own_entry", "不能复核自己录入的票")
)

// ConfirmPaper is the second person's word on an entry that waits for it (复核): of
// another member of staff, or of a scrutineer of the motion. A paper typed after
// the close still waits for its line of the receipt log.
func (s *Service) ConfirmPaper(ctx context.Context, caller model.Caller, motionID,
	voterID string) (vote.Standing, error) {
	return motion.ChangeVotes(ctx, s.Base, motionID, func(tx *gorm.DB) (vote.Standing, error) {
		return s.confirmPaper(ctx, tx, caller, motionID, voterID)
	})
}

// BatchResult is what became of one entry of a batch: how it stands, or why it
// could not be confirmed.
type BatchResult struct {
	VoterID  string
	Standing vote.Standing
	Refused  *fault.Error
}

// ConfirmAll confirms entries in a batch; each is judged by itself, in the
// order given.
func (s *Service) ConfirmAll(ctx context.Context, caller model.Caller, motionID string,
	voterIDs []string) ([]BatchResult, error) {
	return motion.ChangeVotes(ctx, s.Base, motionID, func(tx *gorm.DB) ([]BatchResult, error) {
		out := make([]BatchResult, len(voterIDs))
		for _, i := range inOrder(voterIDs) { // as every batch does, so that two do not wait for each other
			standing, err := s.confirmPaper(ctx, tx, caller, motionID, voterIDs[i])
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
	slices.SortStableFunc(order, func(a, b int) int {
		switch {
		case ids[a] < ids[b]:
			return -1
		case ids[a] > ids[b]:
			return 1
		}
		return 0
	})
	return order
}

func (s *Service) confirmPaper(ctx context.Context, tx *gorm.DB, caller model.Caller, motionID,
	voterID string) (vote.Standing, error) {
	w, row, err := s.holdForPaper(tx, motionID, voterID)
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
	waiting := &versions[row.Unconfirmed-1]
	if row.InvalidReason == model.InvalidDisputed && waiting.Word != vote.Settle {
		return "", ErrBallotDisputed
	}
	if err := mayCheck(tx, caller, waiting, w.now); err != nil {
		return "", err
	}
	if unlogged := ledger.Unlogged(); unlogged.Version == waiting.Version && !unlogged.Double {
		return vote.Unconfirmed, nil // only its line of the receipt log is missing
	}
	b, told := newDecisionOn(waiting, row, w.now), row.OpenConflict == waiting.Version
	b.Proof = waiting.Proof
	signBy(&b, caller)
	if err := s.appendVersion(tx, versions, &b, row); err != nil {
		return "", err
	}
	if !told {
		if err := notifyOfCheck(tx, &w.Motion, &b); err != nil {
			return "", err
		}
	}
	return b.Standing, s.Audit.RecordOn(ctx, tx, caller, model.CheckPaper, &w.Motion, "confirm", "")
}

// mayCheck refuses whoever entered the paper, by whatever account, and a
// scrutineer whose own home it is.
func mayCheck(tx *gorm.DB, caller model.Caller, waiting *model.Ballot, now time.Time) error {
	err := identity.OtherThan(tx, caller, waiting.StaffID, ErrOwnEntry)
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

// WaitingPaper is an entry that waits for its second check, as whoever checks
// it sees it.
type WaitingPaper struct {
	model.Ballot
	Building, Unit string
	OwnersMasked   string
	Properties     []model.RollProperty
	Scans          []string
	Answers        opinion.Answers // to the questionnaire
	LacksCheck     bool
	LacksReceipt   bool // typed after the close, it waits for its line of the receipt log
}

// ToCheck lists the entries of a motion that wait for their second check or their line of the
// receipt log, in walking order.
func (s *Service) ToCheck(ctx context.Context, motionID string, offset, limit int) ([]WaitingPaper, int64, error) {
	return s.listWaiting(ctx, motionID, "unconfirmed > 0", offset, limit)
}

// ListUnchecked is ToCheck without the entries that lack only their line of the receipt log.
func (s *Service) ListUnchecked(ctx context.Context, motionID string, offset, limit int) ([]WaitingPaper, int64,
	error) {
	return s.listWaiting(ctx, motionID, motion.AwaitsCheck, offset, limit)
}

func (s *Service) listWaiting(ctx context.Context, motionID, condition string, offset, limit int) ([]WaitingPaper,
	int64, error) {
	db := s.DB.Read(ctx)
	voters, total, err := store.Page[model.RollVoter](db, store.List{
		Of: "the papers to check of motion " + motionID, Columns: "*",
		From: "FROM roll_voters v WHERE motion_id = ? AND " + condition, Order: "position",
		Args: []any{motionID},
	}, offset, limit)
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
		b := &versions[v.Unconfirmed-1]
		scans, err := scanIDs(db, b)
		if err != nil {
			return nil, 0, err
		}
		answers, err := s.Surveys.AnswersOnForm(db, b.FormID)
		if err != nil {
			return nil, 0, err
		}
		out = append(out, WaitingPaper{
			Ballot: *b, Scans: scans, LacksReceipt: ledger.Unlogged().Version == v.Unconfirmed, Building: v.Building,
			Unit: v.Unit, OwnersMasked: v.OwnersMasked, Properties: properties[v.ID], Answers: answers,
			LacksCheck: waitsOf(b, ledger).CheckMissing,
		})
	}
	return out, total, nil
}
