package authority

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/identity"
)

// grantsForVoter selects an agent's proxy authorisations (委托) that are active now, apply to the motion and cover all
// of a voter's homes.
const grantsForVoter = `SELECT g.id, g.principal_id, g.principal_name FROM grants g
WHERE g.agent_id = ? AND g.status = 'active' AND g.from_at <= ? AND g.until_at > ? AND g.motion_id IN ('', ?)
AND EXISTS (SELECT 1 FROM roll_properties p WHERE p.motion_id = ? AND p.voter_id = ?)
AND NOT EXISTS (SELECT 1 FROM roll_properties p WHERE p.motion_id = ? AND p.voter_id = ? AND NOT EXISTS (
  SELECT 1 FROM grant_properties gp WHERE gp.grant_id = g.id AND gp.property_id = p.property_id))
ORDER BY g.created_at, g.id`

// asAgent returns a resident's right to vote as the agent of the given voter, and reports whether the resident holds a
// proxy grant (委托) for its homes. A grant gives that right only if the person who gave it is an owner on this motion's
// roll (see roll.IsOwner); otherwise the Entitlement is empty.
func (s *Service) asAgent(db *gorm.DB, residentID, motionID, voterID string,
	ties []voterBinding) (Entitlement, bool, error) {
	now := s.Now()
	var grants []model.Grant
	err := db.Raw(grantsForVoter, residentID, now, now, motionID, motionID, voterID, motionID, voterID).Scan(&grants).Error
	if err != nil {
		return Entitlement{}, false, fmt.Errorf("find grants for voter %s: %w", voterID, err)
	}
	for _, g := range grants {
		principal := slices.IndexFunc(ties, func(t voterBinding) bool {
			return t.ResidentID == g.PrincipalID && t.MotionID == motionID && t.OwnerThen
		})
		isOnRoll := principal >= 0
		if g.PrincipalID == "" {
			if isOnRoll, err = s.isSignerOnRoll(db, &g, motionID, voterID); err != nil {
				return Entitlement{}, false, err
			}
		}
		if !isOnRoll {
			continue
		}
		e := Entitlement{Relation: model.RelationAgent, GrantID: g.ID}
		if e.Proof, err = s.strongestProof(db, residentID); err != nil {
			return e, false, err
		}
		if principal >= 0 {
			e.Proof = weakerProof(e.Proof, ties[principal].Proof)
		}
		return e, true, nil
	}
	return Entitlement{}, len(grants) > 0, nil
}

// HoldsGrantOffRoll reports whether the caller cannot vote as an agent in a motion because the person who gave the
// proxy grant (委托) is not on its roll.
func (s *Service) HoldsGrantOffRoll(ctx context.Context, caller model.Caller, motionID string) (bool, error) {
	var granted []model.RollVoter
	if err := s.DB.Read(ctx).Raw(votersGranted, caller.ID, s.Now(), []string{motionID}).Scan(&granted).Error; err != nil {
		return false, fmt.Errorf("find an agent's voters: %w", err)
	}
	for _, v := range granted {
		_, err := s.MayCast(ctx, caller, motionID, v.ID)
		// errors.Is would match every refusal with the same code.
		if refusal, _ := errors.AsType[*fault.Error](err); refusal == ErrGrantOffRoll {
			return true, nil
		}
		if err != nil && !errors.Is(err, ErrNotYourBallot) {
			return false, err
		}
	}
	return false, nil
}

// LockActiveGrant locks the proxy grant (委托) under which an agent votes, and returns an error if the grant has ended or
// the agent has been barred. The lock serialises the ballot with any revocation of the grant.
func (s *Service) LockActiveGrant(tx *gorm.DB, agentID, grantID string, now time.Time) error {
	if grantID == "" {
		return nil
	}
	g, err := store.LockOne[model.Grant](s.DB, tx, "grant", "grants", grantID)
	if err != nil {
		return err
	}
	if g.Status != model.GrantActive || !now.Before(g.UntilAt) {
		return ErrNotYourBallot
	}
	return notBarred(tx, agentID, g.AreaCode)
}

// strongestProof returns the strongest way in which a resident has proved their identity for any of their homes (绑定).
// A phone number that WeChat confirmed counts as ProofRosterPhone. A resident who has lost both home and number since
// becoming an agent has no proof.
func (s *Service) strongestProof(db *gorm.DB, residentID string) (model.Proof, error) {
	agent, err := identity.FindResident(db, residentID)
	if err != nil {
		return model.ProofNone, err
	}
	homes, err := registry.HomesBoundTo(db, residentID, s.Now())
	if err != nil {
		return model.ProofNone, err
	}
	best := model.ProofNone
	if agent.PhoneIndex != "" {
		best = model.ProofRosterPhone
	}
	for _, h := range homes {
		if best == model.ProofNone || h.Proof.Rank() > best.Rank() {
			best = h.Proof
		}
	}
	return best, nil
}

func weakerProof(a, b model.Proof) model.Proof {
	if b.Rank() < a.Rank() {
		return b
	}
	return a
}
