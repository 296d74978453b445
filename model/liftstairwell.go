package model

import (
	"time"

	"gongdi/model/quantity"
	"gongdi/model/rule/share"
)

// LiftRequest is the state of a stairwell's request that the community draft a lift plan. A stairwell has no row until
// an owner asks or a clerk defers it.
type LiftRequest struct {
	UnitID string `gorm:"primaryKey"`
	// RequestedAt is when an owner asked the neighbours, volunteered or handed in a trial. A plan or a deferral (暂不办理)
	// clears it.
	RequestedAt *time.Time

	DeferredAt     *time.Time // the latest deferral; a new request or a plan does not clear it
	DeferredBy     string
	DeferralReason string // the stairwell's residents read it
}

// LiftOrganiser is the owner who leads a stairwell's lift (牵头人), or has volunteered to. The row counts only while its
// binding is verified, and is deleted when the owner steps down or a clerk ends the role.
type LiftOrganiser struct {
	UnitID        string `gorm:"primaryKey"`
	ResidentID    string
	PropertyID    string
	BindingID     string
	ShowsPhone    bool // the stairwell's owners may read the organiser's number
	VolunteeredAt time.Time
	ConfirmedBy   string
	ConfirmedAt   *time.Time // nil for a volunteer
}

// LiftTrial is the estimate (试算) that a stairwell's organiser has handed to the community. A newer one replaces it.
type LiftTrial struct {
	UnitID     string `gorm:"primaryKey"`
	Cost       quantity.Fen
	Subsidy    quantity.Fen
	PresetID   string
	PresetName string
	Sharing    share.Sharing `gorm:"serializer:json"` // the preset's table on that day
	ProposedAt time.Time
}

// LiftCompensation is a home's answer on the compensation that a lift plan offers it. It is no vote and no veto. Of the
// answers on one sum and site, the latest that was not invalidated counts.
type LiftCompensation struct {
	ID         string `gorm:"primaryKey"`
	PlanID     string
	Version    int // the version whose sum and site the home read
	PropertyID string
	Amount     quantity.Fen
	Accept     bool
	ResidentID string // the owner who answered on the phone
	EnteredBy  string // the clerk who entered the home's paper (补偿协议)
	AnsweredOn quantity.Date
	CaseID     string // the concern that a refusal opened
	EndingID   string // the change record (变更登记) that invalidated the answer
	At         time.Time
}
