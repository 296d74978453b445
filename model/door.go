package model

import (
	"time"

	"gongdi/model/quantity"
)

// DoorVisit is what came of a visit at a voter's door (入户走访), apart from any vote.
type DoorVisit struct {
	ID       string `gorm:"primaryKey"`
	MotionID string
	VoterID  string
	Result   VisitResult
	Note     string // sealed
	StaffID  string
	At       time.Time
}

// VisitResult is what came of a visit.
type VisitResult string

// The results of a visit.
const (
	NobodyHome VisitResult = "nobody_home"
	LeftForm   VisitResult = "left_form"
	Refused    VisitResult = "refused"
	MovedAway  VisitResult = "moved"
	MetOwner   VisitResult = "met"
)

// Delivery notes that a voter was given the ballot (送达): what a rule of
// silence, and every answer to «nobody told me», rests on.
type Delivery struct {
	ID       string `gorm:"primaryKey"`
	MotionID string
	VoterID  string
	Way      DeliveryWay
	Proven   bool // by a signature or a picture, or because the phone itself told
	StaffID  string
	At       time.Time // when it was recorded

	OpenedAs       Relation      // of who opened the vote; empty where that is not known
	TrackingNumber string        // of a letter; encrypted
	NoticeID       string        // of the announcement that lists the voter
	ServedOn       quantity.Date // set if it was recorded on a later day

	WithdrawnAt     *time.Time
	WithdrawnBy     string
	WithdrawnCause  DeliveryEnd
	WithdrawnReason string // encrypted
}

// ServedAt is when the ballot was delivered at the latest.
func (d *Delivery) ServedAt() time.Time {
	if d.ServedOn == "" {
		return d.At
	}
	return d.ServedOn.AddDays(1).Start().Add(-time.Millisecond).UTC()
}

// DeliveryEnd is why a delivery was withdrawn.
type DeliveryEnd string

// The causes.
const (
	DeliveryMistaken  DeliveryEnd = "mistake"
	DeliveryReturned  DeliveryEnd = "returned"  // the letter came back
	DeliveryCorrected DeliveryEnd = "corrected" // another row has the right tracking number
)

// ServiceRecord is how a vote's ballots were served, frozen at its seal.
type ServiceRecord struct {
	MotionID string `gorm:"primaryKey"`
	Record   string // signed JSON
	Voters   string // JSON; the record has its digest
}

// DeliveryWay is how a ballot reached a voter.
type DeliveryWay string

// The ways of delivery.
const (
	Opened  DeliveryWay = "opened"  // on the phone
	Message DeliveryWay = "message" // sent to the phone
	Handed  DeliveryWay = "handed"  // with a signature
	Posted  DeliveryWay = "posted"  // at the door, with a picture

	ByLetter  DeliveryWay = "letter"    // registered, with its tracking number
	Announced DeliveryWay = "announced" // listed in a 未送达公告
)

// StaffBuilding is a building that a member of the grid looks after (网格).
type StaffBuilding struct {
	StaffID    string `gorm:"primaryKey"`
	BuildingID string `gorm:"primaryKey"`
}
