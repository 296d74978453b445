package model

import (
	"strings"
	"time"

	"gongdi/model/quantity"
	"gongdi/model/rule/collect"
)

// Collection (筹资) asks the homes of an estate, building or stairwell for money. What they pledge and pay is in
// the estate's ledger.
type Collection struct {
	ID              string `gorm:"primaryKey"`
	EstateID        string
	AreaCode        string
	ScopeType       ScopeType
	ScopeID         string
	Title           string
	Basis           collect.Basis
	Amount          quantity.Fen // per home, per m² or in total
	WithAccessories bool         // parking and storage are asked too
	WholeYuan       bool         // no home is asked for fen
	DueOn           quantity.Date
	Target          int // hundredths of a percent; 0 for none
	Stage           CollectionStage
	EndReason       string
	CreatedBy       string
	CreatedAt       time.Time
	PublishedAt     *time.Time
	EndedAt         *time.Time
	PausedBy        string // ids of project stops, and PauseByVote with ids of motions, separated by spaces
	// OverpaymentsFirst is false if it ended under the earlier rule, which shared overpayments like any payment.
	OverpaymentsFirst bool
}

// Unit returns the sum of which each home's amount is a multiple.
func (c *Collection) Unit() quantity.Fen {
	if c.WholeYuan {
		return collect.OneYuan
	}
	return 1
}

// IsPaused reports whether nobody is asked to pay until the office has decided how the collection goes on.
func (c *Collection) IsPaused() bool { return c.PausedBy != "" }

// PauseByVote marks the id of an annulled or challenged motion in Collection.PausedBy, or an outside record of a vote.
const PauseByVote = "vote:"

// IsPausedByVote reports whether the collection is paused because the vote on its scheme does not stand.
func (c *Collection) IsPausedByVote() bool { return strings.Contains(c.PausedBy, PauseByVote) }

// AuditObject implements Audited.
func (c *Collection) AuditObject() Object { return Object{"collection", c.ID, c.AreaCode} }

// Purpose names the ledger that holds the collection's money.
func (c *Collection) Purpose() Purpose { return Purpose{ForEstate, c.EstateID} }

// CollectionStage is how far a collection is.
type CollectionStage string

// The stages.
const (
	CollectionDraft     CollectionStage = "draft"
	CollectionOpen      CollectionStage = "open"
	CollectionClosed    CollectionStage = "closed"
	CollectionCancelled CollectionStage = "cancelled"
)

// CollectionHome is what a collection asks of one home. A draft has rows for its exemptions only.
type CollectionHome struct {
	// ID becomes the id of the home's pledge, so that the remittance code is known before there is one.
	ID           string `gorm:"primaryKey"`
	CollectionID string
	PropertyID   string
	Area         *quantity.Area // at publication
	Standard     quantity.Fen   // by the basis, at publication
	CheckedArea  *quantity.Area // a corrected area that the office has checked the amount against; 0 if unknown
	Asked        quantity.Fen
	Reason       string     // of an exemption or a correction, encrypted
	ReasonAt     *time.Time // when Reason was written, which says whom it is about; nil in older rows
	DeclinedBy   string     // the resident who declined for the home (这次不出)
}

// CollectionOutlay is the part of a voucher that is taken from a collection's money: an expense, or a refund of
// what was left at the end. It counts while its voucher is entered or booked.
type CollectionOutlay struct {
	CollectionID string `gorm:"primaryKey"`
	VoucherID    string `gorm:"primaryKey"`
	Source       Source `gorm:"primaryKey"`
	Amount       quantity.Fen
}

// NotedDecline is a no that an owner told a clerk. It counts only while the home has given no answer of its own.
type NotedDecline struct {
	PropertyID  string `gorm:"primaryKey"`
	SubjectID   string `gorm:"primaryKey"` // a collection or a lift plan
	PlanVersion int    `gorm:"primaryKey"` // 0 for a collection
	EndingID    string `gorm:"primaryKey"` // the sale or death since which it no longer counts
	NotedBy     string
	NotedAt     time.Time
}
