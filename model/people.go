package model

import (
	"slices"
	"time"
)

// Resident is somebody who has logged in with WeChat. Who they are in the
// registry, only a binding says.
type Resident struct {
	ID         string `gorm:"primaryKey"`
	Nickname   string
	Phone      string // sealed
	PhoneIndex string
	CreatedAt  time.Time
	IsNew      bool `gorm:"-"` // this log-in has created it
}

// Binding is a resident's tie to a home (绑定).
type Binding struct {
	ID             string `gorm:"primaryKey"`
	ResidentID     string
	PropertyID     string
	EstateID       string
	OwnerID        string // the owner's row that matched, if one did
	Relation       Relation
	Status         BindingStatus
	Proof          Proof
	Name           string // as the resident wrote it; sealed
	Phone          string // sealed
	PrivacyVersion string
	Reason         string `gorm:"serializer:encrypted" vault:"binding.reason"`
	DecidedBy      string
	DecidedAt      *time.Time
	CreatedAt      time.Time

	RepresentationID string     // why somebody who is no owner is bound as one
	UntilAt          *time.Time // when that ends
	EndingID         string     // where the office ended it
	SourceID         string     // the binding to another home of the same owner, whose proof this one took over

	ContactPhone   string // encrypted; typed by the applicant for the clerk to call, so it proves nothing
	CameFor        string // what the applicant was about to do when she was asked to bind
	ToAnswer       bool   // she came to answer a poll or survey, and has not asked to be verified
	DigitsCompared bool   // the last six characters of a document were compared with the list; they are not stored
	DigitsOwnerID  string // the owner whose document ends with them, whatever the name

	AnsweredAt *time.Time // when the request was passed or refused; unlike DecidedAt, it stays when the binding ends

	PhoneEnteredAt *time.Time // the Owner.PhoneEnteredAt of the listed number that verified it
	WasReopened    bool       // a change of owners once sent it back for verification
}

// BindingTry is a wrong try at the owners of a home.
type BindingTry struct {
	ID         string `gorm:"primaryKey"`
	PropertyID string
	ResidentID string
	At         time.Time
	LookedAt   *time.Time // by the community, which follows it up
}

// ActiveAt reports whether a binding gives a right at an instant.
func (b *Binding) ActiveAt(now time.Time) bool {
	return b.Status == BindingVerified && (b.UntilAt == nil || b.UntilAt.After(now))
}

// Relation is what a resident is to a home.
type Relation string

// The relations.
const (
	RelationOwner  Relation = "owner"
	RelationTenant Relation = "tenant"
	RelationFamily Relation = "family"
	RelationAgent  Relation = "agent" // casts under an owner's grant
)

// BindingStatus is where a binding stands.
type BindingStatus string

// The states of a binding: pending is for the community to decide; ended is by
// moving out, by the office, or by the owner's death.
const (
	BindingPending  BindingStatus = "pending"
	BindingVerified BindingStatus = "verified"
	BindingRejected BindingStatus = "rejected"
	BindingEnded    BindingStatus = "ended"
)

// Proof is how somebody's identity was shown.
type Proof string

// The ways of proof, from the weakest.
const (
	ProofNone        Proof = ""
	ProofRosterPhone Proof = "roster_phone" // name and the roster's phone
	ProofDocument    Proof = "document"     // name and the document's last six
	ProofInPerson    Proof = "in_person"    // shown to the community
	ProofPaper       Proof = "paper"        // a signed paper
	ProofAccepted    Proof = "accepted"     // a waiting answer that a clerk accepted
	ProofByOwner     Proof = "by_owner"     // a tenant or relative whom an owner confirmed
)

// Rank orders proofs from the weakest; a signature on paper and an owner's confirmation are beside them.
func (p Proof) Rank() int {
	return slices.Index([]Proof{ProofNone, ProofRosterPhone, ProofDocument, ProofInPerson}, p)
}

// SessionKind tells residents' sessions from those of the office.
type SessionKind string

// The kinds of session.
const (
	ResidentSession SessionKind = "resident"
	StaffSession    SessionKind = "staff"
)

// Session is a log-in. Only the digest of its token is kept.
type Session struct {
	TokenHash string `gorm:"primaryKey"`
	ID        string
	Kind      SessionKind
	SubjectID string
	Device    string
	CreatedAt time.Time
	SeenAt    time.Time
	ExpiresAt time.Time
}

// InboxMessage is a message in somebody's inbox (消息): a resident's, or where StaffID
// is set an account's of the office.
type InboxMessage struct {
	ID         string `gorm:"primaryKey"`
	ResidentID string // whose phone is hinted at; of an account whoever it is linked to, or empty
	StaffID    string
	Kind       string
	AboutType  string
	AboutID    string
	Text       string `gorm:"serializer:encrypted" vault:"message.text"`
	Asks       bool   // it waits for the reader's answer
	At         time.Time
	ReadAt     *time.Time

	// The outbox: its push to the phone, in the row of the message itself.
	PushState   string // what became of it
	PushTries   int
	PushAfter   *time.Time // due from; of one that is being sent, when its worker's hold lapses
	PushUntil   *time.Time // of no use later; nil for a day
	PushFields  string     // what it says, JSON by meaning: text, title, closes, …
	PushClaim   string     // of the worker that holds it
	PushUrgent  bool       // it may use the last consent, although it is a notice
	PushGranted bool       // it has used up one consent
	PushCode    int64      // the platform's errcode
	PushMsgid   string     // the platform's number
}

// TableName is from when residents alone were told.
func (InboxMessage) TableName() string { return "resident_tidings" }

// Failure is one wrong try: at a password, or at matching a home.
type Failure struct {
	ID      string `gorm:"primaryKey"`
	Subject string
	At      time.Time
}

// TemplateConsent is how many more subscribe messages of a template a resident
// allows (订阅授权): the balance of the consent entries. Without a row nothing is
// known of what they allow.
type TemplateConsent struct {
	ResidentID string `gorm:"primaryKey"`
	TemplateID string `gorm:"primaryKey"` // the platform's
	Allowed    int
	UpdatedAt  time.Time
}

// ConsentEntry is one change of a balance; entries are only added.
type ConsentEntry struct {
	ID         string `gorm:"primaryKey"`
	ResidentID string
	TemplateID string
	Delta      int
	Reason     ConsentReason
	Source     ConsentSource
	SourceRef  string // what the source called it: once each
	PairedID   string // the other report of the same tap, which counted
	At         time.Time
}

// ConsentReason is why a balance changed.
type ConsentReason string

// The reasons.
const (
	ConsentAccepted ConsentReason = "accept"
	ConsentSent     ConsentReason = "send"
	ConsentRefunded ConsentReason = "refund"  // nothing was sent after all
	ConsentUsedUp   ConsentReason = "used_up" // says the platform
	ConsentRevoked  ConsentReason = "revoked" // by the resident, in the platform's settings
)

// ConsentSource is who reported it.
type ConsentSource string

// The sources; a tap is reported by the phone and by the platform.
const (
	ConsentByPhone    ConsentSource = "phone"
	ConsentByPlatform ConsentSource = "platform"
	ConsentByOutbox   ConsentSource = "outbox"
)
