package voting

import (
	"context"

	"gongdi/service/evidence"
	"gongdi/service/voting/roll"
)

// BallotPath lets a phone find one voter's ballot in a signed result.
type BallotPath struct {
	Seal evidence.Seal
	Leaf *evidence.Leaf // nil for a result from before gongdi-result/3, which has no tree
	Path []evidence.Step
}

// PathOf returns the signed result and one voter's path to its root. It refuses with
// ErrNotClosed before the seal, and with ErrResultBroken if the stored ballots are not the signed ones.
func (s *Service) PathOf(ctx context.Context, motionID, voterID string) (BallotPath, error) {
	m, err := s.EnsureSealed(ctx, motionID)
	if err != nil {
		return BallotPath{}, err
	}
	r, err := s.cachedResult(ctx, m)
	if err != nil {
		return BallotPath{}, err
	}
	if r.Ballots.Root == "" {
		return BallotPath{Seal: r.seal}, nil
	}
	voter, err := roll.FindVoter(s.DB.Read(ctx), motionID, voterID)
	if err != nil {
		return BallotPath{}, err
	}
	if r.tree == nil {
		return BallotPath{}, ErrResultBroken
	}
	leaf, path, found := r.tree.Path(voter.Ref)
	if !found {
		return BallotPath{}, ErrResultBroken
	}
	return BallotPath{Seal: r.seal, Leaf: &leaf, Path: path}, nil
}
