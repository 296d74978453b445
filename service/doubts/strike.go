package doubts

import (
	"slices"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/endings"
	"gongdi/service/voting/motion"
)

// Errors related to ruling ballots and signatures invalid (作废).
var (
	ErrNothingToStrike = fault.New(fault.Conflict, "nothing_to_strike",
		"没有可以作废的表决票或签署：可能本户已经重新投票，或者表决已经结束")
	ErrChallenged = fault.New(fault.Conflict, "decision_challenged", "请在表决页面撤销决定，或者由两名工作人员写明理由维持决定")
)

func (s *Service) newConsequence(apply func(*endings.Run) error) endings.Consequence {
	return endings.Consequence{Apply: apply, Revert: s.reopenDoubts,
		Tables: "doubts ballots disputes lift_signatures lift_compensations pledges top_ups survey_responses"}
}

// strikeActs applies the ruling that the disputed ballot, candidacy, pledge, extra payment (补交) or lift signatures in d
// are invalid (作废), by calling the service that is responsible for them. The signed result of a sealed vote (封存) does
// not change.
func (s *Service) strikeActs(r *endings.Run, d *Doubt) error {
	a := d.Latest()
	switch a.Kind {
	case model.ActBallot:
		return s.strikeBallot(r, d)
	case model.ActCandidacy:
		return s.Voting.StrikeCandidate(r, a, d.Why)
	case model.ActAnswer:
		return s.Surveys.StrikeAnswer(r, a)
	case model.ActPledge:
		return s.Funds.StrikePledge(r, a.PledgeID)
	case model.ActTopUp:
		return s.Funds.StrikeTopUp(r, a)
	case model.ActCompensation:
		return s.Funds.Lifts.StrikeCompensations(r, d.ListActIDs())
	default:
		return s.Funds.Lifts.StrikeSignatures(r, d.ListActIDs())
	}
}

func (s *Service) strikeBallot(r *endings.Run, d *Doubt) error {
	m, err := s.Voting.LockMotion(r.Tx, d.MotionID)
	switch {
	case err != nil:
		return err
	case m.Stage == model.StageSealed:
		r.Describe("表决“%s”已经封存，签署的计票结果不变；结果页面写明有票作废", m.Title)
		return s.weighStruck(r, m.ID)
	}
	return s.Voting.StrikeBallot(r, m, d.Latest().VoterID, d.ListActIDs(), d.Why)
}

func (s *Service) weighStruck(r *endings.Run, motionID string) error {
	struck, err := readStored(r.Tx, "motion_id = ? AND status = 'struck'", motionID)
	if err != nil {
		return err
	}
	var ballotIDs []string
	for _, d := range struck {
		ballotIDs = append(ballotIDs, d.ListActIDs()...)
	}
	return s.Voting.ChallengeAfterStrike(r, motionID, ballotIDs)
}

// checkTask runs when a clerk tries to close by hand a to-do task that resulted from a ruling on a disputed ballot.
// Ballots ruled invalid after the final count may change a vote's outcome, and staff must then annul or uphold the
// vote's decision. Until they have done so, checkTask returns ErrChallenged, so that one clerk cannot simply dismiss
// the task.
func (s *Service) checkTask(r *endings.Run) error {
	_, m, err := s.lockDoubt(r)
	if err == nil && m != nil && m.IsChallenged() {
		return ErrChallenged
	}
	return err
}

func (s *Service) listRaisedBy(r *endings.Run, endingID string) ([]*Doubt, error) {
	all, err := s.Find(r.Tx, Filter{EstateID: r.EstateID, Status: model.DoubtOpen})
	return slices.DeleteFunc(all, func(d *Doubt) bool { return d.raisedBy != endingID }), err
}

// DescribeRaised returns a handler that runs when staff record or revert a sale, a death, or the unlinking of an
// account from a home. The handler tells the clerk which ballots, signatures and the like become disputed (存疑事项) as a
// result. It must run after the handlers that make the change.
func (s *Service) DescribeRaised() endings.Consequence {
	describe := func(r *endings.Run) error {
		if r.Cause == registry.CauseImport { // An import displays no descriptions and creates hundreds of change records.
			return nil
		}
		if err := s.Endings.Flush(r); err != nil {
			return err
		}
		raised, err := s.listRaisedBy(r, r.ID)
		for _, d := range raised {
			r.Describe("%s，列入“待核实”；作废之前仍然有效", d.describe())
		}
		return err
	}
	return endings.Consequence{Tables: "doubts ballots lift_signatures", Apply: describe, Revert: describe}
}

func (d *Doubt) describe() string {
	a := d.Latest()
	return "“" + a.Title + "”中" + d.Label() + "的" + model.ActWords[a.Kind] + "存疑（" + d.Why + "）"
}

// NewStrikeEvent returns the definition of a change record (变更登记) that invalidates (作废), all at once, the disputed
// signatures and ballots of a dead owner's or an impostor's account, except in votes whose counting has ended. No
// endpoint creates such a record; stored ones can be listed, confirmed and reverted.
func (s *Service) NewStrikeEvent() endings.Event {
	return endings.Event{
		Kind: registry.KindStrike, Title: "作废投票和签署", Right: model.ReviewEndings, ReadRight: model.DecideBindings,
		Prepare:       s.prepareStrikeOfAll,
		PrepareRevert: func(r *endings.Run) error { return s.Registry.LockHome(r.Tx, r.PageID) },
		Consequences:  []endings.Consequence{s.newConsequence(s.strikeAll)},
		Columns:       "binding_id",
		Unaffected: map[string]string{
			"ending the request left a task for each accepted one": "waiting_answers",
			"it counts only while its binding does":                "lift_organisers",
		},
	}
}

func (s *Service) prepareStrikeOfAll(r *endings.Run) error {
	cause, err := s.Endings.Open(r.Ctx, r.Tx, r.Caller, r.SubjectID)
	if err != nil {
		return err
	}
	r.Locate(cause.AuditObject(), cause.EstateID, cause.Label)
	r.NeedsSecond = true
	if err := s.Registry.LockHome(r.Tx, r.PageID); err != nil {
		return err
	}
	all, err := s.listStrikable(r)
	if err == nil && (len(all) == 0 || cause.Kind == registry.KindSale) {
		return ErrNothingToStrike
	}
	return err
}

func (s *Service) listStrikable(r *endings.Run) ([]*Doubt, error) {
	raised, err := s.listRaisedBy(r, r.SubjectID)
	if err != nil {
		return nil, err
	}
	var all []*Doubt
	for _, d := range raised {
		if a := d.Latest(); a.ResidentID == "" || a.PledgeID != "" {
			continue
		}
		if d.MotionID != "" {
			m, err := motion.Read(r.Tx, d.MotionID)
			if err != nil {
				return nil, err
			}
			if m.StatusAt(r.Now) == model.StatusClosed {
				continue
			}
		}
		all = append(all, d)
	}
	return all, nil
}

func (s *Service) strikeAll(r *endings.Run) error {
	all, err := s.listStrikable(r)
	if err != nil {
		return err
	}
	for _, d := range all {
		if err := s.settleDoubt(r, d, model.DoubtStruck); err != nil {
			return err
		}
	}
	return nil
}
