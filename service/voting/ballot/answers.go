package ballot

import (
	"cmp"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/surveys"
	"gongdi/service/voting/motion"
)

// saveAnswers stores the questionnaire answers of a ballot (一户一表), as submitted or as a second checker read them, and
// returns the id of the stored form. The caller must have locked the voter's row. It stores nothing if the motion has
// no questionnaire or the ballot is invalid.
func (s *Service) saveAnswers(tx *gorm.DB, row *model.RollVoter, choice vote.Choice,
	f surveys.FilledForm) (string, error) {
	v, err := s.findQuestionnaireFor(tx, row.MotionID, choice, f)
	if v == nil || err != nil {
		return "", err
	}
	if f.PropertyID, err = firstHomeOf(tx, row); err != nil {
		return "", err
	}
	return s.Surveys.SaveAnswers(tx, v, f)
}

// findQuestionnaireFor returns the questionnaire that is attached to a motion and filled in with the ballot. It returns
// nil if the motion has no questionnaire or the ballot is invalid. It is an error for the form f to contain answers in
// those two cases.
func (s *Service) findQuestionnaireFor(tx *gorm.DB, motionID string, choice vote.Choice,
	f surveys.FilledForm) (*model.Survey, error) {
	v, err := s.QuestionnaireOf(tx, motionID)
	switch {
	case err != nil:
		return nil, err
	case v != nil && choice != vote.Invalid:
		return v, nil
	case f.HasAnswers():
		return nil, fault.InvalidField("body.answers", "这张票上没有问卷，或者无效票不录入问卷")
	}
	return nil, nil
}

// updateAnswers updates a household's answers to the questionnaire that is filled in together with a ballot (一户一表). It
// takes the answers that came with the household's currently counted ballot. If the household has no valid ballot, its
// answers are withdrawn.
func (s *Service) updateAnswers(tx *gorm.DB, row *model.RollVoter) error {
	v, err := s.QuestionnaireOf(tx, row.MotionID)
	if v == nil || err != nil {
		return err
	}
	home, err := firstHomeOf(tx, row)
	if err != nil {
		return err
	}
	if row.CurrentVersion == 0 || !row.Choice.TakesPart() {
		return s.Surveys.WithdrawHousehold(tx, v, home)
	}
	b, err := readBallot(tx, row.MotionID, row.ID, row.CurrentVersion)
	if err != nil {
		return err
	}
	channel := model.SurveyAtDoor
	if b.Channel == vote.Online || b.GrantID != "" {
		channel = model.SurveyByPhone
	} else if b.Proof == model.ProofAccepted {
		channel = model.SurveyAccepted
	}
	return s.Surveys.SetCurrentAnswers(tx, v, surveys.CountedBallot{
		PropertyID: home, FormID: b.FormID, BallotID: b.ID, ResidentID: b.ResidentID, EnteredBy: b.StaffID,
		Relation: cmp.Or(b.Relation, model.RelationOwner), Channel: channel, At: b.CastAt,
	})
}

// firstHomeOf returns the id of a voter's first home on the voter roll. A voter may own several homes; the answers to a
// ballot's questionnaire are stored under this one.
func firstHomeOf(tx *gorm.DB, row *model.RollVoter) (string, error) {
	return store.Value[string](tx, "the home of voter "+row.ID,
		motion.HomesOnRoll+" AND voter_id = ? ORDER BY position LIMIT 1", row.MotionID, row.ID)
}
