package ballot

import (
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/voting/roll"
)

const rerankedVoters = `SELECT DISTINCT b.voter_id FROM ballots b JOIN roll_voters v ON v.motion_id = b.motion_id
AND v.id = b.voter_id WHERE b.motion_id = ? AND b.word = 'rerank'`

// Rerank makes the given ballots of a poll rank as a tenant's, although they were stored as an owner's. Any other
// ballot that it has demoted before gets its own rank back. It stores nothing if all ranks are right.
func (s *Service) Rerank(tx *gorm.DB, staffID, pollID string, ofTenants []model.Act) error {
	voterIDs, err := store.All[string](tx, "the reranked voters of motion "+pollID, rerankedVoters, pollID)
	if err != nil {
		return err
	}
	var ballotIDs []string
	for _, a := range ofTenants {
		voterIDs = slicex.AppendNew(voterIDs, a.VoterID)
		ballotIDs = append(ballotIDs, a.ID)
	}
	if len(voterIDs) == 0 {
		return nil
	}
	m, err := s.LockVoters(tx, pollID, voterIDs)
	if err != nil {
		return err
	}
	if m.Stage != model.StagePublished || m.StatusAt(s.Now()) == model.StatusClosed {
		return nil // Nothing may be recorded after the end of counting.
	}
	for _, id := range voterIDs {
		if err := s.rerankVoter(tx, staffID, pollID, id, ballotIDs); err != nil {
			return err
		}
	}
	return nil
}

func (s *Service) rerankVoter(tx *gorm.DB, staffID, pollID, voterID string, ofTenants []string) error {
	row, err := roll.FindVoter(tx, pollID, voterID)
	if err != nil {
		return err
	}
	versions, ledger, err := ledgerOf(tx, row)
	if err != nil {
		return err
	}
	for _, e := range ledger.ListBallots() {
		stored := &versions[e.Version-1]
		isTenants := slices.Contains(ofTenants, stored.ID)
		if isTenants == e.IsDemoted {
			continue
		}
		b := newDecisionOn(stored, row, s.Now())
		b.Word = vote.Rerank
		b.StaffID = staffID
		b.Proof = stored.Proof
		b.Relation = stored.Relation
		if isTenants {
			b.Relation = model.RelationTenant
		}
		if err := s.appendVersion(tx, versions, &b, row); err != nil {
			return err
		}
		versions = append(versions, b)
	}
	return nil
}
