package lifts

import (
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/service/support/endings"
	"gongdi/service/support/figurelog"
	"gongdi/service/voting"
	"gongdi/service/voting/motion"
)

// reconcile locks a stairwell's lift plans, and stores which plan is in force and which signatures and pledges have
// lapsed (失效). It also asks owners for missing signatures. annulmentID may be empty. If it is the id of a vote's
// annulment (撤销), the lapses which that annulment causes are marked with it, so that reverting the annulment can undo
// them.
//
// Call it both before and after changing a vote or a signature. Plans written by older releases may not have these
// facts stored, and the first call works them out while the old vote and signatures are still there.
func (s *Service) reconcile(tx *gorm.DB, unitID, annulmentID string) error {
	if err := s.DB.LockRows(tx, "lift_plans", "unit_id = ?", unitID); err != nil {
		return err
	}
	states, err := s.readStates(tx, openPlansOfUnit, unitID)
	if err != nil {
		return err
	}
	if err := s.markRivals(tx, states); err != nil {
		return err
	}
	for _, state := range states {
		if err := s.storeForce(tx, state); err != nil {
			return err
		}
		by := state.Plan.Plan.ID
		if annulmentID != "" && state.Verdict == voting.VerdictAnnulled && state.Record == nil {
			by = annulmentID
		}
		if state.HasEnded() {
			if err := s.storeLapse(tx, state, by); err != nil {
				return err
			}
		}
		if err := s.Pledges.ReviewSettlement(tx, state, by); err != nil {
			return err
		}
		if err := s.requestSignatures(tx, state); err != nil {
			return err
		}
	}
	return nil
}

const lapseSignatures = `UPDATE lift_signatures SET lapsed_by = ?
WHERE plan_id = ? AND version IN ? AND kind = 'agreement' AND lapsed_by = ''`

// storeLapse marks the pledges and signatures on a lift plan that will not go ahead as lapsed (失效). If there were any,
// it notifies the plan's stairwell. The argument by is stored on each of them. It is the id of the annulment (撤销) if
// they lapse because the plan's vote was annulled, and otherwise the plan's own id.
func (s *Service) storeLapse(tx *gorm.DB, state *State, by string) error {
	p := state.Plan
	pledges, err := s.Pledges.StoreLapses(tx, state, by)
	if err != nil {
		return err
	}
	signatures := tx.Exec(lapseSignatures, by, p.Plan.ID, p.lineage())
	if signatures.Error != nil {
		return fmt.Errorf("end the signatures on lift plan %s: %w", p.Plan.ID, signatures.Error)
	}
	if pledges == 0 && signatures.RowsAffected == 0 {
		return nil
	}
	why := "表决没有通过，或者已经取消"
	if state.End() == model.LiftEndVoteEnded {
		why = state.Verdict.CaveatText()
	} else if state.Rival != nil {
		why = "本单元按“" + state.Rival.As.Title + "”办"
	}
	return s.notifyUnit(tx, p, "电梯方案“"+p.As.Title+"”上签的字、答应的钱都不算了\n"+why+
		"。为它交过钱的，请找社区办退款。如果已经花了钱，各家分担多少，等社区算账。")
}

// eachVotedPlan calls fn for each open lift plan that the motion m votes on. If m is an owners' assembly (业主大会), it
// covers all of its motions.
func eachVotedPlan(tx *gorm.DB, m *model.Motion, fn func(votedPlan) error) error {
	for _, q := range m.Motions() {
		if q.Subject != "lift" {
			continue
		}
		plans, err := listVotedPlans(tx, q.ID)
		if err != nil {
			return err
		}
		for _, p := range plans {
			if err := fn(p); err != nil {
				return err
			}
		}
	}
	return nil
}

// FollowOutcome implements voting.OutcomeHook. It updates which lift plan is in force, and which signatures and pledges
// have lapsed, after a vote's outcome has changed.
func (s *Service) FollowOutcome(tx *gorm.DB, m *model.Motion) error {
	// A stairwell's vote overrides an offline record even if no plan is linked to the vote.
	if m.ScopeType == model.ScopeUnit {
		return s.reconcileUnit(tx, m.ScopeID)
	}
	return eachVotedPlan(tx, m, func(p votedPlan) error { return s.reconcileUnit(tx, p.UnitID) })
}

// FollowEnding returns a step of the change records (变更登记) that annul, replace or reinstate a vote's decision. The step
// stores which lift plans are in force, and which signatures and pledges have lapsed (失效). It also runs when such a
// record is reverted. Each record runs the step both before and after changing the decision, as reconcile requires.
func (s *Service) FollowEnding() endings.Consequence {
	follow := forVotedPlans(func(r *endings.Run, p votedPlan) error {
		if err := figurelog.RecordPurpose(r.Tx, model.Purpose{Type: model.ForLift, ID: p.ID}); err != nil {
			return err
		}
		return s.reconcile(r.Tx, p.UnitID, r.ID)
	})
	return endings.Consequence{Tables: "lift_plan_versions", Apply: follow, Revert: follow}
}

func forVotedPlans(fn func(*endings.Run, votedPlan) error) func(*endings.Run) error {
	return func(r *endings.Run) error {
		m, err := motion.Read(r.Tx, r.SubjectID)
		if err != nil {
			return err
		}
		return eachVotedPlan(r.Tx, m, func(p votedPlan) error { return fn(r, p) })
	}
}

// RestoreLapsed returns a handler that runs when a vote's annulment, recorded by mistake, is reverted. It restores the
// lift signatures and pledges that had lapsed (失效).
//
// Choice: a home that got its money back in the meantime must sign again. Restoring its pledge would make it owe that
// money without having been asked.
func (s *Service) RestoreLapsed() endings.Consequence {
	return endings.Consequence{Tables: "lift_plan_versions", Revert: forVotedPlans(s.restoreLapsed)}
}

func (s *Service) restoreLapsed(r *endings.Run, p votedPlan) error {
	state, err := s.StateIn(r.Tx, p.ID, 0)
	if err != nil {
		return err
	}
	if state.HasEnded() {
		r.Describe("电梯方案“%s”的签署和答应的出资不恢复：表决仍无效，或者另一个方案已经生效", p.Title)
		return nil
	}
	stayOut, err := s.Pledges.RestoreLapsed(r.Tx, state.Plan, &r.Ending)
	if err != nil {
		return err
	}
	err = r.Tx.Exec(
		"UPDATE lift_signatures SET lapsed_by = '' WHERE plan_id = ? AND lapsed_by = ? AND property_id NOT IN ?",
		p.ID, r.ID, slices.Concat(stayOut, []string{""})).Error // NOT IN an empty list matches nothing
	if err != nil {
		return fmt.Errorf("restore the signatures on lift plan %s: %w", p.ID, err)
	}
	if err := s.withdrawStruckSince(r, p.ID); err != nil {
		return err
	}
	if err := s.Pledges.ReviewIntentions(r.Tx, p.ID); err != nil {
		return err
	}
	r.Describe("电梯方案“%s”上因这次撤销而失效的签署和答应的出资恢复；其间办过退款的不恢复。撤销以前有结算的随之恢复，其间的结算失效", p.Title)
	if len(stayOut) > 0 {
		r.Describe("%d 户须重新签署或答应出资", len(stayOut))
	}
	news := "装电梯的表决仍然有效，请看看您家的签字"
	if state.IsSuspended() {
		news = suspendedNews
	}
	if err := s.notifyUnit(r.Tx, state.Plan, news+"\n先前的撤销登记错了。这期间退过钱的，要重新签字才算参加。方案："+p.Title); err != nil {
		return err
	}
	return s.reconcile(r.Tx, p.UnitID, "")
}

const homesStruckSince = "SELECT DISTINCT s.property_id FROM lift_signatures s JOIN " + endings.Effective + ` e
ON e.id = s.ending_id WHERE s.plan_id = ? AND s.kind = 'agreement' AND e.effective_at >= ? ORDER BY 1`

// withdrawStruckSince runs when the annulment of a lift's vote is reverted, which restores the homes' pledges (认缴). It
// withdraws the pledge again for each home whose signature on the agreement was ruled invalid (作废) in the meantime,
// unless another signature still binds the home.
func (s *Service) withdrawStruckSince(r *endings.Run, planID string) error {
	var homes []string
	if err := r.Tx.Raw(homesStruckSince, planID, r.EffectiveAt).Scan(&homes).Error; err != nil {
		return fmt.Errorf("find the struck signatures on lift plan %s: %w", planID, err)
	}
	state, err := s.StateIn(r.Tx, planID, 0)
	if err != nil {
		return err
	}
	for _, home := range homes {
		if state.Home(home) == nil || state.Owes(home) {
			continue
		}
		if err := s.Pledges.FollowSignature(r.Tx, state.Plan, &model.LiftSignature{PropertyID: home}); err != nil {
			return err
		}
	}
	return nil
}
