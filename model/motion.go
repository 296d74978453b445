package model

import (
	"strings"
	"time"

	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
	"gongdi/model/rule/way"
)

// Motion is a matter put to a vote or a survey of wishes (表决事项).
type Motion struct {
	ID          string `gorm:"primaryKey"`
	AreaCode    string // of its estate
	EstateID    string
	ScopeType   ScopeType
	ScopeID     string
	ScopeLabel  string // "金园小区3栋1单元"
	Kind        MotionKind
	Subject     Subject
	Convener    string // 召集人
	Policy      string // that a survey of wishes cites, as Policy.Cite wrote it; may be empty
	BallotBox   string // where papers are put, as it is printed (票箱)
	Title       string
	Text        string `gorm:"column:body"`
	Question    string // in one plain sentence, the same on the phone and on paper
	Summary     string // what, how much, when: a few lines above the text; may be empty
	Items       []Item `gorm:"serializer:json"`
	IncludeUses []Use  `gorm:"serializer:json"`

	Method    vote.Method
	Contest   Contest    `gorm:"serializer:json"` // of a motion with options
	Questions []Question `gorm:"serializer:json"` // of an assembly
	// Set on a question that was taken out of its assembly; see Motions.
	AssemblyID, AssemblyTitle string `gorm:"-"`

	QuorumNum   int64
	QuorumDen   int64
	ApprovalNum int64
	ApprovalDen int64
	AgreeBase   vote.Base
	LiveTally   LiveTally
	PaperCheck  PaperCheck
	OpensAt     time.Time
	ClosesAt    time.Time
	CountUntil  time.Time
	Stage       Stage
	PublishedAt *time.Time
	SealedAt    *time.Time
	ClosedEarly bool       // 提前截止: sealed before closes_at
	PausedUntil *time.Time // no votes are taken until then, so that an early close finds an end of them

	// Of a poll. Neither is part of its MAC or of its signed result.
	PostponedFrom *time.Time     // the end of counting before the clock first postponed the result
	LeftUncounted *way.Uncounted `gorm:"serializer:json"` // by the seal; nil for nothing, or if it was not stored

	CancelledAt  *time.Time
	CancelReason string

	Ends DecisionEnds `gorm:"column:decision_ends;serializer:json"`
	// OtherMatter marks a willingness vote that neither supersedes another one nor counts for a project.
	OtherMatter bool
	// DoorList says that the result shows which doors took part, and how (参与情况表).
	DoorList bool
	// Ticks are the office's checklist. They are no part of the vote's MAC or of its result.
	Ticks way.Ticks `gorm:"serializer:json"`

	CopiedFrom string // the vote of another estate of which this is a copy

	DemandProof Proof      // the least proof of identity for casting on a phone; empty for any
	CheckUntil  *time.Time // the end of the check week, while it is a draft (名册核对期)
	Silence     *Silence   `gorm:"serializer:json"` // the estate's own rule on silence (从多数)

	// BeforeLog says that papers were typed after the close when none had to name
	// its line of the receipt log yet.
	BeforeLog bool

	VersionDigest string // SM3 of the scheme or lift plan version that is decided; empty for none
	// SchemeWording is the digest of the summary and the text as they were drafted from a scheme; empty if they were not.
	SchemeWording string

	// The hold that it is on, if any; see Hold.
	HoldReason          HoldReason
	HoldFrom, HoldUntil *time.Time

	MAC             string // of a published motion and its history
	UpgradedBallots int64  // how many versions got their MAC at the upgrade

	RollDigest     string
	RollHeads      int64
	RollArea       quantity.Area
	RollIncomplete int

	CreatedBy string
	CreatedAt time.Time
	UpdatedAt time.Time
}

// Silence is the estate's own rule that silent owners follow the majority
// (从多数), shown beside the result and never deciding it. Its paper is attached
// to the motion.
//
// Law: 《业主大会和业主委员会指导规则》 art. 26 leaves it to the 管理规约 or 议事规则.
type Silence struct {
	Rule      string        `json:"rule"`   // which rule of the estate
	Clause    string        `json:"clause"` // its number
	Quote     string        `json:"quote"`
	AdoptedOn quantity.Date `json:"adopted_on"`
}

// ScopeType is how far a motion reaches.
type ScopeType string

// The scopes.
const (
	ScopeEstate   ScopeType = "estate"
	ScopeBuilding ScopeType = "building"
	ScopeUnit     ScopeType = "unit"
)

// MotionKind is the rule that decides a motion.
type MotionKind string

// The kinds: the two majorities of Civil Code art. 278 para. 2, and the
// policy's survey of wishes (意愿征询), which is no owners' vote.
const (
	Special     MotionKind = "special"
	Ordinary    MotionKind = "ordinary"
	Willingness MotionKind = "willingness"
)

// Subject is the item of Civil Code art. 278 para. 1 that a motion falls under.
type Subject string

// Subjects lists which kinds a subject can have: an item of the law has one
// majority only.
//
// Law: Civil Code art. 278 para. 1 (1)–(9). Choice: accepting a scheme is item
// (9), or (7) for who prefers caution; a motion without a named subject may be
// either.
var Subjects = map[Subject][]MotionKind{
	"lift":                  {Special},           // (7)
	"alteration":            {Special},           // (7)
	"common_parts_business": {Special},           // (8)
	"fund_raise":            {Special},           // (6)
	"fund_use":              {Ordinary},          // (5)
	"hire_manager":          {Ordinary},          // (4)
	"dismiss_manager":       {Ordinary},          // (4)
	"management_mode":       {Ordinary},          // (4)
	"committee":             {Ordinary},          // (3)
	"rules":                 {Ordinary},          // (1), (2)
	"scheme":                {Ordinary, Special}, // (9), cautious: (7)
	"other":                 {Ordinary, Special},
}

// Item is one wished content to tick (改造内容).
type Item struct {
	Code  string
	Label string
}

// LiveTally is what anybody is shown before the seal.
type LiveTally string

// The displays: participation alone, so that nobody is swayed, or everything.
const (
	LiveParticipation LiveTally = "participation"
	LiveFull          LiveTally = "full"
)

// PaperCheck says whether entered paper counts at once or after a second
// person has confirmed it.
type PaperCheck string

// The checks.
const (
	PaperSingle PaperCheck = "single"
	PaperDouble PaperCheck = "double"
)

// Stage is what was done to a motion; its status also depends on the time.
type Stage string

// The stages.
const (
	StageDraft     Stage = "draft"
	StagePublished Stage = "published"
	StageSealed    Stage = "sealed"
	StageCancelled Stage = "cancelled"
)

// Status is what a motion is at an instant.
type Status string

// The statuses.
const (
	StatusDraft     Status = "draft"
	StatusScheduled Status = "scheduled"
	StatusOpen      Status = "open"
	StatusCounting  Status = "counting" // no more votes on the phone; received paper is entered
	StatusClosed    Status = "closed"
	StatusCancelled Status = "cancelled"
)

// StatusAt derives the status from the clock, so that no job that is late
// lets a vote in or keeps one out: open from opens_at inclusive to closes_at
// exclusive, counting until count_until exclusive, or for as long as it is on hold.
func (m *Motion) StatusAt(now time.Time) Status {
	switch {
	case m.Stage == StageDraft:
		return StatusDraft
	case m.Stage == StageCancelled:
		return StatusCancelled
	case m.Stage == StageSealed || !now.Before(m.CountUntil) && m.HoldReason == "":
		return StatusClosed
	case !now.Before(m.ClosesAt), m.PausedUntil != nil && now.Before(*m.PausedUntil):
		return StatusCounting
	case !now.Before(m.OpensAt):
		return StatusOpen
	default:
		return StatusScheduled
	}
}

// mostPostponedWeeks is how long the clock waits for what a poll has not counted.
const mostPostponedWeeks = 8

// CountDue returns the end of counting without the clock's postponements.
func (m *Motion) CountDue() time.Time {
	if m.PostponedFrom != nil {
		return *m.PostponedFrom
	}
	return m.CountUntil
}

// LatestSeal returns when the clock seals a poll although something is uncounted.
func (m *Motion) LatestSeal() time.Time { return m.CountDue().AddDate(0, 0, 7*mostPostponedWeeks) }

// EndedEarlyAt is when the office ended casting before closes_at; nil where it did not.
func (m *Motion) EndedEarlyAt() *time.Time {
	if !m.ClosedEarly {
		return nil
	}
	return m.SealedAt
}

// Rule is the arithmetic that decides the motion.
func (m *Motion) Rule() vote.Rule {
	switch m.Kind {
	case Special:
		return vote.Special
	case Ordinary:
		return vote.Ordinary
	default:
		rule := vote.Willingness(
			vote.Fraction{Num: m.QuorumNum, Den: m.QuorumDen},
			vote.Fraction{Num: m.ApprovalNum, Den: m.ApprovalDen}, m.AgreeBase)
		return m.citePolicy(rule)
	}
}

// OwnersVote reports whether only owners may cast (Civil Code art. 278).
func (m *Motion) OwnersVote() bool { return m.Kind != Willingness }

// PollWords turns a sentence about an owners' vote into one about a willingness poll.
var PollWords = strings.NewReplacer("纸质表决票", "征询表", "表决票", "征询表", "纸质票", "征询表", "封存", "出结果",
	"处房屋", "户", "套房屋", "户")

// Reword returns one of our own sentences in the words of this kind of motion. It is not for text that people typed.
func (m *Motion) Reword(sentence string) string {
	if m.OwnersVote() {
		return sentence
	}
	return PollWords.Replace(sentence)
}

// Takes reports whether a property of this use is on the roll.
func (m *Motion) Takes(use Use) bool {
	for _, u := range m.IncludeUses {
		if u == use {
			return true
		}
	}
	if m.Kind == Willingness {
		return use.Dwelling()
	}
	return !use.Accessory()
}

// MotionEvent is something the office did to a motion, with its reason; the
// result prints them.
type MotionEvent struct {
	ID       string `gorm:"primaryKey"`
	MotionID string
	Kind     MotionEventKind
	StaffID  string
	Reason   string
	Detail   string
	At       time.Time
}

// MotionEventKind names what was done.
type MotionEventKind string

// The events.
const (
	EventPublished MotionEventKind = "published"
	EventExtended  MotionEventKind = "extended"
	EventClosed    MotionEventKind = "closed"
	EventCancelled MotionEventKind = "cancelled"
	EventCorrected MotionEventKind = "corrected" // the published roll
)

// Asks reports whether a motion asks the owners of a place: of its stairwell, its
// building or its estate. What is not known of the place is empty.
func (m *Motion) Asks(estateID, buildingID, unitID string) bool {
	switch m.ScopeType {
	case ScopeEstate:
		return m.ScopeID == estateID
	case ScopeBuilding:
		return m.ScopeID == buildingID
	case ScopeUnit:
		return m.ScopeID == unitID
	}
	return false
}
