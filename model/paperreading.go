package model

import (
	"time"

	"gongdi/model/rule/vote"
)

// PaperReading records that a second person read a paper ballot differently from the person who entered it (复核不一致). It
// never counts as a ballot, and is unresolved while the first entry awaits confirmation.
type PaperReading struct {
	ID        string `gorm:"primaryKey"`
	MotionID  string
	VoterID   string
	Version   int // the ballot version that was checked
	EnteredBy string
	ReadBy    string
	Choice    vote.Choice
	Items     []string    `gorm:"serializer:json"`
	Marks     []vote.Mark `gorm:"serializer:json"`
	FormID    string      // the questionnaire answers as the checker read them; empty if they were not read
	ReadAt    time.Time

	ByScrutineer bool // ReadBy is a resident who acts as scrutineer (监票人)
}
