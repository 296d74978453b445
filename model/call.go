package model

import "time"

// CallSession is a stated purpose for which one clerk may open the numbers of one vote, for a time.
type CallSession struct {
	ID       string `gorm:"primaryKey"`
	MotionID string
	StaffID  string
	Purpose  string
	EndsAt   time.Time
}

// PhoneCall is a reminder by telephone (电话提醒). It is never service of the ballot.
type PhoneCall struct {
	ID       string `gorm:"primaryKey"`
	MotionID string
	StaffID  string
	OwnerIDs string // the owners' rows that had the number, by comma
	Doors    string
	Phone    string      // encrypted
	Outcome  CallOutcome // empty during the call
	NoSMS    bool        // the wish for no SMS was noted in this call
	At       time.Time   // of the outcome; until then, when the number was last shown
}

// CallOutcome is what came of a call. It never says how somebody will vote.
type CallOutcome string

// The outcomes of a call.
const (
	CallReminded    CallOutcome = "reminded"
	CallNoAnswer    CallOutcome = "no_answer"
	CallLater       CallOutcome = "later"
	CallWantsPaper  CallOutcome = "wants_paper"
	CallDeclined    CallOutcome = "declined"
	CallWrongNumber CallOutcome = "wrong_number"
)
