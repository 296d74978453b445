package surveys

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/rule/opinion"
)

const (
	surveysOfEstates = `SELECT v.*, (SELECT COUNT(*) FROM survey_responses r WHERE r.survey_id = v.id)
+ (SELECT COUNT(*) FROM survey_participants p WHERE p.survey_id = v.id) AS answered
FROM surveys v WHERE v.area_code IN (SELECT e.area_code FROM estates e WHERE e.id IN @estates)
AND v.audience_type = 'estate' AND v.audience_id IN @estates ORDER BY v.closes_at DESC, v.id DESC`
	endedWithin = `SELECT v.* FROM surveys v WHERE v.stage = 'published' AND (v.closed_at IS NOT NULL
OR v.closes_at <= @now) AND (v.audience_type = 'estate' AND v.audience_id = @estate
OR v.audience_type = 'building' AND v.audience_id IN (SELECT b.id FROM buildings b WHERE b.estate_id = @estate)
OR v.audience_type = 'unit' AND v.audience_id IN (SELECT u.id FROM units u WHERE u.estate_id = @estate))
ORDER BY v.closes_at, v.id`
)

// ListOfEstates lists the surveys of some whole estates, drafts included, the latest closing first.
func ListOfEstates(tx *gorm.DB, estateIDs []string) ([]EstateSurvey, error) {
	var rows []struct {
		model.Survey
		Answered int64
	}
	if err := tx.Raw(surveysOfEstates, map[string]any{"estates": estateIDs}).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("list the surveys of estates: %w", err)
	}
	out := make([]EstateSurvey, 0, len(rows))
	for i := range rows {
		v := &rows[i].Survey
		questions, err := Questions(v)
		if err != nil {
			return nil, err
		}
		rates := slices.ContainsFunc(questions, func(q opinion.Question) bool { return q.Type == opinion.Satisfaction })
		out = append(out, EstateSurvey{Survey: v, Answered: rows[i].Answered, Satisfaction: rates, EndedAt: v.EndsAt()})
	}
	return out, nil
}

// EndedWithin lists the surveys of an estate, of its buildings and of its
// stairwells that are over, the earliest first.
func (s *Service) EndedWithin(ctx context.Context, estateID string) ([]model.Survey, error) {
	var rows []model.Survey
	if err := s.DB.Read(ctx).Raw(endedWithin, map[string]any{"estate": estateID,
		"now": s.Now()}).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("list the surveys within estate %s: %w", estateID, err)
	}
	return rows, nil
}
