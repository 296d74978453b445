package events

import (
	"slices"

	"gongdi/model"
	"gongdi/service/committees"
	"gongdi/service/funds"
	"gongdi/service/lifts"
	"gongdi/service/projects"
	"gongdi/service/schemes"
	"gongdi/service/support/endings"
	"gongdi/service/voting"
)

func (s *Services) decisionEvents() []endings.Event {
	// Projects and funds read a vote's decision afresh whenever they need it, so only work that is already done needs a
	// review here.
	reviews := []endings.Consequence{
		voting.ReviewAdopted("project_steps estate_managements", projects.ReviewDecision),
		voting.ReviewAdopted("scheme_versions", schemes.ReviewDecision),
		voting.ReviewAdopted("lift_plan_versions", lifts.ReviewDecision),
		voting.ReviewAdopted("vouchers fund_raises", funds.ReviewDecision),
		voting.ReviewAdopted("resident_bodies body_members", committees.ReviewElection),
	}

	annulled := s.newDecisionEvent(voting.KindAnnulled, "撤销决定", s.Voting.StoreAnnulment(), s.Voting.SettleReplaced())
	annulled.Causes, annulled.Consequences = model.Annullers, append(annulled.Consequences, reviews...)
	annulled.Consequences = append(annulled.Consequences, s.Lifts.RestoreLapsed())
	annulled.Prepare, annulled.PrepareRevert = s.Voting.PrepareAnnulment, s.Voting.LockDecision

	replaced := s.newDecisionEvent(voting.KindReplaced, "决定被取代", s.Voting.AddReplacement())
	replaced.Consequences = append(replaced.Consequences, reviews...)

	restored := s.newDecisionEvent(voting.KindRestored, "取代失效", s.Voting.RemoveReplacement())
	restored.Unaffected["the replacement undid nothing"] =
		"estate_managements scheme_versions vouchers fund_raises resident_bodies body_members"

	return []endings.Event{annulled, replaced, restored, s.Voting.NewUpholdEvent()}
}

func (s *Services) newDecisionEvent(kind, title string, consequences ...endings.Consequence) endings.Event {
	consequences = append(consequences, s.Voting.FollowChallenges())
	lapses := []endings.Consequence{s.Lifts.FollowEnding()}
	return endings.Event{
		Kind: kind, Title: title, Right: model.AnnulDecisions, ReadRight: model.ConductMotions,
		Prepare: s.Voting.LockDecision, Consequences: slices.Concat(lapses, consequences, lapses),
		Columns: "motion_id vote_id assembly_id",
		Unaffected: map[string]string{
			"the signed count and its evidence stay": `results motion_lots motion_events assembly_motions roll_voters
				roll_properties roll_corrections struck_voters ballots voided_ballots paper_receipts scrutineers
				roll_bases roll_labels roll_omissions service_records`,
			"it ended with the seal": `sheet_ballots paper_readings disputes grants roll_reports door_visits deliveries
				motion_reminders sms_runs surveys waiting_answers`,
			"calling ended with the vote":      "call_sessions phone_calls",
			"owners may still check the count": "evidence_requests",
		},
	}
}
