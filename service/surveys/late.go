package surveys

import (
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/opinion"
)

// FindLateDeadline returns the time until which staff may still type papers for a closed survey, or nil if it takes
// none now. After its counting only a named survey takes papers (补录), and one with a consent question takes none once
// staff have closed it.
func FindLateDeadline(v *model.Survey, questions []opinion.Question, now time.Time) *time.Time {
	if v.IsCounting(now) {
		return new(v.CountUntil())
	}
	deadline := v.EndsAt().AddDate(0, 0, model.LateAnswerDays)
	isFinal := v.Anonymous || v.MotionID != "" || v.Open || isConsentClosed(v, questions)
	if v.StatusAt(now) != model.SurveyClosed || isFinal || !now.Before(deadline) {
		return nil
	}
	return &deadline
}

// isConsentClosed reports whether a survey has a consent question and staff have closed it (出结果).
func isConsentClosed(v *model.Survey, questions []opinion.Question) bool {
	return v.ClosedAt != nil && !v.EndedUncounted && markedConsent(questions) >= 0
}

// checkLateEntry returns ErrNotOpen unless a survey that is neither open nor being counted takes late papers.
func checkLateEntry(v *model.Survey, now time.Time) error {
	questions, err := Questions(v)
	switch {
	case err != nil:
		return err
	case FindLateDeadline(v, questions, now) != nil:
		return nil
	case isConsentClosed(v, questions):
		return ErrNotOpen.WithDetail("这份问卷问了改造意愿，出结果以后不能再补录或撤回")
	}
	return ErrNotOpen.WithDetail(fmt.Sprintf("只有实名问卷能补录，且须在截止后 %d 天内、公开结果前", model.LateAnswerDays))
}

// admitPaper locks a named survey for a paper that staff type, and returns its current row. The first paper makes sure
// that the survey is counted. If the survey asks consent, it does so after the scheduled end too, so that the verdict
// does not depend on when the typing began.
func (s *Service) admitPaper(tx *gorm.DB, v *model.Survey, isLate bool) (*model.Survey, error) {
	held, err := s.holdForTyping(tx, v, isLate)
	if err != nil {
		return nil, err
	}
	if held.HasResult(s.Now()) {
		questions, err := Questions(held)
		if err != nil || markedConsent(questions) < 0 {
			return held, err
		}
	}
	return held, recordPapers(tx, held)
}

// checkLatePaper checks a paper that staff enter after a survey has its result (补录). It rejects the paper if the home
// has a response that the paper does not outrank.
func (s *Service) checkLatePaper(tx *gorm.DB, v *model.Survey, questions []opinion.Question,
	paper *model.SurveyResponse) error {
	if v.EndedUncounted && markedConsent(questions) >= 0 {
		if err := s.checkBelowQuorum(tx, v, questions, paper.EstateID); err != nil {
			return err
		}
	}
	earlier, err := s.lockResponse(tx, paper.SurveyID, paper.PartyID)
	if err != nil || earlier.ID == "" {
		return err
	}
	return checkLateReplacement(earlier, paper)
}

// checkBelowQuorum returns ErrNotOpen if two thirds of an estate's homes have answered the consent question. In a
// survey that ended without a counting, that made the verdict final.
func (s *Service) checkBelowQuorum(tx *gorm.DB, v *model.Survey, questions []opinion.Question, estateID string) error {
	tally := opinion.NewTally(questions, v.FairlyCounts)
	err := s.eachResponse(tx, v, false, "", func(r reply) {
		if r.row.EstateID == estateID {
			tally.Add(r.answers)
		}
	})
	if err != nil {
		return err
	}
	homes, err := store.Value[int64](tx, "the count of an estate's homes in survey "+v.ID,
		"SELECT COUNT(*) FROM survey_homes WHERE survey_id = ? AND estate_id = ?", v.ID, estateID)
	if err != nil {
		return err
	}
	figure := tally.Figure(markedConsent(questions))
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
	return ErrNotOpen.WithDetail("这户已有回答。出结果后只能补录没有作答的户，或者用产权人的问卷替换租户、家里人的")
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
