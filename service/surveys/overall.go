package surveys

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/opinion"
)

// FindRated returns the index of the question that yields an estate's satisfaction rate (满意率), or -1. A survey has no
// such question if it asks for consent to renewal (改造意愿) or is handed out with a ballot.
func FindRated(v *model.Survey, questions []opinion.Question) int {
	if v.MotionID != "" || opinion.AsksConsent(questions) {
		return -1
	}
	return opinion.FindSatisfaction(questions)
}

// markOverall detects a survey's overall satisfaction question by its wording and marks it, unless the author has
// marked one.
func markOverall(v *model.Survey) error {
	questions, err := Questions(v)
	if err != nil || !opinion.MarkOverall(v.Title, questions) {
		return err
	}
	text, err := json.Marshal(questions)
	if err != nil {
		return fmt.Errorf("encode the questions of survey %s: %w", v.ID, err)
	}
	v.Questions = string(text)
	return nil
}

// surveysToMark selects the surveys in which BackfillOverall tries to mark the overall satisfaction question (总体评价题).
// They are published, have a satisfaction question and are not attached to a vote. Surveys whose answers were erased
// are left out.
const surveysToMark = `SELECT s.id FROM surveys s WHERE s.stage = 'published' AND s.motion_id = ''
AND s.questions LIKE '%"satisfaction"%' AND (
EXISTS (SELECT 1 FROM survey_responses r WHERE r.survey_id = s.id AND (r.answers <> '{}' OR r.sealed <> ''))
OR EXISTS (SELECT 1 FROM survey_answers a WHERE a.survey_id = s.id)
OR EXISTS (SELECT 1 FROM survey_papers p WHERE p.survey_id = s.id AND p.content <> '')
OR NOT EXISTS (SELECT 1 FROM survey_responses r WHERE r.survey_id = s.id)
AND NOT EXISTS (SELECT 1 FROM survey_papers p WHERE p.survey_id = s.id)
AND NOT EXISTS (SELECT 1 FROM survey_participants p WHERE p.survey_id = s.id)) ORDER BY s.id`

// BackfillOverall marks which question measures overall satisfaction (总体评价题) in surveys that earlier releases
// published.
//
// It skips surveys whose answers Erase has deleted after the retention period. For an estate with few responses, such a
// survey may retain the counts of its first satisfaction question only. Marking a different question would leave that
// estate without a satisfaction rate.
func (s *Service) BackfillOverall(ctx context.Context) error {
	var ids []string
	if err := s.DB.Read(ctx).Raw(surveysToMark).Scan(&ids).Error; err != nil {
		return fmt.Errorf("list the surveys to mark: %w", err)
	}
	for some := range slices.Chunk(ids, 100) {
		if err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error { return markStored(tx, some) }); err != nil {
			return fmt.Errorf("mark overall questions: %w", err)
		}
	}
	return nil
}

func markStored(tx *gorm.DB, ids []string) error {
	for _, id := range ids {
		v, err := readSurvey(tx, surveyByID, id)
		if err != nil {
			return err
		}
		if err := markOverall(v); err != nil {
			return err
		}
		if err := tx.Exec("UPDATE surveys SET questions = ? WHERE id = ?", v.Questions, id).Error; err != nil {
			return err
		}
	}
	return nil
}
