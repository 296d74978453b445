package resident

import (
	"context"

	"gongdi/api/body/votebody"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/service/voting/motion"
)

// addLifts adds to each ballot the motion's lift plans that its voter is shown (see motion.LiftsOnBallot), with the
// share of the cost that the voter's homes would pay. That amount is hidden from tenants.
func (h *handlers) addLifts(ctx context.Context, m *model.Motion, ballots []ballotBody) error {
	lifts, err := h.Voting.ListLifts(h.Voting.DB.Read(ctx), m)
	if len(lifts) == 0 {
		return err
	}
	for i := range ballots {
		homes := slicex.ToMap(ballots[i].Properties, func(home votebody.Home) (string, bool) { return home.ID, true })
		ballots[i].Lifts = motion.LiftsOnBallot(lifts, homes)
		if ballots[i].As != model.RelationTenant {
			continue
		}
		for j := range ballots[i].Lifts {
			ballots[i].Lifts[j].HideShare()
		}
	}
	return nil
}
