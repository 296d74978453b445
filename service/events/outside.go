package events

import (
	"gongdi/model"
	"gongdi/service/lifts"
	"gongdi/service/notices"
	"gongdi/service/outside"
	"gongdi/service/support/endings"
)

func (s *Services) outsideEvents() []endings.Event {
	return []endings.Event{{
		Kind: outside.KindRecorded, Title: "线下登记", Right: model.EditProjects,
		Prepare: s.Outside.Prepare(lifts.FindRecordedPlan), PrepareRevert: outside.RequireTwo,
		Consequences: []endings.Consequence{
			outside.Follow("outside_records", outside.Explain),
			outside.Follow("publicity_terms", notices.WarnOfShortPublicity),
			outside.Follow("project_steps estate_managements", s.Projects.FollowRecord),
			outside.Follow("lift_plan_versions", s.Lifts.FollowRecord),
			outside.Follow("collections", s.Collections.FollowRecord),
			outside.Follow("resident_tidings", outside.NotifyOwners),
		},
		Columns:    "outside_record_id",
		Unaffected: map[string]string{"an objection is answered in any case": "complaints"},
	}}
}
