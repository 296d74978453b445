package ballot

import (
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
	"gongdi/service/surveys"
	"gongdi/service/voting/roll"
)

// ErrReceiptOfAnswers refuses to strike a line of the receipt log that accepting has written.
var ErrReceiptOfAnswers = fault.New(fault.Conflict, "receipt_of_answers", "这条登记属于手机作答，不能作废；计入有误的，请撤回那一户")

// ValidateVote returns the error with which Cast would refuse a poll's vote for its time or its content. It does not
// look at who casts it or at what the voter has cast.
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

// CastIn is Cast within a transaction. A refusal leaves the voter's ballot as it was.
func (s *Service) CastIn(tx *gorm.DB, residentID string, v Vote) error {
	_, err := s.castOne(tx, castRequest{Vote: v, residentID: residentID})
	s.Tallies.Drop(v.MotionID) // a count that comes before the commit is cached for a second, as on other replicas
	return err
}

// LockVoters locks a motion and then some of its voters.
func (s *Service) LockVoters(tx *gorm.DB, motionID string, voterIDs []string) (*model.Motion, error) {
	m, err := s.LockMotion(tx, motionID)
	if err != nil {
		return nil, err
	}
	return m, s.DB.HoldRows(tx, "roll_voters", "motion_id = ? AND id IN ?", motionID, voterIDs)
}

// AcceptedAnswer is a waiting answer that a clerk has accepted.
type AcceptedAnswer struct {
	Vote
	surveys.Acceptance
}

// EnterAccepted enters answers as papers with the proof "accepted". The caller has locked the poll, and has checked
// that their voters have no ballot.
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

// logAnswers writes the line of the receipt log on which answers rest that are accepted after the close; before it,
// it returns nil. The server itself noted when they came, so the line needs no collectors.
func (s *Service) logAnswers(tx *gorm.DB, m *lockedMotion, answers []AcceptedAnswer) (*model.PaperReceipt, error) {
	if m.now.Before(m.ClosesAt) {
		return nil, nil
	}
	last := slices.MaxFunc(answers, func(a, b AcceptedAnswer) int { return a.AnsweredAt.Compare(b.AnsweredAt) })
	line := &model.PaperReceipt{
		ID: store.NewID(), MotionID: m.ID, OfAnswers: true, Way: "counter", Place: model.AcceptedWords,
		Sheets: len(answers), Collectors: s.Vault.Seal(receiptCollectors, "[]"),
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
	if err := s.appendVersion(tx, versions, b, row); err != nil {
		return err
	}
	told := *b
	told.ResidentID = a.AuthorID // if she has been verified since, she is not asked about her own answer
	return s.notifyOfEntry(tx, &m.Motion, versions, &told)
}

// followAccepted reports the accepted answers among a voter's earlier versions that stop counting, or count again,
// when the current version changes.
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
