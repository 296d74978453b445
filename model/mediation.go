package model

import (
	"time"

	"gongdi/model/quantity"
)

// Mediation is one mediation session between neighbours (矛盾纠纷调解).
type Mediation struct {
	ID          string `gorm:"primaryKey"`
	ComplaintID string
	Number      int // from 1
	HeldOn      quantity.Date
	Place       string `gorm:"serializer:encrypted" vault:"mediation.place"`
	Outcome     MediationOutcome
	Present     string        // the attendees and their roles; encrypted
	Facts       string        // stored encrypted
	Agreement   string        // stored encrypted
	DueOn       quantity.Date // deadline for carrying out the agreement
	FollowUp    string        // stored encrypted
	FollowedAt  *time.Time
	Kept        bool
	StaffID     string
	At          time.Time
}

// MediationOutcome is the result of a mediation session.
type MediationOutcome string

// The outcomes of a mediation session.
const (
	MediationAgreed    MediationOutcome = "agreed"
	MediationAdjourned MediationOutcome = "adjourned"
	MediationFailed    MediationOutcome = "failed"
)
