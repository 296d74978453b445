package model

import (
	"slices"
	"time"
)

// Resident is a person who has logged in with WeChat (居民). The account itself names no home; a Binding links it to a
// home in the registry.
type Resident struct {
	ID         string `gorm:"primaryKey"`
	Nickname   string
	Phone      string // stored encrypted
	PhoneIndex string
	CreatedAt  time.Time
	IsNew      bool `gorm:"-"` // the current login created the account
}

// Binding links a resident's account to a home (绑定).
type Binding struct {
	ID             string `gorm:"primaryKey"`
	ResidentID     string
	PropertyID     string
	EstateID       string
	OwnerID        string // the owner's row that matched, if one did
	Relation       Relation
	Status         BindingStatus
	Proof          Proof
	Name           string // as the resident wrote it; encrypted
	Phone          string // stored encrypted
	PrivacyVersion string
	Reason         string `gorm:"serializer:encrypted" vault:"binding.reason"`
	DecidedBy      string
	DecidedAt      *time.Time
	CreatedAt      time.Time

	RepresentationID string     // the representation (代表资格) under which a non-owner is bound as an owner
	UntilAt          *time.Time // when the representation ends
	EndingID         string     // the change record (变更登记) by which the office ended the binding
	SourceID         string     // the owner's binding to another home, on the strength of which this one was requested

	ContactPhone   string // encrypted; typed by the applicant for the clerk to call, so it proves nothing
	CameFor        string // the vote or scanned code to which the applicant returns once verified
	ToAnswer       bool   // the applicant came to answer a poll or survey, and has not asked to be verified
	DigitsCompared bool   // the last six characters of a document were compared with the list; they are not stored
	DigitsOwnerID  string // the owner whose document number ends with those characters, whatever the name

	AnsweredAt *time.Time // when a pending request was approved or refused; unchanged when the binding ends

	PhoneEnteredAt *time.Time // Owner.PhoneEnteredAt of the listed phone number that verified the binding
	WasReopened    bool       // a change of owners once sent the binding back for verification
	LostNumber     bool       // it ended because staff took back the number that had verified it
	ReopenedFor    Reopening  // why it was last sent back for verification, if that has consequences of its own
}

// Reopening is a reason for sending a verified binding back for verification.
type Reopening string

// The reasons that Binding.ReopenedFor stores.
const (
	ReopenedForSale        Reopening = "sale"         // its owner has transferred the home, and asks for nothing
	ReopenedForWrongNumber Reopening = "wrong_number" // staff marked the number that had verified it as wrong
)

// BarsAccount reports whether staff ended the binding in a way that leaves the account's later requests for the home to
// a clerk. Taking back a typed number corrects the office's own mistake, and bars nobody.
func (b *Binding) BarsAccount() bool { return b.EndingID != "" && !b.LostNumber }

// BindingTry is a failed attempt to bind to a home with details that do not match its owners (核对不符).
type BindingTry struct {
	ID         string `gorm:"primaryKey"`
	PropertyID string
	ResidentID string
	At         time.Time
	LookedAt   *time.Time // when the community, which follows up failed attempts, reviewed this one
}

// ActiveAt reports whether the binding is verified and has not expired at the given time.
func (b *Binding) ActiveAt(now time.Time) bool {
	return b.Status == BindingVerified && (b.UntilAt == nil || b.UntilAt.After(now))
}

// Relation is a resident's relation to a home, such as owner or tenant.
type Relation string

// The relations of a resident to a home.
const (
	RelationOwner  Relation = "owner"
	RelationTenant Relation = "tenant"
	RelationFamily Relation = "family"
	RelationAgent  Relation = "agent" // votes under an owner's grant (委托)
)

// IsNonOwner reports whether r is a tenant or relative, whose answer to a poll or survey yields to an owner's. It is
// false for an agent, and for the empty relation of a paper that names no signer.
func (r Relation) IsNonOwner() bool { return r == RelationTenant || r == RelationFamily }

// BindingStatus is the status of a resident's binding to a home.
type BindingStatus string

// The states of a binding (绑定), the link between a resident's account and a home. A pending binding awaits a decision,
// normally the community's. A binding ends, for example, when the resident gives it up, the office ends it, or a newer
// binding replaces it.
const (
	BindingPending  BindingStatus = "pending"
	BindingVerified BindingStatus = "verified"
	BindingRejected BindingStatus = "rejected"
	BindingEnded    BindingStatus = "ended"
)

// Proof is the method by which a person's identity was verified.
type Proof string

// The methods of identity proof. The first four are in order of strength, weakest first; the others are not ranked.
const (
	ProofNone        Proof = ""
	ProofRosterPhone Proof = "roster_phone" // name and the phone number in the owners' list
	ProofDocument    Proof = "document"     // name and the last six characters of the document number
	ProofInPerson    Proof = "in_person"    // verified in person by the community
	ProofPaper       Proof = "paper"        // a signed paper
	ProofAccepted    Proof = "accepted"     // an unverified resident's phone answer that a clerk accepted
	ProofByOwner     Proof = "by_owner"     // a tenant or relative whom an owner confirmed
)

// Rank returns the strength of the proof of identity, from 0 for none to 3 for in person. It returns -1 for ProofPaper,
// ProofAccepted and ProofByOwner, which are not ranked.
func (p Proof) Rank() int {
	return slices.Index([]Proof{ProofNone, ProofRosterPhone, ProofDocument, ProofInPerson}, p)
}

// SessionKind says whether a session belongs to a resident or to staff.
type SessionKind string

// The kinds of login session.
const (
	ResidentSession SessionKind = "resident"
	StaffSession    SessionKind = "staff"
)

// Session is a login session. Only the digest of its token is stored.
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

// InboxMessage is a message in the inbox (消息) of a resident, or of a staff account if StaffID is set.
type InboxMessage struct {
	ID         string `gorm:"primaryKey"`
	ResidentID string // the resident who gets the push; for a staff account, its linked resident or empty
	StaffID    string
	Kind       string
	AboutType  string
	AboutID    string
	Text       string `gorm:"serializer:encrypted" vault:"message.text"`
	Asks       bool   // the message awaits the reader's answer
	At         time.Time
	ReadAt     *time.Time

	// The Push fields form the outbox: they track the WeChat push (订阅消息) of this message.
	PushState  string // status of the push
	PushTries  int
	PushAfter  *time.Time // earliest time to send; while being sent, when the worker's lease expires
	PushUntil  *time.Time // the push is useless after this time; nil means one day
	PushFields string     // the push's content as JSON, keyed by meaning: text, title, closes, …
	PushClaim  string     // claim of the worker that is sending the push
	// PushUrgent lets the message use the resident's last remaining permission for a WeChat push (订阅授权). An ordinary
	// announcement may have to leave that permission for other messages, such as a reminder to vote.
	PushUrgent  bool
	PushGranted bool   // the push has used up one push permission (订阅授权)
	PushCode    int64  // WeChat's errcode
	PushMsgid   string // WeChat's message ID
}

// TableName returns the table name for GORM. The name dates from when only residents had an inbox.
func (InboxMessage) TableName() string { return "resident_tidings" }

// Failure is one failed attempt to authenticate as a staff account, such as a wrong password. Too many of them lock the
// account.
type Failure struct {
	ID      string `gorm:"primaryKey"`
	Subject string
	At      time.Time
}

// TemplateConsent is the number of further WeChat subscribe messages of one template that a resident allows (订阅授权). It
// is the sum of the ConsentEntry rows. Without a row, the number is unknown.
type TemplateConsent struct {
	ResidentID string `gorm:"primaryKey"`
	TemplateID string `gorm:"primaryKey"` // WeChat's template ID
	Allowed    int
	UpdatedAt  time.Time
}

// ConsentEntry is one entry in the log of a resident's balance of permissions for WeChat subscribe messages (订阅授权).
// Delta is 0 if the entry did not change the balance.
type ConsentEntry struct {
	ID         string `gorm:"primaryKey"`
	ResidentID string
	TemplateID string
	Delta      int
	Reason     ConsentReason
	Source     ConsentSource
	SourceRef  string // the source's own ID for the report, so that each is recorded once
	PairedID   string // the other report of the same tap, by the phone or by WeChat; only the first of the two is counted
	At         time.Time
}

// ConsentReason is why the number of WeChat push messages that a resident still allows Gongdi to send (订阅授权) went up or
// down.
type ConsentReason string

// The reasons why the number of WeChat subscribe messages (订阅消息) that a resident has allowed us to send goes up or
// down.
const (
	ConsentAccepted ConsentReason = "accept"
	ConsentSent     ConsentReason = "send"
	ConsentRefunded ConsentReason = "refund"  // given back because no push was sent
	ConsentUsedUp   ConsentReason = "used_up" // WeChat reports that no permission is left
	ConsentRevoked  ConsentReason = "revoked" // revoked by the resident in WeChat's settings
)

// ConsentSource says who recorded a change in the number of WeChat push messages that a resident has permitted (订阅授权).
// A new permission has the source that reported it. Any other change has ConsentByOutbox.
type ConsentSource string

// The sources that report a change in how many WeChat push messages a resident still allows (订阅授权): the mini-program on
// the resident's phone, WeChat's server, or Gongdi's own sender of pushes.
const (
	ConsentByPhone  ConsentSource = "phone"
	ConsentByWeChat ConsentSource = "platform"
	ConsentByOutbox ConsentSource = "outbox"
)
