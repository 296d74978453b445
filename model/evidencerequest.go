package model

import "time"

// EvidenceRequest is an owner's request for the evidence bundle of a vote result (核验材料申请).
type EvidenceRequest struct {
	ID         string `gorm:"primaryKey"`
	MotionID   string
	ResidentID string
	Home       string // the label of the owner's first home on the voter roll
	Reason     string // encrypted
	Status     EvidenceStatus
	Answer     string `gorm:"serializer:encrypted" vault:"evidence_request.answer"`
	AnsweredBy string
	AnsweredAt *time.Time
	At         time.Time
}

// EvidenceStatus is the status of an owner's request to download an evidence bundle.
type EvidenceStatus string

// The statuses of an owner's request for the files with which a vote's result can be verified (核验材料申请).
// EvidenceNotAsked means that there is no request, and is never stored.
const (
	EvidenceNotAsked EvidenceStatus = "none"
	EvidenceOpen     EvidenceStatus = "open"
	EvidenceGranted  EvidenceStatus = "granted"
	EvidenceRefused  EvidenceStatus = "refused"
)
