// Package waiting stores the answers of residents whom the owners' list cannot verify ("waiting answers"), until a
// clerk accepts them into their poll or survey. Start with Answer and Decide; docs/use/waiting-answers.md has the
// rules.
package waiting

import (
	"cmp"
	"encoding/json"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/rule/opinion"
	"gongdi/model/rule/vote"
	"gongdi/service/registry"
	"gongdi/service/registry/binding"
	"gongdi/service/support/audit"
	"gongdi/service/surveys"
	"gongdi/service/voting"
	"gongdi/service/voting/ballot"
	"gongdi/service/waiting/answercount"
)

// Service stores the answers that unverified residents give to polls and surveys, and lets clerks accept or reject
// them.
type Service struct {
	DB       *store.DB
	Vault    *vault.Vault
	Audit    *audit.Log
	Bindings *binding.Service
	Voting   *voting.Service
	Ballots  *ballot.Service
	Surveys  *surveys.Service
	store.Clock

	ConfirmsNumbers bool // a mini-program is set up, so WeChat can confirm a resident's phone number
}

// Subject identifies one poll or one survey by its id.
type Subject struct {
	MotionID string `json:"motion_id,omitempty" query:"motion_id" maxLength:"64"`
	SurveyID string `json:"survey_id,omitempty" query:"survey_id" maxLength:"64"`
}

// Content is the content of a resident's answer to a poll or survey.
type Content struct {
	Choice  vote.Choice     `json:"choice,omitempty" enum:"agree,oppose,abstain" doc:"for a poll: the resident's choice"`
	Items   []string        `json:"items,omitempty" maxItems:"50"`
	Answers opinion.Answers `json:"answers,omitempty" doc:"the answers to the survey, or to the poll's questionnaire"`
	Ticked  []string        `json:"sensitive_consents,omitempty" maxItems:"100"`
}

const contentField vault.Field = "waiting_answer.content"

func (c Content) toForm(propertyID string) surveys.FilledForm {
	return surveys.FilledForm{PropertyID: propertyID, Answers: c.Answers, Ticked: c.Ticked}
}

func (c Content) toVote(motionID, voterID string) ballot.Vote {
	return ballot.Vote{MotionID: motionID, VoterID: voterID, Choice: c.Choice, Items: c.Items, Form: c.toForm("")}
}

// answer is a stored answer of an unverified resident, with its home and the current state of its poll or survey.
type answer struct {
	model.WaitingAnswer
	registry.Place
	Label, Title string
	VoterID      string // the home's voter in a poll; empty if the home is no longer on the voter roll
	IsInSurvey   bool   // false in a poll, and if the home has left the survey's audience
	IsInTime     bool
	IsOverridden bool
	IsAnswered   bool // the home has a counted or pending answer that this one does not outrank
	HasRival     bool // another account also has an undecided answer for the home
	WasRefused   bool // an earlier answer of this account was rejected although its home had no other answer

	offRoll string // why a clerk has just failed to accept the answer of an owner who is not on the poll's roll
}

const (
	answerColumns = "w.*, " + registry.EstateColumns + `, p.label, COALESCE(m.title, q.title) AS title,
COALESCE(rv.id, '') AS voter_id, ` + answercount.IsInTime + ` AS is_in_time,
` + answercount.IsOverridden + ` AS is_overridden, ` + answercount.IsInSurvey + ` AS is_in_survey,
(COALESCE(` + answercount.VoterHasAnswer + `, 0) OR ` + answercount.HomeHasResponse + `) AS is_answered,
EXISTS (SELECT 1 FROM waiting_answers o WHERE o.state = 'waiting' AND o.property_id = p.id AND o.id <> w.id
AND +o.motion_id = w.motion_id AND +o.survey_id = w.survey_id) AS has_rival,
EXISTS (SELECT 1 FROM waiting_answers o WHERE o.resident_id = w.resident_id AND +o.state = 'refused'
AND NOT o.home_had_answered) AS was_refused `
	answersFrom = "FROM " + answercount.Tables + registry.AreasOfEstate + `
LEFT JOIN roll_properties rp ON rp.motion_id = w.motion_id AND rp.property_id = p.id
LEFT JOIN roll_voters rv ON rv.motion_id = rp.motion_id AND rv.id = rp.voter_id WHERE `
)

// readAnswers returns the answers that meet the SQL condition where, the newest first. key is the value of its
// parameter @key.
func (s *Service) readAnswers(db *gorm.DB, where string, key any) (rows []*answer, _ error) {
	values := answercount.Parameters(s.Now())
	values["key"] = key
	query := "SELECT " + answerColumns + answersFrom + where + " ORDER BY w.id DESC"
	return store.All[*answer](db, "waiting answers", query, values)
}

// lockAnswers locks the given answers until the transaction ends, and returns them.
func (s *Service) lockAnswers(tx *gorm.DB, ids []string) ([]*answer, error) {
	if err := s.DB.LockRows(tx, "waiting_answers", "id IN ?", ids); err != nil {
		return nil, err
	}
	return s.readAnswers(tx, "w.id IN @key", ids)
}

func (a *answer) subject() Subject { return Subject{MotionID: a.MotionID, SurveyID: a.SurveyID} }

func (a *answer) claim() binding.Claim {
	return binding.Claim{ResidentID: a.ResidentID, PropertyID: a.PropertyID}
}

func (s *Service) readClaimants(db *gorm.DB, answers []*answer) (map[binding.Claim]*binding.Claimant, error) {
	claims := slicex.Map(answers, func(a *answer) binding.Claim { return a.claim() })
	return s.Bindings.ReadClaimants(db, claims)
}

func (s *Service) decryptContent(a *answer) (c Content, _ error) {
	text, err := s.Vault.Decrypt(contentField, a.Content)
	if err != nil {
		return c, fmt.Errorf("decrypt waiting answer %s: %w", a.ID, err)
	}
	if err := json.Unmarshal([]byte(text), &c); err != nil {
		return c, fmt.Errorf("decode waiting answer %s: %w", a.ID, err)
	}
	return c, nil
}

// ReadForms returns unverified residents' answers to a survey that still await a clerk's decision, keyed by home id.
// Answers that lapsed without a decision are included until their content is erased. Staff use the content to see any
// danger (险情) that a resident reported in an answer.
func (s *Service) ReadForms(db *gorm.DB, v *model.Survey) (map[string][]surveys.WaitingForm, error) {
	subject := "w.survey_id"
	if v.MotionID != "" { // A poll's questionnaire is answered with the poll.
		subject = "w.motion_id"
	}
	rows, err := s.readAnswers(db, subject+" = @key AND w.content <> ''", cmp.Or(v.MotionID, v.ID))
	if err != nil {
		return nil, err
	}
	forms := map[string][]surveys.WaitingForm{}
	for _, a := range rows {
		c, err := s.decryptContent(a)
		if err != nil {
			return nil, err
		}
		form := surveys.WaitingForm{AuthorID: a.ResidentID, Answers: c.Answers, AnsweredAt: a.AnsweredAt}
		forms[a.PropertyID] = append(forms[a.PropertyID], form)
	}
	return forms, nil
}

func saveAnswer(tx *gorm.DB, row *model.WaitingAnswer) error {
	return store.Update(tx, "store waiting answer "+row.ID, row.ID, row)
}

// settle stores the final state of an unverified resident's answer to a poll or survey, and notifies the resident
// unless they withdrew it. It also erases the answer's content, except in the state AnswerLapsed (no clerk decided in
// time, or the home left the voter roll). The answer's row must be locked.
func (s *Service) settle(tx *gorm.DB, a *answer, state model.AnswerState) error {
	a.State = state
	a.DecidedAt = new(s.Now())
	if state != model.AnswerLapsed {
		a.Content = ""
	}
	if err := saveAnswer(tx, &a.WaitingAnswer); err != nil || state == model.AnswerWithdrawn {
		return err
	}
	return s.notifyAuthor(tx, a, state == model.AnswerAccepted || state == model.AnswerOwn)
}
