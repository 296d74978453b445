package events

import (
	"gongdi/model"
	"gongdi/service/lifts"
	"gongdi/service/registry/binding"
	"gongdi/service/support/endings"
	"gongdi/service/voting"
)

// verifyAndCorrectEvent defines the change record (变更登记) that verifies a resident's identity and corrects the owners'
// list (核对身份并更正名册). It cannot be reverted as a whole. To undo it, staff correct the list again or revert the resulting
// change of owners, and unbind the account.
func (s *Services) verifyAndCorrectEvent() endings.Event {
	return endings.Event{
		Kind: binding.KindMending, Title: "核对身份并更正名册", Right: model.EditRegistry,
		Causes:  binding.ListWords,
		Prepare: func(r *endings.Run) error { return s.Bindings.PrepareMending(r, hasVoteOrLift) },
		Consequences: []endings.Consequence{
			{Tables: "roll_properties", Apply: chooseCorrections},
			{Tables: "bindings owners property_changes", Apply: s.Bindings.ApplyMending},
			{Tables: "roll_properties", Apply: s.followCoOwner},
			// A co-owner's answer from before verification can count as her own only after the voter roll is corrected.
			{Tables: "waiting_answers", Apply: func(r *endings.Run) error {
				return s.Registry.RequestChanged(r.Tx, r.SubjectID)
			}},
		},
		Columns:    "binding_id",
		Unaffected: map[string]string{"it counts only while its binding does": "lift_organisers"},
	}
}

// hasVoteOrLift reports whether a vote or a lift project is under way at the home that r concerns.
func hasVoteOrLift(r *endings.Run) (bool, error) {
	if running, err := voting.IsRunningAt(r, r.PageID); err != nil || running {
		return running, err
	}
	return lifts.IsRunningAt(r.Tx, r.PageID)
}

func chooseCorrections(r *endings.Run) error {
	var answer binding.ListCorrection
	if err := r.ReadInput(&answer); err != nil {
		return err
	}
	if answer.CorrectRolls {
		voting.ApplyCorrectionsAtOnce(r)
	}
	return nil
}

func (s *Services) followCoOwner(r *endings.Run) error {
	if r.Cause != binding.ListCoOwner {
		return nil
	}
	return s.Voting.ProposeCoOwner(r, r.PageID)
}
