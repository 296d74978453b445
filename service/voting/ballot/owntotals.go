package ballot

import (
	"context"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/voting/motion"
)

// OwnTotals counts, by choice, the sheets whose latest version one clerk entered. It includes papers that do not
// count yet, but ignores retracted papers and those entered as late.
type OwnTotals struct {
	Agree   int `json:"agree"`
	Oppose  int `json:"oppose"`
	Abstain int `json:"abstain"`
	Invalid int `json:"invalid"`
}

const ownTotals = `SELECT COUNT(CASE WHEN p.choice = 'agree' THEN 1 END) AS agree,
COUNT(CASE WHEN p.choice = 'oppose' THEN 1 END) AS oppose, COUNT(CASE WHEN p.choice = 'abstain' THEN 1 END) AS abstain,
COUNT(CASE WHEN p.choice = 'invalid' THEN 1 END) AS invalid
FROM motions m JOIN roll_voters v ON v.motion_id = m.id JOIN ballots p ON p.motion_id = m.id AND p.voter_id = v.id
WHERE m.id = ? AND p.staff_id = ? AND p.version = ` + motion.LatestOfSheet

// SumOwnPapers counts, by choice, the sheets whose latest version the caller entered, ignoring retracted papers
// and those entered as late. Phone answers that the clerk merely accepted are left out, because the clerk never saw
// their choice. It returns nil unless the motion is a yes/no willingness poll that has closed.
func (s *Service) SumOwnPapers(ctx context.Context, caller model.Caller, m *model.Motion) (*OwnTotals, error) {
	if m.IsOwnersVote() || !m.IsPlain() || s.Now().Before(m.ClosesAt) {
		return nil, nil
	}
	return store.First[OwnTotals](s.DB.Read(ctx), "a clerk's totals in motion "+m.ID, ownTotals, m.ID, caller.ID)
}
