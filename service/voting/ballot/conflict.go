package ballot

import (
	"context"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/support/identity"
	"gongdi/service/support/messages"
	"gongdi/service/voting/authority"
	"gongdi/service/voting/motion"
)

// Errors for resolving a conflict between a paper ballot and a phone ballot (纸质与线上不一致), or between sheets.
var (
	ErrNoConflict   = fault.New(fault.Conflict, "no_conflict", "没有等待确认的不一致的票")
	ErrTwoWitnesses = fault.New(fault.Invalid, "two_witnesses", "当面确认须有两名见证人在场")
)

var errWitnessesMissing = ErrTwoWitnesses.At("body.witnesses", "请填写两名不同的见证人")

const ballotWitnesses vault.Field = "ballot.witnesses"

// ConflictChoice says which of a voter's conflicting ballots counts.
type ConflictChoice string

// The ways to resolve a conflict. NeitherStands is a clerk's finding that no differing sheet is the later one.
const (
	PaperStands ConflictChoice = "paper"
	PhoneStands ConflictChoice = "phone"

	NeitherStands ConflictChoice = "neither"
)

// Resolution is a decision between a voter's conflicting ballots.
type Resolution struct {
	Stands ConflictChoice
	Sheet  int // With PaperStands, the one of several differing sheets that counts, from 1.
}

// ResolveConflictOnPhone records an owner's decision, made in the mini-program, on which of the conflicting ballots
// counts. The decision is refused after counting ends, and while co-owners dispute the ballot.
func (s *Service) ResolveConflictOnPhone(ctx context.Context, caller model.Caller, e authority.Entitlement, motionID,
	voterID string, which Resolution) (vote.Standing, error) {
	if e.Relation != model.RelationOwner {
		return "", authority.ErrNotYourBallot
	}
	return s.endConflict(ctx, conflictDecision{motionID, voterID, which, caller, true, func(b *model.Ballot) {
		b.ResidentID, b.Proof = caller.ID, e.Proof
	}})
}

// ResolveConflictInPerson records an owner's decision, made before two named witnesses (当面确认), on which of the
// conflicting ballots counts. While the paper ballot awaits its second check (复核), the clerk who entered that ballot
// may not record the decision.
//
// Without witnesses, it records the caller's own finding from the differing sheets: which is the later, or that none
// is. The clerk who entered the last of them may not make that finding.
func (s *Service) ResolveConflictInPerson(ctx context.Context, caller model.Caller, motionID, voterID string,
	which Resolution, witnesses []string) (vote.Standing, error) {
	if len(witnesses) == 0 {
		return s.endConflict(ctx, conflictDecision{motionID, voterID, which, caller, false, func(b *model.Ballot) {
			b.StaffID = caller.ID
			b.Proof = model.ProofPaper
		}})
	}
	if len(witnesses) < 2 {
		return "", errWitnessesMissing
	}
	names, err := s.EncryptNames(ballotWitnesses, witnesses, "body.witnesses")
	if err != nil {
		return "", err
	}
	return s.endConflict(ctx, conflictDecision{motionID, voterID, which, caller, true, func(b *model.Ballot) {
		b.StaffID, b.Proof, b.Witnesses = caller.ID, model.ProofInPerson, names
	}})
}

// conflictDecision is a decision on which of the conflicting ballots counts, with the caller who records it.
type conflictDecision struct {
	motionID, voterID string
	which             Resolution
	caller            model.Caller
	isOwners          bool // False for a clerk's own finding.
	sign              func(b *model.Ballot)
}

func (s *Service) endConflict(ctx context.Context, word conflictDecision) (vote.Standing, error) {
	return motion.ChangeVotes(ctx, s.Base, word.motionID, func(tx *gorm.DB) (vote.Standing, error) {
		w, row, err := s.lockForPaper(tx, word.motionID, word.voterID)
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
		err = notifyOwners(tx, &b, describeDecision(&w.Motion, &b))
		if err != nil || word.caller.Kind != model.StaffSession {
			return b.Standing, err
		}
		return b.Standing, s.Audit.RecordOn(ctx, tx, word.caller, model.CheckPaper, &w.Motion, "settle_conflict", "")
	})
}

// newVersion returns the ballot version that records which of a voter's conflicting ballots counts.
func (o conflictDecision) newVersion(tx *gorm.DB, row *model.RollVoter, versions []model.Ballot,
	now time.Time) (model.Ballot, error) {
	switch {
	case row.InvalidReason == model.InvalidDisputed:
		return model.Ballot{}, ErrBallotDisputed
	case row.OpenConflict == 0:
		return model.Ballot{}, ErrNoConflict
	}
	if differing := replayVersions(versions).DifferingSheets(); len(differing) > 0 {
		return o.decideSheets(row, versions, differing, now)
	}
	paper := &versions[row.OpenConflict-1]
	namesOtherSheet := o.which.Sheet > 0 && o.which.Sheet != paper.Sheet()
	switch {
	case o.which.Stands == NeitherStands, namesOtherSheet: // The differing sheets have given way to a phone ballot.
		return model.Ballot{}, ErrNoConflict
	case !o.isOwners:
		return model.Ballot{}, errWitnessesMissing
	}
	if o.caller.Kind == model.StaffSession && row.Unconfirmed == row.OpenConflict {
		if err := mayCheck(tx, o.caller, paper, now); err != nil {
			return model.Ballot{}, err
		}
	}
	b := newDecisionOn(paper, row, now)
	b.Relation = model.RelationOwner
	if o.which.Stands == PhoneStands {
		b.Word = vote.Keep
	}
	o.sign(&b)
	return b, nil
}

// decideSheets returns the ballot version that records the decision between a voter's differing sheets.
func (o conflictDecision) decideSheets(row *model.RollVoter, versions []model.Ballot, differing []vote.Entry,
	now time.Time) (b model.Ballot, _ error) {
	last := &versions[row.OpenConflict-1]
	if !o.isOwners {
		if err := identity.CheckDifferentPerson(o.caller, last.StaffID, ErrOwnEntry); err != nil {
			return b, err
		}
	}
	isChosen := func(e vote.Entry) bool { return versions[e.Version-1].Sheet() == o.which.Sheet }
	chosen := slices.IndexFunc(differing, isChosen)
	switch {
	case o.which.Stands == NeitherStands && !o.isOwners:
		b = newDecisionOn(last, row, now)
		b.Word = vote.Neither
		b.Relation = last.Relation
		b.Choice = vote.Invalid
		b.InvalidReason = model.InvalidSpoiled
		b.Items = nil
		b.Marks = nil
		b.FormID = ""
	case o.which.Stands == PaperStands && chosen >= 0:
		b = newDecisionOn(&versions[differing[chosen].Version-1], row, now)
		b.Word = vote.Choose
		if o.isOwners {
			b.Relation = model.RelationOwner
		}
	default:
		return b, fault.InvalidField("body.sheet", "不一致的是几张纸质票，请选其中的一张")
	}
	o.sign(&b)
	return b, nil
}

// describeDecision returns the notification that tells a home's owners how a conflict was resolved by the version b.
func describeDecision(m *model.Motion, b *model.Ballot) messages.Notification {
	switch b.Word {
	case vote.Choose:
		return newNotification(b, messages.BallotEntered, "您家交的几张纸不一样，已经定了按哪张算，请看对不对\n"+messages.DenialAdvice)
	case vote.Neither:
		return newNotification(b, messages.BallotEntered, "您家交的几张纸不一样，分不出先后，都不算数\n有疑问请联系社区。")
	default:
		return describePaper(m, b)
	}
}
