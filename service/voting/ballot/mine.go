package ballot

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/voting/authority"
	"gongdi/service/voting/roll"
	"gongdi/service/waiting/answercount"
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

// readStandingBallots returns, by voter, the valid ballots that count.
func (s *Service) readStandingBallots(ctx context.Context, voters []model.RollVoter) (map[string]*model.Ballot, error) {
	var keys [][]any
	for _, v := range voters {
		if v.Choice != "" && v.Choice != vote.Invalid {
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

// standingBallot is the ballot that counts, shown to owners, and to a tenant or
// relative only when it is their own. An owner's own accepted answer shows as hers.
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

// DifferingPaper is the paper that differs from what stands on the phone, for an
// owner to choose; nil where there is none.
func (s *Service) DifferingPaper(ctx context.Context, v OwnVoter) (*model.Ballot, error) {
	if v.Voter.OpenConflict == 0 || v.Relation != model.RelationOwner {
		return nil, nil
	}
	return readBallot(s.DB.Read(ctx), v.Voter.MotionID, v.Voter.ID, v.Voter.OpenConflict)
}
