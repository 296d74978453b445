package model

import (
	"time"

	"gongdi/model/quantity"
)

// RollCorrection changes homes on a published voter roll to match the corrected registry (名册更正). One person proposes it
// and another applies it.
type RollCorrection struct {
	ID           string `gorm:"primaryKey"`
	MotionID     string
	Number       int // sequence number among applied corrections, from 1; 0 until applied
	Status       CorrectionStatus
	Reason       string
	Changes      []HomeChange `gorm:"serializer:json"`
	LinesBefore  string       // the affected roll lines before the correction, in the evidence format
	LinesAfter   string
	DigestBefore string
	DigestAfter  string
	ProposedBy   string
	ProposedAt   time.Time
	DecidedBy    string
	DecidedAt    *time.Time
	Answer       string `gorm:"serializer:encrypted" vault:"roll_correction.answer"` // why the correction was refused

	// IsAutomatic is true if the server proposed the correction. ProposedBy is then whoever changed the registry.
	IsAutomatic bool
	// Differences is set for an automatic correction, and for any that was refused with a reason for the result to print.
	Differences []RollDifference `gorm:"serializer:json"`
}

// IsReplaced reports whether the server dropped an automatic proposal, because the registry or the roll changed again.
func (c *RollCorrection) IsReplaced() bool {
	return c.IsAutomatic && c.Status == CorrectionRefused && c.DecidedBy == ""
}

// IsRefusedByOther reports whether the correction was refused by an account other than its proposer's.
func (c *RollCorrection) IsRefusedByOther() bool {
	return c.Status == CorrectionRefused && c.DecidedBy != "" && c.DecidedBy != c.ProposedBy
}

// RollDifference is one respect in which a home's entry on a published roll differs from the registry.
type RollDifference struct {
	PropertyID string
	Kind       ChangeKind
	Value      string // identifies what the registry says, such as the area
}

// CorrectionStatus is the status of a voter roll correction.
type CorrectionStatus string

// The states of a voter roll correction.
const (
	CorrectionProposed CorrectionStatus = "proposed"
	CorrectionApplied  CorrectionStatus = "applied"
	CorrectionRefused  CorrectionStatus = "refused"
)

// HomeChange describes how a voter roll correction changes one home.
type HomeChange struct {
	PropertyID string
	Label      string
	Kinds      []ChangeKind
	// Voter identifies who votes for the home after the correction. It names a voter who is already on the voter roll,
	// or is a placeholder for a voter that the correction adds. It is empty if the home is removed from the roll.
	Voter                   string
	AreaBefore, AreaAfter   *quantity.Area
	OwnersBefore            string // owners' names before the correction, masked
	OwnersAfter             string
	OwnerIDs                string
	IncompleteAfter         string
	CountsWith, CountedWith []string `json:",omitempty"` // labels of the same voter's other homes, after and before
}

// ChangeKind is the kind of change that a voter roll correction makes to a home.
type ChangeKind string

// The kinds of change that a voter roll correction makes to a home.
const (
	ChangeArea   ChangeKind = "area"
	ChangeOwners ChangeKind = "owners"
	ChangeAdd    ChangeKind = "add"
	ChangeRemove ChangeKind = "remove"
	ChangeMove   ChangeKind = "move" // the home joins another voter's homes, or is separated from them
)

// StruckVoter is a voter whom a correction removed from the roll. The voter's ballot versions stay stored, but do not
// count. Ref is the voter's anonymous reference in the evidence bundle.
type StruckVoter struct {
	MotionID     string `gorm:"primaryKey"`
	ID           string `gorm:"primaryKey"`
	Ref          string
	CorrectionID string
}
