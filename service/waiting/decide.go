package waiting

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/audit"
	"gongdi/service/surveys"
	"gongdi/service/voting/ballot"
)

// Decisions holds the ids of the unverified residents' answers that a clerk accepts and rejects.
type Decisions struct {
	Accept []string `json:"accept,omitempty" maxItems:"500"`
	Refuse []string `json:"refuse,omitempty" maxItems:"500"`
}

const mostDecisions = 500

// DecisionResult is the outcome of one unverified resident's answer after a clerk has asked to accept or reject it. If
// the answer had already been decided, it reports that earlier outcome.
type DecisionResult struct {
	ID      string  `json:"id"`
	Outcome outcome `json:"outcome" enum:"accepted,refused,home_has_answered,not_on_roll,too_late,gone"`
	Message string  `json:"message"`
}

type outcome string

const (
	homeHasAnswered outcome = "home_has_answered"
	notOnRoll       outcome = "not_on_roll"
)

var outcomes = map[model.AnswerState]DecisionResult{
	model.AnswerWaiting:   {Outcome: homeHasAnswered, Message: "这户已有回答，这一份没有计入，请打电话核实"},
	model.AnswerAccepted:  {Outcome: "accepted", Message: "已计入"},
	model.AnswerRefused:   {Outcome: "refused", Message: "已定为不计入"},
	model.AnswerLapsed:    {Outcome: "too_late", Message: "已出结果、已取消或过了核对期限，或者这户已不在名册内"},
	model.AnswerWithdrawn: {Outcome: "gone", Message: "居民已撤回申请"},
	model.AnswerOwn:       {Outcome: "gone", Message: "居民已核实身份，回答已按本人作答计入"},
}

// Decide accepts and rejects unverified residents' answers, in one transaction for each poll or survey. An answer that
// is already decided is not changed. If several answers in d.Accept could count for the same home, only one is
// accepted: an owner's before a tenant's or relative's, and otherwise the one listed first.
func (s *Service) Decide(ctx context.Context, caller model.Caller, d Decisions) ([]DecisionResult, error) {
	ids := slices.Concat(d.Accept, d.Refuse)
	bySubject, err := s.groupDecisions(ctx, caller, d)
	if err != nil {
		return nil, err
	}
	decided := make([]DecisionResult, len(ids))
	for subject, some := range bySubject {
		// Whether an answer can still be accepted must not depend on when the background job seals (封存) the poll.
		if err := s.Voting.SealIfOverByID(ctx, subject.MotionID); err != nil {
			return nil, err
		}
		var answers []*answer
		err := store.Tx(ctx, s.DB, func(tx *gorm.DB) (err error) {
			answers, err = s.decideSubject(ctx, tx, caller, subject, some, d.Refuse)
			return err
		})
		if err != nil {
			return nil, err
		}
		s.Ballots.Tallies.Drop(subject.MotionID)
		for _, a := range answers {
			i := slices.Index(ids, a.ID)
			decided[i] = outcomes[a.State]
			if a.offRoll != "" {
				decided[i] = DecisionResult{Outcome: notOnRoll, Message: a.offRoll}
			}
			decided[i].ID = a.ID
		}
	}
	// drop the empty entries left by an id that was listed twice
	return slices.DeleteFunc(decided, func(d DecisionResult) bool { return d.ID == "" }), nil
}

// groupDecisions checks that the caller may accept or refuse the answers in d, which unverified residents gave on their
// phones. It returns the answers' ids, grouped by poll or survey.
func (s *Service) groupDecisions(ctx context.Context, caller model.Caller, d Decisions) (map[Subject][]string, error) {
	ids := slices.Concat(d.Accept, d.Refuse)
	if len(ids) > mostDecisions {
		return nil, fault.InvalidField("body", fmt.Sprintf("一次最多核对 %d 份", mostDecisions))
	}
	answers, err := s.readAnswers(s.DB.Read(ctx), "w.id IN @key", ids)
	if err != nil {
		return nil, err
	}
	bySubject := map[Subject][]string{}
	for i, id := range ids {
		location := fmt.Sprintf("body.accept[%d]", i)
		if i >= len(d.Accept) {
			location = fmt.Sprintf("body.refuse[%d]", i-len(d.Accept))
		}
		at := slices.IndexFunc(answers, func(a *answer) bool { return a.ID == id })
		if at < 0 || !caller.Covers(answers[at].AreaCode) {
			return nil, fault.InvalidField(location, "没有这份手机作答，或者不在您的辖区")
		}
		if slices.Contains(d.Accept, id) && slices.Contains(d.Refuse, id) {
			return nil, fault.InvalidField(location, "同一份回答不能既计入又不计入")
		}
		subject := answers[at].subject()
		bySubject[subject] = append(bySubject[subject], id)
	}
	return bySubject, nil
}

// decideSubject applies a clerk's decisions to unverified residents' answers to one poll or survey, and returns the
// answers. ids lists the answers. Those also in refused are rejected, and the others are accepted if they can still
// count. It locks the poll or survey first, so that nobody can answer it or make its result final (封存) in the meantime.
func (s *Service) decideSubject(ctx context.Context, tx *gorm.DB, caller model.Caller, subject Subject,
	ids, refused []string) ([]*answer, error) {
	q, err := s.lockSubject(tx, subject, ids)
	if err != nil {
		return nil, err
	}
	answers, err := s.lockAnswers(tx, ids)
	if err != nil {
		return nil, err
	}
	applicants, err := s.readApplicants(tx, answers)
	if err != nil {
		return nil, err
	}
	sortOwnersFirst(answers, ids, applicants)
	var accepted []*answer
	for _, a := range answers {
		c := applicants[a.ID]
		isTaken := slices.ContainsFunc(accepted, func(other *answer) bool { return other.PropertyID == a.PropertyID })
		switch end := findEnd(a, &c.Claimant); {
		case a.State != model.AnswerWaiting:
		case end != "":
			err = s.settle(tx, a, end)
		case slices.Contains(refused, a.ID):
			a.HomeHadAnswered = a.IsAnswered || c.OffRoll != ""
			err = s.recordDecision(ctx, tx, caller, a, model.AnswerRefused)
		case c.OffRoll != "":
			a.offRoll = c.OffRoll
		case !a.IsAnswered && !isTaken:
			s.noteAuthor(a, c)
			accepted = append(accepted, a)
		}
		if err != nil {
			return nil, err
		}
	}
	return answers, s.accept(ctx, tx, caller, q, accepted)
}

// sortOwnersFirst puts owners' answers before those of tenants and relatives, and each group in the order of ids.
func sortOwnersFirst(answers []*answer, ids []string, applicants map[string]*applicant) {
	place := func(a *answer) int {
		if applicants[a.ID].Request.Relation.IsNonOwner() {
			return len(ids) + slices.Index(ids, a.ID)
		}
		return slices.Index(ids, a.ID)
	}
	slices.SortFunc(answers, func(a, b *answer) int { return place(a) - place(b) })
}

// lockSubject locks a poll or survey and returns it. It also locks the homes or voters to which the answers with the
// given ids belong. On a Galera cluster, locking the poll or survey alone would not stop another node from storing
// answers for the same homes.
func (s *Service) lockSubject(tx *gorm.DB, subject Subject, ids []string) (q Question, err error) {
	answers, err := s.readAnswers(tx, "w.id IN @key", ids)
	if err != nil {
		return q, err
	}
	var homes, voters []string
	for _, a := range answers {
		homes = append(homes, a.PropertyID)
		voters = append(voters, a.VoterID)
	}
	if subject.SurveyID != "" {
		q.Survey, err = s.Surveys.LockHomes(tx, subject.SurveyID, homes)
		return q, err
	}
	q.Motion, err = s.Ballots.LockVoters(tx, subject.MotionID, voters)
	return q, err
}

// noteAuthor is used when a clerk accepts an answer that a resident gave before being verified. It copies the
// resident's name, phone number and relation to the home onto the answer, to record the details on which the clerk
// decided.
func (s *Service) noteAuthor(a *answer, c *applicant) {
	a.EntryID = store.NewID()
	a.Relation = c.Request.Relation
	a.Name = s.Vault.Encrypt(registry.BoundNameField, c.Name)
	a.Phone = s.Vault.Encrypt(registry.BoundPhoneField, c.Phone)
	a.NameMatched = c.NameMatches
	a.WasFlagged = new(len(listReasons(a, c)) > 0)
}

func (s *Service) accept(ctx context.Context, tx *gorm.DB, caller model.Caller, q Question, answers []*answer) error {
	var ballots []ballot.AcceptedAnswer
	for _, a := range answers {
		c, err := s.decryptContent(a)
		if err != nil {
			return err
		}
		origin := surveys.Acceptance{EntryID: a.EntryID, StaffID: caller.ID, Relation: a.Relation, AnsweredAt: a.AnsweredAt,
			AuthorID: a.ResidentID}
		if q.Motion != nil {
			ballots = append(ballots, ballot.AcceptedAnswer{Vote: c.toVote(a.MotionID, a.VoterID), Acceptance: origin})
		} else if err := s.Surveys.EnterAccepted(tx, q.Survey, c.toForm(a.PropertyID), origin); err != nil {
			return err
		}
		if err := s.recordDecision(ctx, tx, caller, a, model.AnswerAccepted); err != nil {
			return err
		}
	}
	if len(ballots) == 0 {
		return nil
	}
	return s.Ballots.EnterAccepted(tx, q.Motion, ballots)
}

func (s *Service) recordDecision(ctx context.Context, tx *gorm.DB, caller model.Caller, a *answer,
	state model.AnswerState) error {
	a.DecidedBy = caller.ID
	if err := s.settle(tx, a, state); err != nil {
		return err
	}
	verb := "accept_answer"
	if state == model.AnswerRefused {
		verb = "refuse_answer"
	}
	return s.Audit.Record(ctx, tx, audit.Entry{Actor: caller, Right: model.DecideBindings, Verb: verb,
		ObjectType: "binding", ObjectID: a.BindingID, AreaCode: a.AreaCode, Reason: a.Label + "，" + a.Title})
}
