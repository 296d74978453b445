package resident

import (
	"context"
	"maps"
	"slices"

	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/voting/authority"
	"gongdi/service/voting/ballot"
)

// addDoubts sets the Doubt field on each of the caller's ballots that an owner has denied casting (否认), or that staff
// ruled invalid (作废). While a vote is open, neither can apply to a ballot cast by phone. Such ballots are therefore
// skipped, which saves a query when a resident votes.
func (h *handlers) addDoubts(ctx context.Context, mine map[string][]ballot.OwnVoter, motions ...motionBody) error {
	var voters []authority.RepresentedVoter
	for _, m := range motions {
		for _, v := range mine[m.ID] {
			if m.Status != model.StatusOpen || v.Voter.Version > 0 && v.Voter.Channel != vote.Online {
				voters = append(voters, v.RepresentedVoter)
			}
		}
	}
	found, err := h.Doubts.FindOnBallots(ctx, voters)
	for _, m := range motions {
		for j := range m.MyBallots {
			b := &m.MyBallots[j]
			b.Doubt = found[b.VoterID]
		}
	}
	return err
}

// noteDoubts adds a note to a vote's home-screen task if the owner denied casting one of its ballots (否认) or staff
// ruled it invalid (作废).
func (h *handlers) noteDoubts(ctx context.Context, mine map[string][]authority.RepresentedVoter, body *homeBody) error {
	found, err := h.Doubts.FindOnBallots(ctx, slices.Concat(slices.Collect(maps.Values(mine))...))
	note := func(tasks []taskBody, asked string) {
		for i := range tasks {
			for _, v := range mine[tasks[i].ID] {
				if d := found[v.Voter.ID]; d != nil && tasks[i].Do == toVote && pendingBallotAction(v, true) == asked {
					tasks[i].Note = d.Note
				}
			}
		}
	}
	note(body.Waiting, toVote)
	note(body.Running, "")
	return err
}
