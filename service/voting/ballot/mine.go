package ballot

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/voting/authority"
	"gongdi/service/voting/roll"
	"gongdi/service/waiting/answercount"
)

// OwnVoter is a voter that a resident may vote for, with its homes and its currently counted ballot.
type OwnVoter struct {
	authority.RepresentedVoter
	Properties []model.RollProperty
	Standing   *Cast          // The counted ballot; nil if there is none that the resident may see.
	Dispute    *model.Dispute // The open dispute between co-owners; set only for owners.
	OwnDispute bool
	// IsOutranked is true if the resident may not answer, because an owner or an owner's agent has.
	IsOutranked bool
}

// ListOwnVoters returns, by motion id, the entries of the voter roll (业主户) for which the caller may vote, with their
// counted ballots. It queries all motions together.
func (s *Service) ListOwnVoters(ctx context.Context, caller model.Caller,
	motions []model.Motion) (map[string][]OwnVoter, error) {
	represented, err := s.Authority.VotersFor(ctx, caller, motions)
	if err != nil {
		return nil, err
	}
	mine := make(map[string][]OwnVoter, len(represented))
	for id, voters := range represented {
		for _, v := range voters {
			mine[id] = append(mine[id], OwnVoter{RepresentedVoter: v})
		}
	}
	return mine, s.addBallots(ctx, caller, mine)
}

// addBallots fills in the homes, the counted ballot and any open co-owner's dispute of each voter in mine. mine holds,
// by motion id, the voters for whom the caller may vote.
func (s *Service) addBallots(ctx context.Context, caller model.Caller, mine map[string][]OwnVoter) error {
	var rows []model.RollVoter
	for _, voters := range mine {
		for _, v := range voters {
			rows = append(rows, v.Voter)
		}
	}
	properties, err := roll.HomesByVoter(s.DB.Read(ctx), rows)
	if err != nil {
		return err
	}
	ballots, err := s.readStandingBallots(ctx, rows)
	if err != nil {
		return err
	}
	for _, voters := range mine {
		for i := range voters {
			v := &voters[i]
			v.Properties = properties[v.Voter.ID]
			if v.Standing, err = s.standingBallot(ctx, caller, v, ballots[v.Voter.ID]); err != nil {
				return err
			}
			if v.Dispute, err = s.openDispute(ctx, v); err != nil {
				return err
			}
			v.OwnDispute = v.Dispute != nil && v.Dispute.ResidentID == caller.ID
			if v.IsOutranked, err = s.readOutranked(ctx, v); err != nil {
				return err
			}
		}
	}
	return nil
}

// readOutranked reports whether an owner's answer keeps the resident from answering for v. It reads the voter's ballots
// only for a tenant or relative whose home has a pending paper, or sheets that cancel each other.
func (s *Service) readOutranked(ctx context.Context, v *OwnVoter) (_ bool, err error) {
	ledger, _ := ledgerFromRow(&v.Voter)
	mayHideOwners := v.Voter.Unconfirmed > 0 || v.Voter.InvalidReason == model.InvalidSpoiled
	if v.Relation.IsNonOwner() && mayHideOwners {
		_, ledger, err = ledgerOf(s.DB.Read(ctx), &v.Voter)
	}
	return isOutranked(&v.Voter, ledger, v.Relation), err
}

// openDispute returns the open dispute between co-owners about their home's ballot. A dispute whose settlement still
// awaits its second check (复核) counts as open. It returns nil if there is none, or if the resident who asks is not an
// owner.
func (s *Service) openDispute(ctx context.Context, v *OwnVoter) (*model.Dispute, error) {
	if v.Voter.InvalidReason != model.InvalidDisputed || v.Relation != model.RelationOwner {
		return nil, nil
	}
	return store.One[model.Dispute](s.DB.Read(ctx), "the dispute of voter "+v.Voter.ID,
		"SELECT * FROM disputes WHERE motion_id = ? AND voter_id = ? AND version = ?", v.Voter.MotionID, v.Voter.ID,
		v.Voter.CurrentVersion)
}

// readStandingBallots returns the voters' currently counted valid ballots, keyed by voter id.
func (s *Service) readStandingBallots(ctx context.Context, voters []model.RollVoter) (map[string]*model.Ballot, error) {
	var keys [][]any
	for _, v := range voters {
		if v.Choice.TakesPart() {
			keys = append(keys, []any{v.MotionID, v.CurrentVersion, v.ID})
		}
	}
	ballots := make(map[string]*model.Ballot, len(keys))
	for some := range slices.Chunk(keys, 200) { // SQLite limits the depth of a condition
		var rows []*model.Ballot
		where, args := store.WhereKeys([]string{"motion_id", "version", "voter_id"}, some)
		if err := s.DB.Read(ctx).Raw("SELECT * FROM ballots WHERE "+where, args...).Scan(&rows).Error; err != nil {
			return nil, fmt.Errorf("read the standing ballots: %w", err)
		}
		if len(rows) < len(some) {
			return nil, fmt.Errorf("read the standing ballots: %w", gorm.ErrRecordNotFound)
		}
		for _, b := range rows {
			ballots[b.VoterID] = b
		}
	}
	return ballots, nil
}

// standingBallot prepares b, the counted ballot of voter v, for display to the caller. It returns nil if b is nil or
// the caller may not see it. An owner may always see the ballot; any other resident only a ballot that they cast.
//
// The result's ResidentID says who cast the ballot. It is also set to the caller's id if b was made from an answer that
// the caller gave before being verified, and that a clerk accepted (核对计入).
func (s *Service) standingBallot(ctx context.Context, caller model.Caller, v *OwnVoter,
	b *model.Ballot) (*Cast, error) {
	if b == nil || v.Relation != model.RelationOwner && b.ResidentID != caller.ID {
		return nil, nil
	}
	cast, err := s.castOf(b, v.Voter.Ref)
	if err != nil || !cast.IsAccepted {
		return &cast, err
	}
	isAuthor, err := answercount.IsAuthor(s.DB.Read(ctx), caller.ID, b.ID)
	if isAuthor {
		cast.ResidentID = caller.ID
	}
	return &cast, err
}

// DifferingPapers returns the papers between which an owner is asked to choose: the one that conflicts with the voter's
// phone ballot, or else the sheets that differ from each other. It returns nil if there is no conflict or the resident
// is not an owner.
func (s *Service) DifferingPapers(ctx context.Context, v OwnVoter) ([]model.Ballot, error) {
	if v.Voter.OpenConflict == 0 || v.Relation != model.RelationOwner {
		return nil, nil
	}
	versions, ledger, err := ledgerOf(s.DB.Read(ctx), &v.Voter)
	if err != nil {
		return nil, err
	}
	papers := ledger.DifferingSheets()
	if len(papers) == 0 && ledger.OpenConflict().Version > 0 {
		papers = []vote.Entry{ledger.OpenConflict()}
	}
	return slicex.Map(papers, func(e vote.Entry) model.Ballot { return versions[e.Version-1] }), nil
}
