package surveys

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
)

var errNothingToDeny = fault.New(fault.Conflict, "nothing_to_deny", "工作人员没有替这一户填过改造意愿，或者业主已经自己改过了")

// FindDeniable returns the survey answer on consent to renewal (改造意愿) that staff entered for one of the caller's homes.
// The owner can then say that it is not theirs (不是我答的), even after the survey closed. propertyID may be empty if there
// is only one such answer.
func (s *Service) FindDeniable(ctx context.Context, caller model.Caller, surveyID,
	propertyID string) (GivenAnswers, error) {
	v, err := s.FindForResident(ctx, caller, surveyID)
	if errors.Is(err, fault.ErrNotFound) {
		err = fault.InvalidField("body.survey_id", "没有问过您家这份问卷")
	}
	if err != nil {
		return GivenAnswers{}, err
	}
	given, err := s.ListOwnResponses(ctx, caller, v)
	given = slices.DeleteFunc(given, func(g GivenAnswers) bool {
		return g.EnteredConsent == "" || propertyID != "" && g.PropertyID != propertyID
	})
	switch {
	case err != nil:
		return GivenAnswers{}, err
	case len(given) == 0:
		return GivenAnswers{}, errNothingToDeny
	case len(given) > 1:
		return GivenAnswers{}, fault.InvalidField("body.property_id", "您绑定了不止一户，请选择是哪一户")
	}
	return given[0], nil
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
