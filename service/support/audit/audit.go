// Package audit keeps the append-only log (审计日志) of what the office wrote,
// revealed, exported and was refused. Each line carries a MAC, and a job numbers
// the lines, so that one changed, moved or deleted in the database shows.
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
	// AnchorFile holds the last checkpoint outside the database, so that cutting off the end of the
	// log shows after a restart too. It may be empty.
	AnchorFile string

	anchor struct {
		sync.Mutex
		number       int64
		read, warned bool
	}
	verifying sync.Mutex
}

// Entry is what a line says. It names things by their identifiers and never
// holds a person's name, number or phone.
type Entry struct {
	Actor model.Caller
	// Right is what the actor used, or lacked.
	Right model.Right
	// Verb tells apart what one right allows, such as "create"; it may be empty.
	Verb       string
	ObjectType string
	ObjectID   string
	// AreaCode is where the object lies; the actor's own area when empty. An
	// auditor reads the lines of their part of the division.
	AreaCode string
	// Code is the error's code of a refusal; empty for what was done.
	Code string
	// Reason is stored encrypted, since staff may write about a person in it.
	Reason string
}

// Record adds a line inside the transaction of its cause: both are kept or
// neither. An entry with a Code is kept as a refusal.
func (l *Log) Record(ctx context.Context, tx *gorm.DB, e Entry) error {
	line := l.newLine(ctx, e)
	if err := tx.Create(&line).Error; err != nil {
		return fmt.Errorf("record in the audit log: %w", err)
	}
	return nil
}

// RecordOn is Record for what somebody did to one thing; verb and reason may be empty.
func (l *Log) RecordOn(ctx context.Context, tx *gorm.DB, actor model.Caller, right model.Right, thing model.Audited,
	verb, reason string) error {
	o := thing.AuditObject()
	return l.Record(ctx, tx, Entry{
		Actor: actor, Right: right, Verb: verb, ObjectType: o.Type, ObjectID: o.ID, AreaCode: o.AreaCode, Reason: reason,
	})
}

// Refuse adds the line of a refusal that has no transaction of its own.
// It is not called inside one: on the embedded engine the two would wait for
// each other.
func (l *Log) Refuse(ctx context.Context, e Entry) error {
	ctx, cancel := WithoutCancel(ctx)
	defer cancel()
	return store.Tx(ctx, l.DB, func(tx *gorm.DB) error { return l.Record(ctx, tx, e) })
}

// Refused adds a line for what a caller was not allowed to do. A line that
// cannot be written is logged: the answer is a refusal all the same.
func (l *Log) Refused(ctx context.Context, caller model.Caller, action string, refusal *fault.Error) {
	err := l.Refuse(ctx, Entry{Actor: caller, Right: model.Right(action), Code: refusal.Code})
	if err != nil {
		slog.ErrorContext(ctx, "record a refusal", "error", err)
	}
}

// apartTimeout bounds what goes on after the person who caused it has left.
const apartTimeout = 5 * time.Second

// WithoutCancel is a context for what is kept whatever becomes of the request: it
// does not end with it, and an idempotency key, which belongs to the request's
// own answer, stays behind.
func WithoutCancel(ctx context.Context) (context.Context, context.CancelFunc) {
	return context.WithTimeout(WithRequest(context.Background(), RequestOf(ctx)), apartTimeout)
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
	line.Seal = l.sealLine(&line) // of the plain reason, so that it outlasts a key rotation
	line.Reason = l.Vault.Seal(reasonField, line.Reason)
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
	if plain, err := l.Vault.RevealIfEncrypted(reasonField, e.Reason); err == nil {
		e.Reason = plain
	}
	return e
}

func (l *Log) sealLine(e *model.AuditEntry) string {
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

// WithRequest makes the lines under ctx carry the request's id, by which the
// program's own log finds them.
func WithRequest(ctx context.Context, id string) context.Context {
	return context.WithValue(ctx, requestInContext{}, id)
}

// RequestOf is the id of the request that ctx belongs to; none outside of one.
func RequestOf(ctx context.Context) string {
	id, _ := ctx.Value(requestInContext{}).(string)
	return id
}
