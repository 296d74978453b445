package model

import "time"

// CallSession lets one clerk view the phone numbers of one vote's voters, for a stated purpose and a limited time.
type CallSession struct {
	ID       string `gorm:"primaryKey"`
	MotionID string
	StaffID  string
	Purpose  string
	EndsAt   time.Time
}

// PhoneCall is a reminder by telephone (电话提醒). It never counts as delivery (送达) of the ballot.
type PhoneCall struct {
	ID       string `gorm:"primaryKey"`
	MotionID string
	StaffID  string
	OwnerIDs string // comma-separated IDs of the owners who had this number
	Doors    string
	Phone    string      // encrypted
	Outcome  CallOutcome // empty during the call
	NoSMS    bool        // the owner refused SMS during this call
	At       time.Time   // when the outcome was recorded; before that, when the number was last shown
}

// CallOutcome is the result of a reminder call. It never records how somebody will vote.
type CallOutcome string

// The outcomes of a telephone call that reminds a voter to vote (电话提醒).
const (
	CallReminded    CallOutcome = "reminded"
	CallNoAnswer    CallOutcome = "no_answer"
	CallLater       CallOutcome = "later"
	CallWantsPaper  CallOutcome = "wants_paper"
	CallDeclined    CallOutcome = "declined"
	CallWrongNumber CallOutcome = "wrong_number"
)
