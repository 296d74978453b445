package surveys

import (
	"context"
	"errors"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/opinion"
	"gongdi/service/support/figurelog"
)

const surveyByMotion = "SELECT * FROM surveys WHERE motion_id = ?"

// OfMotion returns the questionnaire that is attached to a motion's ballot (一户一表), or nil if there is none.
func OfMotion(tx *gorm.DB, motionID string) (*model.Survey, error) {
	return store.First[model.Survey](tx, "the survey of motion "+motionID, surveyByMotion, motionID)
}

// LockOfMotion returns the questionnaire that is attached to a motion's ballot (一户一表), or nil if there is none. It
// locks the survey's row until the transaction ends.
func (s *Service) LockOfMotion(tx *gorm.DB, motionID string) (*model.Survey, error) {
	return store.First[model.Survey](tx, "the survey of motion "+motionID, s.DB.Locked(surveyByMotion), motionID)
}

// DetachFromMotion detaches a draft survey from its motion once that motion is gone, which makes it a standalone draft
// again.
func (s *Service) DetachFromMotion(tx *gorm.DB, v *model.Survey) error {
	return store.Exec(tx, "release survey "+v.ID, "UPDATE surveys SET motion_id = '', updated_at = ? WHERE id = ?",
		s.Now(), v.ID)
}

// MotionTerms holds the scope, period and homes of a vote. A questionnaire that is attached to the vote's ballot (一户一表)
// inherits them.
type MotionTerms struct {
	Scope, ScopeID, Label string
	OpensAt, ClosesAt     time.Time
	Over                  bool
	// Homes is an SQL query for the IDs of the homes on the voter roll (表决名册), and TakingPart one for those whose ballot
	// counts. Each takes the motion's ID as its only argument.
	Homes, TakingPart string
}

const (
	carriedHomes  = "p.id IN (%s) AND p.id NOT IN (SELECT h.property_id FROM survey_homes h WHERE h.survey_id = ?)"
	dropHomes     = "DELETE FROM survey_homes WHERE survey_id = ? AND danger_at IS NULL AND property_id NOT IN (%s)"
	dropResponses = "DELETE FROM survey_responses WHERE survey_id = ? AND property_id NOT IN (%s)"
	countHomes    = "SELECT COUNT(*) FROM survey_homes WHERE survey_id = ?"
	countOnRoll   = countHomes + " AND property_id IN (%s)"
)

// FollowMotion keeps a questionnaire that is attached to a ballot (一户一表) in step with the vote. The questionnaire is
// published with the vote, covers the homes on the voter roll and has the same period. The responses of homes whose
// ballots no longer count are deleted. A home that leaves the roll keeps its row while a danger in its words is a task.
func (s *Service) FollowMotion(tx *gorm.DB, v *model.Survey, c MotionTerms) error {
	now := s.Now()
	v.AudienceType, v.AudienceID, v.AudienceLabel = model.AudienceType(c.Scope), c.ScopeID, c.Label
	v.OpensAt, v.ClosesAt, v.UpdatedAt = c.OpensAt, c.ClosesAt, now
	if v.Stage == model.SurveyDraft {
		v.Stage, v.PublishedAt = model.SurveyPublished, &now
	}
	if c.Over && v.ClosedAt == nil {
		v.ClosedAt = &now
	}
	err := errors.Join(
		tx.Exec(fmt.Sprintf(dropHomes, c.Homes), v.ID, v.MotionID).Error,
		deleteResponses(tx, v.ID, fmt.Sprintf(dropResponses, c.TakingPart), v.MotionID),
		tx.Exec(takeHomes+fmt.Sprintf(carriedHomes, c.Homes), v.ID, v.MotionID, v.ID).Error,
		tx.Raw(fmt.Sprintf(countOnRoll, c.Homes), v.ID, v.MotionID).Scan(&v.Base).Error,
	)
	if err != nil {
		return fmt.Errorf("carry survey %s: %w", v.ID, err)
	}
	return store.Update(tx, "carry survey "+v.ID, v.ID, v)
}

// FilledForm holds a household's answers to a questionnaire, such as the one that accompanies its ballot.
type FilledForm struct {
	PropertyID string
	AuthorID   string // the account that filled in a poll's questionnaire on a phone
	IsPaper    bool   // staff typed it from a paper ballot
	Answers    opinion.Answers
	Ticked     []string // codes of the sensitive questions that the respondent agreed to answer
}

// HasAnswers reports whether the form has any answer, even an empty one, or any tick.
func (f FilledForm) HasAnswers() bool { return len(f.Answers)+len(f.Ticked) > 0 }

// Validate returns a survey's questions and the form's non-empty answers. The error names any invalid answers.
func (f FilledForm) Validate(v *model.Survey) ([]opinion.Question, opinion.Answers, error) {
	questions, err := Questions(v)
	if err != nil {
		return nil, nil, err
	}
	answers, findings := opinion.CheckAnswers(questions, f.Answers, f.Ticked)
	return questions, answers, refuseFindings(findings)
}

// validateFilled is Validate for a form that is handed in by itself, without a ballot. It refuses an empty one.
func (f FilledForm) validateFilled(v *model.Survey) ([]opinion.Question, opinion.Answers, error) {
	questions, answers, err := f.Validate(v)
	if err == nil && len(answers) == 0 {
		err = fault.InvalidField("body.answers", "一题也没有填，请至少回答一题")
	}
	return questions, answers, err
}

const formsOfHome = "SELECT * FROM survey_forms WHERE survey_id = ? AND property_id = ? ORDER BY laid_at DESC, id DESC"

// SaveAnswers validates and stores the questionnaire that a household filled in with its ballot (一户一表), and returns the
// stored form's ID. If the household already has a form with identical answers, it returns that ID. Free text that
// mentions a danger (险情) creates a task for staff. The caller must have locked the household's row on the voter roll.
func (s *Service) SaveAnswers(tx *gorm.DB, v *model.Survey, f FilledForm) (_ string, err error) {
	if f.Answers, err = s.restoreOnForm(tx, v.ID, f); err != nil {
		return "", err
	}
	questions, answers, err := f.Validate(v)
	if err != nil {
		return "", err
	}
	if err := s.noteWords(tx, v, f.PropertyID, f.AuthorID, questions, answers); err != nil {
		return "", err
	}
	said, err := opinion.Encode(answers)
	if err != nil {
		return "", err
	}
	forms, err := formsOf(tx, v.ID, f.PropertyID)
	if err != nil {
		return "", err
	}
	for i := range forms {
		earlier, err := s.answersOf(&model.SurveyResponse{ID: forms[i].ID, Answers: forms[i].Answers,
			Sealed: forms[i].Sealed})
		if err != nil {
			return "", err
		}
		if was, err := opinion.Encode(earlier); err != nil || was == said {
			return forms[i].ID, err
		}
	}
	var row model.SurveyResponse
	if err := s.fillAnswers(&row, questions, answers); err != nil {
		return "", err
	}
	form := &model.SurveyForm{ID: store.NewID(), SurveyID: v.ID, PropertyID: f.PropertyID, Answers: row.Answers,
		Sealed: row.Sealed, LaidAt: s.Now()}
	if err := tx.Create(form).Error; err != nil {
		return "", fmt.Errorf("lay a form of survey %s: %w", v.ID, err)
	}
	return form.ID, nil
}

// AnswersOnForm returns the questionnaire answers that were submitted with a ballot (一户一表) and that SaveAnswers stored
// under formID, as the caller may read them. It returns nil if formID is empty.
func (s *Service) AnswersOnForm(db *gorm.DB, caller model.Caller, formID string) (opinion.Answers, error) {
	if formID == "" {
		return nil, nil
	}
	form, err := store.One[model.SurveyForm](db, "form "+formID, "SELECT * FROM survey_forms WHERE id = ?", formID)
	if err != nil {
		return nil, err
	}
	answers, err := s.answersOf(&model.SurveyResponse{ID: form.ID, Answers: form.Answers, Sealed: form.Sealed})
	if err != nil || form.Sealed == "" {
		return answers, err
	}
	v, err := readSurvey(db, surveyByID, form.SurveyID)
	if err != nil {
		return nil, err
	}
	k, err := s.readSecrets(db, v, form.PropertyID)
	if err != nil {
		return nil, err
	}
	shown, _ := k.show(caller, form.PropertyID, answers)
	return shown, nil
}

func formsOf(tx *gorm.DB, surveyID, propertyID string) ([]model.SurveyForm, error) {
	return store.All[model.SurveyForm](tx, "the forms of a home in survey "+surveyID, formsOfHome, surveyID, propertyID)
}

// CountedBallot describes the ballot that counts for a household, and the questionnaire form submitted with it.
type CountedBallot struct {
	PropertyID, FormID, BallotID string
	ResidentID, EnteredBy        string
	Relation                     model.Relation
	Channel                      model.SurveyChannel
	At                           time.Time
}

// SetCurrentAnswers sets a household's response to a survey whose questionnaire is handed out with a ballot (一户一表). It
// uses the form that the household's counted ballot refers to (g.FormID). If g.FormID is empty, it uses the household's
// most recently stored form, if any.
func (s *Service) SetCurrentAnswers(tx *gorm.DB, v *model.Survey, g CountedBallot) error {
	earlier, err := s.lockResponse(tx, v.ID, g.PropertyID)
	if err != nil || earlier.ID == g.BallotID {
		return err
	}
	forms, err := formsOf(tx, v.ID, g.PropertyID)
	if err != nil {
		return err
	}
	var h model.SurveyHome
	if err := tx.Raw("SELECT * FROM survey_homes WHERE survey_id = ? AND property_id = ?", v.ID,
		g.PropertyID).Take(&h).Error; err != nil {
		return fmt.Errorf("find a home of survey %s: %w", v.ID, err)
	}
	row := &model.SurveyResponse{
		ID: g.BallotID, SurveyID: v.ID, PropertyID: g.PropertyID, PartyID: g.PropertyID, ResidentID: g.ResidentID,
		Relation: g.Relation,
		EstateID: h.EstateID, BuildingID: h.BuildingID, UnitID: h.UnitID, FloorGroup: h.FloorGroup, Channel: g.Channel,
		EnteredBy: g.EnteredBy,
		Version:   earlier.Version + 1, Answers: "{}", AnsweredAt: g.At, UpdatedAt: s.Now(),
	}
	for i := range forms {
		if forms[i].ID == g.FormID || g.FormID == "" && i == 0 {
			row.Answers, row.Sealed = forms[i].Answers, forms[i].Sealed
		}
	}
	if earlier.ID != "" {
		if err := tx.Exec(dropResponse, v.ID, g.PropertyID).Error; err != nil {
			return fmt.Errorf("replace an answer of survey %s: %w", v.ID, err)
		}
	}
	if err := errors.Join(tx.Create(row).Error, deleteDraft(tx, v.ID, g.ResidentID)); err != nil {
		return fmt.Errorf("keep an answer of survey %s: %w", v.ID, err)
	}
	return s.recordResponse(tx, row, earlier)
}

const dropResponse = "DELETE FROM survey_responses WHERE survey_id = ? AND party_id = ?"

// WithdrawHousehold deletes a household's survey response, for example when none of its ballots counts.
func (s *Service) WithdrawHousehold(tx *gorm.DB, v *model.Survey, propertyID string) error {
	return deleteResponses(tx, v.ID, dropResponse, propertyID)
}

// deleteResponses runs a DELETE statement with surveyID and id as its arguments. If it deletes any row, the survey's
// figures are marked for a recount.
func deleteResponses(tx *gorm.DB, surveyID, statement, id string) error {
	done := tx.Exec(statement, surveyID, id)
	if done.Error != nil {
		return fmt.Errorf("take back answers of survey %s: %w", surveyID, done.Error)
	}
	if done.RowsAffected == 0 {
		return nil
	}
	return figurelog.Record(tx, figurelog.Survey, surveyID)
}

// OwnAnswers returns, by home ID, the answers of the survey responses that are stored under the resident's account.
// That excludes an answer that the resident gave while unverified and that a clerk then accepted (核对计入).
func (s *Service) OwnAnswers(ctx context.Context, caller model.Caller,
	surveyID string) (map[string]opinion.Answers, error) {
	var rows []model.SurveyResponse
	if err := s.DB.Read(ctx).Raw("SELECT * FROM survey_responses WHERE resident_id = ? AND survey_id = ?", caller.ID,
		surveyID).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("read a resident's answers to survey %s: %w", surveyID, err)
	}
	out := map[string]opinion.Answers{}
	for i := range rows {
		answers, err := s.answersOf(&rows[i])
		if err != nil {
			return nil, err
		}
		out[rows[i].PropertyID] = answers
	}
	return out, nil
}
