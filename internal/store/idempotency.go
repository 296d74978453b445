package store

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/vault"
)

// ErrKeyReused is returned when a request carries an idempotency key that the same sender has used for a different
// request.
var ErrKeyReused = fault.New(fault.Conflict, "idempotency_key_reused", "这个请求编号已经用于另一项操作，请返回重新提交")

// IdempotencyKey identifies an idempotent request: the sender (Scope), the idempotency key that the client sent, and a
// digest of the request.
type IdempotencyKey struct {
	Scope, Key, Digest string
}

type keyInContext struct{}

// WithIdempotencyKey returns a context that carries an idempotency key, which makes a request's Do transaction safe to
// repeat. The key covers only one transaction: once that has committed, any further Do under the same key counts as a
// repeat.
func WithIdempotencyKey(ctx context.Context, key IdempotencyKey) context.Context {
	return context.WithValue(ctx, keyInContext{}, key)
}

func keyOf(ctx context.Context) (IdempotencyKey, bool) {
	key, ok := ctx.Value(keyInContext{}).(IdempotencyKey)
	return key, ok
}

// keyedOutcome is the result of an idempotent request, with its key.
type keyedOutcome struct {
	key     IdempotencyKey
	outcome any
}

const (
	answerField vault.Field = "idempotency_key.answer"
	// digestField is the vault field under which a request's digest is stored as an HMAC. A plain hash would be unsafe:
	// someone could find a phone number in the request by trying numbers until the hash matches.
	digestField vault.Field = "idempotency_key.digest"
)

func saveOutcomes(tx *gorm.DB, outcomes ...keyedOutcome) error {
	if len(outcomes) == 0 {
		return nil
	}
	keys, err := findVault(tx)
	if err != nil {
		return err
	}
	rows := make([][]any, len(outcomes))
	now := tx.NowFunc()
	for i, o := range outcomes {
		answer, err := json.Marshal(o.outcome)
		if err != nil {
			return fmt.Errorf("keep the answer of a repeatable request: %w", err)
		}
		digest := keys.Index(digestField, o.key.Digest)
		rows[i] = []any{o.key.Scope, o.key.Key, digest, keys.Encrypt(answerField, string(answer)), now}
	}
	return InsertRows(tx, "idempotency_keys (scope, idempotency_key, digest, answer, created_at)", rows)
}

const recallKey = "SELECT digest, answer FROM idempotency_keys WHERE scope = ? AND idempotency_key = ?"

// recallOutcome returns the stored result of an earlier request with the same idempotency key. If there is none, it
// returns the arguments out and failure, which are the current request's own result. It returns ErrKeyReused if the key
// was used for a different request.
func recallOutcome[T any](ctx context.Context, db *DB, key IdempotencyKey, out T, failure error) (T, error) {
	keys, err := findVault(db.read)
	if err != nil {
		return out, err
	}
	var kept struct {
		Digest string
		Answer string `gorm:"serializer:encrypted" vault:"idempotency_key.answer"`
	}
	err = db.Read(ctx).Raw(recallKey, key.Scope, key.Key).Take(&kept).Error
	switch {
	case errors.Is(err, gorm.ErrRecordNotFound):
		return out, failure
	case err != nil:
		return out, errors.Join(failure, fmt.Errorf("look up a repeated request: %w", err))
	case kept.Digest != keys.Index(digestField, key.Digest):
		return out, ErrKeyReused
	}
	var first T
	if err := json.Unmarshal([]byte(kept.Answer), &first); err != nil {
		return out, fmt.Errorf("read the answer of a repeated request: %w", err)
	}
	return first, nil
}

// DeleteIdempotencyKeys deletes the idempotency keys stored before the given time. A client that has not retried by
// then is not expected to.
func DeleteIdempotencyKeys(ctx context.Context, db *DB, before time.Time) error {
	return ExecInTx(ctx, db, "delete idempotency keys", "DELETE FROM idempotency_keys WHERE created_at < ?", before.UTC())
}
