package model

import (
	"time"

	"gongdi/model/rule/vote"
)

// PaperReading is a second checker's reading of a paper that differs from its entry (复核不一致).
// It never counts; it is open while that entry still waits for its check.
type PaperReading struct {
	ID        string `gorm:"primaryKey"`
	MotionID  string
	VoterID   string
	Version   int // of the ballot that was read
	EnteredBy string
	ReadBy    string
	Choice    vote.Choice
	Items     []string    `gorm:"serializer:json"`
	Marks     []vote.Mark `gorm:"serializer:json"`
	FormID    string      // the questionnaire's answers as they were read; empty where they were not
	ReadAt    time.Time

	ByScrutineer bool // ReadBy is a resident
}
