package model

import "time"

// DataRequest is a resident's request to correct the data that the office stores about their home.
//
// Law: PIPL art. 46.
type DataRequest struct {
	ID         string `gorm:"primaryKey"`
	ResidentID string
	PropertyID string
	AreaCode   string
	Words      string // stored encrypted
	Status     DataRequestStatus
	Answer     string `gorm:"serializer:encrypted" vault:"data_request.answer"`
	AnsweredBy string
	AnsweredAt *time.Time
	At         time.Time
}

// DataRequestStatus is the status of a data correction request.
type DataRequestStatus string

// The states of a resident's request to correct the data stored about their home.
const (
	RequestOpen    DataRequestStatus = "open"
	RequestDone    DataRequestStatus = "done"
	RequestRefused DataRequestStatus = "refused"
)
