package model

import (
	"time"

	"gongdi/model/rule/vote"
)

// PaperReading is a second checker's reading of a paper ballot that differs from the first entry (复核不一致). It never
// counts as a ballot, and it is open while that entry still awaits confirmation.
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
