package model

import "time"

// WaitingAnswer is an unverified resident's answer to a poll or survey, which counts once a clerk accepts it
// (手机作答，社区核对). It belongs to the resident's account and the home, not to one request to be bound to that home (绑定).
type WaitingAnswer struct {
	ID                 string `gorm:"primaryKey"`
	MotionID, SurveyID string // exactly one of the two is set
	ResidentID         string
	PropertyID         string
	BindingID          string // the resident's last binding request before the decision
	State              AnswerState
	Content            string // encrypted JSON; erased when the wait ends, unless the answer lapsed
	AnsweredAt         time.Time
	DecidedAt          *time.Time
	DecidedBy          string

	// EntryID identifies the ballot or survey response that was created when a clerk accepted the answer. It and the
	// following fields up to WasFlagged are set for an accepted answer.
	EntryID     string // the resulting ballot or survey response
	Relation    Relation
	Name, Phone string // encrypted
	NameMatched bool
	// WasFlagged is true if a clerk accepted this unverified resident's answer despite a warning, for example that the
	// resident's name differs from the owner's. It is nil if this was not recorded.
	WasFlagged *bool

	// HomeHadAnswered is true if a clerk refused this unverified resident's answer when it could not have counted anyway,
	// as when the home had answered. Such a refusal does not mark the resident's account as suspect.
	HomeHadAnswered bool
}

// AnswerState is the status of a WaitingAnswer.
type AnswerState string

// The states of a poll or survey answer that an unverified resident gave, and that waits for a clerk to accept it
// before it counts.
const (
	AnswerWaiting   AnswerState = "waiting"
	AnswerAccepted  AnswerState = "accepted"
	AnswerRefused   AnswerState = "refused"   // refused by a clerk, or together with the binding request
	AnswerWithdrawn AnswerState = "withdrawn" // the resident withdrew the binding request, or closed the account
	AnswerOwn       AnswerState = "own"       // the resident was verified in time, so it became a normal answer
	AnswerLapsed    AnswerState = "lapsed"    // not decided in time, or the home has left the voter roll
)

// AcceptedWords is the label, on screens and documents, for a poll or survey answer that an unverified resident gave in
// the mini-program, and that counts because a clerk accepted it.
const AcceptedWords = "手机作答，社区核对"

// LateAnswerDays is the maximum number of days after a survey closes in which a clerk can still accept unverified
// residents' answers, and type papers.
const LateAnswerDays = 30

// TakesWaitingAnswers reports whether unverified residents may answer the motion, subject to a clerk's acceptance. The
// motion must be a willingness poll (意愿征询) that sets no minimum proof of identity, and does not require a second person
// to check each paper ballot entered. Its result must also show which homes took part (DoorList), so that an owner can
// see if somebody answered in their name.
func (m *Motion) TakesWaitingAnswers() bool {
	return m.Kind == Willingness && m.DemandProof == ProofNone && m.PaperCheck != PaperDouble && m.DoorList
}

// TakesWaitingAnswers reports whether residents may answer the survey on its own before they are verified. For a survey
// that is submitted with a poll's ballot it is false, and Motion.TakesWaitingAnswers decides.
func (s *Survey) TakesWaitingAnswers() bool {
	return !s.Anonymous && s.Unit == PerHousehold && s.MotionID == ""
}
