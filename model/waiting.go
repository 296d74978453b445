package model

import "time"

// WaitingAnswer is an unverified resident's answer to a poll or survey, which counts once a clerk accepts it
// (手机作答，社区核对). It belongs to her account and the home, not to one request.
type WaitingAnswer struct {
	ID                 string `gorm:"primaryKey"`
	MotionID, SurveyID string // one is empty
	ResidentID         string
	PropertyID         string
	BindingID          string // her last request before the decision
	State              AnswerState
	Content            string // encrypted JSON; erased with the decision
	AnsweredAt         time.Time
	DecidedAt          *time.Time
	DecidedBy          string

	// Of an accepted answer.
	EntryID     string // the ballot or the survey's response
	Relation    Relation
	Name, Phone string // encrypted
	NameMatched bool
	WasFlagged  *bool // its row was not ticked for the clerk; nil if that was not stored

	// HomeHadAnswered says that a clerk refused it when its home had an answer. That does not speak against the account.
	HomeHadAnswered bool
}

// AnswerState is what became of a waiting answer.
type AnswerState string

// The states.
const (
	AnswerWaiting   AnswerState = "waiting"
	AnswerAccepted  AnswerState = "accepted"
	AnswerRefused   AnswerState = "refused"   // by a clerk, or with her request
	AnswerWithdrawn AnswerState = "withdrawn" // she withdrew her request, or closed her account
	AnswerOwn       AnswerState = "own"       // she was verified in time, and it became her own answer
	AnswerLapsed    AnswerState = "lapsed"    // nobody decided it in time
)

// AcceptedWords name accepted answers on screens and papers.
const AcceptedWords = "手机作答，社区核对"

// LateAnswerDays is how long after a survey's close its waiting answers can be accepted.
const LateAnswerDays = 30

// TakesWaitingAnswers reports whether residents may answer before they are verified. The list of doors is what shows
// an owner that somebody has answered in her name.
func (m *Motion) TakesWaitingAnswers() bool {
	return m.Kind == Willingness && m.DemandProof == ProofNone && m.PaperCheck != PaperDouble && m.DoorList
}

// TakesWaitingAnswers reports whether residents may answer before they are verified.
func (s *Survey) TakesWaitingAnswers() bool {
	return !s.Anonymous && s.Unit == PerHousehold && s.MotionID == ""
}
