package events

import (
	"gongdi/model"
	"gongdi/service/support/endings"
	"gongdi/service/support/identity"
	"gongdi/service/voting/doors"
)

func (s *Services) accountEvents() []endings.Event {
	return []endings.Event{{
		Kind: identity.AccountEdited, Title: "修改账号", Right: model.ManageAccounts,
		Prepare: s.Identity.PrepareEdit, PrepareRevert: s.Identity.PrepareEditRevert,
		Consequences: []endings.Consequence{s.Identity.EditAccount(), doors.RefitGrid},
		Columns:      "staff_id",
		Unaffected: map[string]string{
			"they belong to the person, who stays the same":             "staff_recovery staff_wechat resident_tidings",
			"an export is served only to the post that it was made for": "jobs",
			"they record who did something": `assessment_items assessment_objections ballots deliveries door_visits
				estate_findings estate_managements joint_decisions joint_meetings lift_hearings lift_steps mediations
				motion_events notice_postings objection_steps paper_receipts project_days project_papers project_reports
				project_steps property_changes resident_bodies roster_dry_runs roster_imports supervision_visits
				record_corrections survey_tallies call_sessions phone_calls twin_answers roll_answers last_edits`,
		},
	}}
}
