package ballot

import (
	"context"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/voting/authority"
	"gongdi/service/voting/motion"
)

// What is refused of a conflict's end.
var (
	ErrNoConflict   = fault.New(fault.Conflict, "no_conflict", "没有与手机上不一致的录入")
	ErrTwoWitnesses = fault.New(fault.Invalid, "two_witnesses", "当面确认须有两名见证人在场")
)

const ballotWitnesses vault.Field = "ballot.witnesses"

// Which of two ballots stands after an owner's word.
type Which string

// The ballots in conflict.
const (
	PaperStands Which = "paper"
	PhoneStands Which = "phone"
)

// SettleOwn is an owner's word, on the phone, on a paper that differs from the
// ballot cast there. It is possible until counting ends.
func (s *Service) SettleOwn(ctx context.Context, caller model.Caller, e authority.Entitlement, motionID, voterID string,
	which Which) (vote.Standing, error) {
	if e.Relation != model.RelationOwner {
		return "", authority.ErrNotYourBallot
	}
	return s.endConflict(ctx, ownersWord{motionID, voterID, which, caller, func(b *model.Ballot) {
		b.ResidentID, b.Proof = caller.ID, e.Proof
	}})
}

// SettleInPerson is an owner's word given before two named people (当面确认).
// Of a paper that nobody has checked yet, whoever entered it cannot record it.
func (s *Service) SettleInPerson(ctx context.Context, caller model.Caller, motionID, voterID string, which Which,
	witnesses []string) (vote.Standing, error) {
	if len(witnesses) < 2 {
		return "", ErrTwoWitnesses.At("body.witnesses", "请填写两名不同的见证人")
	}
	names, err := s.SealNames(ballotWitnesses, witnesses, "body.witnesses")
	if err != nil {
		return "", err
	}
	return s.endConflict(ctx, ownersWord{motionID, voterID, which, caller, func(b *model.Ballot) {
		b.StaffID, b.Proof, b.Witnesses = caller.ID, model.ProofInPerson, names
	}})
}

// ownersWord says which of two ballots stands, and who took it down.
type ownersWord struct {
	motionID, voterID string
	which             Which
	caller            model.Caller
	sign              func(b *model.Ballot)
}

func (s *Service) endConflict(ctx context.Context, word ownersWord) (vote.Standing, error) {
	return motion.ChangeVotes(ctx, s.Base, word.motionID, func(tx *gorm.DB) (vote.Standing, error) {
		w, row, err := s.holdForPaper(tx, word.motionID, word.voterID)
		if err != nil {
			return "", err
		}
		versions, err := readBallots(tx, word.motionID, word.voterID)
		if err != nil {
			return "", err
		}
		b, err := word.newVersion(tx, row, versions, w.now)
		if err != nil {
			return "", err
		}
		if err := s.appendVersion(tx, versions, &b, row); err != nil {
			return "", err
		}
		err = notifyOwners(tx, &b, describePaper(&w.Motion, &b))
		if err != nil || word.caller.Kind != model.StaffSession {
			return b.Standing, err
		}
		return b.Standing, s.Audit.RecordOn(ctx, tx, word.caller, model.CheckPaper, &w.Motion, "settle_conflict", "")
	})
}

// newVersion makes the version that ends the conflict of a voter.
func (o ownersWord) newVersion(tx *gorm.DB, row *model.RollVoter, versions []model.Ballot,
	now time.Time) (model.Ballot, error) {
	switch {
	case row.InvalidReason == model.InvalidDisputed:
		return model.Ballot{}, ErrBallotDisputed
	case row.OpenConflict == 0:
		return model.Ballot{}, ErrNoConflict
	}
	paper := &versions[row.OpenConflict-1]
	if o.caller.Kind == model.StaffSession && row.Unconfirmed == row.OpenConflict {
		if err := mayCheck(tx, o.caller, paper, now); err != nil {
			return model.Ballot{}, err
		}
	}
	b := newDecisionOn(paper, row, now)
	b.Relation = model.RelationOwner
	if o.which == PhoneStands {
		b.Word = vote.Keep
	}
	o.sign(&b)
	return b, nil
}
