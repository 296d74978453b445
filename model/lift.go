package model

import (
	"cmp"
	"slices"
	"time"

	"gongdi/model/quantity"
	"gongdi/model/rule/share"
)

// LiftIntent is a household's non-binding opinion on a lift in its stairwell (意愿摸底). A new answer replaces the earlier
// one, but a tenant or family member cannot replace the answer of a current owner.
type LiftIntent struct {
	UnitID     string `gorm:"primaryKey"`
	PropertyID string `gorm:"primaryKey"`
	ResidentID string
	Relation   Relation
	Stance     Stance
	WillPay    WillPay
	MaxFen     *quantity.Fen // the most that the household would pay; nil if not stated
	Concerns   []Concern     `gorm:"serializer:json"`
	// EndingID is the ID of the change record (变更登记), such as a sale, through which the author of this opinion lost the
	// home. If it is set, the opinion no longer counts.
	EndingID string
	NotedBy  string // the clerk who noted the wish for the home; ResidentID is then empty
	At       time.Time

	Declined map[string]int `gorm:"serializer:json"` // for each plan ID, the version whose share the owner declined to pay
}

// Stance is whether a household wants a lift.
type Stance string

// A household's possible stances on a lift.
const (
	StanceWant    Stance = "want"
	StanceNeutral Stance = "neutral"
	StanceAgainst Stance = "against"
)

// WillPay is whether a household would pay towards a lift.
type WillPay string

// The answers to whether a household would pay towards a lift.
const (
	WouldPay    WillPay = "yes"
	WouldNotPay WillPay = "no"
	UnsureToPay WillPay = "unsure"
)

// Concern is a worry that a household has about a lift, such as noise.
type Concern string

// The worries that a household can tick when asked for an opinion on a lift (意愿摸底).
const (
	ConcernDaylight Concern = "daylight" // 采光
	ConcernNoise    Concern = "noise"    // 噪声
	ConcernAccess   Concern = "access"   // 通行
	ConcernValue    Concern = "value"    // 房价
	ConcernCost     Concern = "cost"     // 费用
)

// Concerns lists all concerns about a lift.
var Concerns = []Concern{ConcernDaylight, ConcernNoise, ConcernAccess, ConcernValue, ConcernCost}

// LiftCampaign records that a stairwell has started a request for a lift (发起).
type LiftCampaign struct {
	ID         string `gorm:"primaryKey"`
	UnitID     string
	EstateID   string
	AreaCode   string
	ResidentID string
	PropertyID string
	StartedAt  time.Time
}

// LiftPlan is one proposal for a lift in a stairwell (加装电梯方案). Its content is in LiftPlanVersion.
type LiftPlan struct {
	ID        string `gorm:"primaryKey"`
	EstateID  string
	UnitID    string
	AreaCode  string
	UnitLabel string // "金园小区3栋1单元"
	Version   int    // the current version, from 1
	Stage     LiftStage
	CreatedBy string
	CreatedAt time.Time
	UpdatedAt time.Time
}

// LiftStage says whether a lift plan is open or withdrawn.
type LiftStage string

// The stages of a lift plan.
const (
	LiftOpen      LiftStage = "open"
	LiftWithdrawn LiftStage = "withdrawn"
)

// LiftPlanVersion is one version of a lift plan. Its signed content never changes; a corrected title or cost item name
// is stored separately.
type LiftPlanVersion struct {
	PlanID    string `gorm:"primaryKey"`
	Version   int    `gorm:"primaryKey"`
	Title     string
	Terms     LiftTerms `gorm:"serializer:json"`
	Subsidy   quantity.Fen
	ToShare   quantity.Fen
	Edition   ClauseEdition
	Digest    string // digest of the title, terms, shares and edition, which owners sign
	MotionID  string // the owners' special-majority vote on this version
	Reason    string // why this version replaced the previous one
	CreatedBy string
	CreatedAt time.Time

	SignedTitle string     // the title as signed, if Title was corrected afterwards
	ItemNames   []string   `gorm:"serializer:json"` // corrected names of Terms.Items; nil if none was corrected
	CorrectedAt *time.Time // time of the last correction

	SignedBlankAsZero bool // signed when documents printed an unknown running cost as 0.00

	CameIntoForce *bool       // whether the version was ever in force (生效); nil if an older release wrote it
	VotedVersion  int         // the earlier version that the motion voted on; 0 if it voted on this one
	Joining       LiftJoining `gorm:"serializer:json"`
}

// ClauseEdition is a version of the standard clauses in a lift agreement. A new edition needs a migration that stops
// older servers, which cannot print it.
type ClauseEdition int

// The editions of the standard clauses in a lift agreement.
const (
	FirstEdition   ClauseEdition = 1
	OverrunEdition ClauseEdition = 2 // adds a clause on overruns and a missing subsidy
	AdvanceEdition ClauseEdition = 3 // adds a clause on who advances the subsidy
	NewestEdition                = AdvanceEdition
)

// LiftJoining describes what a version of a lift plan inherits from earlier versions. It is set only for a version that
// lets further homes join the lift (后加入) without changing the works or raising any other home's share, or that cancels
// such a joining.
type LiftJoining struct {
	Keeps []int // the earlier versions that this one continues, oldest first
	// SignedFrom is the oldest version of the lift plan whose signatures on the cost agreement still count. If adding
	// the new homes also changes the rules for sharing the cost, and no court has set the price, every paying home must
	// sign again. SignedFrom is then the version that made that change.
	SignedFrom int
	Joiners    []string // the homes that joined since the oldest continued version
	Judgment   string   // the court document that sets the price in place of consent
}

// Items returns the cost items, with any corrected names applied.
func (v *LiftPlanVersion) Items() []CostItem {
	items := slices.Clone(v.Terms.Items)
	for i := range min(len(items), len(v.ItemNames)) {
		items[i].Name = v.ItemNames[i]
	}
	return items
}

// LiftRevision is a proposed new version of a lift plan that awaits a second person's decision. It is needed, for
// example, when the new version would affect a signature, a payment, or a vote that is running or has passed.
type LiftRevision struct {
	PlanID      string `gorm:"primaryKey"`
	AreaCode    string
	Title       string
	Terms       LiftTerms `gorm:"serializer:json"`
	Reason      string
	Judgment    string
	OnlyJoining bool // proposed as only adding homes (后加入), which keeps the vote valid; rejected if that is no longer so
	ProposedBy  string
	ProposedAt  time.Time
}

// LiftTerms holds the terms of a lift plan, without the values calculated from them.
type LiftTerms struct {
	Bill       share.Bill
	Items      []CostItem // the breakdown of Bill.Cost
	Sharing    share.Sharing
	Households []LiftHousehold
	Running    LiftRunning
	Works      LiftWorks `json:",omitzero"`
	Clauses    []string  `json:",omitempty"` // extra clauses that the office adds to the agreement
	DrawingIDs []string  `json:",omitempty"` // uploads, in the order in which they are shown
	AdvancedBy Advancer  `json:",omitempty"` // empty if the plan does not say
	WholeYuan  bool      `json:",omitempty"` // each computed share and advance is a whole number of yuan
}

// Advancer is who pays a lift's subsidy in advance (垫付), since it usually arrives after the lift is registered.
type Advancer string

// The parties that can advance a lift's subsidy.
const (
	AdvancedByHomes Advancer = "homes"
	AdvancedByFirm  Advancer = "firm"
)

// LiftWorks describes the planned construction of a lift in free text.
type LiftWorks struct{ Place, Size, Drawings, Supplier string }

// CostItem is one line of the cost (概算).
type CostItem struct {
	Name string
	Fen  quantity.Fen
}

// LiftHousehold holds the terms for one home that override those of its floor in a lift plan.
type LiftHousehold struct {
	PropertyID   string
	Out          bool   // the home does not join the lift
	Coefficient  *int64 // in hundredths
	Fixed        quantity.Fen
	Compensation quantity.Fen // the home's part of Bill.Compensation
	Occupied     bool         // the lift occupies part of the home (专有部分), so its own consent is required
}

// LiftRunning is the yearly running cost of a lift, and how it is shared.
type LiftRunning struct {
	Yearly  quantity.Fen
	Sharing share.Sharing
	Free    bool `json:",omitempty"` // Yearly was given as 0, not left out
}

// IsKnown reports whether the lift's yearly running cost was entered.
func (r LiftRunning) IsKnown() bool { return r.Yearly > 0 || r.Free }

// LiftShare is one home's share of the costs in one version of a lift plan (分摊额). It is frozen with that version.
type LiftShare struct {
	PlanID       string `gorm:"primaryKey"`
	Version      int    `gorm:"primaryKey"`
	PropertyID   string `gorm:"primaryKey"`
	Position     int    // sort order by building, unit, floor and room
	Label        string
	Floor        *int
	Area         *quantity.Area
	Tenure       Tenure
	Joins        bool
	Weight       int64
	Fen          quantity.Fen // net of the subsidy
	Yearly       quantity.Fen
	Compensation quantity.Fen
	Occupied     bool
	// Advance is the part of the subsidy that the home pays first and gets back when the subsidy arrives. A zero is left
	// out of the JSON, so that the digests of plans without an advance do not depend on this field.
	Advance quantity.Fen `json:",omitempty"`
}

// Bill returns what the home signs for and is asked to pay: its share, and its part of an advanced subsidy.
func (s *LiftShare) Bill() quantity.Fen { return s.Fen + s.Advance }

// Pays reports whether the home has anything to pay.
func (s *LiftShare) Pays() bool { return s.Bill() > 0 }

// LiftSignature is one home's declaration on one version of a lift plan. The home signs the cost agreement, consents to
// the lift occupying part of its property (专有部分), or withdraws either. A confirmed row is never deleted. The latest
// counts, unless it was invalidated or has lapsed.
type LiftSignature struct {
	ID          string `gorm:"primaryKey"`
	PlanID      string
	Version     int
	PropertyID  string
	Kind        LiftPaper
	Accept      bool
	Channel     string // LiftByPhone or LiftByPaper
	ResidentID  string // the resident who signed on the phone
	Relation    Relation
	Proof       Proof
	Digest      string // digest of the version that was signed
	Receipt     string // the office's digital signature on the receipt
	SignedOn    quantity.Date
	IsOutside   bool   // signed on the owners' own paper agreement, which predates this version's text
	EnteredBy   string // the member of staff who entered a paper signature
	SheetID     string // shared by the homes on one paper; empty for a paper entered for one home
	EndingID    string // the change record (变更登记) that invalidated the signature
	LapsedBy    string // like Pledge.LapsedBy; if set, the signature no longer counts
	ConfirmedBy string // the second person, who checked the paper
	ConfirmedAt *time.Time
	At          time.Time
}

// IsConfirmed reports whether the signature is confirmed: it was made on the phone, or a second person has checked the
// paper. It does not check whether the signature was later invalidated or has lapsed.
func (s *LiftSignature) IsConfirmed() bool { return s.Channel == LiftByPhone || s.ConfirmedBy != "" }

// Sheet returns the ID of the paper on which this lift signature was given. That is SheetID if it is set, and otherwise
// the signature's own ID.
func (s *LiftSignature) Sheet() string { return cmp.Or(s.SheetID, s.ID) }

// The channels through which a lift agreement or consent is signed.
const (
	LiftByPhone = "phone"
	LiftByPaper = "paper"
)

// LiftPaper is the kind of lift document that a home signs.
type LiftPaper string

// The documents about a lift's installation that a home can sign.
const (
	LiftAgreement LiftPaper = "agreement" // 费用分摊协议
	LiftConsent   LiftPaper = "consent"   // 占用专有部分同意书
)

// LiftHearing records the opinion of an affected neighbour or another owner in the building (征求意见). It is not counted
// as a vote.
type LiftHearing struct {
	ID         string `gorm:"primaryKey"`
	PlanID     string
	Version    int
	PropertyID string // empty for a person without a home in the registry
	Words      string // stored encrypted
	HeardOn    quantity.Date
	StaffID    string
	At         time.Time
}

// LiftPreset is a table of floor coefficients or percentages that a street offers as a starting point for sharing lift
// costs (系数参考表), with its source.
type LiftPreset struct {
	ID        string `gorm:"primaryKey"`
	AreaCode  string // empty for a built-in preset
	Name      string
	Sharing   share.Sharing `gorm:"serializer:json"`
	Source    string
	UpdatedBy string
	UpdatedAt time.Time
}

// FindHousehold returns the lift plan's special terms for one home, such as its own coefficient or a compensation. If
// the plan has none for the home, it returns the defaults: the home takes part in the lift, and its share of the cost
// follows the plan's general rule.
func (t *LiftTerms) FindHousehold(propertyID string) LiftHousehold {
	for _, h := range t.Households {
		if h.PropertyID == propertyID {
			return h
		}
	}
	return LiftHousehold{PropertyID: propertyID}
}
