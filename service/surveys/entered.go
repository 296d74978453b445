package surveys

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/opinion"
)

// ReadEnteredConsent returns, as the text shown to an owner, how the survey response that the act stands for
// answered the consent question. It returns "" if the response was taken back or erased.
func (s *Service) ReadEnteredConsent(db *gorm.DB, a *model.Act) (string, error) {
	const query = `SELECT answers FROM survey_responses r WHERE r.id = @response AND ` + EntryID + ` = @entry
UNION ALL SELECT answers FROM replaced_responses WHERE id = @entry`
	text, err := store.Value[string](db, "entry "+a.ID, query, map[string]any{"response": a.PaperID, "entry": a.ID})
	if err != nil || text == "" || text == noAnswers {
		return "", err
	}
	v, err := readSurvey(db, surveyByID, a.SurveyID)
	if err != nil {
		return "", err
	}
	questions, err := Questions(v)
	if err != nil {
		return "", err
	}
	answers, err := opinion.Decode(text)
	return sayConsent(&questions[markedConsent(questions)], answers), err
}

// CountEnteredConsents counts the responses from one estate that staff entered in a non-anonymous survey, and that
// answer the question on consent to the renewal. A response whose answers have been erased is counted too.
func (s *Service) CountEnteredConsents(ctx context.Context, v *model.Survey, estateID string) (int64, error) {
	questions, err := Questions(v)
	i := markedConsent(questions)
	if err != nil || i < 0 {
		return 0, err
	}
	const query = "SELECT id, answers FROM survey_responses WHERE survey_id = ? AND estate_id = ? AND channel = ?"
	var rows []model.SurveyResponse
	if err := s.DB.Read(ctx).Raw(query, v.ID, estateID, model.SurveyAtDoor).Scan(&rows).Error; err != nil {
		return 0, fmt.Errorf("read the entered answers of survey %s: %w", v.ID, err)
	}
	var entered int64
	for j := range rows {
		answers, err := s.answersOf(&rows[j])
		if err != nil {
			return 0, err
		}
		if _, isGiven := answers[questions[i].Code]; isGiven || len(answers) == 0 {
			entered++
		}
	}
	return entered, nil
}

// EnteredCount holds how many of an estate's responses to a non-anonymous survey came through staff. Staff either typed
// the response in, or accepted it from a resident who was not yet verified (核对计入).
type EnteredCount struct {
	SurveyID, EstateID string
	Entered, Accepted  int64 // Accepted is part of Entered
}

const enteredByEstate = `SELECT survey_id, estate_id, COUNT(*) AS entered,
SUM(CASE WHEN channel = 'accepted' THEN 1 ELSE 0 END) AS accepted FROM survey_responses
WHERE survey_id IN ? AND channel <> 'mini_program' GROUP BY survey_id, estate_id`

// CountEntered counts, by survey and estate, the responses that staff typed in, or checked and counted for an
// unverified resident (核对计入). It omits counts of zero.
func (s *Service) CountEntered(ctx context.Context, surveyIDs []string) (counts []EnteredCount, _ error) {
	return store.All[EnteredCount](s.DB.Read(ctx), "the count of the responses that staff entered", enteredByEstate,
		surveyIDs)
}
