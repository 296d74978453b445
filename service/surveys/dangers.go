package surveys

import (
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/complaint"
	"gongdi/model/rule/opinion"
)

// namesDanger reports whether a written answer states a danger, by the rule for complaints.
func namesDanger(questions []opinion.Question, answers opinion.Answers, written time.Time) bool {
	return slices.ContainsFunc(questions, func(q opinion.Question) bool {
		text := answers[q.Code].Text
		return q.Type == opinion.Text && text != "" && len(complaint.FindDangers(text, quantity.DateOf(written))) > 0
	})
}

// noteDanger makes a danger in a home's remarks a task of the office. The mark is the home's, so that the task
// outlasts an answer that is replaced or refused before anybody has read it.
func (s *Service) noteDanger(tx *gorm.DB, v *model.Survey, home string, questions []opinion.Question,
	answers opinion.Answers) error {
	if !isReadByDoor(v) || !namesDanger(listReadByDoor(questions), answers, s.Now()) {
		return nil
	}
	const mark = "UPDATE survey_homes SET danger_at = ? WHERE survey_id = ? AND property_id = ?"
	if err := tx.Exec(mark, s.Now(), v.ID, home).Error; err != nil {
		return fmt.Errorf("note a danger in survey %s: %w", v.ID, err)
	}
	return nil
}

// markDangersRead ends the tasks of homes, unless they have named a danger again since they were read.
func markDangersRead(tx *gorm.DB, surveyID string, noted map[string]time.Time) error {
	const unmark = "UPDATE survey_homes SET danger_at = NULL WHERE survey_id = ? AND property_id = ? AND danger_at <= ?"
	for home, at := range noted {
		if err := tx.Exec(unmark, surveyID, home, at).Error; err != nil {
			return fmt.Errorf("mark a danger in survey %s as read: %w", surveyID, err)
		}
	}
	return nil
}
