// Package sms queues text messages (短信), sends each at most once, and collects their delivery receipts.
//
// A message is committed as Unknown before its request is sent, and is queued again only if it has certainly not been
// sent, so a crash needs no recovery. The WeChat outbox does the opposite: it resends after a crash.
package sms

import (
	"time"

	"gorm.io/gorm"

	provider "gongdi/internal/sms"
	"gongdi/internal/store"
	"gongdi/internal/vault"
)

// Service sends the SMS batches of all streets. Any number of replicas may run it at once.
type Service struct {
	DB    *store.DB
	Vault *vault.Vault
	store.Clock
	Client provider.Client
	// IsMuted is true on a rehearsal (演练). It refuses test messages; the server does not run SendDue there.
	IsMuted bool
	// AnyHour allows sending at night, for tests against a simulated provider.
	AnyHour bool
	Hooks
}

// Hooks holds the calls to services that this package cannot import.
type Hooks struct {
	// ReadConfig returns the current settings, and whether SMS is switched on.
	ReadConfig func(db *gorm.DB) (_ Config, on bool, _ error)
	// Check decides, before the due messages of an SMS batch are sent, which of them to skip, or that the whole batch
	// must wait or be cancelled. It runs in the transaction that claims the messages for sending. The argument due may
	// be empty, for example at night or while the batch is stopped.
	Check func(tx *gorm.DB, run *Run, due []Message) (Verdict, error)
}

// Account holds the credentials of an application at the SMS provider.
type Account = provider.Account

// Config holds the settings needed to send SMS.
type Config struct {
	Account
	DailyLimit int // maximum messages per street per day, in Shanghai time
}

// Verdict is the result of Service.Check. It says whether an SMS batch must be cancelled, wait or skip some messages,
// because something has changed since the batch was confirmed. The zero value sends everything.
type Verdict struct {
	Cancel Cause            // if set, cancels the batch with this cause
	Wait   bool             // if set, nothing is sent for now
	Skip   map[string]Cause // the messages to skip, by ID, with their causes
}

// RunState is the state of an SMS batch.
type RunState string

// The states of an SMS batch.
const (
	Running   RunState = "running"
	Stopped   RunState = "stopped" // until the batch is resumed, is cancelled or expires
	Cancelled RunState = "cancelled"
	Done      RunState = "done" // nothing is queued; delivery receipts may still arrive
)

// Run is an SMS batch: one text sent to many phone numbers.
type Run struct {
	ID         string
	MotionID   string // empty if the batch concerns a lift
	Street     string // the street whose daily limit applies
	Kind       string
	TemplateID string
	Params     []string `gorm:"serializer:json"`
	Text       string   // the full text as confirmed, with the 【sign name】
	Stamp      string   // the facts that the text was based on, for Service.Check
	ExpiresAt  time.Time
	CreatedBy  string // the confirming clerk's ID; empty for an automatic batch
	CreatedAt  time.Time

	State     RunState
	Cause     Cause      // why the batch is waiting, stopped or cancelled
	Code      string     // the provider's error code
	Failures  int        // number of consecutive failed requests
	DueAt     *time.Time // when the worker next processes the batch; nil once it has ended
	FailingAt *time.Time // when the batch was last reported because most of its messages failed
	Counts    Counts     `gorm:"-"`
}

// TableName names the table for GORM.
func (Run) TableName() string { return "sms_runs" }

// Counts holds the number of an SMS batch's messages in each state. Parts is the number of SMS segments in the messages
// that the provider is known to have accepted.
type Counts struct{ Queued, Accepted, Delivered, Failed, Unknown, Skipped, Parts int }

// State is the delivery state of one SMS.
type State string

// The delivery states of an SMS.
const (
	Queued    State = "queued"
	Accepted  State = "accepted" // accepted by the provider; no delivery receipt yet
	Delivered State = "delivered"
	Failed    State = "failed"
	Unknown   State = "unknown" // may have been sent; also the state while its request is in progress
	Skipped   State = "skipped" // never sent
)

// Message is one SMS: a batch's text to one phone number.
type Message struct {
	ID         string
	RunID      string
	Number     string // the encrypted phone number; empty once erased
	NumberHash string // the number's hash; replaced by the message's ID once erased
	State      State
	Cause      Cause
	Code       string // the provider's error code, or the reason in a failed delivery receipt
	SerialNo   string
	Parts      int
	SendAfter  time.Time
	SentAt     *time.Time
	PullAfter  *time.Time // when to request the delivery receipt; nil if none is awaited
	EraseAfter *time.Time
}

// TableName names the table for GORM.
func (Message) TableName() string { return "sms_messages" }
