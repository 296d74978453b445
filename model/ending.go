package model

import (
	"time"

	"gongdi/model/quantity"
)

// Ending records that something ended or was corrected (变更登记): a binding, an owner's life, a label, a decision.
type Ending struct {
	ID        string `gorm:"primaryKey"`
	Kind      string
	SubjectID string
	// PageType and PageID name the thing whose history shows it: a property, estate, motion, project or staff.
	PageType    string
	PageID      string
	Label       string // the subject in words; never a resident's name
	EstateID    string
	AreaCode    string
	Cause       string
	HappenedOn  quantity.Date
	Status      EndingStatus
	RequestedBy string // who waits for a second person, to confirm it or to revert it
	ProposedBy  string
	ConfirmedBy string // empty where one person was enough
	EffectiveAt *time.Time
	Content     string // encrypted JSON: reasons, input, and what reverting needs
}

// AuditObject implements Audited.
func (e *Ending) AuditObject() Object { return Object{e.PageType, e.PageID, e.AreaCode} }

// EndingStatus says whether an ending is in effect.
type EndingStatus string

// The statuses. An ending stays effective while its reversal waits for a second person.
const (
	EndingProposed  EndingStatus = "proposed"
	EndingEffective EndingStatus = "effective"
	EndingDeclined  EndingStatus = "declined"
	EndingReverted  EndingStatus = "reverted"
)

// EndingTask is something that an ending leaves for the street to decide.
type EndingTask struct {
	ID       string `gorm:"primaryKey"`
	EndingID string
	Text     string
	Link     string // a path in the console, such as /projects/ID
	DoneAt   *time.Time
}
