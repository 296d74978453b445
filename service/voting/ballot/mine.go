package ballot

import (
	"context"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/voting/authority"
	"gongdi/service/voting/roll"
)

// OwnVoter is a voter that a resident may cast for, and the ballot that stands.
type OwnVoter struct {
	authority.RepresentedVoter
	Properties []model.RollProperty
	Standing   *Cast          // nil when nothing stands that the resident may see
	Dispute    *model.Dispute // the co-owners' open one, for them to see
	OwnDispute bool
}

// MineIn finds, for each of some motions, the voters that a resident may cast
// for, with the ballots that stand: in one question for all, so that a list costs
// no more than a motion.
func (s *Service) MineIn(ctx context.Context, caller model.Caller,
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

// addBallots adds what each voter votes for and the ballot that stands.
func (s *Service) addBallots(ctx context.Context, caller model.Caller, mine map[string][]OwnVoter) error {
	for motionID, voters := range mine {
		rows := make([]model.RollVoter, 0, len(voters))
		for _, v := range voters {
			rows = append(rows, v.Voter)
		}
		properties, err := roll.HomesByVoter(s.DB.Read(ctx), motionID, rows)
		if err != nil {
			return err
		}
		for i := range voters {
			v := &voters[i]
			v.Properties = properties[v.Voter.ID]
			if v.Standing, err = s.standingBallot(ctx, caller, v); err != nil {
				return err
			}
			if v.Dispute, err = s.openDispute(ctx, v); err != nil {
				return err
			}
			v.OwnDispute = v.Dispute != nil && v.Dispute.ResidentID == caller.ID
		}
	}
	return nil
}

// openDispute is the dispute about a voter's ballot, for its owners.
func (s *Service) openDispute(ctx context.Context, v *OwnVoter) (*model.Dispute, error) {
	if v.Voter.InvalidReason != model.InvalidDisputed || v.Relation != model.RelationOwner {
		return nil, nil
	}
	return store.One[model.Dispute](s.DB.Read(ctx), "the dispute of voter "+v.Voter.ID,
		"SELECT * FROM disputes WHERE motion_id = ? AND voter_id = ? AND version = ?", v.Voter.MotionID, v.Voter.ID,
		v.Voter.CurrentVersion)
}

// WayOut tells a co-owner how a dispute ends.
func WayOut(own bool) string {
	const agree = "共有人协商一致，或者由占份额三分之二以上的共有人决定后，带上各人签名的书面意见到社区登记，该票即可计入；计票结束前没有解决的，按无效票处理"
	if own {
		return "您可以撤回异议，原来的票随即恢复；" + agree
	}
	return "可以请提出异议的共有人撤回；" + agree
}

// standingBallot is the ballot that counts, shown to owners, and to a tenant or
// relative only when it is their own.
func (s *Service) standingBallot(ctx context.Context, caller model.Caller, v *OwnVoter) (*Cast, error) {
	if v.Voter.Choice == "" || v.Voter.Choice == vote.Invalid {
		return nil, nil
	}
	b, err := readBallot(s.DB.Read(ctx), v.Voter.MotionID, v.Voter.ID, v.Voter.CurrentVersion)
	if err != nil {
		return nil, err
	}
	if v.Relation != model.RelationOwner && b.ResidentID != caller.ID {
		return nil, nil
	}
	cast, err := s.castOf(b, v.Voter.Ref)
	return &cast, err
}

// DifferingPaper is the paper that differs from what stands on the phone, for an
// owner to choose; nil where there is none.
func (s *Service) DifferingPaper(ctx context.Context, v OwnVoter) (*model.Ballot, error) {
	if v.Voter.OpenConflict == 0 || v.Relation != model.RelationOwner {
		return nil, nil
	}
	return readBallot(s.DB.Read(ctx), v.Voter.MotionID, v.Voter.ID, v.Voter.OpenConflict)
}
