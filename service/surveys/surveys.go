// Package surveys runs questionnaires (问卷) that ask the homes of an area about their wishes and their satisfaction. It
// stores the responses and computes statistics from them.
package surveys

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/rule/opinion"
	"gongdi/service/doorcode"
	"gongdi/service/registry"
	"gongdi/service/support/access"
	"gongdi/service/support/audit"
)

// Service manages surveys (问卷), their responses and their results.
type Service struct {
	DB    *store.DB
	Vault *vault.Vault
	Audit *audit.Log
	Codes *doorcode.Service
	store.Clock
	Hooks
}

// Hooks holds the calls to services that this package cannot import.
type Hooks struct {
	// AcceptedChanged is a hook that tells an unverified resident whether their survey response counts. It is called
	// when staff retract, replace or restore a response that a clerk had accepted (核对计入).
	AcceptedChanged func(tx *gorm.DB, responseID string, counts bool) error
	// ReadWaiting is a hook that returns, by home id, the survey answers of unverified residents that no clerk has
	// accepted or rejected.
	ReadWaiting func(db *gorm.DB, v *model.Survey) (map[string][]WaitingForm, error)
	// FindReports is a hook that returns the ids of the cases that a resident has filed in a home's estate since the given
	// time, and that contain all of texts.
	FindReports func(db *gorm.DB, residentID, propertyID string, texts []string, since time.Time) ([]string, error)
	// AsksForSecrecy is a hook that reports whether a text asks that its author stay secret (保密).
	AsksForSecrecy func(text string) bool
	// ReadCases is a hook that returns the number and the secrecy of some cases, by id.
	ReadCases func(db *gorm.DB, ids []string) (map[string]model.Complaint, error)
	// ListDoubted is a hook that returns the open doubts (待核实) about survey answers in the given estates.
	ListDoubted func(db *gorm.DB, estateIDs []string) ([]model.Doubt, error)
	// Closed runs when staff close a survey of one estate.
	Closed registry.EstateHooks
}

// Errors that reject an operation on a survey.
var (
	ErrNotDraft      = fault.New(fault.Conflict, "survey_not_draft", "问卷已经发布，不能修改；可以复制为新的版本")
	ErrNotPublished  = fault.New(fault.Conflict, "survey_not_published", "问卷还没有发布，或已经结束")
	ErrNotOpen       = fault.New(fault.Conflict, "survey_not_open", "问卷尚未开始或已经截止")
	ErrOver          = fault.New(fault.Conflict, "survey_over", "截止时间已经过去，请修改后再发布")
	ErrNotOver       = fault.New(fault.Conflict, "survey_still_open", "问卷截止并出结果后才能公开")
	ErrOwnerAnswered = fault.New(fault.Conflict, "owner_has_answered", "业主已经作答，本户以业主的回答为准")
	ErrWithMotion    = fault.New(fault.Conflict, "survey_with_motion", "这份问卷印在征询表上，随意愿征询一起发布、作答和截止，请使用征询表")
	ErrAnswered      = fault.New(fault.Conflict, "survey_answered", "您已经参加过这次匿名问卷，答案不能更改")
)

const wordsField vault.Field = "survey_response.sealed"

const surveyByID = "SELECT * FROM surveys WHERE id = ?"

func readSurvey(tx *gorm.DB, query, id string) (*model.Survey, error) {
	return store.One[model.Survey](tx, "survey "+id, query, id)
}

// FindForStaff returns a survey that the caller may manage, that is, one in the caller's area.
func (s *Service) FindForStaff(ctx context.Context, caller model.Caller, id string) (*model.Survey, error) {
	v, err := readSurvey(s.DB.Read(ctx), surveyByID, id)
	if err == nil {
		err = registry.CheckArea(caller, v.AreaCode)
	}
	return v, err
}

// FindReadable returns a survey that a member of staff may read and conduct door to door: one in their area, or one
// published to an area that contains theirs.
func (s *Service) FindReadable(ctx context.Context, caller model.Caller, id string) (*model.Survey, error) {
	v, err := readSurvey(s.DB.Read(ctx), surveyByID, id)
	if err == nil {
		err = registry.CheckReadable(caller, v.AreaCode, v.Stage != model.SurveyDraft)
	}
	return v, err
}

// Questions parses and returns a survey's questions. It sets Question.Consent on the question that asks for consent to
// renewal (改造意愿), whatever value was stored. Consent is true only if the survey is answered per household and is not
// handed out with a vote's ballot, since that vote itself asks for consent.
func Questions(v *model.Survey) ([]opinion.Question, error) {
	var questions []opinion.Question
	if err := json.Unmarshal([]byte(v.Questions), &questions); err != nil {
		return nil, fmt.Errorf("read the questions of survey %s: %w", v.ID, err)
	}
	if i := opinion.FindConsent(questions); i >= 0 {
		questions[i].Consent = v.Unit == model.PerHousehold && v.MotionID == ""
	}
	return questions, nil
}

func (s *Service) changeSurvey(ctx context.Context, caller model.Caller, id, verb string,
	fn func(*gorm.DB, *model.Survey) error) (*model.Survey, error) {
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*model.Survey, error) {
		v, err := readSurvey(tx, s.DB.Locked(surveyByID), id)
		if err != nil {
			return nil, err
		}
		if err := fn(tx, v); err != nil {
			return nil, err
		}
		v.UpdatedAt = s.Now()
		if err := store.Update(tx, "save survey "+id, id, v); err != nil {
			return nil, err
		}
		if err := s.Audit.RecordOn(ctx, tx, caller, model.WriteSurveys, v, verb, ""); err != nil {
			return nil, err
		}
		if v.ClosedAt == nil || v.AudienceType != model.ToEstate {
			return v, nil
		}
		return v, s.Closed.Run(ctx, tx, caller, v.AudienceID)
	})
}

// recordAccess records in the audit log, in a transaction of its own, that the caller read or exported answers.
func (s *Service) recordAccess(ctx context.Context, caller model.Caller, v *model.Survey, verb, reason string) error {
	return s.Audit.CommitOn(ctx, caller, model.ExportSurveys, v, verb, reason)
}

// mostFindings is the maximum number of invalid fields that one error lists.
const mostFindings = 200

// refuseFindings converts validation findings to one error that lists the invalid fields. It returns nil if there are
// none.
func refuseFindings(findings []opinion.InvalidField) error {
	if len(findings) == 0 {
		return nil
	}
	refusal := fault.ErrInvalid
	for _, f := range findings[:min(len(findings), mostFindings)] {
		refusal = refusal.With(fault.Field(f))
	}
	return refusal
}

// List returns a page of the surveys in the caller's area, the newest first. It includes the published surveys that
// have the area code of the caller's street, such as street-wide surveys.
func (s *Service) List(ctx context.Context, caller model.Caller, offset, limit int) ([]model.Survey, int64, error) {
	return store.Page[model.Survey](s.DB.Read(ctx), store.List{
		Of: "surveys", Columns: "*", From: "FROM surveys WHERE area_code BETWEEN ? OR area_code = ? AND stage <> 'draft'",
		Order: "created_at DESC, id DESC", ByID: "FROM surveys WHERE id",
		Args: []any{access.Area(caller.AreaCode), model.StreetOf(caller.AreaCode)},
	}, offset, limit)
}
