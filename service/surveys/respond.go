package surveys

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/opinion"
	"gongdi/service/registry"
)

// Reply is the input for answering a survey, from a resident or from staff at the door. Staff send it as JSON.
type Reply struct {
	PropertyID string `json:"-"` // the home for which the resident answers; may be empty if there is only one

	Answers  opinion.Answers   `json:"answers,omitempty" doc:"the household's answers, if visit is answered"`
	Visit    model.SurveyVisit `json:"visit,omitempty" enum:"@survey_visit" doc:"the outcome of the door visit; required unless take_back is set"`
	Relation model.Relation    `json:"relation,omitempty" enum:"owner,tenant,family" doc:"the respondent's relation to the home"`
	Ticked   []string          `json:"sensitive_consents,omitempty" maxItems:"100"`
	Scans    []string          `json:"scan_file_ids,omitempty" maxItems:"20" doc:"the file ids of scans of the paper form"`
	TakeBack bool              `json:"take_back,omitempty" doc:"deletes the response that staff entered or accepted for the home; visit must not be answered"`
	Late     bool              `json:"late,omitempty" doc:"allows the request after the survey has its result, until late_until, to enter a response for a home that has none or to take back a late response"`

	attach func(tx *gorm.DB, responseID string) error
}

// Receipt confirms that a survey response or a door visit was recorded. A receipt may be stored, so that a retried
// request gets the same reply. It omits the answers, to keep them out of that stored copy.
type Receipt struct {
	PropertyID string
	Anonymous  bool
	Visit      model.SurveyVisit
	Relation   model.Relation
	Channel    model.SurveyChannel
	Version    int
	At         *time.Time // when the response was given; nil for an anonymous survey
}

// Respond stores a resident's response to a survey. In a non-anonymous survey a later response replaces the earlier,
// but only an owner can replace an owner's response for the household. An anonymous response cannot be replaced, and is
// stored apart from the record of who took part.
func (s *Service) Respond(ctx context.Context, caller model.Caller, v *model.Survey, r Reply) (*Receipt, error) {
	if v.Anonymous {
		return s.takeAnonymous(ctx, caller, v, r)
	}
	return s.takeReply(ctx, v, r, func(tx *gorm.DB) (*model.SurveyResponse, error) {
		return s.newOwnResponse(tx, v, caller, r.PropertyID)
	})
}

func newResponse(h *model.SurveyHome, relation model.Relation, channel model.SurveyChannel) *model.SurveyResponse {
	return &model.SurveyResponse{
		ID: store.NewID(), SurveyID: h.SurveyID, PropertyID: h.PropertyID, PartyID: h.PropertyID,
		EstateID: h.EstateID, BuildingID: h.BuildingID, UnitID: h.UnitID, FloorGroup: h.FloorGroup,
		Relation: relation, Channel: channel,
	}
}

func (s *Service) newOwnResponse(tx *gorm.DB, v *model.Survey, caller model.Caller,
	propertyID string) (*model.SurveyResponse, error) {
	h, err := s.homeOf(tx, v, caller, propertyID)
	if err != nil {
		return nil, err
	}
	row := newResponse(&h.SurveyHome, h.Relation, model.SurveyByPhone)
	row.PartyID = partyOf(v, h.PropertyID, caller.ID)
	row.ResidentID = caller.ID
	return row, nil
}

func (s *Service) homeOf(tx *gorm.DB, v *model.Survey, caller model.Caller, propertyID string) (*Home, error) {
	own, err := s.homesOf(tx, v.ID, caller.ID)
	if err != nil {
		return nil, err
	}
	if propertyID == "" && (len(own) == 1 || len(own) > 0 && v.Unit == model.PerPerson) {
		return &own[0], nil
	}
	i := slices.IndexFunc(own, func(h Home) bool { return h.PropertyID == propertyID })
	switch {
	case i >= 0:
		return &own[i], nil
	case propertyID == "":
		return nil, fault.InvalidField("body.property_id", "您绑定了不止一户，请选择为哪一户作答")
	default:
		return nil, fault.InvalidField("body.property_id", "这不是您家的房子，或者问卷不问这一户")
	}
}

const doorHome = `SELECT h.* FROM survey_homes h JOIN properties p ON p.id = h.property_id
JOIN estates e ON e.id = p.estate_id
WHERE h.survey_id = ? AND h.property_id = ? AND ?`

// FindHome returns a survey's row for a home. It returns fault.ErrNotFound if the home is not in the survey or the
// caller does not look after it.
func (s *Service) FindHome(ctx context.Context, caller model.Caller, v *model.Survey,
	propertyID string) (*model.SurveyHome, error) {
	return store.One[model.SurveyHome](s.DB.Read(ctx), "a door of survey "+v.ID, doorHome,
		v.ID, propertyID, registry.WhereResponsible(caller))
}

const noteVisit = `UPDATE survey_homes SET visit = ?, visited_by = ?, visited_at = ?
WHERE survey_id = ? AND property_id = ?`

// checkVisit returns an error if the fields of a reply contradict the outcome of its visit.
func checkVisit(v *model.Survey, r Reply) error {
	if r.Visit == model.NotVisited && !r.TakeBack {
		return fault.InvalidField("body.visit", "请选择入户结果")
	}
	if r.Visit != model.VisitAnswered && len(r.Answers) > 0 {
		return fault.InvalidField("body.answers", "没有作答的入户不应有答案")
	}
	if len(r.Scans) > 0 && r.Visit != model.VisitAnswered {
		return fault.InvalidField("body.scan_file_ids", "没有作答的入户没有扫描件")
	}
	canTakeBack := r.Visit != model.VisitAnswered && v.MotionID == ""
	if r.TakeBack && !canTakeBack {
		return fault.InvalidField("body.take_back", "撤回时不能同时录入答案；随征询表的问卷请在意愿征询中撤回")
	}
	return nil
}

// EnterPaper records the outcome of a door-to-door visit for a survey, and the household's answers if it gave any.
func (s *Service) EnterPaper(ctx context.Context, caller model.Caller, v *model.Survey, h *model.SurveyHome,
	r Reply) (*Receipt, error) {
	if v.Anonymous {
		return nil, ErrNoDoors
	}
	if err := checkVisit(v, r); err != nil {
		return nil, err
	}
	r.attach = func(tx *gorm.DB, responseID string) error {
		return files.Attach(tx, caller, FilesOf(responseID), r.Scans, "body.scan_file_ids")
	}
	note := func(tx *gorm.DB, visit model.SurveyVisit) error {
		if err := tx.Exec(noteVisit, visit, caller.ID, s.Now(), v.ID, h.PropertyID).Error; err != nil {
			return fmt.Errorf("note a visit of survey %s: %w", v.ID, err)
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.EnterSurveys, v, cmp.Or(string(r.Visit), "correct"), "")
	}
	if r.Visit != model.VisitAnswered {
		return store.Do(ctx, s.DB, func(tx *gorm.DB) (*Receipt, error) {
			held, err := s.holdForTyping(tx, v, r.Late)
			if err != nil {
				return nil, err
			}
			visit := r.Visit
			if r.TakeBack {
				restored, err := s.takeBack(ctx, tx, caller, v, h.PropertyID, held.HasResult(s.Now()))
				if err != nil {
					return nil, err
				}
				if restored != nil && restored.Channel == model.SurveyAtDoor {
					visit = model.VisitAnswered
				}
			}
			return &Receipt{PropertyID: h.PropertyID, Visit: visit}, note(tx, visit)
		})
	}
	return s.takeReply(ctx, v, r, func(tx *gorm.DB) (*model.SurveyResponse, error) {
		row := newResponse(h, r.Relation, model.SurveyAtDoor)
		row.EnteredBy = caller.ID
		return row, note(tx, r.Visit)
	})
}

func (s *Service) holdOpen(tx *gorm.DB, v *model.Survey) error {
	if v.Anonymous {
		if err := s.DB.LockRows(tx, "surveys", "id = ?", v.ID); err != nil {
			return err
		}
	}
	held, err := readSurvey(tx, s.DB.Shared(surveyByID), v.ID)
	if err == nil && held.StatusAt(s.Now()) != model.SurveyOpen {
		err = ErrNotOpen
	}
	return err
}

// holdForReply locks a named survey, checks that it takes the reply now, and returns it. Only a paper is taken after
// the scheduled end.
func (s *Service) holdForReply(tx *gorm.DB, v *model.Survey, r Reply) (*model.Survey, error) {
	if r.Visit == model.VisitAnswered {
		return s.admitPaper(tx, v, r.Late)
	}
	return v, s.holdOpen(tx, v)
}

// takeReply validates a response to a named survey and stores it atomically.
func (s *Service) takeReply(ctx context.Context, v *model.Survey, r Reply,
	from func(*gorm.DB) (*model.SurveyResponse, error)) (*Receipt, error) {
	if v.MotionID != "" {
		return nil, ErrWithMotion.WithExtra("motion_id", v.MotionID)
	}
	save := func(tx *gorm.DB) (*Receipt, error) {
		held, err := s.holdForReply(tx, v, r)
		if err != nil {
			return nil, err
		}
		row, err := from(tx)
		if err != nil {
			return nil, err
		}
		row.Late = row.Channel == model.SurveyAtDoor && held.StatusAt(s.Now()) == model.SurveyClosed
		answers, err := s.restoreOnPaper(tx, row, r.Answers)
		if err != nil {
			return nil, err
		}
		if err := s.saveResponse(tx, held, row, FilledForm{Answers: answers, Ticked: r.Ticked}); err != nil {
			return nil, err
		}
		if r.attach != nil {
			if err := r.attach(tx, row.ID); err != nil {
				return nil, err
			}
		}
		return &Receipt{PropertyID: row.PropertyID, Visit: r.Visit, Relation: row.Relation, Channel: row.Channel,
			Version: row.Version, At: &row.AnsweredAt}, nil
	}
	receipt, err := store.Do(ctx, s.DB, save)
	if errors.Is(err, gorm.ErrDuplicatedKey) { // The same person answered for two homes concurrently; retry once.
		receipt, err = store.Do(ctx, s.DB, save)
	}
	return receipt, err
}

// saveResponse validates a form and stores it as a household's or person's response to a non-anonymous survey.
func (s *Service) saveResponse(tx *gorm.DB, v *model.Survey, row *model.SurveyResponse, f FilledForm) error {
	validate := f.validateFilled
	if row.Channel == model.SurveyAccepted { // Earlier releases let an empty answer wait, and it must not fail its batch.
		validate = f.Validate
	}
	questions, answers, err := validate(v)
	if err != nil {
		return err
	}
	if err := s.fillAnswers(row, questions, answers); err != nil {
		return err
	}
	// The lock serialises answers from one household, and makes a close on another node conflict with this answer.
	if err := s.lockHome(tx, v.ID, row.PropertyID); err != nil {
		return err
	}
	if row.Late && row.Channel == model.SurveyAtDoor && v.HasResult(s.Now()) {
		if err := s.checkLatePaper(tx, v, questions, row); err != nil {
			return err
		}
	}
	if err := s.insertResponse(tx, v, row); err != nil {
		return err
	}
	return s.afterResponse(tx, v, questions, row, answers)
}

// afterResponse runs the follow-ups of a stored survey response. It deletes the respondent's draft and, if they have
// nothing left to answer, marks their invitation as answered. Free text that mentions a danger (险情) may create a task
// for staff. If staff entered or accepted the home's answer on consent to renewal (改造意愿), the home's owners are
// notified.
func (s *Service) afterResponse(tx *gorm.DB, v *model.Survey, questions []opinion.Question,
	row *model.SurveyResponse, answers opinion.Answers) error {
	if err := deleteDraft(tx, v.ID, row.ResidentID); err != nil {
		return err
	}
	if err := s.noteAnswered(tx, v.ID, row.ResidentID); err != nil {
		return err
	}
	if row.Channel != model.SurveyAccepted { // An accepted answer's danger was flagged when it was submitted.
		if err := s.noteWords(tx, v, row.PropertyID, row.ResidentID, questions, answers); err != nil {
			return err
		}
	}
	return s.notifyOfEnteredConsent(tx, v, questions, row, answers)
}

// fillAnswers writes answers into a response row: coded answers in plain text, so that they can be counted, and free
// text and sensitive answers encrypted.
func (s *Service) fillAnswers(row *model.SurveyResponse, questions []opinion.Question,
	answers opinion.Answers) (err error) {
	row.UpdatedAt = s.Now()
	row.AnsweredAt = cmp.Or(row.AnsweredAt, row.UpdatedAt)
	coded, apart := opinion.Answers{}, opinion.Answers{}
	for i, q := range questions {
		v, given := answers[q.Code]
		switch {
		case !given:
		// A filled-in blank would reveal the sensitive choice before it.
		case q.Sensitive, q.Inline && questions[i-1].Sensitive:
			apart[q.Code] = v
		case q.Type == opinion.Text:
			apart[q.Code], coded[q.Code] = v, opinion.Value{Kind: opinion.Word}
		default:
			coded[q.Code] = v
		}
	}
	if row.Answers, err = opinion.Encode(coded); err != nil || len(apart) == 0 {
		return err
	}
	words, err := opinion.Encode(apart)
	row.Sealed = s.Vault.Encrypt(wordsField, words)
	return err
}

// answersOf returns all answers of a response, including the encrypted ones.
func (s *Service) answersOf(row *model.SurveyResponse) (opinion.Answers, error) {
	answers, err := opinion.Decode(row.Answers)
	if err != nil || row.Sealed == "" {
		return answers, err
	}
	words, err := s.Vault.Decrypt(wordsField, row.Sealed)
	if err != nil {
		return nil, fmt.Errorf("open response %s: %w", row.ID, err)
	}
	apart, err := opinion.Decode(words)
	maps.Copy(answers, apart)
	return answers, err
}
