package waiting

import (
	"context"
	"errors"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/service/registry/binding"
	"gongdi/service/voting/roll"
)

// OwnAnswer is a poll or survey as displayed to an unverified applicant, with the status of her answer.
type OwnAnswer struct {
	Subject
	Title      string     `json:"title"`
	Question   string     `json:"question,omitempty" doc:"for a poll: the question that it asks"`
	ClosesAt   time.Time  `json:"closes_at"`
	CanAnswer  bool       `json:"can_answer" doc:"true if the caller can answer, or change the answer already given"`
	State      string     `json:"state,omitempty" enum:"waiting,accepted,not_counted" doc:"the state of the caller's answer; omitted until the caller answers"`
	AnsweredAt *time.Time `json:"answered_at,omitempty"`
	DecidedAt  *time.Time `json:"decided_at,omitempty"`
	Instead    string     `json:"instead,omitempty" doc:"for a verified caller whose answer is not counted: Chinese sentences that say which answer counts, and whether she can answer again"`
}

const (
	stateWaiting    = "waiting"
	stateAccepted   = "accepted"
	stateNotCounted = "not_counted"

	// shownDays is how many days a poll or survey answer stays in the resident's list after it was decided. It applies
	// to answers that were given before the resident's identity was verified.
	shownDays = 30
)

// Participation describes what a resident can take part in at one home before being verified: the polls and surveys
// answered or still open, and the votes, lift plans and collections that require verification.
type Participation struct {
	VerifyFor  string      `json:"verify_for,omitempty" enum:"vote,lift,collection" doc:"for a to_answer binding request: the kind of matter for which the applicant now needs to be verified"`
	Unanswered []OwnAnswer `json:"unanswered,omitempty" doc:"the open polls and surveys that the applicant has not answered and can answer while the request is pending"`
	Answers    []OwnAnswer `json:"answers,omitempty" doc:"the polls and surveys answered while unverified, newest first; a decided answer is listed for 30 days"`
	VerificationNeeds
}

// ReadParticipation returns the polls and surveys that a resident has answered, or can still answer, while unverified.
// b is the resident's request to link the account to a home (绑定). While b is pending, the result also lists the votes,
// lift plans and collections in which only a verified resident can take part. It runs no query if b is verified and the
// resident gave no answers while unverified.
func (s *Service) ReadParticipation(ctx context.Context, residentID string,
	b binding.View) (Participation, error) {
	db := s.DB.Read(ctx)
	answers, err := s.readLatest(db, residentID, b)
	if err != nil {
		return Participation{}, err
	}
	var p Participation
	if p.Answers, err = s.describeRecent(db, answers, b); err != nil || b.Status != model.BindingPending {
		return p, err
	}
	questions, err := listQuestions(db, b.PropertyID, s.Now())
	if err != nil {
		return p, err
	}
	for _, q := range questions {
		if own := q.describe(s.Now()); own.CanAnswer && findAnswer(answers, own.Subject) == nil {
			p.Unanswered = append(p.Unanswered, own)
		}
	}
	if p.VerificationNeeds, err = s.readOutlook(db, residentID, b); err != nil {
		return p, err
	}
	if p.Sold {
		if p.Unanswered, err = s.keepSellersPolls(db, residentID, b, p.Unanswered); err != nil {
			return p, err
		}
	}
	if b.ToAnswer && b.Relation != model.RelationTenant && len(p.Concerns) > 0 {
		p.VerifyFor = p.Concerns[0].Kind
	}
	return p, nil
}

// keepSellersPolls removes what a seller should not be asked through her request: surveys, which ask the present
// household, and polls that her account answers directly.
func (s *Service) keepSellersPolls(db *gorm.DB, residentID string, b binding.View,
	asked []OwnAnswer) (polls []OwnAnswer, _ error) {
	for _, own := range asked {
		if own.MotionID == "" {
			continue
		}
		accounts, err := roll.ListAccounts(db, own.MotionID, []string{b.PropertyID}, s.Now())
		if err != nil {
			return nil, err
		}
		if b.HasName && !slices.Contains(accounts, roll.Account{PropertyID: b.PropertyID, ResidentID: residentID}) {
			polls = append(polls, own)
		}
	}
	return polls, nil
}

// readLatest returns the poll and survey answers that a resident gave for a home while unverified, newest first. b is
// the resident's request to link their account to that home (绑定申请). It returns the answers that belong to b, and those
// of earlier requests that a clerk accepted. It omits answers that became ordinary ballots or survey responses
// automatically when the resident was verified.
func (s *Service) readLatest(db *gorm.DB, residentID string, b binding.View) ([]*answer, error) {
	if !b.HasAnswers {
		return nil, nil
	}
	answers, err := s.readAnswers(db, "w.resident_id = @key AND w.state <> 'own'", residentID)
	return slices.DeleteFunc(answers, func(a *answer) bool {
		isShown := a.BindingID == b.ID || a.State == model.AnswerAccepted
		return a.PropertyID != b.PropertyID || !isShown
	}), err
}

func findAnswer(answers []*answer, subject Subject) *answer {
	if i := slices.IndexFunc(answers, func(a *answer) bool { return a.subject() == subject }); i >= 0 {
		return answers[i]
	}
	return nil
}

func (s *Service) describeRecent(db *gorm.DB, answers []*answer, b binding.View) (recent []OwnAnswer, _ error) {
	for _, a := range answers {
		if a.DecidedAt != nil && a.DecidedAt.AddDate(0, 0, shownDays).Before(s.Now()) {
			continue
		}
		q, err := findQuestion(db, a.subject(), a.PropertyID, "")
		if errors.Is(err, fault.ErrNotFound) {
			continue // the home is no longer on the voter roll
		}
		if err != nil {
			return nil, err
		}
		own := s.describeOwn(q, a, b)
		standing, err := s.explainUncounted(db, &own, a, b)
		if err != nil {
			return nil, err
		}
		if standing == nil || !standing.isAuthors {
			recent = append(recent, own)
		}
	}
	return recent, nil
}

// explainUncounted sets own.Instead if the author of a is verified and another answer counts in its place. It returns
// that answer, or nil.
func (s *Service) explainUncounted(db *gorm.DB, own *OwnAnswer, a *answer, b binding.View) (*standingAnswer, error) {
	if own.State != stateNotCounted || b.Status != model.BindingVerified {
		return nil, nil
	}
	standing, err := s.readStanding(db, a)
	if standing != nil {
		own.Instead = standing.describe()
	}
	return standing, err
}

// describeOwn returns a poll or survey as an unverified resident sees it, with the status of their answer a. a is nil
// if they have not answered. b is their request to be linked to the home (绑定申请).
func (s *Service) describeOwn(q Question, a *answer, b binding.View) OwnAnswer {
	own := q.describe(s.Now())
	own.CanAnswer = own.CanAnswer && b.Status == model.BindingPending
	if a == nil {
		return own
	}
	own.CanAnswer = own.CanAnswer && !isFinal(&a.WaitingAnswer, b.ID)
	own.AnsweredAt = &a.AnsweredAt
	own.DecidedAt = a.DecidedAt
	hasYielded := a.IsAnswered && b.Status == model.BindingVerified // only a verified author may learn that
	switch {
	case a.State == model.AnswerWaiting && a.IsInTime && !hasYielded:
		own.State = stateWaiting
	case a.State == model.AnswerAccepted && !a.IsOverridden:
		own.State = stateAccepted
	default:
		own.State = stateNotCounted
	}
	return own
}

// Form is a poll or survey as shown to a resident whose request to be linked to a home (绑定申请) is not yet verified.
// Given is the content of that resident's answer while it waits to be accepted or rejected, and otherwise nil.
type Form struct {
	Question
	Own   OwnAnswer
	Given *Content
}

// ReadForm returns a poll or survey for an unverified resident, with the resident's own answer if there is one.
// bindingID is the resident's request to link the account to a home (绑定申请). If that request is no longer pending and
// the resident has not answered, it returns binding.ErrBindingDecided.
func (s *Service) ReadForm(ctx context.Context, residentID, bindingID string, subject Subject) (*Form, error) {
	db := s.DB.Read(ctx)
	b, err := s.Bindings.ReadBinding(db, bindingID)
	if err != nil {
		return nil, err
	}
	q, err := findQuestion(db, subject, b.PropertyID, "query")
	if err != nil {
		return nil, err
	}
	answers, err := s.readLatest(db, residentID, b)
	if err != nil {
		return nil, err
	}
	a := findAnswer(answers, subject)
	if a == nil && b.Status != model.BindingPending {
		return nil, binding.ErrBindingDecided
	}
	form := &Form{Question: q, Own: s.describeOwn(q, a, b)}
	if form.Own.State != stateWaiting {
		_, err := s.explainUncounted(db, &form.Own, a, b)
		return form, err
	}
	given, err := s.decryptContent(a)
	form.Given = &given
	return form, err
}
