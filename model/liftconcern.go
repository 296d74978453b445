package model

import "time"

// LiftConcern is an owner's objection to a lift plan that is filed as a case (诉求), usually outside the plan's publicity
// period (公示). It holds the objection's text and how far it has been handled.
type LiftConcern struct {
	CaseID, PlanID, ResidentID string
	FiledAt                    time.Time

	HandledAs    string // ID of this case, or of the case that it was merged into
	DueAt        time.Time
	IsUnanswered bool // the case awaits its first answer; false for a reopened case
	IsRefused    bool
	IsForStreet  bool // the street must answer, because the community cannot
}
