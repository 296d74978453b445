// Package sms queues text messages (短信), sends each at most once, and collects their receipts.
//
// A message is committed as Unknown before the request leaves, and is queued again only when it has certainly not
// been sent. So a crash needs no recovery. The WeChat outbox does the opposite: it repeats after a crash.
package sms

import (
	"time"

	"gorm.io/gorm"

	provider "gongdi/internal/sms"
	"gongdi/internal/store"
	"gongdi/internal/vault"
)

// Service sends the runs of all streets. Any number of replicas may work at once.
type Service struct {
	DB    *store.DB
	Vault *vault.Vault
	store.Clock
	Client provider.Client
	// AnyHour lifts the night's pause, for tests against a stand-in.
	AnyHour bool
	// ReadConfig returns the current settings, and whether SMS is switched on.
	ReadConfig func(db *gorm.DB) (_ Config, on bool, _ error)
	// Check runs in the transaction that claims messages. A run that is waiting or stopped is checked without any.
	Check func(tx *gorm.DB, run *Run, due []Message) (Verdict, error)
}

// Account is an application at the provider.
type Account = provider.Account

// Config is what sending needs of the settings.
type Config struct {
	Account
	DailyLimit int // messages of one street on one day in Shanghai
}

// Verdict is what has changed since a run was confirmed. The zero value sends everything.
type Verdict struct {
	Cancel Cause            // ends the run
	Wait   bool             // sends nothing for now
	Skip   map[string]Cause // by message id
}

// RunState is how far a run is.
type RunState string

// The states of a run.
const (
	Running   RunState = "running"
	Stopped   RunState = "stopped" // until it is resumed or cancelled, or expires
	Cancelled RunState = "cancelled"
	Done      RunState = "done" // nothing is queued; receipts may still come
)

// Run is one confirmed text to many numbers.
type Run struct {
	ID         string
	MotionID   string // empty for a lift
	Street     string // whose daily limit it uses
	Kind       string
	TemplateID string
	Params     []string `gorm:"serializer:json"`
	Text       string   // as confirmed, with 【sign name】
	Stamp      string   // for Check: what the text was based on
	ExpiresAt  time.Time
	CreatedBy  string // empty for an automatic run
	CreatedAt  time.Time

	State     RunState
	Cause     Cause      // why it waits, stopped or was cancelled
	Code      string     // the provider's
	Failures  int        // requests in a row without an answer
	DueAt     *time.Time // the worker's next look; nil once it has ended
	FailingAt *time.Time // when it was last reported because most of its messages failed
	Counts    Counts     `gorm:"-"`
}

// TableName names the table for GORM.
func (Run) TableName() string { return "sms_runs" }

// Counts are a run's messages by state, and the parts of those that the provider is known to have accepted.
type Counts struct{ Queued, Accepted, Delivered, Failed, Unknown, Skipped, Parts int }

// State is what is known of a message.
type State string

// The states of a message.
const (
	Queued    State = "queued"
	Accepted  State = "accepted" // by the provider; no receipt
	Delivered State = "delivered"
	Failed    State = "failed"
	Unknown   State = "unknown" // it may have been sent; also while its request is under way
	Skipped   State = "skipped" // never sent
)

// Message is a run's text to one number.
type Message struct {
	ID         string
	RunID      string
	Number     string // encrypted; empty once erased
	NumberHash string // the message's id once erased
	State      State
	Cause      Cause
	Code       string // the provider's, or the reason in a failed receipt
	SerialNo   string
	Parts      int
	SendAfter  time.Time
	SentAt     *time.Time
	PullAfter  *time.Time // when to request its receipt; nil when none is awaited
	EraseAfter *time.Time
}

// TableName names the table for GORM.
func (Message) TableName() string { return "sms_messages" }
