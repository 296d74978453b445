package model

import (
	"time"

	"gongdi/model/quantity"
)

// Ending is a change record (变更登记): it records an event such as the removal of a resident's binding to a home, an
// owner's death, a renumbering or the annulment of a decision.
type Ending struct {
	ID        string `gorm:"primaryKey"`
	Kind      string
	SubjectID string
	// PageType and PageID identify the object on whose history page this change record (变更登记) is shown: a home, an estate,
	// a motion, a project or a staff account.
	PageType    string
	PageID      string
	Label       string // display text for the subject; never a resident's name
	EstateID    string
	AreaCode    string
	Cause       string
	HappenedOn  quantity.Date
	Status      EndingStatus
	RequestedBy string // the member of staff whose request to confirm or revert awaits a second person
	ProposedBy  string
	ConfirmedBy string // empty if no second person was required
	EffectiveAt *time.Time
	Content     string // encrypted JSON: reasons, input, and the data needed to revert
}

// AuditObject implements Audited.
func (e *Ending) AuditObject() Object { return Object{e.PageType, e.PageID, e.AreaCode} }

// EndingStatus says whether a registered change (变更登记) is in effect.
type EndingStatus string

// The statuses of a change record (变更登记). A record stays effective while a request to revert it awaits a second person.
const (
	EndingProposed  EndingStatus = "proposed"
	EndingEffective EndingStatus = "effective"
	EndingDeclined  EndingStatus = "declined"
	EndingReverted  EndingStatus = "reverted"
)

// EndingTask is a follow-up that the street must decide after a registered change (变更登记).
type EndingTask struct {
	ID       string `gorm:"primaryKey"`
	EndingID string
	Text     string
	Link     string // a path in the console, such as /estates/ID
	DoneAt   *time.Time
}
