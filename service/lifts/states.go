package lifts

import (
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/outside"
	"gongdi/service/voting"
)

// VotedState is a lift plan's State together with the vote on its version. Vote.Motion is nil if there is no vote.
type VotedState struct {
	*State
	Vote voting.Decided
}

const (
	presentVersions = `SELECT v.* FROM lift_plans p
JOIN lift_plan_versions v ON v.plan_id = p.id AND v.version = p.version WHERE p.id IN ?`
	presentShares = `SELECT x.* FROM lift_plans p JOIN lift_shares x ON x.plan_id = p.id AND x.version = p.version
WHERE p.id IN ? ORDER BY x.position`
	signaturesOfPlans = "SELECT * FROM lift_signatures WHERE plan_id IN ? AND ending_id = '' ORDER BY at, id"
)

// ReadStates returns the state of the current version of each lift plan in rows. For each stairwell that occurs in
// rows, all its open plans must be included.
//
// It normally runs a fixed number of SQL statements. It runs more if a home is joining a plan later (后加入), a plan was
// voted on offline, a vote breaks ties by drawing lots, or a stairwell has two plans that are both passed and fully
// signed.
func (s *Service) ReadStates(tx *gorm.DB, rows []model.LiftPlan) ([]VotedState, error) {
	plans := make(map[string]*Plan, len(rows))
	ids := make([]string, 0, len(rows))
	unitIDs := make([]string, 0, len(rows))
	for _, row := range rows {
		plans[row.ID] = &Plan{Plan: row}
		ids = append(ids, row.ID)
		unitIDs = append(unitIDs, row.UnitID)
	}
	var versions []model.LiftPlanVersion
	var shares []model.LiftShare
	var signatures []model.LiftSignature
	for query, into := range map[string]any{presentVersions: &versions, presentShares: &shares,
		signaturesOfPlans: &signatures} {
		if err := tx.Raw(query, ids).Scan(into).Error; err != nil {
			return nil, fmt.Errorf("read the agreements on some lift plans: %w", err)
		}
	}
	var motionIDs []string
	for _, v := range versions {
		plans[v.PlanID].As = v
		if v.MotionID != "" {
			motionIDs = append(motionIDs, v.MotionID)
		}
	}
	for _, own := range shares {
		plans[own.PlanID].Shares = append(plans[own.PlanID].Shares, own)
	}
	signed := slicex.GroupBy(signatures, func(row model.LiftSignature) string { return row.PlanID })
	votes, err := voting.ReadDecisions(tx, s.Key, &s.opened, motionIDs)
	if err != nil {
		return nil, err
	}
	records, err := outside.ListByScope(tx, unitIDs...)
	if err != nil {
		return nil, err
	}
	states := make([]VotedState, 0, len(ids))
	for _, id := range ids {
		state := VotedState{State: newState(plans[id], signed[id]), Vote: votes[plans[id].As.MotionID]}
		state.applyVote(state.Vote)
		if err := s.applyRecords(tx, state.State, state.Vote, records[plans[id].Plan.UnitID]); err != nil {
			return nil, err
		}
		if err := findEarlier(tx, state.State); err != nil {
			return nil, err
		}
		states = append(states, state)
	}
	return states, s.markAllRivals(tx, states)
}

// Outcome returns the vote's outcome for this lift plan. It is empty until the vote is sealed (封存).
func (s VotedState) Outcome() vote.Outcome { return s.Vote.OutcomeFor(s.Plan.asOption()) }

// VoteState returns the state of the owners' vote on this lift plan. It returns the zero value if there is no vote, or
// if the plan relies on the record of a vote held outside Gongdi (线下登记).
func (s VotedState) VoteState() voting.VoteState {
	if s.Vote.Motion == nil || s.Record != nil {
		return voting.VoteState{}
	}
	return voting.NewVoteState(s.Vote.Motion, s.Vote.Decision, s.Plan.asOption())
}

// readVote returns the owners' vote on the lift plan version p, or the zero value if there is none.
func (s *Service) readVote(tx *gorm.DB, p *Plan) (voting.Decided, error) {
	if p.As.MotionID == "" {
		return voting.Decided{}, nil
	}
	return voting.ReadDecision(tx, s.Key, p.As.MotionID)
}

func (s *State) applyVote(d voting.Decided) {
	s.Verdict = s.Plan.findVerdict(d)
	s.IsChallenged = d.IsSuspendedFor(s.Plan.asOption())
}

func (p *Plan) findVerdict(d voting.Decided) voting.Verdict {
	switch {
	case p.As.MotionID == "":
		return voting.VerdictNone
	case d.Motion == nil: // The linked draft motion was deleted.
		return voting.VerdictPending
	}
	return voting.VerdictOf(d.Motion.Stage, d.OutcomeFor(p.asOption()))
}

func (s *Service) markAllRivals(tx *gorm.DB, states []VotedState) error {
	byUnit := map[string][]*State{}
	for _, state := range states {
		if p := &state.Plan.Plan; p.Stage == model.LiftOpen {
			byUnit[p.UnitID] = append(byUnit[p.UnitID], state.State)
		}
	}
	for _, variants := range byUnit {
		if err := s.markRivals(tx, variants); err != nil {
			return err
		}
	}
	return nil
}

// Continues reports whether the vote and publicity period (公示) held on the given version of a lift plan also apply to
// p's version. They do if p is that version, or a later one that only adds homes (后加入).
func (p *Plan) Continues(version int) bool {
	return version >= p.lineage()[0] && version <= p.As.Version
}
