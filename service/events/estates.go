package events

import (
	"fmt"
	"slices"
	"strings"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/service/committees"
	"gongdi/service/complaints"
	"gongdi/service/funds"
	"gongdi/service/jobs"
	"gongdi/service/lifts"
	"gongdi/service/notices"
	"gongdi/service/privacy"
	"gongdi/service/projects"
	"gongdi/service/registry"
	"gongdi/service/schemes"
	"gongdi/service/support/endings"
	"gongdi/service/surveys"
	"gongdi/service/voting"
	"gongdi/service/voting/doors"
)

// RowsOfEstate lists the tables whose rows copy their estate's area code, which must be updated when the estate moves
// to another community. The table of change records (变更登记) is updated separately.
var RowsOfEstate = slices.Concat(voting.RowsOfEstate, notices.RowsOfEstate, surveys.RowsOfEstate,
	complaints.RowsOfEstate, schemes.RowsOfEstate, lifts.RowsOfEstate, projects.RowsOfEstate, funds.RowsOfEstate,
	committees.RowsOfEstate, registry.RowsOfEstate, privacy.RowsOfEstate)

func (s *Services) estateEvents() []endings.Event {
	return []endings.Event{{
		Kind: registry.EstateRenamed, Title: "小区更名", Right: model.EditRegistry,
		Prepare: s.Registry.PrepareRelocation, PrepareRevert: s.Registry.PrepareRelocation,
		Consequences: append([]endings.Consequence{
			registry.RelocateEstate,
			moveRows(voting.RowsOfEstate), // The rows do not move, but their cached statistics contain the estate's name.
			registry.AnnounceRelocation,
		}, s.labelConsequences()...),
		Columns:    "scope_label audience_label unit_label",
		Unaffected: map[string]string{"it was announced under the name of its day": "meetings"},
	}, {
		Kind: registry.EstateMoved, Title: "调整所属社区", Right: model.MoveEstates, ReadRight: model.EditRegistry,
		Prepare: s.Registry.PrepareRelocation, PrepareRevert: s.Registry.PrepareRelocation,
		Consequences: append([]endings.Consequence{
			registry.RelocateEstate,
			registry.FollowEstate("endings", func(r *endings.Run, m registry.Relocation) error {
				return r.MoveEstate(m.To.AreaCode)
			}),
			moveRows(RowsOfEstate),
			voting.ChangeConvener,
			s.Voting.Authority.CarryBars(),
			registry.HandOverImports,
			jobs.RevokeExports,
			doors.ReleaseGrid,
			notices.LeaveCommunityNotices,
			surveys.LeaveCommunitySurveys,
			registry.AnnounceRelocation,
		}, s.labelConsequences()...),
		Columns: "area_code estate_id",
		Unaffected: map[string]string{
			"their area is read from the estate": `bindings body_members buildings estate_findings project_days
				doubts outside_records owners properties survey_homes survey_responses units`,
			"what was recorded of an area on its day": "assessments audit_log overview_days",
			"an office's own, not an estate's": `area_settings assessment_items assessment_objections bank_lists
				joint_decisions joint_meetings lift_presets staff supervision_visits`,
		},
	}}
}

// labelConsequences returns the steps that refresh the copies of a place's name after it is renamed or moved. They
// update renewal schemes, lift plans without a signature, and drafts of votes, notices and surveys.
func (s *Services) labelConsequences() []endings.Consequence {
	return []endings.Consequence{voting.RefreshLabels, notices.RefreshLabels, surveys.RefreshLabels,
		schemes.RefreshLabels, lifts.RefreshLabels}
}

func moveRows(all []registry.EstateRows) endings.Consequence {
	tables := slicex.Map(all, func(rows registry.EstateRows) string { return rows.Table })
	return registry.FollowEstate(strings.Join(tables, " "), func(r *endings.Run, m registry.Relocation) error {
		var counts []string
		for _, rows := range all {
			n, err := rows.Move(r.Tx, r.EstateID, m.To.AreaCode, r.Now)
			if err != nil {
				return err
			}
			if n > 0 && rows.Words != "" {
				counts = append(counts, fmt.Sprintf("%s %d 项", rows.Words, n))
			}
		}
		if len(counts) > 0 {
			r.Describe("随名册一并移交：%s", strings.Join(counts, "、"))
		}
		return nil
	})
}
