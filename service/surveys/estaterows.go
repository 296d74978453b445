package surveys

import (
	"fmt"

	"gongdi/service/endings"
	"gongdi/service/registry"
)

// RowsOfEstate move with an estate.
var RowsOfEstate = []registry.EstateRows{
	{Table: "surveys", Words: "问卷", Where: "audience_id IN " + registry.PlacesOfEstate},
}

// RefreshLabels lets drafts follow a renamed place.
var RefreshLabels = registry.RefreshLabels("surveys", "audience_label", "audience_id", "stage = 'draft'")

const openInCommunity = `SELECT id, title FROM surveys s WHERE audience_type = 'community' AND area_code = ?
AND stage = 'published' AND closed_at IS NULL AND closes_at > ?
AND EXISTS (SELECT 1 FROM survey_homes h WHERE h.survey_id = s.id AND h.estate_id = ?) ORDER BY id`

// LeaveCommunitySurveys points out the former community's open surveys, whose homes were frozen when published.
var LeaveCommunitySurveys = registry.FollowEstate("surveys", func(r *endings.Run, m registry.Relocation) error {
	var open []struct{ ID, Title string }
	if err := r.Tx.Raw(openInCommunity, m.From.AreaCode, r.Now, r.EstateID).Scan(&open).Error; err != nil {
		return fmt.Errorf("find the open surveys of community %s: %w", m.From.AreaCode, err)
	}
	for _, v := range open {
		if err := r.AddTask("全社区问卷《"+v.Title+"》仍归原社区，本小区居民照常作答，纸质答卷须由街道录入", "/surveys/"+v.ID); err != nil {
			return err
		}
	}
	return nil
})
