package model

import "time"

// RollQuestionKind is a kind of question about the owners' list that only a person can answer.
type RollQuestionKind string

// The kinds of question that must be answered before an owners' vote is published.
const (
	AskSameOwner  RollQuestionKind = "same_owner"  // do these homes have the same owners?
	AskCommonRoom RollQuestionKind = "common_room" // is this home a common room (公共用房)?
	AskIsOwner    RollQuestionKind = "is_owner"    // is this stored owner, whom a list calls a tenant, the owner?
)

// RollAnswer is one home of a clerk's answer to a question of the roll. An answer is changed by adding a later one.
type RollAnswer struct {
	PropertyID string `gorm:"primaryKey"`
	Number     int    `gorm:"primaryKey;autoIncrement:false"` // counts the estate's answers from 1
	Kind       RollQuestionKind
	Yes        bool
	OwnerIDs   string // the home's owners after the answer; an answer about owners lapses when they change
	UseBefore  Use    // the home's use before the answer
	ChangeID   string // the entry that the answer added to the home's history, if any
	StaffID    string
	At         time.Time
}

// QuestionedOwner records that a row of an imported list called a stored owner a tenant or relative. Nothing verifies
// an account as that owner until a clerk confirms her.
type QuestionedOwner struct {
	OwnerID     string `gorm:"primaryKey"`
	RowDigest   string `gorm:"primaryKey"` // identifies the row, so that it raises the question only once
	PropertyID  string
	ImportID    string
	Reopened    string // the bindings that went back for verification, as JSON
	IsConfirmed bool
}

// RollBasis records the answers with which a voter roll was published.
type RollBasis struct {
	MotionID   string `gorm:"primaryKey"`
	LastAnswer int    // the Number of the estate's latest answer at that time
	Joined     int    // homes that count together with others because of answers
	LeftOut    int    // homes that answers declared common rooms
}

// TableName returns the table's name, which GORM would not derive correctly.
func (RollBasis) TableName() string { return "roll_bases" }
