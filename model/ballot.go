package model

import (
	"time"

	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
)

// RollVoter is one voter on a motion's frozen voter roll (表决名册上的一户). Its ballot fields are derived from the voter's
// ballot versions, and stored here so that votes can be counted with a single sum.
type RollVoter struct {
	MotionID       string `gorm:"primaryKey"`
	ID             string `gorm:"primaryKey"`
	Position       int
	Ref            string // anonymous reference to the voter in the evidence bundle
	Building       string
	Unit           string
	OwnersMasked   string
	Area           quantity.Area
	Incomplete     bool
	Choice         vote.Choice
	Channel        vote.Channel
	InvalidReason  InvalidReason
	ByOwner        bool
	Version        int // the latest version of the ballot, 0 for none
	CurrentVersion int // the version that counts, 0 for none
	OpenConflict   int // version of a paper ballot that differs from the phone ballot or from another sheet
	Unconfirmed    int // version of a paper ballot that awaits a second person's check or a receipt log entry
}

// RollProperty is one property of a voter, as it was when the voter roll (表决名册) was frozen, or as a later correction of
// the roll has set it.
type RollProperty struct {
	MotionID   string `gorm:"primaryKey"`
	PropertyID string `gorm:"primaryKey"`
	VoterID    string
	Position   int
	Label      string
	Building   string
	Unit       string
	Use        Use `gorm:"column:property_use"`
	Area       *quantity.Area
	AreaSource AreaSource
	Incomplete string
	OwnerIDs   string // comma-separated IDs of the owners on the roll; a later buyer does not vote
}

// Ballot is one version of one voter's ballot (表决票). A changed ballot is stored as a new version, and the earlier
// versions keep their content. Voiding the voter's ballot (作废) moves all its versions to a VoidedBallot.
type Ballot struct {
	MotionID      string `gorm:"primaryKey"`
	VoterID       string `gorm:"primaryKey"`
	Version       int    `gorm:"primaryKey"`
	ID            string
	Channel       vote.Channel
	Choice        vote.Choice
	Items         []string    `gorm:"serializer:json"`
	Marks         []vote.Mark `gorm:"serializer:json"` // answers on options, or on the questions of an assembly
	Comment       string      // stored encrypted
	CommentDigest string
	InvalidReason InvalidReason
	SignedOn      quantity.Date
	ReceivedAt    *time.Time
	CastAt        time.Time
	ResidentID    string
	StaffID       string
	Relation      Relation
	Proof         Proof
	Proxy         string // stored encrypted
	DoubleCheck   bool
	Confirms      int
	Word          vote.EntryKind
	SheetID       string // the printed ballot paper that was entered
	ReceiptID     string // receipt log entry (收票登记) of a paper ballot entered after voting closed
	// EarlyReceiptID optionally links a paper ballot that was entered before voting closed to an entry in the log of
	// received papers (收票登记). That entry states how many papers came in, and this ballot counts as one of those papers.
	EarlyReceiptID string
	Unlogged       bool   // entered after the close with no proof of timely arrival, so it does not count yet
	Outranks       bool   // an owner's paper that replaces a tenant's or relative's phone ballot
	SheetNumber    int    // 0 on a voter's first sheet, and from 2 on the further ones; see vote.Entry.Sheet
	GrantID        string // the grant (委托) under which an agent cast the ballot
	FormID         string // the questionnaire answers given with the ballot; empty if it carries none
	// RepresentationID is the representation (代表资格) under which somebody cast or signed the ballot for an owner.
	RepresentationID string
	Witnesses        string // the people present when the owner confirmed in person; encrypted
	Standing         vote.Standing
	Reason           string `gorm:"serializer:encrypted" vault:"ballot.reason"`
	Area             quantity.Area
	Salt             string
	Digest           string
	MAC              string // computed with the data key
}

// SignedBy returns the voting person's relation to the home. For a ballot that an agent cast, on paper or by phone, it
// returns RelationAgent.
func (b *Ballot) SignedBy() Relation {
	if b.Channel == vote.Proxy {
		return RelationAgent
	}
	return b.Relation
}

// Sheet returns the number by which people name a paper ballot's sheet, from 1.
func (b *Ballot) Sheet() int { return max(1, b.SheetNumber) }

// InvalidReason says why a ballot is invalid (无效票).
type InvalidReason string

// The reasons for an invalid ballot (无效票). InvalidSpoiled means that an entitled owner filled in the paper unclearly
// (填写不清).
const (
	InvalidNone        InvalidReason = ""
	InvalidSpoiled     InvalidReason = vote.Spoiled
	InvalidUnsigned    InvalidReason = "unsigned"
	InvalidNotOwner    InvalidReason = "not_owner"
	InvalidNoAuthority InvalidReason = "no_authority"
	InvalidLate        InvalidReason = vote.Late
	InvalidForged      InvalidReason = "forged"
	InvalidDisputed    InvalidReason = vote.Disputed // an unsettled dispute among co-owners; never entered by staff
)

// InvalidReasons lists every reason for which a ballot can be invalid.
var InvalidReasons = []InvalidReason{InvalidSpoiled, InvalidUnsigned, InvalidNotOwner, InvalidNoAuthority, InvalidLate,
	InvalidForged, InvalidDisputed}

// EnterableInvalidReasons lists the reasons that staff may choose when they enter an invalid paper ballot.
var EnterableInvalidReasons = InvalidReasons[:len(InvalidReasons)-1]

// Disputable reports whether a ballot that is invalid for this reason could arguably count as participation. That is so
// for an entitled owner's unclear ballot, and for one that co-owners dispute.
func (r InvalidReason) Disputable() bool { return r == InvalidSpoiled || r == InvalidDisputed }

// Result is a vote's final, signed result (封存结果). Tally and PublicKey are convenience copies for other readers of the
// database; this program does not rely on them.
type Result struct {
	MotionID   string `gorm:"primaryKey"`
	SealedAt   time.Time
	Tally      string
	SealedText string
	Signature  string
	KeyName    string
	PublicKey  string // PEM

	Irregularities Irregularities `gorm:"serializer:json"`
}

// Irregularities are the departures from procedure that were known when a vote was sealed. They are printed with the
// result, do not change its count, and are not signed.
type Irregularities struct {
	// AgentPapers has one number for each agent who signed more than AgentLimit paper ballots: how many.
	AgentPapers []int `json:"agent_papers,omitempty"`
	AgentLimit  int   `json:"agent_limit,omitempty"`
	// BarredPapers is the number of paper ballots whose agent has the name of a member of staff or a barred person.
	BarredPapers int `json:"barred_papers,omitempty"`
	// PublicityUntil is the last day of the scheme's publicity period (公示), if voting overlapped that period.
	PublicityUntil quantity.Date `json:"publicity_until,omitempty"`
}
