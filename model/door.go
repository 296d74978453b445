package model

import (
	"time"

	"gongdi/model/quantity"
)

// DoorVisit records the result of a visit to a voter's home (入户走访). It does not record a ballot.
type DoorVisit struct {
	ID       string `gorm:"primaryKey"`
	MotionID string
	VoterID  string
	Result   VisitResult
	Note     string // stored encrypted
	StaffID  string
	At       time.Time
}

// VisitResult is the result of a visit to a voter's home.
type VisitResult string

// The results of a staff member's visit to a voter's home.
const (
	NobodyHome VisitResult = "nobody_home"
	LeftForm   VisitResult = "left_form"
	Refused    VisitResult = "refused"
	MovedAway  VisitResult = "moved"
	MetOwner   VisitResult = "met"
)

// Delivery records that the ballot was delivered to a voter (送达). It is the basis for an estate's rule that non-voters
// follow the majority (从多数), and the evidence when a voter claims not to have been informed.
type Delivery struct {
	ID       string `gorm:"primaryKey"`
	MotionID string
	VoterID  string
	Way      DeliveryWay
	Proven   bool // proven by a signature or a photo, or reported by the voter's phone
	StaffID  string
	At       time.Time // when the delivery was recorded

	OpenedAs       Relation      // relation to the home of the person who opened the vote; empty if unknown
	TrackingNumber string        // tracking number of a letter; encrypted
	NoticeID       string        // the public announcement that lists the voter
	ServedOn       quantity.Date // the day of delivery, if it was recorded on a later day

	WithdrawnAt     *time.Time
	WithdrawnBy     string
	WithdrawnCause  DeliveryEnd
	WithdrawnReason string // encrypted
}

// ServedAt returns the latest time at which the ballot can have been delivered: the end of ServedOn, or else the time
// of recording.
func (d *Delivery) ServedAt() time.Time {
	if d.ServedOn == "" {
		return d.At
	}
	return d.ServedOn.AddDays(1).Start().Add(-time.Millisecond).UTC()
}

// DeliveryEnd is the reason why a ballot delivery record was withdrawn.
type DeliveryEnd string

// The reasons for withdrawing a record that a ballot was delivered (送达) to a voter.
const (
	DeliveryMistaken  DeliveryEnd = "mistake"
	DeliveryReturned  DeliveryEnd = "returned"  // the letter came back
	DeliveryCorrected DeliveryEnd = "corrected" // another row has the right tracking number
)

// ServiceRecord is the signed record of how a vote's ballots were delivered (送达记录). It is frozen when the vote is
// sealed (封存).
type ServiceRecord struct {
	MotionID string `gorm:"primaryKey"`
	Record   string // signed JSON
	Voters   string // JSON; Record contains its digest
}

// DeliveryWay is how a ballot reached a voter.
type DeliveryWay string

// The methods of delivering a ballot.
const (
	Opened  DeliveryWay = "opened"  // the voter opened the vote on the phone
	Message DeliveryWay = "message" // a message was sent to the voter's phone
	Handed  DeliveryWay = "handed"  // handed over against a signature
	Posted  DeliveryWay = "posted"  // posted on the door, with a photo

	ByLetter  DeliveryWay = "letter"    // registered letter, with its tracking number
	Announced DeliveryWay = "announced" // listed in a public notice of undelivered ballots (未送达公告)
)

// StaffBuilding assigns a building to a grid worker (网格员).
type StaffBuilding struct {
	StaffID    string `gorm:"primaryKey"`
	BuildingID string `gorm:"primaryKey"`
}
