package authority

import (
	"testing"

	"gongdi/model"
)

func TestOwnersOfTheRollHaveASayOthersInASurveyOnly(t *testing.T) {
	for _, c := range []struct {
		name string
		tie  voterBinding
		says bool
	}{
		{"an owner", voterBinding{Relation: model.RelationOwner, Kind: model.Special, OwnerThen: true}, true},
		{"who sold since", voterBinding{Relation: model.RelationOwner, Kind: model.Ordinary, OwnerThen: true, Former: true},
			true},
		{"who bought since", voterBinding{Relation: model.RelationOwner, Kind: model.Special}, false},
		{"who bought since, in a survey", voterBinding{Relation: model.RelationOwner, Kind: model.Willingness}, false},
		{"a tenant in a vote", voterBinding{Relation: model.RelationTenant, Kind: model.Ordinary}, false},
		{"a tenant in a survey", voterBinding{Relation: model.RelationTenant, Kind: model.Willingness}, true},
	} {
		if c.tie.mayVote() != c.says {
			t.Errorf("%s has a say: %t", c.name, !c.says)
		}
	}
}

func TestAnAgentsProofIsTheWeakerOfTheTwo(t *testing.T) {
	proofs := []model.Proof{model.ProofNone, model.ProofRosterPhone, model.ProofDocument, model.ProofInPerson}
	for i, a := range proofs {
		for j, b := range proofs {
			if got := weakerProof(a, b); got != proofs[min(i, j)] {
				t.Errorf("of %q and %q it is %q", a, b, got)
			}
		}
	}
}
