// Package audit maintains the append-only audit log (审计日志) of what staff changed, viewed and exported, and of denied
// requests. Each line carries a MAC, so that changing it in the database is detectable. A background job numbers the
// lines; from then on, moving or deleting one is detectable too.
package audit

import (
	"context"
	"fmt"
	"log/slog"
	"strconv"
	"strings"
	"sync"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
)

// Log is the audit log of one database.
type Log struct {
	DB    *store.DB
	Vault *vault.Vault
	Now   func() time.Time
	// AnchorFile is the path of a file that stores the last checkpoint outside the database, so that truncation of the log
	// is detected even after a restart. It may be empty.
	AnchorFile string

	anchor struct {
		sync.Mutex
		number       int64
		read, warned bool
	}
	verifying sync.Mutex
}

// Entry is the content of one audit log line. It refers to objects by their IDs. Keep a person's name, ID number and
// phone number out of every field except Reason, which is free text and is stored encrypted.
type Entry struct {
	Actor model.Caller
	// Right is the permission that the actor used, or lacked.
	Right model.Right
	// Verb names what the actor did, such as "create". The log stores the action as "Right.Verb", because one
	// permission (Right) can allow several actions. Verb may be empty.
	Verb       string
	ObjectType string
	ObjectID   string
	// AreaCode is the object's area; it defaults to the actor's area. An auditor can read only the lines of their own
	// area.
	AreaCode string
	// Code is the error code of a denied or failed action; it is empty for a completed action.
	Code string
	// Reason is stored encrypted, since staff may write about a person in it.
	Reason string
}

// Record adds an audit log line within the action's own transaction, so that both are committed or neither. An entry
// with a Code is stored as a refusal.
func (l *Log) Record(ctx context.Context, tx *gorm.DB, e Entry) error {
	line := l.newLine(ctx, e)
	return store.Create(tx, "record in the audit log", &line)
}

// RecordOn adds an audit log line for an action on one object. verb and reason may be empty.
func (l *Log) RecordOn(ctx context.Context, tx *gorm.DB, actor model.Caller, right model.Right, thing model.Audited,
	verb, reason string) error {
	o := thing.AuditObject()
	return l.Record(ctx, tx, Entry{
		Actor: actor, Right: right, Verb: verb, ObjectType: o.Type, ObjectID: o.ID, AreaCode: o.AreaCode, Reason: reason,
	})
}

// Commit is Record in a transaction of its own, for an action that writes nothing else, such as reading or printing. Do
// not call it inside another transaction: on the embedded database the two would deadlock.
func (l *Log) Commit(ctx context.Context, e Entry) error {
	return store.Tx(ctx, l.DB, func(tx *gorm.DB) error { return l.Record(ctx, tx, e) })
}

// CommitOn is RecordOn in a transaction of its own, like Commit.
func (l *Log) CommitOn(ctx context.Context, actor model.Caller, right model.Right, thing model.Audited,
	verb, reason string) error {
	return store.Tx(ctx, l.DB, func(tx *gorm.DB) error { return l.RecordOn(ctx, tx, actor, right, thing, verb, reason) })
}

// RecordRefusal commits the line of a denied action, even if the request is cancelled.
func (l *Log) RecordRefusal(ctx context.Context, e Entry) error {
	ctx, cancel := WithoutCancel(ctx)
	defer cancel()
	return l.Commit(ctx, e)
}

// RecordDenied records that a caller was denied an action. A failure to write the audit line is only logged, because
// the request is denied either way.
func (l *Log) RecordDenied(ctx context.Context, caller model.Caller, action string, refusal *fault.Error) {
	err := l.RecordRefusal(ctx, Entry{Actor: caller, Right: model.Right(action), Code: refusal.Code})
	if err != nil {
		slog.ErrorContext(ctx, "record a refusal", "error", err)
	}
}

// detachedTimeout limits work that continues after its request has ended.
const detachedTimeout = 5 * time.Second

// WithoutCancel returns a context for writes that must complete even if the request is cancelled. It has its own
// timeout and retains the request ID, but not the idempotency key, which belongs to the request's own response.
func WithoutCancel(ctx context.Context) (context.Context, context.CancelFunc) {
	return context.WithTimeout(WithRequest(context.Background(), RequestOf(ctx)), detachedTimeout)
}

func (l *Log) newLine(ctx context.Context, e Entry) model.AuditEntry {
	line := model.AuditEntry{
		ID:         store.NewID(),
		At:         l.Now().UTC().Truncate(time.Millisecond),
		ActorKind:  string(e.Actor.Kind),
		ActorID:    e.Actor.ID,
		Action:     actionName(e),
		ObjectType: store.Truncate(e.ObjectType, 24),
		ObjectID:   store.Truncate(e.ObjectID, 64),
		AreaCode:   e.AreaCode,
		Outcome:    model.AuditDone,
		Code:       store.Truncate(e.Code, 64),
		Reason:     store.Truncate(e.Reason, 2000),
		RequestID:  store.Truncate(RequestOf(ctx), 64),
	}
	if line.AreaCode == "" {
		line.AreaCode = e.Actor.AreaCode
	}
	if line.Code != "" {
		line.Outcome = model.AuditRefused
	}
	line.Seal = l.computeLineMAC(&line) // The MAC covers the plaintext reason, so that it survives a key rotation.
	line.Reason = l.Vault.Encrypt(reasonField, line.Reason)
	return line
}

func actionName(e Entry) string {
	if e.Verb == "" {
		return string(e.Right)
	}
	return string(e.Right) + "." + e.Verb
}

const (
	lineField   vault.Field = "audit.line"
	reasonField vault.Field = "audit.reason"
)

// decryptLine returns a stored line with its reason in plain text. A reason that does not decrypt stays as it is
// stored, so that the line fails its MAC and is shown as changed.
func (l *Log) decryptLine(e model.AuditEntry) model.AuditEntry {
	if plain, err := l.Vault.DecryptIfEncrypted(reasonField, e.Reason); err == nil {
		e.Reason = plain
	}
	return e
}

func (l *Log) computeLineMAC(e *model.AuditEntry) string {
	var b strings.Builder
	for _, part := range []string{
		e.ID, strconv.FormatInt(e.At.UnixMilli(), 10), e.ActorKind, e.ActorID, e.Action, e.ObjectType,
		e.ObjectID, e.AreaCode, string(e.Outcome), e.Code, e.Reason, e.RequestID,
	} {
		fmt.Fprintf(&b, "%d:%s", len(part), part)
	}
	return l.Vault.Index(lineField, b.String())
}

type requestInContext struct{}

// WithRequest returns a context that carries the request ID. Audit lines store that ID, which links them to the
// application log.
func WithRequest(ctx context.Context, id string) context.Context {
	return context.WithValue(ctx, requestInContext{}, id)
}

// RequestOf returns the request ID carried by ctx, or "" outside a request.
func RequestOf(ctx context.Context) string {
	id, _ := ctx.Value(requestInContext{}).(string)
	return id
}
