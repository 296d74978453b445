package model

import "time"

// LiftConcern is how a case stands in which an owner objects to a lift outside its publicity period (有意见).
type LiftConcern struct {
	CaseID, PlanID, ResidentID string
	Words, Place               string // encrypted
	FiledAt                    time.Time

	HandledAs    string // the case itself, or the one that it is merged into
	DueAt        time.Time
	IsUnanswered bool // it waits for its first answer; a reopened case has had that
	IsRefused    bool
	IsForStreet  bool // the community cannot answer it
}
