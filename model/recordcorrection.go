package model

import "time"

// RecordCorrection is one correction (更正) of a record that the office typed.
type RecordCorrection struct {
	ID       string `gorm:"primaryKey"`
	Kind     string
	RecordID string
	ParentID string // once the record is withdrawn: the id or area code of what it belonged to
	Content  string // encrypted JSON: the reason, and each field before and after
	StaffID  string
	At       time.Time
}
