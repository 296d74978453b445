package model

import (
	"time"

	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
	"gongdi/model/rule/way"
)

// OutsideRecord says what was done without Gongdi (线下登记). The row never changes its figures. The ending with the
// same id has its status, its two makers and its scans.
type OutsideRecord struct {
	ID          string `gorm:"primaryKey"`
	Kind        way.RecordKind
	EstateID    string
	ScopeType   ScopeType // a unit for a lift's vote and publicity, else the estate
	ScopeID     string
	PlanID      string // of a lift; empty until the stairwell has a plan
	PlanVersion int

	BeganOn, EndedOn quantity.Date
	Organiser        string
	Company          string // that a vote on a manager chose; may be empty

	Roll          vote.Count `gorm:"embedded;embeddedPrefix:roll_"`
	Participating vote.Count `gorm:"embedded;embeddedPrefix:participating_"`
	Agree         vote.Count `gorm:"embedded;embeddedPrefix:agree_"`

	// The rule that judged the totals, and what it found. Without a rule there is nothing to fail, so IsPassed is true.
	RuleCode            string
	HasQuorum, IsPassed bool

	EnteredAt time.Time
}
