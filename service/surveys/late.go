package surveys

import (
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/opinion"
)

// FindLateDeadline returns the time until which staff may still enter paper forms (补录) for a closed survey, or nil if
// it accepts none now.
func FindLateDeadline(v *model.Survey, now time.Time) *time.Time {
	deadline := v.EndsAt().AddDate(0, 0, model.LateAnswerDays)
	if v.StatusAt(now) != model.SurveyClosed || v.Anonymous || v.MotionID != "" || v.Open || !now.Before(deadline) {
		return nil
	}
	return &deadline
}

// holdForReply locks a survey, checks that it accepts the reply now, and reports whether the reply is a late entry
// after the close.
func (s *Service) holdForReply(tx *gorm.DB, v *model.Survey, r Reply) (isLate bool, _ error) {
	if !r.Late {
		return false, s.holdOpen(tx, v)
	}
	held, err := store.LockOne[model.Survey](s.DB, tx, "survey", "surveys", v.ID)
	if err != nil || held.StatusAt(s.Now()) == model.SurveyOpen {
		return false, err
	}
	if FindLateDeadline(held, s.Now()) == nil {
		return false, ErrNotOpen.WithDetail(fmt.Sprintf("只有实名问卷能补录，且须在截止后 %d 天内、公开结果前", model.LateAnswerDays))
	}
	return true, nil
}

// checkLatePaper checks a paper survey form that staff enter after the survey has closed (补录). It rejects the form if
// the home has a response that the form does not outrank. It also rejects the form if two thirds of the surveyed homes
// in the estate have answered the question on consent to the renewal (改造意愿), because the outcome is then final.
func (s *Service) checkLatePaper(tx *gorm.DB, v *model.Survey, questions []opinion.Question,
	paper *model.SurveyResponse) error {
	const ofEstate = " WHERE survey_id = ? AND estate_id = ?"
	var rows []model.SurveyResponse
	query := "SELECT id, property_id, relation, channel, answers FROM survey_responses" + ofEstate
	if err := tx.Raw(query, v.ID, paper.EstateID).Scan(&rows).Error; err != nil {
		return fmt.Errorf("read an estate's answers to survey %s: %w", v.ID, err)
	}
	tally := opinion.NewTally(questions, v.FairlyCounts)
	for _, row := range rows {
		if row.PropertyID == paper.PropertyID {
			if err := checkLateReplacement(&row, paper); err != nil {
				return err
			}
		}
		answers, err := s.answersOf(&row)
		if err != nil {
			return err
		}
		tally.Add(answers)
	}
	consent := markedConsent(questions)
	if consent < 0 {
		return nil
	}
	var homes int64
	if err := tx.Raw("SELECT COUNT(*) FROM survey_homes"+ofEstate, v.ID, paper.EstateID).Scan(&homes).Error; err != nil {
		return fmt.Errorf("count an estate's homes in survey %s: %w", v.ID, err)
	}
	figure := tally.Figure(consent)
	participating, agree := figure.CountConsent()
	if hasQuorum, _ := opinion.DecideConsent(homes, participating, agree); hasQuorum {
		return ErrNotOpen.WithDetail("这个小区已有三分之二的户回答了改造意愿，结论已定，不能再补录")
	}
	return nil
}

// checkLateReplacement returns an error unless the home's earlier response is a tenant's or relative's, and the late
// paper an owner's.
func checkLateReplacement(earlier, paper *model.SurveyResponse) error {
	switch {
	case yields(earlier, paper.Relation):
		return nil
	case isFinal(earlier), earlier.Channel == model.SurveyAccepted:
		return ErrOwnerAnswered
	}
	return ErrNotOpen.WithDetail("这户已有回答。截止后只能补录没有作答的户，或者用产权人的问卷替换租户、家里人的")
}

// describeLate returns a sentence on how many responses staff entered or accepted after the close, or "" if there are
// none.
func describeLate(db *gorm.DB, surveyID string) (string, error) {
	const query = "SELECT COUNT(*) FROM survey_responses WHERE survey_id = ? AND late = 1"
	late, err := store.Value[int64](db, "the count of the late answers of survey "+surveyID, query, surveyID)
	if err != nil || late == 0 {
		return "", err
	}
	return fmt.Sprintf("截止后补录或核对计入的有 %d 份。", late), nil
}
