package surveys

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/complaint"
	"gongdi/model/rule/opinion"
)

// listDangerWords returns the free-text answers that mention a danger (险情), by the same rule as for complaints.
func listDangerWords(questions []opinion.Question, answers opinion.Answers, written time.Time) []string {
	return slicex.Filter(listWords(questions, answers), func(text string) bool {
		return len(complaint.FindDangers(text, quantity.DateOf(written))) > 0
	})
}

// appendNewWords appends r to remarks, unless one of them has the same words.
func appendNewWords(remarks []Remark, r Remark) []Remark {
	if slices.ContainsFunc(remarks, func(other Remark) bool { return slices.Equal(other.Words, r.Words) }) {
		return remarks
	}
	return append(remarks, r)
}

// noteDanger creates a follow-up task for staff if a home's free-text answers mention a danger (险情), in a survey that
// is read by door or in a poll's questionnaire. It ignores sensitive questions.
func (s *Service) noteDanger(tx *gorm.DB, v *model.Survey, home, authorID string, asked []opinion.Question,
	answers opinion.Answers) error {
	if !isReadByDoor(v) && v.MotionID == "" {
		return nil
	}
	questions := listReadByDoor(asked)
	words := listDangerWords(questions, answers, s.Now())
	if len(words) == 0 {
		return nil
	}
	if isReadByDoor(v) {
		words = listWords(questions, answers)
	}
	r := Remark{PropertyID: home, AuthorID: authorID, Words: words, AnsweredAt: s.Now()}
	r.Digest = s.digestRemark(v.ID, home, words)
	return s.raiseTask(tx, v.ID, r)
}

// raiseTask creates the task for a home's remark about a danger, unless staff have already dealt with the same text, or
// the text can be linked to a recent complaint (诉求) from its author. The task is stored in survey_homes rather than
// with the response, so it remains if the response is later replaced or rejected.
func (s *Service) raiseTask(tx *gorm.DB, surveyID string, r Remark) error {
	if err := s.lockHome(tx, surveyID, r.PropertyID); err != nil {
		return err
	}
	r.IsTask = false // Linking these words must not end the task for the home's other words.
	if isSettled, err := s.settleIfReported(tx, surveyID, r, nil); err != nil || isSettled {
		return err
	}
	const mark = "UPDATE survey_homes SET danger_at = COALESCE(danger_at, ?) WHERE survey_id = ? AND property_id = ?"
	return store.Exec(tx, "note a danger in survey "+surveyID, mark, s.Now(), surveyID, r.PropertyID)
}

// reportLead is how much earlier than a survey response a complaint may arrive and still be linked to it. A resident
// may report the same danger in both, and on a bad connection the response may arrive well after the complaint.
const reportLead = time.Hour

// settleIfReported checks whether the author of a survey remark (问卷留言) has also filed its text as a case (诉求件), at most
// reportLead before the remark or at any time since. If so, it links the remark to that case and marks it as handled.
// It skips cases already linked to another remark of the same home. It returns true if the remark is now marked as
// handled, or already was. The caller must have locked the home.
func (s *Service) settleIfReported(tx *gorm.DB, surveyID string, r Remark, ofHome []Remark) (bool, error) {
	outcomes, err := readOutcomes(tx, surveyID, r.PropertyID)
	if err != nil {
		return false, err
	}
	earlier, isSettled := outcomes[r.Digest]
	if r.AuthorID == "" || earlier.ComplaintID != "" {
		return isSettled, nil
	}
	ids, err := s.FindReports(tx, r.AuthorID, r.PropertyID, r.Words, r.AnsweredAt.Add(-reportLead))
	if err != nil {
		return false, err
	}
	for _, other := range outcomes {
		ids = slices.DeleteFunc(ids, func(id string) bool { return id == other.ComplaintID })
	}
	if len(ids) == 0 {
		return isSettled, nil
	}
	r.CaseID = ids[0]
	return true, settleRemark(tx, surveyID, r, ofHome)
}

// ownHomesWithTask selects the homes in @estate for which @resident has answered a survey, and for which staff must
// still check a danger (险情) mentioned in a free-text answer to that survey.
const ownHomesWithTask = `SELECT h.survey_id, h.property_id FROM (
SELECT survey_id, property_id FROM survey_responses WHERE resident_id = @resident
UNION SELECT survey_id, property_id FROM replaced_responses WHERE resident_id = @resident
UNION SELECT survey_id, property_id FROM waiting_answers WHERE resident_id = @resident
UNION SELECT f.survey_id, f.property_id FROM ballots b JOIN survey_forms f ON f.id = b.form_id
WHERE b.resident_id = @resident
UNION SELECT v.id, w.property_id FROM waiting_answers w CROSS JOIN surveys v ON v.motion_id = w.motion_id
WHERE w.resident_id = @resident AND +w.motion_id <> '') a
CROSS JOIN survey_homes h ON h.survey_id = a.survey_id AND h.property_id = a.property_id
WHERE h.danger_at IS NOT NULL AND h.estate_id = @estate ORDER BY h.survey_id, h.property_id`

// FollowReport runs after a resident has filed a case about a danger (险情). It looks at the resident's free-text answers
// to the estate's surveys that staff must still check for a danger. If the case's text contains those answers word for
// word, it links them to the case. Staff then no longer have a task to follow them up.
func (s *Service) FollowReport(tx *gorm.DB, residentID, estateID string) error {
	var homes []model.SurveyHome
	args := map[string]any{"resident": residentID, "estate": estateID}
	if err := tx.Raw(ownHomesWithTask, args).Scan(&homes).Error; err != nil {
		return fmt.Errorf("find the dangers in the surveys of estate %s: %w", estateID, err)
	}
	for _, h := range homes {
		v, err := readSurvey(tx, surveyByID, h.SurveyID)
		if err != nil {
			return err
		}
		remarks, _, err := s.lockRemarks(tx, v, h.PropertyID)
		if err != nil {
			return err
		}
		i := slices.IndexFunc(remarks, func(r Remark) bool { return r.IsTask && r.AuthorID == residentID })
		if i < 0 {
			continue
		}
		if _, err := s.settleIfReported(tx, v.ID, remarks[i], remarks); err != nil {
			return err
		}
	}
	return nil
}

// BackfillDangers is a data upgrade for free-text survey answers that mention a danger (险情). Such an answer is a task
// for staff until it is marked as handled, but in older releases reading it was enough to end the task. The upgrade
// marks the answers whose task has already ended as handled, so that the task does not reappear. It also links answers
// to matching cases from their authors (see settleIfReported), which counts as handled too.
func (s *Service) BackfillDangers(ctx context.Context) error {
	var all []model.Survey
	if err := s.DB.Read(ctx).Raw("SELECT * FROM surveys WHERE by_door = 1").Scan(&all).Error; err != nil {
		return fmt.Errorf("list the surveys that are read by door: %w", err)
	}
	for _, v := range all {
		list, err := s.readRemarks(s.DB.Read(ctx), &v, "")
		if err != nil {
			return err
		}
		for _, r := range list.Items {
			if !r.Danger {
				break // dangers come first
			}
			if err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error { return s.backfillDanger(tx, &v, r) }); err != nil {
				return err
			}
		}
	}
	return nil
}

func (s *Service) backfillDanger(tx *gorm.DB, v *model.Survey, r Remark) error {
	remarks, _, err := s.lockRemarks(tx, v, r.PropertyID)
	if err != nil {
		return err
	}
	if isSettled, err := s.settleIfReported(tx, v.ID, r, remarks); err != nil || isSettled || r.IsTask {
		return err
	}
	return settleRemark(tx, v.ID, r, remarks)
}
