package model

import (
	"time"

	"gongdi/model/quantity"
)

// RecordSource says what a committee or a manager on record rests on.
type RecordSource string

// The sources.
const (
	SourceVote   RecordSource = "vote"   // taken from a signed result
	SourcePapers RecordSource = "papers" // typed by the office
)

// HasEndedBy reports whether the day from which a body is no more has come.
func (b *ResidentBody) HasEndedBy(day quantity.Date) bool { return b.EndedOn != "" && b.EndedOn <= day }

// StandsOn reports whether a body has not ended and is within its term.
func (b *ResidentBody) StandsOn(day quantity.Date) bool {
	return !b.HasEndedBy(day) && (b.TermEndsOn == "" || b.TermEndsOn >= day)
}

// BodyMember is a member or an alternate of a residents' body.
type BodyMember struct {
	ID          string `gorm:"primaryKey"`
	BodyID      string
	EstateID    string
	Position    int    // alternates move up in this order; those with equal votes share one
	Name        string // encrypted
	PropertyID  string // empty when not known
	OwnerID     string // the row of the owners' list; it goes when the home is sold
	Office      MemberOffice
	FirstOffice MemberOffice // at the first meeting; empty for who came later
	MotionID    string       // the election, and the option in it; empty when entered from papers
	OptionCode  string
	SinceOn     quantity.Date
	LeftOn      quantity.Date
	InError     bool // never was a member; LeftOn is the day of the correction
}

// MemberOffice is a member's office (职务).
type MemberOffice string

// The offices.
const (
	OfficeDirector  MemberOffice = "director"
	OfficeDeputy    MemberOffice = "deputy"
	OfficeMember    MemberOffice = "member"
	OfficeAlternate MemberOffice = "alternate"
)

// Founding is the file of one committee's founding, from the application to the filing (备案).
type Founding struct {
	ID         string `gorm:"primaryKey"`
	EstateID   string
	AreaCode   string
	Stage      FoundingStage
	AppliedOn  quantity.Date
	PreparedOn quantity.Date
	Preparers  string // the 筹备组 as encrypted JSON
	PostedOn   quantity.Date

	// Set when the committee is formed; until then the two days are read from the votes.
	ConvenedOn quantity.Date
	ElectedOn  quantity.Date
	BodyID     string
	Place      string // of the committee's first meeting
	Minutes    string // its further decisions, encrypted

	OpenedAt time.Time
	ClosedAt *time.Time
}

// FoundingStage is how far a founding has come.
type FoundingStage string

// The stages.
const (
	FoundingOpen      FoundingStage = "open"
	FoundingFiled     FoundingStage = "filed"
	FoundingAbandoned FoundingStage = "abandoned"
)
