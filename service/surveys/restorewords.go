package surveys

import (
	"maps"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/rule/opinion"
)

// A clerk who corrects a paper whose words she may not read sends hiddenWords back. The stored words then stay.

func hasHiddenWords(answers opinion.Answers) bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(answers)),
		func(value opinion.Value) bool { return strings.Contains(value.Text, hiddenWords) })
}

// restoreWords returns the answers of a corrected paper, with the words that hiddenWords stands for. It takes them from
// the first of the stored responses that has any for the question.
func (s *Service) restoreWords(typed opinion.Answers, stored []model.SurveyResponse) (opinion.Answers, error) {
	restored := maps.Clone(typed)
	for i := range stored {
		earlier, err := s.answersOf(&stored[i])
		if err != nil {
			return nil, err
		}
		for code, value := range restored {
			if words := earlier[code].Text; words != "" {
				value.Text = strings.Replace(value.Text, hiddenWords, words, 1)
				restored[code] = value
			}
		}
	}
	if hasHiddenWords(restored) {
		return nil, fault.InvalidField("body.answers", hiddenWords+"不是这户写的话，请照问卷重新录入")
	}
	return restored, nil
}

// restoreOnPaper is restoreWords for the response that a paper replaces. Other answers are returned as they are.
func (s *Service) restoreOnPaper(tx *gorm.DB, row *model.SurveyResponse,
	typed opinion.Answers) (opinion.Answers, error) {
	if row.Channel != model.SurveyAtDoor || !hasHiddenWords(typed) {
		return typed, nil
	}
	earlier, err := s.lockResponse(tx, row.SurveyID, row.PartyID)
	if err != nil {
		return nil, err
	}
	if earlier.ID == "" {
		return s.restoreWords(typed, nil)
	}
	return s.restoreWords(typed, []model.SurveyResponse{*earlier})
}

// restoreOnForm is restoreWords for the questionnaire on a paper ballot. Other answers are returned as they are.
func (s *Service) restoreOnForm(tx *gorm.DB, surveyID string, f FilledForm) (opinion.Answers, error) {
	if !f.IsPaper || !hasHiddenWords(f.Answers) {
		return f.Answers, nil
	}
	forms, err := formsOf(tx, surveyID, f.PropertyID)
	if err != nil {
		return nil, err
	}
	var stored []model.SurveyResponse
	for _, form := range forms {
		stored = append(stored, model.SurveyResponse{ID: form.ID, Answers: form.Answers, Sealed: form.Sealed})
	}
	return s.restoreWords(f.Answers, stored)
}
