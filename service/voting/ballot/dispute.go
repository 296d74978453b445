package ballot

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
	"gongdi/service/support/messages"
	"gongdi/service/voting/authority"
	"gongdi/service/voting/motion"
	"gongdi/service/voting/roll"
)

// Errors for disputes between co-owners (共有人异议), and for insufficient identity proof.
var (
	ErrBallotDisputed   = fault.New(fault.Conflict, "ballot_disputed", "共有人对这张票有异议，解决之前不能更改")
	ErrBallotSettled    = fault.New(fault.Conflict, "ballot_settled", "共有人已就这张票达成一致，不能再由一人更改或提出异议")
	ErrNothingToDispute = fault.New(fault.Conflict, "nothing_to_dispute", "目前没有可以提出异议的票")
	ErrOwnBallot        = fault.New(fault.Conflict, "own_ballot", "这是您自己提交的，可以直接重新提交")
	ErrDisputeEnded     = fault.New(fault.Conflict, "dispute_ended", "这项异议已经撤回或解决")
	ErrSharesTooFew     = fault.New(fault.Invalid, "shares_too_few", "同意的共有人所占份额不足三分之二")
	ErrSellerOnPaper    = fault.New(fault.Conflict, "proof_too_weak", "这次仍由您投，请填纸票")
	ErrProofTooWeak     = fault.New(fault.Conflict, "proof_too_weak", "本次表决要求更高的身份核实，请持证件到社区当面核实后再提交，或在纸上填写")
)

const (
	disputeReason vault.Field = "dispute.reason"
	disputeWords  vault.Field = "dispute.words"
)

// Dispute records a co-owner's objection to the home's counted ballot (共有人异议). While the dispute is open, the ballot is
// treated as invalid.
func (s *Service) Dispute(ctx context.Context, caller model.Caller, e authority.Entitlement, motionID, voterID,
	reason string) (*model.Dispute, error) {
	if e.Relation != model.RelationOwner {
		return nil, authority.ErrNotYourBallot
	}
	return motion.ChangeVotes(ctx, s.Base, motionID, func(tx *gorm.DB) (*model.Dispute, error) {
		m, row, err := s.lockVoterIfOpen(tx, motionID, voterID)
		if err != nil {
			return nil, err
		}
		versions, ledger, err := ledgerOf(tx, row)
		if err != nil {
			return nil, err
		}
		if err := mayReplace(ledger); err != nil {
			return nil, err
		}
		switch current := ledger.Current(); {
		case current.Version == 0 || current.Choice == vote.Invalid:
			return nil, ErrNothingToDispute
		case versions[current.Version-1].ResidentID == caller.ID:
			return nil, ErrOwnBallot
		}
		b := model.Ballot{
			MotionID: motionID, VoterID: voterID, Version: row.Version + 1, ID: store.NewID(), Channel: vote.Online,
			Choice: vote.Invalid, InvalidReason: model.InvalidDisputed, CastAt: m.now, ResidentID: caller.ID,
			Relation: e.Relation, Proof: e.Proof, Word: vote.Dispute, Area: row.Area,
		}
		if err := s.appendVersion(tx, versions, &b, row); err != nil {
			return nil, err
		}
		d := &model.Dispute{
			ID: store.NewID(), MotionID: motionID, VoterID: voterID, Version: b.Version, ResidentID: caller.ID,
			Reason: s.Vault.Encrypt(disputeReason, reason), Status: model.DisputeOpen, OpenedAt: m.now,
		}
		if err := tx.Create(d).Error; err != nil {
			return nil, fmt.Errorf("keep a dispute of voter %s: %w", voterID, err)
		}
		return d, notifyOfDispute(tx, d, e.Others, "家里人对投的票有不同意见，请商量好再告诉社区\n定下来以前，这张票先不算。")
	})
}

// WithdrawDispute withdraws the caller's own dispute (共有人异议), so that the disputed ballot counts again.
func (s *Service) WithdrawDispute(ctx context.Context, caller model.Caller, e authority.Entitlement, motionID,
	voterID string) error {
	err := store.Perform(ctx, s.DB, func(tx *gorm.DB) error {
		w, row, err := s.lockForPaper(tx, motionID, voterID)
		if err != nil {
			return err
		}
		versions, ledger, err := ledgerOf(tx, row)
		if err != nil {
			return err
		}
		open := ledger.OpenDispute().Version
		if open == 0 || versions[open-1].ResidentID != caller.ID {
			return ErrDisputeEnded
		}
		b := model.Ballot{
			MotionID: motionID, VoterID: voterID, Version: row.Version + 1, ID: store.NewID(), Channel: vote.Online,
			Choice: vote.Invalid, InvalidReason: model.InvalidDisputed, CastAt: w.now, ResidentID: caller.ID,
			Relation: e.Relation, Proof: e.Proof, Word: vote.Withdraw, Confirms: open, Area: row.Area,
		}
		if err := s.appendVersion(tx, versions, &b, row); err != nil {
			return err
		}
		d, err := endDispute(tx, motionID, voterID, open, model.DisputeWithdrawn,
			func(d *model.Dispute) { d.EndedAt = &w.now })
		if err != nil {
			return err
		}
		return notifyOfDispute(tx, d, e.Others, "家里人不再有不同意见，您不用做什么\n原来投的票照算。")
	})
	if err == nil {
		s.Tallies.Drop(motionID)
	}
	return err
}

// Agreement is the single ballot on which co-owners in dispute have settled, as community staff record it from their
// signed paper.
type Agreement struct {
	MotionID, DisputeID string
	By                  model.Settlement
	Choice              vote.Choice
	Options             []string
	Marks               []vote.Mark // For an assembly, the answer to each question.
	// Shares is set if the co-owners settled their dispute by ownership shares. It is the fraction of the home owned by
	// those who decided, as numerator and denominator.
	Shares   [2]int64
	SignedOn quantity.Date
	Words    string
	Scans    []string
}

// SettleDispute ends a dispute between a home's co-owners about their ballot (共有人异议), and records the outcome as a new
// ballot. The outcome is either agreed by the co-owners, or decided by those who own at least two thirds of the home.
// If the motion requires a second check of paper ballots (复核), the new ballot counts only after that check.
//
// Law: Civil Code art. 301.
func (s *Service) SettleDispute(ctx context.Context, caller model.Caller, a Agreement) (vote.Standing, error) {
	if a.By == model.ByShares && !twoThirds(a.Shares) {
		return "", ErrSharesTooFew.At("body.shares", "须占份额三分之二以上")
	}
	return motion.ChangeVotes(ctx, s.Base, a.MotionID, func(tx *gorm.DB) (vote.Standing, error) {
		return s.settleDispute(ctx, tx, caller, a)
	})
}

func (s *Service) settleDispute(ctx context.Context, tx *gorm.DB, caller model.Caller,
	a Agreement) (vote.Standing, error) {
	d, err := readDispute(tx, a.DisputeID, a.MotionID)
	if err != nil {
		return "", err
	}
	w, row, err := s.lockForPaper(tx, a.MotionID, d.VoterID)
	if err != nil {
		return "", err
	}
	if a.SignedOn > quantity.DateOf(w.now) || a.SignedOn < quantity.DateOf(*w.PublishedAt) {
		return "", fault.InvalidField("body.signed_on", "签署日期应在发布日与今天之间")
	}
	versions, ledger, err := ledgerOf(tx, row)
	if err != nil {
		return "", err
	}
	corrects := ledger.Settled() && ledger.Current().Confirms == d.Version
	if ledger.OpenDispute().Version != d.Version && !corrects {
		return "", ErrDisputeEnded
	}
	b := model.Ballot{
		MotionID: a.MotionID, VoterID: d.VoterID, Version: row.Version + 1, ID: store.NewID(), Channel: vote.Paper,
		Choice: a.Choice, SignedOn: a.SignedOn, CastAt: w.now, StaffID: caller.ID, Relation: model.RelationOwner,
		Proof: model.ProofPaper, Word: vote.Settle, Confirms: d.Version, DoubleCheck: w.PaperCheck == model.PaperDouble,
		Area: row.Area,
	}
	for i := range versions { // Use the household's latest answers, not those of a checker's differing reading.
		b.FormID = cmp.Or(versions[i].FormID, b.FormID)
	}
	if b.Choice, b.Marks, err = w.checkMarks(marking{choice: a.Choice, options: a.Options, marks: a.Marks}); err != nil {
		return "", err
	}
	if err := s.appendVersion(tx, versions, &b, row); err != nil {
		return "", err
	}
	if err := files.Attach(tx, caller, scansOf(b.ID), a.Scans, "body.file_ids"); err != nil {
		return "", err
	}
	return b.Standing, s.closeDispute(ctx, tx, caller, w, d, a)
}

// closeDispute stores how co-owners settled their disagreement over their home's ballot, and notifies them.
func (s *Service) closeDispute(ctx context.Context, tx *gorm.DB, caller model.Caller, m *lockedMotion, d *model.Dispute,
	a Agreement) error {
	d, err := endDispute(tx, a.MotionID, d.VoterID, d.Version, model.DisputeSettled, func(d *model.Dispute) {
		d.SettledBy, d.SharesNum, d.SharesDen = a.By, a.Shares[0], a.Shares[1]
		d.Words, d.EndedAt = s.Vault.Encrypt(disputeWords, strings.TrimSpace(a.Words)), &m.now
	})
	if err != nil {
		return err
	}
	owners, err := authority.OwnersBound(tx, a.MotionID, d.VoterID, m.now)
	if err != nil {
		return err
	}
	if err := notifyOfDispute(tx, d, owners, "家里人对投票的不同意见定下来了，请看一看\n社区按共有人写的意见登记。"); err != nil {
		return err
	}
	return s.Audit.RecordOn(ctx, tx, caller, model.CheckPaper, &m.Motion, "settle_dispute", string(a.By))
}

// twoThirds reports whether the fraction shares[0]/shares[1] is at least 2/3 and at most 1. It is false if the
// denominator is implausibly large.
func twoThirds(shares [2]int64) bool {
	const most = 1 << 40 // No real share needs a larger denominator, and the products cannot overflow.
	n, d := shares[0], shares[1]
	return 0 < n && n <= d && d <= most && 3*n >= 2*d
}

// DisputeView is a co-owners' dispute (共有人异议) as shown to staff: the homes and the reason, but never a ballot's
// choice.
type DisputeView struct {
	model.Dispute
	Reason     string
	Properties []model.RollProperty
}

// DisputesOf lists the disputes between co-owners about their ballots (共有人异议) in a motion, the oldest day
// first. A dispute begins and ends with a ballot version, so the list has days instead of times.
func (s *Service) DisputesOf(ctx context.Context, motionID string) ([]DisputeView, error) {
	db := s.DB.Read(ctx)
	var rows []model.Dispute
	if err := db.Raw("SELECT * FROM disputes WHERE motion_id = ?", motionID).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("list the disputes of motion %s: %w", motionID, err)
	}
	voters := slicex.Map(rows, func(d model.Dispute) model.RollVoter { return model.RollVoter{ID: d.VoterID} })
	properties, err := roll.HomesByVoter(s.DB.Read(ctx), voters)
	if err != nil {
		return nil, err
	}
	out := make([]DisputeView, 0, len(rows))
	for _, d := range rows {
		reason, err := s.Vault.Decrypt(disputeReason, d.Reason)
		if err != nil {
			return nil, fmt.Errorf("read dispute %s: %w", d.ID, err)
		}
		d.ID = store.WithoutTime(d.ID)
		d.OpenedAt = model.HideTimeOfDay(d.OpenedAt)
		if d.EndedAt != nil {
			d.EndedAt = new(model.HideTimeOfDay(*d.EndedAt))
		}
		out = append(out, DisputeView{Dispute: d, Reason: reason, Properties: properties[d.VoterID]})
	}
	slices.SortFunc(out, func(a, b DisputeView) int {
		return cmp.Or(a.OpenedAt.Compare(b.OpenedAt), cmp.Compare(a.VoterID, b.VoterID), cmp.Compare(a.Version, b.Version))
	})
	return out, nil
}

// HasDispute returns fault.ErrNotFound unless the dispute belongs to the motion.
func (s *Service) HasDispute(ctx context.Context, motionID, id string) error {
	_, err := readDispute(s.DB.Read(ctx), id, motionID)
	return err
}

// readDispute returns one of a motion's disputes. The id may lack its time, as in DisputesOf.
func readDispute(tx *gorm.DB, id, motionID string) (*model.Dispute, error) {
	var rows []model.Dispute
	if err := tx.Raw("SELECT * FROM disputes WHERE motion_id = ?", motionID).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("read dispute %s: %w", id, err)
	}
	for i, d := range rows {
		if d.ID == id || store.WithoutTime(d.ID) == id {
			return &rows[i], nil
		}
	}
	return nil, fault.ErrNotFound
}

func endDispute(tx *gorm.DB, motionID, voterID string, version int, status model.DisputeStatus,
	end func(d *model.Dispute)) (*model.Dispute, error) {
	d, err := store.One[model.Dispute](tx, "the dispute of voter "+voterID,
		"SELECT * FROM disputes WHERE motion_id = ? AND voter_id = ? AND version = ?", motionID, voterID, version)
	if err != nil {
		return nil, err
	}
	d.Status = status
	end(d)
	return d, store.Update(tx, "end the dispute of voter "+voterID, d.ID, d)
}

func notifyOfDispute(tx *gorm.DB, d *model.Dispute, residents []string, text string) error {
	return messages.Send(tx, slices.Clone(residents), messages.Notification{
		Kind: "ballot_dispute", AboutType: "motion", AboutID: d.MotionID, Text: text, PushText: "家里人对投的票有不同意见",
	}, *cmp.Or(d.EndedAt, &d.OpenedAt))
}
