package surveys

import (
	"context"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/identity"
)

// ErrOwnAcceptance is returned when a clerk tries to retract an unverified resident's survey answer or ballot that the
// same clerk had checked and counted (核对计入). Another member of staff must do it.
var ErrOwnAcceptance = fault.New(fault.Forbidden, "own_entry", "这份手机作答是您核对计入的，须由另一位工作人员撤回")

// Acceptance describes a clerk's decision to count (核对计入) a survey answer or ballot from a resident whose tie to the
// home is not yet verified. It names the clerk, the resident and the resident's relation to the home.
type Acceptance struct {
	EntryID    string // ID for the new response or ballot
	StaffID    string
	AuthorID   string // ID of the resident's account that answered
	Relation   model.Relation
	AnsweredAt time.Time
}

// LockHomes locks the row of a survey and then its rows for the given homes, until the transaction ends. It returns the
// survey.
func (s *Service) LockHomes(tx *gorm.DB, id string, homes []string) (*model.Survey, error) {
	v, err := store.LockOne[model.Survey](s.DB, tx, "survey", "surveys", id)
	if err != nil {
		return nil, err
	}
	return v, s.DB.LockRows(tx, "survey_homes", "survey_id = ? AND property_id IN ?", id, homes)
}

// IsOpenToApplicants reports whether a survey currently accepts pending answers from residents whose binding to a home
// is not yet verified.
func (s *Service) IsOpenToApplicants(ctx context.Context, id string) (bool, error) {
	v, err := readSurvey(s.DB.Read(ctx), surveyByID, id)
	return err == nil && v.TakesWaitingAnswers() && v.StatusAt(s.Now()) == model.SurveyOpen, err
}

// AdmitWaiting validates an unverified resident's survey answer before it is stored for a clerk to check: the survey
// must be open and the content valid. If the answer mentions a danger (险情), it may also create a staff task for the
// home (see noteDanger). It does so only in surveys where staff may read each home's answers.
func (s *Service) AdmitWaiting(tx *gorm.DB, v *model.Survey, residentID string, f FilledForm) error {
	asksConsent, err := AsksConsent(v)
	if err != nil {
		return err
	}
	if asksConsent { // Its consent must wait for this answer, as for a paper.
		if err := recordPapers(tx, v); err != nil {
			return err
		}
	}
	if err := s.holdOpen(tx, v); err != nil {
		return err
	}
	questions, answers, err := f.validateFilled(v)
	if err != nil {
		return err
	}
	return s.noteWords(tx, v, f.PropertyID, residentID, questions, answers)
}

// RespondWaiting stores, within the given transaction, the answer that a resident gave at answeredAt, before she was
// verified. It returns ErrOwnerAnswered if the home has an owner's response or, if she is no owner, a response that was
// recorded after hers. If it rejects the form, the home's earlier response is unchanged.
func (s *Service) RespondWaiting(tx *gorm.DB, residentID, surveyID string, f FilledForm, answeredAt time.Time) error {
	v, err := readSurvey(tx, surveyByID, surveyID)
	if err != nil {
		return err
	}
	if err := s.holdOpen(tx, v); err != nil {
		return err
	}
	row, err := s.newOwnResponse(tx, v, model.Caller{ID: residentID}, f.PropertyID)
	if err != nil {
		return err
	}
	if err := s.lockHome(tx, v.ID, row.PropertyID); err != nil {
		return err
	}
	earlier, err := s.lockResponse(tx, v.ID, row.PartyID)
	if err != nil {
		return err
	}
	isOwners := earlier.ID != "" && !earlier.Relation.IsNonOwner()
	yieldsToNewer := row.Relation.IsNonOwner() && earlier.UpdatedAt.After(answeredAt)
	if isOwners || yieldsToNewer {
		return ErrOwnerAnswered
	}
	return s.saveResponse(tx, v, row, f)
}

// EnterAccepted stores an unverified resident's answer as the home's survey response, after a clerk has checked it
// (核对计入). The caller must have locked the survey, and checked that it is not too late and that the home has no
// response, or one that the answer outranks.
func (s *Service) EnterAccepted(tx *gorm.DB, v *model.Survey, f FilledForm, a Acceptance) error {
	h, err := store.One[model.SurveyHome](tx, "a home of survey "+v.ID, homeOfSurvey, v.ID, f.PropertyID)
	if err != nil {
		return err
	}
	row := newResponse(h, a.Relation, model.SurveyAccepted)
	row.ID = a.EntryID
	row.EnteredBy = a.StaffID
	row.AnsweredAt = a.AnsweredAt
	row.Late = v.StatusAt(s.Now()) == model.SurveyClosed
	return s.saveResponse(tx, v, row, f)
}

// takeBack removes a home's survey response if staff entered it, or if it is an unverified resident's answer that a
// clerk accepted (核对计入). The response that it had replaced counts again, and is returned; nil means that there was
// none. A verified resident's own response is left in place. isLate means that the survey has its result; then only a
// response entered after the close (补录) can be removed.
func (s *Service) takeBack(ctx context.Context, tx *gorm.DB, caller model.Caller, v *model.Survey, home string,
	isLate bool) (*model.ReplacedResponse, error) {
	if err := s.lockHome(tx, v.ID, home); err != nil {
		return nil, err
	}
	row, err := s.lockResponse(tx, v.ID, home)
	if err != nil || row.ID == "" || row.Channel == model.SurveyByPhone {
		return nil, err
	}
	if err := authorizeTakeBack(caller, row, isLate); err != nil {
		return nil, err
	}
	restored, err := s.restoreReplaced(tx, v, row)
	if err != nil {
		return nil, err
	}
	if err := detachScans(tx, row, restored); err != nil {
		return nil, err
	}
	return restored, s.Audit.RecordOn(ctx, tx, caller, model.EnterSurveys, v, "retract", "")
}

func authorizeTakeBack(caller model.Caller, row *model.SurveyResponse, isLate bool) error {
	switch {
	case isLate && !row.Late:
		return ErrNotOpen.WithDetail("出结果后只能撤回截止后录入的问卷")
	case row.Channel != model.SurveyAccepted:
		return nil
	case !caller.May(model.DecideBindings):
		return fault.ErrForbidden.WithDetail("这户的手机作答已经社区核对，须由社区或街道撤回")
	}
	return identity.CheckDifferentPerson(caller, row.EnteredBy, ErrOwnAcceptance)
}

// detachScans removes the scans of a response that was taken back, except those of the restored one, which may be nil.
func detachScans(tx *gorm.DB, removed *model.SurveyResponse, restored *model.ReplacedResponse) error {
	var stay []string
	if restored != nil {
		stay = restored.ScanIDs
	}
	return files.DetachExcept(tx, FilesOf(removed.ID), stay)
}
