package ballot

import (
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
	"gongdi/service/surveys"
	"gongdi/service/voting/roll"
)

// ErrReceiptOfAnswers is returned when staff try to strike out (作废) an entry in the log of received ballots (收票登记) that
// records phone answers rather than papers. The server creates such entries itself; see logAnswers.
var ErrReceiptOfAnswers = fault.New(fault.Conflict, "receipt_of_answers", "这条登记属于手机作答，不能作废；计入有误的，请撤回那一户")

// ValidateVote checks an answer to a willingness poll without storing it: the poll must be open, and the ticked items
// and questionnaire answers valid. It does not check who answers, or the voter's earlier ballots.
func (s *Service) ValidateVote(tx *gorm.DB, v Vote) error {
	m, _, err := s.lockVoterIfOpen(tx, v.MotionID, v.VoterID)
	if err != nil {
		return err
	}
	if err := m.checkItems(v.Items); err != nil {
		return err
	}
	questionnaire, err := s.findQuestionnaireFor(tx, v.MotionID, v.Choice, v.Form)
	if questionnaire == nil || err != nil {
		return err
	}
	_, _, err = v.Form.Validate(questionnaire)
	return err
}

// CastWaiting casts the answer that a resident gave at answeredAt, before she was verified. It is like Cast, within the
// caller's transaction, but returns ErrOwnerHasAnswered if the answer yields to the home's (see yieldsToStanding). If
// the vote is rejected, the voter's ballot is unchanged.
func (s *Service) CastWaiting(tx *gorm.DB, residentID string, v Vote, answeredAt time.Time) error {
	_, err := s.castOne(tx, castRequest{Vote: v, residentID: residentID, waitedSince: answeredAt})
	// A tally counted before the commit stays cached for a second, as it does on other replicas.
	s.Tallies.Drop(v.MotionID)
	return err
}

// LockVoters locks a motion and then some of its voters.
func (s *Service) LockVoters(tx *gorm.DB, motionID string, voterIDs []string) (*model.Motion, error) {
	m, err := s.LockMotion(tx, motionID)
	if err != nil {
		return nil, err
	}
	return m, s.DB.LockRows(tx, "roll_voters", "motion_id = ? AND id IN ?", motionID, voterIDs)
}

// AcceptedAnswer is a poll answer from an unverified resident's phone that a clerk has accepted for counting.
type AcceptedAnswer struct {
	Vote
	surveys.Acceptance
}

// EnterAccepted stores unverified residents' phone answers that a clerk has accepted, as paper ballots with
// model.ProofAccepted. The caller must have locked the poll and checked that these voters have no ballot, or
// one that the answer outranks.
func (s *Service) EnterAccepted(tx *gorm.DB, poll *model.Motion, answers []AcceptedAnswer) error {
	m := &lockedMotion{Motion: *poll, now: s.Now()}
	if err := takesPaper(poll, m.now); err != nil {
		return err
	}
	line, err := s.logAnswers(tx, m, answers)
	if err != nil {
		return err
	}
	for _, a := range answers {
		if err := s.enterAnswer(tx, m, a, line); err != nil {
			return err
		}
	}
	return nil
}

// logAnswers adds one entry to the log of received ballots (收票登记) when a clerk accepts unverified residents' phone
// answers after voting has closed. The answers are stored as paper ballots, and the entry shows that they arrived in
// time. It needs no witnesses, because the server recorded when they arrived. Before the close, logAnswers adds nothing
// and returns nil.
func (s *Service) logAnswers(tx *gorm.DB, m *lockedMotion, answers []AcceptedAnswer) (*model.PaperReceipt, error) {
	if m.now.Before(m.ClosesAt) {
		return nil, nil
	}
	last := slices.MaxFunc(answers, func(a, b AcceptedAnswer) int { return a.AnsweredAt.Compare(b.AnsweredAt) })
	line := &model.PaperReceipt{
		ID: store.NewID(), MotionID: m.ID, OfAnswers: true, Way: "counter", Place: model.AcceptedWords,
		Sheets: len(answers), Collectors: s.Vault.Encrypt(receiptCollectors, "[]"),
		ReceivedAt: last.AnsweredAt, At: last.AnsweredAt, StaffID: last.StaffID,
	}
	if err := tx.Create(line).Error; err != nil {
		return nil, fmt.Errorf("log the accepted answers of motion %s: %w", m.ID, err)
	}
	return line, nil
}

func (s *Service) enterAnswer(tx *gorm.DB, m *lockedMotion, a AcceptedAnswer, line *model.PaperReceipt) error {
	row, err := roll.LockVoter(s.DB, tx, m.ID, a.VoterID)
	if err != nil {
		return err
	}
	b := &model.Ballot{
		MotionID: m.ID, VoterID: row.ID, Version: row.Version + 1, ID: a.EntryID, Area: row.Area,
		Channel: vote.Paper, Proof: model.ProofAccepted, Choice: a.Choice, Items: a.Items,
		SignedOn: quantity.DateOf(a.AnsweredAt), CastAt: m.now, StaffID: a.StaffID, Relation: a.Relation,
	}
	if line != nil {
		b.ReceiptID = line.ID
		b.ReceivedAt = &line.ReceivedAt
	}
	if b.FormID, err = s.saveAnswers(tx, row, a.Choice, a.Form); err != nil {
		return err
	}
	versions, _, err := ledgerOf(tx, row)
	if err != nil {
		return err
	}
	if b.SheetNumber, err = numberAccepted(tx, b, listSheets(versions)); err != nil {
		return err
	}
	if err := s.appendVersion(tx, versions, b, row); err != nil {
		return err
	}
	told := *b
	// If the author has been verified since, do not ask her to confirm her own answer.
	told.ResidentID = a.AuthorID
	return s.notifyOfEntry(tx, &m.Motion, row, versions, &told)
}

// followAccepted calls the hook AcceptedChanged if a ballot version made from an accepted answer has started or stopped
// counting. An accepted answer is an unverified resident's phone answer that a clerk accepted (核对计入). The arguments
// before and after are the numbers of the voter's counted version before and after a change.
func (s *Service) followAccepted(tx *gorm.DB, versions []model.Ballot, before, after int) error {
	for _, b := range versions {
		hasChanged := (b.Version == before) != (b.Version == after)
		if b.Proof != model.ProofAccepted || !hasChanged {
			continue
		}
		if err := s.AcceptedChanged(tx, b.ID, b.Version == after); err != nil {
			return err
		}
	}
	return nil
}
