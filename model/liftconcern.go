package model

import "time"

// LiftConcern is the status of a case (诉求) in which an owner objects to a lift plan outside its publicity period (公示).
type LiftConcern struct {
	CaseID, PlanID, ResidentID string
	Words, Place               string // encrypted
	FiledAt                    time.Time

	HandledAs    string // ID of this case, or of the case that it was merged into
	DueAt        time.Time
	IsUnanswered bool // the case awaits its first answer; false for a reopened case
	IsRefused    bool
	IsForStreet  bool // the street must answer, because the community cannot
}
