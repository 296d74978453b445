package lifts

import (
	"cmp"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/model"
)

// IsJoining reports whether the lift plan version was created to let more homes join later (后加入), or to cancel such a
// joining. Such a version needs no new vote or publicity period (公示); those of the earlier version still apply.
func (p *Plan) IsJoining() bool { return len(p.As.Joining.Keeps) > 0 }

// WasJoined returns the SQL condition that a lift plan was ever revised to let further homes share the lift and its
// cost (后加入; see IsJoining). planID is an SQL expression for the plan's id.
func WasJoined(planID string) string {
	return "EXISTS (SELECT 1 FROM lift_plan_versions j WHERE j.plan_id = " + planID +
		` AND j.joining LIKE '%"Keeps":[%')`
}

// NeedsConsent reports whether this version of a lift plan adds homes that join later (后加入) and must also be signed by
// the homes that were already in the plan.
func (p *Plan) NeedsConsent() bool { return p.IsJoining() && p.As.Joining.SignedFrom == p.As.Version }

// lineage returns the numbers of the lift plan versions that share one owners' vote with p, oldest first and ending
// with p's own. A version that only adds homes (后加入) needs no new vote.
func (p *Plan) lineage() []int { return slices.Concat(p.As.Joining.Keeps, []int{p.As.Version}) }

// counts reports whether a home's signature or consent applies to this version of a lift plan. A signature on this
// version always applies. A signature on an earlier version can still apply if the versions since then only let further
// homes join the lift (后加入).
func (p *Plan) counts(row *model.LiftSignature) bool {
	if row.Kind == model.LiftConsent { // A later joining does not change which property the lift occupies.
		return p.Continues(row.Version)
	}
	return row.Version >= p.As.Joining.SignedFrom && slices.Contains(p.lineage(), row.Version)
}

// keptSince returns the SQL condition that, since a signature was given, its lift plan has been revised only to add
// later joiners or cancel their joining (后加入), or not at all. Only such a signature can still apply to the newest
// version. signature is the SQL alias of the signature row; the plan's alias must be p.
func keptSince(signature string) string {
	return "NOT EXISTS (SELECT 1 FROM lift_plan_versions n WHERE n.plan_id = p.id AND n.version > " + signature +
		".version AND JSON_EXTRACT(n.joining, '$.Keeps[0]') IS NULL)"
}

// IsPending reports whether this plan version adds later joiners or cancels their joining (后加入), and is waiting for
// signatures. A version that has come into force is pending again if the signature of a joining home is ruled invalid.
func (s *State) IsPending() bool {
	came := s.Plan.As.CameIntoForce
	return s.Plan.IsJoining() && !s.Formed() && (came == nil || !*came || s.hasLostJoiner())
}

// listUnsigned returns the ids of the homes that have a share of the lift's cost but have not signed the cost
// agreement. A home is not listed if it did sign, and its signature only lapsed (失效) because the lift project ended.
func (s *State) listUnsigned() (homes []string) {
	for i := range s.Homes {
		if h := &s.Homes[i]; h.Lacks(model.LiftAgreement) && (h.Lapsed == nil || !h.Lapsed.Accept) {
			homes = append(homes, h.Share.PropertyID)
		}
	}
	return homes
}

// hasLostJoiner reports whether a home that joined the lift later (后加入) is no longer a signer, usually because its
// signature was ruled invalid. It is meaningful only for a plan version that came into force.
func (s *State) hasLostJoiner() bool {
	return slices.ContainsFunc(s.listUnsigned(), s.Plan.hasJoiner)
}

func (p *Plan) hasJoiner(propertyID string) bool {
	return slices.Contains(p.As.Joining.Joiners, propertyID)
}

// findEarlier handles a lift plan whose current version adds homes (后加入) and is not yet fully signed. It sets
// state.Earlier to the preceding fully signed version, if there is one.
func findEarlier(tx *gorm.DB, state *State) error {
	if !state.IsPending() {
		return nil
	}
	for _, number := range slices.Backward(state.Plan.As.Joining.Keeps) {
		p, err := readVersion(tx, &state.Plan.Plan, number)
		if err != nil {
			return err
		}
		earlier, err := readSignatures(tx, p)
		if err != nil {
			return err
		}
		if earlier.IsPending() {
			continue
		}
		if earlier.Formed() {
			state.Earlier = earlier
			earlier.Verdict = state.Verdict
			earlier.IsChallenged = state.IsChallenged
			earlier.Record = state.Record
		}
		for _, h := range state.Homes {
			if was := earlier.Home(h.Share.PropertyID); was != nil {
				was.Consent = h.Consent
			}
		}
		break
	}
	return nil
}

// PaysEarlier reports whether a home still pays its share under the earlier, fully signed lift agreement, because the
// new version that adds homes (后加入) is not fully signed yet.
func (s *State) PaysEarlier(propertyID string) bool {
	return s.Earlier != nil && s.Earlier.Plan.shareOrNone(propertyID).Pays()
}

// Owes reports whether a home has signed an agreement to pay a share of the lift.
func (s *State) Owes(propertyID string) bool {
	h := s.Home(propertyID)
	return h != nil && h.Signed() && h.Share.Pays() || s.PaysEarlier(propertyID)
}

// SignsLast reports whether a home is the only one that has yet to sign a lift's cost agreement.
func (s *State) SignsLast(propertyID string) bool {
	return !s.Formed() && !slices.ContainsFunc(s.Homes, func(h HomeState) bool {
		return h.Lacks(model.LiftAgreement) && h.Share.PropertyID != propertyID
	})
}

// bases returns the numbers of the lift plan versions to which late-joining homes (后加入) can be added, newest first.
// Normally that is just the current version. There are none if the plan's vote failed or is no longer valid.
//
// If the current version itself adds homes and still lacks signatures, it can be abandoned, so older versions are
// listed too. The list then goes back to the last fully signed version or, if there is none, to the version that was
// voted on.
func (s *State) bases() []int {
	p := s.Plan
	oldest := 0
	switch {
	case s.End().IsByVote():
		return nil
	case !s.IsPending():
		oldest = p.As.Version
	case s.Earlier != nil:
		oldest = s.Earlier.Plan.As.Version
	case s.Record != nil:
		oldest = s.Record.PlanVersion
	case p.As.MotionID != "":
		oldest = p.asOption().Version
	}
	numbers := slices.DeleteFunc(p.lineage(), func(n int) bool { return n < oldest })
	slices.Reverse(numbers)
	return numbers
}

// composeNext computes, without storing it, the lift plan version that a draft would create after the current one.
func (s *Service) composeNext(tx *gorm.DB, caller model.Caller, held *model.LiftPlan, d Draft) (*Plan, error) {
	d.UnitID = held.UnitID
	next, err := s.composePlan(tx, caller, d)
	if err != nil {
		return nil, err
	}
	next.As.Version = held.Version + 1
	state, err := s.readState(tx, held, 0)
	if err != nil {
		return nil, err
	}
	present := state.Plan
	if substanceOf(d.Terms) == substanceOf(present.As.Terms) {
		if present.IsJoining() {
			evenOut(present, &d.Terms, next.Shares)
		}
		return next, nil
	}
	homes, err := homesOf(tx, held.UnitID)
	if err != nil {
		return nil, err
	}
	for _, number := range state.bases() {
		base, err := readVersion(tx, held, number)
		if err != nil {
			return nil, err
		}
		if joining := asJoining(base, next, homes, d.Judgment); joining != nil {
			joining.As.MotionID, joining.As.VotedVersion = present.As.MotionID, present.asOption().Version
			return joining, nil
		}
	}
	return next, nil
}

// followVersion brings the homes' pledges (认缴) and signatures up to date after a new version of a lift plan was stored.
// It also notifies the residents of the stairwell.
func (s *Service) followVersion(tx *gorm.DB, before *State, p *Plan) error {
	text := "装电梯的方案改了，签过的请重新签\n交过的钱为您留着，重新签以前可以要求退回。"
	if p.IsJoining() {
		if err := s.carryOver(tx, before, p); err != nil {
			return err
		}
	}
	after, err := s.readState(tx, &p.Plan, 0)
	if err != nil {
		return err
	}
	if _, err := s.Pledges.StoreLapses(tx, after, p.Plan.ID); err != nil {
		return err
	}
	if p.IsJoining() {
		text = joiningMessage(before, after)
	}
	if err := s.notifyUnit(tx, p, text+"方案："+p.As.Title); err != nil {
		return err
	}
	if err := s.askCompensated(tx, before.Plan, p); err != nil {
		return err
	}
	return s.finishSigning(tx, after, false)
}

// carryOver runs when a lift plan gets a new version p because more homes join later (后加入). It moves pledges (认缴) from
// the previous version to p for two kinds of homes: those bound by a signature both before and after the change, and
// those bound by none whose share does not rise. If the change would revive a home's older signature, it marks that
// signature as lapsed (失效) instead.
func (s *Service) carryOver(tx *gorm.DB, before *State, p *Plan) error {
	after, err := s.readState(tx, &p.Plan, 0)
	if err != nil {
		return err
	}
	var carried, takenBack []string
	for _, own := range p.Shares {
		switch id := own.PropertyID; {
		case after.Owes(id) && !before.Owes(id): // Its older signature must not become valid again.
			takenBack = append(takenBack, id)
		case after.Owes(id), !before.Owes(id) && own.Joins && own.Bill() <= before.Plan.shareOrNone(id).Bill():
			carried = append(carried, id)
		}
	}
	err = tx.Exec(lapseSignatures+" AND property_id IN ?", p.Plan.ID, p.Plan.ID, p.lineage(), takenBack).Error
	if err != nil {
		return fmt.Errorf("end the signatures on lift plan %s: %w", p.Plan.ID, err)
	}
	return s.Pledges.CarryOver(tx, p, carried)
}

// followDeclaration updates a home's pledge (认缴), and stores which lift plan is in force (生效), after the home's
// signature on a plan has changed. row is the signature, refusal or withdrawal. It concerns either the cost agreement
// or the consent to the lift occupying the home's property.
func (s *Service) followDeclaration(tx *gorm.DB, plan *model.LiftPlan, row *model.LiftSignature) error {
	state, err := s.readState(tx, plan, 0)
	if err != nil {
		return err
	}
	if row.Kind == model.LiftAgreement && !state.PaysEarlier(row.PropertyID) {
		if err := s.Pledges.FollowSignature(tx, state.Plan, cmp.Or(state.Home(row.PropertyID).Agreement, row)); err != nil {
			return err
		}
	}
	return s.finishSigning(tx, state, row.Kind == model.LiftAgreement && state.Plan.hasJoiner(row.PropertyID))
}

// finishSigning stores which lift plan version is in force, after its signatures have changed.
//
// If the version lets further homes join the lift (后加入) and is now fully signed, finishSigning first sets the pledges
// to the new shares. It then notifies the stairwell if a pledge changed or byJoiner is true. byJoiner means that the
// changed signature is a joining home's. It is needed because no pledge changes when that home signs again after its
// first signature was ruled invalid.
func (s *Service) finishSigning(tx *gorm.DB, state *State, byJoiner bool) error {
	if p := state.Plan; p.IsJoining() && state.Formed() {
		changed, err := s.Pledges.FollowShares(tx, p)
		if err == nil && (changed || byJoiner) {
			err = s.notifyUnit(tx, p, "后加入装电梯的手续签齐了，请看新的分摊\n多交的钱，等后加入的邻居交了钱，由社区退给您。方案："+p.As.Title)
		}
		if err != nil {
			return err
		}
	}
	return s.reconcile(tx, state.Plan.Plan.UnitID, "")
}
