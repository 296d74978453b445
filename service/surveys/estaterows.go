package surveys

import (
	"fmt"

	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/endings"
	"gongdi/service/waiting/answercount"
)

// RowsOfEstate lists this package's tables whose area_code is a copy of their estate's, and so must be updated when the
// estate moves.
var RowsOfEstate = []registry.EstateRows{
	{Table: "surveys", Words: "问卷", Where: "audience_id IN " + registry.PlacesOfEstate},
}

// RefreshLabels updates the audience label of draft surveys when their estate, building or stairwell is renamed.
var RefreshLabels = registry.RefreshLabels("surveys", "audience_label", "audience_id", "stage = 'draft'")

// communitySurveys selects the surveys that LeaveCommunitySurveys may have to transfer when the estate @estate moves
// out of the community @from. Each is a published survey of a whole community, and its audience includes homes of that
// estate. It is either managed by @from and has no result yet, or already managed by the street @street. The column
// split is true if some homes in the survey's audience now lie outside the community that it was addressed to.
const communitySurveys = `SELECT v.id, v.title, v.area_code, v.audience_id,
EXISTS (SELECT 1 FROM survey_homes h JOIN estates e ON e.id = h.estate_id
WHERE h.survey_id = v.id AND e.area_code <> v.audience_id) AS split
FROM surveys v WHERE v.audience_type = 'community' AND v.stage = 'published'
AND (v.area_code = @street OR v.area_code = @from AND (v.closed_at IS NULL AND v.closes_at > @now
OR ` + IsCounting + `))
AND EXISTS (SELECT 1 FROM survey_homes h WHERE h.survey_id = v.id AND h.estate_id = @estate) ORDER BY v.id`

type communitySurvey struct {
	ID, Title, AreaCode, AudienceID string
	Split                           bool
}

// LeaveCommunitySurveys runs when an estate moves to another community. The old community may have a community-wide
// survey that includes the estate and has no result yet. Such a survey is transferred to the street, so that the
// old community no longer sees the estate's answers. It is transferred back once all the surveyed homes lie in the old
// community again.
//
// Hiding only the estate's rows would not suffice. The estate's answers could be derived from the totals by
// subtraction, and an anonymous answer names no home to filter by.
var LeaveCommunitySurveys = registry.FollowEstate("surveys", func(r *endings.Run, m registry.Relocation) error {
	args := answercount.Parameters(r.Now)
	args["estate"] = r.EstateID
	args["from"] = m.From.AreaCode
	args["street"] = model.StreetOf(m.From.AreaCode)
	var found []communitySurvey
	if err := r.Tx.Raw(communitySurveys, args).Scan(&found).Error; err != nil {
		return fmt.Errorf("find the community surveys of estate %s: %w", r.EstateID, err)
	}
	for _, v := range found {
		if err := handOverSurvey(r, v); err != nil {
			return err
		}
	}
	return nil
})

func handOverSurvey(r *endings.Run, v communitySurvey) error {
	area := v.AudienceID
	if v.Split {
		area = model.StreetOf(area)
	}
	if area == v.AreaCode {
		return nil
	}
	if err := r.Tx.Exec("UPDATE surveys SET area_code = ? WHERE id = ?", area, v.ID).Error; err != nil {
		return fmt.Errorf("hand over survey %s: %w", v.ID, err)
	}
	if !v.Split {
		r.Describe("全社区问卷《%s》交还社区管理", v.Title)
		return nil
	}
	task := "全社区问卷《" + v.Title + "》改由街道管理，社区不能再看答卷和统计；居民照常作答，各社区录入本辖区的纸质答卷。请告知两个社区"
	return r.AddTask(task, "/surveys/"+v.ID)
}
